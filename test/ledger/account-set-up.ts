/**
 * The database and the steps that the tests of the account stage share.
 *
 * Each test has its own partner with one or more stations (a "world"). By default, `bill()` has a rent of 120.00, a
 * pre-rent of 100.00 and a deduction of 10.00. So 110.00 is payable once it is verified. Our own bills (`ourMonths`)
 * have a rent of 120.00.
 *
 * `turn` lets the real engine run all due tasks and record their failures. `claim` and `workDirectly` run one
 * transaction of the stage without the engine, so that a test can watch its statements or catch its error.
 */
import type { AccountRefresh, RefreshProgress } from '../../src/domain/ledger/account-refresh.ts';
import { AccountOutcome } from '../../src/store/entities/push.ts';
import { alias, pick, sql } from '../../src/store/statement.ts';
import type { Store } from '../../src/store/store.ts';
import { plain } from '../support/database/plain-sql.ts';
import { Differences, PartnerBills, type PushedRows } from '../support/database/tables.ts';
import { changeTasks, listTaskIds, listTasks, makeTasksDue } from '../support/engine/tasks.ts';
import type { Columns } from '../support/rows/factory.ts';
import { spreadIds } from '../support/rows/payment-factory.ts';
import {
  type AcceptedPush,
  claim,
  endClaimed,
  openStages,
  pushBills,
  type Stages,
  type WorkOptions,
  type World,
  workDirectly,
} from '../support/worlds/stages.ts';

const Outcomes = alias(AccountOutcome, 'o');

export const STAGE = 'account-shard';
/** We have a bill of our own for the month that most tests use. */
export const OURS = { ourMonths: ['2026-01'] };

export let stages: Stages;
export let store: Store;

/** Adds the hooks that set the variables above. Call it in the file's outermost `describe`. */
export function setUpStages(): void {
  before(async () => {
    stages = await openStages();
    store = stages.store;
    // Gives each table its own range of ids, so that mixed-up ids are noticed.
    await spreadIds(store);
  });
  after(() => stages.close());
}

export const push = (world: World, bills: readonly Columns<typeof PushedRows>[]) =>
  pushBills(store, world, bills);
/** Pushes and compares the bills, so that their account task is due. */
export async function pushAndCompare(
  world: World,
  bills: readonly Columns<typeof PushedRows>[],
): Promise<AcceptedPush> {
  const made = await push(world, bills);
  await stages.turnsUpTo('income-diff', world.partnerOrgId);
  return made;
}
export const turn = (world: World) => stages.turn(STAGE, world.partnerOrgId);
export const makeDue = (world: World) =>
  makeTasksDue(store, { partnerOrgId: world.partnerOrgId, stage: STAGE });
export const verify = (world: World, status = 'VERIFIED') =>
  store.change(
    sql`UPDATE ${PartnerBills} SET ${PartnerBills.partnerQueryStatus} = ${status}
         WHERE ${PartnerBills.partnerOrgId} = ${world.partnerOrgId}`,
  );
/** The partner's latest account task. Its `progress.cursor` is the platform station of the last processed account. */
export async function taskOf(world: World) {
  const task = (await listTasks(store, { partnerOrgId: world.partnerOrgId, stage: STAGE })).at(-1)!;
  return { ...task, progress: task.result as RefreshProgress | null };
}
/** Rewrites the stored data of the latest account task. */
export async function changeData(world: World, change: (refresh: AccountRefresh) => object): Promise<void> {
  const task = await taskOf(world);
  await changeTasks(store, { id: task.id }, { taskData: change(task.taskData as AccountRefresh) });
}
/** Claims the due task, refreshes one group, and marks the task as successful. */
export const workWithoutEngine = async (world: World, options: WorkOptions = {}) => {
  const claimed = await claim(stages, STAGE, world.partnerOrgId);
  const done = await workDirectly(store, stages.handlerOf(STAGE), claimed, options);
  await endClaimed(store, claimed);
  return done;
};
/** The recorded result of each attempt at an account, oldest first. `scopes` counts the account's differences. */
export const outcomesOf = async (world: World) =>
  store.many(
    sql`SELECT ${Outcomes.platformStationId.as('station')}, ${pick(Outcomes, 'outcome')},
               ${Outcomes.errorCode.as('code')}, ${Outcomes.runningAttempt.as('attempt')},
               ${Outcomes.scopeCount.as('scopes')}
          FROM ${Outcomes}
         WHERE ${Outcomes.taskId} IN (${await listTaskIds(store, { partnerOrgId: world.partnerOrgId })})
         ORDER BY ${Outcomes.id}`,
  );
export const projectionsOf = (table: string, world: World) =>
  store.many(
    sql`SELECT ${PartnerBills.paymentStatus.as('status')}, ${PartnerBills.paidAmount.as('paid')},
               ${PartnerBills.currentPayable.as('payable')} FROM ${plain(table)}
         WHERE ${PartnerBills.partnerOrgId} = ${world.partnerOrgId} ORDER BY ${PartnerBills.id}`,
  );
/** The partner's differences, with result and reason of their pre-rent check. */
export const ledgerOf = (world: World) =>
  store.many(
    sql`SELECT ${pick(Differences, 'id')}, ${Differences.stationId.as('station')},
               ${Differences.preRentCheckResult.as('result')},
               ${Differences.preRentCheckReason.as('reason')}, ${Differences.shareMonth.as('month')}
          FROM ${Differences}
         WHERE ${Differences.partnerOrgId} = ${world.partnerOrgId}
         ORDER BY ${Differences.stationId}, ${Differences.shareMonth}`,
  );
