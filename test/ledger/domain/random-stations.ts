/** Random stations and events for the properties of the check of proposals. Amounts are yuan. */
import * as fc from 'fast-check';
import { CYCLE_KINDS, cutOffOf, lastBillMonthOf } from '../../../src/domain/ledger/payment-terms.ts';
import { assertPromise } from '../../support/run/promises.ts';
import { type Bill, MemoryStation, monthOf, numberOf, rounded, total } from './memory-station.ts';

/** Notes that a case has come to a situation that the property is about. */
export type Reach<Situation> = (situation: Situation, isReached?: boolean) => void;

/** `assertPromise` for a story, which notes its situations while it is played. */
export function assertStory<Case, Situation extends string>(
  what: string,
  { runs, percentMin }: { readonly runs: number; readonly percentMin: Record<Situation, number> },
  cases: fc.Arbitrary<Case>,
  holdsFor: (one: Case, reach: Reach<Situation>) => void,
): Promise<void> {
  return assertPromise(what, { runs, cases, percentsMin: percentMin }, (one) => {
    const reached: Situation[] = [];
    holdsFor(one, (situation, isReached = true) => isReached && reached.push(situation));
    return reached;
  });
}

export const FIRST_MONTH = 4;

/** With few round amounts, a rest often equals a sum, or misses it by one fen. */
const anyRent = fc.constantFrom(100, 100, 100, 100, 50, 150, 0);
const anyDeduction = fc.constantFrom(0, 0, 0, 0, 0, 0, 0, 0, 10, 50, 120);
/** UNCLAIMED is all rent up to the bill's month that no earlier bill has proposed. */
const anyProposal = fc.constantFrom(
  ...([
    'NET',
    'NET',
    'NET',
    0,
    0,
    0,
    'UNCLAIMED',
    'UNCLAIMED',
    'UNCLAIMED + 0.01',
    130,
    300,
    null,
    'RENT',
  ] as const),
);
export const anyCycle = fc.constantFrom(
  null,
  null,
  'QUARTER_AHEAD' as const,
  ...CYCLE_KINDS,
  'YEAR_AHEAD_08' as const,
);
export const anySubject = fc.constantFrom('OWNER' as const, 'OWNER' as const, 'COMPANY' as const);
const oneIn = (count: number) => fc.nat(count - 1).map((drawn) => drawn === count - 1);

type Drawn<Of> = Of extends fc.Arbitrary<infer Value> ? Value : never;

function propose(
  station: MemoryStation,
  month: number,
  kind: Drawn<typeof anyProposal>,
  deduction = 0,
): void {
  const rent = station.ourRents.get(month) ?? 100;
  const earlier = [...station.bills.values()].filter((bill) => bill.month < month);
  const unclaimed =
    station.opening +
    ourRentOf(station, (one) => one <= lastMonthPaidBy(station, month)) -
    total(
      earlier.map((bill) => bill.deduction + station.paidFor(bill.month) + station.outstandingOf(bill.month)),
    ) -
    deduction;
  const amounts = { NET: rent - deduction, UNCLAIMED: unclaimed, 'UNCLAIMED + 0.01': unclaimed + 0.01 };
  const isNamed = typeof kind === 'string' && kind !== 'RENT';
  station.push({ [month]: [rent, isNamed ? Math.max(0, rounded(amounts[kind])) : kind, deduction] });
}

const anyMonth = fc.record({
  rent: anyRent,
  lacking: fc.constantFrom(...Array<null>(10).fill(null), 'ours', 'theirs'),
  proposal: anyProposal,
  deduction: anyDeduction,
  state: fc.constantFrom(
    ...([
      'open',
      'open',
      'open',
      'open',
      'paid',
      'paid',
      'paid in part',
      'paid outside',
      'ordered',
      'rejected',
    ] as const),
  ),
  approval: fc.constantFrom(null, null, 'plain', 'keeping'),
});

