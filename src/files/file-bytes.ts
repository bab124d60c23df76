/** Access to the bytes of a file that is being read, and temporary files for what does not fit into memory. */
import { randomUUID } from 'node:crypto';
import { readSync, writeSync } from 'node:fs';
import { type FileHandle, open, unlink } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

export interface FileBytes {
  readonly size: number;
  /** Gives fewer bytes at the end of the file. */
  read(position: number, length: number): Buffer;
}

const CHUNK_BYTES = 32 * 1024;

export function bytesInMemory(bytes: Uint8Array): FileBytes {
  const buffer = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
  return { size: buffer.length, read: (position, length) => buffer.subarray(position, position + length) };
}

/** Reading blocks, so this is for worker threads and small files. */
export function bytesOnDisk(fd: number, size: number): FileBytes {
  return {
    size,
    read(position, length) {
      const buffer = Buffer.allocUnsafe(Math.max(0, Math.min(length, size - position)));
      return buffer.length === 0 ? buffer : buffer.subarray(0, readSync(fd, buffer, { position }));
    },
  };
}

export function* chunksOf(file: FileBytes, start = 0, end = file.size): Generator<Buffer> {
  for (let at = start; at < Math.min(end, file.size); at += CHUNK_BYTES)
    yield file.read(at, Math.min(CHUNK_BYTES, end - at));
}

/** The file has no name, so the system removes it when it is closed, also if the process is killed. */
export async function openTemporaryFile(directory = tmpdir()): Promise<FileHandle> {
  const path = join(directory, `rooftally-temporary-${randomUUID()}`);
  const file = await open(path, 'wx+', 0o600);
  try {
    await unlink(path);
    return file;
  } catch (error) {
    await file.close();
    throw error;
  }
}

export function appendSync(fd: number, bytes: Uint8Array): void {
  for (let written = 0; written < bytes.length;) written += writeSync(fd, bytes, written);
}
