/** A plan begins after the day up to which the ledger says that its rent is paid (IMP-39). */
import { findAnswer, option } from '../../../domain/imports/doubt.ts';
import type { Question } from '../../../domain/imports/question.ts';
import { addDays, addMonths, earlierMonth, laterMonth } from '../../../domain/month.ts';
import { readDay } from '../../../domain/spellings.ts';
import { fault } from '../../../domain/stations/naming-faults.ts';
import type { TableRow } from '../../../files/table.ts';
import type { Db } from '../../../store/db.ts';
import type { ImportContext } from '../../imports/import-kind.ts';
import { warningOf } from './plan-warnings.ts';
import type { FilePlan } from './rent-plan-rows.ts';
import type { RoofPart } from './second-rows.ts';
import { findStoredPlans } from './stored-plans.ts';

const MONTH_IS_PARTLY_PAID: Question = {
  code: 'MONTH_IS_PARTLY_PAID',
  text: {
    en:
      'Some roofs are paid up to a day in the middle of a month, but a rent plan ' +
      'bills whole months. With which month should their bills begin?',
    zh: '有的电站租金付至月中某一天，而租金计划按整月生成账单。从哪个月开始生成？',
  },
  options: [
    option(
      'this',
      'With that month: I will deduct its paid days from the bill',
      '从当月开始：已付的天数由我在账单中扣除',
    ),
    option(
      'next',
      'With the next month: the remaining days are settled elsewhere',
      '从下月开始：当月剩余天数另行结清',
    ),
  ],
};
const NO_DAY = fault(
  'INVALID_FIELD',
  '“Rent paid until” must be a date such as 2026-12-31, and the same in all rows of a station.',
  '“已付租金截止日”必须是日期（例如 2026-12-31），且同一电站的各行须一致。',
);
const ARREARS = {
  en: 'Choose an earlier first month if rent is still owed. Roofs that the file shows as unpaid before the first month to bill',
  zh: '如仍有欠租，请选择更早的起始账期。文件显示在起始账期之前尚有未付租金的电站',
};

export const readPaidDay = (text: string): string | null =>
  readDay(text.replace(/^(20[0-9]{2})年?[底末度]?$/, '$1-12').replace(/月[底末]$/, '月'), true);

/** The payments of a roof that has a plan are in the books, so its cell only keeps the plan from moving back. */
export async function beginAfterPaidDays(
  db: Db,
  { statements: { answers, billFromMonth: chosen }, partnerOrgId, show }: ImportContext,
  roofs: ReadonlyMap<FilePlan, readonly RoofPart[]>,
): Promise<void> {
  const paid = [...roofs].filter(([, parts]) => parts.some(({ row }) => row.cells.paidUntil != null));
  const stored = await findStoredPlans(
    db,
    paid.map(([{ first }]) => first),
    partnerOrgId,
  );
  const answer = findAnswer(MONTH_IS_PARTLY_PAID, answers);
  const inArrears: TableRow[] = [];
  let isAsked = false;
  for (const [plan, parts] of paid) {
    const isNew = !stored.has(plan.first);
    const [day, other] = new Set(parts.flatMap(({ row }) => row.cells.paidUntil ?? []).map(readPaidDay));
    if (day == null || other !== undefined) {
      if (isNew) plan.faults.set(plan.first.rowNo, NO_DAY);
      continue;
    }
    const month = addDays(day, 1).slice(0, 7);
    const isOver = plan.rows.every(({ lastDay }) => lastDay <= day);
    const isPartlyPaid = day.startsWith(month) && month >= plan.billFromMonth && isNew && !isOver;
    plan.unpaidFromMonth = isPartlyPaid && answer === 'this' ? month : addMonths(day.slice(0, 7), 1);
    isAsked ||= isPartlyPaid;
    if (isPartlyPaid && answer === null)
      plan.faults.set(plan.first.rowNo, {
        code: MONTH_IS_PARTLY_PAID.code,
        message: MONTH_IS_PARTLY_PAID.text,
      });
    const storedStart = stored.get(plan.first)?.billFromMonth ?? plan.billFromMonth;
    // Only a chosen month moves a stored plan back.
    const booksBegin = earlierMonth(storedStart, chosen ?? storedStart);
    if ((isNew ? month : plan.unpaidFromMonth) < booksBegin && !isOver) inArrears.push(plan.first);
    plan.billFromMonth = laterMonth(plan.billFromMonth, plan.unpaidFromMonth);
  }
  show?.({ questions: isAsked ? [MONTH_IS_PARTLY_PAID] : [], warnings: warningOf(inArrears, ARREARS) });
}
