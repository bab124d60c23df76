/**
 * Finds the encoding of a text file (FIL-2). On Chinese systems, Excel saves CSV as GB 18030, and as UTF-8 only on
 * request. Its format "Unicode text" is UTF-16.
 */
import { chunksOf, type FileBytes } from '../file-bytes.ts';
import { unreadable, wrongEncoding } from '../table-refusals.ts';

const SAMPLE_BYTES = 4096;

/** @param charset what the sender has declared; other names than those of UTF-8 and GBK are often only a default */
export function findEncoding(file: FileBytes, charset = ''): string {
  const start = file.read(0, SAMPLE_BYTES);
  const mark = start.toString('hex', 0, 3);
  if (mark.startsWith('fffe')) return 'utf-16le';
  if (mark.startsWith('feff')) return 'utf-16be';
  if (mark === 'efbbbf') return 'utf-8';
  if (start.includes(0)) return utf16Of(start);
  if (/^utf-?8$/i.test(charset)) return 'utf-8';
  const { invalidCount, wideCount, hasOddLetters } = surveyAsUtf8(file);
  if (invalidCount > 0) {
    // Read as GB 18030, a damaged UTF-8 file would give wrong names without an error.
    if (wideCount > 2 * invalidCount + 2) throw wrongEncoding();
    return 'gb18030';
  }
  return wideCount === 0 && (hasOddLetters || /^gb/i.test(charset)) ? 'gb18030' : 'utf-8';
}

/** In UTF-16, every digit, delimiter and line end has a zero byte, always on the same side. */
function utf16Of(start: Buffer): string {
  const zeros = [0, 0];
  for (const [at, byte] of start.entries()) if (byte === 0) zeros[at % 2]!++;
  const [even, odd] = zeros as [number, number];
  if (Math.max(even, odd) < start.length / 20 || Math.min(even, odd) > Math.max(even, odd) / 4)
    throw unreadable();
  return odd > even ? 'utf-16le' : 'utf-16be';
}

/** Plausible uses of two-byte UTF-8: accents in a Latin word, a single sign, or a word of another alphabet. */
const PLAUSIBLE =
  /(?<=[a-z])[À-ɏ]+|[À-ɏ]{1,2}(?=[a-z])|(?<![^\0-\x7f])[\xa0-¿×÷]\xa0*(?![^\0-\x7f])|\p{Script=Cyrillic}{4,}|\p{Script=Greek}{4,}|\p{Script=Arabic}{4,}/giu;

/** A few GBK characters can be valid UTF-8 by chance: 郑伟 is then a Hebrew accent and a Greek letter. */
function surveyAsUtf8(file: FileBytes) {
  const decoder = new TextDecoder();
  let [invalidCount, wideCount, oddCount, narrowCount] = [0, 0, 0, 0];
  const survey = (text: string) => {
    if (!/[^\0-\x7f]/.test(text)) return;
    const narrowBefore = narrowCount;
    for (let at = 0; at < text.length; at++) {
      const code = text.charCodeAt(at);
      if (code === 0xfffd) invalidCount++;
      else if (code >= 0x800) wideCount++;
      else if (code >= 0x80) narrowCount++;
    }
    if (wideCount === 0 && narrowCount > narrowBefore)
      oddCount += text.replace(PLAUSIBLE, '').replace(/[\0-\x7f]+/g, '').length;
  };
  for (const chunk of chunksOf(file)) survey(decoder.decode(chunk, { stream: true }));
  survey(decoder.decode());
  // The replacement character itself is valid UTF-8.
  if (invalidCount > 0 && isValid(file, 'utf-8')) [invalidCount, wideCount] = [0, wideCount + invalidCount];
  return { invalidCount, wideCount, hasOddLetters: oddCount * 2 >= narrowCount && oddCount > 0 };
}

function isValid(file: FileBytes, encoding: string): boolean {
  const decoder = new TextDecoder(encoding, { fatal: true });
  for (const chunk of chunksOf(file)) if (decode(decoder, chunk) === null) return false;
  return decode(decoder) !== null;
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
        if (text === null) throw wrongEncoding();
        // Only binary files, such as images, contain the character NUL.
        if (text.includes('\0')) throw unreadable();
        yield text;
      }
      if (decode(decoder) === null) throw wrongEncoding();
    },
  };
}
