/** The numbers of the page "Today": where the money of a month is. */

import type { PaymentStatus } from '../ledger/payment-status.ts';
import { type Amount, amount, moneyText, sumOf } from '../money.ts';

/** The parts of a month's rent that consist of stored bills. */
export const BILL_PARTS = [
  'PAID',
  'IN_PAYMENT',
  'PAYMENT_FAILED',
  'PAYABLE',
  'NOT_VERIFIED',
  'UNQUALIFIED',
  /** Verified rent that is not payable: deducted, frozen, or held by the pre-rent check. */
  'WITHHELD',
  'NOT_PAID_BY_US',
  'NOT_DUE',
] as const;
export type BillPart = (typeof BILL_PARTS)[number];

/**
 * The parts of the rent that was received for a month. Together they are the whole amount, plus what was paid beyond a
 * bill's rent. Bills in `PROCESSING` are not stored yet.
 */
export const RECEIVED_PARTS = [...BILL_PARTS, 'PROCESSING'] as const;
export type ReceivedPart = (typeof RECEIVED_PARTS)[number];

/** Lists of the operators' API that a number can link to. */
export const LINKED_LISTS = [
  'missing-stations',
  'pushes',
  'partner-bills',
  'tasks',
  'findings',
  'unmatched-results',
  'bank-accounts',
] as const;
export type LinkedList = (typeof LINKED_LISTS)[number];

/** The list that shows what a number counts: its path and its query parameters. */
export interface Link {
  readonly list: LinkedList;
  readonly filter: Readonly<Record<string, string>>;
}

export const link = (list: LinkedList, filter: Link['filter']): Link => ({ list, filter });

/** @param month null for all months */
export const billsLink = (month: string | null, filter: Link['filter']): Link =>
  link('partner-bills', month === null ? filter : { billYearMonth: month, ...filter });

/** Most of the console's pages have the same name as the API's list that they show. These differ. */
const PAGES: Partial<Record<LinkedList, string>> = {
  'missing-stations': 'missing',
  'partner-bills': 'bills',
};

export function listPath({ list, filter }: Link): string {
  const query = new URLSearchParams(filter).toString();
  return `/${PAGES[list] ?? list}${query === '' ? '' : `?${query}`}`;
}

export interface Bills {
  readonly bills: number;
  /** CNY. */
  readonly amount: string;
}

export const NO_BILLS: Bills = { bills: 0, amount: '0.00' };

/** The bills of a month with the same payment status, added up. */
export interface BillGroup {
  readonly paymentStatus: PaymentStatus;
  readonly bills: number;
  /** A bill with the basis PROPOSAL counts with its proposal. */
  readonly rent: string;
  readonly paid: string;
  readonly payable: string;
  /** The part of `paid` that exceeds the rent of its bill. */
  readonly paidBeyondRent?: string;
}

/**
 * Payable bills that a payment order has locked, and the other payable bills whose last payment failed. They are
 * separate parts, so that no bill is counted twice.
 */
export interface LockedOrFailed {
  readonly inPayment: Bills;
  readonly paymentFailed: Bills;
}

/**
 * The part in which a bill is counted, unless it belongs to `LockedOrFailed`. Its rent may be split between several
 * parts.
 */
const PART_OF_STATUS: Readonly<Record<PaymentStatus, BillPart>> = {
  PAID: 'PAID',
  PAYABLE: 'PAYABLE',
  PARTIALLY_PAID: 'PAYABLE',
  NOT_VERIFIED: 'NOT_VERIFIED',
  UNQUALIFIED: 'UNQUALIFIED',
  NOT_APPLICABLE: 'NOT_PAID_BY_US',
  SETTLED: 'WITHHELD',
  PRE_RENT_NOT_CHECKED: 'WITHHELD',
  PRE_RENT_FAILED: 'WITHHELD',
  NO_PROPOSAL: 'WITHHELD',
  NOT_DUE: 'NOT_DUE',
};

