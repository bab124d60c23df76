/**
 * Requests pre-rent checks that are missing (ACC-16) or outdated (VER-15). Usually the check follows a push, the
 * enabling of the payment flow or the completion of a mapping. This job is for results that an older version has left,
 * and for stations whose totals were changed by a push whose refresh has failed or was cancelled.
 *
 * The job reads the table of differences in ranges of its key, a few in each run, and rests after the last range. For
 * a partner with such bills it requests a full refresh, which recalculates all its accounts and includes the check. If
 * that does not help, the job waits longer before each further request.
 *
 * A search reads all years. After one that found nothing, the next waits for work that has failed or was cancelled, or
 * for four weeks (RUN-37).
 */

import type { Engine } from '../../../engine/engine.ts';
import type { SchedulerJob } from '../../../engine/scheduler/scheduler.ts';
import { DAY_MS } from '../../../engine/scheduler/watch-changes.ts';
import { Partner } from '../../../store/entities/partner.ts';
import { hasWorkEndedUndone } from '../../../store/inspection/changes.ts';
import {
  BEFORE_ALL,
  findRangeEnd,
  type KeyRange,
  type KeySpan,
} from '../../../store/inspection/key-ranges.ts';
import { DIFFERENCES } from '../../../store/inspection/scan-keys.ts';
import { listPartnersWithUncheckedBills } from '../../../store/ledger/unchecked-bills.ts';
import { hasUnfinishedRefresh } from '../../../store/tasks/waiting-tasks.ts';
import { monotonicMs } from '../../../telemetry/clock.ts';
import { requestFullRefresh } from '../request-full-refresh.ts';

const RUN_EVERY_MS = 5_000;
const REST_MS = 600_000;
const REST_MAX_MS = 28 * DAY_MS;
const KEYS_PER_RANGE = 20_000;
const RANGES_PER_RUN = 5;
/** Pause before the next request for the same partner. It doubles each time. */
const FIRST_PAUSE_MS = 600_000;

export interface PreRentCheckOptions {
  readonly everyMs?: number;
  /** Pause between two searches through all differences. */
  readonly restMs?: number;
  readonly keysPerRange?: number;
  readonly rangesPerRun?: number;
}

export function askPreRentChecks(options: PreRentCheckOptions = {}): SchedulerJob {
  const { everyMs = RUN_EVERY_MS, restMs = REST_MS, rangesPerRun = RANGES_PER_RUN } = options;
  const key = { ...DIFFERENCES, step: options.keysPerRange ?? KEYS_PER_RANGE };
  const start = [BEFORE_ALL];
  const backOffs = new Map<string, PartnerBackOff>();
  let after: KeySpan['after'] = start;
  let restUntilMs = 0;
  /** When the current or last search began. Null if that search has found bills, or there was none. */
  let cleanSinceMs: number | null = null;
  let isSearching = false;

  async function isSearchDue({ store }: Engine): Promise<boolean> {
    if (cleanSinceMs === null) return true;
    const cleanMs = monotonicMs() - cleanSinceMs;
    return cleanMs >= REST_MAX_MS || hasWorkEndedUndone(store, cleanMs);
  }

  async function runOnce(engine: Engine): Promise<void> {
    if (monotonicMs() < restUntilMs) return;
    if (!isSearching) {
      isSearching = await isSearchDue(engine);
      if (!isSearching) {
        restUntilMs = monotonicMs() + restMs;
        return;
      }
      cleanSinceMs = monotonicMs();
    }
    for (let ranges = 0; ranges < rangesPerRun; ranges++) {
      // An `upTo` of null stands for the end of the table.
      const upTo = await findRangeEnd(engine.store, key, { after, upTo: null });
      const range = { after, upTo };
      const partners = await listPartnersWithUncheckedBills(engine.store, range);
      if (partners.length > 0) cleanSinceMs = null;
      for (const partnerOrgId of partners)
        await requestWithBackOff(engine, backOffs, partnerOrgId, range).catch((error: unknown) =>
          engine.observer.warn(`pre-rent checks of partner ${partnerOrgId}`, error),
        );
      after = upTo ?? start;
      if (upTo !== null) continue;
      isSearching = false;
      restUntilMs = monotonicMs() + restMs;
      return;
    }
  }
  return { name: 'ask-pre-rent-checks', everyMs, runOnce };
}

/** The time in which no further refresh is requested for a partner. */
interface PartnerBackOff {
  readonly lengthMs: number;
  readonly endMs: number;
}

async function requestWithBackOff(
  engine: Engine,
  backOffs: Map<string, PartnerBackOff>,
  partnerOrgId: string,
  range: KeyRange,
): Promise<void> {
  const before = backOffs.get(partnerOrgId);
  if (before !== undefined && monotonicMs() < before.endMs) return;
  if (!(await requestIfNeeded(engine, partnerOrgId, range))) return;
  const lengthMs = before === undefined ? FIRST_PAUSE_MS : before.lengthMs * 2;
  backOffs.set(partnerOrgId, { lengthMs, endMs: monotonicMs() + lengthMs });
}

/** Locks the partner's row, so that a second process sees the refresh that the first one requested, or its result. */
async function requestIfNeeded({ store }: Engine, partnerOrgId: string, range: KeyRange): Promise<boolean> {
  return store.transaction('request pre-rent checks', async (tx) => {
    await tx.lock(Partner, partnerOrgId);
    if (await hasUnfinishedRefresh(tx, partnerOrgId)) return false;
    if (!(await listPartnersWithUncheckedBills(tx, range)).includes(partnerOrgId)) return false;
    const reason = 'Bills with a deduction have no current pre-rent check';
    await requestFullRefresh(tx, { partnerOrgId, cutOffMonth: null, actor: 'scheduler', reason });
    return true;
  });
}
