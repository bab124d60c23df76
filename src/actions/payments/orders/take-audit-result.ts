/**
 * Records the result of an audit (PAY-6, DEC-14). An approval can exclude bills. They become UNQUALIFIED, as after a
 * verification, and are released. A rejection releases nothing; the order is then revised or voided.
 * With named approvers, the order is approved, and bills are excluded, by the last of their approvals (AUD-4).
 *
 * The audit is the review of a payment order before it is paid. Each result has an event id: a repeated event gets its
 * first answer again, and changes nothing.
 */

import { awaitedApprovers } from '../../../domain/payments/audit/approvers.ts';
import {
  type ConcernSum,
  type ConfirmedConcerns,
  confirmsAll,
  reasonsFor,
} from '../../../domain/payments/audit/concern.ts';
import { CONCERN_WORDS } from '../../../domain/payments/audit/concern-words.ts';
import type { AuditDecision } from '../../../domain/payments/orders/payment-submit.ts';
import type { Language } from '../../../domain/text.ts';
import { userOf } from '../../../domain/users/user-name.ts';
import { RefusedError, unconfirmed } from '../../../errors/errors.ts';
import { recordOperation } from '../../../store/audit/operation-audit.ts';
import type { Exclusion } from '../../../store/entities/order-audit.ts';
import { AuditPlan } from '../../../store/entities/payment.ts';
import { type DifferenceOfBill, listDifferencesOfBills } from '../../../store/ledger/difference-of-bill.ts';
import {
  insertAudit,
  listApprovers,
  listAudits,
  type StoredAudit,
  saveAuditedTerms,
} from '../../../store/payments/audit/audits.ts';
import { insertBookChanges } from '../../../store/payments/audit/changed-amounts.ts';
import { confirmAccess, confirmAccounts } from '../../../store/payments/audit/unconfirmed-accounts.ts';
import type { BillOfOrder } from '../../../store/payments/orders/order-bills.ts';
import { listLockedOrderBills } from '../../../store/payments/orders/order-bills.ts';
import {
  listSubmitters,
  type OrderRow,
  type VersionRow,
} from '../../../store/payments/orders/payment-orders.ts';
import type { Store } from '../../../store/store.ts';
import type { Transaction } from '../../../store/transaction.ts';
import { recordVerdicts } from '../../ledger/record-verdicts.ts';
import { requireSecondPerson } from '../../users/second-person.ts';
import { findAuditorConcerns } from '../audit/auditor-account.ts';
import { gatherConcerns } from '../audit/gather-concerns.ts';
import { requireApprover } from '../audit/named-approvers.ts';
import { acceptLockRelease } from '../locks/accept-lock-release.ts';
import { refuse } from '../refusals.ts';
import { findAnswers, storeAnswers } from '../results/events.ts';
import { lockOrderBills, lockVersionAndOrder, requireLocked, requirePublishedVersion } from './lock-order.ts';
import type { Requester } from './second-person.ts';

export interface AuditResult {
  readonly eventId: string;
  readonly paymentOrderId: string;
  readonly paymentOrderVersionId: string;
  readonly result: AuditDecision;
  readonly unqualifiedBills: readonly Exclusion[];
  /** The concerns that the auditor has seen. An approval fails unless these are all (AUD-2). */
  readonly confirmed?: ConfirmedConcerns | undefined;
  /** The reason for the whole result. A person who rejects an order must give one. */
  readonly reason: string | null;
}

type AuditAnswer = Pick<AuditResult, 'paymentOrderId' | 'paymentOrderVersionId' | 'result'> &
  Readonly<Record<string, unknown>>;

