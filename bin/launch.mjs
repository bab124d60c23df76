// Runs a child program that uses the same terminal, receives the same signals, and passes on its exit code.

import { spawn, spawnSync } from 'node:child_process';
import { closeSync, existsSync, openSync } from 'node:fs';
import { constants } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

export const PROJECT_FOLDER = dirname(dirname(fileURLToPath(import.meta.url)));
export const PROGRAMS_FOLDER = join(PROJECT_FOLDER, 'node_modules', '.bin');

/** Node arguments that make the child process end when this process is killed. */
export const FOLLOW_PARENT_ARGS = ['--import', new URL('follow-parent.mjs', import.meta.url).href];

/**
 * On a large machine, Node would keep up to 192 MB for short-lived objects, and let the rest of the heap grow to four
 * times its live size. With these arguments it collects garbage sooner. The Dockerfile has them too.
 */
export const LOW_MEMORY_ARGS = ['--max-semi-space-size=16', '--heap-growing-percent=50'];

/** From this version on, Node runs TypeScript without a build step. */
const NODE_MAJOR_MIN = 24;

/**
 * Finds a Node that is new enough: the one installed with the packages, or the one running now. Null if neither is.
 */
export function findNode() {
  const candidates = [join(PROGRAMS_FOLDER, 'node'), process.execPath];
  return candidates.find((node) => existsSync(node) && majorOf(node) >= NODE_MAJOR_MIN) ?? null;
}

function majorOf(node) {
  const answer = spawnSync(node, ['--version'], { encoding: 'utf8' });
  return Number(/^v(\d+)\./.exec(answer.stdout ?? '')?.[1] ?? 0);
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
  try {
    closeSync(openSync('/dev/tty', 'r'));
    return true;
  } catch {
    return false;
  }
}
