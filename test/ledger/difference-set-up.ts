/**
 * The database and the steps that the tests of the difference stage share.
 *
 * Each test has its own partner with one or more stations (a "world"). By default, `bill()` has a rent of 120.00, a
 * pre-rent of 100.00 and a deduction of 10.00. Its settlement amount is 180.00. Summaries belong to a project company,
 * so tests of them use a company of their own.
 *
 * A push takes three steps: `push` stores it, `commitStations` writes its bills, and `turn` lets the real engine create
 * and run the messages. `pushAndCompare` does all three. `claimMessage` and `work` run one message without the engine,
 * so that a test can watch its statements or catch its error. `markManuallyDue` is a person's retry.
 */
import { pick, sql } from '../../src/store/statement.ts';
import type { Store } from '../../src/store/store.ts';
import { Differences, ProjectDifferences, type PushedRows } from '../support/database/tables.ts';
import { listTasks } from '../support/engine/tasks.ts';
import type { Columns } from '../support/rows/factory.ts';
import { spreadIds } from '../support/rows/payment-factory.ts';
import {
  type AcceptedPush,
  type Claimed,
  claim,
  openStages,
  pushBills,
  type Stages,
  unclaim,
  type World,
} from '../support/worlds/stages.ts';

export const STAGE = 'income-diff';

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

export const stationKeyOf = ({ partnerOrgId, stations }: World, index = 0) => ({
  partnerOrgId,
  platformStationId: stations[index]!.platformStationId!,
});
export const push = (world: World, bills: readonly Columns<typeof PushedRows>[]) =>
  pushBills(store, world, bills);
export const commitStations = (world: World) => stages.turn('bill-station', world.partnerOrgId);
export const turn = (world: World) => stages.turn(STAGE, world.partnerOrgId);
export async function pushAndCompare(
  world: World,
  bills: readonly Columns<typeof PushedRows>[],
): Promise<AcceptedPush> {
  const made = await push(world, bills);
  await commitStations(world);
  await turn(world);
  return made;
}

interface Row {
  readonly id: string;
  readonly stationId: string;
  readonly month: string;
  readonly status: string;
  /** The partner's rent minus ours. */
  readonly rent: string;
  /** 1 if both sides have a bill. */
  readonly ready: number;
  readonly version: number;
  readonly acceptNo: string;
}
export const ledgerOf = (world: World) =>
  store.many<Row>(
    sql`SELECT ${pick(Differences, 'id', 'stationId')}, ${Differences.shareMonth.as('month')},
               ${pick(Differences, 'status')}, ${Differences.diffRent.as('rent')},
               ${Differences.bothSidesReady.as('ready')},
               ${Differences.financialVersion.as('version')}, ${pick(Differences, 'acceptNo')}
          FROM ${Differences}
         WHERE ${Differences.partnerOrgId} = ${world.partnerOrgId}
         ORDER BY ${Differences.stationId}, ${Differences.shareMonth}`,
  );
export const tasksOf = (world: World, stage: string) =>
  listTasks(store, { partnerOrgId: world.partnerOrgId, stage });
export const messagesOf = (world: World) => tasksOf(world, STAGE);
export const outcomesOf = async (world: World) =>
  (await messagesOf(world)).map((task) => task.errorCode ?? task.finalResult);

/** Claims a message (comparison task). If there is none, it is first created from the written stations. */
export async function claimMessage(world: World): Promise<Claimed> {
  const first = await claim(stages, STAGE, world.partnerOrgId);
  if (first.tasks.length > 0) return first;
  await stages.handlerOf(STAGE).prepare!(first.right);
  await unclaim(store, first);
  return claim(stages, STAGE, world.partnerOrgId);
}
/** Creates the messages for the written stations without running them, so that a test can change something first. */
export const createMessages = async (world: World) => unclaim(store, await claimMessage(world));

export const summariesOf = async (company: string) => {
  const rows = await store.many(
    sql`SELECT ${ProjectDifferences.shareMonth.as('month')}, ${ProjectDifferences.differenceCount.as('n')},
               ${ProjectDifferences.matchedCount.as('matched')},
               ${ProjectDifferences.platformOnlyCount.as('platformOnly')},
               ${ProjectDifferences.partnerRent.as('rent')}, ${ProjectDifferences.diffRent.as('diff')}
          FROM ${ProjectDifferences}
         WHERE ${ProjectDifferences.projectCompanyId} = ${company} ORDER BY ${ProjectDifferences.shareMonth}`,
  );
  return rows.map((row) => ({ ...row }));
};
