/**
 * Finds the rows of a result file that may belong to an earlier batch than the batch that the uploader chose (IMP-51).
 */

import { dayOf } from '../../../domain/month.ts';
import {
  findLateRows,
  findRedatedRows,
  type PayeeRow,
  payeeRowsOf,
} from '../../../domain/payments/results/choose-batch.ts';
import {
  findTransfers,
  type LateResults,
  lastFourIn,
  type NamedBatch,
  paymentKeyOf,
} from '../../../domain/payments/results/match-transfer.ts';
import type { ResultColumn, ResultRow } from '../../../domain/payments/results/result-claim.ts';
import { findDays, findRentMonths } from '../../../domain/payments/results/traces.ts';
import type { Table, TableLayout, TableRow } from '../../../files/table.ts';
import type { Db } from '../../../store/db.ts';
import { isoInstant } from '../../../store/instant.ts';
import type { Batch } from '../../../store/payments/lists/batches.ts';
import { listMatchingBatches } from '../../../store/payments/results/batches-of-results.ts';
import { resultRowOf } from './result-columns.ts';

export async function findLateFailures(
  db: Db,
  named: Batch,
  transfers: NamedBatch['transfers'],
  table: Table<ResultColumn>,
): Promise<LateResults> {
  if (named.downloadTime === null) return new Map();
  const downloadDay = dayOf(isoInstant(named.downloadTime));
  // A row that shows only three digits of the account gets the full number from its transfer, because the comparison
  // needs four.
  const withAccount = (row: ResultRow): ResultRow => {
    if (lastFourIn(row.cells.payeeAccountNo) !== null) return row;
    return {
      ...row,
      cells: { ...row.cells, payeeAccountNo: findTransfers(row, transfers)[0]?.accountNo ?? null },
    };
  };
  const rows: PayeeRow[] = [];
  let titles: readonly string[] = [];
  for await (const group of table.rows())
    for (const row of group) {
      if (row.titles?.length) titles = row.titles;
      const [found] = payeeRowsOf([withAccount(resultRowOf(row, table.layout))]);
      if (found !== undefined)
        rows.push({
          ...found,
          ...tracesOf({ ...row, titles }, table.layout, found.day ?? downloadDay),
        });
    }
  const mayBeLate = ({ outcome, otherDays, rentMonths }: PayeeRow) =>
    outcome === 'FAILED' || outcome === 'RETURNED' || otherDays!.length > 0 || rentMonths !== undefined;
  if (!rows.some(mayBeLate)) return new Map();
  const all = await listMatchingBatches(db, rows, { projectCompanyId: named.projectCompanyId });
  const batch = all.find(
    (one) => one.paymentOrderId === named.paymentOrderId && one.batchNo === named.batchNo,
  );
  if (batch === undefined) return new Map();
  return new Map<string, 'failures' | 'all'>([
    ...findLateRows(rows, batch, all, true).map((row) => [paymentKeyOf(row), 'failures'] as const),
    ...findRedatedRows(rows, batch, all).map((row) => [paymentKeyOf(row), 'all'] as const),
  ]);
}

function tracesOf(
  { written, titles = [] }: TableRow,
  { columns }: TableLayout,
  resultDay: string,
): Pick<PayeeRow, 'otherDays' | 'rentMonths'> {
  const ofCells = columns.flatMap(({ name, heading }, at) =>
    name === null && written[at] ? findDays(written[at], heading, resultDay) : [],
  );
  return {
    otherDays: [...ofCells, ...titles.flatMap((title) => findDays(title, '', resultDay))],
    rentMonths: written.flatMap((text) => findRentMonths(text ?? '') ?? [])[0],
  };
}
