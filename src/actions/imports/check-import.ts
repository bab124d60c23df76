/**
 * Checks the file of an import: stores what was read as what, and for each row what the import would do with it. No
 * other data changes. After a crash the check begins again (IMP-2).
 */

import { isDeepStrictEqual } from 'node:util';
import { ABSENT_ROW_NO } from '../../domain/imports/difference.ts';
import type { RowGroup, RowRefusal } from '../../domain/imports/import.ts';
import { CHECK_VERSION } from '../../domain/imports/import.ts';
import { LEDGER_KINDS, STOPPING_KINDS, STORED_BILL_CODE } from '../../domain/imports/open-questions.ts';
import { OutlookSums } from '../../domain/imports/outlook.ts';
import { inSteps } from '../../domain/in-steps.ts';
import type { LongWork } from '../../engine/stage-handler.ts';
import { assert, isFinalRefusal, RefusedError } from '../../errors/errors.ts';
import { requireColumns } from '../../files/read-table.ts';
import { deleteSomeDifferences } from '../../store/imports/differences.ts';
import { countKeptChanges } from '../../store/imports/import-changes.ts';
import { countImportRows, deleteSomeImportRows, insertImportRows } from '../../store/imports/import-rows.ts';
import type { StoredLayout } from '../../store/imports/imports.ts';
import {
  endCheckIfChecking,
  lockImport,
  recordChoices,
  recordLayoutIfChecking,
  recordOutlookIfChecking,
  recordProgress,
  type StoredImport,
} from '../../store/imports/imports.ts';
import { listStoppedByUndo, setAsideOpenQuestions } from '../../store/imports/open-questions.ts';
import { findLastLineNo, reopenReplaced } from '../../store/imports/waiting-differences.ts';
import { isKeyFailure } from '../../store/secret-box.ts';
import type { Transaction } from '../../store/transaction.ts';
import { AskedQuestions } from './asked-questions.ts';
import { withdrawQuestions } from './decline-import.ts';
import type { CheckContext, Findings } from './import-kind.ts';
import { contextOf, type ImportTable, readImportTable, rowNumbering } from './import-table.ts';
import { KINDS } from './kinds.ts';
import { findMixUp, warnOfOtherSide } from './mix-ups.ts';
import { recallBankLayout } from './review/bank-layouts.ts';
import { recallTableAnswers } from './review/remembered-answers.ts';
import { RoofQuestions } from './review/roof-questions.ts';
import { warningOfUndo } from './review/stop-warnings.ts';
import { replacingEarlier } from './review/waiting-rows.ts';
import { sealSamples } from './samples.ts';
import { previewUndo } from './undo-rows.ts';
import { withBetterAdvice } from './unknown-stations.ts';
import { namingUnreadColumns } from './unread-columns.ts';

const DIFFERENCES_AT_ONCE = 500;

/** A person has asked for another check. */
class ReplacedError extends Error {}

type Write = <T>(work: (tx: Transaction) => Promise<T>) => Promise<T>;

/** @returns why the whole file is refused, or null */
export async function checkImport(run: LongWork, stored: StoredImport): Promise<RefusedError | null> {
  const write: Write = (work) =>
    run.transaction('check import', async (tx) => {
      if (!isBeingChecked(await lockImport(tx, stored.id), stored.checkNo)) throw new ReplacedError();
      return work(tx);
    });
  const removeRows = async () => {
    while (await write((tx) => deleteSomeImportRows(tx, stored.id)));
    await write(async (tx) => {
      await reopenReplaced(tx, stored.id);
      await setAsideOpenQuestions(tx, stored.id);
    });
    while (await write((tx) => deleteSomeDifferences(tx, stored.id, 'harmless')));
  };
  const end = (totals: RowGroup[], refusal: RowRefusal | null) =>
    write(async (tx) => {
      // A person may have declined the file while it was checked.
      if ((await lockImport(tx, stored.id))!.choices?.declinedBy !== undefined)
        await withdrawQuestions(tx, stored.id);
      await endCheckIfChecking(tx, stored, { totals, refusal });
    });
  try {
    await removeRows();
    try {
      if (stored.undoesImportId === null) await checkFile(run, stored, write);
      else await checkUndo(run, stored, write);
    } catch (error) {
      // A retry would not bring the key back, and the person would wait without a message.
      const refused = isKeyFailure(error) ? new RefusedError('unavailable', error.code, error.text) : error;
      if (!isFinalRefusal(refused)) throw error;
      await removeRows();
      await end([], { code: refused.code, message: refused.detail });
      return refused;
    }
    await end(await countImportRows(run.store, stored.id), null);
  } catch (error) {
    if (!(error instanceof ReplacedError)) throw error;
  }
  return null;
}

