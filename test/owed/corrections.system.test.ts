/** Forgotten and corrected months are settled once, through the API. Our rent is 100 a month from July. */
import { expect } from 'chai';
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

  it('OWE-18 an omitted July inside August’s 200 warns at the verdict, the request and the approval, and refuses nothing', async () => {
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

  it('OWE-18 an offset warns of a difference that is accepted after its request, and is still approved', async () => {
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
    const approved = await office.post('Wang', `/overpayment-settlements/${body.id}/approve`);
    expect(approved.body).to.deep.include({ status: 'APPROVED', warnings: [LATER] });
    await home.setOurRents({ 10: 100 });
    await home.push({ 10: [80, null] });
    expect(await warningsAtVerdict(home, 10), 'once it is recovered').to.deep.equal([EARLIER]);
  });

  it('OWE-16 a changed deduction warns although the bill matches ours', async () => {
    const home = await office.addHome({ paymentBasis: 'PROPOSAL', comparesDeductions: false });
    await home.receive(proposing(100));
    await home.pay();
    await home.push({ 7: [100, 100, 90] });
    expect(await warningsAtVerdict(home, 7)).to.deep.equal(['DEDUCTION_CHANGED']);
  });
});
