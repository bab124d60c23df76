/** Plain BullMQ, whose jobs write their rows to MySQL. For speed, finished jobs are removed. */
import { Queue, Worker } from 'bullmq';
import { Redis } from 'ioredis';
import { machineMs } from '../machine-clock.ts';
import {
  type Addresses,
  type BenchTask,
  type Contender,
  concurrencyOf,
  queueOf,
  TENANTS_MAX,
  tenantsUpTo,
} from './contender.ts';

export const bullMq: Contender = {
  key: 'bullmq',
  name: 'BullMQ',
  database: 'mysql',
  isTransactional: false,
  defaultRecovery: 'a lock of 30 s, checked every 30 s',

  async openProducer(addresses, cleanups) {
    const options = optionsOf(addresses, cleanups);
    const queues = tenantsUpTo(TENANTS_MAX).map((tenant) =>
      cleanups.adopt(new Queue<BenchTask>(queueOf(tenant), options), async (queue) => {
        await queue.obliterate({ force: true });
        await queue.close();
      }),
    );
    return {
      async add(tasks) {
        const queue = queues[tasks[0]!.tenant - 1]!;
        if (tasks.length === 1) await queue.add('task', tasks[0]!);
        else await queue.addBulk(tasks.map((data) => ({ name: 'task', data })));
        return machineMs();
      },
      async hasOpenTasks({ tenants }) {
        const counts = queues
          .slice(0, tenants)
          .map((queue) => queue.getJobCountByTypes('wait', 'active', 'delayed'));
        return (await Promise.all(counts)).some((count) => count > 0);
      },
    };
  },

  async startWorker(addresses, plan, work, cleanups) {
    const tuned = { concurrency: concurrencyOf(plan), removeOnComplete: { count: 0 } };
    const options = { ...optionsOf(addresses, cleanups), ...(plan.settings === 'defaults' ? {} : tuned) };
    for (const tenant of tenantsUpTo(plan.tenants)) {
      const worker = new Worker<BenchTask>(queueOf(tenant), ({ data }) => work.runOne(data), options);
      cleanups.defer(() => worker.close());
      await worker.on('error', console.error).waitUntilReady();
    }
  },
};

function optionsOf({ redisUrl, redisPrefix }: Addresses, cleanups: AsyncDisposableStack) {
  const connection = new Redis(redisUrl, { maxRetriesPerRequest: null });
  cleanups.defer(() => connection.disconnect());
  return { connection, prefix: `{${redisPrefix}-plain}` };
}
