/**
 * `readRegularly` makes a scheduler job that reads figures for the metrics into `ClusterFigures`. `runOnce` only starts
 * the readings that are due, and `settled` waits for them. The answer 'own' says that this process leads the scheduler,
 * and so may export the figures.
 */
import { setTimeout as pause } from 'node:timers/promises';
import { expect } from 'chai';
import { readRegularly } from '../../src/actions/monitoring/read-figures.ts';
import type { Engine } from '../../src/engine/engine.ts';
import { ClusterFigures } from '../../src/telemetry/metrics/cluster-figures.ts';
import type { FigureParts, StageFigures } from '../../src/telemetry/metrics/cluster-gauges.ts';
import { withStoppedClock } from '../support/engine/clock.ts';

describe('metrics: reading figures', () => {
  const warnings: string[] = [];
  const engine = {
    stopping: new AbortController().signal,
    observer: { warn: (where: string) => void warnings.push(where) },
  } as unknown as Engine;

  it('MON-1 figures are read again after a check without due work, and after a failed one', async () => {
    const figures = new ClusterFigures<FigureParts>(async () => 'own');
    let reads = 0;
    const job = readRegularly('read', figures, [
      {
        name: 'partners',
        everyMs: 20,
        read: async () => {
          reads += 1;
          if (reads === 1) throw new Error('not now');
          return { pausedPartners: reads };
        },
      },
    ]);
    for (const expected of [1, 2, 3]) {
      while (reads < expected) {
        await job.runOnce(engine);
        await job.settled();
        // Nothing is due yet.
        await job.runOnce(engine);
        await pause(5);
      }
    }
    expect(await figures.read()).to.deep.equal({ pausedPartners: 3 });
    expect(warnings).to.deep.equal(['metrics: reading partners']);
  });

  // A reading is followed by a pause of ten times its duration, but of at most six intervals (here 30 s). It never
  // begins again before its interval of 5 s has passed. 4,000 waiting tasks ask for a second of pause.
  for (const [tookMs, waiting, nextMs] of [
    [100, 0, 5_000],
    [1_000, 0, 11_000],
    [10_000, 0, 40_000],
    [100, 60_000, 15_100],
    [100, 500_000, 30_100],
  ] as const)
    it(`MON-3 if reading takes ${tookMs} ms for ${waiting} tasks, it begins again ${nextMs} ms after its start`, () =>
      withStoppedClock(async (setMs) => {
        let reads = 0;
        const read = async () => {
          reads += 1;
          setMs(tookMs);
          return { stages: [{ waiting } as StageFigures] };
        };
        const job = readRegularly('read', new ClusterFigures(async () => 'own'), [
          { name: 'slow', everyMs: 5_000, read },
        ]);
        const readsAt = async (ms: number) => {
          setMs(ms);
          await job.runOnce(engine);
          await job.settled();
          return reads;
        };
        expect([await readsAt(0), await readsAt(nextMs - 1), await readsAt(nextMs)]).to.deep.equal([1, 1, 2]);
      }));

  it('MON-3 figures are read in the background, once at a time, and the shortest interval is that of the job', async () => {
    const answer = Promise.withResolvers<object>();
    let reads = 0;
    const read = () => {
      reads += 1;
      return answer.promise;
    };
    const job = readRegularly('read', new ClusterFigures(async () => 'own'), [
      { name: 'seldom', everyMs: 9_000, read },
      { name: 'often', everyMs: 3_000, read },
    ]);
    await job.runOnce(engine);
    await job.runOnce(engine);
    // The readings run one after the other, and the first one still waits for its answer.
    expect([reads, job.everyMs]).to.deep.equal([1, 3_000]);
    answer.resolve({});
    await job.settled();
  });

  it('a process that is stopping reads no figures', async () => {
    const figures = new ClusterFigures<FigureParts>(async () => 'own');
    const job = readRegularly('read', figures, [
      { name: 'partners', everyMs: 1, read: async () => ({ pausedPartners: 1 }) },
    ]);
    await job.runOnce({ ...engine, stopping: AbortSignal.abort() });
    await job.settled();
    expect(await figures.read()).to.deep.equal({});
  });
});
