/** Invented ledgers that try to mislead the presets of `answers=review`. */
import { expect } from 'chai';
import type { ImportView } from '../../src/api/imports/import-view.ts';
import { cardNo, TEST_KEYS } from '../support/rows/payees.ts';
import { openPayments, type Payments } from '../support/worlds/payments.ts';
import { openOffice } from './office.ts';

/** It earns 120.00 a month. `#` stands for a text that is one partner's alone. */
const ROOF = '电站编号=#9 户主姓名=#秦桂枝 项目公司=#公司 起租日期=2022-05-01 租期=25 组件块数=40 单价=36';
const CARD = `银行卡号=${cardNo(1)} 开户行=示例农村商业银行`;

/** Rows are separated by `|`, and name the cells in which they differ from `ROOF`. A row without `=` is a title or a note. */
function fileOf(ledger: string): string {
  const rows = ledger.split('|').map((row) => row.trim());
  const cellsOf = (row: string): Record<string, string> =>
    Object.fromEntries(`${ROOF} ${row}`.split(' ').map((pair) => pair.split('=')));
  const isTitle = (row: string) => row !== '' && !row.includes('=');
  const data = rows.filter((row) => !isTitle(row)).map(cellsOf);
  const headings = [...new Set(data.flatMap(Object.keys))].filter((one) => data.some((cells) => cells[one]));
  const lines = rows.map((row) => (isTitle(row) ? row : headings.map((one) => cellsOf(row)[one]).join()));
  return lines.toSpliced(isTitle(rows[0]!) ? 1 : 0, 0, headings.join()).join('\n');
}

/** A ledger, its open questions with their answers, and then the rents of November and December 2026 or a refusal. */
type Case = readonly [ledger: string, answers: string, result: string];

