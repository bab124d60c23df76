/** Finds the unread columns, remarks, comments and titles of a file that are not known to be harmless (IMP-37). */

import type { FoundText, RowFacts } from '../../../../domain/imports/cell-texts.ts';
import { findInReadCell, findInUnreadCell, remarkOf } from '../../../../domain/imports/cell-texts.ts';
import { classOfColumn, isHarmlessRemark } from '../../../../domain/imports/harmless-words.ts';
import { isUnread } from '../../../../domain/imports/presets.ts';
import { isGrave, speaksOfNewOwner } from '../../../../domain/imports/remarks.ts';
import { COMMENT, TITLE } from '../../../../domain/imports/text-marks.ts';
import { maskPersonalNumbers } from '../../../../domain/masked.ts';
import { REGISTER_FIELDS } from '../../../../domain/register/fields.ts';
import { type DetailVersion, detailsOf } from '../../../../domain/register/versions.ts';
import type { BookedRoof } from '../../../../domain/stations/review/booked-roof.ts';
import { identifyOwner } from '../../../../domain/stations/review/owners.ts';
import { placeOf } from '../../../../domain/stations/roof.ts';
import type { FileTable, TableRow } from '../../../../files/table.ts';
import { listCheckedEarlier } from '../../../../store/imports/earlier-questions.ts';
import { listRegisters } from '../../../../store/register/registers.ts';
import { listBookedRoofs } from '../../../../store/stations/compared-roofs.ts';
import { listStationsNamed, type StoredStation } from '../../../../store/stations/named.ts';
import type { Store } from '../../../../store/store.ts';
import { type LeaseLayout, leaseColumnsOf } from '../../../rent-plans/import/lease-table.ts';
import { findStationIds } from '../../find-named.ts';
import { readingTitles } from './title-texts.ts';

export interface RowTexts {
  /** Null for a roof that only a title names. */
  readonly place: string | null;
  /** Names the row's roof or account, also in later files. */
  readonly roof: string;
  readonly isStored: boolean;
  /** Null in a file of paying accounts. */
  readonly stationNo: string | null;
  readonly householdName: string | null;
  readonly texts: readonly FoundText[];
}

export interface TextFinder {
  /** Gets the groups of a file's rows in their order. @returns only the rows that have such texts */
  ofRows(rows: readonly TableRow[]): Promise<RowTexts[]>;
  /** Called after the last row. A title that names a stored roof is that roof's remark (IMP-68). */
  ofTitles(): Promise<RowTexts[]>;
}

const NOTHING_STORED: RowFacts['stored'] = { stationName: null, details: {}, seenNote: null, newOwner: null };

export async function findingTexts(
  store: Store,
  partnerOrgId: string | null,
  table: FileTable,
  readsCards = true,
): Promise<TextFinder> {
  const findInCells = findingInCells(table, readsCards);
  const titles = await readingTitles(store, partnerOrgId, table);
  /** By stored roof: its first row. */
  const places = new Map<string, string>();

  async function ofRows(rows: readonly TableRow[]): Promise<RowTexts[]> {
    const ofTitles = await titles.ofRows(rows);
    const ids = await findStationIds(
      store,
      partnerOrgId,
      rows.map(({ cells }) => cells),
    );
    const found = rows.flatMap((row, at) => {
      const id = ids[at] ?? null;
      if (id !== null && !places.has(id)) places.set(id, placeOf(row));
      // Most rows are understood without the books, which are costly to read.
      const hasTexts =
        ofTitles[at]!.length + findInCells(row, id === null ? null : NOTHING_STORED).length > 0;
      return hasTexts ? { row, id, titles: ofTitles[at]! } : [];
    });
    const stored = await readStored(
      store,
      found.map(({ row }) => row),
      found.map(({ id }) => id),
    );
    return found.flatMap(({ row, titles }, at) => {
      const { station, facts = null } = stored[at] ?? {};
      const texts = [
        ...titles.map((value): FoundText => ({ heading: TITLE, value, is: 'title' })),
        ...findInCells(row, facts),
      ];
      return texts.length === 0
        ? []
        : { ...namesOf(row.cells, partnerOrgId, station), place: placeOf(row), texts };
    });
  }

  async function ofTitles(): Promise<RowTexts[]> {
    const mentions = [...titles.stationIds].flatMap(([title, ids]) => ids.map((id) => ({ id, title })));
    const byStation = Map.groupBy(mentions, ({ id }) => id);
    return (await listStationsNamed(store, [], [...byStation.keys()])).map((station) => ({
      ...namesOf({}, partnerOrgId, station),
      place: places.get(station.id) ?? null,
      texts: byStation.get(station.id)!.map(({ title }) => remarkOf(TITLE, maskPersonalNumbers(title))),
    }));
  }
  return { ofRows, ofTitles };
}

