/** The books of one of our stations, across its partners and owners. Its owners' accounts follow from them (OWE-1). */

import { type EarningBill, isAgreed } from '../ledger/earnings.ts';
import type { PaymentStatus } from '../ledger/payment-status.ts';
import { type BasisChanges, basisOfMonth, cutOffOf, type PaymentCycle } from '../ledger/payment-terms.ts';
import type { ValuedBill } from '../ledger/worth.ts';
import { type Amount, amount } from '../money.ts';
import { laterMonth } from '../month.ts';
import type { Owner } from '../overview/roof-periods.ts';
import type { MappingPeriod } from '../stations/mapping-period.ts';
import { type Change, changeAfter } from '../stations/periods.ts';
import type { DecisionKind, OwedReason } from './owed-words.ts';

export interface RoofBooks {
  /** Oldest first, and at least one. */
  readonly owners: readonly Owner[];
  /** By their first month. */
  readonly mappings: readonly RoofMapping[];
  readonly ourBills: readonly OurBill[];
  /** Oldest first. */
  readonly bills: readonly RoofBill[];
  readonly payments: readonly RoofPayment[];
  /** The refunds and offsets of overpaid bills. `payments` already include their effect. */
  readonly recoveries?: readonly (PartnerMonth & { readonly amount: string })[];
  /** The months that have kept a former project company, because they are paid or in an order (HIS-3). */
  readonly keptCompanies?: readonly (PartnerMonth & { readonly projectCompanyId: string })[];
  /** The approved decisions, oldest first. */
  readonly decisions: readonly Decision[];
  readonly otherOwnerLimits: StoredLimits | null;
  /** If set, the lists above have only the later months. */
  readonly carried: Carried | null;
}

export interface RoofMapping extends MappingPeriod {
  readonly partnerOrgId: string;
  readonly projectCompanyId: string;
  /** Oldest first. */
  readonly companyChanges: readonly (Change & { readonly formerCompanyId: string })[];
  readonly cycle: PaymentCycle | null;
  readonly basisChanges: BasisChanges;
  /** Without kept excesses. */
  readonly opening: string;
  readonly allowance: string;
  /** The partner pays its households itself. */
  readonly paysItself: boolean;
  /** The last day of the station's rent plan, if it has one. */
  readonly leaseLastDay?: string | null;
}

export interface PartnerMonth {
  readonly partnerOrgId: string;
  readonly month: string;
}

export interface OurBill extends PartnerMonth, Pick<ValuedBill, 'rent' | 'deduction' | 'freeze'> {}

export interface RoofBill extends PartnerMonth, EarningBill {
  readonly partnerBillId: string;
  /** The month in which it first came. */
  readonly cameMonth: string;
  readonly paymentStatus: PaymentStatus;
  /** It would be payable, but has an obstacle such as a payment stop. */
  readonly isBlocked: boolean;
  readonly isInOrder: boolean;
  /** Its last payment has failed or come back. By default, this is read only if its partner now pays its households itself. */
  readonly hasFailed?: boolean;
  readonly writtenOff: string;
  /** A clerk has approved its proposal, although the check holds it. */
  readonly isApproved: boolean;
  /** An approved excess that the household keeps (AMT-5). */
  readonly kept: string;
  /** The part of `kept` that the present approval has added. An ended one keeps only money that has left. */
  readonly keptNow: string;
  /** The amounts of the bill and of other partners' payments that an approval of a second payment covers (PAY-8). */
  readonly second: { readonly worth: string; readonly paidToOthers: string } | null;
}

/** The money of one bill of an order, an earlier payment, an offset or a report that waits for a person. */
export interface RoofPayment extends PartnerMonth {
  /** An order's bill has the same id before and after it is paid. */
  readonly id: string;
  readonly state: 'PAID' | 'ORDERED' | 'REPORTED';
  /** After returns, refunds and offsets. Negative if more has come back than was sent. */
  readonly amount: string;
  /** The payee. Null if nobody has recorded it. It may be an owner whose sale was taken back. */
  readonly ownerId: string | null;
  /** If the payee is only assumed: the owners before, to whom the rest belongs (OWE-13). */
  readonly earlierOwnerIds?: readonly string[];
  /** The person whom the bank's row names, unless the order has sent the money there. */
  readonly paidTo?: PaidTo | null;
  /** Our bill of its month was deleted. */
  readonly hasLostOurBill?: boolean;
  readonly householdName: string | null;
  /** Null: that of its month. */
  readonly projectCompanyId: string | null;
  /** ISO 8601. */
  readonly time: string | null;
}

