/** The servers, the partner and the steps that the tests of the retention job share. */
import { expect } from 'chai';
import { numberCompletions } from '../../src/actions/pushes/jobs/number-completions.ts';
import {
  type RetentionOptions,
  type RetentionRun,
  runRetention,
} from '../../src/actions/retention/jobs/remove-old-rows.ts';
import { AS, sql } from '../../src/store/statement.ts';
import type { Store } from '../../src/store/store.ts';
import { type ControlPlane, startControlPlane } from '../support/api/control-plane.ts';
import {
  type PartnerApi,
  type PartnerClient,
  startPartnerApi,
  stationOf,
} from '../support/api/partner-api.ts';
import { checkPlaces } from '../support/checks/recompute-places.ts';
import { assertNoFindings } from '../support/checks/verify.ts';
import {
  Handovers,
  JobControls,
  Leaders,
  Places,
  PushedRows,
  Pushes,
  PushIdentities,
  Tasks,
} from '../support/database/tables.ts';
import { type MadeMapping, type MadePartner, makeMapping } from '../support/rows/factory.ts';
import { makeStagedPartner, openStages, type Stages } from '../support/worlds/stages.ts';

export const OPTIONS: RetentionOptions = {
  everyMs: 1_000,
  leaseMs: 30_000,
  graceDays: 30,
  auditDays: 365,
  pieceRows: 100,
  pauseMs: 0,
};
export const MONTHS = ['2026-01', '2026-02', '2026-03'];

export let stages: Stages;
export let store: Store;
let api: PartnerApi;
export let plane: ControlPlane;
export let partner: MadePartner;
export let client: PartnerClient;

/** Adds the hooks that set the variables above. Call it in the file's outermost `describe`. */
export function setUpRetention(): void {
  before(async () => {
    stages = await openStages();
    store = stages.store;
    api = await startPartnerApi(store);
    plane = await startControlPlane({ engine: stages.engine });
  });
  after(async () => {
    await api.close();
    await plane.close();
    await stages.close();
  });
  beforeEach(async () => {
    // Marks the pushes of earlier tests as removed, so that a run ignores them.
    await store.change(
      sql`UPDATE ${Pushes} SET ${Pushes.rowsRemovedAt} = NOW(3) WHERE ${Pushes.rowsRemovedAt} IS NULL`,
    );
    stages.observed.events.length = 0;
    partner = await makeStagedPartner(store);
    client = api.as(partner);
  });
  afterEach(async () => {
    await store.change(sql`DELETE FROM ${JobControls}`);
    await store.change(sql`DELETE FROM ${Leaders}`);
  });
}

/** The remaining data must pass the inspection, and each remaining row must have the correct place (RET-1). */
export const verify = async () => {
  expect(await checkPlaces(store)).to.deep.equal([]);
  await assertNoFindings(store);
};

export const run = (options: Partial<RetentionOptions> = {}): Promise<RetentionRun> =>
  runRetention(stages.engine, { ...OPTIONS, ...options });
export const recordCompletions = () =>
  numberCompletions({ everyMs: 1_000, onCompleted: () => {} }).runOnce(stages.engine);
export const runStages = () => stages.turnsUpTo('bill-snapshot', partner.partnerOrgId);

export async function pushOf(mapping: MadeMapping, months = MONTHS, identity = 'one'): Promise<string> {
  const stations = [stationOf(mapping.partnerStationNo, months)];
  return (await client.push({ stations }, { identity })).body.pushId;
}
/** Moves the expiry of a push this far into the past. Negative days lie in the future. */
export const setDaysExpired = async (pushId: string, days: number) => {
  for (const table of [Pushes, PushIdentities])
    await store.change(
      sql`UPDATE ${table} SET ${Pushes.expiresAt} = NOW(3) - INTERVAL ${Math.round(days * 86_400)} SECOND
           WHERE ${Pushes.pushId} = ${pushId}`,
    );
};
/** Creates a push that has passed all stages, and whose idempotency key expired 31 days ago. */
export async function oldPush(mapping?: MadeMapping, months = MONTHS): Promise<string> {
  const pushId = await pushOf(mapping ?? (await makeMapping(store, partner.partnerOrgId)), months);
  await runStages();
  await recordCompletions();
  await setDaysExpired(pushId, 31);
  return pushId;
}
export const countRows = async (pushId: string) => {
  const counts: Record<string, number> = {};
  for (const table of [PushedRows, Places, Tasks, Handovers, PushIdentities])
    counts[table.text] = Number(
      (await store.one(sql`SELECT COUNT(*) ${AS.text('n')} FROM ${table} WHERE ${table.pushId} = ${pushId}`))
        .n,
    );
  return counts;
};
export const hasRows = async (pushId: string) => (await countRows(pushId)).pushed_row !== 0;
export const coverage = async (pushId: string) => (await client.get(`/api/v1/pushes/${pushId}`)).body;
