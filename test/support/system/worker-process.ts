/** Real processes of the same system, which are started as in production and can be killed. */
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import type { StageName } from '../../../src/domain/tasks/stage.ts';
import { TaskStatus } from '../../../src/domain/tasks/task-status.ts';
import { pick, sql } from '../../../src/store/statement.ts';
import { Tasks } from '../database/tables.ts';
import { noteWorkers } from '../engine/manual-mode.ts';
import { FULL_RUN } from '../run/full-run.ts';
import type { TestSystem } from './rooftally.ts';
import { until } from './rooftally.ts';

const MAIN = fileURLToPath(new URL('../../../src/cli/main.ts', import.meta.url));
const DOCKERFILE = readFileSync(new URL('../../../Dockerfile', import.meta.url), 'utf8');
/** The options that Node has in the image. */
const IMAGE_OPTIONS: string[] = JSON.parse(/^ENTRYPOINT (.*)$/m.exec(DOCKERFILE)![1]!).slice(1, -1);
/**
 * Most processes of the short run live for seconds, too short to gain from optimised code and early garbage collection. The
 * full run measures time and memory, so it has only the options of the image.
 */
const SHORT_LIFE_OPTIONS = FULL_RUN
  ? []
  : ['--no-turbofan', '--single-threaded-gc', '--min-semi-space-size=16', '--initial-old-space-size=128'];
const START_DEADLINE_MS = 90_000;

export interface WorkerProcess {
  readonly name: string;
  readonly pid: number;
  kill(signal: NodeJS.Signals): void;
  /** Resolves to the exit code, or to null if a signal ended the process. */
  readonly exited: Promise<number | null>;
}

/** Starts `rooftally serve --role worker` with this worker name. Resolves when the process has logged its start. */
export async function startWorkerProcess(
  system: Pick<TestSystem, 'environment'>,
  name: string,
  environment: Readonly<Record<string, string>> = {},
  nodeOptions: readonly string[] = [],
): Promise<WorkerProcess> {
  const { child, exited } = spawnServe(system, name, { environment, nodeOptions });
  await untilStarted(child, name);
  return { name, pid: child.pid!, kill: (signal) => void child.kill(signal), exited };
}

type ServeRole = 'api' | 'worker' | 'scheduler' | 'all';

export interface ServeOptions {
  readonly role?: ServeRole | readonly ServeRole[];
  /**
   * The command before `serve …`, such as `npx rooftally`. Default: this Node with `src/cli/main.ts`. A launcher gets
   * its own process group, so that a test can send a signal to all its processes.
   */
  readonly launcher?: readonly [program: string, ...args: string[]];
  readonly environment?: Readonly<Record<string, string>>;
  /** Node options before the program. */
  readonly nodeOptions?: readonly string[];
}

/** Returns the process at once, without waiting for its start. Use it for a process that may die while it starts. */
export function spawnServe(
  system: Pick<TestSystem, 'environment'>,
  name: string,
  { role = 'worker', environment = {}, nodeOptions = [], launcher }: ServeOptions,
): { readonly child: ChildProcess; readonly exited: Promise<number | null> } {
  const [program, ...args] = launcher ?? [
    process.execPath,
    ...IMAGE_OPTIONS,
    ...SHORT_LIFE_OPTIONS,
    ...nodeOptions,
    MAIN,
  ];
  const child = spawn(program, [...args, 'serve', '--role', ...[role].flat()], {
    detached: launcher !== undefined,
    env: {
      ...process.env,
      ...system.environment,
      ROOFTALLY_LOG_LEVEL: 'info',
      ROOFTALLY_WORKER_NAME: name,
      ROOFTALLY_PORT: '0',
      ...environment,
    },
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  child.once('exit', noteWorkers(environment.DATABASE_URL ?? system.environment.DATABASE_URL, [role].flat()));
  return { child, exited: once(child, 'exit').then(([code]) => code as number | null) };
}

/** @returns the address of the process */
export async function untilStarted(child: ChildProcess, name: string): Promise<string> {
  let output = '';
  const listen = (chunk: Buffer) => {
    output = (output + chunk.toString()).slice(-20_000);
  };
  child.stdout?.on('data', listen);
  child.stderr?.on('data', listen);
  return until(
    `worker ${name} to start`,
    START_DEADLINE_MS,
    async () => {
      if (child.exitCode !== null) throw new Error(`worker ${name} ended: ${output}`);
      return /"address":"([^"]+)","msg":"started"/.exec(output)?.[1] ?? null;
    },
    async () => output,
  );
}

/**
 * Finds a worker that has a RUNNING task (of this stage, if one is given) and freezes it. If the worker still has such
 * a task, it is killed; otherwise it continues.
 * @returns the killed worker and its tasks
 */
export async function killOneWhileRunning(
  system: Pick<TestSystem, 'store'>,
  workers: readonly WorkerProcess[],
  deadlineMs: number,
  stage: StageName | null = null,
): Promise<{ victim: WorkerProcess; taskIds: string[] }> {
  const names = workers.map((worker) => worker.name);
  return until('a worker to have a RUNNING task', deadlineMs, async () => {
    const busy = await runningTasks(system, names, stage);
    const victim = workers.find((worker) => worker.name === busy[0]?.worker);
    if (victim === undefined) return null;
    victim.kill('SIGSTOP');
    const taskIds = (await runningTasks(system, [victim.name], stage)).map((row) => row.id);
    if (taskIds.length === 0) {
      victim.kill('SIGCONT');
      return null;
    }
    victim.kill('SIGKILL');
    await victim.exited;
    return { victim, taskIds };
  });
}

function runningTasks(
  system: Pick<TestSystem, 'store'>,
  workers: readonly string[],
  stage: StageName | null,
) {
  return system.store.many<{
    id: string;
    worker: string;
  }>(sql`SELECT ${pick(Tasks, 'id', 'worker')} FROM ${Tasks}
       WHERE ${Tasks.status} = ${TaskStatus.RUNNING} AND ${Tasks.worker} IN (${workers})
         AND ${Tasks.stage} = COALESCE(${stage}, ${Tasks.stage}) LIMIT 50`);
}

/** Waits until the operating system shows that the process is stopped. */
export async function untilStopped(pid: number): Promise<void> {
  await until('the process to stand still', 60_000, async () =>
    // T is the state of a stopped process. It follows the process's name, which is in brackets.
    readFileSync(`/proc/${pid}/stat`, 'utf8').includes(') T ') ? true : null,
  );
}
