/**
 * `/openapi.json` describes the partner API, from the same declarations as the router (ING-10). The operators' API is
 * described in `src/control/openapi.ts`. After a change, run `npm run generate`.
 */
import type { RequestHandler } from 'express';
import type { z } from 'zod';
import { type Json, jsonSchema, pathParameter, problems, reply } from '../http/openapi-parts.ts';
import { parseAddress } from '../http/route-parts.ts';
import { problemSchema, statusSchema } from './reply-schemas.ts';
import type { PartnerRoute } from './route.ts';
import { PARTNER_API_ROUTES } from './routes.ts';

const COMMON_PROBLEMS = {
  400: 'A query parameter is invalid or unknown.',
  401: 'The API key is missing, unknown or revoked, or the signature is missing or invalid.',
  429: 'Too many invalid keys were sent from this address. A valid key is still accepted.',
  503: 'The service is temporarily unavailable. Send the request again after `Retry-After`.',
};

/** The published order of the schemas. A schema that is not named here follows them. */
const SCHEMA_ORDER = [
  'Push',
  'Statement',
  'StatementBills',
  'StationLines',
  'BillLines',
  'AcceptedPush',
  'DryRun',
  'Coverage',
  'RowTraces',
  'PushList',
  'BillResults',
  'EventList',
  'Completeness',
];

export function openApiDocument(): Json {
  const paths: Record<string, Json> = {};
  for (const route of PARTNER_API_ROUTES) {
    const { method, path } = parseAddress(route.address);
    paths[`/api/v1${path}`] = { ...paths[`/api/v1${path}`], [method]: describeRoute(route) };
  }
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
    paths: { ...paths, '/healthz': { get: getHealth() }, '/readyz': { get: getReadiness() } },
    components: {
      securitySchemes: {
        partnerKey: {
          type: 'http',
          scheme: 'bearer',
          description:
            'Your API key. Signed requests can be optional or required for a key: HTTP Message Signatures (RFC 9421) with hmac-sha256.',
        },
      },
      schemas: describeSchemas(),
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

function describeRoute(route: PartnerRoute): Json {
  const { address, id, tag, summary, parameters, body } = route;
  const answers = Object.entries(route.answers).map(([status, { name, description, headers }]) => [
    status,
    { ...reply(description, name), ...(headers && { headers }) },
  ]);
  return {
    operationId: id,
    tags: [tag],
    summary,
    parameters: [...parseAddress(address).parameterNames.map(pathParameter), ...parameters],
    ...(body && { requestBody: { required: true, content: body.content } }),
    responses: { ...Object.fromEntries(answers), ...problems({ ...COMMON_PROBLEMS, ...route.problems }) },
  };
}

function describeSchemas(): Json {
  const schemas: Record<string, z.ZodType> = { Problem: problemSchema, Status: statusSchema };
  for (const { body, answers } of PARTNER_API_ROUTES) {
    Object.assign(schemas, body?.schemas);
    for (const { name, schema } of Object.values(answers)) schemas[name] = schema;
  }
  const names = new Set([...SCHEMA_ORDER, ...Object.keys(schemas)]);
  return Object.fromEntries([...names].map((name) => [name, jsonSchema(schemas[name]!)]));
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
