// If the process that started the servers ends in any way, no server keeps running.

import { type ChildProcess, execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { resolve } from 'node:path';
import { createInterface } from 'node:readline';
import { expect } from 'chai';
import { pollUntil } from '../../src/stack/poll.ts';
import { findCommandLine, isAlive } from '../../src/stack/process-table.ts';
import { removeSmallStack, smallStackOptions, startSmallStack } from '../support/servers/small-stack.ts';

const INSTANCE = 'orphans';
const STACK_MODULE = resolve(import.meta.dirname, '../../src/stack/embedded-stack.ts');
const GONE_TIMEOUT_MS = 20_000;

interface Pids {
  mysql: number;
  redis: number;
}

describe('stack: when the parent process ends', () => {
  let parent: ChildProcess;
  let pids: Pids;

  afterEach(async () => {
    parent.kill('SIGKILL');
    await whenGone(pids);
  });
  after(() => removeSmallStack(INSTANCE));

  it('after kill -9 of the parent the servers stop, and the stack starts again in the same folder', async () => {
    pids = await startParent(true);
    parent.kill('SIGKILL');
    await once(parent, 'exit');
    // At once, while the servers of the dead parent are still on their way down.
    const stack = await startSmallStack(INSTANCE, { fresh: false });
    try {
      expect([pids.mysql, pids.redis].map(isAlive)).to.deep.equal([false, false]);
    } finally {
      await stack.stop();
    }
  });

  it('if the parent and its whole process group are killed, the servers stop', async () => {
    pids = await startParent(false);
    process.kill(-(parent.pid as number), 'SIGKILL');
    await whenGone(pids);
  });

  it('if the process that guards a server is killed, the server stops', async () => {
    pids = await startParent(false);
    const guard = guardOf(pids.redis);
    expect(findCommandLine(guard)).to.include('guard.sh');
    process.kill(guard, 'SIGKILL');
    await whenGone({ redis: pids.redis });
  });

  async function startParent(fresh: boolean): Promise<Pids> {
    const options = JSON.stringify(smallStackOptions(INSTANCE, { fresh }));
    const script = `const { startStack } = await import(${JSON.stringify(STACK_MODULE)});
      const stack = await startStack(${options});
      console.log(JSON.stringify({ mysql: stack.mysql.pid, redis: stack.redis.pid }));`;
    parent = spawn(process.execPath, ['--input-type=module', '--eval', script], {
      detached: true,
      stdio: ['ignore', 'pipe', 'inherit'],
    });
    const [line] = (await once(
      createInterface({ input: parent.stdout as NodeJS.ReadableStream }),
      'line',
    )) as [string];
    const started = JSON.parse(line) as Pids;
    expect([started.mysql, started.redis].map(isAlive)).to.deep.equal([true, true]);
    return started;
  }
});

function whenGone(pids: Partial<Pids>): Promise<true> {
  return pollUntil(() => !Object.values(pids).some(isAlive), {
    everyMs: 50,
    timeoutMs: GONE_TIMEOUT_MS,
    timeoutText: () => `still running: ${JSON.stringify(pids)}`,
  });
}

/** Each server is the child of a `guard.sh`, which stops the server when its pipe from the starting process closes. */
function guardOf(pid: number): number {
  return Number(execFileSync('ps', ['-o', 'ppid=', '-p', String(pid)], { encoding: 'utf8' }));
}
