/**
 * Reads the table files that people upload: cells as spreadsheet programs write them, and files with errors.
 *
 * Times without a zone are those of Shanghai, eight hours ahead of the expected UTC times. Workbooks are written as
 * XML: `<c r="B3">` is a cell, `<v>` its value and `<f>` its formula. The type `t` is a number by default, `inlineStr`
 * a text, `s` a shared text, `d` a date, `b` a truth value and `e` an error. Columns A to D are `COLUMNS`.
 */

import { PassThrough } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { mock } from 'node:test';
import { expect } from 'chai';
import { ZipFile } from 'yazl';
import { writeXlsx } from '../../src/control/export/xlsx.ts';
import { type ColumnKind, valueOfCell } from '../../src/control/import/column-kinds.ts';
import { type FileCell, readFileCells } from '../../src/control/import/file-cells.ts';
import { readTableFile, TABLE_FILE_BYTES_MAX } from '../../src/control/read-table-file.ts';
import { Problem } from '../../src/http/problem.ts';

const COLUMNS = {
  orderBillId: { kind: 'text', required: true },
  amount: { kind: 'amount' },
  billYearMonth: { kind: 'month' },
  updateTime: { kind: 'time' },
} as const;

const read = (file: string | Buffer, rowsMax = 100) =>
  readTableFile(Buffer.from(file as string), { columns: COLUMNS, rowsMax });

async function refusalOf(file: string | Buffer): Promise<Problem> {
  const refused = await read(file).catch((error: unknown) => error);
  expect(refused).to.be.instanceOf(Problem);
  return refused as Problem;
}

/** Creates a workbook with these cells, as XML, below the headings. */
async function sheet(cells: string, more: Record<string, string> = {}): Promise<Buffer> {
  const output = new PassThrough();
  const whole = buffer(output);
  async function* nothing() {}
  await writeXlsx(output, ['Order bill', 'Amount', 'Month', 'Changed at'], nothing());
  return repack(
    await whole,
    { 'xl/worksheets/sheet1.xml': (xml) => xml.replace('</sheetData>', `${cells}</sheetData>`) },
    more,
  );
}

/** Creates a workbook in which many cells share one long text. */
async function sharingSheet(rows: number, length: number): Promise<Buffer> {
  const cells = Array.from({ length: rows }, (_, at) => {
    const row = at + 2;
    return `<row r="${row}"><c r="A${row}" t="s"><v>0</v></c></row>`;
  });
  const type = 'http://schemas.openxmlformats.org/officeDocument/2006/relationships/sharedStrings';
  const relation = `<Relationship Id="shared" Type="${type}" Target="sharedStrings.xml"/>`;
  return repack(
    await sheet(cells.join('')),
    {
      'xl/_rels/workbook.xml.rels': (xml) => xml.replace('</Relationships>', `${relation}</Relationships>`),
    },
    { 'xl/sharedStrings.xml': `<sst><si><t>${'7'.repeat(length)}</t></si></sst>` },
  );
}

/** Copies a workbook, with `changes` applied to the named files in it, and with the files of `more` added. */
async function repack(
  xlsx: Buffer,
  changes: Record<string, (xml: string) => string>,
  more: Record<string, string>,
): Promise<Buffer> {
  const { fromBufferPromise } = await import('yauzl');
  const source = await fromBufferPromise(xlsx, { lazyEntries: true });
  const zip = new ZipFile();
  for await (const entry of source.eachEntry()) {
    const xml = (await buffer(await source.openReadStreamPromise(entry))).toString();
    zip.addBuffer(Buffer.from(changes[entry.fileName]?.(xml) ?? xml), entry.fileName);
  }
  for (const [path, text] of Object.entries(more)) zip.addBuffer(Buffer.from(text), path);
  zip.end();
  return buffer(zip.outputStream);
}

