/**
 * Checks releases that an operator requests because of payment or audit results: each bill must have such a result
 * (LCK-3). When a result itself requests a release, this check is not needed, because both are in one transaction.
 */
import type { LockReleaseReason, LockReleaseSelection } from '../../../domain/payments/locks/lock-release.ts';
import { RefusedError } from '../../../errors/errors.ts';
import type { Db } from '../../../store/db.ts';
import {
  type BillEvidence,
  readAuditEvidence,
  readListEvidence,
  readPaymentEvidence,
} from '../../../store/payments/locks/release-evidence.ts';
import { RELEASE_NOT_IMPLIED } from './accept-lock-release.ts';

/** @throws RefusedError `RELEASE_NOT_IMPLIED` if there is no bill, or a bill has no result that fits the reason */
export async function requireEvidence(
  db: Db,
  versionId: string,
  reason: LockReleaseReason,
  selection: LockReleaseSelection | undefined,
): Promise<void> {
  // Without a list of bills, all bills of the version are checked (null).
  const orderBillIds = typeof selection === 'object' ? selection.orderBillIds : null;
  const found = await readEvidence(db, versionId, reason, orderBillIds);
  if (found === null || (found.bills > 0 && found.confirmed === found.bills)) return;
  const { bills, confirmed } = found;
  throw new RefusedError('conflict', RELEASE_NOT_IMPLIED, {
    en: `${reason} does not apply: a matching result was received for only ${confirmed} of these ${bills} order bills. Select only those.`,
    zh: `${reason} 不适用：这 ${bills} 个付款单明细中只有 ${confirmed} 个收到相应结果。请仅选择这些明细。`,
  });
}

/** Returns null if the reason does not depend on results. */
async function readEvidence(
  db: Db,
  versionId: string,
  reason: LockReleaseReason,
  orderBillIds: readonly string[] | null,
): Promise<BillEvidence | null> {
  switch (reason) {
    case 'PAYMENT_SUCCESS':
    case 'PARTIAL_PAYMENT':
    case 'PAYMENT_FAIL':
      return readPaymentEvidence(db, versionId, orderBillIds, reason);
    // The audit has approved the order, but excluded these bills as unqualified.
    case 'REVIEW_APPROVED_UNQUALIFIED':
      return readAuditEvidence(db, versionId, orderBillIds);
    case 'NOT_ON_PAYMENT_LIST':
      return readListEvidence(db, versionId, orderBillIds);
    default:
      return null;
  }
}
