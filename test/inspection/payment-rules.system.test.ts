/**
 * The inspection rules about locks, submits, payments and snapshots each find a planted fault.
 *
 * `rules-set-up.ts` describes the test data and the steps.
 */

import { expect } from 'chai';
import { submitTaskCode } from '../../src/domain/payments/orders/payment-submit.ts';
import { snapshotTaskCode } from '../../src/domain/tasks/task-codes.ts';
import { Activation, TaskStatus } from '../../src/domain/tasks/task-status.ts';
import { PaymentListLine } from '../../src/store/entities/payment-list.ts';
import { UnmatchedResult } from '../../src/store/entities/unmatched-result.ts';
import { insertWithdrawal } from '../../src/store/payments/lists/sent-orders.ts';
import { insertInto, sql } from '../../src/store/statement.ts';
import type { Transaction } from '../../src/store/transaction.ts';
import {
  Batches,
  Differences,
  Guards,
  Locks,
  Orders,
  PartnerAccounts,
  PartnerBills,
  PaymentFacts,
  PlatformAccounts,
  PlatformBills,
  Snapshots,
  type Tasks,
  Versions,
} from '../support/database/tables.ts';
import type { TaskColumns } from '../support/engine/engine.ts';
import { changeTasks, removeTasks } from '../support/engine/tasks.ts';
import {
  type ColumnName,
  type Columns,
  insertNumberedRow,
  insertRow,
  makeBillLock,
} from '../support/rows/factory.ts';
import { bill, change, foundAfter, makeTask, type Plant, setUpProcessedBill } from './rules-set-up.ts';

/** The tables that store a bill's payment status, paid amount and payable amount (its projection). */
const PROJECTED = [PartnerBills, PlatformBills, Differences];

