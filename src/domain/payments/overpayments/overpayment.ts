/**
 * Decides how an overpayment may be settled, and what a settlement books (OVP-2 to OVP-6). A month is overpaid if more
 * counts as paid for it than its bill is worth, and the excess was not written off.
 */

import { isPayableStatus } from '../../ledger/payment-status.ts';
import { needsApproval, type ProposalResult } from '../../ledger/proposal-check.ts';
import { type Amount, amount, maxOfZeroAnd, moneyText, sumOf } from '../../money.ts';
import { OBSTACLES, type ObstacleCode } from '../../obstacles/obstacles.ts';
import type { Text } from '../../text.ts';
import type { SETTLEMENT_KINDS } from './settlement-kinds.ts';

export type SettlementKind = (typeof SETTLEMENT_KINDS)[number];

/** `UNDONE`: it was approved, and a later settlement has booked the opposite. */
export const SETTLEMENT_STATUSES = ['PENDING', 'APPROVED', 'REJECTED', 'UNDONE'] as const;
export type SettlementStatus = (typeof SETTLEMENT_STATUSES)[number];

/** The approval of any settlement may add `APPROVER_ACCOUNT` (USR-15). */
export const OFFSET_WARNINGS = [
  'DEDUCTION',
  'OTHER_NAME',
  'APPROVER_ACCOUNT',
  'OWNER_SHORT',
  'MAY_BE_CORRECTED_LATER',
] as const;
export type OffsetWarning = (typeof OFFSET_WARNINGS)[number];

/** The state of a partner's bill, worked out from its payments and settlements. Amounts are CNY. */
export interface SettlingBill {
  readonly partnerBillId: string;
  readonly partnerOrgId: string;
  readonly platformStationId: string;
  readonly billYearMonth: string;
  readonly paymentStatus: string;
  readonly partnerQueryStatus: string | null;
  /** The result of the check of proposals, if the bill has one. */
  readonly proposalCheck: ProposalResult | null;
  readonly worth: string;
  readonly deduction: string | null;
  readonly paid: string;
  readonly writtenOff: string;
  /** The part of `paid` that decisions about an owner's account have settled (OWE-6). */
  readonly settledInAccount: string;
  /** The sums of the settlements that wait for approval: of this bill's overpayment, and offsets against this bill. */
  readonly pending: string;
  readonly pendingOffsets: string;
  /** The household's name in the push that wrote the bill; null if it is not known. */
  readonly pushedName: string | null;
  /** Whether an order has paid the bill under another name than its household has now. */
  readonly wasPaidUnderOtherName: boolean;
  /** The owner of the bill's month, and the one whom its last order has paid; without an order, the same (HIS-1). */
  readonly ownerId: string;
  readonly paidOwnerId: string;
  /** The obstacles that the look-ups have found. */
  readonly obstacles: readonly ObstacleCode[];
  /** The number of the payment order that has locked the month. */
  readonly lockedBy: string | null;
}

export interface SettlementRefusal {
  readonly code: string;
  readonly message: Text;
}

/** Requests that wait for approval limit a new request. They do not limit an approval, which has to come first. */
export type SettlementStep = 'request' | 'approval';

function excessOf({ paid, worth }: SettlingBill): Amount {
  return maxOfZeroAnd(amount(paid).minus(amount(worth)));
}

/** The bills of a partner that pays its households itself cannot be verified. */
export function hasAgreedWorth({
  partnerQueryStatus,
  paymentStatus,
}: Pick<SettlingBill, 'partnerQueryStatus' | 'paymentStatus'>): boolean {
  return (
    partnerQueryStatus === 'VERIFIED' ||
    (paymentStatus === 'NOT_APPLICABLE' && partnerQueryStatus !== 'UNQUALIFIED')
  );
}

export function settleableOf(bill: SettlingBill, step: SettlementStep): Amount {
  const pending = step === 'request' ? bill.pending : null;
  return maxOfZeroAnd(excessOf(bill).minus(sumOf([bill.writtenOff, bill.settledInAccount, pending])));
}

export function offsettableOf(bill: SettlingBill, step: SettlementStep): Amount {
  const pending = step === 'request' ? bill.pendingOffsets : null;
  return maxOfZeroAnd(amount(bill.worth).minus(amount(bill.paid)).minus(amount(pending)));
}

/** @param target the bill against which the overpayment is offset; null for the other kinds */
export function refuseSettlement(
  asked: string,
  overpaid: SettlingBill,
  target: SettlingBill | null,
  step: SettlementStep,
): SettlementRefusal | null {
  const month = overpaid.billYearMonth;
  if (overpaid.obstacles.includes('UNMATCHED_RESULT')) return resultWaits(month);
  const open = moneyText(settleableOf(overpaid, step));
  if (amount(asked).greaterThan(open))
    return refusal(
      'EXCEEDS_OVERPAYMENT',
      `Only ${open} is left to settle for ${month}, not ${asked}.`,
      `${month} 账期只剩 ${open} 可处理，不能处理 ${asked}。`,
    );
  if (!hasAgreedWorth(overpaid))
    return refusal(
      'BILL_NOT_VERIFIED',
      `The bill for ${month} is rejected or not verified, so its overpayment cannot be settled. Verify the bill first, or have the partner correct it.`,
      `${month} 账期的账单不合格或尚未核对，其多付款不能处理。请先核对该账单，或请合作方更正。`,
    );
  if (target === null) return null;
  const obstacle = obstacleToOffset(overpaid, target);
  const payable = moneyText(offsettableOf(target, step));
  if (obstacle !== null || !amount(asked).greaterThan(payable)) return obstacle;
  return refusal(
    'EXCEEDS_PAYABLE',
    `At most ${payable} can be offset against ${target.billYearMonth}, not ${asked}.`,
    `${target.billYearMonth} 账期最多可抵减 ${payable}，不能抵减 ${asked}。`,
  );
}

