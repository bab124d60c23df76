/**
 * Reads a push row by row. Each bill is checked by itself, hashed, and written as a line to a spool file, so that
 * memory does not grow with the length of the partner's texts (ING-3, ING-7).
 *
 * The spool file is a temporary file. In every format, a station's own fields are reported after its bills. So a row's
 * hash first covers only the bill, and is completed when the station ends. `index` is a row's position in the request.
 *
 * Every format (JSON, NDJSON or a table) arrives as events: a bill, a station, or a top field such as a control
 * total. A *step* is the position by which an error points to a bill or station, such as its array index.
 */
import { hash } from 'node:crypto';
import { toCents } from '../../../domain/decimal-text.ts';
import type { CheckedStation, RowRules } from '../../../domain/pushes/check-row.ts';
import {
  checkBillWithMethod,
  checkStationOfPartner,
  checkStationWithMethod,
} from '../../../domain/pushes/java-fields.ts';
import type { ControlTotals } from '../../../domain/pushes/push-outcome.ts';
import type { StationValues } from '../../../domain/pushes/pushed-fields.ts';
import { writeRowLine } from '../../../domain/pushes/row-line.ts';
import { ContentDigest } from './content-digest.ts';
import type { RowLimits } from './limits.ts';
import { LineSpool } from './line-spool.ts';
import { PushLimits } from './push-limits.ts';
import { ReadIgnored } from './read-ignored.ts';
import { ReadRows } from './read-rows.ts';
import { detached, ReadStations } from './read-stations.ts';
import type { BillEvent, PointerScheme, PushEvents, SourceEvent, StationEvent } from './station-source.ts';
import { TopFields } from './top-fields.ts';

/** A push that was read and checked. Disposing of it closes its spool file. */
export interface ReadPush extends AsyncDisposable {
  readonly rules: RowRules;
  readonly stations: ReadStations;
  readonly rows: ReadRows;
  readonly lines: LineSpool;
  readonly totals: ControlTotals;
  /** The sum of all rents that are valid amounts. */
  readonly cents: bigint;
  /** The bills whose rent is not a valid amount, with JSON pointers to the first of them. */
  readonly unreadableRents: { readonly count: number; readonly pointers: readonly string[] };
  readonly ignoredFieldCount: number;
  /** Null unless the rules ask for the names of the ignored fields. */
  readonly ignored: ReadIgnored | null;
  /** Covers the normalised rows, in the order of the request, and the totals (ING-2). */
  readonly contentDigest: string;
}

const POINTERS_LISTED_MAX = 100;

/** @throws RefusedError 400 if the body is not a push, 413 if it exceeds a limit */
export async function checkRows(
  events: PushEvents,
  totals: ControlTotals,
  rules: RowRules,
  limits: RowLimits,
): Promise<ReadPush> {
  const lines = await LineSpool.open(limits.spoolDir);
  try {
    const reader = new PushReader(lines, events.pointers, new TopFields(rules, totals), {
      rules,
      limits,
      ignored: rules.namesIgnoredFields ? new ReadIgnored(events.headingOf) : null,
    });
    for await (const batch of events.batches) {
      for (const event of batch) reader.take(event);
      await lines.flushIfFull();
    }
    await lines.flush();
    return reader.end();
  } catch (error) {
    await lines[Symbol.asyncDispose]();
    throw error;
  }
}

/**
 * Whether the row is refused because of its own fields or its station's. Nothing needs to be looked up for such a row.
 */
export function hasInvalidFields(push: ReadPush, index: number): boolean {
  return push.rows.isInvalid(index) || push.stations.isRefused(push.rows.stationIndex(index));
}

export function billPointer(push: ReadPush, index: number): string {
  return push.stations.billPointer(push.rows.stationIndex(index), push.rows.billStep(index));
}

export function readStationLine(text: string): StationValues {
  return JSON.parse(text) as StationValues;
}

class PushReader {
  readonly #lines: LineSpool;
  readonly #rules: RowRules;
  readonly #limits: PushLimits;
  readonly #topFields: TopFields;
  readonly #pointers: PointerScheme;
  readonly #stations: ReadStations;
  readonly #ignored: ReadIgnored | null;
  readonly #rows = new ReadRows();
  readonly #digest = new ContentDigest();
  readonly #unreadablePointers: string[] = [];
  #unreadableCount = 0;
  #cents = 0n;
  #ignoredCount = 0;
  /** The index of the first row of the station that is being read. */
  #firstRowOfStation = 0;
  /** The payment methods that this station's bills name themselves, by row index. */
  readonly #methods = new Map<number, string>();

