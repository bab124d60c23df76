/**
 * Changes our own bills while other work changes the same stations, in a forced order: the first transaction stops
 * just before its commit, and the second waits for it (ENG-16, ENG-17). In either order, the difference ledger must
 * agree with the bills of both sides in the end.
 *
 * Each test begins with one station whose January has a rent of 120.00 on both sides. `push` sends the partner's bill,
 * and `change` changes ours. `inOrder` starts the second piece of work, and lets the stopped one commit when the
 * second waits for it.
 */

import { expect } from 'chai';
import { writePlatformBills } from '../../src/actions/ledger/write-platform-bills.ts';
import type { StageName } from '../../src/domain/tasks/stage.ts';
import { IncomeDifference } from '../../src/store/entities/difference.ts';
import { PartnerBill } from '../../src/store/entities/income.ts';
import { alias, row, sql } from '../../src/store/statement.ts';
import { kindOf, lockGuards, platformStationGuard } from '../../src/store/tasks/guards.ts';
import { confirmingBills } from '../support/api/confirming.ts';
import { checkPlaces } from '../support/checks/recompute-places.ts';
import { assertNoFindings } from '../support/checks/verify.ts';
import { Guards, PlatformAccounts } from '../support/database/tables.ts';
import { holdRows, untilWaiting } from '../support/engine/engine.ts';
import {
  commitInOrder,
  type Stopped,
  stopCommand,
  stopStageWork,
} from '../support/faults/stopped-transactions.ts';
import { withGuardsTakenLate } from '../support/faults/while-waiting.ts';
import { listPushedBills, openPayments, type Payments, verify } from '../support/worlds/payments.ts';
import {
  listLedgerFaults,
  MATCHING_AMOUNTS,
  makePlatformWorld,
  type PlatformWorld,
} from '../support/worlds/platform-bills.ts';
import { acceptPush, bill, CHAIN, claim, unclaim } from '../support/worlds/stages.ts';

const partnerBill = alias(PartnerBill, 'b');
const difference = alias(IncomeDifference, 'd');

const JANUARY = '2026-01';

