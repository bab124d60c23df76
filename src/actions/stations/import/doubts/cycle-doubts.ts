/** The doubts about a row's payment cycle: what its word means, and in which month its year begins (IMP-38, IMP-64). */

import { type Doubt, option } from '../../../../domain/imports/doubt.ts';
import { cycleOfWord } from '../../../../domain/imports/presets.ts';
import type { Question } from '../../../../domain/imports/question.ts';
import { askingAboutWords } from '../../../../domain/imports/unknown-words.ts';
import {
  isYearly,
  type PaymentCycle,
  partsOfCycle,
  withFirstMonth,
} from '../../../../domain/ledger/payment-terms.ts';
import { dayOf } from '../../../../domain/month.ts';
import { readRange } from '../../../../domain/rent-plans/lease.ts';
import type { Text } from '../../../../domain/text.ts';
import { joinSentences } from '../../../../domain/text.ts';
import type { Table, TableRow } from '../../../../files/table.ts';
import type { Db } from '../../../../store/db.ts';
import { findPartnerTerms } from '../../../../store/ledger/difference-inputs.ts';
import { cycleOf } from '../../../../store/stations/named.ts';
import type { DoubtFinder } from '../../../imports/import-kind.ts';
import type { LeaseLayout } from '../../../rent-plans/import/lease-table.ts';
import { readPaidDay } from '../../../rent-plans/import/paid-until.ts';
import { findMappings, findPartners } from '../../find-named.ts';
import { CYCLE_OPTIONS, readCycle } from '../mapping-rows.ts';
import { placeOf } from '../row-place.ts';

const CYCLE_CELLS = Object.fromEntries(CYCLE_OPTIONS.map(({ value }) => [value, { paymentCycle: value }]));

