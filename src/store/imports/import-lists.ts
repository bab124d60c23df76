/** Imports and their rows, as people see them. */

import type { ImportKindName, RowGroup, RowOutcome, ShownChanges } from '../../domain/imports/import.ts';
import {
  checkTaskOf,
  type ImportState,
  runTaskOf,
  stateOfImport,
} from '../../domain/imports/import-state.ts';
import { LEDGER_KINDS, STOPPING_KINDS } from '../../domain/imports/open-questions.ts';
import { TaskStatus } from '../../domain/tasks/task-status.ts';
import type { Db } from '../db.ts';
import { Task } from '../entities/engine.ts';
import { FileImport, FileImportRow } from '../entities/import.ts';
import { PaymentOrderTable } from '../entities/payment.ts';
import { pushNoOf } from '../installation/short-numbers.ts';
import { wanted } from '../ledger/bill-page.ts';
import { findIdPage, type IdPageRequest } from '../lists/id-page.ts';
import { joinPartner, partnerName } from '../lists/names.ts';
import { numbersOfSelection } from '../lists/of-stations.ts';
import {
  AS,
  alias,
  is,
  joined,
  narrowed,
  outerAlias,
  pick,
  type Statement,
  sql,
  where,
} from '../statement.ts';
import { mayBeAttempted } from '../tasks/task-conditions.ts';
import { memberText } from '../text-in-sql.ts';
import { hasKeptChanges } from './import-changes.ts';
import { countImportRows, ROW_PROGRESSES } from './import-rows.ts';
import { IMPORT_COLUMNS, IS_SHOWN, type StoredImport } from './imports.ts';
import { countWaitingAndStopped } from './open-questions.ts';
import { lastSettlerOf } from './waiting-differences.ts';

const task = alias(Task, 'task');
const i = alias(FileImport, 'i');
const same = alias(FileImport, 'same');
const r = alias(FileImportRow, 'r');
const order = outerAlias(PaymentOrderTable, 'o');

const HANDED_OVER_AMONG = 200;

export interface ShownImport extends StoredImport {
  readonly partnerName: string | null;
  readonly orderNo: string | null;
  readonly pushNo: string | null;
  /** The latest earlier import of the same kind with the same file. One that was started comes first. */
  readonly sameFileId: string | null;
  /** Its latest undo that was started. */
  readonly undoId: string | null;
  readonly hasChanges: string | number;
  /** Its differences and rows that wait for an answer, once it has ended. */
  readonly waitingCount: string | number;
  /** The stations whose payments its questions stop. */
  readonly stoppedCount: string | number;
  /** For a preview: the later import that has settled its questions, if none of them waits. */
  readonly replacedById: string | null;
  readonly state: ImportState;
  readonly groups: readonly RowGroup[];
}

type ImportRow = Omit<ShownImport, 'state' | 'groups' | 'waitingCount' | 'stoppedCount' | 'replacedById'> & {
  readonly settlerId: string | null;
};

export interface ImportFilter {
  readonly kind: ImportKindName | null;
  readonly partnerOrgId: string | null;
  readonly paymentOrderId?: string | null;
}

/** Newest first. */
export async function listImports(db: Db, filter: ImportFilter, page: IdPageRequest) {
  const { kind, partnerOrgId, paymentOrderId = null } = filter;
  const conditions = [
    IS_SHOWN,
    kind === null ? null : is(i.kind, kind),
    partnerOrgId === null ? null : sql`${i.partnerOrgId} = ${partnerOrgId}`,
    paymentOrderId === null ? null : sql`${i.paymentOrderId} = ${paymentOrderId}`,
  ];
  const { ids, nextCursor } = await findIdPage(db, { from: i, id: i.id }, conditions, page);
  return { items: await readImports(db, ids), nextCursor };
}

/** The files of cashiers that nobody has started, among the latest uploads. Newest first. */
export async function listHandedOver(db: Db): Promise<ShownImport[]> {
  const rows = await db.many(
    sql`SELECT id ${AS.text('id')} FROM (SELECT ${i.id} id, ${i.startTime} IS NULL AND ${memberText(i.choices, 'isHandedOver')} = 'true' waits
                FROM ${i} ORDER BY ${i.id} DESC LIMIT ${HANDED_OVER_AMONG}) latest WHERE waits ORDER BY latest.id DESC`,
  );
  return readImports(
    db,
    rows.map(({ id }) => id),
  );
}

export async function showImport(db: Db, id: string): Promise<ShownImport | null> {
  return (await readImports(db, [id]))[0] ?? null;
}

