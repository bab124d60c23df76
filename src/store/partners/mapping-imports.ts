/**
 * Statements on imports of station mappings.
 *
 * The upload of a file stores each row with its expected outcome: `insertImport`, `insertImportRows`, `completeImport`.
 * A user confirms it with `startImport`. A task then repeats `listPendingRows` and `endImportRows`.
 */
import {
  type ImportRow,
  type RowOutcome,
  type RowRefusal,
  WRITING_OUTCOMES,
} from '../../domain/mapping-import.ts';
import type { MappingRequest } from '../../domain/station-mapping.ts';
import { readClock } from '../clock.ts';
import { MappingImport, MappingImportRow } from '../entities/mapping-import.ts';
import { PropStation, StationMappingTable } from '../entities/partner.ts';
import type { Sql } from '../sql.ts';
import { alias, columnNames, type Picked, pick, picked, tableName, typed } from '../statement.ts';
import { codesInSql, jsonOrNull } from '../text-in-sql.ts';

const imports = alias(MappingImport);
const mapping = alias(StationMappingTable);
const importRows = alias(MappingImportRow);
const platformStation = alias(PropStation);
/** The result columns of the UNION in `listPendingRows`, for its ORDER BY. */
const selected = picked(MappingImportRow);

export interface NewImport {
  readonly partnerOrgId: string;
  readonly ignoredHeadings: readonly string[];
  readonly createdBy: string;
}

/** The import stays invisible until `completeImport`. @returns its id */
export function insertImport(sql: Sql, one: NewImport): Promise<string> {
  return sql.insert(
    `INSERT INTO ${tableName(MappingImport)}
       (${columnNames(MappingImport, 'partnerOrgId', 'ignoredHeadings', 'createdBy')})
     VALUES (?, ?, ?)`,
    [one.partnerOrgId, JSON.stringify(one.ignoredHeadings), one.createdBy],
  );
}

export async function insertImportRows(
  sql: Sql,
  importId: string,
  rows: readonly ImportRow[],
): Promise<void> {
  if (rows.length === 0) return;
  await sql.changeExactly(
    rows.length,
    'keeping the rows of an import',
    `INSERT INTO ${tableName(MappingImportRow)}
       (${columnNames(MappingImportRow, 'importId', 'rowNo', 'partnerStationNo', 'requested')},
        ${columnNames(MappingImportRow, 'outcome', 'code', 'message', 'messageZh', 'changes')})
     VALUES ${rows.map(() => '(?, ?, ?, ?, ?, ?, ?, ?, ?)').join(', ')}`,
    rows.flatMap((row) => [
      importId,
      row.rowNo,
      row.partnerStationNo,
      jsonOrNull(row.requested),
      row.outcome,
      ...refusalColumns(row.refusal),
      jsonOrNull(row.changes),
    ]),
  );
}

export async function completeImport(sql: Sql, importId: string): Promise<void> {
  await sql.changeExactly(
    1,
    'completing an import',
    `UPDATE ${imports} SET ${imports.isComplete} = 1 WHERE ${imports.id} = ?`,
    [importId],
  );
}

export type StoredImport = Picked<typeof imports, 'id' | 'partnerOrgId' | 'startedBy' | 'reason'>;

const COLUMNS = typed`${pick(imports, 'id', 'partnerOrgId', 'startedBy', 'reason')}`;

export function findImport(sql: Sql, id: string): Promise<StoredImport | null> {
  return sql.maybeOne(
    typed`SELECT ${COLUMNS} FROM ${imports}
    WHERE ${imports.id} = ? AND ${imports.isComplete} = 1`,
    [id],
  );
}

/** Locks the import until the transaction ends. */
export function lockImport(sql: Sql, id: string): Promise<StoredImport | null> {
  return sql.maybeOne(
    typed`SELECT ${COLUMNS} FROM ${imports} WHERE ${imports.id} = ? AND ${imports.isComplete} = 1 FOR UPDATE`,
    [id],
  );
}

export async function startImport(
  sql: Sql,
  id: string,
  start: { readonly startedBy: string; readonly reason: string },
): Promise<void> {
  await sql.changeExactly(
    1,
    'starting an import',
    `UPDATE ${imports} SET ${imports.startedBy} = ?, ${imports.startTime} = NOW(3), ${imports.reason} = ?
      WHERE ${imports.id} = ? AND ${imports.startTime} IS NULL`,
    [start.startedBy, start.reason, id],
  );
}

/** Rows that still have to create or change a mapping. Refused and unchanged rows need no work. */
const PENDING = `${importRows.outcome} IN (${codesInSql(WRITING_OUTCOMES)}) AND ${importRows.isDone} = 0`;

export interface PendingRow {
  readonly rowNo: number;
  readonly requested: MappingRequest;
}

