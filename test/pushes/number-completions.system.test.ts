/**
 * Completions of pushes: their number, time and result, with the real stages, read through the partners' API (COV-4).
 *
 * A push in progress has a row in `open_push`, which remembers one unfinished bill (`waitsForRow`). The job checks the
 * push again when this bill has finished, and checks at most 50 pushes in a run.
 *
 * Each test has a new partner. A bill has a rent of 120.00 if it comes from `accept` or `bill`, and 100.00 if it comes
 * from `stationOf`. `makeBarePush` creates a push that is not open, with one row of 1.00 at each given place.
 */

import { expect } from 'chai';
import {
  completePush,
  type NumberedCompletion,
  numberCompletions,
} from '../../src/actions/pushes/jobs/number-completions.ts';
import type { Completion } from '../../src/domain/pushes/completion.ts';
import { FUNNEL_STAGES, type FunnelStage, Place, type PlaceName } from '../../src/domain/pushes/place.ts';
import { TaskStatus } from '../../src/domain/tasks/task-status.ts';
import { runTasks } from '../../src/engine/run-tasks.ts';
import type { SchedulerJob } from '../../src/engine/scheduler/scheduler.ts';
import { cancelTask, resumeTask, stopTask } from '../../src/engine/steer-task.ts';
import {
  findFinalCoverage,
  findMostExceptions,
  insertCompletion,
} from '../../src/store/pushes/completions.ts';
import {
  findWaitingRow,
  listOpenPushes,
  openPushes,
  rememberWaitingRow,
} from '../../src/store/pushes/open-pushes.ts';
import { moveRows } from '../../src/store/pushes/places.ts';
import { AS, pick, sql } from '../../src/store/statement.ts';
import type { Store } from '../../src/store/store.ts';
import { type PartnerApi, startPartnerApi, stationOf } from '../support/api/partner-api.ts';
import { Mappings, OpenPushes, Places, PushCompletions, Pushes, Tasks } from '../support/database/tables.ts';
import { holdRows, signal, untilWaiting } from '../support/engine/engine.ts';
import { changeTasks, getTask, listTasks } from '../support/engine/tasks.ts';
import {
  changeRow,
  insertNumberedRow,
  insertRows,
  type MadePartner,
  makeBillLock,
  makeMapping,
  makePropStation,
} from '../support/rows/factory.ts';
import { makeBarePush } from '../support/rows/push-rows.ts';
import {
  type AcceptedPush,
  acceptPush,
  bill,
  makeStagedPartner,
  openStages,
  type Stages,
} from '../support/worlds/stages.ts';

