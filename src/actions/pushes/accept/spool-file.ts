/** A temporary file for one request. It exists only as long as its handle. */
import type { FileHandle } from 'node:fs/promises';
import { unavailable } from '../../../errors/errors.ts';
import { openTemporaryFile } from '../../../files/file-bytes.ts';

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
  static open(directory: string | undefined): Promise<SpoolFile> {
    return orUnavailable(async () => new SpoolFile(await openTemporaryFile(directory)));
  }

  get sizeBytes(): number {
    return this.#sizeBytes;
  }

  async append(bytes: Uint8Array): Promise<void> {
    await orUnavailable(async () => {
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
    return orUnavailable(() => work(this.#file));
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
      const { bytesRead } = await orUnavailable(() =>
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

/** Errors that a mistake in our own code causes, such as a closed file or an invalid argument. */
const PROGRAMMING_ERRORS: ReadonlySet<unknown> = new Set(['EBADF', 'EINVAL']);

/** Turns errors of the file system into a 503, because the request did not cause them. */
async function orUnavailable<T>(work: () => Promise<T>): Promise<T> {
  try {
    return await work();
  } catch (error) {
    const { code, syscall } = error as NodeJS.ErrnoException;
    if (syscall === undefined || PROGRAMMING_ERRORS.has(code)) throw error;
    const what = {
      en: 'The server cannot store the request body at the moment.',
      zh: '服务器暂时无法保存请求内容。',
    };
    throw unavailable('STORAGE_UNAVAILABLE', what, error);
  }
}
