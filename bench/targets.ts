/**
 * The speed targets, and the values that a run has reached.
 *
 * Speeds are compared with plain upserts: SQL that writes only the bills, in one transaction for each station
 * (`references.ts`). So 0.4 means 40 % of their stations per second. The whole chain is everything from the request to
 * the last snapshot. A month-end pushes one new bill for each station, and a correction replaces twelve bills. The
 * inspection by day checks only what has changed since the last inspection.
 */

import type { BenchResult, Measure, Spread } from './bench.ts';
import type { PushKind } from './bench-data.ts';

export interface Target {
  readonly what: string;
  readonly promised: string;
  readonly reached: string;
  /** Null if it was not measured in this run. */
  readonly isMet: boolean | null;
}

export function targetsOf(result: BenchResult): Target[] {
  const resultOf = (kind: PushKind, measure: Measure) =>
    result.measures.find((one) => one.kind === kind && one.measure === measure);
  const ratio = (kind: PushKind, measure: Measure) => resultOf(kind, measure)?.toUpsert.median ?? null;
  const chain = resultOf('month-end', 'chain')?.perStation;
  const chainMs = chain === undefined || chain.mysqlMs === null ? null : chain.nodeMs + chain.mysqlMs;
  const { idle, growth, inspection, poll, smallPushMs } = result;
  return [
    atLeast(
      'whole chain, correction: speed divided by that of plain upserts',
      0.4,
      ratio('correction', 'chain'),
    ),
    atLeast(
      'whole chain, month-end: speed divided by that of plain upserts',
      0.55,
      ratio('month-end', 'chain'),
    ),
    atLeast(
      'station stage, correction: speed divided by that of plain upserts',
      0.7,
      ratio('correction', 'station'),
    ),
    atMost('processor time for each station, whole chain, month-end', 1.2, chainMs, 'ms'),
    atMost('one small push on an idle cluster', 300, smallPushMs.median, 'ms'),
    atMost(
      'processor time with a million stored bills, divided by that with few',
      1.1,
      growth === null ? null : growth.ratio,
    ),
    atMost(
      `MySQL with ${idle.partners} partners and nothing to do: share of one processor core`,
      0.05,
      idle.mysqlShare,
    ),
    atMost(
      'inspection by day with a million bills, nothing changed',
      5,
      secondsOf(inspection?.unchangedMs),
      's',
    ),
    atMost('the same after a month-end of 1,000 stations', 5, secondsOf(inspection?.monthEndMs), 's'),
    atMost('a partner asks for its complete push of 240,000 rows', 20, poll?.completeMs.median ?? null, 'ms'),
    atMost('the same while the push is in progress', 20, poll?.inProgressMs.median ?? null, 'ms'),
  ];
}

function secondsOf(ms: Spread | undefined): number | null {
  return ms === undefined ? null : ms.median / 1000;
}

function atLeast(what: string, minimum: number, reached: number | null, unit = ''): Target {
  const isMet = reached === null ? null : rounded(reached) >= minimum;
  return { what, promised: `≥ ${minimum} ${unit}`.trim(), reached: textOf(reached, unit), isMet };
}

function atMost(what: string, maximum: number, reached: number | null, unit = ''): Target {
  const isMet = reached === null ? null : rounded(reached) <= maximum;
  return { what, promised: `≤ ${maximum} ${unit}`.trim(), reached: textOf(reached, unit), isMet };
}

/** Rounds the value as it is shown. */
function rounded(value: number): number {
  return Math.round(value * 100) / 100;
}

function textOf(reached: number | null, unit: string): string {
  return reached === null ? 'not measured' : `${rounded(reached)} ${unit}`.trim();
}
