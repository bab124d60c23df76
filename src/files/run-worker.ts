/**
 * Runs `table-worker.ts` for one file, with limits on time and memory (FIL-9).
 *
 * It is a thread, except for XLS. The library for XLS can fill the heap in one step if a file is damaged, which ends the
 * whole process and not only the thread. So XLS gets a process of its own.
 */
import { fork } from 'node:child_process';
import type { EventEmitter } from 'node:events';
import { Worker } from 'node:worker_threads';
import { RefusedError, storageUnavailable } from '../errors/errors.ts';
import type { ReadOptions } from './table.ts';
import { tooMany, unreadable, xlsNeedsTooMuchMemory } from './table-refusals.ts';
import type { WorkerInput, WorkerMessage } from './table-worker.ts';

const SCRIPT = new URL('./table-worker.ts', import.meta.url);
const HEAP_MAX_MB = 192;
const XLS_HEAP_MAX_MB = 256;
const YOUNG_HEAP_MAX_MB = 12;
const SILENCE_MAX_S = 60;

type WorkerResult = Extract<WorkerMessage, { index: unknown }>;

interface StartedWorker {
  readonly messages: EventEmitter;
  /** Resolves when the worker has ended. */
  stop(): Promise<unknown>;
}

export async function runWorker(
  input: WorkerInput,
  isXls: boolean,
  { signal, onProgress }: ReadOptions,
): Promise<WorkerResult> {
  signal?.throwIfAborted();
  const { promise, resolve, reject } = Promise.withResolvers<WorkerResult>();
  const worker = isXls ? startProcess(input, reject) : startThread(input, reject);
  const tooSlow = () =>
    reject(tooMany({ en: 'seconds for one step of reading', zh: '秒（单步读取时间）' }, SILENCE_MAX_S));
  const timer = setTimeout(tooSlow, SILENCE_MAX_S * 1000);
  const abort = () => reject(signal!.reason);
  signal?.addEventListener('abort', abort);
  worker.messages.on('message', (message: WorkerMessage) => {
    timer.refresh();
    if ('index' in message) return resolve(message);
    if ('refusal' in message) {
      const { kind, code, detail, members } = message.refusal;
      return reject(new RefusedError(kind, code, detail, members));
    }
    if ('storageFault' in message) {
      const { code, message: text } = message.storageFault;
      return reject(storageUnavailable(Object.assign(new Error(text), { code })));
    }
    try {
      onProgress?.(message.rowCount);
    } catch (error) {
      reject(error);
    }
  });
  try {
    return await promise;
  } finally {
    signal?.removeEventListener('abort', abort);
    // A thread must have ended before its files are closed, because their numbers are then given to other files.
    await worker.stop();
    clearTimeout(timer);
  }
}

function startThread(input: WorkerInput, fail: (error: Error) => void): StartedWorker {
  const thread = new Worker(SCRIPT, {
    workerData: input,
    resourceLimits: { maxOldGenerationSizeMb: HEAP_MAX_MB, maxYoungGenerationSizeMb: YOUNG_HEAP_MAX_MB },
  });
  thread.on('error', (error: NodeJS.ErrnoException) =>
    fail(error.code === 'ERR_WORKER_OUT_OF_MEMORY' ? outOfMemory() : error),
  );
  thread.on('exit', () => fail(new Error('The thread that reads a table ended without an answer')));
  return { messages: thread, stop: () => thread.terminate() };
}

function startProcess(input: WorkerInput, fail: (error: Error) => void): StartedWorker {
  // The library needs 500 bytes for a cell of 6 bytes or more. With a small heap, a small damaged file fails soon.
  const heapMb = Math.min(XLS_HEAP_MAX_MB, Math.ceil(48 + (100 * input.size) / 2 ** 20));
  const child = fork(SCRIPT, {
    execArgv: [`--max-old-space-size=${heapMb}`, '--max-semi-space-size=4'],
    // The library prints parts of a damaged file, which must not reach the log.
    stdio: ['ignore', 'ignore', 'ignore', input.fileFd, input.rowsFd, 'ipc'],
  });
  const closed = new Promise((resolve) => child.on('close', resolve));
  child.on('error', fail);
  child.on('close', (code, signal) => {
    const hasAborted = signal === 'SIGABRT' || signal === 'SIGTRAP' || code === 134;
    if (!hasAborted)
      fail(new Error(`The process that reads a table ended without an answer: ${signal ?? code}`));
    else fail(heapMb === XLS_HEAP_MAX_MB ? xlsNeedsTooMuchMemory(heapMb) : unreadable());
  });
  child.on('spawn', () => child.send({ ...input, fileFd: 3, rowsFd: 4 }));
  return {
    messages: child,
    stop() {
      child.kill('SIGKILL');
      return closed;
    },
  };
}

function outOfMemory(): RefusedError {
  return tooMany({ en: 'MiB of memory for reading', zh: 'MiB 读取内存' }, HEAP_MAX_MB);
}