describe('scheduler: completed pushes', () => {
  let stages: Stages;
  let store: Store;
  let api: PartnerApi;
  let partner: MadePartner;
  /** The completions that `job` has reported. */
  let reported: NumberedCompletion[];
  let job: SchedulerJob;

  before(async () => {
    stages = await openStages();
    store = stages.store;
    api = await startPartnerApi(store);
  });
  after(async () => {
    await api.close();
    await stages.close();
  });
  beforeEach(async () => {
    await store.change(sql`DELETE FROM ${OpenPushes}`);
    partner = await makeStagedPartner(store);
    reported = [];
    job = jobOf(reported);
  });

  const jobOf = (reports: NumberedCompletion[]) =>
    numberCompletions({ everyMs: 1_000, onCompleted: (completion) => reports.push(completion) });
  const runJob = () => job.runOnce(stages.engine);
  const readPush = async (pushId: string) => (await api.as(partner).get(`/api/v1/pushes/${pushId}`)).body;
  const completions = async (pushId: string) => (await readPush(pushId)).completions;
  const accept = async (months: readonly string[]): Promise<AcceptedPush> =>
    acceptPush(store, partner.partnerOrgId, [
      { mapping: await makeMapping(store, partner.partnerOrgId), bills: months.map((month) => bill(month)) },
    ]);
  /** Pushes without rows, complete from the start. @returns their ids */
  const acceptEmpty = async (count: number): Promise<string[]> => {
    const ids: string[] = [];
    for (let at = 0; at < count; at++)
      ids.push(
        await insertNumberedRow(store, Pushes, {
          partner_org_id: partner.partnerOrgId,
          idempotency_key: `empty-${at}`,
          trace_id: 't',
          code: 'SKIPPED',
          expires_at: '2099-01-01',
        }),
      );
    await openPushes(store, ids);
    return ids;
  };
  const runStages = () => stages.turnsUpTo('bill-snapshot', partner.partnerOrgId);
  /** Puts a row at a place without running a stage. `leftAt` is the step at which it left the funnel. */
  const setPlace = (pushId: string, rowNo: number, name: PlaceName, leftAt: FunnelStage | null = null) =>
    store.changeExactly(
      1,
      'placing a row',
      sql`UPDATE ${Places} SET ${Places.place} = ${Place[name]},
                 ${Places.leftAt} = ${leftAt === null ? null : FUNNEL_STAGES.indexOf(leftAt)}
           WHERE ${Places.pushId} = ${pushId} AND ${Places.rowNo} = ${rowNo}`,
    );

  it('COV-0 COV-4 a push that becomes complete gets completion 1 once, with its rows and amounts', async () => {
    const { pushId } = await accept(['2026-01', '2026-02']);
    await runJob();
    await stages.turnsUpTo('account-shard', partner.partnerOrgId);
    await runJob();
    expect(await completions(pushId), 'under way').to.deep.equal([]);
    await runStages();
    expect((await readPush(pushId)).state, 'the state is read from the places, numbered or not').to.equal(
      'COMPLETE',
    );
    await runJob();
    await runJob();
    const [only, ...more] = await completions(pushId);
    expect(more).to.deep.equal([]);
    const { at, ...rest } = only!;
    expect(rest).to.deep.equal({
      number: 1,
      state: 'COMPLETE',
      rows: 2,
      amount: '240.00',
      exceptions: { rows: 0, amount: '0.00' },
    });
    const clock = await store.one(
      sql`SELECT TIMESTAMPDIFF(SECOND, ${at.replace('T', ' ').replace('Z', '')}, NOW(3)) ${AS.text('ago')}`,
    );
    expect(Number(clock.ago)).to.be.within(0, 60);
    expect(reported.map((one) => [one.pushId, one.number, one.state])).to.deep.equal([
      [pushId, 1, 'COMPLETE'],
    ]);
  });

  it('COV-4 an empty push is complete from the beginning', async () => {
    const { body } = await api.as(partner).push({ stations: [] });
    await runJob();
    expect(await completions(body.pushId)).to.have.length(1);
    expect(reported[0]).to.include({ state: 'COMPLETE', rows: 0, amount: '0.00' });
  });

  it('COV-4 DEC-21 refused rows, and rows that a person cancelled, count as exceptions', async () => {
    // Four rows: locked, accepted, of an unknown station, and cancelled with its station's task.
    const mapping = await makeMapping(store, partner.partnerOrgId);
    await makeBillLock(store, { platformStationId: mapping.platformStationId!, month: '2026-01' });
    const { body } = await api.as(partner).push({
      stations: [
        stationOf(mapping.partnerStationNo, ['2026-01', '2026-02']),
        stationOf('unknown', ['2026-03']),
        stationOf((await makeMapping(store, partner.partnerOrgId)).partnerStationNo, ['2026-04']),
      ],
    });
    const tasks = await listTasks(store, { pushId: body.pushId });
    await cancelTask(stages.engine, {
      taskCode: tasks[1]!.taskCode,
      actor: 'a person',
      reason: 'not wanted',
    });
    await runStages();
    await runJob();
    const [only] = await completions(body.pushId);
    expect(only).to.deep.include({
      number: 1,
      state: 'COMPLETE_WITH_EXCEPTIONS',
      rows: 4,
      amount: '400.00',
      exceptions: { rows: 3, amount: '300.00' },
    });
  });

  it('COV-4 STALE, SUPERSEDED, PAYMENT_DISABLED and NO_SNAPSHOT are normal results, not exceptions', async () => {
    const { pushId } = await accept(['2026-01', '2026-02', '2026-03', '2026-04', '2026-05']);
    await setPlace(pushId, 1, 'STALE', 'committed');
    await setPlace(pushId, 2, 'SUPERSEDED', 'refreshed');
    await setPlace(pushId, 3, 'PAYMENT_DISABLED', 'paymentEnabled');
    await setPlace(pushId, 4, 'NO_SNAPSHOT', 'snapshotCurrent');
    await runJob();
    expect(reported, 'one row is still at its station').to.deep.equal([]);
    await setPlace(pushId, 5, 'CURRENT');
    await runJob();
    expect(reported.map(({ state, exceptions }) => [state, exceptions.rows])).to.deep.equal([
      ['COMPLETE', 0],
    ]);
  });

  it('COV-4 DEC-21 after a retry the push is in progress again, and its next completion has number 2', async () => {
    const mapping = await makeMapping(store, partner.partnerOrgId, { platform_station_id: null });
    const { pushId } = await acceptPush(store, partner.partnerOrgId, [{ mapping, bills: [bill('2026-01')] }]);
    await runStages();
    await runJob();
    expect((await completions(pushId)).map((one: { state: string }) => one.state)).to.deep.equal([
      'COMPLETE_WITH_EXCEPTIONS',
    ]);
    await store.change(
      sql`UPDATE ${Mappings} SET ${Mappings.platformStationId} = ${await makePropStation(store)}
           WHERE ${Mappings.partnerStationNo} = ${mapping.partnerStationNo}`,
    );
    const failed = await getTask(store, { pushId, stage: 'income-diff', status: TaskStatus.FAILED });
    // With a waiting time of 0, this only makes the task due and reopens its bills. `runStages` runs it.
    await runTasks(
      stages.engine,
      { stage: 'income-diff', taskCodes: [failed.taskCode], businessKeys: null },
      0,
    );
    await runJob();
    expect([(await readPush(pushId)).state, reported.length], 'reopened').to.deep.equal(['IN_PROGRESS', 1]);
    await runStages();
    await runJob();
    await runJob();
    const both = await completions(pushId);
    expect(
      both.map((one: { number: number; state: string; exceptions: { rows: number } }) => [
        one.number,
        one.state,
        one.exceptions.rows,
      ]),
    ).to.deep.equal([
      [1, 'COMPLETE_WITH_EXCEPTIONS', 1],
      [2, 'COMPLETE', 0],
    ]);
  });

  it('COV-4 if a failed snapshot task is requested again, the earlier pushes that waited for it are in progress again', async () => {
    const mapping = await makeMapping(store, partner.partnerOrgId);
    const pushOf = (month: string) =>
      acceptPush(store, partner.partnerOrgId, [{ mapping, bills: [bill(month)] }]);
    const first = await pushOf('2026-01');
    await stages.turnsUpTo('account-shard', partner.partnerOrgId);
    const snapshot = await getTask(store, { stage: 'bill-snapshot', partnerOrgId: partner.partnerOrgId });
    await changeTasks(
      store,
      { id: snapshot.id },
      { status: TaskStatus.FAILED, retryCount: Tasks.maxRetryCount, errorCode: 'X' },
    );
    await setPlace(first.pushId, 1, 'SNAPSHOT_FAILED', 'snapshotCurrent');
    await runJob();
    expect(reported.map((one) => one.state)).to.deep.equal(['COMPLETE_WITH_EXCEPTIONS']);
    await pushOf('2026-02');
    await stages.turnsUpTo('account-shard', partner.partnerOrgId);
    expect((await readPush(first.pushId)).state).to.equal('IN_PROGRESS');
    await runStages();
    await runJob();
    expect((await completions(first.pushId)).map((one: { state: string }) => one.state)).to.deep.equal([
      'COMPLETE_WITH_EXCEPTIONS',
      'COMPLETE',
    ]);
  });

  it('COV-4 rows of a stopped task are still in progress', async () => {
    const { pushId, taskCodes } = await accept(['2026-01']);
    const command = { taskCode: taskCodes[0]!, actor: 'a person' };
    await stopTask(stages.engine, command);
    await runStages();
    await runJob();
    expect([(await readPush(pushId)).state, await completions(pushId)]).to.deep.equal(['IN_PROGRESS', []]);
    await resumeTask(stages.engine, command);
    await runStages();
    await runJob();
    expect(await completions(pushId)).to.have.length(1);
  });

  it('COV-4 two schedulers number each completion only once', async () => {
    const pushIds = await acceptEmpty(6);
    const other = await stages.testStore.openAnother();
    const reportedByOther: NumberedCompletion[] = [];
    for (const pushId of pushIds.slice(0, 3)) {
      const complete = (on: Store) => on.transaction('test', (tx) => completePush(tx, pushId));
      const both = await Promise.all([complete(store), complete(other)]);
      expect(both.filter((one) => one !== null)).to.have.length(1);
    }
    await Promise.all([runJob(), jobOf(reportedByOther).runOnce({ ...stages.engine, store: other })]);
    expect([...reported, ...reportedByOther].map((one) => one.number)).to.deep.equal([1, 1, 1]);
    const rows = await store.many(
      sql`SELECT ${pick(PushCompletions, 'pushId')}, MAX(${PushCompletions.completionNo}) ${AS.number('n')}
            FROM ${PushCompletions} WHERE ${PushCompletions.pushId} IN (${pushIds}) GROUP BY ${PushCompletions.pushId}`,
    );
    expect(rows.map((row) => row.n)).to.deep.equal(pushIds.map(() => 1));
  });

  it('COV-4 if a scheduler crashes in between, nothing is numbered or reported, and the next one does both', async () => {
    const [pushId] = (await acceptEmpty(1)) as [string];
    const dying = store.transaction('test', async (tx) => {
      expect(await completePush(tx, pushId)).to.include({ number: 1 });
      throw new Error('killed');
    });
    expect(await dying.catch((error: Error) => error.message)).to.equal('killed');
    expect(await completions(pushId)).to.deep.equal([]);
    await runJob();
    expect(reported.map((one) => one.number)).to.deep.equal([1]);
  });

  it('COV-4 a completion is reported after its commit, and not if the commit fails', async () => {
    const [pushId] = (await acceptEmpty(1)) as [string];
    const losing = await stages.testStore.openAnother();
    const commit = losing.transaction.bind(losing);
    losing.transaction = (options, work) =>
      commit(options, async (tx) => {
        await work(tx);
        throw new Error('the commit was lost');
      });
    const lost = await job
      .runOnce({ ...stages.engine, store: losing })
      .catch((error: Error) => error.message);
    expect([lost, reported]).to.deep.equal(['the commit was lost', []]);
    await runJob();
    expect(reported.map((one) => one.pushId)).to.deep.equal([pushId]);
  });

  it('COV-4 if a failed station is run again, its push is in progress again', async () => {
    const { pushId, taskCodes } = await accept(['2026-01']);
    await changeTasks(store, { pushId }, { status: TaskStatus.FAILED, retryCount: Tasks.maxRetryCount });
    await setPlace(pushId, 1, 'STATION_FAILED', 'committed');
    await runJob();
    await runTasks(stages.engine, { stage: 'bill-station', taskCodes, businessKeys: null }, 0);
    await runStages();
    await runJob();
    expect((await completions(pushId)).map((one: { state: string }) => one.state)).to.deep.equal([
      'COMPLETE_WITH_EXCEPTIONS',
      'COMPLETE',
    ]);
  });

  it('COV-4 a retry during the check of a push sets it in progress again after the check', async () => {
    const { pushId } = await accept(['2026-01']);
    await setPlace(pushId, 1, 'DIFF_FAILED', 'inDifference');
    const other = await stages.testStore.openAnother();
    const judged = signal();
    const go = signal();
    const judging = store.transaction('test', async (tx) => {
      const completed = await completePush(tx, pushId);
      judged.give();
      await go.given;
      return completed;
    });
    await judged.given;
    const move = { from: ['DIFF_FAILED'], to: 'DIFF_PENDING', leftAt: null, reason: null } as const;
    const retry = other.transaction('test', (tx) => moveRows(tx, pushId, [1], move));
    await untilWaiting(store);
    go.give();
    expect(await judging).to.include({ number: 1, state: 'COMPLETE_WITH_EXCEPTIONS' });
    await retry;
    await runJob();
    expect(await completions(pushId), 'under way again').to.have.length(1);
    await setPlace(pushId, 1, 'CURRENT');
    await runJob();
    expect(reported.map((one) => [one.number, one.state])).to.deep.equal([[2, 'COMPLETE']]);
  });

  it('COV-4 a push that another transaction is changing is skipped', async () => {
    const [pushId] = (await acceptEmpty(1)) as [string];
    const held = await holdRows(
      store,
      sql`SELECT ${OpenPushes.pushId} FROM ${OpenPushes} WHERE ${OpenPushes.pushId} = ${pushId} FOR UPDATE`,
    );
    const other = await stages.testStore.openAnother();
    await job.runOnce({ ...stages.engine, store: other });
    expect(reported).to.deep.equal([]);
    await held.release();
    await runJob();
    expect(reported).to.have.length(1);
  });

  it('COV-4 a waiting push needs one lookup by its key, whatever its size and the number of completed pushes', async () => {
    const { pushId } = await accept(['2026-01', '2026-02', '2026-03']);
    await acceptEmpty(5);
    await setPlace(pushId, 1, 'CURRENT');
    await runJob();
    const other = await stages.testStore.openAnother();
    const statements: string[] = [];
    for (const name of ['many', 'maybeOne', 'change'] as const) {
      const run = other[name].bind(other) as (...args: unknown[]) => Promise<never>;
      other[name] = (...args: unknown[]) => {
        // `maybeOne` calls `many`, which records the statement.
        if (name !== 'maybeOne') statements.push(String(args[0]));
        return run(...args);
      };
    }
    await job.runOnce({ ...stages.engine, store: other });
    expect(statements).to.have.length(1);
    const remembered = await store.many(
      sql`SELECT ${pick(OpenPushes, 'pushId')}, ${OpenPushes.waitsForRow} rowNo FROM ${OpenPushes}`,
    );
    expect(remembered).to.deep.equal([{ pushId, rowNo: 2 }]);
    await setPlace(pushId, 3, 'CURRENT');
    await setPlace(pushId, 2, 'CURRENT');
    await setPlace(pushId, 1, 'STATION_PENDING');
    await runJob();
    expect(
      reported.some((one) => one.pushId === pushId),
      'a row before the remembered one waits',
    ).to.equal(false);
    await setPlace(pushId, 1, 'CURRENT');
    await runJob();
    expect(reported.filter((one) => one.pushId === pushId)).to.have.length(1);
  });

  it('COV-4 if there are more open pushes than one run checks, the next runs number the others', async () => {
    const pushIds = await acceptEmpty(120);
    await runJob();
    expect(reported).to.have.length(50);
    for (let runs = 0; runs < 2; runs++) await runJob();
    expect(reported.map((one) => one.pushId)).to.deep.equal(pushIds);
  });

  it('COV-4 pushes that change at every check do not delay the others', async () => {
    const pushIds = await acceptEmpty(51);
    const rows = pushIds
      .slice(0, 50)
      .map((pushId) => ({ push_id: pushId, row_no: 1, place: Place.DIFF_PENDING }));
    await insertRows(store, Places, rows);
    await runJob();
    // Without their remembered rows, the first 50 pushes need a check again.
    await store.change(sql`UPDATE ${OpenPushes} SET ${OpenPushes.waitsForRow} = 0`);
    await runJob();
    expect(reported.map((one) => one.pushId)).to.deep.equal(pushIds.slice(50));
  });

  describe('single statements', () => {
    /** Each exception has 1.00 CNY. */
    function addCompletion(
      pushId: string,
      exceptions: number,
      stations = { total: 2, succeeded: 2, inFirstAttempt: 0 },
    ) {
      const state: Completion['state'] = exceptions === 0 ? 'COMPLETE' : 'COMPLETE_WITH_EXCEPTIONS';
      return insertCompletion(
        store,
        pushId,
        { state, rows: 9, amount: '9.00', exceptions: { rows: exceptions, amount: `${exceptions}.00` } },
        { groups: [], stations },
      );
    }
    /** Creates a push with one completion for each argument, which is its number of exceptions. */
    async function makeCompletedPush(...exceptions: number[]): Promise<string> {
      const pushId = await makeBarePush(store);
      for (const rows of exceptions) await addCompletion(pushId, rows);
      return pushId;
    }

    it('COV-0 COV-4 STA-18 RET-1 stored figures are final only if the last completion has no exceptions, all stations succeeded, and the rows exist', async () => {
      const [unfinished, retired, open] = [
        await makeCompletedPush(),
        await makeCompletedPush(0),
        await makeCompletedPush(0),
      ];
      await addCompletion(unfinished, 0, { total: 2, succeeded: 1, inFirstAttempt: 1 });
      await changeRow(store, Pushes, { push_id: retired }, { retired_at: '2026-01-01' });
      await openPushes(store, [open]);
      const notFinal = {
        unfinished,
        retired,
        open,
        failed: await makeCompletedPush(1),
        failedLater: await makeCompletedPush(0, 1),
      };
      for (const pushId of [await makeCompletedPush(0), await makeCompletedPush(1, 0)])
        expect(await findFinalCoverage(store, pushId)).to.not.equal(null);
      for (const [what, pushId] of Object.entries(notFinal))
        expect(await findFinalCoverage(store, pushId), what).to.equal(null);
    });

    it('COV-4 MSG-1 the highest number of exceptions is that of earlier completions of the same push', async () => {
      // Another push, which must not count.
      await makeCompletedPush(9);
      const pushId = await makeCompletedPush(3, 2, 5);
      expect(
        await Promise.all([1, 2, 3, 4].map((number) => findMostExceptions(store, pushId, number))),
      ).to.deep.equal([0, 3, 3, 5]);
    });

    it('COV-4 an open push waits only while its own remembered row is in progress', async () => {
      const one = await makeBarePush(store, ['DIFF_PENDING', 'DIFF_FAILED', 'SNAPSHOT_PENDING']);
      const other = await makeBarePush(store, ['CURRENT', 'ACCOUNT_PENDING', 'CURRENT', 'STATION_PENDING']);
      expect(await Promise.all([1, 2, 4].map((from) => findWaitingRow(store, one, from)))).to.deep.equal([
        1,
        3,
        null,
      ]);
      await openPushes(store, [one, other]);
      await rememberWaitingRow(store, one, 2);
      await rememberWaitingRow(store, other, 4);
      await openPushes(store, [one]);
      expect(await listOpenPushes(store, '0', 1)).to.deep.equal([
        { pushId: one, waitsForRow: 2, waits: false },
      ]);
      expect(await listOpenPushes(store, one, 9)).to.deep.equal([
        { pushId: other, waitsForRow: 4, waits: true },
      ]);
    });
  });
});
