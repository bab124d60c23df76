/**
 * Features that only workbooks have. In their XML, `<c r="B3">` is a cell, `<v>` its value and `<f>` its formula. The type `t` is
 * a number by default, `inlineStr` or `str` a text, `d` a date, `b` a truth value and `e` an error.
 */
import { expect } from 'chai';
import { linesOf, read, refusalOf } from './read-files.ts';
import { dayNumber, encode, legacyOf, type TestSheet, xlsxOf } from './write-files.ts';

const HEAD = ['站号', '账期', '金额', '备注', '付款时间'];
const WRITERS = {
  xlsx: xlsxOf,
  xls: async (sheets: readonly TestSheet[]) => legacyOf('biff8', sheets),
  xml: async (sheets: readonly TestSheet[]) => legacyOf('xlml', sheets),
};

describe('files: workbooks', () => {
  for (const [format, write] of Object.entries(WRITERS))
    it(`FIL-1 FIL-4 FIL-6 ${format}: all visible sheets with the table are read; merged cells fill their rows, except amounts`, async () => {
      const { layout, lines, rows, notes } = await read(
        await write([
          { name: '草稿', isHidden: true, rows: [HEAD, ['A9', '2026-08', 9]] },
          {
            name: '说明',
            rows: [
              ['站号', '必填'],
              ['账期', '必填'],
            ],
          },
          {
            name: '八月',
            rows: [
              [null, '电费明细'],
              [null, ...HEAD],
              [null, 'A1', '2026-08', 1, 'ok'],
              [null, null, '2026-09', 2],
              [null, 'A2', '2026-08', 3],
              [null, 'A3', '2026-08'],
            ],
            merges: ['B1:F1', 'B3:B4', 'E3:E4', 'D5:D6'],
          },
          {
            name: '补发',
            rows: [
              ['账期', '电站', null],
              [null, '站号', '颜色'],
              ['2026-07', { number: 12, format: '0000' }, 'red'],
            ],
            merges: ['A1:A2', 'B1:C1'],
          },
        ]),
      );
      expect(layout.format).to.equal(format);
      expect(lines).to.deep.equal([
        'A1 2026-08 1.00 ok',
        'A1 2026-09 2.00 ok',
        'A2 2026-08 !amount',
        'A3 2026-08 !amount',
        '0012 2026-07',
      ]);
      expect(rows[2]!.faults[0]!.message.en).to.contain('merged');
      expect(layout.columns.map(({ heading }) => heading)).to.deep.equal([...HEAD, '电站 站号', '电站 颜色']);
      expect(rows[4]).to.deep.include({
        sheet: '补发',
        rowNo: 3,
        written: [null, '2026-07', null, null, null, '0012', 'red'],
      });
      expect(notes).to.contain('Hidden sheets were not read: “草稿”').and.contain('“说明” was not read');
    });

  it('FIL-1 the date formats that a Chinese Excel has built in are dates, also in the 1904 system', async () => {
    const date = (format: number | string) => ({ number: dayNumber('2026-08-01T00:00:00', true), format });
    const sheets = [{ rows: [HEAD, ['A1', date(57), null, null, date(31)]] }];
    // The library that writes XLS knows no such format, so the format 14 (m/d/yy) is replaced in its bytes.
    const xls = legacyOf(
      'biff8',
      [{ rows: [HEAD, ['A1', date('m/d/yy'), null, null, date('m/d/yy')]] }],
      true,
    );
    const style = Buffer.from('e000140000000e00', 'hex');
    expect(xls.includes(style)).to.equal(true);
    for (let at = xls.indexOf(style); at !== -1; at = xls.indexOf(style)) xls[at + 6] = 57;
    for (const file of [await xlsxOf(sheets, { is1904: true }), xls])
      expect(await linesOf(file)).to.deep.equal(['A1 2026-08 2026-07-31T16:00:00.000Z']);
  });

  it('FIL-1 FIL-5 XLSX: formulas, errors, rich texts, truth values, ISO dates and hidden rows', async () => {
    const month = '<c t="str"><f>X</f><v>2026-08</v></c>';
    const xml = [
      `<row><c><v>860101</v></c>${month}<c><f>0.1+0.2</f><v>0.30000000000000004</v></c><c t="b"><v>1</v></c><c t="d"><v>2026-10-31T14:30:59Z</v></c></row>`,
      `<row hidden="1"><c t="inlineStr"><is><r><t> A</t></r><r><t>_x0031_</t></r><rPh><t>x</t></rPh></is></c>${month}<c t="str"><f>""</f><v></v></c></row>`,
      `<row><c><v>1.2345678901234568E+17</v></c>${month}<c t="e"><f>NA()</f><v>#N/A</v></c></row>`,
      `<x:row><x:c><x:v>7</x:v></x:c>${month}<x:c><x:f>1+1</x:f><x:v/></x:c></x:row><row r="1048576"/>`,
    ].join('');
    const { lines, rows, notes } = await read(await xlsxOf([{ rows: [HEAD], xml }]));
    expect(lines).to.deep.equal([
      '860101 2026-08 0.30 TRUE 2026-10-31T06:30:59.000Z',
      'A1 2026-08',
      '2026-08 !station !amount',
      '7 2026-08 !amount',
    ]);
    expect(rows[2]!.faults[0]!.message.en).to.contain('lost its last digits');
    expect(rows[3]!.faults[0]!.message.en).to.contain('formula without a stored result');
    expect(notes).to.contain('Hidden rows were read too: row 3.');
  });

  it('FIL-1 HTML: spans, missing end tags and exact numbers; a page that was cut off is refused', async () => {
    const page = `<meta charset=gb2312><style>td{}</style><h1>回单</h1><TABLE>
      <tr><th rowspan=2>站号<th colspan=2>明细<tr><th>账期<th>金额
      <tr><td rowspan=2><b>A</b>1<td>2026-08<td x:num="1234.56">1,235
      <tr><td x:num="46266">Sep-26<td>&yen;2
      <tr><td colspan=2>合计<td>1236.56</TABLE>`;
    const { lines, notes } = await read(encode(page, 'gbk'));
    expect(lines).to.deep.equal(['A1 2026-08 1234.56', 'A1 2026-09 2.00']);
    expect(notes).to.contain('agrees');
    expect((await refusalOf(page.slice(0, page.lastIndexOf('<tr>')))).code).to.equal('UNREADABLE_FILE');
  });
});
