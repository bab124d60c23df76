/** The texts of a workbook, which its cells name by number. There may be millions, so the later ones go to a file. */
import { readSync } from 'node:fs';
import { appendSync } from '../file-bytes.ts';
import { tooMany, unreadable } from '../table-refusals.ts';

const MEMORY_BYTES = 8 * 2 ** 20;
const BLOCK_BYTES = 2 ** 18;
const STRINGS_MAX = 8_000_000;
const ENDS_PER_PAGE = 2 ** 16;

export class SharedStrings {
  readonly #fd: number;
  /** Where each text ends, counted through the memory and then the file. */
  readonly #ends: Uint32Array[] = [];
  readonly #memory = Buffer.allocUnsafeSlow(MEMORY_BYTES);
  #memoryBytes = 0;
  #count = 0;
  #totalBytes = 0;
  #unwritten: string[] = [];
  #writtenEnd = 0;

  /** @param fd an empty temporary file */
  constructor(fd: number) {
    this.#fd = fd;
  }

  /** @param text must be well-formed */
  add(text: string): void {
    if (this.#count === STRINGS_MAX) throw tooMany({ en: 'different texts', zh: '个不同文本' }, STRINGS_MAX);
    this.#totalBytes += Buffer.byteLength(text);
    if (this.#totalBytes <= MEMORY_BYTES) {
      this.#memory.write(text, this.#memoryBytes);
      this.#memoryBytes = this.#writtenEnd = this.#totalBytes;
    } else if (text !== '') this.#unwritten.push(text);
    if (this.#totalBytes - this.#writtenEnd > BLOCK_BYTES) this.#flush();
    if (this.#count % ENDS_PER_PAGE === 0) this.#ends.push(new Uint32Array(ENDS_PER_PAGE));
    this.#ends.at(-1)![this.#count++ % ENDS_PER_PAGE] = this.#totalBytes;
  }

  get(index: number): string {
    if (!Number.isInteger(index) || index < 0 || index >= this.#count) throw unreadable();
    const [start, end] = [index === 0 ? 0 : this.#endOf(index - 1), this.#endOf(index)];
    if (end <= this.#memoryBytes) return this.#memory.toString('utf8', start, end);
    if (end > this.#writtenEnd) this.#flush();
    const bytes = Buffer.allocUnsafe(end - start);
    readSync(this.#fd, bytes, 0, bytes.length, start - this.#memoryBytes);
    return bytes.toString();
  }

  #endOf(index: number): number {
    return this.#ends[Math.floor(index / ENDS_PER_PAGE)]![index % ENDS_PER_PAGE]!;
  }

  #flush(): void {
    appendSync(this.#fd, Buffer.from(this.#unwritten.join('')));
    this.#unwritten = [];
    this.#writtenEnd = this.#totalBytes;
  }
}
