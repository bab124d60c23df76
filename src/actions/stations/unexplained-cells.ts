/** Asks one question about all unread columns, remarks and titles that are not known to be harmless (IMP-37). */
import { type Doubt, isReview, option } from '../../domain/imports/doubt.ts';
import { classOfColumn, isHarmlessRemark, isHarmlessTitle } from '../../domain/imports/harmless-words.ts';
import { isUnread, UNEXPLAINED_CODE } from '../../domain/imports/presets.ts';
import type { Answers, Question, QuestionItem } from '../../domain/imports/question.ts';
import { findItemAnswer, itemOf } from '../../domain/imports/question-items.ts';
import { findEnd, findTerm, hasStopBesideValue, speaksOfNewOwner } from '../../domain/imports/remarks.ts';
import { maskCardNumbers, maskPersonalNumbers } from '../../domain/masked.ts';
import { maskDetail } from '../../domain/register/fields.ts';
import { detailsOf } from '../../domain/register/versions.ts';
import type { FileTable, TableRow } from '../../files/table.ts';
import { quoted, shortened } from '../../files/table-refusals.ts';
import { readCurrentMonth } from '../../store/clock.ts';
import { listRegisters } from '../../store/register/registers.ts';
import type { Store } from '../../store/store.ts';
import type { DoubtFinder } from '../imports/import-kind.ts';
import { type LeaseLayout, leaseColumnsOf } from '../rent-plans/import/lease-table.ts';
import { findStoredPlans } from '../rent-plans/import/stored-plans.ts';
import { findStations } from './find-named.ts';
import { findBookedRoofs } from './review/compared-row.ts';

/** An unknown column with at most this many different words may be a status, so each word is asked about. */
const STATUS_WORDS_MAX = 8;
const NAMED_MAX = 8;
const NOT_ENDED = /^(否|未(解约|终止|退租|拆除))$/;
/** Notes and end dates are asked about as remarks, and words in an account number refuse their row. */
const NOT_SEARCHED: readonly string[] = ['note', 'endedOn', 'accountNo'];
/** Stands in for the heading of a text outside the table. */
const TITLE = '标题或附注 / Title or note';

const OPTIONS = [
  option('take', 'No, or the row already has the change: import', '不影响，或本行已相应修改：照常导入'),
  option('skip', 'Yes: leave these rows out', '有影响，不导入这些行'),
];
const WITHOUT_CARD = option(
  'without-card',
  'Only the card: import the rows without it',
  '只影响银行卡：导入这些行，但不录入卡',
);

const roofOf = ({ cells, sheet, rowNo }: TableRow) =>
  cells.platformStationNo ?? cells.platformStationId ?? cells.partnerStationNo ?? `${sheet}/${rowNo}`;
const placeOf = ({ sheet, rowNo }: TableRow) => `${sheet}/${rowNo}`;
const endWordOf = (heading: string, cell: string) =>
  (findEnd('lease', heading, cell) ?? findEnd('account', heading, cell))?.word;

export const unexplainedCells: DoubtFinder = async (store, _partnerOrgId, table, answers = {}) => {
  const { columns, leaseColumns } = table.layout as LeaseLayout;
  if (leaseColumns === undefined && !isReview(answers)) return async () => [];
  const itemsOfRows = await findItems(store, table, answers);
  if (itemsOfRows.size === 0) return async () => [];
  const items = [...new Set([...itemsOfRows.values()].flat())];
  const hasCards = leaseColumns !== undefined && columns.some(({ name }) => name === 'accountNo');
  const question = questionOf(items, answers, hasCards);
  const doubts = new Map(items.map((item) => [item, doubtOf(question, item)]));
  const itemsOf = (row: TableRow) => itemsOfRows.get(placeOf(row)) ?? [];
  const isLeftOut = (row: TableRow) =>
    isReview(answers) && itemsOf(row).some((item) => findItemAnswer(question, item, answers) === 'skip');
  const billed = await findBilledRoofs(store, table, isLeftOut);
  const stillBilled = askAboutBilled([...billed]);
  return async (rows) =>
    rows.map((row) => [
      ...itemsOf(row).map((item) => doubts.get(item)!),
      ...(billed.has(roofOf(row)) ? [doubtOfBilled(stillBilled, row)] : []),
    ]);
};

