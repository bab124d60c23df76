/**
 * Describes what other programs rely on as compact text: the public operations of both APIs, and the columns of
 * downloaded lists. A test compares the texts with their copies in `test/contracts/`, so that no contract changes by
 * accident.
 */
import { join } from 'node:path';
import { dispositionOf } from '../../src/api/serve-list.ts';
import { publicOpenApiDocument } from '../../src/control/openapi.ts';
import { LANGUAGES } from '../../src/domain/text.ts';
import { openApiDocument } from '../../src/partner-api/openapi.ts';
import { exportedRoutes } from '../../test/support/api/declared-routes.ts';

// biome-ignore lint/suspicious/noExplicitAny: any part of an OpenAPI document
type Part = Record<string, any>;

export const CONTRACTS_FOLDER = join(import.meta.dirname, '../../test/contracts');

/** The text of each contract, by its file name. */
export const CONTRACTS: Readonly<Record<string, () => string>> = {
  'partner-api.txt': () => fileOf(describeApi(openApiDocument())),
  'operators-api.txt': () => fileOf(describeApi(publicOpenApiDocument())),
  'downloads.txt': () => fileOf(describeDownloads()),
};

/** Keywords that only explain. They are left out, so that their texts can change freely. */
const PROSE = new Set(['description', 'example', 'examples']);
/** Short names for the most frequent types. */
const TYPE_NAMES: Readonly<Record<string, string>> = {
  'string pattern=^[0-9]{1,20}$': 'id',
  'string pattern=^-?[0-9]+\\.[0-9]{2}$': 'money',
  'string pattern=^[0-9]{4}-[0-9]{2}$': 'month',
  'integer minimum=0': 'count',
};

const fileOf = (sections: readonly string[]) =>
  `${['Written by `npm run generate`. Do not edit.', ...sections].join('\n\n')}\n`;
const indented = (lines: readonly string[]) =>
  lines
    .map((line) => `\n${line}`)
    .join('')
    .replaceAll('\n', '\n  ');
const entriesOf = (part: Part = {}) => Object.entries<Part>(part);

function describeDownloads(): string[] {
  return exportedRoutes()
    .map(([path, list]) => {
      // The `Content-Disposition` header for Chinese has the file names of both languages.
      const files = decodeURIComponent(dispositionOf(list.name, null, 'csv', 'zh'));
      const headings = LANGUAGES.map((language) => list.columns.map(({ heading }) => heading[language]));
      const fields = list.columns.map(({ field, isDate }) => (isDate ? `${field} (date)` : field));
      return `GET ${path}${indented([files, ...[fields, ...headings].map((row) => row.join(', '))])}`;
    })
    .sort();
}

function describeApi({ paths, components, info, tags: _tags, ...settings }: Part): string[] {
  const operations = entriesOf(paths).flatMap(([path, methods]) =>
    entriesOf(methods).map(
      ([method, operation]) => `${method.toUpperCase()} ${path}${describeOperation(operation)}`,
    ),
  );
  const schemas = entriesOf(components.schemas).map(([name, schema]) => `${name} = ${describeType(schema)}`);
  return [
    keywordsOf({ ...info, ...settings, ...components.securitySchemes }).join('\n'),
    Object.entries(TYPE_NAMES)
      .map(([type, name]) => `${name} = ${type}`)
      .join('\n'),
    ...operations,
    ...schemas.sort(),
  ];
}

function describeOperation({
  summary,
  description,
  parameters = [],
  requestBody,
  responses,
  ...rest
}: Part): string {
  return indented([
    // The description of an operation names the role or duty that it needs.
    description === undefined ? summary : `${summary}. ${description}`,
    keywordsOf(rest).join(' '),
    ...parameters.map((one: Part) => `${one.in} ${describeField(one.name, one.required, one.schema)}`),
    ...(requestBody === undefined ? [] : describeBodies('body', requestBody)),
    ...entriesOf(responses).flatMap(([status, response]) => describeBodies(status, response)),
  ]);
}

function describeBodies(label: string, { content, ...rest }: Part): string[] {
  return entriesOf(content).map(
    ([mediaType, { schema }]) =>
      `${[label, mediaType, ...keywordsOf(rest)].join(' ')}: ${describeType(schema)}`,
  );
}

function describeField(name: string, isRequired: boolean, schema: Part): string {
  return `${name}${isRequired ? '' : '?'}: ${describeType(schema)}`;
}

/** Writes a JSON schema much like a TypeScript type. Keywords without a notation of their own follow as `name=value`. */
function describeType(schema: Part): string {
  const {
    $ref,
    anyOf,
    type,
    enum: values,
    items,
    properties,
    required,
    additionalProperties,
    ...rest
  } = schema;
  // Zod adds a long pattern to each time, and JavaScript's own limits to each integer.
  if (rest.format === 'date-time') delete rest.pattern;
  if (rest.maximum === Number.MAX_SAFE_INTEGER) delete rest.maximum;
  if (rest.minimum === Number.MIN_SAFE_INTEGER) delete rest.minimum;

  let shape = [type ?? 'any'].flat().join(' | ');
  if ($ref) shape = $ref.replace('#/components/schemas/', '');
  else if (anyOf) shape = anyOf.map(describeType).join(' | ');
  else if (values) shape = values.map((value: unknown) => JSON.stringify(value)).join(' | ');
  else if (items) shape = `[${describeType(items)}]`;
  else if (type === 'object') {
    const fields = entriesOf(properties).map(([name, field]) =>
      describeField(name, required?.includes(name), field),
    );
    if (additionalProperties !== false) fields.push(`...: ${describeType(additionalProperties ?? {})}`);
    shape = `{${indented(fields)} }`;
  }
  const text = [shape, ...keywordsOf(rest)].join(' ');
  return TYPE_NAMES[text] ?? text;
}

function keywordsOf(part: Part): string[] {
  const withoutProse = JSON.parse(
    JSON.stringify(part, (name, value) => (PROSE.has(name) ? undefined : value)),
  );
  return Object.entries(withoutProse).map(
    ([name, value]) => `${name}=${typeof value === 'string' ? value : JSON.stringify(value)}`,
  );
}
