/**
 * An operator stops, resumes or cancels a task, or pauses a stage or partner (ENG-14). A waiting task is stopped at
 * once. For a running one a stop request is stored, which its worker follows before the next transaction's work.
 *
 * The stage is a toy that runs as `bill-station` and claims up to 50 tasks at a time. For each task it writes one row
 * (the "effect"), whose key is unique and by default the task's code. Then it runs the task's `script`, if any; without
 * a result from it, the task succeeds. `toy.statusChanges` has "<code> <change> <reason>" for each task that has failed
 * permanently, was cancelled or was reopened. `toy.changeWith` runs when the toy is informed of such a change. By
 * default a task is PENDING, due, of partner 7, and has eight attempts. A cancellation uses up all of them. Its
 * `claimable` is 1 if a worker may claim it when it is due, and otherwise null.
 */

import { expect } from 'chai';
import { isReopenable, obstacleToCancel } from '../../src/domain/tasks/cancelling.ts';
import { Activation, TaskStatus } from '../../src/domain/tasks/task-status.ts';
import { sameText } from '../../src/domain/text.ts';
import { changePartnerPause, changeStagePause } from '../../src/engine/pause.ts';
import { cancelTask, resumeTask, stopTask } from '../../src/engine/steer-task.ts';
import { takeTurn } from '../../src/engine/take-turn.ts';
import { pick, sql } from '../../src/store/statement.ts';
import type { Store } from '../../src/store/store.ts';
import { listWakeCandidates, lockHeldSlot, takeLockedSlot } from '../../src/store/tasks/slots.ts';
import {
  listStopRequests,
  removeStaleStopRequests,
  requestStop,
} from '../../src/store/tasks/stage-control.ts';
import {
  cancelIfWaiting,
  reopenIfCancelled,
  resumeIfStopped,
  stopIfWaiting,
} from '../../src/store/tasks/waiting-tasks.ts';
import type { TestStore } from '../support/database/database.ts';
import { Audits, StopRequests } from '../support/database/tables.ts';
import {
  clearTasks,
  dueInMs,
  holdRows,
  makeEngine,
  makeSlots,
  makeTask,
  makeTasks,
  openToyStore,
  PARTNER,
  readTask,
  STAGE,
  signal,
  slotOf,
  slotText,
  type TaskColumns,
  type TestEngine,
} from '../support/engine/engine.ts';
import {
  codesOf,
  columnsWrittenBy,
  EACH_STATUS,
  makeTaskVariants,
  NOW,
} from '../support/engine/task-writes.ts';
import { changeTasks, listTasks, lockStatement } from '../support/engine/tasks.ts';
import { effectKeys } from '../support/engine/toy-handler.ts';
import { ScriptedStore } from '../support/faults/scripted-store.ts';
import { makePartner } from '../support/rows/factory.ts';

const actor = 'operator-1';

