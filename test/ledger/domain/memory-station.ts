/**
 * One partner at one station, in memory. The product makes every judgement; this class only stores bills, orders and
 * approvals, as the database does. Amounts are yuan. Month 1 is January 2025, and month 13 is January 2026.
 */

import { periodsOf, withKept } from '../../../src/domain/ledger/books-by-period.ts';
import { amountToKeep } from '../../../src/domain/ledger/checked-earnings.ts';
import {
  type CheckedBill,
  type ProposalApproval,
  type StationBooks,
  sumByToday,
} from '../../../src/domain/ledger/earned-sums.ts';
import type { PaymentBasis, PaymentCycle } from '../../../src/domain/ledger/payment-terms.ts';
import {
  checkProposals,
  endedApprovalOf,
  type Judgement,
  judgeBills,
  needsApproval,
  type StationVerdict,
} from '../../../src/domain/ledger/proposal-check.ts';
import { amount } from '../../../src/domain/money.ts';
import { ownersOf } from '../../../src/domain/overview/roof-periods.ts';
import { coverRents } from '../../../src/domain/owed/cover.ts';
import type { RoofBooks, StoredLimits } from '../../../src/domain/owed/roof-books.ts';

const PARTNER = '1';

export const monthOf = (month: number) =>
  `${2025 + Math.floor((month - 1) / 12)}-${String(((month + 11) % 12) + 1).padStart(2, '0')}`;
export const numberOf = (month: string) => (Number(month.slice(0, 4)) - 2025) * 12 + Number(month.slice(5));

/** Removes the error of binary fractions from a sum of yuan. */
export const rounded = (yuan: number) => Math.round(yuan * 100) / 100 + 0;
export const total = (amounts: readonly number[]) => rounded(amounts.reduce((sum, one) => sum + one, 0));
const text = (yuan: number) => rounded(yuan).toFixed(2);

/** The partner's rent, its proposal, and its deduction. With 'RENT' for the proposal, the bill has that basis. */
export type Amounts = readonly [rent: number, proposal: number | null | 'RENT', deduction?: number];

export interface Terms {
  readonly cycle?: PaymentCycle | null;
  readonly opening?: number;
  /** September, unless another month is given. */
  readonly today?: number;
}

export interface Bill {
  readonly month: number;
  readonly basis: PaymentBasis;
  readonly rent: number;
  readonly proposal: number | null;
  readonly deduction: number;
  isRejected: boolean;
  approval: ProposalApproval | null;
}

export interface Order {
  readonly month: number;
  readonly amount: number;
  readonly ownerId: string;
  readonly projectCompanyId: string;
  paid: number;
  isLocked: boolean;
}

export class MemoryStation {
  cycle: PaymentCycle | null;
  today: number;
  /** With the kept excesses. */
  opening: number;
  readonly ourRents = new Map<number, number>();
  readonly bills = new Map<number, Bill>();
  readonly orders: Order[] = [];
  /** By month: the payments that were made outside Rooftally. */
  readonly earlierPayments = new Map<number, number>();
  readonly changes: { readonly subject: 'OWNER' | 'COMPANY'; readonly fromMonth: number }[] = [];
  #otherOwnerLimits: StoredLimits | null = null;
  /** The result of the last refresh. */
  verdict!: StationVerdict;

  constructor({ cycle = null, opening = 0, today = 9 }: Terms = {}) {
    this.cycle = cycle;
    this.opening = opening;
    this.today = today;
  }

  setOurRents(byMonth: Record<number, number>): this {
    for (const [month, rent] of Object.entries(byMonth)) this.ourRents.set(Number(month), rent);
    return this;
  }

  push(byMonth: Record<number, Amounts>): this {
    for (const [key, [rent, proposal, deduction = 0]] of Object.entries(byMonth)) {
      const month = Number(key);
      this.bills.set(month, {
        month,
        rent,
        deduction,
        ...(proposal === 'RENT' ? { basis: 'RENT', proposal: null } : { basis: 'PROPOSAL', proposal }),
        isRejected: false,
        approval: this.bills.get(month)?.approval ?? null,
      });
    }
    return this;
  }

  /** Both sides have these rents. */
  receive(byMonth: Record<number, Amounts>): this {
    for (const [month, [rent]] of Object.entries(byMonth)) this.ourRents.set(Number(month), rent);
    return this.push(byMonth);
  }

  reject(month: number): this {
    this.bills.get(month)!.isRejected = true;
    return this;
  }

  beginMonth(month: number): this {
    this.today = month;
    return this;
  }

  setCycle(cycle: PaymentCycle | null): this {
    this.cycle = cycle;
    return this;
  }

