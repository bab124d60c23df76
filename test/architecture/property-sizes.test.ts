/** How many cases `assertProperty` tests. The clock stands still, and each case moves it forward. */
import { expect } from 'chai';
import * as fc from 'fast-check';
import { withStoppedClock } from '../support/engine/clock.ts';
import { FULL_RUN } from '../support/run/full-run.ts';
import { checkProperty, type PropertySize } from '../support/run/properties.ts';

/** The value for the other kind of run would change the result of each test. */
const inThisRun = (value: number) => (FULL_RUN ? { short: 0, full: value } : { short: value, full: 0 });
const SIZE: PropertySize = { runs: inThisRun(20), runsMin: inThisRun(5), limitMs: inThisRun(1_000) };

async function runCases(caseMs: number, size = SIZE, holds = (_value: number, _caseNo: number) => true) {
  let cases = 0;
  let outcome: Awaited<ReturnType<typeof checkProperty<number>>>;
  await withStoppedClock(async (setMs) => {
    outcome = await checkProperty(size, fc.noBias(fc.integer({ min: 1, max: 1e9 })), async (value) => {
      setMs(++cases * caseMs);
      expect(holds(value, cases)).to.equal(true);
    });
  });
  expect(outcome!.tried, 'reported cases').to.equal(cases);
  return outcome!;
}

describe('architecture: the number of cases of a property', () => {
  for (const [what, caseMs, cases] of [
    ['within the time limit, all cases are tested', 1, 20],
    ['no case begins after the time limit', 150, 7],
    ['the least number of cases is tested even after the time limit', 5_000, 5],
  ] as const)
    it(what, async () => {
      const { tried, run } = await runCases(caseMs);
      expect({ tried, failed: run.failed }).to.deep.equal({ tried: cases, failed: false });
    });

  it('a failure after the time limit is found, and reduced to the smallest counterexample', async () => {
    const { run } = await runCases(5_000, SIZE, (_value, caseNo) => caseNo < 5);
    expect(run.counterexample).to.deep.equal([1]);
  });

  for (const runsMin of [0, 21])
    it(`a least number of ${runsMin} of 20 cases is refused`, async () => {
      const outcome = await runCases(1, { ...SIZE, runsMin: inThisRun(runsMin) }).catch((error) => error);
      expect(outcome).to.be.instanceOf(RangeError);
    });
});
