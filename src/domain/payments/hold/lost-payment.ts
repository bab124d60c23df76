/** Decides which months a payment of a lost list has paid, or why a person must say it (HLD-5). */

import { amount, sumOf } from '../../money.ts';
import { dayOf } from '../../month.ts';
import { findReferences } from '../lists/payment-reference.ts';
import { type PaidMonth, purposeOf, purposeOfRent } from '../lists/transfer.ts';
import type { PlacedBankResult } from '../results/bank-result.ts';
import { isSameDay } from '../results/same-movement.ts';
import { type LostPaymentVerdict, NO_RESULT_YET } from './payment-hold.ts';

export interface PayableMonth {
  readonly partnerOrgId: string;
  readonly platformStationId: string;
  readonly billYearMonth: string;
  /** Still unpaid; above 0. */
  readonly amount: string;
  /** Of the month's payee; null without one. */
  readonly lastFour: string | null;
  readonly isOnList: boolean;
  /** The months that the purpose of its transfer would name. */
  readonly paidMonths: readonly PaidMonth[];
}

export interface LostPayment {
  readonly bankResult: PlacedBankResult;
  /** The other bank results with its reference, or else with its name, and those of `mayBeSamePayment`. */
  readonly others: readonly PlacedBankResult[];
  /** Of the stations that it fits, oldest first. */
  readonly months: readonly PayableMonth[];
  readonly missingSince: string | null;
}

export interface LostPaymentPlan {
  readonly verdict: LostPaymentVerdict;
  /** Empty unless the verdict is `FITS` or `OLDEST_FITS`. */
  readonly months: readonly PayableMonth[];
}

export function planLostPayment(payment: LostPayment): LostPaymentPlan {
  const verdict = findObstacle(payment);
  if (verdict !== null) return { verdict, months: [] };
  const runs = listFittingRuns(payment);
  const [first] = runs;
  if (first === undefined) return { verdict: 'NO_MONTHS', months: [] };
  if (runs.some(([one]) => stationOf(one!) !== stationOf(first[0]!)))
    return { verdict: 'SEVERAL_STATIONS', months: [] };
  return { verdict: runs.length === 1 ? 'FITS' : 'OLDEST_FITS', months: first };
}

/** For two bank results of one station. A bank may give the reference in one of its exports, and not in another. */
export function mayBeSamePayment(one: PlacedBankResult, other: PlacedBankResult): boolean {
  const lacksReference = [one, other].some(
    ({ namedAs }) => namedAs !== null && findReferences(namedAs).length === 0,
  );
  return (
    lacksReference && one.amount !== null && one.amount === other.amount && isSameDay(one.time, other.time)
  );
}

/** The first case that fits applies. */
function findObstacle({ bankResult, others, months, missingSince }: LostPayment): LostPaymentVerdict | null {
  const { outcome, time, namedAs, doubt } = bankResult;
  const hasReference = findReferences(namedAs!).length > 0;
  const clear = others.filter((one) => one.outcome !== 'UNCLEAR' && !namesOtherMonth(one, bankResult));
  const standing = clear.filter((one) => one.status === 'OPEN' || one.mismatch === 'ASSIGNED');
  if (doubt === 'REOPENED') return 'OTHER_REPORTS';
  if (isPending(bankResult)) return clear.length > 0 ? 'MOVED_NOTHING' : 'UNANSWERED';
  if (outcome === 'UNCLEAR') return 'UNANSWERED';
  if (standing.some((one) => one.outcome !== 'FAILED' || outcome !== 'FAILED')) return 'OTHER_REPORTS';
  if (outcome === 'FAILED' && hasReference) return 'MOVED_NOTHING';
  if (outcome !== 'PAID') return 'NO_PAYMENT';
  // Without a reference, only its day tells the payment from one that the books have.
  if (!hasReference && (time === null || missingSince === null || dayOf(time) < dayOf(missingSince)))
    return 'MAY_BE_OLD';
  return months.some(({ isOnList }) => isOnList) ? 'LIST_AT_BANK' : null;
}

function isPending({ outcome, bankReason }: PlacedBankResult): boolean {
  return outcome === 'UNCLEAR' && bankReason === NO_RESULT_YET;
}

/** A row of our own list is named by reference, station and month. */
function monthIn({ namedAs }: PlacedBankResult): string | undefined {
  return / (\d{4}-\d\d)$/.exec(namedAs!)?.[1];
}

function namesOtherMonth(one: PlacedBankResult, other: PlacedBankResult): boolean {
  return new Set([one, other].flatMap((bankResult) => monthIn(bankResult) ?? [])).size > 1;
}

const stationOf = (month: PayableMonth): string => `${month.partnerOrgId}/${month.platformStationId}`;

/**
 * The runs of a station's payable months that have the bank result's payee and sum, and the months that its row names.
 */
function listFittingRuns({ bankResult, months }: LostPayment): PayableMonth[][] {
  const { accountLastFour, bankReason, namedAs } = bankResult;
  const [reference] = findReferences(namedAs!);
  const own = months.filter(
    ({ lastFour, billYearMonth }) =>
      (accountLastFour ?? lastFour) === lastFour && (monthIn(bankResult) ?? billYearMonth) === billYearMonth,
  );
  // Lists of earlier releases name the bills' own months.
  const hasPurpose = (run: readonly PayableMonth[]): boolean =>
    reference === undefined ||
    bankReason === null ||
    [
      purposeOfRent(
        reference,
        run.flatMap((one) => one.paidMonths),
      ),
      purposeOf(
        reference,
        run.map((one) => one.billYearMonth),
      ),
    ].includes(`${reference} ${bankReason}`);
  return [...Map.groupBy(own, stationOf).values()]
    .flatMap((all) =>
      all.flatMap((_, from) => all.slice(from).map((_, at) => all.slice(from, from + at + 1))),
    )
    .filter(
      (run) => sumOf(run.map((one) => one.amount)).equals(amount(bankResult.amount)) && hasPurpose(run),
    );
}
