/**
 * The list of accounts with their totals, either the partners' accounts or our own.
 *
 * An account is one station of one partner. A page is read in two steps: first its ids, then their complete rows.
 */

import type { Side } from '../../domain/difference.ts';
import { PartnerAccount, PlatformAccount } from '../entities/income.ts';
import type { Sql } from '../sql.ts';
import { AS, alias, narrowed, pick, type Statement, sql, verbatim } from '../statement.ts';
import { wanted, wantedStations } from './bill-page.ts';
import { findIdPage, type IdPageRequest, type IdSource } from './id-page.ts';
import { loadRows } from './load-rows.ts';
import { itsPlatformStation, joinByPlatformStation, joinByStationNo, stationNames } from './names.ts';

export interface AccountFilter {
  readonly side: Side;
  /** Null: all partners. */
  readonly partnerOrgId: string | null;
  /** Filters only the partners' accounts. */
  readonly partnerStationNo: string | null;
  /** Filters only our own accounts. */
  readonly platformStationId: string | null;
  /** The id of a stored list of stations: only their accounts. Null: all stations. */
  readonly stationSelection: string | null;
}

const TOTALS = [
  'billCount',
  'totalRent',
  'totalPreRent',
  'totalFreeze',
  'totalDeduction',
  'totalPayable',
  'totalPaid',
  'firstBillMonth',
  'lastBillMonth',
  'currentMonth',
  'currentMonthRent',
  'createTime',
  'updateTime',
] as const;

const a = alias(PartnerAccount, 'a');
const ca = alias(PlatformAccount, 'ca');

export async function listAccounts(db: Sql, filter: AccountFilter, page: IdPageRequest) {
  return filter.side === 'PARTNER'
    ? listPartnerAccounts(db, filter, page)
    : listPlatformAccounts(db, filter, page);
}

async function listPartnerAccounts(db: Sql, filter: AccountFilter, page: IdPageRequest) {
  const { partnerOrgId, partnerStationNo, stationSelection } = filter;
  const from = fromClause(
    a,
    'uk_partner_account',
    filter,
    sql`${a.partnerOrgId} = ${wanted.partnerOrgId} AND ${a.partnerStationNo} = ${wanted.partnerStationNo}`,
  );
  const filters = [
    partnerOrgId === null || stationSelection !== null ? null : sql`${a.partnerOrgId} = ${partnerOrgId}`,
    partnerStationNo === null ? null : sql`${a.partnerStationNo} = ${partnerStationNo}`,
    sql`${a.delFlag} = 0`,
  ];
  const { ids, nextCursor } = await findIdPage(db, { from, id: a.id }, filters, page);
  const items = await loadRows(
    db,
    ids,
    sql`SELECT ${pick(
      a,
      'id',
      'partnerOrgId',
      'partnerStationId',
      'rentPayMethod',
      'cumulativeDeduction',
      'pushId',
      'acceptNo',
      'dataVersion',
      ...TOTALS,
    )}, ${narrowed<{ side: 'PARTNER' }>(sql`'PARTNER' ${AS.unknown('side')}`)}, ${itsPlatformStation}, ${stationNames},
        ${a.partnerStationNo.as('partnerStationNo')}
      FROM ${a} ${joinByStationNo(a.partnerOrgId, a.partnerStationNo)} WHERE ${a.id} IN (${ids})`,
  );
  return { items, nextCursor };
}

async function listPlatformAccounts(db: Sql, filter: AccountFilter, page: IdPageRequest) {
  const { partnerOrgId, platformStationId, stationSelection } = filter;
  const from = fromClause(
    ca,
    'idx_platform_account',
    filter,
    sql`${ca.partnerOrgId} = ${wanted.partnerOrgId} AND ${ca.smallStationId} = ${wanted.platformStationId}`,
  );
  const filters = [
    partnerOrgId === null || stationSelection !== null ? null : sql`${ca.partnerOrgId} = ${partnerOrgId}`,
    platformStationId === null ? null : sql`${ca.smallStationId} = ${platformStationId}`,
    sql`${ca.delFlag} = 0`,
  ];
  const { ids, nextCursor } = await findIdPage(db, { from, id: ca.id }, filters, page);
  const items = await loadRows(
    db,
    ids,
    sql`SELECT ${pick(ca, 'id', 'partnerOrgId', ...TOTALS)},
               ${narrowed<{ side: 'PLATFORM' }>(sql`'PLATFORM' ${AS.unknown('side')}`)},
        ${ca.smallStationId.as('platformStationId')}, ${stationNames}
      FROM ${ca} ${joinByPlatformStation(ca.partnerOrgId, ca.smallStationId)} WHERE ${ca.id} IN (${ids})`,
  );
  return { items, nextCursor };
}

/**
 * With a station selection, the search begins with its stations: the subquery `wanted`, which also applies the partner
 * filter. Otherwise it reads an index. The indexes do not have `del_flag`, but few accounts are deleted.
 */
function fromClause(
  table: Statement,
  partnerIndex: string,
  filter: AccountFilter,
  joinCondition: Statement,
): IdSource['from'] {
  if (filter.stationSelection !== null) {
    const stations = wantedStations({ ...filter, platformStationId: null });
    return sql`(${stations}) wanted STRAIGHT_JOIN ${table} ON ${joinCondition}`;
  }
  const isOfOnePartner = filter.partnerOrgId !== null;
  return sql`${table} FORCE INDEX (${verbatim(isOfOnePartner ? partnerIndex : 'PRIMARY')})`;
}
