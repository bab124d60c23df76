/**
 * `/metrics` of three running instances that share one database. By their index in `addresses()`: 0 has all roles and
 * is the elected scheduler at first, 1 is a worker, and 2 is another scheduler. The first test passes the lead to 2.
 */

import { expect } from 'chai';
import { readConfig } from '../../config/config.ts';
import { LEADER_NAME } from '../../src/engine/scheduler/scheduler.ts';
import { type Running, startRooftally } from '../../src/main.ts';
import type { Role } from '../../src/process/options.ts';
import { sql } from '../../src/store/statement.ts';
import { stepDown } from '../../src/store/tasks/leaders.ts';
import { fetchMetrics } from '../support/api/metrics.ts';
import { addUser, signedInAs } from '../support/api/users.ts';
import { Leaders } from '../support/database/tables.ts';
import { makePartner } from '../support/rows/factory.ts';
import { makeRoofs } from '../support/rows/roofs.ts';
import { getStack } from '../support/run/servers.ts';
import {
  ADMIN_TOKEN,
  push,
  startTestSystem,
  type TestSystem,
  until,
  untilDone,
} from '../support/system/rooftally.ts';

const DEADLINE_MS = 30_000;

async function scrape(address: string): Promise<Map<string, number>> {
  const text = await fetchMetrics(address);
  const samples = text.split('\n').filter((line) => line.startsWith('rooftally_'));
  return new Map(
    samples.map((line) => {
      const end = line.lastIndexOf(' ');
      return [line.slice(0, end), Number(line.slice(end + 1))];
    }),
  );
}

const TASKS = 'rooftally_tasks{stage="bill-station",type="PARTNER_STATION_BILL",status="WAITING"}';

