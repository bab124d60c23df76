/** Files that are refused as a whole, and what reading costs. */
import { execFile } from 'node:child_process';
import {
  existsSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect } from 'chai';
import { readTable, TABLE_LIMITS } from '../../src/files/read-table.ts';
import { toProblem } from '../../src/http/problem.ts';
import { noteFigure } from '../support/run/figures.ts';
import { FULL_RUN } from '../support/run/full-run.ts';
import { COLUMNS, read, refusalOf } from './read-files.ts';
import { csvOf, xlsxOf } from './write-files.ts';

const HEAD = ['站号', '账期', '备注'];
const csv = (rowCount: number) => `站号,账期\n${'A1,2026-08\n'.repeat(rowCount)}`;
const sheet = (xml: string, parts: Record<string, string> = {}) => xlsxOf([{ rows: [HEAD], xml }], { parts });
const sharing = (rowCount: number, length: number) =>
  sheet('<row><c t="s"><v>0</v></c></row>'.repeat(rowCount), {
    'xl/sharedStrings.xml': `<sst><si><t>${'7'.repeat(length)}</t></si></sst>`,
  });

describe('files: limits', () => {
  it('FIL-8 each kind of bad file has its code and HTTP status', async () => {
    const cases: [string | Buffer, string, number][] = [
      ['', 'NO_FILE', 422],
      ['\n\n', 'NO_ROWS', 422],
      ['站号,账期\n,\n', 'NO_ROWS', 422],
      ['金额\n1.00\n', 'HEADINGS_MISSING', 422],
      [csv(3), 'TOO_MANY_ROWS', 413],
      // The start of an XLS file, of a zip file, of an image and of a PDF; bytes of no encoding.
      [Buffer.from('d0cf11e0a1b11ae100000000', 'hex'), 'UNREADABLE_FILE', 415],
      ['PK\x03\x04 and then nothing', 'UNREADABLE_FILE', 415],
      [Buffer.from([0x89, 0x50, 0x4e, 0x47, 0, 0, 0, 1]), 'UNREADABLE_FILE', 415],
      ['%PDF-1.7\n', 'UNREADABLE_FILE', 415],
      [Buffer.from([0xff, 0xff]), 'UNREADABLE_FILE', 415],
    ];
    for (const [file, code, status] of cases)
      expect(toProblem(await refusalOf(file, { limits: { rowsMax: 2 } }))).to.include({ code, status });
    expect(
      (await read(csv(2), { limits: { rowsMax: 2, bytesMax: Buffer.byteLength(csv(2)) } })).rows,
    ).to.have.length(2);
  });

  it('FIL-8 past a limit, the refusal names it in both languages', async () => {
    expect(TABLE_LIMITS).to.include({ rowsMax: 200_000, bytesMax: 100 * 2 ** 20 });
    const limits = { bytesMax: 2 ** 20, unzippedBytesMax: 60 * 2 ** 20, rowsMax: 1234 };
    const cases: [string | Buffer, string][] = [
      [csv(1235), '1,234'],
      [csv(100_000), '1 MiB'],
      // These rows are refused before the text that they name is looked up.
      [await sheet('<row><c t="s"><v>99</v></c></row>'.repeat(210_000)), '1,234'],
      [`站号,账期\nA1,${'7'.repeat(40_000)}`, '32,767'],
      [await sharing(1, 50_000_000), '32,767'],
      [await sheet('', { 'xl/comments1.xml': ' '.repeat(61 * 2 ** 20) }), '60 MiB'],
      [await sheet('<row r="4000000000"><c><v>1</v></c></row>'), '1,048,576'],
      [await sheet('<row><c r="AAA2"><v>1</v></c></row>'), '702'],
      // Many cells share one long text.
      [await sharing(1000, 30_000), '20,'],
    ];
    for (const [file, limit] of cases) {
      const { kind, detail } = await refusalOf(file, { limits });
      expect(kind).to.equal('too-large');
      for (const text of [detail.en, detail.zh]) expect(text).to.contain(limit);
    }
  });

  it('FIL-8 a damaged XLS file that fills the heap of its library is refused, and this process lives on', async () => {
    const file = readFileSync(join(import.meta.dirname, 'samples/payments/legacy.xls'));
    file[1647] = 0o75;
    file[2730] = 0o345;
    expect((await refusalOf(file)).code).to.equal('UNREADABLE_FILE');
  });

  it('FIL-9 texts that do not fit into memory are read from a temporary file', async () => {
    const rows = Array.from({ length: 400 }, (_, at) => [`A${at}`, '2026-08', `${at}${'备注'.repeat(4000)}`]);
    const table = await read(await xlsxOf([{ rows: [HEAD, ...rows] }], { sharesStrings: true }));
    expect(table.lines).to.deep.equal(rows.map((row) => row.join(' ')));
  });

  it('FIL-9 rows come in groups, more than once, also after the file is gone; no temporary file stays', async () => {
    const folder = mkdtempSync(join(tmpdir(), 'rooftally-test-'));
    const path = join(folder, 'bills.csv');
    writeFileSync(path, csv(20_100));
    const progress: number[] = [];
    {
      await using table = await readTable({ path }, COLUMNS, { onProgress: (count) => progress.push(count) });
      rmSync(folder, { recursive: true });
      for (const _ of [1, 2]) {
        const sizes: number[] = [];
        for await (const group of table.rows()) sizes.push(group.length);
        expect(sizes).to.deep.equal([...Array(40).fill(500), 100]);
      }
    }
    expect(progress.at(-1)).to.equal(20_100);
    await refusalOf(`${csv(20_000)}"`);
    expect(openTemporaryFiles()).to.deep.equal([]);
  });

  it('FIL-9 a small file does not wait for large ones, and a signal ends those that run or wait', async () => {
    const small = await xlsxOf([{ rows: [HEAD, ['A1', '2026-08']] }]);
    const bytes = Buffer.from(csv(5_000_000));
    const stop = new AbortController();
    const options = { signal: stop.signal, limits: { rowsMax: 5_000_000 } };
    const large = Promise.allSettled([1, 2, 3].map(() => readTable({ bytes }, COLUMNS, options)));
    expect((await read(small)).lines).to.deep.equal(['A1 2026-08']);
    stop.abort('stopped');
    expect(await large).to.deep.equal(Array(3).fill({ status: 'rejected', reason: 'stopped' }));
    expect(openTemporaryFiles()).to.deep.equal([]);
  });

  if (FULL_RUN)
    for (const format of ['csv', 'xlsx'])
      it(`FIL-9 200,000 rows of 12 columns need less than 120 MB: ${format}`, async function () {
        this.timeout(300_000);
        const others = [1, 2, 3, 4, 5, 6, 7, 8];
        const rows = Array.from({ length: 200_000 }, (_, at) => [
          `QG-${at}`,
          '2026-08',
          `户主${at}`,
          `${at}.50`,
          ...others.map((one) => `第${one}列 ${at}`),
        ]);
        rows.unshift([...HEAD, '金额', ...others.map((one) => `列${one}`)]);
        const folder = mkdtempSync(join(tmpdir(), 'rooftally-test-'));
        const path = join(folder, 'bills');
        try {
          writeFileSync(
            path,
            format === 'csv'
              ? csvOf(rows, ',', 'minimal', ['\n'])
              : await xlsxOf([{ rows }], { sharesStrings: true }),
          );
          const { stdout } = await promisify(execFile)(process.execPath, [
            join(import.meta.dirname, 'measure-reading.ts'),
            path,
          ]);
          const figures = JSON.parse(stdout);
          noteFigure(`reading 200,000 rows of ${format}`, stdout.trim());
          expect(figures.rowCount).to.equal(200_000);
          expect(figures.extraMb).to.be.below(120);
        } finally {
          rmSync(folder, { recursive: true });
        }
      });
});

/** Only Linux lists them. They have no name in any folder. */
function openTemporaryFiles(): string[] {
  const folder = '/proc/self/fd';
  if (!existsSync(folder)) return [];
  return readdirSync(folder)
    .map((fd) => join(folder, fd))
    .flatMap((link) => (existsSync(link) ? [readlinkSync(link)] : []))
    .filter((path) => path.includes('rooftally-temporary-'));
}
