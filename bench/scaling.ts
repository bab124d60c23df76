/** Measures what more workers bring: the month of one or several partners, and work whose answer is known. */
import { existsSync } from 'node:fs';
import { stretchPolling } from '../examples/errands/wait.ts';
import { grouped } from '../src/domain/decimal-text.ts';
import { STAGES } from '../src/domain/tasks/stage.ts';
import { AS, sql } from '../src/store/statement.ts';
import type { Store } from '../src/store/store.ts';
import { START_TIME, setUpCompany, UNWATCHED, type Watcher } from './company.ts';
import { readLockWaitMs } from './cost.ts';
import { runMonth } from './month.ts';
import { withBillTable, writeStations } from './references.ts';
import { figure } from './report.ts';
import { type BenchServer, type Servers, withServer } from './server.ts';
import { spreadOf } from './spread.ts';

const UPSERTS = 'plain upserts';
const LOCKED_UPSERTS = 'upserts behind one lock';
const BACKGROUND = 'owners’ accounts, in the background';
/** One process makes their check or preview, so the rest is shown by itself too. */
const STEPS_WITH_PREVIEW = ['our own bills', 'verify', 'results'];
const AFTER_PREVIEW = '… after its check or preview';
const WHOLE_MONTH = 'whole month';
const COMMITS_TIMED = 21;

export interface ScalingOptions extends Servers {
  readonly workers: readonly number[];
  /** 1: nothing is simulated. */
  readonly stretch: number;
  readonly roofs: number;
  /** They share the roofs equally, and take each step at the same time. */
  readonly partners: number;
  /** Only the last one is stretched and measured. With 0, only the method is checked. */
  readonly months: number;
  readonly log: (line: string) => void;
}

export interface Timing {
  readonly name: string;
  /** Divided by the stretch, like `lockWaitMs`. */
  readonly tookMs: number;
  /** The waits of all connections for locked rows. */
  readonly lockWaitMs: number;
}

export interface ScalingResult extends Pick<ScalingOptions, 'stretch' | 'roofs' | 'partners'> {
  readonly runs: readonly { readonly workers: number; readonly timings: readonly Timing[] }[];
}

export async function measureScaling(options: ScalingOptions): Promise<ScalingResult> {
  const { stretch, roofs, partners } = options;
  const runs = [];
  // One value serves all runs, because the disk changes its speed.
  let commitMs: number | undefined;
  for (const workers of options.workers) {
    options.log(`\nworkers: ${workers}`);
    const servers = { ...options, startTime: START_TIME, cluster: { workers, stretch } };
    const timings = await withServer(servers, async (server) => {
      if (stretch > 1) await requireThreadTimes(server.store);
      commitMs ??= await timeCommit(server.store);
      return measureCluster(server, { ...options, commitMs });
    });
    runs.push({ workers, timings });
  }
  return { stretch, roofs, partners, runs };
}

async function measureCluster(
  server: BenchServer,
  { stretch, roofs, partners, months, commitMs, log }: ScalingOptions & { readonly commitMs: number },
): Promise<Timing[]> {
  const { store, workers } = server;
  const timings: Timing[] = [];
  const setStretch = (factor: number) => {
    stretchPolling(factor);
    return Promise.all(server.processes.map(({ call }) => call('stretch', { factor, commitMs })));
  };
  let backgroundMs = 0;
  const watcher: Watcher = {
    async background(work) {
      const startedMs = performance.now();
      await work();
      backgroundMs += performance.now() - startedMs;
    },
    async step(name, parts) {
      await setStretch(stretch);
      server.api.previewMs = 0;
      const [waitedMs, startedMs] = [await readLockWaitMs(store), performance.now() - backgroundMs];
      for (const { run } of parts) await run();
      const tookMs = (performance.now() - backgroundMs - startedMs) / stretch;
      const lockWaitMs = ((await readLockWaitMs(store)) - waitedMs) / stretch;
      await setStretch(1);
      timings.push({ name, tookMs, lockWaitMs });
      if (partners === 1 && STEPS_WITH_PREVIEW.includes(name))
        timings.push({ name: AFTER_PREVIEW, tookMs: tookMs - server.api.previewMs / stretch, lockWaitMs });
      log(`${name}: ${seconds(tookMs)} s, and ${seconds(lockWaitMs)} s of lock waits`);
    },
  };
  if (months > 0) {
    const caps = Object.fromEntries(STAGES.map((stage) => [stage, workers.length]));
    const company = await setUpCompany(server, roofs, UNWATCHED, { partners, caps });
    // New processes are slow until their code is compiled, and more workers would count this more often.
    for (let index = 0; index < months - 1; index++) await runMonth(company, index);
    await runMonth(company, months - 1, watcher);
    timings.push({ name: BACKGROUND, tookMs: backgroundMs / stretch, lockWaitMs: 0 });
    const steps = timings.filter(({ name }) => name !== AFTER_PREVIEW);
    const sum = (name: 'tookMs' | 'lockWaitMs') => steps.reduce((all, one) => all + one[name], 0);
    timings.push({ name: WHOLE_MONTH, tookMs: sum('tookMs'), lockWaitMs: sum('lockWaitMs') });
  }
  const upsert = (isLocked: boolean) => async () => {
    const share = Math.ceil(roofs / workers.length);
    await Promise.all(workers.map(({ call }, at) => call('upsert', { first: at * share, share, isLocked })));
  };
  await withBillTable(store, upsert(false));
  for (const name of [UPSERTS, LOCKED_UPSERTS])
    await withBillTable(store, () => watcher.step(name, [{ run: upsert(name === LOCKED_UPSERTS) }]));
  return timings;
}

async function requireThreadTimes(store: Store): Promise<void> {
  const thread = await store.maybeOne(
    sql`SELECT THREAD_OS_ID ${AS.text('id')} FROM performance_schema.threads WHERE PROCESSLIST_ID = CONNECTION_ID()`,
  );
  if (thread === null || !existsSync(`/proc/${thread.id}/task/${thread.id}/schedstat`))
    throw new Error(
      'The simulation needs Linux, and a MySQL with its performance schema on the same machine. Otherwise give --stretch 1.',
    );
}

/** The median time from the end of a small write to the answer to its COMMIT. */
function timeCommit(store: Store): Promise<number> {
  return withBillTable(store, async () => {
    const times: number[] = [];
    for (let station = 0; station < COMMITS_TIMED; station++) {
      let writtenMs = 0;
      await store.transaction('prepare data', async (tx) => {
        await writeStations(tx, station, station + 1, ['2026-01']);
        writtenMs = performance.now();
      });
      times.push(performance.now() - writtenMs);
    }
    return spreadOf(times).median;
  });
}

const seconds = (ms: number) => figure(ms / 1000, 1);

/** The first row has the headings. Each run is compared with the first. */
export function scalingRows({
  stretch,
  roofs,
  partners,
  runs: [first, ...others],
}: ScalingResult): string[][] {
  const last = others.at(-1) ?? first!;
  return [
    [
      `${grouped(roofs)} roofs${partners > 1 ? ` of ${partners} partners` : ''}${stretch > 1 ? ', simulated' : ''}`,
      `seconds with ${first!.workers}`,
      ...others.map(({ workers }) => `speed-up with ${workers}`),
      `lock waits with ${last.workers}, seconds`,
    ],
    ...first!.timings.map(({ name, tookMs }, at) => [
      name,
      seconds(tookMs),
      ...others.map(({ timings }) => figure(tookMs / timings[at]!.tookMs, 1)),
      seconds(last.timings[at]!.lockWaitMs),
    ]),
  ];
}
