/**
 * Changes of months whose sums are carried forward. A bill is [rent, proposal, deduction]. After each test, the
 * inspection compares the totals and the results with all bills.
 */
import { expect } from 'chai';
import {
  CarriedBooksTable,
  PartnerAccount,
  PartnerBill,
  PlatformAccount,
  PlatformBill,
} from '../../src/store/entities/income.ts';
import { sumStationAmounts } from '../../src/store/ledger/partner-bills.ts';
import { recalculateAccounts } from '../../src/store/ledger/projections.ts';
import { alias, pick, sql } from '../../src/store/statement.ts';
import { expectSameJudgements } from '../support/checks/carried-books.ts';
import { assertNoFindings } from '../support/checks/verify.ts';
import { payEarlier, reverseEarlier } from '../support/worlds/earlier-payments.ts';
import { type Household, makeHousehold, monthOf, paid } from '../support/worlds/household.ts';
import { ask, locksOf, type OpenSubmit, openPayments, type Payments } from '../support/worlds/payments.ts';

const books = alias(CarriedBooksTable);
const ourAccount = alias(PlatformAccount);
const ourBill = alias(PlatformBill);
const theirAccount = alias(PartnerAccount);
const theirBill = alias(PartnerBill);

const HELD = 'PRE_RENT_FAILED';
const RETURNED = { outcome: 'RETURNED', returnedTime: '2025-09-21T08:00:00.000Z' };

