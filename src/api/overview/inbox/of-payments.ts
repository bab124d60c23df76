/** The inbox's sources about payments: the hold, orders, results, overpayments, bank accounts and reconciliation. */

import type { WaitingOrder } from '../../../actions/payments/orders/next-errand.ts';
import { MONTH_STATE_WORDS } from '../../../domain/bank/bank-words.ts';
import type { Case } from '../../../domain/overview/inbox.ts';
import { sumByReason } from '../../../domain/overview/month-states.ts';
import { link } from '../../../domain/overview/today.ts';
import {
  CASHIER_ERRANDS,
  ORDER_ERRAND_WORDS,
  ORDER_ERRANDS,
} from '../../../domain/payments/orders/order-step.ts';
import type { OrderWork } from '../../../domain/payments/orders/order-work.ts';
import { listWaitingEvents } from '../../../store/household-events/household-events.ts';
import { findGapStart, findPaymentHold } from '../../../store/installation/payment-holds.ts';
import { isoInstant } from '../../../store/instant.ts';
import {
  countAccounts,
  countFailedSubmits,
  countHeldWithWaitingReplacement,
  countPaymentStops,
  countStopsAt,
  listEnterersOfWaitingAccounts,
  listRequestersOfSettlements,
} from '../../../store/overview/waiting.ts';
import { sumPendingSettlements } from '../../../store/payments/overpayments/settlements.ts';
import { sumOpenResults } from '../../../store/payments/results/bank-results.ts';
import { countFailedOnHeldCards, FAILED_TRANSFERS } from './of-bills.ts';
import { counted, type InboxSource, namedInAll, subjectOf } from './source.ts';

export const PAYMENT_HOLD: InboxSource = {
  code: 'PAYMENTS_ON_HOLD',
  actor: 'ADMIN',
  words: () => ({
    en: 'All payments are on hold until the books are checked against the bank',
    zh: '已全部止付，等待与银行核实',
  }),
  async read({ store }) {
    const hold = await findPaymentHold(store);
    return hold === null ? [] : { count: 1, since: hold.heldTime, to: '/payment-hold' };
  },
};

export const DATA_GAP: InboxSource = {
  code: 'DATA_GAP',
  actor: 'CLERK',
  isForCashier: true,
  words: () => ({
    en: 'Data may be missing: confirm the last download before the next payment',
    zh: '数据可能缺失：下次付款前请确认最后一次下载',
  }),
  async read({ store }) {
    const since = await findGapStart(store);
    return since === null ? [] : { count: 1, since, to: '/payment-hold' };
  },
};

