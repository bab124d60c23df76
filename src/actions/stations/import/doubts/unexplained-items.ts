/** Finds the unread columns, remarks, comments and titles of a file that are not known to be harmless (IMP-37). */

import { hasForm } from '../../../../domain/imports/cell-forms.ts';
import {
  classOfColumn,
  hasExpectedForm,
  isHarmlessRemark,
  isHarmlessTitle,
} from '../../../../domain/imports/harmless-words.ts';
import { isUnread } from '../../../../domain/imports/presets.ts';
import {
  findEnd,
  hasRemarkBesideName,
  hasStopBesideValue,
  isGrave,
  isGraveHeading,
  speaksOfNewOwner,
} from '../../../../domain/imports/remarks.ts';
import { COMMENT, quotesTitle, SHOWN_IN, TITLE } from '../../../../domain/imports/text-marks.ts';
import { maskPersonalNumbers } from '../../../../domain/masked.ts';
import { maskDetail } from '../../../../domain/register/fields.ts';
import type { DetailVersion } from '../../../../domain/register/versions.ts';
import { readEnd, readPaidDay } from '../../../../domain/rent-plans/lease.ts';
import { identifyOwner } from '../../../../domain/stations/review/owners.ts';
import { placeOf } from '../../../../domain/stations/roof.ts';
import type { FileTable, TableRow } from '../../../../files/table.ts';
import { listCheckedEarlier } from '../../../../store/imports/earlier-questions.ts';
import { listRegisters } from '../../../../store/register/registers.ts';
import { listBookedRoofs } from '../../../../store/stations/compared-roofs.ts';
import { listStationsNamed, type StoredStation } from '../../../../store/stations/named.ts';
import type { Store } from '../../../../store/store.ts';
import { type LeaseLayout, leaseColumnsOf } from '../../../rent-plans/import/lease-table.ts';
import { findStationIds, readForRows } from '../../find-named.ts';

const NOT_ENDED = /^(否|未(解约|终止|退租|拆除))$/;
/** Notes and end dates are asked about as remarks, and words in an account number refuse their row. */
const NOT_SEARCHED: readonly string[] = ['note', 'endedOn', 'accountNo'];
const PERSON_COLUMNS: readonly string[] = ['householdName', 'holder'];
/** The register stores any text in these. */
const PLACES: readonly string[] = ['county', 'township', 'village', 'address'];
const NUMBERS: readonly string[] = ['contractNo', 'phone', 'idNumber'];
const SAYS_NO = /^([否无不未×]|no?$|0+(\.0+)?$)/i;

export interface FoundText {
  readonly heading: string;
  /** Null for a figure. */
  readonly value: string | null;
  /**
   * `figure` and `word`: a cell of an unknown column. `grave`: a text in any place that speaks of a sale, a death, an
   * end, a stop or a dispute.
   */
  readonly is: 'title' | 'figure' | 'word' | 'remark' | 'grave';
  /** It needs no answer, but an earlier one may still leave out its row or its card. */
  readonly isStoredNote?: boolean;
}

export interface RowTexts {
  readonly place: string;
  /** Names the row's roof or account, also in later files. */
  readonly roof: string;
  readonly isStored: boolean;
  /** Null in a file of paying accounts. */
  readonly stationNo: string | null;
  readonly householdName: string | null;
  readonly texts: readonly FoundText[];
}

export const endWordOf = (heading: string, cell: string): string | undefined =>
  (findEnd('lease', heading, cell) ?? findEnd('account', heading, cell))?.word;

/** Gets the groups of a file's rows in their order. @returns only the rows that have such texts */
export type FindTexts = (rows: readonly TableRow[]) => Promise<RowTexts[]>;

