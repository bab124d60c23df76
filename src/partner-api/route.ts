/**
 * Declares a route of the partner API in one value: address, parameters, answer, problems and handler. The router and
 * the OpenAPI description both read this value. `list-events.ts` is a small example. A new route needs a line in
 * `routes.ts`, and `npm run generate`.
 */
import type { Request, RequestHandler, Response } from 'express';
import type { z } from 'zod';
import { header, type Json, type Parameter } from '../http/openapi-parts.ts';
import { refuseOtherParameters } from '../http/query.ts';
import type { Answer, ParameterNames } from '../http/route-parts.ts';
import type { CredentialOwner } from '../store/partners/credentials.ts';
import type { Store } from '../store/store.ts';
import { partnerOf } from './authenticate.ts';
import type { IngestDependencies } from './push/post-push.ts';

interface Described {
  /** OpenAPI's `operationId`. */
  readonly id: string;
  readonly tag: 'pushes' | 'results' | 'statements';
  readonly summary: string;
  /** By HTTP status. They add to `COMMON_PROBLEMS` in `openapi.ts`, or replace its texts. */
  readonly problems?: Readonly<Record<number, string>>;
}

interface DescribedAnswer<Schema extends z.ZodType = z.ZodType> {
  /** The name of the schema in the OpenAPI description. */
  readonly name: string;
  readonly description: string;
  readonly schema: Schema;
  readonly headers?: Json;
}

export interface PartnerRoute extends Described {
  /** `METHOD /path/{parameter}`, below `/api/v1`. */
  readonly address: `${'GET' | 'POST'} /${string}`;
  /** Query parameters and headers. */
  readonly parameters: readonly Json[];
  /** `content` is by media type, and refers to `schemas` by name. */
  readonly body?: { readonly content: Json; readonly schemas: Readonly<Record<string, z.ZodType>> };
  /** The successful answers, by HTTP status. */
  readonly answers: Readonly<Record<number, DescribedAnswer>>;
  /** Handlers that may refuse a request before its signature is checked. */
  limit?(dependencies: IngestDependencies): RequestHandler[];
  serve(dependencies: IngestDependencies): RequestHandler;
}

/** The request, as a handler sees it. */
interface Call<Address extends string> {
  /** The parts of the path. They are not checked. */
  readonly path: Readonly<Record<ParameterNames<Address>, string>>;
  readonly partner: CredentialOwner;
  readonly request: Request;
  readonly response: Response;
}

export const SIGNATURE_HEADERS = [
  header('Signature-Input', 'What is signed, with time, nonce and key id (RFC 9421).'),
  header('Signature', 'The HMAC-SHA-256 signature (RFC 9421).'),
];

/** A read with a JSON answer. The compiler compares the result of `read` with the schema of the answer. */
export function show<Address extends `GET /${string}`, Schema extends z.ZodType>(
  address: Address,
  parts: Described & {
    /** Other query parameters are refused. The handler reads and checks the values (`src/http/query.ts`). */
    readonly query: readonly Parameter[];
    readonly answer: DescribedAnswer<Schema>;
    read(store: Store, call: Call<Address>): Promise<Answer<Schema>>;
  },
): PartnerRoute & { readonly address: Address; readonly answer: DescribedAnswer<Schema> } {
  const { query, answer, read } = parts;
  const known = query.map(({ name }) => name);
  const serve: PartnerRoute['serve'] =
    ({ store }) =>
    async (request, response) => {
      refuseOtherParameters(request, known);
      const path = request.params as Call<Address>['path'];
      response.json(await read(store, { path, partner: partnerOf(request), request, response }));
    };
  return { ...parts, address, parameters: [...query, ...SIGNATURE_HEADERS], answers: { 200: answer }, serve };
}
