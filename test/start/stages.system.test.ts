/** `serve --stages` and `--except-stages`, with real worker processes. */
import { expect } from 'chai';
import { serveCommand } from '../../src/cli/commands/serve.ts';
import { STAGES } from '../../src/domain/tasks/stage.ts';
import { TaskStatus } from '../../src/domain/tasks/task-status.ts';
import { countTasks, listTasks } from '../support/engine/tasks.ts';
import { makeMappings, makePartner } from '../support/rows/factory.ts';
import { runCommand } from '../support/system/commands.ts';
import {
  billOf,
  placesOf,
  push,
  startTestSystem,
  type TestSystem,
  until,
  untilDone,
} from '../support/system/rooftally.ts';
import { type Served, spawnRooftally, untilStarted } from '../support/system/served.ts';

describe('a worker with some stages', () => {
  let system: TestSystem;
  const workers: Served[] = [];

  before(async () => {
    system = await startTestSystem({ roles: ['api', 'scheduler'] });
  });
  after(async () => {
    for (const { child } of workers) child.kill();
    await Promise.all(workers.map(({ exited }) => exited));
    await system.stop();
  });

  /** @returns the stages that the process names in its log */
  async function startWorker(name: string, ...options: string[]): Promise<string[]> {
    const environment = { ...system.environment, ROOFTALLY_WORKER_NAME: name, ROOFTALLY_LOG_LEVEL: 'info' };
    const worker = spawnRooftally(['serve', '--role', 'worker', ...options], environment);
    workers.push(worker);
    await untilStarted(worker);
    return JSON.parse(/"stages":(\[.*?\])/.exec(worker.output())![1]!);
  }

  it('RUN-30 the tasks of other stages wait until a worker has them', async () => {
    const { store, url } = system;
    const { partnerOrgId, key } = await makePartner(store);
    const { partnerStationNo, partnerStationId } = (await makeMappings(store, partnerOrgId, 1))[0]!;
    const chosen = ['bill-station', 'mapping-import', 'import'];
    expect(await startWorker('first', '--stages', 'import,mapping-import', 'bill-station')).to.deep.equal(
      chosen,
    );

    const { body } = await push(url, key, [
      { partnerStationNo, partnerStationId, bills: [billOf('2026-10')] },
    ]);
    await until('the station to be written', 30_000, async () =>
      (await countTasks(store, { stage: 'bill-station', status: TaskStatus.SUCCESS })) > 0 ? true : null,
    );
    expect(await placesOf(store, body.pushId)).to.deep.equal({ DIFF_PENDING: 1 });

    const others = await startWorker('second', '--except-stages', ...chosen);
    expect([...chosen, ...others]).to.have.members([...STAGES]);
    expect((await untilDone(url, key, body.pushId)).state).to.equal('COMPLETE');
    for (const { stage, worker } of await listTasks(store, { status: TaskStatus.SUCCESS }))
      expect(worker, stage).to.equal(chosen.includes(stage) ? 'first' : 'second');
  });

  for (const [options, reason] of [
    ['--stages imports', `The stages are ${STAGES.join(', ')}`],
    ['--except-stages import,', 'The stages are'],
    ['--role api --stages import', 'Only a worker runs stages'],
    ['--stages import --except-stages bill-station', 'cannot be used with'],
    [`--except-stages ${STAGES.join()}`, 'leaves no stage'],
  ] as const)
    it(`RUN-30 a wrong choice is refused with its reason: ${options.slice(0, 45)}`, async () => {
      const refusal = await runCommand(serveCommand(), options).catch((error: Error) => error.message);
      expect(refusal).to.contain(reason);
    });
});
