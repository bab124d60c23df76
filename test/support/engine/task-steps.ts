/**
 * Steps in the life of a task: the engine does them on the real database, the model in memory. Both are compared.
 *
 * Each step is a command for the model-based tests of fast-check, which runs them in random order.
 */

import { expect } from 'chai';
import * as fc from 'fast-check';
import { Activation, TaskStatus } from '../../../src/domain/tasks/task-status.ts';
import { sameText } from '../../../src/domain/text.ts';
import { acceptTasks } from '../../../src/engine/accept-tasks.ts';
import { claimTasks } from '../../../src/engine/claim-tasks.ts';
import { releaseSlot } from '../../../src/engine/release-slot.ts';
import { RescueGate } from '../../../src/engine/rescue-gate.ts';
import { runBatch } from '../../../src/engine/run-batch.ts';
import { lockSlotOrThrow } from '../../../src/engine/run-round.ts';
import { runTasks } from '../../../src/engine/run-tasks.ts';
import type { ClaimedTask } from '../../../src/engine/stage-handler.ts';
import { cancelTask, resumeTask, stopTask } from '../../../src/engine/steer-task.ts';
import { takeSlot } from '../../../src/engine/take-slot.ts';
import { BusyError, Failure, FencedOutError } from '../../../src/errors/errors.ts';
import { Task, TaskStopRequest } from '../../../src/store/entities/engine.ts';
import { AS, alias, pick, row, sql } from '../../../src/store/statement.ts';
import type { Store } from '../../../src/store/store.ts';
import type { SlotRight } from '../../../src/store/tasks/slots.ts';
import { Slots, Tasks } from '../database/tables.ts';
import { endLease, PARTNER, STAGE, seedOf, slotOf, type TestEngine } from './engine.ts';
import { setStagePaused } from './stage-pauses.ts';
import { type ModelTask, RETRIES_MAX, type TaskModel, type WorkResult } from './task-model.ts';
import { listTasks } from './tasks.ts';
import { effectKeys } from './toy-handler.ts';

const r = alias(TaskStopRequest, 'r');
const t = alias(Task, 't');

/** The slot and the tasks that a worker believes to have. */
interface HeldSlot {
  readonly right: SlotRight;
  readonly tasks: readonly ClaimedTask[];
}

export interface RealTasks {
  readonly store: Store;
  readonly made: TestEngine;
  /** By slot number. An entry remains after its lease has ended. */
  readonly heldSlots: Map<number, HeldSlot>;
  /** The same for workers whose slots others have taken since. */
  readonly lostSlots: HeldSlot[];
}

type Act = (model: TaskModel, real: RealTasks) => Promise<void>;

class Step implements fc.AsyncCommand<TaskModel, RealTasks> {
  readonly #text: string;
  readonly #isPossible: (model: TaskModel) => boolean;
  readonly #act: Act;

  constructor(text: string, isPossible: (model: TaskModel) => boolean, act: Act) {
    this.#text = text;
    this.#isPossible = isPossible;
    this.#act = act;
  }

  check(model: TaskModel): boolean {
    return this.#isPossible(model);
  }

  async run(model: TaskModel, real: RealTasks): Promise<void> {
    await this.#act(model, real);
    await compare(model, real);
  }

  toString(): string {
    return this.#text;
  }
}

const CODES = ['a', 'b', 'c', 'd', 'e'];
const RESULTS: readonly WorkResult[] = ['succeeds', 'fails', 'refuses', 'is busy', 'gives up'];
const actor = 'operator-1';

const anyCode = fc.constantFrom(...CODES);
const anySlot = fc.constantFrom(1, 2);
/** A result for each task, in the order of CODES. Two results are listed twice, so that they are more likely. */
const anyResults = fc.array(fc.constantFrom(...RESULTS, 'fails', 'succeeds'), {
  minLength: CODES.length,
  maxLength: CODES.length,
});

const accept = anyCode.map(
  (code) =>
    new Step(
      `accept ${code}`,
      () => true,
      async (model, { store }) => {
        model.accept(code);
        await store.transaction('test', (tx) =>
          acceptTasks(tx, [seedOf(code, { maxRetryCount: RETRIES_MAX })]),
        );
      },
    ),
);

