/**
 * Searches for stations, partners, pushes, payment orders and transfers. The search text is in the body, because a household's name
 * must not appear in a URL or a log.
 */
import { z } from 'zod';
import { MATCHED_BY, searchTerms } from '../../domain/overview/search-terms.ts';
import { readSearch } from '../../domain/reports/transfer-trail/search.ts';
import { isoInstant } from '../../store/instant.ts';
import { searchOrders, searchPushIds, searchStations } from '../../store/overview/search.ts';
import { searchPartners } from '../../store/partners/partner-lists.ts';
import { loadPushes } from '../../store/pushes/push-lists.ts';
import { listMatchingTransfers } from '../../store/reports/transfer-trail/search.ts';
import {
  billsAndAmount,
  id,
  instant,
  month,
  namedSchema,
  partnerName,
  stationFields,
  text,
} from '../fields.ts';
import { isStale, pushState } from '../pushes/pushes.ts';
import { trailMatch } from '../reports/transfer-trail/routes.ts';
import { command } from '../route.ts';
import { IS_BLANK } from '../schema-texts.ts';

const TEXT_LENGTH_MAX = 100;
const STATIONS_MAX = 20;
const PARTNERS_MAX = 5;
const TRANSFERS_MAX = 5;
/** A single character would match too many names of partners. */
const PARTNER_TEXT_LENGTH_MIN = 2;

export const searchBody = z.strictObject({
  text: z
    .string()
    .trim()
    .min(1, IS_BLANK)
    .max(TEXT_LENGTH_MAX)
    .meta({
      description:
        'A household’s name (whole, its beginning or its end; other words may stand beside it), a cardholder, a whole phone, ID or card number, the partner’s or our station number or its beginning, a part of a partner’s name or code, a push’s number or id, a trace id, a payment order’s number, a payment reference, or the bank’s serial number or voucher number of a transfer. Former names and numbers are found too.',
      examples: ['杨桂英'],
    }),
});

const searchResults = namedSchema(
  'Found',
  z.strictObject({
    stations: z.array(
      namedSchema(
        'FoundStation',
        z.strictObject({
          ...stationFields,
          stationId: id,
          partnerStationNo: text,
          projectCompanyName: text,
          lastMonth: month.nullable(),
          matchedBy: z.enum(MATCHED_BY),
          matched: text.optional().meta({
            description:
              'The text that matched the search: a former name or number, the cardholder, or the payment reference.',
          }),
        }),
      ),
    ),
    moreStations: z
      .boolean()
      .meta({ description: 'More stations were found than are listed. Refine the search.' }),
    unmappedStations: z
      .array(
        z.strictObject({ platformStationId: id, platformStationNo: text, householdName: text.nullable() }),
      )
      .optional()
      .meta({ description: 'Our stations without a partner, if any were found.' }),
    partners: z.array(z.strictObject({ partnerOrgId: id, orgCode: text, name: text })),
    pushes: z.array(
      z.strictObject({
        pushId: id,
        pushNo: id,
        partnerOrgId: id,
        partnerName,
        traceId: text,
        acceptedAt: instant,
        state: pushState,
        isStale,
        accepted: billsAndAmount,
      }),
    ),
    paymentOrders: z.array(
      z.strictObject({
        paymentOrderId: id,
        orderNo: text,
        partnerOrgId: id,
        partnerName,
        createTime: instant,
      }),
    ),
    transfers: z.array(trailMatch),
    moreTransfers: z
      .boolean()
      .meta({ description: 'Further transfers may fit. GET /reports/transfer-trail lists them.' }),
  }),
);

export const searchRoute = command('POST /search', {
  id: 'search',
  summary: 'Search for households, stations, pushes, payment orders and transfers',
  role: 'viewer',
  body: searchBody,
  answer: searchResults,
  async run({ store }, { text }) {
    const terms = searchTerms(text);
    const found = await searchStations(store, terms, STATIONS_MAX);
    // `numbers` has the words of the text, because any word could be a station number.
    const partnerTexts = terms.numbers.filter((word) => word.length >= PARTNER_TEXT_LENGTH_MIN);
    const partners = await searchPartners(store, partnerTexts, PARTNERS_MAX);
    const pushes = await loadPushes(store, await searchPushIds(store, terms));
    const paymentOrders = await searchOrders(store, terms);
    const transfers = await listMatchingTransfers(store, readSearch(text), TRANSFERS_MAX);
    return {
      ...found,
      transfers: transfers.matches,
      moreTransfers: transfers.hasMore,
      partners,
      pushes: pushes.map((push) => ({
        pushId: push.pushId,
        pushNo: push.pushNo,
        partnerOrgId: push.partnerOrgId,
        partnerName: push.partnerName,
        traceId: push.traceId,
        acceptedAt: isoInstant(push.acceptedAt),
        state: push.state,
        isStale: Number(push.isStale) === 1,
        accepted: { bills: push.acceptedCount, amount: push.acceptedAmount },
      })),
      paymentOrders: paymentOrders.map((order) => ({ ...order, createTime: isoInstant(order.createTime) })),
    };
  },
});
