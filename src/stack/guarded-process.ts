// Starts a server that cannot outlive this process, even after kill -9. The server is the child of a small shell
// script, its guard (`guard.sh`). The guard's standard input is a pipe from this process. When this process ends, the
// operating system closes the pipe, and the guard stops the server.

import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, openSync } from 'node:fs';
import type { Readable } from 'node:stream';
import { fileURLToPath } from 'node:url';
import { isAlive, signalIfAlive } from './process-table.ts';
import { SERVER_ENVIRONMENT } from './programs.ts';
import { StackError } from './stack-error.ts';

const GUARD_SCRIPT = fileURLToPath(new URL('guard.sh', import.meta.url));

export interface GuardedProcess {
  /** Process id of the server itself, not of its guard. */
  readonly pid: number;
  /**
   * Resolves when the server has ended, with its exit code (128 + number for a signal); null if the guard was killed.
   */
  readonly ended: Promise<number | null>;
}

export interface GuardedCommand {
  executable: string;
  args: readonly string[];
  pidFile: string;
  logFile: string;
  /** The working directory. */
  folder: string;
}

export async function startGuarded(command: GuardedCommand): Promise<GuardedProcess> {
  const log = openSync(command.logFile, 'a', 0o600);
  // Detached, so that Ctrl-C reaches only this process. It stops the servers later, after the programs that use them.
  const guard = spawn('/bin/sh', [GUARD_SCRIPT, command.pidFile, command.executable, ...command.args], {
    cwd: command.folder,
    env: SERVER_ENVIRONMENT,
    detached: true,
    // The guard writes the server's process id to the last pipe, descriptor 3.
    stdio: ['pipe', log, log, 'pipe'],
  });
  closeSync(log);
  const guardEnded = waitForExitCode(guard);
  const pid = await readPid(guard.stdio[3] as Readable);
  if (pid === null) {
    throw new StackError(`${command.executable} could not be started, see ${command.logFile}`);
  }
  return { pid, ended: guardEnded.then((code) => endServerOfDeadGuard(pid, code)) };
}

/** Sends SIGTERM, and SIGKILL after the grace time (at once if it is 0). Returns when the process has ended. */
export async function stopGuarded(server: GuardedProcess, graceMs: number): Promise<void> {
  if (graceMs === 0) {
    signalIfAlive(server.pid, 'SIGKILL');
    await server.ended;
    return;
  }
  signalIfAlive(server.pid, 'SIGTERM');
  // A suspended process (SIGSTOP) handles SIGTERM only after it is resumed.
  signalIfAlive(server.pid, 'SIGCONT');
  const killTimer = setTimeout(() => signalIfAlive(server.pid, 'SIGKILL'), graceMs);
  await server.ended;
  clearTimeout(killTimer);
}

async function waitForExitCode(guard: ChildProcess): Promise<number | null> {
  try {
    const [code] = (await once(guard, 'exit')) as [number | null];
    return code;
  } catch {
    return null;
  }
}

async function readPid(stream: Readable): Promise<number | null> {
  let text = '';
  for await (const chunk of stream) text += String(chunk);
  const pid = Number(text.trim());
  return Number.isInteger(pid) && pid > 0 ? pid : null;
}

/** If the guard itself was killed, the server still runs, and only this process can end it. */
function endServerOfDeadGuard(pid: number, code: number | null): number | null {
  if (code === null && isAlive(pid)) signalIfAlive(pid, 'SIGKILL');
  return code;
}
