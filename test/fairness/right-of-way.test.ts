/** When a full batch gives way, and for how long. `small-pushes.system.test.ts` measures the effect in the full run. */
import { expect } from 'chai';
import { beginSmallBatch, givingWay } from '../../src/engine/right-of-way.ts';
import { delaysOf, withStoppedClock } from '../support/engine/clock.ts';

describe('the right of way of small batches', () => {
  it('ENG-6 a full batch waits only for another partner, whose batch is late but not stuck', () =>
    withStoppedClock((setMs) => {
      using _small = beginSmallBatch('7');
      const waitsAt = (ms: number, partnerOrgId = '8') => {
        setMs(ms);
        return delaysOf('setTimeout', givingWay(partnerOrgId));
      };
      expect([waitsAt(149), waitsAt(150), waitsAt(150, '7'), waitsAt(600)]).to.deep.equal([
        [],
        [450],
        [],
        [],
      ]);
    }));

  it('ENG-6 it goes on although the small batch does not end, which may need its locks', () =>
    withStoppedClock(async (setMs) => {
      using _small = beginSmallBatch('7');
      const giveWay = givingWay('8');
      setMs(599);
      const waiting = giveWay();
      expect(waiting).to.be.a('promise');
      await waiting;
    }));

  it('ENG-6 one small batch after another delays it by no more than 600 ms in all', () =>
    withStoppedClock(async (setMs) => {
      const giveWay = givingWay('8');
      const longestWaits: unknown[] = [];
      for (const startMs of [0, 450, 900]) {
        const small = beginSmallBatch('7');
        let waiting: Promise<void> | null = null;
        setMs(startMs + 150);
        longestWaits.push(
          delaysOf('setTimeout', () => {
            waiting = giveWay();
          }),
        );
        setMs(startMs + 450);
        small[Symbol.dispose]();
        await waiting;
      }
      expect(longestWaits).to.deep.equal([[450], [300], []]);
      expect(givingWay('8')(), 'after the small batches have ended').to.equal(null);
    }));
});
