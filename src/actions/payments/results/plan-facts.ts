/**
 * Works out an order bill's books after a clerk's decisions ("facts") about its bank results, and refuses decisions
 * that would count money twice (RES-4).
 */
import { lineIdOf, SUM_KEY } from '../../../domain/bank/candidate.ts';
import { amount, sumOf } from '../../../domain/money.ts';
import { type Fact, placeFacts } from '../../../domain/payments/results/place-bank-results.ts';
import { listLinesBy } from '../../../store/bank/lines.ts';
import type { Db } from '../../../store/db.ts';
import { listBankResultsBy, type StoredBankResult } from '../../../store/payments/results/bank-results.ts';
import { listMonthStates } from '../../../store/payments/results/earlier-payments.ts';
import { type Requester, requireApproved } from '../orders/second-person.ts';
import { refuse } from '../refusals.ts';
import { BillBooks } from './bill-books.ts';
import type { OrderPayment } from './read-payments.ts';
import type { Group } from './take-bank-results.ts';

export interface StatedFact extends Fact {
  readonly bankResult: StoredBankResult;
}

/**
 * Plans the decisions about one bill. It writes nothing.
 * @param facts all decisions of the request, including those about other bills
 * @throws RefusedError
 */
export async function planFacts(
  db: Db,
  payment: OrderPayment,
  facts: readonly StatedFact[],
  requester: Requester,
): Promise<Group & { readonly paid: string }> {
  const own = facts.filter(({ bankResult }) => bankResult.orderBillId === payment.bill.orderBillId);
  const confirmed = own.flatMap(({ says, bankResult }) => (says === 'TRUE' ? bankResult : []));
  if (confirmed.some(({ outcome }) => outcome === 'UNCLEAR')) throw UNREADABLE;
  for (const bankResult of confirmed) await requireNotCounted(db, bankResult);
  const books = new BillBooks(payment, requester.name);
  if (books.releases && confirmed.length > 0) requireApproved(payment.order);
  for (const bankResult of confirmed) await requireRoomInSum(db, bankResult, facts);
  const [before, places] = [books.paid, placeFacts(payment, own)];
  books.follow(places, ({ id }) => `planned-${id}`, null);
  if (amount(books.paid).greaterThan(before)) await requireNoOtherOrder(db, payment);
  return { order: payment.order, payment, places, paid: books.paid };
}

/**
 * Refuses to book a duplicate bank result whose money is already booked through its original. That is so if a clerk has
 * divided the result among months by hand (ASSIGNED), or if it came from a bank statement line that has since been
 * matched with a booking (EXPLAINED).
 */
async function requireNotCounted(db: Db, { status, mismatch, repeatOfId }: StoredBankResult): Promise<void> {
  if (status !== 'REPEAT' || (mismatch !== 'ASSIGNED' && mismatch !== 'EXPLAINED')) return;
  const [original] = await listBankResultsBy(db, 'id', [repeatOfId!]);
  if (original?.status === 'BOOKED')
    throw refuse('ALREADY_DECIDED', {
      en:
        `This money is already booked as bank result ${original.id}, for ` +
        `${original.billYearMonth}. If that is wrong, reverse that booking first.`,
      zh: `这笔钱已作为结果 ${original.id} 记入 ${original.billYearMonth} 账期。如有误，请先冲销那条结果。`,
    });
}

/**
 * Refuses a higher paid amount while another order contains the month. That order's amount was fixed without this
 * payment, so it would pay the month again.
 */
async function requireNoOtherOrder(db: Db, { bill, order, isLocked, closedBecause }: OrderPayment) {
  if (isLocked && closedBecause !== 'OTHER_VERSION') return;
  const [state] = await listMonthStates(db, [{ ...bill, partnerOrgId: order.partnerOrgId }]);
  const orderNo = state!.lockedBy;
  if (orderNo === null) return;
  throw refuse('MONTH_IN_PAYMENT', {
    en:
      `Payment order ${orderNo} contains this month and would pay it again. Remove the ` +
      'bill from that order, or record its result there. Then book this payment.',
    zh: `该账期已在付款单 ${orderNo} 中，可能再次付款。请先将账单移出该付款单，或录入它的银行结果，再将这笔付款入账。`,
  });
}

/**
 * Refuses to confirm more of a batch's transfers as paid than the bank statement allows. For example, the bank has
 * debited the batch's whole total, but two of its transfers of 110 yuan are booked as failed. The statement shows one
 * credit of 110 yuan, without a payee's name. So one of the two transfers really came back, and a clerk can confirm
 * only one as paid.
 */
async function requireRoomInSum(
  db: Db,
  bankResult: StoredBankResult,
  facts: readonly StatedFact[],
): Promise<void> {
  if (bankResult.rowDigest === null || bankResult.outcome !== 'PAID' || bankResult.status === 'BOOKED')
    return;
  const [line] = await listLinesBy(db, 'id', [lineIdOf(bankResult) ?? []].flat());
  if (line === undefined || !SUM_KEY.test(line.subject ?? '') || line.issue === 'SECOND_DEBIT') return;
  const wholeOf = (one: StoredBankResult) => one.wholeAmount ?? one.amount;
  const credits = (await listLinesBy(db, 'countsFor', [line.subject!])).filter(
    (one) => one.subject === line.subject && one.amount === wholeOf(bankResult),
  );
  if (credits.length === 0) return;
  // A duplicate counts as paid here, because its original accounts for the money.
  const isTrue = ({ id, status }: StoredBankResult) => {
    const says = facts.find(({ reportId }) => reportId === id)?.says;
    return says === undefined ? status === 'BOOKED' || status === 'REPEAT' : says === 'TRUE';
  };
  const equal = (await listBankResultsBy(db, 'rowDigest', [bankResult.rowDigest])).filter(
    (one) => wholeOf(one) === wholeOf(bankResult) && (one.mismatch !== 'EXPLAINED' || isTrue(one)),
  );
  const unpaid = [...Map.groupBy(equal, (one) => one.orderBillId).values()].filter(
    (own) => !own.some(isTrue),
  );
  if (sumOf(unpaid.map(([one]) => one!.amount)).lessThan(sumOf(credits.map((one) => one.amount))))
    throw refuse('MORE_THAN_THE_STATEMENT', {
      en:
        `The bank statement shows that ${credits.length} of this batch’s transfers ` +
        `of ${wholeOf(bankResult)} came back, but does not name the payees. Ask the ` +
        'bank which transfers came back, and book only the others.',
      zh: `银行流水显示，本批 ${wholeOf(bankResult)} 元的转账有 ${credits.length} 笔已退回，但未写明户名。请向银行核实是哪几笔，只将其余的入账。`,
    });
}

export const UNREADABLE = refuse('RESULT_UNCLEAR', {
  en: 'The row could not be read. Record what the bank has done, and then dismiss this bank result.',
  zh: '该行无法识别。请先录入银行的实际结果，再忽略这条记录。',
});
