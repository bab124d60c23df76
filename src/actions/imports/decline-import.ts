/**
 * A person does not want a file that was checked, or the questions that an ended import has left. They leave the inbox
 * and stop no payment, until the file is checked again (IMP-27, IMP-65).
 */

import { RefusedError } from '../../errors/errors.ts';
import { recordOperation } from '../../store/audit/operation-audit.ts';
import type { Db } from '../../store/db.ts';
import { listHandedOver } from '../../store/imports/import-lists.ts';
import { lockImport, recordChoices, type StoredImport } from '../../store/imports/imports.ts';
import { listStoppedBy } from '../../store/imports/open-questions.ts';
import { listWaitingOf, reopenReplaced, settleAllOf } from '../../store/imports/waiting-differences.ts';
import type { Store } from '../../store/store.ts';
import { auditHandOver } from './audit-hand-over.ts';
import { noSuchImport, startedAlready } from './refusals.ts';

/** @throws RefusedError */
export async function declineImport(
  store: Store,
  importId: string,
  actor: string,
  reason: string | null = null,
): Promise<void> {
  await store.transaction('decline import', async (tx) => {
    const stored = await lockImport(tx, importId);
    if (stored === null) throw noSuchImport(importId);
    const stations = (await listStoppedBy(tx, importId)).length;
    if (stored.startedBy === null) {
      const choices = stored.choices ?? { assignments: {}, remembered: {}, statements: {} };
      await recordChoices(tx, importId, { ...choices, declinedBy: actor });
      await withdrawQuestions(tx, importId);
      if (choices.isHandedOver && choices.declinedBy === undefined)
        await auditHandOver(tx, 'IMPORT_DECLINE', stored, actor);
      if (stations === 0) return;
    } else await declineRemaining(tx, stored, reason);
    const after = { importKind: stored.kind, fileName: stored.fileName, stations };
    await recordOperation(tx, {
      actor,
      action: 'IMPORT_QUESTIONS_DECLINE',
      target: importId,
      before: null,
      after,
      reason,
    });
  });
}

/** The questions of earlier uploads that this file has replaced wait again. */
export async function withdrawQuestions(db: Db, importId: string): Promise<void> {
  await reopenReplaced(db, importId);
  await settleAllOf(db, importId);
}

async function declineRemaining(db: Db, stored: StoredImport, reason: string | null): Promise<void> {
  if (stored.endTime === null || (await listWaitingOf(db, stored.id)).length === 0)
    throw startedAlready(stored.startedBy!);
  if (reason === null)
    throw new RefusedError('malformed', 'REASON_REQUIRED', {
      en: 'Give a reason for declining the remaining questions of this import.',
      zh: '放弃此导入中剩余的问题须填写原因。',
    });
  await settleAllOf(db, stored.id);
}

/** A file that a cashier hands over again replaces its waiting copy, so that the clerk sees its sum once (USR-21). */
export async function declineCopies(store: Store, upload: StoredImport): Promise<void> {
  for (const { id, fileDigest, paymentOrderId, choices } of await listHandedOver(store)) {
    const isCopy =
      id !== upload.id && fileDigest === upload.fileDigest && paymentOrderId === upload.paymentOrderId;
    if (isCopy && choices?.declinedBy === undefined) await declineImport(store, id, upload.createdBy);
  }
}