/** Reads each outcome from its own part of the index, so that finished rows are not read again at each step. */
export function listPendingRows(sql: Sql, importId: string, limit: number): Promise<PendingRow[]> {
  const pending = (outcome: RowOutcome) =>
    typed`(SELECT ${pick(importRows, 'rowNo', 'requested')} FROM ${importRows} FORCE INDEX (idx_import_row_outcome)
       WHERE ${importRows.importId} = ? AND ${importRows.outcome} = '${outcome}' AND ${importRows.isDone} = 0
       ORDER BY ${importRows.rowNo}
       LIMIT ${limit})`;
  return sql.many<PendingRow>(
    typed`${pending('CREATED')} UNION ALL ${pending('CHANGED')} ORDER BY ${selected.rowNo} LIMIT ${limit}`,
    [importId, importId],
  );
}

export interface RowEnd {
  readonly rowNo: number;
  readonly outcome: RowOutcome;
  readonly refusal: RowRefusal | null;
}

/** Each row ends once, in the transaction that changes its mapping. */
export async function endImportRows(sql: Sql, importId: string, ends: readonly RowEnd[]): Promise<void> {
  const refused = ends.filter((end) => end.refusal !== null);
  const accepted = ends.filter((end) => end.refusal === null);
  for (const [outcome, group] of Map.groupBy(accepted, (end) => end.outcome))
    await sql.changeExactly(
      group.length,
      'ending rows of an import',
      `UPDATE ${importRows} SET ${importRows.outcome} = ?, ${importRows.isDone} = 1
        WHERE ${importRows.importId} = ? AND ${importRows.rowNo} IN (?) AND ${PENDING}`,
      [outcome, importId, group.map((end) => end.rowNo)],
    );
  for (const { rowNo, refusal } of refused)
    await sql.changeExactly(
      1,
      'refusing a row of an import',
      `UPDATE ${importRows}
          SET ${importRows.outcome} = 'REFUSED', ${importRows.isDone} = 1, ${importRows.code} = ?,
              ${importRows.message} = ?,
              ${importRows.messageZh} = ?
        WHERE ${importRows.importId} = ? AND ${importRows.rowNo} = ? AND ${PENDING}`,
      [...refusalColumns(refusal), importId, rowNo],
    );
}

const MESSAGE_LENGTH_MAX = 1000;

/** The values of `code`, `message` and `messageZh`. */
function refusalColumns(refusal: RowRefusal | null): (string | null)[] {
  if (refusal === null) return [null, null, null];
  const { code, message } = refusal;
  return [code, message.en.slice(0, MESSAGE_LENGTH_MAX), message.zh.slice(0, MESSAGE_LENGTH_MAX)];
}

/** Platform stations with these numbers. Several stations may have the same number. */
export async function listPlatformStationsByNo(
  sql: Sql,
  stationNos: readonly string[],
): Promise<{ readonly id: string; readonly stationNo: string }[]> {
  if (stationNos.length === 0) return [];
  return sql.many(
    typed`SELECT ${pick(platformStation, 'id', 'stationNo')} FROM ${platformStation}
    WHERE ${platformStation.stationNo} IN (?)`,
    [stationNos],
  );
}

export async function listPlatformStationNos(sql: Sql, ids: readonly string[]): Promise<Map<string, string>> {
  if (ids.length === 0) return new Map();
  const rows = await sql.many(
    typed`SELECT ${pick(platformStation, 'id', 'stationNo')} FROM ${platformStation}
    WHERE ${platformStation.id} IN (?)`,
    [ids],
  );
  return new Map(rows.map((row) => [row.id, row.stationNo]));
}

/** The project companies named in station mappings. There is no other list of them. */
export function listProjectCompanies(sql: Sql): Promise<{ readonly id: string; readonly name: string }[]> {
  return sql.many(
    typed`SELECT DISTINCT ${mapping.projectCompanyId.as('id')}, ${mapping.projectCompanyName.as('name')}
            FROM ${mapping}`,
  );
}

const KEPT_DAYS = 90;
const REMOVED_AT_ONCE = 5_000;
const REMOVALS_MAX = 10;

/**
 * Removes old imports, a limited number of rows at a time. The limit is higher than the rows of one import, so a call
 * for each new import is enough. Removes nothing while the clocks of database and process disagree (RET-1).
 */
export async function removeOldImports(sql: Sql): Promise<void> {
  if (!(await readClock(sql)).agrees) return;
  for (let removals = 0; removals < REMOVALS_MAX; removals++) {
    const old = await sql.maybeOne(
      typed`SELECT ${pick(imports, 'id')} FROM ${imports}
             WHERE ${imports.createTime} < NOW(3) - INTERVAL ${KEPT_DAYS} DAY
                   ORDER BY ${imports.id}
        LIMIT 1`,
    );
    if (old === null) return;
    const removed = await sql.change(
      `DELETE FROM ${importRows} WHERE ${importRows.importId} = ?
        ORDER BY ${importRows.rowNo} LIMIT ${REMOVED_AT_ONCE}`,
      [old.id],
    );
    if (removed < REMOVED_AT_ONCE)
      await sql.change(`DELETE FROM ${imports} WHERE ${imports.id} = ?`, [old.id]);
  }
}
