import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect } from 'chai';
import express, { type RequestHandler } from 'express';
import { pino } from 'pino';
import { consoleRouter } from '../../src/console/serve-console.ts';
import { answerErrors } from '../../src/http/answer-errors.ts';
import { docsRouter } from '../../src/http/docs-router.ts';
import { checkRedis, healthRouter } from '../../src/http/health.ts';
import { Problem } from '../../src/http/problem.ts';
import { securityHeaders } from '../../src/http/security-headers.ts';
import { listen } from '../../src/http/server.ts';
import { withStoppedClock } from '../support/clock.ts';

describe('probes, headers and files', () => {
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

  it('a 500 is logged as an error, a 503 as a warning, and an error of the client not at all', async () => {
    for (const [status, levels] of [
      [429, []],
      [500, ['error']],
      [503, ['warn']],
    ] as const) {
      const fail = () => Promise.reject(new Problem(status, 'X', { en: '', zh: '' }));
      expect(await get(fail, '/')).to.deep.include({ status, levels });
    }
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
    expect(paths).to.have.length(5);
    for (const path of paths) expect((await get(docsRouter(), path)).status, path).to.equal(200);
  });

  it('only the assets of the console are kept for a year; its pages need a session and cannot be framed', async () => {
    const folder = mkdtempSync(join(tmpdir(), 'rooftally-'));
    try {
      mkdirSync(join(folder, 'assets'));
      for (const file of ['assets/a.js', 'icon.svg', 'index.html']) writeFileSync(join(folder, file), '');
      const router = consoleRouter({ adminToken: undefined, folder });
      expect((await get(router, '/assets/a.js')).headers['cache-control']).to.equal(
        'public, max-age=31536000, immutable',
      );
      expect((await get(router, '/icon.svg')).headers['cache-control']).to.equal('public, max-age=3600');
      expect((await get(router, '/assets/b.js')).status).to.equal(404);
      const { status, headers } = await get(router, '/');
      expect(status).to.equal(303);
      expect(headers['content-security-policy']!.split('; ')).to.include.members([
        "default-src 'self'",
        "object-src 'none'",
        "base-uri 'none'",
        "form-action 'self'",
        "frame-ancestors 'none'",
      ]);
    } finally {
      rmSync(folder, { recursive: true });
    }
  });
});
