/**
 * The queries behind the metrics: what they count, how often they run, and how many rows they read.
 *
 * Tasks are at `bill-station` and have eight attempts by default. Those of `makeTask` have been due for a minute,
 * those of `makeTasks` for an hour. The tests share one database, and most leave their rows in it. Names that end in
 * `S` are seconds.
 */
import { expect } from 'chai';
import { rules } from '../../src/actions/inspection/all.ts';
import { inspect } from '../../src/actions/inspection/inspect.ts';
import { readInspection, readWork } from '../../src/actions/monitoring/figures.ts';
import { createMonitoring, type MonitoringDependencies } from '../../src/actions/monitoring/monitoring.ts';
import { STAGES } from '../../src/domain/tasks/stage.ts';
import { TaskStatus } from '../../src/domain/tasks/task-status.ts';
import { readRedisMemory } from '../../src/engine/leases/redis.ts';
import { LEADER_NAME } from '../../src/engine/scheduler/scheduler.ts';
import type { Db } from '../../src/store/db.ts';
import { findHistoryLength } from '../../src/store/history-length.ts';
import { beginInspection } from '../../src/store/inspection/inspections.ts';
import { readPoolFigures } from '../../src/store/pool-figures.ts';
import { row, sql } from '../../src/store/statement.ts';
import type { Store } from '../../src/store/store.ts';
import { tryLead } from '../../src/store/tasks/leaders.ts';
import { openTestStore, type TestStore, withRollback } from '../support/database/database.ts';
import {
  Handovers,
  InspectionResults,
  InspectionRuns,
  Leaders,
  OpenPushes,
  Partners,
  Pushes,
  Slots,
  StageControls,
  Tasks,
} from '../support/database/tables.ts';
import { withStoppedClock } from '../support/engine/clock.ts';
import { makeEngine, makeSlots, makeTask, makeTasks } from '../support/engine/engine.ts';
import { setStagePaused } from '../support/engine/stage-pauses.ts';
import { removeTasks } from '../support/engine/tasks.ts';
import { type Columns, changeRow, insertRow, insertRows, makePartner } from '../support/rows/factory.ts';
import { listExportedFigures } from './exported-figures.ts';

const HOUR_S = 3_600;

