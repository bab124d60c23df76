/** Starting and stopping a server. A shell script stands in for it. */
import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { createServer, type Server as Listener } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { mock } from 'node:test';
import { expect } from 'chai';
import { startGuarded, stopGuarded } from '../../src/stack/guarded-process.ts';
import { pollUntil } from '../../src/stack/poll.ts';
import { LOOPBACK } from '../../src/stack/ports.ts';
import { findCommandLine, isAlive } from '../../src/stack/process-table.ts';
import { startOnFreePort } from '../../src/stack/server.ts';
import { startPrometheus } from '../support/servers/prometheus-server.ts';

const RUN_FOREVER = 'exec tail -f /dev/null';
const POLL = { everyMs: 5, timeoutMs: 20_000, timeoutText: () => 'not ready' };

describe('stack: the process of a server', () => {
  let folder: string;
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'rooftally-server-'));
  });
  afterEach(() => {
    mock.reset();
    rmSync(folder, { recursive: true });
  });

  const commandOf = (script: string) => ({
    executable: '/bin/sh',
    args: ['-c', script],
    pidFile: join(folder, 'pid'),
    logFile: join(folder, 'log'),
    folder,
  });
  const start = (whenReady: (port: number, signal: AbortSignal) => Promise<void>) =>
    startOnFreePort((port) => ({
      name: 'Test',
      port,
      log: () => {},
      command: commandOf(RUN_FOREVER),
      whenReady: (signal) => whenReady(port, signal),
    }));

  it('its output is appended to a private log, and it does not get our environment', async () => {
    const command = commandOf('echo "$LC_ALL$DATABASE_URL"; echo error >&2; exit 7');
    for (let run = 0; run < 2; run++) expect(await (await startGuarded(command)).ended).to.equal(7);
    // A server always gets LC_ALL=C. DATABASE_URL is set in this process, but must be empty there.
    expect(readFileSync(command.logFile, 'utf8')).to.equal('C\nerror\n'.repeat(2));
    expect(statSync(command.logFile).mode & 0o777).to.equal(0o600);
    expect(existsSync(command.pidFile)).to.equal(false);
  });

  it('a server that ignores SIGTERM is killed after the grace time; the pid file of its successor is kept', async () => {
    const command = commandOf(`trap '' TERM; touch ready; ${RUN_FOREVER}`);
    const server = await startGuarded(command);
    await pollUntil(() => existsSync(join(folder, 'ready')), POLL);
    const writtenPid = Number(readFileSync(command.pidFile, 'utf8'));
    // As if a successor had written its own pid.
    writeFileSync(command.pidFile, '2');
    await stopGuarded(server, 1);
    expect([writtenPid, await server.ended, existsSync(command.pidFile)]).to.deep.equal([
      server.pid,
      // The exit code after SIGKILL: 128 + 9.
      137,
      true,
    ]);
  });

  it('each control sends its signals, and a running server is not started again', async () => {
    let starts = 0;
    const server = await start(async () => void starts++);
    const kill = mock.method(process, 'kill');
    const signals = [];
    for (const control of ['start', 'freeze', 'thaw', 'restart', 'kill', 'stop', 'freeze'] as const) {
      kill.mock.resetCalls();
      await server[control]();
      signals.push(kill.mock.calls.map((call) => call.arguments[1]).join());
    }
    // SIGCONT follows SIGTERM, because a frozen process could not handle it. After `kill`, no process is left.
    expect(signals).to.deep.equal(['', 'SIGSTOP', 'SIGCONT', 'SIGTERM,SIGCONT', 'SIGKILL', '', '']);
    expect(starts).to.equal(2);
  });

  for (const [isPortTaken, attempts] of [
    [true, 3],
    [false, 1],
  ] as const)
    it(`a server that does not get ready is killed; if its port is ${isPortTaken ? 'taken, two more are' : 'free, no other is'} tried`, async () => {
      const listeners: Listener[] = [];
      const started: { pid: number; signal: AbortSignal }[] = [];
      const error = await start(async (port, signal) => {
        started.push({ pid: Number(readFileSync(join(folder, 'pid'), 'utf8')), signal });
        if (isPortTaken) {
          const listener = createServer().listen(port, LOOPBACK);
          listeners.push(listener);
          await once(listener, 'listening');
        }
        throw new Error('no answer');
      }).catch(String);
      for (const listener of listeners) listener.close();
      expect(error).to.equal('Error: no answer');
      expect(started.map(({ pid, signal }) => [isAlive(pid), signal.aborted])).to.deep.equal(
        Array(attempts).fill([false, true]),
      );
    });

  it('Prometheus starts on loopback in an emptied folder, and is waited for until it reports that it is ready', async () => {
    writeFileSync(join(folder, 'old'), '');
    const statuses = [503, 200];
    const asked = mock.method(
      globalThis,
      'fetch',
      async () => new Response('', { status: statuses.shift()! }),
    );
    // A stand-in for Prometheus that waits forever: it reads from a pipe to which nothing is written.
    const program = { executable: '/bin/sh', leadingArgs: ['-c', 'mkfifo never; read line < never'] };
    const { server, url } = await startPrometheus({
      program,
      folder,
      configuration: 'global:',
      log: () => {},
    });
    const commandLine = findCommandLine(server.pid!);
    await server.kill();
    expect(commandLine)
      .to.include(`--web.listen-address=127.0.0.1:${server.port}`)
      .and.include(`--storage.tsdb.path=${folder}/data`);
    expect(asked.mock.calls.map((call) => call.arguments.at(0))).to.deep.equal(
      Array(2).fill(`${url}/-/ready`),
    );
    expect(existsSync(join(folder, 'old'))).to.equal(false);
  });

  it('polling continues after null, false and undefined, but not after 0', async () => {
    const answers = [null, false, undefined, 0, 1];
    expect(await pollUntil(() => answers.shift(), POLL)).to.equal(0);
  });
});
