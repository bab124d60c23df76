/**
 * `endFormerServer` ends the process in the pid file, but only if its command line contains the data folder. Here the
 * pid file names the test's own process.
 */
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { mock } from 'node:test';
import { expect } from 'chai';
import { endFormerServer } from '../../src/stack/former-server.ts';
import { findCommandLine, isAlive, signalIfAlive } from '../../src/stack/process-table.ts';

describe('stack: processes of an earlier run', () => {
  let folder: string;
  let pidFile: string;
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'rooftally-'));
    pidFile = join(folder, 'server.pid');
    writeFileSync(pidFile, `${process.pid}\n`);
  });
  afterEach(() => {
    mock.reset();
    rmSync(folder, { recursive: true });
  });

  it('another program that has the id of the former server is not touched', async () => {
    await endFormerServer({ pidFile, folder, log: expect.fail });
    expect(existsSync(pidFile)).to.equal(false);
  });

  it('a server that does not end gets SIGTERM, then SIGKILL, and is then reported', async () => {
    const kill = mock.method(process, 'kill', () => true);
    // Each reading of the clock is a minute later, so all waits time out at once.
    let minutes = 0;
    mock.method(performance, 'now', () => 60_000 * minutes++);
    // With its own command line as the "folder", this process counts as the former server.
    const ending = endFormerServer({ pidFile, folder: findCommandLine(process.pid)!, log: () => {} });
    expect(await ending.catch(String)).to.contain('does not end');
    // The filter drops signal 0, which only checks whether the process is alive.
    expect(kill.mock.calls.map((call) => call.arguments[1]).filter(Boolean)).to.deep.equal([
      'SIGTERM',
      'SIGKILL',
    ]);
    expect(existsSync(pidFile)).to.equal(true);
  });

  it('a process of another user is alive and cannot be signalled; a missing one is no error', () => {
    const error = Object.assign(new Error('kill'), { code: 'EPERM' });
    mock.method(process, 'kill', () => {
      throw error;
    });
    expect(isAlive(2)).to.equal(true);
    expect(() => signalIfAlive(2, 'SIGTERM')).to.throw(error);
    error.code = 'ESRCH';
    expect([isAlive(2), signalIfAlive(2, 'SIGTERM')]).to.deep.equal([false, false]);
  });
});
