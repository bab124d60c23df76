/**
 * The conditions on which payments depend. Each case begins with rows that meet all of them, and changes one.
 *
 * Rows are inserted directly, and most tests call one query or check.
 */

import { expect } from 'chai';
import { requirePublishedVersion } from '../../src/actions/payments/orders/lock-order.ts';
import { requireApproved } from '../../src/actions/payments/orders/second-person.ts';
import { findAnswers, type IncomingEvent, storeAnswers } from '../../src/actions/payments/results/events.ts';
import { requireSecondPerson } from '../../src/actions/users/second-person.ts';
import { Place } from '../../src/domain/pushes/place.ts';
import { TaskStatus } from '../../src/domain/tasks/task-status.ts';
import { RefusedError } from '../../src/errors/errors.ts';
import { listDifferencesOfBills } from '../../src/store/ledger/difference-of-bill.ts';
import { countMissingSnapshots } from '../../src/store/ledger/missing-snapshots.ts';
import {
  listJudgedBills,
  listNamedStations,
  upsertPlatformBills,
} from '../../src/store/ledger/platform-bills.ts';
import { refreshExistingSnapshots } from '../../src/store/ledger/snapshots.ts';
import { listVerifiableBills, writeVerdicts } from '../../src/store/ledger/verifications.ts';
import { listLocksOf } from '../../src/store/payments/locks/bill-locks.ts';
import { listBillsWithLiveLocks } from '../../src/store/payments/locks/lock-activation.ts';
import { readAuditEvidence, readPaymentEvidence } from '../../src/store/payments/locks/release-evidence.ts';
import { listExcludedOrderBills, listLockedOrderBills } from '../../src/store/payments/orders/order-bills.ts';
import { readOrderFigures } from '../../src/store/payments/orders/order-figures.ts';
import { findOrder, findVersion, listSubmitters } from '../../src/store/payments/orders/payment-orders.ts';
import { holdsLiveLocks, listReservableBills } from '../../src/store/payments/orders/reservations.ts';
import { hasAnyPayment } from '../../src/store/payments/results/payment-facts.ts';
import {
  findBillToApprove,
  isInOrderOrPaid,
  markApprovalsUsed,
} from '../../src/store/payments/selection/double-payments.ts';
import {
  clearSelection,
  countSelection,
  deselectNamed,
  deselectUnpayable,
  forgetDrops,
  listNamedBills,
  selectFiltered,
  selectNamed,
  selectOwnLockedBills,
} from '../../src/store/payments/selection/session-bills.ts';
import { openPushes } from '../../src/store/pushes/open-pushes.ts';
import { listLockedMonths } from '../../src/store/pushes/station-units.ts';
import { pick, type Statement, sql } from '../../src/store/statement.ts';
import { hasPlatformBills, listBillsOfStations } from '../../src/store/stations/station-mapping-changes.ts';
import type { Transaction } from '../../src/store/transaction.ts';
import { withRollback } from '../support/database/database.ts';
import {
  type AnyTable,
  Differences,
  DoublePaymentApprovals,
  Handovers,
  Locks,
  Mappings,
  OrderBills,
  Orders,
  PartnerAccounts,
  PartnerBills,
  Partners,
  PaymentEvents,
  PaymentFacts,
  Places,
  PlatformAccounts,
  PlatformBills,
  PushedRows,
  Pushes,
  SessionBills,
  Sessions,
  Snapshots,
  Tasks,
  Versions,
} from '../support/database/tables.ts';
import { getTask } from '../support/engine/tasks.ts';
import { type Columns, changeRow } from '../support/rows/factory.ts';
import { type MadeSubmit, makeEvent, makeFact } from '../support/rows/payment-factory.ts';
import { makeRelatedRows, type RelatedRows, STATION_NO } from '../support/rows/related-rows.ts';
import { setUpPayments, world } from './near-misses-set-up.ts';