describe('metrics: queries', () => {
  let testStore: TestStore;
  let store: Store;
  before(async () => {
    testStore = await openTestStore({}, { isNew: true });
    store = testStore.store;
  });
  after(() => testStore.drop());

  /** The monitoring of a process named "test". `own` is the connection that its scrapes use. */
  const monitor = (own: Db, redis: MonitoringDependencies['redis']) =>
    createMonitoring({
      store,
      monitoringStore: own,
      redis,
      redisPrefix: 'test',
      worker: 'test',
      webhooks: [],
      figuresEveryMs: 5_000,
      onWarning: () => {},
    });
  const scrape = (...servers: Parameters<typeof monitor>) => monitor(...servers).registry.metrics();
  const stageOf = async (stage: string) =>
    (await readWork(store)).stages.find((figures) => figures.stage === stage)!;

  describe('open work', () => {
    let busy: string;
    let paused: string;
    before(async () => {
      await removeTasks(store);
      busy = (await makePartner(store, { org_code: 'BUSY' })).partnerOrgId;
      paused = (await makePartner(store, { org_code: 'PAUSED', paused: 1 })).partnerOrgId;
      await makeTasks(store, ['a', 'b', 'c'], { partner_org_id: busy });
      await makeTask(store, 'paused', { partner_org_id: paused, due_in_s: -3 * HOUR_S });
      await makeTask(store, 'failed', { partner_org_id: busy, status: TaskStatus.FAILED, retry_count: 8 });
      await makeTask(store, 'later', { partner_org_id: busy, stage: 'lock-release', due_in_s: HOUR_S });
      await makeSlots(store, 2, busy);
      await store.change(
        sql`UPDATE ${Slots} SET ${Slots.holder} = 'w', ${Slots.taskIds} = '["1", "2"]' WHERE ${Slots.slotNo} = 2`,
      );
    });
    after(async () => {
      for (const table of [Tasks, Slots, StageControls, Partners])
        await store.change(sql`DELETE FROM ${table}`);
    });

    it('MON-1 the tasks of every stage are counted by status; work of a paused partner does not count as late', async () => {
      const { stages, pausedPartners } = await readWork(store);
      expect(stages.map(({ stage }) => stage)).to.deep.equal([...STAGES]);
      const { waiting, running, failed, oldestS, pausedOldestS } = await stageOf('bill-station');
      // Waiting are a, b, c and "paused". Running tasks are counted from the two ids in the slot.
      expect({ waiting, running, failed }).to.deep.equal({ waiting: 4, running: 2, failed: 1 });
      expect(oldestS).to.be.within(HOUR_S, 2 * HOUR_S);
      expect(pausedOldestS).to.be.at.least(3 * HOUR_S);
      expect(pausedPartners).to.equal(1);
      expect((await stageOf('lock-release')).oldestS, 'not due yet').to.equal(0);
    });

    it('MON-11 a stopped task counts as stopped, with the age of its stop, and a failed one that waits as retrying', async () => {
      const stage = 'account-full';
      await makeTask(store, 'stopped', { stage, activation: 0, update_time: '2026-01-01' });
      await makeTask(store, 'retrying', { stage, status: TaskStatus.FAILED, retry_count: 1 });
      const figures = await stageOf(stage);
      expect(figures).to.include({ waiting: 1, retrying: 1, failed: 0, stopped: 1 });
      expect(figures.stoppedS).to.be.above(HOUR_S);
      await removeTasks(store, { stage });
    });

    it('MON-9 busy slots count, and free slots as far as due tasks fill them; paused work does not', async () => {
      const slotsAt = async (stage: string) => (await stageOf(stage)).slotsWithWork;
      await makeSlots(store, 4, paused);
      await makeSlots(store, 4, busy, 'lock-release');
      expect(await slotsAt('bill-station'), 'the busy slot, and one for a, b and c').to.equal(2);
      expect(await slotsAt('lock-release'), 'not due yet').to.equal(0);
      await makeTask(store, 'due', { partner_org_id: busy, stage: 'lock-release' });
      expect(await slotsAt('lock-release'), 'one due task').to.equal(1);
      await makeTasks(store, [...'vwxyz'], { partner_org_id: busy, stage: 'lock-release' });
      expect(await slotsAt('lock-release'), 'more tasks than slots').to.equal(4);
      await changeRow(store, Slots, { stage: 'lock-release', slot_no: 4 }, { retired: 1 });
      expect(await slotsAt('lock-release'), 'one slot is retired').to.equal(3);
      for (const taskCode of ['due', ...'vwxyz']) await removeTasks(store, { taskCode });

      const first = { stage: 'lock-release', slot_no: 1 };
      await changeRow(store, Slots, first, { holder: 'w', task_ids: '[]' });
      expect(await slotsAt('lock-release'), 'held without a task').to.equal(0);
      await changeRow(store, Slots, first, { task_ids: '["3"]' });
      expect(await slotsAt('lock-release'), 'only a running task').to.equal(1);
      await setStagePaused(store, 'lock-release', true, 'a person');
      expect(await slotsAt('lock-release'), 'paused').to.equal(0);
      await setStagePaused(store, 'lock-release', false, 'a person');
    });

    it('MON-1 a paused stage shows the time since its first pause, and its tasks do not count as late', async () => {
      await setStagePaused(store, 'bill-station', true, 'a person');
      await store.change(
        sql`UPDATE ${StageControls} SET ${StageControls.pausedSince} = NOW(3) - INTERVAL 2 HOUR`,
      );
      await setStagePaused(store, 'bill-station', true, 'another person');
      const { oldestS, pausedS } = await stageOf('bill-station');
      expect(oldestS).to.equal(0);
      expect(pausedS).to.be.within(2 * HOUR_S, 3 * HOUR_S);
      await setStagePaused(store, 'bill-station', false, 'a person');
      expect((await stageOf('bill-station')).pausedS).to.equal(0);
    });

    it('MON-1 the partners with the most waiting tasks are listed by their codes', async () => {
      expect((await readWork(store)).largestBacklogs).to.deep.equal([
        // a, b, c and "later".
        { partner: 'BUSY', tasks: 4 },
        { partner: 'PAUSED', tasks: 1 },
      ]);
    });

    it('MON-1 a committed station that is in no message yet counts as waiting for the comparison', async () => {
      const pushId = '77';
      await insertRow(store, Pushes, {
        push_id: pushId,
        partner_org_id: busy,
        idempotency_key: 'k',
        trace_id: 't',
        code: 'ACCEPTED',
        expires_at: '2030-01-01',
      });
      await insertRow(store, OpenPushes, { push_id: pushId });
      await insertRow(store, Handovers, {
        station_task_id: 1,
        partner_org_id: busy,
        push_id: pushId,
        partner_station_no: 's',
        first_row_no: 1,
        last_row_no: 1,
        bill_count: 1,
        create_time: '2026-01-01',
      });
      await makeSlots(store, 4, busy, 'income-diff');
      expect((await stageOf('income-diff')).oldestS).to.be.above(HOUR_S);
      expect(await stageOf('income-diff')).to.include({ waiting: 1, slotsWithWork: 1 });
      await store.change(sql`UPDATE ${Handovers} SET ${Handovers.messageTaskId} = 5`);
      expect((await stageOf('income-diff')).oldestS).to.equal(0);
    });
  });

  it('INV-1 the latest finished inspection is used, with its end time', async () => {
    expect(await readInspection(store)).to.deep.equal({ inspection: { endedS: null, rules: [] } });
    await inspect(store, rules, { trigger: 'HAND' });
    const { endedS, rules: found } = (await readInspection(store)).inspection;
    expect(endedS).to.be.closeTo(Date.now() / 1_000, HOUR_S);
    expect(found).to.have.length(rules.length);
    expect(found[0]).to.deep.include({ findings: 0, broken: false });
  });

  it('MON-1 each rule has its own number of findings, and only a rule that could not be checked is broken', () =>
    withRollback(store, async (tx) => {
      const id = await beginInspection(tx, 'HAND', 'EVERYTHING');
      await changeRow(tx, InspectionRuns, { id }, { ended_time: '2033-05-18 03:33:20' });
      await insertRows(tx, InspectionResults, [
        { run_id: id, rule_code: 'A', outcome: 'FINDINGS', finding_count: 3 },
        { run_id: id, rule_code: 'B', outcome: 'BROKEN', finding_count: 0 },
      ]);
      expect((await readInspection(tx)).inspection).to.deep.equal({
        // The end time above, in seconds since 1970.
        endedS: 2_000_000_000,
        rules: [
          { rule: 'A', findings: 3, broken: false },
          { rule: 'B', findings: 0, broken: true },
        ],
      });
    }));

  it('MON-1 a stage without work has its task type, and 0 for every figure', async () => {
    const exported = listExportedFigures().filter(({ path }) => path[0] === 'stages');
    expect(await stageOf('bulk-action')).to.deep.equal({
      stage: 'bulk-action',
      taskType: 'BULK_ACTION',
      ...Object.fromEntries(exported.map(({ path }) => [path[1], 0])),
    });
  });

  it('MON-3 MON-6 every figure of a gauge is read, and no other: those of the servers at every third interval, the month at every twelfth', () =>
    withStoppedClock(async (setMs) => {
      const { jobs, figures } = monitor(store, { info: async () => '' } as never);
      const { engine } = makeEngine(store);
      const readAt: Record<string, number[]> = {};
      const intervals = [0, 1, 2, 3, 11, 12];
      for (const interval of intervals) {
        setMs(interval * 5_000);
        figures.update = (parts) => {
          for (const name of Object.keys(parts)) readAt[name] = [...(readAt[name] ?? []), interval];
        };
        for (const job of jobs) await job.runOnce(engine).then(job.settled);
      }
      // The retention job reports the pushes that it keeps (RET-1).
      const exported = listExportedFigures().filter(({ path }) => path[0] !== 'keptPushes');
      expect(readAt).to.deep.equal({
        ...Object.fromEntries(exported.map(({ path }) => [path[0], intervals])),
        // Read when at least three intervals have passed since the last reading, so not at 12.
        redisMemory: [0, 3, 11],
        historyLength: [0, 3, 11],
        backup: [0, 3, 11],
        month: [0, 12],
      });
    }));

  it('MON-5 a Redis that answers a ping but refuses writes is reported as down', async () => {
    const full = { ping: async () => 'PONG', set: () => Promise.reject(new Error('OOM')) };
    expect((await scrape(store, full as never)).split('\n')).to.include('rooftally_redis_up 0');
  });

  it('RET-1 the history length is that of InnoDB', async () => {
    expect(await findHistoryLength(store)).to.be.at.least(0);
  });

  it('MON-1 tasks that wait for the end of an outage are counted, with the longest wait', async () => {
    for (const [code, status, hours] of [
      ['waits', TaskStatus.PENDING, 1],
      ['runs', TaskStatus.RUNNING, 2],
      ['ended', TaskStatus.CANCELLED, 5],
    ] as const)
      await makeTask(store, code, { status, outage_since: new Date(Date.now() - hours * HOUR_S * 1_000) });
    await makeTask(store, 'without an outage');
    const { outageTasks, outageS } = await stageOf('bill-station');
    expect(outageTasks).to.equal(2);
    expect(outageS).to.be.closeTo(2 * HOUR_S, 60);
  });

  it('MON-1 MON-5 a failed task that will be tried again counts as waiting, not as failed', async () => {
    await makeTask(store, 'again', { stage: 'account-shard', status: TaskStatus.FAILED, retry_count: 1 });
    expect(await stageOf('account-shard')).to.include({ waiting: 1, failed: 0 });
  });

  it('MON-1 the twenty partners with the most waiting tasks are exported, but no work without a partner', async () => {
    // Partner 0 stands for work without a partner.
    for (let partner = 0; partner < 22; partner++)
      await makeTask(store, `of ${partner}`, { partner_org_id: partner });
    const partners = (await readWork(store)).largestBacklogs.map(({ partner }) => partner);
    expect(partners).to.have.length(20).and.to.not.include('0');
  });

  it('MON-1 the age of the oldest unfinished push is exported for the twenty partners that have waited longest', () =>
    withRollback(store, async (tx) => {
      await tx.change(sql`DELETE FROM ${OpenPushes}`);
      const named = (await makePartner(tx, { org_code: 'LONGEST' })).partnerOrgId;
      const pushOf = (partner: string, hours: number) => ({
        push_id: 1_000 + hours,
        partner_org_id: partner,
        idempotency_key: `key ${hours}`,
        trace_id: 't',
        code: 'ACCEPTED' as const,
        accepted_at: new Date(Date.now() - hours * HOUR_S * 1_000),
        expires_at: '2040-01-01',
      });
      const others = Array.from({ length: 21 }, (_, at) => pushOf(String(9_001 + at), 1 + at));
      const open = [...others, pushOf(named, 0), pushOf(named, 30)];
      const completed = pushOf(named, 40);
      await insertRows(tx, Pushes, [...open, completed]);
      await insertRows(
        tx,
        OpenPushes,
        open.map(({ push_id }) => ({ push_id })),
      );
      const { oldestPushes } = await readWork(tx);
      expect(oldestPushes.map(({ partner, ageS }) => [partner, Math.round(ageS / HOUR_S)])).to.deep.equal([
        ['LONGEST', 30],
        ...Array.from({ length: 19 }, (_, at) => [String(9_021 - at), 21 - at]),
      ]);
    }));

  it('a connection counts as used during its transaction, and as free afterwards', async () => {
    const own = await testStore.openAnother();
    expect(await own.transaction('test', () => readPoolFigures(own))).to.deep.equal({
      used: 1,
      free: 0,
      // The pool size of a test store.
      max: 12,
      waiting: 0,
    });
    expect(await readPoolFigures(own)).to.include({ used: 0, free: 1 });
  });

  it('MON-1 the memory limit of Redis is its own, or else that of its machine', async () => {
    const read = (limit: number) =>
      readRedisMemory({
        info: async () => `used_memory_rss:1\nused_memory:2\ntotal_system_memory:9\nmaxmemory:${limit}`,
      } as never);
    expect([await read(5), await read(0)]).to.deep.equal([
      { usedBytes: 2, maxBytes: 5 },
      { usedBytes: 2, maxBytes: 9 },
    ]);
  });

  // This process leads at first, and then the leader's row changes (null: it cannot be read). `exported` says whether
  // the figures are still there after 1 ms and after 30 s. The last leader keeps exporting them for 30 s if there is no
  // leader, and for ten minutes if the database does not answer.
  for (const [who, change, exported] of [
    ['this process leads', {}, [true, true]],
    ['another process leads', { holder: 'other' }, [false, false]],
    ['the lease has expired', { lease_end: '2020-01-01' }, [true, false]],
    ['this process leads only something else', { name: 'other' }, [true, false]],
    ['the database fails', null, [true, true]],
  ] as const satisfies [string, Columns<typeof Leaders> | null, unknown][])
    it(`MON-1 MON-2 MON-6 the leader’s row decides how long figures are exported: ${who}`, () =>
      withStoppedClock(async (setMs) => {
        await store.change(sql`DELETE FROM ${Leaders}`);
        await tryLead(store, LEADER_NAME, 'test', 30_000);
        const own = { maybeOne: store.maybeOne.bind(store) };
        const { figures } = monitor(own as Db, {} as never);
        figures.update({ pausedPartners: 1 });
        const isExportedAt = async (ms: number) => {
          setMs(ms);
          return 'pausedPartners' in (await figures.read());
        };
        expect(await isExportedAt(0)).to.equal(true);
        if (change === null) own.maybeOne = () => Promise.reject(new Error('away'));
        else await changeRow(store, Leaders, { name: LEADER_NAME }, { fence: 2, ...change });
        expect([await isExportedAt(1), await isExportedAt(30_000)]).to.deep.equal(exported);
      }));

  it('MON-2 a scrape is answered even if neither MySQL nor Redis answers', async () => {
    const silent = new Proxy({}, { get: () => () => new Promise(() => {}) }) as never;
    expect((await scrape(silent, silent)).split('\n')).to.include.members([
      'rooftally_database_up 0',
      'rooftally_redis_up 0',
    ]);
  });

  describe('with 2,000 partners', () => {
    const PARTNERS = 2_000;
    const ROWS_MAX = 1_000;
    before(async () => {
      const ids = Array.from({ length: PARTNERS }, (_, index) => index + 1);
      await insertRows(
        store,
        Partners,
        ids.map((id) => ({ partner_org_id: id, org_code: `P${id}`, name: `P${id}` })),
      );
      await store.change(
        sql`INSERT INTO ${Slots} (${Slots.stage}, ${Slots.partnerOrgId}, ${Slots.slotNo})
         SELECT stage, ${Partners.partnerOrgId}, slotNo FROM ${Partners}
           JOIN JSON_TABLE(${JSON.stringify(STAGES)}, '$[*]' COLUMNS (stage VARCHAR(32) PATH '$')) stages
           JOIN (SELECT 1 slotNo UNION ALL SELECT 2 UNION ALL SELECT 3) numbers`,
      );
      await store.change(sql`ANALYZE TABLE ${Slots}, partner`);
    });

    /** Counts only the rows that this session reads. */
    async function rowsReadBy(read: (db: Db) => Promise<unknown>): Promise<number> {
      return store.transaction('test', async (tx) => {
        const count = async () => {
          const rows = await tx.many(row<{ Value: string }>(sql`SHOW SESSION STATUS LIKE 'Handler_read%'`));
          return rows.reduce((sum, { Value }) => sum + Number(Value), 0);
        };
        // The first run is not counted, because the server also reads the definitions of the tables then.
        await read(tx);
        // The rows that reading the counter itself adds.
        const idle = -(await count()) + (await count());
        const before = await count();
        await read(tx);
        return (await count()) - before - idle;
      });
    }

    it('MON-3 a scrape reads only a few rows', async () => {
      const read = (own: Db) => scrape(own, new Proxy({}, { get: () => async () => 'OK' }) as never);
      expect(await rowsReadBy(read)).to.be.below(10);
    });

    it('MON-3 the elected scheduler reads fewer than 1,000 rows for the figures of open work', async () => {
      await makeTasks(
        store,
        Array.from({ length: 100 }, (_, index) => `task ${index}`),
      );
      const read = async (db: Db) => [await readWork(db), await readInspection(db)];
      expect(await rowsReadBy(read)).to.be.below(ROWS_MAX);
    });

    it('MON-3 MON-9 all figures together read each waiting task once', async () => {
      const TASKS = 500;
      const makeBacklog = (name: string) =>
        makeTasks(
          store,
          Array.from({ length: TASKS }, (_, index) => `${name} ${index}`),
          { partner_org_id: 30 },
        );
      await makeBacklog('first');
      const before = await rowsReadBy(readWork);
      await makeBacklog('second');
      expect((await rowsReadBy(readWork)) - before).to.be.below(1.1 * TASKS);
    });
  });
});
