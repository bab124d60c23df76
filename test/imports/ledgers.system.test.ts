/** The ledgers of leases that companies keep, on their first day. All data in `ledgers/` is invented. */
import { readFileSync } from 'node:fs';
import { expect } from 'chai';
import { addMonths } from '../../src/domain/month.ts';
import { readCurrentMonth } from '../../src/store/clock.ts';
import { importsOn } from '../support/api/imports.ts';
import { cardNo, givePayingAccounts, TEST_KEYS } from '../support/rows/payees.ts';
import { ask, openPayments, type Payments, verify } from '../support/worlds/payments.ts';
import { RENTS } from './ledger-rents.ts';
import { AUGUST, BILLS, openOffice } from './office.ts';

const read = (path: string) => readFileSync(new URL(`ledgers/${path}`, import.meta.url));

describe('imports: ledgers of leases', () => {
  let world: Payments;
  let office: Awaited<ReturnType<typeof openOffice>>;
  let imports: ReturnType<typeof importsOn>;
  let last: string;

  before(async () => {
    world = await openPayments();
    world.store.secretKeys = TEST_KEYS;
    office = await openOffice(world);
    imports = importsOn(world.plane, world.engine);
    last = addMonths(await readCurrentMonth(world.store), -1);
  });
  after(() => world.close());

  const sample = async (name: string) => {
    const { id } = await imports.check(`kind=stations&partner=${office.code}`, read(`stations/${name}`));
    return imports.checkAgain(id, { answers: { RENT_PLANS: 'take' }, billFromMonth: '2026-01' });
  };
  const likely = (partner: string, ...lines: string[]) =>
    imports.check(`kind=stations&partner=${partner}&answers=likely`, lines.join('\n'));
  const answersOf = ({ questions }: Awaited<ReturnType<typeof likely>>) =>
    Object.fromEntries(questions.map(({ code, answer }) => [code.replace(/^WORD_.*/, 'WORD'), answer]));

  it('IMP-17 IMP-23 IMP-24 each sample gives the rents that its writer meant, without a further question', async () => {
    for (const name of Object.keys(RENTS)) {
      const checked = await sample(name);
      expect([answersOf(checked), checked.warnings, checked.rows.REFUSED], name).to.deep.equal([
        { RENT_PLANS: 'take' },
        [],
        0,
      ]);
      await office.start(checked);
    }
    const bills = await office.list('/platform-bills?monthFrom=2026-02&monthTo=2026-07');
    for (const [stationNo, months] of Object.values(RENTS).flatMap(Object.entries))
      for (const [month, rent] of Object.entries(months)) {
        const bill = bills.find((one) => one.partnerStationNo === stationNo && one.billYearMonth === month);
        expect(bill?.rent ?? null, `${stationNo} ${month}`).to.equal(rent);
      }
  });

  it('IMP-25 roofs without a rent are counted, and a second row of headings is no station', async () => {
    expect((await sample('price-left-empty.xlsx')).warnings.join())
      .to.contain('no rent')
      .and.contain('2 (“BY143”, “BY142”)');
    const { id } = await sample('digits-in-second-heading-row.xlsx');
    expect((await imports.rowsOf(id)).map(({ values }) => values.platformStationNo)).to.deep.equal(['BY191']);
  });

  it('IMP-25 REC-10 a closed account is not taken, and a balance before its label is no line', async () => {
    await office.run(
      'stations',
      '电站编号,项目公司',
      'BY900,白杨坡二期光伏发电有限公司',
      'BY901,白杨坡新能源有限公司',
    );
    const checked = await imports.check(
      'kind=paying-accounts',
      read('paying-accounts/closed-account-first.xlsx'),
    );
    expect(checked.questions[0]!.text).to.contain('“备注: 销户”');
    expect(await office.codesOf(checked)).to.deep.equal(['UNEXPLAINED', null]);
    const [company] = (await world.plane.ask('GET', '/project-companies?limit=200')).body.items.filter(
      ({ projectCompanyName }) => projectCompanyName === '白杨坡新能源有限公司',
    );
    await givePayingAccounts(world.store, [company!.projectCompanyId], { accountNo: '41050166000000004418' });
    const file = read('bank-lines/balance-brought-forward.csv');
    const lines = await imports.check('kind=bank-lines', file);
    expect([lines.refusal, lines.rows.CREATED, lines.amount]).to.deep.equal([null, 2, '-415.08']);
    const wrong = Buffer.from(file.toString('latin1').replace('5,000.00', '5,100.00'), 'latin1');
    expect((await imports.check('kind=bank-lines', wrong)).state).to.equal('REFUSED');
  });

  it('IMP-25 IMP-37 IMP-40 a row waits for its answer, also if its doubt may be harmless', async () => {
    const { id } = await office.check(
      'stations',
      '电站编号,项目公司,起租日期,租期,年租金,合同状态,备注',
      '必填且不重复,#公司,2024-01-01,25,1200,,',
      'D1,#公司,2024-01-01,25,1200,已解约,',
      'D2,#公司,2024-01-01,25,1200,,第11年起900元',
      ...['D3,#公司,2024-01-01,25,1200,,', 'D3,#公司,2024-01-01,25,1200,,'],
      '村委会,#公司,2024-01-01,25,1200,,',
    );
    const open = await imports.checkAgain(id, { answers: { RENT_PLANS: 'take' } });
    expect(answersOf(open)).to.deep.equal({
      RENT_PLANS: 'take',
      ODD_NUMBER: null,
      UNEXPLAINED: null,
      SECOND_ROW: null,
    });
    expect(await office.codesOf(open)).to.deep.equal([
      'ODD_NUMBER',
      'UNEXPLAINED',
      'UNEXPLAINED',
      'SECOND_ROW',
      'SECOND_ROW',
      'ODD_NUMBER',
    ]);
    expect(open.months).to.deep.equal([]);
    const answers = { ODD_NUMBER: 'skip', UNEXPLAINED: 'skip', SECOND_ROW: 'add' };
    const answered = await imports.checkAgain(id, { answers });
    expect([answered.rows.REFUSED, answered.months[0]!.amount]).to.deep.equal([0, '200.00']);
  });

  it('IMP-24 IMP-25 further rows of a roof: empty merged cells, a subtotal, a buyer, and a title that ends them', async () => {
    const checked = await likely(
      office.code,
      '电站编号,户主姓名,项目公司,起租日期,到期日期,安装方式,块数,单价(元/块/年)',
      ...[
        'E1,甲,甲公司,2020-01-01,2059-12-31,南坡,20,36',
        ',,,,,北坡,10,24',
        'E1,甲,甲公司,2020-01-01,2059-12-31,小计,30,36',
      ],
      ...['E2,乙,甲公司,2020-01-01,2022-12-31,,20,36', ',,,2023-01-01,2059-12-31,,,24'],
      ...['E3,丙,甲公司,2020-01-01,2022-12-31,,20,36', 'E3,丁,甲公司,2023-01-01,2059-12-31,,20,36'],
      ...['已解约电站清单,,,,,,,', 'E4,戊,甲公司,2020-01-01,2059-12-31,,20,36'],
      '注：第11年起每块30元,,,,,,,',
    );
    expect(answersOf(checked)).to.deep.equal({ RENT_PLANS: 'take', UNEXPLAINED: null });
    const codeOf = (word: string) =>
      checked.questions.flatMap(({ items = [] }) => items).find(({ value }) => value?.includes(word))!.code!;
    const { id } = await imports.checkAgain(checked.id, {
      answers: { [codeOf('已解约')]: 'skip', [codeOf('第11年')]: 'take' },
      billFromMonth: last,
    });
    const rows = (await imports.rowsOf(id)).flatMap(
      ({ code, changes }) => code ?? changes?.firstRent?.[1] ?? [],
    );
    expect(rows).to.deep.equal([
      `${last}: 80.00`,
      `${last}: 40.00`,
      'INVALID_FIELD',
      'REPEATED_IN_FILE',
      'LEFT_OUT',
    ]);
  });

  it('IMP-23 the years that a person gives to a price are shown and remembered', async () => {
    const file = (no: string) => [
      '电站编号,项目公司,起租日期,租期,块数,一档单价,二档单价',
      `${no},甲公司,2010-01-01,40,10,36,24`,
    ];
    const own = await openOffice(world);
    const { id } = await likely(own.code, ...file('Y1'));
    const first = await imports.checkAgain(id, { answers: { RENT_PLANS: 'take' } });
    expect([answersOf(first).UNEXPLAINED, first.amount]).to.deep.equal([null, null]);
    const columns = [
      { heading: '一档单价', name: 'panelPrice', years: '1-5' },
      { heading: '二档单价', name: 'panelPrice', years: '6-' },
    ];
    await imports.checkAgain(first.id, { columns });
    const next = await likely(own.code, ...file('Y2'));
    expect(next.columns.slice(-2).map(({ samples: _, ...one }) => one)).to.deep.equal(columns);
    expect(next.months[0]!.amount).to.equal('20.00');
  });

  it('IMP-26 IMP-27 the likely answers take cards, term and cycles, and the books begin once', async () => {
    const own = await openOffice(world);
    const HEADINGS = '发电户号,客户姓名,所属项目,并网日期,块数,单价,付款方式,卡号,开户行,解约日期';
    const roof = (no: number, cycle: string, ended = '') =>
      `370000000000${no},户主${no},一期,2020-03-15,10,36,${cycle},${cardNo(no)},农业银行,${ended}`;
    const { id } = await likely(
      own.code,
      HEADINGS,
      roof(1, '月付'),
      roof(2, '季付'),
      roof(3, '月付', '2025-06-30'),
    );
    const open = await imports.checkAgain(id, {
      billFromMonth: '2026-02',
      answers: { PROJECTS_AS_COMPANIES: 'take' },
    });
    expect(answersOf(open)).to.deep.equal({
      PROJECTS_AS_COMPANIES: 'take',
      RENT_PLANS: 'take',
      WORD: 'LAST_QUARTER',
      PRICE_UNIT: 'year',
      LEASE_TERM: '25',
      PERIOD_IS_CUT: null,
      OWNERS_HOLD_CARDS: 'take',
    });
    expect(open.questions.flatMap(({ code, isPreset }) => (isPreset ? [] : code))).to.have.members([
      'PROJECTS_AS_COMPANIES',
      'PERIOD_IS_CUT',
    ]);
    const checked = await imports.checkAgain(id, { answers: { PERIOD_IS_CUT: 'whole' } });
    expect(checked.months.slice(0, 2).map(({ name, rows }) => `${name} ${rows}`)).to.deep.equal([
      '2026-01 1',
      '2026-02 2',
    ]);
    expect((await imports.checkAgain(id, { answers: { PERIOD_IS_CUT: 'none' } })).months[2]).to.include({
      name: '2026-04',
      rows: 2,
    });
    await own.start(await imports.checkAgain(id, { answers: { PERIOD_IS_CUT: 'whole' } }));
    const periods = async () =>
      (await own.list('/station-mappings'))
        .filter(({ partnerStationNo }) => partnerStationNo!.startsWith('37'))
        .map((one) => `${one.activeFromMonth} ${one.activeToMonth} ${one.paymentCycle}`)
        .sort();
    const begun = ['2026-01 null LAST_QUARTER', '2026-02 null LAST_MONTH'];
    expect(await periods()).to.deep.equal(begun);

    const again = await likely(own.code, HEADINGS, roof(1, '月付'), roof(2, '季付'), roof(4, '月付'));
    expect([again.rows.CREATED, again.rows.UNCHANGED, again.consequences]).to.deep.equal([1, 2, []]);
    expect(again.billFromMonth! < last).to.equal(true);
    const earlier = await likely(own.code, HEADINGS, roof(1, '月付'), roof(2, '季付'));
    await own.start(
      await imports.checkAgain(earlier.id, { billFromMonth: '2025-12', answers: { PERIOD_IS_CUT: 'rest' } }),
    );
    expect(await periods(), 'the mappings move with their plans').to.deep.equal([
      '2025-12 null LAST_MONTH',
      '2025-12 null LAST_QUARTER',
    ]);
    expect(await own.list('/platform-bills?billYearMonth=2025-12')).to.have.length(2);
    const plain = await imports.check(`kind=stations&partner=${own.code}`, `${HEADINGS}\n${roof(5, '月付')}`);
    expect([answersOf(plain), plain.rows.REFUSED]).to.deep.equal([{ RENT_PLANS: null, WORD: null }, 1]);
  });

  it('ING-13 VER-12 IMP-27 a month that is sent again names its equal rows, and a declined file leaves the inbox', async () => {
    const own = await openOffice(world);
    await own.run('own-bills', BILLS, ...[1, 2, 3].map((no) => `#${no},${AUGUST},100`));
    const month = (rent: number) => [
      '电站编号,账期,租金,备注',
      `#1,${AUGUST},100,`,
      `#2,${AUGUST},100,`,
      `#3,${AUGUST},${rent},`,
    ];
    await own.run('bills', ...month(100));
    await verify(world, await own.billsOf(AUGUST));
    const again = await own.check('bills', ...month(90));
    expect(again.equalRows).to.deep.equal({ all: 2, losingVerdict: 2 });
    await world.plane.ask('PUT', `/partners/${own.partnerOrgId}`, {
      keepsVerdicts: true,
    });
    expect((await imports.checkAgain(again.id, {})).equalRows).to.deep.equal({ all: 2, losingVerdict: 0 });

    const isInInbox = async () =>
      (await world.plane.ask('GET', '/inbox')).text.includes(`/imports/${again.id}"`);
    expect(await isInInbox()).to.equal(true);
    expect((await ask(world, `/imports/${again.id}/decline`, {})).declinedBy).not.to.equal(null);
    expect(await isInInbox()).to.equal(false);
    await imports.checkAgain(again.id, {});
    expect(await isInInbox()).to.equal(true);

    const kindOf = async (lines: string[], code = own.code) =>
      (
        await world.plane.ask('POST', '/import-recognitions', undefined, {
          body: lines.join('\n').replaceAll('#', code),
        })
      ).body.kind;
    expect([await kindOf(month(80)), await kindOf(month(80), office.code)]).to.deep.equal(['bills', null]);
    await own.run('own-bills', ...month(100));
    expect(await kindOf(month(80)), 'IMP-20 both sides have used these headings').to.equal(null);
    const asOurs = [BILLS, `#1,${AUGUST},80`];
    expect(await kindOf(asOurs), 'a partner may have copied our headings').to.equal(null);
    expect(await kindOf([...asOurs, `${office.code}1,${AUGUST},80`]), 'two partners').to.equal('own-bills');
  });
});
