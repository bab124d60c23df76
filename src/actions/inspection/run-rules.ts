/** Runs rules one after another. A rule that fails has the outcome `BROKEN`, and the next rules still run (INV-1). */

import type { Finding, RuleOutcome, RuleResult } from '../../domain/inspection/inspection.ts';
import { type FindingKeys, mergeKeys } from '../../domain/inspection/round.ts';
import { textOf } from '../../errors/error-text.ts';
import type { Changes, Found, FoundRow, Reader } from '../../store/inspection/found.ts';
import { NO_MONTH } from '../../store/tasks/guards.ts';
import { monotonicMs } from '../../telemetry/clock.ts';
import type { InvariantRule } from './rule.ts';

export interface RunOptions {
  /** Called after each rule. */
  readonly onResult?: (result: RuleResult, trace: RuleTrace) => unknown;
  /** If given, only checks what may have changed since the inspection with these results. */
  readonly changes?: ChangesSince;
  /** Stops the run before its next statement; the remaining rules are not checked. @throws the signal's reason */
  readonly signal?: AbortSignal;
}

export interface ChangesSince {
  readonly changes: Changes;
  /** The outcome of each rule in the inspection before. A rule that is left out checks all data. */
  readonly outcomes: ReadonlyMap<string, RuleOutcome>;
  /** By rule code. */
  readonly findingKeys?: ReadonlyMap<string, FindingKeys>;
  /** Given in the first run of a night: the oldest month that has changed since the night before. */
  readonly nightFromMonth?: string | undefined;
}

export interface RuleTrace {
  /** Whether the rule has checked all data. */
  readonly isWhole: boolean;
  /** Null if the rule has reported no keys, or too many. */
  readonly findingKeys: FindingKeys | null;
}

const FINDING_KEYS_MAX = 50_000;

export async function runRules(
  reader: Reader,
  rules: readonly InvariantRule[],
  { onResult, changes, signal }: RunOptions = {},
): Promise<RuleResult[]> {
  const stoppable = abortableReader(reader, signal);
  const results: RuleResult[] = [];
  for (const rule of rules) {
    const { onFound, collected } = collectKeys();
    const part = choosePart(rule, changes);
    const result = part === null ? skipped(rule) : await runRule({ ...stoppable, ...part, onFound }, rule);
    signal?.throwIfAborted();
    results.push(result);
    await onResult?.(result, {
      isWhole: part === ALL_DATA && result.outcome !== 'BROKEN',
      findingKeys: collected(),
    });
  }
  return results;
}

const ALL_DATA = {};

/**
 * A rule checks what has changed, and the keys of its earlier findings. So no finding is lost, and findings that were
 * corrected disappear with the next inspection (INV-4). @returns null if the rule is skipped
 */
function choosePart(
  { code, onlyAtNight }: InvariantRule,
  since: ChangesSince | undefined,
): Pick<Reader, 'changes' | 'earlierKeys'> | null {
  if (since === undefined) return ALL_DATA;
  const { changes, nightFromMonth } = since;
  const outcome = since.outcomes.get(code);
  const earlierKeys = since.findingKeys?.get(code);
  if (outcome !== 'OK' && !(outcome === 'FINDINGS' && earlierKeys !== undefined)) return ALL_DATA;
  if (!onlyAtNight) return { changes, earlierKeys };
  if (outcome === 'OK' && nightFromMonth === undefined) return null;
  return { changes: { ...changes, fromMonth: nightFromMonth ?? NO_MONTH }, earlierKeys };
}

function skipped({ code }: InvariantRule): RuleResult {
  return { code, outcome: 'OK', findingCount: 0, findings: [], tookMs: 0, error: null };
}

function collectKeys() {
  let all: FindingKeys = {};
  let count = 0;
  return {
    onFound(table: string, keys: readonly string[]) {
      count += keys.length;
      if (count <= FINDING_KEYS_MAX) all = mergeKeys(all, { [table]: keys });
    },
    collected: () => (count === 0 || count > FINDING_KEYS_MAX ? null : all),
  };
}

async function runRule(reader: Reader, rule: InvariantRule): Promise<RuleResult> {
  const startedMs = monotonicMs();
  const elapsedMs = () => Math.round(monotonicMs() - startedMs);
  try {
    const found = await rule.find(reader);
    const findings = found.rows.map((row) => findingOf(rule, row));
    return { ...outcomeOf(rule, found), findings, tookMs: elapsedMs(), error: null };
  } catch (error) {
    const text = textOf(error);
    return {
      code: rule.code,
      outcome: 'BROKEN',
      findingCount: 0,
      findings: [],
      tookMs: elapsedMs(),
      error: text,
    };
  }
}

function outcomeOf(
  { code }: InvariantRule,
  { count }: Found,
): Pick<RuleResult, 'code' | 'outcome' | 'findingCount'> {
  return { code, outcome: count === 0 ? 'OK' : 'FINDINGS', findingCount: count };
}

/** Every column of the row except these three becomes the finding's `detail`. */
function findingOf(
  { targetType }: InvariantRule,
  { targetId, total: _total, scanKey: _scanKey, ...detail }: FoundRow,
): Finding {
  return { targetType, targetId: String(targetId), detail };
}

/** A reader with only the query methods of the given one. They throw as soon as the signal is aborted. */
function abortableReader(reader: Reader, signal: AbortSignal | undefined): Reader {
  const abortable =
    <Args extends unknown[], T>(read: (...args: Args) => Promise<T>) =>
    (...args: Args): Promise<T> => {
      signal?.throwIfAborted();
      return read(...args);
    };
  return {
    many: abortable(reader.many.bind(reader)) as Reader['many'],
    maybeOne: abortable(reader.maybeOne.bind(reader)) as Reader['maybeOne'],
    one: abortable(reader.one.bind(reader)) as Reader['one'],
  };
}
