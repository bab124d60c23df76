/**
 * Changes of owner and of project company, through the API.
 *
 * Each test has one station of 张三 and company A, with verified bills of 110.00 from January to April.
 */

import { expect } from 'chai';
import { approveSettlement } from '../../src/actions/payments/overpayments/settle-overpayment.ts';
import { payeeIdOf } from '../../src/store/payees/in-force.ts';
import { AS, sql } from '../../src/store/statement.ts';
import { listOwnerChanges } from '../../src/store/stations/periods.ts';
import { confirmingBills } from '../support/api/confirming.ts';
import { listAudit } from '../support/api/control-plane.ts';
import { importsOn } from '../support/api/imports.ts';
import { assertNoFindings } from '../support/checks/verify.ts';
import { givePayees } from '../support/rows/payees.ts';
import {
  approvePublished,
  ask,
  FEBRUARY,
  JANUARY,
  listPushedBills,
  locksOf,
  makePayableRoofs,
  type OpenSubmit,
  openPayments,
  openSession,
  type PayableRoofs,
  type Payments,
  type PushedBill,
  payAll,
  payPublished,
  submitAll,
} from '../support/worlds/payments.ts';
import { acceptPush, bill } from '../support/worlds/stages.ts';

const [MARCH, APRIL] = ['2026-03', '2026-04'];
const MONTHS = [JANUARY, FEBRUARY, MARCH, APRIL];
const TIME = '2026-05-01T08:00:00.000Z';

