/**
 * An inspection runs all rules and stores their findings (INV-1). It reads the data with many short statements and
 * never repairs anything. All results are stored in one transaction at the end. So an inspection whose process died has
 * no end time and no results.
 *
 * A scheduled run checks what has changed (INV-2) and the earlier findings (INV-4). The rules whose night has come check
 * all data (INV-3). Each run leaves a memory, from which the next one plans.
 */

import type {
  Inspection,
  InspectionScope,
  InspectionTrigger,
  RuleOutcome,
  RuleResult,
} from '../../domain/inspection/inspection.ts';
import {
  type FindingKeys,
  isNightDue,
  isTurnDue,
  mergeKeys,
  progressOf,
} from '../../domain/inspection/round.ts';
import { earlierMonth } from '../../domain/month.ts';
import { readMonthTimeMs } from '../../store/clock.ts';
import { hadFullRefresh, hasWorkEndedUndone, readChanges } from '../../store/inspection/changes.ts';
import {
  beginInspection,
  findLatestInspection,
  listInspectionResults,
  listRunsSince,
  removeOldInspections,
  saveInspectionResults,
  saveMemory,
  saveRoundProgress,
  setCheckedRules,
} from '../../store/inspection/inspections.ts';
import type { Store } from '../../store/store.ts';
import { NO_MONTH } from '../../store/tasks/guards.ts';
import type { Transaction } from '../../store/transaction.ts';
import type { InvariantRule } from './rule.ts';
import { type ChangesSince, type RuleTrace, runRules } from './run-rules.ts';

/** About ten days, with one inspection every ten minutes. */
const RUNS_KEPT = 1_500;

export interface InspectOptions {
  readonly trigger: InspectionTrigger;
  /** Default: everything. `CHANGES` checks what has changed since the latest inspection that has ended. */
  readonly scope?: InspectionScope;
  readonly signal?: AbortSignal;
  /** Called before the first rule is checked. */
  readonly onBegun?: (runId: string) => void;
  /** Stores the messages about findings, in the same transaction as the results (MSG-1). */
  readonly announce?: (tx: Transaction, results: readonly RuleResult[]) => Promise<void>;
}

export async function inspect(
  store: Store,
  rules: readonly InvariantRule[],
  options: InspectOptions,
): Promise<Inspection> {
  // The current time. If the clocks of database and process disagree, it is the earlier of the two.
  const nowMs = await readMonthTimeMs(store);
  const past = await readPast(store);
  // Null means that everything is checked: on request, or because no earlier inspection has left a memory.
  const plan = options.scope === 'CHANGES' ? past : null;
  const runId = await beginInspection(store, options.trigger, plan === null ? 'EVERYTHING' : 'CHANGES');
  options.onBegun?.(runId);
  const changes = plan === null ? null : await planChanges(store, rules, plan, nowMs);
  const traces = new Map<string, RuleTrace>();
  const results = await runRules(store, rules, {
    ...(options.signal === undefined ? {} : { signal: options.signal }),
    ...(changes === null ? {} : { changes }),
    onResult: ({ code }, trace) => setCheckedRules(store, runId, traces.set(code, trace).size),
  });
  const isDay = plan !== null && changes !== null && changes.nightFromMonth === undefined;
  const wholeMs = { ...past?.wholeMs };
  for (const [code, { isWhole }] of traces) if (isWhole) wholeMs[code] = nowMs;
  const memory = {
    wholeMs,
    findingKeys: await chooseKeysToKeep(store, past, results, traces),
    night: isDay
      ? { ...plan.night, fromMonth: earlierMonth(plan.night.fromMonth, changes.changes.fromMonth) }
      : { beganMs: nowMs, fromMonth: NO_MONTH },
  };
  await store.transaction('save inspection', async (tx) => {
    await saveMemory(tx, runId, memory, past?.runIds ?? []);
    if (plan !== null)
      await saveRoundProgress(
        tx,
        runId,
        progressOf(
          rules.map(({ code }) => wholeMs[code]),
          nowMs,
        ),
      );
    await saveInspectionResults(tx, runId, results);
    await options.announce?.(tx, results);
  });
  if (!isDay) await removeOldInspections(store, RUNS_KEPT);
  return { runId, results };
}

type Past = NonNullable<Awaited<ReturnType<typeof readPast>>>;

/**
 * Reads the outcomes and the memory of the latest inspection.
 *
 * Inspections can overlap. Example: A checks everything from 3:00 to 3:15 and has a finding. B checks only changes at
 * 3:10 and has none. B is the latest, because it began last, but its OK must not hide A's finding. So all inspections
 * that ended after B began count too.
 */
async function readPast(store: Store) {
  const latest = await findLatestInspection(store);
  const runs = latest === null ? [] : await listRunsSince(store, latest);
  const night = runs[0]?.memory?.night;
  if (latest === null || night === undefined) return null;
  const outcomes = new Map<string, RuleOutcome>();
  const findingKeys = new Map<string, FindingKeys>();
  const wholeMs: Record<string, number> = {};
  const withoutKeys = new Set<string>();
  for (const { id, memory } of runs) {
    for (const [code, timeMs] of Object.entries(memory?.wholeMs ?? {}))
      wholeMs[code] = Math.max(timeMs, wholeMs[code] ?? 0);
    for (const { code, outcome } of await listInspectionResults(store, id)) {
      const keys = memory?.findingKeys[code];
      if (keys !== undefined) findingKeys.set(code, mergeKeys(findingKeys.get(code) ?? {}, keys));
      else if (outcome !== 'OK') withoutKeys.add(code);
      if (outcome !== 'OK' || !outcomes.has(code)) outcomes.set(code, outcome);
    }
  }
  for (const code of withoutKeys) findingKeys.delete(code);
  return {
    since: latest.startedTime,
    runIds: runs.map(({ id }) => id),
    outcomes,
    findingKeys,
    wholeMs,
    night,
  };
}

async function planChanges(
  store: Store,
  rules: readonly InvariantRule[],
  past: Past,
  nowMs: number,
): Promise<ChangesSince> {
  const changes = await readChanges(store, past.since);
  const isNight = isNightDue(past.night.beganMs, nowMs);
  const areAllDue = isNight && (await hasWorkEndedUndone(store, nowMs - past.night.beganMs));
  const outcomes = new Map(past.outcomes);
  for (const [position, { code }] of rules.entries())
    if (areAllDue || isTurnDue(position, past.wholeMs[code], nowMs)) outcomes.delete(code);
  const nightFromMonth = isNight ? earlierMonth(past.night.fromMonth, changes.fromMonth) : undefined;
  return { changes, outcomes, findingKeys: past.findingKeys, nightFromMonth };
}

/** A full refresh hides findings while it is unfinished, and may not correct them. So their keys outlast it. */
async function chooseKeysToKeep(
  store: Store,
  past: Past | null,
  results: readonly RuleResult[],
  traces: ReadonlyMap<string, RuleTrace>,
) {
  const mayBeHidden = past !== null && past.findingKeys.size > 0 && (await hadFullRefresh(store, past.since));
  const kept: Record<string, FindingKeys> = {};
  for (const { code, outcome } of results) {
    const found = outcome === 'OK' ? {} : traces.get(code)!.findingKeys;
    if (found === null || outcome === 'BROKEN') continue;
    const keys = mergeKeys(found, (mayBeHidden && past.findingKeys.get(code)) || {});
    if (Object.keys(keys).length > 0) kept[code] = keys;
  }
  return kept;
}
