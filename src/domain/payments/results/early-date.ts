/** A bank result that is dated before its payment order was made probably has a mistyped year or month (RES-14). */
import { option } from '../../imports/doubt.ts';
import type { RowRefusal } from '../../imports/import.ts';
import type { Question } from '../../imports/question.ts';
import { dayOf } from '../../month.ts';

/** The question has no option to leave the rows out, because a bank result is never dropped (RES-1). */
export const BEFORE_ORDER: Question = {
  code: 'BEFORE_ORDER',
  text: {
    en: 'Some rows are dated before their payment order was made. Are the dates right? If not, upload a corrected file instead of this one.',
    zh: '有的行日期早于付款单的创建日期。日期是否正确？如有误，请改为上传更正后的文件。',
  },
  options: [
    option('wait', 'Keep the rows, and decide each later', '先保留，稍后逐笔处理'),
    option('take', 'The dates are right: record the rows', '日期无误，照常录入'),
  ],
};

/** Only days are compared, because a date without a time of day is midnight. */
export function findEarlyDate(time: string | null, orderTime: string | null): RowRefusal | null {
  if (time === null || orderTime === null) return null;
  const [day, orderDay] = [dayOf(time), dayOf(orderTime)];
  const message = {
    en: `The date ${day} is before the payment order was made on ${orderDay}.`,
    zh: `日期 ${day} 早于付款单的创建日期 ${orderDay}。`,
  };
  return day < orderDay ? { code: BEFORE_ORDER.code, message } : null;
}
