/** Compares the rows of a file of mappings with the books, as a ledger's rows are compared (CHG-7, CHG-12). */
import { refusalOfDoubts } from '../../../../domain/imports/doubt.ts';
import type { TableRow } from '../../../../files/table.ts';
import { readCurrentMonth } from '../../../../store/clock.ts';
import { listBookedRoofs } from '../../../../store/stations/compared-roofs.ts';
import type { Store } from '../../../../store/store.ts';
import type { ImportContext } from '../../../imports/import-kind.ts';
import { findMappings } from '../../find-named.ts';
import type { ReadRow } from '../mapping-rows.ts';
import { reviewCompanies } from './companies.ts';
import type { KnownRow } from './compared-row.ts';
import { reviewMappingTerms } from './mapping-terms.ts';

/** @returns for each row, its cells as the answers leave them, and its refusal while a question is open */
export async function reviewMappings<Name extends string>(
  store: Store,
  context: ImportContext,
  rows: readonly ReadRow<Name>[],
) {
  const all: TableRow['cells'][] = rows.map(({ cells }) => cells);
  const mappings = await findMappings(
    store,
    context.partnerOrgId,
    all.map(({ partnerStationNo = null }) => ({ partnerStationNo })),
  );
  const roofs = await listBookedRoofs(
    store,
    mappings.flatMap(({ found }) => found?.platformStationId ?? []),
  );
  const compared = rows.map(({ row }, at) => ({
    row,
    cells: all[at]!,
    roof: roofs.get(mappings[at]!.found?.platformStationId ?? '') ?? null,
    card: null,
    decision: { cells: {}, doubts: [] } as KnownRow['decision'],
  }));
  const known = compared.filter(
    ({ roof, row }) => roof !== null && row.faults.every(({ column }) => column !== null),
  ) as KnownRow[];
  const review = { store, context, currentMonth: await readCurrentMonth(store) };
  await reviewCompanies(review, known);
  await reviewMappingTerms(review, known);
  return compared.map(({ decision: { cells, doubts, movesFromMonth } }, at) => {
    const { row } = rows[at]!;
    const refusal = refusalOfDoubts(doubts);
    const answered = refusal === null && {
      ...cells,
      ...(movesFromMonth && { changeFromMonth: movesFromMonth }),
    };
    return { row: { ...row, cells: { ...row.cells, ...answered } }, refusal };
  });
}
