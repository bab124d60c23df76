/**
 * `/openapi.json` describes the partner API, from the schemas that also validate requests (ING-10). The operators' API
 * is described in `src/control/openapi.ts`. Functions such as `postPush` only describe a route; its handler is
 * registered in `partner-router.ts`. After a change, run `npm run contracts`.
 */
import type { RequestHandler } from 'express';
import type { z } from 'zod';
import { VERIFICATIONS } from '../domain/ledger/verification.ts';
import {
  billLinesSchema,
  pushSchema,
  stationLinesSchema,
  TOTAL_FIELDS,
} from '../domain/pushes/pushed-fields.ts';
import { FIGURES } from '../domain/statements/figures.ts';
import {
  header,
  type Json,
  jsonSchema,
  paging,
  pathParameter,
  problems,
  query,
  ref,
  reply,
} from '../http/openapi-parts.ts';
import { statementBillsSchema, statementSchema } from './get-statement.ts';
import {
  acceptedPushSchema,
  billResultsSchema,
  completenessSchema,
  coverageSchema,
  dryRunSchema,
  eventListSchema,
  problemSchema,
  pushListSchema,
  rowTracesSchema,
  statusSchema,
} from './reply-schemas.ts';

const SCHEMAS: Readonly<Record<string, z.ZodType>> = {
  Push: pushSchema,
  Statement: statementSchema,
  StatementBills: statementBillsSchema,
  StationLines: stationLinesSchema,
  BillLines: billLinesSchema,
  AcceptedPush: acceptedPushSchema,
  DryRun: dryRunSchema,
  Coverage: coverageSchema,
  RowTraces: rowTracesSchema,
  PushList: pushListSchema,
  BillResults: billResultsSchema,
  EventList: eventListSchema,
  Completeness: completenessSchema,
  Problem: problemSchema,
  Status: statusSchema,
};

export function openApiDocument(): Json {
  return {
    openapi: '3.1.0',
    info: {
      title: 'Rooftally partner API',
      version: '1',
      description:
        'Send the monthly income bills of your households and follow each bill. 202 means that the accepted bills are saved and will be processed. Unknown query parameters are refused. Problems and receipts are in English or Chinese, as Accept-Language asks.',
    },
    servers: [{ url: '/' }],
    security: [{ partnerKey: [] }],
    tags: [
      { name: 'pushes', description: 'Send bills and follow their processing.' },
      { name: 'results', description: 'Verdicts, payments and events.' },
      { name: 'statements', description: 'The amounts that are owed for your bills, month by month.' },
      { name: 'operation', description: 'Health checks.' },
    ],
    paths: {
      '/api/v1/pushes': { post: postPush(), get: listPushes() },
      '/api/v1/pushes/{pushId}': { get: getPush() },
      '/api/v1/pushes/{pushId}/bills': { get: listBills() },
      '/api/v1/bills': { get: listBillResults() },
      '/api/v1/events': { get: listEvents() },
      '/api/v1/completeness': { get: getCompleteness() },
      '/api/v1/statement': { get: getStatement() },
      '/api/v1/statement/bills': { get: listBillsOfStatement() },
      '/healthz': { get: getHealth() },
      '/readyz': { get: getReadiness() },
    },
    components: {
      securitySchemes: {
        partnerKey: {
          type: 'http',
          scheme: 'bearer',
          description:
            'Your API key. Signed requests can be optional or required for a key: HTTP Message Signatures (RFC 9421) with hmac-sha256.',
        },
      },
      schemas: Object.fromEntries(
        Object.entries(SCHEMAS).map(([name, schema]) => [name, jsonSchema(schema)]),
      ),
    },
  };
}

/** The document is built at the first request, because most processes are never asked for it. */
export function serveOpenApi(buildDocument: () => Json): RequestHandler {
  let text: string | undefined;
  return (_request, response) => {
    text ??= JSON.stringify(buildDocument());
    response.type('json').send(text);
  };
}

