/** Ledgers as companies write them, from the file to the rows of a plan. No database is needed. */
import { expect } from 'chai';
import { PLAN_COLUMNS, readLeaseTable } from '../../src/actions/rent-plans/import/lease-table.ts';
import { classOfColumn, isHarmlessRemark } from '../../src/domain/imports/harmless-words.ts';
import { findEnd } from '../../src/domain/imports/remarks.ts';
import { readLease } from '../../src/domain/rent-plans/lease.ts';
import { addUp, faultOfRows, rentOfMonth, rowText } from '../../src/domain/rent-plans/rent-plan.ts';
import { RoofLeases } from '../../src/domain/rent-plans/roof-leases.ts';
import { readTable } from '../../src/files/read-table.ts';

/** @returns the plan of the only row, or the code of its refusal */
async function planOf(headings: string, cells: string, unit: string | null = null, assignments = {}) {
  const lines = [`站号,${headings.replace('\n', '\n,')}`, `A1,${cells}`];
  const bytes = Buffer.from(lines.join('\n'));
  const columns = { ...PLAN_COLUMNS, no: { kind: 'code', heading: { en: 'No', zh: '站号' } } } as const;
  await using table = await readLeaseTable((some, all) => readTable({ bytes }, some, all), columns, {
    assignments,
  });
  if (table.layout.missing.length > 0) return `missing ${table.layout.missing}`;
  const [row] = (await table.rows()[Symbol.asyncIterator]().next()).value;
  if (row!.faults.length > 0) return `wrong ${row!.faults[0]!.column}`;
  const lease = readLease(row!, { columns: table.layout.leaseColumns, unit, term: null });
  if ('code' in lease) return lease.code;
  return (
    lease.rows.map(rowText).join('; ') +
    (lease.lacksPrice ? ' lacks a price' : '') +
    (lease.isCountInDoubt ? '?' : '')
  );
}

