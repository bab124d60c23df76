/**
 * Reads the data that `judgeMapping` needs (its *facts*), for many station mappings of one partner at once: who else is
 * mapped to the same platform stations, and which bills depend on the mappings.
 */

import { isMoving, type MappingFacts, type OtherMapping } from '../../domain/stations/judge-mapping.ts';
import { reachesBeyond } from '../../domain/stations/mapping-period.ts';
import type { MappingFields } from '../../domain/stations/station-mapping.ts';
import type { Db } from '../../store/db.ts';
import { listMonthsPaidEarlier } from '../../store/payments/results/earlier-payments.ts';
import { readMonthsInProgress } from '../../store/pushes/work-under-way.ts';
import {
  hasPlatformBills,
  listBillsOfStations,
  listMappingsOfPlatformStations,
  listPlatformStationIds,
  type MappingRow,
} from '../../store/stations/station-mapping-changes.ts';

export interface PlannedMapping {
  /** Null for a new mapping. */
  readonly before: MappingRow | null;
  readonly after: MappingFields;
}

export interface KnownFacts {
  of(plan: PlannedMapping): MappingFacts;
  /** Records an accepted change, so that the next mappings are judged with it. */
  recordChange(before: MappingFields | null, after: MappingFields): void;
}

/** The changes that earlier rows of a file will have written, for the check before an import. */
export interface Pending {
  /** Stand-ins for the ids of new stations. They are no numbers. */
  readonly stationIds: ReadonlySet<string>;
  /** They replace the stored mappings with the same partner and station number. */
  readonly mappings: readonly (OtherMapping & { readonly platformStationId: string })[];
}

export const NOTHING_PENDING: Pending = { stationIds: new Set(), mappings: [] };

export async function readMappingFacts(
  db: Db,
  partnerOrgId: string,
  plans: readonly PlannedMapping[],
  pending = NOTHING_PENDING,
): Promise<KnownFacts> {
  const platformStationIds = [...new Set(plans.flatMap(({ after }) => after.platformStationId ?? []))].filter(
    (id) => !pending.stationIds.has(id),
  );
  const platformStations = new Set([
    ...pending.stationIds,
    ...(await listPlatformStationIds(db, platformStationIds)),
  ]);
  const stored = await listMappingsOfPlatformStations(db, platformStationIds);
  const latest = new Map(
    [...stored, ...pending.mappings].map((one) => [`${one.partnerOrgId}:${one.partnerStationNo}`, one]),
  );
  const existingMappings = [...latest.values()];
  // Both maps are by platform station: the mappings of other partners, and this partner's station number.
  const others = Map.groupBy<string | null, (typeof existingMappings)[number]>(
    existingMappings.filter((mapping) => mapping.partnerOrgId !== partnerOrgId),
    (mapping) => mapping.platformStationId,
  );
  const ownStationNos = new Map<string | null, string>(
    existingMappings
      .filter((mapping) => mapping.partnerOrgId === partnerOrgId)
      .map((mapping) => [mapping.platformStationId, mapping.partnerStationNo]),
  );
  const dependent = await readDependentData(db, partnerOrgId, plans);
  return {
    of: ({ before, after }) => {
      const { platformStationId, partnerStationNo } = after;
      const mappedStationNo = ownStationNos.get(platformStationId) ?? null;
      return {
        isPlatformStation: platformStationId === null || platformStations.has(platformStationId),
        // Another station of this partner that is already mapped to the platform station.
        takenBy: platformStationId === null || mappedStationNo === partnerStationNo ? null : mappedStationNo,
        others: others.get(platformStationId) ?? [],
        bills: dependent.bills.get(partnerStationNo) ?? [],
        hasPlatformBills: before !== null && dependent.withPlatformBills.has(partnerStationNo),
        monthsPaidEarlier: (dependent.paidEarlier.get(before?.platformStationId) ?? []).map(
          (one) => one.billYearMonth,
        ),
        monthsInProgress: dependent.monthsInProgress.get(partnerStationNo) ?? [],
      };
    },
    recordChange: (before, after) => {
      if (before !== null) ownStationNos.delete(before.platformStationId);
      ownStationNos.set(after.platformStationId, after.partnerStationNo);
    },
  };
}

/** Reads what may no longer fit when a mapping changes: bills of both sides, earlier payments, and work in progress. */
async function readDependentData(db: Db, partnerOrgId: string, plans: readonly PlannedMapping[]) {
  const changes = plans.flatMap(({ before, after }) => (before === null ? [] : [{ before, after }]));
  const bills = await listBillsOfStations(
    db,
    partnerOrgId,
    changes.map(({ after }) => after.partnerStationNo),
  );
  const withPlatformBills = new Set<string>();
  for (const { before, after } of changes) {
    // A mapping "moves" if it had a platform station, and the change replaces that station.
    if (isMoving(before, after) && (await hasPlatformBills(db, partnerOrgId, before.platformStationId!)))
      withPlatformBills.add(after.partnerStationNo);
  }
  const paidEarlier = await listMonthsPaidEarlier(
    db,
    partnerOrgId,
    changes.flatMap(({ before, after }) => (isMoving(before, after) ? before.platformStationId! : [])),
  );
  // The mappings that lose a month: the old period has a month that the new one does not have.
  const shortened = changes.filter(({ before, after }) => reachesBeyond(before, after));
  return {
    bills: Map.groupBy(bills, (bill) => bill.partnerStationNo),
    withPlatformBills,
    paidEarlier: Map.groupBy(paidEarlier, (one): string | null | undefined => one.platformStationId),
    monthsInProgress: await readMonthsInProgress(
      db,
      partnerOrgId,
      shortened.map(({ after }) => after.partnerStationNo),
    ),
  };
}
