/**
 * All data of one of our stations from which its owners' accounts are calculated, across all its partners and owners
 * (OWE-1).
 */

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
  /** Sorted by their first month. */
  readonly mappings: readonly RoofMapping[];
  readonly ourBills: readonly OurBill[];
  /** Oldest first. */
  readonly bills: readonly RoofBill[];
  readonly payments: readonly RoofPayment[];
  /** The refunds and offsets of overpaid bills. `payments` already include their effect. */
  readonly recoveries?: readonly (PartnerMonth & { readonly amount: string })[];
  /**
   * If the plant moves to another project company, a month that was already paid or in a payment order stays with the
   * former company. These are those months, each with the company that it stays with (HIS-3).
   */
  readonly keptCompanies?: readonly (PartnerMonth & { readonly projectCompanyId: string })[];
  /** The approved decisions, oldest first. */
  readonly decisions: readonly Decision[];
  readonly otherOwnerLimits: StoredLimits | null;
  /** The totals of the settled old months. If set, the bills and payments above are only those of later months. */
  readonly carried: Carried | null;
}

export interface RoofMapping extends MappingPeriod {
  readonly partnerOrgId: string;
  readonly projectCompanyId: string;
  /** Oldest first. */
  readonly companyChanges: readonly (Change & { readonly formerCompanyId: string })[];
  readonly cycle: PaymentCycle | null;
  readonly basisChanges: BasisChanges;
  /**
   * The rent that was unpaid when this partner began to operate the station; negative if the owner had been overpaid.
   * The stored opening balance also includes amounts above our own bills that clerks have let the household keep. Those
   * are left out here, and are in each bill's `kept` instead.
   */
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
  /** The month in which the bill first arrived. */
  readonly cameMonth: string;
  readonly paymentStatus: PaymentStatus;
  /** The bill's status allows paying it, but something else prevents that, such as a stop on the station's payments. */
  readonly isBlocked: boolean;
  readonly isInOrder: boolean;
  /**
   * The bill's last payment has failed or was returned. By default, this is read only if the partner now pays its
   * households itself.
   */
  readonly hasFailed?: boolean;
  readonly writtenOff: string;
  /** A clerk has approved paying the bill, although it asks for more than our own bills justify or is not due yet. */
  readonly isApproved: boolean;
  /**
   * The amount above our own bills that a clerk has let the household keep, so that later bills do not recover it: 30
   * if the bill asks for 130 yuan and our rent is 100 (AMT-5).
   */
  readonly kept: string;
  /**
   * The amount above our own bills that the clerk's current approval of this bill lets the household keep. It is 0 once
   * that approval has ended, for example because the partner has increased the bill. `kept` then includes only money
   * that is already paid or in a payment order.
   */
  readonly keptNow: string;
  /**
   * Set if a clerk has approved paying this month a second time. It has the bill's amount due and the other partners'
   * payments at the time of the approval (PAY-8).
   */
  readonly second: { readonly worth: string; readonly paidToOthers: string } | null;
}

/**
 * Money for one month: a bill in a payment order (paid or not), a payment from before Rooftally, an offset, or a bank
 * result that awaits a clerk's decision.
 */
export interface RoofPayment extends PartnerMonth {
  /**
   * The id does not change when an ordered amount is paid. So records that name it stay valid: clerks' decisions, and
   * the stored amounts that went to the wrong owner (`StoredLimits`).
   */
  readonly id: string;
  readonly state: 'PAID' | 'ORDERED' | 'REPORTED';
  /** After returns, refunds and offsets. Negative if more has come back than was sent. */
  readonly amount: string;
  /** The owner who received the money; null if nobody has recorded it. It may be a buyer whose sale was cancelled. */
  readonly ownerId: string | null;
  /**
   * Set if nobody recorded who received the payment, so that `ownerId` is an assumption. These are the owners before
   * that one. Any amount above the assumed recipient's own rent counts as paid to them (OWE-13).
   */
  readonly earlierOwnerIds?: readonly string[];
  /** The recipient as the bank result names them. Null if the money went where the payment order sent it. */
  readonly paidTo?: PaidTo | null;
  /** We once had our own bill for the payment's month, and that bill has been deleted. */
  readonly hasLostOurBill?: boolean;
  readonly householdName: string | null;
  /** The project company that paid. Null means the company of the payment's month. */
  readonly projectCompanyId: string | null;
  /** ISO 8601. */
  readonly time: string | null;
}

export interface PaidTo {
  readonly name: string | null;
  readonly lastFour: string | null;
}

/** An open item to which a decision applies. `amount` is the decided amount, and is always positive. */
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
  /** For a postponement (WAIT): the month in which the open items return to the inbox. */
  readonly untilMonth: string | null;
}

/**
 * For each payment, the highest amount that may count as other owners' rent. It is calculated when the owners change
 * (OWE-4).
 */
export interface StoredLimits {
  /** The station's owners at the time of the calculation, as JSON. The limits are void once the owners differ. */
  readonly owners: string;
  /** By payment and month. */
  readonly limits: Readonly<Record<string, Readonly<Record<string, string>>>>;
}

/** The totals that replace a station's oldest months once those months are fully settled (OWE-9). */
export interface Carried {
  readonly toMonth: string;
  /** Our remaining debt for those months; negative if the owner owes us. It is never more than a rounding difference. */
  readonly balance: string;
  /** The rent that was paid ahead in those months, less the deductions that have recovered it. */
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

/** The project company that is now recorded for the month. */
export function periodCompanyOf(books: RoofBooks, of: PartnerMonth): string {
  return companyIn(mappingOf(books, of.partnerOrgId) ?? books.mappings[0]!, of.month);
}

/** The project company under which lists show the month, and which pays the outstanding amount of its bill (HIS-3). */
export function bookedCompanyOf(books: RoofBooks, of: PartnerMonth): string {
  const kept = books.keptCompanies?.find((one) => isSameMonth(one, of));
  return kept?.projectCompanyId ?? periodCompanyOf(books, of);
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

/**
 * The last month whose rent the partner's bill of this month may pay. That is the bill's own month, unless the payment
 * cycle makes later rent due already: if each quarter is paid in advance, July's bill may pay up to September. With the
 * cycle LAST_BILL, it may pay up to the month of our own newest bill.
 */
export function reachOf(books: RoofBooks, { partnerOrgId, month }: PartnerMonth): string {
  const cycle = mappingOf(books, partnerOrgId)?.cycle ?? null;
  const ours = cycle === 'LAST_BILL' ? books.ourBills.filter((one) => one.partnerOrgId === partnerOrgId) : [];
  const ourLastMonth = ours.map((one) => one.month).reduce(laterMonth, month);
  return laterMonth(month, cutOffOf(cycle, month, ourLastMonth)!);
}
