/** Shows a bill's pre-rent check, and lets a clerk approve a bill that the check holds (VER-16). */

import {
  checkPreRent,
  excessOf,
  hasDeduction,
  NO_TOTALS,
  PASSED,
} from '../../domain/ledger/pre-rent-check.ts';
import { amount, moneyText } from '../../domain/money.ts';
import { RefusedError } from '../../errors/errors.ts';
import { recordOperation } from '../../store/audit/operation-audit.ts';
import type { Db } from '../../store/db.ts';
import { readOwnerTotals } from '../../store/ledger/owner-totals.ts';
import { findBillForCheck, writePreRentApproval } from '../../store/ledger/pre-rent-checks.ts';
import type { Store } from '../../store/store.ts';
import { lockGuards, platformStationGuard } from '../../store/tasks/guards.ts';
import { afterBillChange } from './after-change.ts';
import { noSuchBill } from './refusals.ts';

/**
 * The check by the present totals of the bill's owner. Its result is null if the bill has not been checked: it is still being
 * processed, or we do not pay for its partner.
 * @throws RefusedError `NO_SUCH_BILL`
 */
export async function readPreRentCheck(db: Db, partnerBillId: string) {
  return (await readBillWithCheck(db, partnerBillId)).check;
}

async function readBillWithCheck(db: Db, partnerBillId: string) {
  const bill = await findBillForCheck(db, partnerBillId);
  if (bill === null) throw noSuchBill(partnerBillId);
  const { platformStationId: stationId, billYearMonth } = bill;
  const totals =
    stationId === null ? NO_TOTALS : (await readOwnerTotals(db, [stationId]))(stationId, billYearMonth);
  const isChecked = bill.paymentBasis === 'RENT' && hasDeduction(bill);
  const { result } = isChecked ? checkPreRent(totals, bill.preRentApprovedExcess) : PASSED;
  const check = {
    partnerBillId,
    result: bill.preRentCheckResult === null ? null : result,
    deductionAmount: moneyText(amount(bill.deduction)),
    totalDeduction: totals.deduction,
    totalPreRent: totals.preRent,
    excess: moneyText(excessOf(totals)),
  };
  return { bill, check };
}

export interface DeductionApproval {
  readonly partnerBillId: string;
  /** The excess that the clerk saw. */
  readonly excess: string;
  readonly actor: string;
  readonly reason: string;
}

/**
 * Approving a bill again changes nothing.
 * @throws RefusedError `NO_SUCH_BILL`, `NOTHING_TO_APPROVE`, `CHANGED_SINCE`
 */
export function approveDeduction(store: Store, approval: DeductionApproval) {
  const { partnerBillId, actor, reason } = approval;
  return store.transaction('approve deduction', async (tx) => {
    const stationId = (await findBillForCheck(tx, partnerBillId))?.platformStationId ?? null;
    if (stationId !== null) await lockGuards(tx, [{ key: platformStationGuard(stationId) }]);
    const { bill, check } = await readBillWithCheck(tx, partnerBillId);
    if (check.result === 'APPROVED') return check;
    if (stationId === null || check.result !== 'FAIL' || bill.paymentStatus === 'PAID')
      throw nothingToApprove(bill.billYearMonth);
    const { excess } = check;
    if (!amount(excess).equals(amount(approval.excess))) throw changedSince(excess);

    await writePreRentApproval(tx, partnerBillId, { excess, actor, reason });
    const difference = { diffId: bill.diffId!, stationId, shareMonth: bill.billYearMonth };
    await afterBillChange(tx, {
      origin: 'PRE_RENT',
      bills: [{ ...difference, partnerOrgId: bill.partnerOrgId }],
    });
    const after = { deductionAmount: check.deductionAmount, excess };
    const operation = { action: 'DEDUCTION_APPROVE' as const, target: partnerBillId, before: null, after };
    await recordOperation(tx, { ...operation, actor, reason });
    return { ...check, result: 'APPROVED' as const };
  });
}

function nothingToApprove(month: string): RefusedError {
  return new RefusedError('conflict', 'NOTHING_TO_APPROVE', {
    en: `The bill for ${month} needs no approval: its deduction is not blocked by the advance check.`,
    zh: `${month} 账期的账单无需批准：它的抵扣没有被预付租金检查拦下。`,
  });
}

function changedSince(excess: string): RefusedError {
  return new RefusedError('conflict', 'CHANGED_SINCE', {
    en: `Nothing was approved: the deductions now exceed the advances by ${excess}. Check the bill again.`,
    zh: `未批准：累计抵扣现在超过累计预付租金 ${excess} 元，请重新检查。`,
  });
}
