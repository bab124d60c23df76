/** Waits for Ctrl-C or SIGTERM. Call it before the work begins, so that no signal is missed. */
import { constants } from 'node:os';
import { Failure } from '../errors/errors.ts';
import type { Running } from '../main.ts';
import { monotonicMs } from '../telemetry/clock.ts';
import { printError } from './output/print.ts';
import { say } from './output/say.ts';

const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

/**
 * A signal often arrives twice: a terminal or a service manager sends it to the whole process group, and the parent
 * process forwards it, late on a busy machine. A signal that follows the first one within this time counts as the same
 * signal.
 */
const SAME_SIGNAL_MS = 3_000;

/** The exit code with which a shell reports that this signal ended a process. */
export function exitCodeOf(signal: NodeJS.Signals): number {
  return 128 + constants.signals[signal];
}

/** Resolves at the first signal. */
export function untilInterrupted(): Promise<NodeJS.Signals> {
  return new Promise(onInterruption);
}

/** Until it is disposed, the first signal aborts the work instead of ending the process. */
export function abortOnInterruption(): { readonly signal: AbortSignal } & Disposable {
  const work = new AbortController();
  const stopListening = onInterruption(() =>
    work.abort(new Failure('INTERRUPTED', { en: 'Interrupted.', zh: '已中断。' })),
  );
  return { signal: work.signal, [Symbol.dispose]: stopListening };
}

/**
 * A signal after the first ends the process at once. The code must call `process.exit` for this, because a signal with
 * the default handling does not end the first process of a container.
 * @returns a function that stops listening
 */
function onInterruption(notify: (signal: NodeJS.Signals) => void): () => void {
  let firstSignalMs: number | null = null;
  const listener = (signal: NodeJS.Signals) => {
    firstSignalMs ??= monotonicMs();
    if (monotonicMs() - firstSignalMs > SAME_SIGNAL_MS) process.exit(exitCodeOf(signal));
    notify(signal);
  };
  for (const name of SIGNALS) process.on(name, listener);
  return () => {
    for (const name of SIGNALS) process.off(name, listener);
  };
}

/**
 * Waits for the first of `ends`, or until the database no longer allows this release. The exit code is then 1.
 * @returns the signal's name or the failure's code, if one of them is the cause
 */
export async function untilEnd(
  { shutOut }: Pick<Running, 'shutOut'>,
  ...ends: Promise<unknown>[]
): Promise<string | undefined> {
  const end = await Promise.race([shutOut, ...ends]);
  if (!(end instanceof Failure)) return typeof end === 'string' ? end : undefined;
  printError(`rooftally: ${say(end.text)}`);
  process.exitCode = 1;
  return end.code;
}
