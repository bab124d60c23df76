/**
 * Payment results, through HTTP: payment facts, releases, refreshes, repeated requests, reversals and every refusal
 * (PAY-6, DEC-13, DEC-26).
 *
 * `arrange` publishes an order of three stations with one bill each. Each bill has 110.00 to pay (rent 120.00 -
 * deduction 10.00). `paid` and `failed` build a result for the bill with an index from 0 to 2, `reversed` for an
 * earlier payment, each with a new event id. `send` posts results.
 *
 * A result only requests the release of its lock, so the bill stays locked until the test runs that work. No worker
 * runs by itself: `world.step` runs one transaction of a stage, `world.turn` all its due work, and `world.drain` all
 * due work of submits, releases, accounts and snapshots.
 */

import { expect } from 'chai';
import { TaskStatus } from '../../../src/domain/tasks/task-status.ts';
import { BillSnapshot, IncomeDifference } from '../../../src/store/entities/difference.ts';
import { PartnerAccount, PartnerBill, PlatformBill } from '../../../src/store/entities/income.ts';
import { AS, alias, pick, sql } from '../../../src/store/statement.ts';
import { memberText } from '../../../src/store/text-in-sql.ts';
import { sendDecision } from '../../support/api/approval.ts';
import { listAudit } from '../../support/api/control-plane.ts';
import {
  Differences,
  Locks,
  OperationLogs,
  PaymentFacts,
  PaymentFailures,
  Places,
} from '../../support/database/tables.ts';
import { countTasks, getTask, makeTasksDue } from '../../support/engine/tasks.ts';
import {
  approvePublished,
  asIfApproved,
  ask,
  locksOf,
  makePayableRoofs,
  type OpenSubmit,
  openPayments,
  type PayableRoofs,
  type Payments,
  stateOf,
  submitAll,
} from '../../support/worlds/payments.ts';

const account = alias(PartnerAccount, 'a');
const bill = alias(PartnerBill, 'b');
const diff = alias(IncomeDifference, 'd');
const ourBill = alias(PlatformBill, 'o');
const snapshot = alias(BillSnapshot, 's');

const PAID_TIME = '2026-02-01T08:00:00.000Z';

