/** Finds the ignored fields that keep bills from being verified automatically or in bulk (VER-34). */
import { listAskedNames, listWaitingFields } from '../../domain/pushes/ignored-fields.ts';
import type { Db } from '../../store/db.ts';
import { type AnswerLock, readFieldAnswers, readIgnoredFields } from '../../store/pushes/ignored-fields.ts';

export interface MarkedBill {
  readonly partnerBillId: string;
  readonly partnerOrgId: string;
  readonly pushId: string;
  readonly ignoredMarks: string | null;
}

/**
 * Reads nothing if no bill has marks.
 * @returns the names of the fields, by the id of each bill that waits
 */
export async function findWaitingFields(
  db: Db,
  bills: readonly MarkedBill[],
  lock?: AnswerLock,
): Promise<ReadonlyMap<string, readonly string[]>> {
  const waiting = new Map<string, readonly string[]>();
  const marked = bills.filter(({ ignoredMarks }) => ignoredMarks !== null);
  for (const [pushId, ofPush] of Map.groupBy(marked, (bill) => bill.pushId)) {
    const fields = await readIgnoredFields(db, pushId);
    const answers = await readFieldAnswers(db, ofPush[0]!.partnerOrgId, listAskedNames(fields), lock);
    for (const [marks, alike] of Map.groupBy(ofPush, (bill) => bill.ignoredMarks!)) {
      const names = listWaitingFields(fields, marks, answers);
      if (names.length > 0) for (const { partnerBillId } of alike) waiting.set(partnerBillId, names);
    }
  }
  return waiting;
}
