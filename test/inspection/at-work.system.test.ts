/** The inspection finds nothing during normal work, at any stage and at any moment (INV-1). */
import { expect } from 'chai';
import type { StageName } from '../../src/domain/tasks/stage.ts';
import { assertNoFindings } from '../support/checks/verify.ts';
import { setStagePaused } from '../support/engine/stage-pauses.ts';
import { makeRoofs } from '../support/rows/roofs.ts';
import {
  placesOf,
  push,
  startTestSystem,
  type TestSystem,
  until,
  untilDone,
} from '../support/system/rooftally.ts';

const MONTHS = ['2026-01', '2026-02'];

/** Where the rows of a push wait while a stage is paused. */
const WAITING: readonly [StageName, string][] = [
  ['bill-station', 'STATION_PENDING'],
  ['income-diff', 'DIFF_PENDING'],
  ['account-shard', 'ACCOUNT_PENDING'],
  ['bill-snapshot', 'SNAPSHOT_PENDING'],
];

describe('inspection during normal work', () => {
  let system: TestSystem;
  before(async () => {
    system = await startTestSystem();
  });
  after(() => system.stop());

  for (const [stage, place] of WAITING) {
    it(`INV-1 there is no finding while corrected bills wait at ${stage}, nor while they are processed`, async () => {
      const roofs = await makeRoofs(system.store, { stations: 3, months: MONTHS });
      const first = await push(system.url, roofs.partner.key, roofs.pushOf());
      await untilDone(system.url, roofs.partner.key, first.body.pushId);
      await setStagePaused(system.store, stage, true, 'test');
      const corrected = roofs.pushOf(() => ({ rent: '99.00', deductionAmount: '3.00' }));
      const { pushId } = (await push(system.url, roofs.partner.key, corrected)).body;
      await until(`the rows to wait at ${stage}`, 30_000, async () =>
        (await placesOf(system.store, pushId))[place] === 6 ? true : null,
      );
      await assertNoFindings(system.store);
      await setStagePaused(system.store, stage, false, 'test');
      await untilDone(system.url, roofs.partner.key, pushId);
      await assertNoFindings(system.store);
    });
  }

  it('INV-1 there is no finding at any moment of many pushes of the same bills', async () => {
    const roofs = await makeRoofs(system.store, { stations: 20, months: MONTHS });
    const pushes: Promise<unknown>[] = [];
    for (let rent = 1; rent <= 6; rent++) {
      const stations = roofs.pushOf(() => ({ rent: `${100 + rent}.00` }));
      const reply = push(system.url, roofs.partner.key, stations);
      pushes.push(reply.then(({ body }) => untilDone(system.url, roofs.partner.key, body.pushId)));
    }
    let working = true;
    let inspections = 0;
    const ended = Promise.all(pushes).finally(() => {
      working = false;
    });
    while (working) {
      await assertNoFindings(system.store);
      inspections += 1;
    }
    await ended;
    expect(inspections).to.be.greaterThan(3);
  });
});
