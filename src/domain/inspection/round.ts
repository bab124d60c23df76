/**
 * The round: each rule checks all data in one of 28 nights (INV-3). The nights follow from the calendar and the rule's
 * position, so a rule whose night was missed is simply still due.
 */

/** The shortest month. */
export const ROUND_NIGHTS = 28;

const DAY_MS = 24 * 60 * 60 * 1_000;
/** 18:00 UTC is 02:00 in Shanghai, when partners push little. */
const NIGHT_BEGINS_MS = 18 * 60 * 60 * 1_000;

/** The keys at which a rule has findings, by table. */
export type FindingKeys = Record<string, readonly string[]>;

export function mergeKeys(one: FindingKeys, other: FindingKeys): FindingKeys {
  const all = { ...one };
  for (const [table, keys] of Object.entries(other))
    all[table] = [...new Set([...(all[table] ?? []), ...keys])];
  return all;
}

/** A run leaves this for the next one. The records are by rule code. */
export interface InspectionMemory {
  /** When the run began in which the rule last checked all data. */
  readonly wholeMs: Readonly<Record<string, number>>;
  /** A rule with findings that is missing here must check all data to find them again. */
  readonly findingKeys: Readonly<Record<string, FindingKeys>>;
  /** When the last run of a night began, and the oldest bill month that has changed since. */
  readonly night: { readonly beganMs: number; readonly fromMonth: string };
}

/** The number of the latest night that has begun. */
const nightOf = (timeMs: number) => Math.floor((timeMs - NIGHT_BEGINS_MS) / DAY_MS);

/**
 * Whether the next run does the work of the night. A time in a later night means that the clock was set back.
 * @param lastBegunMs when the last finished run that did so began; null if there was none
 */
export function isNightDue(lastBegunMs: number | null, nowMs: number): boolean {
  return lastBegunMs === null || nightOf(lastBegunMs) !== nightOf(nowMs);
}

/** Whether the night of the rule at this position has come since it last checked all data. */
export function isTurnDue(position: number, wholeMs: number | undefined, nowMs: number): boolean {
  const turnOf = (timeMs: number) => Math.floor((nightOf(timeMs) - position) / ROUND_NIGHTS);
  return wholeMs === undefined || turnOf(wholeMs) !== turnOf(nowMs);
}

/** @param wholeMs for each rule, when it last checked all data */
export function progressOf(wholeMs: readonly (number | undefined)[], nowMs: number) {
  const done = wholeMs.filter((timeMs) => !isTurnDue(0, timeMs, nowMs)).length;
  const known = wholeMs.filter((timeMs) => timeMs !== undefined);
  return {
    roundPercent: done === wholeMs.length ? 100 : Math.floor((100 * done) / wholeMs.length),
    everythingMs: known.length < wholeMs.length ? null : Math.min(nowMs, ...known),
  };
}
