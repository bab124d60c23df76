/** The recognition of a file's kind. A wrong answer is the worst fault; a question is none. */
import { readdirSync, readFileSync } from 'node:fs';
import { expect } from 'chai';
import { KINDS } from '../../src/actions/imports/kinds.ts';
import { fitOf } from '../../src/actions/imports/recognise-kind.ts';
import { IMPORT_KINDS } from '../../src/domain/imports/import.ts';
import {
  chooseKind,
  findOwnerOfMost,
  findPartnerNamedIn,
  mayBeBills,
  saysPaid,
  speaksOfOtherKind,
  turnOf,
} from '../../src/domain/imports/recognition.ts';
import { readUpperRows } from '../../src/files/read-table.ts';
import { LAYOUTS, statementFile } from '../bank/statement-files.ts';

async function kindOf(file: string | Buffer) {
  const { sheets } = await readUpperRows({ bytes: Buffer.from(file) }, {}, 50);
  const fits = Object.values(KINDS).flatMap((kind) => fitOf(kind, sheets, {}));
  return { ...chooseKind(fits), fits };
}

describe('imports: the kind of a file', () => {
  const CASES: [headings: string, kind: string | null, choices?: string[]][] = [
    ['电站编号,户主姓名,项目公司,合作方,合作方站号,生效月份,收款户名,收款账号,开户行', 'stations'],
    [
      '序号,电站编号,合作方站号,户主姓名,联系电话,身份证号,乡镇,村,项目公司,组件块数,租金单价(元/块/年),付款周期,起租日期,到期日期,银行卡号,开户行,备注,片区经理,屋顶朝向,押金',
      'stations',
    ],
    ['合作方站号,新站号,变更起始账期', 'mappings'],
    ['合作方站号,账期,交易金额,交易状态', 'results'],
    ['收款户名,收款账号,开户行,金额,交易状态', 'results'],
    ['交易日期,收款人名称,收款人账号,交易金额,交易状态,流水号,用途', 'results'],
    ['合作方站号,账期,租金', null, ['own-bills', 'bills']],
    ['合作方,我方站号,账期,租金', null, ['own-bills', 'bills']],
    ['我方站号,账期,已付金额,付款时间', null, ['earlier-payments']],
    ['我方站号,收款户名,收款账号,开户行', null, ['stations', 'payees']],
    ['电站编号,姓名,银行卡号,开户银行', null, ['stations', 'payees']],
    // Bills with an unknown heading, or with many columns of a ledger, are no stations.
    ['电站编号,户主姓名,项目公司,账期,本期应得', null],
    ['电站编号,户主姓名,项目公司,期间,本期应得', null],
    ['电站编号,户主姓名,项目公司,电站名称,收款户名,收款账号,开户行,账期,租金', null],
    ['交易日期,交易金额,对方户名,对方账号,摘要', null],
    ['品名,数量,颜色', null, []],
  ];
  for (const [headings, kind, choices] of CASES)
    it(`IMP-20 ${headings} is ${kind ?? 'asked about'}`, async () => {
      const found = await kindOf(headings);
      expect(found.kind).to.equal(kind);
      if (choices !== undefined) expect(found.choices).to.have.members(choices);
    });

  it('IMP-20 the template of every kind is offered as that kind, and taken for no other', async () => {
    for (const { name, columns } of Object.values(KINDS))
      for (const language of ['en', 'zh'] as const) {
        const headings = Object.values(columns).map(({ heading }) => `"${heading[language]}"`);
        const { kind, choices } = await kindOf(headings.join());
        expect(choices, name).to.include(name);
        expect(kind, name).to.be.oneOf([name, null]);
      }
  });

  it('IMP-20 no sample is taken for another kind, and the statements of five banks are recognised', async () => {
    const folder = new URL('samples/', import.meta.url);
    for (const path of readdirSync(folder, { recursive: true, encoding: 'utf8' }))
      if (path.endsWith('.csv'))
        expect((await kindOf(readFileSync(new URL(path, folder)))).kind, path).to.be.oneOf([
          path.split('/')[0],
          null,
        ]);
    for (const bank of Object.keys(LAYOUTS) as (keyof typeof LAYOUTS)[])
      expect((await kindOf(statementFile(bank, [], '41050199000000003162'))).kind, bank).to.equal(
        'bank-lines',
      );
  });

  it('IMP-20 announced bills are assumed only if no other kind reads more of the headings', async () => {
    const passes = {
      '合作方站号,账期,租金': true,
      '序号,电站编码,业主,账期,块数,应付租金': true,
      '屋顶,期次,应得': true,
      '我方站号,账期,租金': false,
      '合作方站号,账期,已付金额,付款时间': false,
      '合作方站号,账期,金额,付款日期': false,
      '电站编号,姓名,银行卡号,开户银行': false,
      '交易日期,交易金额,对方户名,对方账号,摘要': false,
    };
    for (const [headings, expected] of Object.entries(passes)) {
      const { fits, choices } = await kindOf(headings);
      expect(mayBeBills(fits, choices), headings).to.equal(expected);
    }
  });

  it('IMP-20 words for paid rent, results, statements and our own bills speak of another kind', () => {
    const others = [
      ...[
        '晴耕光伏已付租金明细.xlsx',
        '已 付 租 金',
        '付款日期',
        '实发金额（元）',
        '8月租金发放记录',
        '支付状态',
      ],
      ...['12月租金发放表.csv', '领款人签字', '12月垫付明细.csv'],
      ...['历史付款', '代发结果', '建行流水', '银行对账单', '我方8月.csv', '本公司应付租金'],
      ...['rent_paid_08.csv', 'RentPaid.xlsx', 'Payment date', 'Bank statement', 'Our bills'],
    ];
    expect(others.filter((label) => !speaksOfOtherKind([label]))).to.deep.equal([]);
    const ordinary = [
      ...[
        '晴耕光伏2026年第四季度租金账单.xlsx',
        'Sheet1',
        '应付租金',
        '本月租金（元）',
        '结算期间',
        '应付款明细',
      ],
      ...['付款周期', '预付租金', '我方站号', 'Unpaid rent', 'Town', 'Hours'],
      ...Object.values(KINDS.bills.columns).flatMap(({ heading }) => [heading.en, heading.zh]),
    ];
    expect(ordinary.filter((label) => speaksOfOtherKind([label]))).to.deep.equal([]);
  });

  it('IMP-20 a cell says that rent is paid only with a word for a finished payment', () => {
    const paid = [
      '已付',
      '已支付',
      '已 发 放',
      '已垫付',
      '以上租金已于12月28日全部付清',
      'Paid',
      'already paid',
    ];
    expect(paid.filter((text) => !saysPaid([text]))).to.deep.equal([]);
    const ordinary = [
      '未付',
      '待支付',
      '未付清',
      '已并网',
      '已发电',
      '王实发',
      '历史遗留',
      'Unpaid',
      'not paid',
      'to be paid',
    ];
    expect(ordinary.filter((text) => saysPaid([text]))).to.deep.equal([]);
  });

  it('IMP-21 a name or title offers a partner only if it names exactly one', () => {
    const partners = ['晴耕光伏有限公司', '和光', 'Sun Co., Ltd.'].map((name) => ({
      partnerOrgId: name,
      name,
    }));
    const namedIn = (...labels: string[]) => findPartnerNamedIn(labels, partners);
    expect(namedIn('晴耕光伏2026年8月账单.xlsx')).to.equal('晴耕光伏有限公司');
    expect(namedIn('和光.xlsx', '和光 8 月租金')).to.equal('和光');
    expect(namedIn('bills_SUN_08.csv')).to.equal('Sun Co., Ltd.');
    expect(namedIn('Sunday.csv')).to.equal(null);
    expect(namedIn('晴耕光伏.xlsx', '和光 8 月租金')).to.equal(null);
  });

  it('IMP-21 an owner needs more than half of the rows, and no rival', () => {
    expect(findOwnerOfMost([['a'], ['a', 'b'], []])).to.equal('a');
    expect(findOwnerOfMost([['a', 'a'], []])).to.equal(null);
    expect(findOwnerOfMost([['a', 'b']])).to.equal(null);
    expect(findOwnerOfMost([])).to.equal(null);
  });

  it('IMP-22 stations apply first, and bills, results and statements last', () => {
    const sorted = IMPORT_KINDS.toReversed().sort((one, other) => turnOf(one) - turnOf(other));
    expect([sorted[0], ...sorted.slice(-4)].join()).to.equal('stations,own-bills,bills,results,bank-lines');
  });
});
