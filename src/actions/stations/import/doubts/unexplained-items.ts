/** Finds the unread columns, remarks and titles of a file that are not known to be harmless (IMP-37). */

import { isReview } from '../../../../domain/imports/doubt.ts';
import {
  classOfColumn,
  isHarmlessRemark,
  isHarmlessTitle,
} from '../../../../domain/imports/harmless-words.ts';
import { isUnread } from '../../../../domain/imports/presets.ts';
import type { Answers, QuestionItem } from '../../../../domain/imports/question.ts';
import { itemOf } from '../../../../domain/imports/question-items.ts';
import {
  findEnd,
  findTerm,
  hasRemarkBesideName,
  hasStopBesideValue,
  speaksOfNewOwner,
} from '../../../../domain/imports/remarks.ts';
import { maskPersonalNumbers } from '../../../../domain/masked.ts';
import { maskDetail } from '../../../../domain/register/fields.ts';
import { detailsOf } from '../../../../domain/register/versions.ts';
import type { FileTable, TableRow } from '../../../../files/table.ts';
import { listRegisters } from '../../../../store/register/registers.ts';
import type { Store } from '../../../../store/store.ts';
import { type LeaseLayout, leaseColumnsOf } from '../../../rent-plans/import/lease-table.ts';
import { readForRows } from '../../find-named.ts';
import { findBookedRoofs } from '../review/compared-row.ts';

/** An unknown column with at most this many different words may be a status, so each word is asked about. */
const STATUS_WORDS_MAX = 8;
const NOT_ENDED = /^(否|未(解约|终止|退租|拆除))$/;
/** Notes and end dates are asked about as remarks, and words in an account number refuse their row. */
const NOT_SEARCHED: readonly string[] = ['note', 'endedOn', 'accountNo'];
const PERSON_COLUMNS: readonly string[] = ['householdName', 'holder'];
/** Follows a remark whose row has the change already, before the heading of that cell. */
export const SHOWN_IN = ' (本行已更新 / updated in the row: ';
/** Stands in for the heading of a text outside the table. */
export const TITLE = '标题或附注 / Title or note';

export const placeOf = ({ sheet, rowNo }: TableRow): string => `${sheet}/${rowNo}`;
export const endWordOf = (heading: string, cell: string): string | undefined =>
  (findEnd('lease', heading, cell) ?? findEnd('account', heading, cell))?.word;

/** @returns by the place of the row; equal items are the same object */
export async function findItems(
  store: Store,
  table: FileTable,
  answers: Answers,
): Promise<Map<string, QuestionItem[]>> {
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
        return isStored ? [] : shared(heading, `${cell}${SHOWN_IN}${shownIn})`);
      return isStored && (answers[item.code] || 'take') === 'take' ? [] : item;
    });
  const itemsOfReadCells = ({ written }: TableRow) =>
    read.flatMap(([at, { heading, name }]) =>
      written[at] != null &&
      (hasStopBesideValue(written[at]) ||
        (PERSON_COLUMNS.includes(name!) && hasRemarkBesideName(written[at])))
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
  const registers = await readForRows(
    store,
    rows.map(({ cells }) => cells),
    listRegisters,
  );
  return new Map(rows.map((row, at) => [row, registers[at] ? detailsOf(registers[at]).note : null]));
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
