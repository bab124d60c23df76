/**
 * Locks, phases and results of a submit: a row that misses one condition of a statement does not count.
 *
 * `makeSubmit` inserts an order of partner 7 with a session (SUBMIT_FAILED) and a version 1 (BUILD_FAILED).
 * `makeRevise` inserts a failed version 2 of an order whose version 1 is published. `makeBillWithLock` adds an order
 * bill of 100.00 with a RESERVED lock.
 */
import { expect } from 'chai';
import { createPhaseTask } from '../../src/actions/payments/orders/submit-task.ts';
import { takeAuditResult } from '../../src/actions/payments/orders/take-audit-result.ts';
import { voidOrder } from '../../src/actions/payments/orders/void-order.ts';
import { takePaymentResults } from '../../src/actions/payments/results/take-payment-results.ts';
import { SUBMIT_PHASES } from '../../src/domain/payments/orders/payment-submit.ts';
import type { PaymentResult } from '../../src/domain/payments/results/payment-result.ts';
import { listOrderBills } from '../../src/store/payments/orders/order-bill-lists.ts';
import { readOrderFigures } from '../../src/store/payments/orders/order-figures.ts';
import { findVersion } from '../../src/store/payments/orders/payment-orders.ts';
import { cancelOpenPhases, listBatches } from '../../src/store/payments/orders/submit-batches.ts';
import { type Statement, sql } from '../../src/store/statement.ts';
import { listAudit } from '../support/api/control-plane.ts';
import { checkResultFile, endsOf, importResultFile, type ResultFile } from '../support/api/result-files.ts';
import {
  AuditPlans,
  Batches,
  Locks,
  OrderBills,
  Orders,
  Sessions,
  type Versions,
} from '../support/database/tables.ts';
import { countTasks, getTask, removeTasks } from '../support/engine/tasks.ts';
import { type Columns, changeRow, insertRow, insertRows } from '../support/rows/factory.ts';
import {
  CREATOR,
  finishPublishedBatches,
  type MadeSubmit,
  makeBillWithLock,
  makeEvent,
  makeFact,
  makeLocks,
  makeRevise,
  makeSubmit,
  readLocks,
} from '../support/rows/payment-factory.ts';
import { stateOf } from '../support/worlds/payments.ts';
import { setUpPayments, world } from './near-misses-set-up.ts';

