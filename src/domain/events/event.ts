/**
 * Events tell programs what has happened (EVT-1). Each belongs to one feed: that of a partner, or that of the company.
 * An event has ids, counts and states, and neither names nor amounts (EVT-3).
 */
import { z } from 'zod';
import { NO_PARTNER, POSITIVE_ID_PATTERN } from '../ids.ts';
import { ORDER_STEPS } from '../payments/orders/order-step.ts';
import { AUDIT_DECISIONS, VERSION_STATUSES } from '../payments/orders/payment-submit.ts';
import { COMPLETED_STATES } from '../pushes/funnel.ts';

/** A partner's feed has the partner's id. */
export const COMPANY_FEED = NO_PARTNER;
export const EVENTS_KEPT_DAYS = 30;

const id = z.string().regex(POSITIVE_ID_PATTERN);
const count = z.int().min(0);
const bills = { bills: count, billIds: z.array(id) };
const order = { partnerOrgId: id, paymentOrderId: id, orderNo: z.string() };
const version = { ...order, paymentOrderVersionId: id, bills: count };

function eventOf<const Type extends string, Data extends z.ZodRawShape>(
  type: Type,
  description: string,
  data: Data,
) {
  return z
    .strictObject({
      id: id.meta({ description: 'Ascending, but not consecutive. Send the last one as `cursor`.' }),
      type: z.literal(type),
      timestamp: z.iso.datetime({ precision: 3 }).meta({ description: 'When the event happened, in UTC.' }),
      data: z.strictObject(data),
    })
    .meta({ description });
}

export const partnerEventSchema = z.discriminatedUnion('type', [
  eventOf('push.completed', 'No bill of the push is in progress. After a retry, it completes again.', {
    pushId: id,
    completion: count,
    state: z.enum(COMPLETED_STATES),
    bills: count,
    exceptions: count,
  }),
  eventOf('bills.rejected', 'The bills were rejected, and will not be paid as they are.', bills),
  eventOf('bills.paid', 'Payments or offsets were recorded for the bills, in full or in part.', bills),
  eventOf('bills.returned', 'The bank has returned payments of the bills.', bills),
  eventOf('bills.reversed', 'Payments of the bills were recorded by mistake, and were reversed.', bills),
  eventOf('bills.payment_failed', 'Payments of the bills have failed at the bank.', bills),
  eventOf('bills.refunded', 'Households have paid back overpayments of the bills.', bills),
  eventOf('bills.refund_undone', 'Refunds of the bills were recorded by mistake, and were undone.', bills),
  eventOf('bills.withdrawn', 'A clerk has withdrawn the bills. They can be pushed again.', {
    ...bills,
    months: z.array(z.strictObject({ partnerStationNo: z.string(), billYearMonth: z.string() })).meta({
      description: 'The withdrawn bills, in the order of `billIds`. These ids can no longer be looked up.',
    }),
  }),
]);

export const companyEventSchema = z.discriminatedUnion('type', [
  eventOf(
    'order.changed',
    'The state of a payment order after a change. Of two events of an order, the one with the higher `id` is newer.',
    {
      ...order,
      step: z.enum(ORDER_STEPS),
      auditStatus: z.enum(['PENDING', ...AUDIT_DECISIONS]).nullable(),
      paymentOrderVersionId: id
        .nullable()
        .meta({ description: 'The published version, which is approved and paid. Null: there is none.' }),
      newestVersion: z
        .strictObject({ paymentOrderVersionId: id, versionBuildStatus: z.enum(VERSION_STATUSES) })
        .nullable()
        .meta({ description: 'The version of the last submit, also if that has failed or was cancelled.' }),
    },
  ),
  eventOf('order.awaiting_audit', 'A version of a payment order is awaiting approval.', version),
  eventOf('payment_list.ready', 'The payment list of an order can be downloaded.', version),
  eventOf('results.unmatched', 'Bank results do not match the books, and await a clerk’s decision.', {
    ...order,
    results: count,
  }),
]);

export type FeedEvent = z.output<typeof partnerEventSchema | typeof companyEventSchema>;
export type EventType = FeedEvent['type'];

export const EVENT_TYPES = [...partnerEventSchema.options, ...companyEventSchema.options].map(
  ({ shape }) => shape.type.value,
) as [EventType, ...EventType[]];

/** An event before it has its place in a feed. */
export type EventContent<Event = FeedEvent> = Event extends FeedEvent ? Pick<Event, 'type' | 'data'> : never;

/** Callbacks get these also while payments are on hold (HLD-1). */
export const NOT_ABOUT_PAYMENTS: readonly EventType[] = [
  'push.completed',
  'bills.rejected',
  'bills.withdrawn',
];
