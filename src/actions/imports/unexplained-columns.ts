/**
 * Asks one question about the unread columns of bills, payments and bank statements that are not known to be harmless
 * (IMP-70). A ledger has its own items for the same question (IMP-37).
 */

import { type Doubt, option } from '../../domain/imports/doubt.ts';
import { findExportedHeadings } from '../../domain/imports/exported-headings.ts';
import { UNEXPLAINED_CODE } from '../../domain/imports/presets.ts';
import type { Answers, Question, QuestionItem, QuestionOption } from '../../domain/imports/question.ts';
import { itemOf, valuesOf } from '../../domain/imports/question-items.ts';
import { isUnnamed, showMarks, TITLE } from '../../domain/imports/text-marks.ts';
import type { RowClaim, UnreadCell } from '../../domain/imports/unread-cells.ts';
import {
  areFreeTexts,
  areNames,
  isName,
  isUndecided,
  keyOfTitle,
  readingUnread,
} from '../../domain/imports/unread-cells.ts';
import { maskLongNumbers } from '../../domain/masked.ts';
import { speaksOfOpenOutcome } from '../../domain/payments/results/final-reasons.ts';
import { findNumber } from '../../domain/pushes/ignored-fields.ts';
import type { Language, Text } from '../../domain/text.ts';
import type { TableRow } from '../../files/table.ts';
import { quotedFirst, shortened } from '../../files/table-refusals.ts';
import type { TableInContext } from './import-kind.ts';
import { layoutKeyOf } from './recognise-kind.ts';
import type { DoubtFinder } from './screened-kind.ts';

/** The texts and options of the question, which each kind of import chooses. */
export interface UnreadColumns {
  /** The sentences after the names of the columns. */
  readonly ask: Text;
  readonly options: readonly QuestionOption[];
  /** The code of a row without an answer, if it is not that of the question. */
  readonly refusalCode?: string;
  /** A bank's code means something only in that bank's files, so an answer holds only for the same headings. */
  readonly isOfBank?: true;
  /** The columns that are stored but take any text, such as a remark. They are asked about like unread ones. */
  readonly freeTexts?: readonly string[];
  /** Returns a function that gives the titles and footnotes about each row in a group that are not known to be harmless. */
  titlesIn?(...file: Parameters<DoubtFinder>): Promise<(rows: readonly TableRow[]) => Promise<string[][]>>;
  /** Returns a function that gives the claim of each row in a group, or null if the row changes nothing. */
  claimsIn(
    ...file: Parameters<DoubtFinder>
  ): Promise<(rows: readonly TableRow[]) => Promise<(RowClaim | null)[]>>;
  /** Returns a test for the cells of a column that another question asks about. */
  askedElsewhere?(table: TableInContext, at: number): (cell: string, claim: RowClaim) => boolean;
}

export const TAKE = option('take', 'It does not matter: import the rows', '不影响：照常导入');
export const SKIP = option('skip', 'It matters: leave these rows out', '有影响：不导入这些行');

export const allClaim =
  (claim: RowClaim): UnreadColumns['claimsIn'] =>
  async () =>
  async (rows) =>
    rows.map(() => claim);

interface Mention extends UnreadCell {
  /** Of the row in the table. */
  readonly position: number;
  readonly heading: string;
  readonly cell: string;
  readonly claim: RowClaim;
  /** The bank's word for the row's result. */
  readonly result: string | null;
}

export function unexplainedColumns(kind: UnreadColumns): DoubtFinder {
  return async (store, partnerOrgId, table, answers = {}) => {
    const file: Parameters<DoubtFinder> = [store, partnerOrgId, table, answers];
    const mentions = [...(await findMentions(kind, file)), ...(await findTitles(kind, file))];
    const columns = [...Map.groupBy(mentions, ({ heading }) => heading).values()].filter(
      (column) => !isUnnamedListOfNames(column),
    );
    if (columns.length === 0) return async () => [];
    const headings = columns.map(([first]) => first!.heading);
    const question = questionOf(kind, headings);
    const scope = kind.isOfBank ? layoutKeyOf(table.layout.columns.map(({ heading }) => heading)) : '';
    const doubts = new Map<number, Doubt[]>();
    for (const column of columns)
      for (const [item, own] of itemsOf(column, scope, answers)) {
        const doubt = {
          question,
          item,
          finding: findingOf(item),
          refusalCode: kind.refusalCode ?? question.code,
        };
        for (const { position } of own) doubts.set(position, [...(doubts.get(position) ?? []), doubt]);
      }
    let position = 0;
    return async (rows) => rows.map(() => doubts.get(position++) ?? []);
  };
}