/** @returns by the place of the row; equal items are the same object */
async function findItems(store: Store, table: FileTable, answers: Answers) {
  const { columns, leaseColumns, questions = [] } = table.layout as LeaseLayout;
  const known = new Map<string, QuestionItem>();
  const shared = (heading: string, value: string | null) => {
    const key = JSON.stringify([heading, value]);
    if (!known.has(key)) known.set(key, itemOf(heading, value));
    return known.get(key)!;
  };
  // A person who imports only the stations of a ledger knows that its leases are not read.
  const skipsLeases = leaseColumns === undefined && questions.some(({ code }) => code === 'RENT_PLANS');
  // Without a price, a count of panels makes no rent.
  const counts = leaseColumns ? [] : leaseColumnsOf(table.layout, {}).map(({ at }) => at);
  const unread = columns
    .flatMap((column, at) =>
      isUnread(column) || column.name === 'endedOn'
        ? { ...column, at, is: classOfColumn(column.heading) }
        : [],
    )
    .filter(({ at, is }) => (skipsLeases ? is === 'remarks' : is !== 'ignored' && !counts.includes(at)));
  const read = [...columns.entries()].filter(
    ([, { name }]) => isReview(answers) && name !== null && !NOT_SEARCHED.includes(name),
  );
  const [endHeading, ownerHeading] = ['endedOn', 'householdName'].map(
    (wanted) => columns.find(({ name }) => name === wanted)?.heading,
  );
  const withFewWords = await findColumnsOfWords(
    table,
    unread.flatMap(({ at, is, heading }) => (is === 'unknown' && !answers[itemOf(heading).code] ? at : [])),
  );
  const itemsOfCells = (
    { cells, written }: TableRow,
    storedNote: string | null | undefined,
    hasNewOwner: boolean,
  ) =>
    unread.flatMap(({ at, heading, name, is }) => {
      const cell = written[at];
      if (cell == null || (name === 'note' && cell === maskDetail('note', cell))) return [];
      const hasLastDay = /[0-9]/.test(cells.endedOn ?? '');
      // Under "Ended on", a word such as 是 ends nothing.
      if (name === 'endedOn')
        return hasLastDay || cells.endedOn == null || NOT_ENDED.test(cell) || isHarmlessRemark('', cell)
          ? []
          : shared(heading, cell);
      const hasEnd = endWordOf('', cell) !== undefined;
      if (is === 'harmless' && !hasEnd) return [];
      const namesOtherHolder = cells.holder != null && cells.holder !== cells.householdName;
      if (isHarmlessRemark(heading, cell, namesOtherHolder)) return [];
      if (hasLastDay && findEnd('lease', heading, cell)?.isCertain) return [];
      // Other requests have their released questions about these.
      if (!isReview(answers) && (endWordOf(heading, cell) || findTerm(heading, cell))) return [];
      const isOwnItem = is === 'remarks' || hasEnd || (withFewWords.has(at) && isWord(cell));
      const item = shared(heading, isOwnItem ? cell : null);
      const isStored = name === 'note' && cell === storedNote;
      // 已回购 beside a last day, or 已过户 beside a new name, has another answer than the remark alone.
      const shownIn = hasNewOwner && speaksOfNewOwner(cell) ? ownerHeading : hasLastDay && endHeading;
      if (shownIn && isOwnItem && answers[item.code] !== 'take')
        return isStored ? [] : shared(heading, `${cell} + ${shownIn}`);
      return isStored && (answers[item.code] || 'take') === 'take' ? [] : item;
    });
  const itemsOfReadCells = ({ written }: TableRow) =>
    read.flatMap(([at, { heading }]) =>
      written[at] != null && hasStopBesideValue(written[at])
        ? shared(heading, maskPersonalNumbers(written[at]))
        : [],
    );
  const titlesOf = isReview(answers) ? await readingTitles(table) : () => [];
  const found = new Map<string, QuestionItem[]>();
  for await (const rows of table.rows()) {
    const notes = await findStoredNotes(store, rows);
    const withNewOwner = await findNewOwners(store, isReview(answers) ? rows : []);
    for (const row of rows) {
      const own = [
        ...titlesOf(row).map((title) => shared(TITLE, title)),
        ...itemsOfCells(row, notes.get(row), withNewOwner.has(row)),
        ...itemsOfReadCells(row),
      ];
      if (own.length > 0) found.set(placeOf(row), [...new Set(own)]);
    }
  }
  return found;
}

