/** The widths and the date cells of an exported workbook, as a spreadsheet library reads them. */
import { PassThrough, Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { read } from '@e965/xlsx';
import { expect } from 'chai';
import type { Cell } from '../../src/files/write/csv.ts';
import { type SheetLayout, writeXlsx } from '../../src/files/write/xlsx.ts';

async function sheetOf(headings: string[], pages: Cell[][][], layout: SheetLayout = {}) {
  const output = new PassThrough();
  const [bytes] = await Promise.all([
    buffer(output),
    writeXlsx(output, headings, Readable.from(pages), layout),
  ]);
  return Object.values(read(bytes, { cellStyles: true }).Sheets)[0]!;
}
const widthsOf = async (...table: Parameters<typeof sheetOf>) =>
  (await sheetOf(...table))['!cols']?.map(({ width }) => width!);

describe('files: a written workbook', () => {
  it('CON-3 a column fits its heading and its cells, and a Chinese character takes two widths', async () => {
    const row = ['晴耕（东区）光伏有限公司', 'x'.repeat(24), '是', 'y'.repeat(500), '123456789012.00'];
    const [chinese, latin, ofHeading, longest, amount] = (await widthsOf(
      ['a', 'b', '日记账已更新', 'd', 'e'],
      [[row]],
      { hasAmounts: [false, false, false, false, true] },
    ))!;
    expect(chinese).to.equal(latin).and.be.within(25, 30);
    expect(ofHeading).to.be.within(13, 16);
    expect(longest).to.equal(60);
    expect(amount).to.be.above('123,456,789,012.00'.length);
  });

  it('CON-3 short first pages are measured together, and a note below the table widens no column', async () => {
    const pages = [[], [['1', '2']], [['1', 'x'.repeat(30)]], [['A long note. '.repeat(9), null]]];
    const [first, second] = (await widthsOf(['a', 'b'], pages))!;
    expect([first! < 8, second! > 30]).to.deep.equal([true, true]);
  });

  it('CON-3 amounts and times that come after the measured rows have room', async () => {
    const pages = [Array(1_000).fill(['x', '1.00', null]), [['x', '-9999999.99', '2026-10-01 08:00:00']]];
    const [, amount, time] = (await widthsOf(['a', 'b', 'c'], pages, {
      hasAmounts: [false, true],
      dateColumns: [2],
    }))!;
    expect([amount! > '-9,999,999.99'.length, time! > '2026-10-01 08:00:00'.length]).to.deep.equal([
      true,
      true,
    ]);
  });

  it('CON-3 the first rows are sent before the later pages are read', async () => {
    const output = new PassThrough();
    const hasSent = Promise.withResolvers<void>();
    let bytes = 0;
    output.on('data', (piece: Buffer) => {
      bytes += piece.length;
      if (bytes > 10_000) hasSent.resolve();
    });
    async function* pages() {
      yield Array.from({ length: 1_000 }, () => [crypto.randomUUID(), crypto.randomUUID()]);
      yield Array.from({ length: 1_000 }, () => [crypto.randomUUID(), crypto.randomUUID()]);
      await hasSent.promise;
      yield [['last', 'row']];
    }
    await writeXlsx(output, ['a', 'b'], pages());
    expect(bytes).to.be.above(10_000);
  });

  it('CON-3 days and times of a date column are date cells, and all other text stays text', async () => {
    const dates = ['2026-01-01', '2026-12-31 23:59:59', '2028-02-29 00:00:00', '1900-03-01', '9999-12-31'];
    const texts = ['长期', '2026-10', '2026-02-30', '2026-13-01', '1899-12-31', '2026-04-01 – 2026-04-03'];
    const rows = [...dates, ...texts].map((one) => [one, one]);
    const sheet = await sheetOf(['Day', 'Contract'], [rows], { dateColumns: [0] });
    const column = (name: string) =>
      rows.map((_, at) => `${sheet[`${name}${at + 2}`].t} ${sheet[`${name}${at + 2}`].w}`);
    expect(column('A')).to.deep.equal([...dates.map((one) => `n ${one}`), ...texts.map((one) => `s ${one}`)]);
    expect(column('B')).to.deep.equal(rows.map(([one]) => `s ${one}`));
    expect(sheet.A2.v).to.equal(46_023);
  });

  it('LST-2 a table with equal widths names no column', async () => {
    expect(await widthsOf(['a'], [[['x'.repeat(30)]]], { hasEqualWidths: true })).to.equal(undefined);
  });
});