  constructor(
    lines: LineSpool,
    pointers: PointerScheme,
    topFields: TopFields,
    { rules, limits, ignored }: { rules: RowRules; limits: RowLimits; ignored: ReadIgnored | null },
  ) {
    this.#lines = lines;
    this.#pointers = pointers;
    this.#stations = new ReadStations(pointers);
    this.#rules = rules;
    this.#limits = new PushLimits(limits);
    this.#topFields = topFields;
    this.#ignored = ignored;
  }

  take(event: SourceEvent): void {
    if (event.kind === 'bill') this.#takeBill(event);
    else if (event.kind === 'station') this.#closeStation(event);
    else this.#topFields.take(event.name, event.value);
  }

  end(): ReadPush {
    const totals = this.#topFields.totals;
    const lines = this.#lines;
    this.#ignored?.addOfPush(this.#topFields.ignored);
    return {
      rules: this.#rules,
      stations: this.#stations,
      rows: this.#rows,
      lines,
      totals,
      cents: this.#cents,
      unreadableRents: { count: this.#unreadableCount, pointers: this.#unreadablePointers },
      ignoredFieldCount: this.#ignoredCount + this.#topFields.ignored.length,
      ignored: this.#ignored,
      contentDigest: this.#digest.end(totals),
      [Symbol.asyncDispose]: () => lines[Symbol.asyncDispose](),
    };
  }

  #takeBill(event: BillEvent): void {
    this.#limits.countRow();
    const pointer = this.#pointers.bill(event.stationStep, event.step);
    const bill = checkBillWithMethod(event.fields, pointer, this.#rules);
    if (bill.method !== undefined) this.#methods.set(this.#rows.length, detached(bill.method)!);
    const rentCents = bill.rentReadable ? toCents(bill.values.rent as string) : null;
    this.#rows.push({
      line: this.#lines.append(writeRowLine(bill)),
      // The bill's station is not stored yet. This is the index that it will get.
      stationIndex: this.#stations.length,
      billStep: event.step,
      month: bill.values.billYearMonth as string | null,
      rentCents,
      invalid: bill.refusal !== null,
      contentHash: hash('sha256', bill.content),
    });
    this.#ignoredCount += bill.ignored.length;
    this.#ignored?.addOfRows(bill.ignored, this.#rows.length - 1, this.#rows.length);
    if (rentCents === null) this.#listUnreadable(pointer);
    else this.#cents += rentCents;
  }

  #closeStation(event: StationEvent): void {
    // Its pointers are relative, because equal stations share one result. `ReadStations` adds the pointer of each.
    const station = checkStationOfPartner(event.fields, this.#rules);
    this.#limits.countStation(station.shownStationNo);
    this.#addStation(event.step, station);
    for (let index = this.#firstRowOfStation; index < this.#rows.length; index++) {
      const { content } = this.#addStationOfBill(event, index) ?? station;
      const contentHash = hash('sha256', `${content}\n${this.#rows.contentHash(index)}`);
      this.#rows.setContentHash(index, contentHash);
      this.#digest.add(contentHash);
    }
    this.#ignoredCount += station.ignored.length;
    this.#ignored?.addOfRows(station.ignored, this.#firstRowOfStation, this.#rows.length);
    this.#firstRowOfStation = this.#rows.length;
    this.#methods.clear();
  }

  /** A bill with its own payment method gets its own station entry, like a row of a table. Others return null. */
  #addStationOfBill({ fields, step }: StationEvent, index: number): CheckedStation | null {
    const method = this.#methods.get(index);
    if (method === undefined) return null;
    const station = checkStationWithMethod(fields, method, this.#rules);
    this.#rows.setStationIndex(index, this.#stations.length);
    this.#addStation(step, station);
    return station;
  }

  #addStation(step: number, station: CheckedStation): void {
    // The callback writes the fields to the spool file. It is not called if an equal station is stored already.
    this.#stations.push(step, station, () => this.#lines.append(JSON.stringify(station.values)));
  }

  #listUnreadable(pointer: string): void {
    this.#unreadableCount += 1;
    if (this.#unreadablePointers.length < POINTERS_LISTED_MAX) this.#unreadablePointers.push(pointer);
  }
}
