/** Calls the handler of a route without HTTP, so that it can read the uncommitted rows of a test's transaction. */

import type { RequestHandler } from 'express';
import { PROGRAM, setOperator } from '../../../src/api/access/authenticate.ts';
import type { Context, Route } from '../../../src/api/route.ts';
import type { Language } from '../../../src/domain/text.ts';
import type { Db } from '../../../src/store/db.ts';
import type { Answer } from './control-plane.ts';

interface RequestParts {
  readonly params?: Readonly<Record<string, string>>;
  readonly query?: Readonly<Record<string, string>>;
  readonly body?: object;
  /** By names in lower case. */
  readonly headers?: Readonly<Record<string, string>>;
  readonly language?: Language;
}

/** Lets every request pass as one that was sent with the admin token. */
export function asProgram(handler: RequestHandler): RequestHandler {
  return (request, response, next) => {
    setOperator(request, PROGRAM);
    return handler(request, response, next);
  };
}

/** The handler of a declared route, reading from `db`. */
export function routeOn(db: Db, route: Route, others: Partial<Context> = {}): RequestHandler {
  return route.serve({ store: db, ...others } as Context);
}

/** @returns the JSON of the answer */
export async function callRoute(
  route: RequestHandler,
  { language = 'en', headers = {}, ...parts }: RequestParts = {},
): Promise<Answer['body']> {
  let json = '';
  const request = {
    params: {},
    query: {},
    ...parts,
    acceptsLanguages: () => language,
    get: (name: string) => headers[name.toLowerCase()],
  };
  const response = {
    req: request,
    status: () => response,
    set: () => response,
    vary: () => response,
    json: (body: unknown) => {
      json = JSON.stringify(body);
    },
  };
  await asProgram(route)(Object.assign(request, { res: response }) as never, response as never, () => {});
  return JSON.parse(json);
}
