/** A difference waits until its answer is written, a later upload replaces it, or the stored value changes (IMP-33). */
import { ANSWERED_TEXT, MISSING_ROOF, OUT_OF_DATE, WHOLE_ROW } from '../../domain/imports/difference.ts';
import { OWNER_FIELDS, PRIVATE_FIELDS, PUBLIC_FIELDS } from '../../domain/register/fields.ts';
import type { Db } from '../db.ts';
import { BankAccount } from '../entities/bank-account.ts';
import { HouseholdEvent } from '../entities/household-event.ts';
import { FileImport, FileImportRow } from '../entities/import.ts';
import { ImportDifference } from '../entities/import-difference.ts';
import { PropStation, StationMappingTable } from '../entities/partner.ts';
import { PrivateDetail, StationDetail } from '../entities/register.ts';
import { RentPlanTable } from '../entities/rent-plan.ts';
import {
  AS,
  alias,
  columnNames,
  is,
  isNot,
  joined,
  pick,
  type Statement,
  sql,
  tableName,
} from '../statement.ts';
import { memberText } from '../text-in-sql.ts';
import type { StoredImport } from './imports.ts';

const d = alias(ImportDifference, 'import_diff');
const i = alias(FileImport, 'i');
const r = alias(FileImportRow, 'r');
const station = alias(PropStation, 'its_station');
const mapping = alias(StationMappingTable, 'its_mapping');
const plan = alias(RentPlanTable, 'its_plan');
const card = alias(BankAccount, 'its_card');
const event = alias(HouseholdEvent, 'its_event');
const place = alias(StationDetail, 'its_place');
const detail = alias(PrivateDetail, 'its_detail');

const ofStation = (value: Statement) =>
  sql`(SELECT ${value} FROM ${station} WHERE ${station.id} = ${d.platformStationId})`;
const ofPlan = (value: Statement) =>
  sql`(SELECT ${value} FROM ${plan} WHERE ${plan.platformStationId} = ${d.platformStationId})`;
const ofMappings = (value: Statement) => sql`(SELECT GROUP_CONCAT(${value} ORDER BY ${mapping.id})
  FROM ${mapping.by('idx_mapping_platform')} WHERE ${mapping.platformStationId} = ${d.platformStationId})`;

const LAST_CHANGE_OF_OWNER = sql`(SELECT MAX(${event.id}) FROM ${event.by('idx_household_event_station')}
  WHERE ${event.platformStationId} = ${d.platformStationId} AND ${isNot(event.status, 'REJECTED')}
    AND ${memberText(event.happening, 'kind')} <> 'CARD_CLOSED')`;
const LAST_CARD = sql`(SELECT MAX(${card.id}) FROM ${card.by('idx_bank_account_subject')}
  WHERE ${is(card.kind, 'PAYEE')} AND ${card.subjectId} = ${d.platformStationId})`;
/** A copy for a corrected name is no new value. */
const LAST_DETAIL = sql`(SELECT MAX(${detail.id}) FROM ${detail.by('idx_private_detail_station')}
  WHERE ${detail.platformStationId} = ${d.platformStationId} AND ${detail.field} = ${d.field}
    AND ${detail.eventId} IS NULL AND ${isNot(detail.source, 'RENAME')})`;
const PLACE_OF_FIELD = sql`(SELECT CASE ${joined(
  PUBLIC_FIELDS.map((field) => sql`WHEN ${is(d.field, field)} THEN ${place[field]}`),
  ' ',
)} END FROM ${place} WHERE ${place.platformStationId} = ${d.platformStationId})`;
const PLAN_OF_NUMBER = sql`(SELECT CONCAT_WS('/', ${station.id}, ${plan.planRows}) FROM ${station.by('idx_station_no')}
  LEFT JOIN ${plan} ON ${plan.platformStationId} = ${station.id} WHERE ${station.stationNo} = ${d.stationNo} LIMIT 1)`;

const digestOf = (values: Statement) => sql`SHA2(CONCAT_WS('/', ${values}), 256)`;

