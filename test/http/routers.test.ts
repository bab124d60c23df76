/** Small HTTP routers and middleware, each without a database: readiness, errors, headers, console and API page. */

import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { mock } from 'node:test';
import { brotliCompressSync, gzipSync } from 'node:zlib';
import { expect } from 'chai';
import express, { type RequestHandler } from 'express';
import { pino } from 'pino';
import { AdminToken } from '../../src/api/access/admin-token.ts';
import { sealTokenSession } from '../../src/api/access/signed-in.ts';
import { showWorkers } from '../../src/api/tasks/workload.ts';
import { docsRouter } from '../../src/control/docs-router.ts';
import { createOpsApp } from '../../src/control/ops-app.ts';
import { consoleRouter } from '../../src/control/serve-console.ts';
import { answerErrors, answerUnknownRoutes } from '../../src/http/answer-errors.ts';
import { type CheckResult, checkRedis, healthRouter } from '../../src/http/health.ts';
import { securityHeaders } from '../../src/http/security-headers.ts';
import { listen } from '../../src/http/server.ts';
import { limitRate } from '../../src/partner-api/rate-limit.ts';
import { asProgram } from '../support/api/call-route.ts';
import { errorWithStatus } from '../support/api/error-with-status.ts';
import { withStoppedClock } from '../support/engine/clock.ts';

