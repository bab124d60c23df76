import { mock } from 'node:test';
import { pollUntil } from '../../src/stack/poll.ts';

/** Takes over all new intervals until `mock.reset()`. The returned function lets seconds pass once `isReady`. */
export function controlSeconds(): (isReady: () => boolean, seconds: number) => Promise<void> {
  mock.timers.enable({ apis: ['setInterval'] });
  return async (isReady, seconds) => {
    await pollUntil(isReady, {
      everyMs: 10,
      timeoutMs: 30_000,
      timeoutText: () => 'the program did not start',
    });
    for (let second = 0; second < seconds; second++) mock.timers.tick(1_000);
  };
}
