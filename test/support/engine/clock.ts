import { mock } from 'node:test';

/**
 * Shifts the clock of this process while `work` runs. The database's clock stays unchanged, so from this process it
 * seems to have jumped in the other direction.
 */
export async function withProcessClock<T>(offsetMs: number, work: () => Promise<T>): Promise<T> {
  const real = Date.now;
  Date.now = () => real() + offsetMs;
  try {
    return await work();
  } finally {
    Date.now = real;
  }
}

/** Runs the work while the monotonic clock of this process stands still. The work sets the time since its start. */
export async function withStoppedClock(
  work: (setMs: (sinceStartMs: number) => void) => Promise<void> | void,
): Promise<void> {
  const startMs = Math.ceil(performance.now());
  let nowMs = startMs;
  const now = mock.method(performance, 'now', () => nowMs);
  try {
    await work((sinceStartMs) => {
      nowMs = startMs + sinceStartMs;
    });
  } finally {
    now.mock.restore();
  }
}

/** Returns the delays of the timers that the work starts before it returns. */
export function delaysOf(timer: 'setTimeout' | 'setInterval', work: () => unknown): unknown[] {
  const started = mock.method(globalThis, timer);
  try {
    work();
    return started.mock.calls.map((call) => call.arguments[1]);
  } finally {
    started.mock.restore();
  }
}
