/** Forgotten and corrected months are settled once, through the API. Our rent is 100 a month from July. */

import { expect } from 'chai';
import { NO_PARTNER } from '../../src/domain/ids.ts';
import { monthOf } from '../support/worlds/household.ts';
import { ask } from '../support/worlds/payments.ts';
import { type Home, type Office, openOffice, proposing, SELLER } from './decisions-set-up.ts';

const EARLIER = 'MAY_CORRECT_EARLIER_MONTH';
const LATER = 'MAY_BE_CORRECTED_LATER';
const codesOf = (all: readonly { readonly warnings: readonly { readonly code: string }[] }[]) =>
  all.flatMap(({ warnings }) => warnings.map(({ code }) => code));

describe('owed: a correction is made once', () => {
  let office: Office;
  before(async () => {
    office = await openOffice();
  });
  after(() => office.world.close());
  afterEach(() => office.inspect());

  /** A single verdict and a bulk preview must give the same warnings. */
  async function warningsAtVerdict(home: Home, month: number) {
    const single = await office.get(`/verification-warnings?partnerBillIds=${(await home.bill(month)).id}`);
    const { id } = await ask(office.world, '/bulk-verifications', { partnerOrgId: home.partnerOrgId });
    expect(await office.get(`/bulk-actions/${id}/warnings`)).to.deep.equal(single);
    return codesOf(single.bills);
  }

  for (const proposal of [100, 200])
    it(`OWE-17 after one approval and a further proposal of ${proposal}, the owner has 300`, async () => {
      const home = await office.addHome({ paymentBasis: 'PROPOSAL' });
      await home.receive(proposing(0, 100));
      await home.pay();
      await home.decide('PAY');
      await home.receive({ 9: [100, proposal] });
      await home.pay();
      expect([await home.received(), await home.owed()]).to.deep.equal([[300], ['']]);
    });

  it('OWE-18 an omitted July inside August’s 200 warns at the verdict, the request and the approval', async () => {
    const home = await office.addHome({});
    await home.setOurRents({ 7: 100, 8: 100 });
    await home.push({ 8: [200, null] });
    expect(await warningsAtVerdict(home, 8)).to.deep.equal([EARLIER]);
    await home.judge([8], 'VERIFIED', 'PARTNER');
    expect(codesOf((await home.accounts())[0]!.options)).to.deep.equal([LATER]);
    const { decision } = await home.request('PAY', SELLER, { partReason: 'NO_BILL' });
    const { items } = await office.get('/owner-decisions?status=PENDING');
    expect(codesOf([decision, ...items])).to.deep.equal([LATER, LATER]);
    expect(await office.judge('approve', [decision.id])).to.deep.equal(['APPROVED']);
    expect(await warningsAtVerdict(home, 7)).to.deep.equal([LATER]);
  });

  it('OWE-18 an offset warns of a difference that is accepted after its request, and is approved with that warning', async () => {
    const home = await office.addHome({});
    await home.receive({ 7: [100, null] });
    await home.pay();
    await home.receive({ 7: [80, null], 8: [100, null], 9: [100, null] });
    const { id: partnerBillId } = await home.bill(7);
    const offset = { partnerBillId, kind: 'OFFSET', amount: '20', offsetMonth: monthOf(9) };
    const { body } = await office.post('Lin', '/overpayment-settlements', offset);
    await home.push({ 8: [80, null] });
    expect([body.warnings, await warningsAtVerdict(home, 8)]).to.deep.equal([[], [EARLIER]]);
    await home.judge([8], 'VERIFIED', 'PARTNER');
    expect(codesOf([await office.get(`/overpayments/${partnerBillId}/offset-months`)])).to.deep.equal([
      LATER,
    ]);
    const approve = (seen = {}) => office.post('Wang', `/overpayment-settlements/${body.id}/approve`, seen);
    expect((await approve()).body.code).to.equal('NEW_WARNINGS');
    const approved = await approve({ acceptedWarnings: [LATER] });
    expect(approved.body).to.deep.include({ status: 'APPROVED', warnings: [LATER] });
    await home.setOurRents({ 10: 100 });
    await home.push({ 10: [80, null] });
    expect(await warningsAtVerdict(home, 10), 'once it is recovered').to.deep.equal([EARLIER]);
  });

  for (const [largeExcess, payable] of [
    ['OTHER_MONTHS', [120, 100]],
    ['EXTRA_RENT', [120, 300]],
  ] as const)
    it(`VER-33 a bulk verification with the answer ${largeExcess} makes ${payable} payable`, async () => {
      const home = await office.addHome({});
      await home.setOurRents({ 7: 100, 8: 100, 9: 100, 10: 100 });
      await home.push({ 7: [120, null], 10: [300, null] });
      const choice = { partnerOrgId: home.partnerOrgId, side: 'PARTNER', largeExcess };
      const { id, pending } = await ask(office.world, '/bulk-verifications', choice);
      const { largeExcesses } = await office.get(`/bulk-actions/${id}/warnings`);
      expect(largeExcesses.bills.map(({ rent, unbilled }) => [rent, unbilled])).to.deep.equal([
        ['300.00', { amount: '200.00', months: [8, 9].map(monthOf) }],
      ]);
      expect(Number(pending.amount)).to.equal(payable[0] + payable[1]);
      await office.post('Lin', `/bulk-verifications/${id}/start`, { acceptedWarnings: [EARLIER] });
      await office.world.turn('bulk-action', NO_PARTNER);
      await office.drain();
      expect(await home.states()).to.deep.equal(payable);
    });

  it('VER-33 a half-year’s bill of 600 is not verified without an answer, and the half-year is paid once', async () => {
    const home = await office.addHome({});
    await home.setOurRents({ 5: 100, 6: 100, 7: 100, 8: 100, 9: 100, 10: 100 });
    await home.push({ 10: [600, null] });
    const { id: partnerBillId, acceptNo, comparison } = await home.bill(10);
    const verdict = { partnerBillId, acceptNo, partnerQueryStatus: 'VERIFIED', shown: comparison!.shown };
    expect((await office.post('Lin', '/verifications', verdict)).body.code).to.equal('LARGE_EXCESS');
    const choice = { partnerOrgId: home.partnerOrgId, side: 'PARTNER' };
    const { id } = await ask(office.world, '/bulk-verifications', choice);
    expect((await office.post('Lin', `/bulk-verifications/${id}/start`)).body.code).to.equal('LARGE_EXCESS');
    expect(await home.states()).to.deep.equal(['NOT_VERIFIED']);

    expect((await office.post('Lin', '/verifications', { ...verdict, side: 'PLATFORM' })).status).to.equal(
      200,
    );
    await home.decide('PAY', SELLER, { partReason: 'NO_BILL', amount: '500.00' });
    await home.judge([5, 6, 7, 8, 9]);
    await home.confirm(await home.order(5, 6, 7, 8, 9, 10));
    await home.receive({ 8: [100, null], 9: [100, null] });
    expect([await home.received(), await home.owed()]).to.deep.equal([[600], ['']]);
    expect(await home.states()).to.deep.equal(Array(6).fill('PAID'));
  });

  it('VER-2 VER-33 one refusal has the answers for a whole list of verdicts, and none for a plain bill', async () => {
    const home = await office.addHome({});
    await home.setOurRents({ 7: 100, 8: 100, 9: 100 });
    await home.push({ 7: [150, null], 8: [100, null], 9: [100, null] });
    await home.judge([9], 'UNQUALIFIED');
    const bills = await Promise.all([7, 8, 9].map((month) => home.bill(month)));
    const [july, august, september] = bills.map(({ id: partnerBillId, acceptNo }) => ({
      ...{ partnerBillId, acceptNo, partnerQueryStatus: 'VERIFIED', reason: 'Monthly run' },
    }));
    const send = (body: object) => office.world.plane.ask('POST', '/verifications', body);
    const { body } = await send({ verifications: [july, august, september] });
    const verifications = [
      { ...july, shown: bills[0]!.comparison!.shown },
      august,
      { ...september, shown: bills[2]!.comparison!.shown },
    ];
    expect(body).to.deep.include({ code: 'LARGE_EXCESS', toConfirm: { verifications } });
    expect((await send({ verifications })).body.code).to.equal('LARGE_EXCESS');
    const chosen = [{ ...verifications[0], side: 'PARTNER' }, ...verifications.slice(1)];
    expect((await send({ verifications: chosen })).body.verified).to.equal(3);
    expect((await send({ verifications: [july, august, september] })).body.unchanged).to.equal(3);
  });

  it('VER-33 the offer covers no more than the excess of the owner’s bills', async () => {
    const home = await office.addHome({});
    await home.setOurRents({ 7: 100, 8: 100, 9: 100, 10: 100 });
    await home.push({ 9: [200, null], 10: [250, null] });
    const offersFor = async (...months: number[]) => {
      const bills = await Promise.all(months.map((month) => home.bill(month)));
      const path = `/verification-warnings?partnerBillIds=${bills.map(({ id }) => id)}` as const;
      const { largeExcesses } = await office.get(path);
      return largeExcesses.bills.map(({ unbilled }) => unbilled?.amount);
    };
    expect([await offersFor(10), await offersFor(9, 10)]).to.deep.equal([['100.00'], ['200.00', '200.00']]);
  });

  it('VER-33 OWE-15 our amount and a supplementary payment pay October’s 400 once, whatever is billed later', async () => {
    const home = await office.addHome({});
    await home.setOurRents({ 7: 100, 8: 100, 9: 100, 10: 100 });
    await home.push({ 10: [400, null] });
    await home.judge([10], 'VERIFIED', 'PLATFORM');
    await home.decide('PAY', SELLER, { partReason: 'NO_BILL', amount: '300.00' });
    await home.judge([7, 8, 9]);
    await home.pay();
    await home.receive({ 7: [100, null], 8: [100, null], 9: [100, null] });
    expect([await home.received(), await home.owed()]).to.deep.equal([[400], ['']]);
    expect(await home.states()).to.deep.equal(Array(4).fill('PAID'));
  });

  it('OWE-16 a changed deduction warns although the bill matches ours', async () => {
    const home = await office.addHome({ paymentBasis: 'PROPOSAL', comparesDeductions: false });
    await home.receive(proposing(100));
    await home.pay();
    await home.push({ 7: [100, 100, 90] });
    expect(await warningsAtVerdict(home, 7)).to.deep.equal(['DEDUCTION_CHANGED']);
  });
});
