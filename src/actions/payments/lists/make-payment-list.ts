/**
 * Makes the payment list of an order's approved version: one line for each bill that is to be paid (LST-1), and
 * transfers (TRF-1). The first line marks the order as sent to the bank (LST-3). Bills that must not be paid now are
 * released, because the bank will send no result for them (LST-10).
 *
 * The lines are written in steps, each in its own transaction. A repeated request continues an interrupted one, and
 * changes nothing in a finished list.
 *
 * Protected by: version and order. Every result, submit and release of the order locks the order, too.
 */

import { ACCOUNT_NOTICE_WORDS } from '../../../domain/payments/account-gaps.ts';
import { nameConcerns } from '../../../domain/payments/audit/concern-words.ts';
import { newReference } from '../../../domain/payments/lists/payment-reference.ts';
import type { Language } from '../../../domain/text.ts';
import { recordOperation } from '../../../store/audit/operation-audit.ts';
import { AuditPlan } from '../../../store/entities/payment.ts';
import { insertConcerns, sumConcerns } from '../../../store/payments/audit/concerns.ts';
import {
  insertLines,
  listBillsToList,
  listCompaniesOfList,
  sumCompanies,
} from '../../../store/payments/lists/payment-list-lines.ts';
import {
  advanceIfUnfinished,
  findPaymentList,
  insertPaymentList,
  LIST_START,
  type ListCursor,
  markHasAccounts,
} from '../../../store/payments/lists/sent-orders.ts';
import { countUnfinishedReleases } from '../../../store/payments/locks/order-releases.ts';
import { storeAccountChanges } from '../../../store/payments/orders/kept-accounts.ts';
import type { OrderRow } from '../../../store/payments/orders/payment-orders.ts';
import { readHistories } from '../../../store/payments/results/result-history.ts';
import { findOpenRevision } from '../../../store/payments/selection/sessions.ts';
import type { Store } from '../../../store/store.ts';
import type { Transaction } from '../../../store/transaction.ts';
import { announceVersion } from '../../events/announce.ts';
import { requireNoHoldOrGap } from '../hold/require-no-hold.ts';
import { acceptReleaseOfBills } from '../locks/accept-lock-release.ts';
import { lockGuardsOfBills, lockVersionAndOrder, requirePublishedVersion } from '../orders/lock-order.ts';
import { refuse } from '../refusals.ts';
import { makeTransfers } from './make-transfers.ts';
import { listWithdrawn } from './sent-to-bank.ts';
import { isLocked, type LeftOutBill, sortBills } from './sort-bills.ts';

export const BILLS_PER_STEP = 1_000;

export interface ListRequest {
  readonly paymentOrderId: string;
  readonly paymentOrderVersionId: string;
  readonly language: Language;
  readonly actor: string;
  /** The request ends after the step that has looked at this many bills, if the list has a line by then. */
  readonly billsMax?: number | undefined;
  readonly billsPerStep?: number;
}

interface Reached extends ListCursor {
  readonly hasLines: boolean;
  /** The order bills that were left off before the first line. Without a list, they stay locked. */
  readonly leftOff: readonly LeftOutBill[];
}

const START: Reached = { ...LIST_START, hasLines: false, leftOff: [] };

/** `MADE`: this step has finished the list. `EXISTED`: another request has. */
type StepEnd = Reached | 'MADE' | 'EXISTED';

/**
 * @returns whether this request has finished the list
 * @throws RefusedError `AUDIT_NOT_APPROVED`, `REVISE_LIVE`, `RELEASE_UNDER_WAY`, `NOTHING_TO_PAY`, `LIST_WITHDRAWN`
 */
export async function makePaymentList(store: Store, request: ListRequest): Promise<boolean> {
  const { billsPerStep = BILLS_PER_STEP, billsMax = Number.POSITIVE_INFINITY } = request;
  await store.failover.marks.exchange();
  let reached = START;
  for (let bills = 0; bills < billsMax || !reached.hasLines; bills += billsPerStep) {
    const end = await store.transaction('make payment list', (tx) => writeStep(tx, request, reached));
    if (typeof end === 'string') return end === 'MADE';
    reached = end;
  }
  return false;
}

