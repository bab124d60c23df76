/** Parts of the OpenAPI descriptions. Their schemas are made from the schemas that also validate requests (ING-10). */
import { z } from 'zod';

export type Json = Record<string, unknown>;

/** A parameter of an operation. */
export type Parameter = Json & { readonly name: string };

/** Describes a value as the client sends it. Transforms and refinements of the schema are left out. */
export function jsonSchema(schema: z.ZodType): Json {
  const { $schema: _dialect, ...rest } = z.toJSONSchema(schema, { io: 'input', unrepresentable: 'any' });
  return rest;
}

export const ref = (name: string): Json => ({ $ref: `#/components/schemas/${name}` });

/** A JSON response. @param name the name of its schema in the document's `components` */
export const reply = (description: string, name: string): Json => ({
  description,
  content: { 'application/json': { schema: ref(name) } },
});

/** An optional request header. */
export const header = (name: string, description: string): Json => ({
  name,
  in: 'header',
  description,
  schema: { type: 'string', minLength: 1 },
});

/** An optional query parameter. */
export const query = (name: string, description: string, schema: Json = { type: 'string' }): Parameter => ({
  name,
  in: 'query',
  description,
  schema,
});

export const pathParameter = (name: string): Json => ({
  name,
  in: 'path',
  required: true,
  schema: { type: 'string' },
});

export const paging = (): Parameter[] => [
  query('cursor', 'The nextCursor of the previous page.'),
  query('limit', 'Maximum number of items.', { type: 'integer', minimum: 1 }),
];

/** The error responses of an operation. @param descriptions by HTTP status */
export function problems(descriptions: Readonly<Record<number, string>>): Json {
  return Object.fromEntries(
    Object.entries(descriptions).map(([status, description]) => [
      status,
      { description, content: { 'application/problem+json': { schema: ref('Problem') } } },
    ]),
  );
}
