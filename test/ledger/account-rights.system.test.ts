/**
 * Claims of account tasks. A worker that has lost its task or slot writes nothing (ACC-1, ACC-2, ENG-9).
 *
 * `turn` lets the real engine run all due tasks. To change something between the claim and the work, a test calls
 * `claim`, and then the engine's `runRound`, which is one transaction for the claimed tasks. Its last argument, `[]`,
 * says that no other tasks are claimed.
 */

import { expect } from 'chai';
import type { AccountRefresh } from '../../src/domain/ledger/account-refresh.ts';
import { Activation, TaskStatus } from '../../src/domain/tasks/task-status.ts';
import { RescueGate } from '../../src/engine/rescue-gate.ts';
import { type Round, runRound, type Turn } from '../../src/engine/run-round.ts';
import { cancelTask, stopTask } from '../../src/engine/steer-task.ts';
import { Failure, FencedOutError } from '../../src/errors/errors.ts';
import { AccountOutcome } from '../../src/store/entities/push.ts';
import { AS, alias, sql } from '../../src/store/statement.ts';
import type { Store } from '../../src/store/store.ts';
import { requestStop } from '../../src/store/tasks/stage-control.ts';
import { Differences, PartnerBills, Partners, Slots, Tasks } from '../support/database/tables.ts';
import { readSlot, readTask, statusOf } from '../support/engine/engine.ts';
import { changeTasks, getTask, listTaskIds, listTasks, lockStatement } from '../support/engine/tasks.ts';
import { whileTurnWaits } from '../support/faults/while-waiting.ts';
import { type Columns, changeRow } from '../support/rows/factory.ts';
import {
  bill,
  type Claimed,
  claim,
  makeWorld,
  openStages,
  pushBills,
  type Stages,
  unclaim,
  type World,
} from '../support/worlds/stages.ts';

const Outcomes = alias(AccountOutcome, 'o');

const STAGE = 'account-shard';

