/** Starts and steers the worker process of a contender. The process outlives its engine, so that its code stays warm. */
import { fork } from 'node:child_process';
import { EventEmitter, once } from 'node:events';
import type { Addresses, Contender, Plan } from './contender.ts';

const REPORT_TIMEOUT_MS = 300_000;

export type Command =
  | { readonly name: 'start'; readonly addresses: Addresses; readonly plan: Plan }
  | { readonly name: 'stop' }
  | { readonly name: 'survive' };

export interface BankResult {
  readonly name: 'loaded' | 'started' | 'began' | 'probed' | 'drained' | 'reached the fatal task' | 'stopped';
  readonly atMs: number;
  /** Only with `probed`. */
  readonly backlogLeft: number;
}

export interface WorkerProcess {
  readonly pid: number;
  start(plan: Plan): Promise<unknown>;
  stop(): Promise<unknown>;
  /** Lets the process finish a fatal task. Until then, it waits to be killed or frozen. */
  survive(): void;
  kill(): Promise<void>;
  /** The process stays stopped until the cleanups kill it. */
  freeze(): void;
  /** Call it before the report's cause. */
  next(name: BankResult['name']): Promise<BankResult>;
}

export async function forkWorker(
  contender: Contender,
  addresses: Addresses,
  cleanups: AsyncDisposableStack,
): Promise<WorkerProcess> {
  // With --json, standard output contains only the results.
  const child = fork(new URL('worker-process.ts', import.meta.url), [contender.name], {
    stdio: ['ignore', 2, 2, 'ipc'],
  });
  const reports = new EventEmitter();
  const ended = new AbortController();
  const exited = once(child, 'exit').then(() => ended.abort());
  child.on('message', (report: BankResult) => reports.emit(report.name, report));
  const kill = () => {
    child.kill('SIGKILL');
    return exited;
  };
  cleanups.defer(kill);
  const next = (name: BankResult['name']) => {
    const signal = AbortSignal.any([ended.signal, AbortSignal.timeout(REPORT_TIMEOUT_MS)]);
    const reported = once(reports, name, { signal }).then(
      ([report]) => report as BankResult,
      () => {
        const problem = ended.signal.aborted ? 'has ended' : 'took too long';
        throw new Error(`The worker of ${contender.name} ${problem} before the report "${name}"`);
      },
    );
    // The caller may await the report later, or not at all if an earlier step fails.
    reported.catch(() => {});
    return reported;
  };
  const send = (command: Command) => void child.send(command, () => {});
  const call = (command: Command, answer: BankResult['name']) => {
    send(command);
    return next(answer);
  };
  await next('loaded');
  return {
    pid: child.pid!,
    start: (plan) => call({ name: 'start', addresses, plan }, 'started'),
    stop: () => call({ name: 'stop' }, 'stopped'),
    survive: () => send({ name: 'survive' }),
    kill,
    freeze: () => void child.kill('SIGSTOP'),
    next,
  };
}