describe('control: platform bills, two changes at the same time', () => {
  let world: Payments;
  let own: PlatformWorld;
  before(async () => {
    world = await openPayments({ lockWaitTimeoutS: 30 });
  });
  after(() => world.close());
  beforeEach(async () => {
    own = await makePlatformWorld(world);
    await own.send({ bills: [own.bill(0, JANUARY)] });
    await push('120.00');
    await drain();
  });

  const push = (rent: string) =>
    acceptPush(world.store, own.partnerOrgId, [
      { mapping: own.stations[0]!, bills: [bill(JANUARY, { rent })] },
    ]);
  const change = (rent: string) => own.send({ bills: [own.bill(0, JANUARY, { ...MATCHING_AMOUNTS, rent })] });
  const drain = () => world.drain(own.partnerOrgId, CHAIN);

  /** Prepares the stage as the engine would, which needs a slot. Then does its work, and stops before the commit. */
  async function stopWork(stage: StageName): Promise<Stopped> {
    const first = await claim({ ...world.stages, engine: world.engine }, stage, own.partnerOrgId);
    await world.engine.handlers.get(stage)!.prepare?.(first.right);
    await unclaim(world.store, first);
    return stopStageWork(world, stage, own.partnerOrgId);
  }

  const inOrder = <T>(first: Stopped, second: () => Promise<T>) => commitInOrder(world.store, first, second);

  /** Changes our own bill and stops before the commit. */
  function stopChange(rent: string): Promise<Stopped> {
    const requested = {
      pointer: '/bills/0',
      platformStationId: own.stations[0]!.platformStationId!,
      billYearMonth: JANUARY,
      amounts: { ...MATCHING_AMOUNTS, rent },
    };
    const order = { partnerOrgId: own.partnerOrgId, requests: [requested], actor: 'test', traceId: '' };
    return stopCommand(world.store, (store) => writePlatformBills(store, order));
  }

  async function assertEnds(expected: { ours: string; theirs: string; verdict: string }): Promise<void> {
    await drain();
    const row = await world.store.one(
      sql`SELECT ${difference.platformRent} ours, ${difference.partnerRent} theirs,
                 ${partnerBill.partnerQueryStatus} verdict
            FROM ${difference} JOIN ${partnerBill} ON ${partnerBill.id} = ${difference.partnerBillId}
           WHERE ${difference.partnerOrgId} = ${own.partnerOrgId}`,
    );
    expect(row).to.deep.equal(expected);
    expect(await listLedgerFaults(world.store, own.partnerOrgId)).to.deep.equal([]);
    expect(await checkPlaces(world.store)).to.deep.equal([]);
    await assertNoFindings(world.store);
  }

  it('ENG-16 DIF-5 if a station commits first, the change finds its bill, and the difference contains both', async () => {
    await push('100.00');
    const station = await stopWork('bill-station');
    const answer = await inOrder(station, () => change('90.00'));
    expect(answer.status).to.equal(200);
    await assertEnds({ ours: '90.00', theirs: '100.00', verdict: 'NOT_VERIFIED' });
  });

  it('ENG-16 DIF-5 if a change commits first, the station waits for it, and the difference contains both', async () => {
    await push('100.00');
    const changed = await stopChange('90.00');
    await withGuardsTakenLate(() => inOrder(changed, () => world.turn('bill-station', own.partnerOrgId)));
    await assertEnds({ ours: '90.00', theirs: '100.00', verdict: 'NOT_VERIFIED' });
  });

  it('ENG-16 DIF-5 if the message of a push is compared first, the change follows with its own message', async () => {
    await push('100.00');
    await world.turn('bill-station', own.partnerOrgId);
    const message = await stopWork('income-diff');
    await inOrder(message, () => change('90.00'));
    await assertEnds({ ours: '90.00', theirs: '100.00', verdict: 'NOT_VERIFIED' });
  });

  it('ENG-16 DIF-5 if a change commits first, the waiting message of the push compares the changed bill', async () => {
    await push('100.00');
    await world.turn('bill-station', own.partnerOrgId);
    const changed = await stopChange('90.00');
    await inOrder(changed, () => world.turn('income-diff', own.partnerOrgId));
    await assertEnds({ ours: '90.00', theirs: '100.00', verdict: 'NOT_VERIFIED' });
  });

  it('ENG-16 DIF-5 if a message about our own bill is compared first, the next change still wins', async () => {
    await change('80.00');
    const message = await stopWork('income-diff');
    await inOrder(message, () => change('90.00'));
    await assertEnds({ ours: '90.00', theirs: '120.00', verdict: 'NOT_VERIFIED' });
  });

  it('ENG-16 DEC-8 DEC-25 a verification that waited for a change is refused; an earlier one ends with the change', async () => {
    const bills = await listPushedBills(world.store, own.partnerOrgId);
    const changed = await stopChange('90.00');
    const verdict = { ...bills[0], partnerQueryStatus: 'VERIFIED', reason: 'seen on site' };
    const { partnerBillId, acceptNo, partnerQueryStatus, reason } = verdict;
    const answer = await inOrder(changed, () =>
      confirmingBills({ partnerBillId, acceptNo, partnerQueryStatus, reason }, (sent) =>
        world.plane.ask('POST', '/verifications', sent),
      ),
    );
    // Refused, because our changed bill has not been compared yet.
    expect(answer.body.code).to.equal('DIFFERENCE_BEHIND');
    await own.drain();
    await change('120.00');
    await own.drain();
    await verify(world, bills);
    expect((await change('90.00')).body.verdictsReset).to.equal(1);
    await assertEnds({ ours: '90.00', theirs: '120.00', verdict: 'NOT_VERIFIED' });
  });

  it('DEC-15 ENG-16 if two first bills of a station are created at the same time, they share one account', async () => {
    own = await makePlatformWorld(world);
    const { platformStationId } = own.stations[0]!;
    // Creates the guard's row, so that the test can hold it until both requests wait.
    await lockGuards(world.store, [{ key: platformStationGuard(platformStationId!) }]);
    const guard = await holdRows(
      await world.stages.testStore.openAnother(),
      sql`SELECT * FROM ${Guards}
           WHERE ${Guards.kind} = ${kindOf('PLATFORM_STATION')}
             AND ${Guards.platformStationId} = ${platformStationId} FOR UPDATE`,
    );
    const both = [own.send({ bills: [own.bill(0, JANUARY)] }), own.send({ bills: [own.bill(0, '2026-02')] })];
    await untilWaiting(world.store, 2);
    await guard.release();
    expect((await Promise.all(both)).map((answer) => answer.status)).to.deep.equal([200, 200]);
    const accounts = await world.store.many(
      sql`SELECT ${PlatformAccounts.id} FROM ${PlatformAccounts}
           WHERE ${PlatformAccounts.partnerOrgId} = ${own.partnerOrgId}`,
    );
    expect(accounts).to.have.length(1);
  });

  it('ENG-17 two requests that name their stations in opposite orders cause no deadlock', async () => {
    own = await makePlatformWorld(world, 3);
    await own.send({ bills: own.stations.map((_, index) => own.bill(index, JANUARY)) });
    const send = (order: readonly number[], rent: string) =>
      own.send({ bills: order.map((index) => own.bill(index, JANUARY, { ...MATCHING_AMOUNTS, rent })) });
    const deadlocks = () =>
      world.store.one(
        row<{ count: string }>(
          sql`SELECT count FROM information_schema.innodb_metrics WHERE name = 'lock_deadlocks'`,
        ),
      );
    const before = await deadlocks();
    // If each request locked its stations in its own order, both would now hold one station and wait for the middle
    // one. The first to get it would then wait for the other's station: a deadlock.
    const middle = await holdRows(
      await world.stages.testStore.openAnother(),
      sql`SELECT * FROM ${Guards}
           WHERE ${Guards.kind} = ${kindOf('PLATFORM_STATION')}
             AND ${Guards.platformStationId} = ${own.stations[1]!.platformStationId!} FOR UPDATE`,
    );
    const both = [send([0, 1, 2], '1.00'), send([2, 1, 0], '2.00')];
    await untilWaiting(world.store, 2);
    await middle.release();
    expect((await Promise.all(both)).map((answer) => answer.body.changed)).to.deep.equal([3, 3]);
    expect(await deadlocks()).to.deep.equal(before);
    await drain();
    await assertNoFindings(world.store);
  });
});
