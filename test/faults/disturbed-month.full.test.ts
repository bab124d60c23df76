/**
 * Three workers, two API processes and two schedulers pay a month twice: once undisturbed, and once while processes are
 * killed or frozen, hosts are lost, and both servers restart. The seed fixes the order of the faults; their exact moments depend on the machine.
 */
import { randomInt } from 'node:crypto';
import { expect } from 'chai';
import type { Stack } from '../../src/stack/embedded-stack.ts';
import { runExpecting } from '../backups/commands.ts';
import { listTasks, UNFINISHED } from '../support/engine/tasks.ts';
import { noteFigure } from '../support/run/figures.ts';
import { removeSmallStack, startSmallStack } from '../support/servers/small-stack.ts';
import { Cluster } from './disturbed-month/cluster.ts';
import { Faults, TARGETS } from './disturbed-month/faults.ts';
import { ROOFS, runMonth } from './disturbed-month/month.ts';
import { Requests } from './disturbed-month/repeating-client.ts';
import { readSums } from './disturbed-month/sums.ts';

const INSTANCE = 'disturbed-month';
const SEED = process.env.ROOFTALLY_TEST_SEED || String(randomInt(2 ** 31));

describe(`a month with killed and frozen processes, and restarted servers (seed ${SEED})`, function () {
  this.timeout(1_800_000);
  let stack: Stack;
  let cluster: Cluster | null = null;
  let undisturbedSums: Record<string, unknown>;

  before(async () => {
    stack = await startSmallStack(INSTANCE, { durable: true });
    cluster = await Cluster.start(stack, 'undisturbed');
    await runMonth(new Requests(cluster, false), null);
    undisturbedSums = await readSums(cluster.store);
    await cluster.stop();
    cluster = null;
  });
  after(async () => {
    await cluster?.stop();
    await stack?.stop();
    removeSmallStack(INSTANCE);
  });

  it('ENG-10 ENG-11 ENG-28 after twenty kills, four freezes, two lost hosts and a restart of MySQL and Redis, every sum equals that of an undisturbed month', async () => {
    cluster = await Cluster.start(stack, 'disturbed');
    const { store, environment } = cluster;
    const requests = new Requests(cluster, true);
    const faults = new Faults(stack, requests, SEED);
    await runMonth(requests, faults);

    expect(await readSums(store)).to.deep.equal(undisturbedSums);
    await runExpecting(0, ['verify'], environment);
    expect(await listTasks(store, { status: UNFINISHED })).to.deep.equal([]);
    const tasks = await listTasks(store);
    const failedOtherwise = tasks.filter((one) => one.retryCount > 0 && !requests.crashed.has(one.taskCode));
    expect(failedOtherwise, 'tasks that have spent an attempt').to.deep.equal([]);

    const byTarget = Object.entries(Object.groupBy(faults.caused, ({ target }) => target));
    expect(Object.fromEntries(byTarget.map(([target, all]) => [target, all.length]))).to.deep.equal(TARGETS);
    const attempts = new Map(tasks.map(({ id, runningAttempt }) => [id, runningAttempt]));
    const rescues = faults.caused
      .map(({ lostTasks }) =>
        lostTasks.filter(({ id, runningAttempt }) => attempts.get(id)! > runningAttempt),
      )
      .filter((rescued) => rescued.length > 0);
    // A commit that was on its way can still end the tasks of a killed worker.
    expect(rescues, 'kills whose tasks ran again').to.have.length.of.at.least(TARGETS.worker / 2);

    const { unanswered, discarded, submittedAgain } = requests.counts;
    noteFigure(
      `a month of ${ROOFS} roofs with 20 kills, 4 freezes, 2 lost hosts and 2 restarts, with equal sums`,
      `faults in ${new Set(faults.caused.map(({ step }) => step)).size} steps; ` +
        `${rescues.flat().length} tasks rescued after ${rescues.length} faults; ` +
        `${unanswered + discarded} requests repeated; ${requests.crashed.size} tasks CRASHED; ` +
        `${submittedAgain} orders submitted again`,
    );
  });
});
