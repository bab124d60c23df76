/**
 * A bill with a deduction is paid only after its pre-rent check, whatever the reason for a missing check is (ACC-16).
 *
 * The check passes if a station's pre-rent covers its deduction. `makePayableRoofs` creates a partner with verified bills
 * of which nothing is paid yet: by default two stations with one bill each for January 2026. Each bill has 110.00 to
 * pay (rent 120.00 - deduction 10.00). Its default pre-rent is 100.00. No worker runs by itself: `world.drain` runs
 * all due work of submits, releases, accounts and snapshots. The whole database is inspected after the last test, so a
 * test that damages rows repairs them at its end.
 */

import { expect } from 'chai';
import { TaskStatus } from '../../../src/domain/tasks/task-status.ts';
import { IncomeDifference } from '../../../src/store/entities/difference.ts';
import { alias, sql } from '../../../src/store/statement.ts';
import { markManuallyDue } from '../../../src/store/tasks/waiting-tasks.ts';
import { confirmingBills, confirmingFlow } from '../../support/api/confirming.ts';
import { assertNoFindings } from '../../support/checks/verify.ts';
import { Differences, type Partners, type PushedRows, Snapshots } from '../../support/database/tables.ts';
import { listTasks } from '../../support/engine/tasks.ts';
import { type Columns, makeMapping, makePropStation } from '../../support/rows/factory.ts';
import {
  ask,
  JANUARY,
  listPushedBills,
  makePayableRoofs,
  openPayments,
  openSession,
  type PayableRoofs,
  type Payments,
  stateOf,
  submitAll,
  verify,
} from '../../support/worlds/payments.ts';
import { acceptPush, bill, makeStagedPartner, placesByRow } from '../../support/worlds/stages.ts';

const diff = alias(IncomeDifference, 'd');

/** Each bill has a deduction of 10.00. */
const ENOUGH = { pre_rent: '10.00' } satisfies Columns<typeof PushedRows>;
const TOO_LITTLE = { pre_rent: '9.99' } satisfies Columns<typeof PushedRows>;

