/** Finds columns that are not read although they seem to hold money, such as a deduction under an unknown heading. */

import { classOfColumn } from '../../../src/domain/imports/harmless-words.ts';
import type { Import } from '../api/client.ts';

const NUMBER = /^[-+(]?[¥￥]?-?\d[\d,]*(\.\d+)?\)?元?$/;
/** Whole numbers without these signs may be row numbers or accounts. */
const WRITTEN_AS_MONEY = /[¥￥元,]|\.\d{1,2}\)?$/;
const NAMED_AS_MONEY = /[金额费款租扣税元]|amount|rent|fee|deduct/i;
const NAMED_AS_OTHER = /(号|码|日期|时间|月份)$/;

/** @returns the headings */
export function unreadMoneyOf({
  columns,
  questions,
}: Pick<Import, 'columns'> & Partial<Pick<Import, 'questions'>>): string[] {
  const asked = (questions ?? []).flatMap(({ headings = [], items = [] }) => [
    ...headings,
    ...items.map(({ heading }) => heading),
  ]);
  return columns
    .filter(({ name, heading, samples }) => {
      const numbers = samples
        .map((sample) => sample.replace(/\s/g, ''))
        .filter((sample) => NUMBER.test(sample));
      if (name !== null || asked.includes(heading) || numbers.length === 0 || NAMED_AS_OTHER.test(heading))
        return false;
      if (['harmless', 'ignored'].includes(classOfColumn(heading))) return false;
      return NAMED_AS_MONEY.test(heading) || numbers.some((sample) => WRITTEN_AS_MONEY.test(sample));
    })
    .map(({ heading }) => heading);
}