const isWord = (cell: string) => !/^[-+¥￥0-9.,/:%元年月日 ]{2,}$/.test(cell);

async function findColumnsOfWords(table: FileTable, positions: readonly number[]): Promise<Set<number>> {
  const words = new Map(positions.map((at) => [at, new Set<string>()]));
  if (words.size > 0)
    for await (const rows of table.rows())
      for (const [at, own] of words) {
        for (const { written } of rows) if (written[at] != null && isWord(written[at])) own.add(written[at]);
        if (own.size > STATUS_WORDS_MAX) words.delete(at);
      }
  return new Set(words.keys());
}

/** For one pass through the rows. A title holds until the next one, and a note outside the table for all rows. */
async function readingTitles(table: FileTable): Promise<(row: TableRow) => string[]> {
  const unknown = (texts: readonly string[]) => texts.filter((text) => !isHarmlessTitle(text));
  const between = new Set<string>();
  for await (const rows of table.rows())
    for (const title of rows.flatMap(({ titles = [] }) => titles)) between.add(title);
  const [firstSheet = '', ...above] = table.titles;
  const below = table.margins
    .filter((cells) => ![...above, ...between].some((title) => title.includes(cells[0] ?? '')))
    .map((cells) => cells.join(' '));
  const ofAll = unknown([...above, ...below]);
  let current: { sheet: string | null; titles: string[] } | undefined;
  return ({ sheet, titles, written }) => {
    if (titles || current?.sheet !== sheet)
      current = { sheet, titles: [...ofAll, ...unknown([sheet ?? firstSheet, ...(titles ?? [])])] };
    // A download of refused rows has lost its titles, but has the reason (IMP-5).
    return [...current.titles, ...written.flatMap((cell) => (cell?.includes(TITLE) ? cell : []))];
  };
}

async function findStoredNotes(
  store: Store,
  all: readonly TableRow[],
): Promise<Map<TableRow, string | null>> {
  const rows = all.filter(({ cells }) => cells.note != null);
  if (rows.length === 0) return new Map();
  const stations = await findStations(
    store,
    rows.map(({ cells }) => cells),
  );
  const registers = await listRegisters(
    store,
    stations.flatMap(({ found }) => found?.id ?? []),
  );
  return new Map(
    rows.map((row, at) => {
      const register = registers.get(stations[at]!.found?.id ?? '');
      return [row, register === undefined ? null : detailsOf(register).note];
    }),
  );
}

/** The rows that speak of a change of owner, and whose name or stored history shows one. */
async function findNewOwners(store: Store, all: readonly TableRow[]): Promise<Set<TableRow>> {
  const rows = all.filter(({ written }) => written.some((cell) => cell !== null && speaksOfNewOwner(cell)));
  const roofs = await findBookedRoofs(
    store,
    rows.map(({ cells }) => cells),
  );
  return new Set(
    rows.filter(({ cells: { householdName } }, at) => {
      const roof = roofs[at];
      if (!roof || !householdName) return false;
      return roof.owners.length + roof.deadOwners.length > 1 || householdName !== roof.owners[0]!.value;
    }),
  );
}

