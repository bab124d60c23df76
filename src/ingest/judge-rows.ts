/**
 * Decides which rows of a push are accepted (DEC-16). This file loads the station mappings and payment locks in groups,
 * and `AcceptanceResults` judges each row with them.
 *
 * A row is addressed by its `index` in the request. `order` lists these indexes by station and month, so that
 * duplicates follow each other. `shownStationNo` is the station number as it was sent; a valid station always has one.
 */
import type { MappedStation } from '../domain/judge-row.ts';
import { isActive } from '../domain/mapping-period.ts';
import { listStationMappings } from '../store/partners/station-mappings.ts';
import type { StationMonth } from '../store/payments/bill-locks.ts';
import type { Sql } from '../store/sql.ts';
import { AcceptanceResults, type MappingOf } from './acceptance-results.ts';
import { hasInvalidFields, type ReadPush } from './check-rows.ts';
import { askForLocks, type PaymentLockCheck } from './payment-lock-check.ts';
import type { RowOrder } from './row-order.ts';

const MAPPINGS_AT_ONCE_MAX = 500;
const ROWS_AT_ONCE_MAX = 1_000;

interface Lookups {
  readonly sql: Sql;
  readonly partnerOrgId: string;
  readonly lockCheck: PaymentLockCheck;
}

export async function checkAcceptance(
  push: ReadPush,
  order: RowOrder,
  lookups: Lookups,
): Promise<AcceptanceResults> {
  const mappings = await loadMappings(push, lookups);
  const mappingOf: MappingOf = (stationIndex) =>
    mappings.get(push.stations.shownStationNo(stationIndex)!) ?? null;
  const rowResults = new AcceptanceResults(push, mappingOf);
  for (let from = 0; from < order.length; from += ROWS_AT_ONCE_MAX) {
    const indexes = order.subarray(from, from + ROWS_AT_ONCE_MAX);
    await loadLocks(push, indexes, mappingOf, lookups.lockCheck, rowResults);
    for (const index of indexes) rowResults.judge(index);
  }
  return rowResults;
}

async function loadMappings(
  push: ReadPush,
  { sql, partnerOrgId }: Lookups,
): Promise<ReadonlyMap<string, MappedStation>> {
  const stationNos = new Set<string>();
  for (let index = 0; index < push.stations.length; index++) {
    const stationNo = push.stations.shownStationNo(index);
    if (stationNo !== null) stationNos.add(stationNo);
  }
  const sorted = [...stationNos].sort();
  const mappings = new Map<string, MappedStation>();
  for (let from = 0; from < sorted.length; from += MAPPINGS_AT_ONCE_MAX) {
    const chunk = sorted.slice(from, from + MAPPINGS_AT_ONCE_MAX);
    for (const row of await listStationMappings(sql, partnerOrgId, chunk))
      mappings.set(row.partnerStationNo, row);
  }
  return mappings;
}

/** Asks for payment locks only where they matter: the row could be accepted, and its station has a platform station. */
async function loadLocks(
  push: ReadPush,
  indexes: Uint32Array,
  mappingOf: MappingOf,
  lockCheck: PaymentLockCheck,
  rowResults: AcceptanceResults,
): Promise<void> {
  const monthsByRow = new Map<number, StationMonth>();
  for (const index of indexes) {
    const stationMonth = hasInvalidFields(push, index) ? null : stationMonthToCheck(push, index, mappingOf);
    if (stationMonth !== null) monthsByRow.set(index, stationMonth);
  }
  // Each answer is LOCKED, FREE, or UNKNOWN if the check gave no answer for this month.
  const answers = await askForLocks(lockCheck, [...monthsByRow.values()]);
  for (const [index, stationMonth] of monthsByRow) rowResults.setLock(index, answers.get(stationMonth));
}

function stationMonthToCheck(push: ReadPush, index: number, mappingOf: MappingOf): StationMonth | null {
  const mapping = mappingOf(push.rows.stationIndex(index));
  if (mapping === null || mapping.platformStationId === null) return null;
  const month = push.rows.month(index);
  return isActive(mapping, month) ? { platformStationId: mapping.platformStationId, month } : null;
}
