/**
 * Closes the months that are over, and carries the balances of their bills into the next month (STM-5). Each step can be
 * repeated, so several processes may do this at once, and another one continues after a crash.
 */
import { addMonths, shanghaiMonth } from '../../domain/month.ts';
import { readMonthTimeMs } from '../../store/clock.ts';
import { carryBalances, type EntryKey } from '../../store/statements/entries.ts';
import { advancePeriod, findPeriod } from '../../store/statements/period.ts';
import type { Store } from '../../store/store.ts';
import { currentMonthOf } from './book-bills.ts';

const ENTRIES_PER_STEP = 2_000;

/** The months that have a statement. All before `currentMonth` are final. */
export interface StatementMonths {
  readonly firstMonth: string;
  readonly currentMonth: string;
}

/** The scheduler calls this, and so does each reader. So no statement of a past month is shown before it is final. */
export async function closePastMonths(
  store: Store,
  entriesPerStep = ENTRIES_PER_STEP,
): Promise<StatementMonths> {
  const period = await findPeriod(store);
  if (period === null) {
    const month = shanghaiMonth(await readMonthTimeMs(store));
    return { firstMonth: month, currentMonth: month };
  }
  const currentMonth = currentMonthOf(period);
  if (period.openMonth < currentMonth)
    await store.transaction('close statement month', (tx) => advancePeriod(tx, 'openMonth', currentMonth));
  for (let from = period.carriedToMonth; from < currentMonth; from = addMonths(from, 1))
    await carryMonth(store, from, entriesPerStep);
  return { firstMonth: period.firstMonth, currentMonth };
}

async function carryMonth(store: Store, from: string, limit: number): Promise<void> {
  const to = addMonths(from, 1);
  const carryAfter = (after: EntryKey | null) =>
    store.transaction('carry statement balances', (tx) => carryBalances(tx, { from, to }, { after, limit }));
  let last = await carryAfter(null);
  while (last !== null) last = await carryAfter(last);
  // Bookings lock the period before their entries, so this transaction must hold no entry.
  await store.transaction('end carrying balances', (tx) => advancePeriod(tx, 'carriedToMonth', to));
}
