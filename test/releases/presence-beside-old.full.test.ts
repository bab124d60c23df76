/** Workers of the previous release and of today's code take over each other's tasks. */
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { TaskStatus } from '../../src/domain/tasks/task-status.ts';
import { AllowedRelease } from '../../src/store/entities/installation.ts';
import { alias, insertInto, sql } from '../../src/store/statement.ts';
import { countEffects } from '../support/checks/effects.ts';
import { countTasks } from '../support/engine/tasks.ts';
import { untilKilledAt } from '../support/faults/killed-process.ts';
import { makeRoofs, type Roofs } from '../support/rows/roofs.ts';
import {
  assertConsistent,
  push,
  startTestSystem,
  type TestSystem,
  untilDone,
} from '../support/system/rooftally.ts';
import {
  killOneWhileRunning,
  spawnServe,
  untilStarted,
  type WorkerProcess,
} from '../support/system/worker-process.ts';
import { checkOut, PREVIOUS } from './releases.ts';

const STATIONS = 3_000;
const DEADLINE_MS = 120_000;

describe(`releases: noticing dead workers beside a worker of ${PREVIOUS.release}`, function () {
  this.timeout(600_000);
  let checkout: string;
  let system: TestSystem;
  let roofs: Roofs;
  const workers: WorkerProcess[] = [];

  before(async () => {
    checkout = checkOut(PREVIOUS.commit);
    // A task that waited for its slot's lease would miss the deadline.
    const environment = {
      ROOFTALLY_SLOT_LEASE_MS: String(2 * DEADLINE_MS),
      ROOFTALLY_STATION_LEASE_MS: '20000',
    };
    system = await startTestSystem({ roles: ['api', 'scheduler'], environment });
    // As in a rolling upgrade, the old release has worked here a moment ago. A new database would shut it out.
    await system.store.change(
      sql`${insertInto(AllowedRelease, { name: PREVIOUS.release })} ON DUPLICATE KEY UPDATE ${alias(AllowedRelease).seenTime} = NOW(3)`,
    );
    roofs = await makeRoofs(system.store, { stations: STATIONS, months: ['2026-01'] });
  });
  afterEach(async () => {
    for (const worker of workers) worker.kill('SIGKILL');
    await Promise.all(workers.splice(0).map(({ exited }) => exited));
  });
  after(async () => {
    await system?.stop();
    rmSync(checkout, { recursive: true });
  });

  async function startOldWorker(name: string): Promise<void> {
    const launcher = [process.execPath, join(checkout, 'src/cli/main.ts')] as const;
    const { child, exited } = spawnServe(system, name, { launcher });
    workers.push({ name, pid: child.pid!, kill: (signal) => void child.kill(signal), exited });
    await untilStarted(child, name);
  }

  const pushAll = async (rent: string) =>
    (
      await push(
        system.url,
        roofs.partner.key,
        roofs.pushOf(() => ({ rent })),
      )
    ).body.pushId;

  async function expectDoneOnce(pushId: string): Promise<void> {
    const { key, partnerOrgId } = roofs.partner;
    expect((await untilDone(system.url, key, pushId, DEADLINE_MS)).state).to.equal('COMPLETE');
    expect(await countEffects(system.store, { partnerOrgId, pushId })).to.include({
      handedOver: STATIONS,
      accountLogs: STATIONS,
      attemptsSpent: 0,
    });
    await assertConsistent(system.store);
  }

  it('ENG-24 RUN-55 the old worker takes over from a dead new one, and is not taken for dead itself', async () => {
    const pushId = await pushAll('101.00');
    await untilKilledAt(system, 'run tasks bill-station before commit');
    const lost = await countTasks(system.store, { pushId, status: TaskStatus.RUNNING });
    await startOldWorker('old');
    await expectDoneOnce(pushId);
    // Only the dead worker's own tasks have run twice.
    const repeated = await countTasks(system.store, {
      pushId,
      stage: 'bill-station',
      runningAttempt: sql`> 1`,
    });
    expect([lost > 0, repeated]).to.deep.equal([true, lost]);
  });

  it('ENG-24 the tasks of a dead old worker do not wait for its lease', async () => {
    await startOldWorker('old');
    const pushId = await pushAll('102.00');
    const { taskIds } = await killOneWhileRunning(system, workers, DEADLINE_MS, 'bill-station');
    await startOldWorker('other');
    await expectDoneOnce(pushId);
    expect(await countTasks(system.store, { id: taskIds, runningAttempt: sql`> 1` })).to.be.above(0);
  });
});