describe('stations: changes of owner and company', () => {
  let world: Payments;
  let roofs: PayableRoofs;
  let stationId: string;
  let stationNo: string;
  let key: { partnerOrgId: string; partnerStationNo: string };
  let [A, B] = ['', ''];
  let companies = 9_000;
  before(async () => {
    world = await openPayments({ combineStages: true });
  });
  after(() => world.close());
  beforeEach(async () => {
    roofs = await makePayableRoofs(world, { stations: 1, months: MONTHS });
    stationId = roofs.mappings[0]!.platformStationId!;
    key = { partnerOrgId: roofs.partnerOrgId, partnerStationNo: roofs.mappings[0]!.partnerStationNo };
    [A, B] = [String(++companies), String(++companies)];
    for (const id of [A, B])
      await ask(world, '/project-companies', { projectCompanyId: id, projectCompanyName: id });
    await change({ subject: 'COMPANY', action: 'CORRECT', projectCompanyId: A });
    await putMapping({ householdName: '张三' });
    stationNo = (await get(`/own-stations/${stationId}`)).platformStationNo;
  });

  const get = async <Path extends string>(path: Path) => (await world.plane.ask('GET', path)).body;
  const putMapping = (body: object) => ask(world, '/station-mappings', { ...key, reason: 'Test', ...body });
  const change = (body: object) =>
    ask(world, `/own-stations/${stationId}/history`, { reason: 'Contract', ...body });
  const sale = (fromMonth: string, householdName = '李四') => ({
    subject: 'OWNER',
    action: 'NEW',
    fromMonth,
    householdName,
  });
  const move = (fromMonth: string) => ({ subject: 'COMPANY', action: 'NEW', fromMonth, projectCompanyId: B });
  const drain = () => world.drain(roofs.partnerOrgId);
  const push = async (month: string, header = {}) => {
    await acceptPush(world.store, roofs.partnerOrgId, [
      { mapping: roofs.mappings[0]!, header, bills: [bill(month)] },
    ]);
    await world.stages.turnsUpTo('bill-snapshot', roofs.partnerOrgId);
  };
  const pay = async (month: string) => {
    const { submit } = await payAll(world, { ...roofs, months: [month] });
    await drain();
    return submit;
  };
  const order = async (month: string) => {
    const submit = await submitAll(world, { ...roofs, months: [month] });
    await drain();
    return submit;
  };
  const report = async (submit: OpenSubmit, result: object) => {
    await approvePublished(world, submit);
    const { orderBillId } = (await locksOf(world.store, submit.orderId))[0]!;
    await ask(world, `/payment-orders/${submit.orderId}/payment-results`, {
      paymentOrderVersionId: submit.versionId,
      results: [{ eventId: `result-${orderBillId}`, orderBillId, ...result }],
    });
    await drain();
  };
  /** Oldest month first. The three lists of bills must agree. */
  const shown = async (
    field: 'householdName' | 'projectCompanyName',
    query = `partnerOrgId=${roofs.partnerOrgId}`,
  ) => {
    const lists = [
      await get(`/partner-bills?${query}`),
      await get(`/platform-bills?${query}`),
      await get(`/differences?${query}`),
    ];
    const [first, ...others] = lists.map(({ items }) => items.map((item) => item[field]).reverse());
    for (const other of others) expect(other).to.deep.equal(first);
    return first;
  };
  const statementOf = async (projectCompanyId: string) =>
    (await get('/statements?by=PROJECT_COMPANY')).items.find(
      (one) => one.projectCompanyId === projectCompanyId,
    );
  const checkFile = (kind: string, lines: readonly string[]) =>
    importsOn(world.plane, world.engine).check(
      `kind=${kind}&partner=${roofs.partnerOrgId}`,
      lines.join('\n'),
    );
  const importFile = async (kind: string, lines: readonly string[]) => {
    const imports = importsOn(world.plane, world.engine);
    const checked = await checkFile(kind, lines);
    const { items } = await get(`/imports/${checked.id}/rows`);
    if (items.some(({ outcome }) => outcome === 'CHANGED'))
      await imports.start(checked.id, { reason: 'Contract' });
    return items;
  };

  it('HIS-1 HIS-2 HIS-5 a sale gives the buyer the later months only, after a preview that changes nothing', async () => {
    await pay(JANUARY);
    const preview = await ask(world, `/own-stations/${stationId}/history-previews`, sale(MARCH));
    expect(preview.months.map((one) => [one.billYearMonth, one.state, one.before, one.after])).to.deep.equal([
      [MARCH, 'UNPAID', '张三', '李四'],
      [APRIL, 'UNPAID', '张三', '李四'],
    ]);
    expect(await shown('householdName')).to.deep.equal(['张三', '张三', '张三', '张三']);
    expect({ ...(await change(sale(MARCH))), paidToOtherOwner: '0.00' }).to.deep.equal(preview);
    expect(await shown('householdName')).to.deep.equal(['张三', '张三', '李四', '李四']);
    const entry = (await listAudit(world.store)).at(-1)!;
    expect([entry.action, entry.reason, entry.after.owners]).to.deep.equal([
      'PLATFORM_STATION_OWNER',
      'Contract',
      ['张三', '2026-03 李四'],
    ]);
    expect((await change(sale(MARCH))).isChanged).to.equal(false);
    const { orderId } = await order(FEBRUARY);
    expect((await get(`/payment-orders/${orderId}/bills`)).items[0]).to.include({ householdName: '张三' });
  });

  it('HIS-2 HIS-6 the buyer shows for all partners, and a pushed name of either owner raises no doubt', async () => {
    const other = await makePayableRoofs(world, { platformStationIds: [stationId], months: ['2026-05'] });
    await push('2026-06', { household_name: '张三' });
    await change({ ...sale(MARCH), formerName: '张三' });
    expect(await shown('householdName', `partnerOrgId=${other.partnerOrgId}`)).to.deep.equal(['李四']);
    const { orderId } = await order(MARCH);
    expect((await get(`/payment-orders/${orderId}/bills`)).items[0]).to.include({
      householdName: '李四',
      partnerHouseholdName: null,
    });
  });

  it('HIS-2 month and former name of a sale can be corrected under the same owner, and it can be taken back', async () => {
    const ownerIds = async () =>
      (await listOwnerChanges(world.store, [stationId])).get(stationId)?.map(({ id }) => id);
    await change(sale(FEBRUARY));
    const ids = await ownerIds();
    await change({ subject: 'OWNER', action: 'CORRECT', period: FEBRUARY, fromMonth: APRIL });
    await change({ subject: 'OWNER', action: 'CORRECT', period: null, householdName: '张叁' });
    expect(await ownerIds()).to.deep.equal(ids);
    await change(sale(MARCH, '王五'));
    expect(await shown('householdName')).to.deep.equal(['张叁', '张叁', '王五', '李四']);
    for (const period of [MARCH, APRIL]) await change({ subject: 'OWNER', action: 'TAKE_BACK', period });
    expect((await get(`/own-stations/${stationId}/history`)).owners).to.deep.equal([
      { fromMonth: null, householdName: '张叁' },
    ]);
  });

  it('HIS-2 a change that contradicts the history or itself is refused', async () => {
    await change(sale(FEBRUARY));
    await change(sale(APRIL, '王五'));
    for (const [body, code] of [
      [sale(FEBRUARY, '赵六'), 'CHANGE_EXISTS'],
      [sale(MARCH, '王五'), 'SAME_AS_NEXT'],
      [{ subject: 'OWNER', action: 'CORRECT', period: FEBRUARY, fromMonth: APRIL }, 'PERIODS_CROSS'],
      [{ subject: 'OWNER', action: 'CORRECT', period: null, fromMonth: JANUARY }, 'FIRST_PERIOD'],
      [{ subject: 'COMPANY', action: 'TAKE_BACK', period: FEBRUARY }, 'NO_SUCH_PERIOD'],
      [{ ...move(MARCH), projectCompanyId: '1234567' }, 'NO_SUCH_COMPANY'],
      [{ ...move(MARCH), partnerOrgId: '1234567' }, 'NO_MAPPING'],
      [{ ...move(MARCH), householdName: '赵六' }, 'MALFORMED_BODY'],
      [{ subject: 'OWNER', action: 'TAKE_BACK' }, 'MALFORMED_BODY'],
      [{ ...sale(MARCH, '赵六'), reason: undefined }, 'MALFORMED_BODY'],
    ] as const) {
      const answer = await world.plane.ask('POST', `/own-stations/${stationId}/history`, {
        reason: 'Test',
        ...body,
      });
      expect(answer.body.code, answer.text).to.equal(code);
    }
    expect(await shown('householdName')).to.deep.equal(['张三', '李四', '李四', '王五']);
  });

  it('HIS-3 a correction renames and moves nothing that is in an order, paid, or paid earlier', async () => {
    await pay(JANUARY);
    await order(FEBRUARY);
    const imports = importsOn(world.plane, world.engine);
    const file = `合作方站号,账期,已付金额\n${key.partnerStationNo},${MARCH},110`;
    await imports.start(
      (await imports.check(`kind=earlier-payments&partner=${roofs.partnerOrgId}`, file)).id,
      {
        reason: 'Before',
      },
    );
    await change({ subject: 'COMPANY', action: 'CORRECT', projectCompanyId: B });
    await change({ subject: 'OWNER', action: 'CORRECT', householdName: '张叁' });
    expect(await shown('householdName')).to.deep.equal(['张三', '张三', '张三', '张叁']);
    expect(await shown('projectCompanyName')).to.deep.equal([A, A, A, B]);
    const [earlier] = (await get(`/earlier-payments?partnerOrgId=${roofs.partnerOrgId}`)).items;
    await ask(world, `/earlier-payments/${earlier!.id}/reverse`, { reason: 'Not paid' });
    expect(await shown('projectCompanyName')).to.deep.equal([A, A, B, B]);
    expect(await statementOf(A)).to.include({ earlierPayments: '0.00', closing: '110.00' });
    await assertNoFindings(world.store, ['MAPPINGS_OVERLAP']);
  });

  it('HIS-3 HIS-4 HIS-5 a payment belongs to the company whose list paid it, and a freed month goes to its period', async () => {
    const paid = await pay(JANUARY);
    const failing = await order(FEBRUARY);
    const open = await order(MARCH);
    const { months } = await change(move(JANUARY));
    await change(sale(JANUARY));
    expect(months.map(({ state }) => state)).to.deep.equal(['PAID', 'IN_ORDER', 'IN_ORDER', 'UNPAID']);
    await payPublished(world, open);
    await push(JANUARY);
    expect(await shown('projectCompanyName')).to.deep.equal([A, A, A, B]);
    expect(await shown('householdName', `projectCompanyId=${A}`)).to.deep.equal(['张三', '张三', '张三']);
    expect(await shown('householdName', `projectCompanyId=${B}`)).to.deep.equal(['李四']);

    await report(failing, { outcome: 'FAILED', failedTime: TIME });
    await report(paid, { outcome: 'RETURNED', returnedTime: TIME });
    expect(await shown('projectCompanyName')).to.deep.equal([B, B, A, B]);
    expect(await shown('householdName')).to.deep.equal(['李四', '李四', '张三', '李四']);
    expect(await statementOf(A)).to.include({ paid: '220.00', returned: '110.00', closing: '0.00' });
    expect(await statementOf(B)).to.include({ paid: '0.00', returned: '0.00' });
    await assertNoFindings(world.store, ['MAPPINGS_OVERLAP']);
  });

  it('HIS-4 PAY-19 late bills and selections follow the company of their month, also after a move is taken back', async () => {
    await change(move(MARCH));
    await push('2025-12');
    expect((await get(`/differences?projectCompanyId=${A}`)).items).to.have.length(3);
    const session = await openSession(world, roofs, { projectCompanyIds: [A] });
    const byId = await world.plane.ask('POST', `/payment-sessions/${session.id}/bills`, {
      partnerBillIds: [roofs.bills[2]!.partnerBillId],
    });
    expect(byId.body.code).to.equal('OTHER_COMPANIES');
    const { orderId } = await submitAll(world, roofs, { session: { projectCompanyIds: [B] } });
    await drain();
    const { items } = await get(`/payment-orders/${orderId}/bills`);
    expect(items.map((one) => [one.billYearMonth, one.projectCompanyName])).to.deep.equal([
      [MARCH, B],
      [APRIL, B],
    ]);
    await change({ subject: 'COMPANY', action: 'TAKE_BACK', period: MARCH });
    expect(await shown('projectCompanyName', `projectCompanyId=${B}`)).to.deep.equal([B, B]);
    await ask(world, `/payment-orders/${orderId}/void`, { reason: 'Wrong company' });
    await drain();
    expect(await shown('projectCompanyName', `projectCompanyId=${B}`)).to.deep.equal([]);
    await assertNoFindings(world.store, ['MAPPINGS_OVERLAP']);
  });

  it('HIS-3 LST-7 a revision takes the new company, and the books follow it', async () => {
    const { orderId } = await order(JANUARY);
    await change(move(JANUARY));
    const session = { mode: 'REVISE', paymentOrderId: orderId };
    await submitAll(world, { ...roofs, months: [JANUARY] }, { session, selection: { orderBills: true } });
    await drain();
    expect((await get(`/payment-orders/${orderId}/bills`)).items[0]).to.include({ projectCompanyName: B });
    expect(await shown('projectCompanyName')).to.deep.equal([B, B, B, B]);
  });

  it('HIS-2 PYE-2 the buyer keeps the payee when the sale is corrected to a later month', async () => {
    await change(sale(FEBRUARY));
    const [payee] = await givePayees(world.store, [stationId], { holder: '李四', fromMonth: FEBRUARY });
    await change({ subject: 'OWNER', action: 'CORRECT', period: FEBRUARY, fromMonth: MARCH });
    const payeeIn = async (month: string) =>
      (
        await world.store.one(
          sql`SELECT ${payeeIdOf(sql`${stationId}`, sql`${month}`)} ${AS.textOrNull('id')}`,
        )
      ).id;
    expect([await payeeIn(FEBRUARY), await payeeIn(MARCH)]).to.deep.equal([null, payee!.id]);
  });

  it('HIS-3 the rest of a partly paid month is paid by the company that has paid its first part', async () => {
    await payAll(world, { ...roofs, months: [JANUARY] }, '50.00');
    await drain();
    expect((await change(move(JANUARY))).months[0]).to.include({ state: 'PARTLY_PAID' });
    const { orderId } = await order(JANUARY);
    expect((await get(`/payment-orders/${orderId}/bills`)).items[0]).to.include({
      amount: '60.00',
      projectCompanyName: A,
    });
  });

  it('HIS-7 a file of stations brings a sale and a new company, shows the months first, and can be repeated', async () => {
    await pay(MARCH);
    const file = [
      '平台站号,户主姓名,项目公司,变更起始账期',
      `${stationNo},李四,新${B},${MARCH}`,
      `none,李四,,${MARCH}`,
    ];
    const [row, unknown] = await importFile('stations', file);
    expect(row!.changes).to.deep.include({
      householdName: ['张三', '李四'],
      projectCompanyName: [A, `新${B}`],
      movedMonths: [null, APRIL],
      keptMonths: [null, MARCH],
    });
    expect(unknown!.outcome).to.equal('REFUSED');
    expect(await shown('householdName')).to.deep.equal(['张三', '张三', '张三', '李四']);
    expect(await shown('projectCompanyName')).to.deep.equal([A, A, A, `新${B}`]);
    expect((await importFile('stations', file))[0]!.outcome).to.equal('UNCHANGED');
  });

  it('HIS-7 a file from before a sale or a move does not correct them away', async () => {
    const headings = '平台站号,户主姓名,项目公司,变更起始账期';
    await importFile('stations', [headings, `${stationNo},李四,${B},${MARCH}`]);
    const imports = importsOn(world.plane, world.engine);
    const differenceOf = async (id: string) => (await get(`/imports/${id}/differences`)).items[0]!;
    for (const [code, change, kind, ...file] of [
      ['OTHER_OWNER', 'sale', 'stations', headings, `${stationNo},张三,,`],
      [
        'OTHER_COMPANY',
        'from',
        'stations',
        '平台站号,合作方,项目公司',
        `${stationNo},${key.partnerOrgId},${A}`,
      ],
      ['OTHER_COMPANY', 'from', 'mappings', '合作方站号,项目公司', `${key.partnerStationNo},${A}`],
    ] as const) {
      const { id } = await checkFile(kind, file);
      const { options } = await differenceOf(id);
      expect(
        options.map(({ value }) => value),
        file[1],
      ).to.deep.equal([change, 'outdated']);
      await imports.checkAgain(id, { answers: { OTHER_COMPANY: 'correct' } });
      await imports.start(id, { reason: 'Contract' });
      expect((await imports.rowsOf(id))[0], file[1]).to.include({ outcome: 'REFUSED', code });
    }
    expect(await shown('householdName')).to.deep.equal(['张三', '张三', '李四', '李四']);
    expect(await shown('projectCompanyName')).to.deep.equal([A, A, B, B]);
    const { id } = await checkFile('stations', [headings, `${stationNo},李思,,`]);
    await imports.checkAgain(id, { answers: { [(await differenceOf(id)).code]: 'spelling' } });
    await imports.start(id, { reason: 'Contract' });
    expect(await shown('householdName')).to.deep.equal(['张三', '张三', '李思', '李思']);
  });

  it('HIS-7 a file of mappings moves a station from a month, and corrects nothing in the same row', async () => {
    const file = (end: string) => [
      '合作方站号,项目公司,变更起始账期,失效月份',
      `${key.partnerStationNo},${B},${MARCH},${end}`,
    ];
    expect((await importFile('mappings', file('2030-01')))[0]!.outcome).to.equal('REFUSED');
    expect((await importFile('mappings', file('')))[0]!.outcome).to.equal('CHANGED');
    expect(await shown('projectCompanyName')).to.deep.equal([A, A, B, B]);
    expect((await importFile('mappings', file('')))[0]!.outcome).to.equal('UNCHANGED');
  });

  it('HIS-8 a new mapping takes over the changes of company, unless it names a company that has none of its months', async () => {
    await change(move('2026-10'));
    await putMapping({ activeToMonth: '2026-07' });
    const companiesOf = async (partnerOrgId: string) =>
      (await get(`/own-stations/${stationId}/history`)).mappings
        .find((one) => one.partnerOrgId === partnerOrgId)!
        .companies.map((one) => [one.fromMonth, one.projectCompanyId]);
    const newPartner = async () => (await makePayableRoofs(world, { stations: 1 })).partnerOrgId;
    const periods = [
      [null, A],
      ['2026-10', B],
    ];
    const add = async (month: string, company = {}) => {
      const partnerOrgId = await newPartner();
      const months = { activeFromMonth: month, activeToMonth: month };
      await putMapping({
        partnerOrgId,
        partnerStationNo: 'N',
        platformStationId: stationId,
        ...months,
        ...company,
      });
      return companiesOf(partnerOrgId);
    };
    expect(await add('2026-08')).to.deep.equal(periods);
    const partnerOrgId = await newPartner();
    const imports = importsOn(world.plane, world.engine);
    const file = `平台站号,项目公司,生效月份,失效月份\n${stationNo},${A},2026-09,2026-10`;
    await imports.start((await imports.check(`kind=stations&partner=${partnerOrgId}`, file)).id, {
      reason: 'Late',
    });
    expect(await companiesOf(partnerOrgId)).to.deep.equal(periods);
    expect((await get(`/own-stations/${stationId}`)).projectCompanyId).to.equal(B);
    expect(await add('2026-11', { projectCompanyId: A })).to.deep.equal([[null, A]]);
  });

  it('HIS-8 a mapping does not bring the seller’s name back', async () => {
    await change(sale(MARCH));
    await putMapping({ activeToMonth: '2026-07' });
    const { partnerOrgId } = await makePayableRoofs(world, { stations: 1 });
    const added = {
      partnerOrgId,
      partnerStationNo: 'N',
      platformStationId: stationId,
      activeFromMonth: '2026-08',
      projectCompanyId: A,
    };
    for (const mapping of [added, key]) {
      const answer = await world.plane.ask('POST', '/station-mappings', {
        ...mapping,
        householdName: '张三',
      });
      expect(answer.body.code, answer.text).to.equal('OTHER_OWNER');
    }
    expect((await get(`/own-stations/${stationId}/history`)).mappings).to.have.length(1);
    await change(sale(APRIL, '张三'));
    await putMapping({ ...added, householdName: '张三' });
  });

  it('HIS-9 a sale stops the seller’s payees that are in the buyer’s name, and its previews say so', async () => {
    const [approved] = await givePayees(world.store, [stationId], { holder: '李四', fromMonth: FEBRUARY });
    await givePayees(world.store, [stationId], { holder: '李四', fromMonth: FEBRUARY, isWaiting: true });
    const versions = async () =>
      (await get(`/bank-accounts?platformStationId=${stationId}`)).items
        .map(({ status, warnings }) => `${status} ${warnings.includes('LATER_OWNER')}`)
        .sort();
    const preview = async (body: object) =>
      (await ask(world, `/own-stations/${stationId}/history-previews`, body)).stoppedPayees;
    expect(await preview(sale(MARCH, '王五'))).to.deep.equal([]);
    expect((await preview(sale(MARCH)))[0]).to.deep.equal({
      holder: '李四',
      lastFour: approved!.accountNo.slice(-4),
    });
    expect(await versions()).to.deep.equal(['APPROVED false', 'WAITING false']);
    const [row] = await importFile('stations', [
      '平台站号,户主姓名,变更起始账期',
      `${stationNo},李四,${MARCH}`,
    ]);
    expect(row!.changes).to.have.property('stoppedPayees');
    expect(await versions()).to.deep.equal(['HELD true', 'WAITING true']);
  });

  for (const holder of ['李四', '王五'])
    it(`HIS-9 PYE-2 a sale names the payee of ${holder} that it leaves without an owner, and does not hold it`, async () => {
      const [payee] = await givePayees(world.store, [stationId], { holder, fromMonth: MARCH });
      const named = [{ holder, lastFour: payee!.accountNo.slice(-4) }];
      const path = `/own-stations/${stationId}/history`;
      const version = async () => (await get(`/bank-accounts?platformStationId=${stationId}`)).items[0];
      expect(await ask(world, `${path}-previews`, sale(MARCH))).to.deep.include({
        stoppedPayees: [],
        unclearPayees: named,
      });
      await ask(world, path, { ...sale(MARCH), reason: 'Sold' });
      expect(await version()).to.include({ status: 'APPROVED', isOwnerUnclear: true });

      const later = { subject: 'OWNER', action: 'CORRECT', fromMonth: '2026-04', reason: 'Wrong month' };
      expect(await ask(world, path, later)).to.deep.include({ unclearPayees: [] });
      expect(await version()).to.include({
        status: holder === '李四' ? 'HELD' : 'APPROVED',
        isOwnerUnclear: false,
      });
    });

  it('HIS-10 OWE-4 an offset stays money of the owner who was paid, if its month passes to another', async () => {
    await pay(JANUARY);
    await acceptPush(world.store, roofs.partnerOrgId, [
      { mapping: roofs.mappings[0]!, bills: [bill(JANUARY, { rent: '40.00' })] },
    ]);
    await world.stages.turnsUpTo('bill-snapshot', roofs.partnerOrgId);
    const [{ partnerBillId, acceptNo }] = (await listPushedBills(world.store, roofs.partnerOrgId)) as [
      PushedBill,
    ];
    const verification = { partnerBillId, acceptNo, partnerQueryStatus: 'VERIFIED', reason: 'Test' };
    await confirmingBills({ verifications: [verification] }, (sent) => ask(world, '/verifications', sent));
    await drain();
    const approve = async (path: string, body: object) => {
      const { id } = (await world.plane.ask('POST', path, { reason: 'Test', ...body })).body as {
        id: string;
      };
      await approveSettlement(
        world.store,
        id,
        { reason: null, acceptedWarnings: ['DEDUCTION', 'OTHER_NAME'] },
        { name: 'Wang' },
      );
      await drain();
      return id;
    };
    const overpaid = { partnerBillId: roofs.bills[0]!.partnerBillId, amount: '30.00' };
    const offset = await approve('/overpayment-settlements', {
      ...overpaid,
      kind: 'OFFSET',
      offsetMonth: FEBRUARY,
    });
    const debts = async () =>
      (await get(`/own-stations/${stationId}/accounts`)).accounts.map(({ parts }) =>
        parts.flatMap(({ reason, amount }) =>
          /OTHER_OWNER|OVERPAID/.test(reason) ? `${reason} ${amount}` : [],
        ),
      );
    const [[left]] = (await debts()) as [[string]];
    await change(sale(FEBRUARY));
    expect(await debts()).to.deep.equal([
      [left, 'GOT_FOR_OTHER_OWNER -30.00'],
      ['PAID_TO_OTHER_OWNER 30.00'],
    ]);
    await approve(`/overpayment-settlements/${offset}/undo`, {});
    await approve('/overpayment-settlements', { ...overpaid, kind: 'REFUNDED' });
    expect(await debts()).to.deep.equal([[left], []]);
  });
});
