/** The ignored fields of a push that have been read, and the rows to which their numbers apply (ING-15). */
import {
  FURTHER_FIELDS,
  IGNORED_FIELDS_MAX,
  type IgnoredField,
  listNumbers,
  looksLikeAmount,
  markOf,
  shownFieldName,
} from '../../../domain/pushes/ignored-fields.ts';
import type { RawField } from '../../../domain/pushes/raw-value.ts';
import { detached } from './read-stations.ts';

const EXAMPLES_MAX = 3;
/** A name is cut to this length before anything else is done with it. */
const SENT_LENGTH_MAX = 300;
const KNOWN_NAMES_MAX = 1_000;

interface Entry {
  readonly mark: bigint;
  count: number;
  hasNumber: boolean;
  readonly examples: Set<string>;
}

export class ReadIgnored {
  readonly #headingOf: (name: string) => string;
  /** By the shown name, in the order of the request. */
  readonly #entries = new Map<string, Entry>();
  readonly #shownNames = new Map<string, string>();
  /** By the row's index. Only rows with a number have an entry. */
  readonly #rowMarks = new Map<number, bigint>();
  #pushMarks = 0n;

  constructor(headingOf: (name: string) => string = (name) => name) {
    this.#headingOf = headingOf;
  }

  /** Adds the fields of a bill or a station. They apply to the rows from `firstRow` up to, but without, `endRow`. */
  addOfRows(fields: readonly RawField[], firstRow: number, endRow: number): void {
    const marks = this.#add(fields);
    if (marks === 0n) return;
    for (let index = firstRow; index < endRow; index++)
      this.#rowMarks.set(index, marks | (this.#rowMarks.get(index) ?? 0n));
  }

  addOfPush(fields: readonly RawField[]): void {
    this.#pushMarks |= this.#add(fields);
  }

  marksOf(index: number): bigint {
    return this.#pushMarks | (this.#rowMarks.get(index) ?? 0n);
  }

  list(rowCount: number, isAccepted: (index: number) => boolean): IgnoredField[] {
    if (this.#entries.size === 0) return [];
    const billsByMarks = new Map<bigint, number>();
    for (let index = 0; index < rowCount; index++) {
      const marks = isAccepted(index) ? this.marksOf(index) : 0n;
      billsByMarks.set(marks, (billsByMarks.get(marks) ?? 0) + 1);
    }
    return [...this.#entries].map(([name, { mark, count, hasNumber, examples }]) => {
      let billCount = 0;
      if (hasNumber) for (const [marks, bills] of billsByMarks) if ((marks & mark) !== 0n) billCount += bills;
      return { name, count, hasNumber, billCount, examples: [...examples] };
    });
  }

  /** @returns the marks of the fields that have a number */
  #add(fields: readonly RawField[]): bigint {
    let marks = 0n;
    for (const [key, value] of fields) {
      const name = this.#headingOf(key);
      const numbers = listNumbers(name, value);
      if (numbers.length === 0) this.#entryOf(name, IGNORED_FIELDS_MAX / 2).count += 1;
      for (const [path, number] of numbers) {
        const entry = this.#entryOf(path, IGNORED_FIELDS_MAX);
        entry.count += 1;
        entry.hasNumber = true;
        if (entry.examples.size < EXAMPLES_MAX && looksLikeAmount(number))
          entry.examples.add(detached(number)!);
        marks |= entry.mark;
      }
    }
    return marks;
  }

  #entryOf(sent: string, entriesMax: number): Entry {
    const shown = this.#shownNameOf(sent.slice(0, SENT_LENGTH_MAX));
    const name = this.#entries.has(shown) || this.#entries.size < entriesMax ? shown : FURTHER_FIELDS;
    return this.#entries.getOrInsertComputed(name, () => ({
      mark: markOf(this.#entries.size),
      count: 0,
      hasNumber: false,
      examples: new Set(),
    }));
  }

  /** Most bills repeat the same few names. */
  #shownNameOf(sent: string): string {
    const known = this.#shownNames.get(sent);
    if (known !== undefined) return known;
    const shown = shownFieldName(sent);
    if (this.#shownNames.size < KNOWN_NAMES_MAX) this.#shownNames.set(detached(sent)!, shown);
    return shown;
  }
}
