/**
 * Books an open bank result to the months that a clerk names, either to all of them or to none (RES-12). Each month
 * gets a new bank result, and the open result becomes a duplicate, so that the money counts once.
 *
 * To keep concurrent changes out, the transaction locks the rows of the payment orders concerned and of their versions.
 * It also locks the station's guard, the row that is locked so that one transaction at a time changes a station.
 */

import { moneyText, sumOf } from '../../../domain/money.ts';
import { standingPayments } from '../../../domain/payments/results/result-history.ts';
import { RefusedError } from '../../../errors/errors.ts';
import type { Db } from '../../../store/db.ts';
import { findPaymentHold } from '../../../store/installation/payment-holds.ts';
import { findLockedOrderBillId } from '../../../store/payments/hold/recovery.ts';
import {
  insertBankResult,
  listBankResultsBy,
  moveBankResult,
  type NewBankResult,
  type StoredBankResult,
} from '../../../store/payments/results/bank-results.ts';
import { listMonthStates } from '../../../store/payments/results/earlier-payments.ts';
import {
  type BillWithOrder,
  listListedBills,
  listOrdersOfBills,
} from '../../../store/payments/results/named-order-bills.ts';
import type { Store } from '../../../store/store.ts';
import { afterPayment } from '../../ledger/after-change.ts';
import { refuse } from '../refusals.ts';
import { joinShares, withOtherMonths } from './bank-results-of-transfer.ts';
import { NOTHING_TO_TAKE_BACK } from './bill-books.ts';
import { type Decision, decideStep, monthsOf } from './decide-bank-results.ts';
import { lockPayments, type OrderPayment } from './read-payments.ts';
import { subjectOf } from './take-bank-results.ts';

/**
 * If a month was never on a payment list for the bank, its money is booked like a payment from before Rooftally (an
 * "earlier payment"). Those normally come from a file import and need its id. This id means "no import".
 */
const NO_IMPORT = '0';

interface Assignment extends Pick<Decision, 'reason' | 'requester'> {
  readonly partnerOrgId: string;
  readonly platformStationId: string;
  /** If set, each amount must equal the outstanding amount of its month. */
  readonly isExact?: boolean;
  /** Each month occurs once. Amounts are above 0. */
  readonly months: readonly { readonly billYearMonth: string; readonly amount?: string | undefined }[];
}

/** @returns the ids of the new bank results. @throws RefusedError */
export function assignBankResult(store: Store, id: string, assignment: Assignment): Promise<string[]> {
  const { partnerOrgId, platformStationId, months, reason, requester } = assignment;
  const station = { partnerOrgId, platformStationId };
  return store.transaction('assign report', async (tx) => {
    const listed = await listTakingBills(tx, assignment);
    const seen = await listBankResultsBy(tx, 'id', await withOtherMonths(tx, [id]));
    const bills = [...listed, ...seen].flatMap((one) => one.orderBillId ?? []);
    const payments = await lockPayments(tx, bills, [], [station]);
    const shares = await listBankResultsBy(
      tx,
      'id',
      seen.map((one) => one.id),
    );
    if (shares.length === 0 || !shares.every(isAssignable)) throw NOT_UNKNOWN;
    const bankResult = joinShares(shares);
    requireSum(bankResult, months);
    const states = await listMonthStates(
      tx,
      months.map((one) => ({ ...station, ...one })),
    );
    const ids: string[] = [];
    for (const [at, { billYearMonth, amount = null }] of months.entries()) {
      const { billAmount, paid } = states[at]!;
      if (assignment.isExact && !sumOf([paid, amount]).equals(billAmount ?? 0)) throw MONTHS_CHANGED;
      const own = listed
        .filter((one) => one.billYearMonth === billYearMonth)
        .map((one) => payments.get(one.orderBillId)!);
      const payment = choosePayment(bankResult, own);
      if (payment === undefined && (bankResult.outcome !== 'PAID' || billAmount === null))
        throw noBill(billYearMonth);
      const subject: Partial<NewBankResult> =
        payment === undefined
          ? {
              ...station,
              billYearMonth,
              paymentOrderId: null,
              orderBillId: null,
              source: 'EARLIER',
              importId: NO_IMPORT,
              bankReason: bankResult.namedAs,
            }
          : subjectOf(payment.order, payment);
      const share = {
        amount: bankResult.amount && amount,
        wholeAmount: months.length > 1 ? bankResult.amount : null,
      };
      const fresh = {
        namedAs: null,
        rowDigest: null,
        eventId: null,
        contentDigest: null,
        doubt: null,
        isConfirmed: false,
      };
      ids.push(
        await insertBankResult(
          tx,
          { ...bankResult, ...subject, ...share, ...fresh, mismatch: 'ASSIGNED' },
          requester.name,
        ),
      );
    }
    const moved = {
      status: 'REPEAT',
      mismatch: 'ASSIGNED',
      repeatOfId: ids[0]!,
      isConfirmed: false,
    } as const;
    for (const share of shares) await moveBankResult(tx, share, moved, { actor: requester.name, reason });
    await afterPayment(tx, { pending: monthsOf(shares) });
    const undecided = await decideStep(tx, await listBankResultsBy(tx, 'id', ids), {
      ids,
      decision: 'BOOK',
      reason,
      requester,
    });
    // A partial return whose payment is not booked yet is no error. It stays open in its month.
    const refused = undecided.find(({ code }) => code !== NOTHING_TO_TAKE_BACK.code);
    if (refused !== undefined) throw refuse(refused.code, refused.message);
    return ids;
  });
}

