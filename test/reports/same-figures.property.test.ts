/** Plays random histories of a roof on the database, and compares the figures of all pages with the domain's. */
import { expect } from 'chai';
import { noteFigure } from '../support/run/figures.ts';
import { assertProperty } from '../support/run/properties.ts';
import { HAS_FIXED_SEED } from '../support/run/seed.ts';
import { anyHistory, anyHistoryWithBatches } from './random-history.ts';
import { playAndCompare } from './same-figures.ts';

const SIZE = {
  runs: { short: 24, full: 300 },
  runsMin: { short: 12, full: 30 },
  limitMs: { short: 45_000, full: 400_000 },
  unbiased: true,
};

/** The least number of cases must have all of these. */
const REQUIRED = ['RENT', 'PROPOSAL', 'sale', 'move', 'return', 'waiver', 'secondPartner'];

describe('reports: one set of figures', function () {
  this.timeout(1_800_000);

  it('RPT-11 BAL-7 INB-4 after each step of any history, all pages have the figures of the owners’ accounts', async () => {
    const taken: string[] = [];
    await assertProperty('histories of a roof', SIZE, anyHistory, async (history) => {
      taken.push(history.paymentBasis, ...(await playAndCompare(history)));
    });
    const counts = [...Map.groupBy(taken, (kind) => kind)].map(([kind, same]) => `${kind} ${same.length}`);
    noteFigure('steps of these histories', counts.sort().join(', '));
    if (HAS_FIXED_SEED) expect(taken).to.include.members(REQUIRED);
  });

  it('RPT-11 HIS-3 an order moves no rent between companies when a partly paid month has stayed with the former one', async () => {
    const steps = [
      { kind: 'earlierPayment', month: 9, choice: 27 },
      { kind: 'move', month: 9, choice: 57 },
      { kind: 'pay', month: 9, choice: 49 },
    ] as const;
    const taken = await playAndCompare({
      ...{ paymentBasis: 'PROPOSAL', paymentCycle: 'LAST_QUARTER', opening: -50 },
      ...{ bills: [55, 8, 14, 25], steps: [...steps] },
    });
    expect(taken).to.deep.equal(steps.map(({ kind }) => kind));
  });

  it('RPT-11 INB-4 while batches are downloaded, withdrawn and answered, Today and the inbox have each transfer once', async () => {
    const taken: string[] = [];
    const size = { ...SIZE, runs: { short: 5, full: 100 }, runsMin: { short: 5, full: 20 } };
    await assertProperty('histories with batches', size, anyHistoryWithBatches, async (history) => {
      taken.push(...(await playAndCompare(history)));
    });
    if (HAS_FIXED_SEED) expect(taken).to.include.members(['batches', 'withdrawal']);
  });
});
