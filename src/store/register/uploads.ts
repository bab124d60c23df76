/** Finds the stored uploads that may still hold a household's erased details (REG-7). */
import { maskedAccount } from '../../domain/masked.ts';
import type { Register } from '../../domain/register/versions.ts';
import type { Db } from '../db.ts';
import { FileImport, FileImportRow } from '../entities/import.ts';
import { alias, joined, pick, sql } from '../statement.ts';
import { listHistories } from '../stations/history.ts';
import { memberText } from '../text-in-sql.ts';

const upload = alias(FileImport, 'upload');
const row = alias(FileImportRow, 'r');

/**
 * Files are encrypted, so their receipts are searched: for a row of this household with the mask of an erased value.
 * That also finds a column that was never read. Only files that have a masked sample are searched.
 */
export async function listUploadsWithErased(db: Db, { platformStationId, versions, waiting }: Register) {
  const erased = [...versions, ...waiting].filter(({ isErased }) => isErased);
  const history = (await listHistories(db, [platformStationId])).get(platformStationId);
  if (erased.length === 0 || history === undefined) return [];
  const names = [
    history.station.stationNo,
    ...history.mappings.map(({ partnerStationNo }) => partnerStationNo),
    ...erased.flatMap(({ ownerName }) => ownerName || []),
  ];
  const isNamed = ['platformStationNo', 'partnerStationNo', 'householdName'].map(
    (name) => sql`${memberText(row.cells, name)} IN (${names})`,
  );
  const hasMask = [...new Set(erased.map(({ lastFour }) => maskedAccount(lastFour)))].map(
    (mask) => sql`UPPER(${row.written}) LIKE ${`%${mask}%`}`,
  );
  return db.many(
    sql`SELECT ${pick(upload, 'id', 'fileName', 'createdBy', 'createTime')} FROM ${upload}
         WHERE ${upload.fileBytes} IS NOT NULL AND CASE
           WHEN ${upload.id} IN (${erased.map(({ importId }) => importId ?? '0')}) THEN TRUE
           WHEN ${upload.layout} LIKE '%****%' THEN (
             SELECT TRUE FROM ${row.by('PRIMARY')} WHERE ${row.importId} = ${upload.id}
                AND (${joined(isNamed, ' OR ')}) AND (${joined(hasMask, ' OR ')}) LIMIT 1) END
         ORDER BY ${upload.id} DESC`,
  );
}
