/** The inbox's sources that use the counted figures of each month: bills, missing stations and pushes. */
import { shanghaiMonth } from '../../../domain/month.ts';
import { BILL_STATE_WORDS, showsReason } from '../../../domain/obstacles/bill-state.ts';
import { OBSTACLE_CODES, OBSTACLES, type ObstacleCode } from '../../../domain/obstacles/obstacles.ts';
import type { Case } from '../../../domain/overview/inbox.ts';
import { lateBillsOf } from '../../../domain/overview/late-bills.ts';
import type { CountedMonth, MonthFigures } from '../../../domain/overview/month-counts.ts';
import { billsOfReason, sumByReason } from '../../../domain/overview/month-states.ts';
import { type Bills, billsLink, link, subtractBills, sumOfBills } from '../../../domain/overview/today.ts';
import { countPushesNeedingAttention } from '../../../store/pushes/push-lists.ts';
import { caseOf, counted, type InboxSource, type Known } from './source.ts';

/** The bills with these obstacles are a detail of the source that shows their cause. */
const CAUSES: Partial<Record<ObstacleCode, string>> = {
  PAYMENT_STOPPED: 'PAYMENT_STOPS',
  OPEN_QUESTION: 'IMPORT_UNANSWERED',
  UNMATCHED_RESULT: 'RESULTS_UNMATCHED',
  PAYEE_WAITING: 'ACCOUNTS_WAITING',
  PAYING_ACCOUNT_WAITING: 'ACCOUNTS_WAITING',
  PAYEE_HELD: 'ACCOUNTS_HELD',
  PAYING_ACCOUNT_HELD: 'ACCOUNTS_HELD',
};

/** The failed bills of all months that are in no new order, whether they can be paid again or not (INB-6). */
export const FAILED_TRANSFERS: InboxSource = {
  code: 'TRANSFERS_FAILED',
  actor: 'CLERK',
  words(count) {
    const { en, zh } = counted('bill', 'awaiting a new payment attempt', '张账单尚未重付')(count);
    return { en: `Failed transfers: ${en}`, zh: `失败转账：${zh}` };
  },
  read: ({ months }) => [
    caseOf(sumOfBills(months.flatMap(({ figures }) => figures.failedPayments)), '/failed-transfers'),
  ],
};

export function countFailedOnHeldCards(months: readonly CountedMonth[]): number {
  const failed = months.flatMap(({ figures }) => figures.failedPayments);
  return sumOfBills(failed.filter(({ obstacle }) => obstacle === 'PAYEE_HELD')).bills;
}

