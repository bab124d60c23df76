/**
 * Exports lists as files and reads them with a spreadsheet library.
 *
 * Tests with `download` use HTTP and one difference with awkward values: a partner's name that is a formula, a station
 * number that a spreadsheet would round, and a name with comma and quotes. In CSV, a leading tab makes a spreadsheet
 * treat a value as text. The other tests call the parts directly: `writeXlsx` takes pages of rows, `readCell` gives
 * the value of one column of a list's item, and `fieldOf` gives a value as CSV.
 */

import { createHash } from 'node:crypto';
import { PassThrough, Writable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { finished } from 'node:stream/promises';
import { setImmediate } from 'node:timers/promises';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { expect } from 'chai';
import readXlsx from 'read-excel-file/node';
import { fromBufferPromise } from 'yauzl';
import { readCell } from '../../src/api/cells.ts';
import { dispositionOf, sendTable, serveList } from '../../src/api/serve-list.ts';
import { fieldOf } from '../../src/files/write/csv.ts';
import { ClientDisconnectedError, write } from '../../src/files/write/write.ts';
import { writeXlsx } from '../../src/files/write/xlsx.ts';
import { type ControlPlane, startControlPlane } from '../support/api/control-plane.ts';
import type { TestStore } from '../support/database/database.ts';
import { Audits, Differences } from '../support/database/tables.ts';
import { makeEngine, openToyStore } from '../support/engine/engine.ts';
import { insertRow, insertRows, makeMapping, makePartner } from '../support/rows/factory.ts';
import { FULL_RUN, sizeOf } from '../support/run/full-run.ts';

const FORMULA = '=HYPERLINK("http://x","杨")';
const LONG_NO = '123456789012345678';
const ROWS = sizeOf({ short: 5_000, full: 500_000 });
/**
 * The additional memory that an export may hold. At the full size, a server that holds the whole list would need far
 * more.
 */
const GROWTH_MAX_BYTES = 30 * 2 ** 20;
/** The memory is measured whenever so many more bytes have arrived. */
const MEASURED_EVERY_BYTES = 2 ** 20;

/** Resident memory would mostly show garbage, because a test's process lacks the launcher's limits for it. */
function heldBytes(): number {
  setFlagsFromString('--expose-gc');
  runInNewContext('gc')();
  const { heapUsed, external } = process.memoryUsage();
  return heapUsed + external;
}

const NOTES = { en: 'notes', zh: '备注' };

describe('control: exports', () => {
  let testStore: TestStore;
  let plane: ControlPlane;
  let partnerOrgId: string;

  before(async () => {
    testStore = await openToyStore();
    plane = await startControlPlane({ engine: makeEngine(testStore.store).engine });
    partnerOrgId = (await makePartner(testStore.store, { name: FORMULA })).partnerOrgId;
    const { platformStationId } = await makeMapping(testStore.store, partnerOrgId, {
      partner_station_no: LONG_NO,
      household_name: 'Li, "Ming"',
    });
    await insertRow(testStore.store, Differences, {
      partner_org_id: partnerOrgId,
      station_id: platformStationId,
      share_month: '2026-10',
      project_company_id: 1,
      status: 'MISMATCHED',
      partner_rent: '20.00',
      platform_rent: '170.50',
      diff_rent: '-150.50',
    });
  });
  after(async () => {
    await plane.close();
    await testStore.drop();
  });

  const download = (path: string, headers: Record<string, string> = {}) =>
    fetch(`${plane.url}/admin/api/v1${path}`, {
      headers: { authorization: 'Bearer test-admin-token-0123456789', ...headers },
    });

  it('CON-3 CSV files have a byte order mark, headings in the reader’s language, and no text that is executed or rounded', async () => {
    const answer = await download('/differences?status=MISMATCHED&format=csv', {
      'accept-language': 'zh-CN,zh;q=0.9',
    });
    expect(answer.headers.get('content-type')).to.equal('text/csv; charset=utf-8');
    expect(answer.headers.get('content-disposition')).to.contain('differences.csv');
    const bytes = Buffer.from(await answer.arrayBuffer());
    expect([...bytes.subarray(0, 3)]).to.deep.equal([0xef, 0xbb, 0xbf]);
    const [headings, row, ...rest] = bytes.toString('utf8').slice(1).split('\r\n');
    expect(headings).to.match(/^账期,合作方,/);
    expect(row).to.contain(`"\t${FORMULA.replaceAll('"', '""')}"`);
    expect(row).to.contain(`"\t${LONG_NO}"`).and.to.contain('"Li, ""Ming"""').and.to.contain(',-150.50,');
    expect(rest).to.deep.equal(['']);
  });

  it('CON-3 files contain words instead of codes; the requested language comes before that of the browser', async () => {
    for (const [language, word] of [
      ['zh', '不一致'],
      ['en', 'Different'],
    ]) {
      const answer = await download(`/differences?status=MISMATCHED&format=csv&lang=${language}`, {
        'accept-language': language === 'zh' ? 'en' : 'zh',
      });
      expect(answer.headers.get('content-language')).to.equal(language);
      expect(await answer.text())
        .to.contain(`,${word},`)
        .and.not.contain('MISMATCHED');
    }
  });

  it('CON-3 XLSX files store text as text and amounts as numbers', async () => {
    const answer = await download('/differences?status=MISMATCHED&format=xlsx&lang=en');
    const [sheet] = await readXlsx(Buffer.from(await answer.arrayBuffer()));
    const [headings, row] = sheet!.data;
    const shown = Object.fromEntries(headings!.map((heading, at) => [String(heading), row![at]]));
    expect(shown).to.include({
      Month: '2026-10',
      Partner: FORMULA,
      'Partner’s station number': LONG_NO,
      'Difference of rent': -150.5,
    });
  });

  it('CON-3 times are date cells unless text is asked for, and a name that looks like a day stays text', async () => {
    await makePartner(testStore.store, { name: '2026-10-01', create_time: '2026-09-30 16:30:00' });
    const path = '/partners?search=2026-10-01&lang=en';
    const rowOf = async (query: string) =>
      (await readXlsx(Buffer.from(await (await download(`${path}&format=xlsx${query}`)).arrayBuffer())))[0]!
        .data[1]!;
    const [withTexts, withDates] = [await rowOf('&dateCells=false'), await rowOf('')];
    expect(withTexts).to.include('2026-10-01').and.include('2026-10-01 00:30:00');
    expect(withDates).to.deep.equal(
      withTexts.map((cell) => (cell === '2026-10-01 00:30:00' ? new Date('2026-10-01T00:30:00Z') : cell)),
    );
    expect(await rowOf('&dateCells=true')).to.deep.equal(withDates);
    const csvOf = async (query: string) => (await download(`${path}&format=csv${query}`)).text();
    expect(await csvOf('&dateCells=false')).to.equal(await csvOf(''));
    expect((await download(`${path}&format=xlsx&dateCells=yes`)).status).to.equal(400);
  });

  it('CON-3 the files that are no lists accept `dateCells` too', async () => {
    const files = [
      'import-kinds/stations/template',
      'household-ledger',
      'payment-journal/tax-list',
      'reports/cash-forecast/file',
      'reports/accounting-summary/file',
    ];
    for (const path of files) {
      const answer = await download(`/${path}?format=xlsx&lang=zh&dateCells=true`);
      expect(await readXlsx(Buffer.from(await answer.arrayBuffer())), path).to.have.length(1);
    }
  });

  it('CON-3 a station number that looks like an amount stays text in an XLSX file', async () => {
    const other = await makePartner(testStore.store);
    await makeMapping(testStore.store, other.partnerOrgId, { partner_station_no: '123.40' });
    const answer = await download(`/station-mappings?partnerOrgId=${other.partnerOrgId}&format=xlsx`);
    const [sheet] = await readXlsx(Buffer.from(await answer.arrayBuffer()));
    expect(sheet!.data[1]).to.include('123.40');
  });

  it('CON-3 an XLSX file has the rows of all pages, any number of columns, and any text', async () => {
    const headings = Array.from({ length: 28 }, (_, at) => `column ${at}`);
    async function* pages() {
      yield [['<a> &amp; b'], ['\u0001']];
      yield [[7]];
      // A spreadsheet keeps only 15 digits of a number, so this amount stays text.
      yield [['99999999999999.99']];
    }
    const output = new PassThrough();
    const [file] = await Promise.all([
      buffer(output),
      writeXlsx(output, headings, pages(), { hasAmounts: [true] }),
    ]);
    const [first, ...rows] = (await readXlsx(file))[0]!.data;
    expect(first).to.deep.equal(headings);
    expect(rows.map(([cell]) => cell)).to.deep.equal(['<a> &amp; b', '\ufffd', 7, '99999999999999.99']);
  });

  it('CON-3 an XLSX file has bold headings that stay visible, and amounts with two decimals', async () => {
    const output = new PassThrough();
    const pages = ReadableStream.from([[['9999999999999.99', '1.5', '', null, 0]]]);
    const [file] = await Promise.all([
      buffer(output),
      writeXlsx(output, ['Rent'], pages, { hasAmounts: [true, true] }),
    ]);
    expect((await readXlsx(file))[0]!.data[1]).to.deep.equal([9999999999999.99, '1.5', null, null, 0]);
    const parts: Record<string, string> = {};
    const zip = await fromBufferPromise(file, { lazyEntries: true });
    for await (const entry of zip.eachEntry())
      parts[entry.fileName] = String(await buffer(await zip.openReadStreamPromise(entry)));
    const sheet = parts['xl/worksheets/sheet1.xml']!;
    const styles = parts['xl/styles.xml']!.split('<cellXfs')[1]!.match(/<xf.*?>/g)!;
    const styleOf = (cell: string) =>
      styles[Number(new RegExp(`r="${cell}"[^>]* s="(\\d)"`).exec(sheet)![1])];
    // Font 1 is the bold one, and the built-in number format 4 is #,##0.00.
    expect(styleOf('A1')).to.contain('fontId="1"');
    expect(styleOf('A2')).to.contain('numFmtId="4"');
    expect(styleOf('B2')).to.equal('<xf/>');
    expect(sheet).to.match(/<pane ySplit="1"[^>]* state="frozen"/);
    // Excel refuses a file whose parts have no declared type.
    expect(parts['[Content_Types].xml']!.match(/(?<=PartName="\/)[^"]+/g)).to.have.members(
      Object.keys(parts).filter((name) => /^xl.*xml$/.test(name)),
    );
  });

  it('CON-3 an XLSX file continues on a new sheet, with headings, after a million rows', async () => {
    const output = new PassThrough();
    // The holes of this array count as rows, but cost no time.
    const pages = ReadableStream.from<string[][]>([new Array(999_999), new Array(1), [['next']]]);
    const [file] = await Promise.all([buffer(output), writeXlsx(output, ['Name'], pages)]);
    expect((await readXlsx(file)).map(({ data }) => data)).to.deep.equal([[['Name']], [['Name'], ['next']]]);
  });

  it('CON-3 an XLSX file is cut off if the list fails, and the list is closed if the client disconnects', async () => {
    const failure = new Error('the database is unavailable');
    for (const disconnects of [false, true]) {
      const output = new PassThrough();
      let isListClosed = false;
      async function* pages() {
        try {
          yield [['first']];
          if (!disconnects) throw failure;
          output.destroy();
          while (true) yield [['more'.repeat(10_000)]];
        } finally {
          isListClosed = true;
        }
      }
      const error = await writeXlsx(output, ['Name'], pages()).catch((thrown: unknown) => thrown);
      if (disconnects) expect(error).to.be.instanceOf(ClientDisconnectedError);
      else expect(error).to.equal(failure);
      expect([output.destroyed, isListClosed]).to.deep.equal([true, true]);
    }
  });

  it('CON-3 the name of a file has its month and format, and is Chinese only for Chinese readers', () => {
    const english = 'attachment; filename=notes-2026-10.xlsx';
    expect(dispositionOf(NOTES, '2026-10', 'xlsx', 'en')).to.equal(english);
    expect(dispositionOf(NOTES, '2026-10', 'xlsx', 'zh')).to.equal(
      `${english}; filename*=UTF-8''%E5%A4%87%E6%B3%A8-2026-10.xlsx`,
    );
  });

  it('CON-3 objects are written as JSON, a time within a text stays, and a new record has no old values', () => {
    expect(readCell({ detail: { bills: 2 } }, 'detail', 'en')).to.equal('{"bills":2}');
    for (const text of ['at 2026-12-31T16:30:00.000Z', '2026-12-31T16:30:00.000Z or later'])
      expect(readCell({ text }, 'text', 'en')).to.equal(text);
    const created = { before: null, after: { tolerance: '1234.50', months: ['2026-10'] } };
    expect(readCell(created, 'before', 'en')).to.equal(null);
    expect(readCell(created, 'after', 'en'))
      .to.contain(': 1234.50')
      .and.contain(': 2026-10');
    expect([true, false].map((paused) => readCell({ paused }, 'paused', 'en'))).to.deep.equal(['Yes', 'No']);
  });

  it('CON-3 the exported audit describes changes in words, like the console', async () => {
    await insertRow(testStore.store, Audits, {
      actor: 'lin',
      action: 'PAYMENT_AUDIT_RESULT',
      target: '3',
      reason: null,
      before_state: '{"auditStatus":"PENDING","months":["2026-10"]}',
      after_state: '{"auditStatus":"APPROVED","unqualifiedBills":1,"months":["2026-10"]}',
    });
    const text = await (await download('/operations?format=csv&lang=zh')).text();
    // Before: "approval: awaiting approval". After: "approval: approved; rejected bills: 1". The unchanged months are left out.
    expect(text).to.contain(',审核: 审核中,"审核: 审核通过; 不合格账单: 1",');
  });

  it('CON-3 an XLSX file has its content type, and the filtered month in its name', async () => {
    const { headers } = await plane.ask('GET', '/pushes?month=2020-01&format=xlsx');
    expect(headers.get('content-type')).to.contain('spreadsheetml.sheet');
    expect(headers.get('content-disposition')).to.contain('pushes-2020-01.xlsx');
  });

  it('CON-3 invalid requests are refused as usual, and a file contains the whole list', async () => {
    for (const query of ['format=pdf', 'format=csv&cursor=1', 'format=csv&status=x', 'lang=fr'])
      expect((await download(`/differences?${query}`)).status, query).to.equal(400);
    const empty = await (await download('/differences?billYearMonth=2020-01&format=csv')).text();
    expect(empty.split('\r\n')).to.have.length(2);
    const nothing = await download('/differences?billYearMonth=2020-01&format=xlsx');
    expect((await readXlsx(Buffer.from(await nothing.arrayBuffer())))[0]!.data).to.have.length(1);
  });

  it('CON-3 every beginning of a formula is disarmed, and so is a number that would be rounded', () => {
    for (const text of [
      '=A1',
      '+A1',
      '-A1',
      '@A1',
      '＝A1',
      '＋A1',
      '－A1',
      '＠A1',
      ' =A1',
      '\0=A1',
      '\tA',
      '\rA',
      '-1.5+A1',
      '123456789012',
      '007',
      '00',
      '01.50',
    ])
      expect(fieldOf(text)).to.equal(`"\t${text}"`);
    for (const text of ['0', '0.50', '-0.50', '100', '0A7']) expect(fieldOf(text)).to.equal(text);
    expect(['12345678901', 'a,b', 'a\nb', 'a"b', null, -3].map(fieldOf)).to.deep.equal([
      '12345678901',
      '"a,b"',
      '"a\nb"',
      '"a""b"',
      '',
      '-3',
    ]);
  });

  it('CON-3 CON-12 cells have times of Shanghai, and words for yes and no', () => {
    expect(readCell({ createTime: '2026-12-31T16:30:00.000Z' }, 'createTime', 'en')).to.match(
      /^2027-01-01 00:30/,
    );
    expect([true, false].map((deleted) => readCell({ deleted }, 'deleted', 'zh'))).to.deep.equal([
      '是',
      '否',
    ]);
  });

  it('CON-3 nested values and lists are written in words, those of the list first; zero is not left out', () => {
    const words = { A: { en: 'first', zh: '甲' }, B: { en: 'second', zh: '乙' } };
    expect(readCell({ roles: ['A', 'B', 'C'] }, 'roles', 'en', { roles: words })).to.equal(
      'First, Second, C',
    );
    const cells = [{ code: 'B' }, { code: 0 }, null].map((remedy) =>
      readCell({ remedy }, 'remedy.code', 'zh', { 'remedy.code': words }),
    );
    expect(cells).to.deep.equal(['乙', 0, null]);
  });

  it('CON-3 four files are written at the same time, and each that ends or fails makes room', async () => {
    // Each export waits for its first page until the test lets it fail. The limit is shared by all lists.
    const reads: PromiseWithResolvers<never>[] = [];
    const read = () => {
      reads.push(Promise.withResolvers());
      return reads.at(-1)!.promise;
    };
    const route = serveList(testStore.store, { name: NOTES, filters: {}, columns: [], read });
    const response = { set: () => response, vary: () => response };
    const begin = async () =>
      route({ query: { format: 'csv', lang: 'en' } } as never, response as never, () => {});
    const ends = Array.from({ length: 5 }, () => begin().catch((error) => error.code ?? error.message));
    await setImmediate();
    const refused = await plane.ask('GET', '/pushes?format=csv');
    for (const { reject } of reads) reject(new Error('away'));
    expect(await Promise.all(ends)).to.deep.equal(['away', 'away', 'away', 'away', 'TOO_MANY_EXPORTS']);
    expect([refused.status, refused.headers.get('retry-after')]).to.deep.equal([503, '10']);
    const next = await download('/differences?billYearMonth=2020-01&format=csv');
    expect(next.headers.get('content-disposition')).to.contain('differences-2020-01.csv');
    await next.text();
  });

  it('CON-3 writing waits for a slow reader, and ends when the reader is gone', async () => {
    const output = new PassThrough({ highWaterMark: 1 });
    const written = write(output, 'not read').catch((error) => error);
    output.destroy();
    expect(await written).to.be.instanceOf(ClientDisconnectedError);
  });

  for (const format of ['csv', 'xlsx'] as const)
    it(`CON-3 the list of a ${format} file is read only a few pages ahead of its reader`, async () => {
      const pageCount = 100;
      // 50 KB that compression cannot make much smaller.
      const rowsOf = (page: number) =>
        Array.from({ length: 50 }, (_, row) =>
          createHash('shake128', { outputLength: 500 }).update(`${page} ${row}`).digest('hex'),
        );
      let received = 0;
      const receivedBeforePage: number[] = [];
      const reader = new Writable({
        write(piece, _, done) {
          received += piece.length;
          setImmediate().then(() => done());
        },
      });
      await sendTable(Object.assign(reader, { set: () => {} }) as never, {
        name: NOTES,
        format,
        language: 'en',
        headings: ['Text'],
        cellsOf: (text: string) => [text],
        read: async () => {
          const page = receivedBeforePage.push(received);
          return { items: rowsOf(page), nextCursor: page < pageCount ? String(page) : null };
        },
      });
      await finished(reader);
      const pagesAhead = receivedBeforePage.map((bytes, page) => page - (bytes / received) * pageCount);
      expect(pagesAhead).to.have.length(pageCount);
      expect(Math.max(...pagesAhead)).to.be.below(pageCount / 4);
    });

  it(`CON-3 ${ROWS} rows are written whole in each format, at full size with a fixed amount of memory`, async function () {
    this.timeout(1_800_000);
    for (let from = 0; from < ROWS; from += 50_000) {
      const rows = Array.from({ length: Math.min(50_000, ROWS - from) }, (_, index) => ({
        partner_org_id: partnerOrgId,
        station_id: 1_000_000 + from + index,
        share_month: '2025-01',
        project_company_id: 1,
        status: 'MATCHED',
      }));
      await insertRows(testStore.store, Differences, rows);
    }
    for (const format of ['csv', 'xlsx']) {
      const before = heldBytes();
      const growths: number[] = [];
      let bytes = 0;
      let lines = 0;
      const answer = await download(`/differences?billYearMonth=2025-01&format=${format}`);
      for await (const piece of answer.body!) {
        bytes += piece.length;
        if (format === 'csv') for (const byte of piece) if (byte === 10) lines += 1;
        if (FULL_RUN && bytes > growths.length * MEASURED_EVERY_BYTES) growths.push(heldBytes() - before);
      }
      if (FULL_RUN) {
        expect(growths, format).to.have.length.above(5);
        expect(Math.max(...growths), format).to.be.below(GROWTH_MAX_BYTES);
      }
      if (format === 'csv') expect(lines).to.equal(ROWS + 1);
      else expect(bytes).to.be.greaterThan(ROWS);
    }
  });
});
