/** Ends the hold of payments (HLD-6). A report that comes a moment later still holds the stations that it fits (RES-8). */

import { recordOperation } from '../../../store/audit/operation-audit.ts';
import { restartWaitingDeliveries } from '../../../store/events/deliveries.ts';
import { clearHold, findPaymentHold, noticeLoadedDump } from '../../../store/installation/payment-holds.ts';
import { hasRunningBankImport } from '../../../store/payments/hold/recovery.ts';
import { countUnknownReports } from '../../../store/payments/results/reports.ts';
import type { Store } from '../../../store/transaction.ts';
import { refuse } from '../refusals.ts';
import { NOT_ON_HOLD } from './lost-payments.ts';

/** @throws RefusedError `PAYMENTS_NOT_HELD`, `IMPORT_RUNNING`, `UNKNOWN_PAYMENTS_WAIT` */
export function resumePayments(store: Store, actor: string, reason: string): Promise<void> {
  return store.transaction('resume payments', async (tx) => {
    await noticeLoadedDump(tx);
    const hold = await findPaymentHold(tx);
    if (hold === null) throw NOT_ON_HOLD;
    if (await hasRunningBankImport(tx))
      throw refuse('IMPORT_RUNNING', {
        en: 'A file of the bank is still being imported. Wait until it has ended.',
        zh: '银行文件仍在导入，请等待导入结束。',
      });
    const waiting = await countUnknownReports(tx);
    if (waiting > 0)
      throw refuse('UNKNOWN_PAYMENTS_WAIT', {
        en: `Reports of unknown payments still wait (${waiting}). A clerk must book or dismiss them first.`,
        zh: `还有 ${waiting} 条找不到账单的银行结果，请先由财务人员入账或忽略。`,
      });
    await clearHold(tx);
    await restartWaitingDeliveries(tx);
    const after = { holdCause: hold.cause, missingSince: hold.missingSince };
    await recordOperation(tx, {
      actor,
      action: 'PAYMENTS_RESUME',
      target: 'payments',
      before: null,
      after,
      reason,
    });
  });
}
