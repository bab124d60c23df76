/** Random tables are written in every form and read back, and random damage is done to files. */
import { isAscii, isUtf8 } from 'node:buffer';
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import * as fc from 'fast-check';
import { RefusedError } from '../../src/errors/errors.ts';
import { assertProperty } from '../support/run/properties.ts';
import { COLUMNS, read } from './read-files.ts';
import {
  csvOf,
  dayNumber,
  ENCODINGS,
  encode,
  htmlOf,
  legacyOf,
  type TestCell,
  xlsxOf,
} from './write-files.ts';

const NAMES = ['station', 'month', 'amount', 'remark', 'time'] as const;
const MANY = {
  runs: { short: 300, full: 10_000 },
  runsMin: { short: 150, full: 5_000 },
  limitMs: { short: 3_000, full: 60_000 },
};
/** For files that need a thread. */
const FEW = {
  runs: { short: 3, full: 100 },
  runsMin: { short: 2, full: 50 },
  limitMs: { short: 2_000, full: 60_000 },
  unbiased: true,
};
const TIMEOUT_MS = 600_000;

const bill = fc.record({
  number: fc.integer({ min: 1, max: 999_999 }),
  /** Seconds since 2020 in Shanghai. */
  second: fc.integer({ min: 0, max: 600_000_000 }),
  cents: fc.integer({ min: -99_999, max: 999_999_999 }),
  remark: fc.array(
    fc.constantFrom('郑伟', '合计', '备注：', 'a b', '"', ',', ';', '<td>', '&amp;', 'x\ny', '元', '#'),
    { maxLength: 3 },
  ),
  spelling: fc.nat(59),
});
type Bill = typeof bill extends fc.Arbitrary<infer Value> ? Value : never;

const table = fc.record({
  bills: fc.array(bill, { minLength: 1, maxLength: 8 }),
  order: fc.shuffledSubarray([...NAMES], { minLength: NAMES.length }),
  language: fc.constantFrom('en', 'zh'),
  titleCount: fc.nat(3),
  hasTotal: fc.boolean(),
  hasSignature: fc.boolean(),
  encoding: fc.constantFrom(...ENCODINGS),
});
type RandomTable = typeof table extends fc.Arbitrary<infer Value> ? Value : never;

const localTime = ({ second }: Bill) =>
  new Date(Date.UTC(2020, 0, 1) + second * 1000).toISOString().slice(0, 19);

function valuesOf(one: Bill) {
  return {
    station: String(one.number).padStart(7, '0'),
    month: localTime(one).slice(0, 7),
    amount: (one.cents / 100).toFixed(2),
    remark: one.remark.join('') || null,
    time: new Date(`${localTime(one)}+08:00`).toISOString(),
  };
}

function textsOf(one: Bill): Record<(typeof NAMES)[number], string> {
  const { station, month, amount, remark } = valuesOf(one);
  const choose = (...spellings: string[]) => spellings[one.spelling % spellings.length]!;
  const time = localTime(one);
  return {
    station: choose(station, `'${station}`, `${station}\u3000`),
    month: choose(
      month,
      month.replace('-', ''),
      `${month.replace(/-0?/, '年')}月`,
      `${month.replace(/-0?/, '/')}/1`,
    ),
    amount: choose(amount, `${amount}元`, `￥${amount}`, Number(amount).toLocaleString('en'), `${amount}00`),
    remark: remark ?? '',
    time: choose(time, time.replace('T', ' '), time.replace(/\D/g, '')),
  };
}

function cellsOf(one: Bill, is1904: boolean): Record<(typeof NAMES)[number], TestCell> {
  const { month, remark } = valuesOf(one);
  return {
    station: { number: one.number, format: '0000000' },
    month: {
      number: dayNumber(`${month}-01T00:00:00`, is1904),
      format: one.spelling % 2 ? 'yyyymm' : 'mmm-yy',
    },
    amount: { number: one.cents * 0.01, format: '#,##0.00' },
    remark,
    time: { number: dayNumber(localTime(one), is1904), format: 'yyyy-mm-dd hh:mm' },
  };
}

function rowsOf<Cell>(
  random: RandomTable,
  spell: (one: Bill) => Record<(typeof NAMES)[number], Cell>,
): (Cell | string)[][] {
  const { bills, order, language } = random;
  const total = (bills.reduce((sum, { cents }) => sum + cents, 0) / 100).toFixed(2);
  return [
    ...[['2026年租金明细'], [''], ['单位：元', '日期：2026-11-05']].slice(0, random.titleCount),
    order.map((name) => COLUMNS[name].heading[language]),
    ...bills.map(spell).map((cells) => order.map((name) => cells[name])),
    ...(random.hasTotal
      ? [order.map((name) => (name === 'station' ? '合计' : name === 'amount' ? total : ''))]
      : []),
    ...(random.hasSignature ? [['制表人：张三', '', '审核人：']] : []),
  ];
}

const expectedRows = ({ bills }: RandomTable) =>
  bills.map((one) => ({ ...valuesOf(one), ratio: null, deduction: null, faults: [] }));
