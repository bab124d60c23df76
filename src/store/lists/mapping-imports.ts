/** The list of station mapping imports, with the progress and the rows of each. */

import {
  mappingImportTaskCode,
  ROW_OUTCOMES,
  type RowOutcome,
  type ShownChanges,
  stateOfImport,
  WRITING_OUTCOMES,
} from '../../domain/mapping-import.ts';
import { Task } from '../entities/engine.ts';
import { MappingImport, MappingImportRow } from '../entities/mapping-import.ts';
import type { Sql } from '../sql.ts';
import { AS, alias, narrowed, pick, type Statement, sql, verbatim, where } from '../statement.ts';
import { mayBeAttempted } from '../tasks/task-conditions.ts';
import { textInSql } from '../text-in-sql.ts';
import { wanted } from './bill-page.ts';
import { findIdPage, type IdPageRequest } from './id-page.ts';
import { joinPartner, partnerName } from './names.ts';
import { stationsOfSelection } from './of-stations.ts';

const task = alias(Task, 'task');
const i = alias(MappingImport, 'i');
const r = alias(MappingImportRow, 'r');

/** An import's state follows from the task that saves its rows. All columns are null until the import is started. */
const TASK_COLUMNS = narrowed<{
  status: number | null;
  activation: number | null;
  hasGivenUp: number | null;
}>(
  sql`${pick(task, 'status', 'activation')},
      NOT ${verbatim(mayBeAttempted(task))} ${AS.numberOrNull('hasGivenUp')}`,
);

/** Newest first, without uploads whose rows are not all stored yet. @param partnerOrgId null for all partners */
export async function listImports(db: Sql, partnerOrgId: string | null, page: IdPageRequest) {
  const conditions = [
    sql`${i.isComplete} = 1`,
    partnerOrgId === null ? null : sql`${i.partnerOrgId} = ${partnerOrgId}`,
  ];
  const { ids, nextCursor } = await findIdPage(db, { from: i, id: i.id }, conditions, page);
  return { items: await readImports(db, ids), nextCursor };
}

export async function showImport(db: Sql, id: string) {
  return (await readImports(db, [id]))[0] ?? null;
}

async function readImports(db: Sql, ids: readonly string[]) {
  if (ids.length === 0) return [];
  // `textInSql` builds the code of the import's task, `MAPPINGS:<id>`, in SQL. `narrowed` only declares exact types.
  const rows = await db.many(
    sql`SELECT ${pick(i, 'id', 'partnerOrgId', 'createdBy', 'createTime', 'startedBy', 'startTime', 'reason')},
               ${narrowed<{ ignoredHeadings: string[] }>(i.ignoredHeadings.as('ignoredHeadings'))}, ${partnerName},
               ${TASK_COLUMNS}
          FROM ${i} ${joinPartner(i.partnerOrgId)}
          LEFT JOIN ${task}
            ON ${task.taskCode} = ${verbatim(textInSql(mappingImportTaskCode, i.id.text))} COLLATE utf8mb4_bin
         WHERE ${i.id} IN (${ids}) AND ${i.isComplete} = 1 ORDER BY ${i.id} DESC`,
  );
  const counted = await db.many(
    narrowed<{ importId: string; outcome: RowOutcome; isDone: number; count: string }>(
      sql`SELECT ${pick(r, 'importId', 'outcome', 'isDone')}, COUNT(*) ${AS.text('count')}
            FROM ${r} FORCE INDEX (idx_import_row_outcome)
           WHERE ${r.importId} IN (${ids}) GROUP BY ${r.importId}, ${r.outcome}, ${r.isDone}`,
    ),
  );
  return rows.map(({ status, activation, hasGivenUp, ...one }) => {
    const groups = counted.filter((group) => group.importId === one.id);
    const countRows = (fits: (group: (typeof groups)[number]) => boolean) =>
      groups.filter(fits).reduce((total, group) => total + Number(group.count), 0);
    return {
      ...one,
      state: stateOfImport(
        status === null ? null : { status, activation: activation!, hasGivenUp: Number(hasGivenUp) === 1 },
      ),
      rows: Object.fromEntries(
        ROW_OUTCOMES.map((outcome) => [outcome, countRows((group) => group.outcome === outcome)]),
      ) as Record<RowOutcome, number>,
      // Unchanged and refused rows need not be saved.
      pendingRows: countRows((group) => group.isDone === 0 && WRITING_OUTCOMES.includes(group.outcome)),
    };
  });
}

/** In the order of the file. A filter that is null is not applied. */
export async function listImportRows(
  db: Sql,
  filter: {
    readonly importId: string;
    readonly outcome: string | null;
    /** The id of a stored list of stations. */
    readonly stationSelection: string | null;
  },
  page: { readonly afterRowNo: number; readonly limit: number },
) {
  // `stationsOfSelection` is the subquery `wanted`. Station numbers are unique only within a partner, so the join with
  // the import keeps the stations of its partner.
  const conditions: (Statement | null)[] = [
    sql`${r.importId} = ${filter.importId}`,
    sql`${r.rowNo} > ${page.afterRowNo}`,
    filter.outcome === null ? null : sql`${r.outcome} = ${filter.outcome}`,
    filter.stationSelection === null
      ? null
      : sql`${r.partnerStationNo} IN (SELECT ${wanted.partnerStationNo}
                                        FROM ${stationsOfSelection(filter.stationSelection)}
          JOIN ${i} ON ${i.id} = ${filter.importId} AND ${i.partnerOrgId} = ${wanted.partnerOrgId})`,
  ];
  return db.many(
    sql`SELECT ${pick(r, 'rowNo', 'partnerStationNo', 'outcome', 'isDone', 'code', 'message', 'messageZh')},
               ${narrowed<{ changes: ShownChanges | null }>(r.changes.as('changes'))}
          FROM ${r} ${where(conditions)} ORDER BY ${r.rowNo} LIMIT ${verbatim(page.limit)}`,
  );
}
