/** Which doubts make a row wait, and which only give a warning. `receipts/` compares the rows themselves with their record. */
import { expect } from 'chai';
import { cardNo, TEST_KEYS } from '../support/rows/payees.ts';
import { openPayments, type Payments } from '../support/worlds/payments.ts';
import { AUGUST, BILLS, openOffice } from './office.ts';

describe('imports: questions and warnings', () => {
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

  it('IMP-37 the card that replaces a lost one and a closed card wait, and are answered separately', async () => {
    const checked = await office.check('payees', ...CARDS);
    expect(await office.codesOf(checked)).to.deep.equal(['UNEXPLAINED', 'UNEXPLAINED']);
    const answers = Object.fromEntries(
      checked.questions[0]!.items!.map(({ code, heading }) => [
        code,
        heading === '变更原因' ? 'take' : 'skip',
      ]),
    );
    const done = await office.start(await office.imports.checkAgain(checked.id, { answers }));
    expect(await office.codesOf(done)).to.deep.equal([null, 'LEFT_OUT']);
    expect(done.warnings.join()).to.contain(`stops the payments of “${office.code}2”.`);
    const { items } = (await world.plane.ask('GET', `/bank-accounts?importId=${done.id}`)).body;
    expect(items.map(({ holder }) => holder)).to.deep.equal(['户主1']);
  });

  it('IMP-25 a hint and an unusual station number wait, and each takes its own answer', async () => {
    const rows = ['请填写编号', '齐河编号001', 'N1', 'N2'].map((number) => `${number},#公司`);
    const checked = await office.check('stations', '电站编号,项目公司', ...rows);
    expect(await office.codesOf(checked)).to.deep.equal(['ODD_NUMBER', 'ODD_NUMBER', null, null]);
    const [hint, unusual] = checked.questions[0]!.items!;
    const answers = { [hint!.code!]: 'skip', [unusual!.code!]: 'take' };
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

  it('IMP-12 发电户号 refuses a row only once a person has assigned it', async () => {
    const checked = await office.check('own-bills', `${BILLS},发电户号`, `#1,${AUGUST},10,W#2`);
    expect([checked.rows.CREATED, checked.warnings.length]).to.deep.equal([1, 1]);
    const columns = [{ heading: '发电户号', name: 'platformStationNo' }];
    expect(await office.codesOf(await office.imports.checkAgain(checked.id, { columns }))).to.deep.equal([
      'STATIONS_DISAGREE',
    ]);
  });

  it('IMP-10 IMP-29 another name under 客户姓名 is asked about, in bills and in a ledger', async () => {
    const bills = await office.check('own-bills', `${BILLS},客户姓名`, `#1,${AUGUST},10,示例经销商`);
    expect(await office.codesOf(bills)).to.deep.equal(['OTHER_HOUSEHOLD']);
    const ledger = await office.check('stations', '电站编号,客户姓名', 'W#1,示例经销商');
    expect(await office.codesOf(ledger)).to.deep.equal(['OTHER_OWNER']);
  });

  it('IMP-17 an unclear extra cell refuses a complete lease until its column is left unread, as do a mistyped price step and end', async () => {
    const checked = await office.check(
      'rent-plans',
      '合作方站号,起租日期,租期,年租金,南坡组件,第11年起年租金,终止日期',
      ...['#1,2024-01-01,20,1200,单晶,,', '#2,2024-01-01,20,1200,,9OO,', '#3,2024-01-01,20,1200,,,2026.2.30'],
    );
    expect(checked.rows.REFUSED).to.equal(3);
    const choices = { columns: [{ heading: '南坡组件', name: null }], answers: { UNEXPLAINED: 'take' } };
    expect(await office.codesOf(await office.imports.checkAgain(checked.id, choices))).to.deep.equal([
      null,
      'INVALID_FIELD',
      'INVALID_FIELD',
    ]);
  });
});
