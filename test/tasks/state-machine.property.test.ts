/**
 * Random events in the life of a task: the engine with a real database must give the same result as a simple model of
 * the rules.
 *
 * The events are in `task-steps.ts`. Each is applied to both sides, and then compares them. `short` is the size for
 * The short run, and `full` that for the full run.
 */
import * as fc from 'fast-check';
import type { TestStore } from '../support/database/database.ts';
import { clearTasks, makeEngine, makeSlots, openToyStore } from '../support/engine/engine.ts';
import { TaskModel } from '../support/engine/task-model.ts';
import { taskSteps } from '../support/engine/task-steps.ts';
import { assertProperty } from '../support/run/properties.ts';

/** Events in one sequence. Many are skipped, because they are not possible in the current state. */
const STEPS_MAX = 120;
const RUNS = { short: 40, full: 2_000 };
const RUNS_MIN = { short: 25, full: 500 };
const LIMIT_MS = { short: 12_000, full: 300_000 };

describe('tasks: random sequences of events', function () {
  this.timeout(1_200_000);
  let testStore: TestStore;
  before(async () => {
    testStore = await openToyStore();
  });
  after(() => testStore.drop());

  async function begin() {
    const { store } = testStore;
    await clearTasks(store, 'task_stop_request', 'stage_control');
    await makeSlots(store, 2);
    return {
      model: new TaskModel(),
      real: { store, made: makeEngine(store), heldSlots: new Map(), lostSlots: [] },
    };
  }

  it('ENG-1 ENG-3 ENG-4 ENG-8 ENG-9 ENG-10 ENG-11 ENG-13 ENG-14 tasks, slots, effects and notifications are the same as in the model', async () => {
    await assertProperty(
      'events in the life of tasks, against the model',
      { runs: RUNS, runsMin: RUNS_MIN, limitMs: LIMIT_MS, unbiased: true },
      fc.commands(taskSteps, { maxCommands: STEPS_MAX, size: 'max' }),
      (steps) => fc.asyncModelRun(begin, steps),
    );
  });
});
