/** Text in exported files stays the same text when a spreadsheet opens them. */
import { PassThrough, Readable } from 'node:stream';
import { buffer, text } from 'node:stream/consumers';
import { expect } from 'chai';
import { fromBufferPromise } from 'yauzl';
import { fieldOf } from '../../src/files/write/csv.ts';
import { writeXlsx } from '../../src/files/write/xlsx.ts';

/** The texts in the XML of the first sheet, without the heading. */
async function storedTexts(cells: readonly string[]): Promise<string[]> {
  const xml = await writtenPart('sheet1.xml', cells);
  return [...xml.matchAll(/<t [^>]*>([^<]*)/g)].map((found) => found[1]!).slice(1);
}

async function writtenPart(name: string, cells: readonly string[]): Promise<string> {
  const output = new PassThrough();
  const [bytes] = await Promise.all([buffer(output), writeXlsx(output, ['h'], Readable.from([[cells]]))]);
  const zip = await fromBufferPromise(bytes);
  for await (const entry of zip.eachEntry()) {
    if (entry.fileName.endsWith(name)) return text(await zip.openReadStreamPromise(entry));
  }
  throw new Error(`The file has no ${name}`);
}

describe('files: written text', () => {
  it('CON-3 no part of a CSV cell begins a formula where semicolons separate', () => {
    for (const cell of ['a;=1111*3;b', 'a;;+1', 'a;"=1', 'a; @b', 'a\n-1+2', '=1;＝2']) {
      const parts = `x,${fieldOf(cell)}`.split(/[;\r\n]/);
      for (const part of parts) expect(part, cell).not.to.match(/^[" ]*[=+\-@＝]/);
    }
    expect(fieldOf('a;=1111*3;b')).to.equal('"a;\t=1111*3;b"');
    expect(fieldOf('a;b=1')).to.equal('"a;b=1"');
  });

  it('CON-3 a workbook has the view to which its sheets refer', async () => {
    expect(await writtenPart('workbook.xml', ['a'])).to.contain('<workbookView/></bookViews><sheets>');
  });

  it('CON-3 text that looks like an escape of XLSX is escaped itself', async () => {
    expect(await storedTexts(['A_x0041_B', '_x0041_x004a_', 'a_x_b'])).to.deep.equal([
      'A_x005F_x0041_B',
      '_x005F_x0041_x005F_x004a_',
      'a_x_b',
    ]);
  });

  it('CON-3 a cell of XLSX is cut at 32,767 characters, visibly and not within a character', async () => {
    const longest = 'a'.repeat(32_767);
    expect(await storedTexts([longest, `${longest}b`, `${longest.slice(2)}𠮷b`])).to.deep.equal([
      longest,
      `${longest.slice(1)}…`,
      `${longest.slice(2)}…`,
    ]);
  });
});
