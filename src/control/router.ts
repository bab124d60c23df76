/**
 * The operators' API, the sign-in and Bull Board (a page that shows the queues), mounted at `/admin`. A request to the
 * API passes, in this order: authentication, the check of the role or duty, the parsing of the body, the check for a
 * reason, and then its own route.
 */

import { type RequestHandler, Router } from 'express';
import type { Logger } from 'pino';
import type { Webhook } from '../actions/messages/formats.ts';
import { AdminToken } from '../api/access/admin-token.ts';
import { authenticateOperator } from '../api/access/authenticate.ts';
import { type ConsoleSecret, sessionKeysOf } from '../api/access/console-secret.ts';
import { requireReason } from '../api/access/require-reason.ts';
import { requireRole } from '../api/access/require-role.ts';
import { parseBodies } from '../api/read-body.ts';
import { type Context, type Route, rolesOf, type Services } from '../api/route.ts';
import { ROUTES } from '../api/routes.ts';
import type { Engine } from '../engine/engine.ts';
import { answerUnknownRoutes } from '../http/answer-errors.ts';
import { parseAddress } from '../http/route-parts.ts';
import { WrongTokens } from '../http/wrong-tokens.ts';
import { serveOpenApi } from '../partner-api/openapi.ts';
import { type BoardDependencies, boardRouter } from './board/router.ts';
import { publicOpenApiDocument } from './openapi.ts';
import { companyLoginRouter } from './sign-in/company-login.ts';
import { firstAccountRouter } from './sign-in/first-account.ts';
import { loginRouter } from './sign-in/login.ts';
import { logoutRouter } from './sign-in/logout.ts';
import { BOARD_PATH } from './sign-in/next-page.ts';

export interface ControlDependencies extends Services {
  readonly engine: Engine;
  /** If undefined, only people who are signed in can use the API. */
  readonly adminToken: string | undefined;
  /** If undefined, there is no first-account link, and `adminToken` is required. */
  readonly consoleSecret?: ConsoleSecret;
  /** BullMQ's queues. If undefined, Bull Board shows only the tasks. */
  readonly wakeQueues?: NonNullable<BoardDependencies['wakeQueues']>;
  /** The page that opens after a sign-in, unless another page asked for the sign-in. Default: Bull Board. */
  readonly homePath?: string;
  /** The receivers of the message about an emergency sign-in. */
  readonly webhooks?: readonly Webhook[];
  readonly log?: Logger;
  /** The counts of another route that takes the same tokens. */
  readonly wrongTokens?: WrongTokens;
}

export function createControlRouter(dependencies: ControlDependencies): Router {
  const router = Router({ caseSensitive: true });
  const token = dependencies.adminToken === undefined ? null : new AdminToken(dependencies.adminToken);
  const secret = dependencies.consoleSecret;
  const { companyLogin, webhooks = [], log } = dependencies;
  const keys = sessionKeysOf(dependencies.adminToken, secret, companyLogin);
  const home = dependencies.homePath ?? BOARD_PATH;
  // Counts wrong tokens by address to limit guessing. The API and the sign-in share the counts.
  const { wrongTokens = new WrongTokens() } = dependencies;
  const { store } = dependencies.engine;
  const authenticate = authenticateOperator({ db: store, token, keys, wrongTokens });
  router.get('/', (_request, response) => response.redirect(303, home));
  const signIn = { db: store, keys, home, companyLogin, webhooks, log };
  if (companyLogin !== undefined)
    router.use('/login/company', companyLoginRouter({ ...signIn, companyLogin }));
  router.use('/login', loginRouter({ ...signIn, token, wrongTokens }));
  if (secret !== undefined) router.use('/first-account', firstAccountRouter({ ...signIn, secret }));
  router.use('/logout', logoutRouter(store, keys));
  router.use('/board', boardRouter({ ...dependencies, keys, authenticate }));
  router.get('/openapi.json', authenticate, serveOpenApi(publicOpenApiDocument));
  const context = { ...dependencies.engine, ...dependencies, sessionKeys: keys };
  router.use('/api/v1', authenticate, forbidCaching(), apiRouter(ROUTES, context));
  return router;
}

/** Answers contain amounts and keys, so no cache may store them. */
function forbidCaching(): RequestHandler {
  return (_request, response, next) => {
    response.set('Cache-Control', 'no-store');
    next();
  };
}

/** Each route has its own checks, so no route can be served without a role. */
export function apiRouter(routes: readonly Route[], context: Context): Router {
  const router = Router({ caseSensitive: true });
  // `/tasks/run` also matches `/tasks/{code}`, so paths with fewer parameters come first.
  const parametersIn = ({ address }: Route) => address.split('{').length;
  for (const route of routes.toSorted((one, other) => parametersIn(one) - parametersIn(other))) {
    if (route.needs !== undefined && context[route.needs] === undefined) continue;
    const { method, routerPath } = parseAddress(route.address);
    router[method](
      routerPath,
      requireRole(rolesOf(route), route.duties),
      ...(route.takesFile === true ? [] : [parseBodies(route.bodyKibMax)]),
      ...(route.needsReason === true ? [requireReason] : []),
      route.serve(context),
    );
  }
  // Without this, Express would answer `OPTIONS` by itself.
  return router.use(answerUnknownRoutes());
}
