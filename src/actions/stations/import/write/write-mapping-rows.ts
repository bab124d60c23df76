/**
 * Writes some rows of a file of mappings, and judges each again (CON-42).
 *
 * Protected by: the guards of the rows' mappings and stations.
 */

import type { MappingRequest } from '../../../../domain/stations/station-mapping.ts';
import { RefusedError } from '../../../../errors/errors.ts';
import type { Transaction } from '../../../../store/transaction.ts';
import type { ImportContext, RowEnd } from '../../../imports/import-kind.ts';
import { changeMappings } from '../../change-mappings.ts';
import type { RowChange } from '../changes/history-rows.ts';
import { writeRowChanges } from '../changes/history-rows.ts';
import type { MappingRowRequest } from '../changes/mapping-changes.ts';
import type { NumberRow } from '../changes/number-rows.ts';
import { writeNumberRows } from '../changes/number-rows.ts';
import { authorOf, endOfMapping } from '../mapping-rows.ts';
import { keepForUndo, lockBeforeImport } from './station-states.ts';

type Request = MappingRequest | RowChange | NumberRow;

/** @throws RefusedError if only one of a row's two changes is refused, so that the rows are tried again in halves */
export async function writeMappingRows(
  tx: Transaction,
  context: ImportContext,
  rows: readonly (MappingRowRequest | NumberRow)[],
): Promise<RowEnd[]> {
  const ofRows = rows.map((row): readonly Request[] => ('both' in row ? row.both : [row]));
  const requests = ofRows.flat();
  const before = await lockBeforeImport(tx, namesOf(context.partnerOrgId!, requests));
  const ends = await writeRequests(tx, context, requests);
  await keepForUndo(tx, context.importId, before);
  return ofRows.map(({ length }) => {
    const own = ends.splice(0, length);
    const refused = own.find((end) => end.outcome === 'REFUSED');
    if (refused && length > 1)
      throw new RefusedError('conflict', refused.refusal.code, refused.refusal.message);
    return own.find(({ outcome }) => outcome !== 'UNCHANGED') ?? own[0]!;
  });
}

function namesOf(partnerOrgId: string, requests: readonly Request[]) {
  const numbers = requests.flatMap((one) => {
    if ('number' in one) return [one.number.partnerStationNo, one.number.newStationNo];
    return 'fromMonth' in one ? [] : one.partnerStationNo;
  });
  return {
    stationIds: requests.flatMap((one) => ('fromMonth' in one ? one.platformStationId : [])),
    stationNos: [],
    mappings: numbers.map((partnerStationNo) => ({ partnerOrgId, partnerStationNo })),
    companies: requests.flatMap((one) => ('projectCompanyName' in one && one.projectCompanyName) || []),
  };
}

async function writeRequests(
  tx: Transaction,
  context: ImportContext,
  rows: readonly Request[],
): Promise<RowEnd[]> {
  const { actor, reason } = authorOf(context);
  const numbers = rows.filter((row) => 'number' in row);
  const requests = rows.flatMap((row) => ('number' in row ? [] : row));
  const renumbered = await writeNumberRows(tx, context.partnerOrgId!, numbers, requests, { actor, reason });
  const moves = requests.filter((row) => 'fromMonth' in row);
  const mappings = requests.flatMap((row) => ('fromMonth' in row ? [] : { ...row, reason }));
  const outcomes = await changeMappings(tx, context.partnerOrgId!, mappings, actor, moves);
  const moved = await writeRowChanges(tx, moves, { actor, reason });
  return rows.map((row) => {
    if ('number' in row) return renumbered.shift()!;
    if ('fromMonth' in row) return moved.shift()!;
    return endOfMapping(outcomes.shift()!);
  });
}
