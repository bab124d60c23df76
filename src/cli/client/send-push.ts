/** Sends a file as a push: JSON, NDJSON or a table, also with gzip, by its name. The file is not read into memory. */
import { existsSync, openAsBlob } from 'node:fs';
import { basename } from 'node:path';
import { Failure } from '../../errors/errors.ts';
import { type ApiClient, ApiError } from './api-client.ts';
import type { PushReply } from './push-report.ts';

const CONTENT_TYPES: readonly (readonly [extension: string, contentType: string])[] = [
  ['.json', 'application/json'],
  ['.ndjson', 'application/x-ndjson'],
  ['.jsonl', 'application/x-ndjson'],
  ['.csv', 'text/csv'],
  ['.tsv', 'text/tab-separated-values'],
  ['.xlsx', 'application/vnd.openxmlformats-officedocument.spreadsheetml.sheet'],
  ['.xls', 'application/vnd.ms-excel'],
];

/**
 * @returns the reply, even if every row was refused (ING-5)
 * @throws ApiError if the push was refused as a whole
 */
export async function sendPush(client: ApiClient, file: string, idempotencyKey: string): Promise<PushReply> {
  const headers = { ...contentHeaders(file), 'idempotency-key': idempotencyKey };
  try {
    return (await client.send<PushReply>('/api/v1/pushes', await openAsBlob(file), headers)).body;
  } catch (error) {
    // If every row was refused, the error answer also has the fields of a reply, with the receipts.
    if (error instanceof ApiError && error.code === 'REJECTED') return error.problem as unknown as PushReply;
    throw error;
  }
}

/** Call this before choosing the partner, because a mistyped file name belongs to no partner. */
export function requireFile(file: string): void {
  if (!existsSync(file))
    throw new Failure('NO_SUCH_FILE', { en: `No such file: ${file}`, zh: `文件不存在：${file}` });
}

export function contentHeaders(file: string): Record<string, string> {
  const name = basename(file).toLowerCase();
  const isZipped = name.endsWith('.gz');
  const plainName = isZipped ? name.slice(0, -'.gz'.length) : name;
  const [, contentType] = CONTENT_TYPES.find(([extension]) => plainName.endsWith(extension)) ?? [];
  if (contentType === undefined) {
    throw new Failure('FILE_KIND', {
      en: `${file}: unknown file type. Use .json, .ndjson, .csv, .tsv, .xlsx or .xls, also with .gz`,
      zh: `${file}：无法识别的文件类型。请使用 .json、.ndjson、.csv、.tsv、.xlsx 或 .xls，也可加 .gz`,
    });
  }
  return { 'content-type': contentType, ...(isZipped ? { 'content-encoding': 'gzip' } : {}) };
}
