import { expect } from 'chai';
import { type TaskItem, tasksText } from '../../src/cli/output/task-text.ts';
import { type TaskError, taskError } from '../../src/domain/tasks/task-error.ts';

const CODES = new Map([['7', 'QINGGENG']]);
const released = (releasedCount: number, batchCount: number) =>
  taskError('released', { reason: 'ORDER_VOID', versionId: '1', releasedCount, batchCount });

function taskWith({ text }: TaskError, partnerOrgId = '7'): TaskItem {
  const task = {
    taskCode: 'T',
    stage: 'lock-release',
    status: 'SUCCESS',
    activation: 'ACTIVE',
    retryCount: 0,
  };
  return { ...task, partnerOrgId, errorCode: null, errorMessage: text.en };
}
const spaced = (lines: readonly string[]) => lines.map((line) => line.replace(/ +/g, ' '));

describe('the list of tasks', () => {
  it('it shows the partner’s code, and calls no summary an error', () => {
    expect(
      spaced(tasksText([taskWith(released(1, 1)), taskWith(released(21, 11), '0')], CODES)),
    ).to.deep.equal([
      'task stage partner status retries message',
      'T lock-release QINGGENG SUCCESS 0 ORDER_VOID of version 1: 1 lock released in 1 batch, none left',
      'T lock-release - SUCCESS 0 ORDER_VOID of version 1: 21 locks released in 11 batches, none left',
    ]);
  });

  it('MON-11 a stopped task is shown as stopped, unless it was cancelled afterwards', () => {
    const stopped = { ...taskWith(released(1, 1)), activation: 'STOPPED' };
    const tasks = ['PENDING', 'FAILED', 'CANCELLED'].map((status) => ({ ...stopped, status }));
    const shown = spaced(tasksText(tasks, CODES)).map((line) => line.split(' ')[3]);
    expect(shown).to.deep.equal(['status', 'STOPPED', 'STOPPED', 'CANCELLED']);
  });

  it('it shows one lock in the singular, also in errors', () => {
    const counts = { reason: 'ORDER_VOID', versionId: '1', releasedCount: 1, batchCount: 1 };
    for (const [error, shown] of [
      [taskError('LOCKS_LEFT', { left: 1, versionId: '3' }), '1 lock of version 3 is still held'],
      [taskError('ACTIVE_LOCKS_LEFT', { active: 1, versionId: '3' }), 'has 1 ACTIVE lock;'],
      [taskError('PUBLISHED_AFTER_RELEASE', counts), '1 lock released in 1 batch'],
    ] as const)
      expect(tasksText([taskWith(error)], CODES)[1]).to.contain(shown);
  });
});