describe('inspection: each rule', () => {
  setUpProcessedBill();

  /** Writes the same payment values to both bills, the difference, the snapshot and the totals of both accounts. */
  const writeProjection = async (
    tx: Transaction,
    columns: Columns<typeof PartnerBills | typeof Snapshots>,
  ) => {
    const ids = [bill.billId, bill.platformBillId, bill.diffId];
    for (const [index, table] of PROJECTED.entries()) await change(tx, table, ids[index]!, columns);
    await change(tx, Snapshots, bill.snapshotId, columns);
    const totals = {
      total_paid: columns.paid_amount ?? '0.00',
      total_payable: columns.current_payable ?? '0.00',
    } satisfies Columns<typeof PartnerAccounts>;
    await change(tx, PartnerAccounts, bill.accountId, totals);
    await change(tx, PlatformAccounts, bill.platformAccountId, totals);
  };
  const verify = (tx: Transaction) =>
    change(tx, PartnerBills, bill.billId, { partner_query_status: 'VERIFIED' });
  const pay = (tx: Transaction, amount: string, eventId = `event-${amount}`) =>
    insertNumberedRow(tx, PaymentFacts, {
      event_id: eventId,
      payment_order_id: '1',
      payment_order_version_id: '1',
      order_bill_id: '1',
      partner_bill_id: bill.billId,
      amount,
      paid_time: '2026-05-01 00:00:00.000',
    });
  /** Creates a bill lock together with its submit, which is still being built. */
  const lockBill = (tx: Transaction, columns: Columns<typeof Locks> = {}) =>
    makeBillLock(
      tx,
      { platformStationId: bill.platformStationId, month: bill.month, partnerOrgId: bill.partnerOrgId },
      columns,
    );
  /** Creates the task for a phase of a submit. With `retry_count: 3` it has used all its attempts. */
  const makePhaseTask = (
    tx: Transaction,
    versionId: string,
    phase: string,
    columns: Columns<typeof Tasks> = {},
  ) =>
    makeTask(tx, {
      stage: 'payment-submit',
      task_code: submitTaskCode(versionId, phase),
      business_key: `PAYMENT_SUBMIT:${versionId}:${phase}`,
      max_retry_count: 3,
      ...columns,
    });
  const submitOf = (tx: Transaction, lockId: string) =>
    tx.one<{
      versionId: string;
      orderId: string;
    }>(sql`SELECT ${Locks.paymentOrderVersionId.as('versionId')}, ${Locks.paymentOrderId.as('orderId')} FROM ${Locks}
         WHERE ${Locks.id} = ${lockId}`);
  /** Creates the task that releases a version's locks. It has three attempts too. */
  const makeReleaseTask = (
    tx: Transaction,
    versionId: string,
    reason: string,
    columns: Columns<typeof Tasks> = {},
  ) =>
    makeTask(tx, {
      stage: 'lock-release',
      business_key: `LOCK_RELEASE:${versionId}:${reason}`,
      task_data: JSON.stringify({ paymentOrderVersionId: versionId, lockReleaseReason: reason }),
      max_retry_count: 3,
      ...columns,
    });

  describe('locks and submits', () => {
    it('INV-1 the lock of a submit that is running causes no finding', async () => {
      expect(await foundAfter((tx) => lockBill(tx))).to.deep.equal([]);
    });

    for (const column of [
      'payment_order_id',
      'session_id',
      'submit_attempt',
      'data_version',
    ] satisfies ColumnName<typeof Locks>[]) {
      it(`INV-1 LCK-14 LOCK_WITHOUT_SUBMIT: a lock whose ${column} matches no submit is found`, async () => {
        let lockId = '';
        const found = await foundAfter(async (tx) => {
          lockId = await lockBill(tx);
          await change(tx, Locks, lockId, { [column]: 77 });
        });
        expect(found).to.deep.equal([`LOCK_WITHOUT_SUBMIT ${lockId}`]);
      });
    }

    it('INV-1 LOCK_WITHOUT_SUBMIT: a lock of a failed submit is found if no release is waiting or running', async () => {
      let lockId = '';
      const plant = (release: Columns<typeof Tasks>) => async (tx: Transaction) => {
        lockId = await lockBill(tx);
        const { versionId } = await submitOf(tx, lockId);
        await change(tx, Versions, versionId, { version_build_status: 'BUILD_FAILED' });
        await makeReleaseTask(tx, versionId, 'BUILD_FAILED', release);
      };
      expect(await foundAfter(plant({ status: TaskStatus.PENDING })), 'waiting').to.deep.equal([]);
      expect(
        await foundAfter(plant({ status: TaskStatus.FAILED, retry_count: 2 })),
        'tried again',
      ).to.deep.equal([]);
      for (const columns of [
        { status: TaskStatus.FAILED, retry_count: 3 },
        { status: TaskStatus.SUCCESS },
        { status: TaskStatus.CANCELLED },
      ] satisfies TaskColumns[])
        expect(await foundAfter(plant(columns))).to.deep.equal([`LOCK_WITHOUT_SUBMIT ${lockId}`]);
    });

    for (const changed of ['order', 'version', 'phase', 'release']) {
      it(`INV-1 LOCK_WITHOUT_SUBMIT: a lock is also found during the day, if only the ${changed} of its submit has changed`, async () => {
        let lockId = '';
        const found = await foundAfter(async (tx) => {
          // All parts but one get an old time, so that they do not count as changed.
          const timeOf = (part: string) =>
            part === changed
              ? {}
              : ({ update_time: '2020-01-01 00:00:00.000' } satisfies Columns<typeof Tasks>);
          lockId = await lockBill(tx);
          const { versionId, orderId } = await submitOf(tx, lockId);
          await change(tx, Orders, orderId, { order_status: 'OPEN', ...timeOf('order') });
          await change(tx, Versions, versionId, {
            version_build_status: 'BUILD_FAILED',
            ...timeOf('version'),
          });
          await insertRow(tx, Batches, {
            payment_order_version_id: versionId,
            session_id: '999',
            batch_phase: 'LOCK_RELEASE',
            batch_status: 'FAILED',
            ...timeOf('phase'),
          });
          const failed = {
            status: TaskStatus.FAILED,
            retry_count: 3,
            ...timeOf('release'),
          } satisfies Columns<typeof Tasks>;
          await makeReleaseTask(tx, versionId, 'BUILD_FAILED', failed);
          // The station must not count as changed either. Its guard records when it was last locked.
          await tx.change(sql`UPDATE ${Guards} SET ${Guards.lastPeriod} = 0`);
        });
        expect(found).to.deep.equal([`LOCK_WITHOUT_SUBMIT ${lockId}`]);
      });
    }

    it('INV-1 LOCK_WITHOUT_SUBMIT: a lock of an earlier version is valid while a new version takes over its locks, and not afterwards', async () => {
      let lockId = '';
      const plant = (batchStatus: string) => async (tx: Transaction) => {
        lockId = await lockBill(tx, { lock_status: 'ACTIVE' });
        const { versionId, orderId } = await submitOf(tx, lockId);
        await change(tx, Versions, versionId, { version_build_status: 'PUBLISHED' });
        const later = await insertNumberedRow(tx, Versions, {
          payment_order_id: orderId,
          session_id: '999',
          target_data_version: '2',
          submit_attempt: 1,
          submit_token: 'later',
          version_build_status: 'PUBLISHED',
        });
        await change(tx, Orders, orderId, { current_publish_version: '2' });
        await insertRow(tx, Batches, {
          payment_order_version_id: later,
          session_id: '999',
          batch_phase: 'LOCK_ACTIVATE',
          batch_status: batchStatus,
        });
        await makePhaseTask(tx, later, 'LOCK_ACTIVATE');
      };
      expect(await foundAfter(plant('RUNNING'))).to.deep.equal([]);
      expect(await foundAfter(plant('DONE'))).to.deep.equal([`LOCK_WITHOUT_SUBMIT ${lockId}`]);
    });

    it('INV-1 LOCK_WITHOUT_SUBMIT: a lock of a void order is found', async () => {
      let lockId = '';
      const found = await foundAfter(async (tx) => {
        lockId = await lockBill(tx, { lock_status: 'ACTIVE' });
        const { versionId, orderId } = await submitOf(tx, lockId);
        await change(tx, Versions, versionId, { version_build_status: 'PUBLISHED' });
        await change(tx, Orders, orderId, { current_publish_version: '1', order_status: 'VOID' });
      });
      expect(found).to.deep.equal([`LOCK_WITHOUT_SUBMIT ${lockId}`]);
    });

    it('INV-1 LOCK_WITHOUT_SUBMIT: a lock of a deleted order is found', async () => {
      let lockId = '';
      const found = await foundAfter(async (tx) => {
        lockId = await lockBill(tx);
        await change(tx, Orders, (await submitOf(tx, lockId)).orderId, { deleted: 1 });
      });
      expect(found).to.deep.equal([`LOCK_WITHOUT_SUBMIT ${lockId}`]);
    });

    it('INV-1 LOCK_WITHOUT_SUBMIT: a lock of a version that is BUILT and not yet published is valid', async () => {
      const found = await foundAfter(async (tx) => {
        const { versionId } = await submitOf(tx, await lockBill(tx));
        await change(tx, Versions, versionId, { version_build_status: 'BUILT' });
        await makePhaseTask(tx, versionId, 'PUBLISH');
      });
      expect(found).to.deep.equal([]);
    });

    for (const status of ['BUILD_FAILED', 'CANCELLED']) {
      it(`INV-1 FAILED_VERSION_WITHOUT_RELEASE: a version that is ${status} is found if it has no release`, async () => {
        let version = '';
        const plant = (withRelease: boolean) => async (tx: Transaction) => {
          const lockId = await lockBill(tx);
          version = (await submitOf(tx, lockId)).versionId;
          await change(tx, Locks, lockId, { lock_status: 'RELEASED' });
          await change(tx, Versions, version, { version_build_status: status });
          if (withRelease)
            await makeReleaseTask(tx, version, 'SUBMIT_CANCEL', { status: TaskStatus.SUCCESS });
        };
        expect(await foundAfter(plant(false))).to.deep.equal([`FAILED_VERSION_WITHOUT_RELEASE ${version}`]);
        expect(await foundAfter(plant(true))).to.deep.equal([]);
      });
    }

    for (const [versionStatus, phase] of [
      ['BUILDING', 'BUILD'],
      ['BUILT', 'PUBLISH'],
    ] as const) {
      it(`INV-1 SUBMIT_WITHOUT_TASK: a version that is ${versionStatus} is found if it has no open task for ${phase}`, async () => {
        let versionId = '';
        const plant =
          (task: Columns<typeof Tasks> | null, status: string = versionStatus) =>
          async (tx: Transaction) => {
            const lockId = await lockBill(tx);
            versionId = (await submitOf(tx, lockId)).versionId;
            await change(tx, Versions, versionId, { version_build_status: status });
            await removeTasks(tx, { taskCode: sql`LIKE ${submitTaskCode(versionId, '%')}` });
            if (task !== null) await makePhaseTask(tx, versionId, phase, task);
          };
        const expectedFindings = () => [`SUBMIT_WITHOUT_TASK ${versionId}`];
        expect(await foundAfter(plant(null))).to.deep.equal(expectedFindings());
        for (const ended of [
          { status: TaskStatus.SUCCESS },
          { status: TaskStatus.CANCELLED },
          { status: TaskStatus.FAILED, retry_count: 3 },
        ] satisfies TaskColumns[])
          expect(await foundAfter(plant(ended)), JSON.stringify(ended)).to.deep.equal(expectedFindings());
        const other = phase === 'BUILD' ? 'PUBLISH' : 'BUILD';
        const onlyOtherPhase = async (tx: Transaction) => {
          await plant(null)(tx);
          await makePhaseTask(tx, versionId, other);
        };
        expect(await foundAfter(onlyOtherPhase), `only ${other}`).to.deep.equal(expectedFindings());
        for (const open of [
          {},
          { activation: Activation.STOPPED },
          { status: TaskStatus.FAILED, retry_count: 2 },
          { status: TaskStatus.FAILED, retry_count: 3, manually_due: 1 },
        ] satisfies TaskColumns[])
          expect(await foundAfter(plant(open)), JSON.stringify(open)).to.deep.equal([]);
        const cancelledSubmit = async (tx: Transaction) => {
          await plant(null, 'CANCELLED')(tx);
          await makeReleaseTask(tx, versionId, 'SUBMIT_CANCEL');
        };
        expect(await foundAfter(cancelledSubmit), 'given up').to.deep.equal([]);
      });
    }

    it('INV-1 SUBMIT_WITHOUT_TASK: a published version with locks to activate or an audit to plan is found if it has no open task; a failed task waits for a person', async () => {
      let versionId = '';
      // Both arguments are keyed by phase: the status of its submit batch, and the columns of its task (`{}` waits).
      const plant =
        (batches: Record<string, string>, tasks: Record<string, Columns<typeof Tasks>>) =>
        async (tx: Transaction) => {
          const lockId = await lockBill(tx, { lock_status: 'ACTIVE' });
          const submit = await submitOf(tx, lockId);
          versionId = submit.versionId;
          await change(tx, Versions, versionId, { version_build_status: 'PUBLISHED' });
          await change(tx, Orders, submit.orderId, { current_publish_version: '1' });
          for (const [batch_phase, batch_status] of Object.entries(batches)) {
            await insertRow(tx, Batches, {
              payment_order_version_id: versionId,
              session_id: '999',
              batch_phase,
              batch_status,
            });
          }
          for (const [phase, columns] of Object.entries(tasks))
            await makePhaseTask(tx, versionId, phase, columns);
        };
      const activating = { LOCK_ACTIVATE: 'RUNNING', AUDIT_PLAN: 'INIT' };
      const planning = { LOCK_ACTIVATE: 'DONE', AUDIT_PLAN: 'INIT' };
      const done = { LOCK_ACTIVATE: 'DONE', AUDIT_PLAN: 'DONE' };
      for (const [batches, tasks] of [
        [activating, {}],
        [activating, { LOCK_ACTIVATE: { status: TaskStatus.CANCELLED } }],
        [activating, { AUDIT_PLAN: {} }],
        [planning, { LOCK_ACTIVATE: {} }],
        [planning, { AUDIT_PLAN: { status: TaskStatus.SUCCESS } }],
      ] as const)
        expect(await foundAfter(plant(batches, tasks)), JSON.stringify([batches, tasks])).to.deep.equal([
          `SUBMIT_WITHOUT_TASK ${versionId}`,
        ]);
      for (const [batches, tasks] of [
        [activating, { LOCK_ACTIVATE: {} }],
        [activating, { LOCK_ACTIVATE: { status: TaskStatus.FAILED, retry_count: 3 } }],
        [planning, { AUDIT_PLAN: {} }],
        [done, {}],
      ] as const satisfies [unknown, Record<string, TaskColumns>][])
        expect(await foundAfter(plant(batches, tasks)), JSON.stringify([batches, tasks])).to.deep.equal([]);
    });

    it('INV-1 TWO_LOCKS_FOR_ONE_MONTH: two locks for the same station and month are found, but not if one of them is released', async () => {
      let second = '';
      const plant = (status: string) => async (tx: Transaction) => {
        await lockBill(tx, { lock_status: status });
        second = await lockBill(tx, { lock_key: 'another' });
      };
      expect(await foundAfter(plant('ACTIVE'))).to.deep.equal([`TWO_LOCKS_FOR_ONE_MONTH ${second}`]);
      expect(await foundAfter(plant('RELEASED'))).to.deep.equal([]);
    });

    it('INV-1 TWO_LOCKS_FOR_ONE_MONTH: locks of different months or stations cause no finding', async () => {
      const plant = (columns: Columns<typeof Locks>) => async (tx: Transaction) => {
        await lockBill(tx);
        await lockBill(tx, { lock_key: 'another', ...columns });
      };
      expect(await foundAfter(plant({ bill_year_month: '2010-01' }))).to.deep.equal([]);
      expect(await foundAfter(plant({ platform_station_id: '77' }))).to.deep.equal([]);
    });

    it('INV-1 LCK-13 PUBLISHED_LOCK_RELEASED: locks of a failed version that were released as failed cause no finding', async () => {
      const found = await foundAfter(async (tx) => {
        const lockId = await lockBill(tx, { lock_status: 'RELEASED', release_reason: 'BUILD_FAILED' });
        const { versionId } = await submitOf(tx, lockId);
        await change(tx, Versions, versionId, { version_build_status: 'BUILD_FAILED' });
        await makeReleaseTask(tx, versionId, 'BUILD_FAILED', { status: TaskStatus.SUCCESS });
      });
      expect(found).to.deep.equal([]);
    });

    it('INV-1 LCK-13 PUBLISHED_LOCK_RELEASED: a lock of a published version that was released as failed is found, but not if its order was voided', async () => {
      let lockId = '';
      const plant = (reason: string) => async (tx: Transaction) => {
        lockId = await lockBill(tx, { lock_status: 'RELEASED', release_reason: reason });
        const { versionId, orderId } = await submitOf(tx, lockId);
        await change(tx, Versions, versionId, { version_build_status: 'PUBLISHED' });
        await change(tx, Orders, orderId, { current_publish_version: '1' });
      };
      const reasonsOfFailure = [
        'BUILD_FAILED',
        'INVALID_REVISE_SESSION',
        'SUBMIT_CANCEL',
        'REVISE_FAILED',
        'REVIEW_REJECTED',
      ];
      for (const reason of reasonsOfFailure)
        expect(await foundAfter(plant(reason)), reason).to.deep.equal([`PUBLISHED_LOCK_RELEASED ${lockId}`]);
      for (const reason of ['ORDER_VOID', 'PAYMENT_SUCCESS', 'COMPENSATION_RELEASE'])
        expect(await foundAfter(plant(reason)), reason).to.deep.equal([]);
    });

    it('INV-1 RES-1 REPORTS_DIFFER: a bank result in none of the four places is found', async () => {
      const { partnerOrgId } = bill;
      const report = {
        id: '5',
        partnerOrgId,
        receivedFrom: 'bank',
        outcome: 'PAID',
        mismatch: 'UNKNOWN_BILL',
      } as const;
      const found = async (columns: object) =>
        (
          await foundAfter((tx) => tx.change(insertInto(UnmatchedResult, { ...report, ...columns })))
        ).includes('REPORTS_DIFFER 5');
      const lost = [
        { status: 'LOST' },
        { mismatch: null },
        { status: 'REPEAT', repeatOfId: '4' },
        { status: 'DISMISSED' },
      ];
      for (const columns of [...lost, { status: 'BOOKED', source: 'EARLIER', amount: '1.00' }])
        expect(await found(columns), JSON.stringify(columns)).to.equal(true);
      for (const columns of [{}, { status: 'DISMISSED', decisionReason: 'a test' }])
        expect(await found(columns), JSON.stringify(columns)).to.equal(false);
    });

    it('INV-1 RES-3 RES-4 UNMATCHED_RESULT_IGNORED: a booked result without a booking is found, and an open one whose month was locked later', async () => {
      const plant =
        (columns: object, isLocked = false) =>
        async (tx: Transaction) => {
          if (isLocked) await lockBill(tx, {});
          const { partnerOrgId, platformStationId, month: billYearMonth } = bill;
          const result = {
            id: '5',
            partnerOrgId,
            platformStationId,
            billYearMonth,
            paymentOrderId: '1',
            receivedFrom: 'bank',
          };
          await tx.change(
            insertInto(UnmatchedResult, { ...result, outcome: 'PAID', mismatch: 'ORDER_VOID', ...columns }),
          );
        };
      const found = async (...planted: Parameters<typeof plant>) =>
        (await foundAfter(plant(...planted))).includes('UNMATCHED_RESULT_IGNORED 5');
      const early = { createTime: '2020-01-01 00:00:00' };
      expect([
        await found({ status: 'BOOKED', bookedEventId: 'lost' }),
        await found(early, true),
      ]).to.deep.equal([true, true]);
      expect([await found({}, true), await found({ ...early, status: 'DISMISSED' }, true)]).to.deep.equal([
        false,
        false,
      ]);
    });

    it('INV-1 LST-3 LISTED_BILL_RELEASED: a bill of a list that was released without a result is found, unless the list was withdrawn', async () => {
      let lockId = '';
      const plant = (reason: string, isWithdrawn: boolean) => async (tx: Transaction) => {
        lockId = await lockBill(tx, { lock_status: 'RELEASED', release_reason: reason, order_bill_id: '77' });
        const { versionId: paymentOrderVersionId, orderId } = await submitOf(tx, lockId);
        await change(tx, Versions, paymentOrderVersionId, { version_build_status: 'PUBLISHED' });
        await change(tx, Orders, orderId, { current_publish_version: '1' });
        const line = { reference: 'RT77', projectCompanyId: '1', billYearMonth: '2026-01', amount: '7.77' };
        await tx.change(insertInto(PaymentListLine, { ...line, orderBillId: '77', paymentOrderVersionId }));
        if (isWithdrawn) await insertWithdrawal(tx, paymentOrderVersionId, { statedBy: 'Wang', reason: 'x' });
      };
      expect(await foundAfter(plant('ORDER_VOID', false))).to.deep.equal([`LISTED_BILL_RELEASED ${lockId}`]);
      expect(await foundAfter(plant('ORDER_VOID', true))).to.deep.equal([]);
      expect(await foundAfter(plant('PAYMENT_FAIL', false))).to.deep.equal([]);
    });
  });

  describe('payment and snapshots', () => {
    const PAYABLE = {
      payment_status: 'PAYABLE',
      paid_amount: '0.00',
      current_payable: '110.00',
    } satisfies Columns<typeof PartnerBills>;
    const IN_PART = {
      payment_status: 'PARTIALLY_PAID',
      paid_amount: '50.00',
      current_payable: '60.00',
    } satisfies Columns<typeof PartnerBills>;
    const ALL = { payment_status: 'PAID', paid_amount: '110.00', current_payable: '0.00' } satisfies Columns<
      typeof PartnerBills
    >;

    it('INV-1 ACC-8 PROJECTION_NOT_FACTS: paid and payable amounts that match bill and payments cause no finding', async () => {
      const plant =
        (columns: Columns<typeof PartnerBills>, paid: readonly string[]) => async (tx: Transaction) => {
          await verify(tx);
          for (const amount of paid) await pay(tx, amount);
          await writeProjection(tx, columns);
        };
      expect(await foundAfter(plant(PAYABLE, []))).to.deep.equal([]);
      expect(await foundAfter(plant(IN_PART, ['50.00']))).to.deep.equal([]);
      expect(await foundAfter(plant(ALL, ['100.00', '10.00']))).to.deep.equal([]);
      expect(await foundAfter(plant(IN_PART, ['110.00', '-60.00']))).to.deep.equal([]);
    });

    it('INV-1 ACC-8 PROJECTION_NOT_FACTS: a payment that is not included in the paid amount is found', async () => {
      const plant = (columns: Columns<typeof PartnerBills>) => async (tx: Transaction) => {
        await verify(tx);
        await pay(tx, '50.00');
        await writeProjection(tx, columns);
      };
      for (const columns of [
        PAYABLE,
        ALL,
        { ...IN_PART, current_payable: '61.00' },
        { ...IN_PART, payment_status: 'PAYABLE' },
      ] satisfies Columns<typeof Differences>[])
        expect(await foundAfter(plant(columns))).to.deep.equal([`PROJECTION_NOT_FACTS ${bill.diffId}`]);
    });

    it('INV-1 ACC-8 PROJECTION_NOT_FACTS: a payable bill without a verification is found', async () => {
      expect(await foundAfter((tx) => writeProjection(tx, PAYABLE))).to.deep.equal([
        `PROJECTION_NOT_FACTS ${bill.diffId}`,
      ]);
    });

    it('INV-1 ACC-8 PROJECTION_NOT_FACTS: amounts can be outdated while a refresh of the difference or of the partner is open', async () => {
      const plant = (task: Columns<typeof Tasks>) => async (tx: Transaction) => {
        // After the verification, the stored status NOT_VERIFIED is outdated.
        await verify(tx);
        await makeTask(tx, { business_key: 'refresh', ...task });
      };
      const named = {
        stage: 'account-shard',
        task_data: JSON.stringify({ differenceFactIds: [bill.diffId] }),
      } satisfies Columns<typeof Tasks>;
      const another = {
        stage: 'account-shard',
        task_data: JSON.stringify({ differenceFactIds: ['999999'] }),
      } satisfies Columns<typeof Tasks>;
      for (const status of [TaskStatus.PENDING, TaskStatus.RUNNING, TaskStatus.FAILED]) {
        const slot = { slot_no: 1, slot_fence: '1', status } satisfies Columns<typeof Tasks>;
        expect(await foundAfter(plant({ ...named, ...slot })), `status ${status}`).not.to.include(
          `PROJECTION_NOT_FACTS ${bill.diffId}`,
        );
      }
      expect(await foundAfter(plant({ stage: 'account-full' }))).to.deep.equal([]);
      expect(await foundAfter(plant(another))).to.deep.equal([`PROJECTION_NOT_FACTS ${bill.diffId}`]);
      expect(await foundAfter(plant({ ...named, status: TaskStatus.SUCCESS }))).to.deep.equal([
        `PROJECTION_NOT_FACTS ${bill.diffId}`,
      ]);
    });

    for (const [side, table] of [
      ['partner bill', PartnerBills],
      ['platform bill', PlatformBills],
    ] as const) {
      for (const columns of [
        { payment_status: 'PAYABLE' },
        { paid_amount: '1.00' },
        { current_payable: '1.00' },
      ] satisfies Columns<typeof Differences>[]) {
        const [column] = Object.keys(columns);
        it(`INV-1 PROJECTION_TABLES_DIFFER: a ${side} is found if its ${column} is not that of its difference`, async () => {
          const id = table === PlatformBills ? bill.platformBillId : bill.billId;
          const found = await foundAfter((tx) => change(tx, table, id, columns));
          expect(found).to.include(`PROJECTION_TABLES_DIFFER ${bill.diffId}`);
          expect(found.filter((one) => !/^PROJECTION_TABLES|ACCOUNT_TOTALS/.test(one))).to.deep.equal([]);
        });
      }
    }

    it('INV-1 ACC-16 PRE_RENT_NOT_CHECKED: a bill that is payable or reserved without its pre-rent check is found', async () => {
      const checked = (tx: Transaction, result: string | null) =>
        change(tx, Differences, bill.diffId, { pre_rent_check_result: result });
      const found = async (plant: Plant) =>
        (await foundAfter(plant)).filter((one) => one.startsWith('PRE_RENT_NOT_CHECKED'));
      const payable = (result: string | null) => async (tx: Transaction) => {
        await verify(tx);
        await writeProjection(tx, PAYABLE);
        await checked(tx, result);
      };
      const reserved = (result: string | null) => async (tx: Transaction) => {
        await lockBill(tx, { partner_bill_id: bill.billId });
        await checked(tx, result);
      };
      const finding = [`PRE_RENT_NOT_CHECKED ${bill.diffId}`];
      expect(await found(payable(null))).to.deep.equal(finding);
      expect(await found(payable('PASS'))).to.deep.equal([]);
      expect(await found(payable('FAIL')), 'the pre-rent covers the deduction').to.deep.equal(finding);
      expect(await found(reserved(null))).to.deep.equal(finding);
      expect(await found(reserved('FAIL'))).to.deep.equal(finding);
      expect(await found(reserved('PASS'))).to.deep.equal([]);
      const due = async (tx: Transaction) => {
        await reserved(null)(tx);
        await makeTask(tx, { business_key: 'refresh', stage: 'account-full' });
      };
      expect(await found(due), 'its refresh is to come').to.deep.equal([]);
    });

    it('INV-1 DEC-4 OVERPAID: a bill is found if a correction makes it worth less than was paid', async () => {
      const plant = (paid: string) => async (tx: Transaction) => {
        await verify(tx);
        await pay(tx, paid);
        await writeProjection(tx, { payment_status: 'PAID', paid_amount: paid, current_payable: '0.00' });
      };
      expect(await foundAfter(plant('110.01'))).to.deep.equal([`OVERPAID ${bill.billId}`]);
      expect(await foundAfter(plant('110.00'))).to.deep.equal([]);
    });

    it('INV-1 DEC-4 OVERPAID: frozen amounts are not payable, and reversed payments do not count as paid', async () => {
      const plant = (payments: readonly string[]) => async (tx: Transaction) => {
        // The bill is now worth 100.00.
        await change(tx, PartnerBills, bill.billId, { freeze_amount: '10.00' });
        for (const [index, amount] of payments.entries()) await pay(tx, amount, `event-${index}`);
      };
      const overpaid = async (payments: readonly string[]) =>
        (await foundAfter(plant(payments))).filter((found) => found.startsWith('OVERPAID'));
      expect(await overpaid(['100.01'])).to.deep.equal([`OVERPAID ${bill.billId}`]);
      expect(await overpaid(['100.00'])).to.deep.equal([]);
      expect(await overpaid(['60.00', '60.00', '-60.00'])).to.deep.equal([]);
    });

    it('INV-1 SNAPSHOT_BEHIND: a snapshot with an older version than its difference is found, unless its task is open', async () => {
      const older = (tx: Transaction) =>
        tx.change(
          sql`UPDATE ${Differences} SET ${Differences.financialVersion} = ${Differences.financialVersion} + 1
               WHERE ${Differences.id} = ${bill.diffId}`,
        );
      expect(await foundAfter(older)).to.deep.equal([`SNAPSHOT_BEHIND ${bill.snapshotId}`]);
      const asked = async (tx: Transaction) => {
        await older(tx);
        const code = snapshotTaskCode(bill.partnerOrgId, bill.platformStationId);
        expect(await changeTasks(tx, { taskCode: code }, { status: TaskStatus.PENDING })).to.equal(1);
      };
      expect(await foundAfter(asked)).to.deep.equal([]);
    });

    it('INV-1 SNAPSHOT_BEHIND: a snapshot with the same version but other payment values is found', async () => {
      const found = await foundAfter((tx) =>
        change(tx, Snapshots, bill.snapshotId, {
          current_payable: '7.00',
        }),
      );
      expect(found).to.deep.equal([`SNAPSHOT_BEHIND ${bill.snapshotId}`]);
    });
  });
});
