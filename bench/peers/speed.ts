/** Measures one contender's throughput and latencies. Its engine runs only during a measurement. */
import { setTimeout as pause } from 'node:timers/promises';
import { until } from '../../examples/errands/wait.ts';
import { machineMs } from '../machine-clock.ts';
import { percentileOf } from '../spread.ts';
import type { BenchTask, Plan } from './contender.ts';
import { checkEffects, countEffects } from './effects.ts';
import type { TestBed } from './test-beds.ts';

/** `bill-snapshot` claims its tasks in batches. */
export const USUAL_PLAN: Plan = { tenants: 1, settings: 'fast', backlog: 0, stage: 'bill-snapshot' };
/** Lets a worker open its connections, and begin to listen. */
const SETTLE_MS = 200;
const POLL_MS = 5;
const IDLE_PAUSE_MS = 20;
const BACKLOG_PAUSE_MS = 100;
/** The first probes open connections, and are not counted. */
const WARM_UP_PROBES = 10;

/**
 * From the first handler until the engine has ended all tasks.
 * @param backlogs the tasks of each tenant
 * @returns tasks a second
 */
export async function measureThroughput(
  bed: TestBed,
  backlogs: readonly (readonly BenchTask[])[],
  stage = USUAL_PLAN.stage,
): Promise<number> {
  const tasks = backlogs.flat();
  const plan = { ...USUAL_PLAN, tenants: backlogs.length, backlog: tasks.length, stage };
  await prepare(bed, plan, backlogs);
  const { worker } = bed;
  const [began, drained, started] = [worker.next('began'), worker.next('drained'), worker.start(plan)];
  await drained;
  await untilEnded(bed, plan);
  const tookMs = machineMs() - (await began).atMs;
  await started;
  await finish(bed, plan, tasks);
  return (tasks.length * 1000) / tookMs;
}

/** From the commit that stores a lone task to the commit of its row. */
export async function measureIdleLatency(bed: TestBed, count: number) {
  const probes = bed.makeTasks(WARM_UP_PROBES + count, 'probe');
  await prepare(bed, USUAL_PLAN, []);
  await bed.worker.start(USUAL_PLAN);
  await pause(SETTLE_MS);
  const latenciesMs: number[] = [];
  for (const probe of probes) latenciesMs.push((await send(bed, USUAL_PLAN, probe, IDLE_PAUSE_MS)).latencyMs);
  await finish(bed, USUAL_PLAN, probes);
  const counted = latenciesMs.slice(WARM_UP_PROBES);
  return { idleMs: percentileOf(counted, 50), idleP99Ms: percentileOf(counted, 99) };
}

/** The median latency of a tenant's lone tasks, while another tenant's slow tasks are worked off. */
export async function measureSmallTenant(bed: TestBed, backlog: number, probesMax: number): Promise<number> {
  const tasks = bed.makeTasks(backlog, 'slow');
  const plan: Plan = { ...USUAL_PLAN, tenants: 2, settings: 'limited', backlog };
  await prepare(bed, plan, [tasks]);
  const drained = bed.worker.next('drained');
  await Promise.all([bed.worker.next('began'), bed.worker.start(plan)]);
  const latenciesMs: number[] = [];
  for (let isBusy = true; isBusy && latenciesMs.length < probesMax;) {
    const probe = bed.makeTasks(1, 'probe', 2)[0]!;
    tasks.push(probe);
    const { latencyMs, backlogLeft } = await send(bed, plan, probe, BACKLOG_PAUSE_MS);
    // A probe that ends after the backlog counts too, because it may have waited for it.
    latenciesMs.push(latencyMs);
    isBusy = backlogLeft > 0;
  }
  await drained;
  await finish(bed, plan, tasks);
  return percentileOf(latenciesMs, 50);
}

async function prepare(
  { contender, producer, database }: TestBed,
  plan: Plan,
  backlogs: readonly (readonly BenchTask[])[],
): Promise<void> {
  await producer.removeFinished?.();
  for (const tasks of backlogs) await producer.add(tasks, plan);
  // A server that has run for a while has these statistics. Without them, it chooses bad query plans.
  if (contender.database === 'postgres') await database('VACUUM ANALYZE');
}

/** The pause varies, so that the probes do not keep step with an engine's polls. */
async function send({ worker, producer }: TestBed, plan: Plan, probe: BenchTask, pauseMs: number) {
  await pause(pauseMs * (0.5 + Math.random()));
  const [{ atMs, backlogLeft }, storedMs] = await Promise.all([
    worker.next('probed'),
    producer.add([probe], plan),
  ]);
  return { latencyMs: atMs - storedMs, backlogLeft };
}

function untilEnded({ contender, producer }: TestBed, plan: Plan): Promise<void> {
  return until(`the tasks of ${contender.name}`, async () => !(await producer.hasOpenTasks(plan)), POLL_MS);
}

async function finish(bed: TestBed, plan: Plan, tasks: readonly BenchTask[]): Promise<void> {
  await untilEnded(bed, plan);
  await bed.worker.stop();
  const writing = tasks.filter(({ kind }) => kind !== 'empty');
  checkEffects(bed.contender, await countEffects(bed.database, tasks), {
    tasks: writing.length,
    wasKilled: false,
  });
}