/** @param reached counts only until the list has its first line, and with it a cursor of its own */
export async function writeStep(tx: Transaction, request: ListRequest, reached = START): Promise<StepEnd> {
  const { paymentOrderId, paymentOrderVersionId, language, actor, billsPerStep = BILLS_PER_STEP } = request;
  const { version, order } = await lockVersionAndOrder(tx, paymentOrderId, paymentOrderVersionId);
  requirePublishedVersion(version, order);
  await requireNoHoldOrGap(tx);
  const list = await findPaymentList(tx, order);
  if (list === null) await requireReadyForBank(tx, order, version.id);
  else if (list.withdrawals.length > 0) throw listWithdrawn(order);
  else if (list.finishTime !== null) return 'EXISTED';

  const from = list ?? reached;
  const bills = await listBillsToList(tx, version.id, from, billsPerStep);
  await lockGuardsOfBills(tx, bills.filter(isLocked), { keepsAccounts: true });
  const { toPay, leftOut } = await sortBills(tx, order, version, bills);
  const leftOffNow = await listToRelease(tx, leftOut);
  const leftOff = list === null ? [...reached.leftOff, ...leftOffNow] : leftOffNow;
  const isLastStep = bills.length < billsPerStep;
  const cursor = {
    lastStationId: bills.at(-1)?.platformStationId ?? from.lastStationId,
    lastYearMonth: bills.at(-1)?.billYearMonth ?? from.lastYearMonth,
  };
  if (list === null) {
    if (toPay.length === 0 && isLastStep) throw nothingToPay(order, leftOff);
    if (toPay.length === 0) return { ...cursor, hasLines: false, leftOff };
    await insertPaymentList(tx, {
      paymentOrderId,
      paymentOrderVersionId,
      language,
      madeBy: actor,
      ...cursor,
    });
  }

  const { single = [], joined = [] } = Object.groupBy(toPay, ({ payeeId }) =>
    payeeId === null || list?.fileVersion === 1 ? 'single' : 'joined',
  );
  const lines = [
    ...single.map((bill) => ({ ...bill, reference: newReference() })),
    ...(await makeTransfers(tx, request, joined)),
  ];
  await insertLines(tx, version.id, lines);
  if (!list?.hasAccounts && lines.some((line) => line.payeeId !== null))
    await markHasAccounts(tx, version.id);
  await storeAccountChanges(tx, leftOff);
  await insertConcerns(
    tx,
    version.id,
    leftOff.flatMap((bill) => bill.concerns),
    'late',
  );
  await acceptReleaseOfBills(
    tx,
    { paymentOrderVersionId, lockReleaseReason: 'NOT_ON_PAYMENT_LIST', actor },
    leftOff,
  );
  await advanceIfUnfinished(tx, version.id, cursor, isLastStep);
  if (!isLastStep) return { ...cursor, hasLines: true, leftOff: [] };

  const plan = await tx.lock(AuditPlan, { paymentOrderVersionId });
  if (plan !== null) plan.concerns = await sumConcerns(tx, plan);
  const { billCount: items, amount: total } = sumCompanies(await listCompaniesOfList(tx, version.id));
  await recordOperation(tx, {
    actor,
    action: 'PAYMENT_LIST_MAKE',
    target: order.id,
    before: null,
    after: { paymentOrderVersionId, items, amount: total },
    reason: null,
  });
  await announceVersion(tx, 'payment_list.ready', order, { paymentOrderVersionId, bills: items });
  return 'MADE';
}

/** A revision or a release by hand that has begun would free bills of the list for another order. */
async function requireReadyForBank(tx: Transaction, order: OrderRow, versionId: string): Promise<void> {
  if (order.auditStatus !== 'APPROVED')
    throw refuse('AUDIT_NOT_APPROVED', {
      en:
        `Payment order ${order.orderNo} has not been approved. Make the ` +
        'payment list after another clerk has approved it.',
      zh: `付款单 ${order.orderNo} 尚未通过审核。请在其他财务人员审核通过后生成付款清单。`,
    });
  const sessionId = await findOpenRevision(tx, order.id);
  if (sessionId !== null)
    throw refuse('REVISE_LIVE', {
      en: `Payment order ${order.orderNo} is being revised. Submit or discard the changes first.`,
      zh: `付款单 ${order.orderNo} 正在修改。请先提交或放弃修改。`,
    });
  if ((await countUnfinishedReleases(tx, [versionId], 'COMPENSATION_RELEASE')) > 0)
    throw refuse('RELEASE_UNDER_WAY', {
      en: `An operator is taking bills out of payment order ${order.orderNo}. Try again when that task has ended.`,
      zh: `运维人员正在移出付款单 ${order.orderNo} 的账单。请在该任务结束后重试。`,
    });
}

/** A bill that the approver has excluded, or that has a result, stays locked until its own release is done. */
async function listToRelease(tx: Transaction, leftOut: readonly LeftOutBill[]): Promise<LeftOutBill[]> {
  const locked = leftOut.filter(({ reason }) => reason !== 'EXCLUDED' && reason !== 'REMOVED');
  const histories = await readHistories(tx, locked);
  return locked.filter(({ orderBillId }) => {
    const { payments, failures } = histories.get(orderBillId)!;
    return payments.length + failures.length === 0;
  });
}

function nothingToPay({ orderNo }: OrderRow, leftOff: readonly LeftOutBill[]) {
  const why = [...new Set(leftOff.flatMap(({ change }) => change ?? []))].map(
    (one) => ACCOUNT_NOTICE_WORDS[one],
  );
  if (why.length > 0)
    return refuse('NOTHING_TO_PAY', {
      en:
        `Payment order ${orderNo} has no bill to pay. ${why.map(({ en }) => en).join('. ')}. When the ` +
        'accounts are approved, revise the order and have it approved again, or void it.',
      zh: `付款单 ${orderNo} 没有待付款的账单：${why.map(({ zh }) => zh).join('；')}。请在账户获批后修改付款单并重新审核，或作废付款单。`,
    });
  const concerns = leftOff.flatMap((bill) => bill.concerns);
  if (concerns.length > 0)
    return refuse('NOTHING_TO_PAY', {
      en:
        `Payment order ${orderNo} has no bill to pay. Since its approval: ` +
        `${nameConcerns(concerns, 'en').join('; ')}. Remove the cause, revise the order and have it ` +
        'approved again, or void it.',
      zh: `付款单 ${orderNo} 没有待付款的账单。审核后出现了新情况：${nameConcerns(concerns, 'zh').join('；')}。请排除原因，或修改付款单并重新审核，或作废付款单。`,
    });
  return refuse('NOTHING_TO_PAY', {
    en:
      `Payment order ${orderNo} has no bill to pay. Its bills are excluded, ` +
      'removed, held for approval or not due, or already have a bank result.',
    zh: `付款单 ${orderNo} 没有待付款的账单：账单已被排除、已移出、待批准、未到付款期，或已收到银行结果。`,
  });
}
