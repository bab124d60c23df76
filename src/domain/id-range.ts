/**
 * Which ids an installation assigns (IDS-1, IDS-2).
 *
 * Installation n owns the ids from n × 10^15 on, so an id tells its installation. Within that range ids are counted up
 * from 1. The database may forget ids that were already assigned, for example when a backup is restored. Then the
 * counters jump to the start of the range plus the number of microseconds since 2026. No table gets a new row every
 * microsecond, so all ids that were assigned before are lower.
 */
const IDS_PER_INSTALLATION = 10n ** 15n;
const COUNTED_FROM_MS = Date.UTC(2026, 0, 1);
const MICROSECONDS_PER_MS = 1_000n;
/** If two clocks differ by more than this, one of them is completely wrong. */
const CREDIBLE_APART_MAX_MS = 366 * 24 * 3_600_000;
/** How many ids are skipped above the highest known one, if the clock was set back. */
const SKIPPED_IDS = 10n ** 10n;

/** The base itself is never assigned; the first id of the installation is the next one. */
export function baseOfInstallation(installation: number): bigint {
  return BigInt(installation) * IDS_PER_INSTALLATION;
}

export interface KnownIds {
  readonly installation: number;
  /** The highest ids that are known to have been assigned. */
  readonly highestIds: readonly bigint[];
  /** The times of the database's clock and of this process's clock, in ms since 1970. */
  readonly clocksMs: readonly number[];
}

/**
 * Finds an id that is higher than all ids that were ever assigned.
 * @returns null if the range is used up (in 2057), or if no clock shows a possible time
 */
export function findIdAboveAll({ installation, highestIds, clocksMs }: KnownIds): bigint | null {
  const nowMs = latestCredible(clocksMs);
  if (nowMs === null) return null;
  const base = baseOfInstallation(installation);
  const end = base + IDS_PER_INSTALLATION;
  let id = base + BigInt(Math.floor(nowMs - COUNTED_FROM_MS)) * MICROSECONDS_PER_MS;
  for (const assigned of highestIds) {
    // An id outside the range was not assigned by this installation.
    if (assigned >= id && assigned < end) id = assigned + SKIPPED_IDS;
  }
  return id < end ? id : null;
}

/** The later clock is the safe one, unless it is years ahead of the other and would use up the range. */
function latestCredible(clocksMs: readonly number[]): number | null {
  const possible = clocksMs.filter((ms) => ms >= COUNTED_FROM_MS);
  const earliest = Math.min(...possible);
  const credible = possible.filter((ms) => ms - earliest <= CREDIBLE_APART_MAX_MS);
  return credible.length === 0 ? null : Math.max(...credible);
}
