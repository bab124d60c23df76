import type { Config } from '../../config/config.ts';
import type { HttpServer } from '../http/server.ts';
import type { Role } from './options.ts';

/** Stops or closes one started part. `what` names the part for the reader. */
export interface Cleanup {
  readonly what: string;
  readonly step: () => Promise<void>;
}

interface Started {
  readonly stopping: AbortController;
  readonly work: Cleanup[];
  readonly server: HttpServer;
  /** The parts that work and server need. They are stopped last. */
  readonly rest: Cleanup[];
}

export async function stopInOrder(config: Config, roles: readonly Role[], started: Started): Promise<void> {
  const { stopping, work, server, rest } = started;
  stopping.abort();
  const workStopped = stopAll(work, config.shutdownTimeoutMs);
  if (roles.includes('api')) {
    // Requests keep coming until load balancers notice that this process is not ready. Meanwhile its work on tasks
    // ends, and other processes take it over.
    server.drain();
    await delay(config.drainMs);
  } else await workStopped;
  await server.close(config.shutdownTimeoutMs);
  await workStopped;
  await stopAll(rest, CLOSE_TIMEOUT_MS);
}

/** How long the last step may take, which closes connections that are not used any more. */
const CLOSE_TIMEOUT_MS = 2_000;

/** Each step gets this time, even after the deadline. */
const STEP_TIMEOUT_MIN_MS = 100;

/** Empties the list, last step first. A step that fails or takes too long does not prevent the others. */
export async function stopAll(cleanups: Cleanup[], timeoutMs: number): Promise<void> {
  const deadlineMs = performance.now() + timeoutMs;
  for (const { step } of cleanups.splice(0).reverse()) {
    const leftMs = Math.max(STEP_TIMEOUT_MIN_MS, deadlineMs - performance.now());
    await Promise.race([step().catch(() => undefined), delay(leftMs)]);
  }
}

function delay(ms: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, ms).unref());
}
