/**
 * The console's search for stations, pushes and payment orders. `SearchTerms` has the parts of the typed text that may
 * be a number, a name or an id.
 */

import type { MatchedBy, SearchTerms } from '../../domain/overview/search-terms.ts';
import { findReferences } from '../../domain/payments/lists/payment-reference.ts';
import type { Db } from '../db.ts';
import { PartnerAccount } from '../entities/income.ts';
import { PropStation, StationMappingTable } from '../entities/partner.ts';
import { OrderBill, PaymentOrderTable } from '../entities/payment.ts';
import { PaymentListLine } from '../entities/payment-list.ts';
import { Push } from '../entities/push.ts';
import { OwnerChange } from '../entities/station-history.ts';
import { listPushIdsByNumber } from '../installation/short-numbers.ts';
import { loadRows } from '../lists/load-rows.ts';
import { joinByStationNo, joinPartner, namesOfMapping, partnerName } from '../lists/names.ts';
import type { DbWithKeys } from '../register/registers.ts';
import {
  AS,
  alias,
  type Column,
  type Columns,
  joined,
  outerAlias,
  pick,
  type Statement,
  sql,
} from '../statement.ts';
import { numberChange } from '../stations/number-changes.ts';
import {
  beginsWith,
  type HouseholdLookup,
  type HouseholdLookups,
  type Lookup,
  listFoundStationIds,
  prepareLookups,
} from './household-lookups.ts';

const mapping = alias(StationMappingTable, 'm');
const searchedAccount = alias(PartnerAccount, 'a');
const account = outerAlias(PartnerAccount, 'account');
const platformStation = alias(PropStation, 's');
const push = alias(Push, 'p');
const orderBill = alias(OrderBill, 'ob');
const line = alias(PaymentListLine, 'line');
const ownerChange = alias(OwnerChange, 'former');
const order = alias(PaymentOrderTable, 'o');

const byStation = sql`${platformStation} JOIN ${mapping} ON ${mapping.platformStationId} = ${platformStation.id}`;
/** If the mapping has a household name, the account's name is not searched. */
const byAccount = sql`${searchedAccount} JOIN ${mapping} ON ${mapping.partnerOrgId} = ${searchedAccount.partnerOrgId}
  AND ${mapping.partnerStationNo} = ${searchedAccount.partnerStationNo} AND ${mapping.householdName} IS NULL`;

/** The same holds for our station's household. */
const byOwnHousehold = sql`${byStation} AND ${mapping.householdName} IS NULL`;

const byFormerOwner = sql`${ownerChange.by('idx_owner_change_name')}
  STRAIGHT_JOIN ${mapping.by('idx_mapping_platform')} ON ${mapping.platformStationId} = ${ownerChange.platformStationId}`;
const byFormerNumber = sql`${numberChange.by('idx_number_change_no')}
  STRAIGHT_JOIN ${mapping} ON ${mapping.id} = ${numberChange.stationMappingId}`;
const billOfLine = sql`${line.by('uk_list_line_reference')}
  STRAIGHT_JOIN ${orderBill} ON ${orderBill.id} = ${line.orderBillId}`;
const byLine = sql`${billOfLine} STRAIGHT_JOIN ${mapping} ON ${mapping.partnerOrgId} = ${orderBill.partnerOrgId}
  AND ${mapping.platformStationId} = ${orderBill.platformStationId}`;

