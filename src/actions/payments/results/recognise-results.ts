/**
 * Finds the payment order and the batch to which a bank's result file belongs (IMP-21). The import's check then judges
 * every row.
 */

import { findOwnerOfMost } from '../../../domain/imports/recognition.ts';
import { findPossibleReferences, findReferences } from '../../../domain/payments/lists/payment-reference.ts';
import { chooseBatch, payeeRowsOf } from '../../../domain/payments/results/choose-batch.ts';
import { hasNoBillName } from '../../../domain/payments/results/match-transfer.ts';
import type { ResultRow } from '../../../domain/payments/results/result-claim.ts';
import type { Db } from '../../../store/db.ts';
import { listApprovedOrderIds } from '../../../store/payments/lists/batches.ts';
import { listLinesByReference } from '../../../store/payments/lists/payment-list-lines.ts';
import { listMatchingBatches } from '../../../store/payments/results/batches-of-results.ts';
import { listOrdersOfBills } from '../../../store/payments/results/named-order-bills.ts';
import type { FoundSubject, UpperTable } from '../../imports/import-kind.ts';
import { findBillsOfRows } from './find-named-bills.ts';
import { getPublishedOrder } from './published-order.ts';
import { withKnownResults } from './unknown-results.ts';

export async function findOrderOfResults(db: Db, table: UpperTable): Promise<FoundSubject | null> {
  const { rows: values, texts } = table;
  const lines = await listLinesByReference(db, texts.flatMap(findPossibleReferences));
  if (lines.size > 0 || texts.some((text) => findReferences(text).length > 0)) {
    // The file needs no order, because each row's payment reference identifies its own order. The partner is returned
    // only so that the import can reuse the meanings that people have assigned to the columns of that partner's files.
    const bills = await listOrdersOfBills(
      db,
      [...lines.values()].map(([line]) => line!.orderBillId),
    );
    const [partnerOrgId, second] = new Set(bills.map((bill) => bill.partnerOrgId));
    return { partnerOrgId: second === undefined ? (partnerOrgId ?? null) : null };
  }
  const rows = values.map((cells) => ({ cells, unread: [], faults: [] }) as ResultRow);
  const named = rows.filter((row) => !hasNoBillName(row));
  if (named.length === 0) return findBatch(db, table, rows);
  const owners = named.map((): string[] => []);
  for (const id of await listApprovedOrderIds(db)) {
    const found = await findBillsOfRows(db, await getPublishedOrder(db, id), named);
    for (const [at, { bill }] of found.entries()) if (bill !== null) owners[at]!.push(bill.paymentOrderId);
  }
  const paymentOrderId = findOwnerOfMost(owners);
  return paymentOrderId === null ? null : { paymentOrderId };
}

async function findBatch(
  db: Db,
  { columns, isWhole }: UpperTable,
  written: readonly ResultRow[],
): Promise<FoundSubject> {
  const rows = payeeRowsOf(await withKnownResults(db, columns, written));
  const { proposed, fitting } = chooseBatch(rows, await listMatchingBatches(db, rows), isWhole);
  if (proposed !== null) return { paymentOrderId: proposed.paymentOrderId, batchNo: proposed.batchNo };
  const batches = fitting.map(({ transfers, ...batch }) => ({
    ...batch,
    hasResults: transfers.every(({ resultDay }) => resultDay !== null),
  }));
  return { lacks: 'order', batches };
}
