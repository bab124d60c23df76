/** Lists the owners who have open items, in the order of our stations (BAL-2). */
import { compareIds } from '../../domain/ids.ts';
import { ownersOf } from '../../domain/overview/roof-periods.ts';
import { reasonIn } from '../../domain/owed/accounts.ts';
import {
  type Age,
  balanceOf,
  type Direction,
  type Due,
  dueMonthsOf,
  REASONS_OF_DIRECTION,
  sumByReason,
  totalOf,
} from '../../domain/owed/balances.ts';
import { type OwedReason, UNASKED_REASONS } from '../../domain/owed/owed-words.ts';
import type { Db } from '../db.ts';
import { OwedStation, StoredOpenItem } from '../entities/owed.ts';
import { StationMappingTable } from '../entities/partner.ts';
import { joinByPlatformStation, stationNames } from '../lists/names.ts';
import { byPlatformStations } from '../lists/of-stations.ts';
import { AS, alias, joined, pick, picked, type Statement, sql } from '../statement.ts';
import { listOwnerChanges } from '../stations/periods.ts';
import { listDecisionsAt } from './decisions.ts';
import { isInScope, listPayingCompanies, type OpenItemScope, shownReasonOf } from './open-item-sums.ts';

const found = picked(StoredOpenItem, 'found');
const mapping = alias(StationMappingTable, 'm');
const openItem = alias(StoredOpenItem, 'part');
const stored = alias(OwedStation, 'w');

/** An owner is listed if one of its open items fits all of these. */
export interface BalanceFilter extends OpenItemScope {
  readonly direction: Direction | null;
  readonly reason: OwedReason | null;
  readonly age: Age | null;
  readonly due: Due | null;
  readonly earnedIn: string | null;
  readonly unasked: boolean | null;
  readonly openWork: boolean | null;
  readonly platformStationId: string | null;
  readonly stationSelection: string | null;
}

export interface AccountKey {
  readonly platformStationId: string;
  readonly ownerId: string;
}

export async function listOwnerBalances(
  db: Db,
  filter: BalanceFilter,
  currentMonth: string,
  { after, limit }: { readonly after: AccountKey | null; readonly limit: number },
) {
  // The cursor's station may have no further owner, and one more owner shows that there is a next page.
  const openItems = await listOpenItems(db, filter, currentMonth, after?.platformStationId ?? '0', limit + 2);
  const accounts = [...Map.groupBy(openItems, (one) => `${one.platformStationId} ${one.ownerId}`).values()]
    .map((all) => ({ all, fitting: all.filter(({ fits }) => Number(fits) === 1) }))
    .filter(({ fitting: [oldest] }) => oldest !== undefined && isAfter(oldest, after));
  const shown = accounts.slice(0, limit);
  const describe = await readNames(db, [...new Set(shown.map(({ all }) => all[0]!.platformStationId))]);
  const companyIds = new Set(shown.flatMap(({ fitting }) => fitting.map((one) => one.projectCompanyId)));
  const companies = new Map(
    (await listPayingCompanies(db, [...companyIds])).map(({ id, name }) => [id, name]),
  );
  const items = shown.map(({ all, fitting }) => {
    const { platformStationId, ownerId, partnerOrgId, billYearMonth, dueMonth } = fitting[0]!;
    const seen = fitting.map((one) => ({ amount: one.amount, reason: reasonIn(one, currentMonth) }));
    return {
      ...describe(fitting[0]!),
      partnerOrgId,
      platformStationId,
      ownerId,
      projectCompanyNames: [...new Set(fitting.flatMap((one) => companies.get(one.projectCompanyId) ?? []))],
      balance: balanceOf(all),
      amount: filter.reason === 'ADVANCE' ? totalOf(seen) : balanceOf(seen),
      byReason: sumByReason(seen),
      oldestMonth: billYearMonth,
      dueMonth,
      reason: seen[0]!.reason,
    };
  });
  const last = items.at(-1);
  return {
    items,
    nextCursor: accounts.length > limit ? `${last!.platformStationId}.${last!.ownerId}` : null,
  };
}

function isAfter({ platformStationId, ownerId }: AccountKey, after: AccountKey | null): boolean {
  return (
    after === null ||
    (compareIds(platformStationId, after.platformStationId) || compareIds(ownerId, after.ownerId)) > 0
  );
}

/**
 * All open items of the first stations that have a fitting one, each owner's oldest first. It is one statement, because a
 * station that is calculated again between two would shorten the page, and so end an export early.
 */
