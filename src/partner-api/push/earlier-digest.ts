/**
 * The content digest that earlier releases computed for a body. They knew only one spelling of each field and only plain
 * CSV, so a row that is valid today may have been hashed as an invalid one. A request that they accepted must still be
 * recognised when it is repeated (ING-2). This digest is computed only if today's differs from the stored one.
 */
import { pipeline, Readable } from 'node:stream';
import { CsvError, parse } from 'csv-parse';
import { checkRows } from '../../actions/pushes/accept/check-rows.ts';
import type { IngestLimits } from '../../actions/pushes/accept/limits.ts';
import { LINE_BYTES_MAX, linePointer } from '../../actions/pushes/accept/line-blocks.ts';
import type { SpoolFile } from '../../actions/pushes/accept/spool-file.ts';
import {
  eventsOf,
  type SourceEvent,
  type StationSource,
} from '../../actions/pushes/accept/station-source.ts';
import { STATION_FIELDS } from '../../domain/pushes/pushed-fields.ts';
import { numberOrText } from '../../domain/pushes/pushed-spellings.ts';
import type { RawValue } from '../../domain/pushes/raw-value.ts';
import { isFinalRefusal } from '../../errors/errors.ts';
import type { PushOptions } from './push-options.ts';

const NUMBER_COLUMNS = ['period', 'sharingBlockCount', 'dataVersion'];

export async function isEarlierDigest(
  digest: string,
  body: SpoolFile,
  options: PushOptions,
  limits: IngestLimits,
): Promise<boolean> {
  if (digest === (await earlierDigest(body, options, limits, { exactSpellings: true }))) return true;
  // Release 0.5.0 knew all spellings, but hashed the fields of ING-14 as unknown ones.
  return (
    options.format.kind === 'json' &&
    digest === (await earlierDigest(body, options, limits, { exactSpellings: false }))
  );
}

/** @returns null if earlier releases could not read the body */
async function earlierDigest(
  body: SpoolFile,
  { format, strict, totals }: PushOptions,
  limits: IngestLimits,
  { exactSpellings }: { readonly exactSpellings: boolean },
): Promise<string | null> {
  const source = format.kind === 'table' ? plainCsv : format.source;
  // The partner's settings and the current month decide about refusals, but are not part of the content.
  const rules = { strict, exactSpellings, refusesSmallExponent: true, versioned: false, currentMonth: '' };
  try {
    await using push = await checkRows(eventsOf(source, body), totals, rules, limits);
    return push.contentDigest;
  } catch (error) {
    if (error instanceof CsvError || isFinalRefusal(error)) return null;
    throw error;
  }
}

const plainCsv: StationSource = { pointers: { station: linePointer, bill: linePointer }, read: readPlainCsv };

async function* readPlainCsv(pieces: AsyncIterable<Uint8Array>): AsyncGenerator<readonly SourceEvent[]> {
  const parser = parse({
    bom: true,
    record_delimiter: ['\r\n', '\n'],
    skip_empty_lines: true,
    // A cell such as `"Sun" Ltd` is refused today, but may be part of a stored push.
    relax_quotes: true,
    max_record_size: LINE_BYTES_MAX,
  });
  // An error of either stream is thrown by the loop. Each piece is copied, because the next one overwrites it.
  const records = pipeline(Readable.from(copiesOf(pieces)), parser, () => {});
  let names: string[] | null = null;
  for await (const cells of records as AsyncIterable<string[]>) {
    if (names === null) names = cells;
    else yield lineEvents(names, cells);
  }
}

async function* copiesOf(pieces: AsyncIterable<Uint8Array>): AsyncGenerator<Buffer> {
  for await (const piece of pieces) yield Buffer.from(piece);
}

function lineEvents(names: readonly string[], cells: readonly string[]): SourceEvent[] {
  const station = new Map<string, RawValue>();
  const bill = new Map<string, RawValue>();
  for (const [at, cell] of cells.entries()) {
    const name = names[at]!;
    if (cell !== '') (Object.hasOwn(STATION_FIELDS, name) ? station : bill).set(name, cellValue(name, cell));
  }
  return [
    { kind: 'bill', fields: bill, stationStep: 0, step: 0 },
    { kind: 'station', fields: station, step: 0 },
  ];
}

function cellValue(name: string, cell: string): RawValue {
  if (name === 'isSupplement' && (cell === 'true' || cell === 'false')) return cell === 'true';
  return NUMBER_COLUMNS.includes(name) ? numberOrText(cell) : cell;
}
