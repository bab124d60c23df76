/** Decides which bill of the order a row in a file of payment results is about (PAY-15). */
import { isId } from '../../ids.ts';
import type { RowRefusal } from '../../imports/import.ts';
import { isWrong, type ResultClaim, type ResultRow } from './result-claim.ts';
import * as why from './result-refusals.ts';

export interface OrderNames {
  readonly paymentOrderId: string;
  readonly orderNo: string;
}

export interface BillNames {
  readonly orderBillId: string;
  readonly partnerStationNo: string | null;
  readonly platformStationNo: string | null;
  readonly billYearMonth: string;
}

export interface NamedBill<Bill> {
  /** Null if the row is about no bill of the order's published version. */
  readonly bill: Bill | null;
  readonly refusals: readonly RowRefusal[];
}

/** The order bill's id without leading zeros; null if the cell has no id. */
export function orderBillIdOf({ cells }: ResultRow): string | null {
  return cells.orderBillId !== null && isId(cells.orderBillId) ? String(BigInt(cells.orderBillId)) : null;
}

/**
 * Picks the row's bill, and checks that the row's other cells agree with it.
 * @param candidates the bill with the row's order bill id; if the row has no id, the bills of its station and month
 */
export function nameBill<Bill extends BillNames>(
  row: ResultRow,
  order: OrderNames,
  candidates: readonly Bill[],
): NamedBill<Bill> {
  const refuse = (...refusals: RowRefusal[]) => ({ bill: null, refusals });
  const { orderBillId, partnerStationNo, platformStationNo, billYearMonth } = row.cells;
  const otherOrderNo = findOtherOrder(row, order);
  if (otherOrderNo !== null) return refuse(why.otherOrder(otherOrderNo, order.orderNo));
  if (orderBillId === null && (billYearMonth === null || (partnerStationNo ?? platformStationNo) === null))
    return isWrong(row, 'orderBillId', 'partnerStationNo', 'platformStationNo', 'billYearMonth')
      ? refuse()
      : refuse(why.BILL_NOT_NAMED);
  const [bill, second] = candidates;
  if (bill === undefined) return refuse(why.NO_SUCH_BILL);
  if (second !== undefined) return refuse(why.stationAmbiguous(platformStationNo!));
  const agrees =
    isSameNumber(partnerStationNo, bill.partnerStationNo) &&
    isSameNumber(platformStationNo, bill.platformStationNo) &&
    (billYearMonth ?? bill.billYearMonth) === bill.billYearMonth;
  if (agrees) return { bill, refusals: [] };
  const stationNo = [bill.partnerStationNo, bill.platformStationNo].filter((no) => no !== null).join(' / ');
  return { bill, refusals: [why.billsDisagree({ ...bill, stationNo })] };
}

const NAME_LENGTH_MAX = 200;
/** The reference is cut to this length, so that the station number and the month still fit into `NAME_LENGTH_MAX`. */
const REFERENCE_LENGTH_MAX = 100;

/**
 * A row that matches none of our bills is still stored, as an "unknown payment" that a clerk must resolve. This builds
 * the text that identifies it, from the row's payment reference or bill id, station number and month. Null if the row
 * is refused for any other reason than that its bill is unknown (RES-8).
 * @param refusals the refusals that `nameBill` gave for the row
 */
export function unknownNameOf(
  row: ResultRow,
  claim: ResultClaim,
  refusals: readonly RowRefusal[],
): string | null {
  const { reference, orderBillId, partnerStationNo, platformStationNo, billYearMonth } = row.cells;
  const { unknownReference = null, monthOfUnknown = billYearMonth } = row;
  const isUnknown =
    refusals[0] === why.NO_SUCH_BILL ||
    (unknownReference !== null && refusals.every((one) => one === why.BILL_NOT_NAMED));
  const ownFaults = unknownReference !== null && reference !== null ? 1 : 0;
  if (!isUnknown || claim.refusals.length > ownFaults) return null;
  const key = unknownReference?.slice(0, REFERENCE_LENGTH_MAX) ?? orderBillId;
  const parts = [key, partnerStationNo ?? platformStationNo, monthOfUnknown].filter((part) => part !== null);
  return parts.join(' ').slice(0, NAME_LENGTH_MAX).toWellFormed();
}

const ORDER_NO = /^RIPO-(\d+-)?\d+$/i;

/** The order's number may also come back in a free field of the bank, such as a remark. */
export function namesOrder({ cells, unread }: ResultRow, order: OrderNames): boolean {
  const isOrderNo = (cell: string | null) => cell?.toUpperCase() === order.orderNo.toUpperCase();
  return cells.orderNo === order.paymentOrderId || isOrderNo(cells.orderNo) || unread.some(isOrderNo);
}

function findOtherOrder(row: ResultRow, order: OrderNames): string | null {
  const { orderNo, orderBillId } = row.cells;
  if (orderNo !== null) return namesOrder({ ...row, unread: [] }, order) ? null : orderNo;
  if (orderBillId !== null || namesOrder(row, order)) return null;
  return row.unread.find((cell) => ORDER_NO.test(cell)) ?? null;
}

/** A spreadsheet drops the leading zeros of a number when it opens a CSV file. */
function isSameNumber(inRow: string | null, ofBill: string | null): boolean {
  if (inRow === null || ofBill === null) return true;
  const plain = ofBill.normalize('NFKC');
  return inRow === ofBill || inRow === plain || (/^\d+$/.test(plain) && inRow === plain.replace(/^0+/, ''));
}
