/**
 * The database commits, but the worker gets an error instead of the response. The worker must find out what happened,
 * and neither repeat nor lose work (ENG-2). `lossy.losesAnswerOf` selects such transactions by their number, from 1.
 *
 * The stage is a toy that runs as `bill-station` and claims up to 50 tasks at a time. For each task it writes one row
 * (the "effect"), whose key is unique and by default the task's code. Then it runs the task's `script`, if any; without
 * a result from it, the task succeeds. `toy.calls` has the task codes of each call, even if it was rolled back. Tasks
 * with the same `serialKey` run in separate transactions. A turn returns IDLE if no due task is left, and MORE if it
 * has queued another turn.
 */

import { expect } from 'chai';
import { TaskStatus } from '../../src/domain/tasks/task-status.ts';
import { takeTurn } from '../../src/engine/take-turn.ts';
import type { Store } from '../../src/store/store.ts';
import type { TestStore } from '../support/database/database.ts';
import {
  clearTasks,
  makeEngine,
  makeSlots,
  makeTask,
  makeTasks,
  openToyStore,
  readSlot,
  readTask,
  slotOf,
  type TestEngine,
} from '../support/engine/engine.ts';
import { changeTasks } from '../support/engine/tasks.ts';
import { effectKeys } from '../support/engine/toy-handler.ts';
import { ScriptedStore } from '../support/faults/scripted-store.ts';

const codesUpTo = (count: number) => Array.from({ length: count }, (_, index) => `t${index}`);

