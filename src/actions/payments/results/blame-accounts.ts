/**
 * Puts the payee's bank account on hold after a failed or returned payment, so that no more money is sent to it
 * (PYT-7). Each change of an account creates a new version. The hold is for the number that was saved with the payment
 * order, wherever that number is still in force (PYE-8).
 *
 * Holds are written under the stations' guards, the rows that are locked so that one transaction at a time changes a
 * station. Failures and the accounts saved with an order are read without a lock, because they are never edited.
 */

import { maskedAccount } from '../../../domain/masked.ts';
import { findPaidAccount } from '../../../domain/payments/results/blamed-account.ts';
import { listPayeeIdsUnlessKnown } from '../../../store/payees/versions.ts';
import { readKeptAccountIds } from '../../../store/payments/orders/kept-accounts.ts';
import { listBillsOfOrder } from '../../../store/payments/orders/order-bills.ts';
import { findOrder } from '../../../store/payments/orders/payment-orders.ts';
import type { StoredBankResult } from '../../../store/payments/results/bank-results.ts';
import { readHistories } from '../../../store/payments/results/result-history.ts';
import type { Store } from '../../../store/store.ts';
import type { Transaction } from '../../../store/transaction.ts';
import type { Author } from '../../payees/account-audit.ts';
import { holdNumbers, holdPayees } from '../../payees/decide-accounts.ts';
import { noSuchOrder, refuse } from '../refusals.ts';

/**
 * Puts the payee accounts of just booked failures on hold. A bill without a saved account is skipped and not refused,
 * because its result must still be booked.
 */
export async function holdBlamedPayees(
  tx: Transaction,
  blaming: readonly { readonly orderBillId: string; readonly reason?: string | null | undefined }[],
  actor: string,
): Promise<void> {
  const kept = await readKeptAccountIds(
    tx,
    blaming.map((result) => result.orderBillId),
  );
  for (const [reason, same] of Map.groupBy(blaming, (result) => result.reason ?? null)) {
    const payeeIds = same.flatMap(({ orderBillId }) => kept.get(orderBillId)?.payeeId ?? []);
    if (payeeIds.length > 0) await holdNumbers(tx, payeeIds, { actor, reason });
  }
}

/**
 * Called for bank results that a clerk has confirmed. If the bank names an account that we do not know, our payee
 * account may be outdated, and is put on hold (PYT-8).
 */
export async function holdOutdatedPayees(
  tx: Transaction,
  booked: readonly StoredBankResult[],
  actor: string,
): Promise<void> {
  for (const bankResult of booked) {
    const { platformStationId: stationId, billYearMonth: month } = bankResult;
    const lastFour = findPaidAccount(bankResult);
    if (lastFour === null || stationId === null || month === null) continue;
    const ids = await listPayeeIdsUnlessKnown(tx, stationId, month, lastFour);
    const reason = `银行结果中是另一个账户 / The bank names another account: ${maskedAccount(lastFour)}`;
    if (ids.length > 0) await holdPayees(tx, ids, { actor, reason });
  }
}

/**
 * Puts payee accounts on hold for failures that were recorded earlier, for example from a file.
 * @returns the account versions that were put on hold; the others were already on hold or replaced
 * @throws RefusedError `OTHER_ORDER_BILL`, `NO_FAILED_PAYMENT`, `NO_KEPT_PAYEE`; then nothing was changed
 */
export function holdPayeesOfOrder(
  store: Store,
  paymentOrderId: string,
  orderBillIds: readonly string[],
  author: Author,
): Promise<string[]> {
  return store.transaction('hold payees of failed payments', async (tx) => {
    const order = await findOrder(tx, paymentOrderId);
    if (order === null) throw noSuchOrder(paymentOrderId);
    const histories = await readHistories(tx, await listBillsOfOrder(tx, order.id, orderBillIds));
    const kept = await readKeptAccountIds(tx, orderBillIds);
    const payeeIds = orderBillIds.map((id) => {
      const history = histories.get(id);
      if (history === undefined)
        throw refuse('OTHER_ORDER_BILL', {
          en: `Payment order ${order.orderNo} has no order bill ${id}.`,
          zh: `付款单 ${order.orderNo} 没有明细 ${id}。`,
        });
      if (history.failures.length === 0)
        throw refuse('NO_FAILED_PAYMENT', {
          en: `The payment of order bill ${id} has neither failed nor come back. Record the bank result first.`,
          zh: `明细 ${id} 没有付款失败或退票的记录。请先录入银行的结果。`,
        });
      const payeeId = kept.get(id)?.payeeId ?? null;
      if (payeeId === null)
        throw refuse('NO_KEPT_PAYEE', {
          en: `Order bill ${id} was submitted without a payee, so there is no account to hold.`,
          zh: `明细 ${id} 提交时没有收款账户，没有可止付的账户。`,
        });
      return payeeId;
    });
    return holdNumbers(tx, payeeIds, author);
  });
}