/** The conditions that select the bills of a part. */
export interface BillsOfPart {
  readonly statuses: readonly PaymentStatus[];
  /** Whether a payment order has locked them; null if it does not matter. */
  readonly inOrder: boolean | null;
  /** Whether their last payment failed; null if it does not matter. */
  readonly failed: boolean | null;
}

/** Payable bills are in one of three parts: IN_PAYMENT if locked, else PAYMENT_FAILED after a failure, else PAYABLE. */
export function billsOfPart(part: BillPart): BillsOfPart {
  const basePart = part === 'IN_PAYMENT' || part === 'PAYMENT_FAILED' ? 'PAYABLE' : part;
  const statuses = Object.entries(PART_OF_STATUS).flatMap(([status, statusPart]) =>
    statusPart === basePart ? [status as PaymentStatus] : [],
  );
  if (basePart !== 'PAYABLE') return { statuses, inOrder: null, failed: null };
  if (part === 'IN_PAYMENT') return { statuses, inOrder: true, failed: null };
  return { statuses, inOrder: false, failed: part === 'PAYMENT_FAILED' };
}

/**
 * Splits the rent that was received into its parts. The rent of a bill is its paid amount + its payable amount + the
 * rest. The rest is withheld if the bill is verified; otherwise it belongs to the part of the bill's status. A
 * bill that was corrected to less than was paid has no rest, so no part is negative (VER-10).
 *
 * @param processing accepted bills that are not stored yet
 */
export function partsOf(
  groups: readonly BillGroup[],
  { inPayment, paymentFailed }: LockedOrFailed,
  processing: Bills,
): (Bills & { readonly code: ReceivedPart })[] {
  const parts = new Map<ReceivedPart, { bills: number; amounts: Amount[] }>();
  const add = (code: ReceivedPart, bills: number, sum: Amount) => {
    const part = parts.get(code) ?? { bills: 0, amounts: [] };
    parts.set(code, { bills: part.bills + bills, amounts: [...part.amounts, sum] });
  };
  for (const group of groups) {
    const statusPart = PART_OF_STATUS[group.paymentStatus];
    const isVerified = ['PAID', 'PAYABLE', 'WITHHELD'].includes(statusPart);
    const rest = amount(group.rent)
      .minus(amount(group.paid))
      .minus(amount(group.payable))
      .plus(amount(group.paidBeyondRent));
    // The bills are counted in one part, but their money is divided among up to three.
    add(statusPart, group.bills, amount('0'));
    add('PAID', 0, amount(group.paid));
    add('PAYABLE', 0, amount(group.payable));
    add(isVerified ? 'WITHHELD' : statusPart, 0, rest);
  }
  // These bills were counted as payable above. Move them to their own parts.
  for (const [code, subset] of [
    ['IN_PAYMENT', inPayment],
    ['PAYMENT_FAILED', paymentFailed],
  ] as const) {
    add(code, subset.bills, amount(subset.amount));
    add('PAYABLE', -subset.bills, amount(subset.amount).negated());
  }
  add('PROCESSING', processing.bills, amount(processing.amount));
  return RECEIVED_PARTS.flatMap((code) => {
    const { bills = 0, amounts = [] } = parts.get(code) ?? {};
    const total = amounts.reduce((sum, one) => sum.plus(one), amount('0'));
    return bills === 0 && total.isZero() ? [] : [{ code, bills, amount: moneyText(total) }];
  });
}

export function sumOfBills(all: readonly Bills[]): Bills {
  return {
    bills: all.reduce((sum, one) => sum + one.bills, 0),
    amount: moneyText(sumOf(all.map((one) => one.amount))),
  };
}

export function subtractBills(whole: Bills, part: Bills): Bills {
  return { bills: whole.bills - part.bills, amount: moneyText(amount(whole.amount).minus(part.amount)) };
}
