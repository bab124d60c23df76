/**
 * If a month of a roof was paid to one partner, it is not paid to another partner unless a person approves it (PAY-8).
 *
 * In each test, two partners (`first`, `second`) have a verified, unpaid bill for the same platform station and January
 * 2026. Each bill has 110.00 to pay (rent 120.00 - deduction 10.00). Both mappings begin in 2010-01 and have no end.
 * `submitAll` only submits an order; `payAll` also publishes and pays it, by default in full. No worker runs by itself:
 * `world.step` runs one transaction of a stage, `world.turn` all its due work, and `world.drain` all due work of
 * submits, releases, accounts and snapshots.
 */
import { expect } from 'chai';
import { rules } from '../../../src/actions/inspection/all.ts';
import { runRules } from '../../../src/actions/inspection/run-rules.ts';
import {
  approveDoublePayment,
  withdrawDoublePaymentApproval,
} from '../../../src/actions/payments/selection/approve-double-payment.ts';
import { OrderBill } from '../../../src/store/entities/payment.ts';
import { PaymentFact } from '../../../src/store/entities/payment-result.ts';
import { alias, sql } from '../../../src/store/statement.ts';
import { listAudit } from '../../support/api/control-plane.ts';
import {
  DoublePaymentApprovals,
  Guards,
  Mappings,
  PartnerBills,
  Versions,
} from '../../support/database/tables.ts';
import {
  ask,
  JANUARY,
  makePayableRoofs,
  type OpenSubmit,
  openPayments,
  openSession,
  type PayableRoofs,
  type Payments,
  payAll,
  payPublished,
  stateOf,
  submitAll,
} from '../../support/worlds/payments.ts';

const fact = alias(PaymentFact, 'f');
const orderBill = alias(OrderBill, 'o');

const REASON = 'MONTH_PAID_TO_OTHER_PARTNER';

