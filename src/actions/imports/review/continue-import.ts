/** Makes a new import of the rows that an ended import has left unanswered, from its stored file (IMP-33). */
import { ABSENT_ROW_NO } from '../../../domain/imports/difference.ts';
import { LIKELY_ANSWERS, takesLikely } from '../../../domain/imports/doubt.ts';
import type { ImportChoices } from '../../../domain/imports/import.ts';
import { RefusedError } from '../../../errors/errors.ts';
import { listAssignments } from '../../../store/imports/import-files.ts';
import { showImport } from '../../../store/imports/import-lists.ts';
import { recordChoices, type StoredImport } from '../../../store/imports/imports.ts';
import { listWaitingOf } from '../../../store/imports/waiting-differences.ts';
import type { Store } from '../../../store/store.ts';
import type { Importer } from '../import-kind.ts';
import { contextOf, readPieces, requireFile } from '../import-table.ts';
import { KINDS } from '../kinds.ts';
import { receiveImport } from '../receive-import.ts';
import { requestCheck } from '../request-import.ts';
import { traceContinued } from './continued-imports.ts';

/** @returns the id of the new import @throws RefusedError */
export async function continueImport(
  store: Store,
  stored: StoredImport,
  importer: Importer,
): Promise<string> {
  const waiting = stored.endTime === null ? [] : await listWaitingOf(store, stored.id);
  if (waiting.length === 0)
    throw new RefusedError('conflict', 'NOTHING_UNANSWERED', {
      en: 'This import has not ended yet, or none of its rows waits for an answer.',
      zh: '此导入尚未结束，或已没有待回答的行。',
    });
  requireFile(stored);
  const id = await receiveImport(store, {
    kind: KINDS[stored.kind],
    partner: contextOf(stored).partnerOrgId,
    order: stored.paymentOrderId,
    fileName: stored.fileName,
    content: readPieces(store, stored),
    importer,
  });
  const continues = {
    importId: stored.id,
    rowNos: waiting.map(({ rowNo }) => rowNo).filter((rowNo) => rowNo !== ABSENT_ROW_NO),
    stationIds: waiting.flatMap(({ platformStationId }) => platformStationId ?? []),
  };
  await recordChoices(store, id, { ...(await choicesThatLast(store, stored)), continues });
  await requestCheck(store, id);
  return id;
}

async function choicesThatLast(store: Store, stored: StoredImport): Promise<ImportChoices> {
  const { assignments, remembered, statements } = stored.choices!;
  if (await isUndone(store, stored)) {
    // An undo has taken the answers back (IMP-66).
    const answers = takesLikely(statements.answers) ? LIKELY_ANSWERS : {};
    return {
      assignments,
      remembered: await listAssignments(store, stored),
      statements: { ...statements, answers },
    };
  }
  // The answer to a whole group was given for the differences of that day.
  const groups = (stored.layout?.questions ?? []).flatMap(({ code, differences }) =>
    differences ? code : [],
  );
  const answers = Object.fromEntries(
    Object.entries(statements.answers ?? {}).filter(([code]) => !groups.includes(code)),
  );
  return { assignments, remembered, statements: { ...statements, answers } };
}

/** Also if an import is undone whose answers this one has taken over. */
async function isUndone(store: Store, stored: StoredImport): Promise<boolean> {
  for (const id of await traceContinued(store, stored.id))
    if ((await showImport(store, id))?.undoId != null) return true;
  return false;
}