/** The ways to find a station, in the order of the results. For each column, exact matches come before partial ones. */
function lookupsFor(terms: SearchTerms): Lookup[] {
  const { numbers, words, names, ids } = terms;
  // An index finds only beginnings. So the end of a name is searched as the beginning of the reversed name.
  const backwards = words.map((word) => [...word].reverse().join(''));
  const byNumber = (by: MatchedBy, from: Statement, column: Column<string>): Lookup[] => [
    { by, from, where: sql`${column} IN (${numbers})` },
    { by, from, where: beginsWith(column, numbers) },
  ];
  const byName = (from: Statement, table: Columns<'householdName' | 'householdNameBackwards'>): Lookup[] => [
    { by: 'HOUSEHOLD_NAME', from, where: sql`${table.householdName} IN (${names})` },
    { by: 'HOUSEHOLD_NAME', from, where: beginsWith(table.householdName, words) },
    { by: 'HOUSEHOLD_NAME', from, where: beginsWith(table.householdNameBackwards, backwards) },
  ];
  const lookups = [
    ...byName(mapping, mapping),
    ...byName(byAccount, searchedAccount),
    ...byName(byOwnHousehold, platformStation),
    ...byNumber('PARTNER_STATION_NO', mapping, mapping.partnerStationNo),
    ...byNumber('PLATFORM_STATION_NO', byStation, platformStation.stationNo),
    ...byNumber('PARTNER_STATION_ID', mapping, mapping.partnerStationId),
  ];
  if (ids.length > 0)
    lookups.push({
      by: 'PLATFORM_STATION_ID',
      from: mapping,
      where: sql`${mapping.platformStationId} IN (${ids})`,
    });
  return [...lookups, ...historyLookupsFor(terms)];
}

/** Former owners, former numbers and payment references (NUM-8). */
function historyLookupsFor({ numbers, words, names }: SearchTerms): Lookup[] {
  const owner = {
    by: 'FORMER_HOUSEHOLD_NAME',
    from: byFormerOwner,
    matched: ownerChange.formerName,
  } as const;
  const number = { by: 'FORMER_STATION_NO', from: byFormerNumber, matched: numberChange.formerNo } as const;
  const payment = { by: 'PAYMENT_REFERENCE', from: byLine, matched: line.reference } as const;
  return [
    { ...owner, where: sql`${ownerChange.formerName} IN (${names})` },
    { ...owner, where: beginsWith(ownerChange.formerName, words) },
    { ...number, where: sql`${numberChange.formerNo} IN (${numbers})` },
    { ...number, where: beginsWith(numberChange.formerNo, numbers) },
    { ...payment, where: sql`${line.reference} IN (${numbers.flatMap(findReferences)})` },
  ];
}

function withMappings({ from, platformStationId, ofMapping, ...lookup }: HouseholdLookup): Lookup {
  return {
    ...lookup,
    from: sql`${from} STRAIGHT_JOIN ${mapping.by('idx_mapping_platform')}
      ON ${mapping.platformStationId} = ${platformStationId} AND ${ofMapping?.(mapping) ?? sql`TRUE`}`,
  };
}

/** Our stations that have no mapping. */
async function searchUnmappedStations(
  db: Db,
  { numbers }: SearchTerms,
  households: HouseholdLookups,
  limit: number,
) {
  const ids = await listFoundStationIds(db, households, limit);
  const select = (condition: Statement) =>
    sql`SELECT ${platformStation.id.as('platformStationId')}, ${platformStation.stationNo.as('platformStationNo')},
               ${pick(platformStation, 'householdName')} FROM ${platformStation}
         WHERE ${condition} AND (SELECT 1 FROM ${mapping.by('idx_mapping_platform')}
                WHERE ${mapping.platformStationId} = ${platformStation.id} LIMIT 1) IS NULL`;
  return db.many(sql`${select(sql`${platformStation.stationNo} IN (${numbers})`)}
    UNION ${select(sql`${platformStation.id} IN (${ids})`)} LIMIT ${limit}`);
}