describe('months that are carried forward', function () {
  this.timeout(120_000);
  let world: Payments;
  let home: Household;
  let order: OpenSubmit;
  before(async () => {
    world = await openPayments({ combineStages: true });
    // Payments leave their refreshes to tasks, so that a test can look before these run.
    world.store.combining = null;
  });
  after(() => world.close());
  afterEach(() => assertNoFindings(world.store, ['OVERPAID']));

  const station = () => ({
    partnerOrgId: home.partnerOrgId,
    platformStationId: home.mapping.platformStationId!,
  });
  const countCarried = () =>
    expectSameJudgements(world.store, home.partnerOrgId, [station().platformStationId]);
  const concernsOf = async ({ orderId }: OpenSubmit) =>
    (await world.plane.ask('GET', `/payment-orders/${orderId}`)).body.concerns!.reasons.map(
      (one) => one.reason,
    );

  describe('with proposals', () => {
    beforeEach(async () => {
      home = await makeHousehold(world, { paymentBasis: 'PROPOSAL' });
      await home.receive({ 2: [100, 0, 10], 3: [100, 190] });
      order = await home.order(3);
      await home.report(order, paid('190.00'));
      await home.receive({ 4: [100, 100] });
      expect(await countCarried()).to.equal(2);
    });
    afterEach(countCarried);

    it('ACC-19 a lower rent of ours counts at once, whichever statement writes it', async () => {
      await world.store.change(sql`UPDATE ${ourBill} SET ${ourBill.rent} = 99
        WHERE ${ourBill.partnerOrgId} = ${home.partnerOrgId} AND ${ourBill.billYearMonth} = ${monthOf(2)}`);
      expect(await countCarried()).to.equal(0);
      await home.setOurRents({ 2: 99.99 });
      expect((await home.states()).at(-1)).to.equal(HELD);
    });

    it('ACC-18 ACC-19 UND-5 a late bill before the carried ones counts, until it is withdrawn', async () => {
      await home.push({ 1: [100, 0, 5] });
      await home.receive({ 5: [100, 0] });
      expect(await countCarried()).to.equal(3);
      expect((await home.bill(4)).paymentStatus).to.equal(HELD);
      await ask(world, '/bill-withdrawals', {
        ...station(),
        side: 'PARTNER',
        billYearMonth: monthOf(1),
        reason: 'Wrong',
      });
      await home.drain();
      expect(await home.states()).to.deep.equal(['SETTLED', 'PAID', 100, 'SETTLED']);
    });

    it('ACC-19 damaged sums are not used', async () => {
      await world.store.change(sql`UPDATE ${books} SET ${books.sums} = JSON_SET(${books.sums}, '$.ourRent', '999.00')
        WHERE ${books.partnerOrgId} = ${home.partnerOrgId}`);
      await home.receive({ 5: [100, 101] });
      expect((await home.states()).at(-1)).to.equal(HELD);
    });

    it('ACC-19 a return counts before its refresh has run', async () => {
      const { orderBillId } = (await locksOf(world.store, order.orderId))[0]!;
      await ask(world, `/payment-orders/${order.orderId}/payment-results`, {
        paymentOrderVersionId: order.versionId,
        results: [{ eventId: 'return', orderBillId, ...RETURNED }],
      });
      expect(await countCarried()).to.equal(0);
      await home.drain();
      expect(await home.states()).to.deep.equal(['SETTLED', 190, 100]);
    });

    it('ACC-19 PAY-13 an earlier payment of a carried month without a bill counts, until it is reversed', async () => {
      await payEarlier(
        world,
        home.partnerOrgId,
        [{ ...home.mapping, ...station(), billYearMonth: monthOf(1) }],
        '0.01',
      );
      expect(await home.states()).to.deep.equal(['SETTLED', 'PAID', HELD]);
      await reverseEarlier(world, home.partnerOrgId);
      expect(await home.states()).to.deep.equal(['SETTLED', 'PAID', 100]);
    });

    it('ACC-19 a payment of a carried month through another partner counts', async () => {
      const other = await makeHousehold(world, {}, home);
      await other.receive({ 1: [100, null] });
      await home.setOurRents({ 1: 100 });
      await home.receive({ 4: [100, 200] });
      expect(await countCarried()).to.equal(2);
      await other.report(await other.order(1), paid('100.00'));
      await home.drain();
      expect(await home.states()).to.deep.equal(['SETTLED', 'PAID', HELD]);
    });

    it('ACC-19 AMT-10 a cut-off or a sale within the carried months splits them again', async () => {
      await home.beginMonth(2);
      expect(await countCarried()).to.be.below(2);
      await home.beginMonth(9);
      const sale = {
        subject: 'OWNER',
        action: 'NEW',
        fromMonth: monthOf(3),
        householdName: '买主',
        reason: 'Sold',
      };
      await ask(world, `/own-stations/${station().platformStationId}/history`, sale);
      await home.drain();
      expect(await countCarried()).to.equal(0);
    });

    it('ACC-19 AUD-1 the audit sees a carried month that has come back, and a high carried rent of ours', async () => {
      await home.report(order, RETURNED);
      await home.setOurRents({ 1: 900 });
      await home.receive({ 3: [100, 0], 4: [100, 0] });
      await home.receive({ 5: [100, 0] });
      await home.receive({ 6: [100, 490] });
      expect(await countCarried()).to.equal(4);
      expect(await concernsOf(await home.order(6))).to.deep.equal(['MAY_BE_PAID', 'UNUSUAL_RENT']);
    });

    it('ACC-14 ACC-18 ACC-19 the inspection finds wrong sums, and a full refresh repairs them, also at a new month', async () => {
      const { store } = world;
      const { partnerOrgId } = home;
      for (const account of [theirAccount, ourAccount])
        await store.change(sql`UPDATE ${account} SET ${account.carriedSums} = JSON_SET(${account.carriedSums}, '$.rent', '1.00')
          WHERE ${account.partnerOrgId} = ${partnerOrgId}`);
      await store.change(sql`UPDATE ${books} SET ${books.sums} = JSON_SET(${books.sums}, '$.ourRent', '1.00')
        WHERE ${books.partnerOrgId} = ${partnerOrgId}`);
      await home.receive({ 5: [100, 100] });
      const findings = await assertNoFindings(store).catch(String);
      for (const code of ['PARTNER_ACCOUNT_TOTALS', 'PLATFORM_ACCOUNT_TOTALS'])
        expect(findings).to.include(code);
      // The damaged books were not used, so the check is right already.
      expect(await home.states()).to.deep.equal(['SETTLED', 'PAID', 100, 100]);
      await ask(world, '/full-refreshes', { partnerOrgId, reason: 'Repair' });
      // The refresh of the new cut-offs replaces the waiting one.
      await home.beginMonth(10);
      expect(await home.states()).to.deep.equal(['SETTLED', 'PAID', 100, 100]);
    });
  });

  describe('with the basis RENT', () => {
    const readAccount = () =>
      world.store.one(sql`SELECT ${pick(theirAccount, 'id', 'carriedToMonth', 'currentMonthRent')} FROM ${theirAccount}
        WHERE ${theirAccount.partnerOrgId} = ${home.partnerOrgId}`);

    beforeEach(async () => {
      home = await makeHousehold(world, {});
      await home.receive({ 2: [100, null, 10], 3: [120, 30] });
      await home.report(await home.order(3), paid('120.00'));
      await home.receive({ 4: [100, null, 20] });
      expect((await readAccount()).carriedToMonth).to.equal(monthOf(3));
    });

    it('ACC-18 VER-15 a carried advance covers a deduction, and one fen more holds a carried bill too', async () => {
      expect(await home.states()).to.deep.equal([90, 'PAID', 80]);
      await home.receive({ 5: [100, null, 0.01] });
      expect(await home.states()).to.deep.equal([HELD, 'PAID', HELD, HELD]);
    });

    it('ACC-18 VER-15 a lower advance counts at once, whichever statement writes it', async () => {
      await world.store.change(sql`UPDATE ${theirBill} SET ${theirBill.preRent} = 29
        WHERE ${theirBill.id} = ${(await home.bill(3)).id}`);
      const totals = await sumStationAmounts(world.store, [station().platformStationId]);
      expect([...totals.values()]).to.deep.equal([{ deduction: '30.00', preRent: '29.00' }]);
      await home.push({ 3: [120, 28] });
      expect(await home.states()).to.deep.equal([HELD, 'PAID', HELD]);
    });

    it('ACC-18 DEC-5 an account shows the rent of its current month, also if that is carried', async () => {
      const { id } = await readAccount();
      await world.store.change(
        sql`UPDATE ${theirAccount} SET ${theirAccount.currentMonth} = NULL WHERE ${theirAccount.id} = ${id}`,
      );
      await recalculateAccounts(world.store, 'partner', [id], monthOf(3));
      expect((await readAccount()).currentMonthRent).to.equal('120.00');
    });
  });
});
