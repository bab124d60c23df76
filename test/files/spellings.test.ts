/** Each case is a cell and its value. Null means refused. Times without a zone are eight hours ahead of UTC. */
import { expect } from 'chai';
import { readCell } from '../../src/files/cell-values.ts';
import { numberFormats } from '../../src/files/formats/number-formats.ts';
import type { RichCell } from '../../src/files/sheet.ts';
import type { ColumnKind } from '../../src/files/table.ts';

type Cell = string | RichCell;
const number = (value: number, pattern?: string) => numberFormats(false)(pattern)(value)!;
/** 1 October 2026. */
const OCTOBER = 46296;

function expectValues(kind: ColumnKind, cases: readonly (readonly [string | null, ...Cell[]])[]): void {
  for (const [value, ...cells] of cases)
    for (const cell of cells) {
      const reading = readCell(cell, kind);
      expect('value' in reading ? reading.value : null, JSON.stringify(cell)).to.equal(value);
    }
}

function faultOf(cell: Cell, kind: ColumnKind): string {
  const reading = readCell(cell, kind);
  return 'fault' in reading ? reading.fault.en : '';
}

describe('files: spellings of cells', () => {
  it('FIL-5 amounts', () => {
    expectValues('amount', [
      [
        '1234.50',
        '1234.5',
        '1,234.50',
        '¥1,234.5',
        '￥ 1234.50',
        '1234.5元',
        'CNY 1 234.50',
        '１２３４．５',
        "'1234.5",
      ],
      ['1234.50', '+1234.5000', '01234.5', '1.23450E+03', '1.2345E3', number(1234.5, '#,##0')],
      ['131.88', '131.88000000000002', '131.87999999999998', number(131.88000000000002)],
      ['0.10', number(1000.1 - 1000), '.1'],
      ['0.00', '-0', '¥ -', number(5.5e-17), number(0, '#,##0.00;-#,##0.00;"-"')],
      ['-5.00', '-5', '(5.00)', '−5', '-¥5', '¥-5', number(-5, '0.00;(0.00)')],
      ['1234567.80', '1,234,567.8'],
      ['123456.00', '123,456'],
      ['9999999999999999.99', '9999999999999999.99'],
      [
        null,
        '12,50',
        '1234,567',
        '0,123',
        '1.234,50',
        '1.005',
        number(1.005, '0.00'),
        '1.23E+03',
        number(1e15),
      ],
      [
        null,
        '1.2万',
        '$40',
        '40 USD',
        '4000分',
        number(40, '"$"0.00'),
        number(4, '0"万元"'),
        number(0.4, '0%'),
      ],
      [null, '-', '--5', 'NaN', '0x10', '1 2', '十元', number(OCTOBER, 'yyyy-mm')],
    ]);
    expect(faultOf('1.2万元', 'amount')).to.contain('万元');
    expect(faultOf('12,50', 'amount')).to.contain('comma');
  });

  it('FIL-5 other numbers', () => {
    expectValues('decimal', [
      ['0.35', '0.350', '35%', '３５％', number(0.35, '0%'), '0.35000000000000003'],
      ['1200', '1,200', number(1200, '0.00')],
      [null, '0,35', 'a third', '1.2E+17'],
    ]);
  });

  it('FIL-5 months', () => {
    expectValues('month', [
      [
        '2026-03',
        '2026/3',
        '2026.03',
        '2026-3',
        '202603',
        number(202603),
        '2026年3月份',
        '2026年三月',
        '26年3月',
      ],
      [
        '2026-03',
        'Mar-26',
        'March 2026',
        '03/2026',
        '2026/3/1',
        '20260301',
        '2026-03-31 00:00:00',
        '２０２６－０３',
      ],
      ['2026-10', '2026.10', number(2026.1, '0.00'), number(OCTOBER, 'yyyymm'), '2026-09-30T16:00:00Z'],
      ['2026-11', number(2026.11)],
      ['2026-01', '2026-1'],
      ['9999-12', '9999-12', '9999/12/31'],
      ['', '-', '/'],
      [
        null,
        '2026.1',
        number(2026.1),
        '12026-10',
        '2026-101',
        '2026-13',
        '2026',
        '10月',
        '26-Aug',
        '1/10/2026',
      ],
      [null, '46235', number(46235), number(202610, 'yyyy-mm'), number(OCTOBER + 24, 'd-mmm'), '2026-02-30'],
    ]);
    expect(faultOf('2026.1', 'month')).to.contain('January or October');
  });

  it('FIL-5 times', () => {
    expectValues('time', [
      [
        '2026-03-04T01:05:06.000Z',
        '2026/3/4 9:05:06',
        '20260304090506',
        number(20260304090506),
        '20260304 09:05:06',
      ],
      [
        '2026-03-04T01:05:06.000Z',
        '2026年3月4日 9时05分06秒',
        '2026-03-04T09:05:06.789+0800',
        'Mar 4, 2026 9:05:06 AM',
      ],
      ['2026-03-04T13:05:00.000Z', '2026-03-04 9:05 PM', '2026/3/4 下午9:05', '2026-03-04T14:05:00+01:00'],
      ['2026-03-03T16:00:00.000Z', '2026年3月4日', '20260304', '2026-03-04 12:00 AM'],
      ['2026-10-30T16:00:00.000Z', '31/10/2026', '10/31/2026'],
      ['2026-10-01T03:30:00.000Z', number(OCTOBER + 0.479166666, 'yyyy-mm-dd')],
      ['2000-01-01T00:00:00.000Z', '2000.1.1 8:00'],
      ['2099-12-31T23:59:59.000Z', '2099-12-31T23:59:59.000Z'],
      [
        null,
        '2000-01-01 7:59',
        '2099-12-31T23:00-01:00',
        '0000-01-01',
        '12026-03-04',
        '2026-03-04 25:00',
        '2026-02-30',
      ],
      [
        null,
        number(46326),
        number(0, 'yyyy-mm-dd'),
        number(3715220002, 'yyyy-mm-dd'),
        '2.02603E+13',
        '03/04/2026',
      ],
    ]);
    expect(faultOf('03/04/2026', 'time')).to.contain('ambiguous');
  });

  it('FIL-5 codes and texts', () => {
    expectValues('code', [
      ['QG-0102', 'ＱＧ－０１０２', 'QG\u200b-0102', "'QG-0102", '`QG–0102', number(102, '"QG-"0000')],
      ['0012345', "'0012345", number(12345, '0000000')],
      ['860101', number(860101, '#,##0'), number(860101, '0.00'), number(860101, '0_ ')],
      ['999999999999999', number(999999999999999)],
      ['1E+17A', '1E+17A'],
      [null, number(1e15), number(-1e15), '1.23457E+17', '1e+17', number(OCTOBER, 'm-d')],
    ]);
    expectValues('text', [
      ['（甲）１', '（甲）１'],
      ["'t Hooft", "'t Hooft"],
      ['was #N/A', 'was #N/A'],
      ['0.3', number(0.1 + 0.2)],
      ['2026-10-01', number(OCTOBER, 'yyyy/m/d')],
      [
        null,
        '#N/A',
        '#REF!',
        '#VALUE!',
        '#DIV/0!',
        '#NAME?',
        '#NUM!',
        '#NULL!',
        '#SPILL!',
        '#CALC!',
        '#GETTING_DATA',
      ],
      [null, '1.23457E+17'],
    ]);
  });
});
