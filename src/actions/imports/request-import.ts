/** Requests the check of an import's file, and starts the import (IMP-2). */

import { isDeepStrictEqual } from 'node:util';
import { NO_PARTNER } from '../../domain/ids.ts';
import { findAnswer, REVIEW_MARKER } from '../../domain/imports/doubt.ts';
import type { ImportChoices, RowRefusal } from '../../domain/imports/import.ts';
import { checkTaskOf, type ImportTask, isLargeImport, runTaskOf } from '../../domain/imports/import-state.ts';
import { BILL_KINDS } from '../../domain/imports/recognition.ts';
import { isUnnamed } from '../../domain/imports/text-marks.ts';
import { answersAboutWords, withoutRecalledWords } from '../../domain/imports/unknown-words.ts';
import { latestBasis } from '../../domain/ledger/payment-terms.ts';
import { LARGE_MARK } from '../../domain/tasks/large-tasks.ts';
import { Activation } from '../../domain/tasks/task-status.ts';
import type { Language } from '../../domain/text.ts';
import { acceptSharedTask } from '../../engine/accept-tasks.ts';
import { RefusedError } from '../../errors/errors.ts';
import { normaliseHeading } from '../../files/read-table.ts';
import { type Operation, recordOperation } from '../../store/audit/operation-audit.ts';
import type { Db } from '../../store/db.ts';
import { countKeptChanges } from '../../store/imports/import-changes.ts';
import { listAssignments, ownerOfBankLayout, rememberAssignments } from '../../store/imports/import-files.ts';
import { countImportRows, endPendingRows, refusePendingRows } from '../../store/imports/import-rows.ts';
import {
  beginCheck,
  endIfRunning,
  findImport,
  lockImport,
  recordChoices,
  type StoredImport,
  startIfChecked,
} from '../../store/imports/imports.ts';
import type { Store } from '../../store/store.ts';
import { findTaskByCode } from '../../store/tasks/tasks.ts';
import { resumeIfStopped } from '../../store/tasks/waiting-tasks.ts';
import type { Transaction } from '../../store/transaction.ts';
import { auditHandOver } from './audit-hand-over.ts';
import type { Importer } from './import-kind.ts';
import {
  contextOf,
  findTermsOfBills,
  isCheckOutdated,
  REMEMBERED_PRE_RENT,
  requireFile,
} from './import-table.ts';
import { KINDS } from './kinds.ts';
import { layoutKeyOf } from './recognise-kind.ts';
import {
  basisChanged,
  checkedAgain,
  checkOutdated,
  fileRemoved,
  noSuchColumn,
  noSuchImport,
  notChecked,
  startedAlready,
} from './refusals.ts';
import { requireValidAnswers } from './review/given-answers.ts';
import { forgetAnswers, recallAnswers, rememberAnswers } from './review/remembered-answers.ts';

const HEADING_LENGTH_MAX = 190;

/**
 * Asks a worker to check the file. A check that is still running ends without a result.
 * @param choices headings that it leaves out keep their assignment, and statements their value
 * @param actor who asks for the check; default: the uploader
 * @throws RefusedError
 */
export async function requestCheck(
  store: Store,
  importId: string,
  choices: Partial<ImportChoices> = {},
  actor?: string,
): Promise<void> {
  await store.transaction('request import check', async (tx) => {
    const stored = await lockImport(tx, importId);
    if (stored === null) throw noSuchImport(importId);
    if (stored.startedBy !== null) throw startedAlready(stored.startedBy);
    if (stored.undoesImportId === null) requireFile(stored);
    await requireSameBasis(tx, stored);
    await requireValidAnswers(tx, stored, choices.statements?.answers);
    const checkNo = stored.checkNo + 1;
    await beginCheck(tx, importId, checkNo, await mergeChoices(tx, stored, choices));
    const read = stored.undoesImportId === null ? stored : (await findImport(tx, stored.undoesImportId))!;
    const data = { importId, checkNo, ...(isLargeImport(read) && LARGE_MARK) };
    await acceptImportTask(tx, checkTaskOf(importId, checkNo), data);
    // A new check also returns a withdrawn file to the clerks' inbox.
    const isReturned = stored.choices?.isHandedOver && stored.choices.declinedBy !== undefined;
    if (choices.isHandedOver || isReturned)
      await auditHandOver(tx, 'IMPORT_HAND_OVER', stored, actor ?? stored.createdBy);
  });
}

/**
 * The columns were read and assigned for the basis at the time of the check. With another basis, a proposal would stay
 * unread, or a column that was assigned as an advance would be paid (AMT-9).
 * @throws RefusedError
 */
