/** A person does not want a file that was checked. It leaves the inbox, until it is checked again (IMP-27). */
import { lockImport, recordChoices } from '../../store/imports/imports.ts';
import type { Store } from '../../store/transaction.ts';
import { noSuchImport, startedAlready } from './refusals.ts';

/** @throws RefusedError */
export async function declineImport(store: Store, importId: string, actor: string): Promise<void> {
  await store.transaction('decline import', async (tx) => {
    const stored = await lockImport(tx, importId);
    if (stored === null) throw noSuchImport(importId);
    if (stored.startedBy !== null) throw startedAlready(stored.startedBy);
    const choices = stored.choices ?? { assignments: {}, remembered: {}, statements: {} };
    await recordChoices(tx, importId, { ...choices, declinedBy: actor });
  });
}
