/**
 * Verifying bills, through HTTP: the verdicts, their effects, and every refusal (DEC-8, DEC-15, DEC-20, DEC-25).
 *
 * Each test has a new partner with two stations and one unverified bill each, which matches our own bill. Once it is
 * verified and refreshed, it has 110.00 to pay (rent 120.00 - deduction 10.00). `verdictOf(index)` builds the verdict
 * VERIFIED for a bill, and `send` posts verdicts. The refresh runs only with `world.drain`; `verify` does both.
 */

import { expect } from 'chai';
import { IncomeDifference } from '../../src/store/entities/difference.ts';
import { PartnerBill } from '../../src/store/entities/income.ts';
import { alias, row, sql } from '../../src/store/statement.ts';
import { kindOf } from '../../src/store/tasks/guards.ts';
import { confirmingBills } from '../support/api/confirming.ts';
import { listAudit } from '../support/api/control-plane.ts';
import { Audits, Differences, Guards, PartnerBills, Partners, Places } from '../support/database/tables.ts';
import { holdRows, untilWaiting } from '../support/engine/engine.ts';
import { getTask } from '../support/engine/tasks.ts';
import { withGuardsTakenLate } from '../support/faults/while-waiting.ts';
import { changeRow } from '../support/rows/factory.ts';
import {
  ask,
  JANUARY,
  makePayableRoofs,
  openPayments,
  type PayableRoofs,
  type Payments,
  submitAll,
  verify,
} from '../support/worlds/payments.ts';
import { acceptPush, bill } from '../support/worlds/stages.ts';

const partnerBill = alias(PartnerBill, 'b');
const diff = alias(IncomeDifference, 'd');

