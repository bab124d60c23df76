/** Reads the facts that decide whether mappings can be changed, for many mappings at once. */
import { isMoving, type MappingFacts } from '../domain/judge-mapping.ts';
import { reachesBeyond } from '../domain/mapping-period.ts';
import type { MappingFields } from '../domain/station-mapping.ts';
import {
  hasPlatformBills,
  listBillsOfStations,
  listMappingsOfPlatformStations,
  listPlatformStationIds,
  type MappingRow,
} from '../store/partners/station-mapping-changes.ts';
import { listRowsInProgress, listUnfinishedPushes } from '../store/pushes/work-under-way.ts';
import type { Sql } from '../store/sql.ts';

export interface PlannedMapping {
  readonly before: MappingRow | null;
  readonly after: MappingFields;
}

export interface KnownFacts {
  of(plan: PlannedMapping): MappingFacts;
  /** Records an accepted change, so that the next mappings are judged with it. */
  keep(before: MappingFields | null, after: MappingFields): void;
}

export async function readMappingFacts(
  sql: Sql,
  partnerOrgId: string,
  plans: readonly PlannedMapping[],
): Promise<KnownFacts> {
  const platformStationIds = [...new Set(plans.flatMap(({ after }) => after.platformStationId ?? []))];
  const platformStations = new Set(await listPlatformStationIds(sql, platformStationIds));
  const theirMappings = await listMappingsOfPlatformStations(sql, platformStationIds);
  const others = Map.groupBy<string | null, (typeof theirMappings)[number]>(
    theirMappings.filter((mapping) => mapping.partnerOrgId !== partnerOrgId),
    (mapping) => mapping.platformStationId,
  );
  const owners = new Map<string | null, string>(
    theirMappings
      .filter((mapping) => mapping.partnerOrgId === partnerOrgId)
      .map((mapping) => [mapping.platformStationId, mapping.partnerStationNo]),
  );
  const dependent = await readDependentData(sql, partnerOrgId, plans);
  return {
    of: ({ before, after }) => {
      const { platformStationId, partnerStationNo } = after;
      const owner = owners.get(platformStationId) ?? null;
      return {
        isPlatformStation: platformStationId === null || platformStations.has(platformStationId),
        takenBy: platformStationId === null || owner === partnerStationNo ? null : owner,
        others: others.get(platformStationId) ?? [],
        bills: dependent.bills.get(partnerStationNo) ?? [],
        hasPlatformBills: before !== null && dependent.withPlatformBills.has(partnerStationNo),
        monthsOnTheWay: dependent.monthsOnTheWay.get(partnerStationNo) ?? [],
      };
    },
    keep: (before, after) => {
      if (before !== null) owners.delete(before.platformStationId);
      owners.set(after.platformStationId, after.partnerStationNo);
    },
  };
}

/** Reads what may no longer fit when a mapping changes: bills, our own bills, and months that are being processed. */
async function readDependentData(sql: Sql, partnerOrgId: string, plans: readonly PlannedMapping[]) {
  const changes = plans.flatMap(({ before, after }) => (before === null ? [] : [{ before, after }]));
  const bills = await listBillsOfStations(
    sql,
    partnerOrgId,
    changes.map(({ after }) => after.partnerStationNo),
  );
  const withPlatformBills = new Set<string>();
  for (const { before, after } of changes) {
    if (isMoving(before, after) && (await hasPlatformBills(sql, partnerOrgId, before.platformStationId!)))
      withPlatformBills.add(after.partnerStationNo);
  }
  const shortened = changes.filter(({ before, after }) => reachesBeyond(before, after));
  return {
    bills: Map.groupBy(bills, (bill) => bill.partnerStationNo),
    withPlatformBills,
    monthsOnTheWay: await readMonthsOnTheWay(
      sql,
      partnerOrgId,
      shortened.map(({ after }) => after.partnerStationNo),
    ),
  };
}

async function readMonthsOnTheWay(
  sql: Sql,
  partnerOrgId: string,
  stationNos: readonly string[],
): Promise<ReadonlyMap<string, readonly string[]>> {
  if (stationNos.length === 0) return new Map();
  const rows = await listRowsInProgress(sql, await listUnfinishedPushes(sql, partnerOrgId), stationNos);
  const months = new Map<string, string[]>();
  for (const row of rows) {
    const end = row.lastIndexOf('/');
    const stationNo = row.slice(0, end);
    months.set(stationNo, [...(months.get(stationNo) ?? []), row.slice(end + 1)]);
  }
  return months;
}
