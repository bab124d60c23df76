// If a test run does not end, a test left something open. This file then says what it is and ends the process.
import { createHook } from 'node:async_hooks';

const GRACE_MS = 5_000;
const EXIT_CODE = 97;

/** The run gets a moment to end by itself. The timer does not keep the process alive. */
export function exitIfStillOpen(): void {
  // A connection that was left open keeps starting timers once its server is gone.
  const origins = new Set<string>();
  const timer = setTimeout(() => {
    const open = process.getActiveResourcesInfo().filter((name) => !isStandardStream(name));
    console.error(
      `The tests are over, but ${GRACE_MS / 1000} s later something they opened is still open: ${open.join(', ') || 'unknown'}.\n` +
        'Close it in an `after` hook: every worker, queue, connection, server and timer.',
    );
    for (const origin of origins) console.error(origin);
    // Registered last, because mocha's own listener would replace this exit code by the number of failed tests.
    process.once('exit', () => {
      process.exitCode = EXIT_CODE;
    });
    process.exit();
  }, GRACE_MS);
  timer.unref();
  createHook({
    init(_id, type) {
      if (type === 'Timeout') origins.add(new Error('A timer was started after the tests').stack!);
    },
  }).enable();
}

function isStandardStream(name: string): boolean {
  return name === 'TTYWrap' || name === 'PipeWrap';
}
