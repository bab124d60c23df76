// Runs a child program that uses the same terminal, receives the same signals, and passes on its exit code.

import { spawn } from 'node:child_process';
import { closeSync, openSync } from 'node:fs';
import { constants } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

export const PROJECT_FOLDER = dirname(dirname(fileURLToPath(import.meta.url)));
export const PROGRAMS_FOLDER = join(PROJECT_FOLDER, 'node_modules', '.bin');

/** Node arguments that make the child process end when this process is killed. */
export const FOLLOW_PARENT_ARGS = ['--import', new URL('follow-parent.mjs', import.meta.url).href];

/**
 * On a large machine, Node would keep up to 192 MB for short-lived objects, and let the rest of the heap grow to four
 * times its live size. With these arguments it collects garbage sooner; with 8 MB, that took a fifth of its time.
 * The Dockerfile has these options too.
 */
export const LOW_MEMORY_ARGS = ['--max-semi-space-size=16', '--heap-growing-percent=45'];

/** The C library of Linux would keep a pool of freed memory for each of Node's threads. The Dockerfile has this too. */
export function useOneMemoryPool() {
  process.env.MALLOC_ARENA_MAX ||= '1';
}

const IS_WINDOWS = process.platform === 'win32';

/** Child processes keep their compiled code for the next start. If the folder is not writable, Node works without it. */
export function useCompileCache() {
  process.env.NODE_COMPILE_CACHE ||= join(PROJECT_FOLDER, '.stack', 'compile-cache');
}

/** Runs the program until it ends and resolves to its exit code. */
export function launch(program, args, options = {}) {
  const child = spawn(program, args, {
    cwd: options.folder,
    stdio: 'inherit',
    env: { ...process.env, PATH: [PROGRAMS_FOLDER, process.env.PATH].filter(Boolean).join(delimiter) },
  });
  const stopForwarding = forwardSignals(child);
  return new Promise((resolve, reject) => {
    child.once('error', reject);
    child.once('exit', (code, signal) => {
      stopForwarding();
      // As in a shell, a program that a signal has ended has the exit code 128 + the signal's number.
      resolve(code ?? 128 + constants.signals[signal]);
    });
  });
}

/** The terminal itself sends Ctrl-C to the child too. If it were also forwarded, the child would receive it twice. */
export function forwardSignals(child) {
  const forwarded = hasTerminal() ? ['SIGTERM'] : ['SIGTERM', 'SIGINT', 'SIGHUP'];
  const listeners = ['SIGTERM', 'SIGINT', 'SIGHUP'].map((signal) => {
    const listener = () => forwarded.includes(signal) && child.kill(signal);
    process.on(signal, listener);
    return [signal, listener];
  });
  return () => {
    for (const [signal, listener] of listeners) process.off(signal, listener);
  };
}

function hasTerminal() {
  // On Windows these signals come only from a console. Forwarding one would kill the child at once.
  if (IS_WINDOWS) return true;
  try {
    closeSync(openSync('/dev/tty', 'r'));
    return true;
  } catch {
    return false;
  }
}