describe('payment: a month that was paid to another partner', () => {
  let world: Payments;
  /** Two partners with a bill for the same roof and month. */
  let first: PayableRoofs;
  let second: PayableRoofs;
  before(async () => {
    world = await openPayments();
  });
  after(() => world.close());
  beforeEach(async () => {
    first = await makePayableRoofs(world, { stations: 1 });
    second = await makePayableRoofs(world, { platformStationIds: [first.bills[0]!.platformStationId] });
  });

  const selectionOf = async (sessionId: string) =>
    (await world.plane.ask('GET', `/payment-sessions/${sessionId}`)).body.selection;
  const selectById = async (roofs: PayableRoofs) => {
    const session = await openSession(world, roofs);
    return world.plane.ask('POST', `/payment-sessions/${session.id}/bills`, {
      partnerBillIds: [roofs.bills[0]!.partnerBillId],
    });
  };
  const countSelectedByFilter = async (roofs: PayableRoofs): Promise<number> => {
    const session = await openSession(world, roofs);
    await ask(world, `/payment-sessions/${session.id}/bills`);
    return (await selectionOf(session.id)).chosen;
  };
  const expectRefused = async (roofs: PayableRoofs) => {
    expect(await countSelectedByFilter(roofs), 'chosen by month').to.equal(0);
    const { status, body } = await selectById(roofs);
    expect([status, body.code]).to.deep.equal([422, 'BILLS_NOT_SELECTABLE']);
    expect(body.faults).to.deep.equal([{ partnerBillId: roofs.bills[0]!.partnerBillId, reason: REASON }]);
  };
  const expectSelectable = async (roofs: PayableRoofs) => {
    expect(await countSelectedByFilter(roofs), 'chosen by month').to.equal(1);
    expect((await selectById(roofs)).status).to.equal(200);
  };
  const reverse = (submit: OpenSubmit, eventId: string) =>
    ask(world, `/payment-orders/${submit.orderId}/payment-results`, {
      paymentOrderVersionId: submit.versionId,
      results: [
        {
          eventId: `back-${eventId}`,
          outcome: 'REVERSED',
          reversedEventId: eventId,
          paidTime: '2026-02-02T08:00:00.000Z',
        },
      ],
    });

  describe('selection', () => {
    it('PAY-8 DEC-11 the same month of another partner is refused, with a filter and by id', async () => {
      await expectSelectable(second);
      await payAll(world, first);
      await expectRefused(second);
    });

    it('PAY-8 a partial payment counts, too; only the partner that got it can be paid the remainder', async () => {
      await payAll(world, first, '30.00');
      await expectRefused(second);
      await expectSelectable(first);
    });

    it('PAY-8 a reversed payment does not count any more', async () => {
      const { submit, eventIds } = await payAll(world, first);
      await reverse(submit, eventIds[0]!);
      await expectSelectable(second);
      await payAll(world, second);
      await world.drain(first.partnerOrgId);
      await expectRefused(first);
    });

    it('PAY-8 a payment counts after the mapping of the first partner has ended, but only for its month', async () => {
      await payAll(world, first);
      await world.store.change(
        sql`UPDATE ${Mappings} SET ${Mappings.activeToMonth} = ${'2025-12'}
             WHERE ${Mappings.partnerOrgId} = ${first.partnerOrgId}`,
      );
      await expectRefused(second);
      const { platformStationId } = first.bills[0]!;
      const later = await makePayableRoofs(world, {
        platformStationIds: [platformStationId],
        months: ['2026-02'],
      });
      await expectSelectable(later);
    });
  });

  describe('approval', () => {
    const approve = (roofs: PayableRoofs, reason = 'The household moved out on the 15th') =>
      world.plane.ask('POST', '/double-payment-approvals', {
        partnerBillId: roofs.bills[0]!.partnerBillId,
        reason,
      });
    const withdraw = (id: string) =>
      world.plane.ask('POST', `/double-payment-approvals/${id}/withdraw`, { reason: 'It was a mistake' });
    /** Freezes a part of the second partner's bill, which lowers its 110.00 by this amount. */
    const setFreeze = (freeze: string) =>
      world.store.changeExactly(
        1,
        'changing a bill',
        sql`UPDATE ${PartnerBills} SET ${PartnerBills.freezeAmount} = ${freeze}
             WHERE ${PartnerBills.id} = ${second.bills[0]!.partnerBillId}`,
      );

    it('PAY-8 USR-8 CON-4 an approval allows the payment of the bill, names the order that used it, and is audited', async () => {
      await payAll(world, first);
      const { status, body } = await approve(second);
      expect(status).to.equal(201);
      expect(body).to.include({
        partnerOrgId: second.partnerOrgId,
        platformStationId: second.bills[0]!.platformStationId,
        billYearMonth: JANUARY,
        partnerBillId: second.bills[0]!.partnerBillId,
        amount: '110.00',
        paidToOthers: '110.00',
        reason: 'The household moved out on the 15th',
        status: 'OPEN',
        createdBy: 'admin-token',
        paymentOrderId: null,
      });
      await expectSelectable(second);
      const { submit } = await payAll(world, second);
      const list = await world.plane.ask(
        'GET',
        `/double-payment-approvals?partnerOrgId=${second.partnerOrgId}`,
      );
      expect(
        list.body.items.map(({ id, status, paymentOrderId }) => [id, status, paymentOrderId]),
      ).to.deep.equal([[body.id, 'USED', submit.orderId]]);
      const { action, target, reason } = (await listAudit(world.store)).findLast(
        (one) => one.action === 'DOUBLE_PAYMENT_APPROVE',
      )!;
      expect([action, target, reason]).to.deep.equal([
        'DOUBLE_PAYMENT_APPROVE',
        second.bills[0]!.partnerBillId,
        'The household moved out on the 15th',
      ]);
    });

    it('PAY-8 an approval covers the approved amount or less; a higher amount needs a new approval', async () => {
      await setFreeze('10.00');
      await payAll(world, first);
      const { body: old } = await approve(second);
      expect(old.amount).to.equal('100.00');
      await setFreeze('20.00');
      await expectSelectable(second);
      await setFreeze('0.00');
      await expectRefused(second);
      const again = await approve(second);
      expect([again.status, again.body.amount]).to.deep.equal([201, '110.00']);
      await expectSelectable(second);
      const { body } = await world.plane.ask(
        'GET',
        `/double-payment-approvals?partnerBillId=${second.bills[0]!.partnerBillId}`,
      );
      expect(body.items.map(({ status }: { status: string }) => status)).to.deep.equal(['OPEN', 'WITHDRAWN']);
    });

    it('PAY-8 an approval stays when the bill becomes smaller, and none is needed after a reversal', async () => {
      const { submit, eventIds } = await payAll(world, first);
      await approve(second);
      await setFreeze('0.01');
      // 200 returns the existing approval; a new one would be 201.
      expect((await approve(second)).status).to.equal(200);
      expect((await approve(second, ' ')).status).to.equal(400);
      await reverse(submit, eventIds[0]!);
      expect((await approve(second)).body.code).to.equal('NOTHING_TO_APPROVE');
    });

    it('PAY-8 an approval does not cover later payments to other partners', async () => {
      await payAll(world, first, '30.00');
      await approve(second);
      await expectSelectable(second);
      await payAll(world, first, '80.00');
      await expectRefused(second);
      const { status, body } = await approve(second);
      expect([status, body.paidToOthers]).to.deep.equal([201, '110.00']);
      await expectSelectable(second);
    });

    it('PAY-8 a repeated approval changes nothing; a bill that needs no approval cannot be approved', async () => {
      const early = await approve(second);
      expect([early.status, early.body.code]).to.deep.equal([409, 'NOTHING_TO_APPROVE']);
      await payAll(world, first);
      const one = await approve(second);
      const two = await approve(second, 'Said again');
      expect([two.status, two.body]).to.deep.equal([200, one.body]);
      const unknown = await world.plane.ask('POST', '/double-payment-approvals', {
        partnerBillId: '999999999',
        reason: 'No such bill',
      });
      expect([unknown.status, unknown.body.code]).to.deep.equal([404, 'NO_SUCH_BILL']);
      const silent = await world.plane.ask('POST', '/double-payment-approvals', {
        partnerBillId: second.bills[0]!.partnerBillId,
      });
      expect(silent.status, 'without a reason').to.equal(400);
    });

    it('PAY-8 CON-4 USR-8 an approval can be withdrawn while no order uses it, and is then not valid any more', async () => {
      await payAll(world, first);
      const { body } = await approve(second);
      const submit = await submitAll(world, second);
      const withdrawn = await withdraw(body.id);
      expect([withdrawn.status, withdrawn.body.status]).to.deep.equal([200, 'WITHDRAWN']);
      expect((await listAudit(world.store)).at(-1)).to.deep.equal({
        actor: 'admin-token',
        action: 'DOUBLE_PAYMENT_WITHDRAW',
        target: body.partnerBillId,
        before: { approvalId: body.id, status: 'OPEN' },
        after: { approvalId: body.id, status: 'WITHDRAWN' },
        reason: 'It was a mistake',
      });
      expect((await withdraw(body.id)).body, 'said again').to.deep.equal(withdrawn.body);
      await world.drain(second.partnerOrgId);
      expect((await selectionOf(submit.sessionId)).dropped).to.deep.equal([{ reason: REASON, bills: 1 }]);
    });

    it('PAY-8 an approval cannot be withdrawn while an order holds the bill or has paid it', async () => {
      await payAll(world, first);
      const { body } = await approve(second);
      const submit = await submitAll(world, second);
      await world.step('payment-submit', second.partnerOrgId);
      expect((await withdraw(body.id)).status, 'reserved').to.equal(409);
      await world.drain(second.partnerOrgId);
      const held = await withdraw(body.id);
      expect([held.status, held.body.code, held.body.paymentOrderId]).to.deep.equal([
        409,
        'APPROVAL_IN_USE',
        submit.orderId,
      ]);
      const [eventId] = await payPublished(world, submit);
      await world.drain(second.partnerOrgId);
      expect((await withdraw(body.id)).status, 'paid').to.equal(409);
      await reverse(submit, eventId!);
      expect((await withdraw(body.id)).status, 'taken back').to.equal(200);
    });

    it('PAY-8 bills that need an approval are listed with the amount that the other partner was paid', async () => {
      const heldBack = async () =>
        (await world.plane.ask('GET', `/held-back-bills?partnerOrgId=${second.partnerOrgId}`)).body.items;
      expect(await heldBack()).to.deep.equal([]);
      await payAll(world, first, '30.00');
      const { partnerBillId } = second.bills[0]!;
      const [bill, ...others] = await heldBack();
      expect(bill).to.deep.include({ partnerBillId, billYearMonth: JANUARY, paidToOthers: '30.00' });
      expect(others).to.deep.equal([]);
      await approve(second);
      expect(await heldBack()).to.deep.equal([]);
      const listed = await world.plane.ask('GET', `/double-payment-approvals?partnerBillId=${partnerBillId}`);
      expect(listed.body.items[0]!.partnerName).to.equal(bill!.partnerName);
    });
  });

  describe('build', () => {
    /**
     * Selects the second partner's bill while nothing is paid, then pays the first partner before the second order is
     * built.
     */
    const paidInBetween = async (selection: object) => {
      const submit = await submitAll(world, second, { selection });
      await payAll(world, first);
      await world.drain(second.partnerOrgId);
      return submit;
    };

    it('PAY-8 DEC-11 if the other partner was paid after a filter selected the bill, the bill is left out', async () => {
      const submit = await paidInBetween({});
      expect((await selectionOf(submit.sessionId)).dropped).to.deep.equal([{ reason: REASON, bills: 1 }]);
      expect(await stateOf(world.store, submit)).to.deep.include({
        version: 'BUILD_FAILED',
        failureCode: 'NOTHING_TO_PAY',
        locks: {},
      });
    });

    it('PAY-8 if the bill was selected by its id, the build fails and gives the reason', async () => {
      const submit = await paidInBetween({ partnerBillIds: [second.bills[0]!.partnerBillId] });
      const state = await stateOf(world.store, submit);
      expect([state.version, state.failureCode]).to.deep.equal(['BUILD_FAILED', 'NAMED_BILL_NOT_PAYABLE']);
      const { message } = await world.store.one<{
        message: string;
      }>(sql`SELECT ${Versions.failureMessage.as('message')} FROM ${Versions}
           WHERE ${Versions.id} = ${submit.versionId}`);
      expect(message).to.contain(REASON);
    });

    it('PAY-8 DEC-12 if two orders are submitted at the same time, the second one cannot reserve the month, neither before nor after the payment of the first', async () => {
      const ours = await submitAll(world, first);
      const theirs = await submitAll(world, second);
      await world.drain(first.partnerOrgId);
      await payPublished(world, ours);
      // The first order's lock is still live, because its release was requested but has not run yet.
      await world.turn('payment-submit', second.partnerOrgId);
      expect((await selectionOf(theirs.sessionId)).dropped).to.deep.equal([
        { reason: `LOCKED_BY_ORDER:${ours.orderId}`, bills: 1 },
      ]);
      await world.drain(first.partnerOrgId);
      await ask(world, `/payment-sessions/${theirs.sessionId}/submit`);
      await world.drain(second.partnerOrgId);
      expect((await selectionOf(theirs.sessionId)).dropped).to.deep.equal([{ reason: REASON, bills: 1 }]);
      const paid = await world.store.many(
        sql`SELECT ${fact.id} FROM ${fact}
              JOIN ${orderBill} ON ${orderBill.id} = ${fact.orderBillId}
             WHERE ${orderBill.platformStationId} = ${first.bills[0]!.platformStationId}
               AND ${orderBill.billYearMonth} = ${JANUARY}`,
      );
      expect(paid).to.have.length(1);
    });
  });

  describe('inspection', () => {
    /** Returns the findings of an inspection rule for the roof of this test. */
    const found = async (code: string) => {
      const { platformStationId } = first.bills[0]!;
      const results = await runRules(world.store, rules);
      return results
        .find((result) => result.code === code)!
        .findings.map(({ detail }) => detail)
        .filter((detail) => detail.platformStationId === platformStationId);
    };

    it('INV-1 PAY-8 OVP-8 MONTH_PAID_TWICE finds a month that was paid to two partners, with partners and amounts, unless that is approved', async () => {
      const { submit, eventIds } = await payAll(world, first);
      expect(await found('MONTH_PAID_TWICE')).to.deep.equal([]);
      const approve = () =>
        world.plane.ask('POST', '/double-payment-approvals', {
          partnerBillId: second.bills[0]!.partnerBillId,
          reason: 'Agreed',
        });
      const removeApprovals = () =>
        world.store.change(
          sql`UPDATE ${DoublePaymentApprovals}
                 SET ${DoublePaymentApprovals.status} = 'WITHDRAWN', ${DoublePaymentApprovals.liveBillId} = NULL`,
        );
      await approve();
      await payAll(world, second, '50.00');
      expect(await found('MONTH_PAID_TWICE')).to.deep.equal([]);
      await removeApprovals();
      const [finding, ...others] = await found('MONTH_PAID_TWICE');
      expect(others).to.deep.equal([]);
      expect(finding).to.deep.include({ billYearMonth: JANUARY });
      expect(finding).to.not.have.property('approved');
      const payments = [
        { roofs: first, amount: '110.00', approvalId: null },
        { roofs: second, amount: '50.00', approvalId: null },
      ].map(({ roofs, amount, approvalId }) => ({
        partnerOrgId: roofs.partnerOrgId,
        partnerBillId: roofs.bills[0]!.partnerBillId,
        amount,
        approvalId,
      }));
      expect(finding!.payments).to.have.deep.members(payments);
      // A payment that was already made can be approved afterwards.
      await approve();
      expect(await found('MONTH_PAID_TWICE')).to.deep.equal([]);
      await removeApprovals();
      await reverse(submit, eventIds[0]!);
      expect(await found('MONTH_PAID_TWICE')).to.deep.equal([]);
    });

    it('INV-1 DEC-28 MAPPINGS_OVERLAP finds mappings of one roof by two partners that share months', async () => {
      const setMonths = (roofs: PayableRoofs, from: string, to: string | null) =>
        world.store.change(
          sql`UPDATE ${Mappings} SET ${Mappings.activeFromMonth} = ${from}, ${Mappings.activeToMonth} = ${to}
               WHERE ${Mappings.partnerOrgId} = ${roofs.partnerOrgId}`,
        );
      const shared = async () =>
        (await found('MAPPINGS_OVERLAP')).map((one) => [one.sharedFromMonth, one.sharedToMonth]);
      expect((await found('MAPPINGS_OVERLAP'))[0]).to.deep.include({
        partnerOrgId: second.partnerOrgId,
        otherPartnerOrgId: first.partnerOrgId,
        overlapReason: null,
      });
      expect(await shared()).to.deep.equal([['2010-01', null]]);
      await setMonths(first, '2010-01', '2026-01');
      expect(await shared()).to.deep.equal([['2010-01', '2026-01']]);
      await setMonths(second, '2026-01', '2026-03');
      expect(await shared()).to.deep.equal([['2026-01', '2026-01']]);
      await setMonths(second, '2026-02', null);
      expect(await shared()).to.deep.equal([]);
    });
  });

  it('ENG-16 PAY-8 an approval is given and withdrawn under the guard of its station', async () => {
    const { store } = world;
    await payAll(world, first);
    const { partnerBillId, platformStationId } = second.bills[0]!;
    // Locking a guard creates its row. So if there is a row to delete, the guard was locked since the last deletion.
    const removeGuard = () =>
      store.change(sql`DELETE FROM ${Guards} WHERE ${Guards.platformStationId} = ${platformStationId}`);
    await removeGuard();
    const { approval } = await approveDoublePayment(store, { partnerBillId, reason: 'agreed' }, 'wang');
    expect(await removeGuard()).to.equal(1);
    await withdrawDoublePaymentApproval(store, approval.id, { actor: 'wang', reason: null });
    expect(await removeGuard()).to.equal(1);
  });
});
