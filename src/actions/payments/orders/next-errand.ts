/** Says what a payment order waits for, and who can do it (ORD-2). */

import { awaitedApprovers } from '../../../domain/payments/audit/approvers.ts';
import { type NextErrand, OPEN_ORDER_STEPS } from '../../../domain/payments/orders/order-step.ts';
import { divideOrder, ERRANDS_OF_FILES, type OrderWork } from '../../../domain/payments/orders/order-work.ts';
import type { Db } from '../../../store/db.ts';
import { listApprovers, listAudits } from '../../../store/payments/audit/audits.ts';
import { findConcernFigures } from '../../../store/payments/audit/concerns.ts';
import { listBatches } from '../../../store/payments/lists/batches.ts';
import { listCompaniesOfList, sumCompanies } from '../../../store/payments/lists/payment-list-lines.ts';
import { findPaymentList } from '../../../store/payments/lists/sent-orders.ts';
import { listUnansweredSums } from '../../../store/payments/lists/unanswered-sums.ts';
import { listSubmitters } from '../../../store/payments/orders/payment-orders.ts';
import { type ListedOrder, listOrders } from '../../../store/payments/session-and-order-lists.ts';

const WAITING_ORDERS_MAX = 100;

export type WaitingOrder = ListedOrder & {
  readonly next: NextErrand;
  /** The sum of its payment list. Bills that were left off are open work elsewhere. */
  readonly listedAmount: string | null;
  /** All that it waits for, with the amounts. Its batches may be in different steps. */
  readonly work: readonly OrderWork[];
};

/** The newest orders that wait for a person. An approved order has its approved amount as `amount`. */
export async function listWaitingOrders(db: Db): Promise<WaitingOrder[]> {
  const { items } = await listOrders(
    db,
    { partnerOrgId: null, status: 'OPEN', stationSelection: null, steps: OPEN_ORDER_STEPS },
    { beforeId: null, limit: WAITING_ORDERS_MAX },
  );
  const waiting = [];
  for (const order of items) {
    const next = await findNextErrand(db, order);
    if (next === null) continue;
    const isListed = ERRANDS_OF_FILES.includes(next.errand);
    const listedAmount = isListed
      ? sumCompanies(await listCompaniesOfList(db, order.publishedId!)).amount
      : null;
    const amount = order.approvedAmount ?? order.amount;
    // A new order cannot pay the amount of an order that awaits its revision, so the order step must not offer it.
    const work = isListed
      ? divideOrder(next, await listUnansweredSums(db, order.id, order.publishedId!))
      : [{ ...next, amount: next.errand === 'REVISE' ? null : amount }];
    waiting.push({ ...order, amount, next, listedAmount, work });
  }
  return waiting;
}

/** Null if the order has ended, or is being submitted. */
export async function findNextErrand(db: Db, order: ListedOrder): Promise<NextErrand | null> {
  const { step, publishedId, creatorUserId } = order;
  const revise = { errand: 'REVISE', people: [creatorUserId], except: [] } as const;
  if (step === 'SUBMIT')
    return order.auditStatus === 'REJECTED' || order.lastVersionStatus === 'BUILD_FAILED' ? revise : null;
  if (step === 'AUDIT') {
    const approvers = await listApprovers(db, order.partnerOrgId);
    const factCount = (await findConcernFigures(db, publishedId!))?.factCount ?? 0;
    const awaited = awaitedApprovers(approvers, await listAudits(db, publishedId!), factCount);
    // If an admin has removed the missing name, the remaining approver ends the audit by approving again.
    const people = awaited.length === 0 ? approvers : awaited;
    return { errand: 'AUDIT', people, except: await listSubmitters(db, order.id) };
  }
  if (step !== 'BANK') return null;
  const list = await findPaymentList(db, order);
  if (list !== null && list.withdrawals.length > 0) return revise;
  if (list?.finishTime == null) return { errand: 'MAKE_LIST', people: [], except: [] };
  const batches = (await listBatches(db, order.id)).filter(
    (one) => one.paymentOrderVersionId === publishedId,
  );
  const kept = batches.filter(({ releasedBy }) => releasedBy === null);
  const withdrawnBy = kept.find((one) => one.withdrawnBy !== null)?.withdrawnBy;
  if (withdrawnBy) return { errand: 'CONFIRM_WITHDRAWAL', people: [], except: [withdrawnBy] };
  // A list of which something was paid has reached the treasury in another way.
  const isListDue =
    order.downloaded === 'PART' || (order.downloaded === 'NOTHING' && order.paidAmount === '0.00');
  const isDue = batches.length > 0 ? kept.some(({ downloads }) => downloads === 0) : isListDue;
  return { errand: isDue ? 'DOWNLOAD_FILES' : 'RECORD_RESULTS', people: [], except: [] };
}
