/**
 * Requests missing pre-rent checks (ACC-16). A bill with a deduction is not payable before its check. Usually the check
 * follows a push, the enabling of the payment flow or the completion of a mapping. This job is for bills that are older
 * than this rule, and for bills that an older version refreshed during a deployment.
 *
 * The job searches some ranges of the differences in each run, and pauses after the last range. For a partner with such
 * bills it requests one full refresh. If that does not help, it waits longer before each further request.
 */
import { monotonicMs } from '../clock.ts';
import { requestFullRefresh } from '../ledger/request-full-refresh.ts';
import { listPartnersWithUncheckedBills } from '../store/bills/unchecked-bills.ts';
import { Partner } from '../store/entities/partner.ts';
import { BEFORE_ALL, findRangeEnd, type KeyRange, type KeySpan } from '../store/invariants/key-ranges.ts';
import { DIFFERENCES } from '../store/invariants/scan-keys.ts';
import { hasUnfinishedRefresh } from '../store/tasks/waiting-tasks.ts';
import type { Engine } from '../tasks/engine.ts';
import type { SchedulerJob } from './scheduler.ts';

const RUN_EVERY_MS = 5_000;
const REST_MS = 600_000;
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
  const pauses = new Map<string, Pause>();
  let after: KeySpan['after'] = start;
  let dueMs = 0;

  async function runOnce(engine: Engine): Promise<void> {
    if (monotonicMs() < dueMs) return;
    for (let ranges = 0; ranges < rangesPerRun; ranges++) {
      const upTo = await findRangeEnd(engine.store, key, { after, upTo: null });
      const range = { after, upTo };
      for (const partnerOrgId of await listPartnersWithUncheckedBills(engine.store, range))
        await requestUnlessPaused(engine, pauses, partnerOrgId, range).catch((error: unknown) =>
          engine.observer.warn(`pre-rent checks of partner ${partnerOrgId}`, error),
        );
      after = upTo ?? start;
      if (upTo !== null) continue;
      dueMs = monotonicMs() + restMs;
      return;
    }
  }
  return { name: 'ask-pre-rent-checks', everyMs, runOnce };
}

interface Pause {
  readonly lengthMs: number;
  readonly endMs: number;
}

async function requestUnlessPaused(
  engine: Engine,
  pauses: Map<string, Pause>,
  partnerOrgId: string,
  range: KeyRange,
): Promise<void> {
  const before = pauses.get(partnerOrgId);
  if (before !== undefined && monotonicMs() < before.endMs) return;
  if (!(await requestIfNeeded(engine, partnerOrgId, range))) return;
  const lengthMs = before === undefined ? FIRST_PAUSE_MS : before.lengthMs * 2;
  pauses.set(partnerOrgId, { lengthMs, endMs: monotonicMs() + lengthMs });
}

/** Locks the partner's row, so that a second process sees the refresh that the first one requested, or its result. */
async function requestIfNeeded({ store }: Engine, partnerOrgId: string, range: KeyRange): Promise<boolean> {
  return store.transaction('request pre-rent checks', async (tx) => {
    await tx.lock(Partner, partnerOrgId);
    if (await hasUnfinishedRefresh(tx, partnerOrgId)) return false;
    if (!(await listPartnersWithUncheckedBills(tx, range)).includes(partnerOrgId)) return false;
    const reason = 'Bills with a deduction have no pre-rent check';
    await requestFullRefresh(tx, { partnerOrgId, cutOffMonth: null, actor: 'scheduler', reason });
    return true;
  });
}