describe('actors: claiming account tasks', () => {
  let stages: Stages;
  let store: Store;
  before(async () => {
    stages = await openStages({ lockWaitTimeoutS: 30 });
    store = stages.store;
  });
  after(() => stages.close());

  interface ComparedWorld extends World {
    /** The codes of the account tasks. A task has up to 25 accounts, so 26 stations give two. */
    readonly codes: readonly string[];
  }
  /** The bills are compared and verified, and the account tasks wait. A refresh would make the bills PAYABLE. */
  async function makeComparedWorld(stations = 1): Promise<ComparedWorld> {
    const world = await makeWorld(store, { stations });
    const { partnerOrgId } = world;
    await pushBills(store, world, [bill('2026-01')]);
    await stages.turnsUpTo('income-diff', partnerOrgId);
    await store.change(
      sql`UPDATE ${PartnerBills} SET ${PartnerBills.partnerQueryStatus} = 'VERIFIED'
           WHERE ${PartnerBills.partnerOrgId} = ${partnerOrgId}`,
    );
    const tasks = await listTasks(store, { partnerOrgId, stage: STAGE });
    return { ...world, codes: tasks.map((task) => task.taskCode) };
  }
  /** The engine's state for a turn with this slot. Its time is over, so it claims no further tasks. */
  const turnOf = ({ right }: Claimed): Turn => {
    const handler = stages.handlerOf(STAGE);
    return {
      engine: stages.engine,
      handler,
      right,
      limits: { isOver: () => true },
      faults: { outages: 0, unknownErrors: 0 },
      lockHalvings: 0,
      rescuePass: new RescueGate().openPass(right.partnerOrgId),
    };
  };
  /** A round that does the work. With `failed`, it records the failure of the round before it instead. */
  const roundOf = ({ tasks }: Claimed): Round => ({ tasks, failed: null, mayGoOn: false });
  const turn = (world: World) => stages.turn(STAGE, world.partnerOrgId);
  const outcomeCount = async (world: World) => {
    const row = await store.one(
      sql`SELECT COUNT(*) ${AS.text('count')} FROM ${Outcomes}
           WHERE ${Outcomes.taskId} IN (${await listTaskIds(store, { partnerOrgId: world.partnerOrgId })})`,
    );
    return Number(row.count);
  };
  const statuses = async (world: World) => {
    const rows = await store.many(
      sql`SELECT DISTINCT ${Differences.paymentStatus.as('status')} FROM ${Differences}
           WHERE ${Differences.partnerOrgId} = ${world.partnerOrgId}`,
    );
    return rows.map((row) => row.status);
  };

  async function expectStoppedWithoutWork(world: ComparedWorld): Promise<void> {
    expect(await readTask(store, world.codes[0]!)).to.include({
      status: TaskStatus.PENDING,
      activation: Activation.STOPPED,
      retryCount: 0,
    });
    expect(await outcomeCount(world)).to.equal(0);
  }

  describe('a claim', () => {
    it('ACC-1 ENG-8 after finishing a task, a worker claims the next one with the same slot in the same transaction', async () => {
      const world = await makeComparedWorld(26);
      const [first, second] = world.codes;
      expect(world.codes).to.have.length(2);
      stages.wake.woken.length = 0;
      const { taskData } = await readTask(store, second!);
      // Looks at the tasks while the second one waits for the guard of its account.
      await whileTurnWaits(
        stages,
        (taskData as AccountRefresh).platformAccountScopes[0]!.platformStationId,
        () => turn(world),
        async (tx) => {
          const ended = await readTask(tx, first!);
          const next = await readTask(tx, second!);
          expect(ended).to.include({ status: TaskStatus.SUCCESS, finalResult: 'FULL_SUCCESS' });
          expect(next).to.include({
            status: TaskStatus.RUNNING,
            slotNo: ended.slotNo,
            slotFence: ended.slotFence,
          });
          const slot = await readSlot(tx, { stage: STAGE, partnerOrgId: world.partnerOrgId, slotNo: 1 });
          expect(slot).to.deep.include({ fence: ended.slotFence, taskIds: [next.id] });
          expect(stages.wake.woken).to.not.include(`${STAGE}/${world.partnerOrgId}`);
        },
      );
      expect(await statusOf(store, second!)).to.equal('SUCCESS');
    });

    it('ACC-1 ENG-5 ENG-8 two slots of a partner get different tasks, and a third slot finds none; each slot is taken only once', async () => {
      const world = await makeComparedWorld(26);
      const one = await claim(stages, STAGE, world.partnerOrgId, 1);
      const two = await claim(stages, STAGE, world.partnerOrgId, 2);
      const three = await claim(stages, STAGE, world.partnerOrgId, 3);
      expect([...one.tasks, ...two.tasks].map((task) => task.taskCode)).to.have.members([...world.codes]);
      expect(three.tasks).to.deep.equal([]);
      const again = await claim(stages, STAGE, world.partnerOrgId, 1).catch((error: Error) => error.message);
      expect(again).to.include('taken');
      for (const claimed of [one, two, three]) await unclaim(store, claimed);
    });

    it('ACC-1 ACC-11 a stopped task is not claimed', async () => {
      const world = await makeComparedWorld();
      expect(await stopTask(stages.engine, { taskCode: world.codes[0]!, actor: 'test' })).to.deep.equal({
        kind: 'done',
      });
      await turn(world);
      expect(await readTask(store, world.codes[0]!)).to.include({
        status: TaskStatus.PENDING,
        runningAttempt: 0,
      });
    });

    it('ACC-11 ENG-14 a stop request during a failed step takes effect before the smaller step that follows', async () => {
      const world = await makeComparedWorld(2);
      const claimed = await claim(stages, STAGE, world.partnerOrgId);
      const run = (round: Round) => runRound(turnOf(claimed), round, []);
      await requestStop(store, claimed.tasks[0]!.id, 'test');
      const thrown = new Failure('FACTS_MISSING', 'a failure of one of the accounts');
      const outcome = await run({ ...roundOf(claimed), failed: { thrown, recordingError: null } });
      // The task continues, with half of its accounts.
      expect(outcome).to.have.property('continuing').with.length(1);
      await run(roundOf(claimed));
      await expectStoppedWithoutWork(world);
      await unclaim(store, claimed);
    });

    it('ACC-1 ACC-11 if a task is asked to stop after it was claimed, it is returned before any work is done', async () => {
      const world = await makeComparedWorld();
      const claimed = await claim(stages, STAGE, world.partnerOrgId);
      await requestStop(store, claimed.tasks[0]!.id, 'test');
      await runRound(turnOf(claimed), roundOf(claimed), []);
      await expectStoppedWithoutWork(world);
      await unclaim(store, claimed);
    });

    it('ACC-1 a cancelled task is not claimed', async () => {
      const world = await makeComparedWorld();
      await cancelTask(stages.engine, { taskCode: world.codes[0]!, actor: 'test', reason: 'no' });
      await turn(world);
      expect(await readTask(store, world.codes[0]!)).to.include({
        status: TaskStatus.CANCELLED,
        runningAttempt: 0,
      });
    });

    // A task's code is a hash of its business key. After either change, the two do not match.
    for (const [what, column, value] of [
      ['business key', 'businessKey', 'ACCOUNT_STAT_RECALCULATE|of another'],
      ['code', 'taskCode', 'RIPSBR:0123'],
    ] as const) {
      it(`ACC-1 a task whose ${what} belongs to another task fails permanently; no account is changed or marked as failed`, async () => {
        const world = await makeComparedWorld();
        await changeTasks(store, { taskCode: world.codes[0]! }, { [column]: value });
        await turn(world);
        const task = await readTask(store, column === 'taskCode' ? value : world.codes[0]!);
        expect(task).to.include({
          status: TaskStatus.FAILED,
          errorCode: 'BAD_TASK_IDENTITY',
          claimable: null,
          result: null,
        });
        expect(await outcomeCount(world)).to.equal(0);
        expect(await statuses(world)).to.deep.equal(['NOT_VERIFIED']);
      });
    }
  });

  describe('a write', () => {
    // Each case changes the task's or the slot's row after the claim.
    const ofTask: [what: string, columns: Columns<typeof Tasks>][] = [
      ['is deleted', { del_flag: 1 }],
      ['is of another type', { task_type: 'ANOTHER' }],
      ['has another code', { task_code: 'RIPSBR:another' }],
      ['runs no more', { status: TaskStatus.PENDING }],
      ['is another worker’s', { worker: 'worker-b' }],
      ['runs under another attempt', { running_attempt: 2 }],
      ['is at another stage', { stage: 'account-full' }],
      ['is another partner’s', { partner_org_id: '1' }],
      ['runs in another slot', { slot_no: 2 }],
      ['runs under another fence', { slot_fence: '99' }],
    ];
    const ofSlot: [what: string, columns: Columns<typeof Slots>][] = [
      ['is another partner’s', { partner_org_id: '1' }],
      ['is at another stage', { stage: 'account-full', slot_no: 9 }],
      ['names another task', { task_ids: '["1"]' }],
      ['names no task', { task_ids: null }],
      ['has another holder', { holder: 'worker-b' }],
      ['is free', { holder: null }],
      ['has another fence', { fence: '99' }],
      ['has a lease that is over', { lease_end: '2020-01-01' }],
      ['has no lease', { lease_end: null }],
    ];
    const cases = [
      ...ofTask.map(([what, columns]) => ({ what: `the task ${what}`, isSlot: false as const, columns })),
      ...ofSlot.map(([what, columns]) => ({ what: `the slot ${what}`, isSlot: true as const, columns })),
    ];
    for (const { what, isSlot, columns } of cases) {
      it(`ACC-2 ENG-9 ACC-11 nothing is written if ${what}: neither the result of the work nor its failure`, async () => {
        const world = await makeComparedWorld();
        const claimed = await claim(stages, STAGE, world.partnerOrgId);
        const slot = { stage: STAGE, partner_org_id: world.partnerOrgId, slot_no: 1 } satisfies Columns<
          typeof Slots
        >;
        if (isSlot) await changeRow(store, Slots, slot, columns);
        else await changeRow(store, Tasks, { id: claimed.tasks[0]!.id }, columns);
        const failure = new Failure('FACTS_MISSING', 'a failure of the account');
        for (const failed of [null, { thrown: failure, recordingError: null }]) {
          const round = { tasks: claimed.tasks, failed, mayGoOn: false };
          const outcome = await runRound(turnOf(claimed), round, []).catch((error: Error) => error);
          expect(outcome, failed === null ? 'work' : 'failure').to.be.instanceOf(FencedOutError);
        }
        expect(await outcomeCount(world)).to.equal(0);
        expect(await statuses(world)).to.deep.equal(['NOT_VERIFIED']);
        const task = await getTask(store, { id: claimed.tasks[0]!.id });
        expect(task).to.include({ result: null, retryCount: 0, errorCode: null });
      });
    }

    it('ACC-2 the result is written if the slot and the task are unchanged since the claim', async () => {
      const world = await makeComparedWorld();
      const claimed = await claim(stages, STAGE, world.partnerOrgId);
      await runRound(turnOf(claimed), roundOf(claimed), []);
      expect(await statusOf(store, world.codes[0]!)).to.equal('SUCCESS');
      expect(await statuses(world)).to.deep.equal(['PAYABLE']);
      expect(await outcomeCount(world)).to.equal(1);
    });

    it('ACC-2 ACC-3 ENG-9 while a refresh waits for a guard, its slot and its task are locked; the partner’s terms are read afterwards', async () => {
      const world = await makeComparedWorld();
      const { id } = await readTask(store, world.codes[0]!);
      await whileTurnWaits(
        stages,
        world.stations[0]!.platformStationId!,
        () => turn(world),
        async (tx) => {
          // SKIP LOCKED returns no row if another transaction has locked it.
          expect(await store.many(sql`${lockStatement({ id })} SKIP LOCKED`)).to.deep.equal([]);
          const slot = sql`SELECT * FROM ${Slots}
               WHERE ${Slots.stage} = ${STAGE} AND ${Slots.partnerOrgId} = ${world.partnerOrgId}
                 AND ${Slots.slotNo} = 1 FOR UPDATE SKIP LOCKED`;
          expect(await store.many(slot)).to.deep.equal([]);
          await tx.change(
            sql`UPDATE ${Partners} SET ${Partners.paymentFlow} = 'DISABLED'
                 WHERE ${Partners.partnerOrgId} = ${world.partnerOrgId}`,
          );
        },
      );
      expect(await statuses(world)).to.deep.equal(['NOT_APPLICABLE']);
    });
  });
});