async function requireSameBasis(db: Db, stored: StoredImport): Promise<void> {
  if (stored.layout === null) return;
  const terms = await findTermsOfBills(db, stored);
  if (!isDeepStrictEqual(terms?.basisChanges ?? null, stored.layout.basisChanges ?? null))
    throw basisChanged();
}

/**
 * Remembers new assignments and the meanings of words for the partner and kind, and for the layout of a bank's results
 * (IMP-3, IMP-15, IMP-52).
 * @returns all choices for the next check
 */
export async function mergeChoices(
  db: Db,
  stored: StoredImport,
  { assignments = {}, statements, isHandedOver = stored.choices?.isHandedOver }: Partial<ImportChoices>,
): Promise<ImportChoices> {
  const known = Object.keys(KINDS[stored.kind].columns);
  const unknown = Object.values(assignments).find(
    (name) => name !== null && !known.includes(name.replace(/ [0-9]+-[0-9]*$/, '')),
  );
  if (unknown != null) throw noSuchColumn(unknown, known);
  const given = Object.entries(assignments).map(
    ([heading, name]) => [normaliseHeading(heading), name] as const,
  );
  const remembered = stored.choices?.remembered ?? (await listAssignments(db, stored));
  const lasting = given.filter(
    ([heading]) => heading.length <= HEADING_LENGTH_MAX && !isMadeUp(heading, stored),
  );
  const basis =
    stored.layout?.basis ?? latestBasis((await findTermsOfBills(db, stored))?.basisChanges ?? null);
  const toRemember = lasting.map(([heading, name]) => [
    heading,
    name === 'preRent' ? REMEMBERED_PRE_RENT[basis] : name,
  ]);
  const words = answersAboutWords(statements?.answers);
  const bankLayout = stored.choices?.bankLayout;
  // A cashier's answers and headings are remembered when a clerk starts the import (USR-21).
  if (!isHandedOver) {
    const taught = { ...Object.fromEntries(toRemember), ...words };
    await rememberAssignments(db, stored, taught);
    if (bankLayout !== undefined) await rememberAssignments(db, ownerOfBankLayout(bankLayout), taught);
  }
  const earlier = stored.choices?.statements ?? {};
  const own = { ...earlier.answers, ...statements?.answers };
  const answers = {
    ...answersAboutWords(remembered),
    ...recallAnswers(remembered),
    ...own,
    ...REVIEW_MARKER,
  };
  return {
    ...(isHandedOver && { isHandedOver }),
    ...(stored.choices?.continues && { continues: stored.choices.continues }),
    ...(bankLayout && { bankLayout }),
    remembered,
    assignments: { ...stored.choices?.assignments, ...Object.fromEntries(given) },
    statements: { ...earlier, ...statements, answers },
  };
}

function isMadeUp(heading: string, { layout }: StoredImport): boolean {
  const columns = layout?.columns ?? [];
  return columns.some((one) => isUnnamed(one.heading) && normaliseHeading(one.heading) === heading);
}

export interface ImportStart {
  readonly importId: string;
  readonly importer: Importer;
  readonly reason: string | null;
  /** The check whose result the person has seen. */
  readonly checkNo?: number | undefined;
  readonly language?: Language;
}

/**
 * A worker then writes the rows, even if the browser is closed. If the same request arrives twice, the import is started
 * only once.
 * @throws RefusedError
 */
export async function startImport(store: Store, start: ImportStart): Promise<void> {
  await startWith(store, start, (tx, stored) => {
    const data = { importId: stored.id, ...(hasLongWork(stored) && isLargeImport(stored) && LARGE_MARK) };
    return acceptImportTask(tx, runTaskOf(stored.id, stored.kind), data);
  });
}

/** Other imports are written in steps, and give up their slot after each time slice (ENG-21). */
function hasLongWork({ kind, undoesImportId }: StoredImport): boolean {
  return undoesImportId === null && ('push' in KINDS[kind] || 'followUp' in KINDS[kind]);
}

