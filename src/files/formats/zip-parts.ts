/** The XML documents in a zip file, as streams of text. */
import { Readable } from 'node:stream';
import { crc32 } from 'node:zlib';
import { type Entry, fromRandomAccessReaderPromise, RandomAccessReader } from 'yauzl';
import { chunksOf, type FileBytes } from '../file-bytes.ts';
import { tooLargeUnzipped, tooMany, unreadable } from '../table-refusals.ts';

const PARTS_MAX = 10_000;

export interface ZipParts {
  has(path: string): boolean;
  /** Fails at the end if the part is damaged. */
  read(path: string): AsyncIterable<string>;
}

/** @param onChunk called for each piece that is unzipped */
export async function openZip(
  file: FileBytes,
  unzippedBytesMax: number,
  onChunk: () => void,
): Promise<ZipParts> {
  const zip = await fromRandomAccessReaderPromise(new Reader(file), file.size, { autoClose: false });
  if (zip.entryCount > PARTS_MAX) throw tooMany({ en: 'parts', zh: '个组成部分' }, PARTS_MAX);
  const entries = new Map<string, Entry>();
  let unzippedBytes = 0;
  for await (const entry of zip.eachEntry()) {
    // A stream fails if its entry is larger than it says.
    unzippedBytes += entry.uncompressedSize;
    if (unzippedBytes > unzippedBytesMax) throw tooLargeUnzipped(unzippedBytesMax);
    entries.set(entry.fileName.toLowerCase(), entry);
  }
  return {
    has: (path) => entries.has(path.toLowerCase()),
    async *read(path) {
      const entry = entries.get(path.toLowerCase());
      if (entry === undefined) throw unreadable();
      const decoder = new TextDecoder('utf-8', { fatal: true });
      let checksum = 0;
      for await (const chunk of await zip.openReadStreamPromise(entry)) {
        onChunk();
        checksum = crc32(chunk, checksum);
        yield decoder.decode(chunk, { stream: true });
      }
      if (checksum !== entry.crc32) throw unreadable();
    },
  };
}

class Reader extends RandomAccessReader {
  readonly #file: FileBytes;

  constructor(file: FileBytes) {
    super();
    this.#file = file;
  }

  override _readStreamForRange(start: number, end: number): Readable {
    return Readable.from(chunksOf(this.#file, start, end), { objectMode: false });
  }
}
