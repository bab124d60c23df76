/**
 * The same push gives the same result in every format, for any rows, notation, compression and split of the body
 * (ING-2, ING-7).
 */
import { gzipSync } from 'node:zlib';
import { expect } from 'chai';
import * as fc from 'fast-check';
import { AcceptanceResults } from '../../src/actions/pushes/accept/acceptance-results.ts';
import { checkRows } from '../../src/actions/pushes/accept/check-rows.ts';
import { judgedReceipts } from '../../src/actions/pushes/accept/receipts.ts';
import { orderRows } from '../../src/actions/pushes/accept/row-order.ts';
import { SpoolFile } from '../../src/actions/pushes/accept/spool-file.ts';
import type { PushEvents, StationSource } from '../../src/actions/pushes/accept/station-source.ts';
import { bodySink } from '../../src/partner-api/push/body-sink.ts';
import { jsonStations } from '../../src/partner-api/push/json-station-source.ts';
import { ndjsonStations } from '../../src/partner-api/push/ndjson-station-source.ts';
import { tableBodyEvents } from '../../src/partner-api/push/table-body.ts';
import { LIMITS } from '../support/api/partner-api.ts';
import { COLUMNS, csvCell, type StationToSend } from '../support/api/push-formats.ts';
import { piecesOf } from '../support/api/source-events.ts';
import { openTestStore, type TestStore } from '../support/database/database.ts';
import { assertProperty } from '../support/run/properties.ts';

const RULES = { strict: true, versioned: false, currentMonth: '2026-11' };
const NO_TOTALS = { count: null, amount: null };
const MAPPING = {
  partnerStationId: 'SID',
  platformStationId: null,
  activeFromMonth: '2020-01',
  activeToMonth: null,
};

/** Few random stations are accepted, so a small run might compare none. */
const PLAIN_STATION = {
  partnerStationNo: 'C3',
  bills: [{ billYearMonth: '2026-05', rent: '100.00', shareRatio: '1' }],
};

/** How a body is written and sent; each list of choices is repeated as often as needed. */
interface Manner {
  readonly choices: readonly number[];
  readonly pieceBytes: number;
  readonly zipped: boolean;
}

/** No format accepts NUL or half of a surrogate pair. */
const text = fc
  .oneof(
    fc.string({ minLength: 1, maxLength: 12, unit: 'binary' }),
    fc.string({
      minLength: 1,
      maxLength: 12,
      unit: fc.constantFrom('"', ',', '\r', '\n', ' ', 'a', '电', '😀'),
    }),
  )
  .filter((value) => !value.includes('\0'));
const amount = fc.oneof(
  fc.constantFrom('0', '7', '007.50', '120.00', '-5', '1e2', '1.005'),
  fc.integer({ min: -2, max: 900 }),
  fc.integer({ min: 0, max: 9000 }).map((cents) => cents / 100),
  text,
);
const maybe = <T>(value: fc.Arbitrary<T>) => fc.option(value, { freq: 2, nil: undefined });
const bill = fc.record({
  billYearMonth: fc.oneof(fc.constantFrom('2026-05', '2026-06', '2026-13', '2030-01'), maybe(text)),
  rent: fc.oneof(fc.constantFrom('1', '100.00'), maybe(amount)),
  preRent: maybe(amount),
  shareRatio: maybe(fc.constantFrom('0.85', '1', '2')),
  period: maybe(fc.oneof(fc.integer(), fc.constantFrom(1.5, 1e21, 'x'))),
  isSupplement: maybe(fc.constantFrom(true, false, 'yes')),
  remark: maybe(text),
  rowId: maybe(text),
});
const station = fc.record({
  partnerStationNo: fc.oneof(fc.constantFrom('A', 'B'), maybe(text)),
  partnerStationId: maybe(fc.constantFrom('SID', 'other')),
  householdName: maybe(text),
  bills: fc.array(bill, { maxLength: 4 }),
});

/** A table's cells are trimmed and have more spellings (ING-12). These values mean the same in a cell as in JSON. */
const cellText = fc
  .string({ maxLength: 12, unit: fc.constantFrom('"', ',', ';', '\t', '\r', '\n', ' ', 'a', '电', '😀') })
  .map((inner) => `a${inner}电`);
const cellAmount = fc.oneof(
  fc.constantFrom('0', '7', '007.50', '120.00', '-5', '1.005', 'x'),
  fc.integer({ min: 0, max: 9000 }).map((cents) => cents / 100),
);
const stationInTable = fc.record({
  partnerStationNo: fc.constantFrom('A1', 'B2', undefined),
  partnerStationId: maybe(fc.constantFrom('SID', 'other')),
  householdName: maybe(cellText),
  bills: fc.array(
    fc.record({
      billYearMonth: fc.constantFrom('2026-05', '2026-06', '2026-13', '2030-01', 'x', undefined),
      rent: fc.oneof(fc.constantFrom('1', '100.00'), maybe(cellAmount)),
      preRent: maybe(cellAmount),
      shareRatio: fc.constantFrom('0.85', '1', '2'),
      period: maybe(fc.oneof(fc.integer({ min: -2, max: 99 }), fc.constantFrom(1.5, 'x'))),
      isSupplement: maybe(fc.constantFrom(true, false, 'yes')),
      remark: maybe(cellText),
      rowId: maybe(cellText),
    }),
    { maxLength: 4 },
  ),
});
const manner: fc.Arbitrary<Manner> = fc.record({
  choices: fc.array(fc.nat({ max: 9 }), { minLength: 1, maxLength: 40 }),
  pieceBytes: fc.integer({ min: 1, max: 90 }),
  zipped: fc.boolean(),
});

