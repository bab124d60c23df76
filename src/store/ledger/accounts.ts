/**
 * The list of accounts with their totals, either the partners' accounts or our own.
 *
 * An account is one station of one partner. A page is read in two steps: first its ids, then their complete rows. A row
 * has the account's totals, its `side`, and the station's ids and names from `names.ts`.
 *
 * With a station selection, the search begins with the subquery `wanted`, which has the selected stations. It applies
 * the partner filter itself, so the lists below then leave that filter out.
 */

import type { Side } from '../../domain/ledger/difference.ts';
import type { Db } from '../db.ts';
import { PartnerAccount, PlatformAccount } from '../entities/income.ts';
import { findIdPage, type IdPageRequest, type IdSource } from '../lists/id-page.ts';
import { loadRows } from '../lists/load-rows.ts';
import { joinByPlatformStation, joinByStationNo, mappedStationColumn, stationNames } from '../lists/names.ts';
import { AS, alias, type Indexed, narrowed, pick, type Statement, sql } from '../statement.ts';
import { wanted, wantedStations } from './bill-page.ts';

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

const theirs = alias(PartnerAccount, 'a');
/** `smallStationId` is this table's name for the platform station. */
const ours = alias(PlatformAccount, 'ca');

export async function listAccounts(db: Db, filter: AccountFilter, page: IdPageRequest) {
  return filter.side === 'PARTNER'
    ? listPartnerAccounts(db, filter, page)
    : listPlatformAccounts(db, filter, page);
}

async function listPartnerAccounts(db: Db, filter: AccountFilter, page: IdPageRequest) {
  const { partnerOrgId, partnerStationNo, stationSelection } = filter;
  const from = fromClause(
    theirs,
    'uk_partner_account',
    filter,
    sql`${theirs.partnerOrgId} = ${wanted.partnerOrgId} AND ${theirs.partnerStationNo} = ${wanted.partnerStationNo}`,
  );
  const filters = [
    partnerOrgId === null || stationSelection !== null ? null : sql`${theirs.partnerOrgId} = ${partnerOrgId}`,
    partnerStationNo === null ? null : sql`${theirs.partnerStationNo} = ${partnerStationNo}`,
    sql`${theirs.delFlag} = 0`,
  ];
  const { ids, nextCursor } = await findIdPage(db, { from, id: theirs.id }, filters, page);
  const items = await loadRows(
    db,
    ids,
    sql`SELECT ${pick(
      theirs,
      'id',
      'partnerOrgId',
      'partnerStationId',
      'rentPayMethod',
      'cumulativeDeduction',
      'pushId',
      'acceptNo',
      'dataVersion',
      ...TOTALS,
    )}, ${narrowed<{ side: 'PARTNER' }>(sql`'PARTNER' ${AS.unknown('side')}`)}, ${mappedStationColumn}, ${stationNames},
        ${theirs.partnerStationNo.as('partnerStationNo')}
      FROM ${theirs} ${joinByStationNo(theirs.partnerOrgId, theirs.partnerStationNo)} WHERE ${theirs.id} IN (${ids})`,
  );
  return { items, nextCursor };
}

async function listPlatformAccounts(db: Db, filter: AccountFilter, page: IdPageRequest) {
  const { partnerOrgId, platformStationId, stationSelection } = filter;
  const from = fromClause(
    ours,
    'idx_platform_account',
    filter,
    sql`${ours.partnerOrgId} = ${wanted.partnerOrgId} AND ${ours.smallStationId} = ${wanted.platformStationId}`,
  );
  const filters = [
    partnerOrgId === null || stationSelection !== null ? null : sql`${ours.partnerOrgId} = ${partnerOrgId}`,
    platformStationId === null ? null : sql`${ours.smallStationId} = ${platformStationId}`,
    sql`${ours.delFlag} = 0`,
  ];
  const { ids, nextCursor } = await findIdPage(db, { from, id: ours.id }, filters, page);
  const items = await loadRows(
    db,
    ids,
    sql`SELECT ${pick(ours, 'id', 'partnerOrgId', ...TOTALS)},
               ${narrowed<{ side: 'PLATFORM' }>(sql`'PLATFORM' ${AS.unknown('side')}`)},
        ${ours.smallStationId.as('platformStationId')}, ${stationNames}
      FROM ${ours} ${joinByPlatformStation(ours.partnerOrgId, ours.smallStationId)} WHERE ${ours.id} IN (${ids})`,
  );
  return { items, nextCursor };
}

/**
 * With a station selection, the accounts are joined to its stations by `joinCondition`. Otherwise they are read by
 * `partnerIndex`, or for all partners by the primary key. `partnerIndex` lacks `del_flag`, but few accounts are
 * deleted.
 */
function fromClause<Index extends string>(
  table: Indexed<Index>,
  partnerIndex: NoInfer<Index>,
  filter: AccountFilter,
  joinCondition: Statement,
): IdSource['from'] {
  if (filter.stationSelection !== null) {
    // The platform station filters only our own accounts, so `listPlatformAccounts` applies it.
    const stations = wantedStations({ ...filter, platformStationId: null });
    return sql`(${stations}) wanted STRAIGHT_JOIN ${table} ON ${joinCondition}`;
  }
  const isOfOnePartner = filter.partnerOrgId !== null;
  return table.by(isOfOnePartner ? partnerIndex : 'PRIMARY');
}
