/** Compares the stored entries of all bills with what a booking would make of them. */
import { bookBill } from '../../src/domain/statements/booking.ts';
import type { Db } from '../../src/store/db.ts';
import { pick, sql } from '../../src/store/statement.ts';
import { listBillFacts, listEntriesOfBills } from '../../src/store/statements/entries.ts';
import { Differences } from '../support/database/tables.ts';

/** @returns the stored entries, and those that a booking would add */
export async function compareWithBooking(db: Db) {
  const differences = await db.many(sql`SELECT ${pick(Differences, 'id')} FROM ${Differences}`);
  const diffIds = differences.map(({ id }) => id);
  const stored = await listEntriesOfBills(db, diffIds);
  const entriesOf = Map.groupBy(stored, ({ diffId }) => diffId);
  const bills = await listBillFacts(db, diffIds);
  return {
    stored,
    missing: bills.flatMap((bill) => bookBill(bill, entriesOf.get(bill.diffId) ?? [], '2099-01')),
  };
}
