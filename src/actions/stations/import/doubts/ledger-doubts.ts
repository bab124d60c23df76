/** The doubts of a ledger's rows: what it says beside the columns that are read, and rows that are no roof (IMP-25). */

import { type Doubt, isReview, option } from '../../../../domain/imports/doubt.ts';
import { classOfColumn } from '../../../../domain/imports/harmless-words.ts';
import type { Question } from '../../../../domain/imports/question.ts';
import { findEnd, findTerm, isOdd, saysHint } from '../../../../domain/imports/remarks.ts';
import { maskLongNumbers } from '../../../../domain/masked.ts';
import type { FileTable, TableRow } from '../../../../files/table.ts';
import { quoted, shortened } from '../../../../files/table-refusals.ts';
import { findStoredNumbers } from '../../../../store/stations/similar-numbers.ts';
import type { DoubtFinder } from '../../../imports/import-kind.ts';
import type { LeaseLayout } from '../../../rent-plans/import/lease-table.ts';

/** `word` has at most four characters, so that it may be shown although its column is private (SEC-2). */
interface Mention {
  readonly heading: string;
  readonly word: string;
  readonly isCertain?: boolean;
}

const NAMED_MAX = 5;

/**
 * One question for all rows with a mention. It names the first columns, words and rows. If only some rows are certain,
 * the others get a question of their own (`mildCode`), so that a clerk can take new cards and leave out closed ones.
 */
async function askingAboutMentions(
  table: FileTable,
  find: (heading: string, cell: string, row: TableRow) => Omit<Mention, 'heading'> | null,
  { text, ...rest }: Question,
  { readsTitles = false, mildCode = rest.code } = {},
): Promise<(rows: readonly TableRow[]) => Promise<Doubt[][]>> {
  const unread = [...table.layout.columns.entries()].filter(([, one]) => !one.name && one.samples.length > 0);
  /** For one pass through the rows. A title holds until the next one. */
  const reading = () => {
    let above = { sheet: null as string | null, titles: table.titles.slice(1) };
    return (row: TableRow): Mention[] => {
      if (row.titles || row.sheet !== above.sheet)
        above = { sheet: row.sheet, titles: [...(row.titles ?? [])] };
      const titles = readsTitles ? [row.sheet ?? table.titles[0]!, ...above.titles] : [];
      return [
        ...titles.flatMap((title) => {
          const found = find('', title, row);
          return found === null ? [] : { word: found.word, heading: found.word };
        }),
        ...unread.flatMap(([at, { heading }]) => {
          const found = row.written[at] == null ? null : find(heading, row.written[at], row);
          return found === null ? [] : { ...found, heading: shortened(heading) };
        }),
      ];
    };
  };
  let mentionsOf = reading();
  const textOf = ({ heading, word }: Mention) => (heading.includes(word) ? heading : `${heading}: ${word}`);
  const newGroup = () => ({
    headings: new Set<string>(),
    texts: new Set<string>(),
    rowNos: new Set<number>(),
  });
  const [certain, mild] = [newGroup(), newGroup()];
  for await (const rows of table.rows())
    for (const row of rows) {
      const own = mentionsOf(row);
      const deciding = own.filter((one) => one.isCertain);
      const { headings, texts, rowNos } = deciding.length > 0 ? certain : mild;
      for (const mention of deciding.length > 0 ? deciding : own) {
        headings.add(mention.heading);
        if (texts.size < NAMED_MAX) texts.add(textOf(mention));
        if (rowNos.size <= NAMED_MAX) rowNos.add(row.rowNo);
      }
    }
  if (certain.rowNos.size + mild.rowNos.size === 0) return async () => [];
  mentionsOf = reading();
  const ask = (code: string, { headings, texts, rowNos }: typeof mild): Question => {
    const [said, where] = [quoted([...texts]), [...rowNos].map((no, at) => (at < NAMED_MAX ? no : '…'))];
    const en = `The file says ${said.en} (row ${where.join(', ')}). ${text.en}`;
    return {
      ...rest,
      code,
      headings: unread.map(([, one]) => one.heading).filter((one) => headings.has(shortened(one))),
      text: { en, zh: `文件中写有${said.zh}（第 ${where.join('、')} 行）。${text.zh}` },
    };
  };
  const ofCertain = { question: ask(rest.code, certain) };
  const ofMild = {
    question: ask(certain.rowNos.size > 0 ? mildCode : rest.code, mild),
    formerQuestion: ofCertain.question,
    isMild: true,
  };
  return async (rows) =>
    rows.map(mentionsOf).map((own) => {
      const { en, zh } = quoted(own.slice(0, NAMED_MAX).map(textOf));
      const finding = { en: `The row says ${en}.`, zh: `此行写有${zh}。` };
      return own.length === 0
        ? []
        : [{ ...(own.some((one) => one.isCertain) ? ofCertain : ofMild), finding }];
    });
}

