/**
 * Temporary files, for what does not fit into memory. If their folder is full, read-only or gone, neither a request nor
 * a task is the cause: the request gets 503 (RUN-5), and the task waits (ENG-13).
 */
import { randomUUID } from 'node:crypto';
import { type FileHandle, open, unlink } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { storageUnavailable } from '../errors/errors.ts';

/** Errors that a mistake in our own code causes, such as a closed file or an invalid argument. */
const PROGRAMMING_ERRORS: ReadonlySet<unknown> = new Set(['EBADF', 'EINVAL']);

/**
 * The file has no name, so the system removes it when it is closed, also if the process is killed.
 * @throws RefusedError `STORAGE_UNAVAILABLE`
 */
export function openTemporaryFile(directory = tmpdir()): Promise<FileHandle> {
  return orStorageUnavailable(async () => {
    const path = join(directory, `rooftally-temporary-${randomUUID()}`);
    const file = await open(path, 'wx+', 0o600);
    try {
      await unlink(path);
      return file;
    } catch (error) {
      await file.close();
      throw error;
    }
  });
}

/** @throws RefusedError `STORAGE_UNAVAILABLE` */
export function appendToTemporaryFile(file: FileHandle, bytes: Uint8Array): Promise<void> {
  return orStorageUnavailable(() => file.appendFile(bytes));
}

/** @param work uses temporary files, and no socket @throws RefusedError `STORAGE_UNAVAILABLE` */
export async function orStorageUnavailable<T>(work: () => Promise<T>): Promise<T> {
  try {
    return await work();
  } catch (error) {
    throw isStorageFault(error) ? storageUnavailable(error) : error;
  }
}

export function isStorageFault(thrown: unknown): thrown is NodeJS.ErrnoException {
  if (!(thrown instanceof Error)) return false;
  const { code, syscall } = thrown as NodeJS.ErrnoException;
  return syscall !== undefined && !PROGRAMMING_ERRORS.has(code);
}