describe('control: table files', () => {
  it('CON-21 headings are recognised in both languages and by their API name; other columns are reported, and empty rows skipped', async () => {
    for (const [bill, amount] of [
      ['Order bill', 'AMOUNT '],
      ['付款单明细编号', '金额'],
      ['orderBillId', 'amount'],
    ]) {
      const { rows, ignoredHeadings } = await read(
        `Paid in October\n${bill},Colour,${amount}\n\n7,red,"1,234.5"\n`,
      );
      expect(ignoredHeadings).to.deep.equal(['Colour']);
      expect(rows).to.deep.equal([
        {
          rowNo: 4,
          cells: { orderBillId: '7', amount: '1234.50', billYearMonth: null, updateTime: null },
          faults: [],
        },
      ]);
    }
  });

  it('CON-21 a CSV file can have the encodings that Excel saves: UTF-8, GB 18030, UTF-16 with tabs', async () => {
    // The same headings as below, in GB 18030.
    const gb = Buffer.concat([
      Buffer.from('b8b6bfeeb5a5c3f7cfb8b1e0bac5', 'hex'),
      Buffer.from(','),
      Buffer.from('bdf0b6ee', 'hex'),
      Buffer.from('\r\n7,1.00\r\n'),
    ]);
    const utf16 = Buffer.from('\ufeff付款单明细编号\t金额\r\n7\t1.00\r\n', 'utf16le');
    for (const file of [Buffer.from('\ufeff付款单明细编号,金额\r\n\t7,1.00\r\n'), gb, utf16]) {
      const { rows } = await read(file);
      expect(rows[0]!.cells).to.include({ orderBillId: '7', amount: '1.00' });
    }
  });

  it('CON-21 PAY-10 numbers and dates of a spreadsheet are converted back to the original amounts, months and times', async () => {
    const { rows } = await read(
      await sheet(
        '<row r="3"><c r="A3"><v>860101</v></c><c r="B3"><f>0.1+0.2</f><v>0.30000000000000004</v></c>' +
          '<c r="C3" t="inlineStr"><is><t>2026年10月</t></is></c><c r="D3" t="d"><v>2026-10-31T14:30:00Z</v></c></row>',
      ),
    );
    expect(rows).to.deep.equal([
      {
        rowNo: 3,
        cells: {
          orderBillId: '860101',
          amount: '0.30',
          billYearMonth: '2026-10',
          // A date cell has no zone, although its XML ends in Z. So it means 14:30 in Shanghai.
          updateTime: '2026-10-31T06:30:00.000Z',
        },
        faults: [],
      },
    ]);
  });

  it('CON-21 a cell that lost digits, has a formula error or is not an amount is reported with its address', async () => {
    const { rows } = await read(
      await sheet(
        '<row r="2"><c r="A2"><v>1.2345678901234568E+17</v></c><c r="B2" t="e"><f>NA()</f><v>#N/A</v></c></row>' +
          '<row r="3"><c r="B3"><v>1.005</v></c><c r="D3" t="inlineStr"><is><t>2026-02-30</t></is></c></row>',
      ),
    );
    expect(rows.map((row) => row.faults.map((fault) => fault.cell))).to.deep.equal([
      ['A2', 'B2'],
      ['A3', 'B3', 'D3'],
    ]);
    expect(rows[0]!.faults[0]!.message.en).to.contain('Order bill is a number that lost its last digits');
    expect(rows[0]!.faults[1]!.message.zh).to.contain('#N/A');
    const csv = await read('Order bill\n1.23457E+17\n');
    expect(csv.rows[0]!.faults[0]!.cell).to.equal('A2');
  });

  it('CON-21 a date that does not exist, or is impossible for a payment, is an error of its cell only', async () => {
    // The style of these cells is a date format. The first number is too large for a date.
    const file = await repack(
      await sheet(
        '<row r="2"><c r="A2"><v>7</v></c><c r="C2" s="1"><v>3715220002</v></c></row>' +
          '<row r="3"><c r="A3"><v>8</v></c><c r="D3" s="1"><v>0</v></c></row>' +
          '<row r="4"><c r="A4"><v>9</v></c><c r="D4" s="1"><v>46326</v></c></row>',
      ),
      { 'xl/styles.xml': (xml) => xml.replace('numFmtId="4"', 'numFmtId="14"') },
      {},
    );
    const { rows } = await read(file);
    expect(rows.map((row) => row.faults.map((fault) => fault.cell))).to.deep.equal([['C2'], ['D3'], []]);
    // Day 46326 of a spreadsheet is 2026-10-31.
    expect(rows[2]!.cells.updateTime).to.equal('2026-10-30T16:00:00.000Z');
    const csv = await read('Order bill,Changed at\n7,0000-01-01\n7,2206-02-01\n');
    expect(csv.rows.map((row) => row.faults[0]?.cell)).to.deep.equal(['B2', 'B3']);
  });

  it('CON-21 each form in which a spreadsheet program writes a value is read or refused', () => {
    // The kind of column, the cell, and the value that is read; null means refused.
    const cases: [ColumnKind, NonNullable<FileCell>, string | null][] = [
      ['text', { number: '999999999999999' }, '999999999999999'],
      ['text', { number: '1E+15' }, null],
      ['text', '1e+17', null],
      ['text', '007', '007'],
      ['text', '1E+17A', '1E+17A'],
      ['text', 'was #N/A', 'was #N/A'],
      ['text', '#N/A before', '#N/A before'],
      ['text', { date: '2026-10-01T09:05:00' }, '2026-10-01T09:05:00'],
      ['month', '12026-10', null],
      ['month', '2026-101', null],
      ['time', { number: '46326' }, null],
      ['time', '2026-03-04 9:05 PM', null],
      ['time', '12026-03-04', null],
      ['text', { date: '2026-10-01T00:00:00' }, '2026-10-01'],
      ['amount', '1,234,567.8', '1234567.80'],
      ['amount', '12,50', null],
      ['amount', { number: '1.2E+3' }, '1200.00'],
      ['amount', { date: '2026-10-01T00:00:00' }, null],
      ['month', '2026/3', '2026-03'],
      ['month', '2026.03', '2026-03'],
      ['month', { number: '202603' }, '2026-03'],
      ['month', { date: '2026-03-01T00:00:00' }, '2026-03'],
      ['month', '2026-13', null],
      ['month', '2026.10', '2026-10'],
      ['month', { number: '2026.11' }, '2026-11'],
      // This could be January, or October without its last zero.
      ['month', { number: '2026.1' }, null],
      ['month', '2026.1', null],
      ['month', '2026-1', '2026-01'],
      ['text', { number: '-1E+15' }, null],
      ['text', { number: '0.30000000000000004' }, '0.3'],
      ['text', 'A1E+17', 'A1E+17'],
      ['text', '#GETTING_DATA', null],
      ['amount', '123,456', '123456.00'],
      ['amount', '1234,567', null],
      // Times must lie in the years 2000 to 2099, in UTC.
      ['time', '2000.1.1 8:00', '2000-01-01T00:00:00.000Z'],
      ['time', '2000-01-01 7:59', null],
      ['time', '2099-12-31T23:59:59.000Z', '2099-12-31T23:59:59.000Z'],
      ['time', '2099-12-31T23:00-01:00', null],
      ['time', '2026-03-04 25:00', null],
      ['time', '2026/3/4 9:05:06', '2026-03-04T01:05:06.000Z'],
      ['time', '2026年3月4日', '2026-03-03T16:00:00.000Z'],
      ['time', '2026-03-04T09:05:00+01:00', '2026-03-04T08:05:00.000Z'],
    ];
    for (const error of [
      '#N/A',
      '#REF!',
      '#VALUE!',
      '#DIV/0!',
      '#NAME?',
      '#NUM!',
      '#NULL!',
      '#SPILL!',
      '#CALC!',
    ])
      cases.push(['text', error, null]);
    for (const [kind, cell, value] of cases) {
      const found = valueOfCell(cell, kind);
      expect('value' in found ? found.value : null, JSON.stringify(cell)).to.equal(value);
    }
  });

  it('CON-21 a file can have 5 MiB and as many rows as allowed, and is read for at most 30 seconds', async () => {
    expect(TABLE_FILE_BYTES_MAX).to.equal(5 * 1_024 * 1_024);
    const timers = mock.method(globalThis, 'setTimeout');
    const { rows } = await read('*Order bill\n7\n\n8\n', 2).finally(() => timers.mock.restore());
    expect(rows).to.have.length(2);
    expect(timers.mock.calls.map((call) => call.arguments[1])).to.include(30_000);
  });

  it('CON-21 a file that is unreadable or has no headings or rows is refused with instructions', async () => {
    const cases: [string | Buffer, string][] = [
      ['', 'NO_FILE'],
      ['Amount\n1.00\n', 'HEADINGS_MISSING'],
      ['Order bill,Amount\n', 'NO_ROWS'],
      ['Order bill,orderBillId\n7,7\n', 'HEADING_TWICE'],
      ['Order bill,Amount\n"7,1.00\n', 'MALFORMED_CSV'],
      [`Order bill\n${'7\n'.repeat(101)}`, 'TOO_MANY_ROWS'],
      // An old XLS file, a broken ZIP file, and a PNG image.
      [Buffer.from('d0cf11e0a1b11ae100000000', 'hex'), 'UNREADABLE_FILE'],
      [Buffer.from('PK\x03\x04 and then nothing'), 'UNREADABLE_FILE'],
      [Buffer.from([0x89, 0x50, 0x4e, 0x47, 0, 0, 0, 1]), 'UNREADABLE_FILE'],
    ];
    for (const [file, code] of cases) expect((await refusalOf(file)).code).to.equal(code);
    expect((await refusalOf('Amount\n1.00\n')).detail.zh).to.contain('付款单明细编号');
  });

  it('CON-21 a small file that expands to a huge one, repeats a long text or names a distant row is refused and does not crash the server', async () => {
    // A file may unpack to 80 MiB, and its cells may have about 20 million characters together.
    const bomb = await sheet('', { 'xl/comments1.xml': ' '.repeat(90 * 2 ** 20) });
    expect(bomb.length).to.be.lessThan(200_000);
    expect((await refusalOf(bomb)).code).to.equal('FILE_TOO_LARGE');
    const far = await sheet('<row r="4000000000"><c r="A4000000000"><v>1</v></c></row>');
    expect((await refusalOf(far)).code).to.equal('FILE_TOO_LARGE');
    const wide = await sheet('<row r="2"><c r="XFD2"><v>1</v></c></row>');
    expect((await refusalOf(wide)).code).to.equal('FILE_TOO_LARGE');
    expect((await refusalOf(await sharingSheet(250, 100_000))).code).to.equal('FILE_TOO_LARGE');
    const emptyRowBelow = await sheet('<row r="2"><c r="A2"><v>7</v></c></row><row r="1048576"/>');
    expect((await read(emptyRowBelow)).rows).to.have.length(1);
    expect((await read('Order bill\n7\n')).rows).to.have.length(1);
  });

  it('CON-21 a refusal names only the missing headings, and headings below the eleventh line are not found', async () => {
    const columns = { ...COLUMNS, amount: { kind: 'amount', required: true } } as const;
    const file = Buffer.from(`Amount\n${'Title\n'.repeat(10)}Order bill,Amount\n7,1\n`);
    const refused = await readTableFile(file, { columns, rowsMax: 1 }).catch((error) => error);
    expect(refused).to.include({ status: 422, code: 'HEADINGS_MISSING' });
    expect(refused.detail.en).to.contain('missing: “Order bill”.');
  });

  it('CON-21 ten lines may stand above the headings, and headings of older exports are recognised', async () => {
    const file = Buffer.from(`${'Title\n'.repeat(10)}＊合作方电站编码,我方 电站编码\na,b\n`);
    const columns = { partnerStationNo: { kind: 'text' }, platformStationNo: { kind: 'text' } } as const;
    expect((await readTableFile(file, { columns, rowsMax: 1 })).rows).to.deep.equal([
      { rowNo: 12, cells: { partnerStationNo: 'a', platformStationNo: 'b' }, faults: [] },
    ]);
  });

  it('CON-21 cells are trimmed, keep their seconds, and show truth values as the sheet does', async () => {
    const file = await sheet(
      '<row r="2"><c r="A2" t="b"><v>1</v></c><c r="C2" t="inlineStr"><is><t> a </t></is></c>' +
        '<c r="D2" t="d"><v>2026-10-31T14:30:59Z</v></c></row>',
    );
    expect(await readFileCells(file)).to.have.deep.nested.property('rows[1]', [
      'TRUE',
      null,
      'a',
      { date: '2026-10-31T14:30:59' },
    ]);
  });

  it('CON-21 tabs separate the cells only if the first line has a tab and no comma', async () => {
    for (const [text, rows] of [
      ['a\tb', [['a', 'b']]],
      ['a\tb, ', [['a\tb', null]]],
      [
        'a\tb\n1,5\t2',
        [
          ['a', 'b'],
          ['1,5', '2'],
        ],
      ],
      ['a\n1\t2', [['a'], ['1\t2']]],
    ] as const)
      expect(await readFileCells(Buffer.from(text)), text).to.deep.equal({ rows });
  });

  it('CON-21 each kind of bad file has its HTTP status, and a wrong quote is reported with its line', async () => {
    // ZZ is the last allowed column. Row 100,000 is too far for a cell, and row 10,000,000 even for an empty row.
    const withCell = (column: string, row: number) =>
      sheet(`<row r="${row}"><c r="${column}${row}"><v>1</v></c></row>`);
    expect(await readFileCells(await withCell('ZZ', 2))).to.have.property('rows');
    expect(await readFileCells(await withCell('AAA', 2))).to.include({ status: 413 });
    expect(await readFileCells(await withCell('A', 100_000))).to.include({ status: 413 });
    expect(await readFileCells(await sheet('<row r="10000000"/>'))).to.include({ status: 413 });
    expect(await readFileCells(Buffer.from([0xff, 0xff]))).to.include({ status: 415 });
    expect(await readFileCells(Buffer.from('a\nb\nc"d\n')))
      .to.include({ status: 422 })
      .and.have.nested.property('detail.en')
      .that.matches(/^Line 3 /);
  });
});
