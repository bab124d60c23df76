/** Remembers the answers of an import when it is started, so that the same ledger asks nothing again (IMP-31, IMP-34). */

import type { ImportChoices } from '../../../domain/imports/import.ts';
import type { Answers } from '../../../domain/imports/question.ts';
import { answersAboutItems, findItemAnswer, itemCodeOf } from '../../../domain/imports/question-items.ts';
import { sha256Hex } from '../../../domain/sha256.ts';
import type { Db } from '../../../store/db.ts';
import { forgetOutdated, listGivenAnswers, rememberOutdated } from '../../../store/imports/differences.ts';
import {
  forgetAssignments,
  ownerOfBankLayout,
  rememberAssignments,
} from '../../../store/imports/import-files.ts';
import {
  lockImport,
  recordChoices,
  type StoredImport,
  type StoredLayout,
} from '../../../store/imports/imports.ts';
import { reopenAnswered } from '../../../store/imports/open-questions.ts';
import { forgetTexts } from '../../../store/imports/text-answers.ts';
import { reopenReplaced } from '../../../store/imports/waiting-differences.ts';

const HEADING_PREFIX = 'HEADING_';

/** In the transaction that starts the import. */
export async function rememberAnswers(db: Db, stored: StoredImport): Promise<void> {
  await rememberOutdated(db, stored.id);
  await rememberAssignments(db, ownerOfAnswers(stored), await listNewAnswers(db, stored));
}

/** In the transaction that starts the undo of this import. The questions that it has settled return (IMP-65, IMP-66). */
export async function forgetAnswers(db: Db, undone: StoredImport): Promise<void> {
  await forgetOutdated(db, undone.id);
  await forgetTexts(db, undone.id);
  await forgetAssignments(db, ownerOfAnswers(undone), Object.keys(await listNewAnswers(db, undone)));
  await reopenReplaced(db, undone.id);
  await reopenAnswered(db, undone.id);
}

/** The items of a result file are remembered only for its bank, if that is known (IMP-73). */
function ownerOfAnswers(stored: StoredImport) {
  const bankLayout = stored.choices?.bankLayout;
  return bankLayout === undefined ? stored : ownerOfBankLayout(bankLayout);
}

async function listNewAnswers(db: Db, stored: StoredImport): Promise<ImportChoices['assignments']> {
  const codes = (stored.layout?.questions ?? []).flatMap((one) =>
    one.isRemembered && one.differences ? one.code : [],
  );
  const given = codes.length === 0 ? [] : await listGivenAnswers(db, stored.id, codes);
  const ofRows = Object.fromEntries(
    given.map(({ valueDigest, answer }) => [itemCodeOf(valueDigest!), answer]),
  );
  return { ...answersToRemember(stored), ...ofRows };
}

/** The answers about items and about the whole table that are not remembered yet. */
export function answersToRemember({ layout, choices }: StoredImport): Answers {
  const { answers = {} } = choices?.statements ?? {};
  const all = { ...answersAboutItems(answers) };
  for (const question of layout?.questions ?? []) {
    const { code, items, differences, isRemembered } = question;
    for (const item of items ?? []) {
      const answer = findItemAnswer(question, item, answers);
      if (item.rememberedAs === undefined) all[item.code] = answer ?? '';
      else if (item.rememberedAs !== null && answer !== null) all[item.rememberedAs] = answer;
    }
    if (question.isAboutHeading) all[HEADING_PREFIX + code] = answers[code] ?? '';
    if (isRemembered && !items && !differences) all[prefixOf(layout!) + code] = answers[code] ?? '';
  }
  return Object.fromEntries(
    Object.entries(all).filter(([key, answer]) => answer !== (choices?.remembered[key] ?? '')),
  );
}

/** Adds the answers of earlier files with the same headings, once the check has stored these. @returns the import with them */
export async function recallTableAnswers(db: Db, importId: string): Promise<StoredImport> {
  const stored = (await lockImport(db, importId))!;
  const { remembered, statements } = stored.choices!;
  const recalled = answersUnder(prefixOf(stored.layout!), remembered);
  if (Object.keys(recalled).length === 0) return stored;
  const answers = { ...recalled, ...statements.answers };
  const choices = { ...stored.choices!, statements: { ...statements, answers } };
  await recordChoices(db, importId, choices);
  return { ...stored, choices };
}

/** The remembered answers that apply before the file is read. */
export function recallAnswers(remembered: ImportChoices['remembered']): Answers {
  return { ...answersAboutItems(remembered), ...answersUnder(HEADING_PREFIX, remembered) };
}

function answersUnder(prefix: string, remembered: ImportChoices['remembered']): Answers {
  return Object.fromEntries(
    Object.entries(remembered).flatMap(([key, answer]) =>
      key.startsWith(prefix) && answer ? [[key.slice(prefix.length), answer]] : [],
    ),
  );
}

function prefixOf({ columns }: StoredLayout): string {
  return `TABLE_${sha256Hex(JSON.stringify(columns.map(({ heading }) => heading))).slice(0, 20)}_`;
}
