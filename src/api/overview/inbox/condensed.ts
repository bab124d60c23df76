/** The inbox as the console shows it. API clients get these lines only if they ask for them (INB-5 to INB-7). */
import type { FoundCase } from '../../../domain/overview/inbox.ts';
import { lateBillsOf } from '../../../domain/overview/late-bills.ts';
import type { CountedMonth } from '../../../domain/overview/month-counts.ts';
import { sumByReason } from '../../../domain/overview/month-states.ts';
import { link, sumOfBills } from '../../../domain/overview/today.ts';
import { caseOf, counted } from './source.ts';

export function condenseCases(
  cases: readonly FoundCase[],
  months: readonly CountedMonth[],
  currentMonth: string,
): FoundCase[] {
  const failed = months.flatMap(({ figures }) => figures.failedPayments);
  const onSuspendedCards = sumOfBills(failed.filter(({ obstacle }) => obstacle === 'PAYEE_HELD')).bills;
  const failuresExplainHolds = onSuspendedCards > 0 && sumByReason(months, 'PAYING_ACCOUNT_HELD').bills === 0;
  const condense = (one: FoundCase): FoundCase | [] => {
    switch (one.code) {
      case 'MISSING_STATIONS': {
        const itsMonth = months.find(({ month }) => month === one.month)!;
        const to = link('missing-stations', { month: itsMonth.month, hideNotDue: 'true' });
        return { ...one, code: 'BILLS_LATE', ...caseOf(lateBillsOf(itsMonth, currentMonth), to) };
      }
      case 'BLOCKED_AFTER_FAILURE':
        return [];
      case 'ACCOUNTS_HELD':
        return failuresExplainHolds ? { ...one, within: [FAILED_TRANSFERS.code] } : one;
      case 'PAYEE_HELD':
        return one.count === onSuspendedCards ? [] : one;
      // A new order cannot pay this amount, so the step must not offer it.
      case 'ORDER_REVISE':
        return { ...one, amount: null };
      default:
        return one.remainingAmount == null ? one : { ...one, amount: one.remainingAmount };
    }
  };
  return [
    { ...FAILED_TRANSFERS, ...caseOf(sumOfBills(failed), '/failed-transfers') },
    ...cases.flatMap(condense),
  ];
}

const FAILED_TRANSFERS = {
  code: 'TRANSFERS_FAILED',
  actor: 'CLERK',
  words(count: number) {
    const { en, zh } = counted('bill', 'awaiting a new payment attempt', '张账单尚未重付')(count);
    return { en: `Failed transfers: ${en}`, zh: `失败转账：${zh}` };
  },
} as const;
