/** Account statements in the layouts of several banks. All their data is invented. */
import { readFileSync } from 'node:fs';
import { expect } from 'chai';
import { openTreasury, type Treasury } from '../payments/lists/transfers-set-up.ts';
import { givePayingAccounts } from '../support/rows/payees.ts';

const ACCOUNT_NO = '41050199000000003162';
const NOVEMBER = { firstDay: '2026-11-01', lastDay: '2026-11-30' };
const CLOSED = { ...NOVEMBER, closingBalance: '19811.80' };
const FOUR = ['04 20000.00 柳溪能源有限公司', '16 -418.20 范宝林', '16 -965.00 苗桂芝', '16 -5.00'];
const sample = (name: string) => readFileSync(new URL(`samples/${name}`, import.meta.url));
const table = (above: string, below = '', headings = '交易日期,收入金额,支出金额,余额,对方户名') =>
  [
    above,
    headings,
    '2026-11-04,20000.00,,21200.00,柳溪能源有限公司',
    '2026-11-16,,418.20,20781.80,范宝林',
    '2026-11-16,,965.00,19816.80,苗桂芝',
    '2026-11-16,,5.00,19811.80,',
    below,
  ].join('\n');

describe('bank: sample statements', () => {
  let office: Treasury;
  let account: string;
  const imported: string[] = [];
  before(async () => {
    office = await openTreasury();
    const { id } = await office.addCompany(1);
    await office.addCompany(1);
    account = (await givePayingAccounts(office.world.store, [id], { accountNo: ACCOUNT_NO }))[0]!.id;
  });
  after(() => office.world.close());
  afterEach(async () => {
    for (const id of imported.splice(0).reverse()) await office.post('Lin', `/bank-statements/${id}/removal`);
  });

  async function check(file: string | Buffer, stated: object = NOVEMBER, answers = {}) {
    const { id } = (await office.imports.upload('kind=bank-lines', file)).body;
    return office.imports.checkAgain(id, { bankStatement: { account, ...stated }, answers });
  }
  /** @returns all lines of the account */
  async function take(...given: Parameters<typeof check>) {
    const { id, refusal } = await check(...given);
    expect(refusal).to.equal(null);
    await office.imports.start(id);
    imported.push(id);
    const { items } = await office.get(`/bank-lines?accountId=${account}`);
    return items.map((one) => `${one.day.slice(8)} ${one.amount} ${one.counterparty ?? ''}`.trim());
  }
  const refusalOf = async (...given: Parameters<typeof check>) =>
    Object.values((await check(...given)).refusal ?? {}).join(': ');

  for (const name of [
    'totals-in-two-rows.xls',
    'headings-in-two-rows.xlsx',
    'unit-inside-heading.csv',
    'name-under-other-heading.xlsx',
    'direction-under-other-heading.csv',
    'one-direction-word-unknown.csv',
    'block-agrees.xlsx',
  ])
    it(`REC-1 REC-10 ${name} has four lines`, async () => {
      expect(await take(sample(name), CLOSED)).to.deep.equal(FOUR);
    });

  it('REC-2 a day that comes again with one more column is stored once', async () => {
    await take(sample('first-download.csv'), {});
    const again = await take(sample('again-with-one-more-column.csv'), {
      ...NOVEMBER,
      firstDay: '2026-11-10',
    });
    expect(again).to.deep.equal(FOUR);
  });

  it('REC-1 a negative debit is read as the balances prove it, and otherwise asked about', async () => {
    const alone = '交易日期,支出金额,收入金额,余额\n2026-11-17,-418.20,,20230.00';
    const { refusal, questions } = await check(alone);
    expect([refusal?.code, questions[0]?.code]).to.deep.equal(['NEGATIVE_DEBITS', 'NEGATIVE_DEBITS']);
    const amounts = [
      await check(alone, NOVEMBER, { NEGATIVE_DEBITS: 'out' }),
      await check(alone, NOVEMBER, { NEGATIVE_DEBITS: 'back' }),
      await check(`期初余额,20648.20\n${alone}`),
      await check(alone.replace('\n', '\n2026-11-16,,1.00,19811.80\n')),
    ].map(({ amount }) => amount);
    expect(amounts).to.deep.equal(['-418.20', '418.20', '-418.20', '419.20']);
    expect(await take(sample('reversal-is-the-only-debit.csv'))).to.deep.equal([
      '17 418.20 范宝林',
      '21 3.12',
    ]);
  });

  it('REC-1 a direction is found under any heading, and never guessed', async () => {
    const file = (heading: string, into: string, out: string, sign = '') =>
      `交易日期,${heading},金额\n2026-11-04,${into},9.00\n2026-11-05,${out},${sign}2.00`;
    for (const one of [
      file('标记', '进', '出'),
      file('借贷', 'C-贷', 'D-借'),
      file('交易类型', '结息', '转账', '-'),
    ])
      expect((await check(one, CLOSED)).amount, one).to.equal('7.00');
    expect(await refusalOf(file('借贷标志', '收', '划'), CLOSED)).to.include('“划”');
    expect(await refusalOf(file('借贷标志', '收', ''), CLOSED)).to.not.equal('');
    const firstIsOut = '交易日期,标记,金额,余额\n2026-11-04,2,9.00,1.00\n2026-11-05,1,2.00,3.00';
    expect(await refusalOf(firstIsOut)).to.include('DIRECTION_NOT_READ');
    expect(await refusalOf(file('标记', '1', '2'), CLOSED)).to.include('“标记”');
  });

  it('IMP-15 each unknown direction is a question, and the next file needs no answer', async () => {
    const file = '交易日期,借贷标志,金额\n2026-11-04,1,9.00\n2026-11-05,2,2.00\n2026-11-06,2,3.00';
    const { questions, refusal } = await check(file, CLOSED);
    expect([refusal?.code, ...questions.map(({ rows }) => rows)]).to.deep.equal(['DIRECTION_NOT_READ', 1, 2]);
    const answers = { [questions[0]!.code]: 'in', [questions[1]!.code]: 'out' };
    expect((await check(file, CLOSED, answers)).amount).to.equal('4.00');
    expect(await take(file, CLOSED)).to.have.members(['04 9.00', '05 -2.00', '06 -3.00']);
  });

  it('REC-1 a statement whose counterparty is not read says so, whatever its headings', async () => {
    const warningsOf = async (heading: string) =>
      (await check(table('', '', `交易日期,收入金额,支出金额,余额,${heading}`))).warnings.join();
    expect(await warningsOf('往来单位')).to.include('“往来单位”');
    for (const heading of ['往来', '摘要'])
      expect(await warningsOf(heading)).to.include('as the counterparty');
    expect(await warningsOf('对手信息')).to.equal('');
  });

  const DECEMBER = { firstDay: '2026-12-01', lastDay: '2026-12-31' };
  const TWO = ['04 20000.00 青禾供电公司', '16 -418.20 范宝林'];
  for (const [name, lines, closingBalance] of [
    ['dashes-without-balances.csv', TWO, '20781.80'],
    ['dashes-with-balances.csv', [...TWO, '21 3.10']],
    ['counterparty-not-read.csv', TWO],
    ['side-in-brackets.csv', TWO],
    ['day-and-time-apart.csv', TWO],
  ] as const)
    it(`REC-1 ${name} gives its lines, with their signs and names`, async () => {
      expect(await take(sample(name), { ...DECEMBER, closingBalance })).to.deep.equal(lines);
    });

  it('REC-1 a column that repeats one account number is the statement’s own account', async () => {
    expect(await refusalOf(sample('other-account-in-a-column.csv'), DECEMBER)).to.match(
      /OTHER_ACCOUNT.*7731/,
    );
    const file = (heading: string, no: string) =>
      `${heading},交易日期,收入金额,支出金额,余额\n${no},2026-11-04,1.00,,2.00\n${no},2026-11-05,1.00,,3.00`;
    const other = '41050199000000007731';
    for (const [heading, no] of [
      ['查询账户', other],
      ['卡号', '4105****7731'],
    ] as const)
      expect(await refusalOf(file(heading, no)), heading).to.include('OTHER_ACCOUNT');
    for (const [heading, no] of [
      ['客户账号', ACCOUNT_NO],
      ['客户号', other],
      ['对手方账户', other],
      ['账户序号', '00001'],
    ] as const)
      expect(await refusalOf(file(heading, no)), heading).to.equal('');
  });

  it('REC-1 FIL-10 a filler is no direction, name, account, serial number or balance', async () => {
    const headings = '交易日期,交易金额,对方户名,对方账号,本方账号,流水号,余额,摘要';
    for (const filler of ['-', '--', '－', '——', '/', '无', 'N/A', '-'.repeat(19)])
      for (const heading of ['凭证号', '借贷标志']) {
        const rest = `,${filler}`.repeat(7);
        const file = `${headings},${heading}\n2026-11-04,9.00${rest}\n2026-11-05,-2.00${rest}`;
        const { id, amount, refusal } = await check(file, CLOSED);
        expect([amount, refusal], `${heading} ${filler}`).to.deep.equal(['7.00', null]);
        await office.imports.start(id);
        for (const line of (await office.get(`/bank-lines?accountId=${account}`)).items)
          expect(line, filler).to.include({ counterparty: null, serialNo: null, remark: null });
        await office.post('Lin', `/bank-statements/${id}/removal`);
      }
  });

  it('REC-1 a dash is money out only beside a plus sign', async () => {
    const file = (heading: string, first: string) =>
      `交易日期,${heading},金额\n2026-11-04,${first},9.00\n2026-11-05,-,2.00`;
    for (const heading of ['标记', '收支']) {
      expect((await check(file(heading, '+'), CLOSED)).amount, heading).to.equal('7.00');
      expect(await refusalOf(file(heading, '-'), CLOSED), heading).to.include('DIRECTION_NOT_READ');
    }
    const { questions } = await check(file('收/支', '-'), CLOSED);
    expect((await check(file('收/支', '-'), CLOSED, { [questions[0]!.code]: 'out' })).amount).to.equal(
      '-11.00',
    );
  });

  it('REC-1 a name is read apart from an account number in its cell', async () => {
    const cells = ['范宝林 6217009900077700101', '6217009900077700101/范宝林'];
    const rows = cells.map((cell, at) => `2026-11-0${at + 1},-1.00,${cell}`);
    const lines = await take(['交易日期,交易金额,对手信息', ...rows].join('\n'), CLOSED);
    expect(lines).to.deep.equal(['01 -1.00 范宝林', '02 -1.00 范宝林']);
  });

  it('REC-1 the refusal of an unreadable line names the unread columns', async () => {
    const file = '交易日期,进项,出项,余额\n2026-11-04,1.00,,2.00';
    expect(await refusalOf(file)).to.match(/LINE_UNREADABLE.*“进项”/);
  });

  it('REC-3 REC-9 a month without lines is imported and signed off', async () => {
    expect(await refusalOf(sample('no-lines-this-month.csv'))).to.include('PERIOD_NOT_STATED');
    expect(
      await take(sample('no-lines-this-month.csv'), { ...NOVEMBER, closingBalance: '1200' }),
    ).to.deep.equal([]);
    const { version, figures } = (await office.get(`/reconciliation?accountId=${account}&month=2026-11`))
      .summary!;
    expect(figures).to.include({ opening: '1200.00', closing: '1200.00' });
    const body = { accountId: account, month: '2026-11', version };
    expect((await office.post('Lin', '/reconciliation/sign-offs', body)).status).to.equal(200);
  });

  it('REC-10 the file names its account, period and closing balance', async () => {
    for (const [above, below] of [
      [`账号:${ACCOUNT_NO},账户余额:12345678,起止日期:2026-11-01至2026-11-30`, '总笔数：4'],
      [`帐　号,${ACCOUNT_NO}\n起始日期,20261101,截止日期,20261130`, '借方合计,1388.20,贷方合计,"20,000.00"'],
      [
        `账号,开始日期,结束日期\n${ACCOUNT_NO},2026/11/1,2026/11/30`,
        '收入笔数,1,收入金额,20000,支出金额,-1388.2',
      ],
      [
        '账号：4105 0199 0000 0000 3162 账单月份：2026年11月',
        '合计,20000.00,1388.20\n打印时间,2026-12-02 10:00:00',
      ],
      [
        '查询账号[ Inquirer account number ],4105****3162\n查询时间范围[ Time Range ],20261101-20261130',
        '本页支出合计,5.00',
      ],
      [
        `Account No.,${ACCOUNT_NO}\nFrom,2026-11-01,To,2026-11-30`,
        'Total debit amount,1388.20\nClosing balance,19811.80',
      ],
    ]) {
      const { refusal, bankStatement } = await office.imports.check('kind=bank-lines', table(above!, below));
      expect([refusal, bankStatement], above).to.deep.equal([null, { account, ...CLOSED }]);
    }
  });

  it('REC-10 a file that its own account, period, counts or sums deny is refused', async () => {
    expect(await refusalOf(sample('other-account-above.xlsx'))).to.match(/OTHER_ACCOUNT.*\*7731/);
    expect(await refusalOf(sample('fewer-lines-than-stated.xlsx'))).to.match(
      /count of debits is 3, but its lines give 1/,
    );
    for (const [code, above, below] of [
      ['WRONG_PERIOD', '查询日期：2026年11月1日 - 2026年11月16日'],
      ['WRONG_PERIOD', '期间:20261101~20261130', '导出时间：2026-11-17 09:00'],
      ['TOTAL_MISMATCH', '期初余额：1100.00'],
      ['TOTAL_MISMATCH', '', '期末余额,,,19000.00'],
      ['TOTAL_MISMATCH', '', '总收入笔数,总收入金额,总支出笔数,总支出金额\n1,20000.00,3,1400.00'],
      ['TOTAL_MISMATCH', '', '共5笔'],
      ['TOTAL_MISMATCH', '', '第1页/共3页'],
      ['WRONG_PERIOD', '打印日期：2026-11-17'],
      ['TOTAL_MISMATCH', '', '合计：收入1笔，支出4笔'],
      ['LINE_UNREADABLE', '', '2026-11-3O,,1.00,19810.80,'],
    ])
      expect(await refusalOf(table(above!, below)), above! + below).to.include(code);
  });

  it('REC-1 SEC-2 a card number in the column of serial numbers is masked', async () => {
    const cardNo = '6217009900045600109';
    await take(`交易日期,收入金额,支出金额,余额,流水号\n2026-11-04,1.00,,2.00,${cardNo}`);
    const [id] = imported as [string];
    const shown = [
      await office.get(`/bank-lines?accountId=${account}`),
      await office.imports.rowsOf(id),
      await office.imports.show(id),
    ];
    for (const one of shown) expect(JSON.stringify(one)).to.include('****0109').and.not.include(cardNo);
  });
});
