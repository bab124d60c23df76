/** The contract between the comparison and a job engine. A producer adds tasks, and a worker in another process runs them. */
import type { StageName } from '../../src/domain/tasks/stage.ts';
import type { EngineKey } from './engine-keys.ts';

/** So many slow tasks of one tenant run at a time in every engine. Rooftally gives a partner as many slots. */
export const TENANT_CONCURRENCY = 4;
/** For engines that pass tasks one by one. Rooftally has as many in progress, in four batches of 50. */
const CONCURRENCY = 200;
/** The most tenants that a plan may have. They are numbered from 1. */
export const TENANTS_MAX = 4;
export const POOL_MAX = 25;

/** The databases and the Redis keys that belong to this run. */
export interface Addresses {
  readonly databaseUrl: string;
  readonly redisUrl: string;
  readonly redisPrefix: string;
  readonly postgresUrl: string | null;
}

export interface BenchTask {
  /** Unique in a run, and the key of the task's row. */
  readonly number: number;
  readonly tenant: number;
  /** A probe's commit is reported. The worker is killed or frozen after it has written the row of a fatal task. */
  readonly kind: 'plain' | 'empty' | 'slow' | 'probe' | 'fatal';
}

/** The settings with which a worker starts for one measurement. */
export interface Plan {
  /** Each has a queue of its own. */
  readonly tenants: number;
  /** `limited` is like `fast`, but limits each tenant to `TENANT_CONCURRENCY`. Rooftally always has its defaults. */
  readonly settings: 'fast' | 'limited' | 'defaults';
  /** The number of tasks that wait when the worker starts. */
  readonly backlog: number;
  /** Only for Rooftally: the stage whose work is replaced. */
  readonly stage: StageName;
}

export type Query = (text: string) => Promise<unknown>;

/** The work of the tasks, which is the same in all engines. */
export interface TaskWork {
  /** Writes the rows in the engine's transaction. The engine then calls `committed`. */
  write(tasks: readonly BenchTask[], query: Query): Promise<void>;
  committed(tasks: readonly BenchTask[]): void;
  /** Writes and commits the rows on a connection of its own. */
  runBatch(tasks: readonly BenchTask[]): Promise<void>;
  runOne(task: BenchTask): Promise<void>;
}

export interface Producer {
  /** @param tasks of one tenant @returns the machine's time at which they were stored */
  add(tasks: readonly BenchTask[], plan: Plan): Promise<number>;
  hasOpenTasks(plan: Plan): Promise<boolean>;
  removeFinished?(): Promise<void>;
  /** @returns the process id of the worker that leads the others */
  findLeader?(): Promise<number | null>;
}

export interface Contender {
  readonly key: EngineKey;
  readonly name: string;
  /** Where its tasks write their rows. */
  readonly database: 'mysql' | 'postgres';
  /** A task's row and its end are committed together, so that not even a kill may write a row twice. */
  readonly isTransactional: boolean;
  /** When a dead worker's tasks run again, according to the engine's documentation. */
  readonly defaultRecovery: string;
  /** A slow engine gets only this share of the tasks by which throughput is measured. */
  readonly throughputShare?: number;
  openProducer(addresses: Addresses, cleanups: AsyncDisposableStack): Promise<Producer>;
  /** `cleanups` stops the worker. */
  startWorker(
    addresses: Addresses,
    plan: Plan,
    work: TaskWork,
    cleanups: AsyncDisposableStack,
  ): Promise<void>;
}

export function queueOf(tenant: number): string {
  return `tenant_${tenant}`;
}

export function tenantsUpTo(count: number): number[] {
  return Array.from({ length: count }, (_, index) => index + 1);
}

export function concurrencyOf({ settings }: Plan): number {
  return settings === 'limited' ? TENANT_CONCURRENCY : CONCURRENCY;
}