describe('payment: verification', () => {
  let world: Payments;
  let roofs: PayableRoofs;
  before(async () => {
    world = await openPayments();
  });
  after(() => world.close());
  beforeEach(async () => {
    roofs = await makePayableRoofs(world, { verified: false });
    await world.store.change(sql`DELETE FROM ${Audits}`);
  });

  const verdictOf = (index: number, change: object = {}) => {
    const { partnerBillId, acceptNo } = roofs.bills[index]!;
    return { partnerBillId, acceptNo, partnerQueryStatus: 'VERIFIED', ...change };
  };
  const send = (...verifications: object[]) => world.plane.ask('POST', '/verifications', { verifications });
  const sendAsSeen = (verdict: object) =>
    confirmingBills({ verifications: [verdict] }, (sent) => send(...sent.verifications));
  /**
   * Reads a bill with its difference. `bill` and `difference` are their verdicts. `timed` is '1' if the bill was marked
   * as unqualified within the last hour, and null if it never was. `reverify` is 1 while the bill must be verified.
   */
  const stored = (index: number) =>
    world.store.one(
      row<Record<string, unknown>>(
        sql`SELECT ${partnerBill.partnerQueryStatus} bill, ${diff.partnerQueryStatus} difference,
                   ${diff.financialVersion} version,
                   ${partnerBill.unqualifiedFlag} flag, ${partnerBill.unqualifiedReason} reason,
                   CAST(${partnerBill.lastUnqualifiedTime} > NOW(3) - INTERVAL 1 HOUR AS CHAR) timed,
                   ${partnerBill.reverifyFlag} reverify,
                   ${diff.paymentStatus} status, ${diff.currentPayable} payable
              FROM ${partnerBill} JOIN ${diff} ON ${diff.partnerBillId} = ${partnerBill.id}
             WHERE ${partnerBill.id} = ${roofs.bills[index]!.partnerBillId}`,
      ),
    );
  const expectRefused = async (answer: ReturnType<typeof send>, status: number, code: string) => {
    const { status: got, body } = await answer;
    expect([got, body.code]).to.deep.equal([status, code]);
    expect(await listAudit(world.store)).to.deep.equal([]);
  };

  it('DEC-8 ACC-15 bill and difference are verified immediately, with the next version; then the account stage makes the bill payable', async () => {
    const before = await stored(0);
    const { status, body } = await send(verdictOf(0));
    expect([status, body.verified, body.taskCodes.length]).to.deep.equal([200, 1, 1]);
    expect(await stored(0)).to.include({
      bill: 'VERIFIED',
      difference: 'VERIFIED',
      version: Number(before.version) + 1,
      reverify: 0,
      status: 'NOT_VERIFIED',
    });
    await world.drain(roofs.partnerOrgId);
    expect(await stored(0)).to.include({ status: 'PAYABLE', payable: '110.00' });
    expect((await stored(1)).status).to.equal('NOT_VERIFIED');
  });

  it('DEC-8 a single verification can be sent without a list', async () => {
    expect((await world.plane.ask('POST', '/verifications', verdictOf(0))).body.verified).to.equal(1);
  });

  it('DEC-20 ACC-8 the account task of a verification belongs to no push: no row moves, and the pre-rent check does not change', async () => {
    const rows = () =>
      world.store.many(sql`SELECT ${Places.pushId}, ${Places.rowNo}, ${Places.place}
            FROM ${Places} ORDER BY ${Places.pushId}, ${Places.rowNo}`);
    const checks = () =>
      world.store.many(sql`SELECT ${Differences.id}, ${Differences.preRentCheckResult} r
            FROM ${Differences} ORDER BY ${Differences.id}`);
    const before = [await rows(), await checks()];
    const { body } = await send(verdictOf(0), verdictOf(1));
    const task = await getTask<{ acceptNo: string }>(world.store, { taskCode: body.taskCodes });
    // '0' stands for "no push".
    expect([task.pushId, task.taskData.acceptNo]).to.deep.equal(['0', '0']);
    await world.drain(roofs.partnerOrgId);
    expect([await rows(), await checks()]).to.deep.equal(before);
    expect((await stored(0)).status).to.equal('PAYABLE');
  });

  it('DEC-15 repeating the same verification writes nothing', async () => {
    await send(verdictOf(0));
    const { version } = await stored(0);
    const { body } = await send(verdictOf(0));
    expect(body).to.deep.equal({ verified: 0, unchanged: 1, taskCodes: [] });
    expect((await stored(0)).version).to.equal(version);
  });

  it('DEC-15 UNQUALIFIED with another reason is a new verification', async () => {
    const unqualify = (reason: string) => send(verdictOf(0, { partnerQueryStatus: 'UNQUALIFIED', reason }));
    await unqualify('wrong roof');
    const { version } = await stored(0);
    expect((await unqualify('wrong roof')).body).to.include({ verified: 0, unchanged: 1 });
    expect((await unqualify('wrong month')).body).to.include({ verified: 1, unchanged: 0 });
    expect(await stored(0)).to.include({ reason: 'wrong month', version: Number(version) + 1 });
  });

  it('DEC-8 UNQUALIFIED sets flag, reason and time; VERIFIED always clears flag and reason', async () => {
    expect(await stored(0)).to.include({ flag: 0, reason: null, timed: null });
    await send(verdictOf(0, { partnerQueryStatus: 'UNQUALIFIED', reason: 'wrong roof' }));
    expect(await stored(0)).to.include({
      bill: 'UNQUALIFIED',
      difference: 'UNQUALIFIED',
      flag: 1,
      reason: 'wrong roof',
      timed: '1',
    });
    await sendAsSeen(verdictOf(0, { reason: 'looked at again' }));
    expect(await stored(0)).to.include({
      bill: 'VERIFIED',
      difference: 'VERIFIED',
      flag: 0,
      reason: null,
      timed: '1',
    });
  });

  it('DEC-8 USR-8 CON-4 the audit has the user, the change and the reason', async () => {
    await send(verdictOf(0, { partnerQueryStatus: 'UNQUALIFIED', reason: 'wrong roof' }));
    const [audit] = await listAudit(world.store);
    expect(audit).to.include({
      actor: 'admin-token',
      action: 'BILL_VERIFICATION',
      target: roofs.bills[0]!.partnerBillId,
      reason: 'wrong roof',
    });
  });

  describe('refused verifications', () => {
    it('DEC-8 if one bill was pushed again since then, the whole request is refused', async () => {
      await acceptPush(world.store, roofs.partnerOrgId, [
        { mapping: roofs.mappings[0]!, bills: [bill(JANUARY, { rent: '90.00' })] },
      ]);
      await world.turn('bill-station', roofs.partnerOrgId);
      await expectRefused(send(verdictOf(0), verdictOf(1)), 409, 'PUSHED_AGAIN');
      expect((await stored(1)).bill).to.equal('NOT_VERIFIED');
    });

    it('DEC-8 a deleted bill is refused', async () => {
      await world.store.change(
        sql`UPDATE ${PartnerBills} SET ${PartnerBills.delFlag} = 1
             WHERE ${PartnerBills.id} = ${roofs.bills[0]!.partnerBillId}`,
      );
      await expectRefused(send(verdictOf(0)), 404, 'NO_SUCH_BILL');
    });

    it('DEC-8 DEC-25 a bill whose difference belongs to an earlier push is refused', async () => {
      const push = await acceptPush(world.store, roofs.partnerOrgId, [
        { mapping: roofs.mappings[0]!, bills: [bill(JANUARY)] },
      ]);
      await world.turn('bill-station', roofs.partnerOrgId);
      await expectRefused(send(verdictOf(0, { acceptNo: push.acceptNo })), 409, 'DIFFERENCE_BEHIND');
    });

    it('DEC-25 a mismatch needs a reason', async () => {
      await world.store.change(
        sql`UPDATE ${Differences} SET ${Differences.status} = 'MISMATCHED'
             WHERE ${Differences.partnerBillId} = ${roofs.bills[0]!.partnerBillId}`,
      );
      await expectRefused(send(verdictOf(0)), 422, 'REASON_NEEDED');
      expect((await sendAsSeen(verdictOf(0, { reason: 'seen on site' }))).status).to.equal(200);
    });

    it('DEC-25 a bill without a difference is refused', async () => {
      await world.store.change(
        sql`DELETE FROM ${Differences} WHERE ${Differences.partnerBillId} = ${roofs.bills[0]!.partnerBillId}`,
      );
      await expectRefused(send(verdictOf(0)), 409, 'NO_DIFFERENCE');
    });

    it('DEC-25 a bill of a partner without payment is refused', async () => {
      await world.store.change(
        sql`UPDATE ${Partners} SET ${Partners.paymentFlow} = 'DISABLED'
             WHERE ${Partners.partnerOrgId} = ${roofs.partnerOrgId}`,
      );
      await expectRefused(send(verdictOf(0)), 409, 'PAYMENT_NOT_ENABLED');
    });

    it('DEC-8 if several bills are refused, the message names one and counts the others, and each has its own error', async () => {
      const faulty = ['999998', '999999'].map((partnerBillId) => verdictOf(0, { partnerBillId }));
      const { body } = await send(...faulty, verdictOf(1));
      expect(body.detail).to.equal('Nothing was verified: there is no such bill (bill 999998 and 1 more).');
      expect(body.faults).to.deep.equal([
        { partnerBillId: '999998', code: 'NO_SUCH_BILL' },
        { partnerBillId: '999999', code: 'NO_SUCH_BILL' },
      ]);
      expect((await stored(1)).bill).to.equal('NOT_VERIFIED');
    });

    it('DEC-25 an unknown bill, a bill that occurs twice, and an invalid result are refused', async () => {
      await expectRefused(send(verdictOf(0, { partnerBillId: '999999' })), 404, 'NO_SUCH_BILL');
      await expectRefused(send(verdictOf(0), verdictOf(0)), 400, 'MALFORMED_BODY');
      await expectRefused(send(verdictOf(0, { partnerQueryStatus: 'NOT_VERIFIED' })), 400, 'MALFORMED_BODY');
    });
  });

  it('ENG-16 DEC-8 a verification that waited for the commit of a station sees the new push', async () => {
    await acceptPush(world.store, roofs.partnerOrgId, [
      { mapping: roofs.mappings[0]!, bills: [bill(JANUARY, { rent: '90.00' })] },
    ]);
    const { platformStationId } = roofs.bills[0]!;
    const another = await world.stages.testStore.openAnother();
    // Another transaction holds the station. The station stage and the verdict wait for it, in this order.
    const held = await holdRows(
      another,
      sql`SELECT * FROM ${Guards}
           WHERE ${Guards.kind} = ${kindOf('PLATFORM_STATION')}
             AND ${Guards.platformStationId} = ${platformStationId} FOR UPDATE`,
    );
    const station = withGuardsTakenLate(() => world.turn('bill-station', roofs.partnerOrgId));
    await untilWaiting(world.store, 1);
    const verdict = send(verdictOf(0));
    await untilWaiting(world.store, 2);
    await held.release();
    await station;
    expect((await verdict).body.code).to.equal('PUSHED_AGAIN');
    expect((await stored(0)).bill).to.equal('NOT_VERIFIED');
  });

  it('DEC-8 ACC-15 after UNQUALIFIED, a bill is not payable any more', async () => {
    await verify(world, roofs.bills);
    await verify(world, roofs.bills.slice(0, 1), 'UNQUALIFIED');
    expect(await stored(0)).to.include({ status: 'UNQUALIFIED', payable: '0.00' });
  });

  it('VER-18 a bill that an order holds cannot be rejected, until the order has released it', async () => {
    await verify(world, roofs.bills);
    const { orderId } = await submitAll(world, roofs, {
      selection: { partnerBillIds: [roofs.bills[0]!.partnerBillId] },
    });
    await world.drain(roofs.partnerOrgId);
    const rejection = (index: number) =>
      verdictOf(index, { partnerQueryStatus: 'UNQUALIFIED', reason: 'wrong roof' });
    const { status, body } = await send(rejection(0), rejection(1));
    expect([status, body.code]).to.deep.equal([409, 'PAYMENT_LOCKED']);
    expect(body.faults).to.deep.equal([
      { partnerBillId: roofs.bills[0]!.partnerBillId, code: 'PAYMENT_LOCKED' },
    ]);
    expect([(await stored(0)).bill, (await stored(1)).bill]).to.deep.equal(['VERIFIED', 'VERIFIED']);
    expect((await send(verdictOf(0), rejection(1))).body).to.include({ verified: 1, unchanged: 1 });
    await ask(world, `/payment-orders/${orderId}/void`, { reason: 'wrong roof' });
    await world.drain(roofs.partnerOrgId);
    expect((await send(rejection(0))).body).to.include({ verified: 1 });
  });

  it('DEC-8 a request with bills of two partners refreshes the accounts of both', async () => {
    const other = await makePayableRoofs(world, { stations: 1, verified: false });
    const { partnerBillId, acceptNo } = other.bills[0]!;
    const { body } = await send(verdictOf(0, { partnerBillId, acceptNo }), verdictOf(0), verdictOf(1));
    expect(body.taskCodes).to.have.length(2);
    await world.turn('account-shard', roofs.partnerOrgId);
    for (const index of [0, 1]) expect((await stored(index)).status).to.equal('PAYABLE');
  });

  it('DEC-8 DEC-25 a request needs the number of the push, and a reason that is not blank if one side is missing', async () => {
    await changeRow(
      world.store,
      Differences,
      { partner_bill_id: roofs.bills[0]!.partnerBillId },
      { both_sides_ready: 0 },
    );
    await expectRefused(send(verdictOf(0)), 422, 'REASON_NEEDED');
    await expectRefused(send(verdictOf(0, { reason: ' ' })), 400, 'MALFORMED_BODY');
    await expectRefused(send(verdictOf(1, { acceptNo: undefined })), 400, 'MALFORMED_BODY');
    expect((await send(verdictOf(1))).status).to.equal(200);
  });
});
