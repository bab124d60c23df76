/** A closed card must not be sent to the bank again, even if the result file does not say why its transfer failed. */
import { expect } from 'chai';
import { givePayees } from '../../support/rows/payees.ts';
import { type Company, openTreasury, type Row, type Treasury } from '../lists/transfers-set-up.ts';
import { sendToBank } from './two-months.ts';

describe('results: closed cards', () => {
  let treasury: Treasury;
  before(async () => {
    treasury = await openTreasury();
  });
  after(() => treasury.world.close());

  const fileOf = (headings: string, rows: readonly Row[], cells: readonly string[]) =>
    [
      `序号,附言,金额,${headings}`,
      ...cells.map((own, at) => `${at + 1},${rows[at]!.reference},110,${own}`),
    ].join('\n');
  const check = (file: string) => treasury.imports.check('kind=results', file);
  const answer = (id: string, code: string, value: string) =>
    treasury.imports.checkAgain(id, { answers: { [code]: value } });
  const askedOf = ({ questions }: Awaited<ReturnType<typeof check>>) =>
    questions.map(({ code, text, answer }) => `${/“(.*?)”/.exec(text)?.[1] ?? code} ${answer}`);
  const payableRoofs = async (company: Company) =>
    new Set((await company.selectable()).map(({ platformStationId }) => platformStationId)).size;

  it('IMP-70 a failure waits while its reason stands in an unread column, and the assignment is remembered', async () => {
    const company = await treasury.addCompany(3);
    const { rows } = await sendToBank(treasury, company, '2026-01');
    const file = fileOf('交易状态,错误信息', rows, ['成功,-', '失败,账户6222020200112233445已销户', '成功,']);
    const asked = await check(file);
    expect(askedOf(asked)).to.deep.equal(['错误信息 null']);
    expect([asked.rows.CREATED, asked.keptRows]).to.deep.equal([2, 1]);
    const answered = await treasury.imports.checkAgain(asked.id, {
      columns: [{ heading: '错误信息', name: 'failureReason' }],
    });
    expect(askedOf(answered)).to.deep.equal(['HOLD_CARDS null']);
    await answer(asked.id, 'HOLD_CARDS', 'hold');
    await treasury.imports.start(asked.id);
    expect(await payableRoofs(company)).to.equal(2);
    const { items } = await treasury.get(`/failed-transfers?partnerOrgId=${company.partnerOrgId}`);
    expect(items[0]!.reason)
      .to.match(/已销户$/)
      .and.not.include('62220202');

    const next = await sendToBank(treasury, await treasury.addCompany(1), '2026-01');
    const later = await check(fileOf('交易状态,错误信息', next.rows, ['失败,户名不符']));
    expect(askedOf(later)).to.deep.equal(['HOLD_CARDS null']);
  });

  it('IMP-70 a file of failures asks only about unknown columns, and a bank’s code counts once it is known', async () => {
    const { rows } = await sendToBank(treasury, await treasury.addCompany(2), '2026-01');
    const onlyFailures = await check(fileOf('交易状态,币种,银行说明', rows, ['失败,人民币,已销户']));
    expect(askedOf(onlyFailures)).to.deep.equal(['银行说明 null']);
    const unread = await answer(onlyFailures.id, 'UNEXPLAINED', 'take');
    expect(askedOf(unread)).to.deep.equal(['银行说明 take', 'HOLD_OTHER_CARDS null']);
    const coded = await check(fileOf('交易状态,代码,附注', rows, ['成功,,', 'F,E12,卡号不存在']));
    const { questions } = await answer(coded.id, coded.questions[0]!.code, 'failed');
    expect(questions[1]!.headings).to.deep.equal(['代码', '附注']);
  });

  it('PYT-7 a preview offers to hold the card of a failure without a reason, apart from the cards that are blamed', async () => {
    const company = await treasury.addCompany(3);
    const { rows } = await sendToBank(treasury, company, '2026-01');
    const { id, questions } = await check(
      fileOf('交易状态,失败原因', rows, ['成功,', '失败,', '失败,已销户']),
    );
    expect(questions.map(({ code, rows }) => `${code} ${rows}`)).to.deep.equal([
      'HOLD_OTHER_CARDS 1',
      'HOLD_CARDS 1',
    ]);
    await answer(id, 'HOLD_OTHER_CARDS', 'hold');
    await treasury.imports.start(id);
    expect(await payableRoofs(company)).to.equal(2);
  });

  async function warningsIn(company: Company, month: string): Promise<string[]> {
    const { path } = await company.approveOrder([month]);
    const { items } = await treasury.get(`${path}/bills?concern=CARD_FAILED`);
    await treasury.world.plane.ask('POST', `${path}/void`, {});
    await company.drain();
    return items.flatMap(({ concerns }) =>
      concerns.flatMap((one) => (one.reason === 'CARD_FAILED' ? one.text : [])),
    );
  }

  it('AUD-12 another month’s approver is warned of a failed card, until a transfer to it succeeds or it is replaced', async () => {
    const company = await treasury.addCompany(3);
    const january = await sendToBank(treasury, company, '2026-01');
    await treasury.upload(fileOf('交易状态,失败原因', january.rows, ['成功,', '失败,超过限额', '失败,']));
    await company.drain();
    const warnings = await warningsIn(company, '2026-02');
    expect(warnings).to.have.length(2);
    expect(warnings.join()).to.include(january.rows[1]!.accountNo.slice(-4)).and.include('超过限额');

    await givePayees(treasury.world.store, [company.stations[2]!]);
    expect(await warningsIn(company, '2026-02')).to.have.length(1);
    await treasury.upload((await sendToBank(treasury, company, '2026-02')).rows);
    await company.drain();
    expect(await warningsIn(company, '2026-03')).to.deep.equal([]);
  });

  it('AUD-12 the same number stays in doubt if it is entered again, also after a transfer to another card', async () => {
    const { store } = treasury.world;
    const company = await treasury.addCompany(1);
    const { accountNo } = company.payees[0]!;
    await treasury.upload(
      fileOf('交易状态', (await sendToBank(treasury, company, '2026-01')).rows, ['失败']),
    );
    await givePayees(store, company.stations);
    await treasury.upload((await sendToBank(treasury, company, '2026-02')).rows);
    await company.drain();
    await givePayees(store, company.stations, { accountNo });
    expect(await warningsIn(company, '2026-03')).to.have.length(1);
  });

  it('AUD-12 AUD-3 a failure after the approval keeps no bill off the payment list', async () => {
    const company = await treasury.addCompany(1);
    const january = await sendToBank(treasury, company, '2026-01');
    const february = await company.approveOrder(['2026-02']);
    await treasury.upload(fileOf('交易状态', january.rows, ['失败']));
    await company.drain();
    await february.makeList();
    expect((await february.batches()).map(({ amount }) => amount)).to.deep.equal(['110.00']);
  });
});