describe('rent plans: a row of a ledger', () => {
  const ALL = '起租日期,到期日期,租期,年租金,组件块数,单价,月租金';
  const TWENTY = '2019-03-15 – 2039-03-14: ';
  it('IMP-17 each row has one meaning, or is refused', async () => {
    for (const [cells, unit, expected] of [
      ['2019-03-15,,20,2170,,,', null, `${TWENTY}2170.00`],
      ['2019-03-15,,２４０个月,2170,,,', null, `${TWENTY}2170.00`],
      ['2019-03-15,,二十年,2170,,,', null, `${TWENTY}2170.00`],
      ['2020-02-29,,1年,2170,,,', null, '2020-02-29 – 2021-02-28: 2170.00'],
      ['2019-03-15,2030-12-31,20,2170,,,', null, '2019-03-15 – 2030-12-31: 2170.00'],
      ['2019-03-15,,240,2170,,,', null, 'FIELDS_MISSING'],
      ['2019-03-15,,20+5年,2170,,,', null, 'FIELDS_MISSING'],
      ['2019-03-15,,,2170,,,', null, 'FIELDS_MISSING'],
      ['2019-03-15,,20,,62,35,', null, 'PRICE_UNIT'],
      ['2019-03-15,,20,,62,35,', 'month', `${TWENTY}62 × 420.00`],
      ['2019-03-15,,20,,62,35,', 'other', 'FIELDS_MISSING'],
      ['2019-03-15,,20,2170,62,35,180.83', 'year', `${TWENTY}62 × 35.00`],
      ['2019-03-15,,20,2170,62,35,', 'month', 'INVALID_FIELD'],
      ['2019-03-15,,20,2170,62,35,', 'other', `${TWENTY}2170.00`],
      ['2019-03-15,,20,,6.2,35,', 'year', 'INVALID_FIELD'],
      ['2019-03-15,,20,,,,180', null, `${TWENTY}12 × 180.00`],
      ['2019-03-15,,20,,,,-1', null, 'INVALID_FIELD'],
    ] as const)
      expect(await planOf(ALL, cells, unit), `${cells} ${unit}`).to.equal(expected);
  });

  it('IMP-17 cells are read as contracts write them', async () => {
    for (const [cells, expected] of [
      [',,2019.3.15-2039.3.14,2170,,,', `${TWENTY}2170.00`],
      [',,2019-03-15至2039-03-14,2170元/年,,,', `${TWENTY}2170.00`],
      [',,自2019年3月15日起至2039年3月14日止,2170,,,', `${TWENTY}2170.00`],
      [',,2019-03-15-2039-03-14,2170,,,', `${TWENTY}2170.00`],
      ['2019-04-01,,2019.3.15-2039.3.14,2170,,,', 'INVALID_FIELD'],
      ['2019年3月,2039年2月,,2170,,,', '2019-03-01 – 2039-02-28: 2170.00'],
      ['2019-03-15,,20,,62块,35元/块/年,', `${TWENTY}62 × 35.00`],
      ['2019-03-15,,20,/,62 块,3元／块·月,', `${TWENTY}62 × 36.00`],
      ['2019-03-15,,20,,62,每块每年35元,', `${TWENTY}62 × 35.00`],
      ['2019-03-15,,20,180元/月,,,', `${TWENTY}12 × 180.00`],
      ['2019-03-15,,20,,62,0.06元/瓦/年,', 'wrong panelPrice'],
    ] as const)
      expect(await planOf(ALL, cells), cells).to.equal(expected);
    const ended = (cell: string) => planOf('起租日期,租期,年租金,解约日期', `2019-03-15,20,2170,${cell}`);
    expect(await ended('2026年2月')).to.equal('2019-03-15 – 2026-02-28: 2170.00');
    expect(await ended('未解约')).to.equal(`${TWENTY}2170.00`);
  });

  const [FIRST, LATER] = ['2016-05-01 – 2026-04-30: ', '2026-05-01 – 2041-04-30: '];
  const steps = (headings: string, cells: string, assignments = {}) =>
    planOf(`并网日期,租期,${headings.replace('\n', '\n,,')}`, `2016-05-01,25,${cells}`, 'year', assignments);

  it('IMP-23 a price column holds for the years that its heading, or a person, names', async () => {
    for (const headings of [
      '前10年,后15年',
      '前十年单价,后十五年单价',
      '1-10年,11-25年',
      '1-10年,10-25年',
      '第1～10年（元/块/年）,第11年起（元/块/年）',
      '单价,10年后单价',
      '租金标准,\n,前10年,后15年',
    ])
      expect(await steps(`块数,${headings}`, '60,36,24'), headings).to.equal(
        `${FIRST}60 × 36.00; ${LATER}60 × 24.00`,
      );
    for (const headings of ['前10年年租金,后15年年租金', '前10年,后15年'])
      expect(await steps(`块数,${headings}`, '60,2160,1440'), headings).to.equal(
        `${FIRST}2160.00; ${LATER}1440.00`,
      );
    expect(await steps('后15年,前10年,块数', '24,36,60')).to.equal(`${FIRST}60 × 36.00; ${LATER}60 × 24.00`);
    const assigned = { 一档: 'panelPrice 1-10', 二档: 'panelPrice 11-' };
    expect(await steps('块数,一档,二档', '60,36,24', assigned)).to.equal(
      `${FIRST}60 × 36.00; ${LATER}60 × 24.00`,
    );
    expect(await steps('块数,一档,二档', '60,36,24', { 一档: 'panelPrice', 二档: 'panelPrice' })).to.equal(
      'INVALID_FIELD',
    );
    expect(await steps('块数,前10年,后15年,年租金', '60,36,24,1440')).to.contain('60 × 24.00');
    expect(await steps('块数,前10年,后15年,年租金', '60,36,24,1500')).to.equal('INVALID_FIELD');
    expect(await steps('块数,前10年,后15年', '60,36,')).to.equal(`${FIRST}60 × 36.00 lacks a price`);
  });

  it('IMP-23 the mountings of a roof add up, each with its own panels', async () => {
    const BOTH = `${FIRST}2280.00; ${LATER}1560.00`;
    for (const [headings, cells, expected] of [
      ['南坡块数,南坡前10年,南坡后15年,阳光房块数,阳光房前10年,阳光房后15年', '40,45,30,24,20,15', BOTH],
      ['南坡块数,阳光房块数,南坡1-10年,阳光房1-10年,南坡11-25年,阳光房11-25年', '40,24,45,20,30,15', BOTH],
      ['南坡,,,阳光房,,\n块数,前10年,后15年,块数,前10年,后15年', '40,45,30,24,20,15', BOTH],
      ['瓦房块数,瓦房单价,大棚块数,大棚单价,年租金', '40,45,24,20,2280', '2016-05-01 – 2041-04-30: 2280.00'],
      ['块数,单价,块数,单价', '40,45,24,20', '2016-05-01 – 2041-04-30: 2280.00'],
      ['南坡块数,南坡单价,阳光房块数,阳光房单价', '40,45,/,/', '2016-05-01 – 2041-04-30: 40 × 45.00'],
      [
        '南坡块数,南坡单价,阳光房块数,阳光房单价',
        '40,45,24,',
        '2016-05-01 – 2041-04-30: 40 × 45.00 lacks a price',
      ],
      ['组件（块）,,单价\n550W,630W,', '40,20,36', '2016-05-01 – 2041-04-30: 60 × 36.00'],
      ['组件块数,南坡块数,北坡块数,单价', '60,40,20,36', '2016-05-01 – 2041-04-30: 60 × 36.00'],
      ['总块数,单价,阳光房块数,阳光房单价', '30,40,10,20', '2016-05-01 – 2041-04-30: 1000.00?'],
      ['块数,阳光房块数,单价', '10,20,40', '2016-05-01 – 2041-04-30: 30 × 40.00'],
      ['块数,北坡块数,单价', '20,10,40', '2016-05-01 – 2041-04-30: 20 × 40.00?'],
      ['南坡,北坡,南坡单价,北坡单价', '40,24,45,20', '2016-05-01 – 2041-04-30: 2280.00'],
      [
        '组件数量（块）,,租金单价（元/块/年）,\n南坡,北坡,南坡,北坡',
        '40,24,45,20',
        '2016-05-01 – 2041-04-30: 2280.00',
      ],
      ['块数,单价,南坡年租金,北坡年租金', '30,40,800,400', '2016-05-01 – 2041-04-30: 30 × 40.00'],
      ['组件块数,南坡单价,阳光房单价', '60,45,20', 'INVALID_FIELD'],
      ['组件块数,单价,组件单价,累计租金', '60,36,900,5000', '2016-05-01 – 2041-04-30: 60 × 36.00'],
    ] as const)
      expect(await steps(headings, cells), headings).to.equal(expected);
  });
});

