import { expect } from 'chai';
import { findRetryObstacle } from '../../../src/actions/bulk/retry-obstacle.ts';
import {
  afterBrokenStep,
  afterGoodStep,
  progressOfBulkAction,
  stateOfBulkAction,
  sumOfItems,
} from '../../../src/domain/bulk/bulk-action.ts';
import { Place } from '../../../src/domain/pushes/place.ts';
import { Activation, TaskStatus } from '../../../src/domain/tasks/task-status.ts';

describe('domain: bulk actions', () => {
  it('BLK-2 a step is halved after a failure, down to one item, and doubled after a success, up to 1,000 bills or 50 retries', () => {
    const steps = [1, 2, 25, 50].map((stepSize) => ({ stepSize }));
    expect(steps.map((step) => afterBrokenStep(step)?.stepSize)).to.deep.equal([undefined, 1, 13, 25]);
    expect(steps.map((step) => afterGoodStep('RETRY', step).stepSize)).to.deep.equal([2, 4, 50, 50]);
    expect([50, 600].map((stepSize) => afterGoodStep('VERIFY', { stepSize }).stepSize)).to.deep.equal([
      100, 1000,
    ]);
  });

  it('BLK-2 an action is still running while its task waits for a retry, and shows when it is stopping or cancelled', () => {
    const task = {
      status: TaskStatus.RUNNING,
      activation: Activation.ACTIVE,
      stopRequested: false,
      hasGivenUp: false,
    };
    // `hasGivenUp` means that no worker will claim the task. The action has failed only if the task is FAILED as well.
    const changes = [
      { status: TaskStatus.FAILED },
      { hasGivenUp: true },
      { stopRequested: true },
      { status: TaskStatus.CANCELLED },
    ];
    expect(changes.map((change) => stateOfBulkAction({ ...task, ...change }))).to.deep.equal([
      'RUNNING',
      'RUNNING',
      'STOPPING',
      'CANCELLED',
    ]);
  });

  it('BLK-4 a task is retried only if it is still as the preview showed it', () => {
    const task = {
      status: TaskStatus.FAILED,
      activation: Activation.ACTIVE,
      runningAttempt: 3,
      manuallyDue: 0,
    } as const;
    // The preview showed attempt 3. Each case: a change of the task, the place of its bill (null: no bill), and why it
    // cannot be retried (null: it can).
    for (const [change, place, obstacle] of [
      [{}, null, null],
      [{ runningAttempt: 4 }, null, 'CHANGED_SINCE'],
      [{ manuallyDue: 1 }, null, 'CHANGED_SINCE'],
      [{ status: TaskStatus.PENDING }, null, 'CHANGED_SINCE'],
      [{ status: TaskStatus.CANCELLED, activation: Activation.STOPPED }, null, 'TASK_CANCELLED'],
      [{ activation: Activation.STOPPED }, null, 'TASK_STOPPED'],
      [{ status: TaskStatus.SUCCESS }, Place.DIFF_FAILED, 'CHANGED_SINCE'],
      // A task that skips an account still succeeds. So a SKIPPED bill needs a successful task, not a failed one.
      [{ status: TaskStatus.SUCCESS }, Place.SKIPPED, null],
      [{}, Place.SKIPPED, 'CHANGED_SINCE'],
    ] as const)
      expect(findRetryObstacle({ ...task, ...change }, 3, place), JSON.stringify(change)).to.equal(obstacle);
  });

  it('the end of the task decides the state before a stop does, and a stop before a failure', () => {
    const task = {
      status: TaskStatus.FAILED,
      activation: Activation.STOPPED,
      stopRequested: true,
      hasGivenUp: true,
    };
    for (const [change, state] of [
      [{ status: TaskStatus.SUCCESS }, 'DONE'],
      [{ status: TaskStatus.CANCELLED }, 'CANCELLED'],
      [{}, 'STOPPED'],
      [{ activation: Activation.ACTIVE }, 'STOPPING'],
      [{ activation: Activation.ACTIVE, stopRequested: false }, 'FAILED'],
    ] as const)
      expect(stateOfBulkAction({ ...task, ...change })).to.equal(state);
    expect(stateOfBulkAction(null)).to.equal('PREVIEW');
  });

  it('BLK-2 the first step has the largest size, and later steps have the stored size', () => {
    expect([null, { stepSize: 7 }].map((result) => progressOfBulkAction('VERIFY', result))).to.deep.equal([
      { stepSize: 1000 },
      { stepSize: 7 },
    ]);
  });

  it('items are added up with their amounts', () => {
    const sums = [
      { items: 2, amount: '0.10' },
      { items: 3, amount: '1.20' },
    ];
    expect(sumOfItems(sums)).to.deep.equal({ items: 5, amount: '1.30' });
  });
});
