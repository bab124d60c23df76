/**
 * Keeps a failure open unless its reason is known to be final, and lets clerks teach further reasons (RES-15). A
 * teaching applies to the failures that arrive afterwards. It decides no stored bank result.
 */
import type { BankResult } from '../../../domain/payments/results/bank-result.ts';
import { findTeachingKey, isUncertainFailure } from '../../../domain/payments/results/final-reasons.ts';
import { cutBankReason } from '../../../domain/payments/results/payment-result.ts';
import { sha256Hex } from '../../../domain/sha256.ts';
import { RefusedError } from '../../../errors/errors.ts';
import { recordOperation } from '../../../store/audit/operation-audit.ts';
import type { Db } from '../../../store/db.ts';
import {
  deleteFinalReason,
  insertFinalReasonIfNew,
  listFinalReasons,
  lockFinalReason,
} from '../../../store/payments/results/final-reasons.ts';
import type { Store } from '../../../store/store.ts';
import type { Author } from '../../payees/account-audit.ts';

const NONE_TAUGHT: ReadonlySet<string> = new Set();

/** @returns the arrivals, in their order. A failure that may not be final has a doubt, unless it has another one. */
export async function doubtUncertainFailures<One extends { readonly bankResult: BankResult }>(
  db: Db,
  arrivals: readonly One[],
): Promise<One[]> {
  const isInDoubt = ({ bankResult }: One, taught: ReadonlySet<string | null>) =>
    bankResult.doubt === null && isUncertainFailure(bankResult, taught);
  if (!arrivals.some((one) => isInDoubt(one, NONE_TAUGHT))) return [...arrivals];
  const taught = new Set((await listFinalReasons(db)).map(({ bankReason }) => findTeachingKey(bankReason)));
  return arrivals.map((one) =>
    isInDoubt(one, taught) ? { ...one, bankResult: { ...one.bankResult, doubt: 'UNCERTAIN_FAILURE' } } : one,
  );
}

/** Teaching a reason again changes nothing. @throws RefusedError `REASON_NEVER_FINAL` */
export async function teachFinalReason(store: Store, written: string, author: Author) {
  const bankReason = cutBankReason(written)!;
  const key = findTeachingKey(bankReason);
  if (key === null) throw NEVER_FINAL;
  const reasonDigest = sha256Hex(key);
  return store.transaction('teach final reason', async (tx) => {
    const isNew = await insertFinalReasonIfNew(tx, { reasonDigest, bankReason, createdBy: author.actor });
    const taught = (await lockFinalReason(tx, 'reasonDigest', reasonDigest))!;
    if (isNew) await audit(tx, 'FINAL_REASON_ADD', taught, author);
    return taught;
  });
}

/** The failures that were booked meanwhile stay booked. @throws RefusedError `NO_SUCH_REASON` */
export function forgetFinalReason(store: Store, id: string, author: Author) {
  return store.transaction('forget final reason', async (tx) => {
    const taught = await lockFinalReason(tx, 'id', id);
    if (taught === null) throw noSuchFinalReason();
    await deleteFinalReason(tx, id);
    await audit(tx, 'FINAL_REASON_REMOVE', taught, author);
    return taught;
  });
}

function audit(
  db: Db,
  action: 'FINAL_REASON_ADD' | 'FINAL_REASON_REMOVE',
  { id, bankReason }: Readonly<Record<'id' | 'bankReason', string>>,
  author: Author,
): Promise<void> {
  return recordOperation(db, { ...author, action, target: id, before: null, after: { bankReason } });
}

export const noSuchFinalReason = (): RefusedError =>
  new RefusedError('not-found', 'NO_SUCH_REASON', {
    en: 'No such failure reason is marked as final.',
    zh: '该失败原因未被设为最终失败。',
  });

const NEVER_FINAL = new RefusedError('invalid', 'REASON_NEVER_FINAL', {
  en:
    'A reason cannot be marked as final if it speaks of a timeout, an unknown outcome or a success, ' +
    'or if its text is incomplete. Decide each such transfer by its bank statement.',
  zh: '提到超时、结果未知或成功的原因，以及内容不完整的原因，不能设为最终失败。请根据银行流水逐笔处理。',
});
