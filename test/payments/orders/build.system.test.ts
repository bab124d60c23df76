/**
 * Building a payment submit: which bills are reserved, dropped or refused, and what a failure leaves behind (PAY-3,
 * DEC-11, DEC-24, LCK-3).
 *
 * `makePayableRoofs` creates a partner with verified bills of which nothing is paid yet: by default two stations with one
 * bill each for January 2026. Each bill has 110.00 to pay (rent 120.00 - deduction 10.00). `roofs.bills` is ordered by
 * station and month. `submitAll` opens a selection, selects all payable bills (or those of `selection`) and submits it,
 * without building anything.
 *
 * No worker runs by itself: `world.step` runs one transaction of a stage, `world.turn` all its due work, and
 * `world.drain` all due work of submits, releases, accounts and snapshots. `stateOf` counts the locks of the whole
 * order by status, and gives the status of the version's release tasks by reason.
 */

import { expect } from 'chai';
import { endFailedSubmits } from '../../../src/actions/payments/jobs/end-failed-submits.ts';
import { submitTaskCode } from '../../../src/domain/payments/orders/payment-submit.ts';
import { Place } from '../../../src/domain/pushes/place.ts';
import { errorTextIn } from '../../../src/domain/tasks/task-error.ts';
import { TaskStatus } from '../../../src/domain/tasks/task-status.ts';
import { PaymentOrderVersionTable, SubmitBatchTable } from '../../../src/store/entities/payment.ts';
import { Push, PushedRowPlace } from '../../../src/store/entities/push.ts';
import { SelectionSessionTable } from '../../../src/store/entities/selection.ts';
import { listReservableBills } from '../../../src/store/payments/orders/reservations.ts';
import { listOrderVersions } from '../../../src/store/payments/session-and-order-lists.ts';
import { alias, pick, row, sql } from '../../../src/store/statement.ts';
import { countRowsRead } from '../../support/database/rows-read.ts';
import {
  Batches,
  Differences,
  Locks,
  OrderBills,
  PartnerBills,
  Partners,
  SessionBills,
  Sessions,
  Tasks,
  Versions,
} from '../../support/database/tables.ts';
import { requestConversion, runConversion } from '../../support/engine/conversions.ts';
import { endLease, makeTasks, readTask } from '../../support/engine/engine.ts';
import { changeTasks, getTask, makeTasksDue } from '../../support/engine/tasks.ts';
import {
  type Columns,
  changeRow,
  insertRows,
  makeBillLock,
  releaseBillLock,
} from '../../support/rows/factory.ts';
import {
  ask,
  FEBRUARY,
  JANUARY,
  locksOf,
  makePayableRoofs,
  type OpenSubmit,
  openPayments,
  openSession,
  type PayableRoofs,
  type Payments,
  stateOf,
  submitAll,
  verify,
} from '../../support/worlds/payments.ts';
import { acceptPush, bill, claim, unclaim, workDirectly } from '../../support/worlds/stages.ts';

const batch = alias(SubmitBatchTable, 'b');
const pushes = alias(Push, 'p');
const sessions = alias(SelectionSessionTable, 's');
const versionTable = alias(PaymentOrderVersionTable, 'v');
const places = alias(PushedRowPlace, 'w');

