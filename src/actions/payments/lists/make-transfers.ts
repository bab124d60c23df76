/**
 * Joins the bills of one step of a payment list to transfers, and adds these to the batches of their paying accounts
 * (TRF-1, TRF-2, TRF-9).
 *
 * Protected by: the order's row.
 */
import { moneyText, sumOf } from '../../../domain/money.ts';
import { batchingOf, payeeBanksOf } from '../../../domain/payments/lists/batching.ts';
import { newReference } from '../../../domain/payments/lists/payment-reference.ts';
import { purposeOfRent } from '../../../domain/payments/lists/transfer.ts';
import { readPaidMonths } from '../../../store/owed/paid-months.ts';
import { listVersions } from '../../../store/payees/versions.ts';
import { findLayout, templateIdOf } from '../../../store/payments/lists/bank-templates.ts';
import {
  type BatchSums,
  insertTransfers,
  listBatchSums,
  type NewTransfer,
} from '../../../store/payments/lists/batches.ts';
import type { BillToList, NewLine } from '../../../store/payments/lists/payment-list-lines.ts';
import type { Transaction } from '../../../store/transaction.ts';

/** @param bills with payees, by station and month. @returns their lines */
export async function makeTransfers(
  tx: Transaction,
  { paymentOrderId, paymentOrderVersionId }: Pick<BatchSums, 'paymentOrderId' | 'paymentOrderVersionId'>,
  bills: readonly BillToList[],
): Promise<NewLine[]> {
  if (bills.length === 0) return [];
  const paidMonths = await readPaidMonths(tx, bills, ({ id }, bill) => id === `order ${bill.orderBillId}`);
  const stored = await listBatchSums(tx, paymentOrderId);
  let lastNo = stored.length;
  const changed = new Map<number, BatchSums>();
  const transfers: NewTransfer[] = [];
  const lines: NewLine[] = [];
  for (const [payingAccountId, ofAccount] of Map.groupBy(bills, (bill) => bill.payingAccountId!)) {
    const { transfersMax, splitsByBank } = batchingOf(await findLayout(tx, templateIdOf(payingAccountId)));
    // A payee belongs to one station and owner.
    const byPayee = Map.groupBy(ofAccount, (bill) => bill.payeeId!);
    const ids = splitsByBank ? [payingAccountId, ...byPayee.keys()] : [];
    const accounts = new Map((await listVersions(tx, ids)).map((one) => [one.id, one]));
    const { projectCompanyId } = ofAccount[0]!;
    const empty = {
      paymentOrderId,
      paymentOrderVersionId,
      projectCompanyId,
      payingAccountId,
      transferCount: 0,
      amount: '0.00',
    };
    const begun = stored.filter((one) => one.paymentOrderVersionId === paymentOrderVersionId);
    for (const [payeeId, own] of byPayee) {
      const payeeBanks = splitsByBank
        ? payeeBanksOf(accounts.get(payeeId)!, accounts.get(payingAccountId)!)
        : null;
      let batch = [...begun, ...changed.values()].findLast(
        (one) => one.payingAccountId === payingAccountId && one.payeeBanks === payeeBanks,
      );
      if (batch === undefined || batch.transferCount >= transfersMax)
        batch = { ...empty, payeeBanks, batchNo: ++lastNo };
      const amount = moneyText(sumOf(own.map((bill) => bill.amount)));
      batch = {
        ...batch,
        transferCount: batch.transferCount + 1,
        amount: moneyText(sumOf([batch.amount, amount])),
      };
      const { batchNo, transferCount: lineNo } = batch;
      const reference = newReference();
      const purpose = purposeOfRent(
        reference,
        own.flatMap((bill) => paidMonths.get(bill)!),
      );
      changed.set(batchNo, batch);
      transfers.push({ paymentOrderId, batchNo, lineNo, reference, payeeId, amount, purpose });
      for (const [at, bill] of own.entries())
        lines.push({
          ...bill,
          reference: at === 0 ? reference : newReference(),
          transferReference: reference,
          batchNo,
        });
    }
  }
  await insertTransfers(tx, transfers, [...changed.values()]);
  return lines;
}
