/** Reads who owned a station in a month, and to which project company it belonged (HIS-1). */

import type { Db } from '../db.ts';
import { IncomeDifference } from '../entities/difference.ts';
import { CompanyChange, OwnerChange } from '../entities/station-history.ts';
import { alias, type Columns, pick, type Statement, sql } from '../statement.ts';

const owner = alias(OwnerChange, 'owner_period');
const itsOwner = alias(OwnerChange, 'owner_of_version');
const compared = alias(IncomeDifference, 'company_month');
const company = alias(CompanyChange, 'company_period');

/** The same as `ownerIdIn`, for statements. */
export function ownerIdOf(platformStationId: Statement, month: Statement): Statement {
  return sql`COALESCE((SELECT ${owner.id} FROM ${owner.by('uk_owner_change')}
    WHERE ${owner.platformStationId} = ${platformStationId} AND ${owner.fromMonth} <= ${month}
    ORDER BY ${owner.fromMonth} DESC LIMIT 1), 0)`;
}

export function hasChangedHands(platformStationId: Statement): Statement {
  return sql`((SELECT 1 FROM ${owner.by('uk_owner_change')}
    WHERE ${owner.platformStationId} = ${platformStationId} LIMIT 1) IS NOT NULL)`;
}

/** Empty for a station's first owner, and null for an owner whose change was undone. */
export function firstMonthOf(ownerId: Statement): Statement {
  return sql`IF(${ownerId} = 0, '', (SELECT ${itsOwner.fromMonth} FROM ${itsOwner} WHERE ${itsOwner.id} = ${ownerId}))`;
}

/** The same as `isOwners`, for statements. */
export function isOwnersVersion(
  version: Columns<'subjectId' | 'ownerId' | 'fromMonth' | 'holder'>,
): Statement {
  const firstMonth = firstMonthOf(version.ownerId);
  return sql`(${firstMonth} IS NOT NULL AND COALESCE(
    (SELECT ${version.fromMonth} < ${owner.fromMonth} OR ${version.holder} <=> ${owner.formerName}
       FROM ${owner.by('uk_owner_change')}
      WHERE ${owner.platformStationId} = ${version.subjectId} AND ${owner.fromMonth} > ${firstMonth}
      ORDER BY ${owner.fromMonth} LIMIT 1), TRUE))`;
}

/** The name of the month's owner if the station has changed hands since, and otherwise null. Empty if it had none. */
export function formerNameOf(platformStationId: Statement, month: Statement): Statement {
  return sql`(SELECT COALESCE(${owner.formerName}, '') FROM ${owner.by('uk_owner_change')}
    WHERE ${owner.platformStationId} = ${platformStationId} AND ${owner.fromMonth} > ${month}
    ORDER BY ${owner.fromMonth} LIMIT 1)`;
}

type MappingColumns = Columns<'partnerOrgId' | 'platformStationId' | 'projectCompanyId'>;

/**
 * The project company that a new or revised order gives the month: that of its period, unless a part of it is paid. One
 * company pays the whole month (HIS-3).
 */
export function companyIdOf(mapping: MappingColumns, month: Statement): Statement {
  return companyOfDifference(mapping, month, sql`${compared.paidAmount} > 0`);
}

/** The project company under which lists and reports show the month. It stays while the month is in an order or paid. */
export function bookedCompanyIdOf(mapping: MappingColumns, month: Statement): Statement {
  return companyOfDifference(mapping, month, sql`TRUE`);
}

function companyOfDifference(mapping: MappingColumns, month: Statement, condition: Statement): Statement {
  return sql`COALESCE((SELECT ${compared.projectCompanyId} FROM ${compared.by('uk_income_difference')}
    WHERE ${compared.partnerOrgId} = ${mapping.partnerOrgId} AND ${compared.stationId} = ${mapping.platformStationId}
      AND ${compared.shareMonth} = ${month} AND ${condition}), ${periodCompanyIdOf(mapping, month)})`;
}

/** The project company of the month's period. */
export function periodCompanyIdOf(mapping: MappingColumns, month: Statement): Statement {
  return sql`COALESCE((SELECT ${company.formerCompanyId} FROM ${company.by('PRIMARY')}
    WHERE ${company.partnerOrgId} = ${mapping.partnerOrgId}
      AND ${company.platformStationId} = ${mapping.platformStationId} AND ${company.fromMonth} > ${month}
    ORDER BY ${company.fromMonth} LIMIT 1), ${mapping.projectCompanyId})`;
}

/** @returns by platform station, oldest first; a station that never changed hands has no entry */
export async function listOwnerChanges(db: Pick<Db, 'many'>, stationIds: readonly string[]) {
  const rows =
    stationIds.length === 0
      ? []
      : await db.many(
          sql`SELECT ${pick(owner, 'id', 'platformStationId', 'fromMonth', 'formerName')}
                FROM ${owner.by('uk_owner_change')}
               WHERE ${owner.platformStationId} IN (${stationIds}) ORDER BY ${owner.fromMonth}`,
        );
  return Map.groupBy(rows, (row) => row.platformStationId);
}

/** @returns by platform station, oldest first; a station that never changed its company has no entry */
export async function listCompanyChanges(
  db: Pick<Db, 'many'>,
  partnerOrgId: string,
  stationIds: readonly string[],
) {
  const rows =
    stationIds.length === 0
      ? []
      : await db.many(
          sql`SELECT ${pick(company, 'platformStationId', 'fromMonth', 'formerCompanyId')}
                FROM ${company.by('PRIMARY')}
               WHERE ${company.partnerOrgId} = ${partnerOrgId} AND ${company.platformStationId} IN (${stationIds})
               ORDER BY ${company.fromMonth}`,
        );
  return Map.groupBy(rows, (row) => row.platformStationId);
}

/** Whether one of the station's earlier owners had this name. */
export function isFormerName(platformStationId: Statement, name: Statement): Statement {
  return sql`(SELECT COUNT(*) > 0 FROM ${owner.by('uk_owner_change')}
    WHERE ${owner.platformStationId} = ${platformStationId} AND ${owner.formerName} = ${name})`;
}
