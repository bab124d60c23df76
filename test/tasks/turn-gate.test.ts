import { setImmediate as nextTick } from 'node:timers/promises';
import { expect } from 'chai';
import { TurnGate } from '../../src/engine/turn-gate.ts';
import { withStoppedClock } from '../support/engine/clock.ts';

describe('tasks: shared and exclusive turns', () => {
  it('ENG-11 an exclusive turn overlaps no other turn, and waiting turns keep their order', async () => {
    const gate = new TurnGate();
    const events: string[] = [];
    const turn = (name: string) => async () => {
      events.push(`+${name}`);
      await nextTick();
      events.push(`-${name}`);
    };
    await Promise.all([
      gate.runShared(turn('a')),
      gate.runShared(turn('b')),
      gate.runExclusive(turn('X')),
      gate.runShared(turn('c')),
      gate.runExclusive(turn('Y')),
      gate.runExclusive(turn('Z')),
    ]);
    expect(events.join(' ')).to.equal('+a +b -a -b +X -X +c -c +Y -Y +Z -Z');
  });

  it('ENG-11 a turn that throws does not block later turns', async () => {
    const gate = new TurnGate();
    const fail = () => Promise.reject(new Error('failed'));
    await Promise.allSettled([gate.runShared(fail), gate.runExclusive(fail)]);
    expect(await gate.runExclusive(async () => 'ran')).to.equal('ran');
  });

  it('ENG-11 ENG-21 beside long work, an exclusive turn is given up, and other turns continue', () =>
    withStoppedClock(async (setMs) => {
      const gate = new TurnGate();
      setMs(0);
      void gate.runShared(() => new Promise(() => {}));
      for (const ageMs of [9_999, 60_000]) {
        setMs(ageMs);
        const turns = [gate.runExclusive(async () => 'ran'), gate.runShared(async () => 'ran')];
        expect(await Promise.all(turns)).to.deep.equal([null, 'ran']);
      }
    }));
});
