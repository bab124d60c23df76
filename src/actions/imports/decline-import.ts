/** A person does not want a file that was checked. It leaves the inbox, until it is checked again (IMP-27). */

import { listHandedOver } from '../../store/imports/import-lists.ts';
import { lockImport, recordChoices, type StoredImport } from '../../store/imports/imports.ts';
import { reopenReplaced, settleAllOf } from '../../store/imports/waiting-differences.ts';
import type { Store } from '../../store/store.ts';
import { auditHandOver } from './audit-hand-over.ts';
import { noSuchImport, startedAlready } from './refusals.ts';

/** @throws RefusedError */
export async function declineImport(store: Store, importId: string, actor: string): Promise<void> {
  await store.transaction('decline import', async (tx) => {
    const stored = await lockImport(tx, importId);
    if (stored === null) throw noSuchImport(importId);
    if (stored.startedBy !== null) throw startedAlready(stored.startedBy);
    const choices = stored.choices ?? { assignments: {}, remembered: {}, statements: {} };
    await recordChoices(tx, importId, { ...choices, declinedBy: actor });
    await reopenReplaced(tx, importId);
    await settleAllOf(tx, importId);
    if (choices.isHandedOver && choices.declinedBy === undefined)
      await auditHandOver(tx, 'IMPORT_DECLINE', stored, actor);
  });
}

/** A file that a cashier hands over again replaces its waiting copy, so that the clerk sees its sum once (USR-21). */
export async function declineCopies(store: Store, upload: StoredImport): Promise<void> {
  for (const { id, fileDigest, paymentOrderId, choices } of await listHandedOver(store)) {
    const isCopy =
      id !== upload.id && fileDigest === upload.fileDigest && paymentOrderId === upload.paymentOrderId;
    if (isCopy && choices?.declinedBy === undefined) await declineImport(store, id, upload.createdBy);
  }
}
