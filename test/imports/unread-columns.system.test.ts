/** The question about unread columns of bills, payments and statements. All data in `unread-columns/` is invented. */
import { readFileSync } from 'node:fs';
import { expect } from 'chai';
import type { ImportView } from '../../src/api/imports/import-view.ts';
import { openTreasury, type Row, type Treasury } from '../payments/lists/transfers-set-up.ts';
import { sendToBank } from '../payments/results/two-months.ts';
import { ADMIN_TOKEN } from '../support/api/control-plane.ts';
import { type BankSampleOffice, openBankSampleOffice } from './bank-sample-office.ts';

const sample = (name: string) => readFileSync(new URL(`unread-columns/${name}.csv`, import.meta.url));

const openItems = ({ questions }: ImportView) =>
  questions.flatMap(({ items = [] }) => items).filter(({ answer }) => answer === null);
const askedOf = (one: ImportView) =>
  openItems(one).map(({ heading, value, samples }) => `${heading} ${value ?? samples.join()}`);
const answerAll = (imports: Treasury['imports'], one: ImportView, answer: string) =>
  imports.checkAgain(one.id, {
    answers: Object.fromEntries(openItems(one).map(({ code }) => [code, answer])),
  });

describe('imports: unread columns', () => {
  let office: BankSampleOffice;
  before(async () => {
    office = await openBankSampleOffice([
      { station: 'QH001', holder: '邵长顺', accountNo: '6217009900045600102', rent: '286.30' },
      { station: 'QH002', holder: '康玉兰', accountNo: '6221889900045600208', rent: '1140.00' },
      { station: 'QH003', holder: '鲁德福', accountNo: '6228489900045600306', rent: '73.55' },
    ]);
  });
  after(() => office.world.close());

  const outcomesOf = async ({ id }: ImportView) =>
    (await office.imports.rowsOf(id)).map(({ outcome, code }) => (outcome === 'CREATED' ? outcome : code));
  const bills = (month: string, heading: string, ...cells: string[]) =>
    [
      `合作方站号,账期,租金,${heading}`,
      ...cells.map((cell, at) => `P-QH00${at + 1},${month},100,${cell}`),
    ].join('\n');

  it('IMP-70 a bill with a deduction under an unknown heading waits, and the column can be assigned', async () => {
    const asked = await office.check('bills', sample('deduction-not-read'));
    expect(askedOf(asked)).to.have.members(['扣款金额 400.00', '实付金额 286.30,740.00,73.55']);
    expect(asked.questions[0]!.text).to.include('扣款金额');
    expect(await outcomesOf(asked)).to.deep.equal(Array(3).fill('UNEXPLAINED'));
    const assigned = await office.imports.checkAgain(asked.id, {
      columns: [{ heading: '扣款金额', name: 'deductionAmount' }],
    });
    await office.imports.start((await answerAll(office.imports, assigned, 'take')).id);
    const [, second] = await office.imports.rowsOf(asked.id);
    expect(second!.values).to.include({ rent: '1140.00', deductionAmount: '400.00' });
    const next = await office.check('bills', bills('2026-08', '扣款金额,实付金额', '10,90', '0,100'));
    expect(await outcomesOf(next)).to.deep.equal(['CREATED', 'CREATED']);
  });

  for (const kind of ['bills', 'own-bills'])
    it(`IMP-72 in ${kind}, a column of zeros is asked about at its first amount, and a status at each new value`, async () => {
      const check = (month: string, ...cells: string[]) =>
        office.check(kind, bills(month, '维修费,领取情况', ...cells));
      const first = await check('2026-05', '0.00,待通知', ',未领取');
      expect(askedOf(first)).to.deep.equal(['领取情况 待通知']);
      await office.imports.start((await answerAll(office.imports, first, 'take')).id);
      const second = await check('2026-06', '0.00,待通知', '30.00,', '0,已领取');
      expect(askedOf(second)).to.deep.equal(['维修费 30.00', '领取情况 已领取']);
      expect(await outcomesOf(second)).to.deep.equal(['CREATED', 'UNEXPLAINED', 'UNEXPLAINED']);
      const skipped = await answerAll(office.imports, second, 'skip');
      expect(await outcomesOf(skipped)).to.deep.equal(['CREATED', 'LEFT_OUT', 'LEFT_OUT']);
    });

  it('IMP-72 a dismissed column of names asks nothing about new names, but about a statement', async () => {
    const first = await office.check('bills', bills('2026-03', '跟单', '张伟', '李芳'));
    expect(askedOf(first)).to.deep.equal(['跟单 张伟,李芳']);
    await office.imports.start((await answerAll(office.imports, first, 'take')).id);
    const second = await office.check('bills', bills('2026-04', '跟单', '王强', '老人作古', '已付现金'));
    expect(askedOf(second)).to.deep.equal(['跟单 老人作古', '跟单 已付现金']);
  });

  it('IMP-70 a bill’s remark and payment method are stored, but wait unless they are known to be harmless', async () => {
    const file = bills('2026-02', '备注,支付方式', '本月扣款50元,月付', ',抵电费', '2月租金,银行转账');
    const asked = await office.check('bills', file);
    expect(askedOf(asked)).to.deep.equal(['备注 本月扣款50元', '支付方式 抵电费']);
    expect(await outcomesOf(asked)).to.deep.equal(['UNEXPLAINED', 'UNEXPLAINED', 'CREATED']);
    await answerAll(office.imports, asked, 'take');
    expect((await office.imports.rowsOf(asked.id))[0]!.values).to.include({ remark: '本月扣款50元' });
    await office.imports.start(asked.id);
    const next = await office.check('bills', bills('2025-10', '备注,支付方式', '本月扣款50元,抵电费'));
    expect(askedOf(next), 'an amount may be deducted in one month only').to.deep.equal(['备注 本月扣款50元']);
  });

  it('IMP-70 a footnote holds the bill that it names, a title all bills, and neither is asked about twice', async () => {
    const file = (month: string, above: string, below: string) =>
      [above, bills(month, '序号', '1', '2'), '', below].join('\n');
    const named = await office.check(
      'bills',
      file('2026-01', '晴川2026年1月租金对账单', '注：P-QH001老人作古'),
    );
    expect(await outcomesOf(named)).to.deep.equal(['UNEXPLAINED', 'CREATED']);
    const first = await office.check('bills', file('2025-11', '2025年11月租金（税已代扣）', '制表：王芳'));
    expect(await outcomesOf(first)).to.deep.equal(['UNEXPLAINED', 'UNEXPLAINED']);
    await office.imports.start((await answerAll(office.imports, first, 'take')).id);
    const second = await office.check(
      'bills',
      file('2025-12', '2025年12月租金（税已代扣）', '注：以上租金已由我司垫付'),
    );
    expect(askedOf(second)).to.deep.equal(['Title or note 注：以上租金已由我司垫付']);
  });

  it('IMP-70 an earlier payment with an unexplained value is kept for a clerk', async () => {
    const file = '合作方站号,账期,已付金额,代扣电费\nP-QH001,2026-01,100,0\nP-QH002,2026-01,100,20.00';
    const asked = await office.check('earlier-payments', file);
    expect([askedOf(asked), asked.rows.CREATED, asked.keptRows]).to.deep.equal([['代扣电费 20.00'], 1, 1]);
    expect((await answerAll(office.imports, asked, 'wait')).keptRows).to.equal(1);
  });

  it('IMP-70 IMP-73 a statement is refused until its column is explained, and the next one asks nothing', async () => {
    const check = (line: string) =>
      office.imports.check(
        `kind=bank-lines&account=${office.accountId}`,
        `交易日期,交易金额,余额,对方户名,币种,核算项\n${line}`,
      );
    const asked = await check('2026-01-05,-10.00,990.00,范宝林,人民币,甲');
    expect([asked.refusal?.code, askedOf(asked)]).to.deep.equal(['UNEXPLAINED', ['核算项 甲']]);
    await office.imports.start((await answerAll(office.imports, asked, 'take')).id);
    const next = await check('2026-02-05,-10.00,980.00,范宝林,人民币,乙');
    expect([next.state, askedOf(next)]).to.deep.equal(['CHECKED', []]);
  });

  it('IMP-71 our own exports ask nothing, except about a column that a person has added', async () => {
    const exportOf = async (path: string) => {
      const url = `${office.world.plane.url}/admin/api/v1${path}`;
      return (await fetch(url, { headers: { authorization: `Bearer ${ADMIN_TOKEN}` } })).text();
    };
    const order = `/payment-orders/${office.orderId}`;
    const lists = { bills: '/partner-bills', 'own-bills': '/platform-bills', results: `${order}/bills` };
    for (const [kind, path] of Object.entries(lists))
      for (const language of ['en', 'zh']) {
        const file = await exportOf(`${path}?format=csv&lang=${language}`);
        const checked = await office.check(kind, file);
        expect([checked.state, askedOf(checked)], path).to.deep.equal(['CHECKED', []]);
        if (kind === 'results') continue;
        const added = file.split('\r\n').map((line, at) => line && `${line},${at === 0 ? '罚款' : '5.00'}`);
        expect(askedOf(await office.check(kind, added.join('\r\n')))).to.deep.equal(['罚款 5.00']);
      }
  });

  it('IMP-70 a transfer is not booked as paid while another cell of its row is not understood', async () => {
    for (const name of ['code-beside-the-status', 'not-yet-arrived']) {
      const asked = await office.check('results', sample(name));
      expect(await outcomesOf(asked), name).to.deep.equal(['CREATED', 'UNEXPLAINED', 'CREATED']);
      expect(asked.keptRows).to.equal(1);
    }
  });

  it('IMP-71 a plain failure asks nothing about its columns, and makes its bill payable', async () => {
    const checked = await office.check('results', sample('plain-failure'));
    expect(askedOf(checked)).to.deep.equal([]);
    await office.imports.start(checked.id);
    await office.world.drain(checked.partnerOrgId!);
    const { items } = (await office.world.plane.ask('GET', `/payment-orders/${office.orderId}/bills`)).body;
    const released = items.filter(({ lockStatus }) => lockStatus === 'RELEASED');
    expect(released.map(({ amount }) => amount)).to.deep.equal(['73.55']);
  });
});

