/** Begins the undo of an import. An undo is an import without a file: it is checked, confirmed and run like one (UND-1). */

import { NO_UNDO_TEXTS, refusalOfObstacle, type UndoState } from '../../domain/imports/undo.ts';
import { RefusedError } from '../../errors/errors.ts';
import type { ShownImport } from '../../store/imports/import-lists.ts';
import { insertImport } from '../../store/imports/imports.ts';
import { hasUnwrittenStations } from '../../store/pushes/work-under-way.ts';
import type { Store } from '../../store/store.ts';
import type { Importer } from './import-kind.ts';
import { KINDS } from './kinds.ts';
import { requestCheck } from './request-import.ts';

export function undoStateOf(one: ShownImport): UndoState {
  if (KINDS[one.kind].undo === undefined || one.undoesImportId !== null) return 'NOT_OF_THIS_KIND';
  if (one.startTime === null || one.state === 'RUNNING') return 'NOT_NOW';
  if (one.keepsChanges === 0) return 'NOT_KEPT';
  // The stations of a push may not be written yet.
  const mayFollow = one.pushId !== null && one.undoId === null;
  return Number(one.hasChanges) === 1 || mayFollow ? 'POSSIBLE' : 'NOTHING_LEFT';
}

/** @returns the id of the undo @throws RefusedError */
export async function requestUndo(store: Store, one: ShownImport, { name }: Importer): Promise<string> {
  const state = undoStateOf(one);
  if (state !== 'POSSIBLE') throw new RefusedError('conflict', 'CANNOT_BE_UNDONE', NO_UNDO_TEXTS[state]);
  if (one.pushId !== null && (await hasUnwrittenStations(store, one.pushId)))
    throw new RefusedError('conflict', 'BILL_UNDER_WAY', refusalOfObstacle('UNDER_WAY').message);
  const id = await insertImport(store, { ...one, createdBy: name }, one.id);
  await requestCheck(store, id);
  return id;
}
