/**
 * Finds, stores and reads the stations to which an unknown payment may belong. While its bank result is open, these
 * stations cannot be paid (RES-8).
 */
import type { Db } from '../../db.ts';
import { BankAccount } from '../../entities/bank-account.ts';
import { PropStation } from '../../entities/partner.ts';
import { BankResultHold } from '../../entities/unmatched-result.ts';
import { alias, insertInto, is, isNot, type Picked, pick, type RowOf, sql } from '../../statement.ts';

const hold = alias(BankResultHold, 'h');
const payee = alias(BankAccount, 'payee');
const station = alias(PropStation, 's');

/**
 * The payee accounts that end in these digits. Replaced versions are included, because the payment may be an old one.
 */
export async function listPayeesEndingIn(
  db: Db,
  lastFours: readonly string[],
): Promise<Picked<typeof payee, 'id' | 'subjectId' | 'holder' | 'lastFour' | 'sealedNumber'>[]> {
  if (lastFours.length === 0) return [];
  return db.many(
    sql`SELECT ${pick(payee, 'id', 'subjectId', 'holder', 'lastFour', 'sealedNumber')} FROM ${payee.by('idx_bank_account_last_four')}
         WHERE ${payee.lastFour} IN (${lastFours}) AND ${is(payee.kind, 'PAYEE')} AND ${isNot(payee.status, 'REJECTED')}`,
  );
}

/**
 * Stores the stations to which a payment with an unknown bill may belong. They cannot be paid while its bank result
 * (`reportId`) is open. The caller must have locked the stations' guards, the rows that are locked so that one
 * transaction at a time changes a station.
 */
export async function insertHolds(db: Db, reportId: string, stationIds: readonly string[]): Promise<void> {
  const rows = stationIds.map((platformStationId) => ({ platformStationId, reportId }));
  if (rows.length > 0)
    await db.changeExactly(rows.length, 'holding stations', insertInto(BankResultHold, rows));
}

const HOLD = sql`${pick(hold, 'reportId', 'platformStationId')}, ${station.stationNo.as('platformStationNo')}`;

export async function listHolds(db: Db, bankResultIds: readonly string[]): Promise<RowOf<typeof HOLD>[]> {
  if (bankResultIds.length === 0) return [];
  return db.many(
    sql`SELECT ${HOLD} FROM ${hold.by('idx_report_hold_report')}
          STRAIGHT_JOIN ${station.by('PRIMARY')} ON ${station.id} = ${hold.platformStationId}
         WHERE ${hold.reportId} IN (${bankResultIds})`,
  );
}

/**
 * The ids of the unknown payments that may belong to these stations, including those that a clerk has already decided.
 */
export async function listBankResultIdsOfStations(db: Db, stationIds: readonly string[]): Promise<string[]> {
  if (stationIds.length === 0) return [];
  const rows = await db.many(
    sql`SELECT ${pick(hold, 'reportId')} FROM ${hold.by('PRIMARY')} WHERE ${hold.platformStationId} IN (${stationIds})`,
  );
  return rows.map(({ reportId }) => reportId);
}