/**
 * Changes whenever the stored value of the difference's field does. All fields that are not named belong to the lease.
 * No stored value answers a question about the whole row of a stored roof.
 */
export const BOOKS_DIGEST = sql`CASE
  WHEN ${d.platformStationId} IS NULL THEN ${digestOf(PLAN_OF_NUMBER)}
  WHEN ${is(d.field, WHOLE_ROW)} THEN ${digestOf(d.platformStationId)}
  WHEN ${is(d.field, 'lastDay')} THEN ${digestOf(ofPlan(plan.lastDay))}
  WHEN ${is(d.field, 'householdName')}
    THEN ${digestOf(sql`${ofStation(station.householdName)}, ${ofMappings(mapping.householdName)}, ${LAST_CHANGE_OF_OWNER}`)}
  WHEN ${is(d.field, 'projectCompanyName')}
    THEN ${digestOf(sql`${ofStation(station.projectCompanyId)}, ${ofMappings(mapping.projectCompanyId)}`)}
  WHEN ${is(d.field, 'accountNo')} THEN ${digestOf(LAST_CARD)}
  WHEN ${is(d.field, 'platformStationNo')} THEN ${digestOf(ofStation(station.stationNo))}
  WHEN ${is(d.field, [MISSING_ROOF, 'activeToMonth'])} THEN ${digestOf(sql`${ofPlan(plan.lastDay)}, ${ofMappings(mapping.activeToMonth)}`)}
  WHEN ${is(d.field, 'activeFromMonth')} THEN ${digestOf(ofMappings(mapping.activeFromMonth))}
  WHEN ${is(d.field, 'paymentCycle')} THEN ${digestOf(ofMappings(mapping.paymentCycle))}
  WHEN ${is(d.field, 'openingBalance')} THEN ${digestOf(ofMappings(mapping.openingBalance))}
  WHEN ${is(d.field, 'paidUntil')} THEN ${digestOf(ofPlan(plan.billFromMonth))}
  WHEN ${is(d.field, OWNER_FIELDS)} THEN ${digestOf(sql`${LAST_DETAIL}, ${LAST_CHANGE_OF_OWNER}`)}
  WHEN ${is(d.field, PRIVATE_FIELDS)} THEN ${digestOf(LAST_DETAIL)}
  WHEN ${is(d.field, PUBLIC_FIELDS)} THEN ${digestOf(PLACE_OF_FIELD)}
  ELSE ${digestOf(ofPlan(plan.planRows))} END`;

/** Release 0.6.0 stored the digest of the whole plan for a lease's end. */
const HAS_EARLIER_DIGEST = sql`${is(d.field, 'lastDay')} AND ${d.booksDigest} = ${digestOf(ofPlan(plan.planRows))}`;

/** A condition on the table `ImportDifference` with the alias `import_diff`. */
export const IS_WAITING = sql`${d.settledBy} IS NULL AND (${d.booksDigest} = ${BOOKS_DIGEST} OR ${HAS_EARLIER_DIGEST})`;

export async function recordBooks(db: Db, importId: string, fromLineNo: number): Promise<void> {
  await db.change(
    sql`UPDATE ${d} SET ${d.booksDigest} = ${BOOKS_DIGEST} WHERE ${d.importId} = ${importId} AND ${d.lineNo} >= ${fromLineNo}
           AND ${isNot(d.field, ANSWERED_TEXT)}`,
  );
}

export async function findLastLineNo(db: Db, importId: string): Promise<number> {
  const { lineNo } = await db.one(
    sql`SELECT COALESCE(MAX(${d.lineNo}), 0) ${AS.numeric('lineNo')} FROM ${d.by('PRIMARY')} WHERE ${d.importId} = ${importId}`,
  );
  return Number(lineNo);
}

/** A stored roof counts once, however many lines it has. Any other row counts by itself. */
export const WAITING_COUNT = sql`COUNT(DISTINCT COALESCE(${d.platformStationId}, 0),
  IF(${d.platformStationId} IS NULL, CONCAT(${d.rowNo}, ' ', ${d.stationNo}), ''))`;

