/** `--peers` with the engines that a clone has. Its times depend on the machine, so only the benchmark itself judges them. */
import { expect } from 'chai';
import { measureEmptyTasks } from '../../bench/peers/compare-engines.ts';
import { measurePeers } from '../../bench/peers/peers.ts';
import { getStack } from '../support/run/servers.ts';

const SIZE = {
  engines: { rounds: 2, tasks: 200, idleProbes: 3, backlog: 200, backlogProbes: 2, recoveryWaitMs: 120_000 },
  smallPushes: { warmUps: 1, pushes: 3 },
  killedStations: 1_000,
};

function measure(only: 'engines' | 'pushes') {
  const { databaseUrl, redisUrl } = getStack();
  const versions = { databaseVersion: 'MySQL', redisVersion: 'Redis' };
  return measurePeers({
    databaseUrl,
    redisUrl,
    postgresUrl: null,
    ...versions,
    only,
    engines: ['rooftally', 'bullmq'],
    size: SIZE,
    log: () => {},
  });
}

describe('the benchmark beside other job engines', function () {
  this.timeout(600_000);

  it('measures Rooftally and BullMQ in each round; after a kill or a freeze, only BullMQ writes rows twice', async () => {
    const { engines, smallPushes, killedPush } = await measure('engines');
    expect([smallPushes, killedPush, engines!.idleRatio]).to.deep.equal([null, null, null]);
    const { contenders } = engines!;
    expect(contenders.map(({ name }) => name)).to.deep.equal(['Rooftally', 'BullMQ']);
    for (const { speed, afterKill, afterFreeze } of contenders) {
      const { rounds, ...medians } = speed!;
      expect(rounds).to.have.length(2);
      for (const value of [...Object.values(medians), afterKill.recoveryMs, afterFreeze.recoveryMs])
        expect(value).to.be.finite;
    }
    for (const fault of ['afterKill', 'afterFreeze'] as const) {
      expect(contenders[0]![fault].writtenTwice, fault).to.equal(0);
      expect(contenders[1]![fault].writtenTwice, fault).to.be.above(0);
    }
  });

  it('times pushes of one bill up to their callbacks, and a push whose worker is killed', async () => {
    const { engines, smallPushes, killedPush } = await measure('pushes');
    expect(engines).to.equal(null);
    expect(smallPushes!.requestToCommit.medianMs).to.be.above(0);
    expect(smallPushes!.commitToCallback.medianMs).to.be.above(0);
    expect(killedPush!.lostTasks).to.be.within(1, SIZE.killedStations);
    expect(killedPush!.waitMs).to.be.within(0, killedPush!.redoneMs);
  });

  it('measures empty tasks in batches, singly and in BullMQ alone', async () => {
    const { databaseUrl, redisUrl } = getStack();
    const rates = await measureEmptyTasks({ databaseUrl, redisUrl });
    expect(rates).to.have.all.keys('batches', 'single', 'bullMq');
    for (const rate of Object.values(rates)) expect(rate).to.be.above(0);
  });
});