describe('payment: rows that miss one condition', () => {
  setUpPayments();

  /**
   * Before a version is published, its locks are counted again (PAY-4). Each of its bills must have a live lock whose
   * columns all name this submit. A bill that was kept from the published version may still have that version's lock.
   */
  describe('counting the locks again', () => {
    const BUILT = {
      session: { status: 'PUBLISHING' },
      version: { version_build_status: 'BUILT' } satisfies Columns<typeof Versions>,
    };
    const publish = async (submit: MadeSubmit) => {
      const { versionId, partnerOrgId } = submit;
      const version = (await findVersion(world.store, versionId))!;
      await world.store.transaction('test', (tx) =>
        createPhaseTask(tx, 'PUBLISH', { version, partnerOrgId }),
      );
      await world.turn('payment-submit', partnerOrgId);
      const { version: status, failureCode, published } = await stateOf(world.store, submit);
      return { status, failureCode, published };
    };
    const refused = { status: 'BUILD_FAILED', failureCode: 'RESERVED_LOCK_INCOMPLETE' };
    const change = (lockId: string, columns: Statement) =>
      world.store.changeExactly(
        1,
        'changing a lock',
        sql`UPDATE ${Locks} SET ${columns} WHERE ${Locks.id} = ${lockId}`,
      );

    const RELEASED = sql`${Locks.lockStatus} = 'RELEASED',
               ${Locks.lockKey} = CONCAT(${Locks.lockKey}, ':RELEASED:', ${Locks.id})`;
    /** Changes to one of two locks, after which it no longer belongs to the submit. */
    const reserved: Record<string, Statement> = {
      released: RELEASED,
      'released under its old key': sql`${Locks.lockStatus} = 'RELEASED'`,
      'another order’s': sql`${Locks.paymentOrderId} = ${Locks.paymentOrderId} + 1000000`,
      'another session’s': sql`${Locks.sessionId} = ${Locks.sessionId} + 1000000`,
      'another attempt’s': sql`${Locks.submitAttempt} = ${Locks.submitAttempt} + 1`,
      'another version’s': sql`${Locks.dataVersion} = ${Locks.dataVersion} + 1`,
      'another order bill’s': sql`${Locks.orderBillId} = ${Locks.orderBillId} + 1000000`,
      'another month’s': sql`${Locks.lockKey} = CONCAT(${Locks.platformStationId}, ':2026-06')`,
    };
    for (const [what, columns] of Object.entries(reserved))
      it(`PAY-4 LCK-14 PAY-3 a version is not published if one of its locks is ${what}`, async () => {
        const submit = await makeSubmit(world.store, BUILT);
        await makeBillWithLock(world.store, submit);
        const { lockId } = await makeBillWithLock(world.store, submit);
        await change(lockId, columns);
        expect(await publish(submit)).to.deep.equal({ ...refused, published: null });
      });

    it('PAY-4 a version with all its locks is published, even if some of them are already active', async () => {
      const submit = await makeSubmit(world.store, BUILT);
      await makeBillWithLock(world.store, submit);
      await makeBillWithLock(world.store, submit, { lock: { lock_status: 'ACTIVE' } });
      expect(await publish(submit)).to.deep.equal({ status: 'PUBLISHED', failureCode: null, published: '1' });
    });

    it('PAY-4 a version without bills is not published', async () => {
      const submit = await makeSubmit(world.store, BUILT);
      expect(await publish(submit)).to.deep.equal({ ...refused, published: null });
    });

    /**
     * Changes to the lock of a kept bill. The published version 1 holds this lock until the revision takes it over. The
     * last value says whether the revision can still be published.
     */
    const kept: readonly [string, Statement, boolean][] = [
      ['the published version’s', sql`${Locks.dataVersion} = 1`, true],
      ['another version’s', sql`${Locks.dataVersion} = 9`, false],
      [
        'another order’s',
        sql`${Locks.dataVersion} = 1, ${Locks.paymentOrderId} = ${Locks.paymentOrderId} + 1000000`,
        false,
      ],
      ['released', sql`${Locks.dataVersion} = 1, ${RELEASED}`, false],
    ];
    for (const [what, columns, publishes] of kept)
      it(`PAY-4 PAY-3 a revision is ${publishes ? '' : 'not '}published if it keeps a bill whose lock is ${what}`, async () => {
        const submit = await makeRevise(world.store, { ...BUILT, order: { create_user_id: CREATOR } });
        await makeBillWithLock(world.store, submit);
        const { lockId } = await makeBillWithLock(world.store, submit, { bill: { kept: 1 } });
        await change(lockId, columns);
        expect(await publish(submit)).to.deep.equal(
          publishes
            ? { status: 'PUBLISHED', failureCode: null, published: '2' }
            : { ...refused, published: '1' },
        );
      });
  });

  it('PAY-7 DEC-10 cancelling ends the waiting, running and failed phases of its own submit, except the release', async () => {
    const { store } = world;
    const [own, other] = [await makeSubmit(store), await makeSubmit(store)];
    for (const [phase, status] of Object.entries({
      BUILD: 'DONE',
      PUBLISH: 'FAILED',
      LOCK_ACTIVATE: 'RUNNING',
    }))
      await changeRow(
        store,
        Batches,
        { payment_order_version_id: own.versionId, batch_phase: phase },
        { batch_status: status },
      );
    await cancelOpenPhases(store, own.versionId);
    const statuses = async ({ versionId }: MadeSubmit) =>
      (await listBatches(store, versionId)).map((batch) => batch.batchStatus);
    // The phases are BUILD, PUBLISH, LOCK_ACTIVATE, AUDIT_PLAN and LOCK_RELEASE.
    expect(await statuses(own)).to.deep.equal(['DONE', 'CANCELLED', 'CANCELLED', 'CANCELLED', 'INIT']);
    expect(await statuses(other)).to.deep.equal(Array(5).fill('INIT'));
  });

  it('PAY-2 PAY-5 ENG-13 a phase has three attempts before publishing, and eight afterwards', async () => {
    const { versionId, partnerOrgId } = await makeSubmit(world.store);
    const version = (await findVersion(world.store, versionId))!;
    const attempts: number[] = [];
    for (const phase of SUBMIT_PHASES) {
      const taskCode = await world.store.transaction('test', (tx) =>
        createPhaseTask(tx, phase, { version, partnerOrgId }),
      );
      attempts.push((await getTask(world.store, { taskCode })).maxRetryCount);
      await removeTasks(world.store, { taskCode });
    }
    expect(attempts).to.deep.equal([3, 3, 8, 8]);
  });

  /** Each test has a new order whose version 2 is published, and approved, but has no bills yet. */
  describe('results for the second version of an order', () => {
    const BANK = { name: 'bank', isAdminToken: true };
    let submit: MadeSubmit;
    beforeEach(async () => {
      submit = await makeRevise(world.store, {
        order: { current_publish_version: '2', create_user_id: CREATOR, audit_status: 'APPROVED' },
        session: { status: 'PUBLISHED' },
        version: { version_build_status: 'PUBLISHED' },
      });
      await finishPublishedBatches(world.store, submit.orderId);
    });
    const awaitApproval = () =>
      changeRow(world.store, Orders, { id: submit.orderId }, { audit_status: 'PENDING' });
    const makeBill = async () => (await makeBillWithLock(world.store, submit)).orderBillId;
    /** Sends a file whose rows report payments of 100.00, unless they say otherwise. */
    const sendFile = (
      take: typeof checkResultFile,
      rows: { orderBillId: string | null; amount?: string; result?: string; reason?: string }[],
    ): Promise<ResultFile> => {
      const lines = rows.map(({ orderBillId, amount = '100.00', result = 'paid', reason }) =>
        [orderBillId, amount, result, reason].join(','),
      );
      const file = ['orderBillId,amount,paymentResult,failureReason', ...lines].join('\n');
      return take(world, submit.orderId, file);
    };

    it('PAY-10 each row of a long file gets its receipt, and a repeated bill is found 1,000 rows later', async () => {
      const [first, last] = [await makeBill(), await makeBill()];
      // Row 2 has the first bill, and row 1002 repeats it. Row 1003 has the last bill, with leading zeros.
      const file = [first, ...Array(999).fill(null), first, `00${last}`].map((orderBillId) => ({
        orderBillId,
      }));
      const { receipts } = await sendFile(checkResultFile, file);
      expect(receipts.map(({ rowNo }) => rowNo)).to.deep.equal(file.map((_, at) => at + 2));
      expect(receipts.filter(({ outcome }) => outcome === 'CREATED').map(({ rowNo }) => rowNo)).to.deep.equal(
        [2, 1003],
      );
    });

    it('PAY-10 DEC-26 if one row is refused because the audit has excluded its bill, the rows before and after it are still recorded', async () => {
      const [paid, excluded, failed] = [await makeBill(), await makeBill(), await makeBill()];
      await makeEvent(world.store, submit, 'AUDIT_RESULT', { unqualifiedOrderBillIds: [excluded] });
      const file = [
        { orderBillId: paid },
        { orderBillId: excluded },
        { orderBillId: failed, result: 'failed', reason: 'Account closed' },
      ];
      const send = async () => endsOf(await sendFile(importResultFile, file));
      expect(await send()).to.deep.equal(['PAID', 'BILL_NOT_LOCKED*', 'FAILED']);
      expect(await send()).to.deep.equal(['UNCHANGED', 'BILL_NOT_LOCKED', 'UNCHANGED']);
      const bills = await listOrderBills(
        world.store,
        { ...submit, stationSelection: null },
        { afterId: '0', limit: 3 },
      );
      expect(bills.map((bill) => [bill.paidAmount, bill.failureReason ?? undefined])).to.deep.equal([
        ['100.00', undefined],
        ['0.00', undefined],
        ['0.00', 'Account closed'],
      ]);
    });

    /** Records one result. Returns the answers, or the code of the refusal. */
    const record = (result: PaymentResult, requester = BANK, paymentOrderVersionId = submit.versionId) =>
      takePaymentResults(
        world.store,
        { paymentOrderId: submit.orderId, paymentOrderVersionId, results: [result] },
        requester,
      ).catch(({ code }) => code);
    const makeFailure = async () =>
      ({ eventId: `failed-${submit.orderId}`, outcome: 'FAILED', orderBillId: await makeBill() }) as const;
    const voidIt = () => voidOrder(world.store, submit.orderId, { actor: 'Lin', reason: null });

    it('PAY-12 a person cannot record a failed payment before the approval either', async () => {
      await awaitApproval();
      expect(await record(await makeFailure(), { name: 'Lin', isAdminToken: false })).to.equal(
        'AUDIT_NOT_APPROVED',
      );
    });

    it('PAY-7 an order cannot be voided while its revision activates its locks', async () => {
      await changeRow(world.store, Sessions, { id: submit.sessionId }, { status: 'PUBLISHED_LOCK_SYNCING' });
      expect(await voidIt().catch(({ code }) => code)).to.equal('SUBMIT_UNDER_WAY');
    });

    it('DEC-13 DEC-26 a reversal must name a version of its order, and requests no release', async () => {
      const reversedEventId = `paid-${submit.orderId}`;
      await makeFact(world.store, await makeBill(), reversedEventId, '1.00');
      const reversal = {
        eventId: `reversed-${submit.orderId}`,
        outcome: 'REVERSED',
        reversedEventId,
        paidTime: '2026-06-01T00:00:00.000Z',
      } as const;
      const releases = await countTasks(world.store, { stage: 'lock-release' });
      expect(await record(reversal, BANK, (await makeSubmit(world.store)).versionId)).to.equal(
        'OTHER_VERSION',
      );
      expect((await record(reversal))[0]).to.include({ amount: '-1.00' });
      expect(await countTasks(world.store, { stage: 'lock-release' })).to.equal(releases);
    });

    it('PAY-6 repeated results get their first answers after the order was voided, and are not audited again', async () => {
      const { store } = world;
      const { orderId, versionId } = submit;
      await awaitApproval();
      await insertRow(store, AuditPlans, {
        payment_order_id: orderId,
        payment_order_version_id: versionId,
        bill_count: 1,
        amount: '100.00',
        status: 'PENDING',
      });
      const approval = {
        eventId: `approved-${orderId}`,
        paymentOrderId: orderId,
        result: 'APPROVED',
        unqualifiedBills: [],
        reason: null,
      } as const;
      const approve = (paymentOrderVersionId: string) =>
        takeAuditResult(store, { ...approval, paymentOrderVersionId }, { name: 'Wang' });
      const failure = await makeFailure();
      const answers = [await approve(versionId), await record(failure)];
      await voidIt();
      const audit = await listAudit(store);
      expect([await approve(versionId), await record(failure)]).to.deep.equal(answers);
      expect(await listAudit(store)).to.deep.equal(audit);
      const later = await makeSubmit(store, { orderId, version: { target_data_version: '3' } });
      expect(await approve(later.versionId).catch(({ code }) => code)).to.equal('EVENT_CONFLICT');
    });

    it('PAY-10 all rows of a file are recorded, although they do not fit into one transaction', async () => {
      const { store } = world;
      // One transaction records 500 rows. The file pays 501 × 100.00.
      const locks = await readLocks(store, await makeLocks(store, submit, 501));
      // Each order bill gets the id of its platform station.
      const ids = locks.map((lock) => lock.platformStationId);
      await insertRows(
        store,
        OrderBills,
        ids.map((id) => ({
          id,
          payment_order_id: submit.orderId,
          payment_order_version_id: submit.versionId,
          data_version: submit.dataVersion,
          partner_org_id: submit.partnerOrgId,
          partner_bill_id: id,
          platform_station_id: id,
          bill_year_month: '2026-05',
          amount: '100.00',
        })),
      );
      await store.change(
        sql`UPDATE ${Locks} SET ${Locks.orderBillId} = ${Locks.platformStationId}
             WHERE ${Locks.paymentOrderId} = ${submit.orderId}`,
      );
      await sendFile(
        importResultFile,
        ids.map((orderBillId) => ({ orderBillId })),
      );
      expect((await readOrderFigures(store, submit.orderId)).paidAmount).to.equal('50100.00');
    });

    it('PAY-10 a payment that did not come from a file counts as recorded while its bill is still locked', async () => {
      const orderBillId = await makeBill();
      await makeFact(world.store, orderBillId, `paid-${orderBillId}`, '1.00');
      const checked = await sendFile(checkResultFile, [{ orderBillId, amount: '1.00' }]);
      expect(endsOf(checked)).to.deep.equal(['UNCHANGED']);
    });

    it('PAY-6 a repeated payment may order its fields differently, but must have the same bill, time and version', async () => {
      const head = { eventId: `paid-${submit.orderId}`, outcome: 'PAID' } as const;
      const content = { orderBillId: await makeBill(), amount: '1.00', paidTime: '2026-06-01T00:00:00.000Z' };
      const result = { ...head, ...content };
      const send = (sent: typeof result, versionId?: string) => record(sent, BANK, versionId);
      const first = await send(result);
      expect(await send({ ...content, ...head }))
        .to.deep.equal(first)
        .and.have.length(1);
      expect(await send({ ...result, orderBillId: await makeBill() })).to.equal('EVENT_CONFLICT');
      expect(await send({ ...result, paidTime: '2026-06-01T00:00:00.001Z' })).to.equal('EVENT_CONFLICT');
      const later = await makeSubmit(world.store, {
        orderId: submit.orderId,
        version: { target_data_version: '3' },
      });
      expect(await send(result, later.versionId)).to.equal('EVENT_CONFLICT');
    });
  });
});
