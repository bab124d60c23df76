/**
 * Records whether ignored fields of a partner's pushes affect the amount to pay (VER-34).
 *
 * - Writes, in one transaction: the answers, their audit entries, and comparison tasks for the released bills.
 * - Next: `verifyByRule` in `actors/diff/verify-by-rule.ts`. A bulk verification reads the answers itself.
 * - Protected by: the rows of the answers. A comparison reads them with a shared lock, so it either sees the new answer,
 *   or has committed its bills before they are searched here.
 */
import { inSteps } from '../../domain/in-steps.ts';
import type { FieldAnswer } from '../../domain/pushes/field-answers.ts';
import { listAskedNames, nameFields } from '../../domain/pushes/ignored-fields.ts';
import { RefusedError } from '../../errors/errors.ts';
import { type Operation, recordOperations } from '../../store/audit/operation-audit.ts';
import { readMonthTimeMs } from '../../store/clock.ts';
import { findPartnerTerms } from '../../store/ledger/difference-inputs.ts';
import {
  listMarkedBills,
  lockFieldAnswers,
  readIgnoredFields,
  writeFieldAnswer,
} from '../../store/pushes/ignored-fields.ts';
import type { Store } from '../../store/store.ts';
import type { Transaction } from '../../store/transaction.ts';
import { newTraceId } from '../../telemetry/tracing/trace-id.ts';
import { findWaitingFields } from './waiting-fields.ts';
import { requestComparisons } from './write-platform-bills.ts';

const BILLS_IN_A_TASK_MAX = 500;

export interface GivenAnswer {
  readonly name: string;
  readonly answer: FieldAnswer;
  /** The earlier answer that the clerk has seen, and means to change. */
  readonly replaces?: FieldAnswer | undefined;
}

/**
 * @param answers each for a different field of the push
 * @returns the number of unverified bills that no longer wait
 * @throws RefusedError `NO_SUCH_FIELD`, `ANSWERED_ALREADY`
 */
export function answerFields(
  store: Store,
  { partnerOrgId, pushId }: Readonly<Record<'partnerOrgId' | 'pushId', string>>,
  answers: readonly GivenAnswer[],
  author: Pick<Operation, 'actor' | 'reason'>,
): Promise<number> {
  return store.transaction('answer about ignored fields', async (tx) => {
    const names = answers.map(({ name }) => name);
    await requireFields(tx, pushId, names);
    const earlier = await lockFieldAnswers(tx, partnerOrgId, pushId, names);
    const changed = answers.filter(({ name, answer }) => earlier.get(name) !== answer);
    const unseen = changed.filter(({ name, replaces = null }) => earlier.get(name) !== replaces);
    if (unseen.length > 0) throw answeredAlready(unseen.map(({ name }) => name));

    const mayRelease = changed.some(({ answer }) => answer === 'HARMLESS');
    const marked = mayRelease ? await listMarkedBills(tx, partnerOrgId) : [];
    const waitedBefore = await findWaitingFields(tx, marked);
    for (const { name, answer } of changed) await writeFieldAnswer(tx, partnerOrgId, name, answer);
    const waiting = await findWaitingFields(tx, marked);
    const released = marked.filter(({ partnerBillId: id }) => waitedBefore.has(id) && !waiting.has(id));
    await compareAgain(tx, partnerOrgId, released);
    await recordOperations(
      tx,
      changed.map(({ name, answer, replaces }) => ({
        ...author,
        action: 'PARTNER_FIELD_ANSWER' as const,
        target: partnerOrgId,
        before: replaces === undefined ? null : { fieldAnswer: replaces },
        after: { ignoredField: name, fieldAnswer: answer, pushId },
      })),
    );
    return released.length;
  });
}

async function requireFields(tx: Transaction, pushId: string, names: readonly string[]): Promise<void> {
  const asked = listAskedNames(await readIgnoredFields(tx, pushId));
  const unknown = names.filter((name) => !asked.includes(name));
  if (unknown.length === 0) return;
  const { en, zh } = nameFields(unknown);
  throw new RefusedError('invalid', 'NO_SUCH_FIELD', {
    en: `Nothing was saved: this push has no question about ${en}.`,
    zh: `未保存任何内容：这次报送没有关于 ${zh} 的问题。`,
  });
}

function answeredAlready(names: readonly string[]): RefusedError {
  const { en, zh } = nameFields(names);
  return new RefusedError('conflict', 'ANSWERED_ALREADY', {
    en: `Nothing was saved: the answer about ${en} has changed in the meantime. Check the present answer.`,
    zh: `未保存任何内容：关于 ${zh} 的回答已有变化，请查看现在的回答。`,
  });
}

/** The automatic verification is a step of the comparison (VER-13). */
async function compareAgain(
  tx: Transaction,
  partnerOrgId: string,
  bills: Awaited<ReturnType<typeof listMarkedBills>>,
): Promise<void> {
  if (bills.length === 0) return;
  const terms = await findPartnerTerms(tx, partnerOrgId);
  if (terms?.paymentFlow !== 'ENABLED' || terms.autoVerifyUpTo === null) return;
  const [command, nowMs] = [{ partnerOrgId, traceId: newTraceId() }, await readMonthTimeMs(tx)];
  for (const some of inSteps(bills, BILLS_IN_A_TASK_MAX))
    await requestComparisons(
      tx,
      command,
      some.map((bill) => ({ outcome: 'CHANGED', billId: bill.partnerBillId, requested: bill })),
      nowMs,
    );
}
