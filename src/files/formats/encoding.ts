/**
 * Finds the encoding of a text file (FIL-2). On Chinese systems, Excel saves CSV as GB 18030, and as UTF-8 only on
 * request. Its format "Unicode text" is UTF-16.
 */
import { chunksOf, type FileBytes } from '../file-bytes.ts';
import { unreadable, wrongEncoding } from '../table-refusals.ts';

/** Without this limit, a Chinese file with few names is often taken for another language. */
const ENCODINGS = ['utf-8', 'utf-8-sig', 'utf-16', 'utf-16-le', 'utf-16-be', 'gb18030'];

/**
 * @param charset what the sender has declared; only a byte order mark counts more
 * @returns a label for `TextDecoder`
 */
export async function findEncoding(file: FileBytes, charset = ''): Promise<string> {
  // Its models need 50 MB, which a process or thread that reads no text file does not spend.
  const { chardet } = await import('jschardet');
  const sample = file.read(0, chardet.DEFAULT_MAX_BYTES);
  const { encoding } = chardet.detect(sample, {
    includeEncodings: ENCODINGS,
    noMatchEncoding: 'gb18030',
    compatNames: false,
  });
  if (encoding === 'utf-8-sig') return 'utf-8';
  if (encoding === 'utf-16') return sample[0] === 0xfe ? 'utf-16be' : 'utf-16le';
  // The name UTF-16 alone does not tell the byte order.
  const name = /^(gb|utf-?8$|utf-16[lb]e$)/i.test(charset) ? charset : encoding;
  if (name === null) throw unreadable();
  return /^gb/i.test(name) ? 'gb18030' : name.toLowerCase().replace(/^utf-?(8|16)-?/, 'utf-$1');
}

/** @param chunk none at the end of the file */
function decode(decoder: InstanceType<typeof TextDecoder>, chunk?: Buffer): string | null {
  try {
    return decoder.decode(chunk, { stream: chunk !== undefined });
  } catch {
    return null;
  }
}

/** The text in pieces. It can be iterated more than once. */
export function textOf(file: FileBytes, encoding: string, onChunk: () => void): Iterable<string> {
  return {
    *[Symbol.iterator]() {
      const decoder = new TextDecoder(encoding, { fatal: true });
      for (const chunk of chunksOf(file)) {
        onChunk();
        const text = decode(decoder, chunk);
        // U+0A00 and U+0D00 are line ends of UTF-16 in the wrong byte order.
        if (text === null || /\u0a00|\u0d00/.test(text)) throw wrongEncoding();
        // Only binary files, such as images, contain the character NUL.
        if (text.includes('\0')) throw unreadable();
        yield text;
      }
      if (decode(decoder) === null) throw wrongEncoding();
    },
  };
}