  change(subject: 'OWNER' | 'COMPANY', fromMonth: number): this {
    this.changes.push({ subject, fromMonth });
    this.#otherOwnerLimits = coverRents(this.#roof()).otherOwnerLimits;
    return this;
  }

  sell(fromMonth: number): this {
    return this.change('OWNER', fromMonth);
  }

  /** Orders the bill's rest for the present owner of its month, whatever the check says. */
  order(month: number): this {
    this.orders.push({
      month,
      amount: this.outstandingOf(month),
      ...this.partiesIn(month),
      paid: 0,
      isLocked: true,
    });
    return this;
  }

  /** Pays the month's order, or else a new one, and releases its bill. 0 is a failed payment. */
  pay(month: number, paid?: number): this {
    if (this.findOrder(month) === undefined) this.order(month);
    const order = this.findOrder(month)!;
    order.paid = paid ?? order.amount;
    order.isLocked = false;
    return this;
  }

  /** A negative amount is a refund, or an offset against another month. */
  payOutside(month: number, paid: number): this {
    this.earlierPayments.set(month, rounded((this.earlierPayments.get(month) ?? 0) + paid));
    return this;
  }

  /** Stores what `approveProposals` stores. The bill must be one that `canApprove`. */
  approve(month: number, { keepsExcess = false } = {}): this {
    if (!this.refresh().canApprove(month)) throw new Error(`month ${month} cannot be approved`);
    const { excess } = this.judgementOf(month)!;
    const kept =
      keepsExcess && Number(excess) > 0 ? amountToKeep(this.books(), monthOf(month), excess) : '0.00';
    const approved = [...this.bills.values()].filter(
      (bill) => bill.month === month || this.judgementOf(bill.month)?.result === 'APPROVED',
    );
    const judgements = judgeBills(withKept(this.books(), monthOf(month), amount(kept)), (one) =>
      approved.some((bill) => monthOf(bill.month) === one.month),
    );
    const allKept = text(Number(kept) + Number(this.bills.get(month)!.approval?.kept ?? 0));
    const given = {
      excess,
      keepsExcess,
      kept: allKept,
      by: 'Lin',
      at: '2025-09-20T08:00:00.000Z',
      reason: 'Agreed',
    };
    for (const bill of approved) {
      const { figures } = judgements.get(monthOf(bill.month))!;
      bill.approval = { ...(bill.month === month ? given : bill.approval!), ...figures };
    }
    this.opening = rounded(this.opening + Number(kept));
    return this;
  }

  /** Makes the check, and stores what a refresh stores: the lapsed excesses and the ends of approvals. */
  refresh(): this {
    this.verdict = checkProposals(this.books());
    for (const [month, lapsed] of this.verdict.lapsed) {
      const bill = this.bills.get(numberOf(month))!;
      bill.approval = { ...bill.approval!, kept: text(Number(bill.approval!.kept) - Number(lapsed)) };
      this.opening = rounded(this.opening - Number(lapsed));
    }
    for (const month of this.verdict.endedApprovals) {
      const bill = this.bills.get(numberOf(month))!;
      bill.approval = endedApprovalOf(bill.approval!, bill.approval!.kept);
    }
    return this;
  }

  judgementOf(month: number): Judgement | undefined {
    return this.verdict.judgements.get(monthOf(month));
  }

  canApprove(month: number): boolean {
    const judgement = this.judgementOf(month);
    return needsApproval(judgement?.result) && !judgement!.crossesPeriods;
  }

  canPay(month: number): boolean {
    const judgement = this.judgementOf(month);
    return judgement !== undefined && !needsApproval(judgement.result);
  }

  /** The withheld rent of each period's account, oldest first. */
  listWithheld(): number[] {
    return periodsOf(this.books(), 'once').map((period) => Number(sumByToday(period).available));
  }

  findOrder(month: number): Order | undefined {
    return this.orders.find((order) => order.month === month && order.isLocked);
  }

  paidFor(month: number): number {
    const byOrders = this.orders.filter((order) => order.month === month).map(({ paid }) => paid);
    return total([this.earlierPayments.get(month) ?? 0, ...byOrders]);
  }

  outstandingOf(month: number): number {
    const { basis, rent, proposal, deduction } = this.bills.get(month)!;
    return Math.max(
      0,
      rounded((basis === 'RENT' ? rent - deduction : (proposal ?? 0)) - this.paidFor(month)),
    );
  }

  /** An owner or company is named after its first month. */
  partiesIn(month: number): { ownerId: string; projectCompanyId: string } {
    const nameOf = (subject: string) => {
      const begun = this.changes.filter((one) => one.subject === subject && one.fromMonth <= month);
      return String(Math.max(0, ...begun.map(({ fromMonth }) => fromMonth)));
    };
    return { ownerId: nameOf('OWNER'), projectCompanyId: nameOf('COMPANY') };
  }