/** The books of 3 to 7 months from April. Orders and payments need not have passed the check. */
export function anyBooks({ changesMin = 0, changesMax = 2, paidMonthsMax = 1 } = {}) {
  return fc.record({
    cycle: anyCycle,
    opening: fc.constantFrom(0, 0, 0, 0, 100, -50),
    months: fc.array(anyMonth, { minLength: 3, maxLength: 7 }),
    /** So many of the oldest bills are paid, whatever their own state says. */
    paidMonths: fc.nat(paidMonthsMax),
    changes: fc.array(fc.record({ subject: anySubject, at: fc.nat(5), isLate: fc.boolean() }), {
      minLength: changesMin,
      maxLength: changesMax,
    }),
    /** A rent of ours that changes after the approvals. */
    correction: fc.option(fc.record({ at: fc.nat(6), rent: anyRent }), { freq: 2 }),
    monthsLater: fc.constantFrom(0, 0, 0, 1, 3),
  });
}
type RandomBooks = Drawn<ReturnType<typeof anyBooks>>;

/** @returns a station whose last changes are not refreshed yet */
export function makeStation(drawn: RandomBooks): MemoryStation {
  const { cycle, opening, changes, correction } = drawn;
  const months = drawn.months.map((one, at) => ({ ...one, month: FIRST_MONTH + at }));
  const station = new MemoryStation({ cycle, opening, today: months.at(-1)!.month + drawn.monthsLater });
  const recordChanges = (areLate: boolean) => {
    for (const { subject, at } of changes.filter(({ isLate }) => isLate === areLate))
      station.change(subject, FIRST_MONTH + 1 + (at % (months.length - 1)));
  };
  recordChanges(false);
  for (const { month, rent, lacking } of months)
    if (lacking !== 'ours') station.setOurRents({ [month]: rent });
  for (const { month, proposal, deduction, approval, ...one } of months) {
    if (one.lacking === 'theirs') continue;
    propose(station, month, proposal, deduction);
    const rest = station.outstandingOf(month);
    if (rest === 0) continue;
    if (approval !== null && station.refresh().canApprove(month))
      station.approve(month, { keepsExcess: approval === 'keeping' });
    const state = month < FIRST_MONTH + drawn.paidMonths ? 'paid' : one.state;
    if (state === 'paid') station.pay(month);
    else if (state === 'paid in part') station.pay(month, rounded(rest * 0.35));
    else if (state === 'paid outside') station.payOutside(month, rest);
    else if (state === 'ordered') station.order(month);
    else if (state === 'rejected') station.reject(month);
  }
  recordChanges(true);
  if (correction !== null)
    station.setOurRents({ [FIRST_MONTH + (correction.at % months.length)]: correction.rent });
  return station;
}

/** `at` selects one of the months or orders to which the event can apply. */
const eventOf = <Kind extends string, Fields>(
  weight: number,
  kind: Kind,
  fields: { [Name in keyof Fields]: fc.Arbitrary<Fields[Name]> },
) => ({
  weight,
  arbitrary: fc.tuple(fc.nat(11), fc.record<Fields>(fields)).map(([at, drawn]) => ({ kind, at, ...drawn })),
});

const EVENTS = [
  eventOf(5, 'next month', {
    rent: anyRent,
    proposal: anyProposal,
    deduction: anyDeduction,
    lacksOurs: oneIn(8),
  }),
  eventOf(3, 'propose again', { proposal: anyProposal, deduction: anyDeduction }),
  eventOf(2, 'correct our rent', { rent: anyRent }),
  eventOf(1, 'reject', {}),
  eventOf(3, 'approve', { keepsExcess: fc.boolean() }),
  eventOf(5, 'order', {}),
  eventOf(5, 'pay', { share: fc.constantFrom(1, 1, 1, 1, 0.35, 0) }),
  eventOf(1, 'return', {}),
  eventOf(1, 'change', { subject: anySubject }),
] as const;
export type RandomEvent = Drawn<(typeof EVENTS)[number]['arbitrary']>;

export const anyHistory = fc.record({
  cycle: anyCycle,
  opening: fc.constantFrom(0, 0, 0, 100, -50),
  events: fc.array(fc.oneof(...EVENTS) as fc.Arbitrary<RandomEvent>, { maxLength: 50, size: 'max' }),
});

/**
 * Lets an event happen as far as the product allows it: only a bill that has passed or is approved is ordered, and it
 * is judged again before it is paid (AMT-6).
 * @param onRelease called with the month of a bill that the check has just let into an order or a payment
 */