const take = anySlot.map(
  (slotNo) =>
    new Step(
      `take slot ${slotNo}`,
      () => true,
      async (model, real) => {
        const before = real.heldSlots.get(slotNo);
        const wasLost = model.slot(slotNo).state === 'lease over';
        const taken = await takeSlot(real.made.engine, slotOf(slotNo));
        expect(taken !== null, 'taken').to.equal(model.take(slotNo));
        if (taken === null) return;
        if (wasLost && before !== undefined) real.lostSlots.push(before);
        real.heldSlots.set(slotNo, { right: taken.right, tasks: taken.claim.tasks });
      },
    ),
);

const claim = anySlot.map(
  (slotNo) =>
    new Step(
      `claim in slot ${slotNo}`,
      (model) => model.slot(slotNo).state === 'held' && model.slot(slotNo).tasks.length === 0,
      async (model, real) => {
        const { engine } = real.made;
        const { right } = real.heldSlots.get(slotNo)!;
        model.claim(slotNo);
        const { tasks } = await real.store.transaction('test', async (tx) => {
          await lockSlotOrThrow(tx, right);
          return claimTasks(engine, tx, right, 50);
        });
        real.heldSlots.set(slotNo, { right, tasks });
      },
    ),
);

/** If the time slice is over, nothing more is claimed. Otherwise the same transaction claims the next batch. */
const work = fc.tuple(anySlot, anyResults, fc.boolean()).map(([slotNo, results, hasTimeLeft]) => {
  const resultOf = (code: string) => results[CODES.indexOf(code)]!;
  return new Step(
    `work in slot ${slotNo}: ${CODES.map((code) => `${code} ${resultOf(code)}`).join(', ')}${hasTimeLeft ? '; go on' : ''}`,
    (model) => model.slot(slotNo).state === 'held' && model.slot(slotNo).tasks.length > 0,
    async (model, real) => {
      const heldSlot = real.heldSlots.get(slotNo)!;
      // After any other result, a task may be due again soon, and `fixDueTimes` runs only after the step. A claim
      // within the step would then depend on real time. So the step claims again only if all tasks succeed.
      const claimsAgain =
        hasTimeLeft && heldSlot.tasks.every((task) => resultOf(task.taskCode) === 'succeeds');
      // While the stage is paused, no work begins. The worker keeps its tasks until it gives the slot back.
      const { paused } = model;
      if (!paused) model.work(slotNo, (task) => resultOf(task.code));
      if (!paused && claimsAgain) model.claim(slotNo);
      const next = await runHeldTasks(real, heldSlot, resultOf, !claimsAgain);
      real.heldSlots.set(slotNo, { right: heldSlot.right, tasks: paused ? heldSlot.tasks : next });
    },
  );
});

async function runHeldTasks(
  { made }: RealTasks,
  { right, tasks }: HeldSlot,
  resultOf: (code: string) => WorkResult,
  isSliceOver: boolean,
): Promise<readonly ClaimedTask[]> {
  const { engine, toy } = made;
  // The toy stage writes one row (an "effect") for each task. With this key, the rows show which attempts committed.
  toy.effectKey = (task) => `${task.taskCode}#${task.runningAttempt}`;
  toy.always(async (_tx, task) => {
    const result = resultOf(task.taskCode);
    if (result === 'fails') throw new Failure('BROKE', 'It broke');
    if (result === 'refuses') throw new Failure('REFUSED', 'It never will', { retryable: false });
    if (result === 'is busy') throw new BusyError('something');
    if (result === 'gives up') return { kind: 'cancelled', code: 'GIVEN_UP', text: sameText('It gave up') };
  });
  const turn = {
    engine,
    handler: toy,
    right,
    limits: { isOver: () => isSliceOver },
    faults: { outages: 0, unknownErrors: 0 },
    lockHalvings: 0,
    rescuePass: new RescueGate().openPass(right.partnerOrgId),
  };
  return (await runBatch(turn, tasks)).tasks;
}

