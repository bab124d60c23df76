/** Cuts a station's months into periods, within which owner, project company, partner and number stay the same (ROF-1). */
import { addMonths } from '../month.ts';
import { type MappingPeriod, spansOf } from '../stations/mapping-period.ts';
import { type Change, changeAfter, FIRST_OWNER } from '../stations/periods.ts';

export interface Owner {
  readonly ownerId: string;
  readonly householdName: string | null;
  /** Null for the first owner. */
  readonly fromMonth: string | null;
  /** Null for the last owner. */
  readonly toMonth: string | null;
}

/**
 * @param changes oldest first
 * @returns oldest first, and at least one
 */
export function ownersOf(
  changes: readonly (Change & { readonly id: string; readonly formerName: string | null })[],
  lastName: string | null,
): Owner[] {
  return [null, ...changes].map((begun, index) => {
    const ended = changes[index];
    return {
      ownerId: begun?.id ?? FIRST_OWNER,
      householdName: ended === undefined ? lastName : ended.formerName,
      fromMonth: begun?.fromMonth ?? null,
      toMonth: ended === undefined ? null : addMonths(ended.fromMonth, -1),
    };
  });
}

/** @param owners oldest first */
export function ownerIn(owners: readonly Owner[], month: string): Owner {
  return owners.findLast(({ fromMonth }) => fromMonth === null || fromMonth <= month)!;
}

/** The lists of changes are oldest first. */
export interface MappingHistory extends MappingPeriod {
  readonly partnerStationNo: string;
  readonly projectCompanyId: string;
  readonly companyChanges: readonly (Change & { readonly formerCompanyId: string })[];
  readonly renumberings: readonly (Change & { readonly formerNo: string })[];
}

export interface RoofPeriod {
  readonly fromMonth: string;
  readonly toMonth: string | null;
  readonly ownerId: string;
  readonly householdName: string | null;
  readonly projectCompanyId: string;
  readonly partnerStationNo: string;
}

/** The periods of one mapping, oldest first. Months in which the station was not with its partner are in none. */
export function periodsOf(mapping: MappingHistory, owners: readonly Owner[]): RoofPeriod[] {
  const { companyChanges, renumberings } = mapping;
  const changes = [...owners, ...companyChanges, ...renumberings].flatMap(({ fromMonth }) => fromMonth ?? []);
  return spansOf(mapping).flatMap(({ activeFromMonth: first, activeToMonth: last }) => {
    const within = changes.filter((month) => month > first && (last === null || month <= last));
    const starts = [first, ...new Set(within.sort())];
    return starts.map((fromMonth, index) => {
      const next = starts[index + 1];
      const { ownerId, householdName } = ownerIn(owners, fromMonth);
      return {
        fromMonth,
        toMonth: next === undefined ? last : addMonths(next, -1),
        ownerId,
        householdName,
        projectCompanyId: changeAfter(companyChanges, fromMonth)?.formerCompanyId ?? mapping.projectCompanyId,
        partnerStationNo: changeAfter(renumberings, fromMonth)?.formerNo ?? mapping.partnerStationNo,
      };
    });
  });
}
