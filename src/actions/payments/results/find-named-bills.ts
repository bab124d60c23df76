/** Finds the order bills that some rows of a file of payment results name (PAY-15). */

import { type NamedBill, nameBill, orderBillIdOf } from '../../../domain/payments/results/name-bill.ts';
import type { ResultRow } from '../../../domain/payments/results/result-claim.ts';
import { NO_SUCH_BILL, ORDER_NOT_NAMED } from '../../../domain/payments/results/result-refusals.ts';
import type { Db } from '../../../store/db.ts';
import {
  type FoundOrderBill,
  listBillsOfFormerNumbers,
  listOrderBillsById,
  listOrderBillsByOurStation,
  listOrderBillsByStation,
  listOrdersOfBills,
} from '../../../store/payments/results/named-order-bills.ts';
import type { PublishedOrder } from './published-order.ts';

type NamingVersion = Pick<PublishedOrder, 'paymentOrderId' | 'orderNo' | 'partnerOrgId' | 'versionId'>;

/**
 * Finds the bill of each row. An order bill id is looked up in all orders. A station and month are searched only in
 * this order's versions, newest first.
 */
export async function findBillsOfRows(
  db: Db,
  order: PublishedOrder | null,
  rows: readonly ResultRow[],
): Promise<NamedBill<FoundOrderBill>[]> {
  const inPublished = order === null ? rows.map(withoutOrder) : await findInVersion(db, order, rows);
  const named = new Map(rows.map((row, at) => [row, inPublished[at]!]));
  const search = async (version: NamingVersion, some: readonly ResultRow[]) => {
    const left = some.filter((row) => named.get(row)!.bill === null);
    for (const [at, found] of (await findInVersion(db, version, left)).entries())
      if (found.bill !== null) named.set(left[at]!, found);
  };
  const byId = Map.groupBy(
    rows.filter(
      (row) => named.get(row)!.bill === null && (order !== null || row.referredBillId !== undefined),
    ),
    orderBillIdOf,
  );
  const owners = await listOrdersOfBills(
    db,
    [...byId.keys()].filter((id) => id !== null),
  );
  for (const [versionId, bills] of Map.groupBy(owners, (bill) => bill.paymentOrderVersionId))
    await search(
      { ...bills[0]!, versionId },
      bills.flatMap(({ orderBillId }) => byId.get(orderBillId)!),
    );
  for (const versionId of order?.earlierVersionIds ?? [])
    await search({ ...order!, versionId }, byId.get(null) ?? []);
  return rows.map((row) => named.get(row)!);
}

function withoutOrder({ referredBillId, unknownReference }: ResultRow): NamedBill<FoundOrderBill> {
  return {
    bill: null,
    refusals: [(referredBillId ?? unknownReference) === undefined ? ORDER_NOT_NAMED : NO_SUCH_BILL],
  };
}

/**
 * Finds each row's bill by the order bill id, else by the partner's station number, else by our station number. The
 * row's other cells must agree with that bill.
 */
async function findInVersion(
  db: Db,
  order: NamingVersion,
  writtenRows: readonly ResultRow[],
): Promise<NamedBill<FoundOrderBill>[]> {
  const rows = await withPresentNumbers(db, order, writtenRows);
  const { versionId, partnerOrgId } = order;
  const ids = rows.flatMap((row) => orderBillIdOf(row) ?? []);
  const withoutId = rows.map(({ cells }) => cells).filter((cells) => cells.orderBillId === null);
  const theirNos = withoutId.flatMap((cells) => cells.partnerStationNo ?? []);
  const ourNos = withoutId.flatMap((cells) =>
    cells.partnerStationNo === null ? (cells.platformStationNo ?? []) : [],
  );

  const byId = Map.groupBy(
    ids.length === 0 ? [] : await listOrderBillsById(db, versionId, ids),
    (bill) => bill.orderBillId,
  );
  const byTheirNo = Map.groupBy(
    theirNos.length === 0 ? [] : await listOrderBillsByStation(db, { id: versionId, partnerOrgId }, theirNos),
    (bill) => `${bill.partnerStationNo}/${bill.billYearMonth}`,
  );
  const byOurNo = Map.groupBy(
    ourNos.length === 0 ? [] : await listOrderBillsByOurStation(db, versionId, ourNos),
    (bill) => `${bill.platformStationNo}/${bill.billYearMonth}`,
  );

  return rows.map((row) => {
    const { orderBillId, partnerStationNo, platformStationNo, billYearMonth } = row.cells;
    const id = orderBillIdOf(row) ?? '';
    const ofStation =
      partnerStationNo === null
        ? byOurNo.get(`${platformStationNo}/${billYearMonth}`)
        : byTheirNo.get(`${partnerStationNo}/${billYearMonth}`);
    return nameBill(row, order, (orderBillId === null ? ofStation : byId.get(id)) ?? []);
  });
}

/**
 * Replaces former station numbers in the rows with the current numbers. The bank repeats the number from the payment
 * list, which may have changed since (NUM-4). If another station has that number now, the station on the payment list
 * is meant.
 */
async function withPresentNumbers(
  db: Db,
  { versionId, partnerOrgId }: NamingVersion,
  rows: readonly ResultRow[],
): Promise<ResultRow[]> {
  const stationNos = rows.flatMap(({ cells }) => cells.partnerStationNo ?? []);
  const bills = await listBillsOfFormerNumbers(db, { id: versionId, partnerOrgId }, stationNos);
  const byFormerNo = Map.groupBy(bills, (bill): string | null => bill.formerNo);
  return rows.map((row) => {
    const id = orderBillIdOf(row);
    const fitting = (byFormerNo.get(row.cells.partnerStationNo) ?? []).filter((bill) =>
      id === null ? bill.billYearMonth === row.cells.billYearMonth : bill.orderBillId === id,
    );
    const bill =
      fitting.find(({ isListed }) => Number(isListed) === 1) ??
      fitting.find(({ isInUse }) => Number(isInUse) === 0);
    return bill === undefined
      ? row
      : { ...row, cells: { ...row.cells, partnerStationNo: bill.partnerStationNo } };
  });
}
