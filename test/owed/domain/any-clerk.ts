/**
 * A clerk who takes any action that the product offers, not the sensible one, while plans change and the partner sends
 * months again. The purses and the known rents share no code with the product. Amounts are yuan.
 */
import { expect } from 'chai';
import * as fc from 'fast-check';
import { sumByReason, totalOf } from '../../../src/domain/owed/balances.ts';
import { BILLED_REASONS, bridgeOf } from '../../../src/domain/owed/bridge.ts';
import { coverRents } from '../../../src/domain/owed/cover.ts';
import { listOptions } from '../../../src/domain/owed/decision-options.ts';
import type { DecisionKind } from '../../../src/domain/owed/owed-words.ts';
import type { DecisionRequest } from '../../../src/domain/owed/plan-decision.ts';
import type { RoofBill } from '../../../src/domain/owed/roof-books.ts';
import { type BillFacts, bookBill } from '../../../src/domain/statements/booking.ts';
import { addFigures, NO_FIGURES } from '../../../src/domain/statements/figures.ts';
import { monthOf, numberOf, rounded, total } from '../../ledger/domain/memory-station.ts';
import { assertPromise } from '../../support/run/promises.ts';
import { type Choice, MemoryRoof, text } from './memory-roof.ts';
import { submit } from './submit.ts';

const MONTHS = [7, 8, 9, 10];
const FURTHER_MONTHS = [11, 12];
const KINDS = [
  ...['plan', 'push', 'push', 'judge', 'judge', 'judge', 'judge', 'order', 'order', 'bank'],
  ...['decide', 'decide', 'decide', 'payIt', 'payIt', 'earlier', 'sell', 'company', 'refund', 'cameBack'],
] as const;

/** `choice` picks among whatever the action offers then. */
export const anyActions = (countMax: number) =>
  fc.record({
    basis: fc.constantFrom('RENT' as const, 'PROPOSAL' as const),
    cycle: fc.constantFrom(null, 'LAST_MONTH' as const, 'LAST_QUARTER' as const),
    opening: fc.constantFrom(0, 0, 0, 150, -50),
    first: fc.array(fc.nat(59), { minLength: MONTHS.length, maxLength: MONTHS.length }),
    actions: fc.array(
      fc.record({
        kind: fc.constantFrom(...KINDS),
        month: fc.constantFrom(...MONTHS),
        choice: fc.nat(59),
        paysAll: fc.boolean(),
      }),
      { minLength: 4, maxLength: countMax, size: 'max' },
    ),
  });
type Actions = ReturnType<typeof anyActions> extends fc.Arbitrary<infer Value> ? Value : never;

/** A sale is entered while an order to the seller exceeds the seller's rent. Chance alone hardly ever leads here. */
const afterLateSale = anyActions(8).map(
  ({ first, actions, ...terms }): Actions => ({
    ...terms,
    basis: 'PROPOSAL',
    // The first month has no bill (0), and the fourth a verified one that proposes 100 (37).
    first: [0, first[1]!, first[2]!, 37],
    actions: [
      // Choice 0 lowers July's rent to 80, and orders every payable month.
      { kind: 'plan', month: 7, choice: 0, paysAll: false },
      { kind: 'order', month: 7, choice: 0, paysAll: false },
      { kind: 'sell', month: 8, choice: 0, paysAll: false },
      ...actions,
    ],
  }),
);

const PERCENTS_MIN = {
  'our amount': 10,
  'an entered bill': 3,
  'a raise': 10,
  'a held PROPOSAL bill': 10,
  'a held RENT bill': 3,
  'a debt': 20,
  'further bills after a raise': 3,
  'a deduction from a paid month': 1,
};

export function assertAnyClerk(runs: number): Promise<void> {
  return assertPromise(
    'actions of any clerk',
    { runs, cases: anyActions(20), percentsMin: PERCENTS_MIN },
    actAndPayIt,
  );
}

export function assertAnyClerkAfterLateSale(runs: number): Promise<void> {
  return assertPromise(
    'actions after a late sale',
    { runs, cases: afterLateSale, percentsMin: { 'a held PROPOSAL bill': 10, 'a debt': 20 } },
    actAndPayIt,
  );
}

