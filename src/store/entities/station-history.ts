/**
 * The earlier owners and project companies of stations (HIS-1). Station and mapping have those of the last period, so a
 * station that never changed has no row here. Each row ends a period, and keeps the value that held until then. Rows
 * change only under the guard of the platform station.
 */
import { id, month, text } from './columns.ts';
import { defineTable } from './define-table.ts';

/** Its id is the id of the new owner. The first owner of a station has the id 0. */
export const OwnerChange = defineTable({
  name: 'OwnerChange',
  tableName: 'owner_change',
  uniques: [{ name: 'uk_owner_change', properties: ['platformStationId', 'fromMonth'] }],
  indexes: [{ name: 'idx_owner_change_name', properties: ['formerName'] }],
  properties: {
    id: id().primary(),
    platformStationId: id(),
    /** The first month of the new owner. */
    fromMonth: month(),
    /** The household before that month. Null if it had no name. */
    formerName: text(64).nullable(),
  },
});

export const CompanyChange = defineTable({
  name: 'CompanyChange',
  tableName: 'company_change',
  properties: {
    partnerOrgId: id().primary().autoincrement(false),
    platformStationId: id().primary().autoincrement(false),
    /** The first month of the new company. */
    fromMonth: month().primary(),
    formerCompanyId: id(),
  },
});

/**
 * The companies that a mapping has had in any period, also by mistake. A paid month may still belong to any of them. A
 * mapping that never changed its company has no row, so its months need no further look (HIS-4).
 */
export const MappingCompany = defineTable({
  name: 'MappingCompany',
  tableName: 'mapping_company',
  indexes: [{ name: 'idx_mapping_company_company', properties: ['projectCompanyId'] }],
  properties: {
    platformStationId: id().primary().autoincrement(false),
    partnerOrgId: id().primary().autoincrement(false),
    projectCompanyId: id().primary().autoincrement(false),
  },
});
