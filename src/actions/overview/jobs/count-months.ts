/** Counts the months that are too large to be counted in a request, and stores their figures (CON-14). */
import { addMonths, shanghaiMonth } from '../../../domain/month.ts';
import {
  isCountDue,
  monthsToCount,
  STATION_MONTHS_IN_REQUEST_MAX,
} from '../../../domain/overview/month-counts.ts';
import { inBackground } from '../../../engine/scheduler/in-background.ts';
import type { BackgroundJob } from '../../../engine/scheduler/scheduler.ts';
import { readMonthTimeMs } from '../../../store/clock.ts';
import type { Db } from '../../../store/db.ts';
import { findDefaultMonth } from '../../../store/ledger/default-month.ts';
import { sumCompanyPayments } from '../../../store/overview/company-months.ts';
import {
  countStationsUpTo,
  listBillMonths,
  readCountAges,
  readQuietMs,
  saveCount,
} from '../../../store/overview/month-counts.ts';
import { monotonicMs } from '../../../telemetry/clock.ts';
import { countMonth } from '../count-month.ts';
import { areAllCountedInRequests } from '../read-months.ts';

const RUN_EVERY_MS = 5_000;

export function countMonths(): BackgroundJob {
  return inBackground('count-months', RUN_EVERY_MS, ({ store, stopping }) => countDueMonths(store, stopping));
}

export async function countDueMonths(db: Db, stopping?: AbortSignal): Promise<void> {
  const defaultMonth = await findDefaultMonth(db);
  const months = monthsToCount(await listBillMonths(db), defaultMonth);
  if (areAllCountedInRequests(await countStationsUpTo(db, STATION_MONTHS_IN_REQUEST_MAX + 1), months)) return;
  const current = shanghaiMonth(await readMonthTimeMs(db));
  const ages = await readCountAges(db);
  const quietMs = await readQuietMs(db);
  // People also open the two latest months before these have any bill.
  for (const month of new Set([...months, addMonths(current, -1), current])) {
    if (stopping?.aborted) return;
    const isRecent = month <= defaultMonth && month >= addMonths(defaultMonth, -1);
    if (!isCountDue(ages.get(month), isRecent, quietMs)) continue;
    const startMs = monotonicMs();
    const figures = await countMonth(db, month);
    const companies = await sumCompanyPayments(db, month, null);
    await saveCount(db, { month, figures, companies, durationMs: Math.round(monotonicMs() - startMs) });
  }
}
