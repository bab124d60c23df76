/** GET /api/v1/bills: shows a partner what became of its bills: verdict, paid amount and returned payments (EVT-9). */
import type { Request, RequestHandler } from 'express';
import { VERIFICATIONS } from '../domain/ledger/verification.ts';
import { isMonth } from '../domain/month.ts';
import { RefusedError } from '../errors/errors.ts';
import {
  asOneOf,
  malformed,
  readFlag,
  readId,
  readLimit,
  readText,
  refuseOtherParameters,
} from '../http/query.ts';
import type { Db } from '../store/db.ts';
import { findEvent } from '../store/events/events.ts';
import { listBillResults } from '../store/ledger/bill-results.ts';
import { partnerOf } from './authenticate.ts';

const PAGE_SIZE = 100;
const PAGE_SIZE_MAX = 1_000;
const PARAMETERS = ['month', 'partnerStationNo', 'eventId', 'verdict', 'returned', 'cursor', 'limit'];

export function listOwnBillResults(db: Db): RequestHandler {
  return async (request, response) => {
    refuseOtherParameters(request, PARAMETERS);
    const { partnerOrgId } = partnerOf(request);
    const { eventId, ...filter } = readFilter(request);
    const page = { beforeId: readId(request, 'cursor'), limit: readLimit(request, PAGE_SIZE, PAGE_SIZE_MAX) };
    const billIds = eventId === null ? null : await listBillsOfEvent(db, partnerOrgId, eventId);
    response.json(await listBillResults(db, { ...filter, partnerOrgId, billIds }, page));
  };
}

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
