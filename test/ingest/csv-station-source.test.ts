/**
 * The reader turns a CSV body into events: for each line a bill, and then its station. A `step` is a position for
 * pointers: for a station its line number, for a bill its index in the station, which is always 0 in CSV. `pieceBytes`
 * is the size of the pieces in which the body arrives.
 */
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { expect } from 'chai';
import { BILL_FIELDS, STATION_FIELDS } from '../../src/domain/pushed-fields.ts';
import { csvStations } from '../../src/ingest/csv-station-source.ts';
import { eventsOf, piecesOf, problemOf } from '../support/source-events.ts';

const read = (body: string | Uint8Array, options: { pieceBytes?: number; strict?: boolean } = {}) =>
  eventsOf(csvStations, body, options);

const HEADER = 'partnerStationNo,billYearMonth,rent';

/** The two events that are expected for the line with the number `step`. */
function line(step: number, station: Record<string, unknown>, bill: Record<string, unknown>) {
  return [
    { kind: 'bill', fields: new Map(Object.entries(bill)), stationStep: step, step: 0 },
    { kind: 'station', fields: new Map(Object.entries(station)), step },
  ];
}
/** The same for a line that has only the columns of `HEADER`. */
const row = (step: number, partnerStationNo: string, billYearMonth: string, rent: string) =>
  line(step, { partnerStationNo }, { billYearMonth, rent });

/** The used size of the heap, without garbage. */
function usedBytes(): number {
  setFlagsFromString('--expose-gc');
  runInNewContext('gc')();
  return process.memoryUsage().heapUsed;
}

