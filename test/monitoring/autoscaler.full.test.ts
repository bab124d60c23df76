/**
 * Runs the query of the manual's `ScaledObject` on a real Prometheus. No worker runs, so due tasks stay due. The test
 * follows one cluster, in which the scheduler changes and then is gone.
 */
import { expect } from 'chai';
import { parse } from 'yaml';
import { STAGES } from '../../src/domain/tasks/stage.ts';
import { getBlock } from '../support/checks/pages.ts';
import { makeRoofs } from '../support/rows/roofs.ts';
import { startTestPrometheus, type TestPrometheus } from '../support/servers/prometheus.ts';
import {
  askControlOrThrow,
  push,
  startTestSystem,
  type TestSystem,
  until,
} from '../support/system/rooftally.ts';
import { spawnServe, untilStarted } from '../support/system/worker-process.ts';

const PAGE = 'docs/operations/kubernetes.md';
const METRIC = 'rooftally_slots_with_work';
const DEADLINE_MS = 60_000;
/** One partner has a single task, and the other has more batches than its four slots. */
const SLOTS = 1 + 4;

describe('the manual’s autoscaler', function () {
  this.timeout(600_000);
  const { spec } = parse(getBlock(PAGE, 'kind: ScaledObject'));
  const { query, ignoreNullValues } = spec.triggers[0].metadata;
  let system: TestSystem;
  let prometheus: TestPrometheus;
  const schedulers: ReturnType<typeof spawnServe>[] = [];
  const addresses: string[] = [];

  async function addScheduler(): Promise<void> {
    const name = `scheduler ${schedulers.length + 1}`;
    const scheduler = spawnServe(system, name, { role: 'scheduler' });
    schedulers.push(scheduler);
    addresses.push(await untilStarted(scheduler.child, name));
    await prometheus.scrape(addresses);
  }

  async function killSchedulers(): Promise<void> {
    for (const { child, exited } of schedulers) {
      child.kill('SIGKILL');
      await exited;
    }
  }

  const valuesOf = async (expression: string) =>
    (await prometheus.query(expression)).map(({ value }) => value);
  const untilResult = (expression: string, expected: readonly number[], meanwhile = async () => {}) =>
    until(
      `${expression} to give [${expected}]`,
      DEADLINE_MS,
      async () => {
        await meanwhile();
        return (await valuesOf(expression)).join() === expected.join() ? true : null;
      },
      async () => `${await valuesOf(expression)}`,
    );

  before(async () => {
    system = await startTestSystem({ roles: ['api'], environment: { ROOFTALLY_FIGURES_INTERVAL_MS: '250' } });
    addresses.push(system.url);
    prometheus = await startTestPrometheus({ name: 'autoscaler', addresses });
    await addScheduler();
  });
  after(async () => {
    await prometheus?.server.stop();
    await killSchedulers();
    await system?.stop();
  });

  it('MON-9 it keeps a pod, takes no missing result for 0, and the chart counts its most pods', () => {
    expect(spec.minReplicaCount).to.be.at.least(1);
    expect(ignoreNullValues).to.equal('false');
    expect(parse(getBlock(PAGE, 'autoscaling: { external:')).worker).to.deep.equal({
      autoscaling: { external: true, maxReplicas: spec.maxReplicaCount },
    });
  });

  it('MON-9 its query gives one value that follows the work, also while the scheduler changes, and none without one', async () => {
    await untilResult(query, [0]);
    expect(await valuesOf(METRIC)).to.deep.equal(STAGES.map(() => 0));

    for (const stations of [1, 300]) {
      const roofs = await makeRoofs(system.store, { stations, months: ['2026-01'] });
      await push(system.url, roofs.partner.key, roofs.pushOf());
    }
    await untilResult(query, [SLOTS]);
    await askControlOrThrow(system.url, 'POST', '/stages/bill-station/pause');
    await untilResult(query, [0]);
    await askControlOrThrow(system.url, 'POST', '/stages/bill-station/resume');
    await untilResult(query, [SLOTS]);

    // First no process exports the metric. Then the query's range has the samples of two processes.
    const expectSameResult = async () => void expect(await valuesOf(query)).to.deep.equal([SLOTS]);
    await killSchedulers();
    await untilResult(METRIC, [], expectSameResult);
    await addScheduler();
    await untilResult(`sum(last_over_time(${METRIC}[2m]))`, [2 * SLOTS], expectSameResult);
    await expectSameResult();

    await killSchedulers();
    await untilResult(query.replace('[2m]', '[10s]'), []);
  });
});
