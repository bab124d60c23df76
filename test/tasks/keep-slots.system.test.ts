/**
 * The scheduler's job that creates missing slots. It checks all partners in its first run, when their number has
 * changed, and otherwise once a minute. Work without a partner has the partner id 0, and is checked in every run.
 *
 * `STAGE` is `bill-station`, which has four slots by default. `makeSlots` and `makeTask` use this stage.
 */
import { expect } from 'chai';
import { route } from '../../queues/route.ts';
import { keepSlots } from '../../src/engine/scheduler/keep-slots.ts';
import { AS, pick, sql } from '../../src/store/statement.ts';
import type { Store } from '../../src/store/store.ts';
import type { TestStore } from '../support/database/database.ts';
import { Partners, Slots, Tasks } from '../support/database/tables.ts';
import { withStoppedClock } from '../support/engine/clock.ts';
import { makeEngine, makeSlots, makeTask, openToyStore, STAGE } from '../support/engine/engine.ts';
import { makePartner } from '../support/rows/factory.ts';

describe('scheduler: slots for all partners', () => {
  let testStore: TestStore;
  let store: Store;
  before(async () => {
    testStore = await openToyStore();
    store = testStore.store;
  });
  after(() => testStore.drop());
  beforeEach(async () => {
    for (const table of [Slots, Tasks, Partners]) await store.change(sql`DELETE FROM ${table}`);
  });

  const keep = () => keepSlots().runOnce(makeEngine(store).engine);
  async function slotsOf(partnerOrgId: string): Promise<Record<string, number>> {
    const rows = await store.many(
      sql`SELECT ${pick(Slots, 'stage')}, COUNT(*) ${AS.text('n')} FROM ${Slots}
           WHERE ${Slots.partnerOrgId} = ${partnerOrgId} GROUP BY ${Slots.stage}`,
    );
    return Object.fromEntries(rows.map((row) => [row.stage, Number(row.n)]));
  }
  const defaults = Object.fromEntries(route.map(({ stage, capDefault }) => [stage, capDefault]));

  it('ENG-5 a partner without slots gets the configured number of them at every stage', async () => {
    const { partnerOrgId } = await makePartner(store, { caps: JSON.stringify({ [STAGE]: 2 }) });
    await keep();
    expect(await slotsOf(partnerOrgId)).to.deep.equal({ ...defaults, [STAGE]: 2 });
  });

  it('ENG-5 a new stage gets slots for existing partners, and the slots of other stages do not change', async () => {
    const { partnerOrgId } = await makePartner(store);
    await makeSlots(store, 1, partnerOrgId);
    await keep();
    expect(await slotsOf(partnerOrgId)).to.deep.equal({ ...defaults, [STAGE]: 1 });
    await keep();
    expect(await slotsOf(partnerOrgId)).to.deep.equal({ ...defaults, [STAGE]: 1 });
  });

  it('ENG-5 a later run finds new partners and work without a partner, but does not check all partners each time', async () => {
    const job = keepSlots();
    const run = () => job.runOnce(makeEngine(store).engine);
    await run();
    const { partnerOrgId } = await makePartner(store);
    await run();
    expect(await slotsOf(partnerOrgId)).to.deep.equal(defaults);
    await store.change(sql`DELETE FROM ${Slots}`);
    await makeTask(store, 'without a partner', { partner_org_id: '0' });
    await run();
    expect(await slotsOf('0')).to.deep.equal({ [STAGE]: defaults[STAGE]! });
    expect(await slotsOf(partnerOrgId), 'left to the check of each minute').to.deep.equal({});
  });

  it('ENG-7 many partners are checked in one run', async () => {
    const partners: string[] = [];
    // The job reads 500 pairs of partner and stage at a time, so these partners need several pages.
    for (let count = 0; count < 130; count++) partners.push((await makePartner(store)).partnerOrgId);
    await keep();
    for (const partnerOrgId of partners) expect(await slotsOf(partnerOrgId)).to.deep.equal(defaults);
  });

  it('ENG-5 work that belongs to no partner gets slots when there is some', async () => {
    await keep();
    expect(await slotsOf('0')).to.deep.equal({});
    await makeTask(store, 'nobody’s', { partner_org_id: '0' });
    await keep();
    expect(await slotsOf('0')).to.deep.equal({ [STAGE]: defaults[STAGE]! });
  });

  it('ENG-5 missing slots of a known partner are created a minute after the last check of all partners', async () => {
    const { partnerOrgId } = await makePartner(store);
    const job = keepSlots();
    await withStoppedClock(async (setMs) => {
      for (const [nowMs, slots] of [
        [0, 4],
        [59_999, undefined],
        [60_000, 4],
      ] as const) {
        await store.change(sql`DELETE FROM ${Slots} WHERE ${Slots.stage} = ${STAGE}`);
        setMs(nowMs);
        await job.runOnce(makeEngine(store).engine);
        expect((await slotsOf(partnerOrgId))[STAGE]).to.equal(slots);
      }
    });
  });
});
