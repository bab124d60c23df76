/** Shows a partner what became of its bills: verdict, paid amount and returned payments (EVT-9). */

import type { Request } from 'express';
import { z } from 'zod';
import { VERIFICATIONS } from '../domain/ledger/verification.ts';
import { isMonth } from '../domain/month.ts';
import { BILL_STATES } from '../domain/obstacles/bill-state.ts';
import { PARTNER_OBSTACLES } from '../domain/obstacles/obstacles.ts';
import { RefusedError } from '../errors/errors.ts';
import { paging, query } from '../http/openapi-parts.ts';
import { asOneOf, malformed, readFlag, readId, readLimit, readText } from '../http/query.ts';
import type { Db } from '../store/db.ts';
import { findEvent } from '../store/events/events.ts';
import { listBillResults } from '../store/ledger/bill-results.ts';
import { cursor, id, instant, money, nullableText } from './reply-schemas.ts';
import { show } from './route.ts';

const PAGE_SIZE = 100;
const PAGE_SIZE_MAX = 1_000;

const partnerReason = nullableText.meta({ description: 'Null: no reason was written for you.' });

export const billResultsSchema = z.strictObject({
  items: z.array(
    z.strictObject({
      billId: id,
      partnerStationNo: z.string(),
      billYearMonth: z.string(),
      pushId: id.meta({ description: 'The push whose values the bill has now.' }),
      rent: money,
      verdict: z
        .enum(VERIFICATIONS)
        .meta({ description: 'UNQUALIFIED: the bill was rejected. Correct it and push it again.' }),
      rejection: z.strictObject({ time: instant.nullable(), reason: partnerReason }).nullable(),
      paidAmount: z
        .string()
        .regex(/^-?[0-9]+\.[0-9]{2}$/)
        .meta({ description: 'CNY, after returns, reversals, refunds and offsets.' }),
      paidTime: instant
        .nullable()
        .meta({ description: 'The time of the last payment or offset that was not reversed.' }),
      returns: z.array(
        z.strictObject({
          amount: money.nullable().meta({ description: 'Null: the payment itself was never recorded.' }),
          time: instant,
          reason: partnerReason,
        }),
      ),
      state: z.enum(BILL_STATES),
      obstacles: z.array(z.enum(PARTNER_OBSTACLES)).meta({
        description:
          'The obstacles to payment that you can resolve. If a BLOCKED bill lists none, we must act, not you.',
      }),
    }),
  ),
  nextCursor: cursor,
});

export const listOwnBillResults = show('GET /bills', {
  id: 'listBillResults',
  tag: 'results',
  summary: 'List your bills with verdict, paid amount and returned payments',
  query: [
    query(
      'month',
      'YYYY-MM. Required if `returned` is sent, or if neither `partnerStationNo` nor `eventId` is sent.',
    ),
    query('partnerStationNo', 'Only bills of this station.'),
    query('eventId', 'Only the bills that this event names.'),
    query('verdict', 'Only bills with this verdict.', { type: 'string', enum: VERIFICATIONS }),
    query('returned', 'True: only bills with a returned payment.', { type: 'boolean', default: false }),
    ...paging(),
  ],
  answer: { name: 'BillResults', description: 'A page of bills, newest first.', schema: billResultsSchema },
  problems: {
    400: 'A query parameter is missing, invalid or unknown.',
    404: 'You have no event with this id that names bills.',
  },
  async read(store, { partner: { partnerOrgId }, request }) {
    const { eventId, ...filter } = readFilter(request);
    const page = { beforeId: readId(request, 'cursor'), limit: readLimit(request, PAGE_SIZE, PAGE_SIZE_MAX) };
    const billIds = eventId === null ? null : await listBillsOfEvent(store, partnerOrgId, eventId);
    return listBillResults(store, { ...filter, partnerOrgId, billIds }, page);
  },
});

function readFilter(request: Request) {
  const partnerStationNo = readText(request, 'partnerStationNo');
  const eventId = readId(request, 'eventId');
  const isReturned = readFlag(request, 'returned', false);
  const month = readText(request, 'month');
  const needsMonth = isReturned || (partnerStationNo === null && eventId === null);
  if (month === null ? needsMonth : !isMonth(month))
    throw malformed('month', { en: 'as a month such as 2026-05', zh: '账期月份，例如 2026-05' });
  const given = readText(request, 'verdict');
  const verdict = VERIFICATIONS.find((known) => known === given) ?? null;
  if (verdict !== given) throw malformed('verdict', asOneOf(VERIFICATIONS));
  return { month, partnerStationNo, eventId, verdict, isReturned };
}

async function listBillsOfEvent(db: Db, partnerOrgId: string, eventId: string): Promise<readonly string[]> {
  const event = await findEvent(db, partnerOrgId, eventId);
  if (event !== null && 'billIds' in event.data) return event.data.billIds;
  throw new RefusedError('not-found', 'NO_SUCH_EVENT', {
    en: `You have no event ${eventId} that names bills.`,
    zh: `没有编号为 ${eventId} 且涉及账单的事件。`,
  });
}