function actAndPayIt(actions: Actions): (string | false)[] {
  const clerk = new AnyClerk(actions);
  return [...clerk.act(), actions.basis === 'PROPOSAL' && clerk.payItOnce() && 'further bills after a raise'];
}

const pick = <One>(all: readonly One[], choice: number): One | undefined => all[choice % all.length];

export class AnyClerk {
  readonly roof: MemoryRoof;
  /** The months that a submit or a list has left out, after a late move to another company (AMT-6). */
  readonly leftOut: number[] = [];
  readonly #given: Actions;
  /** The API also checks advances, and takes a payment by hand only from a bank's file. */
  readonly #isForApi: boolean;
  readonly #seen = new Set<string>();
  readonly #purses = new Map<string, number>();
  /** The most by which decisions have lowered and raised each person's balance. */
  readonly #givenUp = new Map<string, number>();
  readonly #writtenOff = new Map<string, number>();
  readonly #ours = new Map<number, number | null>();
  /** By month: the deduction of a proposal's last verified version before the present one. */
  readonly #accepted = new Map<number, number>();
  readonly #paysOurs = new Set<number>();

  /** @param today is given if the steps are repeated through the API */
  constructor(given: Actions, today: number | null = null) {
    const { basis, cycle, opening } = given;
    this.roof = new MemoryRoof({ basis, cycle, opening }, today ?? 13);
    this.#given = given;
    this.#isForApi = today !== null;
  }

