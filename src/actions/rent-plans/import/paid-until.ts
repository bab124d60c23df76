/** A plan begins after the day up to which the ledger says that its rent is paid (IMP-39). */

import { findAnswer, option } from '../../../domain/imports/doubt.ts';
import type { Question } from '../../../domain/imports/question.ts';
import { addDays, addMonths, earlierMonth, laterMonth } from '../../../domain/month.ts';
import { fault } from '../../../domain/stations/naming-faults.ts';
import type { Roof } from '../../../domain/stations/roof.ts';
import { askAboutFile } from '../../imports/import-kind.ts';
import type { LedgerCheck } from '../../stations/import/ledger/ledger-rows.ts';
import type { LeaseOfRows } from './lease-of-rows.ts';
import { waitingFor, withFault } from './lease-of-rows.ts';
import { warningOf } from './plan-warnings.ts';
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

/** The payments of a roof that has a plan are in the books, so its cell only keeps the plan from moving back. */
export async function beginAfterPaidDays(
  { store, context }: LedgerCheck,
  leases: readonly LeaseOfRows[],
): Promise<LeaseOfRows[]> {
  const paid = leases.filter(({ parts }) => parts.some(({ roof }) => roof.paidUntil !== null));
  const stored = await findStoredPlans(
    store,
    paid.map(({ first }) => first),
    context.partnerOrgId,
  );
  const answer = findAnswer(MONTH_IS_PARTLY_PAID, context.statements.answers);
  const inArrears: Roof[] = [];
  let isAsked = false;

  function beginAfterPaidDay(lease: LeaseOfRows): LeaseOfRows {
    const isNew = !stored.has(lease.first);
    const [day, other] = new Set(
      lease.parts.flatMap(({ roof }) => (roof.paidUntil ? [roof.paidUntil.day] : [])),
    );
    if (day == null || other !== undefined)
      return isNew ? withFault(lease, lease.first.rowNo, NO_DAY) : lease;
    const month = addDays(day, 1).slice(0, 7);
    const isOver = lease.rows.every(({ lastDay }) => lastDay <= day);
    const isPartlyPaid = day.startsWith(month) && month >= lease.billFromMonth && isNew && !isOver;
    const unpaidFromMonth = isPartlyPaid && answer === 'this' ? month : addMonths(day.slice(0, 7), 1);
    isAsked ||= isPartlyPaid;
    const storedStart = stored.get(lease.first)?.billFromMonth ?? lease.billFromMonth;
    const booksBegin = lease.isMonthChosen ? earlierMonth(storedStart, lease.billFromMonth) : storedStart;
    if ((isNew ? month : unpaidFromMonth) < booksBegin && !isOver) inArrears.push(lease.first);
    const begun = {
      ...lease,
      unpaidFromMonth,
      billFromMonth: laterMonth(lease.billFromMonth, unpaidFromMonth),
    };
    return isPartlyPaid && answer === null ? waitingFor(begun, MONTH_IS_PARTLY_PAID) : begun;
  }

  const begun = new Map(paid.map((lease) => [lease, beginAfterPaidDay(lease)]));
  if (isAsked) await askAboutFile(context, MONTH_IS_PARTLY_PAID);
  context.show({ warnings: warningOf(inArrears, ARREARS) });
  return leases.map((lease) => begun.get(lease) ?? lease);
}
