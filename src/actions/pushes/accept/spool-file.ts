/** A temporary file for one request. It exists only as long as its handle. */
import type { FileHandle } from 'node:fs/promises';
import { openTemporaryFile, orStorageUnavailable } from '../../../files/temporary-file.ts';

export class SpoolFile implements AsyncDisposable {
  readonly #file: FileHandle;
  #sizeBytes = 0;

  private constructor(file: FileHandle) {
    this.#file = file;
  }

  /**
   * @param directory if undefined, the system's folder for temporary files
   * @throws RefusedError 503 if the disk is full, read-only or gone. All methods do this.
   */
  static async open(directory: string | undefined): Promise<SpoolFile> {
    return new SpoolFile(await openTemporaryFile(directory));
  }

  get sizeBytes(): number {
    return this.#sizeBytes;
  }

  async append(bytes: Uint8Array): Promise<void> {
    await orStorageUnavailable(async () => {
      for (let written = 0; written < bytes.length;) {
        const at = this.#sizeBytes + written;
        written += (await this.#file.write(bytes, written, bytes.length - written, at)).bytesWritten;
      }
    });
    this.#sizeBytes += bytes.length;
  }

  /** @throws Error if the file is too short */
  async read(offset: number, length: number): Promise<Buffer> {
    const buffer = Buffer.allocUnsafe(length);
    await this.#readInto(buffer, offset);
    return buffer;
  }

  /** Lets other code read the file by itself. It must not close it. */
  lend<T>(work: (file: FileHandle) => Promise<T>): Promise<T> {
    return orStorageUnavailable(() => work(this.#file));
  }

  /** Reads the file from start to end. Each chunk is valid until the next one is requested. */
  async *chunks(chunkBytes: number): AsyncGenerator<Buffer> {
    const buffer = Buffer.allocUnsafe(chunkBytes);
    for (let at = 0; at < this.#sizeBytes; at += chunkBytes) {
      const chunk = buffer.subarray(0, Math.min(chunkBytes, this.#sizeBytes - at));
      await this.#readInto(chunk, at);
      yield chunk;
    }
  }

  async #readInto(buffer: Buffer, offset: number): Promise<void> {
    for (let done = 0; done < buffer.length;) {
      const { bytesRead } = await orStorageUnavailable(() =>
        this.#file.read(buffer, done, buffer.length - done, offset + done),
      );
      if (bytesRead === 0) throw new Error('A spool file is shorter than what was written to it');
      done += bytesRead;
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#file.close();
  }
}
