/**
 * Applies a clerk's decision to bank results: book, dismiss, undo the booking, or reopen (RES-4, RES-10). `RULES`
 * translates the decision into a "fact" about the result: it is true, false or undecided. The results of one bill are
 * decided together or not at all, independently of other bills. After an interruption, the same request can be sent
 * again.
 *
 * To keep concurrent changes out, each transaction locks the rows of the payment orders concerned and of their
 * versions. It also locks the stations' guards, the rows that are locked so that one transaction at a time changes a
 * station.
 */
import { inSteps } from '../../../domain/in-steps.ts';
import { findEarlierReturn } from '../../../domain/payments/results/find-original.ts';
import { hasComeBack } from '../../../domain/payments/results/place.ts';
import type {
  BankResultDecision,
  BankResultStatus,
} from '../../../domain/payments/results/unmatched-result.ts';
import type { Text } from '../../../domain/text.ts';
import { RefusedError } from '../../../errors/errors.ts';
import { recordOperation } from '../../../store/audit/operation-audit.ts';
import { listHolds } from '../../../store/payments/results/bank-result-holds.ts';
import {
  listBankResultsBy,
  listBankResultsOfMonths,
  moveBankResult,
  type StoredBankResult,
} from '../../../store/payments/results/bank-results.ts';
import type { Store } from '../../../store/store.ts';
import type { Transaction } from '../../../store/transaction.ts';
import { afterPayment } from '../../ledger/after-change.ts';
import type { Requester } from '../orders/second-person.ts';
import { refuse } from '../refusals.ts';
import { NOTHING_TO_TAKE_BACK } from './bill-books.ts';
import { holdOutdatedPayees } from './blame-accounts.ts';
import { bookEarlierBankResult, takeBackEarlierBankResult } from './earlier-payments.ts';
import { planFacts, type StatedFact, UNREADABLE } from './plan-facts.ts';
import { lockPayments, type OrderPayment } from './read-payments.ts';
import { type Group, writePlaces } from './take-bank-results.ts';

const BILLS_PER_STEP = 100;

export interface Author {
  readonly reason: string;
  readonly requester: Requester;
}

export interface Decision extends Author {
  readonly ids: readonly string[];
  readonly decision: BankResultDecision;
}

export interface Undecided {
  readonly id: string;
  readonly code: string;
  readonly message: Text;
}

const RULES = {
  BOOK: { from: ['OPEN'], says: 'TRUE' },
  DISMISS: { from: ['OPEN'], says: 'FALSE' },
  TAKE_BACK: { from: ['BOOKED'], says: 'FALSE' },
  REOPEN: { from: ['REPEAT', 'DISMISSED'], says: 'OPEN' },
} as const;

/** @returns the bank results that were not decided, and why */
export async function decideBankResults(store: Store, decision: Decision): Promise<Undecided[]> {
  const bankResults = await listBankResultsBy(store, 'id', decision.ids);
  const known = new Set(bankResults.map(({ id }) => id));
  const undecided = decision.ids
    .filter((id) => !known.has(id))
    .map((id) => undecidedOf(id, noSuchBankResult(id)));
  // The results of one bill, or of one bank statement line, are checked together, so they must be in the same
  // transaction.
  const rows = Map.groupBy(bankResults, (one) =>
    one.source === 'BANK' ? one.fileRow : (one.orderBillId ?? one),
  );
  for (const step of inSteps([...rows.values()], BILLS_PER_STEP))
    undecided.push(
      ...(await store.transaction('decide reports', (tx) => decideStep(tx, step.flat(), decision))),
    );
  return undecided;
}