const CASES: Record<string, readonly Case[]> = {
  'IMP-37 asks about all that is not known to be harmless': [
    [
      '序号=1 所属乡镇=双河镇 逆变器型号=X20 业务员=小林 装机容量（kWp）=22 签约日期=2022-03-01',
      '',
      '120 120',
    ],
    ['合同状态=履行中 是否并网=是 是否解约=否 备注=资料齐全，已归档', '', '120 120'],
    ['2026年户用光伏电站台账 | | 制表人：小林', '', '120 120'],
    [`${CARD} 收款人=秦小川 备注=子女代收`, '', '120 120'],
    ['本月租金（不导入）=已解约', '', '120 120'],
    ['原文件行号=7 导入被拒原因=单价的单位是什么？', '', '120 120'],
    ['地址=拆迁安置小区7号', '', '120 120'],
    ['地址=槐花巷77号（已拆迁，停付）', 'UNEXPLAINED=skip', '0 0'],
    ['合同编号=HT-009（作废）', 'UNEXPLAINED=skip', '0 0'],
    ['户主姓名=秦桂枝（已故）', 'UNEXPLAINED=skip', '0 0'],
    ['联系电话=已去世', 'UNEXPLAINED=take', '120 120'],
    [`${CARD}（已销户）`, 'UNEXPLAINED=without-card', '120 120'],
    ['运维扣款=20', 'UNEXPLAINED=take', '120 120'],
    ['村集体分成=30%', 'UNEXPLAINED=skip', '0 0'],
    ['合作模式=农户全款自购', 'UNEXPLAINED=skip', '0 0'],
    ['备注=租金抵贷款 | 电站编号=#8 组件块数=10', 'UNEXPLAINED=skip', '30 30'],
    ['备注=正常，但房子卖了', 'UNEXPLAINED=skip', '0 0'],
    ['电站状态=不正常', 'UNEXPLAINED=take', '120 120'],
    ['是否并网=否', 'UNEXPLAINED=skip', '0 0'],
    ['解约日期=待办', 'UNEXPLAINED=skip', '0 0'],
    ['解约日期=未解约', '', '120 120'],
    ['农户全款自购电站名单 |', 'UNEXPLAINED=skip', '0 0'],
    ['2026年=√', 'UNEXPLAINED=skip', '0 0'],
    ['抵扣状态=执行中', 'UNEXPLAINED=skip', '0 0'],
    ['逆变器型号=已拆除', 'UNEXPLAINED=skip', '0 0'],
    ['| 注：以上农户今年的钱都给过了', 'UNEXPLAINED=skip', '0 0'],
    ['组件块数=10 | 以下为已买断电站 | 电站编号=#8', 'UNEXPLAINED=skip', '30 30'],
  ],
  'IMP-38 presets only from whole words that nothing contradicts': [
    ['付款方式=按月支付', '', '120 120'],
    ['付款方式=每2个月', 'WORD=LAST_MONTH', '120 120'],
    ['付款方式=每年6月', 'WORD=LAST_YEAR YEAR_BEGINS=january PERIOD_IS_CUT=none', '0 0'],
    ['付款方式=季度初付', 'WORD=QUARTER_AHEAD PERIOD_IS_CUT=rest', '120 120'],
    ['付款周期（先付后用）=季付', 'WORD=QUARTER_AHEAD PERIOD_IS_CUT=rest', '120 120'],
    ['付款方式=半年一付', 'PERIOD_IS_CUT=none', '0 0'],
    ['单价=10 计租口径=每月', 'UNEXPLAINED=take PRICE_UNIT=month', '400 400'],
    ['单位：元/块/月 | 单价=10', 'UNEXPLAINED=take PRICE_UNIT=month', '400 400'],
    ['租期= 起租日期=2016-12-01 约定=10年', 'UNEXPLAINED=take LEASE_TERM=10', '120 0'],
    [`${CARD} 与户主关系=儿媳`, 'UNEXPLAINED=take OWNERS_HOLD_CARDS=skip', '120 120'],
    ['阳光房块数=10', 'PANELS_TOTAL=part', '150 150'],
  ],
  'IMP-39 reads units, terms and paid days under other headings': [
    ['单价=1440 单位=元/户/年', '', '120 120'],
    ['单价=3 租金单位=每块每月 年租金=1440', '', '120 120'],
    ['单价=12 计价单位=元/块/季', '', 'INVALID_FIELD'],
    ['单价= 单价(元/块/年)=12 计价单位=元/块/月', '', 'INVALID_FIELD'],
    ['租期= 协议到期日=2026.11.30', '', '120 0'],
    ['租期= 起租日期=2016-12-01 合作年限=十年', '', '120 0'],
    ['合同到期日=2026-11-30', 'UNEXPLAINED=skip', '0 0'],
    ['已结清至=2026年11月', '', '0 120'],
    ['付款方式=年付 已付至=2026年底', 'WORD=LAST_YEAR YEAR_BEGINS=january', '0 0'],
    ['已付至=2026-11-14', 'MONTH_IS_PARTLY_PAID=next', '0 120'],
    ['已付至=第五年', '', 'INVALID_FIELD'],
  ],
  'IMP-40 asks what a second row of a roof means': [
    ['备注=南坡 | 备注=北坡', '', '240 240'],
    ['到期日期=2026-10-31 | 起租日期=2026-12-01 单价=30', '', '0 100'],
    ['| 组件块数=38 单价=42', 'SECOND_ROW=replace', '133 133'],
    ['备注=原合同 | 单价=42 备注=补充协议', 'UNEXPLAINED=take SECOND_ROW=replace-from:2026-12-01', '120 140'],
    ['起租日期=2026-12-01 单价=30 |', 'SECOND_ROW=replace', '120 100'],
    ['| 起租日期=2026-12-01 组件块数=10 单价=30 备注=扩建', 'UNEXPLAINED=take SECOND_ROW=add', '120 145'],
    ['| 组件块数=10', 'SECOND_ROW=add-from:2026-12-01', '120 150'],
    ['| 起租日期=2026-06-01 到期日期=2026-11-30 单价=18', 'SECOND_ROW=interrupt', '60 120'],
    ['安装方式=南坡 | 安装方式=南坡（调价） 单价=42', 'SECOND_ROW=replace', '140 140'],
    ['安装方式=南坡 | 安装方式=补充协议 单价=42', 'SECOND_ROW=replace', '140 140'],
    ['屋顶类型=平屋顶 | 屋顶类型=平顶', 'SECOND_ROW=ignore', '120 120'],
    ['屋顶类型=斜屋顶 | 屋顶类型=南坡屋面', 'SECOND_ROW=ignore', '120 120'],
    ['朝向=东 | 朝向=西', '', '240 240'],
    ['|', 'SECOND_ROW=ignore', '120 120'],
    ['组件型号=450W | 组件型号=550W 组件块数=30', 'SECOND_ROW=replace', '90 90'],
    ['坡向=南坡 | 坡向=北坡 | 坡向=南坡 单价=42', 'SECOND_ROW=replace', '260 260'],
  ],
  'IMP-41 asks about an implausible rent': [
    ['单价= 年租金=36', 'IMPLAUSIBLE_RENT=panel-year', '120 120'],
    ['单价= 月租金=1440', 'IMPLAUSIBLE_RENT=roof-year', '120 120'],
    ['单价= 组件块数= 年租金=120', 'IMPLAUSIBLE_RENT=roof-month', '120 120'],
    ['| 电站编号=#8 单价=3', 'IMPLAUSIBLE_RENT=panel-month', '240 240'],
    ['单价=6元/块/年', 'IMPLAUSIBLE_RENT=take', '20 20'],
  ],
  'IMP-42 asks before a project becomes a company': [
    ['项目公司= 项目名称=#二号新能源有限公司', '', '120 120'],
    ['项目公司= 所属项目=#整县推进一期', 'PROJECTS_AS_COMPANIES=take', '120 120'],
    ['项目公司=秦桂枝22千瓦户用光伏', 'PROJECTS_AS_COMPANIES=unread', 'FIELDS_MISSING'],
  ],
};

