/** The results of a transfer, and the state that follows from them (TRL-5). A transfer has one result for each bill. */
import { amount, moneyText, sumOf } from '../../money.ts';
import { dayOf } from '../../month.ts';
import { isRestEvent } from '../../payments/results/payment-result.ts';
import type {
  BankResultSource,
  BankResultStatus,
  ResultOutcome,
} from '../../payments/results/unmatched-result.ts';
import {
  BANK_RESULT_SOURCE_WORDS,
  BANK_RESULT_STATUS_WORDS,
  RESULT_OUTCOME_WORDS,
} from '../../payments/results/unmatched-result-words.ts';
import type { Text } from '../../text.ts';
import { type Fact, fact, freeText, labelled } from './facts.ts';

interface Result {
  readonly orderBillId: string;
  readonly outcome: ResultOutcome;
  readonly amount: string | null;
  readonly resultTime: string | null;
  readonly reason: string | null;
  readonly actor: string | null;
  /** When Rooftally stored it. */
  readonly time: string;
}

/** A payment, a reversal (negative) or a failure in the books. */
export type Booking = Result & { readonly eventId: string };

export interface TrailBankResult extends Result {
  readonly status: BankResultStatus;
  readonly source: BankResultSource | null;
  readonly serialNo: string | null;
  readonly bookedEventId: string | null;
}

/** @param bookings oldest first; earlier releases have stored some without a bank result */
export function resultFacts(bookings: readonly Booking[], results: readonly TrailBankResult[]): Fact[] {
  const booked = withoutRests(bookings).map((booking) => {
    const result = results.find(({ bookedEventId }) => bookedEventId === booking.eventId);
    const one = { ...booking, source: result?.source ?? null, serialNo: result?.serialNo ?? null };
    return {
      ...fact('RESULT', 'THEN', partsOf(one), { ...one, actor: result?.actor ?? one.actor }),
      bill: one.orderBillId,
    };
  });
  const unbooked = results
    .filter(({ status }) => status !== 'BOOKED')
    .map((one) => ({
      ...fact('UNBOOKED_RESULT', 'TODAY', [BANK_RESULT_STATUS_WORDS[one.status], ...partsOf(one)], one),
      bill: one.orderBillId,
    }));
  return [
    ...(booked.length > 0 ? joinBills(booked) : [fact('RESULT', 'NOT_RECORDED', [])]),
    ...joinBills(unbooked),
  ];
}

function partsOf(one: Result & Pick<TrailBankResult, 'source' | 'serialNo'>): (Text | string | null)[] {
  return [
    RESULT_OUTCOME_WORDS[one.outcome],
    one.resultTime && dayOf(one.resultTime),
    labelled('serial number', '流水号', one.serialNo),
    one.source && BANK_RESULT_SOURCE_WORDS[one.source],
    freeText(one.reason),
  ];
}

/** A partial return is booked as the rest that stays, and then the reversal of the whole (RES-4). */
function withoutRests(bookings: readonly Booking[]): Booking[] {
  const rests = new Map<string, string | null>();
  return bookings.flatMap((one) => {
    const rest = rests.get(one.orderBillId);
    if (rests.delete(one.orderBillId)) return { ...one, amount: moneyText(sumOf([one.amount, rest])) };
    if (!isRestEvent(one.eventId)) return one;
    rests.set(one.orderBillId, one.amount);
    return [];
  });
}

/** Equal results of different bills are one result of the transfer. */
function joinBills(facts: readonly (Fact & { readonly bill: string })[]): Fact[] {
  const groups: (typeof facts)[number][][] = [];
  for (const one of facts) {
    const fits = (group: typeof facts) =>
      group.every(
        ({ text, actor, bill }) => text.en === one.text.en && actor === one.actor && bill !== one.bill,
      );
    const group = groups.find(fits);
    if (group === undefined) groups.push([one]);
    else group.push(one);
  }
  return groups.map((group) => {
    const { bill: _, ...first } = group[0]!;
    return { ...first, amount: first.amount && moneyText(sumOf(group.map((one) => one.amount))) };
  });
}

export function stateFact(
  ordered: string,
  bookings: readonly Booking[],
  results: readonly TrailBankResult[],
  isWithdrawn: boolean,
): Fact {
  const paid = sumOf(bookings.map((one) => one.amount));
  const last = bookings.at(-1);
  const unanswered = isWithdrawn
    ? { en: 'Withdrawn', zh: '已撤销' }
    : { en: 'No result is booked yet', zh: '尚无已入账的付款结果' };
  const unpaid = last === undefined ? unanswered : RESULT_OUTCOME_WORDS[last.outcome];
  const asPaid = paid.equals(amount(ordered))
    ? { en: 'Paid', zh: '已付' }
    : { en: 'The paid amount differs from the transfer', zh: '已付金额与转账金额不符' };
  const isOpen = results.some(({ status }) => status === 'OPEN');
  const parts = [
    paid.isZero() ? unpaid : asPaid,
    isOpen && { en: 'a bank result awaits a decision', zh: '有银行结果待处理' },
  ];
  return fact('STATE', 'TODAY', parts, { amount: moneyText(paid) });
}
