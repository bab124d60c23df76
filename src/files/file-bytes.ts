/** Access to the bytes of a file that is being read. */
import { readSync, writeSync } from 'node:fs';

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

export function appendSync(fd: number, bytes: Uint8Array): void {
  for (let written = 0; written < bytes.length;) written += writeSync(fd, bytes, written);
}