describe('payment: build', () => {
  let world: Payments;
  before(async () => {
    world = await openPayments();
  });
  after(() => world.close());

  /** Runs all due phases of the partner's submits. So a build that succeeds is also published, with ACTIVE locks. */
  const build = (roofs: PayableRoofs) => world.turn('payment-submit', roofs.partnerOrgId);
  /** Counts the bills that are selected (`chosen`), selected by their id (`named`), and left out (`dropped`). */
  const selectionOf = async (submit: OpenSubmit) =>
    (await world.plane.ask('GET', `/payment-sessions/${submit.sessionId}`)).body.selection;
  const selectedById = (roofs: PayableRoofs, indexes: readonly number[]) => ({
    selection: { partnerBillIds: indexes.map((index) => roofs.bills[index]!.partnerBillId) },
  });
  const buildTask = (submit: OpenSubmit) => readTask(world.store, submitTaskCode(submit.versionId, 'BUILD'));
  const makeDue = (submit: OpenSubmit) =>
    makeTasksDue(world.store, { taskCode: submitTaskCode(submit.versionId, 'BUILD') });
  const setBill = (partnerBillId: string, columns: Columns<typeof PartnerBills>) =>
    changeRow(world.store, PartnerBills, { id: partnerBillId }, columns);

  describe('reservation', () => {
    it('PAY-3 a submit reserves its bills in batches of complete stations, each bill once', async () => {
      const roofs = await makePayableRoofs(world, { stations: 3, months: [JANUARY, FEBRUARY] });
      const submit = await submitAll(world, roofs, { batchSize: 1 });
      await build(roofs);
      const { version, phases, locks } = await stateOf(world.store, submit);
      expect([version, phases.BUILD, locks]).to.deep.equal(['PUBLISHED', 'DONE', { ACTIVE: 6 }]);
      const { processed, leases } = await world.store.one(
        sql`SELECT ${Batches.processedCount.as('processed')}, ${Batches.leaseVersion.as('leases')} FROM ${Batches}
             WHERE ${Batches.paymentOrderVersionId} = ${submit.versionId} AND ${Batches.batchPhase} = 'BUILD'`,
      );
      // 3 stations × 2 months are 6 bills. The phase is begun 4 times: once for each station, and once to end it.
      expect([processed, leases]).to.deep.equal([6, 4]);
    });

    it('PAY-3 a group has 1,000 bills, unless the submit was given another size', async () => {
      const roofs = await makePayableRoofs(world, { stations: 1 });
      const submit = await submitAll(world, roofs);
      // 1,000 selected bills that do not exist. The first group has the one real bill and 999 of these.
      const gone = Array.from({ length: 1000 }, (_, at) => ({
        session_id: submit.sessionId,
        platform_station_id: 900_000 + at,
        bill_year_month: JANUARY,
        partner_bill_id: 900_000 + at,
      }));
      await insertRows(world.store, SessionBills, gone);
      await world.step('payment-submit', roofs.partnerOrgId);
      expect((await selectionOf(submit)).dropped).to.deep.equal([{ reason: 'BILL_GONE', bills: 999 }]);
    });

    it('PAY-3 DEC-11 DEC-12 an active lock leaves out only its own month, and a released lock none', async () => {
      const roofs = await makePayableRoofs(world, { stations: 1, months: [JANUARY, FEBRUARY] });
      const submit = await submitAll(world, roofs);
      const { platformStationId } = roofs.bills[0]!;
      await makeBillLock(
        world.store,
        { platformStationId, month: JANUARY },
        { payment_order_id: '4711', lock_status: 'ACTIVE' },
      );
      await releaseBillLock(
        world.store,
        await makeBillLock(world.store, { platformStationId, month: FEBRUARY }),
      );
      await build(roofs);
      expect(await selectionOf(submit)).to.deep.include({
        chosen: 1,
        dropped: [{ reason: 'LOCKED_BY_ORDER:4711', bills: 1 }],
      });
      expect((await locksOf(world.store, submit.orderId)).map((lock) => lock.lockKey)).to.deep.equal([
        `${platformStationId}:${FEBRUARY}`,
      ]);
    });

    it('DEC-11 the amount is calculated from the bill, not taken from the stored column, and is fixed', async () => {
      const roofs = await makePayableRoofs(world, { stations: 1 });
      const submit = await submitAll(world, roofs);
      await setBill(roofs.bills[0]!.partnerBillId, { freeze_amount: '15.00', current_payable: '999.00' });
      await world.drain(roofs.partnerOrgId);
      await setBill(roofs.bills[0]!.partnerBillId, { freeze_amount: '0.00' });
      const { body } = await world.plane.ask('GET', `/payment-orders/${submit.orderId}/bills`);
      // 110.00 less the 15.00 that were frozen during the build.
      expect(body.items.map((item: { amount: string }) => item.amount)).to.deep.equal(['95.00']);
    });

    it('DEC-4 pushes cannot change reserved bills', async () => {
      const roofs = await makePayableRoofs(world, { stations: 1 });
      await submitAll(world, roofs);
      await build(roofs);
      const push = await acceptPush(world.store, roofs.partnerOrgId, [
        { mapping: roofs.mappings[0]!, bills: [bill(JANUARY, { rent: '500.00' })] },
      ]);
      await world.turn('bill-station', roofs.partnerOrgId);
      const task = await readTask(world.store, push.taskCodes[0]!);
      expect([task.status, task.errorCode]).to.deep.equal([TaskStatus.FAILED, 'PAYMENT_LOCKED']);
    });
  });

  describe('a bill that is not payable any more', () => {
    // Each case: title, a change that makes the first of two bills unpayable, and the reason that the build gives.
    const spoilers: readonly [string, (roofs: PayableRoofs) => Promise<unknown>, string][] = [
      [
        'unqualified meanwhile',
        (roofs) => verify(world, roofs.bills.slice(0, 1), 'UNQUALIFIED'),
        'UNQUALIFIED',
      ],
      ['deleted', (roofs) => setBill(roofs.bills[0]!.partnerBillId, { del_flag: 1 }), 'BILL_GONE'],
      [
        'settled by a freeze',
        (roofs) => setBill(roofs.bills[0]!.partnerBillId, { freeze_amount: '110.00' }),
        'SETTLED',
      ],
      [
        'with a failed pre-rent check',
        (roofs) =>
          world.store.change(
            sql`UPDATE ${Differences} SET ${Differences.preRentCheckResult} = 'FAIL'
                 WHERE ${Differences.partnerBillId} = ${roofs.bills[0]!.partnerBillId}`,
          ),
        'PRE_RENT_FAILED',
      ],
    ];
    for (const [title, spoil, reason] of spoilers) {
      it(`DEC-11 ${title}: left out if a filter selected it`, async () => {
        const roofs = await makePayableRoofs(world);
        const session = await openSession(world, roofs);
        await ask(world, `/payment-sessions/${session.id}/bills`);
        await spoil(roofs);
        const submitted = await ask(world, `/payment-sessions/${session.id}/submit`);
        await build(roofs);
        const submit = {
          sessionId: session.id,
          orderId: submitted.paymentOrderId,
          versionId: submitted.paymentOrderVersionId,
        };
        expect(await selectionOf(submit)).to.deep.include({
          chosen: 1,
          named: 0,
          dropped: [{ reason, bills: 1 }],
        });
        expect(await stateOf(world.store, submit)).to.deep.include({
          version: 'PUBLISHED',
          locks: { ACTIVE: 1 },
        });
      });

      it(`DEC-11 LCK-3 ${title}: fails the build if it was selected by its id`, async () => {
        const roofs = await makePayableRoofs(world);
        const session = await openSession(world, roofs);
        await ask(world, `/payment-sessions/${session.id}/bills`, selectedById(roofs, [0, 1]).selection);
        await spoil(roofs);
        const submitted = await ask(world, `/payment-sessions/${session.id}/submit`);
        await build(roofs);
        const submit = {
          sessionId: session.id,
          orderId: submitted.paymentOrderId,
          versionId: submitted.paymentOrderVersionId,
        };
        const state = await stateOf(world.store, submit);
        expect(state).to.deep.include({
          session: 'SUBMIT_FAILED',
          version: 'BUILD_FAILED',
          failureCode: 'NAMED_BILL_NOT_PAYABLE',
          releases: { BUILD_FAILED: TaskStatus.PENDING },
        });
        expect((await buildTask(submit)).errorMessage).to.contain(reason);
        await world.drain(roofs.partnerOrgId);
        expect((await stateOf(world.store, submit)).releases).to.deep.equal({
          BUILD_FAILED: TaskStatus.SUCCESS,
        });
      });
    }

    // Each case: title, the selection (`{}` by filter, `null` by ids), and the code with which the build fails.
    for (const [how, selection, failureCode] of [
      ['by a filter', {}, 'NOTHING_TO_PAY'],
      ['by their ids', null, 'NAMED_BILL_NOT_PAYABLE'],
    ] as const)
      it(`DEC-11 DEC-20 if the payment flow is disabled after the bills were selected ${how}, no bill of the partner is reserved`, async () => {
        const roofs = await makePayableRoofs(world);
        const submit = await submitAll(world, roofs, selection === null ? selectedById(roofs, [0, 1]) : {});
        await world.store.changeExactly(
          1,
          'switching the payment flow off',
          sql`UPDATE ${Partners} SET ${Partners.paymentFlow} = 'DISABLED'
               WHERE ${Partners.partnerOrgId} = ${roofs.partnerOrgId}`,
        );
        await build(roofs);
        expect(await stateOf(world.store, submit)).to.deep.include({
          version: 'BUILD_FAILED',
          failureCode,
          locks: {},
        });
        if (selection === null) expect((await buildTask(submit)).errorMessage).to.contain('NOT_APPLICABLE');
        else
          expect((await selectionOf(submit)).dropped).to.deep.equal([{ reason: 'NOT_APPLICABLE', bills: 2 }]);
      });

    it('DEC-11 DEC-10 a build without any remaining bill fails', async () => {
      const roofs = await makePayableRoofs(world, { stations: 1 });
      const submit = await submitAll(world, roofs);
      await setBill(roofs.bills[0]!.partnerBillId, { partner_query_status: 'UNQUALIFIED' });
      await build(roofs);
      expect(await stateOf(world.store, submit)).to.deep.include({
        session: 'SUBMIT_FAILED',
        version: 'BUILD_FAILED',
        failureCode: 'NOTHING_TO_PAY',
      });
    });

    it('PAY-2 DEC-10 a failed selection can be submitted again: with the next version and attempt, and with the bills that were left out', async () => {
      const roofs = await makePayableRoofs(world, { stations: 1 });
      const submit = await submitAll(world, roofs);
      const { partnerBillId } = roofs.bills[0]!;
      await setBill(partnerBillId, { partner_query_status: 'UNQUALIFIED' });
      await world.drain(roofs.partnerOrgId);
      await setBill(partnerBillId, { partner_query_status: 'VERIFIED' });
      const again = await ask(world, `/payment-sessions/${submit.sessionId}/submit`);
      expect(again.paymentOrderId).to.equal(submit.orderId);
      await world.drain(roofs.partnerOrgId);
      const versions = await world.store.many(
        sql`SELECT ${Versions.targetDataVersion} number, ${Versions.submitAttempt} attempt,
                   ${Versions.versionBuildStatus} status, ${Versions.submitToken.as('token')}
              FROM ${Versions} WHERE ${Versions.paymentOrderId} = ${submit.orderId} ORDER BY ${Versions.id}`,
      );
      expect(versions.map(({ token, ...version }) => version)).to.deep.equal([
        { number: '1', attempt: 1, status: 'BUILD_FAILED' },
        { number: '2', attempt: 2, status: 'PUBLISHED' },
      ]);
      expect(versions[0]!.token, 'each submit has a token of its own').not.to.equal(versions[1]!.token);
      const session = await world.store.one(
        sql`SELECT ${Sessions.failurePhase} phase, ${Sessions.failureReason} reason FROM ${Sessions}
             WHERE ${Sessions.id} = ${submit.sessionId}`,
      );
      expect(session, 'the earlier failure is over').to.deep.equal({ phase: null, reason: null });
    });
  });

  describe('conflicts', () => {
    it('PAY-3 DEC-12 DEC-11 PAY-9 a bill that another order has already locked is left out, and the reason names that order', async () => {
      const roofs = await makePayableRoofs(world);
      const first = await submitAll(world, roofs, selectedById(roofs, [0]));
      const second = await submitAll(world, roofs);
      await build(roofs);
      const states = await Promise.all([first, second].map((one) => stateOf(world.store, one)));
      expect(states.map((state) => state.version)).to.deep.equal(['PUBLISHED', 'PUBLISHED']);
      expect(await selectionOf(second)).to.deep.include({
        chosen: 1,
        named: 0,
        dropped: [{ reason: `LOCKED_BY_ORDER:${first.orderId}`, bills: 1 }],
      });
    });

    it('PAY-3 DEC-11 if it was selected by its id, the build fails at once and names that order', async () => {
      const roofs = await makePayableRoofs(world);
      const first = await submitAll(world, roofs, selectedById(roofs, [0]));
      const second = await submitAll(world, roofs, selectedById(roofs, [0, 1]));
      await build(roofs);
      const { errorCode, errorMessage, retryCount, maxRetryCount } = await buildTask(second);
      expect([errorCode, retryCount]).to.deep.equal(['BILL_LOCK_CONFLICT', maxRetryCount]);
      expect(errorMessage).to.contain(`LOCKED_BY_ORDER:${first.orderId}`);
      const [version] = await listOrderVersions(world.store, second.orderId);
      expect(errorTextIn('zh', version!.failureMessage, version!.failureValues)).to.contain(
        `不能加入付款单：已在其他付款单中（${first.orderId}）`,
      );
      expect((await stateOf(world.store, second)).releases).to.deep.equal({
        BUILD_FAILED: TaskStatus.PENDING,
      });
    });

    it('DEC-12 two partners that share a station cannot both reserve the same month', async () => {
      const ours = await makePayableRoofs(world, { stations: 1 });
      const theirs = await makePayableRoofs(world, { stations: 1 });
      const first = await submitAll(world, ours);
      const second = await submitAll(world, theirs);
      // Simulate two mappings to the same platform station.
      const { platformStationId } = ours.bills[0]!;
      await world.store.change(
        sql`UPDATE ${SessionBills} SET ${SessionBills.platformStationId} = ${platformStationId}
             WHERE ${SessionBills.sessionId} = ${second.sessionId}`,
      );
      await world.store.change(
        sql`UPDATE ${Differences} SET ${Differences.stationId} = ${platformStationId}
             WHERE ${Differences.partnerBillId} = ${theirs.bills[0]!.partnerBillId}`,
      );
      await build(ours);
      await build(theirs);
      expect((await stateOf(world.store, first)).version).to.equal('PUBLISHED');
      expect((await selectionOf(second)).dropped).to.deep.equal([
        { reason: `LOCKED_BY_ORDER:${first.orderId}`, bills: 1 },
      ]);
    });
  });

  describe('bills that are being processed', () => {
    it('DEC-24 DEC-11 a bill cannot be reserved while a push of it is being processed', async () => {
      const roofs = await makePayableRoofs(world);
      const submit = await submitAll(world, roofs);
      await acceptPush(world.store, roofs.partnerOrgId, [
        { mapping: roofs.mappings[0]!, bills: [bill(JANUARY, { rent: '100.00' })] },
      ]);
      await build(roofs);
      expect((await selectionOf(submit)).dropped).to.deep.equal([{ reason: 'WORK_UNDER_WAY', bills: 1 }]);
    });

    it('DEC-24 a push of another month of the same station does not prevent the reservation', async () => {
      const roofs = await makePayableRoofs(world, { stations: 1, months: [JANUARY] });
      const submit = await submitAll(world, roofs);
      await acceptPush(world.store, roofs.partnerOrgId, [
        { mapping: roofs.mappings[0]!, bills: [bill(FEBRUARY)] },
      ]);
      await build(roofs);
      expect((await stateOf(world.store, submit)).locks).to.deep.equal({ ACTIVE: 1 });
    });

    it('DEC-24 a push that is completely processed does not prevent the reservation', async () => {
      const roofs = await makePayableRoofs(world, { stations: 1 });
      const submit = await submitAll(world, roofs);
      await acceptPush(world.store, roofs.partnerOrgId, [
        { mapping: roofs.mappings[0]!, bills: [bill(FEBRUARY)] },
      ]);
      await world.stages.turnsUpTo('bill-snapshot', roofs.partnerOrgId);
      await build(roofs);
      expect((await stateOf(world.store, submit)).locks).to.deep.equal({ ACTIVE: 1 });
    });

    for (const stage of ['bill-station', 'income-diff', 'account-shard'] as const)
      it(`DEC-24 DEC-11 a new push that has passed ${stage} is still being processed`, async () => {
        const roofs = await makePayableRoofs(world, { stations: 1 });
        const submit = await submitAll(world, roofs);
        await acceptPush(world.store, roofs.partnerOrgId, [
          { mapping: roofs.mappings[0]!, bills: [bill(JANUARY)] },
        ]);
        await world.stages.turnsUpTo(stage, roofs.partnerOrgId);
        // Verify the bill immediately, so that only the unfinished work keeps it from being paid.
        await setBill(roofs.bills[0]!.partnerBillId, { partner_query_status: 'VERIFIED' });
        await build(roofs);
        expect((await selectionOf(submit)).dropped).to.deep.equal([{ reason: 'WORK_UNDER_WAY', bills: 1 }]);
      });

    /**
     * After a new push, the row's place and the unfinished task each keep the bill from being paid, even without the
     * other. The push runs through the stage `upTo`. Then its row is moved from the place `from` to the place `to`, and
     * the waiting task of `stage` gets the `changes`.
     */
    for (const [title, upTo, from, to, stage, changes] of [
      [
        'a row whose difference has failed',
        'bill-station',
        Place.DIFF_PENDING,
        Place.DIFF_FAILED,
        'income-diff',
        { status: TaskStatus.FAILED, retryCount: Tasks.maxRetryCount },
      ],
      [
        'the account task of a push, wherever its rows are',
        'income-diff',
        Place.ACCOUNT_PENDING,
        Place.CURRENT,
        'account-shard',
        // This changes nothing that matters: the task stays PENDING.
        { updateTime: sql`NOW(3)` },
      ],
    ] as const)
      it(`DEC-24 ${title} counts as being processed`, async () => {
        const roofs = await makePayableRoofs(world, { stations: 1 });
        const submit = await submitAll(world, roofs);
        await acceptPush(world.store, roofs.partnerOrgId, [
          { mapping: roofs.mappings[0]!, bills: [bill(JANUARY)] },
        ]);
        await world.stages.turnsUpTo(upTo, roofs.partnerOrgId);
        await setBill(roofs.bills[0]!.partnerBillId, { partner_query_status: 'VERIFIED' });
        await world.store.changeExactly(
          1,
          'moving a row',
          sql`UPDATE ${places} JOIN ${pushes} ON ${pushes.pushId} = ${places.pushId} SET ${places.place} = ${to}
               WHERE ${pushes.partnerOrgId} = ${roofs.partnerOrgId} AND ${places.place} = ${from}`,
        );
        await changeTasks(
          world.store,
          { stage, partnerOrgId: roofs.partnerOrgId, status: [TaskStatus.PENDING, TaskStatus.FAILED] },
          changes,
        );
        await build(roofs);
        expect((await selectionOf(submit)).dropped).to.deep.equal([{ reason: 'WORK_UNDER_WAY', bills: 1 }]);
      });

    it('DEC-24 a bill is being processed while an account task that names its difference is unfinished', async () => {
      const roofs = await makePayableRoofs(world);
      const submit = await submitAll(world, roofs);
      const { partnerBillId, acceptNo } = roofs.bills[0]!;
      const verdict = { partnerBillId, acceptNo, partnerQueryStatus: 'VERIFIED' };
      // Only a verification that changes the verdict requests an account task.
      await setBill(partnerBillId, { partner_query_status: 'NOT_VERIFIED' });
      await ask(world, '/verifications', verdict);
      await build(roofs);
      expect((await selectionOf(submit)).dropped).to.deep.equal([{ reason: 'WORK_UNDER_WAY', bills: 1 }]);
    });

    it('DEC-24 DEC-11 a push, a change of our bill and a refresh count while their task waits, runs or has failed, and only for their month', async () => {
      const { store } = world;
      const roofs = await makePayableRoofs(world, { stations: 1, months: [JANUARY, FEBRUARY] });
      const { partnerOrgId } = roofs;
      const { sessionId } = await submitAll(world, roofs);
      const { platformStationId, partnerBillId, acceptNo } = roofs.bills[0]!;
      // For each stage, a request that creates a task of this stage for the bill of January.
      const causes = {
        'account-shard': () =>
          ask(world, '/verifications', {
            partnerBillId,
            acceptNo,
            partnerQueryStatus: 'UNQUALIFIED',
            reason: 'wrong roof',
          }),
        'income-diff': () =>
          ask(world, '/platform-bills', {
            partnerOrgId,
            bills: [{ platformStationId, billYearMonth: JANUARY, rent: '7.00' }],
          }),
        'bill-station': () =>
          acceptPush(store, partnerOrgId, [{ mapping: roofs.mappings[0]!, bills: [bill(JANUARY)] }]),
      };
      for (const [stage, cause] of Object.entries(causes)) {
        await cause();
        const { id } = await getTask(store, { partnerOrgId, stage, status: TaskStatus.PENDING });
        for (const status of ['PENDING', 'RUNNING', 'FAILED', 'SUCCESS'] as const) {
          await changeTasks(store, { id }, { status: TaskStatus[status] });
          const found = (await listReservableBills(store, sessionId, [platformStationId]))
            .filter(({ obstacles }) => obstacles.includes('WORK_UNDER_WAY'))
            .map((one) => one.partnerBillId);
          expect(found, `${stage} ${status}`).to.deep.equal(status === 'SUCCESS' ? [] : [partnerBillId]);
        }
      }
    });

    it('DEC-24 a list reads the unfinished tasks once, and not for each of its bills', async () => {
      const { store } = world;
      const roofs = await makePayableRoofs(world, { stations: 20 });
      const { partnerOrgId } = roofs;
      const { sessionId } = await submitAll(world, roofs);
      const countReads = async () => {
        const before = await countRowsRead(store);
        await world.plane.ask('GET', `/partner-bills?partnerOrgId=${partnerOrgId}&state=TO_PAY`);
        await world.plane.ask('GET', `/payment-sessions/${sessionId}/candidates`);
        return (await countRowsRead(store)) - before;
      };
      const withoutWork = await countReads();
      const codes = Array.from({ length: 500 }, (_, at) => `backlog ${at}`);
      await makeTasks(store, codes, { stage: 'account-shard', partner_org_id: partnerOrgId });
      const withWork = await countReads();
      await changeTasks(store, { partnerOrgId, stage: 'account-shard' }, { status: TaskStatus.SUCCESS });
      expect(withWork - withoutWork).to.be.below(30 * codes.length);
    });

    it('DEC-11 DEC-24 if a bill that was selected by its id is being processed, the build fails and succeeds after a retry', async () => {
      const roofs = await makePayableRoofs(world, { stations: 1 });
      const submit = await submitAll(world, roofs, selectedById(roofs, [0]));
      await acceptPush(world.store, roofs.partnerOrgId, [
        { mapping: roofs.mappings[0]!, bills: [bill(JANUARY)] },
      ]);
      await build(roofs);
      const waiting = await buildTask(submit);
      expect([waiting.status, waiting.errorCode, waiting.retryCount]).to.deep.equal([
        TaskStatus.FAILED,
        'NAMED_BILL_NOT_PAYABLE',
        1,
      ]);
      expect(await stateOf(world.store, submit)).to.deep.include({
        version: 'BUILDING',
        session: 'SUBMITTING',
      });
      // Finish the push, and verify the bill again, because the push has ended its verification.
      await world.stages.turnsUpTo('bill-snapshot', roofs.partnerOrgId);
      const { acceptNo } = await world.store.one<{ acceptNo: string }>(
        sql`SELECT ${pick(PartnerBills, 'acceptNo')} FROM ${PartnerBills}
             WHERE ${PartnerBills.id} = ${roofs.bills[0]!.partnerBillId}`,
      );
      await verify(world, [{ ...roofs.bills[0]!, acceptNo }]);
      await makeDue(submit);
      await build(roofs);
      expect((await stateOf(world.store, submit)).version).to.equal('PUBLISHED');
    });
  });

  describe('failed builds', () => {
    it('LCK-3 LCK-27 a build releases nothing while it can be retried; after the last attempt it releases its bills', async () => {
      const roofs = await makePayableRoofs(world, { stations: 2 });
      const submit = await submitAll(world, roofs, { ...selectedById(roofs, [0, 1]), batchSize: 1 });
      // The first station is reserved. This unfinished push makes each of the three attempts fail at the second one.
      await acceptPush(world.store, roofs.partnerOrgId, [
        { mapping: roofs.mappings[1]!, bills: [bill(JANUARY)] },
      ]);
      for (const attempt of [1, 2]) {
        await build(roofs);
        expect((await buildTask(submit)).retryCount).to.equal(attempt);
        expect(await stateOf(world.store, submit)).to.deep.include({
          version: 'BUILDING',
          session: 'SUBMITTING',
          locks: { RESERVED: 1 },
          releases: {},
        });
        await makeDue(submit);
      }
      await build(roofs);
      expect(await stateOf(world.store, submit)).to.deep.include({
        version: 'BUILD_FAILED',
        session: 'SUBMIT_FAILED',
        failureCode: 'NAMED_BILL_NOT_PAYABLE',
        locks: { RESERVED: 1 },
        releases: { BUILD_FAILED: TaskStatus.PENDING },
      });
      await world.drain(roofs.partnerOrgId);
      expect(await stateOf(world.store, submit)).to.deep.include({
        locks: { RELEASED: 1 },
        releases: { BUILD_FAILED: TaskStatus.SUCCESS },
      });
    });

    it('LCK-3 MON-11 the task of a submit that was given up ends with its error, also if 0.7.0 has left it failed', async () => {
      const roofs = await makePayableRoofs(world, { stations: 1 });
      const submit = await submitAll(world, roofs);
      await setBill(roofs.bills[0]!.partnerBillId, { partner_query_status: 'UNQUALIFIED' });
      await world.drain(roofs.partnerOrgId);
      const ended = { status: TaskStatus.CANCELLED, errorCode: 'NOTHING_TO_PAY' };
      const { id, taskCode, ...task } = await buildTask(submit);
      expect(task).to.include(ended);
      const { items } = await ask(world, '/tasks/run', { stage: 'payment-submit', taskCode });
      expect(items[0]!.outcome).to.equal('SKIPPED');

      // A phase of a published order can be retried, so its task stays.
      const other = await makePayableRoofs(world, { stations: 1 });
      const published = await submitAll(world, other);
      await world.drain(other.partnerOrgId);
      const laterPhase = { taskCode: submitTaskCode(published.versionId, 'AUDIT_PLAN') };
      const failed = { status: TaskStatus.FAILED, retryCount: Tasks.maxRetryCount };
      for (const which of [{ id }, laterPhase]) await changeTasks(world.store, which, failed);
      await requestConversion(world.store, 'end-failed-submits');
      await runConversion(world.engine, endFailedSubmits());
      expect(await buildTask(submit)).to.include(ended);
      expect(await getTask(world.store, laterPhase)).to.include({ status: TaskStatus.FAILED });
      await changeTasks(world.store, laterPhase, { status: TaskStatus.SUCCESS });
    });

    it('PAY-3 a build fails if a selected bill is missing from its version', async () => {
      const roofs = await makePayableRoofs(world);
      const submit = await submitAll(world, roofs);
      await world.step('payment-submit', roofs.partnerOrgId);
      await world.store.change(
        sql`DELETE FROM ${OrderBills} WHERE ${OrderBills.partnerBillId} = ${roofs.bills[0]!.partnerBillId}`,
      );
      await build(roofs);
      expect((await buildTask(submit)).errorCode).to.equal('RESERVED_LOCK_INCOMPLETE');
    });

    it('PAY-3 LCK-3 RESERVED_LOCK_INCOMPLETE ends the submit immediately', async () => {
      const roofs = await makePayableRoofs(world, { stations: 2 });
      const submit = await submitAll(world, roofs, { batchSize: 1 });
      const claimed = await claim(
        { ...world.stages, engine: world.engine },
        'payment-submit',
        roofs.partnerOrgId,
      );
      // The first batch reserves its bills. Then delete a lock, which no operation of the system does.
      const handler = world.engine.handlers.get('payment-submit')!;
      await workDirectly(world.store, handler, claimed);
      await world.store.change(sql`DELETE FROM ${Locks} WHERE ${Locks.paymentOrderId} = ${submit.orderId}`);
      await unclaim(world.store, claimed);
      await build(roofs);
      const { errorCode, retryCount, maxRetryCount } = await buildTask(submit);
      expect([errorCode, retryCount]).to.deep.equal(['RESERVED_LOCK_INCOMPLETE', maxRetryCount]);
      const { phases, ...state } = await stateOf(world.store, submit);
      expect(state).to.deep.include({
        version: 'BUILD_FAILED',
        session: 'SUBMIT_FAILED',
        releases: { BUILD_FAILED: TaskStatus.PENDING },
      });
      expect(phases.BUILD, 'the batch says what broke, and so do version and session').to.equal('FAILED');
      const messages = await world.store.one(
        row<Record<string, string>>(
          sql`SELECT ${batch.lastErrorMessage} batch, ${versionTable.failureMessage} version,
                     ${sessions.failureReason} session
                FROM ${batch}
                JOIN ${versionTable} ON ${versionTable.id} = ${batch.paymentOrderVersionId}
                JOIN ${sessions} ON ${sessions.id} = ${versionTable.sessionId}
               WHERE ${batch.paymentOrderVersionId} = ${submit.versionId} AND ${batch.batchPhase} = 'BUILD'`,
        ),
      );
      for (const [where, text] of Object.entries(messages))
        expect(text, where).to.contain('Of 2 bills 2 are built, 1 reserved and 0 kept');
    });

    it('LCK-3 ENG-11 a build that has crashed its process three times fails permanently, and its bills are released', async () => {
      const roofs = await makePayableRoofs(world, { stations: 1 });
      const submit = await submitAll(world, roofs);
      const stages = { ...world.stages, engine: world.engine };
      // A task that is still claimed when the lease of its slot ends counts as crashed.
      for (let crash = 0; crash < 3; crash++) {
        const { right } = await claim(stages, 'payment-submit', roofs.partnerOrgId);
        await endLease(world.store, right);
      }
      await build(roofs);
      expect((await buildTask(submit)).errorCode).to.equal('CRASHED');
      expect(await stateOf(world.store, submit)).to.deep.include({
        version: 'BUILD_FAILED',
        failureCode: 'CRASHED',
        session: 'SUBMIT_FAILED',
        releases: { BUILD_FAILED: TaskStatus.PENDING },
      });
    });

    it('LCK-3 DEC-10 LCK-27 a build that an operator cancels fails permanently, and its bills are released', async () => {
      const roofs = await makePayableRoofs(world, { stations: 1 });
      const submit = await submitAll(world, roofs);
      await ask(world, `/tasks/${submitTaskCode(submit.versionId, 'BUILD')}/cancel`, {
        reason: 'wrong month',
      });
      expect(await stateOf(world.store, submit)).to.deep.include({
        version: 'BUILD_FAILED',
        failureCode: 'CANCELLED',
        releases: { BUILD_FAILED: TaskStatus.PENDING },
      });
    });

    it('LCK-3 running a failed submit again has no effect', async () => {
      const roofs = await makePayableRoofs(world, { stations: 1 });
      const submit = await submitAll(world, roofs);
      await setBill(roofs.bills[0]!.partnerBillId, { partner_query_status: 'UNQUALIFIED' });
      await build(roofs);
      await setBill(roofs.bills[0]!.partnerBillId, { partner_query_status: 'VERIFIED' });
      // Make the task due, as a manual run does with a task that a process of 0.7.0 has left failed.
      await changeTasks(
        world.store,
        { taskCode: submitTaskCode(submit.versionId, 'BUILD') },
        { status: TaskStatus.FAILED, manuallyDue: 1, nextExecuteTime: sql`NOW(3)` },
      );
      await build(roofs);
      expect((await buildTask(submit)).errorCode).to.equal('SUBMIT_GIVEN_UP');
      expect(await locksOf(world.store, submit.orderId)).to.deep.equal([]);
      expect((await stateOf(world.store, submit)).version).to.equal('BUILD_FAILED');
    });
  });
});
