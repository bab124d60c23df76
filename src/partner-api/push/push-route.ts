/** Declares the route that receives a push. Its handler, in `post-push.ts`, streams the body and the answer. */
import type { Request } from 'express';
import { billLinesSchema, pushSchema, stationLinesSchema } from '../../domain/pushes/pushed-fields.ts';
import { header, type Json, ref } from '../../http/openapi-parts.ts';
import { partnerOf } from '../authenticate.ts';
import { limitConcurrency } from '../concurrency-limit.ts';
import { limitRate } from '../rate-limit.ts';
import { acceptedPushSchema, dryRunSchema } from '../reply-schemas.ts';
import { type PartnerRoute, SIGNATURE_HEADERS } from '../route.ts';
import { postPush } from './post-push.ts';
import { PUSH_QUERY } from './push-options.ts';

/** How many pushes of one partner this process receives at the same time. */
const PUSHES_AT_ONCE_MAX = 32;

export const pushRoute: PartnerRoute = {
  address: 'POST /pushes',
  id: 'postPush',
  tag: 'pushes',
  summary: 'Send bills',
  parameters: [
    header(
      'Idempotency-Key',
      'A unique value that you choose for this push. Use the same value when you send the push again. Required, unless X-Request-Id is sent.',
    ),
    header(
      'X-Request-Id',
      'Used as the key only if Idempotency-Key is not sent. A proxy may replace it, so prefer Idempotency-Key.',
    ),
    header(
      'Content-Digest',
      'SHA-256 of the body as it is sent (RFC 9530). The push is refused if it does not match.',
    ),
    ...SIGNATURE_HEADERS,
    header('traceparent', 'W3C Trace Context. The push and its processing use this trace id.'),
    ...PUSH_QUERY,
    {
      ...header(
        'Content-Encoding',
        'Compression of the body. The size limit applies to the uncompressed body.',
      ),
      schema: { enum: ['identity', 'gzip'], default: 'identity' },
    },
  ],
  body: {
    content: describeContent(),
    schemas: { Push: pushSchema, StationLines: stationLinesSchema, BillLines: billLinesSchema },
  },
  answers: {
    200: { name: 'DryRun', description: 'Result of a dry run. Nothing was saved.', schema: dryRunSchema },
    202: {
      name: 'AcceptedPush',
      description: 'The push was accepted, completely or in part, or it was already accepted before.',
      schema: acceptedPushSchema,
      headers: {
        'Idempotency-Replayed': {
          schema: { const: 'true' },
          description: 'Present if the push was already accepted before.',
        },
        Location: { schema: { type: 'string' } },
      },
    },
  },
  problems: {
    400: 'Idempotency-Key is missing or invalid, the body cannot be read, or a query parameter is invalid.',
    408: 'The body did not arrive in time.',
    409: 'A push with the same Idempotency-Key is still being accepted.',
    413: 'The push exceeds a limit. `limit` names it, unless it is the limit of our database.',
    415: 'The media type, character set or compression is not supported.',
    422: 'The control totals or a totals row do not match, the Idempotency-Key was used for different content, or no bill was accepted.',
    429: 'Too many pushes per minute or at the same time, or too many invalid keys from this address.',
  },
  limit: ({ limits }) => [
    limitRate(limits.ratePerMinute, partnerIdOf),
    limitConcurrency(PUSHES_AT_ONCE_MAX, partnerIdOf),
  ],
  serve: postPush,
};

function partnerIdOf(request: Request): string {
  return partnerOf(request).partnerOrgId;
}

/** NDJSON and CSV bodies are described as an array of their lines, as later versions of OpenAPI do. */
function describeContent(): Json {
  return {
    'application/json': {
      schema: {
        ...ref('Push'),
        description:
          'The schema shows the plain spelling of each field. Also accepted: the array of stations as the whole body, ids as whole numbers, numbers as strings, further zeros (131.8800, 0E-8), months as 202610, null for an empty array, and isSupplement as 0 or 1.',
      },
    },
    'application/x-ndjson': {
      schema: { ...ref('StationLines'), description: 'One station per line. Blank lines are ignored.' },
      example:
        '{"partnerStationNo":"A-17","bills":[{"billYearMonth":"2026-10","rent":"120.00"}]}\n{"partnerStationNo":"A-18","bills":[]}\n',
    },
    'text/csv': {
      schema: {
        ...ref('BillLines'),
        description:
          'A table in UTF-8, GB18030 or UTF-16: a row of headings, then one bill per row. The headings are these names or the usual Chinese or English words, in any order. An empty cell means no value. A title is skipped, and a totals row is a control total.',
      },
      example: 'partnerStationNo,billYearMonth,rent\r\nA-17,2026-10,120.00\r\n',
    },
    'text/tab-separated-values': tableFile('The table of text/csv, with tabs between its cells.'),
    'application/vnd.openxmlformats-officedocument.spreadsheetml.sheet': tableFile(
      'The table of text/csv, as an XLSX workbook.',
    ),
    'application/vnd.ms-excel': tableFile('The table of text/csv, as an .xls file.'),
  };
}

function tableFile(description: string): Json {
  return { schema: { type: 'string', format: 'binary', description } };
}
