/** An added worker: like `serve --role worker`, with the demo's settings and a free port. It ends with the demo. */
import { setTimeout as pause } from 'node:timers/promises';
import { readConfig } from '../../../config/config.ts';
import { type DemoState, findDemoState } from '../../../src/cli/client/running-demo.ts';
import { untilEnd, untilInterrupted } from '../../../src/cli/interruption.ts';
import { errorText } from '../../../src/cli/output/error-line.ts';
import { printError } from '../../../src/cli/output/print.ts';
import { startRooftally } from '../../../src/main.ts';
import { WORKER_PREFIX } from './connect.ts';

const POLL_MS = 250;

// Node would print an uncaught error with all its fields, including statements and passwords.
process.on('uncaughtException', (error) => {
  printError(errorText(error));
  process.exit(1);
});

const interrupted = untilInterrupted();
const demo = findDemoState();
if (demo === null) throw new Error('The demo has ended');
const config = readConfig({
  ...demo.settings,
  ROOFTALLY_WORKER_NAME: WORKER_PREFIX + process.pid,
  ROOFTALLY_HOST: '127.0.0.1',
  ROOFTALLY_PORT: '0',
  ROOFTALLY_METRICS_PORT: undefined,
});
const running = await startRooftally({ config, roles: ['worker'] });
process.send?.(running.metricsAddress);
await untilEnd(running, interrupted, untilEnded(demo));
await running.stop();
process.exit();

async function untilEnded({ pid }: DemoState): Promise<void> {
  while (findDemoState()?.pid === pid) await pause(POLL_MS);
}