const readRows = async (file: Buffer, options: { charset?: string } = {}) =>
  (await read(file, options)).rows.map(({ cells, faults }) => ({ ...cells, faults }));

async function expectBills(file: Buffer, random: RandomTable): Promise<void> {
  expect(await readRows(file)).to.deep.equal(expectedRows(random));
}

/**
 * UTF-16 without a byte order mark, and GBK that is valid UTF-8, are certain only if they are declared. Undeclared, such a
 * file or row may be refused, but is never misread.
 */
async function expectText(text: string, random: RandomTable): Promise<void> {
  const { encoding } = random;
  const file = encode(text, encoding);
  const isAmbiguous = /^utf-16.e$/.test(encoding) || (/^gb/.test(encoding) && isUtf8(file) && !isAscii(file));
  if (!isAmbiguous) return expectBills(file, random);
  const expected = expectedRows(random);
  expect(await readRows(file, { charset: encoding })).to.deep.equal(expected);
  const rows = await readRows(file).catch((error) => void expect(error).to.be.instanceOf(RefusedError));
  if (rows === undefined) return;
  expect(rows).to.have.length(expected.length);
  for (const [at, row] of rows.entries())
    if (row.faults.length === 0) expect(row).to.deep.equal(expected[at]);
    else expect(JSON.stringify(row.faults)).to.contain('GBK');
}

describe('files: random tables', function () {
  this.timeout(TIMEOUT_MS);

  it('FIL-2 FIL-5 CSV in any encoding, delimiter, quoting and line ends is read back', async () => {
    const form = fc.tuple(
      fc.constantFrom(',', ';', '\t', '|'),
      fc.constantFrom('minimal', 'always', 'formula', 'tab'),
      fc.array(fc.constantFrom('\r\n', '\n', '\r'), { minLength: 1, maxLength: 3 }),
    );
    await assertProperty('CSV files', MANY, fc.tuple(table, form), ([random, csv]) =>
      expectText(csvOf(rowsOf(random, textsOf), ...csv), random),
    );
  });

  const WRITERS: Record<string, (random: RandomTable, flag: boolean) => string | Buffer | Promise<Buffer>> = {
    'XLSX with texts': (random, sharesStrings) =>
      xlsxOf([{ rows: rowsOf(random, textsOf) }], { sharesStrings }),
    'XLSX with numbers': (random, is1904) =>
      xlsxOf([{ rows: rowsOf(random, (one) => cellsOf(one, is1904)) }], { is1904 }),
    XLS: (random, is1904) =>
      legacyOf('biff8', [{ rows: rowsOf(random, (one) => cellsOf(one, is1904)) }], is1904),
    XML: (random) => legacyOf('xlml', [{ rows: rowsOf(random, (one) => cellsOf(one, false)) }]),
    HTML: (random) => htmlOf(rowsOf(random, textsOf)),
  };
  for (const [format, write] of Object.entries(WRITERS))
    it(`FIL-1 FIL-5 ${format} is read back`, async () => {
      await assertProperty(
        `files of ${format}`,
        FEW,
        fc.tuple(table, fc.boolean()),
        async ([random, flag]) => {
          const file = await write(random, flag);
          return typeof file === 'string' ? expectText(file, random) : expectBills(file, random);
        },
      );
    });
});

describe('files: random damage', function () {
  this.timeout(TIMEOUT_MS);

  /** Each change replaces some bytes by others, at a share of the file's length. */
  const changes = fc.array(
    fc.record({
      at: fc.nat(9_999),
      removed: fc.constantFrom<(number | 'as many')[]>(0, 1, 'as many', 'as many', 20, 1e6),
      added: fc.oneof(
        fc.uint8Array({ maxLength: 4 }),
        fc.constantFrom('"', ',', '\n', '<', '>', '9999999').map((text) => Buffer.from(text)),
      ),
    }),
    { minLength: 1, maxLength: 3 },
  );
  const SAMPLES = join(import.meta.dirname, 'samples');
  const columns = {
    ...COLUMNS,
    station: { ...COLUMNS.station, otherHeadings: ['合作方站号', 'partnerStationNo'] },
  };

  for (const [ending, size] of [
    ['csv', MANY],
    ['xlsx', FEW],
    ['xls', FEW],
  ] as const)
    it(`FIL-8 a damaged ${ending} file gives a table or a refusal`, async () => {
      const paths = fc.constantFrom(...globSync(`*/*.${ending}`, { cwd: SAMPLES }).sort());
      await assertProperty(
        `damaged ${ending} files`,
        size,
        fc.tuple(paths, changes),
        async ([path, some]) => {
          let file = readFileSync(join(SAMPLES, path));
          for (const { at, removed, added } of some) {
            const start = Math.floor((file.length * at) / 10_000);
            const end = start + (removed === 'as many' ? added.length : removed);
            file = Buffer.concat([file.subarray(0, start), added, file.subarray(end)]);
          }
          await read(file, {}, columns).catch((error) => expect(error).to.be.instanceOf(RefusedError));
        },
      );
    });
});