async function findMentions(kind: UnreadColumns, file: Parameters<DoubtFinder>): Promise<Mention[]> {
  const [, , table] = file;
  const exported = findExportedHeadings(table.layout.columns.map(({ heading }) => heading));
  const unread = table.layout.columns.flatMap(({ name, heading, samples }, at) =>
    (name === null || kind.freeTexts?.includes(name)) && samples.length > 0 && !exported.includes(heading)
      ? { at, heading, read: readingUnread(heading), isAsked: kind.askedElsewhere?.(table, at) }
      : [],
  );
  if (unread.length === 0) return [];
  const claimsOf = await kind.claimsIn(...file);
  const mentions: Mention[] = [];
  let position = -1;
  for await (const rows of table.rows())
    for (const [index, claim] of (await claimsOf(rows)).entries()) {
      const { cells, written, faults } = rows[index]!;
      position++;
      // Shifted cells say nothing, and may have an account number in any column (SEC-2).
      if (claim === null || faults.some(({ column }) => column === null)) continue;
      for (const { at, heading, read, isAsked } of unread) {
        const cell = written[at];
        const found = cell == null ? null : read(cell, { claim, cells });
        if (found !== null && !isAsked?.(cell!, claim))
          mentions.push({
            ...found,
            position,
            heading,
            cell: cell!,
            claim,
            result: cells.paymentResult ?? null,
          });
      }
    }
  return mentions;
}

async function findTitles(kind: UnreadColumns, file: Parameters<DoubtFinder>): Promise<Mention[]> {
  const titlesOf = await kind.titlesIn?.(...file);
  if (titlesOf === undefined) return [];
  const keys = new Map<string, string>();
  const mentions: Mention[] = [];
  let position = -1;
  for await (const rows of file[2].rows())
    for (const titles of await titlesOf(rows)) {
      position++;
      for (const cell of titles) {
        const key = keys.getOrInsertComputed(cell, keyOfTitle);
        mentions.push({ is: 'state', key, position, heading: TITLE, cell, claim: 'DUE', result: null });
      }
    }
  return mentions;
}

/** Some banks write their results without headings, and no answer about such a column can be remembered. */
const isUnnamedListOfNames = (column: readonly Mention[]) =>
  isUnnamed(column[0]!.heading) &&
  column.every(({ is }) => is === 'word') &&
  areNames(column.map(({ key }) => key));

/** One item for the figures of a column, one for its free texts, and one for each other value (IMP-72). */
function itemsOf(column: readonly Mention[], scope: string, answers: Answers): [QuestionItem, Mention[]][] {
  const { heading } = column[0]!;
  const codeOf = (key: string) => itemOf(heading, `${scope} ${key}`).code;
  const words = column.flatMap(({ is, key }) => (is === 'word' ? key : []));
  const [hasNames, isFree] = [areNames(words), areFreeTexts(heading, words)];
  const claims = [...new Set(column.map(({ claim }) => claim))];
  const answered = (what: string) => claims.filter((claim) => answers[codeOf(`(${what} ${claim})`)]);
  const [ofNames, ofWords] = [answered('name'), answered('word')];
  /** The key of the item for the whole column; null if the value has its own item. */
  function wholeOf({ is, key, claim }: Mention): string | null {
    if (is !== 'word') return is === 'figure' ? `(figure ${claim})` : null;
    // The counterparties of a statement are new in every month, however few they are.
    if (claim === 'MOVED' || ofWords.includes(claim)) return `(word ${claim})`;
    if ((hasNames || ofNames.includes(claim)) && isName(key)) return `(name ${claim})`;
    return isFree && !hasNames ? `(word ${claim})` : null;
  }
  const isOfWhole = (one: Mention) => wholeOf(one) !== null;
  // An answer about a code beside a failure says nothing about the same code beside a payment.
  const groups = Map.groupBy(column, (one) => wholeOf(one) ?? `${one.claim} ${one.key}`);
  return [...groups].map(([key, own]) => {
    const first = own[0]!;
    const { cell, result } = first;
    const cells = own.map((one) => one.cell);
    const item = isOfWhole(first)
      ? { ...itemOf(heading), ...valuesOf(cells, maskLongNumbers), code: codeOf(key) }
      : { ...itemOf(heading, result === null ? cell : `${cell} (${result})`), code: codeOf(key) };
    const isOnce = isOfWhole(first) ? isUnnamed(heading) : isAboutOneFile(first);
    return [isOnce ? { ...item, code: item.code.replace('ITEM', 'TEXT'), rememberedAs: null } : item, own];
  });
}

/** Nobody can know in advance that an unknown outcome is a failure, or that a later bill has deducted the same amount. */
function isAboutOneFile({ claim, cell, heading }: Mention): boolean {
  if (claim === 'FAILED') return isUndecided(cell) || speaksOfOpenOutcome(cell);
  return claim === 'DUE' && heading !== TITLE && /\p{sc=Han}/u.test(cell) && findNumber(cell) !== null;
}

function questionOf({ ask, options }: UnreadColumns, headings: readonly string[]): Question {
  const namesIn = (language: Language) =>
    quotedFirst(headings, (one) => showMarks(maskLongNumbers(one), language))[language];
  const [en, zh] = [namesIn('en'), namesIn('zh')];
  return {
    code: UNEXPLAINED_CODE,
    text: {
      en: `Rooftally has not understood ${en}. ${ask.en} The answers are remembered.`,
      zh: `系统未能理解${zh}的内容。${ask.zh}以后导入时会沿用这些回答。`,
    },
    options,
    headings: headings.filter((heading) => heading !== TITLE),
  };
}

/** A value may be private, so only its heading is quoted (SEC-2). */
function findingOf({ heading }: QuestionItem): Text {
  return {
    en: `The row has a value under “${shortened(showMarks(heading, 'en'))}” that is not understood.`,
    zh: `此行“${shortened(showMarks(heading, 'zh'))}”的内容未被理解。`,
  };
}