function findingInCells(table: FileTable, readsCards: boolean) {
  const { columns, leaseColumns, questions = [] } = table.layout as LeaseLayout;
  // A person who imports only the stations of a ledger knows that its leases are not read.
  const skipsLeases = leaseColumns === undefined && questions.some(({ code }) => code === 'RENT_PLANS');
  // Without a price, a count of panels makes no rent.
  const counts = leaseColumns ? [] : leaseColumnsOf(table.layout, {}).map(({ at }) => at);
  const [endHeading, ownerHeading] = ['endedOn', 'householdName'].map(
    (wanted) => columns.find(({ name }) => name === wanted)?.heading,
  );
  const all = columns.map((column, at) => {
    const is = classOfColumn(column.heading);
    const mayBeOfLease = (skipsLeases && is !== 'remarks') || counts.includes(at);
    // Notes and end dates are read, but their words are not.
    return { ...column, at, is, mayBeOfLease, isUnread: isUnread(column) || column.name === 'endedOn' };
  });
  const unread = all.filter(({ is, isUnread }) => isUnread && is !== 'ignored');
  const read = all.filter(({ name, isUnread }) => name !== null && name !== 'note' && !isUnread);

  return ({ cells, written, comments = [] }: TableRow, stored: RowFacts['stored']): FoundText[] => {
    const row = { cells, stored, ownerHeading, endHeading };
    return [
      ...unread.map((one) => (written[one.at] == null ? null : findInUnreadCell(one, written[one.at]!, row))),
      ...read.map((one) =>
        written[one.at] == null ? null : findInReadCell(one, written[one.at]!, row, readsCards),
      ),
      ...comments.map(({ at, text }) =>
        isHarmlessRemark('', text) ? null : remarkOf(`${columns[at]?.heading ?? ''}${COMMENT}`, text),
      ),
    ].filter((text) => text !== null);
  };
}

function namesOf(
  cells: Partial<TableRow['cells']>,
  partnerOrgId: string | null,
  stored?: StoredStation,
): Omit<RowTexts, 'texts' | 'place'> {
  const { platformStationNo, partnerStationNo, partnerName, projectCompanyName, householdName } = cells;
  const ours = platformStationNo ?? stored?.stationNo;
  const stationNo = ours ?? partnerStationNo ?? null;
  const other =
    partnerStationNo == null ? [projectCompanyName] : [partnerOrgId ?? partnerName, partnerStationNo];
  return {
    roof: JSON.stringify(ours ?? other),
    isStored: stored !== undefined,
    stationNo,
    householdName: stored?.householdName ?? householdName ?? null,
  };
}

/** @returns for each row; undefined for a new roof */
async function readStored(store: Store, rows: readonly TableRow[], ids: readonly (string | null)[]) {
  const idsOf = (isNeeded: (row: TableRow) => boolean) => [
    ...new Set(rows.flatMap((row, at) => (ids[at] != null && isNeeded(row) ? ids[at] : []))),
  ];
  const stations = new Map(
    (
      await listStationsNamed(
        store,
        [],
        idsOf(() => true),
      )
    ).map((one) => [one.id, one]),
  );
  const registers = await listRegisters(
    store,
    idsOf(({ cells }) => REGISTER_FIELDS.some((field) => cells[field] != null)),
  );
  const booked = await listBookedRoofs(
    store,
    idsOf(({ written }) => written.some((cell) => cell !== null && speaksOfNewOwner(cell))),
  );
  const noteOf = (id: string) => registers.get(id)?.versions.findLast(({ field }) => field === 'note');
  const unseen = await listUnseenNotes(
    store,
    [...registers.keys()].flatMap((id) => noteOf(id) ?? []),
  );

  return rows.map(({ cells }, at) => {
    const station = stations.get(ids[at] ?? '');
    if (station === undefined) return undefined;
    const [register, note] = [registers.get(station.id), noteOf(station.id)];
    const facts: RowFacts['stored'] = {
      stationName: station.name,
      details: register === undefined ? {} : detailsOf(register),
      seenNote: note === undefined || unseen.has(note) ? null : note.value,
      newOwner: newOwnerOf(booked.get(station.id), cells.householdName ?? null),
    };
    return { station, facts };
  });
}

/** Release 0.6.0 may have imported a grave note unasked. */
async function listUnseenNotes(store: Store, notes: readonly DetailVersion[]): Promise<Set<DetailVersion>> {
  const grave = notes.filter(({ value }) => isGrave(value ?? ''));
  const earlier = await listCheckedEarlier(
    store,
    grave.flatMap(({ importId }) => importId ?? []),
  );
  return new Set(grave.filter(({ importId }) => earlier.has(importId ?? '')));
}

function newOwnerOf(roof: BookedRoof | undefined, name: string | null) {
  if (roof === undefined || name === null) return null;
  const named = identifyOwner(roof, name);
  if (named === 'OTHER' || named === 'AWAITED') return 'in row';
  return named === 'PRESENT' && roof.owners.length + roof.deadOwners.length > 1 ? 'in books' : null;
}
