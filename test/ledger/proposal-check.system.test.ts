/**
 * The check of proposals follows its inputs; approvals; orders and lists (AMT-4 to AMT-6). A bill is [rent, proposal,
 * deduction], and a state is its payable amount or its status. Today is in September. The rules themselves have
 * their cases in `domain/proposal-check.test.ts`.
 */

import { expect } from 'chai';
import { rules } from '../../src/actions/inspection/all.ts';
import { runRules } from '../../src/actions/inspection/run-rules.ts';
import { sql } from '../../src/store/statement.ts';
import { decideOrder } from '../support/api/approval.ts';
import { confirmingBalance, confirmingWarnings } from '../support/api/confirming.ts';
import { ADMIN_TOKEN } from '../support/api/control-plane.ts';
import { addUser, signedInAs } from '../support/api/users.ts';
import { withRollback } from '../support/database/database.ts';
import { Mappings } from '../support/database/tables.ts';
import { payEarlier, reverseEarlier } from '../support/worlds/earlier-payments.ts';
import { type Household, listOperations, makeHousehold, monthOf, paid } from '../support/worlds/household.ts';
import {
  ask,
  locksOf,
  type OpenSubmit,
  openPayments,
  openSession,
  type Payments,
} from '../support/worlds/payments.ts';

const HELD = 'PRE_RENT_FAILED';

