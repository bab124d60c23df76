/** Doubts that let a row pass with a warning. `receipts/` compares the rows themselves with their record. */
import { expect } from 'chai';
import { cardNo, TEST_KEYS } from '../support/rows/payees.ts';
import { openPayments, type Payments } from '../support/worlds/payments.ts';
import { AUGUST, BILLS, openOffice } from './office.ts';

describe('imports: warnings instead of refusals', () => {
  let world: Payments;
  let office: Awaited<ReturnType<typeof openOffice>>;
  before(async () => {
    world = await openPayments();
    world.store.secretKeys = TEST_KEYS;
  });
  beforeEach(async () => {
    office = await openOffice(world);
  });
  after(() => world.close());

  const CARDS = [
    '合作方站号,户名,卡号,开户行,变更原因,账户状态',
    `#1,户主1,${cardNo(1)},示例银行,挂失,正常`,
    `#2,户主2,${cardNo(2)},示例银行,挂失,已销户`,
  ];

  it('IMP-28 the card that replaces a lost one is entered, and the warning stays on the import', async () => {
    const done = await office.run('payees', ...CARDS);
    expect(await office.codesOf(done)).to.deep.equal([null, 'MARKED_ENDED']);
    expect(done.warnings).to.deep.equal([
      'Check row 2, accepted despite an unanswered question. Row 2: The row says “变更原因: 挂失”.',
    ]);
    const { items } = (await world.plane.ask('GET', `/bank-accounts?importId=${done.id}`)).body;
    expect(items.map(({ holder }) => holder)).to.deep.equal(['户主1']);
  });

  it('IMP-25 a closed card and the replacement of a lost one are asked about separately', async () => {
    const { id, questions } = await office.check('payees', ...CARDS);
    expect(questions.map(({ code, text }) => `${code} ${/“.*\)/.exec(text)}`)).to.deep.equal([
      'END_MENTIONED “变更原因: 挂失” (row 2)',
      'MARKED_ENDED “账户状态: 销户” (row 3)',
    ]);
    const asReleased = await office.imports.checkAgain(id, { answers: { MARKED_ENDED: 'skip' } });
    expect([await office.codesOf(asReleased), asReleased.questions[0]!.answer]).to.deep.equal([
      ['LEFT_OUT', 'LEFT_OUT'],
      null,
    ]);
    const answered = await office.imports.checkAgain(id, { answers: { END_MENTIONED: 'take' } });
    expect(await office.codesOf(answered)).to.deep.equal([null, 'LEFT_OUT']);
  });

  it('IMP-28 an answer ends the warning', async () => {
    const { id } = await office.check('payees', ...CARDS);
    const answered = await office.imports.checkAgain(id, { answers: { MARKED_ENDED: 'take' } });
    expect([answered.warnings, answered.rows.CREATED]).to.deep.equal([[], 2]);
  });

  it('IMP-25 IMP-28 an unusual station number is taken with a warning, and a hint is refused', async () => {
    const rows = ['请填写编号', '齐河编号001', 'N1', 'N2'].map((number) => `${number},#公司`);
    const checked = await office.check('stations', '电站编号,项目公司', ...rows);
    expect(await office.codesOf(checked)).to.deep.equal(['ODD_NUMBER', null, null, null]);
    expect(checked.warnings.join()).to.contain('Check row 3,');
    const answers = { ODD_NUMBER: 'skip', UNUSUAL_NUMBER: 'take' };
    const answered = await office.imports.checkAgain(checked.id, { answers });
    expect(await office.codesOf(answered)).to.deep.equal(['LEFT_OUT', null, null, null]);
  });

  it('IMP-12 发电户号 names the station only in rows where no other column does', async () => {
    const rows = [`#1,${AUGUST},10,3700000000017`, `,${AUGUST},20,W#2`, `#3,${AUGUST},30,W#1`];
    const done = await office.run('own-bills', `${BILLS},发电户号`, ...rows);
    expect(done.warnings.join()).to.contain('“发电户号” is ignored in rows 2, 4');
    const bills = (await office.list('/platform-bills')).map((one) => `${one.partnerStationNo} ${one.rent}`);
    expect(bills).to.have.members([1, 2, 3].map((no) => `${office.code}${no} ${no}0.00`));
  });

  for (const [heading, name, cell, code] of [
    ['发电户号', 'platformStationNo', 'W#2', 'STATIONS_DISAGREE'],
    ['客户姓名', 'householdName', '示例经销商', 'OTHER_HOUSEHOLD'],
  ])
    it(`IMP-12 IMP-28 ${heading} refuses a row only once a person has assigned it`, async () => {
      const checked = await office.check('own-bills', `${BILLS},${heading}`, `#1,${AUGUST},10,${cell}`);
      expect([checked.rows.CREATED, checked.warnings.length]).to.deep.equal([1, 1]);
      const assigned = await office.imports.checkAgain(checked.id, { columns: [{ heading, name }] });
      expect(await office.codesOf(assigned)).to.deep.equal([code]);
    });

  it('IMP-28 a file of stations warns that 客户姓名 replaces the household', async () => {
    const { warnings } = await office.check('stations', '电站编号,客户姓名', 'W#1,示例经销商');
    expect(warnings.join()).to.contain('“客户姓名” is read as the household');
  });

  it('IMP-28 a complete lease ignores an unclear extra cell, but no mistyped price step or end', async () => {
    const checked = await office.check(
      'rent-plans',
      '合作方站号,起租日期,租期,年租金,南坡组件,第11年起年租金,终止日期',
      ...['#1,2024-01-01,20,1200,单晶,,', '#2,2024-01-01,20,1200,,9OO,', '#3,2024-01-01,20,1200,,,2026.2.30'],
    );
    expect(await office.codesOf(checked)).to.deep.equal([null, 'INVALID_FIELD', 'INVALID_FIELD']);
    expect(checked.warnings.join()).to.contain('Check “南坡组件”').and.contain(`1 (“${office.code}1”)`);
  });
});