export async function decideStep(
  tx: Transaction,
  step: readonly StoredBankResult[],
  decision: Decision,
): Promise<Undecided[]> {
  const valuesOf = (name: 'id' | 'orderBillId' | 'paymentOrderId') => step.flatMap((one) => one[name] ?? []);
  const payments = await lockPayments(tx, valuesOf('orderBillId'), valuesOf('paymentOrderId'), [
    ...monthsOf(step),
    ...(await listHolds(tx, valuesOf('id'))),
  ]);
  const undecided: Undecided[] = [];
  const attempt = async <Done>(some: readonly { readonly reportId: string }[], work: () => Promise<Done>) => {
    try {
      return [await work()];
    } catch (error) {
      if (!(error instanceof RefusedError)) throw error;
      undecided.push(...some.map(({ reportId }) => undecidedOf(reportId, error)));
      return [];
    }
  };

  const facts: StatedFact[] = [];
  for (const bankResult of await listBankResultsBy(tx, 'id', valuesOf('id'))) {
    const payment = payments.get(bankResult.orderBillId ?? '');
    facts.push(
      ...(await attempt([{ reportId: bankResult.id }], () => factOf(tx, bankResult, payment, decision))),
    );
  }
  const ofBills = Map.groupBy(facts, ({ bankResult }) => bankResult.orderBillId);
  const groups: Group[] = [];
  for (const [id, own] of ofBills)
    if (id !== null)
      groups.push(...(await attempt(own, () => planFacts(tx, payments.get(id)!, facts, decision.requester))));
  await writePlaces(tx, groups, { ...decision, decidedIds: facts.map(({ reportId }) => reportId) });
  for (const fact of ofBills.get(null) ?? [])
    await attempt([fact], () => decideWithoutBill(tx, fact, decision));

  const refused = new Set(undecided.map(({ id }) => id));
  await noteFacts(
    tx,
    facts.filter(({ reportId }) => !refused.has(reportId)),
    decision,
  );
  const waiting = groups.flatMap(({ places }) =>
    places.filter(
      ({ id, status, isConfirmed }) => status === 'OPEN' && isConfirmed && decision.ids.includes(id!),
    ),
  );
  return [...undecided, ...waiting.map(({ id }) => undecidedOf(id!, AWAITS_PAYMENT))];
}

/** @throws RefusedError */
async function factOf(
  tx: Transaction,
  bankResult: StoredBankResult,
  payment: OrderPayment | undefined,
  { decision, ids }: Decision,
): Promise<StatedFact> {
  const { from, says } = RULES[decision];
  if (!(from as readonly BankResultStatus[]).includes(bankResult.status)) throw wrongPlace(decision);
  const fact = { bankResult, reportId: bankResult.id, says };
  if (payment === undefined) return fact;
  const staying = payment.bankResults.filter(({ id }) => !ids.includes(id!));
  if (decision === 'TAKE_BACK' && hasComeBack({ ...payment, bankResults: staying }, bankResult))
    throw CAME_BACK;
  if (decision !== 'BOOK' || !bankResult.isByAccount || bankResult.doubt === 'REOPENED') return fact;
  const others = (await listBankResultsOfMonths(tx, monthsOf([bankResult]))).filter(
    ({ orderBillId }) => orderBillId !== bankResult.orderBillId,
  );
  const earlier = findEarlierReturn(bankResult, others);
  if (earlier === undefined) return fact;
  if (bankResult.time === null) throw mayRepeat(earlier.id);
  return { ...fact, says: 'REPEATS', repeatsId: earlier.id };
}

/**
 * Applies a clerk's decision to a bank result that belongs to no bill of a payment order: a payment from before
 * Rooftally, or a payment whose bill is unknown. Any refusal is thrown before the first write.
 */
async function decideWithoutBill(
  tx: Transaction,
  { bankResult, says }: StatedFact,
  { requester, reason }: Author,
): Promise<void> {
  const by = { actor: requester.name, reason };
  if (says === 'OPEN') {
    const mismatch = bankResult.namedAs === null ? 'REOPENED' : 'UNKNOWN_BILL';
    return moveBankResult(
      tx,
      bankResult,
      { status: 'OPEN', mismatch, doubt: 'REOPENED', repeatOfId: null },
      by,
    );
  }
  if (bankResult.status === 'BOOKED') return takeBackEarlierBankResult(tx, bankResult, by);
  if (says === 'FALSE')
    return moveBankResult(tx, bankResult, { status: 'DISMISSED', bookedEventId: null }, by);
  if (bankResult.source === 'EARLIER') return bookEarlierBankResult(tx, bankResult, by);
  if (bankResult.outcome === 'UNCLEAR') throw UNREADABLE;
  throw bankResult.namedAs === null ? NOTHING_TO_TAKE_BACK : UNKNOWN_BILL;
}

const ACTIONS = {
  TRUE: 'PAYMENT_RESULTS_BOOK',
  FALSE: 'PAYMENT_RESULTS_DISMISS',
  REPEATS: 'PAYMENT_RESULTS_REPEAT',
  OPEN: 'PAYMENT_RESULTS_REOPEN',
} as const;

