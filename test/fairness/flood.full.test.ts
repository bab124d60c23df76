/**
 * One partner cannot delay the others (ENG-5). It pushes many stations, and twenty others push a hundred each at the
 * same time. There are two worker processes; one of them is killed and replaced. The test counts how much of the large
 * push is written while the others wait. The full run also measures how long they wait, and compares this with the same
 * twenty pushes without the large one.
 *
 * The large push is called the flood. The scenario runs once, before the tests; each test checks one of its results.
 */

import { readFile } from 'node:fs/promises';
import { expect } from 'chai';
import { routeOf } from '../../queues/route.ts';
import { Place } from '../../src/domain/pushes/place.ts';
import { AS, pick, sql } from '../../src/store/statement.ts';
import { Places, Slots } from '../support/database/tables.ts';
import { type JobWatch, watchJobs } from '../support/engine/job-watch.ts';
import {
  countEarlyTakeovers,
  countTakeoversAfterExpiry,
  listSlotUsage,
  type SlotUsage,
  watchSlots,
} from '../support/engine/slot-watch.ts';
import { allowedP95Ms, formatWaits, type Waits, waitsOf } from '../support/engine/waits.ts';
import { makeRoofs, type Roofs } from '../support/rows/roofs.ts';
import { noteFigure } from '../support/run/figures.ts';
import { FULL_RUN, sizeOf } from '../support/run/full-run.ts';
import { getStack } from '../support/run/servers.ts';
import {
  assertConsistent,
  FINAL_STATE_PAUSE_MS,
  PAUSE_MS,
  push,
  startTestSystem,
  type TestSystem,
  until,
} from '../support/system/rooftally.ts';
import {
  killOneWhileRunning,
  startWorkerProcess,
  type WorkerProcess,
} from '../support/system/worker-process.ts';

const FLOOD_STATIONS = sizeOf({ short: 5_000, full: 50_000 });
const OTHERS = 20;
const STATIONS_OF_OTHERS = 100;
/** While the other partners wait, the flood may write at most as many stations as all of them together. */
const FLOOD_WRITTEN_MAX = OTHERS * STATIONS_OF_OTHERS;
const MONTHS = ['2026-01'];
const PENDING_PLACES = [
  Place.STATION_PENDING,
  Place.DIFF_PENDING,
  Place.ACCOUNT_PENDING,
  Place.SNAPSHOT_PENDING,
];
const DEADLINE_MS = sizeOf({ short: 600_000, full: 3_600_000 });

interface Measurements {
  /** Null in the short run, which does not measure. */
  readonly withoutFlood: Waits | null;
  readonly inFlood: Waits;
  /** Stations of the flood that were written from the moment when the others pushed until the last of theirs was. */
  readonly floodWrittenMeanwhile: number;
  /** The share of the flood's rows that had ended when the others pushed, and when a worker was killed. */
  readonly floodEndedAtPush: number;
  readonly floodEndedAtKill: number;
  readonly pushIds: readonly string[];
}

