// Controls the process of an embedded server, such as MySQL or Redis. It can be stopped, killed and started again, and
// always uses the same port. The process is "guarded": it ends when this process ends (`guarded-process.ts`).

import { readFileSync } from 'node:fs';
import { type GuardedCommand, type GuardedProcess, startGuarded, stopGuarded } from './guarded-process.ts';
import { findFreePort, isFree } from './ports.ts';
import { freezeProcess, signalIfAlive } from './process-table.ts';
import { StackError } from './stack-error.ts';

/** How long a server may take to shut down before it is killed. */
const STOP_GRACE_MS = 30_000;
const KILL_GRACE_MS = 0;
const LOG_TAIL_LINES = 15;
const PORT_ATTEMPTS_MAX = 3;

/** Controls a server, for tests and fault drills. Each method returns when it is done. */
export interface Server {
  /** Id of the server process; null while it is down. */
  readonly pid: number | null;
  readonly port: number;
  readonly logFile: string;
  start(): Promise<void>;
  /** Lets the server shut down in order (SIGTERM). */
  stop(): Promise<void>;
  /** Kills the process (SIGKILL). */
  kill(): Promise<void>;
  restart(): Promise<void>;
  /** Stops the process without ending it (SIGSTOP): connections stay open, but nothing answers. */
  freeze(): void;
  /** Lets a frozen process continue (SIGCONT). */
  thaw(): void;
}

export interface ServerSpecification {
  name: string;
  /** Called with a message when the server ends unexpectedly. */
  log: (line: string) => void;
  port: number;
  command: GuardedCommand;
  /** Resolves when the server answers. Must stop waiting when the signal aborts. */
  whenReady(signal: AbortSignal): Promise<void>;
}

export async function startServer(specification: ServerSpecification): Promise<Server> {
  let running: GuardedProcess | null = null;
  let isEndExpected = false;
  const { logFile } = specification.command;

  const start = async () => {
    if (running) return;
    const started = await startGuarded(specification.command);
    running = started;
    isEndExpected = false;
    started.ended.then((code) => {
      running = null;
      if (!isEndExpected)
        specification.log(`${specification.name} ended unexpectedly (code ${code}), see ${logFile}`);
    });
    await waitUntilReady(started, specification);
  };
  const end = async (graceMs: number) => {
    isEndExpected = true;
    if (running) await stopGuarded(running, graceMs);
  };
  const stop = () => end(STOP_GRACE_MS);
  const kill = () => end(KILL_GRACE_MS);

  await start();
  return {
    get pid() {
      return running?.pid ?? null;
    },
    port: specification.port,
    logFile,
    start,
    stop,
    kill,
    restart: async () => {
      await stop();
      await start();
    },
    freeze: () => {
      if (running) freezeProcess(running.pid);
    },
    thaw: () => {
      if (running) signalIfAlive(running.pid, 'SIGCONT');
    },
  };
}

/** Starts the server on a free port. If another process takes the port first, it tries another one. */
export async function startOnFreePort(
  specificationFor: (port: number) => ServerSpecification,
): Promise<Server> {
  for (let attempt = 1; ; attempt++) {
    const port = await findFreePort();
    try {
      return await startServer(specificationFor(port));
    } catch (error) {
      // If the port is still free, the start failed for another reason, and another port would not help.
      if (attempt === PORT_ATTEMPTS_MAX || (await isFree(port))) throw error;
    }
  }
}

async function waitUntilReady(server: GuardedProcess, specification: ServerSpecification): Promise<void> {
  const stopWaiting = new AbortController();
  const failsWhenEnded = server.ended.then((code) => {
    throw new StackError(
      `${specification.name} ended while it started (code ${code}). The end of ${specification.command.logFile}:\n` +
        tailOf(specification.command.logFile),
    );
  });
  try {
    await Promise.race([specification.whenReady(stopWaiting.signal), failsWhenEnded]);
  } catch (error) {
    await stopGuarded(server, KILL_GRACE_MS);
    throw error;
  } finally {
    stopWaiting.abort();
    // After a successful start, the end of the server is no longer an error of this function.
    failsWhenEnded.catch(() => {});
  }
}

export function tailOf(file: string): string {
  try {
    return readFileSync(file, 'utf8').trimEnd().split('\n').slice(-LOG_TAIL_LINES).join('\n');
  } catch {
    return '(no log)';
  }
}
