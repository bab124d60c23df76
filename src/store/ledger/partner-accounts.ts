/**
 * Statements on the partners' accounts (`fi_customer_account_partner`) and their log. An account holds the bills of one
 * station. Its header fields, such as the household's name, are copied from pushed rows.
 */

import type { Db } from '../db.ts';
import { WithdrawnBill } from '../entities/import-change.ts';
import { PartnerAccount, PartnerAccountLog } from '../entities/income.ts';
import { Push, PushedRow } from '../entities/push.ts';
import { ACCOUNT_OF_ROW, isLaterInSql, ROW_VERSION, ROWS_WITH_PARTNER } from '../pushes/station-units.ts';
import { inRanges, type RowRange } from '../row-ranges.ts';
import {
  alias,
  type Column,
  columnNames,
  insertInto,
  pick,
  picked,
  type RowOf,
  type Statement,
  sql,
  tableName,
} from '../statement.ts';
import { ASKED_TEXT, askedTexts } from '../text-in-sql.ts';

const account = alias(PartnerAccount, 'a');
const accounts = alias(PartnerAccount);
const push = alias(Push, 'p');
const pushedRow = alias(PushedRow, 'r');
/** The columns of the subquery `h`, which is `HEADERS`. */
const header = picked(PushedRow, 'h');

const stored = (column: Column<unknown>) => sql`${accounts}.${column}`;
/**
 * True if the new row, `VALUES(…)`, has a higher order number (`dataVersion`, `acceptNo`) than the stored one (STA-11).
 */
const IS_LATER = isLaterInSql(
  { dataVersion: sql`VALUES(${accounts.dataVersion})`, acceptNo: sql`VALUES(${accounts.acceptNo})` },
  { dataVersion: stored(accounts.dataVersion), acceptNo: stored(accounts.acceptNo) },
);
const setIfLater = (column: Column<unknown>) =>
  sql`${column} = IF(${IS_LATER}, VALUES(${column}), ${stored(column)})`;

/** The name has an order number of its own, because a push without a name keeps the earlier one (LST-8). */
const PUSHED_NAME = sql`IF(TRIM(${pushedRow.householdName}) <> '', ${pushedRow.householdName}, NULL)`;
const numberIfNamed = (number: Statement) => sql`IF(${PUSHED_NAME} IS NULL, 0, ${number})`;
const IS_LATER_NAME = isLaterInSql(
  { dataVersion: sql`VALUES(${accounts.nameDataVersion})`, acceptNo: sql`VALUES(${accounts.nameAcceptNo})` },
  { dataVersion: stored(accounts.nameDataVersion), acceptNo: stored(accounts.nameAcceptNo) },
);
const setIfLaterName = (column: Column<unknown>) =>
  sql`${column} = IF(${IS_LATER_NAME}, VALUES(${column}), ${stored(column)})`;
const setHighest = (column: Column<unknown>) =>
  sql`${column} = GREATEST(${stored(column)}, VALUES(${column}))`;

/**
 * For each station: the position of its first accepted row in the request, and its highest data version. The caller
 * adds WHERE and GROUP BY. `ROWS_WITH_PARTNER` joins the pushed rows with their push and partner. `ROW_VERSION` is a
 * row's `dataVersion`, or 0 if the partner sends no versions.
 */
const HEADERS = sql`SELECT ${pick(pushedRow, 'pushId', 'partnerStationNo')}, MIN(${pushedRow.receiptIndex}) firstIndex,
    MAX(${ROW_VERSION}) dataVersion
  FROM ${ROWS_WITH_PARTNER}`;
const [taken, withdrawn] = [alias(PartnerAccount, 'taken'), alias(WithdrawnBill, 'withdrawn')];
/** So undoing a station does not hide when its withdrawn bills came, nor their rejections (UND-5). */
const DELETED_ID = sql`(SELECT MAX(${withdrawn.customerAccountId}) FROM ${withdrawn.by('idx_withdrawn_station')}
  WHERE ${withdrawn.partnerOrgId} = ${push.partnerOrgId} AND ${withdrawn.partnerStationNo} = ${pushedRow.partnerStationNo}
    AND (SELECT COUNT(*) FROM ${taken} WHERE ${taken.id} = ${withdrawn.customerAccountId}) = 0)`;
