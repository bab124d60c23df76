/**
 * Stations that should have sent a month's bill and did not, of one partner or of all.
 *
 * `expectedStations` defines the table `expected`: each station whose mapping is active in the month, with the rent
 * that was received for it. A station is missing if that rent is null. A station's id is the id of its mapping.
 */
import { monthSpellings } from '../../domain/month.ts';
import { readCurrentMonth } from '../clock.ts';
import type { Db } from '../db.ts';
import { StationSelectionItem } from '../entities/console.ts';
import { PartnerBill, PlatformAccount, PlatformBill } from '../entities/income.ts';
import { StationMappingTable } from '../entities/partner.ts';
import { Push, PushedRow } from '../entities/push.ts';
import { loadRows } from '../lists/load-rows.ts';
import {
  ITS_ACCOUNT,
  itsBasisChanges,
  itsCompanyIn,
  itsHouseholdIn,
  itsLastMonth,
  joinByStationNo,
  namesWith,
  notesOf,
} from '../lists/names.ts';
import { EXPECTED, expectedStations } from '../pushes/completeness.ts';
import { AS, alias, outerAlias, pick, type Statement, sql, where } from '../statement.ts';
import { cycleOfMapping, isBillExpected } from './late-bills.ts';

const selectionItem = alias(StationSelectionItem);

export interface MissingFilter {
  readonly month: string;
  /** Null: all partners. */
  readonly partnerOrgId: string | null;
  /** The id of a stored list of stations. */
  readonly stationSelection: string | null;
  /** True: only bills that are late (INB-5). */
  readonly hideNotDue?: boolean | null;
}

const mapping = alias(StationMappingTable, 'm');
const lastBill = outerAlias(PartnerBill, 'last_bill');
/** Our own account. Its `smallStationId` is the platform station. */
const ownAccount = outerAlias(PlatformAccount, 'own_account');
const ownBill = outerAlias(PlatformBill, 'own_bill');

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
    LEFT JOIN ${lastBill} ON ${lastBill.customerAccountId} = ${station.accountId}
     AND ${lastBill.billYearMonth} = ${station.lastMonth}
    LEFT JOIN ${ownAccount} ON ${ownAccount.partnerOrgId} = ${station.partnerOrgId}
          AND ${ownAccount.smallStationId} = ${station.platformStationId} AND ${ownAccount.delFlag} = 0
    LEFT JOIN ${ownBill} ON ${ownBill.customerAccountId} = ${ownAccount.id} AND ${ownBill.billYearMonth} = ${month}
     AND ${ownBill.delFlag} = 0`;
}
/** An estimate for a missing bill: the rent of our own bill for the month, or else of the partner's last bill. */
export const EXPECTED_RENT = sql`COALESCE(${ownBill.rent}, ${lastBill.rent})`;

/** In the order of partner and station number. @param afterStationId the last station of the previous page */
export async function listMissingStations(
  db: Db,
  filter: MissingFilter,
  page: { readonly afterStationId: string | null; readonly limit: number },
) {
  const { month, partnerOrgId, stationSelection } = filter;
  const found = await db.many(
    sql`${expectedStations(partnerOrgId, month, stationSelection === null)}
          SELECT ${EXPECTED.stationId} ${AS.text('id')} FROM expected
          ${where([
            EXPECTED.isMissing,
            filter.hideNotDue
              ? isBillExpected(cycleOfMapping(EXPECTED), month, await readCurrentMonth(db))
              : null,
            await afterStation(db, page.afterStationId),
            stationSelection === null
              ? null
              : sql`${EXPECTED.stationId} IN (SELECT ${selectionItem.stationMappingId} FROM ${selectionItem}
                                   WHERE ${selectionItem.selectionId} = ${stationSelection})`,
          ])}
          ORDER BY ${EXPECTED.partnerOrgId}, ${EXPECTED.partnerStationNo} LIMIT ${page.limit + 1}`,
  );
  const shown = found.slice(0, page.limit);
  const ids = shown.map((one) => one.id);
  // `joinByStationNo` also joins the partner's account, from which `ITS_ACCOUNT` and `itsLastMonth` read.
  const asked = sql`${month}`;
  const notes = notesOf(asked);
  const items = await loadRows(
    db,
    ids,
    sql`SELECT ${pick(mapping, 'id', 'partnerOrgId', 'partnerStationId', 'platformStationId')},
               ${itsLastMonth}, ${itsBasisChanges}, ${itsCompanyIn(asked).name} ${AS.text('projectCompanyName')},
               ${EXPECTED_RENT} ${AS.textOrNull('expectedAmount')},
               ${mapping.id.as('stationId')}, ${pick(mapping, 'partnerStationNo')}, ${namesWith(itsHouseholdIn(asked))}, ${notes.columns}
          FROM ${mapping} ${joinByStationNo(mapping.partnerOrgId, mapping.partnerStationNo)} ${notes.join}
          ${joinExpectedRent(month, { ...ITS_ACCOUNT, partnerOrgId: mapping.partnerOrgId, platformStationId: mapping.platformStationId })}
         WHERE ${mapping.id} IN (${ids})`,
  );
  const numbers = items.map((station) => station.partnerStationNo);
  const refused = numbers.length === 0 ? null : await findRefusedPushes(db, month, numbers);
  return {
    items: items.map(({ id: _id, ...station }) => ({
      ...station,
      refusedPush: refused?.get(`${station.partnerOrgId} ${station.partnerStationNo}`) ?? null,
    })),
    nextCursor: found.length > page.limit ? ids.at(-1)! : null,
  };
}

const pushedRow = alias(PushedRow, 'r');
const push = alias(Push, 'push');

/**
 * The last refused bill of each station: later rows overwrite earlier ones in the map. A refused bill keeps its month
 * as it was sent, so spellings such as `2026/10` are searched, too.
 */
async function findRefusedPushes(db: Db, month: string, stationNos: readonly string[]) {
  const rows = await db.many(
    sql`SELECT ${pick(pushedRow, 'partnerStationNo', 'pushId', 'message', 'messageZh')},
               ${pushedRow.refusalReason.as('reason')},
               ${pick(push, 'partnerOrgId', 'acceptedAt')}
          FROM ${pushedRow.by('idx_pushed_row_station')} JOIN ${push} ON ${push.pushId} = ${pushedRow.pushId}
         WHERE ${pushedRow.partnerStationNo} IN (${stationNos})
           AND ${pushedRow.billYearMonth} IN (${monthSpellings(month)})
           AND ${pushedRow.accepted} = 0
         ORDER BY ${push.acceptNo}, ${pushedRow.pushId}, ${pushedRow.rowNo}`,
  );
  return new Map(rows.map((one) => [`${one.partnerOrgId} ${one.partnerStationNo}`, one]));
}

/** The condition for the stations after this one; null for the first page. */
async function afterStation(db: Db, stationId: string | null): Promise<Statement | null> {
  if (stationId === null) return null;
  const station = await db.maybeOne(
    sql`SELECT ${pick(mapping, 'partnerOrgId', 'partnerStationNo')} FROM ${mapping} WHERE ${mapping.id} = ${stationId}`,
  );
  if (station === null) return sql`FALSE`;
  const { partnerOrgId, partnerStationNo } = station;
  return sql`(${EXPECTED.partnerOrgId} > ${partnerOrgId}
    OR (${EXPECTED.partnerOrgId} = ${partnerOrgId} AND ${EXPECTED.partnerStationNo} > ${partnerStationNo}))`;
}