/** @param arrange sees to it that the rows are written */
export async function startWith(
  store: Store,
  { importId, importer, reason, checkNo, language }: ImportStart,
  arrange: (tx: Transaction, stored: StoredImport) => Promise<void>,
): Promise<void> {
  const seen = await findImport(store, importId);
  if (seen === null) throw noSuchImport(importId);
  if (seen.startedBy === null) await KINDS[seen.kind].admit?.(store, { ...contextOf(seen), importer });
  await store.transaction('start import', async (tx) => {
    const stored = await lockImport(tx, importId);
    if (stored === null) throw noSuchImport(importId);
    if (stored.startedBy !== null) {
      if (stored.startedBy === importer.name && stored.reason === reason) return;
      throw startedAlready(stored.startedBy);
    }
    if (stored.fileRemovedBy !== null) throw fileRemoved();
    if (checkNo !== undefined && checkNo !== stored.checkNo) throw checkedAgain();
    if (stored.isComplete === 0 || stored.refusal !== null) throw notChecked();
    if (isCheckOutdated(stored)) throw checkOutdated();
    await requireSameBasis(tx, stored);
    if (stored.undoesImportId !== null) await endBeforeUndo(tx, stored, reason);
    if (language !== undefined && stored.undoesImportId === null)
      await recordChoices(tx, importId, { ...stored.choices!, language });
    await startIfChecked(tx, importId, {
      startedBy: importer.name,
      reason,
    });
    await arrange(tx, stored);
    await rememberAnswers(tx, stored);
    // The bank may have become known only after the choices were made.
    if (stored.choices?.isHandedOver || stored.choices?.bankLayout) {
      const statements = { answers: withoutRecalledWords(stored.choices) };
      await mergeChoices(tx, stored, { ...stored.choices, statements, isHandedOver: false });
    }
    if (BILL_KINDS.includes(stored.kind) && stored.layout !== null) {
      const headings = stored.layout.columns.map(({ heading }) => heading);
      await rememberAssignments(tx, stored, { [layoutKeyOf(headings)]: stored.kind });
    }
    await recordOperation(tx, { ...auditOf(stored), actor: importer.name, before: null, reason });
  });
}

const NOT_REACHED: RowRefusal = {
  code: 'STOPPED',
  message: { en: 'The import was stopped before this row.', zh: '导入在此行之前已停止。' },
};

/** A stopped import must not go on after its undo, nor have gone on since the preview (UND-6). @throws RefusedError */
async function endBeforeUndo(tx: Transaction, undo: StoredImport, reason: string | null): Promise<void> {
  if (reason === null)
    throw new RefusedError('malformed', 'REASON_REQUIRED', {
      en: 'An undo needs a reason.',
      zh: '撤销须填写原因。',
    });
  const undone = (await lockImport(tx, undo.undoesImportId!))!;
  const { id, kind, endTime, pushId } = undone;
  if ((await countKeptChanges(tx, id)) > undo.rowCount!)
    throw new RefusedError('conflict', 'CHANGED_MEANWHILE', {
      en: 'The import has written more rows since this preview. Open the import, and undo it again.',
      zh: '生成此预览之后，导入又写入了新的行。请打开原导入，重新撤销。',
    });
  await forgetAnswers(tx, undone);
  if (endTime !== null) return;
  if (pushId === null) await refusePendingRows(tx, id, NOT_REACHED);
  else while (await endPendingRows(tx, id));
  await endIfRunning(tx, id, { totals: await countImportRows(tx, id), refusal: null }, pushId);
  // The task finds the import ended, and ends too.
  const task = await findTaskByCode(tx, runTaskOf(id, kind).taskCode);
  if (task?.activation === Activation.STOPPED && (await resumeIfStopped(tx, task.id)))
    tx.wake(task.stage, NO_PARTNER);
}

function auditOf(stored: StoredImport): Pick<Operation, 'action' | 'target' | 'after'> {
  const { id: importId, kind, fileName, choices } = stored;
  if (stored.undoesImportId !== null)
    return { action: 'IMPORT_UNDO', target: importId, after: { importKind: kind, fileName } };
  const given = (stored.layout?.questions ?? []).flatMap((question) => {
    const answer = findAnswer(question, choices?.statements.answers);
    return answer === null
      ? []
      : [{ code: question.code, ...question.options.find(({ value }) => value === answer)! }];
  });
  const answers =
    given.length === 0 ? undefined : Object.fromEntries(given.map(({ code, value }) => [code, value]));
  const labelsIn = (language: 'en' | 'zh') => given.map(({ label }) => label[language]).join('; ');
  const answerLabels = answers && { en: labelsIn('en'), zh: labelsIn('zh') };
  if (kind === 'mappings')
    return {
      action: 'STATION_MAPPING_IMPORT',
      target: stored.partnerOrgId,
      after: { importId, answers, answerLabels },
    };
  const after = { importKind: kind, fileName, ...choices?.statements, answers, answerLabels };
  return { action: 'IMPORT_START', target: importId, after };
}

/** The task belongs to no partner, so that an import continues while its partner is paused. */
async function acceptImportTask(
  tx: Transaction,
  { stage, taskCode }: ImportTask,
  data: object,
): Promise<void> {
  await acceptSharedTask(tx, stage, { taskCode, data });
}
