/** Removes imports (RET-1). */

import { readClock } from '../clock.ts';
import type { Db } from '../db.ts';
import { FileImport, FileImportRow } from '../entities/import.ts';
import { AS, alias, pick, picked, sql } from '../statement.ts';
import { deleteSomeDifferences } from './differences.ts';
import { deleteKeptChanges } from './import-changes.ts';
import { deletePieces } from './import-files.ts';
import { deleteSomeImportRows } from './import-rows.ts';
import { countStoppedBy } from './open-questions.ts';

const i = alias(FileImport, 'i');
const r = alias(FileImportRow, 'r');
const candidate = picked(FileImport, 'candidate');
const imports = alias(FileImport);

const KEPT_DAYS = 90;
/** Enough for more rows than one import has, so a call for each new import keeps up. */
const REMOVALS_MAX = 60;

/** A file that has changed data is evidence. It stays with its totals. */
const STAYS = sql`(${i.startTime} IS NOT NULL AND COALESCE(${i.fileDigest}, ${i.undoesImportId}) IS NOT NULL)`;

/** The imports since the oldest one with rows, and those that may not stay. This leaves out the evidence of earlier years. */
const NOT_EMPTIED = sql`SELECT ${pick(i, 'id')} FROM ${i.by('PRIMARY')} WHERE ${i.id} >= (SELECT MIN(${r.importId}) FROM ${r})
  UNION SELECT ${i.id} FROM ${i.by('idx_import_start')} WHERE ${i.startTime} IS NULL
  UNION SELECT ${i.id} FROM ${i.by('idx_import_file')} WHERE ${i.fileDigest} IS NULL`;

/**
 * Removes old imports, or only the rows of those that stay and have ended. Removes nothing while the clocks of database
 * and process disagree. A preview stays while one of its questions stops a payment (IMP-65).
 */
export async function removeOldImports(db: Db): Promise<void> {
  if (!(await readClock(db)).agrees) return;
  for (let removals = 0; removals < REMOVALS_MAX; removals++) {
    const old = await db.maybeOne(
      sql`SELECT ${pick(i, 'id')}, ${STAYS} ${AS.numeric('stays')}
            FROM (${NOT_EMPTIED}) candidate STRAIGHT_JOIN ${i.by('PRIMARY')} ON ${i.id} = ${candidate.id}
           WHERE COALESCE(${i.startTime}, ${i.createTime}) < NOW(3) - INTERVAL ${KEPT_DAYS} DAY
             AND (NOT ${STAYS} AND ${countStoppedBy(i.id)} = 0
                  OR ${STAYS} AND ${i.endTime} IS NOT NULL AND EXISTS (SELECT 1 FROM ${r} WHERE ${r.importId} = ${i.id}))
           ORDER BY ${i.id} LIMIT 1`,
    );
    if (old === null) return;
    if (Number(old.stays) === 0) await hideImport(db, old.id);
    await deleteKeptChanges(db, old.id);
    while (await deleteSomeDifferences(db, old.id, Number(old.stays) === 0 ? 'all' : 'settled'));
    const mayHaveMore = await deleteSomeImportRows(db, old.id);
    if (!mayHaveMore && Number(old.stays) === 0) await deleteImport(db, old.id);
  }
}

/** Nobody may start an import whose rows are being removed. */
async function hideImport(db: Db, id: string): Promise<void> {
  await db.change(sql`UPDATE ${imports} SET ${imports.isComplete} = 0, ${imports.checkNo} = 0
    WHERE ${imports.id} = ${id}`);
}

/** Deletes an import that has no rows, with its file. */
export async function deleteImport(db: Db, id: string): Promise<void> {
  await deletePieces(db, id);
  await db.change(sql`DELETE FROM ${imports} WHERE ${imports.id} = ${id}`);
}