/** @throws RefusedError; then no result was recorded */
export async function takeAuditResult(
  store: Store,
  audit: AuditResult,
  requester: Requester,
): Promise<AuditAnswer> {
  const { eventId, paymentOrderId, paymentOrderVersionId, result, unqualifiedBills, reason } = audit;
  // A repeated event must have the same content.
  const content = [paymentOrderVersionId, result, unqualifiedBills, ...(reason === null ? [] : [reason])];
  const event = { eventId, kind: 'AUDIT_RESULT' as const, paymentOrderId, content };
  const outcome = await store.transaction('record audit result', async (tx) => {
    const { version, order } = await lockVersionAndOrder(tx, paymentOrderId, paymentOrderVersionId);
    // `findAnswers` throws if the event id was used before with other content.
    const earlierAnswer = (await findAnswers(tx, [event])).get(eventId);
    if (earlierAnswer !== undefined)
      return { ...earlierAnswer, paymentOrderId, paymentOrderVersionId, result };

    // 1. Check that this person may decide this version now.
    if (result === 'REJECTED' && unqualifiedBills.length > 0)
      throw new RefusedError('invalid', 'REJECTION_NAMES_BILLS', {
        en: 'A rejection applies to the whole order. Do not name any bills.',
        zh: '驳回针对整个付款单，请不要指定账单。',
      });
    requirePublishedVersion(version, order);
    requireSecondPerson('ORDER', await listSubmitters(tx, order.id), requester, order.orderNo);
    const approvers = await listApprovers(tx, order.partnerOrgId);
    requireApprover(approvers, order, requester.name);
    // This checks bill locks, not row locks: it throws if the version no longer holds one of the bills.
    await requireLocked(
      tx,
      version,
      unqualifiedBills.map((bill) => bill.orderBillId),
    );
    const earlier = await listAudits(tx, version.id);
    const exclusions = [...earlier.flatMap((one) => one.exclusions), ...unqualifiedBills];
    const excluded = await lockBillsStillInOrder(tx, version, exclusions);
    const plan = await tx.lock(AuditPlan, { paymentOrderVersionId: version.id });
    if (plan?.status !== 'PENDING')
      throw refuse('NO_OPEN_AUDIT', {
        en: `Payment order ${order.orderNo} is not awaiting approval. Reload its page.`,
        zh: `付款单 ${order.orderNo} 当前不在等待审核，请刷新页面。`,
      });

    // 2. Gather the concerns of this moment. The refusal is committed, so that the auditor's page shows the new ones.
    const { figures, terms } = await gatherConcerns(tx, order, plan);
    const { factCount } = figures;
    const whole = { id: order.id, bills: plan.billCount, amount: plan.amount };
    const ofAuditor = await findAuditorConcerns(tx, whole, requester.name);
    const user = userOf(requester.name);
    const reasons = [...reasonsFor(figures, user), ...ofAuditor.reasons];
    if (result === 'APPROVED' && !confirmsAll(audit.confirmed, factCount, reasons))
      return concernsUnconfirmed(order, factCount, reasons);

    // 3. Store this person's result. A rejection or the last approval decides the audit.
    const own = { actor: requester.name, result, factCount, reasons, exclusions: unqualifiedBills };
    await insertAudit(tx, version.id, { ...own, auditNo: earlier.length + 1 });
    await rememberExclusions(tx, order, own, excluded);
    if (user && audit.confirmed?.reasons.includes('AUDITOR_ACCOUNT'))
      await confirmAccess(tx, ofAuditor.changeIds);
    const awaited = result === 'APPROVED' ? awaitedApprovers(approvers, [...earlier, own], factCount) : [];
    const before = { auditStatus: order.auditStatus };
    if (awaited.length === 0) order.decideAudit(plan, result);
    const isApproved = order.auditStatus === 'APPROVED';
    const bills = isApproved ? excluded : [];
    await disqualify(tx, order, { ...audit, unqualifiedBills: exclusions }, bills, requester.name);
    if (isApproved && terms !== null) await saveAuditedTerms(tx, order.partnerOrgId, terms);
    if (isApproved)
      await confirmAccounts(
        tx,
        version.id,
        exclusions.map((bill) => bill.orderBillId),
      );

    // 4. Store the answer, and record who has decided.
    const waiting = awaited.length === 0 ? {} : { awaitedApprovers: awaited };
    const answer = {
      eventId,
      paymentOrderId,
      paymentOrderVersionId,
      result,
      ...waiting,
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
      after: { auditStatus: order.auditStatus, ...waiting, paymentOrderVersionId, eventId, unqualifiedBills },
      reason,
    });
    return answer;
  });
  if (outcome instanceof RefusedError) throw outcome;
  return outcome;
}

function concernsUnconfirmed(
  { orderNo }: OrderRow,
  factCount: number,
  concerns: readonly ConcernSum[],
): RefusedError {
  const reasons = concerns.map(({ reason }) => reason);
  const named = (language: Language, separator: string) =>
    reasons.map((reason) => CONCERN_WORDS[reason][language]).join(separator);
  const [en, zh] = reasons.length === 0 ? ['', ''] : [` (${named('en', '; ')})`, `（${named('zh', '；')}）`];
  const detail = {
    en: `Payment order ${orderNo} has concerns that you have not confirmed${en}. They may have arisen just now. Look at them. Exclude the bills that must not be paid, or void the order; then confirm the concerns, and approve again.`,
    zh: `付款单 ${orderNo} 有您尚未确认的关注事项${zh}，可能是刚刚出现的。请先查看：不应支付的账单请排除，或作废付款单；其余确认后重新审核。`,
  };
  return unconfirmed('CONCERNS_CHANGED', detail, { confirmed: { factCount, reasons } }, { concerns });
}

/** A bill that the first approver has excluded may have left the order since. */
async function lockBillsStillInOrder(
  tx: Transaction,
  version: VersionRow,
  exclusions: readonly Exclusion[],
): Promise<BillOfOrder[]> {
  const stillLocked = await listLockedOrderBills(
    tx,
    version,
    exclusions.map((bill) => bill.orderBillId),
  );
  return lockOrderBills(tx, version.paymentOrderId, [...stillLocked]);
}

/** The next audit of these months shows them, even if a revision clears this approval (AUD-1). */
function rememberExclusions(
  tx: Transaction,
  { partnerOrgId }: OrderRow,
  { actor, exclusions }: Pick<StoredAudit, 'actor' | 'exclusions'>,
  bills: readonly BillOfOrder[],
): Promise<void> {
  const reasons = new Map(exclusions.map((one) => [one.orderBillId, one.reason]));
  return insertBookChanges(
    tx,
    bills.flatMap(({ orderBillId, platformStationId, billYearMonth, amount: was }) => {
      const note = reasons.get(orderBillId);
      return note === undefined
        ? []
        : { platformStationId, partnerOrgId, billYearMonth, cause: 'EXCLUDED', was, now: null, actor, note };
    }),
  );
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
    en: `Order bill ${bill.orderBillId} has no entry in the difference ledger.`,
    zh: `明细 ${bill.orderBillId} 在差异台账中没有记录。`,
  });
}
