/**
 * Reads a CSV push: a header line, then one line for each bill, with the columns of its station. Every line is a
 * station entry of its own, so the lines of a station need not stand together. The account takes its fields from the
 * first entry that has an accepted bill (STA-5).
 */
import { CsvColumns } from './csv-columns.ts';
import { type CsvRecord, csvRecords } from './csv-records.ts';
import { lineBlocks, linePointer, malformedLine } from './line-blocks.ts';
import type { SourceEvent, StationSource } from './station-source.ts';

export const csvStations: StationSource = {
  pointers: { station: linePointer, bill: linePointer },
  read: readCsvStations,
};

/** @param strict if true, a header line with an unknown column is refused */
async function* readCsvStations(
  pieces: AsyncIterable<Uint8Array>,
  strict: boolean,
): AsyncGenerator<readonly SourceEvent[]> {
  const reader = new CsvEventReader(strict);
  for await (const records of csvRecords(lineBlocks(pieces))) yield reader.take(records);
  reader.assertHeader();
}

/** Takes the first record as the header line, and turns each further one into a bill and its station. */
class CsvEventReader {
  readonly #strict: boolean;
  #columns: CsvColumns | null = null;

  constructor(strict: boolean) {
    this.#strict = strict;
  }

  take(records: readonly CsvRecord[]): readonly SourceEvent[] {
    const events: SourceEvent[] = [];
    for (const record of records) {
      if (this.#columns === null) this.#columns = new CsvColumns(record, this.#strict);
      else events.push(...lineEvents(this.#columns, record));
    }
    return events;
  }

  /** @throws Problem if the body had only blank lines */
  assertHeader(): void {
    if (this.#columns === null)
      throw malformedLine(1, {
        en: 'the header line with the column names is missing',
        zh: '缺少包含列名的标题行',
      });
  }
}

function lineEvents(columns: CsvColumns, record: CsvRecord): SourceEvent[] {
  const { station, bill } = columns.read(record);
  // A step is the number in a pointer such as `/lines/7`. The line's only bill has the position 0 in its station.
  const step = record.line;
  return [
    { kind: 'bill', fields: bill, stationStep: step, step: 0 },
    { kind: 'station', fields: station, step },
  ];
}
