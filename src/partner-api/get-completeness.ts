/** Shows which stations should have sent a bill for a month, and which did (COV-5). */
import type { Request } from 'express';
import { z } from 'zod';
import { isMonth } from '../domain/month.ts';
import { paging, query } from '../http/openapi-parts.ts';
import { asOneOf, malformed, readLimit, readText } from '../http/query.ts';
import { listExpectedStations, readCompleteness } from '../store/pushes/completeness.ts';
import { count, cursor, id, instant, money } from './reply-schemas.ts';
import { show } from './route.ts';

const PAGE_SIZE = 100;
const PAGE_SIZE_MAX = 1_000;

/** For each value of `?show=`: whether the listed stations have sent a bill. Null lists both kinds. */
const RECEIVED_FILTERS: Readonly<Record<string, boolean | null>> = {
  missing: false,
  received: true,
  all: null,
};

const stations = z.strictObject({ stations: count });

export const completenessSchema = z.strictObject({
  month: z.string(),
  asOf: instant,
  expected: stations,
  received: z.strictObject({ stations: count, amount: money }),
  missing: stations,
  items: z.array(
    z.strictObject({
      partnerStationNo: z.string(),
      partnerStationId: z.string(),
      platformStationId: id.nullable(),
      rent: money.nullable(),
      received: z.boolean(),
    }),
  ),
  nextCursor: cursor,
});

export const getCompleteness = show('GET /completeness', {
  id: 'getCompleteness',
  tag: 'pushes',
  summary: 'Show which stations have sent their bill for a month',
  query: [
    { ...query('month', 'YYYY-MM'), required: true },
    query('show', 'Which stations are listed.', {
      type: 'string',
      enum: Object.keys(RECEIVED_FILTERS),
      default: 'missing',
    }),
    ...paging(),
  ],
  answer: { name: 'Completeness', description: 'Totals and a page of stations.', schema: completenessSchema },
  async read(store, { partner: { partnerOrgId }, request }) {
    const month = readMonth(request);
    const received = readReceivedFilter(request);
    const limit = readLimit(request, PAGE_SIZE, PAGE_SIZE_MAX);
    // The cursor is the last station number of the page before. The empty text sorts before all numbers.
    const afterStationNo = readText(request, 'cursor') ?? '';
    const sums = await readCompleteness(store, partnerOrgId, month);
    const items = await listExpectedStations(store, partnerOrgId, month, { received, afterStationNo, limit });
    return {
      month,
      asOf: sums.asOf,
      expected: { stations: sums.expectedStations },
      received: { stations: sums.receivedStations, amount: sums.receivedAmount },
      missing: { stations: sums.expectedStations - sums.receivedStations },
      items,
      nextCursor: items.length === limit ? items.at(-1)!.partnerStationNo : null,
    };
  },
});

function readMonth(request: Request): string {
  const month = readText(request, 'month');
  if (month === null || !isMonth(month))
    throw malformed('month', { en: 'as a month such as 2026-05', zh: '账期月份，例如 2026-05' });
  return month;
}

function readReceivedFilter(request: Request): boolean | null {
  const shown = readText(request, 'show') ?? 'missing';
  if (!Object.hasOwn(RECEIVED_FILTERS, shown))
    throw malformed('show', asOneOf(Object.keys(RECEIVED_FILTERS)));
  return RECEIVED_FILTERS[shown] ?? null;
}
