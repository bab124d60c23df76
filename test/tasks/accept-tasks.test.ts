/**
 * `acceptTasks` creates each task once, however often and by however many transactions it is requested (ENG-3). A
 * "seed" describes a requested task; `seedOf(code)` is one for `bill-station` and partner 7, with eight attempts and
 * the business key "key of <code>". `store` and `other` use the same database.
 */

import { expect } from 'chai';
import { Activation, TaskStatus } from '../../src/domain/tasks/task-status.ts';
import { acceptTasks } from '../../src/engine/accept-tasks.ts';
import { Failure } from '../../src/errors/errors.ts';
import type { Store } from '../../src/store/store.ts';
import type { TaskSeed } from '../../src/store/tasks/tasks.ts';
import { insertTaskIfNew } from '../../src/store/tasks/tasks.ts';
import { setTracer } from '../../src/telemetry/tracing/spans.ts';
import type { TestStore } from '../support/database/database.ts';
import {
  dueInMs,
  makeTask,
  openToyStore,
  readTask,
  seedOf,
  signal,
  untilWaiting,
} from '../support/engine/engine.ts';
import { countTasks, getTask, listTasks, removeTasks } from '../support/engine/tasks.ts';

describe('tasks: accepting', () => {
  let testStore: TestStore;
  let store: Store;
  let other: Store;
  /** Counts the transactions that had to be repeated, for example after a deadlock. */
  let conflicts = 0;

  before(async () => {
    const onConflict = () => {
      conflicts += 1;
    };
    testStore = await openToyStore();
    store = await testStore.openAnother({ onConflict });
    other = await testStore.openAnother({ onConflict });
  });
  after(() => testStore.drop());
  beforeEach(async () => {
    conflicts = 0;
    await removeTasks(store);
  });

  const accept = (seeds: readonly TaskSeed[], on = store) =>
    on.transaction('test', (tx) => acceptTasks(tx, seeds));

  it('ENG-3 new tasks have the requested values, are due immediately, and are in the requested order', async () => {
    const data = { note: 'it\'s "?" \\ 台区 🌞' };
    const accepted = await accept([seedOf('b'), seedOf('a', { data, pushId: '12', maxRetryCount: 3 })]);
    expect(accepted.map((task) => task.taskCode)).to.deep.equal(['b', 'a']);
    expect(await readTask(store, 'a')).to.deep.include({
      id: accepted[1]!.id,
      status: TaskStatus.PENDING,
      taskData: data,
      maxRetryCount: 3,
      claimable: 1,
    });
  });

  it('ENG-1 each value of a new task is stored in its own column', async () => {
    const parts = {
      stage: 'income-diff',
      partnerOrgId: '11',
      pushId: '12',
      maxRetryCount: 3,
      data: { a: 1 },
    } as const;
    await accept([seedOf('a', parts)]);
    await insertTaskIfNew(store, seedOf('b', parts));
    for (const taskCode of ['a', 'b']) {
      const { data, ...columns } = seedOf(taskCode, parts);
      expect(await getTask(store, { taskCode })).to.deep.include({
        ...columns,
        taskData: data,
        status: TaskStatus.PENDING,
        activation: Activation.ACTIVE,
        retryCount: 0,
        runningAttempt: 0,
        crashCount: 0,
      });
      expect(await dueInMs(store, taskCode)).to.equal(0);
    }
  });

  it('ENG-3 a task that has ended is neither opened again nor changed', async () => {
    for (const status of [TaskStatus.SUCCESS, TaskStatus.CANCELLED])
      await makeTask(store, `ended ${status}`, { status });
    const before = await listTasks(store);
    await accept(
      before.map(({ taskCode }) => seedOf(taskCode, { pushId: '5', partnerOrgId: '6', maxRetryCount: 2 })),
    );
    expect(await listTasks(store)).to.deep.equal(before);
  });

  it('RUN-10 a task that is created outside any span continues the trace of its own push', async () => {
    // The new task must copy the `traceparent` of a `bill-station` task of its push. The first two tasks do not match.
    await makeTask(store, 'other push', { push_id: '11', traceparent: 'of another push' });
    await makeTask(store, 'other stage', {
      push_id: '12',
      stage: 'account-shard',
      traceparent: 'of another stage',
    });
    await makeTask(store, 'station', { push_id: '12', traceparent: 'of the request' });
    // Tracing is on, but no span is active.
    const untraced = (_name: string, work: () => Promise<unknown>) => work();
    setTracer({ statement: untraced, transaction: untraced, traceparent: () => null } as never);
    const seed = seedOf('message', {
      stage: 'income-diff',
      pushId: '12',
      data: { parentTraceId: 'a'.repeat(32) },
    });
    await insertTaskIfNew(store, seed).finally(() => setTracer(null));
    expect(await getTask(store, { taskCode: 'message' })).to.include({ traceparent: 'of the request' });
  });

  it('ENG-3 one call that uses a code for two kinds of work fails', async () => {
    const refusal = await accept([seedOf('a'), seedOf('a', { businessKey: 'other' })]).catch(
      (error) => error,
    );
    expect([refusal.code, await countTasks(store)]).to.deep.equal(['TASK_IDENTITY_CONFLICT', 0]);
  });

  it('ENG-17 new tasks are written in the order of their codes', async () => {
    await accept(['b', 'c', 'a'].map((code) => seedOf(code)));
    expect((await listTasks(store)).map(({ taskCode }) => taskCode)).to.deep.equal(['a', 'b', 'c']);
  });

  it('ENG-7 each stage and partner with new tasks is woken once, after the commit', async () => {
    const woken: string[] = [];
    const waking = await testStore.openAnother();
    waking.waker = { wakeStage: (stage, partnerOrgId) => woken.push(`${stage}/${partnerOrgId}`) };
    await waking.transaction('test', async (tx) => {
      await acceptTasks(tx, [
        seedOf('a', { stage: 'bill-station', partnerOrgId: '1' }),
        seedOf('b', { stage: 'bill-station', partnerOrgId: '1' }),
        seedOf('c', { stage: 'bill-station', partnerOrgId: '2' }),
        seedOf('d', { stage: 'income-diff', partnerOrgId: '1' }),
      ]);
      expect(woken).to.deep.equal([]);
    });
    expect(woken).to.have.members(['bill-station/1', 'bill-station/2', 'income-diff/1']);
  });

  it('ENG-3 an existing task is returned unchanged, whatever its state; the same code twice is one task', async () => {
    const id = await makeTask(store, 'a', {
      status: TaskStatus.FAILED,
      retry_count: 8,
      error_code: 'X',
      task_data: '{"old": 1}',
    });
    const before = await readTask(store, 'a');
    const accepted = await accept([seedOf('a', { data: { new: 1 } }), seedOf('b'), seedOf('b')]);
    expect(accepted.map((task) => [task.id === id, task.status])).to.deep.equal([
      [true, TaskStatus.FAILED],
      [false, TaskStatus.PENDING],
      [false, TaskStatus.PENDING],
    ]);
    expect(accepted[1]!.id).to.equal(accepted[2]!.id);
    expect(await readTask(store, 'a')).to.deep.equal(before);
  });

  for (const [what, difference] of [
    ['business key', { businessKey: 'of other work' }],
    ['type', { taskType: 'OTHER' }],
  ] as const) {
    it(`ENG-3 if a code exists with another ${what}, the call fails and nothing is written`, async () => {
      await accept([seedOf('a')]);
      const outcome = await accept([seedOf('before'), seedOf('a', difference)]).catch((error) => error);
      expect(outcome).to.be.instanceOf(Failure).with.property('code', 'TASK_IDENTITY_CONFLICT');
      expect(outcome.retryable).to.equal(false);
      expect(await countTasks(store)).to.equal(1);
    });
  }

  it('ENG-3 codes are compared byte by byte, including case and trailing spaces', async () => {
    await accept([seedOf('Code'), seedOf('code')]);
    expect(await countTasks(store)).to.equal(2);
    // MySQL's unique key ignores trailing spaces. The call must fail instead of returning the task "code".
    const outcome = await accept([seedOf('code ')]).catch((error: Failure) => error.code);
    expect(outcome).to.equal('TASK_IDENTITY_CONFLICT');
  });

  it('ENG-3 other errors are not hidden: a code that is too long is refused', async () => {
    const outcome = await accept([seedOf('x'.repeat(161))]).catch((error: Error) => error.message);
    expect(outcome).to.include('Data too long');
  });

  it('ENG-3 if another transaction is creating the same task, the call waits for its commit and returns its task', async () => {
    const accepted = signal();
    const mayCommit = signal();
    const first = store.transaction('test', async (tx) => {
      const tasks = await acceptTasks(tx, [seedOf('a')]);
      accepted.give();
      await mayCommit.given;
      return tasks;
    });
    await accepted.given;
    const second = accept([seedOf('a')], other);
    await untilWaiting(store);
    mayCommit.give();
    expect((await second)[0]!.id).to.equal((await first)[0]!.id);
    expect(conflicts).to.equal(0);
  });

  it('ENG-3 if the other transaction is rolled back, the call creates the task itself', async () => {
    const accepted = signal();
    const mayEnd = signal();
    const first = store
      .transaction('test', async (tx) => {
        await acceptTasks(tx, [seedOf('a')]);
        accepted.give();
        await mayEnd.given;
        throw new Error('the fact is not one after all');
      })
      .catch(() => undefined);
    await accepted.given;
    const second = accept([seedOf('a')], other);
    await untilWaiting(store);
    mayEnd.give();
    await first;
    expect((await second)[0]!.taskCode).to.equal('a');
    expect(await countTasks(store)).to.equal(1);
  });

  it('ENG-3 ENG-17 two transactions that create the same tasks in opposite order cause no deadlock', async () => {
    const codes = Array.from({ length: 40 }, (_, index) => `code-${index}`);
    for (let round = 0; round < 4; round++) {
      await Promise.all(
        Array.from({ length: 8 }, (_, session) => {
          const mine = codes.map((code) => seedOf(`${round} ${code}`));
          return accept(session % 2 === 0 ? mine : mine.toReversed(), session < 4 ? store : other);
        }),
      );
    }
    expect(conflicts).to.equal(0);
    // 4 rounds × 40 codes.
    expect(await countTasks(store)).to.equal(160);
  });

  it('ENG-3 more tasks than fit into one statement are created in the same way', async () => {
    const seeds = Array.from({ length: 1_203 }, (_, index) => seedOf(`many-${index}`));
    const accepted = await accept(seeds);
    expect(accepted.map((task) => task.taskCode)).to.deep.equal(seeds.map((seed) => seed.taskCode));
    expect(await countTasks(store)).to.equal(1_203);
    expect(await accept([])).to.deep.equal([]);
  });
});
