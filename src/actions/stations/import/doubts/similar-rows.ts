/** Finds the rows that would create a double of a station, a mapping or a project company (IMP-11). */
import { type Doubt, SIMILAR_COMPANY, SIMILAR_NUMBER } from '../../../../domain/imports/doubt.ts';
import type { Question } from '../../../../domain/imports/question.ts';
import { companyKey, numberKey } from '../../../../domain/stations/similar-names.ts';
import { NAME_LENGTH_MAX, STATION_NO_LENGTH_MAX } from '../../../../domain/stations/station.ts';
import type { TableRow } from '../../../../files/table.ts';
import { readCompanyNames } from '../../../../store/stations/project-companies.ts';
import { findSimilarNumbers, findStoredNumbers } from '../../../../store/stations/similar-numbers.ts';
import type { DoubtFinder } from '../../../imports/import-kind.ts';
import { findCompanies } from '../../find-companies.ts';
import { findPartners, findStations } from '../../find-named.ts';

/** The stored spellings of each key, or else the first one in the file. */
class Spellings {
  readonly #keyOf: (text: string) => string;
  readonly #known: Map<string, string[]>;
  readonly #first = new Map<string, string>();

  constructor(keyOf: (text: string) => string, stored: Iterable<string>) {
    this.#keyOf = keyOf;
    this.#known = Map.groupBy(new Set(stored), keyOf);
  }

  /** @param former the value that the row replaces on purpose */
  doubt(question: Question, row: TableRow, column: string, former?: string | null): Doubt[] {
    const written = row.cells[column]!;
    const key = this.#keyOf(written);
    if (!this.#first.has(key) && !row.isStruck) this.#first.set(key, written);
    const stored = this.#known.get(key);
    const similar = (stored ?? [this.#first.get(key) ?? written]).filter((one) => one !== former);
    if (similar.length === 0 || similar.includes(written)) return [];
    const list = similar.slice(0, 3).map((one) => `“${one}”`);
    const finding = {
      en: `“${written}” is new, but resembles ${stored ? 'the existing' : 'an earlier row’s'} ${list.join(', ')}.`,
      zh: `“${written}”尚不存在，但与${stored ? '已有的' : '前面某行的'}${list.join('')}相似。`,
    };
    return [
      { question, finding, ...(similar.length === 1 && { cellsOf: { same: { [column]: similar[0]! } } }) },
    ];
  }
}

export function similarNumbers(
  column: 'platformStationNo' | 'partnerStationNo' | 'newStationNo',
): DoubtFinder {
  const isOurs = column === 'platformStationNo';
  return async (db, partnerOrgId, table) => {
    if (!table.layout.columns.some(({ name }) => name === column)) return async () => [];
    /** Whose number each row has: null for ours, undefined if it has no usable one. */
    const findOwners = async (rows: readonly TableRow[]) => {
      const partners = isOurs
        ? []
        : await findPartners(
            db,
            partnerOrgId,
            rows.map(({ cells }) => cells),
          );
      return rows.map(({ cells: { [column]: stationNo } }, at) => {
        if (stationNo == null || stationNo.length > STATION_NO_LENGTH_MAX) return undefined;
        return isOurs ? null : partners[at]!.found?.partnerOrgId;
      });
    };
    const inFile = new Map<string | null, Set<string>>();
    for await (const rows of table.rows())
      for (const [at, owner] of (await findOwners(rows)).entries())
        if (owner !== undefined)
          inFile.set(owner, (inFile.get(owner) ?? new Set<string>()).add(rows[at]!.cells[column]!));
    const ofOwners = new Map<string | null | undefined, { fresh: Set<string>; spellings: Spellings }>();
    for (const [owner, fresh] of inFile) {
      for (const stored of await findStoredNumbers(db, owner, [...fresh])) fresh.delete(stored);
      ofOwners.set(owner, {
        fresh,
        spellings: new Spellings(numberKey, await findSimilarNumbers(db, owner, [...fresh])),
      });
    }
    return async (rows) => {
      const owners = await findOwners(rows);
      const withId = await findStations(
        db,
        isOurs ? rows.map(({ cells }) => ({ platformStationId: cells.platformStationId ?? null })) : [],
      );
      return rows.map((row, at) => {
        const known = ofOwners.get(owners[at]);
        const former = column === 'newStationNo' ? row.cells.partnerStationNo : withId[at]?.found?.stationNo;
        return known?.fresh.has(row.cells[column]!)
          ? known.spellings.doubt(SIMILAR_NUMBER, row, column, former)
          : [];
      });
    };
  };
}

export const similarCompanies: DoubtFinder = async (db) => {
  let spellings: Spellings | undefined;
  return async (rows) => {
    const names = rows.map(({ cells }) => cells.projectCompanyName);
    const known = await findCompanies(db, { names });
    const areNew = names.map(
      (name) => name != null && name.length <= NAME_LENGTH_MAX && known.named(name).length === 0,
    );
    if (!areNew.includes(true)) return [];
    spellings ??= new Spellings(companyKey, await readCompanyNames(db));
    return rows.map((row, at) =>
      areNew[at] ? spellings!.doubt(SIMILAR_COMPANY, row, 'projectCompanyName') : [],
    );
  };
};