describe('imports: unread columns of a bank’s results', () => {
  let treasury: Treasury;
  before(async () => {
    treasury = await openTreasury();
  });
  after(() => treasury.world.close());

  /** Each file is that of a new partner, with the same bank. */
  async function check(heading: string, ...cells: string[]) {
    const { rows } = await sendToBank(treasury, await treasury.addCompany(cells.length), '2026-01');
    const lineOf = ({ reference }: Row, at: number) => `${reference},110,${cells[at]}`;
    return treasury.imports.check(
      'kind=results',
      [`附言,金额,交易状态,${heading}`, ...rows.map(lineOf)].join('\n'),
    );
  }
  const take = async (one: ImportView) =>
    treasury.imports.start((await answerAll(treasury.imports, one, 'take')).id);

  it('IMP-73 the answer about a code holds for the bank’s later files, beside the same result', async () => {
    await take(await check('返回码', '成功,AAAA', '失败,E01'));
    const later = await check('返回码', '成功,AAAA', '失败,E01', '成功,E01');
    expect(askedOf(later)).to.deep.equal(['返回码 E01 (成功)']);
    expect(askedOf(await check('返回码,币种', '成功,AAAA,人民币'))).to.deep.equal(['返回码 AAAA (成功)']);
  });

  it('IMP-70 IMP-7 the answer that a value matters keeps its rows as open bank results, also in later files', async () => {
    const answered = await answerAll(
      treasury.imports,
      await check('授权状态', '成功,待授权', '成功,已授权'),
      'wait',
    );
    expect([answered.questions[0]!.answer, answered.rows.CREATED, answered.keptRows]).to.deep.equal([
      'each',
      1,
      1,
    ]);
    await treasury.imports.start(answered.id);
    expect((await treasury.waiting()).map(({ outcome }) => outcome)).to.deep.equal(['UNCLEAR']);
    const later = await check('授权状态', '成功,待授权');
    expect([askedOf(later), later.keptRows]).to.deep.equal([[], 1]);
  });

  it('IMP-73 the answer about a timeout beside a failure is not remembered', async () => {
    await take(await check('银行说明', '失败,通讯超时'));
    expect(askedOf(await check('银行说明', '失败,通讯超时'))).to.deep.equal(['银行说明 通讯超时 (失败)']);
  });

  it('IMP-73 IMP-22 the preview of an answered file stays the same when another file of the bank is imported', async () => {
    const [first, second] = [await check('通道', '成功,T1'), await check('通道', '成功,T1')];
    const seen = await answerAll(treasury.imports, second, 'take');
    await take(first);
    const now = await treasury.imports.checkAgain(second.id, {});
    expect({ ...now, checkNo: 0 }).to.deep.equal({ ...seen, checkNo: 0 });
  });
});
