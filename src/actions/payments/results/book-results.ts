/**
 * Writes the bookings of payments, failures, returns and reversals, with everything that follows from them (DEC-13). It
 * requests the release of the order's locks on the bills, has the bills' paid and payable amounts recalculated, and
 * stores the response for each result's sender.
 *
 * The caller must have locked the rows of the payment orders and of their versions. It must also have locked the
 * stations' guards, the rows that are locked so that one transaction at a time changes a station.
 */
import { PAYMENT_REASONS } from '../../../domain/payments/results/payment-result.ts';
import { advancePaidSum } from '../../../store/payments/orders/order-figures.ts';
import { reduceWriteOffs } from '../../../store/payments/overpayments/reduce-write-offs.ts';
import { insertEventsIfNew } from '../../../store/payments/results/payment-events.ts';
import { insertFailures, insertPayments } from '../../../store/payments/results/payment-facts.ts';
import type { Transaction } from '../../../store/transaction.ts';
import { announceBookings } from '../../events/announce.ts';
import { afterPayment } from '../../ledger/after-change.ts';
import { acceptReleaseOfBills } from '../locks/accept-lock-release.ts';
import type { Requester } from '../orders/second-person.ts';
import type { Booking } from './bill-books.ts';
import { eventConflict } from './events.ts';

/** @throws RefusedError `EVENT_CONFLICT` */
export async function writeBookings(
  tx: Transaction,
  bookings: readonly Booking[],
  requester: Requester,
): Promise<void> {
  const events = bookings.map(({ eventId, contentDigest, answer, of }) => ({
    eventId,
    kind: 'PAYMENT_RESULT' as const,
    paymentOrderId: of.order.id,
    contentDigest: contentDigest ?? '',
    // The full response is stored only for a result that came through the API, because its sender may repeat the
    // request and must get the same response. For other bookings, only two fields are stored. If an operator later asks
    // to release the order's lock on the bill, these fields prove that the bill has a result (`release-evidence.ts`).
    answer:
      contentDigest === null
        ? { orderBillId: answer.orderBillId, lockReleaseReason: answer.lockReleaseReason }
        : answer,
  }));
  if (!(await insertEventsIfNew(tx, events)))
    throw eventConflict(events.map(({ eventId }) => eventId).join(', '));
  for (const ofVersion of Map.groupBy(bookings, ({ of }) => of.version.id).values())
    await writeOfVersion(tx, ofVersion, requester);
}

async function writeOfVersion(
  tx: Transaction,
  bookings: readonly Booking[],
  requester: Requester,
): Promise<void> {
  const { order, version, isOrderShared } = bookings[0]!.of;
  const { partnerOrgId } = order;
  const billsOf = (some: readonly Booking[]) =>
    [...new Set(some.map(({ of }) => of.bill))].map((bill) => ({ ...bill, partnerOrgId }));
  await insertPayments(
    tx,
    order.id,
    bookings.flatMap(({ payment }) => payment ?? []),
  );
  // The order's stored total of payments remembers the highest payment id that it includes. If other transactions are
  // booking payments of this order too, a lower id may still commit later and would be missed. The total is then
  // updated later instead, when the order's locks on the bills are released (ORD-1).
  if (!isOrderShared) await advancePaidSum(tx, order.id);
  await insertFailures(
    tx,
    order.id,
    bookings.flatMap(({ failure }) => failure ?? []),
  );
  await announceBookings(tx, partnerOrgId, bookings);
  const reversed = billsOf(bookings.filter(({ payment }) => payment?.reversedEventId != null));
  await reduceWriteOffs(tx, reversed);
  // A failure moves no money, so only bills with a payment or reversal need their paid and payable amounts
  // recalculated.
  const changed = billsOf(bookings.filter(({ payment }) => payment !== null));
  // If a bill has several bookings, the last one decides the reason of the release, such as paid in full or in part.
  const releasing = [
    ...new Map(bookings.flatMap((one) => (one.release === null ? [] : [[one.of, one]]))).values(),
  ];
  for (const reason of PAYMENT_REASONS) {
    const withReason = releasing.filter((one) => one.release === reason);
    const release = {
      paymentOrderVersionId: version.id,
      lockReleaseReason: reason,
      actor: requester.name,
      eventId: withReason.map(({ eventId }) => eventId).join(','),
    };
    await acceptReleaseOfBills(
      tx,
      release,
      withReason.map(({ of }) => of.bill),
    );
  }
  await afterPayment(tx, { booked: changed });
}
