/** `isNightDue` takes the start of the last run of a night (null: there was none) and the current time. */
import { expect } from 'chai';
import { isNightDue, isTurnDue, progressOf, ROUND_NIGHTS } from '../../../src/domain/inspection/round.ts';

describe('the nights of the inspection', () => {
  /** `12T02:05` is 12 November at 02:05 in Shanghai. */
  const at = (time: string) => Date.parse(`2026-11-${time}:00+08:00`);

  it('INV-1 the first inspection does the night’s work, and so does the first one after two in the morning in Shanghai', () => {
    expect(isNightDue(null, at('12T14:00'))).to.equal(true);
    expect(isNightDue(at('12T02:05'), at('12T02:15'))).to.equal(false);
    expect(isNightDue(at('12T02:05'), at('13T01:55'))).to.equal(false);
    expect(isNightDue(at('12T02:05'), at('13T02:05'))).to.equal(true);
    expect(isNightDue(at('12T02:00'), at('13T01:59'))).to.equal(false);
  });

  it('INV-3 each rule has one night in every round, and is due until it has used it', () => {
    const nights = Array.from({ length: 2 * ROUND_NIGHTS }, (_, day) => at('12T02:05') + day * 86_400_000);
    for (let position = 0; position < 40; position++) {
      const turns = nights.filter((night) => isTurnDue(position, night - 600_000, night));
      expect(turns.map((night) => (night - turns[0]!) / 86_400_000)).to.deep.equal([0, ROUND_NIGHTS]);
      for (const later of nights.filter((night) => night > turns[0]!))
        expect(isTurnDue(position, turns[0]! - 600_000, later)).to.equal(true);
    }
  });

  it('INV-3 the progress counts the rules that have checked all data in this round', () => {
    const [now, old] = [at('30T12:00'), at('01T12:00')];
    expect(progressOf([now, old, old, old], now)).to.deep.equal({ roundPercent: 25, everythingMs: old });
    expect(progressOf([now, undefined], now)).to.deep.equal({ roundPercent: 50, everythingMs: null });
  });

  it('INV-1 if there was no inspection at night, the next one does its work', () => {
    expect(isNightDue(at('12T02:05'), at('14T11:00'))).to.equal(true);
    expect(isNightDue(at('14T11:00'), at('14T23:00'))).to.equal(false);
    expect(isNightDue(at('14T11:00'), at('15T02:00'))).to.equal(true);
  });
});
