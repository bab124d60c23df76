/** Lists a push's bills and what became of each (COV-3). */
import { refuseIfRetired } from '../actions/pushes/push-coverage.ts';
import { Place } from '../domain/pushes/place.ts';
import { type RowTrace, traceOf } from '../domain/pushes/row-trace.ts';
import type { Language, Text } from '../domain/text.ts';
import { setLanguage } from '../http/language.ts';
import { paging, query } from '../http/openapi-parts.ts';
import { asOneOf, malformed, readLimit, readRowCursor, readText } from '../http/query.ts';
import { listTracedRows } from '../store/pushes/row-traces.ts';
import { getOwnPush } from './own-push.ts';
import { rowTracesSchema } from './reply-schemas.ts';
import { show } from './route.ts';

const PAGE_SIZE = 100;
const PAGE_SIZE_MAX = 500;

export const listBills = show('GET /pushes/{pushId}/bills', {
  id: 'listBills',
  tag: 'pushes',
  summary: 'List the bills of a push with their processing status',
  query: [query('place', 'Only bills with this processing status.'), ...paging()],
  answer: {
    name: 'RowTraces',
    description: 'A page of bills. Their order can differ from their order in the push.',
    schema: rowTracesSchema,
  },
  problems: {
    404: 'You have no push with this id.',
    410: 'The bills of this push were deleted after the retention time. The summary is kept.',
  },
  async read(store, { partner, path, request, response }) {
    const places = readPlace(readText(request, 'place'));
    const afterRowNo = readRowCursor(readText(request, 'cursor'));
    const limit = readLimit(request, PAGE_SIZE, PAGE_SIZE_MAX);
    const push = await getOwnPush(store, partner.partnerOrgId, path.pushId);
    const rows = await listTracedRows(store, push.pushId, {
      places,
      // Null means no filter. Partners can filter only by place.
      reason: null,
      reached: null,
      stationSelection: null,
      afterRowNo,
      limit,
    });
    // This check comes after reading the rows. If some of them were deleted meanwhile, no incomplete page is returned.
    await refuseIfRetired(store, push.pushId);
    const language = setLanguage(response);
    return {
      items: rows.map((row) => forPartner(traceOf(row, language), language)),
      nextCursor: rows.length === limit ? String(rows.at(-1)!.rowNo) : null,
    };
  },
});

const CANCELLED: Text = {
  en: 'The work on this bill was cancelled. Ask us for the reason.',
  zh: '该账单的处理已撤销，原因请联系我们。',
};

/**
 * Hides the reason that an operator gave for cancelling. It is for the audit and may name households or other partners.
 */
function forPartner(trace: RowTrace, language: Language): RowTrace {
  if (trace.lastError?.code !== 'CANCELLED') return trace;
  const message = CANCELLED[language];
  return { ...trace, message, lastError: { code: 'CANCELLED', message } };
}

function readPlace(text: string | null): readonly number[] | null {
  if (text === null) return null;
  if (!Object.hasOwn(Place, text)) throw malformed('place', asOneOf(Object.keys(Place)));
  return [Place[text as keyof typeof Place]];
}