describe('the check of proposals', () => {
  let world: Payments;
  let home: Household;
  const clerks = new Map<string, Record<string, string>>();

  before(async () => {
    world = await openPayments({ combineStages: true });
    for (const name of ['Lin', 'Wang'])
      clerks.set(name, signedInAs(ADMIN_TOKEN, await addUser(world.store, name, ['clerk'])));
  });
  after(() => world.close());
  beforeEach(async () => {
    home = await makeHousehold(world, { paymentBasis: 'PROPOSAL' });
  });
  afterEach(async () => {
    expect(await findOutdated(world.store)).to.deep.equal([]);
  });

  const get = async <Path extends string>(path: Path) => (await world.plane.ask('GET', path)).body;
  const postAs = (name: string, path: string, body: object = {}) =>
    world.plane.ask('POST', path, body, {
      headers: { ...clerks.get(name)!, 'content-type': 'application/json' },
    });
  const monthsOf = ({ mapping }: Household, month: number) => [
    { ...mapping, platformStationId: mapping.platformStationId!, billYearMonth: monthOf(month) },
  ];
  const setOpening = (openingBalance: string) =>
    confirmingBalance(
      {
        partnerOrgId: home.partnerOrgId,
        partnerStationNo: home.mapping.partnerStationNo,
        openingBalance,
        reason: 'Old rent',
      },
      (sent) => ask(world, '/station-mappings', sent),
    );
  async function findOutdated(reader: Parameters<typeof runRules>[0]) {
    const codes = [
      'PROPOSAL_CHECK_OUTDATED',
      'PROJECTION_NOT_FACTS',
      'SNAPSHOT_BEHIND',
      'STATEMENT_NOT_BILLS',
    ];
    const results = await runRules(
      reader,
      rules.filter(({ code }) => codes.includes(code)),
    );
    expect(results.map(({ error }) => error)).to.deep.equal(codes.map(() => null));
    return results.flatMap(({ findings }) => findings.map(({ detail }) => detail));
  }
  async function makeList({ orderId, versionId: paymentOrderVersionId }: OpenSubmit) {
    const audit = { paymentOrderVersionId, eventId: `audit-${orderId}`, result: 'APPROVED' };
    await decideOrder(world, `/payment-orders/${orderId}`, audit);
    const answer = await postAs('Lin', `/payment-orders/${orderId}/payment-list`, {
      paymentOrderVersionId,
      language: 'en',
    });
    await home.drain();
    return answer;
  }

  it('AMT-4 a held bill shows its sum, and follows the bills of both sides and the verdicts of other months', async () => {
    await home.receive({ 7: [100, 100], 8: [100, 150, 10] });
    expect((await home.bill(8)).proposalCheck).to.deep.equal({
      result: 'HELD',
      rest: '150.00',
      upToMonth: monthOf(8),
      opening: '0.00',
      ourRent: '200.00',
      deductions: '10.00',
      paid: '0.00',
      claimed: '100.00',
      available: '90.00',
      excess: '60.00',
      fromMonth: null,
      crossesPeriods: false,
      early: '0.00',
      dueMonth: null,
    });
    await home.judge([7], 'UNQUALIFIED');
    expect(await home.states()).to.deep.equal(['UNQUALIFIED', 150]);
    await home.push({ 7: [100, 41] });
    expect(await home.states()).to.deep.equal(['NOT_VERIFIED', HELD]);
    await home.setOurRents({ 6: 1 });
    expect(await home.states()).to.deep.equal(['NOT_VERIFIED', 150]);
  });

  it('AMT-5 a held bill names the part that an approval would pay early, and when that is due', async () => {
    home = await makeHousehold(world, { paymentBasis: 'PROPOSAL', paymentCycle: 'LAST_MONTH' });
    await home.receive({ 8: [100, 130], 9: [100, 100] });
    expect(await home.states()).to.deep.equal([HELD, 100]);
    await home.report(await home.order(9), paid('100.00'));
    const waiting = { result: 'HELD', early: '100.00', dueMonth: monthOf(10) };
    expect((await home.bill(8)).proposalCheck).to.include({ ...waiting, excess: '30.00' });
    await home.receive({ 8: [100, 100] });
    expect((await home.bill(8)).proposalCheck).to.include({ ...waiting, excess: '0.00' });
    await home.beginMonth(10);
    expect(await home.states()).to.deep.equal([100, 'PAID']);
  });

  it('AMT-4 an earlier payment counts also for a month without any bill, until it is reversed', async () => {
    await home.receive({ 8: [100, 100] });
    await payEarlier(world, home.partnerOrgId, monthsOf(home, 5), '0.01');
    expect(await home.states()).to.deep.equal([HELD]);
    await reverseEarlier(world, home.partnerOrgId);
    expect(await home.states()).to.deep.equal([100]);
  });

  it('AMT-4 an unmatched payment counts until it is dismissed, and once if it is booked', async () => {
    await home.receive({ 7: [100, 100], 8: [100, 70], 9: [100, 130] });
    const order = await home.order(7);
    await home.report(order, paid('100.00'));
    const decide = async (decision: string) => {
      const { items } = await get(`/unmatched-results?partnerOrgId=${home.partnerOrgId}&status=OPEN`);
      await postAs('Wang', '/unmatched-results/decisions', {
        ids: items.map(({ id }) => id),
        decision,
        reason: 'Asked the bank',
      });
      await home.drain();
    };
    await home.report(order, paid('20.00'));
    expect(await home.states()).to.deep.equal(['PAID', 70, HELD]);
    await decide('DISMISS');
    expect(await home.states()).to.deep.equal(['PAID', 70, 130]);

    await home.report(order, paid('150.00'));
    await home.approve(9);
    await decide('BOOK');
    expect(await home.bill(7)).to.include({ paidAmount: '250.00' });
    expect(await home.states(), 'counted twice, it would end the approval').to.deep.equal([
      'PAID',
      HELD,
      130,
    ]);
  });

  it('AMT-4 a write-off lowers what counts as paid', async () => {
    await home.receive({ 7: [100, 100], 8: [100, 100] });
    await payEarlier(world, home.partnerOrgId, monthsOf(home, 7), '130.00');
    expect(await home.states()).to.deep.equal(['PAID', HELD]);
    const request = {
      partnerBillId: (await home.bill(7)).id,
      kind: 'WRITTEN_OFF',
      amount: '30.00',
      reason: 'Small',
    };
    await postAs(
      'Wang',
      `/overpayment-settlements/${(await postAs('Lin', '/overpayment-settlements', request)).body.id}/approve`,
      { acceptedWarnings: ['OWNER_SHORT'] },
    );
    expect(await home.states()).to.deep.equal(['PAID', 100]);
  });

  it('AMT-4 a month that another partner pays is not paid again within a later proposal, unless PAY-8 approves it', async () => {
    const other = await makeHousehold(world, {}, home);
    await home.receive({ 7: [100, 0], 8: [100, 200] });
    await other.receive({ 7: [100, null] });
    const failed = await other.order(7);
    expect(await home.states(), 'in its order').to.deep.equal(['SETTLED', HELD]);
    await other.report(failed, { outcome: 'FAILED', reason: 'Closed' });
    expect(await home.states(), 'failed').to.deep.equal(['SETTLED', 200]);
    await other.report(await other.order(7), paid('100.00'));
    expect(await home.states(), 'paid').to.deep.equal(['SETTLED', HELD]);
    const approval = await ask(world, '/double-payment-approvals', {
      partnerBillId: (await home.bill(7)).id,
      reason: 'Two halves',
    });
    expect(await home.states(), 'approved').to.deep.equal(['SETTLED', 200]);
    await ask(world, `/double-payment-approvals/${approval.id}/withdraw`, { reason: 'Wrong' });
    expect(await home.states(), 'withdrawn').to.deep.equal(['SETTLED', HELD]);
  });

  it('AMT-4 a second payment that PAY-8 has approved for another partner does not hold the next month', async () => {
    const other = await makeHousehold(world, {}, home);
    await home.receive({ 7: [100, 100], 8: [100, 100] });
    await other.receive({ 7: [100, null] });
    await home.report(await home.order(7), paid('100.00'));
    await ask(world, '/double-payment-approvals', {
      partnerBillId: (await other.bill(7)).id,
      reason: 'Two halves',
    });
    await other.report(await other.order(7), paid('100.00'));
    expect(await home.states()).to.deep.equal(['PAID', 100]);
  });

  it('AMT-4 after a hand-over, months that the former partner has paid in advance are not paid again', async () => {
    await home.changeTerms({ paymentCycle: 'QUARTER_AHEAD' });
    await home.setOurRents({ 8: 100, 9: 100 });
    await home.receive({ 7: [100, 300] });
    const next = await makeHousehold(world, { paymentBasis: 'PROPOSAL' }, home);
    await next.receive({ 8: [100, 100], 9: [100, 100] });
    await home.report(await home.order(7), paid('300.00'));
    await next.drain();
    expect(await next.states()).to.deep.equal([HELD, HELD]);
    await home.setOurRents({ 6: 100 });
    await next.drain();
    expect(await next.states(), 'a third of it was June’s rent').to.deep.equal([HELD, 100]);
    await setOpening('100.00');
    expect(await next.states(), 'and a third was older rent').to.deep.equal([100, 100]);
  });

  it('AMT-4 months that the mapping has given up cover no proposal', async () => {
    await home.changeTerms({ paymentCycle: 'QUARTER_AHEAD' });
    await home.setOurRents({ 8: 100, 9: 100 });
    await home.receive({ 7: [100, 300] });
    expect(await home.states()).to.deep.equal([300]);
    const {
      partnerOrgId,
      mapping: { partnerStationNo },
    } = home;
    const activeToMonth = (await world.plane.ask('GET', `/partner-bills?partnerOrgId=${partnerOrgId}`)).body
      .items[0]!.billYearMonth;
    await ask(world, '/station-mappings', { partnerOrgId, partnerStationNo, activeToMonth });
    await home.drain();
    expect(await home.states()).to.deep.equal([HELD]);
  });

  it('AMT-4 INV-1 the inspection finds a result that no longer follows from the books', async () => {
    await home.receive({ 8: [100, 100] });
    await withRollback(world.store, async (tx) => {
      await tx.change(
        sql`UPDATE ${Mappings} SET ${Mappings.openingBalance} = -1 WHERE ${Mappings.partnerOrgId} = ${home.partnerOrgId}`,
      );
      const found = await findOutdated(tx);
      expect(found.map((one) => [one.proposalCheck, one.expectedCheck])).to.deep.equal([['PASSED', 'HELD']]);
    });
  });

  it('AMT-1 INV-1 the inspection does not take a held proposal in an order for a deduction above an advance', async () => {
    await home.receive({ 7: [100, 0], 8: [100, 190, 10] });
    await home.order(8);
    await home.setOurRents({ 7: 50 });
    expect(await home.states()).to.deep.equal(['NOT_VERIFIED', HELD]);
    const [result] = await runRules(
      world.store,
      rules.filter(({ code }) => code === 'PRE_RENT_NOT_CHECKED'),
    );
    expect(result).to.include({ outcome: 'OK' });
  });

  it('AMT-5 an approved bill is paid and audited, and the next full proposal is held again', async () => {
    await home.receive({ 7: [100, 130], 8: [100, 100] });
    const partnerBillId = (await home.bill(7)).id;
    const stale = await home.approve(7, { bills: [{ partnerBillId, excess: '29.99' }] });
    expect(stale).to.deep.nested.include({ approved: 0, 'leftOut[0].code': 'CHANGED_SINCE' });
    expect((await home.approve(8)).leftOut[0]).to.include({ code: 'NOTHING_TO_APPROVE' });
    expect(await home.approve(7)).to.deep.equal({ approved: 1, leftOut: [] });
    expect(await home.states()).to.deep.equal([130, HELD]);
    const order = await home.order(7);
    const [ordered] = (await get(`/payment-orders/${order.orderId}/bills`)).items;
    expect(ordered).to.include({ amount: '130.00' });
    expect(await home.bill(7)).to.deep.nested.include({
      'proposalApproval.excess': '30.00',
      'proposalApproval.reason': 'Agreed',
    });
    expect(await listOperations(world, 'PROPOSAL_APPROVE', partnerBillId)).to.have.length(1);
    await home.report(order, paid('50.00'));
    expect(await home.states(), 'a part payment keeps the approval').to.deep.equal([80, HELD]);
  });

  it('AMT-5 an excess that the household keeps is added to the opening balance, once', async () => {
    await home.receive({ 7: [100, 130], 8: [100, 100], 9: [100, 100.01] });
    await home.approve(7, { keepsExcess: true });
    await home.approve(7, { keepsExcess: true });
    expect(await home.states()).to.deep.equal([130, 100, HELD]);
    expect((await home.bill(9)).proposalCheck).to.include({ opening: '30.00' });
  });

  it('AMT-5 the largest excess can be kept', async () => {
    await home.receive({ 8: [100, 999_999_999_999] });
    await setOpening('-9999999999999999.99');
    expect(await home.approve(8, { keepsExcess: true })).to.include({ approved: 1 });
  });

  describe('AMT-5 a kept excess leaves the opening balance', () => {
    const findOpening = async () => (await home.bill(8)).proposalCheck!.opening;
    beforeEach(async () => {
      await home.receive({ 7: [100, 600], 8: [100, 600] });
      await home.approve(7, { keepsExcess: true });
    });

    it('as far as the proposal is lowered', async () => {
      await home.receive({ 7: [100, 120] });
      expect([await home.states(), await findOpening()]).to.deep.equal([[120, HELD], '20.00']);
      const [operation] = await listOperations(world, 'KEPT_EXCESS_END', (await home.bill(7)).id);
      expect(operation!.after).to.include({ openingBalance: '20.00' });
    });

    it('when the approval ends before the bill is paid', async () => {
      await home.receive({ 7: [100, 601] });
      expect([await home.states(), await findOpening()]).to.deep.equal([[HELD, HELD], '0.00']);
    });

    it('but not when it was paid and its approval ends; it then adds to the next one, and can still leave', async () => {
      await home.report(await home.order(7), paid('600.00'));
      await home.receive({ 7: [100, 610] });
      expect([await home.states(), await findOpening()]).to.deep.equal([[HELD, HELD], '500.00']);
      expect(await home.bill(7)).to.include({ proposalApproval: null });
      await home.setOurRents({ 7: 100, 8: 100, 9: 100 });
      expect(await listOperations(world, 'PROPOSAL_APPROVAL_END', (await home.bill(7)).id)).to.have.length(1);
      await home.approve(7, { keepsExcess: true });
      expect([await home.states(), await findOpening()]).to.deep.equal([[10, HELD], '510.00']);
      await home.setOurRents({ 7: 610 });
      expect(await findOpening()).to.equal('0.00');
    });

    it('when the bill is rejected', async () => {
      await home.judge([7], 'UNQUALIFIED');
      expect([await home.states(), await findOpening()]).to.deep.equal([['UNQUALIFIED', HELD], '0.00']);
    });

    it('when the paid excess is written off, but not before', async () => {
      await home.report(await home.order(7), paid('600.00'));
      await home.receive({ 7: [100, 100] });
      expect(await findOpening()).to.equal('500.00');
      const request = {
        partnerBillId: (await home.bill(7)).id,
        kind: 'WRITTEN_OFF',
        amount: '500.00',
        reason: 'Kept',
      };
      const { id } = (await postAs('Lin', '/overpayment-settlements', request)).body;
      await confirmingWarnings({}, (sent) => postAs('Wang', `/overpayment-settlements/${id}/approve`, sent));
      expect([await home.states(), await findOpening()]).to.deep.equal([['PAID', HELD], '0.00']);
    });
  });

  it('AMT-5 the household never keeps rent that is only not due yet', async () => {
    await home.changeTerms({ paymentCycle: 'LAST_QUARTER' });
    await home.receive({ 7: [100, 0], 8: [100, 0], 9: [100, 350] });
    await home.approve(9, { keepsExcess: true });
    expect((await home.bill(9)).proposalCheck).to.include({ result: 'APPROVED', opening: '50.00' });
  });

  it('AMT-5 an approval ends for good when a figure grows, but not through another approval', async () => {
    await home.receive({ 7: [100, 110], 8: [100, 220] });
    await home.approve(8);
    await home.approve(7);
    expect(await home.states()).to.deep.equal([110, 220]);
    await home.push({ 7: [100, 110] });
    await home.judge([7]);
    expect(await home.states(), 'the same bill again').to.deep.equal([110, 220]);
    await home.receive({ 7: [100, 110.01] });
    expect(await home.states()).to.deep.equal([HELD, HELD]);
    await home.receive({ 7: [100, 110] });
    expect(await home.states()).to.deep.equal([HELD, HELD]);
    expect(await listOperations(world, 'PROPOSAL_APPROVAL_END', (await home.bill(8)).id)).to.have.length(1);
  });

  it('AMT-6 a bill in an order claims its outstanding amount until the order is void', async () => {
    await home.receive({ 7: [100, 100], 8: [100, 200] });
    await home.judge([7], 'UNQUALIFIED');
    const { orderId } = await home.order(8);
    await home.judge([7]);
    expect(await home.states()).to.deep.equal([HELD, 200]);
    await ask(world, `/payment-orders/${orderId}/void`, { reason: 'Wrong' });
    await home.drain();
    expect(await home.states()).to.deep.equal([100, HELD]);
  });

  it('AMT-6 a submit judges the books themselves, even before their change is compared', async () => {
    await home.receive({ 7: [100, 0], 8: [100, 200] });
    const {
      partnerOrgId,
      mapping: { platformStationId },
    } = home;
    const { id } = await openSession(world, { partnerOrgId, months: [monthOf(8)] });
    await ask(world, `/payment-sessions/${id}/bills`, {});
    await ask(world, '/platform-bills', {
      partnerOrgId,
      bills: [{ platformStationId, billYearMonth: monthOf(7), rent: '99.99' }],
    });
    const { paymentOrderId } = await ask(world, `/payment-sessions/${id}/submit`, {});
    await world.turn('payment-submit', partnerOrgId);
    expect(await locksOf(world.store, paymentOrderId)).to.deep.equal([]);
    await home.drain();
  });

  it('AMT-6 the payment list leaves off a bill that is held since its order was made', async () => {
    await home.receive({ 6: [100, 100], 7: [100, 0], 8: [100, 200] });
    const order = await home.order(6, 8);
    await home.setOurRents({ 7: 50, 9: 100 });
    expect((await makeList(order)).status).to.equal(201);
    const locks = await locksOf(world.store, order.orderId);
    expect(locks.map(({ releaseReason }) => releaseReason)).to.deep.equal([null, 'NOT_ON_PAYMENT_LIST']);
    expect(await home.states()).to.deep.equal([100, 'NOT_VERIFIED', HELD]);
  });
});
