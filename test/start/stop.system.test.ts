/**
 * A process that is asked to stop is not ready any more, but still answers requests; then it finishes its current
 * work and closes.
 */
import { once } from 'node:events';
import { type IncomingMessage, request } from 'node:http';
import { mock } from 'node:test';
import { expect } from 'chai';
import { readConfig } from '../../config/config.ts';
import { startRooftally } from '../../src/main.ts';
import { findFreePort } from '../../src/stack/ports.ts';
import { SqlRunner } from '../../src/store/db.ts';
import { sql } from '../../src/store/statement.ts';
import { Pushes } from '../support/database/tables.ts';
import { eventually } from '../support/engine/engine.ts';
import { makeRoofs, type Roofs } from '../support/rows/roofs.ts';
import { push, startTestSystem, type TestSystem } from '../support/system/rooftally.ts';
import { spawnServe, untilStarted } from '../support/system/worker-process.ts';

const MONTH = '2026-01';
/** Longer than the time limit of a test, so a test that waits for its end fails. */
const FOR_EVER_MS = '600000';

describe('stopping an API process', () => {
  let system: TestSystem;
  let roofs: Roofs;
  before(async () => {
    system = await startTestSystem({ roles: ['api'] });
    roofs = await makeRoofs(system.store, { stations: 1, months: [MONTH] });
  });
  after(() => system.stop());

  const readiness = async (url: string) => {
    const answer = await fetch(`${url}/readyz`).catch(() => null);
    return answer === null
      ? null
      : ([answer.status, ((await answer.json()) as { status: string }).status] as const);
  };

  it('RUN-7 ENG-11 after SIGTERM it is not ready, but still answers requests; a second signal ends it immediately', async () => {
    const port = String(await findFreePort());
    const url = `http://127.0.0.1:${port}`;
    const { child, exited } = spawnServe(system, 'draining', {
      role: 'api',
      // The drain is the time after the signal in which the process is not ready, but still answers.
      environment: { ROOFTALLY_PORT: port, ROOFTALLY_DRAIN_MS: FOR_EVER_MS },
    });
    try {
      await eventually('it to be ready', async () => (await readiness(url))?.[0] === 200);
      child.kill('SIGTERM');
      const reported = await eventually('it to say that it stops', async () => {
        const now = await readiness(url);
        return now?.[0] === 200 ? null : now;
      });
      expect(reported).to.deep.equal([503, 'stopping']);
      expect((await push(url, roofs.partner.key, roofs.pushOf())).status).to.equal(202);
      expect((await fetch(`${url}/healthz`)).status).to.equal(200);
      // A signal within three seconds of the first is ignored, so it is repeated. 143 is the exit code for SIGTERM.
      const repeatedSignals = setInterval(() => child.kill('SIGTERM'), 100);
      expect(await exited.finally(() => clearInterval(repeatedSignals))).to.equal(143);
    } finally {
      child.kill('SIGKILL');
    }
  });

  it('RUN-57 the log has the start and the end of a stop, with its signal', async () => {
    const { child } = spawnServe(system, 'logging', { role: 'api' });
    try {
      await untilStarted(child, 'logging');
      let output = '';
      child.stdout!.on('data', (chunk) => {
        output += chunk;
      });
      child.kill('SIGTERM');
      await once(child, 'close');
      const [first, last] = output
        .trim()
        .split('\n')
        .slice(-2)
        .map((line) => JSON.parse(line));
      expect(first).to.include({ msg: 'stopping', cause: 'SIGTERM', worker: 'logging' });
      expect(last).to.include({ msg: 'stopped', level: 30 }).and.to.have.property('seconds');
    } finally {
      child.kill('SIGKILL');
    }
  });

  /** Sends the beginning of a push. `finish` sends the rest. */
  async function beginPush(url: string, identity: string) {
    const body = JSON.stringify({ stations: roofs.pushOf() });
    const sending = request(`${url}/api/v1/pushes`, {
      method: 'POST',
      headers: {
        authorization: `Bearer ${roofs.partner.key}`,
        'content-type': 'application/json',
        'idempotency-key': identity,
        'content-length': Buffer.byteLength(body),
        expect: '100-continue',
      },
    });
    const answer = once(sending, 'response') as Promise<[IncomingMessage]>;
    answer.catch(() => {});
    sending.flushHeaders();
    // "100 Continue" shows that the server has begun to handle the request.
    await once(sending, 'continue');
    sending.write(body.slice(0, 50));
    return { answer, finish: () => sending.end(body.slice(50)) };
  }

  it('RUN-7 ENG-11 ING-6 an upload that has begun is completed and accepted, while new connections are refused', async () => {
    const running = await startRooftally({ config: readConfig(system.environment), roles: ['api'] });
    const { answer, finish } = await beginPush(running.address, 'begun-before');
    const stopped = running.stop();
    await eventually(
      'new connections to be refused',
      async () => (await readiness(running.address)) === null,
    );
    finish();
    const [response] = await answer;
    response.resume();
    expect([response.statusCode, response.headers.connection]).to.deep.equal([202, 'close']);
    await stopped;
  });

  async function ask(url: string, method: string, path: string) {
    const authorization = `Bearer ${system.environment.ROOFTALLY_ADMIN_TOKEN}`;
    const headers = { authorization, prefer: 'respond-async' };
    const response = await fetch(`${url}/admin/api/v1${path}`, { method, headers });
    return { status: response.status, body: (await response.json()) as Record<string, unknown> };
  }

  it('RUN-7 CON-67 a request that got 202 is finished, and another process has its result', async () => {
    const running = await startRooftally({ config: readConfig(system.environment), roles: ['api'] });
    const mayRead = Promise.withResolvers<void>();
    // The method is replaced in the class that defines it. On a subclass, `restore` would leave a copy of it behind,
    // which hides the replacements of later tests.
    const { many } = SqlRunner.prototype;
    const slow = mock.method(
      SqlRunner.prototype,
      'many',
      function (this: SqlRunner, ...args: Parameters<SqlRunner['many']>) {
        return mayRead.promise.then(() => many.apply(this, args));
      },
    );
    const { status, body } = await ask(running.address, 'GET', '/inbox').finally(() => slow.mock.restore());
    const stopped = running.stop();
    await eventually('the port to be closed', async () => (await readiness(running.address)) === null);
    mayRead.resolve();
    await stopped;
    expect(status).to.equal(202);
    expect((await ask(system.url, 'GET', `/late-answers/${body.id}`)).body.ended).to.include({ status: 200 });
  });

  it('RUN-7 an inspection that got 202 is finished', async () => {
    const running = await startRooftally({ config: readConfig(system.environment), roles: ['api'] });
    const { status, body } = await ask(running.address, 'POST', '/inspections');
    await running.stop();
    expect(status).to.equal(202);
    expect((await ask(system.url, 'GET', `/inspections/${body.runId}`)).body.endedTime).to.be.a('string');
  });

  it('RUN-7 an upload that takes too long is cut off at the time limit, and nothing is stored', async () => {
    const environment = { ...system.environment, ROOFTALLY_SHUTDOWN_TIMEOUT_MS: '200' };
    const running = await startRooftally({ config: readConfig(environment), roles: ['api'] });
    const { answer } = await beginPush(running.address, 'never-ends');
    const cut = answer.then(
      () => 'answered',
      () => 'cut',
    );
    await running.stop();
    expect(await cut).to.equal('cut');
    const kept = await system.store.many(
      sql`SELECT 1 FROM ${Pushes} WHERE ${Pushes.idempotencyKey} = 'never-ends'`,
    );
    expect(kept).to.deep.equal([]);
  });
});
