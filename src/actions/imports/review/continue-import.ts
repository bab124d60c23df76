/** Makes a new import of the rows that an ended import has left unanswered, from its stored file (IMP-33). */
import { ABSENT_ROW_NO } from '../../../domain/imports/difference.ts';
import { RefusedError } from '../../../errors/errors.ts';
import { recordChoices, type StoredImport } from '../../../store/imports/imports.ts';
import { listWaitingOf } from '../../../store/imports/waiting-differences.ts';
import type { Store } from '../../../store/store.ts';
import type { Importer } from '../import-kind.ts';
import { contextOf, readPieces, requireFile } from '../import-table.ts';
import { KINDS } from '../kinds.ts';
import { receiveImport } from '../receive-import.ts';
import { requestCheck } from '../request-import.ts';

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
  const { assignments, remembered, statements } = stored.choices!;
  // The answer to a whole group was given for the differences of that day.
  const groups = (stored.layout?.questions ?? []).flatMap(({ code, differences }) =>
    differences ? code : [],
  );
  const answers = Object.fromEntries(
    Object.entries(statements.answers ?? {}).filter(([code]) => !groups.includes(code)),
  );
  const continues = {
    importId: stored.id,
    rowNos: waiting.map(({ rowNo }) => rowNo).filter((rowNo) => rowNo !== ABSENT_ROW_NO),
    stationIds: waiting.flatMap(({ platformStationId }) => platformStationId ?? []),
  };
  await recordChoices(store, id, {
    assignments,
    remembered,
    statements: { ...statements, answers },
    continues,
  });
  await requestCheck(store, id);
  return id;
}
