/**
 * Writes the bytes of a request body into a temporary file (the spool) as they arrive, unzipped if necessary.
 * `bytesMax` limits the unzipped size, so that a small gzip body cannot fill the disk (ING-7).
 */
import { createGunzip, type Gunzip } from 'node:zlib';
import type { IngestLimits } from '../../actions/pushes/accept/limits.ts';
import type { SpoolFile } from '../../actions/pushes/accept/spool-file.ts';
import { RefusedError } from '../../errors/errors.ts';

export type BodyEncoding = 'identity' | 'gzip';

const UNZIPPED_PIECE_BYTES = 64 * 1024;

export interface BodySink extends Disposable {
  /** Resolves when the next chunk can be written. @throws RefusedError 413 over `bytesMax`, 400 if unzipping fails */
  write(chunk: Buffer): Promise<void>;
  /** @throws RefusedError 400 if the gzip data is incomplete */
  end(): Promise<void>;
}

export function bodySink(encoding: BodyEncoding, spool: SpoolFile, limits: IngestLimits): BodySink {
  const bounded = new BoundedSpool(spool, limits);
  return encoding === 'gzip' ? new UnzippingSink(bounded) : bounded;
}

export function tooManyBytes({ bytesMax }: IngestLimits): RefusedError {
  return new RefusedError(
    'too-large',
    'BODY_TOO_LARGE',
    {
      en: `A push may have at most ${bytesMax} bytes (bytesMax), uncompressed. Split it into several pushes, each with its own Idempotency-Key.`,
      zh: `单次报送解压后最多 ${bytesMax} 字节（bytesMax）。请拆分为多次报送，并分别使用不同的 Idempotency-Key。`,
    },
    { limit: { name: 'bytesMax', value: bytesMax } },
  );
}

class BoundedSpool implements BodySink {
  readonly #spool: SpoolFile;
  readonly #limits: IngestLimits;

  constructor(spool: SpoolFile, limits: IngestLimits) {
    this.#spool = spool;
    this.#limits = limits;
  }

  async write(chunk: Buffer): Promise<void> {
    if (this.#spool.sizeBytes + chunk.length > this.#limits.bytesMax) throw tooManyBytes(this.#limits);
    await this.#spool.append(chunk);
  }

  async end(): Promise<void> {}

  [Symbol.dispose](): void {}
}

/**
 * Node's gunzip reads one gzip member after the other, but stops without an error at the first zero byte between them.
 * So the number of bytes that it has read is compared with the number received: a body with an unread rest is refused.
 */
class UnzippingSink implements BodySink {
  readonly #gunzip: Gunzip = createGunzip({ chunkSize: UNZIPPED_PIECE_BYTES });
  /** Resolves when everything is unzipped, and rejects with the cause if anything failed. */
  readonly #unzipped: Promise<void>;
  #receivedBytes = 0;
  #abortPendingWrite = (): void => {};

  constructor(to: BodySink) {
    this.#unzipped = unzipInto(this.#gunzip, to);
    // After gunzip has stopped, more input makes it emit an error. Without a listener the error would end the process.
    this.#gunzip.on('error', () => {});
    this.#unzipped.then(
      () => this.#abortPendingWrite(),
      () => this.#abortPendingWrite(),
    );
  }

  async write(chunk: Buffer): Promise<void> {
    this.#receivedBytes += chunk.length;
    const stopped = await new Promise<boolean>((resolve) => {
      // If unzipping fails or stops during a write, Node does not always call back.
      this.#abortPendingWrite = () => resolve(true);
      this.#gunzip.write(chunk, (error) => resolve(error !== null && error !== undefined));
    });
    if (stopped) await this.#assertAllRead();
  }

  async end(): Promise<void> {
    this.#gunzip.end();
    await this.#assertAllRead();
  }

  async #assertAllRead(): Promise<void> {
    await this.#unzipped;
    // `bytesWritten` counts the bytes that zlib has consumed.
    const { bytesWritten } = this.#gunzip;
    if (bytesWritten === this.#receivedBytes) return;
    throw malformedGzip(new Error(`the data after byte ${bytesWritten} is not gzip`));
  }

  [Symbol.dispose](): void {
    this.#gunzip.destroy();
  }
}

async function unzipInto(gunzip: Gunzip, to: BodySink): Promise<void> {
  try {
    for await (const piece of gunzip) await to.write(piece as Buffer);
  } catch (error) {
    throw error instanceof RefusedError ? error : malformedGzip(error);
  }
}

function malformedGzip(cause: unknown): RefusedError {
  const why = cause instanceof Error ? cause.message : String(cause);
  return new RefusedError(
    'malformed',
    'MALFORMED_ENCODING',
    {
      en: `The body could not be decompressed (${why}). Send all of it as gzip, or send it without Content-Encoding.`,
      zh: `请求内容无法解压（${why}）。请发送完整的 gzip 内容，或去掉 Content-Encoding。`,
    },
    {},
    { cause },
  );
}
