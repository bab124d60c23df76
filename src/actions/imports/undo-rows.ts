/**
 * The rows of an undo: one for each change that the import has kept (UND-1). The preview does the same work as the undo
 * and rolls it back, so the two cannot differ in their rules.
 */

import type { Consequences } from '../../domain/imports/outlook.ts';
import { type KeptChange, refusalOfObstacle, WITHDRAWN } from '../../domain/imports/undo.ts';
import { changeAfter } from '../../domain/stations/periods.ts';
import type { LongWork } from '../../engine/stage-handler.ts';
import {
  forgetChanges,
  listChangesOf,
  listKeptChanges,
  listRowsOfLaterImports,
} from '../../store/imports/import-changes.ts';
import type { NewImportRow } from '../../store/imports/import-rows.ts';
import { findImport, lockImport, type StoredImport } from '../../store/imports/imports.ts';
import { ignoreRollback, Rollback } from '../../store/rollback.ts';
import { listStationsNamed } from '../../store/stations/named.ts';
import { listOwnerChanges } from '../../store/stations/periods.ts';
import type { RowEnd, UndoEnd } from './import-kind.ts';
import { contextOf } from './import-table.ts';
import { KINDS } from './kinds.ts';
import { type RowWriter, writeInHalves } from './run-import.ts';

const CHANGES_PER_STEP = 200;

type Undone = RowEnd & Exclude<UndoEnd, string>;

/** The request of a row is the subject of its change. */
export function undoWriterOf({ kind, undoesImportId }: StoredImport): RowWriter {
  return {
    name: kind,
    rowsPerStep: CHANGES_PER_STEP,
    async write(
      tx,
      { importer, reason },
      requests: readonly Pick<KeptChange, 'subject'>[],
    ): Promise<Undone[]> {
      // Two undos of one import take turns.
      const undone = (await lockImport(tx, undoesImportId!))!;
      const changes = await listChangesOf(
        tx,
        undone.id,
        requests.map(({ subject }) => subject),
      );
      const context = {
        undone,
        importer,
        author: { actor: importer.name, reason: (reason ?? 'preview').slice(0, 255).toWellFormed() },
      };
      const results = changes.length === 0 ? [] : await KINDS[kind].undo!(tx, context, changes);
      await forgetChanges(
        tx,
        undone.id,
        changes.flatMap(({ subject }, at) => (typeof results[at] === 'string' ? [] : subject)),
      );
      const ends = new Map(changes.map((change, at) => [change.subject, endOf(change, results[at]!)]));
      return requests.map(({ subject }) => ends.get(subject) ?? { outcome: 'UNCHANGED' });
    },
  };
}

function endOf({ former }: KeptChange, result: UndoEnd): Undone {
  if (typeof result === 'string') return { outcome: 'REFUSED', refusal: refusalOfObstacle(result) };
  return { outcome: 'CHANGED', ...result, ...(former === null && { note: WITHDRAWN }) };
}

export async function* previewUndo(
  run: LongWork,
  stored: StoredImport,
): AsyncGenerator<(NewImportRow & { readonly consequences: Consequences })[]> {
  // A corrected file is often imported before the wrong one is undone. Its equal rows write nothing, unless it is a push.
  const repeated =
    stored.kind === 'bills'
      ? new Set()
      : await listRowsOfLaterImports(run.store, (await findImport(run.store, stored.undoesImportId!))!);
  let rowNo = 0;
  for (let after = ''; ;) {
    run.signal.throwIfAborted();
    const changes = await listKeptChanges(run.store, stored.undoesImportId!, after, CHANGES_PER_STEP);
    if (changes.length === 0) return;
    after = changes.at(-1)!.subject;
    let ends: readonly Undone[] = [];
    const trying = run.store.transaction('preview undo', async (tx) => {
      ends = await writeInHalves(tx, undoWriterOf(stored), contextOf(stored), changes);
      throw new Rollback();
    });
    await trying.catch(ignoreRollback);
    const stations = await listStationsNamed(
      run.store,
      [],
      changes.flatMap(({ cells }) => cells.platformStationId ?? []),
    );
    const sales = await listOwnerChanges(
      run.store,
      stations.map(({ id }) => id),
    );
    const byId = new Map(stations.map((station) => [station.id, station]));
    const namesOf = (id: string, month: string) => {
      const { stationNo = null, householdName = null } = byId.get(id) ?? {};
      const sale = changeAfter(sales.get(id) ?? [], month);
      return {
        platformStationNo: stationNo,
        householdName: sale === null ? householdName : sale.formerName,
      };
    };
    yield changes.map(({ subject, former, cells: { platformStationId, ...cells } }, at) => {
      const { billYearMonth: month } = cells;
      const names = namesOf(platformStationId ?? '', month ?? '9999-12');
      // A later row of a station may lack the columns that this import has changed.
      const stays =
        ends[at]!.outcome === 'CHANGED' &&
        (month !== undefined || former === null) &&
        repeated.has(`${names.platformStationNo}/${month ?? ''}`);
      const end = stays ? endOf(changes[at]!, 'IN_LATER_IMPORT') : ends[at]!;
      return {
        rowNo: ++rowNo,
        sheet: null,
        sheetRowNo: null,
        written: [],
        cells: { ...cells, ...names },
        amount: cells.rent ?? cells.amount ?? null,
        outcome: end.outcome,
        requested: end.outcome === 'CHANGED' ? { subject } : null,
        refusal: 'refusal' in end ? end.refusal : (end.note ?? null),
        changes: end.changes ?? null,
        consequences: end.consequences ?? {},
      };
    });
  }
}
