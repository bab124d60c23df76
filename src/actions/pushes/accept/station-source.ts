/**
 * Every format of a push is read into the same events: the bills in the order of the request, each followed, sooner or
 * later, by its station. A station's own fields come after its bills, because a JSON object may have its fields in any
 * order. So only the bill that is being read must be kept in memory.
 *
 * A `step` is one number of a JSON pointer: an array index or a line number, such as 3 and 0 in `/stations/3/bills/0`.
 */
import type { RawFields, RawValue } from '../../../domain/pushes/raw-value.ts';
import type { SpoolFile } from './spool-file.ts';

/** How much of the body's temporary file is read at a time. */
const PIECE_BYTES = 64 * 1024;

export interface BillEvent {
  readonly kind: 'bill';
  /** Null if the bill is not an object. */
  readonly fields: RawFields | null;
  /** The step of the station to which the bill belongs. */
  readonly stationStep: number;
  readonly step: number;
}

/** The end of a station, with its own fields. */
export interface StationEvent {
  readonly kind: 'station';
  readonly fields: RawFields;
  readonly step: number;
}

/** A field beside `stations`: a control total or an unknown field. */
export interface TopEvent {
  readonly kind: 'top';
  readonly name: string;
  readonly value: RawValue;
}

export type SourceEvent = BillEvent | StationEvent | TopEvent;

/** Makes the pointers of a format from step numbers, so that a row needs to keep two numbers instead of a text. */
export interface PointerScheme {
  station(step: number): string;
  bill(stationStep: number, billStep: number): string;
}

/** The events of one push. `batches` can be read once. */
export interface PushEvents {
  readonly pointers: PointerScheme;
  readonly batches: AsyncIterable<readonly SourceEvent[]>;
  /** For a table: the heading of an unknown field's column. */
  readonly headingOf?: (name: string) => string;
}

export function eventsOf(source: StationSource, body: SpoolFile): PushEvents {
  return { pointers: source.pointers, batches: source.read(body.chunks(PIECE_BYTES)) };
}

/** A format that is read from start to end: JSON or NDJSON. */
export interface StationSource {
  readonly pointers: PointerScheme;
  /**
   * Yields the events of each piece of the body. A piece may end anywhere, and may be overwritten when the next one
   * comes.
   * @throws RefusedError 400 `MALFORMED_BODY` if the body is not a push at all, 413 if it exceeds a limit of the format
   */
  read(pieces: AsyncIterable<Uint8Array>): AsyncIterable<readonly SourceEvent[]>;
}
