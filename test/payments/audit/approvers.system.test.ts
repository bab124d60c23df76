import { expect } from 'chai';
import { type Household, makeHousehold, paid } from '../../support/worlds/household.ts';
import { ask } from '../../support/worlds/payments.ts';
import { codeOf, type Office, type Order, openOffice } from './audit-set-up.ts';

const RENT = [132.2, null] as const;
const reason = 'As agreed';

describe('named approvers, and what an order waits for', () => {
  let office: Office;
  let home: Household;

  before(async () => {
    office = await openOffice();
  });
  after(() => office.world.close());
  beforeEach(async () => {
    home = await makeHousehold(office.world, {});
    await home.receive({ 7: RENT, 8: RENT });
  });

  const submit = (...months: number[]) => office.submit(home, months);
  const changeMapping = (terms: object) =>
    ask(office.world, '/station-mappings', {
      partnerOrgId: home.partnerOrgId,
      partnerStationNo: home.mapping.partnerStationNo,
      reason,
      ...terms,
    });
  const name = (...approvers: string[]) =>
    office.send('Sun', 'PUT', `/partners/${home.partnerOrgId}/approvers`, { approvers, reason });
  const awaited = async (order: Order) => (await order.show()).next!.people;
  const excludeJuly = async (order: Order) => ({
    unqualifiedBills: [{ orderBillId: (await order.bills())[0]!.orderBillId, reason }],
  });

  it('AUD-4 each must approve, nobody else can, and exclusions act with the last approval', async () => {
    await name('wang', 'Zhao');
    const order = await submit(7, 8);
    for (const other of ['Sun', 'approver'])
      expect(codeOf(await order.audit(other))).to.equal('NOT_AN_APPROVER');
    await order.audit('Wang', await excludeJuly(order));
    expect((await order.audit('Wang')).body.awaitedApprovers).to.deep.equal(['Zhao']);
    expect(codeOf(await order.makeList())).to.equal('AUDIT_NOT_APPROVED');
    expect(await home.states()).to.deep.equal([132.2, 132.2]);
    await order.audit('Zhao');
    await order.makeList();
    expect([await order.listed(), await home.states()]).to.deep.equal([[8], ['UNQUALIFIED', 132.2]]);
  });

  it('AUD-4 either rejects, which excludes nothing, and a revision clears the approvals', async () => {
    await name('Wang', 'Zhao');
    const order = await submit(7, 8);
    await order.audit('Wang', await excludeJuly(order));
    await order.audit('Zhao', { result: 'REJECTED', reason });
    expect((await order.show()).next).to.deep.include({ errand: 'REVISE', people: ['Lin'] });
    const revised = await office.submit(home, [7, 8], { mode: 'REVISE', paymentOrderId: order.orderId });
    expect([await awaited(revised), (await revised.bills()).length]).to.deep.equal([['Wang', 'Zhao'], 2]);
    expect(await revised.texts()).to.deep.equal(['Excluded with the amount 132.20 (Wang: As agreed)']);
  });

  it('AUD-4 an approval lapses if a concern arises before the other one', async () => {
    await name('Wang', 'Zhao');
    const order = await submit(8);
    await order.audit('Wang');
    await changeMapping({ openingBalance: '900.00' });
    await order.audit('Zhao');
    expect(await awaited(order)).to.deep.equal(['Wang']);
  });

  it('AUD-4 an admin replaces a name for a waiting order, with an active clerk', async () => {
    await name('Wang', 'Zhao');
    const order = await submit(8);
    await order.audit('Wang');
    expect(codeOf(await name('Wang', 'Nobody'))).to.equal('NOT_AN_ACTIVE_CLERK');
    expect((await name('Wang', 'WANG')).status).to.equal(400);
    await name('Wang', 'Sun');
    expect(codeOf(await order.audit('Zhao'))).to.equal('NOT_AN_APPROVER');
    await order.audit('Sun');
    expect((await order.show()).auditStatus).to.equal('APPROVED');
  });

  it('AUD-4 PAY-12 an approver cannot submit, and a submitter who is named later cannot approve', async () => {
    const order = await submit(7);
    await name('Lin');
    expect(await submit(8).catch(String)).to.contain('APPROVER_CANNOT_SUBMIT');
    expect(codeOf(await order.audit('Lin'))).to.equal('SECOND_PERSON_REQUIRED');
  });

  it('ORD-2 INB-1 the step, the errand and the list’s filters follow an order to its end', async () => {
    const order = await submit(7, 8);
    const errandOf = async (who: string) => {
      const { next } = await order.show();
      const { lines } = (await office.send(who, 'GET', '/inbox')).body;
      const pages = [`/payment-orders/${order.orderId}`, `/payment-audit?order=${order.orderId}`];
      const line = lines.find(({ page }: { page: string }) => pages.includes(page));
      expect(line?.code ?? null).to.equal(next && `ORDER_${next.errand}`);
      return line?.isYours ? next!.errand : null;
    };
    const state = async () => [(await order.show()).step, await errandOf('Lin'), await errandOf('Wang')];
    const found = async (query: string) =>
      (await office.get(`/payment-orders?partnerOrgId=${home.partnerOrgId}&${query}`)).items;
    expect(await state()).to.deep.equal(['AUDIT', null, 'AUDIT']);
    expect((await order.show()).companies[0]).to.include({ bills: 2, amount: '264.40' });
    await order.audit();
    expect(await state()).to.deep.equal(['BANK', 'MAKE_LIST', 'MAKE_LIST']);
    await order.makeList();
    await home.report(order, paid('132.20'));
    expect(await state()).to.deep.equal(['BANK', 'RECORD_RESULTS', 'RECORD_RESULTS']);
    await home.report(order, { outcome: 'FAILED', orderBillId: (await order.bills())[1]!.orderBillId });
    expect(await state()).to.deep.equal(['DONE', null, null]);
    expect((await found('step=DONE&paid=PART&billYearMonth=2025-08'))[0]).to.deep.include({
      months: ['2025-07', '2025-08'],
      paidAmount: '132.20',
    });
    for (const query of ['step=BANK', 'paid=ALL', 'billYearMonth=2025-06'])
      expect(await found(query)).to.deep.equal([]);
    expect([(await home.bill(7)).paymentFailed, (await home.bill(8)).paymentFailed]).to.deep.equal([
      false,
      true,
    ]);
  });
});
