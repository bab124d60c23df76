/**
 * Stations that should have sent a month's bill and did not, of one partner or of all.
 *
 * `expectedStations` defines the table `expected`: each station whose mapping is active in the month, with the rent
 * that was received for it. A station is missing if that rent is null. A station's id is the id of its mapping.
 */
import { monthSpellings } from '../../domain/month.ts';
import { StationSelectionItem } from '../entities/console.ts';
import { PartnerBill, PlatformAccount, PlatformBill } from '../entities/income.ts';
import { StationMappingTable } from '../entities/partner.ts';
import { Push, PushedRow } from '../entities/push.ts';
import { EXPECTED, expectedStations } from '../pushes/completeness.ts';
import type { Sql } from '../sql.ts';
import { AS, alias, outerAlias, pick, type Statement, sql, verbatim, where } from '../statement.ts';
import { loadRows } from './load-rows.ts';
import { ITS_ACCOUNT, itsLastMonth, joinByStationNo, notesOf, stationNames } from './names.ts';

const i = alias(StationSelectionItem);

export interface MissingFilter {
  readonly month: string;
  /** Null: all partners. */
  readonly partnerOrgId: string | null;
  /** The id of a stored list of stations. */
  readonly stationSelection: string | null;
}

const m = alias(StationMappingTable, 'm');
const last = outerAlias(PartnerBill, 'last_bill');
/** Our own account. Its `smallStationId` is the platform station. */
const ownAccount = outerAlias(PlatformAccount, 'own_account');
const own = outerAlias(PlatformBill, 'own_bill');

/** Columns of the surrounding statement. `lastMonth` is the month of the newest bill in the partner's account. */
interface StationColumns {
  readonly accountId: Statement;
  readonly lastMonth: Statement;
  readonly partnerOrgId: Statement;
  readonly platformStationId: Statement;
}

/** Joins the two bills that `EXPECTED_RENT` reads. */
export function joinExpectedRent(month: string, station: StationColumns): Statement {
  return sql`
    LEFT JOIN ${last} ON ${last.customerAccountId} = ${station.accountId}
     AND ${last.billYearMonth} = ${station.lastMonth}
    LEFT JOIN ${ownAccount} ON ${ownAccount.partnerOrgId} = ${station.partnerOrgId}
          AND ${ownAccount.smallStationId} = ${station.platformStationId} AND ${ownAccount.delFlag} = 0
    LEFT JOIN ${own} ON ${own.customerAccountId} = ${ownAccount.id} AND ${own.billYearMonth} = ${month}
     AND ${own.delFlag} = 0`;
}
/** An estimate for a missing bill: the rent of our own bill for the month, or else of the partner's last bill. */
export const EXPECTED_RENT = sql`COALESCE(${own.rent}, ${last.rent})`;

/** In the order of partner and station number. @param afterStationId the last station of the previous page */
export async function listMissingStations(
  db: Sql,
  filter: MissingFilter,
  page: { readonly afterStationId: string | null; readonly limit: number },
) {
  const { month, partnerOrgId, stationSelection } = filter;
  const found = await db.many(
    sql`${expectedStations(partnerOrgId, month)}
          SELECT ${EXPECTED.stationId} ${AS.text('id')} FROM expected
          ${where([
            sql`${EXPECTED.rent} IS NULL`,
            await afterStation(db, page.afterStationId),
            stationSelection === null
              ? null
              : sql`${EXPECTED.stationId} IN (SELECT ${i.stationMappingId} FROM ${i}
                                   WHERE ${i.selectionId} = ${stationSelection})`,
          ])}
          ORDER BY ${EXPECTED.partnerOrgId}, ${EXPECTED.partnerStationNo} LIMIT ${verbatim(page.limit + 1)}`,
  );
  const shown = found.slice(0, page.limit);
  const ids = shown.map((one) => one.id);
  // `joinByStationNo` also joins the partner's account, from which `ITS_ACCOUNT` and `itsLastMonth` read.
  const notes = notesOf(sql`${month}`);
  const items = await loadRows(
    db,
    ids,
    sql`SELECT ${pick(m, 'id', 'partnerOrgId', 'partnerStationId', 'platformStationId', 'projectCompanyName')},
               ${itsLastMonth},
               ${EXPECTED_RENT} ${AS.textOrNull('expectedAmount')},
               ${stationNames}, ${notes.columns}
          FROM ${m} ${joinByStationNo(m.partnerOrgId, m.partnerStationNo)} ${notes.join}
          ${joinExpectedRent(month, { ...ITS_ACCOUNT, partnerOrgId: m.partnerOrgId, platformStationId: m.platformStationId })}
         WHERE ${m.id} IN (${ids})`,
  );
  const numbers = items.flatMap((station) => station.partnerStationNo ?? []);
  const refused = numbers.length === 0 ? null : await findRefusedPushes(db, month, numbers);
  return {
    items: items.map(({ id: _id, ...station }) => ({
      ...station,
      refusedPush: refused?.get(`${station.partnerOrgId} ${station.partnerStationNo}`) ?? null,
    })),
    nextCursor: found.length > page.limit ? ids.at(-1)! : null,
  };
}

const r = alias(PushedRow, 'r');
const push = alias(Push, 'push');

/**
 * The last refused bill of each station: later rows overwrite earlier ones in the map. A refused bill keeps its month
 * as it was sent, so spellings such as `2026/10` are searched, too.
 */
async function findRefusedPushes(db: Sql, month: string, stationNos: readonly string[]) {
  const rows = await db.many(
    sql`SELECT ${pick(r, 'partnerStationNo', 'pushId', 'message', 'messageZh')},
               ${r.refusalReason.as('reason')},
               ${pick(push, 'partnerOrgId', 'acceptedAt')}
          FROM ${r} FORCE INDEX (idx_pushed_row_station) JOIN ${push} ON ${push.pushId} = ${r.pushId}
         WHERE ${r.partnerStationNo} IN (${stationNos}) AND ${r.billYearMonth} IN (${monthSpellings(month)})
           AND ${r.accepted} = 0
         ORDER BY ${push.acceptNo}, ${r.pushId}, ${r.rowNo}`,
  );
  return new Map(rows.map((one) => [`${one.partnerOrgId} ${one.partnerStationNo}`, one]));
}

/** The condition for the stations after this one; null for the first page. */
async function afterStation(db: Sql, stationId: string | null): Promise<Statement | null> {
  if (stationId === null) return null;
  const station = await db.maybeOne(
    sql`SELECT ${pick(m, 'partnerOrgId', 'partnerStationNo')} FROM ${m} WHERE ${m.id} = ${stationId}`,
  );
  if (station === null) return verbatim('FALSE');
  const { partnerOrgId, partnerStationNo } = station;
  return sql`(${EXPECTED.partnerOrgId} > ${partnerOrgId}
    OR (${EXPECTED.partnerOrgId} = ${partnerOrgId} AND ${EXPECTED.partnerStationNo} > ${partnerStationNo}))`;
}
