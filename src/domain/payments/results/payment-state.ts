/**
 * Decides from a payment's bank results which of them can be booked automatically, as a table of cases (RES-9). The
 * sequence of the results does not matter. If they contradict each other, none is accepted, and a clerk decides.
 */
import { amount, sumOf } from '../../money.ts';
import type { BankResult } from './bank-result.ts';
import { isSameAmount } from './result-history.ts';
import { areProvenTwo } from './same-movement.ts';

interface Movements<Movement> {
  readonly payments: readonly Movement[];
  readonly returns: readonly Movement[];
  readonly failures: readonly Movement[];
  /** The amount that was ordered. */
  readonly ordered: string;
}

interface Case {
  readonly state: string;
  when(movements: Movements<BankResult>): boolean;
  /** The bank results that are booked automatically in this case. */
  accepts<Movement extends BankResult>(movements: Movements<Movement>): readonly Movement[];
}

const nothing = (): never[] => [];

/** The first case that fits applies. */
const CASES = [
  {
    state: 'DISPUTED',
    when: ({ payments, failures }) => payments.length > 0 && failures.length > 0,
    accepts: nothing,
  },
  {
    state: 'FAILED',
    when: ({ failures }) => failures.length > 0,
    accepts: ({ failures }) => failures.slice(0, 1),
  },
  {
    // Many banks' files have only the return, and never the payment before it.
    state: 'CAME_BACK',
    when: ({ payments, returns, ordered }) =>
      payments.length === 0 &&
      returns.length === 1 &&
      returns.every((one) => one.source === 'FILE' && !one.isByAccount && isSameAmount(one.amount, ordered)),
    accepts: ({ returns }) => returns,
  },
  { state: 'UNANSWERED', when: ({ payments }) => payments.length === 0, accepts: nothing },
  {
    state: 'PAID',
    when: ({ payments, ordered }) =>
      sumOf(payments.map((one) => one.amount)).lessThanOrEqualTo(ordered) &&
      payments.every((one, at) => payments.slice(at + 1).every((other) => areProvenTwo(one, other))),
    accepts: ({ payments }) => payments,
  },
  {
    state: 'PAID_TOO_MUCH',
    when: () => true,
    accepts: ({ payments, ordered }) =>
      payments.filter((one) => amount(one.amount).equals(ordered)).slice(0, 1),
  },
] as const satisfies readonly Case[];

export interface PaymentState<Movement> {
  readonly state: (typeof CASES)[number]['state'];
  readonly accepted: readonly Movement[];
}

/** @param bankResults one for each transaction: no duplicates, and none that is dismissed or in doubt */
export function stateOfPayment<Movement extends BankResult>(
  bankResults: readonly Movement[],
  ordered: string,
): PaymentState<Movement> {
  const {
    PAID = [],
    RETURNED = [],
    FAILED = [],
  } = Object.groupBy(bankResults.toSorted(byTime), (one) => one.outcome);
  const movements = { payments: PAID, returns: RETURNED, failures: FAILED, ordered };
  const { state, accepts } = CASES.find(({ when }: Case) => when(movements))!;
  return { state, accepted: (accepts as Case['accepts'])(movements) };
}

/**
 * Sorts bank results by time. Ties are broken by their other values, so that the outcome never depends on the order of
 * a file's rows.
 */
export function byTime(one: BankResult, other: BankResult): number {
  const keyOf = (bankResult: BankResult) =>
    [bankResult.time ?? 'none', bankResult.serialNo, bankResult.eventId, bankResult.amount].join(' ');
  return keyOf(one).localeCompare(keyOf(other), 'en');
}
