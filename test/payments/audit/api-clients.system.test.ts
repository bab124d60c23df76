/** An API client approves under the same rules as a person. Our rent is 100 a month. */
import { randomUUID } from 'node:crypto';
import { expect } from 'chai';
import { createProgramToken } from '../../../src/actions/users/program-tokens.ts';
import { createUser } from '../../../src/actions/users/user-accounts.ts';
import { addPlanner, monthly } from '../../rent-plans/plans-set-up.ts';
import { ADMIN_TOKEN } from '../../support/api/control-plane.ts';
import { PASSWORD } from '../../support/api/users.ts';
import { makeHousehold, monthOf, paid } from '../../support/worlds/household.ts';
import { codeOf, type Order } from './audit-set-up.ts';
import { type Desk, openDesk, reason } from './company-set-up.ts';

describe('approvals by API clients', () => {
  let desk: Desk;
  before(async () => {
    desk = await openDesk();
  });
  after(() => desk.world.close());

  const clientOf = (headers: Record<string, string>) => (path: string, body: object) =>
    desk.world.plane.ask('POST', path, body, { headers: { ...headers, 'content-type': 'application/json' } });
  const admin = clientOf({ authorization: `Bearer ${ADMIN_TOKEN}` });
  async function addClient(name: string) {
    const wanted = { name, roles: ['clerk'], userId: null } as const;
    const { token } = await createProgramToken(desk.world.store, wanted, { actor: 'command-line', reason });
    return clientOf({ authorization: `Bearer ${token}` });
  }
  const approve = (client: typeof admin, order: Order, body: object = {}) =>
    client(`${order.path}/audit-results`, {
      ...{ eventId: randomUUID(), paymentOrderVersionId: order.versionId, result: 'APPROVED' },
      ...body,
    });
  async function addHome(rent: number) {
    const home = await makeHousehold(desk.world, {});
    await home.receive({ 7: [rent, null] });
    return home;
  }

  it('AUD-2 an order without concerns needs no confirmation', async () => {
    const order = await desk.submit(await addHome(100), [7]);
    expect(codeOf(await approve(await addClient('approver'), order))).to.equal(200);
    expect((await order.show()).audited).to.include({ actor: 'token:approver' });
  });

  it('AUD-2 after a lease was ended on the 10th, an approval without `confirmed` is refused, and 32.26 are paid', async () => {
    const [company, approver] = [await addPlanner(desk), await addClient('approver')];
    await company.plan([monthly(100, '2025-08-01', '2025-09-30')], monthOf(8));
    await company.theirs(8, { 1: [100] });
    const order = await company.submit(8);
    await company.plan([monthly(100, '2025-08-01', '2025-08-10')]);

    const { status, body } = await approve(approver, order);
    expect([status, body.code]).to.deep.equal([409, 'CONCERNS_CHANGED']);
    expect(body.toConfirm).to.deep.equal({ confirmed: { factCount: 1, reasons: ['ABOVE_PLAN'] } });
    expect(body.concerns).to.deep.equal([{ reason: 'ABOVE_PLAN', bills: 1, amount: '100.00' }]);
    expect(codeOf(await order.makeList())).to.equal('AUDIT_NOT_APPROVED');

    await company.change('POST', `${order.path}/void`);
    await company.runJob();
    const { items } = await desk.get(`/partner-bills?partnerOrgId=${company.files.partnerOrgId}`);
    const { id: partnerBillId, acceptNo, comparison } = items[0]!;
    const verdict = { partnerBillId, acceptNo, partnerQueryStatus: 'VERIFIED', side: 'PLATFORM' };
    await company.change('POST', '/verifications', { ...verdict, shown: comparison!.shown });
    const corrected = await desk.submit(company.files, [8]);
    await company.pay(corrected);
    expect((await corrected.show()).paidAmount).to.equal('32.26');
  });

  it('USR-2 PAY-12 the admin token alone pays nothing, under whatever name it has submitted', async () => {
    for (const creatorUserId of ['admin-token', 'Lin', 'token:submitter']) {
      const order = await desk.submit(await addHome(50_000), [7], { creatorUserId });
      for (const result of ['APPROVED', 'REJECTED']) {
        const { status, body } = await approve(admin, order, { result });
        expect([status, body.code]).to.deep.equal([403, 'SECOND_PERSON_REQUIRED']);
        expect(body.detail).to.contain('rooftally tokens create');
      }
      expect(codeOf(await order.post('token', 'payment-list'))).to.equal('AUDIT_NOT_APPROVED');
      expect(await order.show()).to.include({ auditStatus: 'PENDING' });
    }
  });

  it('PAY-12 RES-1 a payment that is reported before the approval is kept, and keeps its bill off the list', async () => {
    const order = await desk.submit(await addHome(100), [7]);
    const { orderBillId } = (await order.bills())[0]!;
    const results = [{ eventId: `early-${orderBillId}`, orderBillId, ...paid('100.00') }];
    const { body } = await order.post('token', 'payment-results', { results });
    expect(body).to.deep.include({ code: 'AUDIT_NOT_APPROVED', keptEventIds: [`early-${orderBillId}`] });
    expect((await order.show()).paidAmount).to.equal('0.00');
    await order.audit();
    await order.makeList();
    expect(await order.listed()).to.deep.equal([]);
  });

  it('PAY-12 PAY-6 a payment that was refused before the approval is booked once when it is sent again', async () => {
    const home = await addHome(100);
    const order = await desk.submit(home, [7]);
    const { orderBillId } = (await order.bills())[0]!;
    const results = [{ eventId: `early-${orderBillId}`, orderBillId, ...paid('100.00') }];
    expect(codeOf(await order.post('token', 'payment-results', { results }))).to.equal('AUDIT_NOT_APPROVED');
    await order.audit();
    expect(codeOf(await order.post('token', 'payment-results', { results }))).to.equal(200);
    expect([(await order.show()).paidAmount, await home.states()]).to.deep.equal(['100.00', ['PAID']]);
    const open = await desk.get(`/payment-reports?partnerOrgId=${home.partnerOrgId}&status=OPEN`);
    expect(open.items).to.deep.equal([]);
  });

  it('USR-15 a user whom the admin token has created is warned about the token’s order in another name', async () => {
    const order = await desk.submit(await addHome(100), [7], { creatorUserId: 'somebody' });
    // Release 0.7.0 let the admin token do this.
    const invented = { name: 'Invented', password: PASSWORD, roles: ['clerk'] } as const;
    await createUser(desk.world.store, invented, { actor: 'admin-token', reason: null });
    const { url } = desk.world.plane;
    const { headers } = await desk.world.plane.askBare('/admin/login', {
      method: 'POST',
      headers: { origin: url },
      body: new URLSearchParams({ name: 'Invented', password: PASSWORD }),
    });
    const cookie = headers.getSetCookie().map((one) => one.split(';')[0]);
    const { body } = await approve(clientOf({ origin: url, cookie: cookie.join('; ') }), order);
    expect(body.toConfirm.confirmed.reasons).to.deep.equal(['AUDITOR_ACCOUNT']);
  });

  it('AUD-6 our bill that the admin token raises to the partner’s is a concern', async () => {
    const home = await makeHousehold(desk.world, {});
    await home.setOurRents({ 7: 100 });
    await home.push({ 7: [50_000, null] });
    await home.setOurRents({ 7: 50_000 });
    await home.judge([7]);
    expect(await (await desk.submit(home, [7])).reasons()).to.deep.equal(['OUR_BILL_CHANGED']);
  });

  it('USR-22 a token of no person is one party, acts only in its own name, and gives no other second approval', async () => {
    const [submitter, replacement] = [await addClient('submitter'), await addClient('Submitter')];
    const home = await addHome(100);
    const session = { partnerOrgId: home.partnerOrgId, months: [monthOf(7)] };
    const inOtherName = await submitter('/payment-sessions', { ...session, creatorUserId: 'Lin' });
    expect(codeOf(inOtherName)).to.equal('OTHER_CREATOR');
    const ofLin = (await admin('/payment-sessions', { ...session, creatorUserId: 'Lin' })).body.id;
    expect(codeOf(await submitter(`/payment-sessions/${ofLin}/bills`, {}))).to.equal('OTHER_CREATOR');
    await admin(`/payment-sessions/${ofLin}/cancel`, {});

    const order = await desk.submit(home, [7], { creatorUserId: 'token:submitter' });
    for (const client of [submitter, replacement])
      expect(codeOf(await approve(client, order))).to.equal('SECOND_PERSON_REQUIRED');
    const approver = await addClient('approver');
    expect(codeOf(await approve(approver, order))).to.equal(200);

    await order.makeList();
    const withdrawal = { paymentOrderVersionId: order.versionId, reason };
    for (const client of [approver, admin])
      expect(codeOf(await client(`${order.path}/payment-list/withdrawals`, withdrawal))).to.equal(
        'SECOND_PERSON_REQUIRED',
      );
    expect(codeOf(await order.post('Wang', 'payment-list/withdrawals', { reason }))).to.equal(200);
    for (const client of [approver, admin]) {
      const { body } = await client(`${order.path}/void`, { reason });
      expect(body.code).to.equal('SECOND_PERSON_REQUIRED');
      expect(body.detail).to.contain('rooftally users add');
    }
    expect(codeOf(await desk.send('Lin', 'POST', `${order.path}/void`, { reason }))).to.equal(200);
  });
});
