/** The seven steps of the clerks' month, made from the inbox's lines (INB-4). */
import { moneyText, sumOf } from '../money.ts';
import type { CountedMonth } from './month-counts.ts';
import { billsOfReason, partOf } from './month-states.ts';
import { sumOfBills } from './today.ts';

export const MONTH_STEPS = ['BILLS', 'CHECK', 'ORDER', 'AUDIT', 'BANK', 'RESULTS', 'RECONCILE'] as const;
export type MonthStep = (typeof MONTH_STEPS)[number];

/** `OPEN`: it has lines. `AWAITED`: a file is expected. `DONE`: the month's money has passed. `IDLE`: none has come yet. */
export const STEP_STATES = ['OPEN', 'AWAITED', 'DONE', 'IDLE'] as const;

/** The codes of the inbox's lines that belong to a step. */
export const STEP_OF_LINE: Readonly<Partial<Record<string, MonthStep>>> = {
  BILLS_LATE: 'BILLS',
  NOT_VERIFIED: 'CHECK',
  BILLS_TO_PAY: 'ORDER',
  PAYMENTS_FAILED: 'ORDER',
  ORDER_REVISE: 'ORDER',
  ORDER_AUDIT: 'AUDIT',
  ORDER_MAKE_LIST: 'BANK',
  ORDER_DOWNLOAD_FILES: 'BANK',
  ORDER_RECORD_RESULTS: 'RESULTS',
  RESULTS_HANDED_OVER: 'RESULTS',
  RESULTS_UNMATCHED: 'RESULTS',
  MONTHS_UNRECONCILED: 'RECONCILE',
};

interface Known {
  readonly lines: readonly {
    readonly code: string;
    readonly amount: string | null;
    readonly isYours: boolean;
  }[];
  readonly shown: CountedMonth;
  readonly months: readonly CountedMonth[];
  readonly lastEndedMonth: string;
  /** No bill of `lastEndedMonth` is due yet, so none is awaited. */
  readonly isBilledLater: boolean;
  /** The steps guide the present work, and do not report on a chosen month. */
  readonly isPresent: boolean;
  readonly bankMonths: readonly BankMonth[];
}

interface BankMonth {
  readonly month: string;
  readonly state: string;
  readonly isAwaited: boolean;
}

/** The month has its bank statements, and lacks its sign-off (REC-11). */
export function awaitsSignOff({ state, isAwaited }: BankMonth): boolean {
  return (state === 'OPEN' || state === 'REOPENED') && !isAwaited;
}

export function stepsOf({
  lines,
  shown: { figures },
  months,
  lastEndedMonth,
  isBilledLater,
  isPresent,
  bankMonths,
}: Known) {
  const linesOf = (step: MonthStep) => lines.filter(({ code }) => STEP_OF_LINE[code] === step);
  const isOpen = (step: MonthStep) => linesOf(step).length > 0;
  const paid = partOf(figures, 'PAID');
  const ordered = sumOfBills([paid, partOf(figures, 'IN_PAYMENT')]);
  const ifReached = (...steps: MonthStep[]) => (steps.some(isOpen) ? ordered : paid);
  // Such a batch is in no step, but its money has neither reached the bank nor been paid.
  const hasWithdrawnBatch = lines.some(({ code }) => code === 'ORDER_CONFIRM_WITHDRAWAL');
  const passed = {
    BILLS: figures.received,
    CHECK: figures.received,
    ORDER: ordered,
    AUDIT: ifReached('BANK', 'RESULTS'),
    BANK: isOpen('AUDIT') || hasWithdrawnBatch ? null : ifReached('RESULTS'),
    RESULTS: isOpen('AUDIT') || isOpen('BANK') || hasWithdrawnBatch ? null : paid,
    RECONCILE: bankMonths.length === 0 || ordered.bills > paid.bills ? null : paid,
  };
  const monthsOf = (some: readonly { readonly month: string }[]) =>
    [...new Set(some.map(({ month }) => month))].sort();
  const hasBills = months.some((one) => one.month === lastEndedMonth && one.figures.received.bills > 0);
  const lacksBills = !hasBills && !isBilledLater;
  // The money that has passed the steps is then that of an earlier month.
  const isBeforeBills = isPresent && lacksBills;
  const awaited: Partial<Record<MonthStep, string[]>> = {
    BILLS: lacksBills ? [lastEndedMonth] : [],
    RECONCILE: monthsOf(bankMonths.filter(({ isAwaited }) => isAwaited)),
  };
  const ready: Partial<Record<MonthStep, string[]>> = {
    CHECK: monthsOf(
      months.filter(
        (one) => one.figures.matchingToCheck && billsOfReason(one.figures, 'NOT_VERIFIED').bills > 0,
      ),
    ),
    RECONCILE: monthsOf(bankMonths.filter(awaitsSignOff)),
  };
  const steps = MONTH_STEPS.map((step) => {
    const rest = { step, awaitedMonths: awaited[step] ?? [], readyMonths: ready[step] ?? [] };
    const hasAmount = step !== 'RECONCILE';
    // An order that waits for results may have the unmatched ones too.
    const summed = linesOf(step).filter(
      ({ code }, _, all) => code !== 'RESULTS_UNMATCHED' || all.length === 1,
    );
    const sum = moneyText(sumOf(summed.flatMap((line) => line.amount ?? [])));
    if (isOpen(step)) return { ...rest, state: 'OPEN', amount: hasAmount ? sum : null } as const;
    if (rest.awaitedMonths.length > 0) return { ...rest, state: 'AWAITED', amount: null } as const;
    if ((isBeforeBills && step !== 'RECONCILE') || !passed[step]?.bills)
      return { ...rest, state: 'IDLE', amount: null } as const;
    return { ...rest, state: 'DONE', amount: hasAmount ? passed[step].amount : null } as const;
  });
  // Bills that have not come delay no other step. Nor does a missing statement delay the work of others.
  const [bills, ...later] = steps;
  const open = later.filter(({ state }) => state === 'OPEN');
  // Failed transfers are paid again together with the new bills, so those bills come first.
  const isOrderLater =
    isBeforeBills && isOpen('ORDER') && linesOf('ORDER').every(({ code }) => code === 'PAYMENTS_FAILED');
  const urgent = open.filter(({ step }) => step !== 'RECONCILE' && !(step === 'ORDER' && isOrderLater));
  const next =
    urgent.find(({ step }) => linesOf(step).some(({ isYours }) => isYours)) ??
    urgent[0] ??
    (isOrderLater ? bills : open[0]) ??
    [bills!, ...later].findLast(({ state }) => state === 'OPEN' || state === 'AWAITED');
  return steps.map((one) => ({ ...one, isNext: one === next }));
}
