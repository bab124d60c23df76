/** Finds the rows that would create a double of a station, a mapping or a project company (IMP-11). */

import { SIMILAR_COMPANY, SIMILAR_NUMBER } from '../../../../domain/imports/doubt.ts';
import type { Question } from '../../../../domain/imports/question.ts';
import type { RoofField } from '../../../../domain/stations/roof.ts';
import { companyKey, numberKey } from '../../../../domain/stations/similar-names.ts';
import type { Db } from '../../../../store/db.ts';
import { readCompanyNames } from '../../../../store/stations/project-companies.ts';
import { findSimilarNumbers, findStoredNumbers } from '../../../../store/stations/similar-numbers.ts';
import { findCompanies } from '../../find-companies.ts';
import { findPartners, findStations } from '../../find-named.ts';
import type { LedgerDoubts } from '../ledger/ledger-rows.ts';
import type { LedgerRow, RoofDoubt } from '../ledger/read-roofs.ts';
import { roofOf } from '../ledger/read-roofs.ts';
import type { PartnerNumberField } from '../ledger/survey-ledger.ts';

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
  doubt(question: Question, row: LedgerRow, field: RoofField, former?: string | null): RoofDoubt[] {
    const written = roofOf(row)[field]!;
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
    // Several stored values may be similar, and then none is the same.
    const same =
      similar.length === 1 ? { changes: { same: { [field]: similar[0]! } } } : { unavailable: ['same'] };
    return [{ question, finding, ...same }];
  }
}

/** @returns the numbers that their owner does not have yet, with their stored spellings */
async function readSpellings(db: Db, partnerOrgId: string | null, numbers: Iterable<string>) {
  const fresh = new Set(numbers);
  for (const stored of await findStoredNumbers(db, partnerOrgId, [...fresh])) fresh.delete(stored);
  return {
    fresh,
    spellings: new Spellings(numberKey, await findSimilarNumbers(db, partnerOrgId, [...fresh])),
  };
}

export const similarStationNumbers: LedgerDoubts = async ({ store }, { stationNos }) => {
  const { fresh, spellings } = await readSpellings(store, null, stationNos);
  return async (rows) => {
    // A row with an id may change its station's number on purpose.
    const withId = await findStations(
      store,
      rows.map(({ read }) => ({ platformStationId: read.platformStationId })),
    );
    return rows.map((row, at) =>
      fresh.has(row.read.platformStationNo!)
        ? spellings.doubt(SIMILAR_NUMBER, row, 'platformStationNo', withId[at]!.found?.stationNo)
        : [],
    );
  };
};

export function similarPartnerNumbers(field: PartnerNumberField): LedgerDoubts {
  return async ({ store, context }, { partnerNos }) => {
    const names = [...partnerNos[field].keys()];
    const partners = await findPartners(
      store,
      context.partnerOrgId,
      names.map((partnerName) => ({ partnerName })),
    );
    const ofNames = new Map<string | null, Awaited<ReturnType<typeof readSpellings>>>();
    for (const [partnerOrgId, own] of Map.groupBy(names, (_, at) => partners[at]!.found?.partnerOrgId)) {
      if (partnerOrgId === undefined) continue;
      const known = await readSpellings(
        store,
        partnerOrgId,
        own.flatMap((name) => [...partnerNos[field].get(name)!]),
      );
      for (const name of own) ofNames.set(name, known);
    }
    return async (rows) =>
      rows.map((row) => {
        const known = ofNames.get(row.read.partnerName);
        const former = field === 'newStationNo' ? roofOf(row).partnerStationNo : undefined;
        return known?.fresh.has(row.read[field]!)
          ? known.spellings.doubt(SIMILAR_NUMBER, row, field, former)
          : [];
      });
  };
}

export const similarCompanies: LedgerDoubts = async ({ store }) => {
  let spellings: Spellings | undefined;
  return async (rows) => {
    const names = rows.map((row) => roofOf(row).projectCompanyName);
    const known = await findCompanies(store, { names });
    const areNew = names.map((name) => name !== null && known.named(name).length === 0);
    if (!areNew.includes(true)) return [];
    spellings ??= new Spellings(companyKey, await readCompanyNames(store));
    return rows.map((row, at) =>
      areNew[at] ? spellings!.doubt(SIMILAR_COMPANY, row, 'projectCompanyName') : [],
    );
  };
};
