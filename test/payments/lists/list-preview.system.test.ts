/** The preview of a payment list, compared with the files that are made afterwards. Each bill has 110.00. */
import { expect } from 'chai';
import { nameApprovers } from '../../../src/actions/payments/audit/named-approvers.ts';
import { makePaymentList } from '../../../src/actions/payments/lists/make-payment-list.ts';
import { previewList } from '../../../src/actions/payments/lists/preview-list.ts';
import { moneyText, sumOf } from '../../../src/domain/money.ts';
import { confirmingConcerns } from '../../support/api/approval.ts';
import { givePayees } from '../../support/rows/payees.ts';
import { ask, submitAll } from '../../support/worlds/payments.ts';
import { type Company, codeOf, openTreasury, type Treasury, transfersOf } from './transfers-set-up.ts';

type Path = `/payment-orders/${string}`;

describe('the preview of a payment list', function () {
  this.timeout(60_000);
  let office: Treasury;
  before(async () => {
    office = await openTreasury({ combineStages: true });
  });
  after(() => office.world.close());

  const previewOf = (path: Path) => office.get(`${path}/list-preview`);
  const reasonsOf = async (path: Path) =>
    (await previewOf(path)).leftOut.map(({ reason, bills, amount }) => `${reason} ${bills} ${amount}`);
  const stop = (stationId: string, stopped = true) =>
    office.world.plane.ask('PUT', `/own-stations/${stationId}/payment-stop`, { stopped, reason: 'Heirs' });

  async function sumInFile(path: Path): Promise<string> {
    const { bytes } = await office.download(`${path}/bank-files?batchNo=1`);
    return moneyText(sumOf(transfersOf(bytes).map(({ amount }) => amount)));
  }

  async function submit(company: Company) {
    const { orderId, versionId: paymentOrderVersionId } = await submitAll(office.world, company.roofs);
    await company.drain();
    const path: Path = `/payment-orders/${orderId}`;
    const send = async (to: string, body: object, who: 'Lin' | 'Wang' = 'Wang') => {
      const headers = { ...office.browsers[who], 'content-type': 'application/json' };
      const answer = await confirmingConcerns({ paymentOrderVersionId, ...body }, (sent) =>
        office.world.plane.ask('POST', `${path}/${to}`, sent, { headers }),
      );
      await company.drain();
      return codeOf(answer);
    };
    return {
      path,
      approve: (body: object = {}, who: 'Lin' | 'Wang' = 'Wang') =>
        send('audit-results', { eventId: `${who}-${orderId}`, result: 'APPROVED', ...body }, who),
      makeList: () => send('payment-list', {}),
    };
  }

  it('LST-12 before the approval and before the list, it names the bills that are left out, and has the sum of the file', async () => {
    const company = await office.addCompany(4);
    await company.saveTemplate();
    const order = await submit(company);
    const [stopped, replaced, late] = company.stations as [string, string, string];
    expect(await previewOf(order.path)).to.deep.include({ bills: 12, amount: '1320.00', leftOut: [] });

    await stop(stopped);
    await givePayees(office.world.store, [replaced]);
    const before = ['PAYMENT_STOPPED 3 330.00', 'PAYEE_REPLACED 3 330.00'];
    expect(await reasonsOf(order.path)).to.deep.equal(before);
    expect(await order.approve()).to.equal(200);
    expect(await reasonsOf(order.path)).to.deep.equal(before);

    const [mapping] = (
      await office.get(`/station-mappings?partnerOrgId=${company.partnerOrgId}`)
    ).items.filter((one) => one.platformStationId === late);
    const changed = await office.world.plane.ask('POST', '/station-mappings', {
      partnerOrgId: company.partnerOrgId,
      partnerStationNo: mapping!.partnerStationNo,
      openingBalance: '50.00',
      reason: 'Old ledger',
    });
    expect(changed.status, changed.text).to.be.below(300);
    await company.drain();
    expect(await reasonsOf(order.path)).to.deep.equal([...before, 'TERMS_CHANGED 3 330.00']);
    const shown = await previewOf(order.path);
    expect(shown).to.include({ bills: 3, amount: '330.00', bankFileAmount: '330.00' });
    const inSteps = await previewList(office.world.store, order.path.split('/')[2]!, () => {}, 2);
    expect(inSteps.leftOut.map((one) => one.orderBillIds)).to.deep.equal(
      shown.leftOut.map((one) => one.orderBillIds),
    );

    expect(await order.makeList()).to.equal(201);
    expect(await sumInFile(order.path)).to.equal(shown.bankFileAmount);
    const ids = shown.leftOut.flatMap((one) => one.orderBillIds);
    const { items } = await office.get(`${order.path}/bills?orderBillIds=${ids.join()}`);
    expect(items.map(({ reference }) => reference)).to.deep.equal(Array(9).fill(null));
    expect(await previewOf(order.path)).to.deep.include({ amount: '330.00', leftOut: [] });
  });

  it('LST-12 AUD-2 it stores nothing, and announces the concerns that the approval will add', async () => {
    const company = await office.addCompany(1);
    await company.saveTemplate();
    const order = await submit(company);
    const { concerns } = await office.get(order.path);
    await stop(company.stations[0]!);
    expect(await previewOf(order.path)).to.deep.include({ amount: '0.00', newConcerns: [] });
    await stop(company.stations[0]!, false);
    expect(await previewOf(order.path)).to.deep.include({ amount: '330.00', newConcerns: ['STOP_LIFTED'] });
    expect((await office.get(order.path)).concerns).to.deep.equal(concerns);

    const confirmed = { factCount: concerns!.factCount, reasons: concerns!.reasons.map((one) => one.reason) };
    expect(await order.approve({ confirmed })).to.equal('CONCERNS_CHANGED');
    expect((await previewOf(order.path)).newConcerns).to.deep.equal([]);
    await order.approve();
    await order.makeList();
    expect(await sumInFile(order.path)).to.equal('330.00');
  });

  it('LST-12 AUD-4 the second approver sees the sum without the bills that the first has excluded', async () => {
    const company = await office.addCompany(1);
    await company.saveTemplate();
    const order = await submit(company);
    await nameApprovers(office.world.store, company.partnerOrgId, ['Lin', 'Wang'], {
      actor: 'Sun',
      reason: 'Policy',
    });
    const { orderBillId } = (await office.get(`${order.path}/bills`)).items[0]!;
    expect(await order.approve({ unqualifiedBills: [{ orderBillId, reason: 'Disputed' }] })).to.equal(200);
    expect(await reasonsOf(order.path)).to.deep.equal(['EXCLUDED 1 110.00']);
    expect(await order.approve({}, 'Lin')).to.equal(200);
    expect(await previewOf(order.path)).to.deep.include({ amount: '220.00', leftOut: [] });
    await order.makeList();
    expect(await sumInFile(order.path)).to.equal('220.00');
  });

  it('LST-12 an interrupted list counts its lines as written, and only an account with a template gets a bank file', async () => {
    const company = await office.addCompany(3);
    const order = await company.approveOrder();
    expect(await previewOf(order.path)).to.include({ amount: '990.00', bankFileAmount: '0.00' });
    await company.saveTemplate();
    const request = { paymentOrderId: order.id, ...order.version, language: 'zh', actor: 'Lin' } as const;
    await makePaymentList(office.world.store, { ...request, billsMax: 1, billsPerStep: 3 });
    await stop(company.stations[0]!);
    await stop(company.stations[2]!);
    expect(await reasonsOf(order.path)).to.deep.equal(['PAYMENT_STOPPED 3 330.00']);
    expect(await previewOf(order.path)).to.include({ amount: '660.00', bankFileAmount: '660.00' });
    await stop(company.stations[0]!, false);
    await order.makeList();
    expect(await sumInFile(order.path)).to.equal('660.00');
  });

  it('LST-12 a void order pays nothing', async () => {
    const order = await (await office.addCompany(1)).approveOrder();
    await ask(office.world, `${order.path}/void`, { reason: 'Wrong month' });
    expect(await previewOf(order.path)).to.deep.include({ bills: 0, amount: '0.00', leftOut: [] });
  });
});
