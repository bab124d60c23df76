/**
 * One table refuses writes for five minutes while a stage is working, and then accepts them again. No task fails
 * permanently, and all work completes automatically (ENG-13).
 *
 * The time is simulated by moving the start of the outage back. `world.turn` runs the due work of one stage.
 * `makePayableRoofs` creates a partner with two payable bills.
 */

import { expect } from 'chai';
import type { StageName } from '../../src/domain/tasks/stage.ts';
import { TaskStatus } from '../../src/domain/tasks/task-status.ts';
import { sql } from '../../src/store/statement.ts';
import { assertNoFindings } from '../support/checks/verify.ts';
import { Tasks } from '../support/database/tables.ts';
import { changeTasks, countTasks } from '../support/engine/tasks.ts';
import {
  acceptWrites,
  type Refusal,
  refuseWrites,
  UNKNOWN_REFUSAL,
} from '../support/faults/refused-writes.ts';
import { makeMapping } from '../support/rows/factory.ts';
import {
  makePayableRoofs,
  openPayments,
  type Payments,
  stateOf,
  submitAll,
} from '../support/worlds/payments.ts';
import { acceptPush, bill, makeStagedPartner, placesByRow } from '../support/worlds/stages.ts';

const OUTAGE_S = 300;
/**
 * How often the waiting tasks become due during the outage. This is more often than any stage retries a failed task.
 */
const ROUNDS = 12;

const REFUSALS: [string, Refusal][] = [
  ['is full', { errno: 1114 }],
  ['refuses writes without a known reason', UNKNOWN_REFUSAL],
];

describe('payment: one table refuses writes for five minutes', () => {
  let world: Payments;
  before(async () => {
    world = await openPayments();
  });
  after(() => world.close());
  afterEach('the database keeps its promises', async () => {
    await acceptWrites(world.store);
    await assertNoFindings(world.store);
  });

  /** Runs `turn` again and again while the table refuses writes, and expects that no task has failed permanently. */
  async function outage(
    { table, ...refusal }: Refusal & { table: string },
    partnerOrgId: string,
    turn: () => Promise<unknown>,
  ): Promise<void> {
    await refuseWrites(world.store, table, refusal);
    for (let round = 0; round < ROUNDS; round++) {
      await turn();
      await passTime(partnerOrgId, OUTAGE_S / ROUNDS);
    }
    const failed = await countTasks(world.store, {
      partnerOrgId,
      status: TaskStatus.FAILED,
      claimable: null,
    });
    expect(Number(failed), 'failed for good').to.equal(0);
    const affected = await countTasks(world.store, { partnerOrgId, errorCode: sql`IS NOT NULL` });
    expect(affected, 'tasks that have met the outage').to.be.above(0);
    await acceptWrites(world.store);
  }

  /** Lets time pass, and makes the waiting tasks due. */
  const passTime = (partnerOrgId: string, seconds: number) =>
    changeTasks(
      world.store,
      { partnerOrgId, status: [TaskStatus.PENDING, TaskStatus.FAILED] },
      { nextExecuteTime: sql`NOW(3)`, outageSince: sql`${Tasks.outageSince} - INTERVAL ${seconds} SECOND` },
    );

  /** The stages of a push in their order, each with a table that it writes. */
  const CHAIN: readonly [StageName, string][] = [
    ['bill-station', 'fi_customer_bill_partner'],
    ['income-diff', 'fi_monthly_income_difference'],
    ['account-shard', 'account_refresh_outcome'],
    ['bill-snapshot', 'pushed_row_place'],
  ];
  for (const [kind, refusal] of REFUSALS) {
    for (const [stage, table] of CHAIN)
      it(`ENG-13 at ${stage}, ${table} ${kind}`, async () => {
        const { partnerOrgId } = await makeStagedPartner(world.store);
        const stations = [];
        for (let index = 0; index < 3; index++)
          stations.push({ mapping: await makeMapping(world.store, partnerOrgId), bills: [bill('2026-01')] });
        const { pushId } = await acceptPush(world.store, partnerOrgId, stations);
        for (const [earlier] of CHAIN.slice(
          0,
          CHAIN.findIndex(([name]) => name === stage),
        ))
          await world.turn(earlier, partnerOrgId);
        await outage({ table, ...refusal }, partnerOrgId, () => world.turn(stage, partnerOrgId));
        await world.stages.turnsUpTo('bill-snapshot', partnerOrgId);
        // NO_SNAPSHOT is the normal last place of a bill whose month was never opened for payment.
        expect(await placesByRow(world.store, pushId)).to.deep.equal(Array(3).fill('NO_SNAPSHOT'));
      });

    for (const table of ['fi_resident_income_payment_bill_lock', 'selection_submit_batch'])
      it(`ENG-13 PAY-2 at payment-submit, ${table} ${kind}: the submit is published, and no lock was released`, async () => {
        const roofs = await makePayableRoofs(world);
        const submit = await submitAll(world, roofs);
        await outage({ table, ...refusal }, roofs.partnerOrgId, () =>
          world.turn('payment-submit', roofs.partnerOrgId),
        );
        await world.drain(roofs.partnerOrgId);
        expect(await stateOf(world.store, submit)).to.deep.include({
          session: 'PUBLISHED',
          version: 'PUBLISHED',
          locks: { ACTIVE: 2 },
          releases: {},
        });
      });
  }
});