describe('payment: rows that miss one condition', () => {
  setUpPayments();

  /**
   * All tests share one bill of `MONTH` with a row in every table that refers to it. Its rent is 1.00 and its
   * `accept_no` is 1. Version 1 of an order that Lin submitted holds it with an ACTIVE lock and has paid 0.40 of 1.00.
   * Its pushed row is CURRENT. A `Change` such as `lock({ lock_status: 'RELEASED' })` describes an update of one of
   * these rows. `readAfter` and `expectFound` apply it and roll it back, so the tests do not affect each other.
   */
  describe('a verified bill that a published order holds and has paid in part', () => {
    const MONTH = '2026-10';
    const OTHER_MONTH = '2026-09';
    /** An id or station number that none of the rows has. */
    const OTHER = '999999';
    let rows: RelatedRows;
    let submit: MadeSubmit;
    let orderBillId: string;

    interface Change {
      readonly title: string;
      apply(tx: Transaction): Promise<void>;
    }
    /** Returns a function that describes changes of one row. `key` is called later, when the rows exist. */
    const changesOf =
      <Table extends AnyTable>(table: Table, key: () => Columns<Table>) =>
      (columns: Columns<Table>): Change => ({
        title: `${table.text} ${JSON.stringify(columns)}`,
        apply: (tx) => changeRow(tx, table, key(), columns),
      });
    const all = (...changes: Change[]): Change => ({
      title: changes.map(({ title }) => title).join(', '),
      apply: async (tx) => {
        for (const change of changes) await change.apply(tx);
      },
    });
    const unchanged = all();
    const ofPartner = () => ({ partner_org_id: rows.partnerOrgId }) satisfies Columns<typeof PartnerAccounts>;
    const ofPush = () => ({ push_id: rows.pushId }) satisfies Columns<typeof Handovers>;
    const ofOrder = () => ({ payment_order_id: submit.orderId }) satisfies Columns<typeof PaymentEvents>;
    const account = changesOf(PartnerAccounts, ofPartner);
    const approval = changesOf(DoublePaymentApprovals, ofPartner);
    const bill = changesOf(PartnerBills, ofPartner);
    const difference = changesOf(Differences, ofPartner);
    const event = changesOf(PaymentEvents, ofOrder);
    const handover = changesOf(Handovers, ofPush);
    const lock = changesOf(Locks, ofPartner);
    const mapping = changesOf(Mappings, ofPartner);
    const order = changesOf(Orders, () => ({ id: submit.orderId }));
    const orderBill = changesOf(OrderBills, ofOrder);
    const ourAccount = changesOf(PlatformAccounts, ofPartner);
    const ourBill = changesOf(PlatformBills, ofPartner);
    const partner = changesOf(Partners, ofPartner);
    const payment = changesOf(PaymentFacts, ofOrder);
    const place = changesOf(Places, ofPush);
    const push = changesOf(Pushes, ofPush);
    const pushedRow = changesOf(PushedRows, ofPush);
    const selected = changesOf(SessionBills, () => ({ platform_station_id: rows.platformStationId }));
    const session = changesOf(Sessions, () => ({ id: submit.sessionId }));
    const snapshot = changesOf(Snapshots, ofPartner);
    // The bill's waiting tasks. A test gives `laterTask` the stage and data that it needs.
    const stationTask = changesOf(Tasks, () => ({ task_code: rows.taskCodes[0]! }));
    const laterTask = changesOf(Tasks, () => ({ task_code: rows.taskCodes[1]! }));
    const snapshotTask = changesOf(Tasks, () => ({ task_code: rows.taskCodes[3]! }));
    const version = changesOf(Versions, ofOrder);

    const released = lock({ lock_status: 'RELEASED' });
    const reserved = lock({ lock_status: 'RESERVED' });
    // After each change in these lists, the row no longer applies to the bill or its order.
    const freeMonths = [
      released,
      lock({ platform_station_id: OTHER }),
      lock({ bill_year_month: OTHER_MONTH }),
    ];
    const foreignLocks = [lock({ payment_order_id: OTHER }), lock({ data_version: 2 })];
    const otherDifferences = [
      difference({ partner_org_id: OTHER }),
      difference({ station_id: OTHER }),
      difference({ share_month: OTHER_MONTH }),
    ];
    const otherSnapshots = [
      snapshot({ partner_org_id: OTHER }),
      snapshot({ platform_station_id: OTHER }),
      snapshot({ bill_year_month: OTHER_MONTH }),
    ];
    const otherMappings = [
      mapping({ partner_org_id: OTHER }),
      mapping({ partner_station_no: OTHER }),
      mapping({ platform_station_id: OTHER }),
    ];
    const deleted = bill({ del_flag: 1 });

    const stationMonth = () => ({
      platformStationId: rows.platformStationId,
      month: MONTH,
      billYearMonth: MONTH,
    });
    const rowRange = () => ({ pushId: rows.pushId, firstRowNo: 1, lastRowNo: 1 });
    /** The selection as a revision of the order, for which the locks of version 1 are no obstacle. */
    const selecting = () => ({ ...rows, ownLocks: { paymentOrderId: submit.orderId, dataVersion: '1' } });
    const reservable = (tx: Transaction) => listReservableBills(tx, rows.sessionId, [rows.platformStationId]);
    const isSelected = async (tx: Transaction) => (await countSelection(tx, rows.sessionId)).selected === 1;
    const verifiable = async (tx: Transaction) => (await listVerifiableBills(tx, [rows.billId]))[0];
    const versionOf = async (tx: Transaction) => (await findVersion(tx, submit.versionId))!;
    const orderOf = async (tx: Transaction) => (await findOrder(tx, submit.orderId))!;
    const rowOf = (tx: Transaction, table: AnyTable & { readonly partnerOrgId: Statement }) =>
      tx.one(sql`SELECT * FROM ${table} WHERE ${table.partnerOrgId} = ${rows.partnerOrgId}`);

    before(async () => {
      rows = await makeRelatedRows(world.store);
      const stored = await world.store.one(
        sql`SELECT ${pick(OrderBills, 'id')}, ${OrderBills.paymentOrderVersionId.as('versionId')} FROM ${OrderBills}
             WHERE ${OrderBills.paymentOrderId} = ${rows.orderId}`,
      );
      orderBillId = stored.id;
      submit = { ...rows, versionId: stored.versionId, submitAttempt: 1, dataVersion: '1' };
      await makeFact(
        world.store,
        orderBillId,
        await makeEvent(world.store, submit, 'PAYMENT_RESULT', {}),
        '0.40',
      );
      const ofBill = { partner_bill_id: rows.billId } satisfies Columns<typeof Differences>;
      // Verify the bill, and connect its difference, snapshot, lock and task with it. Only these changes are committed.
      await world.store.transaction(
        'test',
        all(
          bill({ partner_query_status: 'VERIFIED' }),
          difference(ofBill),
          snapshot({ ...ofBill, payment_status: 'PARTIALLY_PAID', partner_query_status: 'VERIFIED' }),
          lock({
            ...ofBill,
            ...ofOrder(),
            lock_status: 'ACTIVE',
            session_id: rows.sessionId,
            payment_order_version_id: submit.versionId,
            order_bill_id: orderBillId,
          }),
          stationTask({ ...ofPush(), task_data: JSON.stringify(rowRange()) }),
        ).apply,
      );
    });

    /** Reads in a transaction that has made the change, and rolls it back. */
    async function readAfter<T>(change: Change, read: (tx: Transaction) => Promise<T>): Promise<T> {
      const results: T[] = [];
      await withRollback(world.store, async (tx) => {
        await change.apply(tx);
        results.push(await read(tx));
      });
      return results[0]!;
    }

    /**
     * Expects that the query finds something in the `given` state and after each of the `hits`, and nothing after each of
     * the `misses`. False, 0, null and an empty list count as nothing.
     */
    async function expectFound(
      query: (tx: Transaction) => Promise<unknown>,
      { given = unchanged, hits = [], misses }: { given?: Change; hits?: Change[]; misses: Change[] },
    ): Promise<void> {
      for (const change of [unchanged, ...hits, ...misses]) {
        const result = await readAfter(all(given, change), query);
        expect(Array.isArray(result) ? result.length > 0 : Boolean(result), change.title).to.equal(
          !misses.includes(change),
        );
      }
    }

    /** Turns a check that throws a refusal into a query for `expectFound`. */
    const isAllowed = (check: (tx: Transaction) => Promise<unknown>) => (tx: Transaction) =>
      check(tx).then(
        () => true,
        (error) => {
          if (error instanceof RefusedError) return false;
          throw error;
        },
      );

    it('DEC-4 DEC-11 DEC-12 PAY-3 every check sees reserved and active locks of any partner, on this station and month only', async () => {
      const cases = {
        hits: [reserved, lock({ partner_org_id: OTHER, partner_bill_id: OTHER })],
        misses: freeMonths,
      };
      await expectFound(async (tx) => (await listLocksOf(tx, [stationMonth()]))[0]!.locked, cases);
      await expectFound(async (tx) => (await reservable(tx))[0]!.lockId, cases);
      await expectFound(
        async (tx) => (await listNamedBills(tx, selecting(), [rows.billId]))[0]!.lockOrderId,
        cases,
      );
      await expectFound((tx) => listLockedMonths(tx, [rowRange()]), {
        ...cases,
        // A lock matters only to a push that is newer than the stored bill.
        given: push({ accept_no: 2 }),
      });
      await expectFound(async (tx) => {
        await deselectUnpayable(tx, { ...rows, ownLocks: null });
        return !(await isSelected(tx));
      }, cases);
    });

    it('DEC-4 DEC-19 a lock stops only a pushed row that would be written', async () => {
      const locked = (tx: Transaction) => listLockedMonths(tx, [rowRange()]);
      // The push has number 5, so it would not overwrite a bill of push 6, unless that is a different bill.
      const later = bill({ accept_no: 6 });
      await expectFound(locked, {
        given: all(push({ accept_no: 5 }), pushedRow({ data_version: 3 })),
        hits: [
          bill({ accept_no: 5 }),
          all(later, bill({ bill_year_month: OTHER_MONTH })),
          all(later, account({ partner_org_id: OTHER })),
          all(later, account({ partner_station_no: OTHER })),
        ],
        misses: [later, pushedRow({ accepted: 0 }), pushedRow({ row_no: 2 }), ...otherMappings],
      });
      // If the partner sends versions, they decide first, and the number of the push only between equal versions.
      await expectFound(locked, {
        given: all(
          partner({ versioned: 1 }),
          push({ accept_no: 5 }),
          pushedRow({ data_version: 3 }),
          bill({ data_version: 3 }),
        ),
        hits: [all(later, bill({ data_version: 2 }))],
        misses: [later, bill({ data_version: 4 })],
      });
    });

    it('DEC-11 PAY-9 DEC-12 DEC-20 PAY-8 a bill stays selected only while its own snapshot meets each condition', () =>
      expectFound(
        async (tx) => {
          await deselectUnpayable(tx, selecting());
          return isSelected(tx);
        },
        {
          hits: [
            snapshot({ payment_status: 'PAYABLE' }),
            snapshot({ deduction_amount: '0.01', pre_rent_check_result: 'PASS' }),
            snapshot({ deduction_amount: '0.01', pre_rent_check_result: 'APPROVED' }),
            snapshot({ pre_rent_check_result: 'FAIL' }),
          ],
          misses: [
            ...otherSnapshots,
            ...foreignLocks,
            snapshot({ payment_status: 'PAID' }),
            snapshot({ partner_query_status: null }),
            snapshot({ partner_query_status: 'NOT_VERIFIED' }),
            snapshot({ deduction_amount: '0.01' }),
            snapshot({ deduction_amount: '0.01', pre_rent_check_result: 'FAIL' }),
            snapshot({ partner_bill_id: null }),
            // The month was paid to another partner.
            orderBill({ partner_org_id: OTHER }),
          ],
        },
      ));

    it('DEC-11 PAY-1 a bill is selected by its id only with its own partner, mapping and snapshot', async () => {
      await expectFound((tx) => listNamedBills(tx, selecting(), [rows.billId]), {
        misses: [...otherMappings, ...otherSnapshots, snapshot({ partner_bill_id: OTHER }), deleted],
      });
      expect(
        await listNamedBills(world.store, { ...selecting(), partnerOrgId: OTHER }, [rows.billId]),
      ).to.deep.equal([]);
    });

    it('PAY-1 PAY-9 a revision begins only with the live locks of the published version', () =>
      expectFound(
        async (tx) => {
          await selectOwnLockedBills(tx, rows.sessionId, selecting().ownLocks);
          return isSelected(tx);
        },
        // `given` takes the bill out of the selection first.
        { given: selected({ session_id: OTHER }), hits: [reserved], misses: [released, ...foreignLocks] },
      ));

    it('DEC-11 PAY-9 a bill that was left out can be selected again in each way, and stays selected individually', async () => {
      const ways: ((tx: Transaction) => Promise<void>)[] = [
        (tx) => selectFiltered(tx, selecting(), { months: [MONTH], stationSelection: null }),
        (tx) => selectOwnLockedBills(tx, rows.sessionId, selecting().ownLocks),
        (tx) => selectNamed(tx, rows.sessionId, [{ ...stationMonth(), partnerBillId: rows.billId }]),
      ];
      // `named` marks a bill that was selected by its id and not by a filter.
      for (const select of ways)
        await readAfter(selected({ drop_reason: 'PAID', named: 1 }), async (tx) => {
          await select(tx);
          expect(await countSelection(tx, rows.sessionId)).to.deep.equal({
            selected: 1,
            named: 1,
            dropped: [],
          });
        });
    });

    it('DEC-11 PAY-2 PAY-9 changes and submits of another selection leave the bill and its reason alone', () =>
      readAfter(selected({ drop_reason: 'PAID' }), async (tx) => {
        await forgetDrops(tx, OTHER);
        await clearSelection(tx, OTHER);
        await deselectNamed(tx, OTHER, [rows.billId]);
        await deselectUnpayable(tx, { ...rows, sessionId: OTHER, ownLocks: null });
        expect(await countSelection(tx, rows.sessionId)).to.deep.equal({
          selected: 0,
          named: 0,
          dropped: [{ reason: 'PAID', bills: 1 }],
        });
      }));

    it('PAY-1 a snapshot is missing unless this partner has it for this station and month', async () => {
      const missing = async (tx: Transaction) =>
        (await countMissingSnapshots(tx, rows.partnerOrgId, [MONTH])).stations;
      expect(await readAfter(unchanged, missing)).to.equal(0);
      // A station with a cancelled snapshot task is not counted, because its snapshot will not be created.
      for (const given of otherSnapshots)
        await expectFound(missing, {
          given,
          misses: [snapshotTask({ status: TaskStatus.CANCELLED }), difference({ share_month: '2026-08' })],
        });
    });

    it('DEC-8 DEC-11 DEC-13 DEC-14 DEC-25 PAY-3 a bill is verified, reserved and paid with its own difference only', async () => {
      const misses = [...otherDifferences, difference({ partner_bill_id: OTHER }), deleted];
      await expectFound(async (tx) => (await verifiable(tx))?.diffId, {
        misses: [...misses, ...otherMappings],
      });
      await expectFound(async (tx) => (await reservable(tx))[0]!.diffId, { misses });
      await expectFound((tx) => listDifferencesOfBills(tx, rows.partnerOrgId, [stationMonth()]), {
        misses: otherDifferences,
      });
    });

    it('DEC-8 DEC-25 a verification notices each value that has changed since the clerk saw it', async () => {
      // `shown` is a digest of the values that the clerk sees.
      const seen = await readAfter(unchanged, verifiable);
      await expectFound(async (tx) => (await verifiable(tx))!.shown === seen!.shown, {
        misses: [
          bill({ partner_query_status: 'UNQUALIFIED' }),
          difference({ status: 'MISMATCHED' }),
          difference({ platform_settlement: 1 }),
          difference({ platform_rent: 1 }),
          difference({ platform_pre_rent: 1 }),
          difference({ platform_freeze: 1 }),
          difference({ platform_deduction: 1 }),
        ],
      });
    });

    it('DEC-8 a verification clears the marks of an unqualified bill, and gives the difference a new version', () =>
      readAfter(
        bill({ unqualified_flag: 1, unqualified_reason: 'wrong', lost_verification: 'PUSHED_AGAIN' }),
        async (tx) => {
          await writeVerdicts(
            tx,
            [
              {
                partnerBillId: rows.billId,
                diffId: rows.differenceId,
                partnerQueryStatus: 'VERIFIED',
                reason: 'agreed',
              },
            ],
            'CLERK',
          );
          expect(await rowOf(tx, PartnerBills)).to.include({
            unqualified_flag: 0,
            unqualified_reason: null,
            last_unqualified_time: null,
            lost_verification: null,
            reverify_flag: 0,
          } satisfies Columns<typeof PartnerBills>);
          expect(await rowOf(tx, Differences)).to.include({
            partner_query_status: 'VERIFIED',
            financial_version: 2,
          } satisfies Columns<typeof Differences>);
        },
      ));

    it('DEC-25 BLK-3 a change of our bill ends the verification of the matching bill only, also if it is unqualified', () =>
      expectFound((tx) => listJudgedBills(tx, rows.partnerOrgId, [stationMonth()]), {
        hits: [bill({ partner_query_status: 'UNQUALIFIED' })],
        misses: [
          ...otherMappings,
          account({ partner_org_id: OTHER }),
          bill({ bill_year_month: OTHER_MONTH }),
          bill({ partner_query_status: 'NOT_VERIFIED' }),
          deleted,
        ],
      }));

    it('DEC-3 DEC-15 our own bill needs a mapping of its own partner', () =>
      expectFound(
        async (tx) =>
          (await listNamedStations(tx, rows.partnerOrgId, [rows.platformStationId])).get(
            rows.platformStationId,
          )!.partnerStationNo,
        { misses: [mapping({ partner_org_id: OTHER }), mapping({ platform_station_id: OTHER })] },
      ));

    it('DEC-7 DEC-15 writing our bill again replaces each amount, and resets its payment status only if it was deleted', async () => {
      const paid = {
        payment_status: 'PARTIALLY_PAID',
        paid_amount: '7.00',
        current_payable: '8.00',
      } satisfies Columns<typeof PlatformBills>;
      const reset = {
        payment_status: 'NOT_VERIFIED',
        paid_amount: '0.00',
        current_payable: '0.00',
      } satisfies Columns<typeof PlatformBills>;
      const amounts = {
        settlementAmount: '1.00',
        rent: '2.00',
        preRent: '3.00',
        freezeAmount: '4.00',
        deductionAmount: '5.00',
      };
      for (const flag of [0, 1])
        await readAfter(ourBill({ ...paid, customer_account_id: OTHER, del_flag: flag }), async (tx) => {
          await upsertPlatformBills(tx, rows.partnerOrgId, [
            { ...stationMonth(), customerAccountId: OTHER, amounts },
          ]);
          expect(await rowOf(tx, PlatformBills)).to.include({
            ...(flag === 1 ? reset : paid),
            settlement_amount: '1.00',
            rent: '2.00',
            pre_rent: '3.00',
            freeze_amount: '4.00',
            deduction_amount: '5.00',
            del_flag: 0,
          } satisfies Columns<typeof PlatformBills>);
        });
    });

    it('DEC-9 SNP-4 a snapshot is refreshed from its own difference, also without a bill of the partner, but never to an older version', () =>
      expectFound(
        (tx) => refreshExistingSnapshots(tx, [{ ...rows, taskId: '1', generation: 1, months: [MONTH] }]),
        {
          // The difference has financial version 1, and the snapshot begins with 0.
          hits: [difference({ partner_bill_id: null }), snapshot({ financial_version: 1 })],
          misses: [...otherDifferences, ...otherSnapshots, snapshot({ financial_version: 2 })],
        },
      ));

    it('DEC-23 the bills of a mapping are those of its partner and station, including deleted ones', async () => {
      await expectFound((tx) => hasPlatformBills(tx, rows.partnerOrgId, rows.platformStationId), {
        hits: [ourBill({ del_flag: 1 })],
        misses: [
          ourAccount({ partner_org_id: OTHER }),
          ourAccount({ small_station_id: OTHER }),
          ourBill({ customer_account_id: OTHER }),
        ],
      });
      await expectFound((tx) => listBillsOfStations(tx, rows.partnerOrgId, [STATION_NO]), {
        hits: [deleted],
        misses: [account({ partner_org_id: OTHER }), account({ partner_station_no: OTHER })],
      });
    });

    const underWay = async (tx: Transaction) =>
      (await reservable(tx)).filter(({ obstacles }) => obstacles.includes('WORK_UNDER_WAY')).length;

    /** A push is open while one of its rows is in progress (COV-4). */
    const opened: Change = { title: 'open push', apply: (tx) => openPushes(tx, [rows.pushId]) };

    it('DEC-24 a row whose comparison has failed is being processed, although its push is complete', () =>
      expectFound(underWay, {
        given: all(
          place({ place: Place.DIFF_FAILED }),
          laterTask({ stage: 'income-diff', status: TaskStatus.FAILED, ...ofPush() }),
        ),
        misses: [laterTask({ status: TaskStatus.CANCELLED }), place({ place: Place.CURRENT })],
      }));

    it('DEC-24 a pushed row is being processed at each stage, and between two stages', () =>
      expectFound(underWay, {
        given: all(opened, place({ place: Place.STATION_PENDING })),
        hits: [
          ...[Place.DIFF_PENDING, Place.DIFF_FAILED, Place.ACCOUNT_PENDING].map((one) =>
            place({ place: one }),
          ),
          stationTask({ stage: 'income-diff' }),
          stationTask({ stage: 'account-shard' }),
          // Between two stages: the station is written, and its hand-over has no comparison task yet (id 0).
          all(stationTask({ status: TaskStatus.SUCCESS }), handover({ message_task_id: 0 })),
        ],
        misses: [
          place({ place: Place.CURRENT }),
          place({ place: Place.STALE }),
          pushedRow({ bill_year_month: OTHER_MONTH }),
          push({ partner_org_id: OTHER }),
          stationTask({ status: TaskStatus.CANCELLED }),
        ],
      }));

    it('DEC-24 a pushed row is being processed until its own snapshot is written', async () => {
      const { id } = await getTask(world.store, { taskCode: rows.taskCodes[3]! });
      await expectFound(underWay, {
        given: all(
          opened,
          place({ place: Place.SNAPSHOT_PENDING, snapshot_task_id: id, diff_id: rows.differenceId }),
        ),
        misses: [place({ place: Place.CURRENT }), place({ diff_id: OTHER })],
      });
    });

    it('DEC-24 a refresh or a change of our bill counts only if it is unfinished and names this bill', async () => {
      const refresh = (id: string) =>
        laterTask({ stage: 'account-shard', task_data: JSON.stringify({ differenceFactIds: ['1', id] }) });
      const comparison = (platformStationId: string, billYearMonth: string) =>
        laterTask({
          stage: 'income-diff',
          task_data: JSON.stringify({
            requestparams: { stations: [{ platformStationId, bills: [{ billYearMonth }] }] },
          }),
        });
      const hits = [laterTask({ status: TaskStatus.RUNNING }), laterTask({ status: TaskStatus.FAILED })];
      const misses = [
        laterTask({ status: TaskStatus.SUCCESS }),
        laterTask({ status: TaskStatus.CANCELLED }),
        laterTask({ partner_org_id: OTHER }),
      ];
      await expectFound(underWay, {
        given: refresh(rows.differenceId),
        hits: [
          ...hits,
          ...[{}, { activation: 0 }, { status: TaskStatus.FAILED, retry_count: 99 }].map((state) =>
            laterTask({ ...ofPush(), ...state }),
          ),
        ],
        misses: [...misses, refresh(OTHER)],
      });
      await expectFound(underWay, {
        given: comparison(rows.platformStationId, MONTH),
        hits,
        misses: [...misses, comparison(OTHER, MONTH), comparison(rows.platformStationId, OTHER_MONTH)],
      });
    });

    it('PAY-8 DEC-11 one cent to another partner blocks the month, unless a valid approval covers both amounts to the cent', () => {
      // With `given`, the 0.40 were paid to another partner. The approval covers these 0.40 and a bill of 1.00; it is
      // valid while it has a `live_bill_id`. Each of the `hits` blocks the month.
      const approved = approval({ live_bill_id: rows.billId, paid_to_others: '0.40' });
      return expectFound(
        async (tx) => (await reservable(tx))[0]!.obstacles.includes('MONTH_PAID_TO_OTHER_PARTNER'),
        {
          given: orderBill({ partner_org_id: OTHER }),
          hits: [
            payment({ amount: '0.01' }),
            all(approved, payment({ amount: '0.41' })),
            all(approved, bill({ rent: '1.01' })),
            all(approved, approval({ live_bill_id: null })),
          ],
          misses: [
            approved,
            // 3.00 - 1.00 - 1.00 is still the approved amount.
            all(approved, bill({ rent: '3.00', deduction_amount: '1.00', freeze_amount: '1.00' })),
            orderBill(ofPartner()),
            orderBill({ platform_station_id: OTHER }),
            orderBill({ bill_year_month: OTHER_MONTH }),
            payment({ order_bill_id: OTHER }),
          ],
        },
      );
    });

    it('PAY-8 an approval is given for the station of the bill’s own mapping, and not for a deleted bill', () =>
      expectFound(async (tx) => (await findBillToApprove(tx, rows.billId))?.paidToOthers, {
        given: orderBill({ partner_org_id: OTHER }),
        misses: [...otherMappings, deleted],
      }));

    it('PAY-8 only a lock or a payment of the approved bill itself prevents the withdrawal', async () => {
      const inUse = (tx: Transaction) =>
        isInOrderOrPaid(tx, { ...stationMonth(), partnerBillId: rows.billId });
      await expectFound(inUse, {
        given: payment({ partner_bill_id: OTHER }),
        hits: [reserved],
        misses: [released, lock({ partner_bill_id: OTHER })],
      });
      await expectFound(inUse, { given: released, misses: [payment({ amount: '0.00' })] });
    });

    it('PAY-8 a reservation does not use a withdrawn approval', () =>
      readAfter(approval({ status: 'WITHDRAWN' }), async (tx) => {
        await markApprovalsUsed(tx, submit.orderId, [rows.billId]);
        expect(await rowOf(tx, DoublePaymentApprovals)).to.include({ status: 'WITHDRAWN' });
      }));

    it('PAY-5 PAY-7 DEC-26 LCK-14 revising, voiding and paying see only the live locks of their own submit', async () => {
      const cases = {
        hits: [reserved],
        misses: [released, ...foreignLocks, lock({ session_id: OTHER }), lock({ submit_attempt: 2 })],
      };
      await expectFound(async (tx) => listBillsWithLiveLocks(tx, await versionOf(tx)), cases);
      await expectFound(async (tx) => holdsLiveLocks(tx, await versionOf(tx)), cases);
      await expectFound(
        async (tx) => (await listLockedOrderBills(tx, await versionOf(tx), [orderBillId])).size,
        {
          ...cases,
          misses: [
            ...cases.misses,
            lock({ order_bill_id: OTHER }),
            orderBill({ payment_order_version_id: OTHER }),
          ],
        },
      );
    });

    it('DEC-13 PAY-7 only payments of the order itself prevent voiding it', async () => {
      const misses = [payment({ payment_order_id: OTHER })];
      await expectFound((tx) => hasAnyPayment(tx, submit.orderId), { misses });
    });

    it('DEC-14 DEC-26 DEC-27 LCK-3 LCK-27 a bill is excluded only if the audit of its order names it, at any position', async () => {
      const audit = (answer: object) =>
        event({
          kind: 'AUDIT_RESULT',
          answer: JSON.stringify({
            result: 'APPROVED',
            paymentOrderVersionId: submit.versionId,
            unqualifiedOrderBillIds: [OTHER, orderBillId],
            ...answer,
          }),
        });
      const misses = [
        audit({ unqualifiedOrderBillIds: [OTHER] }),
        event({ payment_order_id: OTHER }),
        event({ kind: 'PAYMENT_RESULT' }),
      ];
      await expectFound((tx) => listExcludedOrderBills(tx, submit.orderId, [orderBillId]), {
        given: audit({}),
        misses,
      });
      await expectFound(async (tx) => (await readAuditEvidence(tx, submit.versionId, null)).confirmed, {
        given: audit({}),
        misses: [...misses, audit({ result: 'REJECTED' }), audit({ paymentOrderVersionId: OTHER })],
      });
    });

    it('DEC-13 DEC-27 LCK-3 LCK-27 the paid amount must fit the reason of a release to the cent', async () => {
      // Each case: the reason, a payment of the bill of 1.00 that fits it, and payments that do not.
      for (const [reason, fitting, others] of [
        ['PAYMENT_SUCCESS', '1.00', ['0.99']],
        ['PARTIAL_PAYMENT', '0.01', ['0.00', '1.00']],
        ['PAYMENT_FAIL', '0.00', ['1.00']],
      ] as const)
        await expectFound(
          async (tx) => (await readPaymentEvidence(tx, submit.versionId, null, reason)).confirmed,
          {
            given: all(
              event({ answer: JSON.stringify({ orderBillId, lockReleaseReason: reason }) }),
              payment({ amount: fitting }),
            ),
            misses: [...others.map((amount) => payment({ amount })), event({ payment_order_id: OTHER })],
          },
        );
    });

    it('DEC-26 a result needs an open order, a published version, and the order’s pointer to it', () =>
      expectFound(
        isAllowed(async (tx) => requirePublishedVersion(await versionOf(tx), await orderOf(tx))),
        {
          misses: [
            order({ order_status: 'VOID' }),
            order({ current_publish_version: 2 }),
            version({ version_build_status: 'BUILT' }),
          ],
        },
      ));

    it('PAY-6 an event is a repeat only with the same kind, order and content, also if it was stored meanwhile', () =>
      readAfter(unchanged, async (tx) => {
        const first: IncomingEvent = {
          eventId: 'first',
          kind: 'AUDIT_RESULT',
          paymentOrderId: submit.orderId,
          content: 1,
        };
        const answers = new Map([['first', { result: 'APPROVED' }]]);
        await storeAnswers(tx, [first], answers);
        expect(await findAnswers(tx, [{ ...first, eventId: 'new' }, first])).to.deep.equal(answers);
        for (const other of [{ kind: 'PAYMENT_RESULT' }, { paymentOrderId: OTHER }, { content: 2 }] as const)
          expect(await findAnswers(tx, [{ ...first, ...other }]).catch(({ code }) => code)).to.equal(
            'EVENT_CONFLICT',
          );
        expect(await storeAnswers(tx, [first], answers).catch(({ code }) => code)).to.equal('EVENT_CONFLICT');
      }));

    it('PAY-12 a person records payments only after an approval, and may audit an order after submitting another', async () => {
      const person = { name: 'Lin' };
      await expectFound(
        isAllowed(async (tx) => requireApproved(await orderOf(tx))),
        {
          given: order({ audit_status: 'APPROVED' }),
          misses: [null, 'PENDING', 'REJECTED'].map((status) => order({ audit_status: status })),
        },
      );
      const mayAudit = isAllowed(async (tx) =>
        requireSecondPerson('ORDER', await listSubmitters(tx, (await orderOf(tx)).id), person),
      );
      // Lin may not audit after the `hits`, and may audit after the `misses`.
      await expectFound(async (tx) => !(await mayAudit(tx)), {
        hits: [order({ create_user_id: 'Wang', current_publish_version: 2 })],
        misses: [
          version({ payment_order_id: OTHER }),
          version({ version_build_status: 'CANCELLED' }),
          session({ creator_user_id: 'Wang' }),
        ],
      });
    });

    it('PAY-11 an order shows only its own locks, payments, published months and valid open selection', async () => {
      const figures = (tx: Transaction) => readOrderFigures(tx, submit.orderId);
      await expectFound(async (tx) => (await figures(tx)).locks.held, {
        hits: [reserved],
        misses: [released, lock({ payment_order_id: OTHER })],
      });
      await expectFound(async (tx) => (await figures(tx)).locks.released, {
        given: released,
        misses: [reserved],
      });
      await expectFound(async (tx) => Number((await figures(tx)).paidAmount), {
        misses: [payment({ payment_order_id: OTHER })],
      });
      await expectFound(async (tx) => (await figures(tx)).months, {
        misses: [order({ current_publish_version: 2 })],
      });
      await expectFound(async (tx) => (await figures(tx)).openSessionId, {
        given: session({ status: 'SELECTING', target_payment_order_id: submit.orderId }),
        hits: [session({ status: 'SUBMIT_FAILED' })],
        misses: [
          session({ status: 'PUBLISHED' }),
          session({ status: 'CANCELLED' }),
          session({ invalidated_flag: 1 }),
          session({ target_payment_order_id: OTHER }),
        ],
      });
    });
  });
});
