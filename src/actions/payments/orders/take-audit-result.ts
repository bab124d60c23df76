/**
 * Records the result of an audit (PAY-6, DEC-14). An approval can exclude bills. They become UNQUALIFIED, as after a
 * verification, and are released. A rejection releases nothing; the order is then revised or voided.
 *
 * The audit is the review of a payment order before it is paid. Each result has an event id: a repeated event gets its
 * first answer again, and changes nothing.
 */

import type { AuditDecision } from '../../../domain/payments/orders/payment-submit.ts';
import { RefusedError } from '../../../errors/errors.ts';
import { recordOperation } from '../../../store/audit/operation-audit.ts';
import { AuditPlan } from '../../../store/entities/payment.ts';
import { type DifferenceOfBill, listDifferencesOfBills } from '../../../store/ledger/difference-of-bill.ts';
import type { BillOfOrder } from '../../../store/payments/orders/order-bills.ts';
import type { OrderRow, VersionRow } from '../../../store/payments/orders/payment-orders.ts';
import type { Store, Transaction } from '../../../store/transaction.ts';
import { recordVerdicts } from '../../ledger/record-verdicts.ts';
import { acceptLockRelease } from '../locks/accept-lock-release.ts';
import { refuse } from '../refusals.ts';
import { findAnswers, storeAnswers } from '../results/events.ts';
import { lockOrderBills, lockVersionAndOrder, requireLocked, requirePublishedVersion } from './lock-order.ts';
import { type Requester, requireSecondPerson } from './second-person.ts';

export interface AuditResult {
  readonly eventId: string;
  readonly paymentOrderId: string;
  readonly paymentOrderVersionId: string;
  readonly result: AuditDecision;
  readonly unqualifiedBills: readonly {
    readonly orderBillId: string;
    readonly reason: string;
    readonly partnerReason?: string | undefined;
  }[];
  /** The reason for the whole result. A person who rejects an order must give one. */
  readonly reason: string | null;
}

type AuditAnswer = Pick<AuditResult, 'paymentOrderId' | 'paymentOrderVersionId' | 'result'> &
  Readonly<Record<string, unknown>>;

/** @throws RefusedError; then nothing was recorded */
export async function takeAuditResult(
  store: Store,
  audit: AuditResult,
  requester: Requester,
): Promise<AuditAnswer> {
  const { eventId, paymentOrderId, paymentOrderVersionId, result, unqualifiedBills, reason } = audit;
  // A repeated event must have the same content.
  const content = [paymentOrderVersionId, result, unqualifiedBills, ...(reason === null ? [] : [reason])];
  const event = { eventId, kind: 'AUDIT_RESULT' as const, paymentOrderId, content };
  return store.transaction('record audit result', async (tx) => {
    const { version, order } = await lockVersionAndOrder(tx, paymentOrderId, paymentOrderVersionId);
    // `findAnswers` throws if the event id was used before with other content.
    const earlierAnswer = (await findAnswers(tx, [event])).get(eventId);
    if (earlierAnswer !== undefined)
      return { ...earlierAnswer, paymentOrderId, paymentOrderVersionId, result };

    // 1. Check that this person may decide this version now, and lock the bills to exclude.
    if (result === 'REJECTED' && unqualifiedBills.length > 0)
      throw new RefusedError('invalid', 'REJECTION_NAMES_BILLS', {
        en: 'A rejection applies to the whole order. Do not name any bills.',
        zh: '驳回针对整个付款单，请不要指定账单。',
      });
    requirePublishedVersion(version, order);
    // Throws if this person has submitted the order. A program that sends the admin token is exempt.
    await requireSecondPerson(tx, order, requester);
    const bills = await lockUnqualified(tx, version, order, audit);
    const plan = await tx.lock(AuditPlan, { paymentOrderVersionId: version.id });
    if (plan?.status !== 'PENDING')
      throw refuse('NO_OPEN_AUDIT', {
        en: `Version ${version.id} has no open audit.`,
        zh: `付款版本 ${version.id} 没有待处理的审核。`,
      });

    // 2. Record the decision, and exclude the bills.
    const before = { auditStatus: order.auditStatus };
    order.decideAudit(plan, result);
    await disqualify(tx, order, audit, bills, requester.name);

    // 3. Store the answer, and record who has decided.
    const answer = {
      eventId,
      paymentOrderId,
      paymentOrderVersionId,
      result,
      unqualified: bills.length,
      // The answer is stored. Later payment results and lock releases are checked against this list (LCK-3).
      unqualifiedOrderBillIds: bills.map((bill) => bill.orderBillId),
    };
    await storeAnswers(tx, [event], new Map([[eventId, answer]]));
    await recordOperation(tx, {
      actor: requester.name,
      action: 'PAYMENT_AUDIT_RESULT',
      target: order.id,
      before,
      after: { auditStatus: result, paymentOrderVersionId, eventId, unqualifiedBills },
      reason,
    });
    return answer;
  });
}

async function lockUnqualified(
  tx: Transaction,
  version: VersionRow,
  order: OrderRow,
  { unqualifiedBills }: AuditResult,
): Promise<BillOfOrder[]> {
  const ids = unqualifiedBills.map((bill) => bill.orderBillId);
  const bills = await lockOrderBills(tx, order.id, ids);
  // This checks bill locks, not row locks: it throws if the version no longer holds one of the bills.
  await requireLocked(tx, version, ids);
  return bills;
}

async function disqualify(
  tx: Transaction,
  order: OrderRow,
  audit: AuditResult,
  bills: readonly BillOfOrder[],
  actor: string,
): Promise<void> {
  if (bills.length === 0) return;
  const differences = await listDifferencesOfBills(tx, order.partnerOrgId, bills);
  const reasons = new Map(audit.unqualifiedBills.map((bill) => [bill.orderBillId, bill]));
  await recordVerdicts(
    tx,
    'AUDIT',
    bills.map((bill) => ({
      partnerBillId: bill.partnerBillId,
      partnerOrgId: order.partnerOrgId,
      ...requireDifference(bill, differences),
      partnerQueryStatus: 'UNQUALIFIED',
      ...reasons.get(bill.orderBillId)!,
    })),
  );
  // The bill locks are released later, by the task that this creates.
  await acceptLockRelease(tx, {
    paymentOrderVersionId: audit.paymentOrderVersionId,
    lockReleaseReason: 'REVIEW_APPROVED_UNQUALIFIED',
    selection: { orderBillIds: bills.map((bill) => bill.orderBillId) },
    actor,
    eventId: audit.eventId,
  });
}

function requireDifference(bill: BillOfOrder, differences: readonly DifferenceOfBill[]): DifferenceOfBill {
  const difference = differences.find(
    (one) => one.stationId === bill.platformStationId && one.shareMonth === bill.billYearMonth,
  );
  if (difference !== undefined) return difference;
  throw refuse('NO_DIFFERENCE', {
    en: `Order bill ${bill.orderBillId} has no difference in the ledger.`,
    zh: `明细 ${bill.orderBillId} 在差异台账中没有记录。`,
  });
}
