/**
 * Decides which rows of a push are accepted (DEC-16). This file loads the station mappings and payment locks in groups,
 * and `AcceptanceResults` judges each row with them.
 *
 * A row is addressed by its `index` in the request. `order` lists these indexes by station and month, so that
 * duplicates follow each other. `shownStationNo` is the station number as it was sent; a valid station always has one.
 */

import { inSteps } from '../../../domain/in-steps.ts';
import type { MappedStation } from '../../../domain/pushes/judge-row.ts';
import { isActive } from '../../../domain/stations/mapping-period.ts';
import type { StationNumbers } from '../../../domain/stations/station-numbers.ts';
import type { Db } from '../../../store/db.ts';
import type { StationMonth } from '../../../store/payments/locks/bill-locks.ts';
import { findRenumbered } from '../../../store/stations/number-changes.ts';
import { listStationMappings } from '../../../store/stations/station-mappings.ts';
import { AcceptanceResults, type MappingOf } from './acceptance-results.ts';
import { hasInvalidFields, type ReadPush } from './check-rows.ts';
import { askForLocks, type PaymentLockCheck } from './payment-lock-check.ts';
import { orderRows, type PresentNoOf, type RowOrder } from './row-order.ts';

const MAPPINGS_AT_ONCE_MAX = 500;
const ROWS_AT_ONCE_MAX = 1_000;

interface Lookups {
  readonly db: Db;
  readonly partnerOrgId: string;
  readonly lockCheck: PaymentLockCheck;
}

/** @returns also the order in which the rows get their numbers: by station, then by month */
export async function checkAcceptance(
  push: ReadPush,
  lookups: Lookups,
): Promise<{ readonly order: RowOrder; readonly rowResults: AcceptanceResults }> {
  const { mappingOf, renumbered } = await loadMappings(push, lookups);
  const presentNoOf: PresentNoOf = (sentNo) => renumbered.get(sentNo)?.partnerStationNo ?? sentNo;
  const order = orderRows(push, presentNoOf);
  const rowResults = new AcceptanceResults(push, mappingOf, presentNoOf);
  for (const indexes of inSteps(order, ROWS_AT_ONCE_MAX)) {
    await loadLocks(push, indexes, mappingOf, lookups.lockCheck, rowResults);
    for (const index of indexes) rowResults.judge(index);
  }
  return { order, rowResults };
}

type Period = Pick<MappedStation, 'activeFromMonth' | 'activeToMonth' | 'absentMonths' | 'paymentCycle'>;

/** The mappings of all stations stay in memory. So they are kept as columns, and share their periods and cycles. */
async function loadMappings(
  { stations }: ReadPush,
  { db, partnerOrgId }: Lookups,
): Promise<{
  readonly mappingOf: MappingOf;
  readonly renumbered: ReadonlyMap<string | null, StationNumbers>;
}> {
  // By the former number that was sent.
  const renumbered = new Map<string | null, StationNumbers>();
  const periods: (Period | null)[] = [];
  const partnerStationIds: string[] = [];
  const platformStationIds: (string | null)[] = [];
  const sharedPeriods = new Map<string, Period>();
  const periodOf = ({ activeFromMonth, activeToMonth, absentMonths = null, paymentCycle = null }: Period) => {
    const key = `${activeFromMonth} ${activeToMonth} ${absentMonths} ${paymentCycle}`;
    if (!sharedPeriods.has(key))
      sharedPeriods.set(key, { activeFromMonth, activeToMonth, absentMonths, paymentCycle });
    return sharedPeriods.get(key)!;
  };
  for (let from = 0; from < stations.contentCount; from += MAPPINGS_AT_ONCE_MAX) {
    const length = Math.min(MAPPINGS_AT_ONCE_MAX, stations.contentCount - from);
    const stationNos = Array.from({ length }, (_, at) => stations.shownStationNoOf(from + at));
    const wanted = [...new Set(stationNos)].filter((stationNo) => stationNo !== null).sort();
    const rows = await listStationMappings(db, partnerOrgId, wanted);
    const found = new Map<string | null, MappedStation>(rows.map((row) => [row.partnerStationNo, row]));
    const former = await findRenumbered(
      db,
      partnerOrgId,
      wanted.filter((stationNo) => !found.has(stationNo)),
    );
    const presentNos = [...former.values()].map((station) => station.partnerStationNo);
    for (const row of await listStationMappings(db, partnerOrgId, presentNos))
      found.set(row.partnerStationNo, row);
    for (const [formerNo, station] of former) renumbered.set(formerNo, station);
    for (const stationNo of stationNos) {
      const mapping = found.get(renumbered.get(stationNo)?.partnerStationNo ?? stationNo);
      periods.push(mapping === undefined ? null : periodOf(mapping));
      partnerStationIds.push(mapping?.partnerStationId ?? '');
      platformStationIds.push(mapping?.platformStationId ?? null);
    }
  }
  const mappingOf: MappingOf = (stationIndex) => {
    const at = stations.contentIndex(stationIndex);
    const period = periods[at] ?? null;
    if (period === null) return null;
    return {
      ...period,
      partnerStationId: partnerStationIds[at]!,
      platformStationId: platformStationIds[at] ?? null,
      renumbered: renumbered.size === 0 ? undefined : renumbered.get(stations.shownStationNo(stationIndex)),
    };
  };
  return { mappingOf, renumbered };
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
