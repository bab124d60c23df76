/** The waiting rows and questions that stop the payments of their stations (IMP-65). Whoever adds one holds the station's guard. */
import { ANSWERED_TEXT, MISSING_ROOF, NOTHING_ASKED } from '../../domain/imports/difference.ts';
import type { Db } from '../db.ts';
import { FileImport } from '../entities/import.ts';
import { ImportDifference } from '../entities/import-difference.ts';
import { PropStation } from '../entities/partner.ts';
import { AS, alias, isNot, pick, type Statement, sql } from '../statement.ts';
import { IS_WAITING, WAITING_COUNT } from './waiting-differences.ts';

const d = alias(ImportDifference, 'import_diff');
const upload = alias(FileImport, 'its_upload');
const station = alias(PropStation, 's');

const BY_STATION = d.by('idx_import_difference_settled');

/** One partial ledger must not freeze a company, so a roof that the file lacks is not stopped. */
export const mayStopPayment = (line: Pick<typeof d, 'platformStationId' | 'field'>): Statement =>
  sql`${line.platformStationId} IS NOT NULL AND ${isNot(line.field, [MISSING_ROOF, ANSWERED_TEXT])}`;

const STOPS = sql`${mayStopPayment(d)} AND ${IS_WAITING}`;

/** 1 or 0. The first subquery runs once, and saves a look-up for each bill in a company without questions. */
export function hasOpenQuestion(stationId: Statement): Statement {
  return sql`IF((SELECT MAX(${d.platformStationId}) FROM ${BY_STATION} WHERE ${d.settledBy} IS NULL) IS NULL, 0,
    (SELECT LEAST(COUNT(*), 1) FROM ${BY_STATION} WHERE ${d.platformStationId} = ${stationId} AND ${STOPS}))`;
}

export const WAITING_STATION_IDS = sql`SELECT ${d.platformStationId} FROM ${BY_STATION} WHERE ${STOPS}`;

export function countStoppedBy(importId: Statement): Statement {
  return sql`(SELECT COUNT(DISTINCT ${d.platformStationId}) FROM ${BY_STATION} WHERE ${d.importId} = ${importId} AND ${STOPS})`;
}

/**
 * For each of these imports in which something waits. An ended import may have a settled line for each of its rows,
 * which the index leaves out.
 */
export async function countWaitingAndStopped(db: Db, importIds: readonly string[]) {
  if (importIds.length === 0) return [];
  return db.many(
    sql`SELECT ${pick(d, 'importId')}, ${WAITING_COUNT} ${AS.numeric('waiting')},
               COUNT(DISTINCT IF(${mayStopPayment(d)}, ${d.platformStationId}, NULL)) ${AS.numeric('stopped')}
          FROM ${BY_STATION} WHERE ${d.importId} IN (${importIds}) AND ${IS_WAITING} GROUP BY ${d.importId}`,
  );
}

export async function listStoppedBy(db: Db, importId: string): Promise<string[]> {
  const rows = await db.many(
    sql`SELECT DISTINCT ${d.platformStationId} ${AS.text('id')} FROM ${BY_STATION} WHERE ${d.importId} = ${importId} AND ${STOPS}`,
  );
  return rows.map(({ id }) => id);
}

const LISTED_MAX = 50;

/** Oldest first. */
export function listOpenQuestions(db: Db, stationId: string) {
  return db.many(
    sql`SELECT ${pick(d, 'importId', 'question', 'shown', 'answer')}, ${pick(upload, 'fileName', 'createTime')}
          FROM ${BY_STATION} STRAIGHT_JOIN ${upload.by('PRIMARY')} ON ${upload.id} = ${d.importId}
         WHERE ${d.platformStationId} = ${stationId} AND ${STOPS} ORDER BY ${d.importId}, ${d.lineNo} LIMIT ${LISTED_MAX}`,
  );
}

/**
 * Before a file is checked again: its questions that stop payment stay, unlisted and unanswered, so that no order passes
 * while the check runs or after it has failed. The new check numbers its lines after them.
 */
export async function setAsideOpenQuestions(db: Db, importId: string): Promise<void> {
  await db.change(
    sql`UPDATE ${d.by('PRIMARY')} SET ${d.code} = NULL, ${d.answer} = NULL
         WHERE ${d.importId} = ${importId} AND ${d.settledBy} IS NULL AND ${mayStopPayment(d)}`,
  );
}

const isAnsweredBy = (importId: string) =>
  sql`${d.importId} = ${importId} AND ${d.settledBy} = ${importId} AND ${mayStopPayment(d)}
      AND ${isNot(d.answer, NOTHING_ASKED)} AND ${d.isRemembered} = 0`;

/** After an undo, the answered questions are open again, as soon as the books have their former values. */
export async function reopenAnswered(db: Db, importId: string): Promise<void> {
  await db.change(
    sql`UPDATE ${d.by('PRIMARY')} SET ${d.settledBy} = NULL, ${d.answer} = NULL WHERE ${isAnsweredBy(importId)}`,
  );
}

/** The numbers of the stations whose questions this import has answered or replaced, and which its undo stops again. */
export async function listStoppedByUndo(db: Db, importId: string): Promise<string[]> {
  const rows = await db.many(
    sql`SELECT DISTINCT ${pick(station, 'id', 'stationNo')} FROM ${BY_STATION}
          STRAIGHT_JOIN ${station.by('PRIMARY')} ON ${station.id} = ${d.platformStationId}
         WHERE ${d.settledBy} = ${importId}
           AND (${isAnsweredBy(importId)} OR ${d.importId} <> ${importId} AND ${mayStopPayment(d)})
         ORDER BY ${station.id}`,
  );
  return rows.map(({ stationNo }) => stationNo);
}
