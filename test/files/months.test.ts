import { expect } from 'chai';
import type { Answers } from '../../src/domain/imports/question.ts';
import { COLUMNS, linesOf, read, refusalOf } from './read-files.ts';
import { csvOf, dayNumber, legacyOf, xlsxOf } from './write-files.ts';

const BILLS = {
  ...COLUMNS,
  month: { ...COLUMNS.month, mayStandAbove: true },
  amount: { ...COLUMNS.amount, required: true },
};
const CONFIRMED = { TABLE_YEAR: '2025', TABLE_AMOUNTS: 'amount' };
const bills = (file: string | Buffer, answers: Answers = CONFIRMED) => read(file, { answers }, BILLS);
const sheetOf = (name: string, title = '租金表') => ({ name, rows: [[title], ['站号', '金额'], ['A1', 1]] });
const monthsOf = async (file: string | Buffer, answers: Answers = {}) =>
  (await bills(file, answers)).rows.map(({ cells }) => cells.month);

describe('files: a month in two columns or in a title', () => {
  it('FIL-12 year and month are joined', async () => {
    expect(await linesOf('站号,年,月\nA1,"2,026.0",7.0')).to.deep.equal(['A1 2026-07']);
    for (const head of ['年度,账期', '年,月', 'Year,Month'])
      expect(await linesOf(`站号,${head}\nA1,2026,7\nA2,2026年,八月\nA3,,9\nA4,2026,1-3`)).to.deep.equal([
        'A1 2026-07',
        'A2 2026-08',
        'A3 !month',
        'A4 !month',
      ]);
  });

  it('FIL-12 the title or the name of each sheet gives its month', async () => {
    const sheets = [
      sheetOf('2026年1月'),
      sheetOf('202602'),
      sheetOf('3月', '2026年度租金表'),
      sheetOf('甲', '2026年4月份租金表 制表日期：2026年5月6日'),
      sheetOf('May 2026'),
      sheetOf('2026.6'),
      sheetOf('乙', '二〇二六年七月租金表'),
      sheetOf('丙', '账期：2026-08'),
      sheetOf('汇总', '2026年1-8月'),
    ];
    for (const file of [await xlsxOf(sheets), legacyOf('biff8', sheets)])
      expect(await monthsOf(file)).to.deep.equal([1, 2, 3, 4, 5, 6, 7, 8].map((month) => `2026-0${month}`));
  });

  it('FIL-12 a further title changes the month, and a note does not', async () => {
    const file =
      '2026年7月租金表\n站号,金额\nA1,1\n注：5月已付\nA2,1\n合计,2\n2026年8月租金表\n站号,金额\nA1,2\n9月\nA1,3\n10-12月\nA1,9';
    expect(await monthsOf(file)).to.deep.equal(['2026-07', '2026-07', '2026-08', '2026-09', null]);
    expect(await monthsOf('2026年7月\n站号,6月读数,7月读数,金额\nA1,10,20,1')).to.deep.equal(['2026-07']);
  });

  it('FIL-12 a contradiction and a missing year are questions', async () => {
    const file = await xlsxOf([
      sheetOf('8月', '2026年7月租金表'),
      sheetOf('11月'),
      sheetOf('12月'),
      sheetOf('1月'),
    ]);
    expect((await bills(file, {})).lines).to.deep.equal(Array(4).fill('A1 1.00 !month'));
    expect(
      await monthsOf(file, { TABLE_MONTH: '2026-08', TABLE_YEAR: '2024', TABLE_YEAR_2: '2025' }),
    ).to.deep.equal(['2026-08', '2024-11', '2024-12', '2025-01']);
  });

  it('FIL-12 other dates, ranges and tables with months of their own give no month', async () => {
    const titles = [
      '制表日期：2026年8月',
      '2026年8月5日',
      '2026年1-3月',
      '2026.1-3租金',
      '2026.04-06',
      '2026年1月至2026年3月',
      '截至2026年8月',
      '2026年一季度',
      '2026年7、8月',
      '2026年7.8月',
      '2026年7/8月',
      '2026年前3月',
      '2026年8月累计',
    ];
    for (const file of [
      ...titles.map((title) => `${title}\n站号,金额\nA1,1`),
      '2026年8月\n站号,期间,金额\nA1,2026-07,1',
    ])
      expect((await bills(file)).layout.missing, file).to.deep.equal(['month']);
    const detail = {
      rows: [
        ['站号', '账期', '金额'],
        ['A1', '2026-07', 1],
      ],
    };
    expect(await monthsOf(await xlsxOf([sheetOf('2026年8月汇总'), detail]))).to.deep.equal(['2026-07']);
  });
});