/** Oldest first. */
export function countWaitingByImport(db: Db) {
  return db.many(
    sql`SELECT ${pick(i, 'id', 'kind', 'fileName', 'createTime')}, ${WAITING_COUNT} ${AS.text('count')}
          FROM ${d.by('idx_import_difference_settled')} STRAIGHT_JOIN ${i} ON ${i.id} = ${d.importId}
         WHERE ${IS_WAITING} GROUP BY ${i.id}, ${i.kind}, ${i.fileName}, ${i.createTime} ORDER BY ${i.id}`,
  );
}

/** The latest started import that has settled questions of this one. */
export function lastSettlerOf(importId: Statement): Statement {
  const later = alias(FileImport, 'later');
  return sql`(SELECT MAX(${later.id}) FROM ${d.by('PRIMARY')} STRAIGHT_JOIN ${later} ON ${later.id} = ${d.settledBy}
    WHERE ${d.importId} = ${importId} AND ${later.id} > ${importId} AND ${later.startTime} IS NOT NULL)`;
}

export function listWaitingOf(db: Db, importId: string) {
  return db.many(
    sql`SELECT ${pick(d, 'rowNo', 'platformStationId')} FROM ${d.by('PRIMARY')} WHERE ${d.importId} = ${importId} AND ${IS_WAITING}`,
  );
}

/** The differences of earlier uploads that this one may replace. Two partners may use the same station numbers. */
export function listReplaceable(
  db: Db,
  { id, kind, partnerOrgId }: Pick<StoredImport, 'id' | 'kind' | 'partnerOrgId'>,
) {
  return db.many(
    sql`SELECT ${pick(d, 'importId', 'lineNo', 'rowNo', 'field', 'question', 'platformStationId', 'valueDigest', 'shown')},
               ${pick(i, 'fileDigest')}, (${IS_WAITING}) ${AS.numeric('isWaiting')},
               IF(${is(d.field, WHOLE_ROW)}, ${d.stationNo}, COALESCE(${ofStation(station.stationNo)}, ${d.stationNo})) ${AS.text('stationNo')}
          FROM ${d.by('idx_import_difference_settled')} STRAIGHT_JOIN ${i} ON ${i.id} = ${d.importId}
         WHERE ${d.settledBy} IS NULL AND ${d.importId} < ${id} AND ${is(i.kind, kind)}
           AND (${isNot(i.kind, ['bills', 'mappings'])} OR ${i.partnerOrgId} = ${partnerOrgId})`,
  );
}

export async function settleDifferences(
  db: Db,
  settledBy: string,
  lines: readonly { readonly importId: string; readonly lineNo: number }[],
): Promise<void> {
  for (const [importId, own] of Map.groupBy(lines, (line) => line.importId))
    await db.change(
      sql`UPDATE ${d.by('PRIMARY')} SET ${d.settledBy} = ${settledBy}
           WHERE ${d.importId} = ${importId} AND ${d.lineNo} IN (${own.map(({ lineNo }) => lineNo)}) AND ${d.settledBy} IS NULL`,
    );
}

/** The differences of earlier uploads that this one has replaced wait again. */
export async function reopenReplaced(db: Db, importId: string): Promise<void> {
  await db.change(
    sql`UPDATE ${d.by('idx_import_difference_settled')} SET ${d.settledBy} = NULL
         WHERE ${d.settledBy} = ${importId} AND ${d.importId} <> ${importId}`,
  );
}

/** Also the lines that a later upload has replaced, so that they do not return when that upload is declined. */
export async function settleAllOf(db: Db, importId: string): Promise<void> {
  await db.change(
    sql`UPDATE ${d.by('PRIMARY')} SET ${d.settledBy} = ${importId} WHERE ${d.importId} = ${importId}`,
  );
}