describe('probes, headers and files', () => {
  /** Serves `handler` for one GET request. Returns the answer, and the `levels` of the lines that were logged. */
  async function get(handler: RequestHandler, path: string, headers: Record<string, string> = {}) {
    const levels: string[] = [];
    const log = pino({}, { write: (line) => levels.push(pino.levels.labels[JSON.parse(line).level]!) });
    const server = await listen(express().use(handler, answerErrors(log)), {
      host: '127.0.0.1',
      port: 0,
      requestTimeoutMs: 60_000,
    });
    try {
      const answer = await fetch(server.url + path, { headers, redirect: 'manual' });
      return {
        status: answer.status,
        headers: Object.fromEntries(answer.headers),
        text: await answer.text(),
        levels,
      };
    } finally {
      await server.close(0);
    }
  }

  it('RUN-7 a successful check is used for one second, and a failed one is repeated at once', () =>
    withStoppedClock(async (setMs) => {
      // The results of the first three pings; the fourth succeeds. A `ReplyError` means that Redis answers, but refuses
      // work. The request at 999 ms causes no ping.
      const errors = [null, Object.assign(new Error('OOM'), { name: 'ReplyError' }), new Error('closed')];
      const ping = async () => {
        const error = errors.shift();
        if (error) throw error;
      };
      const router = healthRouter({
        needed: { redis: checkRedis({ ping }) },
        useful: {},
        stopping: undefined,
      });
      const results: string[] = [];
      for (const ms of [0, 999, 1_000, 1_000, 1_000]) {
        setMs(ms);
        const { status, text } = await get(router, '/readyz');
        results.push(`${status} ${JSON.parse(text).checks.redis}`);
      }
      expect(results).to.deep.equal(['200 ok', '200 ok', '503 not writable', '503 unreachable', '200 ok']);
    }));

  it('RUN-2 a 500 is logged as an error, a 503 as a warning, and an error of the client not at all', async () => {
    for (const [status, levels] of [
      [429, []],
      [500, ['error']],
      [503, ['warn']],
    ] as const) {
      const fail = () => Promise.reject(errorWithStatus(status));
      expect(await get(fail, '/')).to.deep.include({ status, levels });
    }
  });

  it('RUN-5 while Redis is unavailable, the list of workers is answered with 503 and Retry-After', async () => {
    const redis = new Proxy(
      {},
      {
        get: () => () => {
          throw new Error('Connection is closed');
        },
      },
    ) as never;
    const { status, headers, text } = await get(
      asProgram(
        showWorkers.serve({ store: { many: async () => [] }, leases: { redis, prefix: 'test' } } as never),
      ),
      '/',
    );
    expect([status, headers['retry-after'], JSON.parse(text).code]).to.deep.equal([503, '5', 'REDIS_AWAY']);
  });

  it('RUN-8 the headers that need HTTPS are sent only with it', async () => {
    const names = ['strict-transport-security', 'cross-origin-opener-policy', 'origin-agent-cluster'];
    expect((await get(securityHeaders(), '/')).headers).not.to.have.any.keys(names);
    expect((await get(securityHeaders(), '/', { 'x-forwarded-proto': 'https' })).headers).to.include.keys(
      names,
    );
  });

  it('each file that the page of the API names is served', async () => {
    const paths = (await get(docsRouter(), '/')).text.match(/(?<="\/docs)[^"]+/g)!;
    // A style sheet, an icon and three scripts.
    expect(paths).to.have.length(5);
    for (const path of paths) expect((await get(docsRouter(), path)).status, path).to.equal(200);
  });

  it('only the assets of the console are kept for a year; its pages need a session and cannot be framed', async () => {
    const folder = mkdtempSync(join(tmpdir(), 'rooftally-'));
    try {
      mkdirSync(join(folder, 'assets'));
      for (const file of ['assets/a.js', 'icon.svg', 'index.html']) writeFileSync(join(folder, file), '');
      const router = consoleRouter({ sessionKeys: new AdminToken('ours'), folder });
      expect((await get(router, '/assets/a.js')).headers['cache-control']).to.equal(
        'public, max-age=31536000, immutable',
      );
      expect((await get(router, '/icon.svg')).headers['cache-control']).to.equal('public, max-age=3600');
      expect((await get(router, '/assets/b.js')).status).to.equal(404);
      const { status, headers } = await get(router, '/');
      expect(status).to.equal(303);
      expect(headers['content-security-policy']!.split('; ')).to.have.members([
        "default-src 'self'",
        "style-src 'self' 'unsafe-inline'",
        "img-src 'self' data:",
        "font-src 'self' data:",
        "object-src 'none'",
        "base-uri 'none'",
        "form-action 'self'",
        "frame-ancestors 'none'",
      ]);
    } finally {
      rmSync(folder, { recursive: true });
    }
  });

  it('CON-73 an asset is sent in the best encoding that the browser accepts', async () => {
    const folder = mkdtempSync(join(tmpdir(), 'rooftally-'));
    const file = join(folder, 'assets', 'a.js');
    try {
      mkdirSync(join(folder, 'assets'));
      writeFileSync(file, 'script');
      writeFileSync(`${file}.gz`, gzipSync('script'));
      writeFileSync(`${file}.br`, brotliCompressSync('script'));
      const router = consoleRouter({ sessionKeys: new AdminToken('ours'), folder });
      const open = (accepted: string) => get(router, '/assets/a.js', { 'accept-encoding': accepted });
      const encodings = { 'gzip, deflate, br': 'br', 'gzip, deflate': 'gzip', identity: undefined };
      for (const [accepted, encoding] of Object.entries(encodings)) {
        const { text, headers } = await open(accepted);
        expect([text, headers['content-encoding']], accepted).to.deep.equal(['script', encoding]);
        expect(headers['content-type']).to.contain('javascript');
        expect(headers.vary).to.contain('Accept-Encoding');
        expect(headers['cache-control']).to.contain('immutable');
      }
      rmSync(`${file}.br`);
      expect(JSON.parse((await open('br')).text), 'after a new build').to.include({ code: 'NO_SUCH_FILE' });
    } finally {
      rmSync(folder, { recursive: true });
    }
  });

  it('CON-10 a page of the console leads to the sign-in with its whole address, unless the session is valid', async () => {
    const folder = mkdtempSync(join(tmpdir(), 'rooftally-'));
    const app = express().use('/console', consoleRouter({ sessionKeys: new AdminToken('ours'), folder }));
    const page = '/console/bills?part=PAID&billYearMonth=2026-10';
    const open = (token: string) =>
      get(app, page, { cookie: `rooftally_session=${sealTokenSession(new AdminToken(token), 'Li')}` });
    try {
      expect((await open('another')).headers.location).to.equal(
        `/admin/login?next=${encodeURIComponent(page)}`,
      );
      expect(JSON.parse((await open('ours')).text)).to.include({ status: 503, code: 'CONSOLE_NOT_BUILT' });
      writeFileSync(join(folder, 'index.html'), 'the console');
      expect(await open('ours')).to.nested.include({
        text: 'the console',
        'headers.cache-control': 'no-cache',
      });
    } finally {
      rmSync(folder, { recursive: true });
    }
  });

  it('the page of the API offers both descriptions, and its files are kept for an hour', async () => {
    const { text, headers } = await get(docsRouter(), '/start.js');
    expect(headers['content-type']).to.contain('javascript');
    expect(text.match(/(?<=url: ')[^']+/g)).to.deep.equal(['/openapi.json', '/admin/openapi.json']);
    expect((await get(docsRouter(), '/')).text).to.contain(`id="${/dom_id: '#(\w+)'/.exec(text)![1]}"`);
    expect((await get(docsRouter(), '/assets/favicon-32x32.png')).headers['cache-control']).to.equal(
      'public, max-age=3600',
    );
  });

  it('the answer for an unknown route repeats the first 200 characters of its whole path', async () => {
    const path = '/mounted/'.padEnd(200, 'a');
    const { text, headers } = await get(express().use('/mounted', answerUnknownRoutes()), `${path}b`);
    expect(JSON.parse(text).detail).to.contain(`GET ${path}. `);
    expect(headers['content-type']).to.equal('application/problem+json; charset=utf-8');
  });

  it('ING-10 the rate limit counts for one minute, and is announced in the standard header only', async () => {
    const { headers } = await get(
      limitRate(3, () => 'partner'),
      '/',
    );
    expect(headers['ratelimit-policy']).to.contain('q=3; w=60;');
    expect(headers).not.to.have.property('x-ratelimit-limit');
  });

  it('RUN-7 a process without the API is ready only with the database and Redis, and until it is asked to stop', async () => {
    const works = async () => [];
    const fails = () => Promise.reject(new Error('unreachable'));
    const running = new AbortController().signal;
    for (const [query, ping, stopping, expected] of [
      [works, works, running, '200 ready'],
      [fails, works, running, '503 not ready'],
      [works, fails, running, '503 not ready'],
      [works, fails, AbortSignal.abort(), '503 stopping'],
    ] as const) {
      const store = { change: query, many: query } as never;
      const app = createOpsApp({
        log: pino({ level: 'silent' }),
        store,
        redis: { ping },
        stopping,
        mounts: [],
      });
      const { status, text } = await get(app, '/readyz');
      expect(`${status} ${JSON.parse(text).status}`).to.equal(expected);
      expect(app.enabled('x-powered-by')).to.equal(false);
    }
  });

  it('a process without the API answers unknown and failing routes with problem documents, and logs the failure', async () => {
    const logged: string[] = [];
    const app = createOpsApp({
      log: pino({}, { write: (line) => logged.push(JSON.parse(line).msg) }),
      store: {} as never,
      redis: { ping: async () => {} },
      stopping: new AbortController().signal,
      mounts: [{ path: '/metrics', handler: () => Promise.reject(new Error('broken')) }],
    });
    for (const [path, expected] of Object.entries({ '/nowhere': 404, '/metrics': 500 })) {
      const { status, headers } = await get(app, path);
      expect(status, path).to.equal(expected);
      expect(headers['content-type'], path).to.contain('application/problem+json');
    }
    expect(logged).to.deep.equal(['request failed']);
  });

  it('RUN-7 a check that hangs is awaited for two seconds, is not started again, and fails five seconds after the last success', () =>
    withStoppedClock(async (setMs) => {
      let checks = 0;
      const database = async (): Promise<CheckResult> => (++checks === 1 ? 'ok' : new Promise(() => {}));
      const router = healthRouter({ needed: { database }, useful: {}, stopping: undefined });
      // Fires the router's timeout at once instead of waiting for it, and reports its delay in the header `delay-ms`.
      const timingOut: RequestHandler = (request, response, next) => {
        const timers = mock.method(globalThis, 'setTimeout');
        router(request, response, next);
        timers.mock.restore();
        const [timeOut, delayMs] = timers.mock.calls[0]!.arguments;
        response.set('delay-ms', String(delayMs));
        timeOut!();
      };
      await get(router, '/readyz');
      setMs(4_999);
      expect(await get(timingOut, '/readyz')).to.nested.include({ status: 200, 'headers.delay-ms': '2000' });
      setMs(5_000);
      expect((await get(timingOut, '/readyz')).status).to.equal(503);
      expect(checks).to.equal(2);
    }));
});
