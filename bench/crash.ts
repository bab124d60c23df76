/** Compares a push whose worker is killed with an undisturbed push of the same size (ENG-11). */
import { until } from '../examples/errands/wait.ts';
import { table } from '../src/cli/output/table.ts';
import { TaskStatus } from '../src/domain/tasks/task-status.ts';
import { Task } from '../src/store/entities/engine.ts';
import { AS, alias, is, sql } from '../src/store/statement.ts';
import { billsOf, makeBenchPartners } from './push-data.ts';
import { pushAll } from './push-speed.ts';
import { type BenchServer, type Servers, withServer } from './server.ts';

const task = alias(Task);

/** The shortest lease, so that waiting for its expiry does not hide the work. */
const LEASE_MS = 5_000;
const SETTINGS = { ROOFTALLY_SLOT_LEASE_MS: String(LEASE_MS), ROOFTALLY_STATION_LEASE_MS: '3000' };
/** The worker is killed when it has claimed the whole push, or a full batch in each of the partner's four slots. */
const CLAIMED_MAX = 800;

export interface CrashFigures {
  readonly undisturbedMs: number;
  /** Includes `waitMs`. */
  readonly crashedMs: number;
  /** The lease, or the start of the new worker if that takes longer. */
  readonly waitMs: number;
  readonly lostTasks: number;
}

export async function measureCrash(
  servers: Servers,
  roofs: number,
  log: (text: string) => void,
): Promise<CrashFigures> {
  return withServer({ ...servers, roles: ['api', 'scheduler'], settings: SETTINGS }, async (server) => {
    const partners = await makeBenchPartners(server.store, 1, roofs);
    const push = (number: number) => pushAll(server, partners, billsOf('month-end', number));
    const worker = await server.startWorker();
    // The first push also creates the accounts, so it is not measured.
    await push(0);
    const undisturbed = await push(1);
    const replaceWorker = async () => {
      // Slots begin one after another, so finished tasks count too.
      const claimedMin = 2 * roofs + Math.min(roofs, CLAIMED_MAX);
      const claimed = () => countStationTasks(server, [TaskStatus.RUNNING, TaskStatus.SUCCESS]);
      await until('the claims', async () => (await claimed()) >= claimedMin);
      await worker.stop();
      const killedMs = performance.now();
      const lostTasks = await countStationTasks(server, [TaskStatus.RUNNING]);
      await server.startWorker();
      return { lostTasks, waitMs: Math.max(LEASE_MS, performance.now() - killedMs) };
    };
    const [crashed, { lostTasks, waitMs }] = await Promise.all([push(2), replaceWorker()]);
    if (lostTasks === 0) throw new Error('The push ended before its worker was killed. Give more roofs.');

    const rows = Object.entries({ undisturbed, [`${lostTasks} tasks in a crash`]: crashed }).map(
      ([name, { tookMs, statements }]) => [name, (tookMs / 1000).toFixed(1), String(statements)],
    );
    log(['', ...table([`push of ${roofs} roofs`, 'seconds', 'statements'], rows)].join('\n'));
    const factor = ((crashed.tookMs - waitMs) / undisturbed.tookMs).toFixed(1);
    log(
      `Without ${(waitMs / 1000).toFixed(1)} s for the lease and the new worker, it takes ${factor} times as long. The goal is at most 2.`,
    );
    return { undisturbedMs: undisturbed.tookMs, crashedMs: crashed.tookMs, waitMs, lostTasks };
  });
}

async function countStationTasks({ store }: BenchServer, statuses: readonly TaskStatus[]): Promise<number> {
  const { tasks } = await store.one(
    sql`SELECT COUNT(*) ${AS.text('tasks')} FROM ${task}
         WHERE ${is(task.stage, 'bill-station')} AND ${is(task.status, statuses)}`,
  );
  return Number(tasks);
}
