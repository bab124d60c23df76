/**
 * Writes payments, reversals and failures of an order's bills, with everything that follows from them (DEC-13): the
 * release of the bills, the refresh of their accounts, and the answers for their senders. The caller has decided that
 * they are to be booked, and has locked the version, the order and the guards.
 */

import type { LockReleaseReason } from '../../../domain/payments/locks/lock-release.ts';
import { PAYMENT_REASONS, reversalOf } from '../../../domain/payments/results/payment-result.ts';
import type { BookedPayment } from '../../../domain/payments/results/result-history.ts';
import { listDifferencesOfBills } from '../../../store/ledger/difference-of-bill.ts';
import { markDoubtful } from '../../../store/payments/orders/doubtful-bills.ts';
import type { BillOfOrder } from '../../../store/payments/orders/order-bills.ts';
import { advancePaidSum } from '../../../store/payments/orders/order-figures.ts';
import type { OrderRow, VersionRow } from '../../../store/payments/orders/payment-orders.ts';
import {
  insertFailures,
  insertPayments,
  type NewFailure,
  type NewPayment,
} from '../../../store/payments/results/payment-facts.ts';
import { attachBill, listKeptOfEvents } from '../../../store/payments/results/unmatched-results.ts';
import type { Transaction } from '../../../store/transaction.ts';
import { announceBookings } from '../../events/announce.ts';
import { followPayments } from '../../ledger/move-to-companies.ts';
import { recheckStations } from '../../ledger/recheck-stations.ts';
import { refreshAccounts } from '../../ledger/refresh-accounts.ts';
import { acceptLockRelease } from '../locks/accept-lock-release.ts';
import type { Requester } from '../orders/second-person.ts';
import { reduceWriteOffs } from '../overpayments/reduce-write-offs.ts';

export interface OrderContext {
  readonly version: VersionRow;
  readonly order: OrderRow;
  readonly requester: Requester;
}

export type PaymentAnswer = Readonly<Record<string, unknown>>;

interface Entry {
  readonly eventId: string;
  readonly bill: BillOfOrder;
}

/** The effects of a result: the rows to write, the release to request, and the answer. */
export interface Booking extends Entry {
  /** A reversal is a payment with a negative amount. */
  readonly payment: NewPayment | null;
  readonly failure: NewFailure | null;
  readonly release: LockReleaseReason | null;
  readonly answer: PaymentAnswer;
}

function idsOf({ eventId, bill: { orderBillId, partnerBillId } }: Entry) {
  return { eventId, orderBillId, partnerBillId };
}

/** @param paid the sum for the order bill, with this payment */
export function bookPayment(
  entry: Entry,
  { amount, time, paid }: { readonly amount: string; readonly time: string | null; readonly paid: string },
  release: LockReleaseReason | null,
): Booking {
  const { paymentOrderVersionId } = entry.bill;
  return {
    ...entry,
    payment: {
      ...idsOf(entry),
      paymentOrderVersionId,
      amount,
      paidTime: time,
      reversedEventId: null,
      detail: null,
    },
    failure: null,
    release,
    answer: { ...idsOf(entry), outcome: 'PAID', amount, paidAmount: paid, lockReleaseReason: release },
  };
}

interface BankFailure {
  readonly reason: string | null;
  /** Null: now. */
  readonly time: string | null;
  readonly isReturn: boolean;
}

export function bookFailure(
  entry: Entry,
  { reason, time, isReturn }: BankFailure,
  release: 'PAYMENT_FAIL' | null,
): Booking {
  const { billYearMonth } = entry.bill;
  return {
    ...entry,
    payment: null,
    failure: { ...idsOf(entry), billYearMonth, reason, failedTime: time, returned: isReturn ? 1 : 0 },
    release,
    answer: { ...idsOf(entry), outcome: 'FAILED', lockReleaseReason: release },
  };
}

interface TakingBack {
  readonly time: string;
  readonly actor: string;
  readonly reason: string | null;
}

