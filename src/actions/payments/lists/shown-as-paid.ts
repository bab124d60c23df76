/** Keeps a person from stating that the bank has not paid what its own files show as paid (TRF-6, LST-4). */

import { sumKeyOf } from '../../../domain/bank/candidate.ts';
import { inSteps } from '../../../domain/in-steps.ts';
import { moneyText, sumOf } from '../../../domain/money.ts';
import { unconfirmed } from '../../../errors/errors.ts';
import { listLinesBy, type StoredLine } from '../../../store/bank/lines.ts';
import { findSentSums, listReferencesOfSum } from '../../../store/bank/sent-payments.ts';
import type { Db } from '../../../store/db.ts';
import { findUnwrittenPayments } from '../../../store/payments/results/unwritten-results.ts';

const STEP_SIZE = 1000;
const TO_CONFIRM = { despiteStatement: true };

/**
 * @param batchNo null for the whole list
 * @throws RefusedError `STATEMENT_SHOWS_PAID`, `RESULTS_UNFINISHED`
 */
export async function requireNotShownAsPaid(
  db: Db,
  paymentOrderVersionId: string,
  batchNo: number | null,
): Promise<void> {
  await requireNotDebited(db, paymentOrderVersionId, batchNo);
  const importId = await findUnwrittenPayments(db, paymentOrderVersionId, batchNo);
  if (importId !== null)
    throw unconfirmed(
      'RESULTS_UNFINISHED',
      {
        en:
          `Import ${importId} of the bank results says that some of these transfers were paid, but has ` +
          'not recorded them yet. Let the import finish, or the households may be paid twice.',
        zh: `银行结果的导入 ${importId} 显示其中有已付的款项，但尚未录入。请先完成该导入，否则可能重复付款。`,
      },
      TO_CONFIRM,
    );
}

/** Only open lines count, because a matched one has its result, or came back. */
async function requireNotDebited(
  db: Db,
  paymentOrderVersionId: string,
  batchNo: number | null,
): Promise<void> {
  const sums = await findSentSums(db, [sumKeyOf({ paymentOrderVersionId, projectCompanyId: '0', batchNo })]);
  const lines: StoredLine[] = [];
  for (const [key, sum] of sums)
    if ((batchNo ?? sum.batchNo) === sum.batchNo)
      for (const keys of inSteps([key, ...(await listReferencesOfSum(db, sum))], STEP_SIZE))
        lines.push(...(await listLinesBy(db, 'countsFor', keys)).filter(({ state }) => state === 'OPEN'));
  const debited = sumOf(lines.map((one) => one.amount)).negated();
  if (!debited.greaterThan(0)) return;
  const [yuan, day] = [moneyText(debited), lines.map((one) => one.day).sort()[0]];
  throw unconfirmed(
    'STATEMENT_SHOWS_PAID',
    {
      en:
        `The bank statement shows that ${yuan} of these transfers has left the account, first on ` +
        `${day}. Record the bank results instead, or the households may be paid twice.`,
      zh: `银行流水显示其中 ${yuan} 元已转出（最早为 ${day}）。请改为录入银行结果，否则可能重复付款。`,
    },
    TO_CONFIRM,
  );
}
