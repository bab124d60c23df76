/**
 * Audit-plan phase of a submit (PAY-5): writes how many bills of the published version are to be audited, and their
 * amount. A version has one audit plan.
 */

import { AuditPlan } from '../store/entities/payment.ts';
import { sumOrderBills } from '../store/payments/payment-orders.ts';
import type { Transaction } from '../store/transaction.ts';
import type { ClaimedTask, TaskResult } from '../tasks/stage-handler.ts';
import type { Submit } from './submit-context.ts';
import { beginPhase } from './submit-context.ts';

export async function planAudit(tx: Transaction, task: ClaimedTask, submit: Submit): Promise<TaskResult> {
  const { version, order, batch } = submit;
  beginPhase(task, submit);
  const { bills, amount } = await sumOrderBills(tx, version.id);
  const plan = { paymentOrderId: order.id, paymentOrderVersionId: version.id, billCount: bills, amount };
  await tx.add(AuditPlan, { ...plan, status: 'PENDING' });
  order.startAudit(version);
  batch.advance(task, '0', bills);
  batch.finish(task);
  return { kind: 'succeeded', finalResult: 'FULL_SUCCESS', result: { bills, amount } };
}
