/** The worker thread that `read-table.ts` starts for a file. The files that it uses are opened and closed there. */
import { parentPort, workerData } from 'node:worker_threads';
import { RefusedError } from '../errors.ts';
import { appendSync, bytesOnDisk } from './file-bytes.ts';
import { type ParseRequest, parseTable } from './parse-table.ts';
import type { TableIndex } from './table-builder.ts';

export interface ThreadInput {
  readonly request: ParseRequest;
  readonly size: number;
  readonly fileFd: number;
  readonly rowsFd: number;
  readonly scratchFd: number;
}

export type ThreadMessage =
  | { readonly rowCount: number }
  | { readonly refusal: Pick<RefusedError, 'kind' | 'code' | 'detail' | 'members'> }
  /** Group n of the rows lies between the offsets n and n + 1. */
  | { readonly index: TableIndex; readonly offsets: readonly number[] };

const PROGRESS_INTERVAL_MS = 250;

const { request, size, fileFd, rowsFd, scratchFd } = workerData as ThreadInput;
const send = (message: ThreadMessage) => parentPort!.postMessage(message);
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
  if (!(error instanceof RefusedError)) throw error;
  const { kind, code, detail, members } = error;
  send({ refusal: { kind, code, detail, members } });
}