  /** @returns the situations that have come up */
  act(): string[] {
    for (const [at, choice] of this.#given.first.entries()) {
      this.#plan(MONTHS[at]!, 100);
      if (choice % 5 === 0) continue;
      this.#push(MONTHS[at]!, choice);
      this.#judge(MONTHS[at]!, choice % 3 === 0 ? 'UNQUALIFIED' : 'VERIFIED');
    }
    for (const action of this.#given.actions) {
      this.#take(action);
      if (action.paysAll) this.#payAll();
      this.#assertAccounts();
    }
    this.#assertBridge();
    return [...this.#seen];
  }

  /**
   * Approves one "Pay it". Two correct bills come before the next order, and the purses must still get all of it.
   * @returns false if the product offers none, or if a late move to another company holds it (AMT-6)
   */
  payItOnce(): boolean {
    const { roof } = this;
    const payRuns = () => {
      do this.#payAll();
      while (Object.keys(roof.payable()).length > 0);
    };
    // A deduction that waits for its verdict holds payments, rightly.
    for (const month of MONTHS) {
      const bill = roof.billOf(month);
      if (bill?.verdict === 'NOT_VERIFIED' && Number(bill.deduction) > 0) this.#judge(month, 'VERIFIED');
    }
    payRuns();
    const offer = this.#listOptions().find(
      ({ kind, partReason }) => kind === 'PAY' && partReason === 'NOT_PROPOSED',
    );
    if (offer === undefined) return false;
    const { ownerId, amount } = offer;
    const before = this.#purses.get(ownerId) ?? 0;
    const leftOutBefore = this.leftOut.length;
    this.#move(ownerId, 'PAY', { amount });
    for (const month of FURTHER_MONTHS)
      roof.push(month, { preRent: 100 }).plan(month, 100).judge(month, 'VERIFIED');
    payRuns();
    this.#rejectReservingRepeats();
    payRuns();
    const isHeldRaise = (month: number) =>
      roof.billOf(month)!.raisedTo !== null && roof.judgementOf(month)?.result === 'HELD';
    if (this.leftOut.slice(leftOutBefore).some(isHeldRaise)) return false;
    const further = FURTHER_MONTHS.filter((month) => roof.ownerIn(month) === ownerId).map((month) =>
      Number(roof.billOf(month)!.paid),
    );
    expect(
      rounded((this.#purses.get(ownerId) ?? 0) - before - total(further)),
      'paid beside the further bills',
    ).to.be.at.least(Number(amount));
    return true;
  }

  /**
   * An unverified bill that passes the proposal check reserves its amount (AMT-4), even if a later bill has already paid
   * its months. That holds the later bills until its verdict, so the clerk rejects it.
   */
  #rejectReservingRepeats(): void {
    for (const { kind, left, bill } of coverRents(this.roof.books()).sources) {
      if (kind !== 'NOT_ORDERED' || left.isZero() || bill!.verdict !== 'NOT_VERIFIED') continue;
      const month = numberOf(bill!.month);
      if (this.roof.judgementOf(month)?.result === 'PASSED') this.#judge(month, 'UNQUALIFIED');
    }
  }

  #take({ kind, month, choice }: Actions['actions'][number]): unknown {
    const { roof } = this;
    const owners = roof.accounts().map(({ ownerId }) => ownerId);
    const isLocked = roof.billOf(month)?.isInOrder === true;
    switch (kind) {
      case 'plan':
        return isLocked || this.#plan(month, pick([80, 100, 150, null], choice)!);
      case 'push':
        return isLocked || this.#push(month, choice);
      case 'judge':
        return (
          isLocked ||
          this.#judge(
            month,
            pick(['VERIFIED', 'PARTNER', 'PLATFORM', 'PLATFORM', 'UNQUALIFIED'] as const, choice)!,
          )
        );
      case 'order':
        return this.#order(choice % 2 === 0 ? MONTHS : [month]);
      case 'bank':
        return this.#bank(choice, pick(owners, choice)!);
      case 'decide':
        return this.#decide(choice);
      // As a program of release 0.4.0 asks for it, also for a rejected month.
      case 'payIt':
        return this.#move(pick(owners, choice)!, 'PAY', {});
      case 'earlier':
        return this.#payEarlier(
          month,
          pick([40, 100, 300], choice)!,
          choice % 2 === 0 ? null : pick(owners, choice >> 1)!,
        );
      case 'sell':
        return month === 7 || roof.sales.has(month) || roof.sell(month);
      case 'company':
        return month === 7 || roof.mappings[0]!.companyChanges.length > 0 || roof.changeCompany(month);
      case 'refund':
        return this.#refund();
      case 'cameBack':
        return this.#move(pick(owners, choice)!, 'REFUNDED', { partReason: 'NOT_PROPOSED', amount: '40.00' });
    }
  }

  #plan(month: number, rent: number | null): void {
    if (this.#ours.get(month) === rent) return;
    this.#keepAccepted(month);
    this.#ours.set(month, rent);
    this.roof.plan(month, rent);
  }

  #push(month: number, choice: number): void {
    const isProposal = this.#given.basis === 'PROPOSAL';
    const deducts = isProposal ? choice % 11 < 3 : choice % 11 === 1 && !this.#isForApi;
    const deduction = deducts ? 30 : 0;
    const isPaid = Number(this.roof.billOf(month)?.paid) > 0;
    const before = this.#balances();
    this.#keepAccepted(month);
    const preRent = this.#given.basis === 'RENT' ? deduction : pick([100, 100, 0, 0, 200, 300], choice >> 1)!;
    this.roof.push(month, { rent: pick([100, 100, 130, 92.5], choice)!, preRent, deduction });
    if (!isProposal) return;
    // No money has moved, so a lower balance would be lower earnings.
    for (const [at, balance] of this.#balances().entries())
      expect(balance, 'a balance after a push alone').to.be.at.least(before[at]!);
    if (isPaid && deducts) this.#seen.add('a deduction from a paid month');
  }

  #balances(): number[] {
    return this.roof.accounts().map(({ balance }) => Number(balance));
  }

  #keepAccepted(month: number): void {
    const bill = this.roof.billOf(month);
    if (bill?.verdict === 'VERIFIED') this.#accepted.set(month, Number(bill.deduction));
  }

  #judge(month: number, verdict: Choice): void {
    const bill = this.roof.billOf(month);
    if (bill === undefined) return;
    const hasOurs = this.#ours.get(month) !== null || Number(bill.paid) > 0;
    if (verdict === 'PLATFORM' && (bill.paymentBasis !== 'RENT' || !hasOurs)) return;
    if (verdict === 'PLATFORM') this.#seen.add('our amount');
    if (verdict === 'PLATFORM') this.#paysOurs.add(month);
    if (verdict === 'PARTNER' && !this.roof.entered.has(bill)) this.#paysOurs.delete(month);
    const isUnpaidRepeat = Number(bill.paid) <= 0 && this.#accepted.get(month) === Number(bill.deduction);
    if (verdict === 'UNQUALIFIED' && (bill.verdict === 'VERIFIED' || isUnpaidRepeat))
      this.#accepted.delete(month);
    this.roof.judge(month, verdict);
  }

  #payAll(): void {
    this.#order([...MONTHS, ...FURTHER_MONTHS]);
    this.#bank(2, '0');
  }

  #order(months: readonly number[]): void {
    const { roof } = this;
    const before = this.#uncoveredMoney();
    this.leftOut.push(...submit(roof, months));
    expect(this.#uncoveredMoney(), 'money beyond the known rent').to.be.at.most(before);
    if (roof.bills.some(({ paymentStatus }) => paymentStatus === 'PRE_RENT_FAILED'))
      this.#seen.add(`a held ${this.#given.basis} bill`);
  }

  #uncoveredMoney(): number {
    const { sources } = coverRents(this.roof.books());
    return total(
      sources.map(({ kind, left }) => (kind === 'NOT_ORDERED' || kind === 'RAISE' ? 0 : left.toNumber())),
    );
  }

  /** The bank pays or refuses the open orders, or a clerk pays one by hand to anybody. */
  #bank(choice: number, byHandTo: string): void {
    for (const [at, order] of this.roof.payments.filter(({ state }) => state === 'ORDERED').entries()) {
      if (choice % 5 === 1 && at === 0 && !this.#isForApi) order.ownerId = byHandTo;
      const paid = choice % 5 === 0 ? 0 : Number(order.amount);
      add(this.#purses, order.ownerId!, paid);
      this.roof.settle(order, paid);
    }
  }

  /** Without a name, a payment may be divided among the owners so far. A purse cannot follow that. */
  #payEarlier(month: number, yuan: number, ownerId: string | null): void {
    const { roof } = this;
    const isTaken = roof.payments.some((one) => one.month === monthOf(month));
    if (isTaken || (ownerId === null && roof.sales.size > 0)) return;
    add(this.#purses, ownerId ?? '0', yuan);
    roof.book(month, yuan, ownerId);
  }

  #refund(): void {
    const { roof } = this;
    const item = roof
      .accounts()
      .flatMap(({ openItems }) => openItems)
      .find(({ reason }) => reason === 'BILL_OVERPAID');
    const payment = roof.payments.find(({ id }) => id === item?.paymentId);
    if (payment === undefined || roof.billOf(numberOf(payment.month))!.verdict !== 'VERIFIED') return;
    // The product takes a bill's refund from its newest payment.
    if (roof.payments.findLast((one) => one.month === payment.month && one.state === 'PAID') !== payment)
      return;
    add(this.#purses, item!.ownerId, Number(item!.amount));
    roof.refund(payment, -Number(item!.amount));
  }

  #listOptions() {
    const { roof } = this;
    return roof.accounts().flatMap((account) =>
      listOptions(roof.books(), account, monthOf(roof.today))
        .filter(({ kind }) => kind !== 'WAIT')
        .map((option) => ({ ...option, ownerId: account.ownerId })),
    );
  }

  #decide(choice: number): void {
    const options = this.#listOptions();
    if (options.length === 0) return;
    const { ownerId, kind, partReason, month } = pick(options, choice)!;
    this.#move(ownerId, kind, { partReason, month });
  }

  /** Makes the decision, and moves the money that moves with it in real life. */
  #move(ownerId: string, kind: DecisionKind, more: Partial<DecisionRequest>): void {
    const { roof } = this;
    const givers = roof
      .accounts()
      .flatMap(({ openItems }) => openItems.filter(({ reason }) => reason === 'GOT_FOR_OTHER_OWNER'));
    const plan = roof.decide(kind, ownerId, more);
    if (typeof plan === 'string') return;
    if (plan.bills.some(({ raisedTo }) => raisedTo !== null)) this.#seen.add('a raise');
    for (const { reason, amount, paymentId, month } of plan.parts) {
      const yuan = Number(amount);
      if (kind === 'PAY' && reason === 'NO_BILL') {
        this.#seen.add('an entered bill');
        if (this.#given.basis === 'RENT') this.#paysOurs.add(numberOf(month));
      }
      if (reason === 'ADVANCE') continue;
      if (kind === 'GIVEN_UP') add(this.#givenUp, ownerId, yuan);
      if (kind === 'WRITTEN_OFF') add(this.#writtenOff, ownerId, yuan);
      if (kind === 'REFUNDED') add(this.#purses, ownerId, -yuan);
      if (kind === 'SETTLED') {
        add(this.#purses, ownerId, yuan);
        add(this.#purses, givers.find((one) => one.paymentId === paymentId)!.ownerId, -yuan);
      }
    }
  }

  /** The rent that is known, by the chosen side. */
  #rentOf(month: number): number {
    const bill = this.roof.billOf(month);
    const ours = this.#ours.get(month) ?? null;
    if (bill?.paymentBasis === 'PROPOSAL' && bill.verdict !== 'VERIFIED')
      return (ours ?? 0) - (this.#accepted.get(month) ?? 0);
    if (bill === undefined || (bill.verdict !== 'VERIFIED' && bill.paymentStatus !== 'PAID'))
      return ours ?? 0;
    if (this.#paysOurs.has(month) && ours === null) return 0;
    const paysTheirs = bill.paymentBasis === 'RENT' && !this.#paysOurs.has(month);
    return (paysTheirs ? Number(bill.rent) : (ours ?? 0)) - Number(bill.deduction);
  }

  /** Every yuan beyond or below the known rent stands in its person's account. */
  #assertAccounts(): void {
    const { roof } = this;
    for (const { ownerId, balance, openItems } of roof.accounts()) {
      const rents = MONTHS.map((month) => (roof.ownerIn(month) === ownerId ? this.#rentOf(month) : 0));
      const open = total([
        ...rents,
        ownerId === '0' ? this.#given.opening : 0,
        -(this.#purses.get(ownerId) ?? 0),
      ]);
      const range = [-(this.#givenUp.get(ownerId) ?? 0), this.#writtenOff.get(ownerId) ?? 0] as const;
      expect(rounded(Number(balance) - open), `the balance of ${ownerId}`).to.be.within(...range);
      if (openItems.some(({ amount }) => amount.startsWith('-'))) this.#seen.add('a debt');
    }
  }

  bridge() {
    const openItems = this.roof.accounts().flatMap((account) => account.openItems);
    const billed = totalOf(openItems.filter(({ reason }) => BILLED_REASONS.includes(reason)));
    const entries = this.roof.bills.flatMap((bill) => bookBill(this.#factsOf(bill), [], '2026-01'));
    return bridgeOf(addFigures(entries.map(({ figures }) => figures)), {
      byReason: sumByReason(openItems),
      billed,
    });
  }

  /** `beyond` would absorb any error, so it is calculated from the verified bills' rests that cover no rent. */
  #assertBridge(): void {
    const { sources, rents } = coverRents(this.roof.books());
    const isAsking = ({ kind, bill }: (typeof sources)[number]) =>
      ['NOT_ORDERED', 'RAISE', 'ORDERED'].includes(kind) && bill!.verdict === 'VERIFIED';
    const forOthers = rents.flatMap(({ covers }) =>
      covers.filter((one) => one.isForOtherOwner && isAsking(one.source)),
    );
    const beyond = [
      ...sources.filter(isAsking).map(({ left }) => left),
      ...forOthers.map(({ amount }) => amount),
    ];
    expect(this.bridge()).to.include({
      beyond: text(total(beyond.map(Number))),
      balances: text(total(this.roof.accounts().map(({ balance }) => Number(balance)))),
    });
  }

  #factsOf(bill: RoofBill): BillFacts {
    const settled = (wanted: DecisionKind) =>
      totalOf(
        this.roof.decisions.flatMap(({ kind, parts: openItems }) =>
          openItems.filter(
            (one) =>
              kind === wanted && one.month === bill.month && /^(order|earlier)/.test(one.paymentId ?? ''),
          ),
        ),
      );
    return {
      ...NO_FIGURES,
      ...bill,
      ...{ projectCompanyId: '1', partnerQueryStatus: bill.verdict },
      ...{ deductionAmount: bill.deduction, freezeAmount: bill.freeze },
      ...{ refundedInAccount: settled('REFUNDED'), writtenOffInAccount: settled('WRITTEN_OFF') },
    };
  }
}

function add(sums: Map<string, number>, key: string, yuan: number): void {
  sums.set(key, rounded((sums.get(key) ?? 0) + yuan));
}
