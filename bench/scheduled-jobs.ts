/**
 * Counts what the scheduler's jobs read in a month. All jobs run after each step of the work and in each night. A run after
 * a quiet hour, minute and interval is measured a few times, and multiplied by how often a month has it.
 */
import { addDays, daysOf } from '../src/domain/month.ts';
import { DAY_MS, HOUR_MS } from '../src/engine/scheduler/watch-changes.ts';
import { measureCost } from './cost.ts';
import type { BenchServer } from './server.ts';
import { spreadOf } from './spread.ts';

/** Work in the five to ten minutes before an inspection is seen by the next one too. So each step is inspected twice. */
const MINUTES_AFTER_STEP = [1, 10];
const MINUTE_MS = 60_000;
const SAMPLES = 5;

export interface JobResult {
  readonly name: string;
  readonly everyMs: number;
  readonly rowsRead: Record<'afterSteps' | 'atNight' | 'quiet', number>;
  /** After steps and at night. */
  diskPages: number;
  mysqlMs: number;
}

export async function watchJobs(server: BenchServer) {
  const { call } = server;
  const results: JobResult[] = (await call('listJobs')).map((job) => ({
    ...job,
    rowsRead: { afterSteps: 0, atNight: 0, quiet: 0 },
    diskPages: 0,
    mysqlMs: 0,
  }));
  const run = ({ name }: JobResult) => measureCost(server, () => call('runJob', name));

  async function runAll(when: 'afterSteps' | 'atNight'): Promise<void> {
    for (const job of results) {
      const { rowsRead, diskPages, mysqlMs } = await run(job);
      job.rowsRead[when] += rowsRead;
      job.diskPages += diskPages;
      job.mysqlMs += mysqlMs;
    }
  }

  /** The median of some runs at this interval. It leaves out what an idle worker happens to read meanwhile. */
  async function readQuietRows(intervalMs: number, jobs: readonly JobResult[]): Promise<number[]> {
    const samples = jobs.map((): number[] => []);
    for (let sample = 0; sample < SAMPLES; sample++) {
      await call('skip', intervalMs);
      for (const [at, job] of jobs.entries()) samples[at]!.push((await run(job)).rowsRead);
    }
    return samples.map((rows) => spreadOf(rows).median);
  }

  /** Some jobs do more once a minute or once an hour. Such a run takes the place of an ordinary one. */
  async function addQuietRuns(monthMs: number): Promise<void> {
    const counted = new Map<JobResult, number>();
    const longPauses = [HOUR_MS, MINUTE_MS];
    const intervals = new Set([...longPauses, ...results.map(({ everyMs }) => everyMs)]);
    for (const intervalMs of [...intervals].sort((one, other) => other - one)) {
      const jobs = results.filter(({ everyMs }) =>
        longPauses.includes(intervalMs) ? everyMs <= intervalMs : everyMs === intervalMs,
      );
      const rows = await readQuietRows(intervalMs, jobs);
      for (const [at, job] of jobs.entries()) {
        job.rowsRead.quiet += rows[at]! * (monthMs / intervalMs - (counted.get(job) ?? 0));
        counted.set(job, monthMs / intervalMs);
      }
    }
  }

  async function alone(work: () => Promise<void>): Promise<void> {
    await call('pauseScheduler', true);
    await work();
    await call('pauseScheduler', false);
  }

  return {
    results,
    afterStep: () =>
      alone(async () => {
        for (const minutes of MINUTES_AFTER_STEP) {
          await call('skip', minutes * MINUTE_MS);
          await runAll('afterSteps');
        }
      }),
    /** Lets the calendar month pass, from the night after its second day. */
    passMonth: (month: string) =>
      alone(async () => {
        const { lastDay } = daysOf(month);
        const monthMs = Number(lastDay.slice(-2)) * DAY_MS;
        for (let day = `${month}-03`; day <= lastDay; day = addDays(day, 1)) {
          await call('goTo', `${day}T03:00:00+08:00`);
          await runAll('atNight');
        }
        await addQuietRuns(monthMs);
      }),
  };
}

export function rowsOfJob({ rowsRead: { afterSteps, atNight, quiet } }: JobResult): number {
  return afterSteps + atNight + quiet;
}
