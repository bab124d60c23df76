/** Writes the rows of an import that was started: step by step, or all as one push (IMP-4). */

import { isDeepStrictEqual } from 'node:util';
import { type RowRefusal, type ShownChanges, WRITING_OUTCOMES } from '../../domain/imports/import.ts';
import { exceeds, OutlookSums } from '../../domain/imports/outlook.ts';
import { BILL_AMOUNTS } from '../../domain/money.ts';
import { isMonth } from '../../domain/month.ts';
import type { LongWork } from '../../engine/stage-handler.ts';
import { assert, isFinalRefusal, toFailure } from '../../errors/errors.ts';
import {
  countImportRows,
  deleteSomeImportRows,
  endImportRows,
  endPendingRows,
  listPendingRows,
  listVerdicts,
  type NewImportRow,
  type PendingRow,
  replaceImportRows,
} from '../../store/imports/import-rows.ts';
import { addProgress, endIfRunning, recordProgress, type StoredImport } from '../../store/imports/imports.ts';
import type { Transaction } from '../../store/transaction.ts';
import { withoutPreview } from './asked-questions.ts';
import type { CheckedRow, ImportContext, PushKind, RowEnd, StepwiseKind } from './import-kind.ts';
import { contextOf, isCheckOutdated, readImportTable, rowNumbering } from './import-table.ts';
import { changedSinceCheck, paidSinceCheck } from './refusals.ts';
import { endReview } from './review/end-review.ts';
import { withBetterAdvice } from './unknown-stations.ts';

/** No lock is held for long, and after a crash the work goes on where it stopped. */
const ROWS_PER_STEP = 100;

export type RowWriter = Pick<
  StepwiseKind,
  'name' | 'rowsPerStep' | 'write' | 'toKeep' | 'tiesOf' | 'followUp'
>;

const NOT_SAVED: RowRefusal = {
  code: 'INTERNAL',
  message: {
    en: 'This row could not be saved. Report this to an admin.',
    zh: '此行无法保存，请反馈给系统管理员。',
  },
};

/**
 * Writes the next rows with their results, or ends the import. The caller has locked it.
 * @returns the number of the last row; null if none was left
 */
export async function writeNextRows(
  tx: Transaction,
  stored: StoredImport,
  kind: RowWriter,
): Promise<number | null> {
  const last = (await writeRows(tx, stored, kind)).at(-1);
  if (last !== undefined) return last.rowNo;
  await endReview(tx, stored);
  await endIfRunning(tx, stored.id, { totals: await countImportRows(tx, stored.id), refusal: null }, null);
  return null;
}

/** @param among the rows of a part, which locks the import only at its end (ENG-23) @returns the rows that it has ended */
export async function writeRows(
  tx: Transaction,
  stored: StoredImport,
  kind: RowWriter,
  among?: readonly number[],
): Promise<PendingRow[]> {
  const rows = await listPendingRows(tx, stored.id, { limit: kind.rowsPerStep ?? ROWS_PER_STEP, among });
  if (rows.length === 0) return rows;
  const context = { ...contextOf(stored), isPart: among !== undefined };
  const requests = rows.map(({ requested }) => requested);
  const ends = await writeInHalves(tx, kind, context, requests);
  assert(ends.length === rows.length, `the kind ${kind.name} ends every row once`);
  const ended = rows.map(({ rowNo }, at) => ({ rowNo, ...ends[at]! }));
  await endImportRows(tx, stored.id, ended);
  tx.atEnd((db) => addProgress(db, stored.id, rows.length));
  return rows;
}

/** If the rows cannot be written together, only the row that fails is left out. */
export async function writeInHalves(
  tx: Transaction,
  kind: RowWriter,
  context: ImportContext,
  requests: readonly unknown[],
): Promise<readonly RowEnd[]> {
  try {
    return await tx.nested((savepoint) => kind.write(savepoint, context, requests));
  } catch (error) {
    const refusal = isFinalRefusal(error) ? { code: error.code, message: error.detail } : null;
    // An outage is not caused by a row, so the whole step is retried later.
    if (refusal === null && toFailure(error).affects === 'platform') throw error;
    if (requests.length === 1 && kind.toKeep !== undefined)
      return kind.write(tx, context, requests.map(kind.toKeep));
    if (requests.length === 1) return [{ outcome: 'REFUSED', refusal: refusal ?? NOT_SAVED }];
    const middle = Math.ceil(requests.length / 2);
    const first = await writeInHalves(tx, kind, context, requests.slice(0, middle));
    return [...first, ...(await writeInHalves(tx, kind, context, requests.slice(middle)))];
  }
}

