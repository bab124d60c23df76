import type { Config } from '../../config/config.ts';
import type { HttpServer } from '../http/server.ts';
import type { Role } from './options.ts';

/** Stops or closes one started part. `what` names the part in the log. */
export interface Cleanup {
  readonly what: string;
  readonly step: () => Promise<unknown>;
}

interface Started {
  readonly stopping: AbortController;
  readonly work: Cleanup[];
  readonly server: HttpServer;
  /** The parts that work and server need. They are stopped last. */
  readonly rest: Cleanup[];
}

/** @returns the parts of the work that have not ended in time */
export async function stopInOrder(
  config: Config,
  roles: readonly Role[],
  started: Started,
): Promise<string[]> {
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
  const unfinished = await workStopped;
  await stopAll(rest, CLOSE_TIMEOUT_MS);
  return unfinished;
}

/** How long the last step may take, which closes connections that are not used any more. */
const CLOSE_TIMEOUT_MS = 2_000;

/** Each step gets this time, even after the deadline. */
const STEP_TIMEOUT_MIN_MS = 100;

/**
 * Empties the list, last step first. A step that fails or takes too long does not prevent the others.
 * @returns the parts whose steps took too long
 */
export async function stopAll(cleanups: Cleanup[], timeoutMs: number): Promise<string[]> {
  const deadlineMs = performance.now() + timeoutMs;
  const unfinished: string[] = [];
  for (const { what, step } of cleanups.splice(0).reverse()) {
    const leftMs = Math.max(STEP_TIMEOUT_MIN_MS, deadlineMs - performance.now());
    const ended = step()
      .catch(() => undefined)
      .then(() => true);
    if (!(await Promise.race([ended, delay(leftMs)]))) unfinished.push(what);
  }
  return unfinished;
}

function delay(ms: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, ms).unref());
}