/**
 * Call this after a clerk's decisions ("facts") about bank results are written. It records them in the audit log, and
 * puts a payee's account on hold if a confirmed result shows an account that we do not know. It also marks the months
 * of dismissed payments, so that later approvers are warned, and checks again whether the amounts that partners propose
 * to pay for these stations exceed the unpaid rent.
 */
export async function noteFacts(
  tx: Transaction,
  facts: readonly StatedFact[],
  { requester, reason }: Author,
): Promise<void> {
  const actionOf = ({ says, bankResult }: StatedFact) =>
    says === 'FALSE' && bankResult.status === 'BOOKED' ? 'PAYMENT_RESULTS_TAKE_BACK' : ACTIONS[says];
  const targetOf = ({ bankResult }: StatedFact) =>
    bankResult.paymentOrderId ?? `partner ${bankResult.partnerOrgId}`;
  for (const own of Map.groupBy(facts, (one) => `${actionOf(one)} ${targetOf(one)}`).values()) {
    const results = own.map(({ bankResult: { id, outcome, amount, orderBillId } }) => ({
      ...{ id, outcome, amount, orderBillId },
    }));
    const [action, target] = [actionOf(own[0]!), targetOf(own[0]!)] as const;
    await recordOperation(tx, {
      actor: requester.name,
      action,
      target,
      before: null,
      after: { results },
      reason,
    });
  }
  await holdOutdatedPayees(
    tx,
    facts.flatMap(({ says, bankResult }) => (says === 'TRUE' ? bankResult : [])),
    requester.name,
  );
  await afterPayment(tx, { pending: monthsOf(facts.map(({ bankResult }) => bankResult)) });
}

export function monthsOf(
  bankResults: readonly StoredBankResult[],
): Record<'platformStationId' | 'billYearMonth', string>[] {
  return bankResults.flatMap(({ platformStationId, billYearMonth }) =>
    platformStationId === null || billYearMonth === null ? [] : { platformStationId, billYearMonth },
  );
}

function undecidedOf(id: string, { code, detail }: RefusedError): Undecided {
  return { id, code, message: detail };
}

export const noSuchBankResult = (id: string) =>
  refuse('NO_SUCH_RESULT', { en: `There is no bank result ${id}.`, zh: `银行结果 ${id} 不存在。` });

function wrongPlace(decision: BankResultDecision): RefusedError {
  if (decision === 'TAKE_BACK')
    return refuse('NOT_BOOKED', { en: 'This bank result is not booked.', zh: '该结果未入账。' });
  return decision === 'REOPEN'
    ? refuse('NOT_CLOSED', {
        en: 'Only a duplicate or dismissed bank result can be reopened.',
        zh: '只有重复或已忽略的结果可以重新打开。',
      })
    : refuse('ALREADY_DECIDED', {
        en: 'This result was booked or dismissed already.',
        zh: '该结果已入账或已忽略。',
      });
}

const AWAITS_PAYMENT = refuse('NO_SUCH_PAYMENT', {
  en:
    'This bank result is marked as true, but no booked payment is large enough for it yet. ' +
    'Record or book the matching payment, and this result will be booked with it.',
  zh: '已记为属实，但还没有足额的已入账付款。录入或入账对应的付款后，它会随之入账。',
});

const mayRepeat = (id: string) =>
  refuse('MAY_REPEAT', {
    en:
      `This return has no date, and is identical to bank result ${id} of an earlier order. ` +
      'Click “Decide” in its row, and say whether it is a duplicate of that result.',
    zh: `这笔退票没有日期，且与此前付款单的结果 ${id} 相同。请点该行的“处理”，说明它是否与那条结果重复。`,
  });

const CAME_BACK = refuse('ALREADY_REVERSED', {
  en: 'This payment was returned or reversed. First mark the return or reversal as false under “Bank results”.',
  zh: '这笔付款已退票或已冲销。请先在“银行结果”中将那条结果改为“不属实”。',
});

const UNKNOWN_BILL = refuse('UNKNOWN_BILL', {
  en: 'The bill of this payment is unknown. Name its station and months, or dismiss it.',
  zh: '找不到这笔付款对应的账单。请为它指定电站和账期，或忽略该结果。',
});