/** Returns a repeatable random choice: `choose(3)` is true about one time in three. */
function choosing(choices: readonly number[]): (oneIn: number) => boolean {
  let at = 0;
  return (oneIn) => choices[at++ % choices.length]! % oneIn === 0;
}

function csvText(stations: readonly StationToSend[], { choices }: Manner): string {
  const choose = choosing(choices);
  const columns = [...COLUMNS].sort(() => (choose(2) ? 1 : -1));
  const cell = (value: unknown) => {
    const plain = csvCell(value);
    return choose(3) && !plain.startsWith('"') ? `"${plain}"` : plain;
  };
  const end = () => (choose(2) ? '\r\n' : '\n') + (choose(5) ? '\n' : '');
  let body = `${choose(2) ? '\ufeff' : ''}${columns.map(cell).join(',')}${end()}`;
  for (const { bills, ...own } of stations) {
    for (const one of bills) {
      const fields: Record<string, unknown> = { ...own, ...one };
      body += columns.map((name) => cell(fields[name])).join(',') + end();
    }
  }
  return choose(2) ? body.replace(/\r?\n+$/, '') : body;
}

function ndjsonText(stations: readonly StationToSend[], { choices }: Manner): string {
  const choose = choosing(choices);
  const end = () => (choose(3) ? ' \r\n' : '\n') + (choose(4) ? '\t\n' : '');
  return (choose(2) ? '\ufeff\n' : '\n') + stations.map((one) => JSON.stringify(one) + end()).join('');
}

const jsonText = (stations: readonly StationToSend[], { choices }: Manner): string =>
  JSON.stringify({ stations }, null, choices[0]);

/** Receives the body like the server, then reads it in pieces of arbitrary length. */
async function readAs(
  source: StationSource | ((body: SpoolFile) => PushEvents),
  body: string,
  { zipped, pieceBytes }: Manner,
) {
  await using spool = await SpoolFile.open(undefined);
  using sink = bodySink(zipped ? 'gzip' : 'identity', spool, LIMITS);
  for await (const piece of piecesOf(zipped ? gzipSync(body) : body, pieceBytes)) await sink.write(piece);
  await sink.end();
  const received = await spool.read(0, spool.sizeBytes);
  const events =
    typeof source === 'function'
      ? source(spool)
      : { pointers: source.pointers, batches: source.read(piecesOf(received, pieceBytes)) };
  await using push = await checkRows(events, NO_TOTALS, RULES, LIMITS);
  const rowResults = new AcceptanceResults(push, () => MAPPING);
  for (const index of orderRows(push)) rowResults.judge(index);
  const receipts: Record<string, unknown>[] = [];
  // Pointers differ by format (`/stations/…` or `/lines/…`), so they are removed from receipts and messages.
  for await (const page of judgedReceipts(push, rowResults, 'en')) {
    for (const { pointer: _pointer, message, ...receipt } of page)
      receipts.push({
        ...receipt,
        message: message?.replace(/ at \/(lines|stations)\/\S+ of this/, ' at … of this'),
      });
  }
  return { digest: push.contentDigest, cents: push.cents, receipts };
}

type Read = Awaited<ReturnType<typeof readAs>>;

/** The message for a wrong cell names its heading and the spellings of a table. */
function withoutMessages({ receipts, ...read }: Read) {
  return { ...read, receipts: receipts.map(({ message: _message, ...receipt }) => receipt) };
}

describe('a push in all formats', () => {
  let database: TestStore;
  before(async () => {
    database = await openTestStore();
  });
  after(() => database.drop());

  async function compareWithJson(
    name: string,
    stations: fc.Arbitrary<StationToSend>,
    compare: (json: Read, stations: readonly StationToSend[], manner: Manner) => Promise<void>,
  ): Promise<void> {
    const anyStation = fc.oneof({ weight: 3, arbitrary: stations }, fc.constant(PLAIN_STATION));
    let rowCount = 0;
    let acceptedCount = 0;
    await assertProperty(
      name,
      {
        runs: { short: 120, full: 3_000 },
        runsMin: { short: 20, full: 1_500 },
        limitMs: { short: 3_000, full: 90_000 },
      },
      fc.record({ push: fc.array(anyStation, { maxLength: 5 }), inJson: manner, inOther: manner }),
      async ({ push, inJson, inOther }) => {
        const json = await readAs(jsonStations, jsonText(push, inJson), inJson);
        await compare(json, push, inOther);
        rowCount += json.receipts.length;
        acceptedCount += json.receipts.filter(({ receipt }) => receipt === 'ACCEPTED').length;
      },
    );
    expect(acceptedCount, 'accepted rows that were compared').to.be.within(1, rowCount - 1);
  }

  it('ING-2 ING-3 ING-7 digest and receipts are the same in JSON and NDJSON, for any rows, notation and pieces', async function () {
    this.timeout(600_000);
    await compareWithJson('pushes in NDJSON, against JSON', station, async (json, stations, manner) => {
      expect(await readAs(ndjsonStations, ndjsonText(stations, manner), manner)).to.deep.equal(json);
    });
  });

  it('ING-2 ING-3 ING-12 digest and receipts are the same in JSON and CSV, for any order of columns and notation', async function () {
    this.timeout(600_000);
    const options = {
      charset: undefined,
      strict: true,
      limits: LIMITS,
      db: database.store,
      partner: { partnerOrgId: '1', basisChanges: null },
    };
    await compareWithJson('pushes in CSV, against JSON', stationInTable, async (json, stations, manner) => {
      const csv = await readAs((body) => tableBodyEvents(body, options), csvText(stations, manner), manner);
      expect(withoutMessages(csv)).to.deep.equal(withoutMessages(json));
    });
  });
});