describe('tasks: stop, resume, cancel', () => {
  let testStore: TestStore;
  let store: Store;
  let other: Store;
  let made: TestEngine;

  before(async () => {
    testStore = await openToyStore();
    store = testStore.store;
    other = await testStore.openAnother();
  });
  after(() => testStore.drop());
  beforeEach(async () => {
    await clearTasks(store, 'task_stop_request', 'operation_audit');
    await makeSlots(store, 1);
    made = makeEngine(store);
  });

  const turn = () => takeTurn(made.engine, made.toy, slotOf(), { contended: false });
  const stop = (taskCode: string) => stopTask(made.engine, { taskCode, actor });
  const resume = (taskCode: string) => resumeTask(made.engine, { taskCode, actor });
  const cancel = (taskCode: string, reason = 'no longer wanted') =>
    cancelTask(made.engine, { taskCode, actor, reason });
  const auditEntries = () =>
    store.many(
      sql`SELECT ${pick(Audits, 'actor', 'action', 'target', 'reason')}
            FROM ${Audits} ORDER BY ${Audits.id}`,
    );
  const stopRequests = () => store.many(sql`SELECT * FROM ${StopRequests}`);

  for (const [what, columns] of [
    ['a waiting task', {}],
    ['a failed task that would be tried again', { status: TaskStatus.FAILED, retry_count: 1 }],
    ['a task that is due later', { due_in_s: 60 }],
  ] as const satisfies [string, TaskColumns][]) {
    it(`ENG-14 ENG-7 ${what} stops immediately, is not claimed until it is resumed, and then continues`, async () => {
      await makeTask(store, 'a', columns);
      expect(await stop('a')).to.deep.equal({ kind: 'done' });
      expect(await readTask(store, 'a')).to.include({ activation: Activation.STOPPED, claimable: null });
      await turn();
      expect(await effectKeys(store)).to.deep.equal([]);
      expect(await resume('a')).to.deep.equal({ kind: 'done' });
      expect(await dueInMs(store, 'a')).to.be.at.most(0);
      expect(made.wake.woken).to.deep.equal([`${STAGE}/${PARTNER}`]);
      await turn();
      expect(await effectKeys(store)).to.deep.equal(['a']);
    });
  }

  it('ENG-14 ACC-11 a running task is asked to stop without waiting for its row lock; the worker sees the request after its current work', async () => {
    await makeTask(store, 'steps');
    let step = 0;
    const atWork = signal();
    const mayGoOn = signal();
    made.toy.effectKey = () => `step ${++step}`;
    made.toy.script('steps', async (tx) => {
      // The account stage locks its task row early.
      await tx.many(lockStatement({ taskCode: 'steps' }));
      if (step === 1) {
        atWork.give();
        await mayGoOn.given;
      }
      return { kind: 'continues' };
    });
    const running = turn();
    await atWork.given;
    expect(await stopTask({ ...made.engine, store: other }, { taskCode: 'steps', actor })).to.deep.equal({
      kind: 'requested',
    });
    mayGoOn.give();
    expect(await running).to.equal('IDLE');
    expect(await effectKeys(store), 'the boundary is after the step at work').to.deep.equal(['step 1']);
    expect(await readTask(store, 'steps')).to.include({
      status: TaskStatus.PENDING,
      activation: Activation.STOPPED,
      retryCount: 0,
      crashCount: 0,
    });
    expect(await stopRequests()).to.deep.equal([]);
    expect(made.observed.of('ended').map(([, label]) => label)).to.deep.equal(['continued', 'stopped']);
  });

  it('ENG-14 a task of a batch that was asked to stop before the transaction is left out, and the others are processed', async () => {
    const [id] = await makeTasks(store, ['a', 'b']);
    await requestStop(store, id!, actor);
    await turn();
    expect(await effectKeys(store)).to.deep.equal(['b']);
    expect(await readTask(store, 'a')).to.include({
      status: TaskStatus.PENDING,
      activation: Activation.STOPPED,
      runningAttempt: 1,
    });
  });

  it('ENG-14 requesting a stop twice has the same effect as once', async () => {
    await makeTask(store, 'a', { status: TaskStatus.RUNNING, running_attempt: 1 });
    await stop('a');
    await stop('a');
    expect(await stopRequests()).to.have.length(1);
  });

  it('ENG-14 if a task fails after it was asked to stop, the failure is recorded and the task is not retried', async () => {
    const id = await makeTask(store, 'a');
    made.toy.script('a', async () => {
      await requestStop(other, id, actor);
      throw new Error('breaks');
    });
    await turn();
    expect(await readTask(store, 'a')).to.include({
      status: TaskStatus.FAILED,
      retryCount: 1,
      activation: Activation.STOPPED,
      claimable: null,
    });
    expect(await stopRequests()).to.deep.equal([]);
  });

  it('ENG-14 if a task ends while it is asked to stop, no stop request is left for its next run', async () => {
    const id = await makeTask(store, 'a', { status: TaskStatus.RUNNING, running_attempt: 1 });
    const scripted = new ScriptedStore(other.orm);
    // The task ends after `stopTask` has read it, just before its transaction begins.
    scripted.beforeBegin = async () => {
      await changeTasks(store, { id }, { status: TaskStatus.SUCCESS });
    };
    const engine = { ...made.engine, store: scripted };
    expect(await stopTask(engine, { taskCode: 'a', actor })).to.deep.equal({
      kind: 'refused',
      reason: { en: 'The task has ended.', zh: '该任务已结束。' },
    });
    expect(await stopRequests()).to.deep.equal([]);
  });

  it('ENG-14 resuming withdraws a stop request that no worker has followed yet', async () => {
    await makeTask(store, 'a', { status: TaskStatus.RUNNING, running_attempt: 1 });
    await stop('a');
    expect(await resume('a')).to.deep.equal({ kind: 'done' });
    expect(await stopRequests()).to.deep.equal([]);
    expect(await resume('a')).to.include({ kind: 'refused' });
  });

  for (const status of [TaskStatus.PENDING, TaskStatus.FAILED]) {
    it(`ENG-14 a task that is not running (status ${status}) can be cancelled permanently, with a reason, and the handler is informed`, async () => {
      await makeTask(store, 'a', { status, retry_count: 1 });
      expect(await cancel('a')).to.deep.equal({ kind: 'done' });
      expect(await readTask(store, 'a')).to.include({
        status: TaskStatus.CANCELLED,
        retryCount: 8,
        claimable: null,
        errorCode: 'CANCELLED',
        errorMessage: 'no longer wanted',
      });
      expect(made.toy.statusChanges).to.deep.equal(['a CANCELLED CANCELLED']);
      await turn();
      expect(await effectKeys(store)).to.deep.equal([]);
      for (const refused of [stop, resume, cancel])
        expect(await refused('a')).to.include({ kind: 'refused' });
    });
  }

  it('ENG-14 a stopped task can be cancelled', async () => {
    await makeTask(store, 'a', { activation: Activation.STOPPED });
    expect(await cancel('a')).to.deep.equal({ kind: 'done' });
  });

  it('ENG-14 a running task cannot be cancelled, and the response does not wait for its row lock', async () => {
    await makeTask(store, 'a', { status: TaskStatus.RUNNING, running_attempt: 1 });
    const held = await holdRows(other, lockStatement({ taskCode: 'a' }));
    expect(await cancel('a')).to.deep.equal({
      kind: 'refused',
      reason: { en: 'The task is running. Stop it first.', zh: '该任务正在运行，请先停止。' },
    });
    expect(await resume('a')).to.include({ kind: 'refused' });
    await held.release();
  });

  it('ENG-14 if the handler cannot be informed, the task is not cancelled', async () => {
    await makeTask(store, 'a');
    made.toy.changeWith = async () => {
      throw new Error('places do not add up');
    };
    expect(await cancel('a').catch((error: Error) => error.message)).to.equal('places do not add up');
    expect((await readTask(store, 'a')).status).to.equal(TaskStatus.PENDING);
    expect(await auditEntries()).to.deep.equal([]);
  });

  it('ENG-14 an unknown task is not found', async () => {
    for (const steer of [stop, resume, cancel])
      expect(await steer('nothing')).to.deep.equal({ kind: 'not-found' });
  });

  it('ENG-14 USR-8 each change is audited with user and reason, but refused ones are not', async () => {
    await makeTask(store, 'a');
    await stop('a');
    await resume('a');
    await resume('a');
    await cancel('a', 'x'.repeat(700));
    expect(await auditEntries()).to.deep.equal([
      { actor, action: 'TASK_STOP', target: 'a', reason: null },
      { actor, action: 'TASK_RESUME', target: 'a', reason: null },
      { actor, action: 'TASK_CANCEL', target: 'a', reason: 'x'.repeat(500) },
    ]);
  });

  // `columnsWrittenBy` runs a write on one task and returns only the columns that changed, with times as milliseconds
  // after the write (`NOW` is 0). Unless its last argument says otherwise, the task is RUNNING in attempt 4 (slot 1,
  // fence 5), with 2 failures, 1 crash, 3 claims without progress, a manual request, an error, and waits since 2020.
  for (const [name, status] of Object.entries(TaskStatus)) {
    const waits = name === 'PENDING' || name === 'FAILED';
    it(`ENG-14 ENG-10 the statements that stop, resume and cancel ${waits ? 'change' : 'do not change'} a task that is ${name}`, async () => {
      const written = [
        await columnsWrittenBy(store, ({ id }) => stopIfWaiting(store, id), { status }),
        await columnsWrittenBy(store, ({ id }) => resumeIfStopped(store, id), {
          status,
          activation: Activation.STOPPED,
        }),
        await columnsWrittenBy(
          store,
          ({ id }) => cancelIfWaiting(store, id, { code: 'CANCELLED', text: sameText('m'.repeat(1_001)) }),
          { status },
        ),
      ];
      const changes = [
        { activation: Activation.STOPPED },
        { activation: Activation.ACTIVE, nextExecuteTime: NOW },
        {
          status: TaskStatus.CANCELLED,
          retryCount: 8,
          errorCode: 'CANCELLED',
          errorMessage: 'm'.repeat(1_000),
          finishedTime: NOW,
        },
      ];
      expect(written).to.deep.equal(waits ? changes : [{}, {}, {}]);
    });
  }

  it('ENG-14 SNP-1 ENG-7 a snapshot task that a person has cancelled is resumed with all its attempts, and wakes its stage', async () => {
    const cancelled = {
      stage: 'bill-snapshot',
      status: TaskStatus.CANCELLED,
      error_code: 'CANCELLED',
      activation: Activation.STOPPED,
    } satisfies TaskColumns;
    expect(await columnsWrittenBy(store, ({ taskCode }) => resume(taskCode), cancelled)).to.deep.equal({
      status: TaskStatus.PENDING,
      activation: Activation.ACTIVE,
      retryCount: 0,
      crashCount: 0,
      errorCode: null,
      errorMessage: null,
      finishedTime: null,
      nextExecuteTime: NOW,
    });
    expect(made.wake.woken).to.deep.equal([`bill-snapshot/${PARTNER}`]);
    for (const change of [{ error_code: 'OTHER' }, { status: TaskStatus.FAILED }] satisfies TaskColumns[])
      expect(
        await columnsWrittenBy(store, ({ id }) => reopenIfCancelled(store, id), { ...cancelled, ...change }),
      ).to.deep.equal({});
  });

  // The first case shows that a phase in the key matters only at `payment-submit`.
  for (const [stage, businessKey, cancellable, reopenable] of [
    ['bill-station', 'STATION:AUDIT_PLAN', true, false],
    ['bill-snapshot', 'key', true, true],
    ['lock-release', 'key', false, false],
    ['session-cleanup', 'key', false, true],
    ['payment-submit', 'PAYMENT_SUBMIT:1:BUILD', true, false],
    ['payment-submit', 'PAYMENT_SUBMIT:1:PUBLISH', true, false],
    ['payment-submit', 'PAYMENT_SUBMIT:1:LOCK_ACTIVATE', false, true],
    ['payment-submit', 'PAYMENT_SUBMIT:1:AUDIT_PLAN', false, true],
  ] as const)
    it(`ENG-14 LCK-8 LCK-23 a task at ${stage} (${businessKey}) ${cancellable ? 'can' : 'cannot'} be cancelled, and ${reopenable ? 'can' : 'cannot'} be reopened`, () => {
      const task = { stage, businessKey, status: TaskStatus.CANCELLED, errorCode: 'CANCELLED' };
      expect(obstacleToCancel(task) === null).to.equal(cancellable);
      expect(
        [task, { ...task, errorCode: 'OTHER' }, { ...task, status: TaskStatus.FAILED }].map(isReopenable),
      ).to.deep.equal([reopenable, false, false]);
    });

  it('ENG-14 cancelling or resuming a task removes its stop request, and no other', async () => {
    const ids = await makeTasks(store, ['cancelled', 'resumed', 'other']);
    for (const id of ids) await requestStop(store, id, actor);
    await cancel('cancelled');
    await resume('resumed');
    expect([...(await listStopRequests(store, ids))]).to.deep.equal([ids[2]]);
  });

  it('ENG-14 a stop request is stale only if its task has succeeded or was cancelled', async () => {
    const ids = await makeTaskVariants(store, {}, EACH_STATUS);
    for (const id of ids) await requestStop(store, id, actor);
    await removeStaleStopRequests(store);
    expect(codesOf(await listTasks(store, { id: [...(await listStopRequests(store, ids))] }))).to.deep.equal([
      'PENDING',
      'RUNNING',
      'FAILED',
    ]);
  });

  it('ENG-14 ACC-11 a task that is claimed while it is being stopped gets a stop request', async () => {
    const id = await makeTask(store, 'a');
    const scripted = new ScriptedStore(other.orm);
    scripted.beforeBegin = async () => {
      await changeTasks(store, { id }, { status: TaskStatus.RUNNING });
    };
    expect(await stopTask({ ...made.engine, store: scripted }, { taskCode: 'a', actor })).to.deep.equal({
      kind: 'requested',
    });
    expect(await stopRequests()).to.have.length(1);
  });

  it('ENG-14 ACC-11 a stop request is honoured if the task would continue after a failed step', async () => {
    const id = await makeTask(store, 'a');
    made.toy.onFailure = async () => ({ kind: 'continues' });
    made.toy.script('a', async () => {
      if (made.toy.calls.length > 1) return;
      await requestStop(other, id, actor);
      throw new Error('breaks');
    });
    await turn();
    expect(await readTask(store, 'a')).to.include({
      status: TaskStatus.PENDING,
      activation: Activation.STOPPED,
    });
  });

  it('ENG-7 ENG-14 a pause concerns the slots of its stage or partner, and its end wakes each of their queues once', async () => {
    const [one, two] = [(await makePartner(store)).partnerOrgId, (await makePartner(store)).partnerOrgId];
    // Three queues (pairs of partner and stage), each with a due task, one held slot and two free ones.
    const rights = [
      slotOf(1, one, 'income-diff'),
      slotOf(1, one, 'lock-release'),
      slotOf(1, two, 'income-diff'),
    ].map((slot) => ({ ...slot, holder: 'a', fence: '1' }));
    for (const right of rights) {
      await makeSlots(store, 3, right.partnerOrgId, right.stage);
      await takeLockedSlot(store, right, 60_000);
      await makeTask(store, slotText(right), { stage: right.stage, partner_org_id: right.partnerOrgId });
    }
    const arePaused = () =>
      Promise.all(rights.map(async (right) => (await lockHeldSlot(store, right))!.paused));
    const change = (paused: boolean) => ({ paused, actor, reason: null });

    await changeStagePause(made.engine, 'income-diff', change(true));
    expect(await arePaused()).to.deep.equal([true, false, true]);
    expect(await listWakeCandidates(store), 'the free slots of the queue that is not paused').to.have.length(
      2,
    );
    await changeStagePause(made.engine, 'income-diff', change(false));
    expect(made.wake.woken.splice(0)).to.have.members([`income-diff/${one}`, `income-diff/${two}`]);

    await changePartnerPause(made.engine, one, change(true));
    expect(await arePaused()).to.deep.equal([true, true, false]);
    expect(await listWakeCandidates(store), 'the free slots of the queue that is not paused').to.have.length(
      2,
    );
    await changePartnerPause(made.engine, one, change(false));
    expect(made.wake.woken).to.have.members([`income-diff/${one}`, `lock-release/${one}`]);
  });
});
