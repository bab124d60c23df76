/** Turns a table of cases for a `MemoryStation` into tests. */
import { expect } from 'chai';
import type { EarnedSum } from '../../../src/domain/ledger/earned-sums.ts';
import type { Judgement } from '../../../src/domain/ledger/proposal-check.ts';
import { MemoryStation, numberOf, type Terms } from './memory-station.ts';

interface Expected {
  /** By month: the rest of a bill that has passed, or else its result. A bill without a judgement is left out. */
  readonly results?: Record<number, number | 'HELD' | 'NOT_DUE' | 'APPROVED'>;
  /** By month: some figures of the judgement and of its sum. */
  readonly shows?: Record<number, Partial<Judgement & EarnedSum>>;
  readonly opening?: number;
  /** Of each period, oldest first. */
  readonly withheld?: readonly number[];
}

/** An event, and the state after the next refresh. */
type Step = readonly [event: (station: MemoryStation) => unknown, expected?: Expected];

export function itPlays(title: string, terms: Terms, ...steps: readonly Step[]): void {
  it(title, () => {
    const station = new MemoryStation(terms);
    for (const [event, { results, shows = {}, opening, withheld } = {}] of steps) {
      event(station);
      station.refresh();
      const after = `after ${event}`;
      if (results !== undefined) expect(resultsOf(station), after).to.deep.equal(results);
      if (opening !== undefined) expect(station.opening, after).to.equal(opening);
      if (withheld !== undefined) expect(station.listWithheld(), after).to.deep.equal(withheld);
      for (const [month, figures] of Object.entries(shows)) {
        const judgement = station.judgementOf(Number(month));
        expect({ ...judgement, ...judgement?.sum }, after).to.deep.include(figures);
      }
    }
  });
}

function resultsOf({ verdict }: MemoryStation) {
  return Object.fromEntries(
    [...verdict.judgements].map(([month, { result, rest }]) => [
      numberOf(month),
      result === 'PASSED' ? Number(rest) : result,
    ]),
  );
}
