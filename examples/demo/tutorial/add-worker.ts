/** `rooftally demo add-worker`: starts `worker-process.ts` in the background, and returns when it is ready. */
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { openSync } from 'node:fs';
import { join } from 'node:path';
import { DEMO_FOLDER } from '../../../src/cli/client/running-demo.ts';
import { print } from '../../../src/cli/output/print.ts';
import { say } from '../../../src/cli/output/say.ts';
import { Failure } from '../../../src/errors/errors.ts';
import { connectToDemo, WORKER_PREFIX } from './connect.ts';

const LOG_FILE = join(DEMO_FOLDER, 'workers.log');

export async function addWorker(): Promise<void> {
  await connectToDemo().get('/readyz');
  const log = openSync(LOG_FILE, 'a', 0o600);
  const child = fork(join(import.meta.dirname, 'worker-process.ts'), {
    detached: true,
    stdio: ['ignore', log, log, 'ipc'],
    // Only the launcher's memory options are passed on. Its other option would end the worker with this command.
    execArgv: process.execArgv.filter((argument) => /^--(max|heap)-/.test(argument)),
  });
  const [address] = await Promise.race([once(child, 'message'), once(child, 'exit')]);
  if (typeof address !== 'string')
    throw new Failure('WORKER_NOT_STARTED', {
      en: `The worker could not start. The reason is in ${LOG_FILE}`,
      zh: `工作进程无法启动，原因见 ${LOG_FILE}`,
    });
  child.disconnect();
  child.unref();
  print(
    say({
      en: `${WORKER_PREFIX}${child.pid} is running, and ends with the demo. Metrics: ${address}/metrics`,
      zh: `${WORKER_PREFIX}${child.pid} 已启动，将随演示一起结束。指标：${address}/metrics`,
    }),
  );
}
