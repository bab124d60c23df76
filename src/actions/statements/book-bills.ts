/**
 * Books the changes of bills for the monthly statement (STM-2). Every change of an amount, a verdict or a payment ends in
 * the refresh of an account, so the refresh calls this, and no cause has to.
 *
 * Protected by: the guards of the platform stations, which the caller holds, and the shared lock of the period.
 */
import { monthTimeMs } from '../../domain/clocks.ts';
import { inSteps } from '../../domain/in-steps.ts';
import { amount } from '../../domain/money.ts';
import { laterMonth, shanghaiMonth } from '../../domain/month.ts';
import { bookBill } from '../../domain/statements/booking.ts';
import { ZERO } from '../../domain/statements/figures.ts';
import { readMonthTimeMs } from '../../store/clock.ts';
import { reduceWriteOffsOfBills } from '../../store/payments/overpayments/reduce-write-offs.ts';
import { listBillFacts, listEntriesOfBills, saveEntries } from '../../store/statements/entries.ts';
import { holdPeriod, insertPeriodIfMissing, type Period } from '../../store/statements/period.ts';
import type { Transaction } from '../../store/transaction.ts';

const BILLS_AT_ONCE = 2_000;

type Companies = ReadonlyMap<string, string>;

/**
 * Books just before the commit. The period is then held only for a moment, and all other writes are done.
 * @param companies by difference, if a bill is to be booked under another company than its own
 */
export function bookBillsAtEnd(tx: Transaction, diffIds: readonly string[], companies?: Companies): void {
  for (const some of inSteps(diffIds, BILLS_AT_ONCE))
    tx.atEnd(async (atEnd) => bookBills(atEnd, await listBillFacts(atEnd, some), companies));
}

/** Call it before the bills are deleted. An earlier payment is booked only while its month has a bill (UND-5). */
export async function bookWithdrawalsAtEnd(tx: Transaction, diffIds: readonly string[]): Promise<void> {
  const nothing = {
    rent: ZERO,
    preRent: ZERO,
    ourAmounts: null,
    raisedTo: null,
    cutTo: null,
    deductionAmount: null,
    freezeAmount: null,
    earlierPayments: ZERO,
    refundedInAccount: ZERO,
    writtenOffInAccount: ZERO,
  };
  const bills = (await listBillFacts(tx, diffIds)).map((bill) => ({ ...bill, ...nothing }));
  tx.atEnd((atEnd) => bookBills(atEnd, bills));
}

async function bookBills(
  tx: Transaction,
  bills: Awaited<ReturnType<typeof listBillFacts>>,
  companies?: Companies,
): Promise<void> {
  if (bills.length === 0) return;
  // The booking counts a write-off only up to the excess. A verified bill takes the rest back for good (OVP-5).
  await reduceWriteOffsOfBills(
    tx,
    bills.flatMap(({ partnerBillId, writtenOff }) => (amount(writtenOff).isZero() ? [] : partnerBillId)),
  );
  const entries = await listEntriesOfBills(
    tx,
    bills.map(({ diffId }) => diffId),
  );
  const entriesOf = Map.groupBy(entries, ({ diffId }) => diffId);
  // After midnight, and before the month is closed, a process with a slow clock must not book behind a bill's last entry.
  const month = entries.map(({ bookedMonth }) => bookedMonth).reduce(laterMonth, await holdCurrentMonth(tx));
  await saveEntries(
    tx,
    bills.flatMap((bill) => {
      const { diffId, partnerOrgId } = bill;
      const projectCompanyId = companies?.get(diffId) ?? bill.projectCompanyId;
      const changed = bookBill({ ...bill, projectCompanyId }, entriesOf.get(diffId) ?? [], month);
      return changed.map((entry) => ({ ...entry, diffId, partnerOrgId }));
    }),
  );
}

/** The month cannot be closed until the transaction ends. */
export async function holdCurrentMonth(tx: Transaction): Promise<string> {
  const period = await holdPeriod(tx);
  if (period !== null) return currentMonthOf(period);
  await insertPeriodIfMissing(tx, shanghaiMonth(await readMonthTimeMs(tx)));
  return holdCurrentMonth(tx);
}

/** The month of the clock, unless that one is closed already. */
export function currentMonthOf({ openMonth, databaseMs }: Period): string {
  return laterMonth(openMonth, shanghaiMonth(monthTimeMs(Number(databaseMs))));
}
