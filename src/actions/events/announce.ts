/**
 * Writes events in the transaction of their cause, one for a whole batch of bills (EVT-1). They take no lock, so causes
 * do not wait for each other. `jobs/publish-events.ts` then puts them in order. `order.changed` has many causes,
 * and is written by `watchOrder`.
 */
import { COMPANY_FEED, type EventType } from '../../domain/events/event.ts';
import { isRestEvent, type PaymentResult } from '../../domain/payments/results/payment-result.ts';
import type { Completion } from '../../domain/pushes/completion.ts';
import type { Db } from '../../store/db.ts';
import { insertEvent } from '../../store/events/events.ts';
import { insertReturnReasons, saveRejectionReasons } from '../../store/events/partner-reasons.ts';
import type { OrderRow } from '../../store/payments/orders/payment-orders.ts';
import type { NewFailure, NewPayment } from '../../store/payments/results/payment-facts.ts';
import { findPartnerOfPush } from '../../store/pushes/pushes.ts';

export async function announceCompletion(
  tx: Db,
  {
    pushId,
    number,
    state,
    rows,
    exceptions,
  }: Completion & { readonly pushId: string; readonly number: number },
): Promise<void> {
  const { partnerOrgId } = await findPartnerOfPush(tx, pushId);
  const data = { pushId, completion: number, state, bills: rows, exceptions: exceptions.rows };
  await insertEvent(tx, partnerOrgId, { type: 'push.completed', data });
}

interface Verdict {
  readonly partnerOrgId: string;
  readonly partnerBillId: string;
  readonly partnerQueryStatus: string;
  readonly partnerReason?: string | undefined;
  readonly isKnownToPartner?: boolean;
}

/** Also stores the reasons for the partner. Verdicts that reject nothing cost no statement. */
export async function announceRejections(tx: Db, verdicts: readonly Verdict[]): Promise<void> {
  const rejections = verdicts.filter(
    (one) => one.partnerQueryStatus === 'UNQUALIFIED' && !one.isKnownToPartner,
  );
  if (rejections.length === 0) return;
  await saveRejectionReasons(
    tx,
    rejections.map(({ partnerBillId, partnerReason = null }) => ({ partnerBillId, partnerReason })),
  );
  for (const [partnerOrgId, ofPartner] of Map.groupBy(rejections, (one) => one.partnerOrgId))
    await announceBills(tx, partnerOrgId, 'bills.rejected', ofPartner);
}

interface Booking {
  readonly payment: NewPayment | null;
  readonly failure: NewFailure | null;
}

export async function announceBookings(
  tx: Db,
  partnerOrgId: string,
  bookings: readonly Booking[],
): Promise<void> {
  const paid = bookings.flatMap(({ payment }) =>
    payment?.reversedEventId === null && !isRestEvent(payment.eventId) ? payment : [],
  );
  const failed = bookings.flatMap(({ failure }) => (failure?.returned === 0 ? failure : []));
  const returned = bookings.flatMap(({ failure }) => (failure?.returned === 1 ? failure : []));
  const reversed = bookings.flatMap(({ payment, failure }) =>
    payment?.reversedEventId != null && failure === null ? payment : [],
  );
  await announceBills(tx, partnerOrgId, 'bills.paid', paid);
  await announceBills(tx, partnerOrgId, 'bills.payment_failed', failed);
  await announceBills(tx, partnerOrgId, 'bills.returned', returned);
  await announceBills(tx, partnerOrgId, 'bills.reversed', reversed);
}

/** An offset pays the month against which it counts. */
export function announceOffset(
  tx: Db,
  target: { readonly partnerOrgId: string; readonly partnerBillId: string },
  isUndoing: boolean,
): Promise<void> {
  return announceBills(tx, target.partnerOrgId, isUndoing ? 'bills.reversed' : 'bills.paid', [target]);
}

export function announceRefund(
  tx: Db,
  overpaid: { readonly partnerOrgId: string; readonly partnerBillId: string },
  isUndoing: boolean,
): Promise<void> {
  return announceBills(tx, overpaid.partnerOrgId, isUndoing ? 'bills.refund_undone' : 'bills.refunded', [
    overpaid,
  ]);
}

export function saveReturnReasons(tx: Db, results: readonly PaymentResult[]): Promise<void> {
  const reasons = results.flatMap((result) =>
    result.outcome === 'RETURNED' && result.partnerReason !== undefined
      ? { eventId: result.eventId, partnerReason: result.partnerReason }
      : [],
  );
  return insertReturnReasons(tx, reasons);
}

export async function announceBills(
  tx: Db,
  partnerOrgId: string,
  type: Exclude<Extract<EventType, `bills.${string}`>, 'bills.withdrawn'>,
  bills: readonly { readonly partnerBillId: string }[],
): Promise<void> {
  const billIds = [...new Set(bills.map(({ partnerBillId }) => partnerBillId))];
  if (billIds.length > 0)
    await insertEvent(tx, partnerOrgId, { type, data: { bills: billIds.length, billIds } });
}

type Order = Pick<OrderRow, 'id' | 'orderNo' | 'partnerOrgId'>;

export function announceVersion(
  tx: Db,
  type: 'order.awaiting_audit' | 'payment_list.ready',
  order: Order,
  version: { readonly paymentOrderVersionId: string; readonly bills: number },
): Promise<void> {
  return insertEvent(tx, COMPANY_FEED, { type, data: { ...idsOf(order), ...version } });
}

export async function announceUnmatchedResults(tx: Db, order: Order, results: number): Promise<void> {
  if (results > 0)
    await insertEvent(tx, COMPANY_FEED, { type: 'results.unmatched', data: { ...idsOf(order), results } });
}

function idsOf({ partnerOrgId, id, orderNo }: Order) {
  return { partnerOrgId, paymentOrderId: id, orderNo };
}
