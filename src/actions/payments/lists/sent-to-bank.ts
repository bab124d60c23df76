/**
 * An order with a payment list is at the bank. If its bills became free, they could be put on a second list and be paid
 * twice. So it is revised, voided or released by hand only after another person has withdrawn the list, by stating that
 * the bank has not paid (LST-3, LST-4).
 *
 * Protected by: the order's row, which the callers of the check have locked.
 */

import { isSamePerson } from '../../../domain/users/user-name.ts';
import { RefusedError } from '../../../errors/errors.ts';
import { recordOperation } from '../../../store/audit/operation-audit.ts';
import type { Db } from '../../../store/db.ts';
import {
  findPaymentList,
  insertWithdrawal,
  type PaymentListRow,
} from '../../../store/payments/lists/sent-orders.ts';
import type { OrderRow } from '../../../store/payments/orders/payment-orders.ts';
import type { Store } from '../../../store/store.ts';
import type { Transaction } from '../../../store/transaction.ts';
import { refuseSamePerson, requireSecondPerson } from '../../users/second-person.ts';
import { lockVersionAndOrder, requirePublishedVersion } from '../orders/lock-order.ts';
import { refuse } from '../refusals.ts';
import { requireNotShownAsPaid } from './shown-as-paid.ts';

/** @throws RefusedError `SENT_TO_BANK`, `SECOND_PERSON_REQUIRED` */
export async function requireNotAtBank(tx: Transaction, order: OrderRow, actor: string): Promise<void> {
  const list = await findPaymentList(tx, order);
  if (list === null) return;
  const { orderNo } = order;
  const { withdrawals } = list;
  if (withdrawals.length === 0)
    throw refuse('SENT_TO_BANK', {
      en:
        `Payment order ${orderNo} has its payment list, and may be at the bank. Record the ` +
        'bank results, or ask another clerk to state that the bank has not paid.',
      zh: `付款单 ${orderNo} 已生成付款清单，可能已提交银行。请录入银行结果，或请其他财务人员确认银行未付款。`,
    });
  // One statement by somebody else is enough.
  const refusals = withdrawals.map(({ statedBy }) =>
    refuseSamePerson('WITHDRAWAL', [statedBy], { name: actor }),
  );
  if (!refusals.includes(null)) throw refusals[0];
}

/** A person's second statement changes nothing. @throws RefusedError `SECOND_PERSON_REQUIRED`, `NO_PAYMENT_LIST`, `STATEMENT_SHOWS_PAID`, `RESULTS_UNFINISHED` */
export async function withdrawPaymentList(
  store: Store,
  { paymentOrderId, paymentOrderVersionId }: Record<'paymentOrderId' | 'paymentOrderVersionId', string>,
  { actor, reason }: { readonly actor: string; readonly reason: string },
  despiteStatement = false,
): Promise<void> {
  requireSecondPerson('WITHDRAWAL', [], { name: actor });
  await store.transaction('withdraw payment list', async (tx) => {
    const { version, order } = await lockVersionAndOrder(tx, paymentOrderId, paymentOrderVersionId);
    requirePublishedVersion(version, order);
    const list = await findPaymentList(tx, order);
    if (list === null) throw noPaymentList(order);
    if (list.withdrawals.some(({ statedBy }) => isSamePerson(statedBy, actor))) return;
    if (!despiteStatement) await requireNotShownAsPaid(tx, version.id, null);
    await insertWithdrawal(tx, version.id, { statedBy: actor, reason });
    await recordOperation(tx, {
      actor,
      action: 'PAYMENT_LIST_WITHDRAW',
      target: order.id,
      before: null,
      after: { paymentOrderVersionId },
      reason,
    });
  });
}

/** @throws RefusedError `NO_PAYMENT_LIST`, `LIST_WITHDRAWN`, `LIST_UNFINISHED` */
export async function getPayableList(db: Db, order: OrderRow): Promise<PaymentListRow> {
  const list = await findPaymentList(db, order);
  if (list === null) throw noPaymentList(order);
  if (list.withdrawals.length > 0) throw listWithdrawn(order);
  if (list.finishTime !== null) return list;
  throw refuse('LIST_UNFINISHED', {
    en: `The payment list of order ${order.orderNo} is not finished. Make it again to continue.`,
    zh: `付款单 ${order.orderNo} 的付款清单尚未生成完毕。请再次生成以继续。`,
  });
}

export function batchWithdrawn({ batchNo }: { readonly batchNo: number }): RefusedError {
  return refuse('BATCH_WITHDRAWN', {
    en: `Batch ${batchNo} was withdrawn and must not be paid, so no file with its transfers can be downloaded.`,
    zh: `第 ${batchNo} 批已撤销，不得再用于付款，因此不再提供含有该批转账的文件。`,
  });
}

function noPaymentList({ orderNo }: OrderRow): RefusedError {
  return new RefusedError('not-found', 'NO_PAYMENT_LIST', {
    en: `Payment order ${orderNo} has no payment list.`,
    zh: `付款单 ${orderNo} 尚未生成付款清单。`,
  });
}

export function listWithdrawn({ orderNo }: OrderRow): RefusedError {
  return refuse('LIST_WITHDRAWN', {
    en: `The payment list of order ${orderNo} was withdrawn and must not be paid. For a new list, revise the order and have it approved again.`,
    zh: `付款单 ${orderNo} 的付款清单已撤销，不得再用于付款。如需新的清单，请修改付款单并重新审核。`,
  });
}