export function playEvent(
  station: MemoryStation,
  event: RandomEvent,
  onRelease: (month: number) => void,
): MemoryStation {
  const pick = <Item>(items: readonly Item[], act: (item: Item) => unknown) => {
    if (items.length === 0) return station;
    act(items[event.at % items.length]!);
    return station.refresh();
  };
  const months = [...station.bills.keys()];
  const free = months.filter((month) => station.findOrder(month) === undefined);
  switch (event.kind) {
    case 'next month':
      return pick([station.today + 1], (month) => {
        station.beginMonth(month);
        for (let ours = month; ours <= lastBillMonth(station, month) && !event.lacksOurs; ours++)
          if (!station.ourRents.has(ours)) station.setOurRents({ [ours]: event.rent });
        propose(station, month, event.proposal, event.deduction);
      });
    case 'propose again':
      return pick(free, (month) => propose(station, month, event.proposal, event.deduction));
    case 'correct our rent':
      return pick(free, (month) => station.setOurRents({ [month]: event.rent }));
    case 'reject':
      return pick(free, (month) => station.reject(month));
    case 'approve':
      return pick(
        months.filter((month) => station.canApprove(month)),
        (month) => station.approve(month, event),
      );
    case 'order':
      return pick(
        free.filter((month) => station.canPay(month)),
        (month) => {
          station.order(month);
          onRelease(month);
        },
      );
    case 'pay':
      return pick(
        station.orders.filter(({ isLocked }) => isLocked),
        ({ month, amount }) => {
          const isListed = station.canPay(month) && amount <= station.outstandingOf(month);
          if (isListed) onRelease(month);
          station.pay(month, isListed ? rounded(amount * event.share) : 0);
        },
      );
    case 'return':
      return pick(
        station.orders.filter(({ paid }) => paid > 0),
        (order) => Object.assign(order, { paid: 0 }),
      );
    case 'change':
      return pick(months.slice(1), (month) => station.change(event.subject, month));
  }
}

/** The last month whose rent is due in `month`; 0 if there is none. */
export function cutOffIn({ cycle, ourRents }: MemoryStation, month: number): number {
  const ourLastMonth = ourRents.size === 0 ? null : monthOf(Math.max(...ourRents.keys()));
  return numberOf(cutOffOf(cycle, monthOf(month), ourLastMonth) ?? monthOf(0));
}

/** The last month whose rent the bill of `month` may ask for. */
export function lastMonthPaidBy(station: MemoryStation, month: number): number {
  return Math.max(month, cutOffIn(station, month));
}

export function lastBillMonth({ cycle }: MemoryStation, month: number): number {
  return numberOf(lastBillMonthOf(cycle, monthOf(month)));
}

export function ourRentOf({ ourRents }: MemoryStation, includes: (month: number) => boolean): number {
  return total([...ourRents].filter(([month]) => includes(month)).map(([, rent]) => rent));
}

/** A RENT bill that is paid in full counts although it is rejected. */
function listCounting(station: MemoryStation, includes: (month: number) => boolean): Bill[] {
  const isPaid = (month: number) => station.paidFor(month) > 0 && station.outstandingOf(month) === 0;
  return [...station.bills.values()].filter(
    ({ month, isRejected, basis }) => includes(month) && (!isRejected || (basis === 'RENT' && isPaid(month))),
  );
}

/** Our rent, and the differences of RENT bills. A higher rent counts as far as it is paid or deducted, and not kept. */
export function earnedRentOf(station: MemoryStation, includes: (month: number) => boolean): number {
  const differences = listCounting(station, includes)
    .filter(({ basis }) => basis === 'RENT')
    .map(({ month, rent, deduction, approval }) => {
      const ours = station.ourRents.get(month) ?? 0;
      const settled = Math.min(rent, station.paidFor(month) + deduction);
      return rent < ours ? rent - ours : Math.max(0, settled - ours - Number(approval?.kept ?? 0));
    });
  return total([ourRentOf(station, includes), ...differences]);
}

export function deductionsOf(station: MemoryStation, includes: (month: number) => boolean): number {
  return total(listCounting(station, includes).map(({ deduction }) => deduction));
}

export function hasProposals({ bills }: MemoryStation): boolean {
  return [...bills.values()].some(({ basis }) => basis === 'PROPOSAL');
}
