/**
 * Describes the operators' API with the schemas that validate requests (ING-10). It reads the same declarations as the
 * router. API clients get the public operations, and the console's client is generated from all of them (CON-70).
 */

import { z } from 'zod';
import { COOKIE_NAME } from '../api/access/session.ts';
import { components } from '../api/fields.ts';
import { filter } from '../api/filters.ts';
import { isPublic, type PublicSection, type Route, rolesOf } from '../api/route.ts';
import { ROUTES } from '../api/routes.ts';
import { DUTIES, type Duty } from '../domain/users/duty.ts';
import { DUTY_SUMMARIES, DUTY_WORDS } from '../domain/users/user-words.ts';
import { EXPORT_TYPES } from '../files/write/formats.ts';
import { type Json, jsonSchema, paging, pathParameter, query, ref } from '../http/openapi-parts.ts';
import { parseAddress } from '../http/route-parts.ts';
import { problemSchema } from '../partner-api/reply-schemas.ts';

/** The sections of `/docs`. An operation stands in the section of each of its duties. */
const TAGS: Readonly<Record<Duty | PublicSection, { readonly name: string; readonly description: string }>> =
  {
    ...(Object.fromEntries(DUTIES.map((duty) => [duty, tagOf(duty)])) as Record<
      Duty,
      ReturnType<typeof tagOf>
    >),
    'control-plane': {
      name: 'Control plane',
      description: 'Shows the workers’ state, and pauses, resumes, stops and retries their work.',
    },
    other: { name: 'Other', description: 'Further operations that the manual or the examples show.' },
  };

function tagOf(duty: Duty) {
  const description = `${DUTY_SUMMARIES[duty].en} A token with the duty \`${duty}\` can call exactly these operations.`;
  return { name: DUTY_WORDS[duty].en, description };
}

/** `/admin/openapi.json`, which `/docs` shows. */
export function publicOpenApiDocument(): Json {
  return documentOf(ROUTES.filter(isPublic));
}

/** It also has the internal operations. It is not served. */
export function consoleOpenApiDocument(): Json {
  return documentOf(ROUTES);
}

function documentOf(routes: readonly Route[]): Json {
  const paths: Record<string, Json> = {};
  for (const route of routes) {
    const { method, path } = parseAddress(route.address);
    paths[`/admin/api/v1${path}`] ??= {};
    paths[`/admin/api/v1${path}`]![method] = describe(route);
  }
  return {
    openapi: '3.1.0',
    info: {
      title: 'Rooftally operators’ API',
      version: '1',
      description:
        'The public operations. All other routes are internal to the console, and may change in any release. Every change is recorded with its author, the values before and after, and the reason. Unknown query parameters are refused. Problems and messages are in English or Chinese, as Accept-Language asks.',
    },
    servers: [{ url: '/' }],
    security: [{ adminToken: [] }, { session: [] }],
    tags: Object.values(TAGS),
    paths,
    components: {
      securitySchemes: {
        adminToken: { type: 'http', scheme: 'bearer', description: 'The admin token, or an API token.' },
        session: { type: 'apiKey', in: 'cookie', name: COOKIE_NAME },
      },
      schemas: schemasUsedBy(paths, { ...answerSchemas(), Problem: jsonSchema(problemSchema) }),
    },
  };
}

/** All schemas in the Zod registry `components`. They refer to each other by name. */
function answerSchemas(): Json {
  const { schemas } = z.toJSONSchema(components, {
    uri: (name) => `#/components/schemas/${name}`,
    unrepresentable: 'any',
  });
  return Object.fromEntries(
    Object.entries(schemas).map(([name, { $schema: _dialect, $id: _id, ...schema }]) => [name, schema]),
  );
}

function schemasUsedBy(paths: Json, schemas: Json): Json {
  const namesIn = (part: unknown) => JSON.stringify(part).match(/(?<="#\/components\/schemas\/)[^"]+/g) ?? [];
  const used = new Set(namesIn(paths));
  // The loop also visits the names that it adds.
  for (const name of used) for (const inner of namesIn(schemas[name])) used.add(inner);
  return Object.fromEntries(Object.entries(schemas).filter(([name]) => used.has(name)));
}

function describe(route: Route): Json {
  const { duties = [], publicIn, needsReason = false, id, summary, status = 200, body, answer, file } = route;
  const parameters = parametersOf(route);
  return {
    operationId: id,
    summary,
    description: `${describeRights(route)}${needsReason ? ` ${describeReason(body)}` : ''}${route.takesLong ? LATE : ''}`,
    tags: [...duties, ...(publicIn === undefined ? [] : [publicIn])].map((section) => TAGS[section].name),
    'x-duties': duties,
    ...(parameters.length === 0 ? {} : { parameters }),
    ...(route.takesFile === true ? { requestBody: { required: true, content: FILE_CONTENT } } : {}),
    ...(body === undefined
      ? {}
      : { requestBody: { content: { 'application/json': { schema: jsonSchema(body) } } } }),
    responses: {
      [status]: {
        description: 'Success.',
        content: {
          ...(answer === null ? {} : { 'application/json': { schema: ref(components.get(answer)!.id) } }),
          ...(file !== undefined || answer === null ? FILE_CONTENT : {}),
        },
      },
      default: {
        description: 'The request was refused. `code` and `detail` say why.',
        content: { 'application/problem+json': { schema: ref('Problem') } },
      },
    },
  };
}

function describeRights(route: Route): string {
  const { duties = [] } = route;
  const orDuty = duties.length === 0 ? '' : `, or the duty \`${duties.join('` or `')}\``;
  return `Needs the role \`${rolesOf(route).join('` or `')}\`${orDuty}.`;
}

const LATE =
  ' With `Prefer: respond-async`, a long-running request returns 202 at once, with a `LateAnswer` to poll for the response.';

function describeReason(body: Route['body']): string {
  const required = body === undefined ? [] : jsonSchema(body).required;
  return Array.isArray(required) && required.includes('reason')
    ? 'A reason is required, also with a token.'
    : 'A signed-in user must give a reason; with a token it can be left out.';
}

const FILE_CONTENT: Json = Object.fromEntries(
  Object.values(EXPORT_TYPES).map((type) => [type, { schema: { type: 'string', format: 'binary' } }]),
);

function parametersOf({ address, filters = {}, paged = false, file }: Route): Json[] {
  const inPath = parseAddress(address).parameterNames.map(pathParameter);
  const inQuery = Object.entries(filters).map(([name, one]) => filterParameter(name, one));
  return [
    ...inPath,
    ...inQuery,
    ...(paged ? paging() : []),
    ...(file === undefined ? [] : exportParameters()),
  ];
}

function filterParameter(name: string, given: z.ZodType): Json {
  const { description = '', ...schema } = jsonSchema(given);
  return query(name, String(description), schema);
}

const exportParameters = (): Json[] => [
  query('format', 'Download the whole list as a file.', {
    type: 'string',
    enum: Object.keys(EXPORT_TYPES),
  }),
  query('lang', 'Language of the headings, words and messages. Default: from Accept-Language.', {
    type: 'string',
    enum: ['en', 'zh'],
  }),
  filterParameter('dateCells', filter.dateCells),
];
