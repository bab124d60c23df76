import { expect } from 'chai';
import { addMonths, daysOf } from '../../src/domain/month.ts';
import { readCurrentMonth } from '../../src/store/clock.ts';
import { ADMIN_TOKEN } from '../support/api/control-plane.ts';
import { addUser, signedInAs } from '../support/api/users.ts';
import { assertNoFindings } from '../support/checks/verify.ts';
import { cardNo, TEST_KEYS } from '../support/rows/payees.ts';
import { openPayments, type Payments, verify } from '../support/worlds/payments.ts';
import { openOffice } from './office.ts';

describe('imports: rent plans', () => {
  const PLANS = '电站编号,起租日期,到期日期,年租金';
  const LEDGER = '电站编号,户主姓名,项目公司,起租日期,租期,组件块数,单价';
  let world: Payments;
  let [now, last] = ['', ''];

  before(async () => {
    world = await openPayments();
    now = await readCurrentMonth(world.store);
    last = addMonths(now, -1);
  });
  after(() => world.close());

  const rentsOf = async ({ list }: Awaited<ReturnType<typeof openOffice>>) =>
    (await list('/platform-bills')).map((one) => `${one.billYearMonth} ${one.rent}`).sort();

  it('IMP-18 PLN-4 the preview has the rent of each month; a step keeps the earlier days, and is undone', async () => {
    const office = await openOffice(world);
    const checked = await office.check('rent-plans', PLANS, 'W#1,2019/3/15,2059/3/14,1200');
    expect(checked).to.include({ billFromMonth: last, amount: '200.00' });
    const first = addMonths(now, -2);
    const earlier = await office.imports.checkAgain(checked.id, { billFromMonth: first });
    expect(earlier.months).to.deep.equal(
      [first, last, now].map((name) => ({ name, rows: 1, amount: '100.00' })),
    );
    expect(await rentsOf(office)).to.deep.equal([]);
    const created = await office.start(earlier);
    const before = [`${first} 100.00`, `${last} 100.00`, `${now} 100.00`];
    expect(await rentsOf(office)).to.deep.equal(before);
    expect((await office.check('rent-plans', PLANS, 'W#1,2019/3/15,2059/3/14,1200')).rows.UNCHANGED).to.equal(
      1,
    );

    const raised = await office.check('rent-plans', PLANS, `W#1,${last}-01,2059-03-14,1440`);
    const step = await office.start(
      await office.imports.checkAgain(raised.id, { answers: { OTHER_TERMS: 'correct' } }),
    );
    expect([step.rows.CHANGED, step.amount]).to.deep.equal([1, '40.00']);
    expect(await rentsOf(office)).to.deep.equal([before[0], `${last} 120.00`, `${now} 120.00`]);
    expect(await office.codesOf(await office.preview(created))).to.deep.equal(['CHANGED_SINCE']);
    await office.undo(step);
    expect(await rentsOf(office)).to.deep.equal(before);
    await office.undo(created);
    expect(await rentsOf(office)).to.deep.equal([]);
    const { steps } = (await world.plane.ask('GET', '/first-steps')).body;
    expect(steps).to.deep.include({ code: 'OWN_BILLS', done: false });
    await office.runAnswering(
      { PLAN_WAS_REMOVED: 'take' },
      'rent-plans',
      PLANS,
      'W#1,2019/3/15,2059/3/14,1200',
    );
    expect(await rentsOf(office)).to.deep.equal(before.slice(1));
  });

  it('IMP-18 a wrong or overlapping row refuses its whole plan, and so does a change since the check', async () => {
    const office = await openOffice(world);
    const checked = await office.check(
      'rent-plans',
      PLANS,
      ...[
        'W#1,2019-01-01,2020-12-31,1200',
        'W#2,2019-01-01,2021-01-01,1200',
        'W#3,2019-01-01,2059-12-31,1200',
      ],
      ...[
        'W#1,2021-01-01,2059-12-31,待定',
        'W#2,2021-01-01,2059-12-31,1300',
        'W#4,2019-01-01,2059-12-31,1200',
      ],
    );
    await office.run('rent-plans', PLANS, 'W#3,2019-01-01,2059-12-31,600');
    expect(await office.codesOf(await office.start(checked))).to.deep.equal([
      ...['INVALID_FIELD', 'SECOND_ROW', 'CHANGED_MEANWHILE'],
      ...['INVALID_FIELD', 'SECOND_ROW', 'NO_SUCH_PLATFORM_STATION'],
    ]);
    expect(await rentsOf(office)).to.deep.equal([`${last} 50.00`, `${now} 50.00`]);
  });

  it('IMP-18 PLN-5 the preview names paid months apart', async () => {
    const office = await openOffice(world);
    const checked = await office.check('rent-plans', PLANS, 'W#1,2024-08-01,2024-09-30,1200');
    await office.start(await office.imports.checkAgain(checked.id, { billFromMonth: '2024-01' }));
    await office.run('bills', '合作方站号,账期,租金,数据版本', '#1,2024-08,100,1');
    await verify(world, await office.billsOf('2024-08'));
    await office.pay('2024-08');
    const { id } = await office.check('rent-plans', PLANS, 'W#1,2024-08-01,2024-09-30,1080');
    const lowered = await office.imports.checkAgain(id, { answers: { OTHER_TERMS: 'correct' } });
    expect(lowered.consequences).to.deep.equal([{ name: 'PAID_BILLS_CHANGE', rows: 1, amount: '-10.00' }]);
    expect((await office.imports.rowsOf(lowered.id))[0]!.changes).to.deep.include({
      billedMonths: [null, '2024-08 – 2024-09'],
      paidMonths: [null, '2024-08'],
    });
  });

  for (const kind of ['rent-plans', 'stations'])
    it(`IMP-18 an old file of ${kind} replaces a later step or price only after an answer`, async () => {
      const office = await openOffice(world);
      const old = [1, 2, 3].map((no) => `W#${no},2019-01-01,2059-12-31,1200`);
      await office.run(
        'rent-plans',
        PLANS,
        ...['W#1,2019-01-01,2049-12-31,1200', 'W#1,2050-01-01,2059-12-31,1500'],
        ...['W#2,2018-12-01,2059-12-31,600', old[2]!],
      );
      const { id } = await office.check(kind, PLANS, ...old);
      const answer = (answers: Record<string, string>) => office.imports.checkAgain(id, { answers });
      expect(await office.codesOf({ id })).to.deep.equal(['OTHER_TERMS', 'OTHER_TERMS', null]);
      const { items } = (await world.plane.ask('GET', `/imports/${id}/differences`)).body;
      expect(items[0]!.before).to.contain('2050-01-01 – 2059-12-31: 1500');
      expect((await answer({ OTHER_TERMS: 'outdated' })).rows).to.include({ CHANGED: 0, UNCHANGED: 3 });
      await office.start(await answer({ OTHER_TERMS: 'correct' }));
      expect((await rentsOf(office)).filter((one) => one.endsWith(' 100.00'))).to.have.length(6);
    });

  it('IMP-19 while the question is open, a repeated station is not told to drop its step', async () => {
    const office = await openOffice(world);
    const rows = ['W#7,甲,#公司,2024-03-15,5,62,35', 'W#7,甲,#公司,2029-03-15,5,62,40'];
    const [, step] = await office.imports.rowsOf((await office.check('stations', LEDGER, ...rows)).id);
    expect(step!.code).to.equal('RENT_PLANS');
    expect(step!.message).not.to.contain('Keep only one');
  });

  it('IMP-14 PYE-4 a ledger with cards asks who holds them, and may also be uploaded for its payees', async () => {
    const office = await openOffice(world);
    world.store.secretKeys = TEST_KEYS;
    const file = [`${LEDGER},银行卡号,开户行`, `W#1,户主1,#公司,2024-01-15,5,62,35,${cardNo(1)},农业银行`];
    const { id } = await office.check('stations', ...file);
    await office.imports.checkAgain(id, { answers: { RENT_PLANS: 'skip' } });
    expect(await office.codesOf({ id })).to.deep.equal(['OWNERS_HOLD_CARDS']);
    const holderOf = async () => (await office.imports.rowsOf(id))[0]!.changes?.holder;
    expect(await holderOf()).to.equal(undefined);
    await office.imports.checkAgain(id, { answers: { OWNERS_HOLD_CARDS: 'take' } });
    expect(await holderOf()).to.deep.equal([null, '户主1']);
    const asPayees = await office.check('payees', ...file);
    const columns = [{ heading: '户主姓名', name: 'holder' }];
    const assigned = await office.imports.checkAgain(asPayees.id, {
      columns,
      answers: { UNEXPLAINED: 'take' },
    });
    expect([asPayees.warnings, assigned.warnings, assigned.rows.CREATED]).to.deep.equal([[], [], 1]);
  });

  it('IMP-19 a row with a rent waits for the answer; with `skip`, its lease creates no bill and refuses nothing', async () => {
    const office = await openOffice(world);
    const open = await office.check('stations', LEDGER, 'W#7,甲,#公司,2024-03-15,不详,62,35');
    expect(await office.codesOf(open)).to.deep.equal(['RENT_PLANS']);
    const done = await office.start(
      await office.imports.checkAgain(open.id, { answers: { RENT_PLANS: 'skip' } }),
    );
    expect([done.rows.CREATED, done.billFromMonth, done.amount]).to.deep.equal([1, null, null]);
    expect(await rentsOf(office)).to.deep.equal([]);
  });

  it('IMP-19 a ledger brings stations, mappings, plans and steps, and two undos remove them', async () => {
    const office = await openOffice(world);
    const before = await office.books();
    const { id } = await office.check(
      'stations',
      `${LEDGER},到期日期`,
      `W#7,甲,#公司,2024-03-15,,62,35,${daysOf(last).lastDay}`,
      'W#8,乙,#公司,2024-05-01,,,,',
      `W#7,,,${now}-01,10年,62,36,`,
      'W#9,丙,#公司,2024-05-01,,10,35,',
    );
    const open = await office.imports.checkAgain(id, { answers: { RENT_PLANS: 'take' } });
    expect(open.questions.map(({ code }) => code)).to.deep.equal(['RENT_PLANS', 'PRICE_UNIT']);
    expect(open.rows).to.include({ CREATED: 1, REFUSED: 3 });
    const done = await office.start(await office.imports.checkAgain(id, { answers: { PRICE_UNIT: 'year' } }));
    expect([done.rows.CREATED, done.rows.REFUSED, done.amount]).to.deep.equal([3, 1, '366.83']);
    expect(await rentsOf(office)).to.deep.equal([`${last} 180.83`, `${now} 186.00`]);
    const starts = (await office.list('/station-mappings')).map((one) => one.activeFromMonth);
    expect(starts, 'new mappings begin with the books').to.have.members([
      ...Array(3).fill('2024-01'),
      last,
      last,
    ]);

    expect(await office.codesOf(await office.undo(done))).to.have.members([
      'HAS_PLAN',
      'WITHDRAWN',
      'WITHDRAWN',
    ]);
    await office.undo(done);
    await assertNoFindings(world.store);
    expect(await office.books()).to.deep.equal(before);
  });

  it('IMP-19 the preview of new stations has the months that a cycle pays ahead, and only a clerk starts it', async () => {
    const office = await openOffice(world, { paymentCycle: 'QUARTER_AHEAD' });
    const { id } = await office.check(
      'stations',
      '站号,项目公司,起租日期,租期,月租金',
      'W#7,#公司,2024-01-01,长期,100',
    );
    const answers = { RENT_PLANS: 'take', PERIOD_IS_CUT: 'rest' };
    const checked = await office.imports.checkAgain(id, { answers });
    const headers = signedInAs(ADMIN_TOKEN, await addUser(world.store, 'operator', ['operator']));
    const refused = await world.plane.ask('POST', `/imports/${id}/start`, { reason: 'New' }, { headers });
    expect(refused.body.code).to.equal('ROLE_MISSING');
    await office.start(checked);
    expect(await rentsOf(office)).to.deep.equal(
      checked.months.map(({ name, amount }) => `${name} ${amount}`),
    );
  });
});
