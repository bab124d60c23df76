/** Starts `engine-child.ts`, a small worker process that a test can kill or freeze, and exchanges messages with it. */
import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import type { SlotKey } from '../../../src/store/tasks/slots.ts';

export interface ChildOptions {
  readonly databaseUrl: string;
  readonly worker: string;
  readonly slot: SlotKey;
  /** The process takes turns in these slots at the same time. */
  readonly otherSlots?: readonly SlotKey[];
  readonly slotLeaseMs?: number;
  /** Seconds after which MySQL closes an idle connection, such as that of a frozen process. */
  readonly waitTimeoutS?: number;
}

/** `work`: the process waits inside the transaction of a task. `end`: its turn is over. */
export type ChildReport =
  | { readonly at: 'work'; readonly taskCode: string }
  | { readonly at: 'end'; readonly outcome: string; readonly warnings: readonly string[] };

export interface Child {
  readonly process: ChildProcess;
  /**
   * Waits for the first report of this kind. Further calls return the same report.
   * @throws Error if the process ends before
   */
  reported<At extends ChildReport['at']>(at: At): Promise<Extract<ChildReport, { at: At }>>;
  /** Lets the process continue after it has reported `work`. */
  resume(): void;
  /** The signal that ended the process, or its exit code. */
  ended(): Promise<NodeJS.Signals | number | null>;
}

export function startChild(options: ChildOptions): Child {
  const child = fork(new URL('./engine-child.ts', import.meta.url), [JSON.stringify(options)], {
    execArgv: [],
    stdio: ['ignore', 'inherit', 'inherit', 'ipc'],
  });
  const reports: ChildReport[] = [];
  child.on('message', (report: ChildReport) => reports.push(report));
  const exit = once(child, 'exit').then(
    ([code, signal]) => (signal ?? code) as NodeJS.Signals | number | null,
  );
  return {
    process: child,
    reported: async <At extends ChildReport['at']>(at: At) => {
      for (;;) {
        const found = reports.find((report) => report.at === at);
        if (found !== undefined) return found as Extract<ChildReport, { at: At }>;
        const ended = await Promise.race([
          once(child, 'message').then(() => null),
          exit.then((how) => ({ how })),
        ]);
        if (ended !== null && !reports.some((report) => report.at === at))
          throw new Error(`The process ended (${ended.how}) before it reported ${at}`);
      }
    },
    resume: () => child.send('go on'),
    ended: () => exit,
  };
}