/** A worker that lost its slot, because the lease ended or another worker took the slot, writes nothing (ENG-9). */
const workAfterLosingSlot = fc.tuple(anySlot, fc.boolean()).map(
  ([slotNo, givesBack]) =>
    new Step(
      `${givesBack ? 'give back' : 'work'} without a right, in slot ${slotNo}`,
      (model) => model.slot(slotNo).state === 'lease over',
      async (_model, real) => {
        const heldSlots = givesBack ? real.lostSlots : [real.heldSlots.get(slotNo)!, ...real.lostSlots];
        for (const heldSlot of heldSlots) {
          if (!givesBack && heldSlot.tasks.length === 0) continue;
          const done = givesBack
            ? releaseSlot(real.made.engine, heldSlot.right)
            : runHeldTasks(real, heldSlot, () => 'succeeds', true);
          const thrown = await done.then(
            () => null,
            (error: unknown) => error,
          );
          expect(thrown).to.be.instanceOf(FencedOutError);
        }
      },
    ),
);

/**
 * This is also possible after the lease has ended, as long as no other worker has taken the slot: a worker that can
 * give it back has not crashed.
 */
const giveSlotBack = anySlot.map(
  (slotNo) =>
    new Step(
      `give slot ${slotNo} back`,
      (model) => model.slot(slotNo).state !== 'free',
      async (model, real) => {
        model.releaseSlot(slotNo);
        await releaseSlot(real.made.engine, real.heldSlots.get(slotNo)!.right);
        real.heldSlots.delete(slotNo);
      },
    ),
);

const loseSlot = anySlot.map(
  (slotNo) =>
    new Step(
      `the lease of slot ${slotNo} ends`,
      (model) => model.slot(slotNo).state === 'held',
      async (model, real) => {
        model.slot(slotNo).state = 'lease over';
        await endLease(real.store, slotOf(slotNo), 'now');
      },
    ),
);

const timePasses = fc.constant(
  new Step(
    'time passes',
    (model) => model.tasks.some((task) => task.due === null),
    async (model, { store }) => {
      model.timePasses();
      await fixDueTimes(store, model);
    },
  ),
);

function operatorStep(
  name: string,
  inModel: (model: TaskModel, task: ModelTask) => string,
  inReal: (real: RealTasks, taskCode: string) => Promise<{ kind: string }>,
) {
  return anyCode.map(
    (code) =>
      new Step(
        `${name} ${code}`,
        (model) => model.find(code) !== undefined,
        async (model, real) => {
          const expected = inModel(model, model.find(code)!);
          expect((await inReal(real, code)).kind, `${name} ${code}`).to.equal(expected);
        },
      ),
  );
}

const stop = operatorStep(
  'stop',
  (model, task) => model.stop(task),
  ({ made }, taskCode) => stopTask(made.engine, { taskCode, actor }),
);
const resume = operatorStep(
  'resume',
  (model, task) => model.resume(task),
  ({ made }, taskCode) => resumeTask(made.engine, { taskCode, actor }),
);
const cancel = operatorStep(
  'cancel',
  (model, task) => model.cancel(task),
  ({ made }, taskCode) => cancelTask(made.engine, { taskCode, actor, reason: 'no longer wanted' }),
);

const runByHand = fc.uniqueArray(anyCode, { minLength: 1 }).map(
  (codes) =>
    new Step(
      `run by hand ${codes.join(', ')}`,
      () => true,
      async (model, real) => {
        const tasks = model.tasks.filter((task) => codes.includes(task.code));
        const expected = model.runByHand(tasks);
        const run = { stage: STAGE, taskCodes: codes, businessKeys: null };
        // The call waits 0 ms for results, and no worker runs. So a task that was made due is STILL_WAITING.
        const { items } = await runTasks(real.made.engine, run, 0);
        expect(items.map((item) => [item.taskCode, item.outcome])).to.deep.equal(
          tasks.map((task, at) => [task.code, expected[at] ? 'STILL_WAITING' : 'SKIPPED']),
        );
      },
    ),
);

const pause = fc.boolean().map(
  (paused) =>
    new Step(
      paused ? 'pause the stage' : 'resume the stage',
      (model) => model.paused !== paused,
      async (model, { store }) => {
        model.paused = paused;
        await setStagePaused(store, STAGE, paused, actor);
      },
    ),
);

/** A step that is listed several times is chosen more often. */
export const taskSteps: fc.Arbitrary<fc.AsyncCommand<TaskModel, RealTasks>>[] = [
  accept,
  accept,
  take,
  take,
  claim,
  work,
  work,
  work,
  workAfterLosingSlot,
  giveSlotBack,
  loseSlot,
  loseSlot,
  timePasses,
  stop,
  resume,
  cancel,
  runByHand,
  pause,
];