export async function findingTexts(
  store: Store,
  partnerOrgId: string | null,
  table: FileTable,
): Promise<FindTexts> {
  const { columns, leaseColumns, questions = [] } = table.layout as LeaseLayout;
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
  const read = [...columns.entries()].filter(([, { name }]) => name !== null && !NOT_SEARCHED.includes(name));
  const [endHeading, ownerHeading] = ['endedOn', 'householdName'].map(
    (wanted) => columns.find(({ name }) => name === wanted)?.heading,
  );
  const textsOfCells = (
    { cells, written }: TableRow,
    storedNote: string | null | undefined,
    hasNewOwner: boolean,
  ) =>
    unread.flatMap(({ at, heading, name, is }): FoundText | [] => {
      const cell = written[at];
      if (cell == null || (name === 'note' && cell === maskDetail('note', cell))) return [];
      const hasLastDay = /[0-9]/.test(cells.endedOn ?? '');
      // Under "Ended on", a word such as 是 ends nothing.
      if (name === 'endedOn')
        return hasLastDay || cells.endedOn == null || NOT_ENDED.test(cell) || isHarmlessRemark('', cell)
          ? []
          : { heading, value: cell, is: 'grave' };
      const hasEnd = endWordOf('', cell) !== undefined;
      if (is === 'harmless' && !hasEnd && hasExpectedForm(heading, cell)) return [];
      const namesOtherHolder = cells.holder != null && cells.holder !== cells.householdName;
      if (isHarmlessRemark(heading, cell, namesOtherHolder)) return [];
      if (hasLastDay && findEnd('lease', heading, cell)?.isCertain) return [];
      // The heading may be the grave part, as with 是 under 是否过户.
      const isSerious = hasEnd || isGrave(cell) || (isGraveHeading(heading) && !SAYS_NO.test(cell));
      if (is === 'unknown' && !isSerious)
        return isWord(cell) ? { heading, value: cell, is: 'word' } : { heading, value: null, is: 'figure' };
      // 已回购 beside a last day, or 已过户 beside a new name, has another answer than the remark alone.
      const shownIn = hasNewOwner && speaksOfNewOwner(cell) ? ownerHeading : hasLastDay && endHeading;
      const value = shownIn ? `${cell}${SHOWN_IN}${shownIn})` : cell;
      return {
        heading,
        value,
        is: isSerious ? 'grave' : 'remark',
        isStoredNote: name === 'note' && cell === storedNote,
      };
    });
  const textsOfReadCells = ({ written }: TableRow) =>
    read.flatMap(([at, { heading, name }]) => {
      const cell = written[at];
      if (cell == null) return [];
      const hasRemark =
        hasStopBesideValue(cell) ||
        (PERSON_COLUMNS.includes(name!) && hasRemarkBesideName(cell)) ||
        (PLACES.includes(name!) && /\p{sc=Han}/u.test(cell) && !hasForm('place', cell)) ||
        (NUMBERS.includes(name!) && isGrave(cell)) ||
        isGrave(/[(（].*/.exec(cell)?.[0] ?? '');
      return hasRemark ? remarkOf(heading, maskPersonalNumbers(cell)) : [];
    });
  // A new roof's row is refused for such a cell, and that is enough. A stored roof would be paid meanwhile.
  const textsOfWrongCells = ({ cells, written, faults }: TableRow) =>
    columns.flatMap(({ heading, name }, at): FoundText | [] => {
      const cell = written[at];
      if (cell == null || name === null) return [];
      const isRefused = name === 'accountNo' || faults.some(({ column }) => column === name);
      const isWrong =
        (name === 'paidUntil' &&
          cells.paidUntil != null &&
          readPaidDay(cells.paidUntil) === null &&
          !isHarmlessRemark('', cell)) ||
        (name === 'endedOn' && /[0-9]/.test(cell) && readEnd(cells.endedOn ?? cell) === null) ||
        (isRefused && isGrave(cell));
      return isWrong ? { heading, value: maskPersonalNumbers(cell), is: 'grave' } : [];
    });
  const textsOfComments = ({ comments = [] }: TableRow) =>
    comments.flatMap(({ at, text }) =>
      !isHarmlessRemark('', text) ? remarkOf(`${columns[at]?.heading ?? ''}${COMMENT}`, text) : [],
    );
  const titlesOf = await readingTitles(table);
  /** A row that has only a stored roof's number looks like a title. */
  const loneNumbers = new Set<string | null | undefined>();
  return async (rows) => {
    const notes = await findStoredNotes(store, rows);
    const withNewOwner = await findNewOwners(store, rows);
    const withTexts = rows.flatMap((row) => {
      const texts: FoundText[] = [
        ...titlesOf(row).map((value): FoundText => ({ heading: TITLE, value, is: 'title' })),
        ...textsOfCells(row, notes.get(row), withNewOwner.has(row)),
        ...textsOfReadCells(row),
        ...textsOfComments(row),
      ];
      const ifStored = textsOfWrongCells(row);
      return texts.length + ifStored.length === 0 ? [] : { row, texts, ifStored };
    });
    const ids = await findStationIds(
      store,
      partnerOrgId,
      withTexts.map(({ row }) => row.cells),
    );
    const stations = new Map(
      (
        await listStationsNamed(
          store,
          [],
          ids.filter((id) => id !== null),
        )
      ).map((one) => [one.id, one]),
    );
    return withTexts.flatMap(({ row, texts, ifStored }, at) => {
      const stored = stations.get(ids[at] ?? '');
      if (stored !== undefined && row.titles !== undefined)
        loneNumbers.add(row.cells.platformStationNo ?? row.cells.partnerStationNo);
      const own = (stored === undefined ? texts : [...texts, ...ifStored]).filter(
        ({ is, value }) => is !== 'title' || !loneNumbers.has(value),
      );
      return own.length === 0 ? [] : { ...namesOf(row, partnerOrgId, stored), texts: own };
    });
  };
}

const remarkOf = (heading: string, value: string): FoundText => ({
  heading,
  value,
  is: isGrave(value) ? 'grave' : 'remark',
});

function namesOf(
  row: TableRow,
  partnerOrgId: string | null,
  stored?: StoredStation,
): Omit<RowTexts, 'texts'> {
  const { platformStationNo, partnerStationNo, partnerName, projectCompanyName, householdName } = row.cells;
  const ours = platformStationNo ?? stored?.stationNo;
  const stationNo = ours ?? partnerStationNo ?? null;
  const other =
    partnerStationNo == null ? [projectCompanyName] : [partnerOrgId ?? partnerName, partnerStationNo];
  return {
    place: placeOf(row),
    roof: JSON.stringify(ours ?? other),
    isStored: stored !== undefined,
    stationNo,
    householdName: stored?.householdName ?? householdName ?? null,
  };
}

const isWord = (cell: string) => !/^[-+¥￥0-9.,/:%元年月日 ]{2,}$/.test(cell);

/** For one pass through the rows. A title holds until the next one, and a note outside the table for all rows. */
async function readingTitles(table: FileTable): Promise<(row: TableRow) => string[]> {
  const unknown = (texts: readonly string[]) => texts.filter((text) => !isHarmlessTitle(text));
  const [firstSheet = '', ...above] = table.titles;
  const notIn = (titles: readonly string[], margins: FileTable['margins']) =>
    margins.filter((cells) => !titles.some((title) => title.includes(cells[0] ?? '')));
  let margins = notIn(above, table.margins);
  for await (const rows of margins.length === 0 ? [] : table.rows())
    margins = notIn(
      rows.flatMap(({ titles = [] }) => titles),
      margins,
    );
  const below = margins.map((cells) => cells.join(' '));
  const ofAll = unknown([...above, ...below]);
  let current: { sheet: string | null; titles: string[] } | undefined;
  return ({ sheet, titles, written }) => {
    if (titles || current?.sheet !== sheet)
      current = { sheet, titles: [...ofAll, ...unknown([sheet ?? firstSheet, ...(titles ?? [])])] };
    // A download of refused rows has lost its titles, but has the reason (IMP-5).
    return [
      ...current.titles,
      ...written.flatMap((cell) => (cell !== null && quotesTitle(cell) ? cell : [])),
    ];
  };
}

/** The stored notes that a clerk has seen beside their roofs. Release 0.6.0 may have imported a grave note unasked. */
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
  const notes = rows.map((_, at) => registers[at]?.versions.findLast(({ field }) => field === 'note'));
  const grave = new Set(notes.filter((note) => isGrave(note?.value ?? '')));
  const earlier = await listCheckedEarlier(
    store,
    [...grave].flatMap((note) => note!.importId ?? []),
  );
  const isSeen = (note: DetailVersion) => !grave.has(note) || !earlier.has(note.importId ?? '');
  return new Map(rows.map((row, at) => [row, notes[at] && isSeen(notes[at]) ? notes[at].value : null]));
}

/** The rows that speak of a change of owner, and whose name or stored history shows one. */
async function findNewOwners(store: Store, all: readonly TableRow[]): Promise<Set<TableRow>> {
  const rows = all.filter(({ written }) => written.some((cell) => cell !== null && speaksOfNewOwner(cell)));
  const roofs = await readForRows(
    store,
    rows.map(({ cells }) => cells),
    listBookedRoofs,
  );
  return new Set(
    rows.filter(({ cells: { householdName } }, at) => {
      const roof = roofs[at];
      if (!roof || !householdName || identifyOwner(roof, householdName) === 'FORMER') return false;
      return roof.owners.length + roof.deadOwners.length > 1 || householdName !== roof.owners[0]!.value;
    }),
  );
}