function postPush(): Json {
  return {
    operationId: 'postPush',
    tags: ['pushes'],
    summary: 'Send bills',
    parameters: [
      header(
        'Idempotency-Key',
        'A unique value that you choose for this push. Use the same value when you send the push again. Required, unless X-Request-Id is sent.',
      ),
      header('X-Request-Id', 'Alternative name of Idempotency-Key.'),
      header(
        'Content-Digest',
        'SHA-256 of the body as it is sent (RFC 9530). The push is refused if it does not match.',
      ),
      ...signatureHeaders(),
      header('traceparent', 'W3C Trace Context. The push and its processing use this trace id.'),
      query('dryRun', 'Check the push and return receipts without saving anything.', {
        type: 'boolean',
        default: false,
      }),
      query('strict', 'False: ignore and count unknown fields instead of refusing the bill.', {
        type: 'boolean',
        default: true,
      }),
      query(
        'totalCount',
        'Control total: number of bills. A JSON push may have it in the body instead.',
        jsonSchema(TOTAL_FIELDS.totalCount.schema),
      ),
      query('totalAmount', 'Control total: sum of rent. A JSON push may have it in the body instead.', {
        ...jsonSchema(TOTAL_FIELDS.totalAmount.schema),
        type: 'string',
      }),
      {
        ...header(
          'Content-Encoding',
          'Compression of the body. The size limit applies to the uncompressed body.',
        ),
        schema: { enum: ['identity', 'gzip'], default: 'identity' },
      },
    ],
    requestBody: pushBody(),
    responses: {
      200: reply('Result of a dry run. Nothing was saved.', 'DryRun'),
      202: {
        ...reply(
          'The push was accepted, completely or in part, or it was already accepted before.',
          'AcceptedPush',
        ),
        headers: {
          'Idempotency-Replayed': {
            schema: { const: 'true' },
            description: 'Present if the push was already accepted before.',
          },
          Location: { schema: { type: 'string' } },
        },
      },
      ...problems({
        400: 'Idempotency-Key is missing or invalid, the body cannot be read, or a query parameter is invalid.',
        ...COMMON_PROBLEMS,
        408: 'The body did not arrive in time.',
        409: 'A push with the same Idempotency-Key is still being accepted.',
        413: 'The push exceeds a limit. `limit` names it.',
        415: 'The media type, character set or compression is not supported.',
        422: 'The control totals or a totals row do not match, the Idempotency-Key was used for different content, or no bill was accepted.',
        429: 'Too many pushes per minute or at the same time, or too many invalid keys from this address.',
      }),
    },
  };
}

const COMMON_PROBLEMS = {
  401: 'The API key is missing, unknown or revoked, or the signature is missing or invalid.',
  429: 'Too many invalid keys were sent from this address. A valid key is still accepted.',
  503: 'The service is temporarily unavailable. Send the request again after `Retry-After`.',
};

