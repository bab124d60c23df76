/** Statements on the rows of a push: the received values with their receipts, and a small row with each one's place. */

import { funnelStageNumber, Place } from '../../domain/pushes/place.ts';
import type {
  BillField,
  BillValues,
  StationField,
  StationValues,
} from '../../domain/pushes/pushed-fields.ts';
import type { Receipt } from '../../domain/pushes/receipt.ts';
import {
  placeOfRefusal,
  type Refusal,
  refusalTextIn,
  type StoredRefusalText,
} from '../../domain/pushes/refusal.ts';
import type { Language } from '../../domain/text.ts';
import type { Db } from '../db.ts';
import { PushedRow, PushedRowPlace } from '../entities/push.ts';
import { alias, insertInto, type Picked, pick, sql } from '../statement.ts';

const sentRows = alias(PushedRow);

export interface NewPushedRow {
  /** Rows are numbered by station and month, so that the rows of one station form a range. */
  readonly rowNo: number;
  /** The position of the bill in the request, from 0. */
  readonly receiptIndex: number;
  /** Null if the bill is accepted. */
  readonly refusal: Refusal | null;
  /** It differs from `shownStationNo` if the partner has sent a former number (NUM-3). */
  readonly presentStationNo?: string | null;
  /** The `shown…` values are for the receipt: as they were sent, even if invalid; null if missing or too long. */
  readonly shownStationNo: string | null;
  readonly shownMonth: string | null;
  readonly shownRowId: string | null;
  readonly contentHash: string;
  readonly station: StationValues;
  readonly bill: BillValues;
  readonly ignoredMarks?: string | null;
}

/** Inserts rows and their places. Pass a few hundred rows at a time, in ascending order of their numbers. */
export async function insertPushedRows(db: Db, pushId: string, rows: readonly NewPushedRow[]): Promise<void> {
  if (rows.length === 0) return;
  const values = rows.map((row) => rowValues(pushId, row));
  await db.changeExactly(rows.length, 'writing pushed rows', insertInto(PushedRow, values));
  const places = rows.map((row) => placeValues(pushId, row));
  await db.changeExactly(rows.length, 'placing pushed rows', insertInto(PushedRowPlace, places));
}

/** The fields' checks give these as numbers, and all others as text. */
type NumberField = 'period' | 'sharingBlockCount' | 'isSupplement' | 'dataVersion';
type Stored<Values> = {
  readonly [Name in keyof Values]: (Name extends NumberField ? number : string) | null;
};

/** Makes it a compile error to accept a field in a push without storing it. */
type WithEveryField = Record<StationField | BillField, unknown> & Record<string, unknown>;

function rowValues(pushId: string, { refusal, ...row }: NewPushedRow) {
  const [station, bill] = [row.station as Stored<StationValues>, row.bill as Stored<BillValues>];
  const partnerStationNo = row.presentStationNo ?? row.shownStationNo;
  return {
    pushId,
    rowNo: row.rowNo,
    receiptIndex: row.receiptIndex,
    accepted: refusal === null ? 1 : 0,
    refusalReason: refusal?.reason ?? null,
    pointer: refusal?.pointer ?? null,
    message: refusal?.message.en ?? null,
    messageZh: refusal?.message.zh ?? null,
    rowId: row.shownRowId,
    contentHash: row.contentHash,
    partnerStationNo,
    sentStationNo: partnerStationNo === row.shownStationNo ? null : row.shownStationNo,
    partnerStationId: station.partnerStationId,
    householdName: station.householdName,
    rentPayMethod: station.rentPayMethod,
    billYearMonth: row.shownMonth,
    settlementAmount: bill.settlementAmount,
    shareRatio: bill.shareRatio,
    period: bill.period,
    sharingBlockCount: bill.sharingBlockCount,
    unitPrice: bill.unitPrice,
    rent: bill.rent,
    preRent: bill.preRent,
    freezeAmount: bill.freezeAmount,
    deductionAmount: bill.deductionAmount,
    remark: bill.remark,
    reason: bill.reason,
    settlementBatchNo: bill.settlementBatchNo,
    isSupplement: bill.isSupplement ?? 0,
    dataVersion: bill.dataVersion?.toString() ?? null,
    ignoredMarks: row.ignoredMarks ?? null,
  } satisfies WithEveryField;
}

/** An accepted row waits for its station's task. A refused row is already at its final place (COV-1, COV-2). */
function placeValues(pushId: string, { rowNo, bill, refusal }: NewPushedRow) {
  const rent = String(bill.rent ?? '0.00');
  if (refusal === null)
    return { pushId, rowNo, rent, place: Place.STATION_PENDING, leftAt: null, reason: null };
  // `leftAt` is the first step of the funnel that the row did not reach.
  const { place, leftAt } = placeOfRefusal(refusal.reason);
  return { pushId, rowNo, rent, place, leftAt: funnelStageNumber(leftAt), reason: refusal.reason };
}

/** Receipts in the order of the request, after the one with index `page.after` (-1 begins at the start). */
export async function listReceipts(
  db: Db,
  pushId: string,
  page: { readonly after: number; readonly limit: number; readonly language: Language },
): Promise<Receipt[]> {
  const rows = await db.many<FlatReceipt>(
    sql`SELECT ${pick(sentRows, 'receiptIndex', 'accepted')}, ${sentRows.refusalReason.as('reason')},
            ${pick(sentRows, 'pointer', 'message')},
            ${pick(sentRows, 'messageZh', 'rowId', 'contentHash', 'partnerStationNo')},
            ${pick(sentRows, 'sentStationNo', 'billYearMonth')}
       FROM ${sentRows} WHERE ${sentRows.pushId} = ${pushId} AND ${sentRows.receiptIndex} > ${page.after}
      ORDER BY ${sentRows.receiptIndex} LIMIT ${page.limit}`,
  );
  return rows.map((row) => ({
    index: row.receiptIndex,
    partnerStationNo: row.sentStationNo ?? row.partnerStationNo,
    billYearMonth: row.billYearMonth,
    rowId: row.rowId,
    receipt: row.accepted === 1 ? 'ACCEPTED' : 'REFUSED',
    reason: row.reason,
    pointer: row.pointer,
    message: refusalTextIn(page.language, row),
    contentHash: row.contentHash,
  }));
}

type FlatReceipt = Omit<Receipt, 'index' | 'receipt' | 'message'> &
  StoredRefusalText &
  Picked<typeof sentRows, 'receiptIndex' | 'accepted' | 'sentStationNo'>;
