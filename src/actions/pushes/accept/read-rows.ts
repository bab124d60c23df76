/**
 * The rows of a push that have been read. Only about seventy bytes of each stay in memory, in one typed array for each
 * property; the rest is a line in a temporary file. `index` is the row's position in the request.
 */
import { DigestColumn, GrowingColumn } from './columns.ts';
import type { LineRef } from './line-spool.ts';

/** Typed arrays cannot hold null, so these values stand for an invalid rent or month. */
const NO_RENT = -1n;
const NO_MONTH = 0;

export interface ReadRow {
  readonly line: LineRef;
  readonly stationIndex: number;
  /** The bill's position within its station, for its JSON pointer: the 3 in `/stations/0/bills/3`. */
  readonly billStep: number;
  /** `YYYY-MM`; null if the month is not valid. */
  readonly month: string | null;
  /** Null if the rent is not a valid amount; it then counts as 0 (DEC-17). */
  readonly rentCents: bigint | null;
  /** True if a field of the bill itself is not valid. The row's line says which one. */
  readonly invalid: boolean;
  /** Lower-case hex SHA-256. */
  readonly contentHash: string;
}

export class ReadRows {
  readonly #lineOffset = new GrowingColumn((capacity) => new Float64Array(capacity));
  readonly #lineLength = new GrowingColumn((capacity) => new Uint32Array(capacity));
  readonly #stationIndex = new GrowingColumn((capacity) => new Uint32Array(capacity));
  readonly #billStep = new GrowingColumn((capacity) => new Uint32Array(capacity));
  readonly #month = new GrowingColumn((capacity) => new Uint32Array(capacity));
  readonly #rentCents = new GrowingColumn((capacity) => new BigInt64Array(capacity));
  readonly #invalid = new GrowingColumn((capacity) => new Uint8Array(capacity));
  readonly #contentHash = new DigestColumn();

  get length(): number {
    return this.#lineOffset.length;
  }

  push(row: ReadRow): void {
    this.#lineOffset.push(row.line.offset);
    this.#lineLength.push(row.line.length);
    this.#stationIndex.push(row.stationIndex);
    this.#billStep.push(row.billStep);
    this.#month.push(row.month === null ? NO_MONTH : monthNumber(row.month));
    this.#rentCents.push(row.rentCents ?? NO_RENT);
    this.#invalid.push(row.invalid ? 1 : 0);
    this.#contentHash.push(row.contentHash);
  }

  line(index: number): LineRef {
    return { offset: this.#lineOffset.at(index), length: this.#lineLength.at(index) };
  }

  stationIndex(index: number): number {
    return this.#stationIndex.at(index);
  }

  setStationIndex(index: number, stationIndex: number): void {
    this.#stationIndex.set(index, stationIndex);
  }

  billStep(index: number): number {
    return this.#billStep.at(index);
  }

  /** The month as a number that can be compared, such as `202605`; 0 if the month is not valid. */
  monthNumber(index: number): number {
    return this.#month.at(index);
  }

  /** `YYYY-MM`. Call it only for rows with a valid month. */
  month(index: number): string {
    const text = String(this.#month.at(index));
    return `${text.slice(0, 4)}-${text.slice(4)}`;
  }

  rentCents(index: number): bigint {
    const cents = this.#rentCents.at(index);
    return cents === NO_RENT ? 0n : cents;
  }

  isInvalid(index: number): boolean {
    return this.#invalid.at(index) === 1;
  }

  contentHash(index: number): string {
    return this.#contentHash.at(index);
  }

  setContentHash(index: number, hex: string): void {
    this.#contentHash.set(index, hex);
  }
}

export function monthNumber(month: string): number {
  return Number(month.slice(0, 4)) * 100 + Number(month.slice(5));
}