const MARKED_ENDED: Question = {
  code: 'MARKED_ENDED',
  text: { en: 'Are these rows still valid?', zh: '这些行是否仍然有效？' },
  options: [
    option('skip', 'No: leave these rows out', '已失效，不导入这些行'),
    option('take', 'Yes: import them as they are read', '仍然有效，照常导入'),
  ],
};

/** A lease or an account that the file marks as ended, without a last day. A review asks `unexplainedCells` instead. */
export const markedEnded: DoubtFinder = async (_store, _partnerOrgId, table, answers) => {
  const hasLeases = (table.layout as LeaseLayout).leaseColumns !== undefined;
  const hasAccounts = table.layout.columns.some(({ name }) => name === 'accountNo');
  if (isReview(answers) || (!hasLeases && !hasAccounts)) return async () => [];
  const headings = table.layout.columns.map(({ heading }) => heading);
  return askingAboutMentions(
    table,
    (heading, cell, { cells }) => {
      // In an export of failed transfers, the bank's reason is about the former card (PYE-22).
      if (cells.failureKey != null && classOfColumn(heading) === 'ignored') return null;
      const ofLease =
        hasLeases && !/[0-9]/.test(cells.endedOn ?? '') ? findEnd('lease', heading, cell, headings) : null;
      // A row with its own last day may be right as it is, and so may a roof whose card is closed.
      if (ofLease !== null) return { ...ofLease, isCertain: ofLease.isCertain && cells.lastDay == null };
      const ofAccount = hasAccounts ? findEnd('account', heading, cell, headings) : null;
      return ofAccount && { ...ofAccount, isCertain: ofAccount.isCertain && !('activeFromMonth' in cells) };
    },
    MARKED_ENDED,
    { readsTitles: true, mildCode: 'END_MENTIONED' },
  );
};

const UNREAD_TERMS: Question = {
  code: 'UNREAD_TERMS',
  text: {
    en:
      'This content is not imported. If a column contains a price or a lease date, ' +
      'assign that column. Otherwise, does the content change the rent?',
    zh: '这些内容不会被读取。如果某一列是单价或起止日期，请指定该列的含义。否则请问：它们影响租金吗？',
  },
  options: [
    option('take', 'No: import the rows as they are read', '不影响，照常导入'),
    option('skip', 'Yes: leave these rows out, to be corrected', '有影响，先不导入这些行，更正后再传'),
  ],
};

export const unreadTerms: DoubtFinder = async (_store, _partnerOrgId, table, answers) =>
  isReview(answers) || (table.layout as LeaseLayout).leaseColumns === undefined
    ? async () => []
    : askingAboutMentions(table, findTerm, UNREAD_TERMS);

/** More numbers of another kind are a habit of the company, and no stray rows. */
const ODD_NUMBERS_MAX = 20;

export const oddNumbers: DoubtFinder = async (store, _partnerOrgId, table, answers) => {
  const odd = new Set<string>();
  let usualCount = 0;
  for await (const rows of table.rows())
    for (const stationNo of rows.flatMap(({ cells }) => cells.platformStationNo ?? []))
      if (!isOdd(stationNo)) usualCount++;
      else if (odd.size <= ODD_NUMBERS_MAX) odd.add(stationNo);
  const areFew = odd.size <= Math.min(ODD_NUMBERS_MAX, usualCount);
  const asked = new Set([...odd].filter((one) => areFew || saysHint(one)));
  if (asked.size === 0) return async () => [];
  for (const stored of await findStoredNumbers(store, null, [...asked])) asked.delete(stored);
  const { hints = [], unusual = [] } = Object.groupBy(asked, (one) => (saysHint(one) ? 'hints' : 'unusual'));
  const finding = { en: 'The row may be a hint or a heading.', zh: '此行可能是说明或标题。' };
  const question = {
    ...askAboutNumbers('ODD_NUMBER', hints),
    ...(unusual.length === 0 && { likely: 'skip' }),
  };
  const ofUnusual: Doubt = {
    question: askAboutNumbers(hints.length > 0 ? 'UNUSUAL_NUMBER' : 'ODD_NUMBER', unusual),
    formerQuestion: question,
    finding,
    isMild: !isReview(answers),
  };
  return async (rows) =>
    rows.map(({ cells: { platformStationNo: stationNo } }) =>
      asked.has(stationNo!) ? [saysHint(stationNo!) ? { question, finding } : ofUnusual] : [],
    );
};

function askAboutNumbers(code: string, stationNos: readonly string[]): Question {
  const shown = quoted(stationNos.slice(0, NAMED_MAX).map(maskLongNumbers));
  return {
    code,
    text: {
      en: `${shown.en} does not look like the other station numbers. Is it a station?`,
      zh: `${shown.zh}与其他站号不像。它是电站吗？`,
    },
    options: [
      option('skip', 'No, a hint or a heading: leave it out', '不是，是说明或标题，不导入'),
      option('take', 'Yes: import it', '是电站，照常导入'),
    ],
  };
}
