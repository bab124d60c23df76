/**
 * The smallest pushes, with one station each, in one worker process with the default settings (ENG-5). A large push
 * never uses all turns of a process, so a small push does not wait for it. The full run also measures this next to a
 * push with many large stations (the "flood").
 */
import { expect } from 'chai';
import { readConfig } from '../../config/config.ts';
import { route, routeOf } from '../../queues/route.ts';
import { Place } from '../../src/domain/pushes/place.ts';
import { AS, sql } from '../../src/store/statement.ts';
import { Places } from '../support/database/tables.ts';
import { allowedP95Ms, formatWaits, type Waits, waitsOf } from '../support/engine/waits.ts';
import { stopWorkOf } from '../support/faults/standstill.ts';
import { makeRoofs, type Roofs } from '../support/rows/roofs.ts';
import { noteFigure } from '../support/run/figures.ts';
import { FULL_RUN } from '../support/run/full-run.ts';
import {
  assertConsistent,
  push,
  startTestSystem,
  type TestSystem,
  until,
  untilDone,
} from '../support/system/rooftally.ts';
import { startWorkerProcess, type WorkerProcess } from '../support/system/worker-process.ts';

const YEAR = Array.from({ length: 12 }, (_, n) => `2026-${String(n + 1).padStart(2, '0')}`);
const FLOOD_STATIONS = 3_500;
/** With 21 values, the 95th percentile is the second longest, so one outlier does not matter. */
const PUSHES_PER_MEASUREMENT = 21;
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

  const makePartnerWith = (stations: number, months: readonly string[]) =>
    makeRoofs(system.store, { stations, months });

  it('ENG-6 a process has more turns at a stage than one partner has slots, so a large push never occupies all of them', () => {
    const { actorConcurrency } = readConfig({ DATABASE_URL: 'mysql://a@b/c', REDIS_URL: 'redis://a' }).tasks;
    for (const { stage, capDefault } of route) expect(actorConcurrency, stage).to.be.above(capDefault);
  });

  it('ENG-6 they are processed while another partner uses all its slots and makes no progress', async () => {
    // A partner has `capDefault` slots, and a slot claims up to `claimSizeMax` stations with few bills at once. So this
    // many stations occupy all its slots.
    const { capDefault, smallTasks } = routeOf('bill-station');
    const stations = capDefault * smallTasks!.claimSizeMax;
    const floodRoofs = await makePartnerWith(stations, YEAR.slice(0, 1));
    // From now on, this partner's transactions at the stage hang until `standstill.end()`.
    const standstill = await stopWorkOf(system.database, {
      stage: 'bill-station',
      partnerOrgId: floodRoofs.partner.partnerOrgId,
    });
    const flood = await accept(floodRoofs);
    await standstill.untilStopped(capDefault);
    for (let n = 0; n < 3; n++) {
      const small = await makePartnerWith(1, YEAR.slice(0, 2));
      await untilDone(system.url, small.partner.key, await accept(small), DEADLINE_MS);
    }
    expect(await countWrittenRows(flood), 'rows of the flood that were written meanwhile').to.equal(0);
    await standstill.end();
    await untilDone(system.url, floodRoofs.partner.key, flood, DEADLINE_MS);
    expect(await countWrittenRows(flood)).to.equal(stations);
    await assertConsistent(system.store);
  });

  if (FULL_RUN)
    it('ENG-6 they wait at most twice as long as without a large push, or half a second more', async () => {
      const smallPartners: Roofs[] = [];
      // Each push has its own partner: up to three measurements, and one push to warm up.
      for (let n = 0; n < 3 * PUSHES_PER_MEASUREMENT + 1; n++)
        smallPartners.push(await makePartnerWith(1, YEAR.slice(0, 2)));
      const floodRoofs = await makePartnerWith(FLOOD_STATIONS, YEAR);
      const nextPartners = () => smallPartners.splice(0, PUSHES_PER_MEASUREMENT);
      // Warms up the process.
      await pushOneByOne(smallPartners.splice(0, 1));

      const withoutFlood = await pushOneByOne(nextPartners());
      const flood = await accept(floodRoofs);
      await until('the flood to be under way', DEADLINE_MS, async () =>
        (await countWrittenRows(flood)) > 0 ? true : null,
      );
      const inFlood = await pushOneByOne(nextPartners());
      expect(await countWrittenRows(flood), 'rows of the flood that were written meanwhile').to.be.below(
        FLOOD_STATIONS * YEAR.length,
      );
      noteFigure(
        'a station alone, without a flood, ms (median, 95th percentile, longest)',
        formatWaits(withoutFlood),
      );
      noteFigure(`a station alone, beside a flood of ${FLOOD_STATIONS}, ms`, formatWaits(inFlood));
      await untilDone(system.url, floodRoofs.partner.key, flood, DEADLINE_MS);

      // If the limit is exceeded, the machine may have become slower, so measure again without the flood.
      if (inFlood.p95 > allowedP95Ms(withoutFlood))
        expect(inFlood.p95).to.be.at.most(allowedP95Ms(await pushOneByOne(nextPartners())));
      await assertConsistent(system.store);
    });

  async function accept(roofs: Roofs): Promise<string> {
    const { body } = await push(system.url, roofs.partner.key, roofs.pushOf());
    expect(body.code).to.equal('ACCEPTED');
    return body.pushId;
  }

  /** Returns percentiles of the time from the creation of a push's station task to its end, in ms. */
  async function pushOneByOne(all: readonly Roofs[]): Promise<Waits> {
    const pushIds: string[] = [];
    for (const roofs of all) {
      const pushId = await accept(roofs);
      await until('its station to be written', DEADLINE_MS, async () =>
        (await countWrittenRows(pushId)) > 0 ? true : null,
      );
      pushIds.push(pushId);
    }
    return waitsOf(system.store, pushIds);
  }

  /** Rows whose station is done. */
  async function countWrittenRows(pushId: string): Promise<number> {
    const { n } = await system.store.one(
      sql`SELECT COUNT(*) ${AS.text('n')} FROM ${Places}
           WHERE ${Places.pushId} = ${pushId} AND ${Places.place} <> ${Place.STATION_PENDING}`,
    );
    return Number(n);
  }
});
