/**
 * Failures that are retried automatically, and failures that wait for a person or a new push (DEC-18, ENG-11,
 * ENG-13).
 *
 * Each test has its own partner with one or more stations (a "world"). The stations have no snapshots, so a bill that
 * has passed all stages ends as NO_SNAPSHOT. A task with `claimable: null` is not retried automatically; "by hand" is a
 * person's retry.
 *
 * A loss names the step of the funnel that a bill has not reached. The four stages lead to the steps `committed`,
 * `inDifference`, `refreshed` and `snapshotCurrent`.
 */

import { expect } from 'chai';
import { funnelOf } from '../../src/domain/pushes/funnel.ts';
import type { PlaceName } from '../../src/domain/pushes/place.ts';
import { sumWaitingBills } from '../../src/domain/stations/waiting-bills.ts';
import type { StageName } from '../../src/domain/tasks/stage.ts';
import { TaskStatus } from '../../src/domain/tasks/task-status.ts';
import { cancelTask } from '../../src/engine/steer-task.ts';
import { readPlaces } from '../../src/store/pushes/coverage.ts';
import { listTracedRows } from '../../src/store/pushes/row-traces.ts';
import { pick, sql } from '../../src/store/statement.ts';
import { listRowsWaitingForMapping } from '../../src/store/stations/waiting-bills.ts';
import type { Store } from '../../src/store/store.ts';
import { markManuallyDue } from '../../src/store/tasks/waiting-tasks.ts';
import { startPartnerApi, stationOf } from '../support/api/partner-api.ts';
import { checkPlaces } from '../support/checks/recompute-places.ts';
import { assertNoFindings } from '../support/checks/verify.ts';
import { Mappings, Partners, Places, PlatformAccounts } from '../support/database/tables.ts';
import { endLease, readTask } from '../support/engine/engine.ts';
import { getTask, listTasks, makeTasksDue } from '../support/engine/tasks.ts';
import { killWaiting, whileTurnWaits } from '../support/faults/while-waiting.ts';
import {
  type MadePartner,
  makeBillLock,
  makeMapping,
  makePlatformAccount,
  makePropStation,
  releaseBillLock,
} from '../support/rows/factory.ts';
import {
  ALL_ROWS,
  bill,
  claim,
  makeStagedPartner,
  makeWorld,
  openStages,
  placesByRow,
  pushBills,
  type Stages,
  unclaim,
  type World,
} from '../support/worlds/stages.ts';

/** Each stage, and the place at which a bill waits for it. */
const CHAIN: readonly [stage: StageName, before: PlaceName][] = [
  ['bill-station', 'STATION_PENDING'],
  ['income-diff', 'DIFF_PENDING'],
  ['account-shard', 'ACCOUNT_PENDING'],
  ['bill-snapshot', 'SNAPSHOT_PENDING'],
];

