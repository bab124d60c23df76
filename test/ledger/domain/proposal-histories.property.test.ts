/** The promises of the check of proposals over the life of a station. Amounts are yuan. */

import { expect } from 'chai';
import * as fc from 'fast-check';
import { coverRents } from '../../../src/domain/owed/cover.ts';
import { type Bill, MemoryStation, type Order, rounded, total } from './memory-station.ts';
import {
  anyCycle,
  anyHistory,
  anySubject,
  assertStory,
  cutOffIn,
  deductionsOf,
  earnedRentOf,
  FIRST_MONTH,
  hasProposals,
  lastBillMonth,
  ourRentOf,
  playEvent,
  type RandomEvent,
} from './random-stations.ts';

const begin = ({ cycle, opening }: Pick<MemoryStation, 'cycle' | 'opening'>) =>
  new MemoryStation({ cycle, opening, today: FIRST_MONTH - 1 }).refresh();

const isApproved = ({ approval }: Bill) => approval !== null && !approval.isEnded;

/** The sum that these orders have paid, or will pay if nothing stops them. */
const sumOfOrders = (orders: MemoryStation['orders']) =>
  total(orders.map(({ isLocked, amount, paid }) => (isLocked ? amount : paid)));

type Scope = (month: number) => boolean;

/** The months of a month's period, and those of its owner, whose money may also cover another company's (OWE-2). */
function scopesOf(station: MemoryStation, month: number): Scope[] {
  const { ownerId, projectCompanyId } = station.partiesIn(month);
  const isOwners = (other: number) => station.partiesIn(other).ownerId === ownerId;
  return [
    (other) => isOwners(other) && station.partiesIn(other).projectCompanyId === projectCompanyId,
    isOwners,
  ];
}