const INSERT = sql`INSERT INTO ${tableName(PartnerAccount)}
  (${columnNames(PartnerAccount, 'id', 'partnerOrgId', 'partnerStationNo', 'partnerStationId', 'householdName')},
   ${columnNames(PartnerAccount, 'rentPayMethod', 'pushId', 'acceptNo', 'dataVersion')},
   ${columnNames(PartnerAccount, 'nameAcceptNo', 'nameDataVersion')})
  SELECT COALESCE(${account.id}, ${DELETED_ID}), ${push.partnerOrgId}, ${pushedRow.partnerStationNo}, ${pushedRow.partnerStationId},
         ${PUSHED_NAME}, ${pushedRow.rentPayMethod},
         ${pushedRow.pushId}, ${push.acceptNo}, h.dataVersion,
         ${numberIfNamed(push.acceptNo)}, ${numberIfNamed(sql`h.dataVersion`)}`;
const OR_UPDATE = sql`ON DUPLICATE KEY UPDATE
    ${setIfLaterName(accounts.householdName)}, ${setIfLaterName(accounts.nameAcceptNo)},
    ${setHighest(accounts.nameDataVersion)}, ${setIfLater(accounts.partnerStationId)},
    ${setIfLater(accounts.rentPayMethod)}, ${setIfLater(accounts.pushId)},
    ${accounts.updateTime} = NOW(3), ${setIfLater(accounts.acceptNo)},
    ${setHighest(accounts.dataVersion)}`;

/**
 * Creates or updates one account for each station number of the partner (STA-5). An existing account keeps its id. The
 * header fields come from the first station entry of the request that has an accepted row, unless a later push has
 * already written them. The columns of the order number come last, because MySQL assigns from left to right and the
 * comparison reads them.
 *
 * `ACCOUNT_OF_ROW` joins the station's existing account, whose id goes into the INSERT. The database then finds the
 * duplicate by its primary key, and does not insert a row first. For a new station, the id is NULL and is generated.
 */
export async function upsertPartnerAccounts(db: Db, ranges: readonly RowRange[]): Promise<void> {
  const headers = sql`${HEADERS} WHERE ${inRanges(pushedRow, ranges)} AND ${pushedRow.accepted} = 1
    GROUP BY ${pushedRow.pushId}, ${pushedRow.partnerStationNo}`;
  await db.change(
    sql`${INSERT}
       FROM (${headers}) h
       JOIN ${pushedRow} ON ${pushedRow.pushId} = ${header.pushId} AND ${pushedRow.receiptIndex} = h.firstIndex
       JOIN ${push} ON ${push.pushId} = ${pushedRow.pushId}
       LEFT JOIN ${ACCOUNT_OF_ROW}
      ORDER BY ${pushedRow.partnerStationNo}
     ${OR_UPDATE}`,
  );
}

export type AccountId = RowOf<typeof ACCOUNT_IDS>;

const ACCOUNT_IDS = sql`SELECT ${pick(accounts, 'id', 'partnerStationNo')}`;

export async function listAccountIds(
  db: Db,
  partnerOrgId: string,
  stationNos: readonly string[],
): Promise<AccountId[]> {
  return db.many(sql`${ACCOUNT_IDS}
       FROM ${askedTexts(stationNos)}
       STRAIGHT_JOIN ${accounts.by('uk_partner_account')}
         ON ${accounts.partnerOrgId} = ${partnerOrgId} AND ${accounts.partnerStationNo} = ${ASKED_TEXT}`);
}

/** Records in the account's log which push changed it. */
export async function logAccountPushes(
  db: Db,
  entries: readonly { customerAccountId: string; pushId: string }[],
): Promise<void> {
  if (entries.length === 0) return;
  await db.change(
    insertInto(
      PartnerAccountLog,
      entries.map((entry) => ({
        customerAccountId: entry.customerAccountId,
        pushId: entry.pushId,
        operation: 'PUSHED',
      })),
    ),
  );
}