/** 月付 does not say in which month it is paid. */
export const unknownCycles: DoubtFinder = async (store, partnerOrgId, { layout: { columns } }) => {
  const at = columns.findIndex(({ name }) => name === 'paymentCycle');
  const ask = askingAboutWords(columns, CYCLE_OPTIONS, 'INVALID_FIELD', cycleOfWord);
  // Under 付款周期（预付）, 季付 has another meaning, and so needs its own answer.
  const [qualifier = ''] = /[(（[［【](?![必选]填).+/.exec(columns[at]?.heading ?? '') ?? [];
  // The last paid day shows whether a lease pays in advance or in arrears.
  const paidUntil = columns.find(({ name }) => name === 'paidUntil')?.heading;
  const hintsOf = ({ cells }: TableRow): Text[] => {
    const day = readPaidDay(cells.paidUntil ?? '');
    if (day === null || paidUntil === undefined) return [];
    return [
      {
        en: `According to “${paidUntil}”, the rent is paid until ${day}.`,
        zh: `按“${paidUntil}”，租金已付至 ${day}。`,
      },
    ];
  };
  return async (rows) => {
    const unknown = rows.filter(
      ({ cells: { paymentCycle: word } }) =>
        word != null && readCycle(word) === undefined && /[月季年]|month|quarter|year|annual/i.test(word),
    );
    const stored = await findStoredCycles(store, partnerOrgId, unknown);
    const doubtOf = (row: TableRow): Doubt => {
      const cycle = stored.get(row);
      // 年付 names no first month, so a station keeps the one that it has.
      const kept = cycle && { [partsOfCycle(cycle).kind]: { paymentCycle: cycle } };
      const doubt = ask(at, row.cells.paymentCycle + qualifier);
      const finding = joinSentences([doubt.finding, ...hintsOf(row)]);
      return { ...doubt, finding, cellsOf: { ...CYCLE_CELLS, ...kept } };
    };
    const doubts = new Map(unknown.map((row) => [row, [doubtOf(row)]]));
    return rows.map((row) => doubts.get(row) ?? []);
  };
};

/** No answer is preset: with the wrong one, months that the lease's last payment included would be paid again. */
const YEAR_BEGINS: Question = {
  code: 'YEAR_BEGINS',
  text: {
    en: 'Some roofs are paid once a year, and their leases did not begin in January. When does their year begin?',
    zh: '有的电站按年付款，但不是从 1 月起租。它们的年度从哪个月算起？',
  },
  options: [
    option('january', 'In January: calendar years', '从 1 月算起，按自然年'),
    option('anniversary', 'In the month in which each lease began', '从各自的起租月份算起'),
  ],
};

/** The books know what a stored roof was paid, so its year only decides when rent falls due. */
const NEW_YEAR_BEGINS: Question = {
  ...YEAR_BEGINS,
  code: 'NEW_YEAR_BEGINS',
  text: {
    en: 'The file changes some stored roofs to a yearly payment cycle. When would their year begin?',
    zh: '文件把一些已有电站改为按年付款。它们的年度从哪个月算起？',
  },
  likely: 'january',
};

/** Asks about each lease that newly gets a yearly cycle without a first month. */
export const yearsOfLeases: DoubtFinder = async (store, partnerOrgId, table) => {
  if ((table.layout as LeaseLayout).leaseColumns === undefined) return async () => [];
  const leases = await readLeaseStarts(table);
  const ofPartners = new Map<string | undefined, PaymentCycle | null>([[undefined, null]]);
  return async (rows) => {
    const partners = await findPartners(
      store,
      partnerOrgId,
      rows.map(({ cells }) => cells),
    );
    const yearly = new Map<TableRow, PaymentCycle>();
    for (const [at, row] of rows.entries()) {
      const id = partners[at]!.found?.partnerOrgId;
      if (!ofPartners.has(id)) ofPartners.set(id, (await findPartnerTerms(store, id!))?.paymentCycle ?? null);
      const lease = leases.get(keyOf(row));
      const written = row.cells.paymentCycle ?? null;
      // A further row, such as a price step, has no cycle unless it repeats it.
      if (lease === undefined || monthNoOf(lease) === 1 || (written === null && lease.place !== placeOf(row)))
        continue;
      const cycle = written === null ? ofPartners.get(id) : readCycle(written);
      if (cycle && isYearly(cycle) && partsOfCycle(cycle).kind === cycle) yearly.set(row, cycle);
    }
    const stored = await findStoredCycles(store, partnerOrgId, [...yearly.keys()]);
    return rows.map((row): Doubt[] => {
      const [cycle, was] = [yearly.get(row), stored.get(row)];
      const staysAsStored =
        was !== undefined && (row.cells.paymentCycle == null || (was && partsOfCycle(was).kind) === cycle);
      if (cycle === undefined || staysAsStored) return [];
      const lease = leases.get(keyOf(row))!;
      const finding = { en: `The lease began on ${lease.firstDay}.`, zh: `起租日期为 ${lease.firstDay}。` };
      const cellsOf = { anniversary: { paymentCycle: withFirstMonth(cycle, monthNoOf(lease)) } };
      return [{ question: was === undefined ? YEAR_BEGINS : NEW_YEAR_BEGINS, finding, cellsOf }];
    });
  };
};

interface LeaseStart {
  readonly firstDay: string;
  /** Of the station's first row with a lease. */
  readonly place: string;
}

const keyOf = ({ cells }: TableRow): string => `${cells.platformStationId}/${cells.platformStationNo}`;
const monthNoOf = ({ firstDay }: LeaseStart): number => Number(firstDay.slice(5, 7));

/** By station. A price step does not move the anniversary. */
async function readLeaseStarts(table: Table): Promise<Map<string, LeaseStart>> {
  const starts = new Map<string, LeaseStart>();
  for await (const rows of table.rows())
    for (const row of rows) {
      const { firstDay: cell, term } = row.cells;
      const firstDay = cell ? dayOf(cell) : readRange(term ?? '')?.firstDay;
      const known = starts.get(keyOf(row));
      if (firstDay !== undefined && (known === undefined || firstDay < known.firstDay))
        starts.set(keyOf(row), { firstDay, place: known?.place ?? placeOf(row) });
    }
  return starts;
}

/** The cycle that applies to each row's stored mapping. A row without one has no entry. */
async function findStoredCycles(
  db: Db,
  partnerOrgId: string | null,
  rows: readonly TableRow[],
): Promise<Map<TableRow, PaymentCycle | null>> {
  if (rows.length === 0) return new Map();
  const mappings = await findMappings(
    db,
    partnerOrgId,
    rows.map(({ cells }) => cells),
  );
  return new Map(mappings.flatMap(({ found }, at) => (found === null ? [] : [[rows[at]!, cycleOf(found)]])));
}