describe('payment: pre-rent check', () => {
  let world: Payments;
  before(async () => {
    world = await openPayments();
  });
  after(async () => {
    await assertNoFindings(world.store);
    await world.close();
  });

  const checksOf = (partnerOrgId: string) =>
    world.store.many(
      sql`SELECT ${diff.preRentCheckResult.as('result')}, ${diff.paymentStatus.as('status')},
                 ${diff.currentPayable.as('payable')}
            FROM ${diff} WHERE ${diff.partnerOrgId} = ${partnerOrgId} ORDER BY ${diff.stationId}, ${diff.shareMonth}`,
    );
  /**
   * Deletes the results of the checks. Data that is older than this rule has none, and neither have bills whose work
   * was lost.
   */
  const forgetChecks = (partnerOrgId: string) =>
    world.store.change(
      sql`UPDATE ${Differences} SET ${Differences.preRentCheckResult} = NULL
           WHERE ${Differences.partnerOrgId} = ${partnerOrgId}`,
    );
  /** Selects all bills of the partner by their ids, and returns the reason for each one that is refused. */
  const reasonsAgainst = async (roofs: Pick<PayableRoofs, 'partnerOrgId' | 'months'>) => {
    const session = await openSession(world, roofs);
    const partnerBillIds = (await listPushedBills(world.store, roofs.partnerOrgId)).map(
      (one) => one.partnerBillId,
    );
    const { body } = await world.plane.ask('POST', `/payment-sessions/${session.id}/bills`, {
      partnerBillIds,
    });
    return (body.faults ?? []).map((fault) => fault.reason);
  };
  /** Verifies bills that differ from our own bills, or for which we have no bill. This needs a reason. */
  const verifyWithReason = async (partnerOrgId: string) => {
    const verifications = (await listPushedBills(world.store, partnerOrgId)).map(
      ({ partnerBillId, acceptNo }) => ({
        partnerBillId,
        acceptNo,
        partnerQueryStatus: 'VERIFIED',
        reason: 'looked at',
      }),
    );
    await confirmingBills({ verifications }, (sent) => ask(world, '/verifications', sent));
    await world.drain(partnerOrgId);
  };
  const setFlow = async (partnerOrgId: string, paymentFlow: string) => {
    const answer = await confirmingFlow({ paymentFlow }, (sent) =>
      world.plane.ask('PUT', `/partners/${partnerOrgId}`, sent),
    );
    expect(answer.status).to.equal(200);
  };

  describe('after which changes a refresh makes the check', () => {
    const table: [what: string, amounts: Columns<typeof PushedRows>, result: string, reasons: string[]][] = [
      ['enough pre-rent', ENOUGH, 'PASS', []],
      ['too little pre-rent', TOO_LITTLE, 'FAIL', ['PRE_RENT_FAILED']],
    ];
    for (const [what, amounts, result, reasons] of table) {
      it(`ACC-16 DIF-6 DEC-20 after the payment flow is enabled: ${what}, ${result}`, async () => {
        const options = {
          stations: 1,
          partner: { payment_flow: 'DISABLED' } satisfies Columns<typeof Partners>,
          bill: amounts,
          verified: false,
        };
        const roofs = await makePayableRoofs(world, options);
        await setFlow(roofs.partnerOrgId, 'ENABLED');
        await world.stages.turn('account-full', roofs.partnerOrgId);
        expect((await checksOf(roofs.partnerOrgId))[0]!.result).to.equal(result);
        await verify(world, roofs.bills);
        expect(await reasonsAgainst(roofs)).to.deep.equal(reasons);
      });

      it(`ACC-16 DEC-3 after the mapping is completed and the bills are retried: ${what}, ${result}`, async () => {
        const { partnerOrgId } = await makeStagedPartner(world.store);
        const mapping = await makeMapping(world.store, partnerOrgId, { platform_station_id: null });
        const pushed = await acceptPush(world.store, partnerOrgId, [
          { mapping, bills: [bill(JANUARY, amounts)] },
        ]);
        await world.stages.turnsUpTo('bill-snapshot', partnerOrgId);
        expect(await placesByRow(world.store, pushed.pushId)).to.deep.equal(['DIFF_FAILED']);
        await ask(world, '/station-mappings', {
          partnerOrgId,
          partnerStationNo: mapping.partnerStationNo,
          platformStationId: await makePropStation(world.store),
        });
        const failed = await listTasks(world.store, {
          partnerOrgId,
          stage: 'income-diff',
          status: TaskStatus.FAILED,
        });
        await markManuallyDue(
          world.store,
          failed.map((task) => task.id),
        );
        await world.stages.turnsUpTo('bill-snapshot', partnerOrgId);
        expect((await checksOf(partnerOrgId))[0]!.result).to.equal(result);
        await verifyWithReason(partnerOrgId);
        expect(await reasonsAgainst({ partnerOrgId, months: [JANUARY] })).to.deep.equal(reasons);
      });
    }

    it('ACC-16 DEC-20 VER-15 after a verification, whether the bill has a result or not', async () => {
      const roofs = await makePayableRoofs(world, { verified: false, bill: TOO_LITTLE });
      // Both bills would fail the check. The first gets a stored PASS, and the second no result.
      await world.store.change(
        sql`UPDATE ${Differences}
               SET ${Differences.preRentCheckResult} = IF(${Differences.stationId} = ${roofs.mappings[0]!.platformStationId!}, 'PASS', NULL)
             WHERE ${Differences.partnerOrgId} = ${roofs.partnerOrgId}`,
      );
      await verify(world, roofs.bills);
      expect((await checksOf(roofs.partnerOrgId)).map((row) => row.result)).to.deep.equal(['FAIL', 'FAIL']);
    });

    it('ACC-16 after a change of our own bill', async () => {
      const roofs = await makePayableRoofs(world, { stations: 1, bill: TOO_LITTLE });
      await forgetChecks(roofs.partnerOrgId);
      const ours = {
        platformStationId: roofs.mappings[0]!.platformStationId,
        billYearMonth: JANUARY,
        rent: '7.00',
      };
      await ask(world, '/platform-bills', { partnerOrgId: roofs.partnerOrgId, bills: [ours] });
      for (const stage of ['income-diff', 'account-shard', 'bill-snapshot'] as const)
        await world.turn(stage, roofs.partnerOrgId);
      expect((await checksOf(roofs.partnerOrgId)).map((row) => row.result)).to.deep.equal(['FAIL']);
    });
  });

  describe('without a pre-rent check', () => {
    it('ACC-16 after the payment flow is enabled again, a verified bill cannot be selected until the refresh has made the check', async () => {
      const roofs = await makePayableRoofs(world, { stations: 1 });
      await forgetChecks(roofs.partnerOrgId);
      await setFlow(roofs.partnerOrgId, 'DISABLED');
      await world.stages.turn('account-full', roofs.partnerOrgId);
      await setFlow(roofs.partnerOrgId, 'ENABLED');
      expect(await reasonsAgainst(roofs)).to.deep.equal(['NOT_APPLICABLE']);
      await world.stages.turn('account-full', roofs.partnerOrgId);
      expect(await checksOf(roofs.partnerOrgId)).to.deep.equal([
        { result: 'PASS', status: 'PAYABLE', payable: '110.00' },
      ]);
      await world.turn('bill-snapshot', roofs.partnerOrgId);
    });

    it('ACC-16 DEC-11 DEC-20 a bill without the check cannot be selected: a filter leaves it out, and by its id it is refused', async () => {
      const roofs = await makePayableRoofs(world, { stations: 2 });
      const session = await openSession(world, roofs);
      await world.store.change(
        sql`UPDATE ${Snapshots} SET ${Snapshots.preRentCheckResult} = NULL
             WHERE ${Snapshots.platformStationId} = ${roofs.mappings[0]!.platformStationId!}`,
      );
      const chosen = await ask(world, `/payment-sessions/${session.id}/bills`, {});
      expect(chosen.selection.chosen).to.equal(1);
      expect(await reasonsAgainst(roofs)).to.deep.equal(['PRE_RENT_NOT_CHECKED']);
      await world.store.change(
        sql`UPDATE ${Snapshots} SET ${Snapshots.preRentCheckResult} = 'PASS'
             WHERE ${Snapshots.platformStationId} = ${roofs.mappings[0]!.platformStationId!}`,
      );
    });

    it('ACC-16 DEC-11 DEC-20 a selected bill without the check cannot be reserved', async () => {
      const roofs = await makePayableRoofs(world, { stations: 2 });
      const submit = await submitAll(world, roofs);
      await world.store.change(
        sql`UPDATE ${Differences} SET ${Differences.preRentCheckResult} = NULL
             WHERE ${Differences.stationId} = ${roofs.mappings[0]!.platformStationId!}`,
      );
      await world.drain(roofs.partnerOrgId);
      expect((await stateOf(world.store, submit)).locks).to.deep.equal({ ACTIVE: 1 });
      const { body } = await world.plane.ask('GET', `/payment-sessions/${submit.sessionId}`);
      expect(body.selection.dropped).to.deep.equal([{ reason: 'PRE_RENT_NOT_CHECKED', bills: 1 }]);
      // The refresh after this verdict makes the missing check again.
      await verify(world, [roofs.bills[0]!], 'UNQUALIFIED');
    });

    it('ACC-16 DEC-11 a bill without a deduction needs no check', async () => {
      const roofs = await makePayableRoofs(world, { stations: 1, bill: { deduction_amount: '0.00' } });
      await forgetChecks(roofs.partnerOrgId);
      const submit = await submitAll(world, roofs);
      await world.drain(roofs.partnerOrgId);
      expect((await stateOf(world.store, submit)).locks).to.deep.equal({ ACTIVE: 1 });
    });
  });

  it('ACC-16 DIF-5 a result belongs to one push: if the refresh of a newer push was cancelled, there is no result until the next refresh', async () => {
    const roofs = await makePayableRoofs(world, { stations: 1, bill: ENOUGH });
    const { partnerOrgId, mappings } = roofs;
    const more = bill(JANUARY, { ...ENOUGH, deduction_amount: '50.00' });
    await acceptPush(world.store, partnerOrgId, [{ mapping: mappings[0]!, bills: [more] }]);
    await world.stages.turnsUpTo('income-diff', partnerOrgId);
    const [task] = await listTasks(world.store, {
      partnerOrgId,
      stage: 'account-shard',
      status: TaskStatus.PENDING,
    });
    await ask(world, `/tasks/${encodeURIComponent(task!.taskCode)}/cancel`, { reason: 'not wanted' });
    expect((await checksOf(partnerOrgId))[0]!.result).to.equal(null);
    await verifyWithReason(partnerOrgId);
    expect((await checksOf(partnerOrgId))[0]!.result).to.equal('FAIL');
  });
});
