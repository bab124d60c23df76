/**
 * Audit results, through HTTP (PAY-6, DEC-14).
 *
 * Each test begins with a published order of three stations with one bill each; its locks are ACTIVE and its audit is
 * PENDING. Each bill has 110.00 to pay (rent 120.00 - deduction 10.00). `roofs.bills` and `orderBills` (ids) have the
 * same order. No worker runs by itself: `world.drain` runs all due work of submits, releases, accounts and snapshots.
 * `stateOf` counts the locks of the whole order by status, and gives the status of the version's release tasks by
 * reason.
 *
 * "Audit" has two meanings here: the review of an order, and the record of who did what (`listAudit`, `OperationLogs`).
 */
import { expect } from 'chai';
import { takeAuditResult } from '../../../src/actions/payments/orders/take-audit-result.ts';
import { IncomeDifference } from '../../../src/store/entities/difference.ts';
import { PartnerBill } from '../../../src/store/entities/income.ts';
import { alias, pick, row, sql } from '../../../src/store/statement.ts';
import { sendDecision } from '../../support/api/approval.ts';
import { listAudit } from '../../support/api/control-plane.ts';
import {
  Differences,
  Guards,
  OperationLogs,
  Orders,
  PartnerBills,
  Snapshots,
  Versions,
} from '../../support/database/tables.ts';
import { WatchedStore } from '../../support/database/watched-store.ts';
import {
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

const bill = alias(PartnerBill, 'b');
const diff = alias(IncomeDifference, 'd');

describe('payment: results of audits', () => {
  let world: Payments;
  let roofs: PayableRoofs;
  let submit: OpenSubmit;
  let orderBills: readonly string[];
  before(async () => {
    world = await openPayments();
  });
  after(() => world.close());
  beforeEach(async () => {
    roofs = await makePayableRoofs(world, { stations: 3 });
    submit = await submitAll(world, roofs);
    await world.drain(roofs.partnerOrgId);
    orderBills = (await locksOf(world.store, submit.orderId)).map((lock) => lock.orderBillId);
  });

  let lastEvent = 0;
  /** Sends an audit result for the order: by default an approval with a new event id. */
  const send = (body: object, eventId = `audit-${++lastEvent}`) =>
    sendDecision(world, `/payment-orders/${submit.orderId}`, {
      eventId,
      paymentOrderVersionId: submit.versionId,
      result: 'APPROVED',
      ...body,
    });
  /** The entry of `unqualifiedBills` that excludes the bill with this index. */
  const unqualified = (index: number) => ({ orderBillId: orderBills[index]!, reason: 'wrong roof' });
  const auditStatus = async () =>
    (await world.plane.ask('GET', `/payment-orders/${submit.orderId}`)).body.auditStatus;

  it('DEC-14 CON-4 an approval without excluded bills releases nothing', async () => {
    expect((await send({})).status).to.equal(200);
    expect(await auditStatus()).to.equal('APPROVED');
    const kept = (await listAudit(world.store)).filter((one) => one.action === 'PAYMENT_AUDIT_RESULT');
    expect(kept.at(-1)).to.deep.include({ target: submit.orderId });
    expect(kept.at(-1)!.before.auditStatus).to.equal('PENDING');
    expect(await stateOf(world.store, submit)).to.deep.include({ locks: { ACTIVE: 3 }, releases: {} });
  });

  it('ENG-16 audit results, payment results and new snapshots lock the guards of their stations', async () => {
    /** Returns the stations whose guards `work` locks. Locking a guard creates its row, so all are deleted first. */
    const lockedBy = async (work: () => Promise<unknown>) => {
      await world.store.change(sql`DELETE FROM ${Guards}`);
      await work();
      return world.store.many(sql`SELECT ${Guards.platformStationId} id FROM ${Guards}`);
    };
    const stations = roofs.mappings.map(({ platformStationId: id }) => ({ id }));
    expect(await lockedBy(() => send({ unqualifiedBills: [unqualified(0)] }))).to.deep.equal([stations[0]]);
    const results = [{ eventId: 'guarded', outcome: 'FAILED', orderBillId: orderBills[1] }];
    const pay = () =>
      ask(world, `/payment-orders/${submit.orderId}/payment-results`, {
        paymentOrderVersionId: submit.versionId,
        results,
      });
    expect(await lockedBy(pay)).to.deep.equal([stations[1]]);
    await world.store.change(sql`DELETE FROM ${Snapshots}`);
    await ask(world, '/snapshots', {
      partnerOrgId: roofs.partnerOrgId,
      months: roofs.months,
      mode: 'CREATE',
    });
    const create = () => world.turn('bill-snapshot', roofs.partnerOrgId);
    expect(await lockedBy(create)).to.have.deep.members(stations);
  });

  it('ENG-16 ENG-17 an audit result locks version, order, guards, bills and differences in this order', async () => {
    const watched = new WatchedStore(world.store.orm);
    const tables = [Versions, Orders, Guards, PartnerBills, Differences].map(({ text }) => text);
    const locked = new Set<string>();
    // Collects the tables in the order of their first locking statement. The pattern also matches `FOR UPDATE`.
    watched.before = (statement) => {
      if (!/\b(INSERT|UPDATE)\b/i.test(statement)) return;
      for (const word of statement.split(/\W+/)) if (tables.includes(word)) locked.add(word);
    };
    await takeAuditResult(
      watched,
      {
        eventId: 'in order',
        paymentOrderId: submit.orderId,
        paymentOrderVersionId: submit.versionId,
        result: 'APPROVED',
        unqualifiedBills: [{ orderBillId: orderBills[0]!, reason: 'wrong roof' }],
        reason: null,
      },
      { name: 'Wang' },
    );
    expect([...locked]).to.deep.equal(tables);
  });

  it('DEC-14 DEC-15 LCK-27 LCK-4 excluded bills become UNQUALIFIED on bill and difference, are released, and are not payable any more', async () => {
    const { body } = await send({ unqualifiedBills: [unqualified(0)] });
    expect(body.unqualified).to.equal(1);
    const read = () =>
      world.store.one(
        row<Record<string, unknown>>(
          sql`SELECT ${bill.partnerQueryStatus} bill, ${bill.unqualifiedFlag} flag, ${bill.unqualifiedReason} reason,
                     ${bill.lastUnqualifiedTime} IS NOT NULL timed, ${diff.partnerQueryStatus} difference,
                     ${bill.paymentStatus} status,
                     ${bill.currentPayable} payable
                FROM ${bill} JOIN ${diff} ON ${diff.partnerBillId} = ${bill.id}
               WHERE ${bill.id} = ${roofs.bills[0]!.partnerBillId}`,
        ),
      );
    expect(await read()).to.include({
      bill: 'UNQUALIFIED',
      flag: 1,
      reason: 'wrong roof',
      difference: 'UNQUALIFIED',
    });
    await world.drain(roofs.partnerOrgId);
    expect(await read()).to.include({ status: 'UNQUALIFIED', payable: '0.00' });
    expect((await locksOf(world.store, submit.orderId)).map((lock) => lock.releaseReason)).to.deep.equal([
      'REVIEW_APPROVED_UNQUALIFIED',
      null,
      null,
    ]);
  });

  it('DEC-14 each excluded bill needs a reason and keeps its own, also among the months of one station', async () => {
    roofs = await makePayableRoofs(world, { stations: 1, months: ['2026-01', '2026-02', '2026-03'] });
    submit = await submitAll(world, roofs);
    await world.turn('payment-submit', roofs.partnerOrgId);
    orderBills = (await locksOf(world.store, submit.orderId)).map((lock) => lock.orderBillId);
    for (const reason of [undefined, ' '])
      expect((await send({ unqualifiedBills: [{ ...unqualified(1), reason }] })).status).to.equal(400);
    await send({ unqualifiedBills: [{ ...unqualified(2), reason: 'wrong month' }, unqualified(1)] });
    const bills = await world.store.many(
      sql`SELECT ${bill.unqualifiedReason} reason, ${diff.partnerQueryStatus} difference
            FROM ${bill} JOIN ${diff} ON ${diff.partnerBillId} = ${bill.id}
           WHERE ${bill.partnerOrgId} = ${roofs.partnerOrgId} ORDER BY ${bill.billYearMonth}`,
    );
    expect(bills).to.deep.equal([
      { reason: null, difference: 'VERIFIED' },
      { reason: 'wrong roof', difference: 'UNQUALIFIED' },
      { reason: 'wrong month', difference: 'UNQUALIFIED' },
    ]);
  });

  it('DEC-26 DEC-14 a payment result for an excluded bill is refused, even if its lock is not released yet', async () => {
    await send({ unqualifiedBills: [unqualified(0)] });
    const pay = async (index: number) => {
      const orderBillId = orderBills[index]!;
      const result = { outcome: 'PAID', orderBillId, amount: '110.00', paidTime: '2026-02-01T08:00:00.000Z' };
      const { status, body } = await world.plane.ask(
        'POST',
        `/payment-orders/${submit.orderId}/payment-results`,
        {
          paymentOrderVersionId: submit.versionId,
          results: [{ eventId: `paid-${orderBillId}`, ...result }],
        },
      );
      return status < 300 ? status : `${status} ${body.code}`;
    };
    expect(await stateOf(world.store, submit)).to.deep.include({ locks: { ACTIVE: 3 } });
    expect(await pay(0)).to.equal('409 BILL_NOT_LOCKED');
    expect(await pay(1)).to.equal(200);
  });

  it('DEC-14 LCK-2 the audit of the release names the event that requested it', async () => {
    await send({ unqualifiedBills: [unqualified(0), unqualified(2)] }, 'audit-of-two');
    const audited = await world.store.many<{
      eventId: string;
      detail: Record<string, unknown>;
    }>(sql`SELECT ${pick(OperationLogs, 'eventId', 'detail')} FROM ${OperationLogs}
         WHERE ${OperationLogs.targetId} = ${submit.versionId}`);
    expect(audited.map((one) => one.eventId)).to.deep.equal([
      `LRA:${audited[0]!.detail.taskCode}:audit-of-two`,
    ]);
    expect(audited[0]!.detail).to.deep.include({
      lockReleaseReason: 'REVIEW_APPROVED_UNQUALIFIED',
      selection: { orderBillCount: 2 },
    });
  });

  it('LCK-3 DEC-14 an operator can request the release of the bills that the audit excluded, and of no other bill', async () => {
    const release = async (indexes: readonly number[]) =>
      (
        await world.plane.ask('POST', '/lock-releases', {
          paymentOrderVersionId: submit.versionId,
          lockReleaseReason: 'REVIEW_APPROVED_UNQUALIFIED',
          selection: { orderBillIds: indexes.map((index) => orderBills[index]!) },
        })
      ).status;
    expect(await release([0])).to.equal(409);
    const { body } = await send({ unqualifiedBills: [unqualified(0), unqualified(1)] });
    expect(body.unqualifiedOrderBillIds).to.have.members([orderBills[0], orderBills[1]]);
    expect(await release([0])).to.equal(202);
    expect(await release([2])).to.equal(409);
    expect(await release([0, 2])).to.equal(409);
  });

  it('DEC-14 LCK-27 a rejection releases nothing and names no bills', async () => {
    const naming = await send({ result: 'REJECTED', unqualifiedBills: [unqualified(0)] });
    expect([naming.status, naming.body.code]).to.deep.equal([422, 'REJECTION_NAMES_BILLS']);
    expect((await send({ result: 'REJECTED' })).status).to.equal(200);
    expect(await auditStatus()).to.equal('REJECTED');
    expect(await stateOf(world.store, submit)).to.deep.include({ locks: { ACTIVE: 3 }, releases: {} });
  });

  it('PAY-6 a repeated result gets the first response; other content with the same id, or a second result, is refused', async () => {
    const first = await send({ unqualifiedBills: [unqualified(0)] }, 'audit-again');
    await world.drain(roofs.partnerOrgId);
    expect((await send({ unqualifiedBills: [unqualified(0)] }, 'audit-again')).body).to.deep.equal(
      first.body,
    );
    for (const change of [
      { unqualifiedBills: [] },
      { unqualifiedBills: [unqualified(1)] },
      { result: 'REJECTED' },
      { reason: 'looked again' },
    ]) {
      const { status, body } = await send({ unqualifiedBills: [unqualified(0)], ...change }, 'audit-again');
      expect([status, body.code], JSON.stringify(change)).to.deep.equal([409, 'EVENT_CONFLICT']);
    }
    expect((await send({ result: 'REJECTED' })).body.code).to.equal('NO_OPEN_AUDIT');
  });

  it('DEC-14 a rejected order can be revised and audited again', async () => {
    await send({ result: 'REJECTED' });
    const again = await submitAll(world, roofs, {
      session: { mode: 'REVISE', paymentOrderId: submit.orderId },
    });
    await world.drain(roofs.partnerOrgId);
    expect(await auditStatus()).to.equal('PENDING');
    expect((await send({})).body.code, 'the earlier version is not the one in force').to.equal(
      'OTHER_VERSION',
    );
    expect((await send({ paymentOrderVersionId: again.versionId })).status).to.equal(200);
  });

  it('DEC-26 a bill without a lock of this version is refused, and nothing is recorded', async () => {
    const { status, body } = await send({
      unqualifiedBills: [unqualified(0), { orderBillId: '999999', reason: 'x' }],
    });
    expect([status, body.code]).to.deep.equal([409, 'BILL_NOT_LOCKED']);
    expect(await auditStatus()).to.equal('PENDING');
  });
});
