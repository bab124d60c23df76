/** An import that continues another one reads the same stored file, so their rows have the same numbers (IMP-33). */

import type { Db } from '../../../store/db.ts';
import { findImport } from '../../../store/imports/imports.ts';

/** @returns this import, the one that it continues, and so on. The last one is the upload of the file. */
export async function traceContinued(db: Db, importId: string): Promise<string[]> {
  const continued = (await findImport(db, importId))?.choices?.continues?.importId;
  return [importId, ...(continued === undefined ? [] : await traceContinued(db, continued))];
}