/** Runs all lookups in one statement. A station that several of them find is ranked by the first one. */
export async function searchStations(db: DbWithKeys, terms: SearchTerms, limit: number) {
  const { whole, partial } = await prepareLookups(db, terms.text);
  const lookups = [...whole.map(withMappings), ...lookupsFor(terms), ...partial.map(withMappings)];
  const found = await db.many(
    joined(
      lookups.map(
        ({ from, where, matched = sql`NULL` }, lookupNo) =>
          sql`(SELECT ${mapping.id.as('id')}, ${lookupNo} ${AS.text('lookupNo')},
                      ${matched} ${AS.textOrNull('matched')}
                 FROM ${from} WHERE ${where} LIMIT ${limit + 1})`,
      ),
      ' UNION ALL ',
    ),
  );
  const firstLookupById = new Map<string, { readonly lookupNo: number; readonly matched: string | null }>();
  for (const { id, lookupNo, matched } of found.toSorted(
    (one, other) => Number(one.lookupNo) - Number(other.lookupNo),
  ))
    if (!firstLookupById.has(id)) firstLookupById.set(id, { lookupNo: Number(lookupNo), matched });
  const ids = [...firstLookupById.keys()].slice(0, limit);
  // `loadRows` keeps the order of `ids`. `joinByStationNo` joins the tables from which `namesOfMapping` selects.
  const rows = await loadRows(
    db,
    ids,
    sql`SELECT ${pick(mapping, 'id', 'partnerOrgId', 'platformStationId', 'projectCompanyName')},
               ${mapping.id.as('stationId')}, ${pick(mapping, 'partnerStationNo')}, ${namesOfMapping},
               ${account.lastBillMonth.as('lastMonth')}
          FROM ${mapping} ${joinByStationNo(mapping.partnerOrgId, mapping.partnerStationNo)}
          LEFT JOIN ${account} ON ${account.partnerOrgId} = ${mapping.partnerOrgId}
                AND ${account.partnerStationNo} = ${mapping.partnerStationNo}
         WHERE ${mapping.id} IN (${ids})`,
  );
  const stations = rows.map(({ id, ...station }) => {
    const { lookupNo, matched } = firstLookupById.get(id)!;
    return { ...station, matchedBy: lookups[lookupNo]!.by, ...(matched === null ? {} : { matched }) };
  });
  const moreStations = firstLookupById.size > limit;
  const unmappedStations = moreStations
    ? []
    : await searchUnmappedStations(db, terms, { whole, partial }, limit);
  return { stations, moreStations, ...(unmappedStations.length > 0 && { unmappedStations }) };
}

/** Finds pushes by number, id or trace id. */
export async function searchPushIds(db: Db, { ids, numbers }: SearchTerms): Promise<string[]> {
  const byTrace = await db.many(
    sql`SELECT ${pick(push, 'pushId')} FROM ${push} WHERE ${push.traceId} IN (${numbers}) ORDER BY ${push.pushId} DESC
         LIMIT 20`,
  );
  const byId =
    ids.length === 0
      ? []
      : await db.many(sql`SELECT ${pick(push, 'pushId')} FROM ${push} WHERE ${push.pushId} IN (${ids})`);
  const byNumber = ids.length === 0 ? [] : await listPushIdsByNumber(db, ids);
  return [...new Set([...byNumber, ...[...byId, ...byTrace].map((one) => one.pushId)])];
}

/** Finds orders by their number, or by a reference on one of their payment lists. */
export async function searchOrders(db: Db, { numbers }: SearchTerms) {
  const select = (from: Statement, condition: Statement) =>
    sql`SELECT ${order.id.as('paymentOrderId')}, ${pick(order, 'orderNo', 'partnerOrgId', 'createTime')},
               ${partnerName}
          FROM ${from} ${joinPartner(order.partnerOrgId)} WHERE ${condition} AND ${order.deleted} = 0`;
  const byReference = select(
    sql`${billOfLine} STRAIGHT_JOIN ${order} ON ${order.id} = ${orderBill.paymentOrderId}`,
    sql`${line.reference} IN (${numbers.flatMap(findReferences)})`,
  );
  return db.many(sql`${select(order, sql`${order.orderNo} IN (${numbers})`)} UNION ${byReference}`);
}
