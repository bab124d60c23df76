/**
 * The smallest pushes, with one station each, in one worker process with the default settings (ENG-5). A large push
 * never uses all turns of a process, so a small push does not wait for it. The full run also measures this next to a
 * push with many large stations.
 */
import { expect } from 'chai';
import { readConfig } from '../../config/config.ts';
import { route, routeOf } from '../../queues/route.ts';
import { Place } from '../../src/domain/place.ts';
import { noteFigure } from '../support/figures.ts';
import { FULL_RUN } from '../support/full-run.ts';
import { makeRoofs, type Roofs } from '../support/roofs.ts';
import {
  assertConserved,
  push,
  startTestSystem,
  type TestSystem,
  until,
  untilDone,
} from '../support/rooftally.ts';
import { stopWorkOf } from '../support/standstill.ts';
import { Places } from '../support/tables.ts';
import { figuresOf, promised, type Waits, waitsOf } from '../support/waits.ts';
import { startWorkerProcess, type WorkerProcess } from '../support/worker-process.ts';

const YEAR = Array.from({ length: 12 }, (_, n) => `2026-${String(n + 1).padStart(2, '0')}`);
const FLOOD_STATIONS = 3_500;
/** So many that the 95th percentile is not the longest. */
const SMALL = 21;
const DEADLINE_MS = 300_000;

describe('pushes with one station', function () {
  this.timeout(DEADLINE_MS);
  let system: TestSystem;
  let worker: WorkerProcess;
  before(async () => {
    system = await startTestSystem({ roles: ['api', 'scheduler'] });
    worker = await startWorkerProcess(system, 'one-worker');
  });
  after(async () => {
    worker?.kill('SIGTERM');
    await worker?.exited;
    await system.stop();
  });

  const make = (stations: number, months: readonly string[]) => makeRoofs(system.store, { stations, months });

  it('ENG-6 a process has more turns at a stage than one partner has slots, so a large push never occupies all of them', () => {
    const { actorConcurrency } = readConfig({ DATABASE_URL: 'mysql://a@b/c', REDIS_URL: 'redis://a' }).tasks;
    for (const { stage, capDefault } of route) expect(actorConcurrency, stage).to.be.above(capDefault);
  });

  it('ENG-6 they are processed while another partner uses all its slots and makes no progress', async () => {
    const { capDefault, smallTasks } = routeOf('bill-station');
    const stations = capDefault * smallTasks!.claimSizeMax;
    const flooder = await make(stations, YEAR.slice(0, 1));
    const standstill = await stopWorkOf(system.database, {
      stage: 'bill-station',
      partnerOrgId: flooder.partner.partnerOrgId,
    });
    const flood = await accept(flooder);
    await standstill.untilStopped(capDefault);
    for (let n = 0; n < 3; n++) {
      const small = await make(1, YEAR.slice(0, 2));
      await untilDone(system.url, small.partner.key, await accept(small), DEADLINE_MS);
    }
    expect(await written(flood), 'rows of the flood that were written meanwhile').to.equal(0);
    await standstill.end();
    await untilDone(system.url, flooder.partner.key, flood, DEADLINE_MS);
    expect(await written(flood)).to.equal(stations);
    await assertConserved(system.store);
  });

  if (FULL_RUN)
    it('ENG-6 they wait at most twice as long as without a large push, or half a second more', async () => {
      const smalls: Roofs[] = [];
      for (let n = 0; n < 3 * SMALL + 1; n++) smalls.push(await make(1, YEAR.slice(0, 2)));
      const flooder = await make(FLOOD_STATIONS, YEAR);
      const take = () => smalls.splice(0, SMALL);
      await pushInTurn(smalls.splice(0, 1));

      const alone = await pushInTurn(take());
      const flood = await accept(flooder);
      await until('the flood to be under way', DEADLINE_MS, async () =>
        (await written(flood)) > 0 ? true : null,
      );
      const inFlood = await pushInTurn(take());
      expect(await written(flood), 'rows of the flood that were written meanwhile').to.be.below(
        FLOOD_STATIONS * YEAR.length,
      );
      noteFigure('a station alone, without a flood, ms (median, 95th percentile, longest)', figuresOf(alone));
      noteFigure(`a station alone, beside a flood of ${FLOOD_STATIONS}, ms`, figuresOf(inFlood));
      await untilDone(system.url, flooder.partner.key, flood, DEADLINE_MS);

      if (inFlood.p95 > promised(alone))
        expect(inFlood.p95).to.be.at.most(promised(await pushInTurn(take())));
      await assertConserved(system.store);
    });

  async function accept(roofs: Roofs): Promise<string> {
    const { body } = await push(system.url, roofs.partner.key, roofs.pushOf());
    expect(body.code).to.equal('ACCEPTED');
    return body.pushId;
  }

  async function pushInTurn(all: readonly Roofs[]): Promise<Waits> {
    const pushIds: string[] = [];
    for (const roofs of all) {
      const pushId = await accept(roofs);
      await until('its station to be written', DEADLINE_MS, async () =>
        (await written(pushId)) > 0 ? true : null,
      );
      pushIds.push(pushId);
    }
    return waitsOf(system.store, pushIds);
  }

  /** Rows whose station is done. */
  async function written(pushId: string): Promise<number> {
    const { n } = await system.store.one<{ n: string }>(
      `SELECT COUNT(*) n FROM ${Places} WHERE ${Places.pushId} = ? AND ${Places.place} <> ?`,
      [pushId, Place.STATION_PENDING],
    );
    return Number(n);
  }
});
