/** The months of a station mapping, as SQL conditions (DEC-3, NUM-7). */
import { StationMappingTable } from '../entities/partner.ts';
import { alias, type Columns, type Statement, sql } from '../statement.ts';

/** It has a long SQL name, because it occurs inside other statements. */
const mapping = alias(StationMappingTable, 'month_mapping');

/** The same as `isActive`, for statements. */
export function isActiveIn(
  period: Columns<'activeFromMonth' | 'activeToMonth' | 'absentMonths'>,
  month: Statement,
): Statement {
  return sql`(${period.activeFromMonth} <= ${month}
    AND (${period.activeToMonth} IS NULL OR ${period.activeToMonth} >= ${month})
    AND (${period.absentMonths} IS NULL OR LOCATE(${month}, ${period.absentMonths}) = 0))`;
}

/** 1 if the partner's mapping of the platform station does not have the month, and 0 otherwise. */
export function isOutsideMapping(
  partnerOrgId: Statement,
  platformStationId: Statement,
  month: Statement,
): Statement {
  return sql`COALESCE((SELECT NOT ${isActiveIn(mapping, month)} FROM ${mapping.by('uk_mapping_partner_platform')}
    WHERE ${mapping.partnerOrgId} = ${partnerOrgId} AND ${mapping.platformStationId} = ${platformStationId}), 0)`;
}
