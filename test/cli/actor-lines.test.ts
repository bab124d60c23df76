/** The lines with which `watch` names the actors, says why a push waits, and ends. Each bill has a rent of 10.00. */
import { expect } from 'chai';
import type { PushReport } from '../../src/cli/client/push-report.ts';
import { actorLines, outcomeLine } from '../../src/cli/output/actor-lines.ts';
import { waitingLines } from '../../src/cli/output/waiting-lines.ts';
import { funnelOf, placesOf } from '../../src/domain/pushes/funnel.ts';
import { Place, type PlaceName } from '../../src/domain/pushes/place.ts';

function reportOf(bills: readonly PlaceName[]): PushReport {
  const groups = bills.map((name) => ({
    place: Place[name],
    leftAt: null,
    reason: null,
    rows: 1,
    amount: '10.00',
  }));
  return {
    funnel: funnelOf(groups),
    places: placesOf(groups),
    pausedSince: null,
    delayedBy: null,
  } as unknown as PushReport;
}

describe('the actors and the outcome of a watched push', () => {
  for (const [bills, passed] of [
    [['STATION_PENDING', 'CURRENT'], []],
    [['DIFF_PENDING', 'CURRENT'], ['bill-station 2']],
    [
      ['PAYMENT_DISABLED', 'DIFF_FAILED'],
      ['bill-station 2', 'income-diff 1'],
    ],
    [
      ['NO_SNAPSHOT', 'CURRENT'],
      ['bill-station 2', 'income-diff 2', 'account-shard 2', 'bill-snapshot 2'],
    ],
  ] as const)
    it(`COV-1 with ${bills.join(' and ')}, ${passed.length} of the actors are named`, () => {
      const lines = actorLines(reportOf(bills)).map((line) => line.replace(/ +(\S+)\D+(\d+).*/, '$1 $2'));
      expect(lines).to.deep.equal(passed);
    });

  for (const [fields, reasons] of [
    [{}, []],
    [{ pausedSince: '2026-11-30T16:00:00.000Z' }, ['paused since 2026-12-01 00:00:00 (Shanghai)']],
    [{ delayedBy: 'LOST_WORKER' }, ['a worker was lost']],
    [{ delayedBy: 'LOCK' }, ['waiting for a lock that other work or another database session holds']],
    [{ delayedBy: 'OF_A_LATER_RELEASE' }, ['OF_A_LATER_RELEASE']],
  ] as const)
    it(`COV-7 a push with ${JSON.stringify(fields)} shows its bills in progress, and why they wait`, () => {
      const report = { ...reportOf(['STATION_PENDING', 'CURRENT']), state: 'IN_PROGRESS', ...fields };
      const [progress, ...lines] = waitingLines(report as PushReport, true);
      expect(waitingLines(report as PushReport, false), 'in a log').to.deep.equal(lines);
      expect(progress).to.equal('Still in progress: 1 of 2 rows');
      expect(lines.map((line) => line.trim().split(': ')[0])).to.deep.equal(reasons);
    });

  for (const [place, line] of [
    ['NO_SNAPSHOT', 'Success: 2 rows with 20.00 CNY processed.'],
    ['STALE', 'Success: 2 rows with 20.00 CNY processed. For 1 row, a newer version applies.'],
    ['INVALID', 'Attention: 1 of 2 rows could not be processed. The reasons are above.'],
    ['CANCELLED', 'Attention: 1 of 2 rows could not be processed. The reasons are above.'],
  ] as const)
    it(`COV-0 a push with a bill at ${place} ends with "${line}"`, () => {
      expect(outcomeLine(reportOf(['CURRENT', place]))).to.equal(line);
    });
});
