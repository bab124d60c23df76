/**
 * The worker thread that `../read-table-file.ts` starts for an uploaded file. It gets the file's bytes, and sends back
 * the rows or a refusal. A thread can be ended if a damaged file takes too much time or memory.
 */
import { parentPort, workerData } from 'node:worker_threads';
import { readFileCells } from './file-cells.ts';

parentPort!.postMessage(await readFileCells(Buffer.from(workerData as Uint8Array)));
