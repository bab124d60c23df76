/**
 * Ends the hold of payments (HLD-6). A bank result that comes a moment later still holds the stations that it fits
 * (RES-8).
 */

import type { Text } from '../../../domain/text.ts';
import type { RefusedError } from '../../../errors/errors.ts';
import { type Operation, recordOperation } from '../../../store/audit/operation-audit.ts';
import { lockReconciliation } from '../../../store/bank/accounts.ts';
import { restartWaitingDeliveries } from '../../../store/events/deliveries.ts';
import { clearHold, findPaymentHold, noticeLostData } from '../../../store/installation/payment-holds.ts';
import { saveUnprovedPeriod } from '../../../store/payments/hold/evidence.ts';
import { hasRunningBankImport } from '../../../store/payments/hold/recovery.ts';
import { countUnknownBankResults } from '../../../store/payments/results/bank-results.ts';
import type { Store } from '../../../store/store.ts';
import type { Transaction } from '../../../store/transaction.ts';
import { requireSecondPerson } from '../../users/second-person.ts';
import { refuse } from '../refusals.ts';
import { readBankEvidence } from './bank-evidence.ts';
import { NOT_ON_HOLD } from './lost-payments.ts';

/**
 * The first of two people says why payments may resume although the bank has not proved the books. The entry in the
 * audit is the only record.
 * @throws RefusedError `PAYMENTS_NOT_HELD`, `DEBITS_CHANGED`, `SECOND_PERSON_REQUIRED`
 */
export async function explainEvidence(
  store: Store,
  version: string,
  author: Pick<Operation, 'actor' | 'reason'>,
): Promise<void> {
  requireSecondPerson('PAYMENT_HOLD', [], { name: author.actor });
  if ((await findPaymentHold(store)) === null) throw NOT_ON_HOLD;
  const evidence = await readBankEvidence(store);
  if (evidence?.version !== version || evidence.isProved)
    throw refuse('DEBITS_CHANGED', {
      en: 'The bank statements or their unreconciled debits have changed. Check them again.',
      zh: '银行流水或未达的扣款已有变化，请重新查看。',
    });
  const after = { openItems: evidence.openDebits, amount: evidence.openAmount };
  await recordOperation(store, {
    ...author,
    action: 'PAYMENTS_DEBITS_EXPLAIN',
    target: version,
    before: null,
    after,
  });
}

/** @throws RefusedError `PAYMENTS_NOT_HELD`, `IMPORT_RUNNING`, `UNKNOWN_PAYMENTS_WAIT`, `DEBITS_OPEN`, `LOSS_NOT_PROVED`, `SECOND_PERSON_REQUIRED` */
export function resumePayments(store: Store, actor: string, reason: string): Promise<void> {
  return store.transaction('resume payments', async (tx) => {
    await lockReconciliation(tx);
    await noticeLostData(tx);
    const hold = await findPaymentHold(tx);
    if (hold === null) throw NOT_ON_HOLD;
    if (await hasRunningBankImport(tx))
      throw refuse('IMPORT_RUNNING', {
        en: 'A file of the bank is still being imported. Wait until it has ended.',
        zh: '银行文件仍在导入，请等待导入结束。',
      });
    const waiting = await countUnknownBankResults(tx);
    if (waiting > 0)
      throw refuse('UNKNOWN_PAYMENTS_WAIT', {
        en: `Bank results that match no bill still need a decision (${waiting}). A clerk must book or dismiss them first.`,
        zh: `还有 ${waiting} 条找不到账单的银行结果，请先由财务人员入账或忽略。`,
      });
    const accepted = hold.missingSince === null ? {} : await weighEvidence(tx, actor);
    await clearHold(tx);
    await restartWaitingDeliveries(tx);
    const after = { holdCause: hold.cause, missingSince: hold.missingSince, ...accepted };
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

const TWO_USERS: Text = {
  en: 'and an admin who is another user must resume payments. “rooftally users add” creates a user.',
  zh: '再由另一位有管理员角色的用户解除止付。可用“rooftally users add”创建用户。',
};

/**
 * Without the bank's proof, two people are needed. Missing statements are remembered for the approvals (HLD-7).
 * @returns facts for the audit
 */
async function weighEvidence(tx: Transaction, actor: string): Promise<object> {
  const evidence = (await readBankEvidence(tx))!;
  const { missingSince, lastDay, lastLineId, accounts, openDebits, openAmount, explained } = evidence;
  if (!evidence.isProved) {
    if (explained === null) throw unexplained(evidence);
    requireSecondPerson('PAYMENT_HOLD', [explained.actor], { name: actor });
  }
  const isCovered = accounts.every(({ missingFromDay }) => missingFromDay === null);
  await saveUnprovedPeriod(tx, isCovered ? null : { missingSince, lastDay, acceptedLineId: lastLineId });
  return openDebits === 0 ? {} : { openItems: openDebits, amount: openAmount };
}

function unexplained({
  firstDay,
  lastDay,
  openDebits,
  openAmount,
}: {
  readonly firstDay: string;
  readonly lastDay: string;
  readonly openDebits: number;
  readonly openAmount: string;
}): RefusedError {
  if (openDebits === 0)
    return refuse('LOSS_NOT_PROVED', {
      en:
        `No bank statements prove that the books have every payment since ${firstDay}. Import the statements of ` +
        `all paying accounts up to ${lastDay}, after that day has ended. Otherwise a clerk must explain how the payments were checked, ${TWO_USERS.en}`,
      zh: `没有银行流水能证实账上已有 ${firstDay} 以来的全部付款。请在 ${lastDay} 之后导入各付款账户截至该日的银行流水；否则须先由财务人员说明核实情况，${TWO_USERS.zh}`,
    });
  return refuse('DEBITS_OPEN', {
    en:
      `The books lack debits that the bank has made since ${firstDay} (${openDebits}, together ${openAmount}). ` +
      `Import their result files, and match them. Otherwise a clerk must explain them, ${TWO_USERS.en}`,
    zh: `${firstDay} 以来有 ${openDebits} 笔银行扣款（共 ${openAmount} 元）账上没有。请导入对应的银行结果并勾对；否则须先由财务人员说明原因，${TWO_USERS.zh}`,
  });
}
