/** Warnings about harmless values that do not have the effect that they suggest (RUN-14). */
import { LEASE_MAX_MS } from '../src/domain/clocks.ts';
import { isOwnCharset } from './addresses.ts';

const LEASES = ['ROOFTALLY_SLOT_LEASE_MS', 'ROOFTALLY_STATION_LEASE_MS', 'ROOFTALLY_LEADER_LEASE_MS'];

/** @param given settings that have passed their checks */
export function settingWarnings(given: Readonly<Record<string, string>>): string[] {
  const leases = LEASES.filter((name) => Number(given[name]) > LEASE_MAX_MS).map(
    (name) =>
      `${name} counts as ${LEASE_MAX_MS}, because a longer lease would be treated as a clock error; lower it`,
  );
  const charset = [...new URL(given.DATABASE_URL!).searchParams].some(isOwnCharset)
    ? ['DATABASE_URL: the parameter "charset" has no effect, because utf8mb4 is always used; remove it']
    : [];
  return [...leases, ...charset];
}