/**
 * An offset counts as a payment of its month, so the month must be one that an order could pay now. It may also be held
 * or not due by the check of proposals: an offset pays nothing out, and the overpayment may be what holds it (AMT-4).
 */
export function obstacleToOffset(overpaid: SettlingBill, target: SettlingBill): SettlementRefusal | null {
  const month = target.billYearMonth;
  if (overpaid.paidOwnerId !== target.ownerId)
    return refusal(
      'OTHER_OWNER',
      `The rent for ${month} does not belong to the owner who was overpaid. Ask for a refund instead.`,
      `${month} 账期的租金属于另一位户主，不是多收款项的户主。请改为要求退回。`,
    );
  if (target.lockedBy !== null) return monthIsLocked(target);
  if (
    target.partnerQueryStatus !== 'VERIFIED' ||
    !(isPayableStatus(target.paymentStatus) || needsApproval(target.proposalCheck))
  )
    return refusal(
      'MONTH_NOT_PAYABLE',
      `The bill for ${month} is not payable. Verify it first, or choose another month.`,
      `${month} 账期的账单当前不可付款。请先核对，或选择其他账期。`,
    );
  const obstacle = target.obstacles.find((code) => !OBSTACLES[code].allowsOffset);
  if (obstacle === undefined) return null;
  const { en, zh } = OBSTACLES[obstacle].words;
  return refusal(
    obstacle,
    `Nothing can be offset against ${month}. ${en}.`,
    `不能抵减 ${month} 账期：${zh}。`,
  );
}

/** An order has fixed its amounts, so the paid amount of a month that it holds must not change. */
export function refuseUndoing(
  kind: SettlementKind,
  bills: readonly SettlingBill[],
): SettlementRefusal | null {
  const locked = kind === 'WRITTEN_OFF' ? undefined : bills.find(({ lockedBy }) => lockedBy !== null);
  return locked === undefined ? null : monthIsLocked(locked);
}

/** With a deduction, the partner may already recover the same money. With another name, another person would lose it. */
export function warningsOf(overpaid: SettlingBill, target: SettlingBill): OffsetWarning[] {
  const names = new Set([overpaid.pushedName, target.pushedName].flatMap((name) => name ?? []));
  return [
    ...(amount(target.deduction).greaterThan(0) ? (['DEDUCTION'] as const) : []),
    ...(names.size > 1 || overpaid.wasPaidUnderOtherName ? (['OTHER_NAME'] as const) : []),
  ];
}

/** A change of a month's paid amount or of its written-off amount. */
export interface NewSettlementEntry {
  readonly bill: SettlingBill;
  readonly kind: SettlementKind;
  readonly paidChange: string;
  readonly writtenOffChange: string;
}

/** A write-off leaves the paid amount as it is, because the household keeps the money. */
export function entriesOf(
  settlement: { readonly kind: SettlementKind; readonly amount: string; readonly isUndoing: boolean },
  overpaid: SettlingBill,
  target: SettlingBill | null,
): NewSettlementEntry[] {
  const { kind, isUndoing } = settlement;
  const signed = amount(settlement.amount).times(isUndoing ? -1 : 1);
  if (kind === 'WRITTEN_OFF') {
    // A reversal or a correction may have reduced the write-off since.
    const rest = amount(overpaid.writtenOff).negated();
    return writeOffEntries(overpaid, signed.lessThan(rest) ? rest : signed);
  }
  const entry = (bill: SettlingBill, change: Amount) => ({
    bill,
    kind,
    paidChange: moneyText(change),
    writtenOffChange: '0.00',
  });
  return [entry(overpaid, signed.negated()), ...(target === null ? [] : [entry(target, signed)])];
}

/** Money that has come back, or is owed after all, is no loss. Its write-off would hide the month's next overpayment. */
export function entriesReducingWriteOff(bill: SettlingBill): NewSettlementEntry[] {
  // A correction may still be rejected. Until then, only the paid amount limits the loss.
  const lossMax = hasAgreedWorth(bill) ? excessOf(bill) : maxOfZeroAnd(amount(bill.paid));
  return writeOffEntries(bill, maxOfZeroAnd(amount(bill.writtenOff).minus(lossMax)).negated());
}

function writeOffEntries(bill: SettlingBill, change: Amount): NewSettlementEntry[] {
  if (change.isZero()) return [];
  return [{ bill, kind: 'WRITTEN_OFF', paidChange: '0.00', writtenOffChange: moneyText(change) }];
}

function monthIsLocked({ billYearMonth: month, lockedBy }: SettlingBill): SettlementRefusal {
  return refusal(
    'PAYMENT_LOCKED',
    `Payment order ${lockedBy} contains ${month} of this station. First ` +
      'remove the bill from the order, or wait for its result.',
    `该电站 ${month} 账期已在付款单 ${lockedBy} 中。请先从付款单中移除该账单，或等待银行结果。`,
  );
}

function resultWaits(month: string): SettlementRefusal {
  return refusal(
    'UNMATCHED_RESULT',
    `A bank result for ${month} needs a decision. Book or dismiss it first.`,
    `${month} 账期有待处理的银行结果。请先处理该结果。`,
  );
}

function refusal(code: string, en: string, zh: string): SettlementRefusal {
  return { code, message: { en, zh } };
}
