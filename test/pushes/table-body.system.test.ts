/** Tables as the body of a push, through HTTP (ING-12). The partner has the station `A` and those of the sample files. */
import { readdirSync, readFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { utils, write } from '@e965/xlsx';
import { expect } from 'chai';
import { contentHeaders } from '../../src/cli/client/send-push.ts';
import {
  type Answer,
  type PartnerApi,
  type PartnerClient,
  type PushRequest,
  startPartnerApi,
} from '../support/api/partner-api.ts';
import { COLUMNS, csvOf } from '../support/api/push-formats.ts';
import { openTestStore, type TestStore } from '../support/database/database.ts';
import { makeMapping, makePartner } from '../support/rows/factory.ts';

const SAMPLES = new URL('../files/samples/', import.meta.url);
const EXPECTED = JSON.parse(readFileSync(new URL('expected.json', SAMPLES), 'utf8'));
const HEADER = 'partnerStationNo,billYearMonth,rent';
const GOOD = 'A,2026-05,1';
const LENIENT = { query: '?strict=false' };

type Row = Record<string, unknown>;

describe('a table as the body of a push', () => {
  let database: TestStore;
  let api: PartnerApi;
  let client: PartnerClient;

  before(async () => {
    database = await openTestStore();
    api = await startPartnerApi(database.store, { limits: { bytesMax: 4_000_000 } });
    const partner = await makePartner(database.store);
    client = api.as(partner);
    for (const stationNo of ['A', 'QG371425-0006', 'QG371522-0007']) {
      const columns = { partner_station_no: stationNo, partner_station_id: `ID-${stationNo}` };
      await makeMapping(database.store, partner.partnerOrgId, columns);
    }
  });
  after(async () => {
    await api.close();
    await database.drop();
  });

  const send = (body: string | Buffer, request: PushRequest = {}): Promise<Answer> =>
    client.push(body, { ...request, headers: { 'content-type': 'text/csv', ...request.headers } });
  const pointersOf = ({ body }: Answer) => body.receipts.map(({ pointer }: Row) => pointer);

  /** Sends the rows in JSON with the same key. That is a repeated push only if every value is the same (ING-2). */
  let keyNo = 0;
  async function expectReadAs(body: string | Buffer, rows: readonly Row[], headers = {}): Promise<void> {
    const identity = `read-as-${keyNo++}`;
    const answer = await send(body, { identity, headers });
    expect([answer.body.code, answer.body.counts?.accepted], answer.text).to.deep.equal([
      'ACCEPTED',
      rows.length,
    ]);
    const stations = rows.map(({ partnerStationNo, householdName, ...bill }) => ({
      partnerStationNo,
      householdName,
      bills: [bill],
    }));
    expect((await client.push({ stations }, { identity })).body.code).to.equal('IDEMPOTENCY');
  }
  const rowOf = (billYearMonth: string, rent: string, more: Row = {}) => ({
    partnerStationNo: 'A',
    billYearMonth,
    rent,
    ...more,
  });

  for (const name of readdirSync(new URL('bills', SAMPLES))) {
    it(`ING-12 the sample file ${name} gives its expected result`, async () => {
      const file = readFileSync(new URL(`bills/${name}`, SAMPLES));
      const headers = contentHeaders(name);
      const right: { rows?: 'clean' | Row[]; says?: string[] }[] = EXPECTED.files[`bills/${name}`].right;
      const { rows } = right.find((one) => one.rows !== undefined) ?? {};
      const { says } = right.find((one) => one.says !== undefined) ?? {};
      const { status, body, text } = await send(file, { headers, query: '?dryRun=true' });
      const isRejected = body.code === 'REJECTED';
      if (rows !== undefined && ((status < 400 && !isRejected) || says === undefined))
        return await expectReadAs(file, rows === 'clean' ? EXPECTED.clean.bills : rows, headers);
      if (!isRejected) expect(status).to.be.oneOf([400, 422]);
      expect(isRejected ? text : body.detail).to.contain.oneOf(says!);
    });
  }

  it('ING-12 TSV in UTF-16, CSV in declared GBK, other delimiters and line ends, and compressed workbooks are read', async () => {
    const rows = [rowOf('2026-05', '1')];
    const tsv = Buffer.from(`\ufeff${HEADER}\r\n${GOOD}`.replaceAll(',', '\t'), 'utf16le');
    await expectReadAs(tsv, rows, contentHeaders('bills.tsv'));
    await expectReadAs(readFileSync(new URL('bills/gbk-from-excel.csv', SAMPLES)), EXPECTED.clean.bills, {
      'content-type': 'text/csv; charset="GBK"',
    });
    await expectReadAs(`${HEADER}\r${GOOD}\r`.replaceAll(',', ';'), rows);
    await expectReadAs(`${HEADER}\n${HEADER}\n${GOOD}\n${HEADER}`, rows);
    for (const bookType of ['xlsx', 'xls'] as const) {
      const book = utils.book_new(
        utils.aoa_to_sheet([
          ['电站编号', '账期', '租金(元)'],
          ['A', '2026年5月', 1],
        ]),
      );
      await expectReadAs(
        gzipSync(write(book, { type: 'buffer', bookType })),
        rows,
        contentHeaders(`bills.${bookType}.gz`),
      );
    }
  });

  it('ING-12 DEC-1 every field of a station and of a bill can be a column, in any order', async () => {
    const bill = {
      billYearMonth: '2026-05',
      rent: '007.5',
      settlementAmount: '9',
      preRent: '1',
      freezeAmount: '2',
      deductionAmount: '3',
      shareRatio: '0.85',
      period: 3,
      sharingBlockCount: 40,
      unitPrice: '4',
      settlementBatchNo: 'b',
      isSupplement: true,
      dataVersion: 100,
      rowId: 'r',
      reason: 'why',
      remark: 'note',
    };
    const station = {
      partnerStationNo: 'A',
      partnerStationId: 'ID-A',
      householdName: '王',
      rentPayMethod: 'm',
    };
    expect(Object.keys({ ...station, ...bill })).to.have.members([...COLUMNS]);
    const stations = [{ ...station, bills: [bill] }];
    const identity = 'every-field';
    expect((await send(csvOf(stations, COLUMNS.toReversed()), { identity })).body.code).to.equal('ACCEPTED');
    expect((await client.push({ stations }, { identity })).body.code).to.equal('IDEMPOTENCY');
  });

  it('ING-12 DEC-1 an empty or blank cell is a missing value, and quoted cells keep commas, quotes and line breaks', async () => {
    const body = `\ufeff${HEADER},remark,"reason"\r\nA,2026-05,"1","a, ""b""\r\n\nc",""\nA,2026-06,2, ,\r\n`;
    await expectReadAs(body, [rowOf('2026-05', '1', { remark: 'a, "b"\r\n\nc' }), rowOf('2026-06', '2')]);
  });

  it('ING-12 a whole rent beside a number of three digits is not taken for a split amount', async () => {
    await expectReadAs(`${HEADER},rowId\nA,2026-05,120,101`, [rowOf('2026-05', '120', { rowId: '101' })]);
  });

  it('ING-12 a wrong or long cell refuses only its bill, and pointers count titles and blank lines', async () => {
    const answer = await send(
      `Bills\n\n${HEADER},remark\nA,2026-04,x,\n\n${GOOD},\nA,2026-06,1,${'x'.repeat(40_000)}`,
    );
    expect(pointersOf(answer)).to.deep.equal(['/lines/4/rent', null, '/lines/7/remark']);
  });

  it('ING-7 line numbers are correct after a great many blank lines', async () => {
    const answer = await send(
      `\n${HEADER}\n${GOOD}\n${'\n'.repeat(1_000_000)}"A",2026-06,x\n\n\r\nA,2026-07,x`,
    );
    expect(pointersOf(answer)).to.deep.equal([null, '/lines/1000004/rent', '/lines/1000007/rent']);
  });

  it('ING-12 pointers name the sheet if a workbook has bills on several', async () => {
    const book = utils.book_new();
    for (const [name, row] of [
      ['May', GOOD],
      ['June', 'A,2026-06,x'],
    ] as const)
      utils.book_append_sheet(book, utils.aoa_to_sheet([HEADER.split(','), row.split(',')]), name);
    const answer = await send(write(book, { type: 'buffer', bookType: 'xlsx' }), {
      headers: contentHeaders('bills.xlsx'),
    });
    expect(pointersOf(answer)).to.deep.equal([null, '/sheets/June/lines/2/rent']);
  });

  it('ING-12 ING-9 a totals row that disagrees refuses the push with both numbers', async () => {
    const { status, body } = await send(`${HEADER}\n${GOOD}\n合计,,9\n`);
    expect([status, body.code, body.line]).to.deep.equal([422, 'TOTALS_MISMATCH', 3]);
    expect(body.mismatches).to.deep.equal([{ field: 'rent', stated: '9.00', found: '1.00' }]);
  });

  it('ING-5 a table with only headings is a push without rows', async () => {
    for (const body of [HEADER, `\r\n${HEADER}\r\n\r\n`])
      expect((await send(body)).body.code).to.equal('SKIPPED');
  });

  it('ING-5 ING-10 rows inside a quoted heading are not treated as an empty table, even if unknown columns are ignored', async () => {
    const { status, body } = await send(`${HEADER},"remark\n${GOOD}"\n`, LENIENT);
    expect([status, body.line]).to.deep.equal([400, 1]);
    expect(body.detail).to.contain('a heading contains a line break');
  });

  it('ING-12 ING-15 DEC-1 without strict, the cells of unknown columns are counted, and named by their headings', async () => {
    const { body } = await send(`${HEADER},colour,其他扣款,\n${GOOD},red,0,\nA,2026-06,1,,0.50,\n`, LENIENT);
    expect([body.code, body.ignoredFieldCount]).to.deep.equal(['ACCEPTED', 3]);
    expect(body.ignoredFields).to.deep.equal([
      { name: 'colour', count: 1, hasNumber: false },
      { name: '其他扣款', count: 2, hasNumber: true },
    ]);
  });

  const malformed: [what: string, body: string, line: number, says: RegExp][] = [
    ['nothing', '', 1, /the body is empty/],
    ['blank lines', '\n\r\n', 1, /headings is missing/],
    [
      'no headings',
      GOOD,
      1,
      /partnerStationNo is missing; the column billYearMonth is missing; the column rent is missing/,
    ],
    [
      'a missing column below a title',
      'Bills\n\npartnerStationNo,rent\nA,1',
      3,
      /the column billYearMonth is missing\./,
    ],
    ['a column twice', `${HEADER},remark,remark\n${GOOD},a,b`, 1, /the column remark appears twice\./],
    [
      'an unknown column',
      `${HEADER},colour\n${GOOD},red`,
      1,
      /unknown columns: "colour"\..*Known columns: partnerStationNo,/,
    ],
    ['an unknown column without rows', `${HEADER},colour`, 1, /unknown columns: "colour"/],
    [
      'many unknown columns',
      `${HEADER},a,b,c,d,e,f,g\n${GOOD},,,,,,,`,
      1,
      /"a", "b", "c", "d", "e" and 2 more/,
    ],
    [
      'columns like built-in properties',
      `${HEADER},__proto__,constructor\n${GOOD},x,y`,
      1,
      /unknown columns: "__proto__", "constructor"/,
    ],
    ['a value without a heading', `${HEADER},\n${GOOD},\n${GOOD},x`, 3, /\(D\) has a value but no heading/],
    ['too few cells', `${HEADER}\n${GOOD}\n\nA,2026-05\n`, 4, /has 2 cells, but the headings have 3/],
    ['too many cells', `${HEADER}\n${GOOD}\nA,2026-05,1,000.00\n`, 3, /has 4 cells, but the headings have 3/],
    [
      'a quote that is never closed',
      `${HEADER}\n${GOOD}\nA,2026-05,"1\n${GOOD}\n${GOOD}`,
      3,
      /lacks a closing quote/,
    ],
    [
      'a quote that the next one closes',
      `${HEADER}\n${GOOD}\n\n"A,2026-05,1\n"A",2026-05,1\n`,
      4,
      /quote in the wrong place/,
    ],
  ];
  for (const [what, text, line, says] of malformed) {
    it(`ING-10 ING-12 ${what}: 400, and the response names line ${line}`, async () => {
      const { status, body } = await send(text);
      expect({ ...body, status }).to.include({
        status: 400,
        code: 'MALFORMED_BODY',
        pointer: `/lines/${line}`,
        line,
      });
      expect(body.detail).to.match(says);
    });
  }

  const unreadable: [what: string, body: Buffer, says: RegExp][] = [
    ['a NUL byte', Buffer.from(`${HEADER}\n${GOOD}\nA\0,2026-05,1\n`), /cannot be read/],
    ['GBK that is declared as UTF-8', Buffer.from(`${HEADER}\n\xb5\xe7`, 'latin1'), /encoding/],
    ['UTF-8 that stops in a character', Buffer.from(`${HEADER}\n电`).subarray(0, -1), /encoding/],
    ['a damaged workbook', Buffer.from('PK\x03\x04 and no more'), /damaged/],
  ];
  for (const [what, bytes, says] of unreadable) {
    it(`ING-10 ING-12 ${what}: 400`, async () => {
      const { status, body } = await send(bytes, { headers: { 'content-type': 'text/csv; charset=utf-8' } });
      expect([status, body.code]).to.deep.equal([400, 'MALFORMED_BODY']);
      expect(body.detail).to.match(says);
    });
  }

  it('ING-7 an endless line, a cell with endless lines, or too many columns: 413, and the response names the limit', async () => {
    const limit = { name: 'lineBytesMax', value: 1024 * 1024 };
    for (const cell of ['x'.repeat(3_000_000), `"${'x\n'.repeat(1_500_000)}`]) {
      const { status, body } = await send(`${HEADER},remark\n${GOOD},\n${GOOD},${cell}`);
      expect([status, body.code, body.limit, body.line]).to.deep.equal([413, 'LINE_TOO_LARGE', limit, 3]);
    }
    const { status, body } = await send(HEADER + ',x'.repeat(800));
    expect([status, body.code, body.limit.value]).to.deep.equal([413, 'PUSH_TOO_LARGE', 702]);
  });
});
