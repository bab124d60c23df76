/**
 * How the places of pushed rows give the funnel and the state of a push. The steps (or stages) of the funnel are:
 * 0 requested, 1 valid, 2 unlocked, 3 committed, 4 inDifference, 5 paymentEnabled, 6 refreshed, 7 snapshotCurrent.
 * A row counts at each step that it has reached. At the first step that it has not, it is `pending` or `dropped`.
 */
import { expect } from 'chai';
import * as fc from 'fast-check';
import { funnelOf, type PlaceGroup, placesOf, stateOf } from '../../../src/domain/pushes/funnel.ts';
import {
  FUNNEL_STAGES,
  funnelStageNumber,
  isReopening,
  PLACE_MEANINGS,
  Place,
  type PlaceName,
  placesThatReached,
} from '../../../src/domain/pushes/place.ts';

const group = (place: PlaceName, rest: Partial<PlaceGroup> = {}): PlaceGroup => ({
  place: Place[place],
  leftAt: null,
  reason: null,
  rows: 1,
  amount: '10.00',
  ...rest,
});

/**
 * `missingAt` is the first step that a row at this place has not reached; null if it has reached all. `coming` says
 * that the row is still being processed. A row that has ended early also stores this step, as `leftAt`.
 */
const whereabouts: [PlaceName, leftAt: string | null, missingAt: string | null, coming: boolean][] = [
  ['INVALID', 'valid', 'valid', false],
  ['LOCKED', 'unlocked', 'unlocked', false],
  ['STATION_PENDING', null, 'committed', true],
  ['STATION_FAILED', 'committed', 'committed', false],
  ['STALE', 'committed', 'committed', false],
  ['SUPERSEDED', 'inDifference', 'inDifference', false],
  ['SUPERSEDED', 'refreshed', 'refreshed', false],
  ['SUPERSEDED', 'snapshotCurrent', 'snapshotCurrent', false],
  ['DIFF_PENDING', null, 'inDifference', true],
  ['DIFF_FAILED', 'inDifference', 'inDifference', false],
  ['PAYMENT_DISABLED', 'paymentEnabled', 'paymentEnabled', false],
  ['ACCOUNT_PENDING', null, 'refreshed', true],
  ['ACCOUNT_FAILED', 'refreshed', 'refreshed', false],
  ['SKIPPED', 'refreshed', 'refreshed', false],
  ['SNAPSHOT_PENDING', null, 'snapshotCurrent', true],
  ['SNAPSHOT_FAILED', 'snapshotCurrent', 'snapshotCurrent', false],
  ['NO_SNAPSHOT', 'snapshotCurrent', null, false],
  ['CURRENT', null, null, false],
  ['CANCELLED', 'committed', 'committed', false],
  ['CANCELLED', 'inDifference', 'inDifference', false],
];

