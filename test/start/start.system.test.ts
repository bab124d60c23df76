/**
 * Starts and stops Rooftally with real servers: what it refuses, what each role serves, and what a stop leaves open.
 */

import { type ChildProcess, spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { Server } from 'node:http';
import { mock } from 'node:test';
import { fileURLToPath } from 'node:url';
import { Worker } from 'bullmq';
import { expect } from 'chai';
import type { Express } from 'express';
import { Redis } from 'ioredis';
import { METRICS_PAGE } from '../../bin/generate/metrics-page.ts';
import { readConfig } from '../../config/config.ts';
import { ConfigError } from '../../config/config-error.ts';
import { STAGES } from '../../src/domain/tasks/stage.ts';
import { TaskStatus } from '../../src/domain/tasks/task-status.ts';
import { Failure } from '../../src/errors/errors.ts';
import { type Running, startRooftally } from '../../src/main.ts';
import type { Role } from '../../src/process/options.ts';
import type { Stack } from '../../src/stack/embedded-stack.ts';
import { AS, sql } from '../../src/store/statement.ts';
import { fetchMetrics } from '../support/api/metrics.ts';
import { openTestStore, type TestStore } from '../support/database/database.ts';
import { Audits, Leaders, PartnerBills, Slots } from '../support/database/tables.ts';
import { eventually } from '../support/engine/engine.ts';
import { listTasks } from '../support/engine/tasks.ts';
import { insertRow, makePartner } from '../support/rows/factory.ts';
import { TEST_KEYS_SETTING } from '../support/rows/payees.ts';
import { makeRoofs } from '../support/rows/roofs.ts';
import { getStack } from '../support/run/servers.ts';
import { removeSmallStack, startSmallStack } from '../support/servers/small-stack.ts';
import {
  askControl,
  askControlOrThrow,
  push,
  startTestSystem,
  untilDone,
} from '../support/system/rooftally.ts';
import { BARE_ENVIRONMENT } from '../support/system/served.ts';

const MAIN = fileURLToPath(new URL('../../src/cli/main.ts', import.meta.url));

describe('starting and stopping', () => {
  /** A separate Redis, because the tests change its settings and count its clients. */
  let stack: Stack;
  let redis: Redis;
  let testStore: TestStore;
  before(async () => {
    stack = await startSmallStack('start', { databaseUrl: getStack().databaseUrl });
    redis = new Redis(stack.redisUrl);
    testStore = await openTestStore();
  });
  after(async () => {
    redis.disconnect();
    await testStore.drop();
    await stack.stop();
    removeSmallStack('start');
  });

  const environment = (overrides: Readonly<Record<string, string>> = {}): Record<string, string> => ({
    DATABASE_URL: testStore.databaseUrl,
    REDIS_URL: stack.redisUrl,
    ROOFTALLY_REDIS_PREFIX: `test-${randomBytes(6).toString('hex')}`,
    ROOFTALLY_PORT: '0',
    ROOFTALLY_DRAIN_MS: '0',
    ROOFTALLY_LOG_LEVEL: 'silent',
    ROOFTALLY_ADMIN_TOKEN: 'test-admin-token-0001',
    ROOFTALLY_SCAN_INTERVAL_MS: '250',
    // The tests share a database, in which one of them stores a signing secret.
    ROOFTALLY_SECRET_KEYS: TEST_KEYS_SETTING,
    ...overrides,
  });
  const start = (
    roles: readonly Role[],
    overrides: Readonly<Record<string, string>> = {},
  ): Promise<Running> => startRooftally({ config: readConfig(environment(overrides)), roles });
  const refusalOf = (starting: Promise<Running>): Promise<Failure> =>
    starting.then(
      async (running) => {
        await running.stop();
        return expect.fail('it started');
      },
      (error: Failure) => error,
    );

  /** Counts the connections to Redis and to the database, without the two that this function uses. */
  async function countConnections(
    databaseUrl = testStore.databaseUrl,
  ): Promise<[redis: number, database: number]> {
    const clients = (await redis.client('LIST')) as string;
    const name = new URL(databaseUrl).pathname.slice(1);
    const { n } = await testStore.store.one(
      sql`SELECT COUNT(*) ${AS.text('n')} FROM information_schema.processlist
           WHERE db = ${name} AND id <> CONNECTION_ID()`,
    );
    return [clients.trim().split('\n').length - 1, Number(n)];
  }

  describe('refused configurations', () => {
    for (const policy of ['allkeys-lru', 'volatile-ttl']) {
      it(`RUN-3 a Redis that may evict keys (${policy}) is refused with instructions`, async () => {
        await redis.config('SET', 'maxmemory-policy', policy);
        try {
          const refusal = await refusalOf(start(['worker']));
          expect(refusal)
            .to.be.instanceOf(Failure)
            .and.include({ code: 'REDIS_NOT_READY', retryable: false });
          expect(refusal.message).to.include(policy).and.to.include('set "maxmemory-policy noeviction"');
        } finally {
          await redis.config('SET', 'maxmemory-policy', 'noeviction');
        }
      });
    }

    it('RUN-3 a database without a required unique key is refused with the statement that creates it, and no connection stays open', async () => {
      const broken = await openTestStore();
      try {
        await broken.store.change(sql`ALTER TABLE ${PartnerBills} DROP INDEX uk_partner_bill`);
        const before = await countConnections(broken.databaseUrl);
        const refusal = await refusalOf(
          start(['api', 'worker', 'scheduler'], { DATABASE_URL: broken.databaseUrl }),
        );
        expect(refusal).to.be.instanceOf(Failure).and.include({ code: 'DATABASE_NOT_READY' });
        expect(refusal.message).to.include(
          'unique key uk_partner_bill of table fi_customer_bill_partner is missing',
        );
        expect(refusal.message).to.include(`ALTER TABLE ${PartnerBills.text} ADD UNIQUE KEY uk_partner_bill`);
        await eventually('its connections to be closed', async () =>
          (await countConnections(broken.databaseUrl)).every((count, index) => count <= before[index]!),
        );
      } finally {
        await broken.drop();
      }
    });

    it('RUN-3 an address that is already in use is refused, and no connection stays open', async () => {
      const first = await start(['scheduler']);
      const before = await countConnections();
      const outcome = await refusalOf(
        start(['worker', 'scheduler'], { ROOFTALLY_PORT: new URL(first.address).port }),
      );
      expect((outcome as { code?: string }).code).to.equal('EADDRINUSE');
      await eventually(
        'its connections to be closed',
        async () => (await countConnections())[0] <= before[0],
      );
      await first.stop();
    });

    it('IDS-2 a database that another installation has used is refused', async () => {
      // An empty database would take the new number. With any data, it stays with installation 0.
      await insertRow(testStore.store, Audits, {
        actor: 'Lin',
        action: 'SIGN_IN',
        target: 'console',
      });
      expect(await refusalOf(start(['worker'], { ROOFTALLY_INSTALLATION: '3' }))).to.include({
        code: 'OTHER_INSTALLATION',
      });
    });

    it('RUN-3 all errors in a configuration are reported together, each by name', () => {
      const wrong = {
        REDIS_URL: 'http://example.com',
        ROOFTALLY_PORT: '99999',
        ROOFTALLY_LOG_LEVEL: 'loud',
        ROOFTALLY_WAKE_ENABLED: 'maybe',
        ROOFTALLY_WAKE_SHARE: '2',
        ROOFTALLY_SLICE_MS: '-1',
        ROOFTALLY_ACTOR_CONCURRENCY: 'four',
        ROOFTALLY_ADMIN_TOKEN: 'tell-nobody',
        ROOFTALLY_REDIS_PREFIX: 'With Blanks',
        ROOFTALLY_DATABASE_POOL: '1',
        ROOFTALLY_SLOT_LEASE_MS: '1000',
        ROOFTALLY_STATION_LEASE_MS: '10',
        ROOFTALLY_IDENTITY_DAYS: '0.5',
      };
      const names = ['DATABASE_URL', ...Object.keys(wrong)];
      try {
        readConfig({ ...wrong, DATABASE_URL: '' });
        expect.fail('it was accepted');
      } catch (error) {
        expect(error).to.be.instanceOf(ConfigError);
        const { faults, message } = error as ConfigError;
        expect(faults.map((fault) => /^\w+/.exec(fault)?.[0])).to.have.members(names);
        for (const name of names) expect(message).to.include(name);
        expect(message, 'a token is not shown').to.not.include('tell-nobody');
      }
    });

    it('RUN-3 an unknown setting is refused with a suggestion; empty settings and those of Kubernetes are ignored', () => {
      const faultsOf = (names: Readonly<Record<string, string>>) => {
        try {
          readConfig({ ...environment(), ...names });
          return [];
        } catch (error) {
          return (error as ConfigError).faults;
        }
      };
      expect(
        faultsOf({ ROOFTALLY_SCAN_INTERVALL_MS: '1', ROOFTALLY_WHATEVER_ELSE: '1', ROOFTALLY_SLICE_MS: '0' }),
      ).to.have.members([
        'ROOFTALLY_SCAN_INTERVALL_MS is not known; did you mean ROOFTALLY_SCAN_INTERVAL_MS?',
        'ROOFTALLY_WHATEVER_ELSE is not known; remove it',
        'ROOFTALLY_SLICE_MS: Too small: expected number to be >0',
      ]);
      expect(faultsOf({ ROOFTALLY_SCAN_INTERVALL_MS: '1' })).to.have.length(1);
      const kubernetesVariables = {
        ROOFTALLY_API_SERVICE_HOST: '10.0.0.1',
        ROOFTALLY_API_PORT_8080_TCP_ADDR: '10.0.0.1',
      };
      expect(
        faultsOf({
          ROOFTALLY_OLD: '',
          // Variables that begin with ROOFTALLY_TEST_ belong to the test suite, and are ignored too.
          ROOFTALLY_TEST_LANE: '2',
          ...kubernetesVariables,
          ROOFTALLY_API_PORT: 'tcp://10.0.0.1:8080',
        }),
      ).to.deep.equal([]);
    });

    it('RUN-6 RUN-3 proxies can be a number, addresses or networks; a value that trusts every address is refused', () => {
      const trusted = (text: string) =>
        readConfig(environment({ ROOFTALLY_TRUST_PROXY: text })).http.trustProxy;
      expect(trusted('1')).to.equal(1);
      expect(trusted('loopback, 10.0.0.0/8,fd00::/8,192.0.2.7')).to.deep.equal([
        'loopback',
        '10.0.0.0/8',
        'fd00::/8',
        '192.0.2.7',
      ]);
      for (const wrong of ['true', '0', '0.0.0.0/0', '10.0.0.0/33', 'proxy.example', '10.0.0.1,'])
        expect(() => trusted(wrong), wrong).to.throw(ConfigError, 'ROOFTALLY_TRUST_PROXY');
    });

    it('ENG-6 RUN-3 the shorter turn of busy stages cannot be longer than the normal one', () => {
      const contended = { ...environment(), ROOFTALLY_SLICE_CONTENDED_MS: '500', ROOFTALLY_SLICE_MS: '100' };
      expect(() => readConfig(contended)).to.throw(ConfigError, 'ROOFTALLY_SLICE_CONTENDED_MS');
    });
  });

  it('no part of a configuration can be changed after the start', () => {
    const config = readConfig(environment());
    for (const part of [config, config.tasks, config.ingest, config.http])
      expect(Object.isFrozen(part)).to.equal(true);
  });

  for (const role of ['worker', 'scheduler'] as const) {
    it(`a ${role} only serves /healthz, /readyz and /metrics`, async () => {
      const running = await start([role]);
      try {
        const get = (path: string) => fetch(`${running.address}${path}`);
        expect(await (await get('/healthz')).json()).to.deep.equal({ status: 'ok' });
        expect(await (await get('/readyz')).json()).to.deep.equal({
          status: 'ready',
          checks: { database: 'ok', redis: 'ok' },
        });
        expect((await get('/metrics')).headers.get('content-type')).to.match(/^text\/plain/);
        for (const path of [
          '/',
          '/api/v1/pushes',
          '/api/v1/openapi.json',
          '/admin',
          '/admin/api/v1/stages',
          '/admin/queues',
        ])
          expect((await get(path)).status, path).to.equal(404);
        const pushed = await fetch(`${running.address}/api/v1/pushes`, { method: 'POST', body: '{}' });
        expect(pushed.status).to.equal(404);
      } finally {
        await running.stop();
      }
    });
  }

  it('RUN-7 if Redis is full, an API process is degraded and stays ready, but a worker is not ready', async () => {
    const [api, worker] = [await start(['api']), await start(['worker'])];
    const statusOf = async ({ address }: Running) => {
      const answer = await fetch(`${address}/readyz`);
      const { status, checks } = (await answer.json()) as { status: string; checks: { redis: string } };
      return [answer.status, status, checks.redis];
    };
    await redis.config('SET', 'maxmemory', '1');
    try {
      expect(await statusOf(api)).to.deep.equal([200, 'degraded', 'not writable']);
      expect(await statusOf(worker)).to.deep.equal([503, 'not ready', 'not writable']);
    } finally {
      await redis.config('SET', 'maxmemory', '0');
      await Promise.all([api.stop(), worker.stop()]);
    }
  });

  it('RUN-7 if Redis accepts writes but refuses wakes, a worker is not ready until it accepts them again', async () => {
    const worker = await start(['worker']);
    const statusOf = async () => (await fetch(`${worker.address}/readyz`)).status;
    try {
      await redis.acl('SETUSER', 'default', '-@scripting');
      expect(await statusOf()).to.equal(503);
      await redis.acl('SETUSER', 'default', '+@all');
      await eventually('it to be ready', async () => (await statusOf()) === 200);
    } finally {
      await redis.acl('SETUSER', 'default', '+@all');
      await worker.stop();
    }
  });

  describe('settings reach their parts', () => {
    let running: Running;
    let workers: Worker[];
    let servers: Server[];
    before(async () => {
      // The real methods still run. The `this` of their recorded calls gives the workers and servers of the process.
      const run = mock.method(Worker.prototype, 'run');
      const listen = mock.method(Server.prototype, 'listen');
      const settings = environment({
        ROOFTALLY_WORKER_NAME: 'configured',
        ROOFTALLY_REDIS_PREFIX: 'configured',
        ROOFTALLY_ACTOR_CONCURRENCY: '3',
        ROOFTALLY_JOB_LOCK_MS: '7000',
        ROOFTALLY_LEADER_LEASE_MS: '50000',
        ROOFTALLY_STATION_LEASE_MS: '23000',
        ROOFTALLY_METRICS_PORT: '0',
        ROOFTALLY_PUSH_RECEIVE_TIMEOUT_MS: '11000',
        ROOFTALLY_TRUST_PROXY: '2',
        ROOFTALLY_WAKE_ENABLED: 'false',
      });
      running = await startRooftally({
        config: readConfig(settings),
        roles: ['api', 'worker', 'scheduler'],
        chooseJobs: (jobs) => jobs.filter(({ name }) => !['inspect', 'read figures'].includes(name)),
      });
      workers = run.mock.calls.map((call) => call.this as Worker);
      servers = listen.mock.calls.map((call) => call.this as Server);
    });
    after(async () => {
      mock.reset();
      await running.stop();
    });

    it('ENG-6 each stage has a worker with the configured limits, which waits for Redis', () => {
      expect(workers.map(({ name }) => name)).to.have.members([...STAGES]);
      for (const { opts } of workers)
        expect(opts).to.nested.include({
          concurrency: 3,
          lockDuration: 7_000,
          skipVersionCheck: true,
          'connection.options.enableOfflineQueue': true,
        });
    });

    it('RUN-6 the time limit of a request is a minute longer than that of its body, proxies are trusted, and `/` leads to the console', async () => {
      // The first server has only the metrics, and so only the minute. The second has the API: 11 s + 60 s.
      expect(servers.map(({ requestTimeout }) => requestTimeout)).to.deep.equal([60_000, 71_000]);
      const app = servers[1]!.listeners('request').at(-1) as Express;
      expect(app.get('trust proxy')).to.equal(2);
      const home = await fetch(running.address, { redirect: 'manual' });
      expect(home.headers.get('location')).to.equal('/console/');
    });

    it('ENG-7 the scheduler leads under the name of its process, with the configured lease', async () => {
      const { leftS } = await eventually('the election', () =>
        testStore.store.maybeOne(
          sql`SELECT TIMESTAMPDIFF(SECOND, NOW(3), ${Leaders.leaseEnd}) ${AS.text('leftS')} FROM ${Leaders}
               WHERE ${Leaders.name} = 'scheduler' AND ${Leaders.holder} = 'configured'`,
        ),
      );
      expect(Number(leftS)).to.be.within(31, 50);
    });

    it('operators can create a key with a signing secret, and start an inspection', async () => {
      const { partnerOrgId } = await makePartner(testStore.store);
      const created = await askControl(running.address, 'POST', `/partners/${partnerOrgId}/credentials`, {
        signing: 'REQUIRED',
      });
      expect(created.status).to.equal(201);
      expect(await askControlOrThrow(running.address, 'POST', '/inspections')).to.include({
        trigger: 'HAND',
      });
    });

    it('ENG-7 ENG-18 without wakes a push completes under leases of the configured length, and a skipped job does not run', async () => {
      const scripts = mock.method(Redis.prototype, 'eval');
      const roofs = await makeRoofs(testStore.store, { stations: 1, months: ['2026-01'] });
      await push(running.address, roofs.partner.key, roofs.pushOf());
      const text = await eventually('the completion to be counted', async () => {
        const found = await fetchMetrics(running.metricsAddress);
        return /completions_total{state="COMPLETE"} [1-9]/.test(found) ? found : null;
      });
      // Disabled wakes are counted as "off". The gauge of tasks would come from the skipped job "read figures".
      expect(text)
        .to.include('outcome="off"')
        .and.not.include('outcome="sent"')
        .and.not.include('rooftally_tasks{');
      // Leases are taken by a Lua script, whose arguments include their keys and their length.
      expect(scripts.mock.calls.map((call) => call.arguments).join())
        .to.include('{configured}:lease:')
        .and.include(',23000,');
    });
  });

  it('a share of 0 sends no wakes, and an API process starts no workers', async () => {
    const run = mock.method(Worker.prototype, 'run');
    const system = await startTestSystem({ roles: ['api'], environment: { ROOFTALLY_WAKE_SHARE: '0' } });
    try {
      const roofs = await makeRoofs(system.store, { stations: 1, months: ['2026-01'] });
      await push(system.url, roofs.partner.key, roofs.pushOf());
      expect(await fetchMetrics(system.url)).to.include('outcome="off"} 1');
      expect(run.mock.callCount()).to.equal(0);
      expect(await system.store.many(sql`SELECT 1 FROM ${Leaders}`)).to.deep.equal([]);
    } finally {
      mock.reset();
      await system.stop();
    }
  });

  it('ENG-7 without wakes and without a scheduler, a worker finds the work itself', async () => {
    const environment = { ROOFTALLY_WAKE_ENABLED: 'false' };
    const system = await startTestSystem({ roles: ['api', 'worker'], environment });
    try {
      const roofs = await makeRoofs(system.store, { stations: 1, months: ['2026-01'] });
      const { pushId } = (await push(system.url, roofs.partner.key, roofs.pushOf())).body;
      expect((await untilDone(system.url, roofs.partner.key, pushId)).state).to.equal('COMPLETE');
    } finally {
      await system.stop();
    }
  });

  describe('a process with all roles', () => {
    let running: Running;
    let connectionsBefore: [number, number];
    let openBefore: string[];

    beforeEach(async () => {
      connectionsBefore = await countConnections();
      openBefore = process.getActiveResourcesInfo().sort();
      // Longer than the test's time limit, so the test fails if the stop hangs.
      running = await start(['api', 'worker', 'scheduler'], {
        ROOFTALLY_SHUTDOWN_TIMEOUT_MS: '600000',
        // Each stage is then woken separately, and has metrics of its wakes.
        ROOFTALLY_COMBINE_STAGES: 'false',
        ROOFTALLY_FIGURES_INTERVAL_MS: '250',
      });
      const roofs = await makeRoofs(testStore.store, { stations: 3, months: ['2026-01', '2026-02'] });
      const reply = await push(running.address, roofs.partner.key, roofs.pushOf());
      expect(reply.status, JSON.stringify(reply.body)).to.equal(202);
      const done = await untilDone(running.address, roofs.partner.key, reply.body.pushId);
      expect(done.state).to.equal('COMPLETE');
    });
    afterEach(() => running.stop());

    it('it migrates the database and processes work, and its metrics show this', async () => {
      // The figures are those of the scheduler's last reading. One from the middle of the work can show no waiting
      // task, while stations wait to be put into one. A reading begins with the paused partners, so one that counts
      // this partner has begun after the work ended.
      await makePartner(testStore.store, { paused: 1 });
      const text = await eventually('the metrics to say that nothing waits', async () => {
        const found = await fetchMetrics(running.address);
        if (!/^rooftally_partners_paused [1-9]/m.test(found)) return null;
        const waiting = found.match(/^rooftally_tasks\{.*status="WAITING"\} \d+$/gm) ?? [];
        return waiting.length > 0 && waiting.every((line) => line.endsWith(' 0')) ? found : null;
      });
      const series = new Map(
        text
          .split('\n')
          .filter((line) => line.startsWith('rooftally_'))
          .map((line) => [
            line.slice(0, line.lastIndexOf(' ')),
            Number(line.slice(line.lastIndexOf(' ') + 1)),
          ]),
      );
      // Each of the three stations has its own task at the first and last stage. The stages between need only one.
      for (const [stage, tasks] of [
        ['bill-station', 3],
        ['income-diff', 1],
        ['account-shard', 1],
        ['bill-snapshot', 3],
      ] as const) {
        const metricOf = (name: string, labels = '') =>
          series.get(`rooftally_${name}{stage="${stage}"${labels}}`) ?? 0;
        expect(metricOf('task_claims_total'), `claims at ${stage}`).to.be.at.least(tasks);
        expect(metricOf('task_ends_total', ',end="succeeded"'), `ends at ${stage}`).to.be.at.least(tasks);
        expect(metricOf('task_wait_seconds_count'), `waits at ${stage}`).to.be.at.least(tasks);
        expect(metricOf('task_run_seconds_count'), `runs at ${stage}`).to.be.at.least(1);
        expect(metricOf('wakes_total', ',outcome="sent"'), `wakes of ${stage}`).to.be.at.least(1);
        expect(metricOf('task_oldest_waiting_seconds'), `oldest at ${stage}`).to.equal(0);
      }
      const waiting = [...series].filter(([name]) => /^rooftally_tasks\{.*status="WAITING"/.test(name));
      expect(waiting.length).to.be.at.least(4);
      expect(
        waiting.every(([, value]) => value === 0),
        'nothing is left',
      ).to.equal(true);
      expect(series.get('rooftally_scan_seconds_count')).to.be.at.least(1);
      expect(series.get('rooftally_event_loop_lag_seconds')).to.be.at.least(0);
      const documented = [...readFileSync(METRICS_PAGE, 'utf8').matchAll(/^\| `(\w+)` \| (\w+) \|/gm)];
      expect(documented).to.not.have.length(0);
      expect(text.match(/^# TYPE rooftally_.*/gm)).to.have.members(
        documented.map(([, name, type]) => `# TYPE ${name} ${type}`),
      );
    });

    it('ENG-11 after it has stopped, no slot, role or connection is left, and a second stop has no effect', async () => {
      await running.stop();
      await running.stop();
      const held = await testStore.store.many(
        sql`SELECT ${Slots.stage} FROM ${Slots} WHERE ${Slots.holder} IS NOT NULL`,
      );
      expect(held).to.deep.equal([]);
      const leaders = await testStore.store.many(
        sql`SELECT ${Leaders.name} FROM ${Leaders} WHERE ${Leaders.holder} IS NOT NULL`,
      );
      expect(leaders).to.deep.equal([]);
      expect(await fetch(`${running.address}/healthz`).catch(() => 'refused')).to.equal('refused');
      await eventually('its connections to be closed', async () => {
        const [clients] = await countConnections();
        return clients <= connectionsBefore[0];
      });
      // Sockets are not counted, because the pool of the test's own store may have grown. Timers are counted.
      const isCounted = (name: string) =>
        !['TCPSocketWrap', 'TTYWrap', 'PipeWrap', 'ProcessWrap'].includes(name);
      await eventually('what keeps a process alive to be gone', () => {
        const open = process.getActiveResourcesInfo().filter(isCounted);
        return open.length <= openBefore.filter(isCounted).length;
      });
    });
  });

  describe('a separate process', () => {
    interface Served {
      readonly child: ChildProcess;
      readonly output: () => string;
      readonly exited: Promise<[code: number | null, signal: string | null]>;
    }
    function serve(env: Readonly<Record<string, string>>): Served {
      const child = spawn(process.execPath, [MAIN, 'serve'], {
        env: { ...BARE_ENVIRONMENT, ...env },
        stdio: ['ignore', 'pipe', 'pipe'],
      });
      let output = '';
      for (const stream of [child.stdout, child.stderr])
        stream.on('data', (chunk: Buffer) => {
          output += chunk.toString();
        });
      const exited = once(child, 'close').then(
        ([code, signal]) => [code, signal] as [number | null, string | null],
      );
      return { child, output: () => output, exited };
    }
    const addressOf = (served: Served) =>
      eventually(
        'the process to start',
        async () => {
          if (served.child.exitCode !== null) throw new Error(`it ended: ${served.output()}`);
          return /"address":"([^"]+)","msg":"started"/.exec(served.output())?.[1];
        },
        { deadlineMs: 30_000 },
      );

    for (const signal of ['SIGTERM', 'SIGINT'] as const) {
      it(`it exits with 0 after ${signal}, finishes its work, and leaves nothing behind`, async () => {
        const before = await countConnections();
        const served = serve(environment({ ROOFTALLY_LOG_LEVEL: 'info' }));
        try {
          const address = await addressOf(served);
          const roofs = await makeRoofs(testStore.store, { stations: 2, months: ['2026-01'] });
          const reply = await push(address, roofs.partner.key, roofs.pushOf());
          expect(reply.status).to.equal(202);
          served.child.kill(signal);
          expect(await served.exited).to.deep.equal([0, null]);
        } finally {
          served.child.kill('SIGKILL');
        }
        expect(await listTasks(testStore.store, { status: TaskStatus.RUNNING })).to.deep.equal([]);
        const heldSlots = await testStore.store.many(
          sql`SELECT ${Slots.slotNo} FROM ${Slots} WHERE ${Slots.holder} IS NOT NULL`,
        );
        expect(heldSlots).to.deep.equal([]);
        expect((await countConnections())[0]).to.be.at.most(before[0]);
      });
    }

    it('RUN-3 with a wrong configuration it exits with 1 and explains the error without a stack trace', async () => {
      const served = serve({ ...environment(), ROOFTALLY_PORT: 'none', REDIS_URL: 'redis' });
      expect(await served.exited).to.deep.equal([1, null]);
      expect(served.output()).to.include('ROOFTALLY_PORT').and.to.include('REDIS_URL');
      expect(served.output()).to.not.match(/^\s+at /m);
    });
  });
});
