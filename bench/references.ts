/**
 * Reference values: how fast the database is if a transaction writes only bills, with one multi-row upsert for one or
 * for fifty stations. The first value is not the maximum of the database, but a measure that is easy to understand.
 */

import { lockReconciliation } from '../src/store/bank/accounts.ts';
import type { Db } from '../src/store/db.ts';
import { PartnerBill } from '../src/store/entities/income.ts';
import { alias, columnNames, joined, sql } from '../src/store/statement.ts';
import type { Store } from '../src/store/store.ts';
import { monthAt } from './company-files.ts';

const CONNECTIONS = 16;
const STATIONS_OF_SHARE = 25;
const TABLE = sql`bench_bill`;

const b = alias(PartnerBill);
const INSERTED = columnNames(
  PartnerBill,
  'customerAccountId',
  'partnerOrgId',
  'billYearMonth',
  'stationId',
  'rentPayMethod',
  'settlementAmount',
  'shareRatio',
  'period',
  'sharingBlockCount',
  'unitPrice',
  'rent',
  'preRent',
  'freezeAmount',
  'deductionAmount',
  'settlementBatchNo',
  'contentHash',
  'pushId',
  'pushRowNo',
  'acceptNo',
  'lastPushTime',
);
const UPDATED = joined(
  [
    b.settlementAmount,
    b.rent,
    b.preRent,
    b.freezeAmount,
    b.deductionAmount,
    b.contentHash,
    b.pushId,
    b.pushRowNo,
    b.acceptNo,
    b.lastPushTime,
  ].map((column) => sql`${column} = VALUES(${column})`),
  ', ',
);

/** Runs the work with an empty copy of the bill table, including its keys. */
export async function withBillTable<Result>(store: Store, work: () => Promise<Result>): Promise<Result> {
  await store.change(sql`CREATE TABLE ${TABLE} LIKE ${b}`);
  try {
    return await work();
  } finally {
    await store.change(sql`DROP TABLE ${TABLE}`);
  }
}

/** Writes a bill for each station and month into the copy. */
export async function writeBillsOnly(
  store: Store,
  stations: number,
  months: readonly string[],
  stationsPerTransaction: number,
): Promise<void> {
  let next = 0;
  const writeUntilDone = async () => {
    while (next < stations) {
      const first = next;
      next += stationsPerTransaction;
      const end = Math.min(next, stations);
      await store.transaction('prepare data', (tx) => writeStations(tx, first, end, months));
    }
  };
  await Promise.all(Array.from({ length: CONNECTIONS }, writeUntilDone));
}

/** One connection writes a year of bills for its share of the stations. @param isLocked all writers take one lock first */
export async function writeShare(
  store: Store,
  { first, share, isLocked }: { readonly first: number; readonly share: number; readonly isLocked: boolean },
): Promise<void> {
  const months = Array.from({ length: 12 }, (_, index) => monthAt(index));
  for (let from = first; from < first + share; from += STATIONS_OF_SHARE)
    await store.transaction('prepare data', async (tx) => {
      if (isLocked) await lockReconciliation(tx);
      await writeStations(tx, from, Math.min(from + STATIONS_OF_SHARE, first + share), months);
    });
}

export async function writeStations(
  db: Db,
  first: number,
  end: number,
  months: readonly string[],
): Promise<void> {
  const rows = Array.from({ length: end - first }, (_, index) => first + index + 1).flatMap((station) =>
    months.map((month) => rowOf(station, month)),
  );
  const tuples = rows.map((row) => sql`(${row}, NOW(3))`);
  await db.change(
    sql`INSERT INTO ${TABLE} (${INSERTED}) VALUES ${joined(tuples, ', ')} ON DUPLICATE KEY UPDATE ${UPDATED}`,
  );
}

/** The values of one bill in the order of `INSERTED`, without the last one, which is the time. */
function rowOf(station: number, month: string): (string | number)[] {
  const amounts = ['180.00', '0.350000', 12, 20, '0.385000', '120.00', '100.00', '0.00', '10.00'];
  const push = ['BATCH', 'x'.repeat(64), station, 1, 1];
  return [station, 1, month, `ID-${station}`, 'MONTHLY', ...amounts, ...push];
}
