import { utils, write } from '@e965/xlsx';
import { expect } from 'chai';
import { keepingRows } from '../../src/files/kept-rows.ts';
import { readTable } from '../../src/files/read-table.ts';
import type { ReadOptions } from '../../src/files/table.ts';
import { allRows, COLUMNS, refusalOf } from './read-files.ts';
import { xlsxOf } from './write-files.ts';

/** Column A is empty, so a column's position in the table differs from its position in the sheet. */
const ROWS = [
  [null, '站号', '账期', '金额'],
  [null, 'A1', '2026-08', '1'],
  [null, 'A2', '2026-08', '2'],
];

const note = (ref: string, text: string, authorId = 0) =>
  `<comment ref="${ref}" authorId="${authorId}"><text><r><t>${text}</t></r></text></comment>`;
const xlsxWith = (notes: string, threads = '') =>
  xlsxOf([{ rows: ROWS }], {
    parts: {
      'xl/worksheets/_rels/0.xml.rels': `<Relationships><Relationship Type="x/comments" Target="../notes.xml"/><Relationship Type="x/threadedComment" Target="../threads.xml"/></Relationships>`,
      'xl/notes.xml': `<comments><authors><author>会计</author><author>tc={1}</author></authors><commentList>${notes}</commentList></comments>`,
      'xl/threads.xml': `<ThreadedComments>${threads}</ThreadedComments>`,
    },
  });

async function commentsOf(bytes: Buffer, options: ReadOptions = {}) {
  await using table = await readTable({ bytes }, COLUMNS, options);
  return { rows: (await allRows(keepingRows(table))).map((row) => row.comments), margins: table.margins };
}

describe('files: comments on cells', () => {
  it('FIL-15 a note belongs to its cell, without its author', async () => {
    const notes = note('B3', '会计:\n房子已卖') + note('D3', '停发：\n10月起') + note('B2', '会计:\n');
    expect((await commentsOf(await xlsxWith(notes))).rows).to.deep.equal([
      undefined,
      [
        { at: 0, text: '房子已卖' },
        { at: 2, text: '停发：\n10月起' },
      ],
    ]);
  });

  it('FIL-15 a thread is read once, with its replies', async () => {
    const thread = ['卖了吗', '卖了'].map(
      (text) => `<threadedComment ref="C2"><text>${text}</text></threadedComment>`,
    );
    const { rows } = await commentsOf(
      await xlsxWith(note('C2', '[Threaded comment] 卖了吗', 1), thread.join('')),
    );
    expect(rows[0]).to.deep.equal([{ at: 1, text: '卖了吗\n卖了' }]);
  });

  it('FIL-15 no comment is lost beside the table, on a heading or below the rows', async () => {
    const file = await xlsxWith(note('H2', '已故') + note('D1', '含税') + note('A9', '全部停发'));
    expect(await commentsOf(file)).to.deep.equal({
      rows: [[{ at: 2, text: '已故' }], undefined],
      margins: [['批注 / Comment (D): 含税'], ['批注 / Comment (A): 全部停发']],
    });
  });

  it('FIL-15 the XML spreadsheet format has comments too', async () => {
    const sheet = utils.aoa_to_sheet(ROWS);
    sheet.B3.c = [{ a: '会计', t: '会计:\n房子已卖' }];
    const file = write({ SheetNames: ['A'], Sheets: { A: sheet } }, { type: 'buffer', bookType: 'xlml' });
    expect((await commentsOf(file)).rows).to.deep.equal([undefined, [{ at: 0, text: '房子已卖' }]]);
  });

  it('FIL-15 an XLS file has comments too', async () => {
    const sheet = utils.aoa_to_sheet(ROWS);
    // The library writes only ASCII in the comments of this format.
    sheet.B3.c = [{ a: 'Li', t: 'Li:\nSold' }];
    const file = write({ SheetNames: ['A'], Sheets: { A: sheet } }, { type: 'buffer', bookType: 'biff8' });
    expect((await commentsOf(file)).rows).to.deep.equal([undefined, [{ at: 0, text: 'Sold' }]]);
  });

  it('FIL-15 the comments of an upload are limited, and those of a partner’s push are not read', async () => {
    const file = await xlsxWith(note('D1', '含税') + note('B2', '长'.repeat(30_000)).repeat(170));
    expect(await commentsOf(file, { refuseShortRows: true })).to.deep.equal({
      rows: [undefined, undefined],
      margins: [],
    });
    expect((await refusalOf(file)).message).to.include('characters in comments');
  });
});
