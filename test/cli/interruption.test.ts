import { mock } from 'node:test';
import { expect } from 'chai';
import { untilInterrupted } from '../../src/cli/interruption.ts';
import { withStoppedClock } from '../support/engine/clock.ts';

describe('interrupting a command', () => {
  afterEach(() => mock.reset());

  it('the first signal asks to stop; another one ends the process only after three seconds', () =>
    withStoppedClock(async (setMs) => {
      // No real signal is sent: the test collects the listeners of `process.on`, and calls them itself.
      const listeners = new Map<string, (signal: string) => void>();
      mock.method(process, 'on', listeners.set.bind(listeners));
      const exit = mock.method(process, 'exit', () => {});
      const interrupted = untilInterrupted();
      for (const [ms, signal] of [
        [5_000, 'SIGHUP'],
        [8_000, 'SIGINT'],
        [8_001, 'SIGTERM'],
      ] as const) {
        setMs(ms);
        listeners.get(signal)!(signal);
      }
      expect(await interrupted).to.equal('SIGHUP');
      // Only SIGTERM came more than three seconds after the first signal. Its exit code is 128 + 15.
      expect(exit.mock.calls.map((call) => call.arguments)).to.deep.equal([[143]]);
    }));
});
