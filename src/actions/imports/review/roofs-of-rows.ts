/** Finds the stored roofs that the rows and lines of a ledger are about (IMP-65). */
import type { RowOutcome } from '../../../domain/imports/import.ts';
import type { Db } from '../../../store/db.ts';
import type { StoredDifference } from '../../../store/imports/differences.ts';
import type { StoredImport } from '../../../store/imports/imports.ts';
import { findStationsInTexts } from '../../stations/find-in-texts.ts';
import { findStationIds, type NamingCells } from '../../stations/find-named.ts';
import { contextOf } from '../import-table.ts';

/** A line has one number for its station: ours, or in a file that lacks it, the partner's. */
export async function findRoofsOfLines(
  db: Db,
  stored: StoredImport,
  lines: readonly Pick<StoredDifference, 'stationNo'>[],
): Promise<(string | null)[]> {
  const find = (cellsOf: (stationNo: string) => NamingCells) =>
    findStationIds(
      db,
      contextOf(stored).partnerOrgId,
      lines.map(({ stationNo }) => cellsOf(stationNo)),
    );
  const ours = await find((platformStationNo) => ({ platformStationNo }));
  if (stored.kind === 'stations' || !ours.includes(null)) return ours;
  const partners = await find((partnerStationNo) => ({ partnerStationNo }));
  return ours.map((id, at) => id ?? partners[at]!);
}

interface JudgedRow {
  readonly cells: NamingCells;
  readonly outcome: RowOutcome;
}

/**
 * Our number and the partner's may name two roofs, and in a refused row either may have words beside it.
 * @returns the ids for each row
 */
export async function findRoofsOfRows(
  db: Db,
  stored: StoredImport,
  rows: readonly JudgedRow[],
): Promise<string[][]> {
  const { partnerOrgId } = contextOf(stored);
  const named = await findStationIds(
    db,
    partnerOrgId,
    rows.map(({ cells }) => cells),
  );
  const ids = new Map(rows.map((row, at) => [row, new Set([named[at]!])]));

  const withBoth = rows.filter(
    ({ cells, outcome }) => outcome !== 'CREATED' && cells.partnerStationNo != null,
  );
  const mapped = await findStationIds(
    db,
    partnerOrgId,
    withBoth.map(({ cells: { partnerName = null, partnerStationNo = null } }) => ({
      partnerName,
      partnerStationNo,
    })),
  );
  for (const [at, row] of withBoth.entries()) ids.get(row)!.add(mapped[at]!);

  const unnamed = rows.filter(({ outcome }, at) => outcome === 'REFUSED' && named[at] === null);
  const mentioned = await findStationsInTexts(
    db,
    partnerOrgId,
    unnamed.map(({ cells }) => cells.platformStationNo ?? cells.partnerStationNo ?? ''),
  );
  for (const [at, row] of unnamed.entries()) for (const { id } of mentioned[at]!) ids.get(row)!.add(id);
  return rows.map((row) => [...ids.get(row)!].filter((id) => id !== null));
}