  /** The books as `readStationBooks` gives them. */
  books(): StationBooks {
    const paidMonths = new Set([...this.earlierPayments.keys(), ...this.orders.map(({ month }) => month)]);
    return {
      cycle: this.cycle,
      currentMonth: monthOf(this.today),
      opening: text(this.opening),
      ourRents: ascending(this.ourRents.keys()).map((month) => ({
        month: monthOf(month),
        amount: text(this.ourRents.get(month)!),
      })),
      bills: ascending(this.bills.keys()).map((month) => this.#asChecked(this.bills.get(month)!)),
      payments: [...paidMonths].map((month) => ({
        month: monthOf(month),
        amount: text(this.paidFor(month)),
      })),
      allowance: '0.00',
      shared: this.changes.length === 0 ? null : { roof: this.#roof(), partnerOrgId: PARTNER },
    };
  }

  /** The books as `readRoofs` gives them. */
  #roof(): RoofBooks {
    const startsOf = (subject: string) =>
      ascending(new Set(this.changes.flatMap((one) => (one.subject === subject ? one.fromMonth : []))));
    const bills = ascending(this.bills.keys()).map((month) => this.#asChecked(this.bills.get(month)!));
    const money = { partnerOrgId: PARTNER, householdName: null, time: null };
    const unknown = { ...money, state: 'PAID', ownerId: null, projectCompanyId: null } as const;
    return {
      owners: ownersOf(
        startsOf('OWNER').map((from) => ({ id: String(from), fromMonth: monthOf(from), formerName: null })),
        null,
      ),
      mappings: [
        {
          partnerOrgId: PARTNER,
          activeFromMonth: monthOf(1),
          activeToMonth: null,
          projectCompanyId: this.partiesIn(Number.POSITIVE_INFINITY).projectCompanyId,
          companyChanges: startsOf('COMPANY').map((from) => ({
            fromMonth: monthOf(from),
            formerCompanyId: this.partiesIn(from - 1).projectCompanyId,
          })),
          cycle: this.cycle,
          basisChanges: [{ fromMonth: monthOf(1), basis: 'PROPOSAL' }],
          opening: text(this.opening - total(bills.map(({ kept }) => Number(kept)))),
          allowance: '0.00',
          paysItself: false,
        },
      ],
      ourBills: [...this.ourRents].map(([month, rent]) => ({
        partnerOrgId: PARTNER,
        month: monthOf(month),
        rent: text(rent),
        deduction: null,
        freeze: null,
      })),
      bills: bills.map((bill) => ({
        ...bill,
        partnerOrgId: PARTNER,
        partnerBillId: bill.month,
        cameMonth: bill.month,
        paymentStatus:
          Number(bill.paid) > 0 && this.outstandingOf(numberOf(bill.month)) === 0 ? 'PAID' : 'PAYABLE',
        isBlocked: false,
        isApproved: false,
        keptNow: bill.approval?.keepsExcess && !bill.approval.isEnded ? bill.approval.excess : '0.00',
        writtenOff: '0.00',
        second: null,
      })),
      payments: [
        ...[...this.earlierPayments].map(([month, paid]) => ({
          ...unknown,
          id: `earlier ${month}`,
          month: monthOf(month),
          amount: text(paid),
        })),
        ...this.orders.map((order, at) => ({
          ...order,
          ...money,
          id: `order ${at}`,
          month: monthOf(order.month),
          state: order.isLocked ? ('ORDERED' as const) : ('PAID' as const),
          amount: text(order.isLocked ? order.amount : order.paid),
        })),
      ],
      decisions: [],
      otherOwnerLimits: this.#otherOwnerLimits,
      carried: null,
    };
  }

  #asChecked({ month, basis, rent, proposal, deduction, isRejected, approval }: Bill): CheckedBill {
    return {
      month: monthOf(month),
      paymentBasis: basis,
      rent: text(rent),
      preRent: proposal === null ? null : text(proposal),
      deduction: text(deduction),
      freeze: null,
      ourAmounts: null,
      raisedTo: null,
      cutTo: null,
      paid: text(this.paidFor(month)),
      verdict: isRejected ? 'UNQUALIFIED' : 'VERIFIED',
      acceptedAmounts: {},
      isInOrder: this.findOrder(month) !== undefined,
      approval,
      kept: approval?.kept ?? '0.00',
    };
  }
}

function ascending(months: Iterable<number>): number[] {
  return [...months].sort((one, other) => one - other);
}