export const PAYMENT_SOURCES: readonly InboxSource[] = [
  ...ORDER_ERRANDS.map((errand): InboxSource => {
    const { en, zh } = ORDER_ERRAND_WORDS[errand];
    return {
      code: `ORDER_${errand}`,
      actor: 'CLERK',
      isForCashier: CASHIER_ERRANDS.includes(errand),
      words: () => ({ en: `Payment order: ${en}`, zh: `付款单待${zh}` }),
      read: ({ orders }) =>
        orders.flatMap((order) =>
          order.work.filter((one) => one.errand === errand).map((one) => caseOfOrder(order, one)),
        ),
    };
  }),
  {
    code: 'SUBMITS_FAILED',
    actor: 'CLERK',
    words: counted('payment submission', 'that failed', '次付款提交失败'),
    read: async ({ store }) => ({
      ...(await countFailedSubmits(store)),
      to: '/payment-orders?step=SUBMIT',
    }),
  },
  {
    code: 'RESULTS_UNMATCHED',
    actor: 'CLERK',
    words: counted('unmatched bank result', 'to decide', '条银行结果与账面不符'),
    read: async ({ store }) => ({
      ...(await sumOpenResults(store)),
      to: link('unmatched-results', { status: 'OPEN' }),
    }),
  },
  {
    code: 'BILLS_OVERPAID',
    actor: 'CLERK',
    words: counted('overpaid month', 'to settle', '个账期多付，尚未处理'),
    read: ({ openWork }) =>
      openWork
        .filter(({ reason }) => reason === 'BILL_OVERPAID')
        .map(({ parts, amount }) => ({
          count: Number(parts),
          amount,
          to: '/owner-balances?reason=BILL_OVERPAID',
        })),
  },
  {
    code: 'SETTLEMENTS_PENDING',
    actor: 'CLERK',
    within: ['BILLS_OVERPAID'],
    words: counted('settlement', 'of overpayments to approve', '项多付处理待批准'),
    read: async ({ store }) => ({
      ...(await sumPendingSettlements(store)),
      except: namedInAll((await listRequestersOfSettlements(store)).map((name) => [name])),
      to: '/owner-decisions?status=PENDING',
    }),
  },
  {
    code: 'ACCOUNTS_WAITING',
    actor: 'CLERK',
    words: counted('bank account', 'to approve', '个银行账户待批准'),
    read: async ({ store }) => ({
      ...(await countAccounts(store, 'WAITING')),
      except: namedInAll(
        (await listEnterersOfWaitingAccounts(store)).map((one) => [
          one.enteredBy,
          one.uploadedBy ?? one.enteredBy,
        ]),
      ),
      to: link('bank-accounts', { status: 'WAITING' }),
    }),
  },
  {
    code: 'ACCOUNTS_HELD',
    actor: 'CLERK',
    words: counted(
      'bank account',
      'on hold: enter new account details or allow payments again',
      '个银行账户已止付，等待变更或解除止付',
    ),
    async read({ store, months }) {
      const followsFailures =
        countFailedOnHeldCards(months) > 0 && sumByReason(months, 'PAYING_ACCOUNT_HELD').bills === 0;
      const waiting = await countHeldWithWaitingReplacement(store);
      const subject = {
        en: `${waiting} of them with a replacement awaiting approval`,
        zh: `其中 ${waiting} 个已录入新账户，等待批准`,
      };
      return {
        ...(await countAccounts(store, 'HELD')),
        ...(waiting > 0 && { subject }),
        within: followsFailures ? [FAILED_TRANSFERS.code] : [],
        to: link('bank-accounts', { status: 'HELD' }),
      };
    },
  },
  {
    code: 'PAYMENT_STOPS',
    actor: 'CLERK',
    words: counted('station', 'with a payment stop', '个电站已止付'),
    async read({ store }) {
      const stops = await countPaymentStops(store);
      const events = stops.count === 0 ? [] : await listWaitingEvents(store);
      const ofEvents = await countStopsAt(
        store,
        events.map(({ platformStationId }) => platformStationId),
      );
      return {
        ...stops,
        within: ofEvents === stops.count ? ['HOUSEHOLD_EVENT_WAITING'] : [],
        to: '/households?only=STOPPED',
      };
    },
  },
  {
    code: 'MONTHS_UNRECONCILED',
    actor: 'CLERK',
    words: counted('paying account', 'to reconcile', '个付款账户待银行对账'),
    read({ bankMonths }) {
      const due = bankMonths.filter(({ isDue }) => isDue);
      return [...Map.groupBy(due, ({ month }) => month)].map(([month, accounts]) => {
        if (accounts.length > 1) return { month, count: accounts.length, to: '/bank' };
        const { accountId, holder, accountNo, state } = accounts[0]!;
        const subject = subjectOf(`${holder} ${accountNo}`, MONTH_STATE_WORDS[state]);
        return { month, count: 1, subject, to: `/bank/reconciliation?accountId=${accountId}&month=${month}` };
      });
    },
  },
];

function caseOfOrder(
  { id, orderNo, partnerName, ...order }: WaitingOrder,
  { errand, ...work }: OrderWork,
): Case {
  const hasFailed = order.step === 'SUBMIT' && order.lastVersionStatus === 'BUILD_FAILED';
  return {
    count: 1,
    ...work,
    since: isoInstant(order.createTime),
    subject: subjectOf(orderNo, partnerName),
    within: hasFailed ? ['SUBMITS_FAILED'] : [],
    to: errand === 'AUDIT' ? `/payment-audit?order=${id}` : `/payment-orders/${id}`,
  };
}
