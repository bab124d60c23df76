/**
 * The stations of a push that have been read.
 *
 * An *entry* is one occurrence of a station in the request, and `index` is its position. CSV repeats the station on
 * every line, so there may be as many entries as bills. To save memory, entries with equal fields share one *content*.
 * An entry itself is only two numbers: its `contentIndex`, and its `step`, the number in its pointer (3 in
 * `/stations/3` or `/lines/3`).
 */
import type { CheckedStation } from '../../../domain/pushes/check-row.ts';
import { type Refusal, refusal } from '../../../domain/pushes/refusal.ts';
import { GrowingColumn } from './columns.ts';
import type { LineRef } from './line-spool.ts';
import type { PointerScheme } from './station-source.ts';

/** If every row is another station, as at a month-end, looking for equal ones would only cost memory. */
const SHARED_CONTENTS_MAX = 20_000;

export class ReadStations {
  readonly #pointers: PointerScheme;
  readonly #step = new GrowingColumn((capacity) => new Uint32Array(capacity));
  readonly #contentIndex = new GrowingColumn((capacity) => new Uint32Array(capacity));
  // The contents, as columns: 200,000 small objects would need twice the memory.
  /** As it was sent, even if invalid; null if it cannot be shown in a receipt. */
  readonly #shownStationNos: (string | null)[] = [];
  readonly #partnerStationIds: (string | null)[] = [];
  /** A refusal's pointer is relative to the station. */
  readonly #refusals = new Map<number, Refusal>();
  /** The line in the spool file that has the station's values as JSON. */
  readonly #lineOffset = new GrowingColumn((capacity) => new Float64Array(capacity));
  readonly #lineLength = new GrowingColumn((capacity) => new Uint32Array(capacity));
  /** The key is `station.content`, the station's fields as one text. */
  readonly #indexByContent = new Map<string, number>();

  constructor(pointers: PointerScheme) {
    this.#pointers = pointers;
  }

  get length(): number {
    return this.#step.length;
  }

  get contentCount(): number {
    return this.#shownStationNos.length;
  }

  /**
   * @param station its refusal's pointer must be relative to the station, such as `/householdName`
   * @param spoolValues writes the station's values to the spool file; called only for new contents
   */
  push(step: number, station: CheckedStation, spoolValues: () => LineRef): void {
    this.#step.push(step);
    this.#contentIndex.push(this.#indexByContent.get(station.content) ?? this.#add(station, spoolValues()));
  }

  #add(station: CheckedStation, line: LineRef): number {
    const index = this.contentCount;
    this.#shownStationNos.push(detached(station.shownStationNo));
    this.#partnerStationIds.push(detached(station.values.partnerStationId as string | null));
    if (station.refusal !== null) this.#refusals.set(index, station.refusal);
    this.#lineOffset.push(line.offset);
    this.#lineLength.push(line.length);
    if (this.#indexByContent.size === SHARED_CONTENTS_MAX) this.#indexByContent.clear();
    this.#indexByContent.set(station.content, index);
    return index;
  }

  /** Entries with the same content index have equal fields. */
  contentIndex(index: number): number {
    return this.#contentIndex.at(index);
  }

  line(contentIndex: number): LineRef {
    return { offset: this.#lineOffset.at(contentIndex), length: this.#lineLength.at(contentIndex) };
  }

  /** Like `shownStationNo`, but takes the index of a content instead of that of an entry. */
  shownStationNoOf(contentIndex: number): string | null {
    return this.#shownStationNos[contentIndex] ?? null;
  }

  shownStationNo(index: number): string | null {
    return this.shownStationNoOf(this.contentIndex(index));
  }

  partnerStationId(index: number): string | null {
    return this.#partnerStationIds[this.contentIndex(index)] ?? null;
  }

  isRefused(index: number): boolean {
    return this.#refusals.has(this.contentIndex(index));
  }

  refusal(index: number): Refusal | null {
    const found = this.#refusals.get(this.contentIndex(index)) ?? null;
    return found && refusal(found.reason, this.pointer(index) + found.pointer, found.message);
  }

  pointer(index: number): string {
    return this.#pointers.station(this.#step.at(index));
  }

  billPointer(index: number, billStep: number): string {
    return this.#pointers.bill(this.#step.at(index), billStep);
  }
}

/** Returns a copy. A string that was cut out of the body's text would keep that whole piece of the body in memory. */
export function detached(text: string | null): string | null {
  return text === null ? null : Buffer.from(text, 'utf16le').toString('utf16le');
}
