/** The thread or process that `run-worker.ts` starts for a file. Its parent opens and closes the files that it uses. */
import { once } from 'node:events';
import { parentPort, workerData } from 'node:worker_threads';
import { RefusedError } from '../errors/errors.ts';
import { appendSync, bytesOnDisk } from './file-bytes.ts';
import { type ParseRequest, parseTable } from './parse-table.ts';
import type { TableIndex } from './table-builder.ts';
import { isStorageFault } from './temporary-file.ts';

export interface WorkerInput {
  readonly request: ParseRequest;
  readonly size: number;
  readonly fileFd: number;
  readonly rowsFd: number;
  readonly scratchFd: number;
}

export type WorkerMessage =
  | { readonly rowCount: number }
  | { readonly refusal: Pick<RefusedError, 'kind' | 'code' | 'detail' | 'members'> }
  | { readonly storageFault: { readonly code: string | undefined; readonly message: string } }
  /** Group n of the rows lies between the offsets n and n + 1. */
  | { readonly index: TableIndex; readonly offsets: readonly number[] };

const PROGRESS_INTERVAL_MS = 250;

const input: WorkerInput = parentPort === null ? (await once(process, 'message'))[0] : workerData;
const { request, size, fileFd, rowsFd, scratchFd } = input;
const send = (message: WorkerMessage) =>
  parentPort === null ? process.send!(message) : parentPort.postMessage(message);
const offsets = [0];
let reportedAt = 0;

function storeGroup(json: string): void {
  const bytes = Buffer.from(json);
  appendSync(rowsFd, bytes);
  offsets.push(offsets.at(-1)! + bytes.length);
}

function onProgress(rowCount: number): void {
  if (performance.now() - reportedAt < PROGRESS_INTERVAL_MS) return;
  reportedAt = performance.now();
  send({ rowCount });
}

try {
  send({
    index: await parseTable(bytesOnDisk(fileFd, size), request, { storeGroup, onProgress, scratchFd }),
    offsets,
  });
} catch (error) {
  if (error instanceof RefusedError) {
    const { kind, code, detail, members } = error;
    send({ refusal: { kind, code, detail, members } });
  } else if (isStorageFault(error)) send({ storageFault: { code: error.code, message: error.message } });
  else throw error;
}
