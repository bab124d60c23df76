/** The questions about how all leases of a file are read, and the terms that their answers give (IMP-17, IMP-23). */

import { findAnswer, option } from '../../../domain/imports/doubt.ts';
import { mayBeContradicted } from '../../../domain/imports/presets.ts';
import type { Answers, Question } from '../../../domain/imports/question.ts';
import type { LeaseTerms } from '../../../domain/rent-plans/lease.ts';
import { NO_UNIT } from '../../../domain/rent-plans/lease.ts';
import type { LeaseColumn } from '../../../domain/rent-plans/lease-columns.ts';
import { numberIn } from '../../../domain/rent-plans/lease-columns.ts';
import type { FileColumn, FileTable } from '../../../files/table.ts';
import type { LeaseLayout } from './lease-table.ts';

export const PANELS_TOTAL: Question = {
  code: 'PANELS_TOTAL',
  text: {
    en:
      'The file has a general panel count, and separate counts for some mounting ' +
      'types. Does the general count include the separate counts?',
    zh: '文件中既有组件块数，又有某些安装方式的块数。前者是否已包含后者？',
  },
  options: [
    option('total', 'Yes, it is the total', '是，它是总数'),
    option('part', 'No, they add up', '否，须相加'),
  ],
  isRemembered: true,
};
const LEASE_TERM: Question = {
  code: 'LEASE_TERM',
  text: {
    en: 'The file has no lease term. How long do the leases run?',
    zh: '文件中没有租期。租期是多少年？',
  },
  options: ['10', '15', '20', '25', '30'].map((years) => option(years, `${years} years`, `${years} 年`)),
  likely: '25',
  isRemembered: true,
};
/** In yuan. Another amount may as well be for a month, a watt or the purchase. */
const USUAL_YEAR = { panel: [10, 100], roof: [1_000, 100_000] } as const;
export interface FileTerms {
  readonly terms: LeaseTerms;
  readonly priceUnit: Question;
  /** Null if the file says how long its leases run. */
  readonly leaseTerm: Question | null;
}

export function readFileTerms({ layout, margins }: FileTable, answers: Answers | undefined): FileTerms {
  const { columns, leaseColumns = [] } = layout as LeaseLayout;
  const withPreset = (question: Question, topic: 'unit' | 'term'): Question =>
    mayBeContradicted(topic, columns, answers, margins) ? { ...question, likely: undefined } : question;
  const amounts = leaseColumns.filter(({ name }) => name !== 'panels');
  const priceUnit = withPreset(
    priceUnitOf(
      amounts.filter(({ months }) => months === null),
      columns,
    ),
    'unit',
  );
  const lastYears = amounts.map(({ years }) => years?.last ?? Number.POSITIVE_INFINITY);
  const stepsEnd = lastYears.length > 1 ? Math.max(...lastYears.filter(Number.isFinite), 0) : 0;
  const lacksTerm = columns.every(({ name, samples }) => !isEndColumn(name) || samples.length === 0);
  const asksTerm = lacksTerm && (stepsEnd === 0 || amounts.some(({ years }) => years?.last === null));
  const leaseTerm = asksTerm ? withPreset(LEASE_TERM, 'term') : null;
  const terms = {
    columns: leaseColumns,
    unit: findAnswer(priceUnit, answers),
    isCountAPart: findAnswer(PANELS_TOTAL, answers) === 'part',
    term: leaseTerm ? findAnswer(leaseTerm, answers) : lacksTerm ? String(stepsEnd) : null,
  };
  return { terms, priceUnit, leaseTerm };
}

export const isEndColumn = (name: string | null): boolean => name === 'lastDay' || name === 'term';

function priceUnitOf(unclear: readonly LeaseColumn[], columns: readonly FileColumn[]): Question {
  const isForPanels = unclear.some(({ name }) => name === 'panelPrice');
  const [en, zh] = isForPanels ? [' per panel', '/块'] : ['', ''];
  const isUsual = unclear.every(({ at, name, years }) => {
    const [min, max] = USUAL_YEAR[name === 'panelPrice' ? 'panel' : 'roof'];
    const numbers = columns[at]!.samples.map(numberIn).filter((one) => one > 0);
    // 前5年租金 may be the sum for five years.
    if (name !== 'panelPrice' && years !== null && columns[at]!.heading.includes('租金')) return false;
    return numbers.length === 0 || numbers.some((one) => one >= min && one <= max);
  });
  return {
    code: NO_UNIT.code,
    text: NO_UNIT.message,
    options: [
      option('year', `Yuan${en} per year`, `元${zh}/年`),
      option('month', `Yuan${en} per month`, `元${zh}/月`),
      option(
        'other',
        'Another unit: use the yearly or monthly rent',
        '其他单位：不读取单价，按年租金或月租金计算',
      ),
    ],
    ...(isUsual && { likely: 'year' }),
    isRemembered: true,
  };
}