/** The roofs whose rows are all left out, although their stored lease goes on. A remembered answer must not hide them. */
async function findBilledRoofs(store: Store, table: FileTable, isLeftOut: (row: TableRow) => boolean) {
  const [billed, imported] = [new Set<string>(), new Set<string>()];
  const currentMonth = await readCurrentMonth(store);
  for await (const rows of table.rows()) {
    // A list of cards says nothing about the rent.
    const leftOut = rows.filter(
      (row) => isLeftOut(row) && ('firstDay' in row.cells || 'activeFromMonth' in row.cells),
    );
    for (const row of rows) if (!isLeftOut(row)) imported.add(roofOf(row));
    for (const [row, { rows: stored }] of await findStoredPlans(store, leftOut))
      if (stored.at(-1)!.lastDay.slice(0, 7) > currentMonth) billed.add(roofOf(row));
  }
  return new Set([...billed].filter((roof) => !imported.has(roof)));
}

/** A value may be private, so only a known word of it is quoted (SEC-2). */
function nameOf({ heading, value }: QuestionItem): string {
  const word = endWordOf('', value?.split(' + ')[0] ?? '');
  return word === undefined ? shortened(heading) : `${shortened(heading)}: ${word}`;
}

function questionOf(items: readonly QuestionItem[], answers: Answers, hasCards: boolean): Question {
  const open = items.filter(({ code }) => !answers[code]);
  const names = [...new Set((open.length > 0 ? open : items).map(nameOf))];
  const { en, zh } = quoted(names.slice(0, NAMED_MAX));
  const hasMore = names.length > NAMED_MAX;
  return {
    code: UNEXPLAINED_CODE,
    text: {
      en: `Rooftally does not understand ${en}${hasMore ? ' and more' : ''}. If a column has a price, a date of the lease or a cardholder, assign it. Otherwise: does it change the rent, or who is paid? The answers are remembered.`,
      zh: `系统无法理解${zh}${hasMore ? '等' : ''}的内容。如果某一列是单价、租约日期或持卡人，请指定该列的含义。否则请问：它影响租金或收款人吗？以后导入时会沿用这些回答。`,
    },
    options: hasCards ? [...OPTIONS, WITHOUT_CARD] : OPTIONS,
    headings: [...new Set(items.map(({ heading }) => heading))].filter((heading) => heading !== TITLE),
  };
}

function doubtOf(question: Question, item: QuestionItem): Doubt {
  return {
    question,
    item,
    finding: {
      en: `“${nameOf(item)}” is not understood, and may concern the rent or the payee.`,
      zh: `“${nameOf(item)}”的内容未被理解，可能与租金或收款人有关。`,
    },
    cellsOf: { [WITHOUT_CARD.value]: { accountNo: null } },
    isMildOutsideReview: true,
  };
}

function askAboutBilled(stationNos: readonly string[]): Question {
  const { en, zh } = quoted(stationNos.slice(0, NAMED_MAX).map(maskCardNumbers));
  const hasMore = stationNos.length > NAMED_MAX;
  return {
    code: 'STILL_BILLED',
    text: {
      en: `The rent of ${en}${hasMore ? ' and more' : ''} goes on, although the rows are left out. To stop it, add the last day under “Ended on”, or end the lease on the household’s page.`,
      zh: `电站${zh}${hasMore ? '等' : ''}的行虽不导入，其租金仍会照常生成。如需停止，请在“解约日期”列填写计租的最后一天，或在农户页面办理解约。`,
    },
    options: [option('skip', 'Leave the rows out, and let the rent go on', '不导入这些行，租金照常生成')],
  };
}

function doubtOfBilled(question: Question, row: TableRow): Doubt {
  const stationNo = maskCardNumbers(roofOf(row));
  return {
    question,
    isAskedIfLeftOut: true,
    finding: { en: `The station “${stationNo}” is still billed.`, zh: `电站“${stationNo}”仍在计租。` },
  };
}
