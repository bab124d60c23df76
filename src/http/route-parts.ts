/** The parts that the route declarations of both APIs share: the address, `GET /imports/{id}`, and the answer's type. */
import type { z } from 'zod';

const PARAMETER = /\{(\w+)\}/g;

/** The names in braces: `id` for `GET /imports/{id}/rows`. */
export type ParameterNames<Address> = Address extends `${string}{${infer Name}}${infer Rest}`
  ? Name | ParameterNames<Rest>
  : never;

export type DeepReadonly<Value> = Value extends object
  ? { readonly [Key in keyof Value]: DeepReadonly<Value[Key]> }
  : Value;

/** A value that fits the schema. */
export type Answer<Schema extends z.ZodType> = DeepReadonly<z.output<Schema>>;

/** `method` is in lower case, as in Express and OpenAPI. `routerPath` has Express's form: `/imports/:id`. */
export function parseAddress(address: string) {
  const [method, path] = address.split(' ') as [string, string];
  return {
    method: method.toLowerCase() as 'get' | 'post' | 'put' | 'delete',
    path,
    routerPath: path.replaceAll(PARAMETER, ':$1'),
    parameterNames: [...path.matchAll(PARAMETER)].map(([, name]) => name!),
  };
}
