/** Starts `rooftally serve` as an operator does, and collects its output. */
import { type ChildProcess, type ChildProcessWithoutNullStreams, spawn } from 'node:child_process';
import { once } from 'node:events';
import { fileURLToPath } from 'node:url';
import { noteWorkers } from '../engine/manual-mode.ts';
import { until } from './rooftally.ts';

const MAIN = fileURLToPath(new URL('../../../src/cli/main.ts', import.meta.url));
const START_DEADLINE_MS = 90_000;

/** For a process that must not inherit our settings. Without the compile cache, a start takes twice the time. */
export const BARE_ENVIRONMENT = {
  PATH: process.env.PATH,
  NODE_COMPILE_CACHE: process.env.NODE_COMPILE_CACHE,
  XDG_DATA_HOME: process.env.XDG_DATA_HOME,
};

export interface Served {
  readonly child: ChildProcess;
  /** Standard output and standard error so far. */
  output(): string;
  /** The exit code. */
  readonly exited: Promise<number | null>;
}

export function serve(environment: Readonly<Record<string, string>>, role = 'all'): Served {
  const served = spawnRooftally(['serve', '--role', role], environment);
  served.child.once('exit', noteWorkers(environment.DATABASE_URL, [role]));
  return served;
}

/** Runs any command. The process gets only these environment variables and `BARE_ENVIRONMENT`. */
export function spawnRooftally(
  args: readonly string[],
  environment: Readonly<Record<string, string>>,
  input = '',
): Served {
  const child = spawn(process.execPath, [MAIN, ...args], {
    env: { ...BARE_ENVIRONMENT, ...environment },
  });
  child.stdin.end(input);
  return watchProcess(child);
}

export function watchProcess(child: ChildProcessWithoutNullStreams): Served {
  let output = '';
  for (const stream of [child.stdout, child.stderr])
    stream.setEncoding('utf8').on('data', (chunk: string) => {
      output += chunk;
    });
  return {
    child,
    output: () => output,
    exited: once(child, 'close').then(([code]) => code as number | null),
  };
}

/** Resolves to the address of the process, which it logs after its start. */
export function untilStarted(served: Served): Promise<string> {
  return until(
    'the process to start',
    START_DEADLINE_MS,
    async () => {
      if (served.child.exitCode !== null) throw new Error(`it ended: ${served.output()}`);
      return /"address":"([^"]+)"/.exec(served.output())?.[1] ?? null;
    },
    async () => served.output(),
  );
}