function listOpenItems(
  db: Db,
  filter: BalanceFilter,
  currentMonth: string,
  fromId: string,
  stations: number,
) {
  const fits = joined(conditionsOf(filter, currentMonth), ' AND ');
  const table = openItem.by('PRIMARY');
  const { stationSelection } = filter;
  const source =
    stationSelection === null
      ? table
      : byPlatformStations(stationSelection, table, openItem.platformStationId);
  return db.many(
    sql`SELECT ${pick(openItem, 'platformStationId', 'ownerId', 'partnerOrgId', 'projectCompanyId', 'billYearMonth', 'dueMonth', 'reason', 'amount')},
               ${fits} ${AS.numericOrNull('fits')}
          FROM (SELECT DISTINCT ${pick(openItem, 'platformStationId')} FROM ${source}
                 WHERE ${openItem.platformStationId} >= ${fromId} AND ${fits}
                 ORDER BY ${openItem.platformStationId} LIMIT ${stations}) found
          STRAIGHT_JOIN ${table} ON ${openItem.platformStationId} = ${found.platformStationId}
         ORDER BY ${openItem.platformStationId}, ${openItem.ownerId}, ${openItem.billYearMonth}, ${openItem.partNo}`,
  );
}

function conditionsOf(filter: BalanceFilter, currentMonth: string): Statement[] {
  const { direction, reason, age, due, earnedIn, unasked, openWork, platformStationId } = filter;
  const shownReason = shownReasonOf(openItem, currentMonth);
  const hasDirection = (wanted: Direction) => sql`${openItem.reason} IN (${REASONS_OF_DIRECTION[wanted]})`;
  const fallsDue = (band: Age | Due) => {
    const { from, to } = dueMonthsOf(band, currentMonth);
    return sql`${openItem.dueMonth} BETWEEN ${from} AND ${to} AND ${hasDirection('WE_OWE')}`;
  };
  return [
    sql`TRUE`,
    ...isInScope(filter),
    platformStationId === null ? null : sql`${openItem.platformStationId} = ${platformStationId}`,
    age && fallsDue(age),
    due && fallsDue(due),
    earnedIn === null ? null : sql`${openItem.billYearMonth} = ${earnedIn} AND ${hasDirection('WE_OWE')}`,
    direction && hasDirection(direction),
    reason && sql`${shownReason} = ${reason}`,
    unasked === null ? null : sql`(${shownReason} IN (${UNASKED_REASONS})) = ${unasked}`,
    openWork === null ? null : sql`((${openItem.workMonth} <= ${currentMonth}) IS TRUE) = ${openWork}`,
  ].filter((condition) => condition !== null);
}

/** A mapping may have gone since the last calculation. */
const NO_NAMES = {
  stationId: null,
  partnerName: null,
  partnerStationNo: null,
  householdName: null,
  platformStationNo: null,
  platformStationName: null,
};

/** @returns a function that gives an open item the names of its station and owner, the owner's last payment, and whether a decision waits */
async function readNames(db: Db, ids: readonly string[]) {
  const read = async <Row extends { readonly platformStationId: string | null }>(rows: Statement<Row>) =>
    Map.groupBy(ids.length === 0 ? [] : await db.many(rows), (row) => row.platformStationId);
  const sales = await listOwnerChanges(db, ids);
  const mappings = await read(
    sql`SELECT ${pick(mapping, 'partnerOrgId', 'platformStationId')}, ${stationNames}
          FROM ${mapping.by('idx_mapping_platform')} ${joinByPlatformStation(mapping.partnerOrgId, mapping.platformStationId)}
         WHERE ${mapping.platformStationId} IN (${ids})`,
  );
  const results = await read(
    sql`SELECT ${pick(stored, 'platformStationId', 'owners')} FROM ${stored.by('PRIMARY')}
         WHERE ${stored.platformStationId} IN (${ids})`,
  );
  const pending = ids.length === 0 ? [] : await listDecisionsAt(db, ids, ['PENDING']);
  return ({
    platformStationId: id,
    ownerId,
    partnerOrgId,
  }: AccountKey & { readonly partnerOrgId: string }) => {
    const names = mappings.get(id)?.find((one) => one.partnerOrgId === partnerOrgId) ?? NO_NAMES;
    const owner = ownersOf(sales.get(id) ?? [], names.householdName).find((one) => one.ownerId === ownerId);
    const kept = results.get(id)?.[0]?.owners.find((one) => one.ownerId === ownerId);
    return {
      ...names,
      householdName: (owner ?? kept)?.householdName ?? null,
      isFormerOwner: owner?.toMonth !== null,
      hasPendingDecision: pending.some((one) => one.platformStationId === id && one.ownerId === ownerId),
      lastPayment: kept?.lastPayment ?? null,
    };
  };
}