describe('imports: presets in a review', () => {
  let world: Payments;
  before(async () => {
    world = await openPayments();
    world.store.secretKeys = TEST_KEYS;
  });
  after(() => world.close());

  const openOf = ({ questions }: ImportView) => questions.filter(({ answer }) => answer === null);
  const codesOf = (checked: ImportView) =>
    openOf(checked).map(({ code }) => code.replace(/^WORD_.*/, 'WORD'));

  async function openClerk(terms: object = {}) {
    const office = await openOffice(world, terms);
    const { imports, code } = office;
    const upload = (ledger: string, mode = 'review') =>
      imports.check(`kind=stations&partner=${code}&answers=${mode}`, fileOf(ledger).replaceAll('#', code));
    /** Each question must be open when it is answered, and none afterwards. */
    async function review(ledger: string, answers: string) {
      let checked = await imports.checkAgain((await upload(ledger)).id, { billFromMonth: '2026-11' });
      for (const [question, answer] of answers.match(/\S+/g)?.map((pair) => pair.split('=')) ?? []) {
        expect(codesOf(checked), ledger).to.include(question);
        expect(checked.rows.REFUSED, 'waiting rows').to.be.above(0);
        const asked = openOf(checked)[codesOf(checked).indexOf(question!)]!;
        checked = await imports.checkAgain(checked.id, { answers: { [asked.code]: answer } });
      }
      expect(codesOf(checked), ledger).to.deep.equal([]);
      return checked;
    }
    return { ...office, upload, review };
  }

  for (const [rule, cases] of Object.entries(CASES))
    describe(rule, () => {
      let clerk: Awaited<ReturnType<typeof openClerk>>;
      before(async () => {
        clerk = await openClerk();
      });
      for (const [ledger, answers, result] of cases)
        it(`${ledger.replace(CARD, 'card')} gives ${result}`, async () => {
          const checked = await clerk.review(ledger, answers);
          const refused = (await clerk.imports.rowsOf(checked.id)).find(
            ({ outcome }) => outcome === 'REFUSED',
          );
          const rentOf = (month: string) =>
            Number(checked.months.find(({ name }) => name === month)?.amount ?? 0);
          expect(
            refused?.code ?? `${rentOf('2026-11')} ${rentOf('2026-12')}`,
            refused?.message ?? '',
          ).to.equal(result);
        });
    });

  for (const [ledger, answers] of [
    ['备注=原合同 | 单价=42 备注=补充协议', 'UNEXPLAINED=take SECOND_ROW=replace-from:2026-12-01'],
    ['| 起租日期=2026-12-01 组件块数=10 单价=30', 'SECOND_ROW=add'],
    ['单价= 年租金=36', 'IMPLAUSIBLE_RENT=panel-year'],
    ['单价=3 租期= 约定=20年', 'UNEXPLAINED=take PRICE_UNIT=month LEASE_TERM=20'],
    [`${CARD} 备注=此卡已注销`, 'UNEXPLAINED=without-card'],
    ['付款方式=年付 已付至=2026-12-31', 'WORD=LAST_YEAR YEAR_BEGINS=january'],
    ['付款方式=一年一付 已付至=2027-04-30', 'WORD=YEAR_AHEAD YEAR_BEGINS=anniversary'],
    ['合作方电站编号=P-1', 'PARTNER_NUMBER_HEADING=number'],
  ] as const)
    it(`IMP-38 IMP-39 IMP-40 IMP-41 uploaded again, it asks and changes nothing: ${ledger.replace(CARD, 'card')}`, async () => {
      const clerk = await openClerk();
      expect((await clerk.start(await clerk.review(ledger, answers))).rows.CREATED).to.be.above(0);
      expect((await clerk.review(ledger, '')).rows).to.include({ CREATED: 0, CHANGED: 0, REFUSED: 0 });
    });

  it('IMP-37 a new status is asked, and a remembered one does not hide a roof that is still billed', async () => {
    const clerk = await openClerk();
    await clerk.start(await clerk.review('类别=示范户 评分=85', 'UNEXPLAINED=take'));
    await clerk.review('类别=示范户 评分=90', '');
    const next = '类别=示范户 | 电站编号=#8 组件块数=20 类别=已回购 | 电站编号=#7 户主姓名=路长顺';
    const started = await clerk.start(await clerk.review(next, 'UNEXPLAINED=skip'));
    expect(started.rows).to.include({ CREATED: 1, UNCHANGED: 2 });
    const boughtBack = '类别=已回购 | 电站编号=#7 户主姓名=路长顺';
    await clerk.start(await clerk.review(boughtBack, 'UNEXPLAINED=skip STILL_BILLED=skip'));
    await clerk.review(boughtBack, 'STILL_BILLED=skip');
    const ended = await clerk.upload('类别=已回购 解约日期=2026-11-30');
    expect(codesOf(ended), 'with its last day, the row is no longer left out').to.include('UNEXPLAINED');
  });

  it('IMP-33 IMP-37 a remark hides no new owner, and its answer does not cover a row that still has the seller', async () => {
    const clerk = await openClerk();
    const other = '电站编号=#7 户主姓名=#路长顺';
    await clerk.start(await clerk.review(`| ${other}`, ''));
    const sold = await clerk.upload(`户主姓名=#冯秋实 ${CARD} 备注=已过户 | ${other}`);
    expect(codesOf(sold)).to.have.members(['UNEXPLAINED', 'OTHER_OWNER']);
    const { code } = (await world.plane.ask('GET', `/imports/${sold.id}/differences`)).body.items[0]!;
    const answer = (answers: object) => clerk.imports.checkAgain(sold.id, { answers });
    const leftOut = await answer({ [code]: 'sale:2026-12', UNEXPLAINED: 'skip' });
    expect(codesOf(leftOut)).to.have.members(['STILL_BILLED', 'OTHER_OWNER']);
    expect(leftOut.questions.find((one) => one.code === 'UNEXPLAINED')!.items).to.have.length(1);
    expect((await clerk.start(await answer({ UNEXPLAINED: 'take' }))).rows).to.include({
      CHANGED: 1,
      REFUSED: 0,
    });
    expect(codesOf(await clerk.upload(`${other} 备注=已过户`))).to.deep.equal(['UNEXPLAINED']);
  });

  it('IMP-37 a closed card waits, and has an answer apart from a card that replaces a lost one', async () => {
    const { imports, code, codesOf: refusalsOf } = await openClerk();
    const rows = ['此卡已注销', '原卡已挂失', ''].map(
      (remark, at) => `W${code}${at + 1},户主${at + 1},${cardNo(at + 10)},示例银行,${remark}`,
    );
    const checked = await imports.check(
      'kind=payees&answers=review',
      ['电站编号,户名,账号,开户行,备注', ...rows].join('\n'),
    );
    expect(await refusalsOf(checked)).to.deep.equal(['UNEXPLAINED', 'UNEXPLAINED', null]);
    const [closed, replaced] = checked.questions[0]!.items!;
    const answers = { [closed!.code!]: 'skip', [replaced!.code!]: 'take' };
    expect(await refusalsOf(await imports.checkAgain(checked.id, { answers }))).to.deep.equal([
      'LEFT_OUT',
      null,
      null,
    ]);
  });

  it('IMP-38 choosing the same first month again does not make a paid period due', async () => {
    const clerk = await openClerk();
    await clerk.start(await clerk.review('付款方式=按年后付', 'YEAR_BEGINS=january PERIOD_IS_CUT=none'));
    expect(codesOf(await clerk.upload('付款方式=按年后付'))).to.deep.equal([]);
    expect((await clerk.review('付款方式=按年后付', 'PERIOD_IS_CUT=none')).rows.UNCHANGED).to.equal(1);
  });

  it('IMP-64 each roof’s year begins with its own lease, whatever its price steps, and a later upload keeps it', async () => {
    const clerk = await openClerk();
    const cycles = async () =>
      (await clerk.list('/station-mappings')).flatMap(({ paymentCycle }) => paymentCycle ?? []).sort();
    const ledger = [
      '到期日期=2026-08-31 租期=',
      '起租日期=2026-09-01 单价=42',
      '电站编号=#8 起租日期=2022-01-10 户主姓名=#路长顺',
      '电站编号=#7 起租日期= 租期=2023.11.1-2043.10.31 户主姓名=#冯秋实',
    ]
      .map((row) => `${row} 付款方式=每年支付`)
      .join('|');
    const answers = 'WORD=YEAR_AHEAD YEAR_BEGINS=anniversary PERIOD_IS_CUT=none';
    expect((await clerk.start(await clerk.review(ledger, answers))).rows.REFUSED).to.equal(0);
    const expected = ['YEAR_AHEAD', 'YEAR_AHEAD_05', 'YEAR_AHEAD_11'];
    expect(await cycles()).to.deep.equal(expected);
    const again = await clerk.upload(ledger);
    expect([codesOf(again), again.rows.CHANGED]).to.deep.equal([[], 0]);
  });

  it('IMP-64 a stored roof that changes to a yearly cycle is offered its anniversary', async () => {
    const clerk = await openClerk();
    await clerk.start(await clerk.review('', ''));
    const checked = await clerk.upload('付款周期=年初预付本年');
    expect(codesOf(checked)).to.deep.equal(['OTHER_CYCLE']);
    const answers = { NEW_YEAR_BEGINS: 'anniversary', OTHER_CYCLE: 'take' };
    await clerk.start(await clerk.imports.checkAgain(checked.id, { answers }));
    expect((await clerk.list('/station-mappings')).map((one) => one.paymentCycle)).to.include(
      'YEAR_AHEAD_05',
    );
  });

  it('IMP-64 the partner’s yearly cycle is asked about too', async () => {
    const clerk = await openClerk({ paymentCycle: 'YEAR_AHEAD' });
    await clerk.start(await clerk.review('', 'YEAR_BEGINS=anniversary PERIOD_IS_CUT=whole'));
    expect(
      (await clerk.list('/station-mappings')).flatMap(({ paymentCycle }) => paymentCycle ?? []),
    ).to.deep.equal(['YEAR_AHEAD_05']);
    expect((await clerk.list('/platform-bills')).at(-1)!.billYearMonth).to.equal('2026-05');
    expect(codesOf(await clerk.upload(''))).to.deep.equal([]);
  });

  it('IMP-40 an amendment that is added to a stored roof changes its rent from the answered day', async () => {
    const clerk = await openClerk();
    await clerk.start(await clerk.review('', ''));
    await clerk.start(
      await clerk.review('| 单价=42', 'SECOND_ROW=replace-from:2026-12-01 OTHER_TERMS=correct'),
    );
    const bills = await clerk.list('/platform-bills?monthFrom=2026-11&monthTo=2026-12');
    expect(bills.map(({ rent }) => rent).sort()).to.deep.equal(['120.00', '140.00']);
    expect((await clerk.review('| 单价=42', '')).rows.UNCHANGED).to.equal(2);
  });

  it('IMP-40 a roof waits whole while one of its rows has an open question', async () => {
    const clerk = await openClerk();
    expect((await clerk.upload('| 单价=42 备注=补充协议')).rows).to.include({ CREATED: 0, REFUSED: 2 });
  });

  it('IMP-42 roofs that are registered as projects can be given to a stored company', async () => {
    const clerk = await openClerk();
    const ledger = '项目公司= 项目名称=秦桂枝22kW分布式光伏发电项目';
    const { options } = openOf(await clerk.upload(ledger))[0]!;
    const { value } = options.find(({ label }) => label.endsWith(`${clerk.code}公司`))!;
    await clerk.start(await clerk.review(ledger, `PROJECTS_AS_COMPANIES=${value}`));
    const companies = (await clerk.list('/station-mappings')).map((one) => one.projectCompanyName);
    expect(companies).to.deep.equal(Array(4).fill(`${clerk.code}公司`));
    expect((await clerk.review(ledger, '')).rows.UNCHANGED).to.equal(1);
  });

  it('IMP-27 answers=likely presets no more than answers=review, so a doubtful row waits', async () => {
    const clerk = await openClerk();
    for (const [ledger, code] of [
      ['合作状态=已回购', 'UNEXPLAINED'],
      ['付款方式=每2个月', 'WORD'],
      ['单价= 年租金=36', 'IMPLAUSIBLE_RENT'],
      ['| 组件块数=38 单价=42', 'SECOND_ROW'],
      ['项目公司= 项目名称=秦桂枝22kW项目', 'PROJECTS_AS_COMPANIES'],
    ] as const) {
      const checked = await clerk.upload(ledger, 'likely');
      expect([codesOf(checked), checked.rows.CREATED], ledger).to.deep.equal([[code], 0]);
    }
  });
});