const ROW_IN_SHEET = sql`COALESCE(${r.sheetRowNo}, ${r.rowNo})`;
/** As `rowKeyOf`. */
const keyOf = (stationNo: Statement) => sql`LEFT(CONCAT_WS(' ',
  COALESCE(${stationNo}, ${r.partnerStationNo}, ${memberText(r.cells, 'projectCompanyName')}),
  ${memberText(r.cells, 'billYearMonth')}), 64)`;
const ROW_KEY = keyOf(memberText(r.cells, 'platformStationNo'));
const refusedRowsOf = (importId: string) =>
  sql`FROM ${r.by('idx_import_row_outcome')} WHERE ${r.importId} = ${importId} AND ${is(r.outcome, 'REFUSED')}`;

export const isOfRefusedRow = (importId: string): Statement =>
  sql`(${d.rowNo} IN (SELECT ${ROW_IN_SHEET} ${refusedRowsOf(importId)}))`;

/** Each sheet has its own row numbers, so the key of a whole row tells it from the rows of other sheets. */
const isRefusedItself = (importId: string): Statement =>
  sql`IF(${is(d.field, WHOLE_ROW)}, (${d.rowNo}, ${d.stationNo}) IN (SELECT ${ROW_IN_SHEET}, ${ROW_KEY} ${refusedRowsOf(importId)}),
    ${isOfRefusedRow(importId)})`;

/** At the end of an import. An answer whose row was refused is not carried out, so its difference goes on waiting. */
export async function settleAnswered(db: Db, importId: string): Promise<void> {
  const isCarriedOut = sql`${is(d.answer, OUT_OF_DATE.value)} OR ${is(d.field, ANSWERED_TEXT)}
    OR ${d.answer} IS NOT NULL AND NOT ${isRefusedItself(importId)}`;
  await db.change(
    sql`UPDATE ${d.by('PRIMARY')} SET ${d.settledBy} = IF(${isCarriedOut}, ${d.importId}, NULL)
         WHERE ${d.importId} = ${importId} AND COALESCE(${d.settledBy}, ${d.importId}) = ${d.importId}`,
  );
}

/** Lets the rows wait that were refused with one of these codes, unless they wait already. */
export async function keepRefusedRows(db: Db, importId: string, codes: readonly string[]): Promise<void> {
  if (codes.length === 0) return;
  const afterLineNo = await findLastLineNo(db, importId);
  const columns = columnNames(
    ImportDifference,
    'importId',
    'lineNo',
    'question',
    'rowNo',
    'stationNo',
    'field',
  );
  await db.change(
    sql`INSERT INTO ${tableName(ImportDifference)} (${columns})
        SELECT ${r.importId}, ${afterLineNo} + ${r.rowNo}, ${r.code}, ${ROW_IN_SHEET}, ${ROW_KEY}, ${WHOLE_ROW}
        ${refusedRowsOf(importId)} AND ${r.code} IN (${codes}) AND ${ROW_KEY} <> ''
          AND (${ROW_IN_SHEET}, ${ROW_KEY}) NOT IN (SELECT ${pick(d, 'rowNo', 'stationNo')} FROM ${d.by('PRIMARY')}
            WHERE ${d.importId} = ${importId} AND ${is(d.field, WHOLE_ROW)})`,
  );
  await recordBooks(db, importId, afterLineNo + 1);
}

/** The keys of the rows that an import has taken, left out as answered, or refused with one of these codes. */
export async function listHandledRowKeys(
  db: Db,
  importId: string,
  codes: readonly string[],
): Promise<Set<string>> {
  // The receipt of an accepted bill also has our number, which its row may lack.
  const rows = await db.many(
    sql`SELECT ${ROW_KEY} ${AS.text('ours')}, IF(${memberText(r.cells, 'billYearMonth')} IS NULL, NULL, ${keyOf(sql`NULL`)}) ${AS.textOrNull('partners')}
          FROM ${r.by('PRIMARY')}
         WHERE ${r.importId} = ${importId} AND (${isNot(r.outcome, 'REFUSED')} OR ${r.code} IN (${codes}))`,
  );
  return new Set(rows.flatMap(({ ours, partners }) => [ours, partners ?? ours]));
}