describe('the funnel', () => {
  it('COV-2 every place has a test case', () => {
    expect(new Set(whereabouts.map(([place]) => place))).to.deep.equal(new Set(Object.keys(Place)));
  });

  for (const [place, leftAt, missingAt, coming] of whereabouts) {
    const number = leftAt === null ? null : FUNNEL_STAGES.indexOf(leftAt as (typeof FUNNEL_STAGES)[number]);
    it(`COV-1 DEC-22 ${place}${leftAt === null ? '' : ` left at ${leftAt}`} counts up to there and is ${coming ? 'pending' : missingAt === null ? 'at the goal' : 'dropped'}`, () => {
      for (const stored of new Set([number, null])) {
        // Without `leftAt`, the step follows from the place. These two places can occur at several steps.
        if (stored === null && (place === 'SUPERSEDED' || place === 'CANCELLED')) continue;
        const funnel = funnelOf([group(place, { leftAt: stored })]);
        const missing = missingAt === null ? FUNNEL_STAGES.length : FUNNEL_STAGES.indexOf(missingAt as never);
        funnel.forEach((step, at) => {
          expect(step.rows, step.stage).to.equal(at < missing ? 1 : 0);
          expect(step.amount).to.equal(at < missing ? '10.00' : '0.00');
          expect(step.pending.rows, step.stage).to.equal(coming && at === missing ? 1 : 0);
          expect(step.dropped.length, step.stage).to.equal(!coming && at === missing ? 1 : 0);
        });
      }
    });
  }

  it('COV-1 DEC-22 lost rows are grouped by reason, or by place if there is none, largest group first', () => {
    const funnel = funnelOf([
      group('INVALID', { leftAt: funnelStageNumber('valid'), reason: 'UNKNOWN_STATION' }),
      group('INVALID', {
        leftAt: funnelStageNumber('valid'),
        reason: 'INVALID_FIELD',
        rows: 2,
        amount: '0.00',
      }),
      group('STALE', { leftAt: funnelStageNumber('committed') }),
      group('STATION_FAILED', {
        leftAt: funnelStageNumber('committed'),
        reason: 'PAYMENT_LOCKED',
        rows: 3,
        amount: '30.00',
      }),
      group('CANCELLED', { leftAt: funnelStageNumber('committed'), reason: 'PAYMENT_LOCKED' }),
    ]);
    expect(funnel[1]?.dropped).to.deep.equal([
      { reason: 'INVALID_FIELD', rows: 2, amount: '0.00' },
      { reason: 'UNKNOWN_STATION', rows: 1, amount: '10.00' },
    ]);
    expect(funnel[3]?.dropped).to.deep.equal([
      { reason: 'PAYMENT_LOCKED', rows: 4, amount: '40.00' },
      { reason: 'STALE', rows: 1, amount: '10.00' },
    ]);
  });

  it('COV-1 DEC-22 a row that is processed again counts by its current place', () => {
    const funnel = funnelOf([group('SNAPSHOT_PENDING', { leftAt: funnelStageNumber('committed') })]);
    expect(funnel.map((step) => step.rows)).to.deep.equal([1, 1, 1, 1, 1, 1, 1, 0]);
    expect(funnel[7]?.pending.rows).to.equal(1);
  });

  const anyGroup = fc
    .tuple(fc.constantFrom(...whereabouts), fc.nat({ max: 1000 }), fc.nat({ max: 10 ** 9 }))
    .map(([[place, leftAt], rows, cents]) =>
      group(place, {
        leftAt: leftAt === null ? null : FUNNEL_STAGES.indexOf(leftAt as never),
        rows,
        amount: `${Math.floor(cents / 100)}.${String(cents % 100).padStart(2, '0')}`,
      }),
    );

  it('COV-1 COV-2 DEC-22 the rows that reached a step are those that reached the next one, were lost there, or are pending there', async () => {
    await fc.assert(
      fc.property(fc.array(anyGroup), (groups) => {
        const funnel = funnelOf(groups);
        const cents = (amount: string) => Number(amount.replace('.', ''));
        for (let at = 1; at < funnel.length; at++) {
          const [before, step] = [funnel[at - 1]!, funnel[at]!];
          const parts = [step, step.pending, ...step.dropped];
          expect(parts.reduce((sum, part) => sum + part.rows, 0)).to.equal(before.rows);
          expect(parts.reduce((sum, part) => sum + cents(part.amount), 0)).to.equal(cents(before.amount));
        }
        const places = placesOf(groups);
        expect(places.reduce((sum, part) => sum + part.rows, 0)).to.equal(funnel[0]!.rows);
      }),
    );
  });

  it('COV-1 DEC-22 without a stored step, a row is missing at the earliest step that its place allows', () => {
    for (const name of Object.keys(Place) as PlaceName[]) {
      const [, , missingAt] = whereabouts.find(([place]) => place === name)!;
      const funnel = funnelOf([group(name)]);
      expect(funnel.find((step) => step.rows === 0)?.stage ?? null, name).to.equal(missingAt);
      for (const { stage, rows } of funnel)
        expect(placesThatReached(stage).includes(name), `${name} at ${stage}`).to.equal(rows === 1);
    }
  });
});

describe('the state of a push', () => {
  for (const [place, { kind }] of Object.entries(PLACE_MEANINGS) as [PlaceName, { kind: string }][]) {
    const state =
      kind === 'under way' ? 'IN_PROGRESS' : kind === 'exception' ? 'COMPLETE_WITH_EXCEPTIONS' : 'COMPLETE';
    it(`COV-4 one row at ${place} and successful others: ${state}`, () => {
      expect(stateOf([group('CURRENT'), group(place)])).to.equal(state);
    });
  }

  it('COV-4 DEC-21 STALE, SUPERSEDED, PAYMENT_DISABLED and NO_SNAPSHOT are normal results', () => {
    const ends = (['STALE', 'SUPERSEDED', 'PAYMENT_DISABLED', 'NO_SNAPSHOT'] as const).map((end) =>
      group(end),
    );
    expect(stateOf(ends)).to.equal('COMPLETE');
  });

  it('COV-4 DEC-21 refused, failed, skipped and cancelled rows are exceptions, and all pending places are in progress', () => {
    const of = (state: string) =>
      (Object.keys(Place) as PlaceName[]).filter((place) => stateOf([group(place)]) === state);
    expect(of('COMPLETE_WITH_EXCEPTIONS')).to.have.members([
      'INVALID',
      'LOCKED',
      'STATION_FAILED',
      'DIFF_FAILED',
      'ACCOUNT_FAILED',
      'SKIPPED',
      'SNAPSHOT_FAILED',
      'CANCELLED',
    ]);
    expect(of('IN_PROGRESS')).to.have.members([
      'STATION_PENDING',
      'DIFF_PENDING',
      'ACCOUNT_PENDING',
      'SNAPSHOT_PENDING',
    ]);
  });

  it('COV-4 a push with rows in progress is not complete, even if others have failed; an empty push is complete', () => {
    expect(stateOf([group('INVALID'), group('DIFF_PENDING')])).to.equal('IN_PROGRESS');
    expect(stateOf([])).to.equal('COMPLETE');
  });

  it('COV-4 DEC-21 only a failed bill that continues puts its push in progress again', () => {
    expect(isReopening({ from: ['DIFF_PENDING', 'DIFF_FAILED'], to: 'ACCOUNT_PENDING' })).to.equal(true);
    expect(isReopening({ from: ['DIFF_PENDING'], to: 'ACCOUNT_PENDING' })).to.equal(false);
    expect(isReopening({ from: ['DIFF_FAILED'], to: 'SUPERSEDED' })).to.equal(false);
  });
});
