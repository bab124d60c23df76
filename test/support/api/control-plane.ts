/** The operators' API over real HTTP, on the test's database, and a client for it. */
import { once } from 'node:events';
import type { Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect } from 'chai';
import express from 'express';
import { pino } from 'pino';
import { type ControlDependencies, createControlRouter } from '../../../src/control/router.ts';
import type { StageName } from '../../../src/domain/tasks/stage.ts';
import type { Engine } from '../../../src/engine/engine.ts';
import type { StageHandler } from '../../../src/engine/stage-handler.ts';
import { takeTurn } from '../../../src/engine/take-turn.ts';
import type { Wake } from '../../../src/engine/wake.ts';
import { answerErrors, answerUnknownRoutes } from '../../../src/http/answer-errors.ts';
import type { Db } from '../../../src/store/db.ts';
import { pick, sql } from '../../../src/store/statement.ts';
import type { SlotKey } from '../../../src/store/tasks/slots.ts';
import { Audits } from '../database/tables.ts';
import type { BodyOf, OrRefusal, UnknownBody } from './answer-types.ts';
import { findAnswer } from './declared-routes.ts';

export const ADMIN_TOKEN = 'test-admin-token-0123456789';

export interface Answer<Body = UnknownBody> {
  readonly status: number;
  readonly headers: Headers;
  readonly text: string;
  readonly body: Body;
}

export interface ControlPlane {
  readonly url: string;
  /**
   * Sends a JSON request with the admin token to a path below `/admin/api/v1`. `init` overrides these defaults.
   * @throws if a successful JSON answer does not match the OpenAPI document
   */
  ask<Method extends string, Path extends string>(
    method: Method,
    path: Path,
    body?: unknown,
    init?: RequestInit,
  ): Promise<Answer<OrRefusal<BodyOf<Method, Path>>>>;
  /** Sends the request unchanged: without a token or content type. Redirects are not followed. */
  askBare(path: string, init?: RequestInit): Promise<Answer>;
  close(): Promise<void>;
}

type Parts = Pick<ControlDependencies, 'engine'> & Partial<ControlDependencies>;

/** Uses the test's admin token unless `dependencies` contains another. */
export async function startControlPlane(
  dependencies: Parts,
  { trustProxy = false } = {},
): Promise<ControlPlane> {
  const app = express();
  app.set('trust proxy', trustProxy);
  app.use('/admin', createControlRouter({ adminToken: ADMIN_TOKEN, ...dependencies }));
  app.use(answerUnknownRoutes(), answerErrors(pino({ level: 'silent' })));
  const server: Server = app.listen(0, '127.0.0.1');
  await once(server, 'listening');
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const askBare = async (path: string, init: RequestInit = {}): Promise<Answer> => {
    const response = await fetch(url + path, { redirect: 'manual', ...init });
    const text = await response.text();
    const isJson = (response.headers.get('content-type') ?? '').includes('json');
    return {
      status: response.status,
      headers: response.headers,
      text,
      body: isJson ? JSON.parse(text) : null,
    };
  };
  return {
    url,
    askBare,
    ask: async (method, path, body, init = {}) => {
      const answer = await askBare(`/admin/api/v1${path}`, {
        method,
        headers: { authorization: `Bearer ${ADMIN_TOKEN}`, 'content-type': 'application/json' },
        ...(body === undefined ? {} : { body: typeof body === 'string' ? body : JSON.stringify(body) }),
        ...init,
      });
      requireDescribed(method, path, answer);
      return answer;
    },
    close: async () => {
      server.closeAllConnections();
      server.close();
      await once(server, 'close');
    },
  };
}

/** Checks for every test that a successful answer matches its described schema (CON-4). */
function requireDescribed(method: string, path: string, { status, body }: Answer): void {
  if (status >= 300 || body === null) return;
  const schema = findAnswer(method, path);
  if (schema === null) throw new Error(`the answer to ${method} ${path} is not described`);
  const { error } = schema.safeParse(body);
  if (error === undefined) return;
  const faults = error.issues.map((issue) => `${issue.path.join('/')}: ${issue.message}`);
  throw new Error(`the answer to ${method} ${path} is not as described: ${faults.slice(0, 5).join('; ')}`);
}

export interface AuditRow {
  readonly actor: string;
  readonly action: string;
  readonly target: string;
  // biome-ignore lint/suspicious/noExplicitAny: any JSON
  readonly before: any;
  // biome-ignore lint/suspicious/noExplicitAny: any JSON
  readonly after: any;
  readonly reason: string | null;
}

/** Lists the audit in the order in which it was written. */
export async function listAudit(db: Db): Promise<AuditRow[]> {
  return db.many(
    sql`SELECT ${pick(Audits, 'actor', 'action', 'target', 'reason')},
               ${Audits.beforeState.as('before')}, ${Audits.afterState.as('after')}
          FROM ${Audits} ORDER BY ${Audits.id}`,
  );
}

/** Replaces BullMQ: each wake of a stage starts a turn at once, in the test's own process. */
export class WorkingWake implements Wake {
  #work: ((slot: SlotKey) => Promise<unknown>) | null = null;
  #turns: Promise<unknown>[] = [];
  readonly woken: string[] = [];

  /** Starts to work. Earlier wakes are lost. */
  workWith(engine: Engine, handler: StageHandler): void {
    this.#work = (slot) => takeTurn(engine, handler, slot, { contended: false });
  }

  wakeStage(stage: StageName, partnerOrgId: string): void {
    this.woken.push(`${stage}/${partnerOrgId}`);
    const turn = this.#work?.({ stage, partnerOrgId, slotNo: 1 });
    if (turn !== undefined) this.#turns.push(turn);
  }

  async wakeSlot(): Promise<void> {}

  async wakeSlotAtFence(): Promise<void> {}

  async listRunning() {
    return [];
  }

  /** Resolves when every turn that a wake has started is over. */
  async settle(): Promise<void> {
    await Promise.all(this.#turns.splice(0));
  }
}

/** Checks that pages of one row give the same rows as one large page. The path must contain a `?`. */
export async function expectSameInPages(plane: ControlPlane, path: string): Promise<void> {
  const { items } = (await plane.ask('GET', path)).body;
  let cursor = '';
  for (const item of items) {
    const { body } = await plane.ask('GET', `${path}&limit=1&cursor=${encodeURIComponent(cursor)}`);
    expect(body.items, path).to.deep.equal([item]);
    cursor = body.nextCursor;
  }
  expect(cursor, path).to.equal(null);
}
