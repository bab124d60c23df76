/** The parts of `rooftally bench --peers` that need no server, with invented measurements. */
import { setImmediate as nextTurn } from 'node:timers/promises';
import { expect } from 'chai';
import type { Speed } from '../../bench/peers/compare-engines.ts';
import { checkEffects } from '../../bench/peers/effects.ts';
import { peersText } from '../../bench/peers/peers-text.ts';
import { shareWrites } from '../../bench/peers/shared-writes.ts';
import { percentileOf } from '../../bench/spread.ts';

describe('cli: the benchmark beside other job engines', () => {
  it('a percentile is one of the measured values', () => {
    const values = Array.from({ length: 200 }, (_, index) => 200 - index);
    expect([50, 95, 99].map((percent) => percentileOf(values, percent))).to.deep.equal([100, 190, 198]);
    expect(percentileOf([7], 99)).to.equal(7);
  });

  it('no row may be missing, and only a killed engine without a shared transaction may write one twice', () => {
    const checking =
      (isTransactional: boolean, wasKilled: boolean, found: number, writtenTwice: number) => () =>
        checkEffects({ name: 'Engine', isTransactional }, { found, writtenTwice }, { tasks: 10, wasKilled });
    expect(checking(true, true, 10, 0)).to.not.throw();
    expect(checking(false, true, 10, 3)).to.not.throw();
    expect(checking(false, true, 9, 0)).to.throw('Engine wrote 9 of 10 rows');
    expect(checking(false, false, 10, 1)).to.throw('1 of them more than once');
    expect(checking(true, true, 10, 1)).to.throw('1 of them more than once');
  });

  it('simultaneous handlers share a write, and a third write waits for one of two', async () => {
    const batches: (readonly number[])[] = [];
    const mayEnd = Promise.withResolvers<void>();
    const write = shareWrites<number>((items) => {
      batches.push(items);
      return mayEnd.promise;
    });
    const written: Promise<void>[] = [];
    for (const items of [[1, 2], [3], [4], [5]]) {
      written.push(...items.map(write));
      await nextTurn();
    }
    expect(batches).to.deep.equal([[1, 2], [3]]);
    mayEnd.resolve();
    await Promise.all(written);
    expect(batches).to.deep.equal([[1, 2], [3], [4, 5]]);
  });

  describe('the table', () => {
    const size = { rounds: 1, tasks: 1, idleProbes: 1, backlog: 1, backlogProbes: 1, recoveryWaitMs: 90_000 };
    const unfinished = { recoveryMs: null, writtenTwice: null, wasLeader: false };
    const recoveries = [
      {
        name: 'Rooftally',
        afterKill: { recoveryMs: 1_200, writtenTwice: 0, wasLeader: false },
        afterFreeze: { recoveryMs: 4_500, writtenTwice: 0, wasLeader: true },
        defaultRecovery: '30 s',
      },
      { name: 'pg-boss', afterKill: unfinished, afterFreeze: unfinished, defaultRecovery: '15 min' },
    ];
    const textOf = (speed: Speed | null, idleRatio: number | null) => {
      const contenders = recoveries.map((one) => ({ ...one, speed }));
      const engines = { size, postgres: 'PostgreSQL', contenders, idleRatio };
      const pushes = { smallPushes: null, killedPush: null };
      return peersText({ database: 'MySQL', redis: 'Redis', engines, ...pushes }).join('\n');
    };

    it('shows a recovery that was not awaited as a lower limit beside its default, and the ratio of idle latencies', () => {
      const text = textOf(
        { tasksPerSecond: 3_000, idleMs: 15, idleP99Ms: 30, smallTenantMs: 20, rounds: [] },
        1.5,
      );
      expect(text).to.match(
        /^Rooftally +3,000 +15\.0 ms +30\.0 ms +20\.0 ms +1\.2 s +0 +4\.5 s \(leader\) +0 +30 s$/m,
      );
      expect(text).to.match(/^pg-boss .* over 90 s +\? +over 90 s +\? +15 min$/m);
      expect(text).to.include('1.50 times that of transactional pg-boss');
    });

    it('has no columns of speed if only the recovery was measured', () => {
      const text = textOf(null, null);
      expect(text).to.match(/^engine +after a kill +written twice +after a freeze /m);
      expect(text).to.match(/^Rooftally +1\.2 s +0 +4\.5 s/m);
    });
  });
});