/** In the model, `due` is a task's position in the order of due times, or null if the task is due later. */
async function compare(model: TaskModel, { store, made }: RealTasks): Promise<void> {
  const tasks = await readTasks(store);
  expect(tasks.map(({ due, ...task }) => task)).to.deep.equal(model.tasks.map(({ due, ...task }) => task));
  for (const [at, task] of model.tasks.entries()) {
    const due = tasks[at]!.due;
    if (task.status !== 'PENDING' && task.status !== 'FAILED') continue;
    expect(due, `whether ${task.code} is due`).to.equal(task.due === null ? 'later' : 'now');
  }
  expect(await readSlots(store)).to.deep.equal(
    model.slots.map(({ state, fence, tasks: held }) => ({
      state,
      fence,
      tasks: held.map(({ code }) => code),
    })),
  );
  expect(await effectKeys(store)).to.deep.equal(model.effects);
  expect(made.toy.statusChanges).to.deep.equal(model.statusChanges);
  await fixDueTimes(store, model);
}

async function readTasks(store: Store): Promise<(Omit<ModelTask, 'due'> & { due: 'now' | 'later' })[]> {
  const rows = await store.many(
    row<Record<string, never>>(
      sql`SELECT ${Tasks.taskCode} code, ${Tasks.status}, ${Tasks.activation}, ${Tasks.retryCount} retries,
                 ${Tasks.crashCount} crashes, ${Tasks.runningAttempt} attempt,
                 ${Tasks.manuallyDue} manual, ${Tasks.busySince} IS NOT NULL busy, ${Tasks.errorCode} error,
                 ${Tasks.nextExecuteTime} > ${Tasks.updateTime} later, ${r.taskId} IS NOT NULL stopRequested
            FROM ${t} LEFT JOIN ${r} ON ${r.taskId} = ${t.id} ORDER BY ${t.id}`,
    ),
  );
  const nameOf = (status: number) => Object.entries(TaskStatus).find(([, value]) => value === status)![0];
  return rows.map((row) => ({
    code: row.code!,
    status: nameOf(Number(row.status)) as ModelTask['status'],
    stopped: Number(row.activation) === Activation.STOPPED,
    retries: Number(row.retries),
    crashes: Number(row.crashes),
    attempt: Number(row.attempt),
    manual: Number(row.manual) === 1,
    busy: Number(row.busy) === 1,
    error: row.error!,
    stopRequested: Number(row.stopRequested) === 1,
    due: Number(row.later) === 1 ? 'later' : 'now',
  }));
}

async function readSlots(store: Store) {
  const rows = await store.many<{
    holder: string | null;
    leaseOver: string;
    fence: string;
    taskIds: string[] | null;
  }>(sql`SELECT ${pick(Slots, 'holder')}, COALESCE(${Slots.leaseEnd} <= SYSDATE(3), 0) ${AS.text('leaseOver')},
             ${pick(Slots, 'fence')},
             ${pick(Slots, 'taskIds')} FROM ${Slots}
       WHERE ${Slots.stage} = ${STAGE} AND ${Slots.partnerOrgId} = ${PARTNER} ORDER BY ${Slots.slotNo}`);
  const codes = await listTasks(store);
  const codeOf = new Map(codes.map(({ id, taskCode: code }) => [id, code]));
  return rows.map((row) => ({
    state: row.holder === null ? 'free' : Number(row.leaseOver) === 1 ? 'lease over' : 'held',
    fence: Number(row.fence),
    tasks: (row.taskIds ?? []).map((id) => codeOf.get(id)),
  }));
}

/** Sets all due times to the past, in the model's order, or to the far future. So none is reached between steps. */
async function fixDueTimes(store: Store, model: TaskModel): Promise<void> {
  for (const task of model.tasks)
    await store.change(
      sql`UPDATE ${Tasks}
             SET ${Tasks.nextExecuteTime} = IF(${task.due} IS NULL, ${Tasks.updateTime} + INTERVAL 1 YEAR,
                 '2001-01-01' + INTERVAL ${task.due} SECOND)
           WHERE ${Tasks.taskCode} = ${task.code}`,
    );
}
