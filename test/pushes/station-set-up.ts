/**
 * The database and the steps that the tests of the station stage share.
 *
 * Each test has its own partner with one or more stations (a "world"). By default, `bill()` has a rent of 120.00, a
 * pre-rent of 100.00 and a deduction of 10.00. A row with `accepted: 0` was refused at acceptance. A partner with
 * `versioned: 1` sends data versions.
 *
 * `push` only stores a push and its tasks. `turn` lets the real engine run all due tasks, and `workOnly` runs those of
 * one push. `claim` and `workDirectly` run one transaction of the stage without the engine, so that a test can watch
 * its statements or catch its error. `unclaim` frees the slot afterwards.
 */
import { TaskStatus } from '../../src/domain/tasks/task-status.ts';
import { PartnerAccountLog } from '../../src/store/entities/income.ts';
import { alias, pick, sql } from '../../src/store/statement.ts';
import type { Store } from '../../src/store/store.ts';
import { Handovers, PartnerAccounts, PartnerBills, type PushedRows } from '../support/database/tables.ts';
import { changeTasks } from '../support/engine/tasks.ts';
import { type Columns, makeMapping } from '../support/rows/factory.ts';
import { spreadIds } from '../support/rows/payment-factory.ts';
import {
  type AcceptedPush,
  claim,
  makeStagedPartner,
  openStages,
  pushBills,
  type Stages,
  unclaim,
  type World,
  workDirectly,
} from '../support/worlds/stages.ts';

export const accountLog = alias(PartnerAccountLog, 'l');

export const STAGE = 'bill-station';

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

/** A partner with a station on a platform station that others share. */
export async function makeNeighbour(platformStationId: string): Promise<World> {
  const { partnerOrgId } = await makeStagedPartner(store);
  return {
    partnerOrgId,
    stations: [await makeMapping(store, partnerOrgId, { platform_station_id: platformStationId })],
  };
}
/** Pushes these bills for each station of the partner. `header` has columns for all rows, such as the household. */
export const push = (
  world: World,
  bills: readonly Columns<typeof PushedRows>[],
  header: Columns<typeof PushedRows> = {},
) => pushBills(store, world, bills, header);
export const turn = (world: World) => stages.turn(STAGE, world.partnerOrgId);
/** Writes only the stations of this push, so that a test can choose the order of pushes. */
export async function workOnly(world: World, pushed: AcceptedPush) {
  const claimed = await claim(stages, STAGE, world.partnerOrgId);
  const tasks = claimed.tasks.filter((task) => pushed.taskIds.includes(task.id));
  const done = await workDirectly(store, stages.handlerOf(STAGE), { right: claimed.right, tasks });
  await changeTasks(store, { id: pushed.taskIds }, { status: TaskStatus.SUCCESS });
  await unclaim(store, claimed);
  return done;
}
interface Bill {
  readonly id: string;
  readonly month: string;
  readonly rent: string;
  readonly pushId: string;
  readonly status: string;
}
export const billsOf = (world: World) =>
  store.many<Bill>(sql`SELECT ${pick(PartnerBills, 'id')}, ${PartnerBills.billYearMonth.as('month')},
             ${pick(PartnerBills, 'rent')},
             ${pick(PartnerBills, 'pushId')}, ${PartnerBills.partnerQueryStatus.as('status')}
        FROM ${PartnerBills}
       WHERE ${PartnerBills.partnerOrgId} = ${world.partnerOrgId}
       ORDER BY ${PartnerBills.billYearMonth}, ${PartnerBills.id}`);
export const accountsOf = (world: World) =>
  store.many(
    sql`SELECT ${pick(PartnerAccounts, 'id')}, ${PartnerAccounts.partnerStationNo.as('stationNo')},
               ${PartnerAccounts.householdName.as('household')}, ${pick(PartnerAccounts, 'pushId', 'acceptNo')},
               ${pick(PartnerAccounts, 'dataVersion')}, ${PartnerAccounts.cumulativeDeduction.as('cumulative')},
               ${PartnerAccounts.totalRent.as('rent')}, ${PartnerAccounts.billCount.as('bills')}
          FROM ${PartnerAccounts}
         WHERE ${PartnerAccounts.partnerOrgId} = ${world.partnerOrgId} ORDER BY ${PartnerAccounts.id}`,
  );
export const handoversOf = (pushed: AcceptedPush) =>
  store.many(
    sql`SELECT ${Handovers.stationTaskId.as('taskId')}, ${Handovers.billCount.as('bills')},
               ${Handovers.batchDeduction.as('deduction')}, ${pick(Handovers, 'messageTaskId')}
          FROM ${Handovers} WHERE ${Handovers.pushId} = ${pushed.pushId} ORDER BY ${Handovers.stationTaskId}`,
  );