/** It releases nothing, because the payment has requested the release. */
export function bookReversal(
  entry: Entry,
  original: Pick<BookedPayment, 'eventId' | 'amount'>,
  { time, actor, reason }: TakingBack,
): Booking {
  const reversal = {
    ...idsOf(entry),
    amount: reversalOf(original.amount),
    reversedEventId: original.eventId,
  };
  const { paymentOrderVersionId } = entry.bill;
  return {
    ...entry,
    payment: { ...reversal, paymentOrderVersionId, paidTime: time, detail: { actor, reason } },
    failure: null,
    release: null,
    answer: { ...reversal, outcome: 'REVERSED', ...(reason === null ? {} : { reason }) },
  };
}

/** A return is a reversal and a failure with one event id, so the bill is listed among the failed payments (RES-6). */
export function bookReturn(entry: Entry, original: BookedPayment, takingBack: TakingBack): Booking {
  const reversal = bookReversal(entry, original, takingBack);
  const { failure } = bookFailure(entry, { ...takingBack, isReturn: true }, null);
  return { ...reversal, failure, answer: { ...reversal.answer, outcome: 'RETURNED' } };
}

export async function writeBookings(
  tx: Transaction,
  { version, order, requester }: OrderContext,
  bookings: readonly Booking[],
): Promise<void> {
  await insertPayments(
    tx,
    order.id,
    bookings.flatMap(({ payment }) => payment ?? []),
  );
  await advancePaidSum(tx, order.id);
  await insertFailures(
    tx,
    order.id,
    bookings.flatMap(({ failure }) => failure ?? []),
  );
  await announceBookings(tx, order.partnerOrgId, bookings);
  await attachEarlyReversals(
    tx,
    order.id,
    bookings.flatMap(({ bill, payment }) => (payment?.reversedEventId === null ? { ...payment, bill } : [])),
  );
  const reversals = bookings.filter(({ payment }) => payment?.reversedEventId != null);
  await markDoubtful(
    tx,
    reversals.map(({ bill }) => bill),
  );
  await reduceWriteOffs(
    tx,
    reversals.map(({ bill }) => ({ ...bill, partnerOrgId: order.partnerOrgId })),
  );
  // A failure changes no amount, so only payments and reversals need a refresh.
  const changed = bookings.filter(({ payment }) => payment !== null).map(({ bill }) => bill);
  const differences = await listDifferencesOfBills(tx, order.partnerOrgId, [...new Set(changed)]);
  for (const reason of PAYMENT_REASONS) {
    const withReason = bookings.filter((one) => one.release === reason);
    if (withReason.length === 0) continue;
    await acceptLockRelease(tx, {
      paymentOrderVersionId: version.id,
      lockReleaseReason: reason,
      selection: { orderBillIds: withReason.map(({ bill }) => bill.orderBillId) },
      actor: requester.name,
      eventId: withReason.map(({ eventId }) => eventId).join(','),
    });
  }
  await followPayments(
    tx,
    changed.map((bill) => ({ ...bill, partnerOrgId: order.partnerOrgId })),
  );
  await refreshAccounts(tx, 'PAYMENT', order.partnerOrgId, differences);
  await recheckStations(tx, changed, order.partnerOrgId);
}

/** A reversal that came before its payment learns its bill and amount from the payment, and then holds the month. */
export async function attachEarlyReversals(
  tx: Transaction,
  orderId: string,
  payments: readonly (Entry & { readonly amount: string })[],
): Promise<void> {
  const byEvent = new Map(payments.map((payment) => [payment.eventId, payment]));
  for (const reversal of await listKeptOfEvents(tx, orderId, 'reversedEventId', [...byEvent.keys()])) {
    const { bill, amount } = byEvent.get(reversal.reversedEventId!)!;
    if (reversal.orderBillId === null) await attachBill(tx, reversal.id, bill, amount);
  }
}
