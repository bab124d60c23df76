/** Rooftally as a contender: its real process with default settings, in which the work of one stage is replaced. */

import { type Config, readConfig } from '../../config/config.ts';
import { newKey } from '../../src/cli/key-file.ts';
import { NO_PUSH } from '../../src/domain/ids.ts';
import type { StageName } from '../../src/domain/tasks/stage.ts';
import { acceptTasks } from '../../src/engine/accept-tasks.ts';
import { ensureSlots } from '../../src/engine/ensure-slots.ts';
import { LEADER_NAME } from '../../src/engine/scheduler/scheduler.ts';
import type { StageHandler, TaskResult } from '../../src/engine/stage-handler.ts';
import { startRooftally } from '../../src/main.ts';
import { type Cleanup, stopAll } from '../../src/process/cleanups.ts';
import { openParts } from '../../src/process/parts.ts';
import { hasUnfinishedTasks } from '../../src/store/tasks/busy-workers.ts';
import { findLeader } from '../../src/store/tasks/leaders.ts';
import type { TaskSeed } from '../../src/store/tasks/tasks.ts';
import { createLog } from '../../src/telemetry/log/log.ts';
import { machineMs } from '../machine-clock.ts';
import { RARE_JOBS } from '../rare-jobs.ts';
import {
  type Addresses,
  type BenchTask,
  type Contender,
  type TaskWork,
  TENANTS_MAX,
  tenantsUpTo,
} from './contender.ts';

const SUCCEEDED: TaskResult = { kind: 'succeeded', finalResult: 'FULL_SUCCESS' };

export const rooftally: Contender = {
  key: 'rooftally',
  name: 'Rooftally',
  database: 'mysql',
  isTransactional: true,
  defaultRecovery: 'a presence lock, freed by a death or 4 s of silence',

  async openProducer(addresses, cleanups) {
    const config = configOf(addresses);
    const { logger, close } = createLog({ level: config.logLevel, worker: 'producer', to: process.stderr });
    const [stopping, opened] = [new AbortController(), [] as Cleanup[]];
    cleanups.defer(async () => {
      stopping.abort();
      await stopAll(opened, config.shutdownTimeoutMs);
      close();
    });
    const { store } = await openParts({ config, roles: ['api'] }, logger, stopping.signal, opened);
    for (const tenant of tenantsUpTo(TENANTS_MAX))
      await store.transaction('prepare data', (tx) => ensureSlots(tx, String(tenant), {}));
    return {
      async add(tasks, { stage }) {
        let storedMs = 0;
        await store.transaction('prepare data', async (tx) => {
          // Registered first, so that sending the wake counts as latency.
          tx.afterCommit(() => {
            storedMs = machineMs();
          });
          await acceptTasks(
            tx,
            tasks.map((task) => seedOf(stage, task)),
          );
        });
        return storedMs;
      },
      hasOpenTasks: ({ stage }) => hasUnfinishedTasks(store, stage),
      // By default, the name of a process ends with its id.
      findLeader: async () => Number((await findLeader(store, LEADER_NAME))?.split(':').at(-1)) || null,
    };
  },

  async startWorker(addresses, { stage }, work, cleanups) {
    const { stop } = await startRooftally({
      config: configOf(addresses),
      roles: ['worker', 'scheduler'],
      stages: [stage],
      logTo: process.stderr,
      // The process calls this before its worker can have received a wake.
      chooseJobs(jobs, { handlers }) {
        replace(handlers.get(stage)!, handlerOf(stage, work));
        return jobs.filter(({ name }) => !RARE_JOBS.includes(name));
      },
    });
    cleanups.defer(stop);
  },
};

function configOf({ databaseUrl, redisUrl, redisPrefix }: Addresses): Config {
  return readConfig({
    ROOFTALLY_LOG_LEVEL: 'warn',
    ROOFTALLY_SECRET_KEYS: newKey('key'),
    ...process.env,
    DATABASE_URL: databaseUrl,
    REDIS_URL: redisUrl,
    ROOFTALLY_REDIS_PREFIX: redisPrefix,
    ROOFTALLY_PORT: '0',
  });
}

function seedOf(stage: StageName, task: BenchTask): TaskSeed {
  const taskCode = `BENCH:${task.number}`;
  const identity = { stage, taskType: 'BENCH', taskCode, businessKey: taskCode };
  return { ...identity, data: task, partnerOrgId: String(task.tenant), pushId: NO_PUSH, maxRetryCount: 8 };
}

function handlerOf(stage: StageName, work: TaskWork): StageHandler {
  return {
    stage,
    async work(tx, claimed) {
      const tasks = claimed.map(({ taskData }) => taskData as BenchTask);
      await work.write(tasks, (text) => tx.change({ text, values: [], names: [] }));
      tx.afterCommit(() => work.committed(tasks));
      return new Map(claimed.map(({ id }) => [id, SUCCEEDED]));
    },
  };
}

/** The worker already has the stage's handler, so that object must change. */
function replace(handler: StageHandler, replacement: StageHandler): void {
  for (const name of Object.keys(handler)) Reflect.deleteProperty(handler, name);
  Object.assign(handler, replacement);
}
