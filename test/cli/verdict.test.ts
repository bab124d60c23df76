/**
 * `verdict` compares a run of the demo with `examples/expected.json`, and returns a message for each difference. The
 * file names, row numbers and counts in the messages below come from that file.
 *
 * Each push is observed before and after the "repair": the step of the demo that releases a bill lock and retries the
 * station that had failed because of it.
 */
import { expect } from 'chai';
import type { Expectation } from '../../examples/demo/expectation.ts';
import { readExpectation } from '../../examples/demo/expectation.ts';
import { type Observed, verdict } from '../../examples/demo/verdict.ts';
import type { PlaceSum, PushReport } from '../../src/cli/client/push-report.ts';

const expectation: Expectation = readExpectation();

function reportOf(places: object): PushReport {
  const sums = Object.entries(places).map(([place, sum]) => ({ place, ...sum }) as PlaceSum);
  return {
    pushId: '1',
    pushNo: '1',
    traceId: 't',
    state: 'COMPLETE',
    asOf: '',
    pausedSince: null,
    delayedBy: null,
    stationOutcome: null,
    funnel: [],
    places: sums,
  };
}

/** A run that came out exactly as it must. */
function flawless(): Observed[] {
  return expectation.pushes.map((expected) => ({
    expected,
    fileTotals: expected.requested,
    reply: {
      pushId: '1',
      pushNo: '1',
      traceId: 't',
      code: 'PARTIALLY_ACCEPTED',
      counts: { requested: expected.requested.rows, accepted: expected.accepted.rows, refused: 0 },
      amounts: { requested: expected.requested.amount, accepted: expected.accepted.amount, refused: '0.00' },
      expiresAt: '',
      receipts: expected.refused.map((row) => ({
        ...row,
        rowId: null,
        receipt: 'REFUSED' as const,
        pointer: null,
        message: null,
      })),
    },
    before: reportOf(expected.places),
    afterRepair: reportOf(expected.placesAfterRepair),
  }));
}

/** The same run with the first push changed. */
function butFor(change: (push: Observed) => Partial<Observed>): Observed[] {
  return flawless().map((push, index) => (index === 0 ? { ...push, ...change(push) } : push));
}

describe('checking the demo’s results', () => {
  it('there is no difference if all results are as expected', () => {
    expect(verdict(flawless())).to.deep.equal([]);
  });

  const cases: { name: string; run: Observed[]; says: RegExp }[] = [
    {
      name: 'totals of a file that differ from the response',
      run: butFor(() => ({ fileTotals: { rows: 719, amount: '1.00' } })),
      says: /1-qinggeng\.json: the reply says .* the file adds up to 719 rows, 1\.00 CNY/,
    },
    {
      name: 'a row that was accepted and must be refused',
      run: butFor(({ reply }) => ({ reply: { ...reply, receipts: reply.receipts.slice(1) } })),
      says: /row 167 was accepted, must be INVALID_FIELD/,
    },
    {
      name: 'rows at another place',
      run: butFor(({ expected }) => ({
        afterRepair: reportOf({ ...expected.placesAfterRepair, CURRENT: { rows: 1, amount: '1.00' } }),
      })),
      says: /1-qinggeng\.json, after the repair: 1 rows, 1\.00 CNY at CURRENT, must be 698 rows/,
    },
    {
      name: 'an exception that did not occur',
      run: butFor(({ expected }) => ({
        before: reportOf({ ...expected.places, STATION_FAILED: { rows: 0, amount: '0.00' } }),
      })),
      says: /No row was at STATION_FAILED/,
    },
    {
      name: 'fewer than nine in ten rows CURRENT',
      run: butFor(() => ({ afterRepair: reportOf({ SKIPPED: { rows: 719, amount: '125592.60' } }) })),
      says: /Of 1208 accepted rows of payment-enabled partners only \d+ are CURRENT/,
    },
  ];
  for (const { name, run, says } of cases) {
    it(`it reports ${name}`, () => {
      const faults = verdict(run);
      expect(faults.map(({ en }) => en).join('\n')).to.match(says);
      for (const { zh } of faults) expect(zh).to.match(/\p{Script=Han}/u);
    });
  }
});