describe('files: months as columns', () => {
  const LEDGER =
    '2025年台账\n站号,扣款,11月,12月,1月,合计,备注\nA1,9,1,2,3,6,甲\nA2,,,-,4,4,\nA3,,,,,0,\n合计,,1,2,7,10,\n';

  it('FIL-13 each filled cell becomes a row, and the year wraps', async () => {
    const { lines, rows, layout, notes } = await bills(LEDGER);
    expect(lines).to.deep.equal([
      'A1 2025-11 1.00 甲',
      'A1 2025-12 2.00 甲',
      'A1 2026-01 3.00 甲',
      'A2 2026-01 4.00',
    ]);
    expect(rows.map(({ rowNo }) => rowNo)).to.deep.equal([3, 3, 3, 4]);
    expect(layout.questions!.map(({ code, options }) => [code, options[0]!.value])).to.deep.equal(
      Object.entries(CONFIRMED),
    );
    expect(notes).to.contain('No month has an amount: row 5');
    const download = [
      layout.columns.map(({ heading }) => heading),
      ...rows.map(({ written }) => written.map((cell) => cell ?? '')),
    ];
    expect((await bills(csvOf(download, ',', 'minimal', ['\n']), {})).lines).to.deep.equal(lines);
  });

  it('FIL-13 without both answers every row has a fault, and a push is refused', async () => {
    const { rows, layout } = await bills(LEDGER, {});
    for (const { faults } of rows)
      expect(faults.map(({ message }) => message)).to.deep.equal(layout.questions!.map(({ text }) => text));
    for (const wrong of [{ TABLE_YEAR: '25' }, { TABLE_AMOUNTS: 'other' }, { TABLE_AMOUNTS: '' }])
      for (const line of (await bills(LEDGER, { ...CONFIRMED, ...wrong })).lines)
        expect(line).to.contain('!');
    expect((await refusalOf(LEDGER, { refuseShortRows: true }, BILLS)).code).to.equal('MONTHS_AS_COLUMNS');
  });

  for (const head of [
    '站号,十二月,元月',
    '站号,Dec,Jan',
    '站号,Dec-25,Jan-26',
    '站号,202512,202601',
    '站号,2025.12,2026.1',
    '站号,12月,2026年1月',
    '站号,12月份租金（元）,1月份租金（元）',
    '站号,金额(2025-12),金额(2026-01)',
    '站号,2025年,2026年\n,12月,1月',
    ',2025年,2026年\n站号,12月,1月',
    '站号,金额,\n,12月,1月',
  ])
    it(`FIL-13 the headings ${JSON.stringify(head)} are months`, async () => {
      expect((await bills(`${head}\nA1,1,2`)).lines).to.deep.equal(['A1 2025-12 1.00', 'A1 2026-01 2.00']);
    });

  it('FIL-13 years come from a column, from further headings and titles, and backwards', async () => {
    const answers = { ...CONFIRMED, TABLE_YEAR_2: '2026' };
    for (const file of [
      '站号,年度,1月,2月\nA1,2025,1\nA1,2026,1',
      '站号,2025-01,2025-02\nA1,1\n站号,2026-01,2026-02\nA1,1',
      '2025年\n站号,1月,2月\nA1,1\n2026年\n站号,1月,2月\nA1,1',
    ])
      expect(await monthsOf(file, answers), file).to.deep.equal(['2025-01', '2026-01']);
    expect(await monthsOf('站号,2月,1月,12月\nA1,1,1,1', answers)).to.deep.equal([
      '2025-02',
      '2025-01',
      '2024-12',
    ]);
    expect(await monthsOf('站号,2026.9,2026.1\nA1,1,1')).to.deep.equal(['2026-09', '2026-10']);
    expect(await monthsOf('站号,1,2,3,4,5,6,7,8,9,10,11,12\nA1,,1', answers)).to.deep.equal(['2025-02']);
  });

  it('FIL-13 a month may have several columns', async () => {
    const rows = [
      ['站号', '11月', null, null, '12月'],
      [null, '电量', '金额', '扣款', '电量', '金额', '扣款'],
      ['A1', 90, 5, 1, 80, 6],
    ];
    const files = [
      await xlsxOf([{ rows, merges: ['A1:A2', 'B1:D1', 'E1:G1'] }]),
      '站号,11月,,,12月,,\n,电量,金额,扣款,电量,金额,扣款\nA1,90,5,1,80,6,',
      '站号,11月金额,12月金额,11月扣款,12月扣款\nA1,5,6,1,',
      '站号,金额,,扣款,\n,11月,12月,11月,12月\nA1,5,6,1,',
    ];
    for (const [at, file] of files.entries())
      expect((await bills(file)).lines, String(at)).to.deep.equal([
        'A1 2025-11 5.00 1.00',
        'A1 2025-12 6.00',
      ]);
    const unknown = '户号,1月应发,1月实发,2月应发,2月实发\nA1,5,4,6,';
    expect((await bills(unknown)).layout.missing).to.deep.equal(['station', 'amount']);
    const assignments = { 户号: 'station', 实发: 'amount' };
    expect((await read(unknown, { answers: CONFIRMED, assignments }, BILLS)).lines).to.deep.equal([
      'A1 2025-01 4.00',
    ]);
  });

  it('FIL-13 FIL-6 FIL-7 totals, units, merged and struck cells keep their meaning', async () => {
    expect((await refusalOf('站号,1月,2月\nA1,1,2\n合计,1,3', {}, BILLS)).code).to.equal('TOTAL_MISMATCH');
    expect((await refusalOf('站号,1月,2月\nA1,1,2\n单位：万元', {}, BILLS)).code).to.equal(
      'AMOUNTS_NOT_IN_YUAN',
    );
    const dates = ['01', '02'].map((month) => ({ number: dayNumber(`2025-${month}-01T00:00`), format: 57 }));
    const merged = await xlsxOf([
      {
        rows: [
          ['站号', ...dates],
          ['A1', 2],
        ],
        merges: ['B2:C2'],
      },
    ]);
    for (const file of [
      merged,
      '站号,1月,2月,合计\nA1,1,,3',
      '站号,1月(万元),2月(万元)\nA1,1',
      '站号,1月,2月\nA1,未付',
    ])
      expect((await bills(file)).lines).to.deep.equal(['A1 2025-01 !amount']);
    const { rows } = await bills('<table><tr><td>站号<td>1月<td>2月<tr><td>A1<td>1<td><s>2</s></table>');
    expect(rows.map(({ isStruck }) => isStruck)).to.deep.equal([undefined, true]);
    const quarter = await bills('站号,1-3月,4月,5月\nA1,3,1,');
    expect(quarter.lines).to.deep.equal(['A1 2025-04 1.00']);
    expect(quarter.notes).to.contain('“1-3月”');
  });
});