describe('the check of proposals, over any history', () => {
  it('AMT-4 AMT-5 AMT-6 AMT-10 no owner is paid more than the earnings of the owner’s months and the excesses that a clerk has approved', () =>
    assertStory(
      'histories with approvals and sales',
      {
        runs: 400,
        percentMin: {
          'a passed bill': 20,
          'an approved excess': 7,
          'a kept excess': 1,
          'after a sale': 8,
          'a crossing proposal': 8,
        },
      },
      anyHistory,
      (history, reach) => {
        const station = begin(history);
        let approvedExcess = 0;
        const approvedMonths = new Set<number>();
        const onRelease = (month: number) => {
          if (!hasProposals(station)) return;
          const { ownerId, projectCompanyId } = station.partiesIn(month);
          const isApprovedNow = station.judgementOf(month)!.result === 'APPROVED';
          if (isApprovedNow) approvedMonths.add(month);
          const isDue = (one: number) => one <= cutOffIn(station, station.today);
          // A paid RENT bill has earned its rent even if we have no bill (AMT-4).
          const hasRent = (one: number) =>
            station.ourRents.has(one) ||
            (station.bills.get(one)?.basis === 'RENT' && station.paidFor(one) > 0);
          // Between companies, an order can lose its rent to other money. It is then held, and left off its list (AMT-6).
          const hasMoved = station.changes.some(({ subject }) => subject === 'COMPANY');
          const isCounted = (order: Order, isOwners: boolean) =>
            (isOwners || order.projectCompanyId === projectCompanyId) &&
            !(hasMoved && order.isLocked && !station.canPay(order.month));
          // Money beyond its payee's rent may be another owner's. It stands on a list, and holds no bill (OWE-4).
          const { shared } = station.books();
          const covers = shared === null ? [] : coverRents(shared.roof).rents.flatMap((rent) => rent.covers);
          const forOthers = total(
            covers.map((one) =>
              one.isForOtherOwner && one.source.ownerId === ownerId ? Number(one.amount) : 0,
            ),
          );
          const figures = scopesOf(station, month).map((isOwn, at) => {
            const counts = (one: number) => isOwn(one) && (isDue(one) || (isApprovedNow && hasRent(one)));
            // An approved early order of another company takes no rent from this company (AMT-10).
            const early = [...approvedMonths]
              .filter((one) => isOwn(one) && !counts(one))
              .filter((one) => station.partiesIn(one).projectCompanyId !== projectCompanyId)
              .map((one) =>
                Math.min(
                  station.ourRents.get(one) ?? 0,
                  sumOfOrders(station.orders.filter((order) => order.month === one)),
                ),
              );
            const earned =
              (isOwn(0) ? history.opening : 0) +
              earnedRentOf(station, counts) +
              total(early) -
              deductionsOf(station, counts);
            const got = sumOfOrders(
              station.orders.filter(
                (one) => isOwn(one.month) && one.ownerId === ownerId && isCounted(one, at === 1),
              ),
            );
            const bills = [...station.bills.values()].filter((bill) => isOwn(bill.month));
            const kept = total(bills.map(({ approval }) => Number(approval?.kept ?? 0)));
            // Money that a former owner has got for later months counts as paid there, and needs no approval.
            const ordered = station.orders.filter((one) => one.ownerId === ownerId).map((one) => one.month);
            const reached = lastBillMonth(station, Math.max(month, ...ordered));
            const later = ourRentOf(station, (one) => !isOwn(one) && one > month && one <= reached);
            return {
              got,
              earned,
              kept,
              over: rounded(got - forOthers - earned - (isApprovedNow ? later + approvedExcess : kept)),
            };
          });
          expect(Math.min(...figures.map(({ over }) => over)), `month ${month}`).to.be.at.most(0);
          const { got, earned, kept } = figures[0]!;
          if (isApprovedNow) return reach('an approved excess', got > earned);
          reach('a passed bill');
          reach('a kept excess', kept > 0);
          reach('after a sale', station.changes.length > 0);
        };
        for (const event of history.events) {
          const unapproved = [...station.bills.values()].filter((bill) => !isApproved(bill));
          const excesses = () =>
            total(
              [...station.verdict.judgements.values()].map((one) =>
                one.result === 'APPROVED' ? Number(one.excess) : 0,
              ),
            );
          const before = excesses();
          const rentBefore = earnedRentOf(station, () => true);
          playEvent(station, event, onRelease);
          // An approval also renews the figures of the station's other approvals (AMT-5).
          const given = unapproved.filter(isApproved).map(({ approval }) => Number(approval!.excess));
          if (given.length > 0) approvedExcess += Math.max(total(given), excesses() - before);
          // Rent that a RENT bill had earned already is now a part of its kept amount.
          if (given.length > 0) approvedExcess += Math.max(0, rentBefore - earnedRentOf(station, () => true));
          reach(
            'a crossing proposal',
            [...station.verdict.judgements.values()].some((one) => one.crossesPeriods),
          );
        }
      },
    ));

  it('AMT-10 after bills were paid oldest first, no month is paid twice, however late a change is recorded', () =>
    assertStory(
      'histories with late changes',
      { runs: 400, percentMin: { 'a payment to a former owner': 3, 'all rent paid after a late change': 1 } },
      anyHistory,
      (history, reach) => {
        // Only approvals, deductions and lower rents can make a station's payments exceed its earnings.
        const events = history.events.flatMap((event): RandomEvent | [] => {
          if (event.kind === 'approve') return { kind: 'change', subject: 'OWNER', at: event.at };
          if (event.kind === 'correct our rent') return { kind: 'order', at: event.at };
          return 'deduction' in event
            ? { ...event, deduction: 0, proposal: event.proposal === 'RENT' ? 0 : event.proposal }
            : event;
        });
        // This property leaves out the cases that AMT-10 names as exceptions. LAST_BILL is one of them.
        const cycle = history.cycle === 'LAST_BILL' ? null : history.cycle;
        const station = begin({ cycle, opening: Math.max(0, history.opening) });
        // A bill that is ordered after a later one can take rent beyond its month. After a sale, that is a debt (AMT-10).
        const isOvertaken = (month: number) =>
          station.orders.some((one) => one.month > month && (one.isLocked || one.paid > 0));
        for (const event of events) {
          if (event.kind === 'change' && cycle === 'QUARTER_AHEAD' && station.changes.length === 2) continue;
          const newest = playEvent(station, event, () => {}).orders.at(-1);
          if (event.kind === 'order' && newest?.isLocked && isOvertaken(newest.month))
            station.pay(newest.month, 0).refresh();
        }
        const isPaidToFormerOwner = station.orders.some(
          (one) => one.paid > 0 && one.ownerId !== station.partiesIn(one.month).ownerId,
        );
        reach('a payment to a former owner', isPaidToFormerOwner);
        // A year later, the partner proposes the rent of each month once more, and gets all that passes.
        for (const { month } of station.orders.filter(({ isLocked }) => isLocked)) station.pay(month, 0);
        station.beginMonth(station.today + 12);
        for (const [month, rent] of [...station.ourRents].sort(([one], [other]) => one - other)) {
          if (cycle === 'QUARTER_AHEAD' && isOvertaken(month)) continue;
          station.push({ [month]: [rent, station.paidFor(month) + rent] }).refresh();
          if (station.canPay(month)) station.pay(month);
        }
        const [paid, earned] = [
          sumOfOrders(station.orders),
          station.opening + ourRentOf(station, () => true),
        ];
        expect(paid).to.be.at.most(earned);
        reach('all rent paid after a late change', isPaidToFormerOwner && paid === earned);
      },
    ));

  it('AMT-3 AMT-4 AMT-10 a partner that proposes the rent by month or by quarter is never held, and every owner gets all of it', () =>
    assertStory(
      'an honest partner',
      { runs: 300, percentMin: { 'a bill that is not due': 20, 'a sale': 20, 'a quarter': 8 } },
      fc.record({
        cycle: anyCycle,
        prefersQuarters: fc.boolean(),
        months: fc.array(
          fc.record({
            rent: fc.constantFrom(100, 100, 50, 33.33),
            deduction: fc.constantFrom(0, 0, 10, 33.33),
            share: fc.constantFrom(1, 1, 0.35, 0, null),
            change: fc.oneof(
              { weight: 5, arbitrary: fc.constant(null) },
              fc.record({ subject: anySubject, monthsAgo: fc.nat(2) }),
            ),
          }),
          { minLength: 3, maxLength: 8 },
        ),
      }),
      ({ cycle, prefersQuarters, months }, reach) => {
        const isQuarterly = prefersQuarters && cycle !== 'LAST_MONTH';
        let unproposed = 0;
        const station = begin({ cycle, opening: 0 });
        const payAll = (share: number | null) => {
          station.refresh();
          for (const [month, { result, excess }] of station.verdict.judgements) {
            expect(result, month).not.to.equal('HELD');
            expect(excess, month).to.equal('0.00');
            reach('a bill that is not due', result === 'NOT_DUE');
          }
          for (const month of [...station.bills.keys()].filter((one) => station.canPay(one)))
            if (share !== null) station.pay(month, rounded(station.outstandingOf(month) * share));
            else if (station.findOrder(month) === undefined) station.order(month);
        };
        for (const { rent, deduction, share, change } of months) {
          const month = station.today + 1;
          const waits = isQuarterly && month % 3 !== 0 && month < FIRST_MONTH + months.length - 1;
          unproposed = rounded(unproposed + rent - deduction);
          station.beginMonth(month).receive({ [month]: [rent, waits ? 0 : unproposed, deduction] });
          if (!waits) unproposed = 0;
          // A quarter across a change would have to be proposed apart.
          // Money for the seller first covers the seller's own months, so a late sale may hold the bills of these (OWE-4).
          const isOwed = [...station.bills.keys()].some(
            (one) => one < month && station.outstandingOf(one) > 0,
          );
          const monthsAgo = change?.subject === 'OWNER' && isOwed ? 0 : change?.monthsAgo;
          if (change !== null && !isQuarterly) station.change(change.subject, month - monthsAgo!);
          payAll(share);
        }
        station.beginMonth(station.today + 12);
        payAll(1);
        expect(station.listWithheld().filter((withheld) => withheld !== 0)).to.deep.equal([]);
        reach('a sale', station.changes.length > 0);
        reach('a quarter', isQuarterly);
      },
    ));
});