export function isBeingChecked(stored: StoredImport | null, checkNo: number): stored is StoredImport {
  return stored?.checkNo === checkNo && stored.isComplete === 0;
}

/** Only the rows of a result file tell its bank, so the file is read again if that bank's choices are new to the import. */
async function checkFile(run: LongWork, stored: StoredImport, write: Write): Promise<void> {
  const read = (one: StoredImport) => readImportTable(run.store, one, { signal: run.signal }, 'anew');
  await using table = await read(stored);
  const recalled = await recallBankLayout(run.store, stored, table);
  if (recalled === null) return await checkTable(run, stored, table, write);
  const taught = await write(async (tx) => {
    // A person may have declined the file meanwhile.
    const choices = { ...(await lockImport(tx, stored.id))!.choices!, ...recalled };
    await recordChoices(tx, stored.id, choices);
    return { ...stored, choices };
  });
  await using again = isDeepStrictEqual(recalled.remembered, stored.choices!.remembered)
    ? null
    : await read(taught);
  await checkTable(run, taught, again ?? table, write);
}

async function checkTable(
  run: LongWork,
  stored: StoredImport,
  read: ImportTable,
  write: Write,
): Promise<void> {
  const kind = KINDS[stored.kind];
  const prepare = 'prepareTable' in kind ? kind.prepareTable : undefined;
  const prepared = await prepare?.(run.store, contextOf(stored).partnerOrgId, read);
  const table = prepared?.table ?? read;
  const { layout } = table;
  const { basis, basisChanges = null } = read;
  const ofBasis = basis === undefined ? {} : { basis, basisChanges };
  const warnings = [
    ...(prepared?.warnings ?? []),
    ...(kind.warningsOf?.(layout, basis) ?? []),
    ...(await warnOfOtherSide(run.store, stored)),
  ];
  const recordLayout = (more: Findings & Pick<StoredLayout, 'questions'>) => {
    const sealed = sealSamples(run.store.secretKeys, stored, {
      ...layout,
      ...ofBasis,
      bindsQuestions: 'check',
      checkVersion: CHECK_VERSION,
      warnings,
      ...more,
    });
    return write((tx) => recordLayoutIfChecking(tx, stored, sealed, table.rowCount));
  };
  await recordLayout({});
  const mixUp = await findMixUp(run.store, stored, table);
  const outlook = new OutlookSums();
  const recordOutlook = () => write((tx) => recordOutlookIfChecking(tx, stored, outlook.result(mixUp)));
  if (mixUp !== null) await recordOutlook();
  requireColumns(table, kind.columns);
  const answered = await write((tx) => recallTableAnswers(tx, stored.id));
  const asked = new AskedQuestions(run.store, contextOf(answered));
  const { differences } = asked;
  const isLedger = LEDGER_KINDS.includes(stored.kind);
  const stopsRoofs = STOPPING_KINDS.includes(stored.kind);
  const earlierLines = { upToLineNo: stopsRoofs ? await findLastLineNo(run.store, stored.id) : 0 };
  const roofQuestions = new RoofQuestions(stored, earlierLines.upToLineNo);
  const found: Findings = {};
  const warned = [...warnings];
  const context: CheckContext = {
    ...contextOf(answered),
    findAnswers: (doubts) => asked.findAnswers(doubts),
    // The questions are stored at once, because the kind may still refuse the whole file.
    async ask(doubts) {
      const all = await asked.ask(doubts);
      const stopping = isLedger ? all : all.filter(({ question }) => question.code === STORED_BILL_CODE);
      const ofRows = stopping.length === 0 ? [] : await roofQuestions.linesOfDoubts(run.store, stopping);
      for (const lines of inSteps([...differences.unsaved.splice(0), ...ofRows], DIFFERENCES_AT_ONCE))
        await write((tx) => roofQuestions.save(tx, lines));
      return all;
    },
    show({ warnings: more = [], ...rest }) {
      warned.push(...more);
      Object.assign(found, rest, { warnings: warned });
    },
  };
  const replacement = await replacingEarlier(run.store, stored);
  const toRow = rowNumbering(stored, table);
  const nameUnread = namingUnreadColumns(kind.columns, layout);
  let checkedCount = 0;
  try {
    for await (const checked of kind.check(run.store, context, table)) {
      const rows = await withBetterAdvice(run.store, stored, mixUp, checked.map(toRow).map(nameUnread));
      for (const [at, row] of rows.entries())
        outlook.add(row, checked[at]!.verdict.consequences, checked[at]!.verdict.months);
      for (const { verdict } of checked)
        if (verdict.failedAmount !== undefined) outlook.addFailure(verdict.failedAmount);
      checkedCount += checked.filter(({ row }) => row.rowNo !== ABSENT_ROW_NO).length;
      replacement.see(checked);
      const lines = isLedger ? await roofQuestions.linesOfVerdicts(run.store, checked, rows) : [];
      await write(async (tx) => {
        if (lines.length > 0) await roofQuestions.save(tx, lines);
        await insertImportRows(tx, stored.id, rows);
        await recordProgress(tx, stored.id, checkedCount);
      });
    }
    while (
      earlierLines.upToLineNo > 0 &&
      (await write((tx) => deleteSomeDifferences(tx, stored.id, earlierLines)))
    );
    await replacement.ask(run.store, asked, roofQuestions);
    await write(async (tx) => {
      const lines = await replacement.save(tx, differences, roofQuestions);
      for (const step of inSteps(lines, DIFFERENCES_AT_ONCE)) await roofQuestions.save(tx, step);
      if (lines.length > 0 || roofQuestions.awaitsStart) context.show({ settlesEarlier: true });
    });
    if (roofQuestions.warnings.length > 0) context.show({ warnings: roofQuestions.warnings });
  } finally {
    // If the kind refuses the whole file, an answer may be the cause, and must still be shown.
    const all = [...(layout.questions ?? []), ...asked.questions];
    // A question about the whole table is also raised by each row that waits for it.
    const questions = [...new Map(all.map((one) => [one.code, one])).values()];
    if (asked.questions.length + Object.keys(found).length > 0) await recordLayout({ ...found, questions });
  }
  assert(checkedCount === table.rowCount, `the kind ${kind.name} judges every row once`);
  await recordOutlook();
}

async function checkUndo(run: LongWork, stored: StoredImport, write: Write): Promise<void> {
  const count = await countKeptChanges(run.store, stored.undoesImportId!);
  await write((tx) => recordLayoutIfChecking(tx, stored, null, count));
  const outlook = new OutlookSums();
  for await (const rows of previewUndo(run, stored)) {
    for (const row of rows) outlook.add(row, row.consequences);
    await write(async (tx) => {
      await insertImportRows(tx, stored.id, rows);
      await recordProgress(tx, stored.id, rows.at(-1)!.rowNo);
    });
  }
  const stopped = await listStoppedByUndo(run.store, stored.undoesImportId!);
  const warnings = stopped.length === 0 ? [] : [warningOfUndo(stopped)];
  await write((tx) => recordOutlookIfChecking(tx, stored, { ...outlook.result(null), warnings }));
}
