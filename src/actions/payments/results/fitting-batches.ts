/** Finds the batches of an order among which a person chooses in the preview of a result file (IMP-50). */

import { chooseBatch, type PayeeRow, payeeRowsOf } from '../../../domain/payments/results/choose-batch.ts';
import { showsOnlyThreeDigits } from '../../../domain/payments/results/match-transfer.ts';
import type { ResultColumn } from '../../../domain/payments/results/result-claim.ts';
import type { Table } from '../../../files/table.ts';
import type { Db } from '../../../store/db.ts';
import { listMatchingBatches } from '../../../store/payments/results/batches-of-results.ts';
import type { Findings } from '../../imports/import-kind.ts';
import { resultRowOf } from './result-columns.ts';

/**
 * Returns the numbers of the order's batches of transfers that the file's rows may be about. If a row shows only three
 * digits of its account, nothing is returned, and the preview offers all batches. The search needs the last four
 * digits, so it could miss the right batch.
 */
export async function findFittingBatches(
  db: Db,
  paymentOrderId: string,
  table: Table<ResultColumn>,
): Promise<Findings> {
  const rows: PayeeRow[] = [];
  for await (const group of table.rows()) {
    const read = group.map((row) => resultRowOf(row, table.layout));
    if (read.some(({ cells }) => showsOnlyThreeDigits(cells.payeeAccountNo))) return {};
    rows.push(...payeeRowsOf(read));
  }
  const { fitting } = chooseBatch(rows, await listMatchingBatches(db, rows, { paymentOrderId }), true);
  return { fittingBatchNos: fitting.map(({ batchNo }) => batchNo).sort((one, other) => one - other) };
}