describe('payment: results of payments', () => {
  let world: Payments;
  let roofs: PayableRoofs;
  let submit: OpenSubmit;
  let orderBills: readonly string[];
  before(async () => {
    world = await openPayments();
  });
  after(() => world.close());
  const arrange = async ({ isApproved = true } = {}) => {
    roofs = await makePayableRoofs(world, { stations: 3 });
    submit = await submitAll(world, roofs);
    await world.drain(roofs.partnerOrgId);
    if (isApproved) await approvePublished(world, submit);
    orderBills = (await locksOf(world.store, submit.orderId)).map((lock) => lock.orderBillId);
  };

  let lastEvent = 0;
  const nextEventId = () => `event-${++lastEvent}`;
  const paid = (index: number, amount: string, eventId = nextEventId()) => ({
    eventId,
    outcome: 'PAID',
    orderBillId: orderBills[index]!,
    amount,
    paidTime: PAID_TIME,
  });
  const failed = (index: number, eventId = nextEventId()) => ({
    eventId,
    outcome: 'FAILED',
    orderBillId: orderBills[index]!,
  });
  const reversed = (reversedEventId: string, eventId = nextEventId()) => ({
    eventId,
    outcome: 'REVERSED',
    reversedEventId,
    paidTime: PAID_TIME,
  });
  const send = (results: readonly object[], versionId = submit.versionId, orderId = submit.orderId) =>
    world.plane.ask('POST', `/payment-orders/${orderId}/payment-results`, {
      paymentOrderVersionId: versionId,
      results,
    });
  const expectRefused = async (answer: ReturnType<typeof send>, status: number, code: string) => {
    const { status: got, body } = await answer;
    expect([got, body.code]).to.deep.equal([status, code]);
  };
  const facts = () =>
    world.store.many(
      sql`SELECT ${pick(PaymentFacts, 'eventId', 'amount')} FROM ${PaymentFacts}
           WHERE ${PaymentFacts.paymentOrderId} = ${submit.orderId} ORDER BY ${PaymentFacts.id}`,
    );
  /** Returns the payment facts with all columns that say what was paid, and when. */
  const wholeFacts = () =>
    world.store.many(
      sql`SELECT ${pick(PaymentFacts, 'eventId')}, ${PaymentFacts.paymentOrderVersionId} versionId,
                 ${pick(PaymentFacts, 'orderBillId')},
                 ${pick(PaymentFacts, 'partnerBillId')}, ${PaymentFacts.amount},
                 ${pick(PaymentFacts, 'reversedEventId')}, CAST(${PaymentFacts.paidTime} AS CHAR) paidTime
            FROM ${PaymentFacts} WHERE ${PaymentFacts.paymentOrderId} = ${submit.orderId} ORDER BY ${PaymentFacts.id}`,
    );
  /** For each lock of the order: why it was released, or its status if it is still live. */
  const lockReasons = async () =>
    (await locksOf(world.store, submit.orderId)).map((lock) => lock.releaseReason ?? lock.lockStatus);
  /**
   * Returns "<status> <paid> <payable>" of five rows: the partner's bill, the difference, our bill, the partner's
   * account (which has no status), and the snapshot.
   */
  const projection = async (index: number) => {
    const { partnerBillId } = roofs.bills[index]!;
    const rows = await world.store.many(
      sql`SELECT ${bill.paymentStatus.as('status')}, ${bill.paidAmount.as('paid')},
                 ${bill.currentPayable.as('payable')} FROM ${bill}
           WHERE ${bill.id} = ${partnerBillId}
           UNION ALL SELECT ${diff.paymentStatus}, ${diff.paidAmount}, ${diff.currentPayable} FROM ${diff}
           WHERE ${diff.partnerBillId} = ${partnerBillId}
           UNION ALL SELECT ${ourBill.paymentStatus}, ${ourBill.paidAmount}, ${ourBill.currentPayable} FROM ${ourBill}
            JOIN ${diff} ON ${diff.platformBillId} = ${ourBill.id} WHERE ${diff.partnerBillId} = ${partnerBillId}
           UNION ALL SELECT 'account', ${account.totalPaid}, ${account.totalPayable} FROM ${account}
            JOIN ${bill} ON ${bill.customerAccountId} = ${account.id} WHERE ${bill.id} = ${partnerBillId}
           UNION ALL SELECT ${snapshot.paymentStatus}, ${snapshot.paidAmount}, ${snapshot.currentPayable}
            FROM ${snapshot} WHERE ${snapshot.partnerBillId} = ${partnerBillId}`,
    );
    return rows.map(({ status, paid: sum, payable }) => `${status} ${sum} ${payable}`);
  };

  /** Publishes an order of another partner with one bill. */
  const otherOrder = async () => {
    const others = await makePayableRoofs(world, { stations: 1 });
    const other = await submitAll(world, others);
    await world.drain(others.partnerOrgId);
    const [lock] = await locksOf(world.store, other.orderId);
    return { ...other, orderBillId: lock!.orderBillId };
  };

  describe('recorded', () => {
    beforeEach(arrange);

    it('DEC-13 ACC-15 LCK-27 DEC-20 CON-4 full, partial and failed payments are recorded, with one release for each reason, and lead to the right statuses', async () => {
      const { status, body } = await send([paid(0, '110.00'), paid(1, '30.00'), failed(2)]);
      expect(status).to.equal(200);
      expect(body.results.map((one) => one.lockReleaseReason)).to.deep.equal([
        'PAYMENT_SUCCESS',
        'PARTIAL_PAYMENT',
        'PAYMENT_FAIL',
      ]);
      expect((await facts()).map((fact) => fact.amount)).to.deep.equal(['110.00', '30.00']);
      const kept = (await listAudit(world.store)).filter((one) => one.action === 'PAYMENT_RESULTS');
      expect(kept.at(-1)?.after.results).to.have.length(3);
      expect((await stateOf(world.store, submit)).releases).to.deep.equal({
        PAYMENT_SUCCESS: TaskStatus.PENDING,
        PARTIAL_PAYMENT: TaskStatus.PENDING,
        PAYMENT_FAIL: TaskStatus.PENDING,
      });
      await world.drain(roofs.partnerOrgId);
      expect(await lockReasons()).to.deep.equal(['PAYMENT_SUCCESS', 'PARTIAL_PAYMENT', 'PAYMENT_FAIL']);
      expect(await projection(0)).to.deep.equal([
        'PAID 110.00 0.00',
        'PAID 110.00 0.00',
        'PAID 110.00 0.00',
        'account 110.00 0.00',
        'PAID 110.00 0.00',
      ]);
      expect(await projection(1)).to.deep.equal([
        'PARTIALLY_PAID 30.00 80.00',
        'PARTIALLY_PAID 30.00 80.00',
        'PARTIALLY_PAID 30.00 80.00',
        'account 30.00 80.00',
        'PARTIALLY_PAID 30.00 80.00',
      ]);
    });

    it('DEC-13 a recorded payment cannot be reported as failed; if the bank returned the money, it is reversed', async () => {
      const payment = paid(0, '110.00');
      await send([payment]);
      await expectRefused(send([failed(0)]), 409, 'ALREADY_PAID');
      expect((await send([reversed(payment.eventId)])).status).to.equal(200);
      expect((await send([failed(0)])).status).to.equal(200);
    });

    it('DEC-13 a failed payment keeps the bank’s reason and time; a bill that was paid in part cannot fail', async () => {
      await send([
        paid(0, '0.01'),
        { ...failed(1), reason: 'account closed', failedTime: '2026-02-03T08:00:00+08:00' },
      ]);
      await expectRefused(send([failed(0)]), 409, 'ALREADY_PAID');
      await expectRefused(send([paid(0, '109.99')]), 409, 'ALREADY_PAID_IN_PART');
      await expectRefused(send([{ ...paid(2, '1.00'), paidTime: undefined }]), 400, 'MALFORMED_BODY');
      const failure = await world.store.one(
        sql`SELECT ${PaymentFailures.orderBillId} orderBillId, ${PaymentFailures.partnerBillId} partnerBillId,
                   ${PaymentFailures.reason}, ${PaymentFailures.failedTime} time
              FROM ${PaymentFailures} WHERE ${PaymentFailures.paymentOrderId} = ${submit.orderId}`,
      );
      expect(failure).to.deep.equal({
        orderBillId: orderBills[1],
        partnerBillId: roofs.bills[1]!.partnerBillId,
        reason: 'account closed',
        time: '2026-02-03 00:00:00.000',
      });
    });

    it('DEC-13 LCK-4 each release names its order bills', async () => {
      await send([paid(0, '110.00'), paid(1, '110.00')]);
      const { taskData } = await getTask<{ orderBillIds: string[] }>(world.store, {
        stage: 'lock-release',
        partnerOrgId: roofs.partnerOrgId,
      });
      expect(taskData.orderBillIds).to.deep.equal([orderBills[0], orderBills[1]]);
      await world.drain(roofs.partnerOrgId);
      expect(await lockReasons()).to.deep.equal(['PAYMENT_SUCCESS', 'PAYMENT_SUCCESS', 'ACTIVE']);
    });

    it('DEC-13 DEC-11 after a partial payment, the remainder can be selected and paid', async () => {
      await send([paid(0, '30.00')]);
      await world.drain(roofs.partnerOrgId);
      const next = await submitAll(world, roofs, {
        selection: { partnerBillIds: [roofs.bills[0]!.partnerBillId] },
      });
      await world.drain(roofs.partnerOrgId);
      await approvePublished(world, next);
      const [lock] = await locksOf(world.store, next.orderId);
      const rest = { ...paid(0, '80.00'), orderBillId: lock!.orderBillId };
      expect((await send([rest], next.versionId, next.orderId)).body.results[0]).to.include({
        lockReleaseReason: 'PAYMENT_SUCCESS',
        paidAmount: '80.00',
      });
      await world.drain(roofs.partnerOrgId);
      expect((await projection(0))[0]).to.equal('PAID 110.00 0.00');
    });

    it('DEC-13 only payments that change an amount cause a refresh; a failed payment does not', async () => {
      const refreshed = async () => {
        const n = await countTasks(world.store, {
          stage: 'account-shard',
          partnerOrgId: roofs.partnerOrgId,
          status: TaskStatus.PENDING,
        });
        return Number(n);
      };
      await send([failed(0)]);
      expect(await refreshed()).to.equal(0);
      await send([failed(1), paid(2, '110.00')]);
      expect(await refreshed()).to.equal(1);
    });

    it('DEC-13 LCK-2 the audit of each release names the events that requested it', async () => {
      await send([paid(0, '110.00', 'one'), paid(1, '110.00', 'two'), failed(2, 'three')]);
      const audited = await world.store.many(
        sql`SELECT SUBSTRING_INDEX(${OperationLogs.eventId}, ':', -1) ${AS.text('event')},
                   ${memberText(OperationLogs.detail, 'lockReleaseReason')} ${AS.text('reason')}
              FROM ${OperationLogs} WHERE ${OperationLogs.targetId} = ${submit.versionId} ORDER BY ${OperationLogs.id}`,
      );
      expect(audited).to.deep.equal([
        { event: 'one,two', reason: 'PAYMENT_SUCCESS' },
        { event: 'three', reason: 'PAYMENT_FAIL' },
      ]);
    });

    it('LCK-3 an operator can request the release of bills with such a result, and of no other bill', async () => {
      /** Returns 202 for a new release task, 200 for an existing one, and 409 for a refusal. */
      const release = async (lockReleaseReason: string, indexes: readonly number[]) =>
        (
          await world.plane.ask('POST', '/lock-releases', {
            paymentOrderVersionId: submit.versionId,
            lockReleaseReason,
            selection: { orderBillIds: indexes.map((index) => orderBills[index]!) },
          })
        ).status;
      await send([failed(0)]);
      await send([failed(1)]);
      expect(await release('PAYMENT_FAIL', [0, 1, 2])).to.equal(409);
      expect(await release('PAYMENT_FAIL', [0, 1])).to.equal(202);
      const payment = paid(2, '110.00');
      await send([payment]);
      expect(await release('PAYMENT_FAIL', [2])).to.equal(409);
      expect(await release('PARTIAL_PAYMENT', [2])).to.equal(409);
      expect(await release('PAYMENT_SUCCESS', [2]), 'the payment asked for it itself').to.equal(200);
      await send([reversed(payment.eventId)]);
      expect(await release('PAYMENT_FAIL', [2]), 'taken back, not failed').to.equal(409);
    });

    it('DEC-20 a refresh after a payment moves no pushed row and does not change the pre-rent check', async () => {
      const places = () =>
        world.store.many(
          sql`SELECT ${Places.pushId}, ${Places.rowNo}, ${Places.place}, ${Places.reason}
                FROM ${Places} ORDER BY ${Places.pushId}, ${Places.rowNo}`,
        );
      const check = () =>
        world.store.many(sql`SELECT ${Differences.id}, ${Differences.preRentCheckResult}
              FROM ${Differences} ORDER BY ${Differences.id}`);
      const before = [await places(), await check()];
      await send([paid(0, '110.00')]);
      await world.drain(roofs.partnerOrgId);
      expect([await places(), await check()]).to.deep.equal(before);
    });
  });

  describe('repeats', () => {
    beforeEach(arrange);

    it('DEC-26 PAY-6 a repeated event gets the first response and has no further effect', async () => {
      const result = paid(0, '30.00');
      const first = await send([result]);
      await world.drain(roofs.partnerOrgId);
      const again = await send([result]);
      expect(again.body).to.deep.equal(first.body);
      expect(await facts()).to.have.length(1);
    });

    it('DEC-17 DEC-26 PAY-6 in a repeated event, the amount can have another form, such as text or a number', async () => {
      const result = paid(0, '30.00');
      const first = await send([result]);
      // The amount replaces 'HERE' in the JSON text, because `JSON.stringify` cannot write a number as 30.0.
      for (const text of ['"30"', '"030.0"', '30', '30.0', '30.00']) {
        const body = JSON.stringify({
          paymentOrderVersionId: submit.versionId,
          results: [{ ...result, amount: 'HERE' }],
        });
        const path = `/payment-orders/${submit.orderId}/payment-results`;
        const again = await world.plane.ask('POST', path, body.replace('"HERE"', text));
        expect([again.status, again.body], text).to.deep.equal([200, first.body]);
      }
      expect(await facts()).to.have.length(1);
    });

    it('DEC-26 PAY-6 if a request contains repeated and new events, only the new ones are recorded', async () => {
      const result = paid(0, '30.00');
      const first = await send([result]);
      const both = await send([result, paid(1, '110.00')]);
      expect(both.body.results[0]).to.deep.equal(first.body.results[0]);
      expect((await facts()).map((fact) => fact.amount)).to.deep.equal(['30.00', '110.00']);
    });

    it('DEC-26 PAY-6 the same event id with other content is refused', async () => {
      const result = paid(0, '30.00');
      await send([result]);
      await expectRefused(send([{ ...result, paidTime: '2026-02-02T08:00:00.000Z' }]), 409, 'EVENT_CONFLICT');
      await expectRefused(send([{ ...result, amount: '31.00' }]), 409, 'EVENT_CONFLICT');
      await expectRefused(send([{ ...result, orderBillId: orderBills[1] }]), 409, 'EVENT_CONFLICT');
    });

    it('DEC-26 PAY-6 the same event id for another order is refused', async () => {
      const result = paid(0, '30.00');
      await send([result]);
      const other = await otherOrder();
      const elsewhere = { ...result, orderBillId: other.orderBillId };
      await expectRefused(send([elsewhere], other.versionId, other.orderId), 409, 'EVENT_CONFLICT');
    });

    it('DEC-26 PAY-6 the same event sent ten times at the same time is one payment', async () => {
      const result = paid(0, '30.00');
      const answers = await Promise.all(Array.from({ length: 10 }, () => send([result])));
      expect(answers.map((answer) => answer.status)).to.deep.equal(Array(10).fill(200));
      for (const { body } of answers) expect(body).to.deep.equal(answers[0]!.body);
      expect(await facts()).to.have.length(1);
    });

    it('DEC-13 of ten payments of one bill at the same time, one is recorded', async () => {
      const answers = await Promise.all(Array.from({ length: 10 }, () => send([paid(0, '30.00')])));
      const taken = answers.filter((answer) => answer.status === 200).length;
      expect(taken).to.equal(1);
      expect(answers.filter((answer) => answer.body.code === 'ALREADY_PAID_IN_PART')).to.have.length(9);
      expect((await facts()).map((fact) => fact.amount)).to.deep.equal(['30.00']);
    });
  });

  describe('reversals', () => {
    beforeEach(arrange);

    it('DEC-13 DEC-26 ACC-15 a reversal is recorded with a negative amount, needs no lock, and makes the bill payable again', async () => {
      const payment = paid(0, '110.00');
      await send([payment]);
      await world.drain(roofs.partnerOrgId);
      const { status, body } = await send([reversed(payment.eventId)]);
      expect([status, body.results[0]!.amount]).to.deep.equal([200, '-110.00']);
      expect((await facts()).map((fact) => fact.amount)).to.deep.equal(['110.00', '-110.00']);
      await world.drain(roofs.partnerOrgId);
      expect((await projection(0))[0]).to.equal('PAYABLE 0.00 110.00');
    });

    it('DEC-26 a payment can be reversed after the audit has excluded its bill', async () => {
      await arrange({ isApproved: false });
      const payment = paid(0, '30.00');
      // Release 0.7.0 booked the admin token's results before the approval.
      await asIfApproved(world, submit, () => send([payment]));
      const audit = await sendDecision(world, `/payment-orders/${submit.orderId}`, {
        eventId: nextEventId(),
        paymentOrderVersionId: submit.versionId,
        result: 'APPROVED',
        unqualifiedBills: [{ orderBillId: payment.orderBillId, reason: 'wrong roof' }],
      });
      expect(audit.status).to.equal(200);
      expect((await send([reversed(payment.eventId)])).status).to.equal(200);
      expect((await facts()).map((fact) => fact.amount)).to.deep.equal(['30.00', '-30.00']);
    });

    it('DEC-26 a payment of an earlier version can be reversed, too', async () => {
      const payment = paid(0, '30.00');
      await send([payment]);
      await world.drain(roofs.partnerOrgId);
      const again = await submitAll(world, roofs, {
        session: { mode: 'REVISE', paymentOrderId: submit.orderId },
      });
      await world.drain(roofs.partnerOrgId);
      expect((await stateOf(world.store, again)).published).to.equal('2');
      expect((await send([reversed(payment.eventId)])).status).to.equal(200);
      expect((await facts()).map((fact) => fact.amount)).to.deep.equal(['30.00', '-30.00']);
    });

    it('DEC-13 a payment records event, version, bills, amount and time; its reversal has the same version and bills, and its own time', async () => {
      const payment = { ...paid(0, '30.00'), paidTime: '2026-02-01T23:59:59.123Z' };
      await send([payment]);
      await world.drain(roofs.partnerOrgId);
      const again = await submitAll(world, roofs, {
        session: { mode: 'REVISE', paymentOrderId: submit.orderId },
      });
      await world.drain(roofs.partnerOrgId);
      const back = { ...reversed(payment.eventId), paidTime: '2026-02-02T00:00:00.000Z' };
      expect((await send([back], again.versionId)).status).to.equal(200);
      const common = {
        versionId: submit.versionId,
        orderBillId: orderBills[0],
        partnerBillId: roofs.bills[0]!.partnerBillId,
      };
      expect(await wholeFacts()).to.deep.equal([
        {
          ...common,
          eventId: payment.eventId,
          amount: '30.00',
          reversedEventId: null,
          paidTime: '2026-02-01 23:59:59.123',
        },
        {
          ...common,
          eventId: back.eventId,
          amount: '-30.00',
          reversedEventId: payment.eventId,
          paidTime: '2026-02-02 00:00:00.000',
        },
      ]);
    });

    it('DEC-13 after a reversal, the same bill can be paid in full', async () => {
      const payment = paid(0, '110.00');
      await send([payment]);
      await send([reversed(payment.eventId)]);
      const { status, body } = await send([paid(0, '110.00')]);
      expect([status, body.results?.[0]?.paidAmount]).to.deep.equal([200, '110.00']);
      await expectRefused(send([paid(0, '0.01')]), 422, 'MORE_THAN_THE_BILL');
    });

    it('DEC-13 a payment can be reversed only once', async () => {
      const payment = paid(0, '30.00');
      await send([payment]);
      const back = reversed(payment.eventId);
      const first = await send([back]);
      expect((await send([back])).body).to.deep.equal(first.body);
      await expectRefused(send([reversed(payment.eventId)]), 409, 'ALREADY_REVERSED');
    });

    it('DEC-13 only payments of this order can be reversed, and reversals cannot', async () => {
      await expectRefused(send([reversed('never-came')]), 409, 'NO_SUCH_PAYMENT');
      const payment = paid(0, '30.00');
      await send([payment]);
      const other = await otherOrder();
      await expectRefused(
        send([reversed(payment.eventId)], other.versionId, other.orderId),
        409,
        'NO_SUCH_PAYMENT',
      );
      const back = reversed(payment.eventId);
      await send([back]);
      await expectRefused(send([reversed(back.eventId)]), 409, 'NO_SUCH_PAYMENT');
    });
  });

  describe('refused without any effect', () => {
    // These tests share one order, because a refused request changes nothing.
    before(arrange);

    afterEach(async () => {
      expect(await facts()).to.deep.equal([]);
    });

    it('DEC-13 more than the amount of the bill is refused', () =>
      expectRefused(send([paid(1, '1.00'), paid(0, '110.01')]), 422, 'MORE_THAN_THE_BILL'));
    it('DEC-13 an amount of 0 is refused', () =>
      expectRefused(send([paid(0, '0.00')]), 422, 'AMOUNT_NOT_POSITIVE'));
    // Raw JSON values, which replace 'HERE' in the text of the body.
    for (const text of [
      '"1e2"',
      '1e2',
      '" 1"',
      '"+1"',
      '"1."',
      '1.005',
      '0.1000000000000000055',
      '-1.00',
      '1E-2',
      'null',
    ])
      it(`DEC-17 an invalid amount is refused: ${text}`, async () => {
        const body = JSON.stringify({
          paymentOrderVersionId: submit.versionId,
          results: [{ ...paid(0, 'HERE'), amount: 'HERE' }],
        });
        const { status, body: answer } = await world.plane.ask(
          'POST',
          `/payment-orders/${submit.orderId}/payment-results`,
          body.replace('"HERE"', text),
        );
        expect([status, answer.code, answer.faults?.[0]?.pointer]).to.deep.equal([
          400,
          'MALFORMED_BODY',
          '/results/0/amount',
        ]);
      });
    it('DEC-13 a negative amount is refused', () =>
      expectRefused(send([paid(0, '-1.00')]), 400, 'MALFORMED_BODY'));
    it('DEC-26 the same order bill twice in one request is refused', () =>
      expectRefused(send([paid(0, '1.00'), failed(0)]), 422, 'ORDER_BILL_TWICE'));
    it('DEC-26 PAY-6 the same event twice in one request is refused', () =>
      expectRefused(send([paid(0, '1.00', 'twice'), paid(1, '1.00', 'twice')]), 400, 'MALFORMED_BODY'));
    it('DEC-26 an unknown order bill is refused', () =>
      expectRefused(send([{ ...paid(0, '1.00'), orderBillId: '999999' }]), 409, 'OTHER_ORDER_BILL'));
    it('DEC-26 an order bill that belongs to another order is refused', async () => {
      const { orderBillId } = await otherOrder();
      await expectRefused(send([{ ...paid(0, '1.00'), orderBillId }]), 409, 'OTHER_ORDER_BILL');
    });
    it('DEC-26 an unknown version is refused', () =>
      expectRefused(send([paid(0, '1.00')], '999999'), 409, 'OTHER_VERSION'));
    it('DEC-26 a version that belongs to another order is refused', async () => {
      const { versionId } = await otherOrder();
      await expectRefused(send([paid(0, '1.00')], versionId), 409, 'OTHER_VERSION');
    });
    it('PAY-6 an unknown order is refused', () =>
      expectRefused(send([paid(0, '1.00')], submit.versionId, '999999'), 404, 'NO_SUCH_ORDER'));

    it('DEC-13 DEC-26 a version that is not published yet is refused', async () => {
      const other = await makePayableRoofs(world, { stations: 1 });
      const open = await submitAll(world, other);
      await world.step('payment-submit', other.partnerOrgId);
      const [lock] = await locksOf(world.store, open.orderId);
      const result = { ...paid(0, '1.00'), orderBillId: lock!.orderBillId };
      await expectRefused(send([result], open.versionId, open.orderId), 409, 'OTHER_VERSION');
    });

    describe('after a change of the order', () => {
      beforeEach(arrange);

      it('DEC-26 a bill without a lock of this version is refused', async () => {
        await send([failed(0)]);
        await world.drain(roofs.partnerOrgId);
        for (const result of [paid(0, '1.00'), failed(0)])
          await expectRefused(send([paid(1, '1.00'), result]), 409, 'BILL_NOT_LOCKED');
      });

      for (const column of [Locks.sessionId, Locks.submitAttempt, Locks.dataVersion])
        it(`DEC-26 LCK-14 a bill whose lock belongs to another submit by its ${column.text} is refused`, async () => {
          await world.store.change(
            sql`UPDATE ${Locks} SET ${column} = ${column} + 7 WHERE ${Locks.orderBillId} = ${orderBills[0]!}`,
          );
          await expectRefused(send([paid(0, '1.00')]), 409, 'BILL_NOT_LOCKED');
        });

      it('DEC-13 DEC-26 the earlier version is refused after a later one was published', async () => {
        const again = await submitAll(world, roofs, {
          session: { mode: 'REVISE', paymentOrderId: submit.orderId },
        });
        await world.drain(roofs.partnerOrgId);
        await expectRefused(send([paid(0, '1.00')]), 409, 'OTHER_VERSION');
        await approvePublished(world, again);
        await expectRefused(send([paid(0, '1.00')], again.versionId), 409, 'BILL_NOT_LOCKED');
      });
    });
  });

  it('PAY-5 DEC-13 PAY-4 a revision fails if a kept bill is paid between its build and its publish', async () => {
    await arrange();
    const again = await submitAll(world, roofs, {
      session: { mode: 'REVISE', paymentOrderId: submit.orderId },
    });
    await world.step('payment-submit', roofs.partnerOrgId);
    await world.step('payment-submit', roofs.partnerOrgId);
    expect((await stateOf(world.store, again)).version).to.equal('BUILT');
    await send([paid(0, '110.00')]);
    // The publish waits for the release. It then finds one lock fewer than the build had counted.
    await world.turn('payment-submit', roofs.partnerOrgId);
    expect((await stateOf(world.store, again)).version).to.equal('BUILT');
    await world.turn('lock-release', roofs.partnerOrgId);
    // Skips the delay of the postponed publish.
    await makeTasksDue(world.store, { partnerOrgId: roofs.partnerOrgId, status: TaskStatus.PENDING });
    await world.drain(roofs.partnerOrgId);
    expect(await stateOf(world.store, again)).to.deep.include({
      version: 'BUILD_FAILED',
      failureCode: 'RESERVED_LOCK_INCOMPLETE',
      published: '1',
    });
    expect(await lockReasons()).to.deep.equal(['PAYMENT_SUCCESS', 'ACTIVE', 'ACTIVE']);
  });

  it('PAY-6 the order shows its payments', async () => {
    await arrange();
    await ask(world, `/payment-orders/${submit.orderId}/payment-results`, {
      paymentOrderVersionId: submit.versionId,
      results: [paid(0, '30.00')],
    });
    const { body } = await world.plane.ask('GET', `/payment-orders/${submit.orderId}/bills?limit=1`);
    expect(body.items[0]).to.include({ orderBillId: orderBills[0], paidAmount: '30.00' });
    const { body: next } = await world.plane.ask(
      'GET',
      `/payment-orders/${submit.orderId}/bills?cursor=${body.nextCursor}`,
    );
    expect(next.items.map((item: { orderBillId: string }) => item.orderBillId)).to.deep.equal(
      orderBills.slice(1),
    );
  });
});