describe('tasks: a commit whose response is lost', () => {
  let testStore: TestStore;
  let store: Store;
  let lossy: ScriptedStore;
  let made: TestEngine;

  before(async () => {
    testStore = await openToyStore();
    store = testStore.store;
  });
  after(() => testStore.drop());
  beforeEach(async () => {
    await clearTasks(store);
    await makeSlots(store, 1);
    lossy = new ScriptedStore((await testStore.openAnother()).orm);
    made = makeEngine(lossy);
  });

  const turn = () => takeTurn(made.engine, made.toy, slotOf(), { contended: false });
  const expectAllSucceededOnce = async (codes: readonly string[]) => {
    expect((await effectKeys(store)).toSorted()).to.deep.equal([...codes].toSorted());
    for (const code of codes)
      expect(await readTask(store, code), code).to.include({
        status: TaskStatus.SUCCESS,
        retryCount: 0,
        crashCount: 0,
      });
    expect(await readSlot(store, slotOf())).to.include({ holder: null, taskIds: null });
  };

  // The commits of a turn over 120 tasks: 1 takes the slot and claims, 2 to 4 work and claim the next, 5 gives back.
  for (const [number, what] of [
    [2, 'of the first batch, which claimed the second'],
    [3, 'of the second batch, which claimed the third'],
    [4, 'of the last batch, which found nothing more'],
  ] as const) {
    it(`ENG-2 the response ${what}: nothing is done twice, no claimed batch is forgotten, and no failure is counted`, async () => {
      const codes = codesUpTo(120);
      await makeTasks(store, codes);
      lossy.losesAnswerOf = (transaction) => transaction === number;
      // Whether the last claim found everything is not known, so a successor may be queued to look.
      expect(await turn()).to.equal(number === 4 ? 'MORE' : 'IDLE');
      await expectAllSucceededOnce(codes);
      expect(made.toy.calls.map((call) => call.length)).to.deep.equal([50, 50, 20]);
    });
  }

  it('ENG-2 the response for a batch of one task, with the next batch claimed', async () => {
    // This stage claims one task at a time.
    made = makeEngine(lossy, { stage: 'account-shard' });
    await makeSlots(store, 1, '7', 'account-shard');
    await makeTasks(store, ['a', 'b', 'c'], { stage: 'account-shard' });
    lossy.losesAnswerOf = (transaction) => transaction === 2;
    expect(
      await takeTurn(made.engine, made.toy, slotOf(1, '7', 'account-shard'), { contended: false }),
    ).to.equal('IDLE');
    await expectAllSucceededOnce(['a', 'b', 'c']);
    expect(made.toy.calls).to.deep.equal([['a'], ['b'], ['c']]);
  });

  it('ENG-2 the response of every transaction with work', async () => {
    const codes = codesUpTo(120);
    await makeTasks(store, codes);
    // Transaction 1 takes the slot; 2, 4 and 6 work; 3, 5 and 7 check whether these committed; 8 returns the slot.
    lossy.losesAnswerOf = (transaction) => [2, 4, 6].includes(transaction);
    await turn();
    await expectAllSucceededOnce(codes);
    expect(lossy.transactions).to.equal(8);
  });

  it('ENG-2 the response of a round that is followed by others: the others are not lost', async () => {
    await makeTasks(store, ['a1', 'b1', 'a2', 'a3']);
    made.toy.serialKey = (task) => task.taskCode.slice(0, 1);
    lossy.losesAnswerOf = (transaction) => transaction === 2;
    expect(await turn()).to.equal('IDLE');
    expect(made.toy.calls).to.deep.equal([['a1', 'b1'], ['a2'], ['a3']]);
    await expectAllSucceededOnce(['a1', 'b1', 'a2', 'a3']);
  });

  it('ENG-2 the response for a step of a task: the step is not repeated, and the task continues', async () => {
    await makeTask(store, 'steps');
    let step = 0;
    made.toy.effectKey = () => `step ${++step}`;
    made.toy.script('steps', async () => (step < 3 ? { kind: 'continues' } : undefined));
    lossy.losesAnswerOf = (transaction) => transaction === 2;
    expect(await turn()).to.equal('IDLE');
    expect(await effectKeys(store)).to.deep.equal(['step 1', 'step 2', 'step 3']);
    expect(await readTask(store, 'steps')).to.include({ status: TaskStatus.SUCCESS, retryCount: 0 });
  });

  it('ENG-2 the response for a recorded failure: one failure is counted, and the next batch is not lost', async () => {
    const codes = codesUpTo(60);
    await makeTasks(store, codes);
    await makeTask(store, 'bad', { due_in_s: -9_000 });
    made = makeEngine(lossy);
    made.toy.serialKey = (task) => (task.taskCode === 'bad' ? 'one' : 'other');
    made.toy.script('bad', async () => {
      throw new Error('bad');
    });
    await changeTasks(store, { taskCode: 'bad' }, { crashCount: 1 });
    // Transaction 1 claims the crashed task alone, 2 fails, 3 checks whether 2 committed, and 4 records the failure
    // and claims the next batch.
    lossy.losesAnswerOf = (transaction) => transaction === 4;
    await turn().catch(() => undefined);
    expect(await readTask(store, 'bad')).to.include({ status: TaskStatus.FAILED, retryCount: 1 });
    expect((await readSlot(store, slotOf()))?.holder).to.equal(null);
    await turn();
    expect((await effectKeys(store)).toSorted()).to.deep.equal(codes.toSorted());
    for (const code of codes)
      expect(await readTask(store, code)).to.include({ status: TaskStatus.SUCCESS, crashCount: 0 });
  });

  it('ENG-2 the response for taking a slot: the slot is released with its claimed tasks, and no crash is counted', async () => {
    await makeTasks(store, ['a', 'b']);
    lossy.losesAnswerOf = (transaction) => transaction === 1;
    await turn().catch(() => undefined);
    expect(await readSlot(store, slotOf())).to.include({ holder: null });
    expect(await readTask(store, 'a')).to.include({ status: TaskStatus.PENDING, crashCount: 0 });
    expect(await turn()).to.equal('IDLE');
    await expectAllSucceededOnce(['a', 'b']);
  });

  it('ENG-2 the response for releasing a slot: the slot is still released', async () => {
    await makeTasks(store, ['a']);
    lossy.losesAnswerOf = (transaction) => transaction === 3;
    await turn().catch(() => undefined);
    await expectAllSucceededOnce(['a']);
  });
});
