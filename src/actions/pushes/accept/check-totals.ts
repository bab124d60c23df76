/**
 * A partner may state the number of its bills and the sum of their rent: the control totals. If they do not match the
 * bills that were sent, the whole push is refused, and the answer names both numbers (ING-9).
 */
import { centsText } from '../../../domain/decimal-text.ts';
import { exceedsMoney, totalsMismatches } from '../../../domain/pushes/push-outcome.ts';
import { joinTexts } from '../../../domain/text.ts';
import { RefusedError } from '../../../errors/errors.ts';
import type { ReadPush } from './check-rows.ts';

/** @throws RefusedError if the totals do not match, or if the rents add up to more than the database can store */
export function checkTotals(push: ReadPush): void {
  if (exceedsMoney(push.cents)) {
    throw new RefusedError('invalid', 'AMOUNT_TOO_LARGE', {
      en: `The rents add up to ${centsText(push.cents)}, which is more than a push may have. Correct them, or split the push.`,
      zh: `租金合计 ${centsText(push.cents)}，超过单次报送的上限。请更正金额，或拆分报送。`,
    });
  }
  const mismatches = totalsMismatches(push.totals, { count: push.rows.length, cents: push.cents });
  if (mismatches.length === 0) return;
  const { en, zh } = joinTexts(
    mismatches.map(({ field, stated, found }) => ({
      en: `${field} is ${stated}, but the bills add up to ${found}`,
      zh: `${field} 为 ${stated}，账单合计为 ${found}`,
    })),
  );
  const unreadable = push.unreadableRents.count;
  const hint =
    unreadable === 0
      ? { en: '', zh: '' }
      : {
          en: ` Bills whose rent is not a valid amount count as 0: ${unreadable}.`,
          zh: `另有 ${unreadable} 笔账单的租金不是有效金额，按 0 计算。`,
        };
  throw new RefusedError(
    'invalid',
    'TOTALS_MISMATCH',
    { en: `Correct the totals or the bills: ${en}.${hint.en}`, zh: `请更正合计或账单：${zh}。${hint.zh}` },
    { mismatches, unreadableRents: push.unreadableRents },
  );
}