function isAssignable({ status, outcome, namedAs, orderBillId }: StoredBankResult): boolean {
  return status === 'OPEN' && (namedAs !== null || (orderBillId !== null && outcome !== 'REVERSED'));
}

/**
 * Finds the named months' bills in payment orders to which the bank result can be booked: those that were on a payment
 * list for the bank, oldest first. After a backup is restored, all payments are on hold, and a payment list may have
 * been lost. During that hold, the bills of the orders that currently lock these months are added, even without a list
 * (HLD-5).
 */
async function listTakingBills(db: Db, assignment: Assignment): Promise<BillWithOrder[]> {
  const months = assignment.months.map((one) => one.billYearMonth);
  const listed = await listListedBills(db, assignment, months);
  if ((await findPaymentHold(db)) === null) return listed;
  const lockedIds: (string | null)[] = [];
  for (const month of months)
    lockedIds.push(await findLockedOrderBillId(db, assignment.platformStationId, month));
  const inOrders = await listOrdersOfBills(
    db,
    lockedIds.filter((id) => id !== null),
  );
  return [...listed, ...inOrders.filter(({ partnerOrgId }) => partnerOrgId === assignment.partnerOrgId)];
}

/**
 * Chooses among a month's order bills. A return goes to the latest one that is still paid, and anything else to the
 * latest one.
 */
function choosePayment(
  { outcome }: StoredBankResult,
  payments: readonly OrderPayment[],
): OrderPayment | undefined {
  const paid = payments.findLast(({ history }) => standingPayments(history).length > 0);
  return (outcome === 'RETURNED' ? paid : undefined) ?? payments.at(-1);
}

function requireSum({ amount }: StoredBankResult, months: Assignment['months']): void {
  const sum = sumOf(months.map((one) => one.amount));
  if (amount === null || (sum.equals(amount) && months.every((one) => one.amount !== undefined))) return;
  throw new RefusedError('invalid', 'SUM_DIFFERS', {
    en: `Each month needs an amount, and together they must be ${amount}. They are ${moneyText(sum)}.`,
    zh: `每个账期都须填写金额，合计须为 ${amount}，现为 ${moneyText(sum)}。`,
  });
}

const MONTHS_CHANGED = refuse('MONTHS_CHANGED', {
  en: 'The unpaid amount of a month has just changed. Try again.',
  zh: '账期的未付金额刚刚发生变化，请重试。',
});

const NOT_UNKNOWN = refuse('NOT_UNKNOWN', {
  en:
    'Only a payment, failure or return that still needs a decision can be ' +
    'booked to months. Earlier payments cannot be booked this way.',
  zh: '只能为待处理的付款、失败或退票指定账期，历史付款除外。',
});

const noBill = (month: string): RefusedError =>
  refuse('NO_SUCH_BILL', {
    en:
      `The station has no record in ${month} that matches this bank result. A payment needs a bill ` +
      'for the month; a failure or return needs a payment list that included the month.',
    zh: `该电站在 ${month} 没有可对应的记录。付款须有账单；失败或退票须曾列入付款清单。`,
  });
