/**
 * Faults of a shared database, and what the log says about them (RUN-57, ENG-27). The test has its own MySQL and Redis,
 * and one Rooftally with all roles, whose log lines are in `lines`.
 */

import { expect } from 'chai';
import { type Connection, createConnection } from 'mysql2/promise';
import { readConfig } from '../../config/config.ts';
import { TaskStatus } from '../../src/domain/tasks/task-status.ts';
import { type Running, startRooftally } from '../../src/main.ts';
import type { Stack } from '../../src/stack/embedded-stack.ts';
import { pick, sql } from '../../src/store/statement.ts';
import type { Store } from '../../src/store/store.ts';
import { openTestStore, type TestStore } from '../support/database/database.ts';
import { PartnerBills } from '../support/database/tables.ts';
import { eventually } from '../support/engine/engine.ts';
import { countTasks, listTasks } from '../support/engine/tasks.ts';
import { whileFullOfConnections, whileSet } from '../support/faults/server-faults.ts';
import { TEST_KEYS_SETTING } from '../support/rows/payees.ts';
import { makeRoofs, type Roofs } from '../support/rows/roofs.ts';
import { noteFigure } from '../support/run/figures.ts';
import { sizeOf } from '../support/run/full-run.ts';
import { removeSmallStack, startSmallStack } from '../support/servers/small-stack.ts';
import { assertConsistent, placesOf, push, untilDone } from '../support/system/rooftally.ts';

const INSTANCE = 'night';
const STATIONS = sizeOf({ short: 4, full: 200 });
const DEADLINE = { deadlineMs: 120_000, everyMs: 100 };

type Line = Readonly<Record<string, unknown>> & { readonly msg: string };