describe('a CSV push as a stream', () => {
  it('ING-7 each line gives a bill and its station, and pointers contain the line number', async () => {
    const events = await read(`${HEADER}\nB,2026-05,1\nA,2026-05,2.50\n\nB,2026-06,3\n`);
    expect(events).to.deep.equal([
      ...row(2, 'B', '2026-05', '1'),
      ...row(3, 'A', '2026-05', '2.50'),
      ...row(5, 'B', '2026-06', '3'),
    ]);
    const { pointers } = csvStations;
    expect([pointers.station(3), pointers.bill(3, 0)]).to.deep.equal(['/lines/3', '/lines/3']);
  });

  it('ING-7 DEC-1 every field of a station and of a bill can be a column, in any order', async () => {
    const columns = [...Object.keys(BILL_FIELDS), ...Object.keys(STATION_FIELDS)].reverse();
    const values: Record<string, string> = {
      period: '3',
      isSupplement: 'true',
      rent: '007.5',
      dataVersion: '1e2',
    };
    const [bill, station] = await read(
      `${columns.join(',')}\n${columns.map((name) => values[name] ?? name).join(',')}`,
    );
    const expected = (names: string[]) =>
      Object.fromEntries(names.map((name) => [name, values[name] ?? name] as const));
    expect(bill).to.deep.include(
      line(
        2,
        {},
        {
          ...expected(Object.keys(BILL_FIELDS)),
        },
      )[0],
    );
    expect((station as { fields: ReadonlyMap<string, unknown> }).fields.get('partnerStationNo')).to.equal(
      'partnerStationNo',
    );
  });

  it('DEC-1 an empty cell is a missing value, quoted or not; a cell with spaces is not empty', async () => {
    const header = `${HEADER},remark,reason,period,isSupplement`;
    expect(await read(`${header}\nA,2026-05,1,,"",,\nA,2026-06,1, , x ,x,TRUE\n`)).to.deep.equal([
      ...row(2, 'A', '2026-05', '1'),
      ...line(
        3,
        { partnerStationNo: 'A' },
        {
          billYearMonth: '2026-06',
          rent: '1',
          remark: ' ',
          reason: ' x ',
          period: 'x',
          isSupplement: 'TRUE',
        },
      ),
    ]);
  });

  it('ING-7 CRLF and LF, a byte order mark, and quoted cells with commas, quotes and line breaks are accepted', async () => {
    const body = `\ufeff"partnerStationNo",billYearMonth,rent,remark\r\nA,2026-05,"1","a, ""b""\r\n\nc"\nB,2026-05,2,d\r\n`;
    expect(await read(body)).to.deep.equal([
      ...line(2, { partnerStationNo: 'A' }, { billYearMonth: '2026-05', rent: '1', remark: 'a, "b"\r\n\nc' }),
      ...line(5, { partnerStationNo: 'B' }, { billYearMonth: '2026-05', rent: '2', remark: 'd' }),
    ]);
  });

  it('ING-5 a file with only a header line is a push without rows', async () => {
    expect(await read(HEADER)).to.deep.equal([]);
    expect(await read(`\r\n${HEADER}\r\n\r\n`)).to.deep.equal([]);
  });

  it('ING-7 the result does not depend on how the body is split into pieces', async () => {
    const text = `\ufeff${HEADER},remark\r\n电站😀,2026-05,1,"电""\r\n😀"\r\n\r\n"a,b",2026-06,"2",\r\n`;
    const whole = await read(text);
    expect(whole).to.have.length(4);
    for (let pieceBytes = 1; pieceBytes <= Buffer.byteLength(text); pieceBytes++)
      expect(await read(text, { pieceBytes }), `pieces of ${pieceBytes} bytes`).to.deep.equal(whole);
  });

  it('DEC-1 an unknown column is refused in strict mode; otherwise it is an unknown field of its bills', async () => {
    const body = `${HEADER},colour,\nA,2026-05,1,red,\nA,2026-06,1,,\n`;
    const problem = await problemOf(read(body));
    expect([problem.status, problem.code, problem.members.pointer]).to.deep.equal([
      400,
      'MALFORMED_BODY',
      '/lines/1',
    ]);
    expect(problem.message)
      .to.contain('unknown columns: "colour", "".')
      .and.contain('Known columns: partnerStationNo,');
    expect(await read(body, { strict: false })).to.deep.equal([
      ...line(2, { partnerStationNo: 'A' }, { billYearMonth: '2026-05', rent: '1', colour: 'red' }),
      ...row(3, 'A', '2026-06', '1'),
    ]);
  });

  it('DEC-1 if there are many unknown columns, five are named and the others are counted', async () => {
    const problem = await problemOf(read(`${HEADER},a,b,c,d,e,f,g\nA,2026-05,1,,,,,,,`));
    expect(problem.message).to.contain('unknown columns: "a", "b", "c", "d", "e" and 2 more');
  });

  it('ING-10 a column that is named like a built-in property of JavaScript objects is unknown', async () => {
    const problem = await problemOf(read(`${HEADER},__proto__,constructor\nA,2026-05,1,x,y`));
    expect(problem.message).to.contain('unknown columns: "__proto__", "constructor"');
  });

  const good = 'A,2026-05,1';
  const malformed: [what: string, body: string | Uint8Array, line: number, says: RegExp][] = [
    ['nothing', '', 1, /the body is empty/],
    ['blank lines', '\n\r\n', 1, /header line .* is missing/],
    [
      'no header line',
      good,
      1,
      /partnerStationNo is missing; the column billYearMonth is missing; the column rent is missing/,
    ],
    ['a missing column', `partnerStationNo,rent\nA,1`, 1, /the column billYearMonth is missing\./],
    [
      'a column in other letters',
      'partnerStationNo,billYearMonth,Rent',
      1,
      /the column rent is missing; unknown columns: "Rent"/,
    ],
    ['a column twice', `${HEADER},remark,remark\n${good},a,b`, 1, /the column remark appears twice/],
    ['semicolons', `${HEADER.replaceAll(',', ';')}\nA;2026-05;1`, 1, /Separate the cells with commas/],
    ['two faults, the earlier', `${HEADER},colour\n${good},x,y\n"x"y`, 1, /unknown columns: "colour"/],
    ['the header line twice', `${HEADER}\n${good}\n${HEADER}\n${good}`, 3, /it repeats the header line/],
    ['too few cells', `${HEADER}\n${good}\n\nA,2026-05\n`, 4, /it has 2 cells, but the header line has 3/],
    [
      'too many cells',
      `${HEADER}\n${good}\nA,2026-05,1,000.00\n`,
      3,
      /it has 4 cells, but the header line has 3/,
    ],
    ['a quote in a bare cell', `${HEADER}\n${good}\nA"1",2026-05,1\n`, 3, /does not begin with one/],
    ['text after a quoted cell', `${HEADER}\n"A"1,2026-05,1\n`, 2, /must be followed by a comma or the end/],
    [
      'a quote that is never closed',
      `${HEADER}\n${good}\nA,2026-05,"1\n${good}\n${good}`,
      3,
      /a closing quote is missing/,
    ],
    [
      'a quote that the next one closes',
      `${HEADER}\n${good}\n\n"A,2026-05,1\n"A",2026-05,1\n`,
      4,
      /must be followed by a comma/,
    ],
    ['a NUL byte', `${HEADER}\n${good}\nA\0,2026-05,1\n`, 3, /NUL byte/],
    ['UTF-16', Buffer.from(`${HEADER}\n${good}`, 'utf16le'), 1, /NUL byte/],
    [
      'another encoding',
      Buffer.concat([Buffer.from(`${HEADER}\n`), Buffer.from([0xb5, 0xe7])]),
      2,
      /not UTF-8/,
    ],
    ['UTF-8 that stops in a character', Buffer.from(`${HEADER}\n电`).subarray(0, -1), 2, /not UTF-8/],
    ['only carriage returns', `${HEADER}\r${good}\r`, 1, /End each line with LF or CRLF/],
  ];
  for (const [what, body, lineNo, says] of malformed) {
    it(`ING-10 ${what}: 400, and the response names line ${lineNo}`, async () => {
      for (const pieceBytes of [64 * 1024, 1]) {
        const problem = await problemOf(read(body, { pieceBytes }));
        expect([problem.status, problem.code]).to.deep.equal([400, 'MALFORMED_BODY']);
        expect(problem.message).to.match(says);
        expect(problem.members).to.deep.equal({ pointer: `/lines/${lineNo}`, line: lineNo });
      }
    });
  }

  it('ING-7 an endless line, or a cell with endless lines, is not read into memory, and the response names the limit', async () => {
    const limit = { name: 'lineBytesMax', value: 1024 * 1024 };
    for (const cell of [
      'x'.repeat(3_000_000),
      `"${'x\n'.repeat(1_500_000)}"`,
      `"${'x\n'.repeat(1_500_000)}`,
    ]) {
      const problem = await problemOf(read(`${HEADER},remark\n${good},\n${good},${cell}`));
      expect([problem.status, problem.code, problem.members]).to.deep.equal([
        413,
        'LINE_TOO_LARGE',
        { limit, line: 3 },
      ]);
    }
  });

  it('ING-7 endless blank lines are not kept in memory, and the line numbers after them are correct', async () => {
    const blankCount = 4_000_000;
    const body = Buffer.concat([
      Buffer.from(`\n${HEADER}\n${good}\n`),
      Buffer.alloc(blankCount, '\n'),
      Buffer.from('"A",2026-06,1\n\n\r\nA,2026-07,1'),
    ]);
    const before = usedBytes();
    let keptBytes = 0;
    let readBytes = 0;
    async function* watched() {
      for await (const piece of piecesOf(body)) {
        readBytes += piece.length;
        if (readBytes === body.length) keptBytes = usedBytes() - before;
        yield piece;
      }
    }
    const steps: number[] = [];
    for await (const batch of csvStations.read(watched(), true))
      steps.push(...batch.flatMap((event) => (event.kind === 'station' ? [event.step] : [])));
    expect(steps).to.deep.equal([3, blankCount + 4, blankCount + 7]);
    // Less than one byte for each blank line.
    expect(keptBytes).to.be.below(blankCount);
  });

  it('ING-5 ING-10 a file with other line endings is refused and not treated as empty, even if unknown columns are ignored', async () => {
    for (const body of [`${HEADER},remark\r${good},x\r`, `${HEADER},"remark\n${good}"\n`]) {
      const problem = await problemOf(read(body, { strict: false }));
      expect([problem.status, problem.members.line]).to.deep.equal([400, 1]);
      expect(problem.message).to.match(/End each line with LF or CRLF/);
    }
  });

  it('ING-7 the time for a record does not depend on how many records arrive together', async function () {
    // This takes some seconds. If each record moved the positions of all later lines, it would take minutes.
    this.timeout(60_000);
    const recordCount = 700_000;
    const body = `${HEADER}\n${',,\n'.repeat(recordCount)}`;
    let eventCount = 0;
    for await (const batch of csvStations.read(piecesOf(body, body.length), true)) eventCount += batch.length;
    expect(eventCount).to.equal(2 * recordCount);
  });
});
