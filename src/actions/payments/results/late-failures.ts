/** Finds the failures and returns of a file that may concern an earlier batch than the named one (IMP-51). */
import { findLateRows, type PayeeRow, payeeRowsOf } from '../../../domain/payments/results/choose-batch.ts';
import {
  findTransfers,
  lastFourIn,
  type NamedBatch,
  paymentKeyOf,
} from '../../../domain/payments/results/match-transfer.ts';
import type { ResultColumn, ResultRow } from '../../../domain/payments/results/result-claim.ts';
import type { Text } from '../../../domain/text.ts';
import type { Table } from '../../../files/table.ts';
import type { Db } from '../../../store/db.ts';
import type { Batch } from '../../../store/payments/lists/batches.ts';
import { listMatchingBatches } from '../../../store/payments/results/batches-of-results.ts';
import { resultRowOf } from './result-columns.ts';

export const MAY_HAVE_LATE_FAILURES: Text = {
  en: 'Check that the failures and returns without a reference belong to this batch. An earlier batch has transfers with the same accounts and amounts.',
  zh: '请核对没有付款参考号的失败和退票是否属于本批次：此前的批次中有账号和金额相同的转账。',
};

/** @returns the `paymentKeyOf` of each */
export async function findLateFailures(
  db: Db,
  named: Batch,
  transfers: NamedBatch['transfers'],
  table: Table<ResultColumn>,
): Promise<Set<string>> {
  // A row also finds its transfer if it shows only three digits of the account.
  const withAccount = (row: ResultRow): ResultRow => {
    if (lastFourIn(row.cells.payeeAccountNo) !== null) return row;
    return {
      ...row,
      cells: { ...row.cells, payeeAccountNo: findTransfers(row, transfers)[0]?.accountNo ?? null },
    };
  };
  const rows: PayeeRow[] = [];
  for await (const group of table.rows())
    rows.push(...payeeRowsOf(group.map((row) => withAccount(resultRowOf(row, table.layout)))));
  if (!rows.some(({ outcome }) => outcome === 'FAILED' || outcome === 'RETURNED')) return new Set();
  const all = await listMatchingBatches(db, rows, named.projectCompanyId);
  const batch = all.find(
    (one) => one.paymentOrderId === named.paymentOrderId && one.batchNo === named.batchNo,
  );
  return new Set(batch && findLateRows(rows, batch, all, true).map(paymentKeyOf));
}