async function readImports(db: Db, ids: readonly string[]): Promise<ShownImport[]> {
  if (ids.length === 0) return [];
  const rows = (await db.many(
    sql`SELECT ${IMPORT_COLUMNS}, ${partnerName}, ${pick(order, 'orderNo')},
               ${pushNoOf(i.pushId)} ${AS.textOrNull('pushNo')}, ${hasKeptChanges(i.id)} ${AS.numeric('hasChanges')},
               IF(${i.startTime} IS NULL AND ${is(i.kind, [...LEDGER_KINDS])}, ${lastSettlerOf(i.id)}, NULL) ${AS.textOrNull('settlerId')},
               (SELECT MAX(${same.id}) FROM ${same.by('idx_import_undone')}
                 WHERE ${same.undoesImportId} = ${i.id} AND ${same.startTime} IS NOT NULL) ${AS.textOrNull('undoId')},
               (SELECT ${same.id} FROM ${same}
                 WHERE ${same.fileDigest} = ${i.fileDigest} AND ${is(same.kind, i.kind)} AND ${same.id} < ${i.id}
                   AND (${same.isComplete} = 1 OR ${same.checkNo} > 0)
                 ORDER BY ${same.startTime} IS NULL, ${same.id} DESC LIMIT 1) ${AS.textOrNull('sameFileId')}
          FROM ${i} ${joinPartner(i.partnerOrgId)} LEFT JOIN ${order} ON ${order.id} = ${i.paymentOrderId}
         WHERE ${i.id} IN (${ids}) AND ${IS_SHOWN}`,
  )) as ImportRow[];
  // A statement of its own: its condition is costly to prepare, and polls of a running check do not need it.
  const counted = rows.filter((one) => one.endTime !== null || mayStop(one) || one.settlerId !== null);
  const counts = await countWaitingAndStopped(
    db,
    counted.map(({ id }) => id),
  );
  const tasks = await db.many(
    sql`SELECT ${pick(task, 'taskCode', 'status', 'activation')},
               NOT ${mayBeAttempted(task)} ${AS.numeric('hasGivenUp')}
          FROM ${task} WHERE ${task.taskCode} IN (${rows.map(taskCodeOf)})`,
  );
  const shown: ShownImport[] = [];
  for (const { settlerId, ...one } of ids.flatMap((id) => rows.find((row) => row.id === id) ?? [])) {
    const open = counts.find(({ importId }) => importId === one.id);
    const found = tasks.find(({ taskCode }) => taskCode === taskCodeOf(one));
    const progress = {
      isChecked: one.isComplete === 1,
      isStarted: one.startTime !== null,
      isEnded: one.endTime !== null,
      isRefused: one.refusal !== null,
    };
    // A task that has succeeded since the import was read must not make it look done: its totals would be old. Only
    // imports of earlier releases, which have no totals, show their end by their task alone.
    const isOfEarlierRelease = progress.isChecked && one.totals === null;
    const isUsable = found !== undefined && (isOfEarlierRelease || found.status !== TaskStatus.SUCCESS);
    const state = stateOfImport(
      progress,
      isUsable ? { ...found, hasGivenUp: Number(found.hasGivenUp) === 1 } : null,
    );
    shown.push({
      ...one,
      waitingCount: one.endTime === null ? 0 : (open?.waiting ?? 0),
      stoppedCount: mayStop(one) ? (open?.stopped ?? 0) : 0,
      replacedById: open === undefined ? settlerId : null,
      state,
      groups: isOfEarlierRelease ? await countImportRows(db, one.id) : (one.totals ?? []),
    });
  }
  return shown;
}

const mayStop = ({ isComplete, kind }: StoredImport): boolean =>
  isComplete === 1 && STOPPING_KINDS.includes(kind);

function taskCodeOf({ id, kind, checkNo, startTime }: StoredImport): string {
  return (startTime === null ? checkTaskOf(id, checkNo) : runTaskOf(id, kind)).taskCode;
}

const JSON_COLUMNS = narrowed<{
  outcome: RowOutcome;
  changes: ShownChanges | null;
  cells: Readonly<Record<string, string | null>> | null;
  written: readonly (string | null)[] | null;
}>(pick(r, 'outcome', 'changes', 'cells', 'written'));

/** In the order of the file. A filter that is null is not applied. */
export async function listImportRows(
  db: Db,
  filter: {
    readonly importId: string;
    readonly outcome: string | null;
    /** The id of a stored list of stations. */
    readonly stationSelection: string | null;
    readonly blamesAccount?: boolean | null;
    readonly failsOtherwise?: boolean | null;
  },
  page: { readonly afterRowNo: number; readonly limit: number },
) {
  // `numbersOfSelection` is the subquery `wanted`. Station numbers are unique only within a partner, so the join with
  // the import keeps the stations of its partner, if it has one.
  const conditions: (Statement | null)[] = [
    sql`${r.importId} = ${filter.importId}`,
    sql`${r.rowNo} > ${page.afterRowNo}`,
    filter.outcome === null ? null : is(r.outcome, filter.outcome),
    ...(['blamesAccount', 'failsOtherwise'] as const).map((mark) =>
      filter[mark] == null ? null : sql`(${memberText(r.cells, mark)} IS NOT NULL) = ${Number(filter[mark])}`,
    ),
    filter.stationSelection === null
      ? null
      : sql`${r.partnerStationNo} IN (SELECT ${wanted.partnerStationNo}
                                        FROM ${numbersOfSelection(filter.stationSelection)}
          JOIN ${i} ON ${i.id} = ${filter.importId} AND ${i.partnerOrgId} IN (${wanted.partnerOrgId}, 0))`,
  ];
  if (filter.outcome !== null) {
    const rowNos = await findRowNosByOutcome(db, conditions, page.limit);
    if (rowNos.length === 0) return [];
    conditions.push(sql`${r.rowNo} IN (${rowNos})`);
  }
  return db.many(
    sql`SELECT ${pick(r, 'rowNo', 'sheet', 'sheetRowNo', 'partnerStationNo', 'amount', 'isDone')},
               ${pick(r, 'code', 'message', 'messageZh')}, ${JSON_COLUMNS}
          FROM ${r.by('PRIMARY')} ${where(conditions)} ORDER BY ${r.rowNo} LIMIT ${page.limit}`,
  );
}

/** The index has the rows of an outcome in order for each progress. So a rare outcome is found without the other rows. */
async function findRowNosByOutcome(
  db: Db,
  conditions: readonly (Statement | null)[],
  limit: number,
): Promise<number[]> {
  const ofEach = ROW_PROGRESSES.map(
    (isDone) => sql`(SELECT ${pick(r, 'rowNo')} FROM ${r.by('idx_import_row_outcome')}
      ${where([...conditions, sql`${r.isDone} = ${isDone}`])} ORDER BY ${r.rowNo} LIMIT ${limit})`,
  );
  return (await db.many(joined(ofEach, ' UNION ALL '))).map(({ rowNo }) => rowNo);
}
