/** Continuously counts the jobs in Redis, in all queues and states, including jobs that have ended. */
import { setTimeout as pause } from 'node:timers/promises';
import { Queue } from 'bullmq';
import { Redis } from 'ioredis';
import { route } from '../../../queues/route.ts';

const SAMPLE_EVERY_MS = 50;

export interface JobWatch {
  readonly peakCount: () => number;
  readonly sampleCount: () => number;
  stop(): Promise<void>;
}

/** @param prefix as configured, without braces */
export function watchJobs(redisUrl: string, prefix: string): JobWatch {
  const connection = new Redis(redisUrl, { maxRetriesPerRequest: null });
  const queues = route.map(({ stage }) => new Queue(stage, { connection, prefix: `{${prefix}}` }));
  const stopping = new AbortController();
  let peakCount = 0;
  let sampleCount = 0;
  const takeSample = async () => {
    const counts = await Promise.all(queues.map((queue) => queue.getJobCounts()));
    peakCount = Math.max(
      peakCount,
      counts.flatMap((states) => Object.values(states)).reduce((sum, n) => sum + n, 0),
    );
    sampleCount++;
  };
  const sampling = (async () => {
    while (!stopping.signal.aborted) {
      await takeSample();
      await pause(SAMPLE_EVERY_MS);
    }
  })();
  return {
    peakCount: () => peakCount,
    sampleCount: () => sampleCount,
    stop: async () => {
      stopping.abort();
      await sampling;
      await Promise.all(queues.map((queue) => queue.close()));
      connection.disconnect();
    },
  };
}
