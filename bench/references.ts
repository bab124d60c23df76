/**
 * Reference values: how fast the database is if a transaction writes only bills, with one multi-row upsert for one or
 * for fifty stations. The first value is not the maximum of the database, but a measure that is easy to understand.
 */

import { PartnerBill } from '../src/store/entities/income.ts';
import { alias, columnNames, joined, sql } from '../src/store/statement.ts';
import type { Store } from '../src/store/transaction.ts';

const CONNECTIONS = 16;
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
      await writeStations(store, first, Math.min(next, stations), months);
    }
  };
  await Promise.all(Array.from({ length: CONNECTIONS }, writeUntilDone));
}

async function writeStations(
  store: Store,
  first: number,
  end: number,
  months: readonly string[],
): Promise<void> {
  const rows = Array.from({ length: end - first }, (_, index) => first + index + 1).flatMap((station) =>
    months.map((month) => rowOf(station, month)),
  );
  const tuples = rows.map((row) => sql`(${row}, NOW(3))`);
  await store.transaction('prepare data', (tx) =>
    tx.change(
      sql`INSERT INTO ${TABLE} (${INSERTED}) VALUES ${joined(tuples, ', ')} ON DUPLICATE KEY UPDATE ${UPDATED}`,
    ),
  );
}

/** The values of one bill in the order of `INSERTED`, without the last one, which is the time. */
function rowOf(station: number, month: string): (string | number)[] {
  const amounts = ['180.00', '0.350000', 12, 20, '0.385000', '120.00', '100.00', '0.00', '10.00'];
  const push = ['BATCH', 'x'.repeat(64), station, 1, 1];
  return [station, 1, month, `ID-${station}`, 'MONTHLY', ...amounts, ...push];
}