describe('metrics: several processes', () => {
  let system: TestSystem;
  let others: Running[];
  const start = (role: Role, environment: Readonly<Record<string, string>> = {}) =>
    startRooftally({
      config: readConfig({ ...system.environment, ROOFTALLY_WORKER_NAME: `another ${role}`, ...environment }),
      roles: [role],
    });

  before(async () => {
    system = await startTestSystem();
    others = [await start('worker'), await start('scheduler')];
  });
  after(async () => {
    for (const running of others) await running.stop();
    await system.stop();
  });

  const addresses = () => [system.url, ...others.map(({ address }) => address)];
  const exportingProcesses = async () => {
    const scrapes = await Promise.all(addresses().map(scrape));
    return scrapes.flatMap((samples, index) => ([...samples.keys()].some(isClusterSeries) ? [index] : []));
  };
  const untilOneExports = () =>
    until('one process to export tasks', DEADLINE_MS, async () =>
      (await exportingProcesses()).length === 1 ? true : null,
    );
  const isClusterSeries = (series: string) => series.startsWith('rooftally_tasks{');

  it('MON-1 of three processes one exports the waiting work, and another one continues when it is gone', async () => {
    await until('one process to export tasks', DEADLINE_MS, async () =>
      (await exportingProcesses()).join() === '0' ? true : null,
    );
    const [, , scheduler] = addresses();
    // The callback runs while instance 0 is stopped.
    await system.restart(async () => {
      await until('the other scheduler to export tasks', DEADLINE_MS, async () =>
        [...(await scrape(scheduler!)).keys()].some(isClusterSeries) ? true : null,
      );
    });
    expect(await exportingProcesses()).to.deep.equal([2]);
  });

  it('MON-1 a scheduler that is alive but has lost the lead stops exporting the waiting work', async () => {
    await untilOneExports();
    await system.store.change(
      sql`UPDATE ${Leaders}
             SET ${Leaders.holder} = 'elsewhere', ${Leaders.leaseEnd} = SYSDATE(3) + INTERVAL 40 SECOND`,
    );
    try {
      await until('no process to export tasks', DEADLINE_MS, async () =>
        (await exportingProcesses()).length === 0 ? true : null,
      );
    } finally {
      await stepDown(system.store, LEADER_NAME, 'elsewhere');
    }
    await untilOneExports();
  });

  it('MON-4 requests by route and status, pushes by result, and rows and rent by receipt are exported', async () => {
    const roofs = await makeRoofs(system.store, { stations: 2, months: ['2026-01'] });
    // Two bills of 120.00. They are accepted and repeated; then one bill of an unknown station is rejected.
    const good = roofs.pushOf();
    const { body } = await push(system.url, roofs.partner.key, good, 'first');
    await push(system.url, roofs.partner.key, good, 'first');
    await push(system.url, roofs.partner.key, [{ ...good[0]!, partnerStationNo: 'unknown' }]);
    await untilDone(system.url, roofs.partner.key, body.pushId);
    await fetch(`${system.url}/api/v1/pushes`, { method: 'POST' });
    await fetch(`${system.url}/nowhere/1`);
    await fetch(`${system.url}/nowhere/2`);
    await fetch(`${system.url}/admin/api/v1/pushes/17`);
    const samples = await scrape(system.url);
    const requests = (route: string, method: string, status: number) =>
      samples.get(`rooftally_http_requests_total{route="${route}",method="${method}",status="${status}"}`);
    expect(requests('/api/v1/pushes', 'POST', 202)).to.equal(2);
    expect(requests('/api/v1/pushes', 'POST', 422)).to.equal(1);
    expect(requests('/api/v1/pushes/:pushId', 'GET', 200)).to.be.at.least(1);
    expect(requests('other', 'GET', 404)).to.equal(2);
    const routes = new Set([...samples.keys()].map((series) => /route="([^"]*)"/.exec(series)?.[1]));
    expect(
      [...routes].filter((route) => /\/\d/.test(route ?? '')),
      'routes with ids',
    ).to.deep.equal([]);
    for (const [series, value] of [
      ['pushes_total{result="ACCEPTED"}', 1],
      ['pushes_total{result="REPEATED"}', 1],
      ['pushes_total{result="REJECTED"}', 1],
      ['push_rows_total{receipt="accepted"}', 2],
      ['push_rows_total{receipt="refused"}', 1],
      ['push_rent_yuan_total{receipt="accepted"}', 240],
      ['push_rent_yuan_total{receipt="refused"}', 120],
    ] as const)
      expect(samples.get(`rooftally_${series}`), series).to.equal(value);
  });

  it('MON-4 connections of the pool and the memory of Redis are exported', async () => {
    const samples = await until('the memory of Redis', DEADLINE_MS, async () => {
      const scrapes = await Promise.all(addresses().map(scrape));
      return scrapes.find((found) => found.has('rooftally_redis_memory_used_bytes')) ?? null;
    });
    expect(samples.get('rooftally_redis_memory_used_bytes')).to.be.above(0);
    expect(samples.get('rooftally_redis_memory_max_bytes')).to.be.above(0);
    // 32 is the default of ROOFTALLY_DATABASE_POOL.
    expect(samples.get('rooftally_database_connections_max')).to.equal(32);
    expect(samples.get('rooftally_database_connections{state="used"}')).to.be.within(0, 32);
    expect(samples.get('rooftally_database_connection_waits')).to.equal(0);
  });

  it('MON-2 while MySQL does not answer, all processes report it, and the last figures of waiting work are still exported', async () => {
    await untilOneExports();
    const before = await scrape(addresses()[2]!);
    expect(before.get('rooftally_database_up')).to.equal(1);
    getStack().mysql.freeze();
    try {
      const scrapes = await Promise.all(addresses().map(scrape));
      expect(scrapes.map((samples) => samples.get('rooftally_database_up'))).to.deep.equal([0, 0, 0]);
      expect(scrapes.map((samples) => samples.get('rooftally_redis_up'))).to.deep.equal([1, 1, 1]);
      expect(scrapes.filter((samples) => samples.has(TASKS))).to.have.length(1);
    } finally {
      getStack().mysql.thaw();
    }
    await until('the database to be up', DEADLINE_MS, async () =>
      (await scrape(system.url)).get('rooftally_database_up') === 1 ? true : null,
    );
  });

  it('MON-10 on the partners’ port the metrics need a token, whatever the headers say; a partner’s key is none', async () => {
    const { key } = await makePartner(system.store);
    const admin = signedInAs(ADMIN_TOKEN, await addUser(system.store, 'Li', ['admin']));
    const created = await fetch(`${system.url}/admin/api/v1/program-tokens`, {
      method: 'POST',
      headers: { ...admin, origin: system.url, 'content-type': 'application/json' },
      body: JSON.stringify({ name: 'prometheus', roles: ['viewer'] }),
    });
    const { token } = (await created.json()) as { token: string };
    for (const proxy of [{}, { 'x-forwarded-for': '203.0.113.9' }])
      for (const [credentials, status] of [
        [{}, 401],
        [{ authorization: `Bearer ${key}` }, 401],
        [{ authorization: `Bearer ${token}` }, 200],
        [{ authorization: `Bearer ${ADMIN_TOKEN}` }, 200],
        [admin, 200],
      ] as const) {
        const headers = { ...proxy, ...credentials } as Record<string, string>;
        const answer = await fetch(`${system.url}/metrics`, { headers });
        const hasFigures = (await answer.text()).includes('rooftally_database_up');
        expect([answer.status, hasFigures], JSON.stringify(headers)).to.deep.equal([status, status === 200]);
      }
  });

  it('MON-7 MON-10 metrics can have a separate port, which needs no token, and are then not served at the other one', async () => {
    const running = await start('api', { ROOFTALLY_METRICS_PORT: '0' });
    try {
      expect(running.metricsAddress).to.not.equal(running.address);
      expect(await (await fetch(`${running.metricsAddress}/metrics`)).text()).to.match(
        /^rooftally_database_up 1$/m,
      );
      expect((await fetch(`${running.address}/metrics`)).status).to.equal(404);
      expect((await fetch(`${running.metricsAddress}/api/v1/pushes`)).status).to.equal(404);
    } finally {
      await running.stop();
    }
  });
});