describe('a bad night', function () {
  this.timeout(300_000);
  let stack: Stack;
  let database: TestStore;
  let store: Store;
  let running: Running;
  let roofs: Roofs;
  /** The session of another program. */
  let other: Connection | undefined;
  const lines: Line[] = [];
  let rent = 100;

  before(async () => {
    stack = await startSmallStack(INSTANCE);
    database = await openTestStore({}, { serverUrl: stack.databaseUrl });
    store = database.store;
    const addresses = {
      DATABASE_URL: database.databaseUrl,
      REDIS_URL: stack.redisUrl,
      ROOFTALLY_SECRET_KEYS: TEST_KEYS_SETTING,
    };
    running = await startRooftally({
      config: readConfig({ ...addresses, ROOFTALLY_PORT: '0', ROOFTALLY_DRAIN_MS: '0' }),
      roles: ['api', 'worker', 'scheduler'],
      logTo: { write: (line) => lines.push(JSON.parse(line)) },
    });
    roofs = await makeRoofs(store, { stations: STATIONS, months: ['2026-01'] });
    await untilComplete(await pushBills());
    expect(await untilLogged('scheduler elected')).to.include({ formerWorker: null });
  });
  beforeEach(() => {
    lines.length = 0;
  });
  afterEach(() => other?.destroy());
  after(async () => {
    await running?.stop();
    await database?.drop();
    await stack?.stop();
    removeSmallStack(INSTANCE);
  });

  async function pushBills(only?: readonly number[]): Promise<string> {
    rent += 1;
    const stations = roofs.pushOf(() => ({ rent: `${rent}.00` }), only);
    return (await push(running.address, roofs.partner.key, stations)).body.pushId;
  }

  async function untilComplete(pushId: string): Promise<void> {
    const { state } = await untilDone(running.address, roofs.partner.key, pushId, DEADLINE.deadlineMs);
    expect(state).to.equal('COMPLETE');
  }

  const logged = (msg: string, fields = {}) =>
    lines.filter(
      (line) => line.msg === msg && Object.entries(fields).every(([name, value]) => line[name] === value),
    );
  const untilLogged = (msg: string, fields = {}) =>
    eventually(`the line "${msg}"`, () => logged(msg, fields)[0], DEADLINE);
  const secondsSince = (ms: number) => ((performance.now() - ms) / 1000).toFixed(1);

  it('ENG-27 RUN-57 one locked bill delays only its own station, which finishes by itself afterwards', async () => {
    const { id } = await store.one(
      sql`SELECT ${pick(PartnerBills, 'id')} FROM ${PartnerBills} ORDER BY ${PartnerBills.id} LIMIT 1`,
    );
    const lock = sql`SELECT 1 FROM ${PartnerBills} WHERE ${PartnerBills.id} = ${id} FOR UPDATE`;
    other = await createConnection(database.databaseUrl);
    await other.beginTransaction();
    await other.query(lock.text, [...lock.values]);
    const startedMs = performance.now();
    const pushId = await pushBills();
    await eventually(
      'the others are done',
      async () => (await placesOf(store, pushId)).CURRENT === STATIONS - 1,
      DEADLINE,
    );
    noteFigure(`${STATIONS - 1} bills beside a locked one`, `${secondsSince(startedMs)} s`);
    const waiting = { pushId, status: TaskStatus.PENDING, errorCode: 'LOCK_WAIT' };
    const { taskCode } = await eventually(
      'the task shows its reason',
      async () => (await listTasks(store, waiting))[0],
      DEADLINE,
    );
    await untilLogged('task waits for a lock', { taskCode });

    await other.rollback();
    await untilComplete(pushId);
    await untilLogged('task done after waiting for a lock', { taskCode });
    expect(await countTasks(store, { retryCount: sql`> 0` })).to.equal(0);
  });

  it('ENG-27 after a table was locked, new and waiting pushes complete, and no attempt is counted', async () => {
    other = await createConnection(database.databaseUrl);
    await other.query(`LOCK TABLES ${PartnerBills.text} READ`);
    const waiting = await pushBills();
    await eventually(
      'all tasks wait',
      async () =>
        (await countTasks(store, { busySince: sql`IS NOT NULL`, outageSince: sql`IS NOT NULL` })) ===
        STATIONS,
      DEADLINE,
    );
    await other.query('UNLOCK TABLES');
    const startedMs = performance.now();
    await untilComplete(await pushBills([0]));
    noteFigure('a new push of one bill after a table was unlocked', `${secondsSince(startedMs)} s`);
    await untilComplete(waiting);
    expect(await countTasks(store, { retryCount: sql`> 0` })).to.equal(0);
    await assertConsistent(store);
  });

  /** After its first line, the outage's errors are only counted. */
  async function expectOneOutage(server: string, cause: string): Promise<Line> {
    const ended = await untilLogged('outage ended', { server });
    const [began, ...repeated] = logged('outage began', { server });
    expect([began?.cause, repeated]).to.deep.equal([cause, []]);
    expect(ended).to.have.property('seconds').at.least(0);
    const between = lines.slice(lines.indexOf(began!), lines.indexOf(ended));
    expect(
      between.filter(({ msg }) => msg === 'request failed' || msg === 'recoverable error'),
    ).to.deep.equal([]);
    return ended;
  }

  it('RUN-57 an outage of MySQL has one line at its start, and one at its end with the number of its errors', async () => {
    await stack.mysql.kill();
    await untilLogged('outage began');
    for (let time = 0; time < 5; time++)
      expect((await push(running.address, roofs.partner.key, roofs.pushOf())).status).to.equal(503);
    await stack.mysql.start();
    expect(await expectOneOutage('MySQL', 'unreachable'))
      .to.have.property('errors')
      .at.least(5);
    await untilComplete(await pushBills());
    expect(logged('scheduler elected'), 'the same process leads').to.deep.equal([]);
  });

  it('RUN-57 so has an outage of Redis', async () => {
    await stack.redis.kill();
    await untilLogged('outage began');
    const pushId = await pushBills();
    await stack.redis.start();
    await expectOneOutage('Redis', 'unreachable');
    await untilComplete(pushId);
  });

  it('RUN-57 a read-only MySQL is an outage with its own cause', async () => {
    await whileSet(store, 'super_read_only', 'ON', () => untilLogged('outage began'));
    await store.change(sql`SET GLOBAL read_only = OFF`);
    await expectOneOutage('MySQL', 'not writable');
  });

  it('RUN-7 RUN-57 if MySQL has no free connection, readiness and the log name this cause', async () => {
    await whileFullOfConnections(store, await database.openAnother(), async () => {
      const answer = await eventually(
        'the cause is known',
        async () => {
          const body = (await (await fetch(`${running.address}/readyz`)).json()) as { causes?: object };
          return body.causes !== undefined && body;
        },
        DEADLINE,
      );
      expect(answer).to.deep.equal({
        status: 'not ready',
        checks: { database: 'unreachable', spool: 'ok', redis: 'ok' },
        causes: { database: 'too many connections' },
      });
      await untilLogged('outage began');
    });
    await expectOneOutage('MySQL', 'too many connections');
  });
});
