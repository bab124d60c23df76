/** The test support itself: either the test or the workers run tasks, and `drain` runs them for the test. */
import { expect } from 'chai';
import { TaskStatus } from '../../src/domain/tasks/task-status.ts';
import { sql } from '../../src/store/statement.ts';
import { drain } from '../support/engine/drain.ts';
import { changeTasks, countOpenWork, getTask } from '../support/engine/tasks.ts';
import { startTestSystem, type TestSystem } from '../support/system/rooftally.ts';
import {
  bill,
  CHAIN,
  claim,
  makeWorld,
  openStages,
  pushBills,
  type Stages,
  unclaim,
} from '../support/worlds/stages.ts';

describe('architecture: the manual mode of tests', () => {
  let stages: Stages;
  let system: TestSystem | undefined;
  beforeEach(async () => {
    stages = await openStages();
    system = undefined;
  });
  afterEach(async () => {
    await system?.stop();
    await stages.close();
  });

  async function pushOne() {
    const world = await makeWorld(stages.store, { ourMonths: ['2026-01'] });
    const { taskIds } = await pushBills(stages.store, world, [bill('2026-01')]);
    return { partnerOrgId: world.partnerOrgId, id: taskIds[0]! };
  }
  const drainChain = (options = {}) => drain(stages.engine, { stages: CHAIN, ...options });
  const statusOf = async (id: string) => (await getTask(stages.store, { id })).status;

  it('beside workers, a turn, a claim and a drain fail at once; while they are stopped, a drain runs', async () => {
    system = await startTestSystem({ database: stages.testStore, roles: ['worker'] });
    const attempts = [stages.turn('bill-station', '1'), claim(stages, 'bill-station', '1'), drainChain()];
    for (const refusal of await Promise.all(attempts.map((attempt) => attempt.catch(String))))
      expect(refusal).to.contain('runs a task by hand while its workers run');

    await system.restart(async () => {
      await pushOne();
      await drainChain();
      expect(await countOpenWork(stages.store)).to.equal(0);
    });
    expect(await drainChain().catch(String)).to.contain('while its workers run');
  });

  it('a drain runs beside a system without workers, and leaves the tasks of other partners', async () => {
    system = await startTestSystem({ database: stages.testStore, roles: ['api'] });
    const [own, other] = [await pushOne(), await pushOne()];
    await drainChain({ partnerOrgId: own.partnerOrgId });
    expect([await statusOf(own.id), await statusOf(other.id)]).to.deep.equal([
      TaskStatus.SUCCESS,
      TaskStatus.PENDING,
    ]);
  });

  it('a drain runs a postponed task only on request', async () => {
    const { id } = await pushOne();
    await changeTasks(stages.store, { id }, { nextExecuteTime: sql`NOW(3) + INTERVAL 1 HOUR` });
    await drainChain();
    expect(await statusOf(id)).to.equal(TaskStatus.PENDING);
    await drainChain({ withScheduled: true });
    expect(await countOpenWork(stages.store)).to.equal(0);
  });

  it('a drain leaves a task that the test holds, and fails if no task may be left', async () => {
    const { id, partnerOrgId } = await pushOne();
    const claimed = await claim(stages, 'bill-station', partnerOrgId);
    await drainChain();
    expect(await statusOf(id)).to.equal(TaskStatus.RUNNING);
    expect(await drainChain({ withScheduled: true }).catch(String)).to.match(/Tasks are left.*bill-station/);
    await unclaim(stages.store, claimed);
  });
});