/** NDJSON and CSV bodies are described as an array of their lines, as later versions of OpenAPI do. */
function pushBody(): Json {
  return {
    required: true,
    content: {
      'application/json': {
        schema: {
          ...ref('Push'),
          description:
            'The schema shows the plain spelling of each field. Also accepted: ids as whole numbers, numbers as strings, further zeros (131.8800, 0E-8), months as 202610, and isSupplement as 0 or 1.',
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
    },
  };
}

function tableFile(description: string): Json {
  return { schema: { type: 'string', format: 'binary', description } };
}

function listPushes(): Json {
  return {
    operationId: 'listPushes',
    tags: ['pushes'],
    summary: 'List your pushes, newest first',
    parameters: [
      query('idempotencyKey', 'Only pushes with this Idempotency-Key.'),
      ...paging(),
      ...signatureHeaders(),
    ],
    responses: {
      200: reply('A page of pushes.', 'PushList'),
      ...problems({
        400: 'A query parameter is invalid or unknown.',
        ...COMMON_PROBLEMS,
      }),
    },
  };
}

function getPush(): Json {
  return {
    operationId: 'getPush',
    tags: ['pushes'],
    summary: 'Show the state of a push in rows and amounts',
    parameters: [pathParameter('pushId'), ...signatureHeaders()],
    responses: {
      200: reply('The state of the push at the time `asOf`.', 'Coverage'),
      ...problems({
        400: 'This route takes no query parameters.',
        ...COMMON_PROBLEMS,
        404: 'You have no push with this id.',
      }),
    },
  };
}

function listBills(): Json {
  return {
    operationId: 'listBills',
    tags: ['pushes'],
    summary: 'List the bills of a push with their state',
    parameters: [
      pathParameter('pushId'),
      query('place', 'Only bills in this state.'),
      ...paging(),
      ...signatureHeaders(),
    ],
    responses: {
      200: reply('A page of bills. Their order can differ from that of the request.', 'RowTraces'),
      ...problems({
        400: 'A query parameter is invalid or unknown.',
        ...COMMON_PROBLEMS,
        404: 'You have no push with this id.',
        410: 'The bills of this push were deleted after the retention time. The summary is kept.',
      }),
    },
  };
}

function listBillResults(): Json {
  return {
    operationId: 'listBillResults',
    tags: ['results'],
    summary: 'List your bills with verdict, paid amount and returned payments',
    parameters: [
      query('month', 'YYYY-MM. Required with `returned`, and without `partnerStationNo` and `eventId`.'),
      query('partnerStationNo', 'Only bills of this station.'),
      query('eventId', 'Only the bills that this event names.'),
      query('verdict', 'Only bills with this verdict.', { type: 'string', enum: VERIFICATIONS }),
      query('returned', 'True: only bills with a returned payment.', { type: 'boolean', default: false }),
      ...paging(),
      ...signatureHeaders(),
    ],
    responses: {
      200: reply('A page of bills, newest first.', 'BillResults'),
      ...problems({
        400: 'A query parameter is missing, invalid or unknown.',
        ...COMMON_PROBLEMS,
        404: 'You have no event with this id that names bills.',
      }),
    },
  };
}

function listEvents(): Json {
  return {
    operationId: 'listEvents',
    tags: ['results'],
    summary: 'List your events, oldest first; the cursor is the id of the last event that you have',
    parameters: [...paging(), ...signatureHeaders()],
    responses: {
      200: reply('A page of events.', 'EventList'),
      ...problems({
        400: 'A query parameter is invalid or unknown.',
        ...COMMON_PROBLEMS,
        410: 'Events after this cursor were deleted after the retention time.',
      }),
    },
  };
}

function getCompleteness(): Json {
  const showSchema = { type: 'string', enum: ['missing', 'received', 'all'], default: 'missing' };
  return {
    operationId: 'getCompleteness',
    tags: ['pushes'],
    summary: 'Show which stations have sent their bill for a month',
    parameters: [
      { ...query('month', 'YYYY-MM', { type: 'string' }), required: true },
      query('show', 'Which stations are listed.', showSchema),
      ...paging(),
      ...signatureHeaders(),
    ],
    responses: {
      200: reply('Totals and a page of stations.', 'Completeness'),
      ...problems({
        400: 'A query parameter is invalid or unknown.',
        ...COMMON_PROBLEMS,
      }),
    },
  };
}

const STATEMENT_MONTH = query('month', 'The month of booking, YYYY-MM. Default: the current month.');
const STATEMENT_PROBLEMS = problems({
  400: 'A query parameter is invalid or unknown.',
  ...COMMON_PROBLEMS,
  404: 'The month is before the first statement, or in the future.',
});

function getStatement(): Json {
  return {
    operationId: 'getStatement',
    tags: ['statements'],
    summary: 'Show your statement of a month',
    parameters: [STATEMENT_MONTH, ...signatureHeaders()],
    responses: { 200: reply('The figures of the month.', 'Statement'), ...STATEMENT_PROBLEMS },
  };
}

function listBillsOfStatement(): Json {
  return {
    operationId: 'listBillsOfStatement',
    tags: ['statements'],
    summary: 'List the bills behind the figures of your statement',
    parameters: [
      STATEMENT_MONTH,
      query('figure', 'Only bills for which this figure is not 0.', { type: 'string', enum: [...FIGURES] }),
      ...paging(),
      ...signatureHeaders(),
    ],
    responses: { 200: reply('A page of bills.', 'StatementBills'), ...STATEMENT_PROBLEMS },
  };
}

function getHealth(): Json {
  return {
    operationId: 'getHealth',
    tags: ['operation'],
    summary: 'Check that the process is running',
    security: [],
    responses: { 200: reply('The process is running.', 'Status') },
  };
}

function getReadiness(): Json {
  return {
    operationId: 'getReadiness',
    tags: ['operation'],
    summary: 'Check that pushes are accepted',
    security: [],
    responses: {
      200: reply(
        'Pushes are accepted. `degraded`: they are processed later, because Redis does not answer.',
        'Status',
      ),
      503: reply('Pushes are not accepted: a check failed, or the process is stopping.', 'Status'),
    },
  };
}

const signatureHeaders = (): Json[] => [
  header('Signature-Input', 'What is signed, with time, nonce and key id (RFC 9421).'),
  header('Signature', 'The HMAC-SHA-256 signature (RFC 9421).'),
];
