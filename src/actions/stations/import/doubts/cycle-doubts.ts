/** The doubts about a row's payment cycle: what its word means, and in which month its year begins (IMP-38, IMP-64). */

import { option } from '../../../../domain/imports/doubt.ts';
import { cycleOfWord } from '../../../../domain/imports/presets.ts';
import type { Question } from '../../../../domain/imports/question.ts';
import { askingAboutWords } from '../../../../domain/imports/unknown-words.ts';
import {
  isYearly,
  type PaymentCycle,
  partsOfCycle,
  withFirstMonth,
} from '../../../../domain/ledger/payment-terms.ts';
import type { Roof } from '../../../../domain/stations/roof.ts';
import { placeOf, requestedCycleOf } from '../../../../domain/stations/roof.ts';
import type { Text } from '../../../../domain/text.ts';
import { joinSentences } from '../../../../domain/text.ts';
import { cycleOf } from '../../../../store/stations/named.ts';
import type { LeaseLayout } from '../../../rent-plans/import/lease-table.ts';
import { findMappings } from '../../find-named.ts';
import type { LedgerCheck, LedgerDoubts } from '../ledger/ledger-rows.ts';
import { findingCycles } from '../ledger/payment-cycles.ts';
import type { RoofDoubt } from '../ledger/read-roofs.ts';
import { roofOf } from '../ledger/read-roofs.ts';
import type { LeaseStart } from '../ledger/survey-ledger.ts';
import { stationKeyOf } from '../ledger/survey-ledger.ts';
import { CYCLE_OPTIONS, NO_CYCLE } from '../mapping-rows.ts';

const CYCLES = Object.fromEntries(CYCLE_OPTIONS.map(({ value }) => [value, { paymentCycle: value }]));

/** 月付 does not say in which month it is paid. */
export const unknownCycles: LedgerDoubts = async (check) => {
  const { columns } = check.table.layout;
  const at = columns.findIndex(({ name }) => name === 'paymentCycle');
  const ask = askingAboutWords(columns, CYCLE_OPTIONS, 'INVALID_FIELD', cycleOfWord);
  // Under 付款周期（预付）, 季付 has another meaning, and so needs its own answer.
  const [qualifier = ''] = /[(（[［【](?![必选]填).+/.exec(columns[at]?.heading ?? '') ?? [];
  // The last paid day shows whether a lease pays in advance or in arrears.
  const heading = columns.find(({ name }) => name === 'paidUntil')?.heading;
  const hintsOf = ({ paidUntil }: Roof): Text[] =>
    paidUntil?.day == null
      ? []
      : [
          {
            en: `According to “${heading}”, the rent is paid until ${paidUntil.day}.`,
            zh: `按“${heading}”，租金已付至 ${paidUntil.day}。`,
          },
        ];

  return async (rows) => {
    const roofs = rows.map((row) => roofOf(row));
    const unknown = roofs.filter(
      (one) => one.cycleWord !== null && one.paymentCycle === null && !one.faults.includes(NO_CYCLE),
    );
    const stored = await findStoredCycles(check, unknown);
    const doubtOf = (roof: Roof): RoofDoubt => {
      const cycle = stored.get(roof);
      const doubt = ask(at, roof.cycleWord + qualifier);
      // 年付 names no first month, so a station keeps the one that it has.
      const changes = cycle ? { ...CYCLES, [partsOfCycle(cycle).kind]: { paymentCycle: cycle } } : CYCLES;
      return { ...doubt, finding: joinSentences([doubt.finding, ...hintsOf(roof)]), changes };
    };
    const doubts = new Map(unknown.map((roof) => [roof, [doubtOf(roof)]]));
    return roofs.map((roof) => doubts.get(roof) ?? []);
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
export const yearsOfLeases: LedgerDoubts = async (check, { leaseStarts }) => {
  if ((check.table.layout as LeaseLayout).leaseColumns === undefined) return async () => [];
  const findCycles = findingCycles(check);
  return async (rows) => {
    const roofs = rows.map((row) => roofOf(row));
    const cycles = await findCycles(roofs);
    const yearly = new Map<Roof, PaymentCycle>();
    for (const [at, roof] of roofs.entries()) {
      const lease = leaseStarts.get(stationKeyOf(roof));
      if (lease === undefined || monthNoOf(lease) === 1) continue;
      // A further row, such as a price step, has no cycle unless it repeats it.
      const ofPartner = lease.place === placeOf(roof) ? cycles[at] : null;
      const cycle = roof.cycleWord === null ? ofPartner : requestedCycleOf(roof);
      if (cycle && isYearly(cycle) && partsOfCycle(cycle).kind === cycle) yearly.set(roof, cycle);
    }
    const stored = await findStoredCycles(check, [...yearly.keys()]);
    return roofs.map((roof): RoofDoubt[] => {
      const [cycle, was] = [yearly.get(roof), stored.get(roof)];
      const staysAsStored =
        was !== undefined && (roof.cycleWord === null || (was && partsOfCycle(was).kind) === cycle);
      if (cycle === undefined || staysAsStored) return [];
      const lease = leaseStarts.get(stationKeyOf(roof))!;
      const finding = { en: `The lease began on ${lease.firstDay}.`, zh: `起租日期为 ${lease.firstDay}。` };
      const changes = { anniversary: { paymentCycle: withFirstMonth(cycle, monthNoOf(lease)) } };
      return [{ question: was === undefined ? YEAR_BEGINS : NEW_YEAR_BEGINS, finding, changes }];
    });
  };
};

const monthNoOf = ({ firstDay }: LeaseStart): number => Number(firstDay.slice(5, 7));

/** The cycle that applies to each roof's stored mapping. A roof without one has no entry. */
async function findStoredCycles(
  { store, context }: LedgerCheck,
  roofs: readonly Roof[],
): Promise<Map<Roof, PaymentCycle | null>> {
  if (roofs.length === 0) return new Map();
  const mappings = await findMappings(store, context.partnerOrgId, roofs);
  return new Map(mappings.flatMap(({ found }, at) => (found === null ? [] : [[roofs[at]!, cycleOf(found)]])));
}
