/**
 * The last phase of a payment submit (PAY-5): it opens the audit, in which the order is approved or rejected. The audit
 * plan records the number and the amount of the published version's bills, and their concerns.
 */

import { isCurrentVersion } from '../../../domain/payments/orders/payment-submit.ts';
import type { ClaimedTask, TaskResult } from '../../../engine/stage-handler.ts';
import { AuditPlan } from '../../../store/entities/payment.ts';
import { storeVersionFigures } from '../../../store/payments/orders/order-figures.ts';
import type { Transaction } from '../../../store/transaction.ts';
import { announceVersion } from '../../events/announce.ts';
import { gatherConcerns } from '../audit/gather-concerns.ts';
import type { Submit } from './submit-context.ts';
import { beginPhase, NO_LAST_ITEM } from './submit-context.ts';

export async function planAudit(tx: Transaction, task: ClaimedTask, submit: Submit): Promise<TaskResult> {
  const { version, order, progress } = submit;
  // Marks the progress row as running. Throws if the phase has already ended.
  beginPhase(task, submit);
  const { bills, amount } = await storeVersionFigures(tx, order.id, version.id);
  const plan = { paymentOrderId: order.id, paymentOrderVersionId: version.id, billCount: bills, amount };
  await gatherConcerns(tx, order, await tx.add(AuditPlan, { ...plan, status: 'PENDING' }));
  order.startAudit(version);
  if (isCurrentVersion(order, version))
    await announceVersion(tx, 'order.awaiting_audit', order, { paymentOrderVersionId: version.id, bills });
  // The phase has one step, so it stores no cursor.
  progress.advance(task, NO_LAST_ITEM, bills);
  progress.finish(task);
  return { kind: 'succeeded', finalResult: 'FULL_SUCCESS', result: { bills, amount } };
}
