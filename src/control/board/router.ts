/**
 * Serves Bull Board, a third-party page for BullMQ queues, at /admin/board behind the sign-in. It shows our stages as
 * queues and our tasks as jobs (`task-queue.ts`). Operators may retry a failed task and promote a later one, which
 * means to run it now. All other users can only read. BullMQ's own queues follow, read-only (`wake-queues.ts`).
 */
import { createBullBoard } from '@bull-board/api';
import { errorResponse } from '@bull-board/api/dist/errors.js';
import type { BaseAdapter } from '@bull-board/api/dist/queueAdapters/base.js';
import type { HookContext, HTTPStatus } from '@bull-board/api/typings/app';
import { ExpressAdapter } from '@bull-board/express';
import type { Queue } from 'bullmq';
import { type RequestHandler, Router } from 'express';
import { getOperator } from '../../api/access/authenticate.ts';
import { requireRole } from '../../api/access/require-role.ts';
import type { SessionKeys } from '../../api/access/session.ts';
import { findSignedIn } from '../../api/access/signed-in.ts';
import { ROUTED_STAGES } from '../../api/refusals.ts';
import type { StageName } from '../../domain/tasks/stage.ts';
import type { Engine } from '../../engine/engine.ts';
import { textOf } from '../../errors/error-text.ts';
import { languageOf } from '../../http/language.ts';
import type { Db } from '../../store/db.ts';
import { BOARD_PATH, loginAddress } from '../sign-in/next-page.ts';
import { runAsBoardUser } from './board-user.ts';
import { sendStyles } from './styles.ts';
import { TaskQueue } from './task-queue.ts';
import { wakeQueueAdapters } from './wake-queues.ts';

/** Bull Board's page has inline styles and loads a font from another site. Only the inline styles are allowed. */
const CONTENT_SECURITY = [
  "default-src 'self'",
  "style-src 'self' 'unsafe-inline'",
  "img-src 'self' data:",
  "font-src 'self' data:",
  "frame-ancestors 'none'",
  "object-src 'none'",
].join('; ');

const PAUSE_OR_RESUME_ROUTE = /\/(pause|resume)$/;
/** The changes that are allowed. Bull Board's others (removing, emptying, adding, editing) make no sense for tasks. */
const ALLOWED_CHANGES: ReadonlySet<string> = new Set([
  'put /api/queues/:queueName/:jobId/retry',
  'put /api/queues/:queueName/:jobId/promote',
]);

/** The stages of the five main actors come first. */
const STAGE_ORDER: ReadonlySet<StageName> = new Set([
  'bill-station',
  'income-diff',
  'account-shard',
  'bill-snapshot',
  'lock-release',
  ...ROUTED_STAGES,
]);

export interface BoardDependencies {
  readonly engine: Engine;
  readonly wakeQueues?: readonly Queue[];
  readonly keys: SessionKeys;
  readonly authenticate: RequestHandler;
}

export function boardRouter({ engine, wakeQueues = [], keys, authenticate }: BoardDependencies): Router {
  const router = Router({ caseSensitive: true });
  const wakes = wakeQueueAdapters(wakeQueues);
  const readOnlyBoard = bullBoard([...queuesOf(engine, { readOnly: true }), ...wakes]);
  const queues = queuesOf(engine, { readOnly: false });
  const operatorBoard = Router({ caseSensitive: true });
  operatorBoard.put('/api/queues/:name/retry/failed', retryFailed(queues));
  operatorBoard.use(bullBoard([...queues, ...wakes]));
  router.use(sendToLogin(engine.store, keys), authenticate, requireRole(['viewer']));
  router.get('/static/css/:file', sendStyles());
  router.use((request, response, next) => {
    response.set('Content-Security-Policy', CONTENT_SECURITY);
    const { name, roles } = getOperator(request);
    const board = roles.includes('operator') ? operatorBoard : readOnlyBoard;
    // Bull Board does not pass the request to `TaskQueue`, which needs the user's name for the audit.
    runAsBoardUser({ operator: name, language: languageOf(request) }, () => board(request, response, next));
  });
  return router;
}

/** Retries the failed tasks of a stage in one run. Bull Board itself would run them one by one. */
function retryFailed(queues: readonly TaskQueue[]): RequestHandler<{ name: string }> {
  return async (request, response, next) => {
    const queue = queues.find((one) => one.getName() === request.params.name);
    if (queue === undefined) next();
    else response.json(await queue.retryFailed());
  };
}

function queuesOf(engine: Engine, options: { readonly readOnly: boolean }): TaskQueue[] {
  return [...STAGE_ORDER].map((stage) => new TaskQueue(engine, stage, options));
}

/**
 * Bull Board can hide its buttons for a queue, but not for a user. So there is one board for operators and one for all
 * others.
 */
function bullBoard(queues: readonly BaseAdapter[]): RequestHandler {
  const readOnly = queues.every((queue) => queue.readOnlyMode);
  const serverAdapter = new ExpressAdapter();
  serverAdapter.setBasePath(BOARD_PATH);
  createBullBoard({
    queues,
    serverAdapter,
    options: {
      handlerHooks: { before: (context) => refuseOtherChanges(context, readOnly) },
      uiConfig: {
        boardTitle: 'Rooftally tasks',
        miscLinks: [
          { text: 'Rooftally', url: '/console/tasks' },
          { text: 'Pause or resume a stage', url: '/console/operations' },
          { text: 'Sign out', url: '/admin/logout' },
        ],
        hideDocsLink: true,
        hideRedisDetails: true,
        showMetrics: false,
        showWorkers: false,
        sortQueues: false,
        // Only the grouped overview keeps the order of the queues. The other one is alphabetical.
        overview: { groupByDelimiter: true },
      },
    },
  });
  // Bull Board's own answer would contain the whole error message, for example an SQL statement with its values.
  serverAdapter.setErrorHandler((error: Error & { readonly statusCode?: HTTPStatus }) =>
    errorResponse(error.statusCode ?? 500, 'ERRORS.INTERNAL_SERVER_ERROR', { message: textOf(error) }),
  );
  return serverAdapter.getRouter() as RequestHandler;
}

/** Bull Board calls this before each request to its API. `route` is the pattern, not the requested path. */
function refuseOtherChanges({ method, route }: HookContext, readOnly: boolean) {
  if (method === 'get') return { allow: true };
  if (readOnly)
    return { allow: false, status: 403 as const, message: 'Your role may look, but change nothing.' };
  if (ALLOWED_CHANGES.has(`${method} ${route}`)) return { allow: true };
  const message = PAUSE_OR_RESUME_ROUTE.test(route)
    ? 'Pause and resume stages in the console, which asks for the reason: /console/operations'
    : 'Not possible here. Cancel tasks in the console: /console/tasks';
  return { allow: false, status: 405 as const, message };
}

/**
 * Redirects a browser without a session to the sign-in page. Requests for JSON and requests with a token go on to
 * `authenticate`, which accepts or refuses them.
 */
function sendToLogin(db: Db, keys: SessionKeys): RequestHandler {
  return async (request, response, next) => {
    const wantsPage = request.method === 'GET' && request.accepts(['json', 'html']) === 'html';
    if (!wantsPage || request.headers.authorization !== undefined) next();
    else if ((await findSignedIn(db, keys, request)) !== null) next();
    else response.redirect(303, loginAddress(request.originalUrl));
  };
}