export interface PaidTo {
  readonly name: string | null;
  readonly lastFour: string | null;
}

/** The part of an account to which a decision applies. Its amount is positive. */
export interface DecidedItem extends PartnerMonth {
  readonly reason: OwedReason;
  readonly paymentId: string | null;
  readonly amount: string;
}

export interface Decision {
  readonly id: string;
  readonly kind: DecisionKind;
  readonly ownerId: string;
  /** The open items that the decision is about. The column and the API field are named `parts` too. */
  readonly parts: readonly DecidedItem[];
  /** With WAIT: the month in which its parts are open work again. */
  readonly untilMonth: string | null;
}

/** The most that each payment may cover of other owners' months. It is fixed when the owners change (OWE-4). */
export interface StoredLimits {
  /** The owners for whom it was calculated. */
  readonly owners: string;
  /** By payment and month. */
  readonly limits: Readonly<Record<string, Readonly<Record<string, string>>>>;
}

/** Replaces the oldest months of a station whose account was even after them (OWE-9). */
export interface Carried {
  readonly toMonth: string;
  /** The balance, which lies within the rounding allowance. */
  readonly balance: string;
  /** Advances less deductions. */
  readonly advance: string;
  readonly lastPayment: LastPayment | null;
}

export interface LastPayment {
  readonly time: string | null;
  readonly amount: string;
}

export function mappingOf(
  { mappings }: Pick<RoofBooks, 'mappings'>,
  partnerOrgId: string,
): RoofMapping | undefined {
  return mappings.find((one) => one.partnerOrgId === partnerOrgId);
}

export function allowanceOf(books: RoofBooks, { partnerOrgId }: Pick<PartnerMonth, 'partnerOrgId'>): Amount {
  return amount(mappingOf(books, partnerOrgId)?.allowance);
}

/** The months of the payments that a decision has refunded or written off. */
export function listSettledMonths({
  kind,
  parts: openItems,
}: Pick<Decision, 'kind' | 'parts'>): readonly PartnerMonth[] {
  return kind === 'REFUNDED' || kind === 'WRITTEN_OFF'
    ? openItems.filter(({ paymentId }) => paymentId !== null)
    : [];
}

export function companyIn(
  mapping: Pick<RoofMapping, 'companyChanges' | 'projectCompanyId'>,
  month: string,
): string {
  return changeAfter(mapping.companyChanges, month)?.formerCompanyId ?? mapping.projectCompanyId;
}

/** The project company under which lists show the month, and which pays the outstanding amount of its bill (HIS-3). */
export function bookedCompanyOf(books: RoofBooks, of: PartnerMonth): string {
  const kept = books.keptCompanies?.find((one) => isSameMonth(one, of));
  return (
    kept?.projectCompanyId ?? companyIn(mappingOf(books, of.partnerOrgId) ?? books.mappings[0]!, of.month)
  );
}

export function isSameMonth(one: PartnerMonth, other: PartnerMonth): boolean {
  return one.month === other.month && one.partnerOrgId === other.partnerOrgId;
}

export function billOf({ bills }: RoofBooks, of: PartnerMonth): RoofBill | undefined {
  return bills.find((bill) => isSameMonth(bill, of));
}

export function ourBillOf({ ourBills }: RoofBooks, of: PartnerMonth): OurBill | undefined {
  return ourBills.find((bill) => isSameMonth(bill, of));
}

export function isByRent(books: RoofBooks, of: PartnerMonth): boolean {
  const changes = mappingOf(books, of.partnerOrgId)?.basisChanges ?? null;
  return (billOf(books, of)?.paymentBasis ?? basisOfMonth(changes, of.month)) === 'RENT';
}

/** Whether the month's bill is a RENT bill that waits for its verdict. Until then, our rent counts. */
export function awaitsVerdict(books: RoofBooks, of: PartnerMonth): boolean {
  const bill = billOf(books, of);
  return bill?.paymentBasis === 'RENT' && !isAgreed(bill) && bill.verdict !== 'UNQUALIFIED';
}

/** The last month that a proposal of this month may pay: its own, or the cut-off in that month if this is later. */
export function reachOf(books: RoofBooks, { partnerOrgId, month }: PartnerMonth): string {
  const cycle = mappingOf(books, partnerOrgId)?.cycle ?? null;
  const ours = cycle === 'LAST_BILL' ? books.ourBills.filter((one) => one.partnerOrgId === partnerOrgId) : [];
  const ourLastMonth = ours.map((one) => one.month).reduce(laterMonth, month);
  return laterMonth(month, cutOffOf(cycle, month, ourLastMonth)!);
}