/** Turns the whole file into a push, and ends the import. After a crash it can be called again. */
export async function pushImport(run: LongWork, stored: StoredImport, kind: PushKind): Promise<void> {
  const write = <T>(work: (tx: Transaction) => Promise<T>) => run.transaction('push import', work);
  let recordedCount = 0;
  const outlook = new OutlookSums();
  try {
    await using table = await readImportTable(run.store, stored, { signal: run.signal }, 'as-checked');
    const toRow = rowNumbering(stored, table);
    const record = async (checked: readonly CheckedRow<string, unknown>[]) => {
      const rows = await withBetterAdvice(
        run.store,
        stored,
        stored.outlook?.mixUp ?? null,
        checked.map(toRow),
      );
      for (const [at, row] of rows.entries()) outlook.add(row, checked[at]!.verdict.consequences);
      recordedCount += rows.filter(({ outcome }) => outcome !== 'REFUSED').length;
      await write(async (tx) => {
        const changed = await listChangedSinceCheck(tx, stored.id, rows);
        if (stored.outlook !== null && exceeds(outlook.result(null), stored.outlook)) throw paidSinceCheck();
        await replaceImportRows(tx, stored.id, changed);
        await recordProgress(tx, stored.id, recordedCount);
      });
    };
    const context = contextOf(stored);
    // An earlier release has started this import with a warning in place of these questions.
    const answers = {
      ...context.statements.answers,
      ...(isCheckOutdated(stored) && { PROPOSAL_NOT_PAID: 'take', UNEXPLAINED: 'take' }),
    };
    const answering = withoutPreview(run.store, {
      ...context,
      statements: { ...context.statements, answers },
    });
    const { pushId } = await kind.push(run.store, answering, table, record);
    while (await write((tx) => endPendingRows(tx, stored.id)));
    const totals = await countImportRows(run.store, stored.id);
    await write(async (tx) => {
      await endReview(tx, stored);
      await endIfRunning(tx, stored.id, { totals, refusal: null }, pushId);
    });
  } catch (error) {
    if (!isFinalRefusal(error)) throw error;
    const refusal = { code: error.code, message: error.detail };
    while (await write((tx) => deleteSomeImportRows(tx, stored.id)));
    await write((tx) => endIfRunning(tx, stored.id, { totals: [], refusal }, null));
  }
}

/**
 * A push judges its rows again. It must not write a bill, or replace an amount, that the person has not confirmed (ING-13).
 * @returns the rows whose stored verdicts may differ
 * @throws RefusedError
 */
async function listChangedSinceCheck(
  tx: Transaction,
  importId: string,
  rows: readonly NewImportRow[],
): Promise<NewImportRow[]> {
  const verdicts = await listVerdicts(
    tx,
    importId,
    rows.filter(isWriting).map(({ rowNo }) => rowNo),
  );
  const checked = new Map(verdicts.map((one) => [one.rowNo, one]));
  // A row for several months has the share of each month among its changes (IMP-63).
  const replaced = (changes: ShownChanges | null) =>
    JSON.stringify(
      [
        ...BILL_AMOUNTS,
        ...Object.keys(changes ?? {})
          .filter(isMonth)
          .sort(),
      ].map((name) => [name, changes?.[name]]),
    );
  return rows.filter((row) => {
    const shown = checked.get(row.rowNo);
    if (shown === undefined) return true;
    if (!isWriting(shown) || replaced(shown.changes as ShownChanges | null) !== replaced(row.changes))
      throw changedSinceCheck(row.sheetRowNo ?? row.rowNo);
    return !isDeepStrictEqual(
      [shown.outcome, shown.changes, shown.cells],
      [row.outcome, row.changes, row.cells],
    );
  });
}

function isWriting({ outcome }: { readonly outcome: string }): boolean {
  return WRITING_OUTCOMES.some((one) => one === outcome);
}