describe('actors: automatic retries', () => {
  let stages: Stages;
  let store: Store;
  before(async () => {
    stages = await openStages({ lockWaitTimeoutS: 30 });
    store = stages.store;
  });
  after(async () => {
    expect(await checkPlaces(store)).to.deep.equal([]);
    await assertNoFindings(store);
    await stages.close();
  });

  const push = (world: World) => pushBills(store, world, [bill('2026-01')]);
  /** The partner's latest task at this stage. */
  async function taskOf({ partnerOrgId }: World, stage: StageName) {
    return (await listTasks(store, { partnerOrgId, stage })).at(-1)!;
  }
  /** The bills that depend on a correction of the partner's only mapping: those to retry, and those to push again. */
  async function waitingBills({ partnerOrgId }: World) {
    const { id } = await store.one(
      sql`SELECT ${pick(Mappings, 'id')} FROM ${Mappings} WHERE ${Mappings.partnerOrgId} = ${partnerOrgId}`,
    );
    return sumWaitingBills(await listRowsWaitingForMapping(store, id));
  }
  /** Does the work of a turn before its first claim: it creates messages from the hand-overs. */
  async function prepare({ partnerOrgId }: World, stage: StageName): Promise<void> {
    const claimed = await claim(stages, stage, partnerOrgId);
    await stages.handlerOf(stage).prepare?.(claimed.right);
    await unclaim(store, claimed);
  }
  /** The steps of the funnel at which bills of the push were lost, each with its reason. */
  const lossesOf = async (pushId: string) =>
    funnelOf((await readPlaces(store, pushId)).groups).flatMap((step) =>
      step.dropped.map(({ reason }) => `${step.stage} ${reason}`),
    );

  /** Skips the pause before the next attempt. */
  const makeDue = (world: World, stage: StageName) =>
    makeTasksDue(store, { partnerOrgId: world.partnerOrgId, stage });
  const runAllStages = async (world: World) => {
    for (const [stage] of CHAIN) await stages.turn(stage, world.partnerOrgId);
  };
  /** The task is never retried automatically, only when a person requests it. */
  async function expectWaitsForPerson(world: World, stage: StageName, code: string): Promise<void> {
    const task = await taskOf(world, stage);
    expect(task).to.include({
      status: TaskStatus.FAILED,
      errorCode: code,
      claimable: null,
      retryCount: task.maxRetryCount,
    });
    await makeDue(world, stage);
    await stages.turn(stage, world.partnerOrgId);
    expect((await taskOf(world, stage)).runningAttempt, 'not tried again').to.equal(task.runningAttempt);
  }
  async function runByHand(world: World, stage: StageName): Promise<void> {
    await markManuallyDue(store, [(await taskOf(world, stage)).id]);
    await runAllStages(world);
  }

  for (const [stage] of CHAIN) {
    it(`DEC-18 ENG-13 a lost connection at ${stage} does not count as an attempt: the work is done in the same turn`, async () => {
      const world = await makeWorld(store);
      const made = await push(world);
      const earlier = CHAIN.slice(
        0,
        CHAIN.findIndex(([name]) => name === stage),
      );
      for (const [name] of earlier) await stages.turn(name, world.partnerOrgId);
      // The turn's connection is killed while it waits for the station's guard.
      await whileTurnWaits(
        stages,
        world.stations[0]!.platformStationId!,
        () => stages.turn(stage, world.partnerOrgId),
        killWaiting,
      );
      expect(await taskOf(world, stage)).to.include({
        status: TaskStatus.SUCCESS,
        errorCode: null,
        retryCount: 0,
        crashCount: 0,
      });
      await runAllStages(world);
      expect(await placesByRow(store, made.pushId)).to.deep.equal(['NO_SNAPSHOT']);
    });
  }

  for (const stage of ['income-diff', 'account-shard'] as const) {
    it(`DEC-18 DIF-6 if the payment flow is not decided at ${stage}, the task is retried, and continues after the decision`, async () => {
      const world = await makeWorld(store);
      const made = await push(world);
      const setFlow = (to: string | null) =>
        store.change(
          sql`UPDATE ${Partners} SET ${Partners.paymentFlow} = ${to}
               WHERE ${Partners.partnerOrgId} = ${world.partnerOrgId}`,
        );
      await stages.turn('bill-station', world.partnerOrgId);
      if (stage === 'account-shard') await stages.turn('income-diff', world.partnerOrgId);
      await setFlow(null);
      await stages.turn(stage, world.partnerOrgId);
      const failed = await taskOf(world, stage);
      expect(failed).to.include({
        status: TaskStatus.FAILED,
        errorCode: 'PAYMENT_FLOW_UNRESOLVED',
        retryCount: 1,
        claimable: 1,
      });
      await setFlow('ENABLED');
      await makeDue(world, stage);
      await runAllStages(world);
      expect(await placesByRow(store, made.pushId)).to.deep.equal(['NO_SNAPSHOT']);
    });
  }

  describe('PAYMENT_LOCKED', () => {
    async function lockedWorld() {
      const world = await makeWorld(store);
      const made = await push(world);
      const lockId = await makeBillLock(store, {
        platformStationId: world.stations[0]!.platformStationId!,
        month: '2026-01',
      });
      await stages.turn('bill-station', world.partnerOrgId);
      return { world, made, lockId };
    }

    it('DEC-18 STA-9 DEC-21 ENG-13 a station with PAYMENT_LOCKED waits for a person', async () => {
      const { world, made, lockId } = await lockedWorld();
      await expectWaitsForPerson(world, 'bill-station', 'PAYMENT_LOCKED');
      await releaseBillLock(store, lockId);
      await expectWaitsForPerson(world, 'bill-station', 'PAYMENT_LOCKED');
      await runByHand(world, 'bill-station');
      expect(await placesByRow(store, made.pushId)).to.deep.equal(['NO_SNAPSHOT']);
    });

    it('DEC-18 STA-9 after a new push, the old PAYMENT_LOCKED task does not continue', async () => {
      const { world, made, lockId } = await lockedWorld();
      await releaseBillLock(store, lockId);
      const again = await push(world);
      await runAllStages(world);
      expect(await placesByRow(store, again.pushId)).to.deep.equal(['NO_SNAPSHOT']);
      expect(await placesByRow(store, made.pushId)).to.deep.equal(['STATION_FAILED']);
    });
  });

  it('DEC-18 DEC-3 CON-43 DIF-16 DIF-17 COV-3 NO_PLATFORM_STATION waits for a person, who completes the mapping and sees which bills are waiting', async () => {
    const world = await makeWorld(store, { mapping: { platform_station_id: null } });
    const made = await push(world);
    await runAllStages(world);
    await expectWaitsForPerson(world, 'income-diff', 'NO_PLATFORM_STATION');
    expect(await placesByRow(store, made.pushId)).to.deep.equal(['DIFF_FAILED']);
    const { rent } = bill('2026-01');
    const { taskCode } = await taskOf(world, 'income-diff');
    const none = { bills: 0, amount: '0.00' };
    const waiting = { toRetry: { bills: 1, amount: rent }, toPushAgain: none, taskCodes: [taskCode] };
    expect(await waitingBills(world)).to.deep.equal(waiting);
    await store.change(
      sql`UPDATE ${Mappings} SET ${Mappings.platformStationId} = ${await makePropStation(store)}
           WHERE ${Mappings.partnerOrgId} = ${world.partnerOrgId}`,
    );
    await expectWaitsForPerson(world, 'income-diff', 'NO_PLATFORM_STATION');
    await runByHand(world, 'income-diff');
    expect(await placesByRow(store, made.pushId)).to.deep.equal(['NO_SNAPSHOT']);
    expect((await waitingBills(world)).toRetry).to.deep.equal(none);
    const [traced] = await listTracedRows(store, made.pushId, ALL_ROWS);
    expect(traced!.accountOutcome.outcome).to.equal('REFRESHED');
  });

  it('CON-43 only bills of this partner and station are counted, and only if the mapping was the reason', async () => {
    const api = await startPartnerApi(await stages.testStore.openAnother());
    const [partner, other] = [await makeStagedPartner(store), await makeStagedPartner(store)];
    const send = async (sender: MadePartner, ...stations: object[]) => {
      // A push is stored only if one of its bills is accepted.
      const { partnerStationNo } = await makeMapping(store, sender.partnerOrgId);
      await api.as(sender).push({ stations: [stationOf(partnerStationNo, ['2026-01']), ...stations] });
      await stages.turn('bill-station', sender.partnerOrgId);
    };
    /** Bills of the station LATE, whose mapping is created late. The rents show which bills a sum contains. */
    const late = (rent: string, ...months: string[]) => stationOf('LATE', months, { rent });
    try {
      // All of these are refused, because there is no mapping yet. May has an invalid rent too.
      await send(partner, late('1.00', '2026-01', '2026-02', '2026-03'), stationOf('UNKNOWN', ['2026-04']));
      await send(partner, late('2.00', '2026-01'), late('-1', '2026-05'));
      await send(other, late('4.00', '2026-06'));
      for (const { partnerOrgId } of [partner, other])
        await makeMapping(store, partnerOrgId, { partner_station_no: 'LATE', platform_station_id: null });
      // These are accepted, although the mapping has no platform station.
      await send(partner, late('8.00', '2026-02'));
      await send(other, late('16.00', '2026-02', '2026-03'));
    } finally {
      await api.close();
    }
    const { id } = await store.one(
      sql`SELECT ${pick(Mappings, 'id')} FROM ${Mappings}
           WHERE ${Mappings.partnerOrgId} = ${partner.partnerOrgId} AND ${Mappings.partnerStationNo} = 'LATE'`,
    );
    // The mapping is completed between writing and comparing, so the bill waits with NO_BATCH_DEDUCTION.
    await store.change(
      sql`UPDATE ${Mappings} SET ${Mappings.platformStationId} = ${await makePropStation(store)}
           WHERE ${Mappings.id} = ${id}`,
    );
    await stages.turn('income-diff', partner.partnerOrgId);
    expect(sumWaitingBills(await listRowsWaitingForMapping(store, id))).to.deep.include({
      toRetry: { bills: 1, amount: '8.00' },
      // January (2.00, from its last push) and March (1.00). February was accepted later.
      toPushAgain: { bills: 2, amount: '3.00' },
    });
  });

  describe('rows that a newer push has replaced before the problem was solved', () => {
    const pushMonths = (world: World, ...months: string[]) =>
      pushBills(
        store,
        world,
        months.map((month) => bill(month)),
      );
    async function runOldestByHand(world: World): Promise<string> {
      const failed = { partnerOrgId: world.partnerOrgId, stage: 'income-diff', status: TaskStatus.FAILED };
      const [oldest] = await listTasks(store, failed);
      await markManuallyDue(store, [oldest!.id]);
      await runAllStages(world);
      return oldest!.taskCode;
    }

    it('DIF-5 DEC-3 DEC-21 DEC-22 without a platform station: the row is SUPERSEDED by the newer push, and nothing needs a retry', async () => {
      const world = await makeWorld(store, { mapping: { platform_station_id: null } });
      const old = await pushMonths(world, '2026-01');
      await runAllStages(world);
      const newer = await pushMonths(world, '2026-01');
      await runAllStages(world);
      const code = await runOldestByHand(world);
      expect(await placesByRow(store, old.pushId)).to.deep.equal(['SUPERSEDED']);
      expect(await placesByRow(store, newer.pushId)).to.deep.equal(['DIFF_FAILED']);
      expect(await lossesOf(old.pushId)).to.deep.equal(['inDifference SUPERSEDED']);
      expect(await readTask(store, code)).to.include({ status: TaskStatus.SUCCESS });
    });

    it('DIF-5 DIF-11 with two accounts of ours: the replaced month is SUPERSEDED, the other month still waits', async () => {
      const world = await makeWorld(store);
      const where = {
        partnerOrgId: world.partnerOrgId,
        platformStationId: world.stations[0]!.platformStationId!,
      };
      await makePlatformAccount(store, where);
      await makePlatformAccount(store, where);
      const old = await pushMonths(world, '2026-01', '2026-02');
      await runAllStages(world);
      await pushMonths(world, '2026-01');
      await runAllStages(world);
      await runOldestByHand(world);
      expect(await placesByRow(store, old.pushId)).to.deep.equal(['SUPERSEDED', 'DIFF_FAILED']);
    });
  });

  it('DEC-18 DIF-11 DIF-16 DUPLICATE_ACCOUNT waits for a person, who removes one account', async () => {
    const world = await makeWorld(store);
    const where = {
      partnerOrgId: world.partnerOrgId,
      platformStationId: world.stations[0]!.platformStationId!,
    };
    await makePlatformAccount(store, where);
    const second = await makePlatformAccount(store, where);
    const made = await push(world);
    await runAllStages(world);
    await expectWaitsForPerson(world, 'income-diff', 'DUPLICATE_ACCOUNT');
    await store.change(
      sql`UPDATE ${PlatformAccounts} SET ${PlatformAccounts.delFlag} = 1 WHERE ${PlatformAccounts.id} = ${second}`,
    );
    await runByHand(world, 'income-diff');
    expect(await placesByRow(store, made.pushId)).to.deep.equal(['NO_SNAPSHOT']);
  });

  it('COV-1 COV-2 DEC-18 DEC-22 the comparison records at which step, and why, a bill is not processed further', async () => {
    const mapped = await makeWorld(store, { partner: { payment_flow: 'DISABLED' } });
    const unmapped = await makeMapping(store, mapped.partnerOrgId, { platform_station_id: null });
    const world = { ...mapped, stations: [...mapped.stations, unmapped] };
    const [older, newer] = [await push(world), await push(world)];
    await runAllStages(world);
    expect(await lossesOf(older.pushId)).to.deep.equal(['inDifference SUPERSEDED']);
    expect(await lossesOf(newer.pushId)).to.deep.equal([
      'inDifference NO_PLATFORM_STATION',
      'paymentEnabled PAYMENT_DISABLED',
    ]);
    const setAside = await getTask(store, { pushId: newer.pushId, status: TaskStatus.FAILED });
    expect(setAside.claimable, 'the unmapped station waits for a person').to.equal(null);
  });

  for (const [stage, loss] of [
    ['bill-station', 'inDifference SUPERSEDED'],
    ['income-diff', 'refreshed SUPERSEDED'],
    ['account-shard', 'snapshotCurrent SUPERSEDED'],
  ] as const)
    it(`COV-1 COV-2 COV-3 DEC-22 a bill that is replaced after ${stage} is lost at the next step, and names the newer push`, async () => {
      const world = await makeWorld(store);
      const older = await push(world);
      await stages.turnsUpTo(stage, world.partnerOrgId);
      const newer = await push(world);
      await runAllStages(world);
      expect(await lossesOf(older.pushId)).to.deep.equal([loss]);
      expect(await lossesOf(newer.pushId)).to.deep.equal([]);
      const replacedBy = await store.one(
        sql`SELECT ${Places.supersededByPushId} pushId FROM ${Places} WHERE ${Places.pushId} = ${older.pushId}`,
      );
      expect(replacedBy).to.deep.equal({ pushId: newer.pushId });
    });

  for (const [index, [stage]] of CHAIN.entries()) {
    it(`DEC-18 ENG-11 COV-2 DEC-21 CRASHED at ${stage} waits for a person`, async () => {
      const world = await makeWorld(store);
      const made = await push(world);
      for (const [name] of CHAIN.slice(0, index)) await stages.turn(name, world.partnerOrgId);
      await prepare(world, stage);
      // A crash is a claim whose lease ends without a result. The turn after the third one gives up.
      for (let crash = 0; crash < 3; crash++) {
        const claimed = await claim(stages, stage, world.partnerOrgId);
        expect(claimed.tasks, 'taken once more').to.have.length(1);
        await endLease(store, claimed.right);
      }
      await stages.turn(stage, world.partnerOrgId);
      await expectWaitsForPerson(world, stage, 'CRASHED');
      expect((await placesByRow(store, made.pushId))[0]).to.match(/_FAILED$/);
      await runByHand(world, stage);
      expect(await placesByRow(store, made.pushId)).to.deep.equal(['NO_SNAPSHOT']);
    });

    it(`COV-1 COV-2 DEC-21 DEC-22 at ${stage}, a bill follows its task when the task fails, is retried and is cancelled`, async () => {
      const [, pending] = CHAIN[index]!;
      const step = ['committed', 'inDifference', 'refreshed', 'snapshotCurrent'][index];
      // After each change: the bill's place, and its loss if it has one.
      const expected = {
        FAILED: [pending.replace('PENDING', 'FAILED'), `${step} FAILED`],
        REOPENED: [pending],
        CANCELLED: ['CANCELLED', `${step} CANCELLED`],
      };
      for (const changes of [
        ['FAILED', 'REOPENED', 'CANCELLED'],
        ['FAILED', 'CANCELLED'],
      ] as const) {
        const world = await makeWorld(store);
        const { pushId } = await push(world);
        for (const [name] of CHAIN.slice(0, index)) await stages.turn(name, world.partnerOrgId);
        await prepare(world, stage);
        const task = await taskOf(world, stage);
        for (const change of changes) {
          if (change === 'CANCELLED')
            await cancelTask(stages.engine, { taskCode: task.taskCode, actor: 'test', reason: 'not needed' });
          else
            await store.transaction('test', (tx) =>
              // The name of the change also serves as the reason.
              stages.handlerOf(stage).onStatusChange!(tx, task, change, change),
            );
          const losses = await lossesOf(pushId);
          expect([...(await placesByRow(store, pushId)), ...losses]).to.deep.equal(expected[change]);
        }
      }
    });
  }
});
