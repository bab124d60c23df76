/** Two worker processes share the work of a partner through its slots. */
import { expect } from 'chai';
import { TaskStatus } from '../../src/domain/tasks/task-status.ts';
import { countDeadlocks } from '../support/database/deadlocks.ts';
import { listTasks } from '../support/engine/tasks.ts';
import { makeRoofs } from '../support/rows/roofs.ts';
import {
  assertConsistent,
  push,
  startTestSystem,
  type TestSystem,
  untilDone,
} from '../support/system/rooftally.ts';
import { startWorkerProcess, type WorkerProcess } from '../support/system/worker-process.ts';

describe('two worker processes', function () {
  this.timeout(120_000);
  let system: TestSystem;
  let workers: WorkerProcess[] = [];
  before(async () => {
    system = await startTestSystem({ roles: ['api', 'scheduler'] });
    workers = await Promise.all(['worker-one', 'worker-two'].map((name) => startWorkerProcess(system, name)));
  });
  after(async () => {
    for (const worker of workers) worker.kill('SIGTERM');
    expect(
      await Promise.all(workers.map((worker) => worker.exited)),
      'exit codes after SIGTERM',
    ).to.deep.equal([0, 0]);
    await system.stop();
  });

  it('ENG-5 ENG-6 ENG-17 each finishes at least a fifth of the tasks, no task is done twice, and there are no deadlocks', async () => {
    const roofs = await Promise.all(
      [1, 2, 3].map(() => makeRoofs(system.store, { stations: 600, months: ['2026-01'] })),
    );
    const deadlocksBefore = await countDeadlocks(system.store);
    const pushes = await Promise.all(roofs.map((one) => push(system.url, one.partner.key, one.pushOf())));
    for (const [index, one] of roofs.entries()) {
      const done = await untilDone(system.url, one.partner.key, pushes[index]!.body.pushId, 60_000);
      expect(done.state).to.equal('COMPLETE');
    }
    await assertConsistent(system.store);
    expect((await countDeadlocks(system.store)) - deadlocksBefore, 'deadlocks').to.equal(0);
    const finished = await listTasks(system.store, { status: TaskStatus.SUCCESS });
    const byWorker = Map.groupBy(finished, (task) => task.worker);
    expect([...byWorker.keys()]).to.have.members(['worker-one', 'worker-two']);
    for (const [worker, tasks] of byWorker)
      expect(tasks.length / finished.length, worker!).to.be.at.least(0.2);
  });
});
