/** Counts the months that are too large to be counted in a request, and stores their figures (CON-14). */

import { addMonths, monthsUpTo, shanghaiMonth } from '../../../domain/month.ts';
import {
  blockedByLookUps,
  type CountAge,
  hasOpenPayments,
  isCountDue,
  MONTHS_IN_CHART,
  STATION_MONTHS_IN_REQUEST_MAX,
  STATIONS_IN_REQUEST_MAX,
  wasQuietSince,
} from '../../../domain/overview/month-counts.ts';
import { billsOfReason } from '../../../domain/overview/month-states.ts';
import { inBackground } from '../../../engine/scheduler/in-background.ts';
import type { BackgroundJob } from '../../../engine/scheduler/scheduler.ts';
import { HOUR_MS, watchChanges } from '../../../engine/scheduler/watch-changes.ts';
import { readActivityMark } from '../../../store/activity-marks.ts';
import { readMonthTimeMs } from '../../../store/clock.ts';
import type { Db } from '../../../store/db.ts';
import { findOldestChangedMonth } from '../../../store/inspection/changes.ts';
import { findDefaultMonth } from '../../../store/ledger/default-month.ts';
import { sumCompanyPayments } from '../../../store/overview/company-months.ts';
import {
  confirmCounts,
  countStationsUpTo,
  listCountedMonths,
  listMonthsToCount,
  markCounts,
  readCountAges,
  readQuietMs,
  saveCount,
} from '../../../store/overview/month-counts.ts';
import { listBillIds } from '../../../store/overview/today.ts';
import { areWorkersBusy } from '../../../store/tasks/busy-workers.ts';
import { monotonicMs } from '../../../telemetry/clock.ts';
import { countMonth } from '../count-month.ts';
import { areAllCountedInRequests } from '../read-months.ts';

/** The shortest pause between two counts of a month. */
const RUN_EVERY_MS = 10_000;
const MONTHS_OF_QUARTER = 3;

export function countMonths(): BackgroundJob {
  const versionOf = watchChanges(HOUR_MS);
  let pass = { version: '', done: new Set<string>(), isComplete: false };
  return inBackground('count-months', RUN_EVERY_MS, async ({ store, stopping }) => {
    const mark = await readActivityMark(store);
    const version = versionOf(mark);
    if (version !== pass.version) pass = { version, done: new Set(), isComplete: false };
    pass.isComplete ||= await countDueMonths(store, stopping, pass.done, mark);
  });
}

/**
 * @param done the months that need no count until the next change; the function adds to them
 * @param mark the activity mark to which `done` belongs
 * @returns false if a month has to wait for the end of its pause
 */
export async function countDueMonths(
  db: Db,
  stopping?: AbortSignal,
  done = new Set<string>(),
  mark?: string,
): Promise<boolean> {
  const activityMark = mark ?? (await readActivityMark(db));
  const defaultMonth = await findDefaultMonth(db);
  const months = await listMonthsToCount(db, defaultMonth);
  const stations = await countStationsUpTo(db, Math.floor(STATION_MONTHS_IN_REQUEST_MAX / months.length) + 1);
  if (areAllCountedInRequests(stations, months)) return true;
  const nowMs = await readMonthTimeMs(db);
  const current = shanghaiMonth(nowMs);
  const ages = await readCountAges(db);
  const quietMs = await readQuietMs(db);
  // People also open the two latest months before these have any bill.
  const open = [...new Set([...months, addMonths(current, -1), current])].filter((month) => !done.has(month));
  const isIdle = !(await areWorkersBusy(db));
  const recent = [
    ...monthsUpTo(defaultMonth, 2),
    ...(isIdle ? await listAwaitedMonths(db, months, defaultMonth) : []),
  ];
  const isRecent = (month: string) => recent.includes(month);
  const rested = open.filter((month) => isCountDue(ages.get(month), isRecent(month), 0, isIdle));
  const due = rested.filter((month) => isCountDue(ages.get(month), isRecent(month), quietMs, isIdle));
  const unchanged = await confirmUnchanged(db, new Map([...ages].filter(([month]) => due.includes(month))), {
    nowMs,
    quietMs,
  });
  const toCount = due.filter((month) => !unchanged.includes(month));
  await markCounts(
    db,
    rested.filter((month) => !toCount.includes(month)),
    activityMark,
  );
  for (const month of toCount) {
    if (stopping?.aborted) return false;
    const startMs = monotonicMs();
    const counted = await countMonth(db, month);
    const figures = {
      ...counted,
      activityMark,
      rareBlockedIds: await listBillIds(db, month, blockedByLookUps(counted).rare),
    };
    const companies = await sumCompanyPayments(db, month, null);
    await saveCount(db, { month, figures, companies, durationMs: Math.round(monotonicMs() - startMs) });
  }
  for (const month of rested) done.add(month);
  return rested.length === open.length;
}

/**
 * The months that are counted as soon as the latest ones when the workers are idle, because a clerk waits for them.
 * A quarter's bills change three months at once.
 * @param months newest first
 */
async function listAwaitedMonths(db: Db, months: readonly string[], defaultMonth: string): Promise<string[]> {
  const isSmall = (await countStationsUpTo(db, STATIONS_IN_REQUEST_MAX + 1)) <= STATIONS_IN_REQUEST_MAX;
  const toPay = (await listCountedMonths(db)).filter(({ figures }) => billsOfReason(figures, null).bills > 0);
  const latest = isSmall ? months.slice(0, MONTHS_IN_CHART) : monthsUpTo(defaultMonth, MONTHS_OF_QUARTER);
  return [...latest, ...toPay.map(({ month }) => month)];
}

/** Each calendar month begins with new counts, for changes that leave no sign. @returns the confirmed months */
async function confirmUnchanged(
  db: Db,
  ages: ReadonlyMap<string, CountAge>,
  { nowMs, quietMs }: { readonly nowMs: number; readonly quietMs: number },
): Promise<string[]> {
  if (ages.size === 0) return [];
  const startMs = monotonicMs();
  const candidates = (await listCountedMonths(db))
    .filter(({ month, figures }) => {
      const age = ages.get(month);
      if (age === undefined || age.ageMs < 0 || shanghaiMonth(nowMs - age.ageMs) !== shanghaiMonth(nowMs))
        return false;
      return wasQuietSince(age, quietMs) || !hasOpenPayments(figures);
    })
    .map(({ month }) => month);
  if (candidates.length === 0) return [];
  const changedFrom = await findOldestChangedMonth(
    db,
    Math.max(...candidates.map((month) => ages.get(month)!.ageMs)),
  );
  const unchanged = candidates.filter((month) => month < changedFrom);
  await confirmCounts(db, unchanged, monotonicMs() - startMs);
  return unchanged;
}
