// Checks and signals processes by their id, including those that are not children of this process.

import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';

/** Whether a process with this id runs, no matter who owns it. A zombie does not count. */
export function isAlive(pid: number): boolean {
  try {
    // Signal 0 only tests whether the process exists. EPERM means that it does, but belongs to another user.
    process.kill(pid, 0);
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'EPERM';
  }
  return !isZombie(pid);
}

/** A zombie has ended, but keeps its id until its parent collects it. In some containers this never happens. */
function isZombie(pid: number): boolean {
  return findState(pid) === 'Z';
}

/** A letter, as `ps` shows it. Null without the process, or without /proc. */
function findState(pid: number): string | null {
  try {
    // The format is "<pid> (<name>) <state> …". The name itself may contain brackets and spaces.
    const stat = readFileSync(`/proc/${pid}/stat`, 'utf8');
    return stat.charAt(stat.lastIndexOf(')') + 2);
  } catch {
    return null;
  }
}

const FREEZE_WAIT_MS = 5_000;

/** Blocks until the process stands still. One thread takes the signal, and until it runs, the others go on answering. */
export function freezeProcess(pid: number): void {
  signalIfAlive(pid, 'SIGSTOP');
  const never = new Int32Array(new SharedArrayBuffer(4));
  for (let ms = 0; ms < FREEZE_WAIT_MS && /[RSD]/.test(findState(pid) ?? ''); ms++)
    Atomics.wait(never, 0, 0, 1);
}

/** Returns false if no process has this id. */
export function signalIfAlive(pid: number, signal: NodeJS.Signals): boolean {
  try {
    return process.kill(pid, signal);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ESRCH') return false;
    throw error;
  }
}

/** The command line of a process, or null when there is none or it cannot be read. */
export function findCommandLine(pid: number): string | null {
  try {
    return readFileSync(`/proc/${pid}/cmdline`, 'utf8').replaceAll('\0', ' ').trim() || null;
  } catch {
    return askPs(pid);
  }
}

/** For systems without /proc, such as macOS. */
function askPs(pid: number): string | null {
  try {
    const flags = ['-ww', '-o', 'command=', '-p', String(pid)];
    return (
      execFileSync('ps', flags, { encoding: 'utf8', stdio: ['ignore', 'pipe', 'ignore'] }).trim() || null
    );
  } catch {
    return null;
  }
}
