import { readFileSync } from 'node:fs';
import { utils, write } from '@e965/xlsx';
import { expect } from 'chai';
import { linesOf, read, refusalOf } from './read-files.ts';
import { encode, xlsxOf } from './write-files.ts';

const HEAD = ['站号', '账期', '金额'];
const STYLES =
  '<styleSheet><fonts><font><strike val="0"/></font><font><strike/></font></fonts><cellXfs><xf fontId="0"/><xf fontId="1"/><xf fontId="0" numFmtId="2"/></cellXfs><dxfs><dxf><font><strike/></font></dxf></dxfs></styleSheet>';
const FORMULA = '<c s="2"><f>1400/12</f><v>116.666666666667</v></c>';
const inline = (...texts: string[]) =>
  texts.map((text) => `<c t="inlineStr"><is><t>${text}</t></is></c>`).join('');
const data = (...texts: string[]) =>
  texts.map((text) => `<Cell><Data ss:Type="String">${text}</Data></Cell>`).join('');
const xlsxWith = (rows: string) =>
  xlsxOf([{ rows: [] }], {
    parts: {
      'xl/styles.xml': STYLES,
      'xl/sharedStrings.xml': '<sst><si><t>A1</t></si><si><r><rPr><strike/></rPr><t>A2</t></r></si></sst>',
      'xl/worksheets/0.xml': `<worksheet><cols><col min="2" max="2" hidden="1"/><col min="9" max="16384" width="0"/></cols><sheetData><row>${inline(...HEAD)}</row>${rows}</sheetData></worksheet>`,
    },
  });

/** In each file, column B is hidden, A2 is struck, A3 has the height 0, and A4 has a formula. */
const FILES = {
  XLS: () => readFileSync(new URL('marked/marks.xls', import.meta.url)),
  XLSX: () =>
    xlsxWith(`<row>${inline('A1', '202608', '1')}<c s="1"/></row><row>${inline('A2', '202608')}<c s="1"><v>2</v></c></row>
      <row ht="0">${inline('A3', '202608', '3')}</row><row>${inline('A4', '202608')}${FORMULA}</row>`),
  HTML: () => `<html><style><!-- .x {text-decoration:line-through;} --></style><table><col><col style="display:none">
    <tr><td>${HEAD.join('<td>')}<tr style="line-height:0"><td>A1<td>202608<td>1<tr class=x><td>A2<td>202608<td>2
    <tr height=0><td>A3<td>202608<td>3<tr><td>A4<td>202608<td x:num="116.6666667" x:fmla="=1400/12">116.67</table></html>`,
  XML: () => `<Workbook><Styles><Style ss:ID="x"><Font ss:StrikeThrough="1"/></Style><Style ss:ID="f"><NumberFormat ss:Format="Fixed"/></Style></Styles>
    <Worksheet ss:Name="1"><Table><Column ss:Index="2" ss:Hidden="1"/><Row>${data(...HEAD)}</Row><Row>${data('A1', '202608', '1')}</Row>
    <Row ss:StyleID="x">${data('A2', '202608', '2')}</Row><Row ss:Height="0">${data('A3', '202608', '3')}</Row>
    <Row>${data('A4', '202608')}<Cell ss:StyleID="f" ss:Formula="=1400/12"><Data ss:Type="Number">116.6666667</Data></Cell></Row></Table></Worksheet></Workbook>`,
};

describe('files: struck, hidden and calculated cells', () => {
  for (const [format, fileOf] of Object.entries(FILES))
    it(`FIL-11 FIL-5 ${format}: struck and hidden cells are named, and a formula counts as shown`, async () => {
      const { rows, notes } = await read(await fileOf());
      expect(rows.slice(0, 4).map(({ cells }) => cells.amount)).to.deep.equal([
        '1.00',
        '2.00',
        '3.00',
        '116.67',
      ]);
      expect(rows.filter(({ isStruck }) => isStruck).map(({ rowNo }) => rowNo)).to.deep.equal([3]);
      for (const note of ['struck through: row 3.', 'read too: row 4.', 'shown: row 5.', 'ones: column B.'])
        expect(notes).to.contain(note);
    });

  it('FIL-11 a text that is struck within its cell marks the row', async () => {
    const rows = [0, 1].map((no) => `<row><c t="s"><v>${no}</v></c>${inline('202608')}</row>`).join('');
    const html = '<table><tr><td>站号<td>账期<tr><td>A1<td>202608<tr><td><del>A2</del><td>202608</table>';
    for (const file of [await xlsxWith(rows), html])
      expect((await read(file)).rows.map(({ isStruck }) => isStruck)).to.deep.equal([undefined, true]);
  });

  it('FIL-7 the total of rounded formulas may differ by their rounding, and no more', async () => {
    const withTotal = (total: string) =>
      xlsxWith(
        `${`<row>${inline('A1', '202608')}${FORMULA}</row>`.repeat(3)}<row>${inline('合计', '', total)}</row>`,
      );
    expect((await read(await withTotal('350'))).notes).to.contain('add up to 350.01');
    expect((await refusalOf(await withTotal('349.98'))).code).to.equal('TOTAL_MISMATCH');
  });

  it('FIL-5 a formula of an XLS file that was never calculated is not 0', async () => {
    expect((await read(FILES.XLS())).rows[4]!.faults[0]!.message.en).to.contain('without a stored result');
  });

  it('FIL-1 Chinese in a file of Excel 95 is read by its code page', async () => {
    const sheet = utils.aoa_to_sheet([
      ['station', 'month', 'remark'],
      ['A1', 202608, 'NAME'],
    ]);
    const file: Buffer = write(utils.book_new(sheet), { type: 'buffer', bookType: 'biff5' });
    encode('郑伟', 'gbk').copy(file, file.indexOf('NAME'));
    const codePageRecord = file.indexOf(Buffer.from('42000200', 'hex'));
    file.writeUInt16LE(936, codePageRecord + 4);
    expect(await linesOf(file)).to.deep.equal(['A1 2026-08 郑伟']);
  });
});
