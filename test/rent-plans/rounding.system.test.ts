/** A lease of 1,000 a year from January 2024, so our bills are 83.33. Bills that match are verified automatically. */
import { expect } from 'chai';
import { renewAllStale } from '../../src/actions/owed/jobs/renew-accounts.ts';
import { addMonths } from '../../src/domain/month.ts';
import { BILLS } from '../imports/office.ts';
import { type Desk, openDesk } from '../payments/audit/company-set-up.ts';
import { assertNoFindings } from '../support/checks/verify.ts';
import { submitAll } from '../support/worlds/payments.ts';
import { addPlanner } from './plans-set-up.ts';

const monthAt = (no: number) => addMonths('2024-01', no - 1);
const numbers = (from: number, to: number) => Array.from({ length: to - from + 1 }, (_, at) => from + at);
const usual = (from: number, to: number) => Object.fromEntries(numbers(from, to).map((no) => [no, 83.33]));

describe('rent plans: a period that is rounded once', function () {
  this.timeout(90_000);
  let desk: Desk;
  before(async () => {
    desk = await openDesk();
  });
  after(() => desk.world.close());
  afterEach(async () => {
    await renewAllStale(desk.world.store);
    await assertNoFindings(desk.world.store);
  });

  async function addLease({ terms = {}, price = '1000', lastDay = '2024-12-31' } = {}) {
    const company = await addPlanner(desk, { autoVerifyUpTo: '2000.00', ...terms });
    const { files } = company;
    const { partnerOrgId, imports, code } = files;
    const setPrice = (yearly: string) =>
      company.plan([{ firstDay: '2024-01-01', lastDay, unit: 'YEAR', price: yearly }], '2024-01');
    await setPrice(price);
    const bills = async () => (await desk.get(`/partner-bills?partnerOrgId=${partnerOrgId}&limit=200`)).items;
    const billOf = async (no: number) => (await bills()).find((one) => one.billYearMonth === monthAt(no))!;

    async function order(months: readonly number[]) {
      const { orderId, versionId } = await submitAll(desk.world, {
        partnerOrgId,
        months: months.map(monthAt),
      });
      await files.drain();
      const path = `/payment-orders/${orderId}` as const;
      const post = async (who: string, to: string, body: object) => {
        const answer = await desk.send(who, 'POST', `${path}/${to}`, {
          paymentOrderVersionId: versionId,
          ...body,
        });
        await files.drain();
        return answer;
      };
      /** Confirms no concern. */
      const approve = () =>
        post('Wang', 'audit-results', { eventId: `audit-${orderId}`, result: 'APPROVED' });
      return { path, post, approve };
    }

    return {
      ...{ ...company, setPrice, billOf, order },
      push: (rents: Record<number, number>) =>
        files.run(
          'bills',
          BILLS,
          ...Object.entries(rents).map(([no, rent]) => `#1,${monthAt(Number(no))},${rent}`),
        ),
      async pushPeriod(period: string, amounts: string, headings = BILLS) {
        const file = `${headings}\n${code}1,${period},${amounts}`;
        const { id } = await imports.check(`kind=bills&partner=${code}&answers=review`, file);
        await files.start(await imports.checkAgain(id, { answers: { SPLIT_PERIOD: 'split' } }));
      },
      async stateOf(no: number) {
        const { comparison, partnerQueryStatus, currentPayable } = await billOf(no);
        return `${comparison!.status} ${partnerQueryStatus} ${currentPayable}`;
      },
      /** @returns the order's amount */
      async pay(months: readonly number[]) {
        const { path, post, approve } = await order(months);
        const approval = await approve();
        expect(approval.status, approval.text).to.equal(200);
        const results = (await desk.get(`${path}/bills`)).items.map(({ orderBillId, amount }) => ({
          ...{ eventId: `paid-${orderBillId}`, orderBillId, amount },
          ...{ outcome: 'PAID', paidTime: new Date().toISOString() },
        }));
        expect((await post('token', 'payment-results', { results })).status).to.equal(200);
        return results.reduce((fen, { amount }) => fen + Number(amount.replace('.', '')), 0) / 100;
      },
      async expectEven(periods = 1) {
        await renewAllStale(desk.world.store);
        const accounts = await files.list('/household-accounts');
        expect(
          accounts.filter((one) => one.partnerStationNo === `${code}1`).map((one) => one.withheld),
        ).to.deep.equal(Array(periods).fill('0.00'));
        for (const path of ['/owner-balances', '/partner-differences'])
          expect(await files.list(path), path).to.deep.equal([]);
        const statements = await files.list('/statements');
        expect(statements.map((one) => [one.closing, one.overpaid])).to.deep.equal([['0.00', '0.00']]);
        expect((await bills()).filter((one) => one.askedAgain || one.verifiedDespite)).to.deep.equal([]);
      },
    };
  }

  it('DIF-18 AUD-6 two years of 1,000 are paid without a concern, and leave the owner even', async () => {
    const lease = await addLease({ lastDay: '2025-12-31' });
    await lease.pushPeriod('2024年度', '1000');
    expect(await lease.pay(numbers(1, 12))).to.equal(1000);
    await lease.pushPeriod('2025年度', '1000');
    expect(await lease.pay(numbers(13, 24))).to.equal(1000);
    await lease.expectEven();
    await lease.push({ 24: 83.37 });
    await lease.expectEven();
    expect(new Set((await lease.bills()).map(({ rent }) => rent))).to.deep.equal(new Set(['83.33']));
  });

  it('DIF-18 a year of 2,000 leaves nothing owed, also across a sale', async () => {
    const lease = await addLease({ price: '2000' });
    await lease.change('POST', `/own-stations/${lease.id}/history`, {
      subject: 'OWNER',
      action: 'NEW',
      fromMonth: '2024-08',
      householdName: '买方',
    });
    await lease.pushPeriod('2024年度', '2000');
    expect(await lease.pay(numbers(1, 12))).to.equal(2000);
    await lease.expectEven(2);
  });

  it('DIF-18 a bill follows the other bills of its period, and its lease', async () => {
    const lease = await addLease();
    const [matches, differs] = ['MATCHED VERIFIED 83.37', 'MISMATCHED NOT_VERIFIED 0.00'];
    await lease.push({ 12: 83.37, ...usual(2, 11) });
    expect(await lease.stateOf(12)).to.equal(differs);
    const january = await lease.push({ 1: 83.33 });
    expect(await lease.stateOf(12)).to.equal(matches);
    await lease.files.undo(january);
    expect(await lease.stateOf(12), 'after a withdrawal').to.equal(differs);
    await lease.push({ 1: 83.33 });
    await lease.push({ 3: 90 });
    expect(await lease.stateOf(12), 'after a correction').to.equal(differs);
    expect((await lease.billOf(12)).lostVerification).to.equal('PERIOD_CHANGED');
    await lease.push({ 3: 83.33 });
    expect(await lease.stateOf(12)).to.equal(matches);
    await lease.setPrice('999.96');
    expect(await lease.stateOf(12), 'although none of our bills has changed').to.equal(differs);
    await lease.setPrice('1000');
    expect(await lease.stateOf(12)).to.equal(matches);
    await lease.push({ 12: 83.38 });
    expect(await lease.stateOf(12)).to.equal(differs);
  });

  it('DIF-18 VER-21 a paid bill whose period breaks is asked again, and its fen are not paid twice', async () => {
    const lease = await addLease();
    await lease.push({ ...usual(1, 11), 12: 83.37 });
    await lease.pay([12]);
    await lease.push({ 3: 83.34 });
    expect(await lease.stateOf(3)).to.equal('MISMATCHED NOT_VERIFIED 0.00');
    expect(await lease.billOf(12)).to.include({ paymentStatus: 'PAID', askedAgain: true });
    await lease.push({ 3: 83.33 });
    expect(await lease.pay(numbers(1, 11))).to.equal(916.63);
    await lease.expectEven();
  });

  it('DIF-18 AUD-6 a bill in an order gets a concern if its period breaks, whatever the tolerance', async () => {
    for (const tolerance of ['0.00', '1.00']) {
      const lease = await addLease({ terms: { tolerance } });
      await lease.push({ 1: 83.33, 2: 83.33, 3: 83.34 });
      const { approve } = await lease.order([3]);
      await lease.push({ 1: 83.34 });
      const refusal = await approve();
      expect(refusal.text).to.contain('CONCERNS_CHANGED');
    }
  });

  it('DIF-18 AMT-11 the rents of proposals match too, and the proposed amount still needs the allowance', async () => {
    const proposing = async (roundingAllowance: string) => {
      const lease = await addLease({ terms: { paymentBasis: 'PROPOSAL', roundingAllowance } });
      await lease.pushPeriod('2024年度', '1000,1000', `${BILLS},拟付租金`);
      return lease;
    };
    expect(await (await proposing('0.00')).stateOf(12)).to.equal('MATCHED VERIFIED 0.00');
    expect(await (await proposing('1.00')).pay([12])).to.equal(1000);
  });
});