export const BILL_SOURCES: readonly InboxSource[] = [
  {
    code: 'BLOCKED_IN_ORDER',
    actor: 'CLERK',
    words: counted('bill', 'in a payment order must not be paid now', '张账单已在付款单中，但现在不应付款'),
    read: ({ months }) =>
      months.flatMap(({ month, figures }) =>
        figures.arisenInOrders.flatMap(({ obstacle, ...bills }) => {
          if (obstacle === null || !OBSTACLES[obstacle].warnsDownload) return [];
          const to = billsLink(month, { state: 'BEING_PAID', obstacle });
          return { ...caseOf(bills, to), month, subject: OBSTACLES[obstacle].words };
        }),
      ),
  },
  {
    code: 'PAYMENTS_FAILED',
    actor: 'CLERK',
    words: counted('bill', 'whose payment failed', '张账单付款失败'),
    read: ofEachMonth((figures, month) =>
      caseOf(failedToPay(figures), billsLink(month, { state: 'TO_PAY', part: 'PAYMENT_FAILED' })),
    ),
  },
  {
    code: 'BILLS_TO_PAY',
    actor: 'CLERK',
    words: counted('bill', 'to pay', '张账单待付款'),
    read: ofEachMonth((figures, month) =>
      caseOf(
        subtractBills(billsOfReason(figures, null), failedToPay(figures)),
        billsLink(month, { state: 'TO_PAY', ...(failedToPay(figures).bills > 0 && { part: 'PAYABLE' }) }),
      ),
    ),
  },
  ...OBSTACLE_CODES.flatMap(sourceOfObstacle),
  {
    code: 'BILLS_MISMATCHED',
    actor: 'CLERK',
    within: ['NOT_VERIFIED'],
    words: counted('bill', 'with a difference', '张账单与我方账单不一致'),
    read: ofEachMonth((figures, month, { defaultMonth }) => {
      const has = (obstacle: ObstacleCode) => billsOfReason(figures, obstacle).bills > 0;
      // The bills of a partner that pays by itself get no verdict, so their differences wait only in the latest month.
      const isOpen = has('NOT_VERIFIED') || (has('NOT_APPLICABLE') && month === defaultMonth);
      const to = billsLink(month, { comparison: 'MISMATCHED', verification: 'NOT_VERIFIED' });
      // Paid bills may differ too, and a detail must not exceed its line.
      const isMore = figures.mismatchedToCheck.bills > billsOfReason(figures, 'NOT_VERIFIED').bills;
      return isOpen ? { ...caseOf(figures.mismatchedToCheck, to), ...(isMore && { within: [] }) } : [];
    }),
  },
  {
    code: 'VERIFICATIONS_LOST',
    actor: 'CLERK',
    within: ['NOT_VERIFIED'],
    words: counted(
      'verified bill',
      'sent again by the partner, to verify again',
      '张已核对的账单重新报送，需要再次核对',
    ),
    read: ofEachMonth(({ pushedAgain }, month) =>
      caseOf(pushedAgain, billsLink(month, { lostVerification: 'PUSHED_AGAIN' })),
    ),
  },
  {
    code: 'BILLS_LATE',
    actor: 'PARTNER',
    words: counted('bill', 'missing', '张账单缺报'),
    read: ofEachMonth((figures, month, { nowMs }) =>
      caseOf(
        lateBillsOf({ month, figures }, shanghaiMonth(nowMs)),
        link('missing-stations', { month, hideNotDue: 'true' }),
      ),
    ),
  },
  {
    code: 'PUSHES_WITH_EXCEPTIONS',
    // The push's page says for each row who must mend it.
    actor: 'CLERK',
    words: counted('push', 'with refused or failed bills', '次报送中有账单没有通过', 'pushes'),
    async read({ store, months }) {
      const having = months.filter(({ figures }) => figures.pushesWithExceptions > 0);
      if (having.length === 0) return [];
      if (having.length === 1) {
        const { month, figures } = having[0]!;
        return {
          month,
          count: figures.pushesWithExceptions,
          amount: figures.failed.amount,
          to: link('pushes', { month, needsAttention: 'true' }),
        };
      }
      // A push counts in each of its months, so their counts cannot be added up.
      const settled = months.filter((one) => !having.includes(one)).map(({ month }) => month);
      return {
        count: await countPushesNeedingAttention(store, settled),
        amount: sumOfBills(having.map(({ figures }) => figures.failed)).amount,
        to: '/pushes?needsAttention=true',
      };
    },
  },
];

/** The bills whose first obstacle is this one, if a person can remove it. Bills in an order are in the order's line. */
function sourceOfObstacle(obstacle: ObstacleCode): InboxSource[] {
  const { actor, state, words, cure } = OBSTACLES[obstacle];
  if (actor === 'NOBODY') return [];
  const cause = CAUSES[obstacle];
  const { en, zh } = BILL_STATE_WORDS[state];
  return [
    {
      code: obstacle,
      actor,
      words: showsReason(state)
        ? counted('bill', `– ${words.en}`, `张账单：${words.zh}`)
        : counted('bill', en.toLowerCase(), `张账单${zh}`),
      ...(cure?.page === undefined ? {} : { cure: { words: cure.words, page: cure.page } }),
      read:
        cause === undefined
          ? ofEachMonth((figures, month) =>
              caseOf(billsOfReason(figures, obstacle), billsLink(month, { obstacle })),
            )
          : ({ months }) => {
              const bills = sumByReason(months, obstacle);
              // The line of failed transfers has all of these bills already.
              if (obstacle === 'PAYEE_HELD' && bills.bills === countFailedOnHeldCards(months)) return [];
              return [{ ...caseOf(bills, billsLink(null, { obstacle })), within: [cause] }];
            },
    },
  ];
}

function failedToPay({ failedPayments }: MonthFigures): Bills {
  return sumOfBills(failedPayments.filter((one) => one.obstacle === null));
}

function ofEachMonth(read: (figures: MonthFigures, month: string, known: Known) => Case | []) {
  return (known: Known): Case[] =>
    known.months.flatMap(({ figures, month }) =>
      [read(figures, month, known)].flat().map((one) => ({ ...one, month })),
    );
}