describe('rent plans: the rows of one roof', () => {
  const row = (firstDay: string, lastDay: string, panels: number, price: string) =>
    ({ firstDay, lastDay, unit: 'PANEL_YEAR', price, panels }) as const;
  const WHOLE = row('2020-01-01', '2044-12-31', 24, '45');
  const roofOf = (...all: [ReturnType<typeof row>, string?, boolean?][]) => {
    const roof = new RoofLeases();
    for (const [one, mounting = '', isOfSameLease = true] of all)
      roof.add({ rows: [one], mounting, isOfSameLease });
    return faultOfRows(roof.rows)?.code ?? rentOfMonth(roof.rows, '2026-03');
  };

  it('IMP-24 parts add up, a repeat counts once, and rows that may correct each other do not add up', () => {
    expect(roofOf([WHOLE, '东坡'], [WHOLE, '西坡'])).to.equal('180.00');
    expect(roofOf([WHOLE], [{ ...WHOLE, panels: 12, price: '20' }])).to.equal('110.00');
    expect(roofOf([WHOLE], [{ ...WHOLE, panels: 12 }])).to.equal('PLAN_ROWS_OVERLAP');
    expect(roofOf([WHOLE], [WHOLE])).to.equal('90.00');
    expect(roofOf([WHOLE], [{ ...WHOLE, price: '48' }])).to.equal('PLAN_ROWS_OVERLAP');
    expect(roofOf([WHOLE], [WHOLE, '', false])).to.equal('90.00');
    expect(roofOf([WHOLE], [{ ...WHOLE, panels: 12 }, '', false])).to.equal('PLAN_ROWS_OVERLAP');
    expect(roofOf([WHOLE], [row('2025-01-01', '2044-12-31', 24, '30')])).to.equal('PLAN_ROWS_OVERLAP');
  });

  it('IMP-24 rows that are added up keep the rent of every day', () => {
    const parts = [WHOLE, row('2026-03-17', '9999-12-31', 12, '31')];
    expect(addUp(parts).map(rowText)).to.deep.equal([
      '2020-01-01 – 2026-03-16: 24 × 45',
      '2026-03-17 – 2044-12-31: 1452.00',
      '2045-01-01 – 9999-12-31: 12 × 31',
    ]);
    expect(rentOfMonth(addUp(parts), '2026-03')).to.equal(rentOfMonth(parts, '2026-03'));
  });
});

describe('rent plans: what a ledger says beside its columns', () => {
  it('IMP-25 IMP-37 an end, a price, a step and a date are noticed, and harmless words are not', () => {
    const endOf = (heading: string, cell: string) => findEnd('lease', heading, cell)?.isCertain;
    expect([endOf('状态', '已解约'), endOf('是否解约', '是'), endOf('备注', '户主想解约')]).to.deep.equal([
      true,
      true,
      false,
    ]);
    for (const [heading, cell] of [
      ['状态', '未解约'],
      ['是否解约', '否'],
      ['状态', '履行中'],
    ] as const)
      expect(endOf(heading, cell), cell).to.equal(undefined);
    for (const cell of ['第11年起24元', '每五年递增5%', '2026年3月起暂停', '首年免租', '2027.6.30房屋翻建'])
      expect(isHarmlessRemark('备注', cell), cell).to.equal(false);
    expect(classOfColumn('调价后')).to.equal('unknown');
    expect(isHarmlessRemark('备注', '合同已归档')).to.equal(true);
    for (const heading of ['签约日期', '地址']) expect(classOfColumn(heading), heading).to.equal('harmless');
  });
});