describe('a large push of one partner', function () {
  this.timeout(DEADLINE_MS);
  let system: TestSystem;
  let workers: WorkerProcess[] = [];
  let jobs: JobWatch;
  let measured: Measurements;
  let slotUsage: SlotUsage[];
  let floodRoofs: Roofs;

  before(async function () {
    this.timeout(DEADLINE_MS);
    system = await startTestSystem({
      roles: ['api', 'scheduler'],
      environment: { ROOFTALLY_PUSH_STATIONS_MAX: '50000' },
    });
    await watchSlots(system.store);
    jobs = watchJobs(getStack().redisUrl, system.environment.ROOFTALLY_REDIS_PREFIX!);
    workers = await Promise.all(['worker-a', 'worker-b'].map((name) => startWorkerProcess(system, name)));
    measured = await runScenario();
    slotUsage = await listSlotUsage(system.store);
  });
  after(async () => {
    for (const worker of workers) worker.kill('SIGTERM');
    await Promise.all(workers.map((worker) => worker.exited));
    await jobs?.stop();
    await system.stop();
  });

  async function runScenario(): Promise<Measurements> {
    const warmUp = await makePartnerWith(STATIONS_OF_OTHERS);
    floodRoofs = await makePartnerWith(FLOOD_STATIONS);
    const othersBefore = FULL_RUN ? await makeOthers() : [];
    const othersDuring = await makeOthers();

    const warmUpIds = [await accept(warmUp)];
    await untilEnded(warmUpIds);
    const withoutFlood = await pushAll(othersBefore);
    if (FULL_RUN) await untilEnded(withoutFlood);

    const flood = await accept(floodRoofs);
    // The others push once 2 % of the flood is done.
    await untilShareEnded(flood, 0.02);
    const floodEndedAtPush = await endedShare(flood);
    const floodUnwritten = await countRowsAt([flood], [Place.STATION_PENDING]);
    const inFlood = await pushAll(othersDuring);
    await untilStationsEnded(inFlood);
    const floodWrittenMeanwhile = floodUnwritten - (await countRowsAt([flood], [Place.STATION_PENDING]));
    const floodEndedAtKill = await endedShare(flood);
    const { victim } = await killOneWhileRunning(system, workers, DEADLINE_MS);
    workers = [
      ...workers.filter((worker) => worker !== victim),
      await startWorkerProcess(system, 'worker-c'),
    ];
    await untilEnded(inFlood);
    await untilEnded([flood]);
    return {
      withoutFlood: FULL_RUN ? await waitsOf(system.store, withoutFlood) : null,
      inFlood: await waitsOf(system.store, inFlood),
      floodWrittenMeanwhile,
      floodEndedAtPush,
      floodEndedAtKill,
      pushIds: [...warmUpIds, ...withoutFlood, flood, ...inFlood],
    };
  }

  const makePartnerWith = (stations: number) => makeRoofs(system.store, { stations, months: MONTHS });

  async function makeOthers(): Promise<Roofs[]> {
    const others: Roofs[] = [];
    for (let n = 0; n < OTHERS; n++) others.push(await makePartnerWith(STATIONS_OF_OTHERS));
    return others;
  }

  async function accept(roofs: Roofs): Promise<string> {
    const { body } = await push(system.url, roofs.partner.key, roofs.pushOf());
    expect(body.code).to.equal('ACCEPTED');
    return body.pushId;
  }

  const pushAll = (all: readonly Roofs[]) => Promise.all(all.map(accept));

  async function countRowsAt(pushIds: readonly string[], places: readonly number[]): Promise<number> {
    const { n } = await system.store.one(
      sql`SELECT COUNT(*) ${AS.text('n')} FROM ${Places}
           WHERE ${Places.pushId} IN (${pushIds}) AND ${Places.place} IN (${places})`,
    );
    return Number(n);
  }

  async function endedShare(pushId: string): Promise<number> {
    return 1 - (await countRowsAt([pushId], PENDING_PLACES)) / (FLOOD_STATIONS * MONTHS.length);
  }

  const untilNone = (
    what: string,
    pushIds: readonly string[],
    places: readonly number[],
    pauseMaxMs?: number,
  ) =>
    until(
      what,
      DEADLINE_MS,
      async () => ((await countRowsAt(pushIds, places)) === 0 ? true : null),
      async () => `${await countRowsAt(pushIds, places)} rows under way`,
      pauseMaxMs,
    );
  const untilEnded = (pushIds: readonly string[]) =>
    untilNone('pushes to end', pushIds, PENDING_PLACES, FINAL_STATE_PAUSE_MS);
  const untilStationsEnded = (pushIds: readonly string[]) =>
    untilNone('stations to end', pushIds, [Place.STATION_PENDING], PAUSE_MS);
  const untilShareEnded = (pushId: string, share: number) =>
    until(`${share} of the flood`, DEADLINE_MS, async () =>
      (await endedShare(pushId)) >= share ? true : null,
    );

  it('ENG-6 while other partners wait, the large push does not write more stations than they do', () => {
    const { floodWrittenMeanwhile, floodEndedAtPush } = measured;
    noteFigure(
      `stations of a flood written while ${OTHERS * STATIONS_OF_OTHERS} others were`,
      String(floodWrittenMeanwhile),
    );
    expect(floodEndedAtPush, 'the flood was under way').to.be.below(0.5);
    expect(floodWrittenMeanwhile).to.be.at.most(FLOOD_WRITTEN_MAX);
  });

  if (FULL_RUN)
    it('ENG-6 the other partners wait at most twice as long as without it, or half a second more', async () => {
      const withoutFlood = measured.withoutFlood!;
      const { inFlood } = measured;
      noteFigure(
        'waiting without the flood, ms (median, 95th percentile, longest)',
        formatWaits(withoutFlood),
      );
      noteFigure(`waiting in a flood of ${FLOOD_STATIONS} stations, ms`, formatWaits(inFlood));
      if (inFlood.p95 <= allowedP95Ms(withoutFlood)) return;
      // The machine may have become slower since the first measurement, so measure again without the flood.
      const after = await pushAll(await makeOthers());
      await untilEnded(after);
      const afterFlood = await waitsOf(system.store, after);
      noteFigure('waiting without the flood, after it, ms', formatWaits(afterFlood));
      expect(inFlood.p95).to.be.at.most(allowedP95Ms(afterFlood));
    });

  if (FULL_RUN)
    it('ENG-6 the memory of a worker stays below 300 MB, however much work is waiting', async () => {
      const status = await readFile(`/proc/${workers[0]!.pid}/status`, 'utf8');
      // VmHWM is the peak resident memory of a Linux process.
      const peakMb = Number(/^VmHWM:\s+(\d+) kB/m.exec(status)![1]) / 1024;
      noteFigure(`most memory of a worker in a flood of ${FLOOD_STATIONS} stations, MB`, peakMb.toFixed(0));
      expect(peakMb).to.be.below(300);
    });

  it('ENG-5 no partner ever has more slots than allowed, in all processes together', async () => {
    const cap = routeOf('bill-station').capDefault;
    const aboveCap = slotUsage.filter((usage) => usage.holdersMax > routeOf(usage.stage).capDefault);
    expect(aboveCap).to.deep.equal([]);
    expect(await countEarlyTakeovers(system.store), 'slots taken before their lease had ended').to.equal(0);
    const flood = slotUsage.find(
      (usage) => usage.stage === 'bill-station' && usage.partnerOrgId === floodRoofs.partner.partnerOrgId,
    );
    expect(flood?.holdersMax, 'the flood used its whole cap').to.equal(cap);
  });

  it('ENG-6 Redis never contains more jobs than there are slots, however much work is waiting', async () => {
    const { slots } = await system.store.one(sql`SELECT COUNT(*) ${AS.text('slots')} FROM ${Slots}`);
    noteFigure('most jobs in Redis, all queues and states', `${jobs.peakCount()} of ${slots} slots`);
    expect(jobs.sampleCount()).to.be.above(50);
    expect(jobs.peakCount()).to.be.within(1, Number(slots));
  });

  it('ENG-11 a worker that crashes during the work leaves no slot blocked, and every row ends as CURRENT', async () => {
    expect(measured.floodEndedAtKill, 'the flood was under way at the kill').to.be.below(0.9);
    expect(await countTakeoversAfterExpiry(system.store), 'slots taken over').to.be.at.least(1);
    await until('all slots to be free', 30_000, async () => {
      const held = await system.store.many(
        sql`SELECT ${Slots.stage} FROM ${Slots} WHERE ${Slots.holder} IS NOT NULL OR ${Slots.taskIds} IS NOT NULL`,
      );
      return held.length === 0 ? true : null;
    });
    const places = await system.store.many(
      sql`SELECT DISTINCT ${pick(Places, 'place')} FROM ${Places} WHERE ${Places.pushId} IN (${measured.pushIds})`,
    );
    expect(places.map((row) => row.place)).to.deep.equal([Place.CURRENT]);
    await assertConsistent(system.store);
  });
});
