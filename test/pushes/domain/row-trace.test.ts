/**
 * A pushed row has a task at each stage, and the result of its own account within the account task (`accountOutcome`).
 * In `ROW`, each of these five has a different error. So the error that `traceOf` shows tells which one it has chosen.
 */
import { expect } from 'chai';
import { funnelStageNumber, Place, type PlaceName } from '../../../src/domain/pushes/place.ts';
import { failedTaskCodeOf, type TracedRow, traceOf } from '../../../src/domain/pushes/row-trace.ts';

/** A task with this task code, and an error that is named after it. */
const word = (code: string) => ({
  code,
  errorCode: `${code}_ERROR`,
  errorMessage: `${code} said so`,
  errorValues: null,
});

const ROW: TracedRow = {
  rowNo: 3,
  receiptIndex: 7,
  accepted: true,
  partnerStationNo: 'S-1',
  billYearMonth: '2026-05',
  rowId: null,
  rent: '100.00',
  pointer: null,
  message: null,
  messageZh: null,
  place: Place.CURRENT,
  leftAt: null,
  reason: null,
  billId: '5',
  diffId: '6',
  snapshotGeneration: 2,
  supersededByPushId: null,
  supersededByPushNo: null,
  billPushId: '1',
  billPushNo: '1',
  sentDataVersion: null,
  billDataVersion: '0',
  pushId: '1',
  station: word('STATION'),
  difference: word('DIFF'),
  account: word('ACCOUNT'),
  accountOutcome: {
    outcome: 'FAILED',
    errorCode: 'OUTCOME_ERROR',
    errorMessage: 'OUTCOME said so',
    errorValues: null,
  },
  snapshot: word('SNAPSHOT'),
};
const at = (place: PlaceName, rest: Partial<TracedRow> = {}) =>
  traceOf({ ...ROW, place: Place[place], ...rest }, 'en');

describe('the last error of a row', () => {
  // For each place, the source of the error that is shown. OUTCOME is `accountOutcome`.
  const speakers: [PlaceName, speaker: string | null][] = [
    ['INVALID', null],
    ['LOCKED', null],
    ['STATION_PENDING', 'STATION'],
    ['STATION_FAILED', 'STATION'],
    ['CANCELLED', 'STATION'],
    ['STALE', null],
    ['SUPERSEDED', null],
    ['DIFF_PENDING', 'DIFF'],
    ['DIFF_FAILED', 'DIFF'],
    ['PAYMENT_DISABLED', null],
    ['ACCOUNT_PENDING', 'OUTCOME'],
    ['ACCOUNT_FAILED', 'OUTCOME'],
    ['SKIPPED', 'OUTCOME'],
    ['SNAPSHOT_PENDING', 'SNAPSHOT'],
    ['SNAPSHOT_FAILED', 'SNAPSHOT'],
    ['NO_SNAPSHOT', null],
    ['CURRENT', null],
  ];
  for (const [place, speaker] of speakers) {
    it(`COV-3 at ${place} the last error is ${speaker === null ? 'empty' : `that of ${speaker}`}`, () => {
      const { lastError, message } = at(place);
      expect(lastError?.code ?? null).to.equal(speaker === null ? null : `${speaker}_ERROR`);
      expect(message).to.equal(speaker === null ? null : `${speaker} said so`);
    });
  }

  it('COV-3 DEC-22 a cancelled row shows the error of the task that was cancelled', () => {
    const codes = (['committed', 'inDifference', 'refreshed', 'snapshotCurrent'] as const).map(
      (stage) => at('CANCELLED', { leftAt: funnelStageNumber(stage) }).lastError?.code,
    );
    expect(codes).to.deep.equal(['STATION_ERROR', 'DIFF_ERROR', 'ACCOUNT_ERROR', 'SNAPSHOT_ERROR']);
  });

  it('COV-3 if an account has no result yet, the error of its task is shown', () => {
    const silent = { outcome: null, errorCode: null, errorMessage: null, errorValues: null };
    expect(at('ACCOUNT_PENDING', { accountOutcome: silent }).lastError?.code).to.equal('ACCOUNT_ERROR');
  });

  it('ING-3 COV-3 a refused row shows the message of its receipt', () => {
    const trace = at('INVALID', {
      accepted: false,
      leftAt: funnelStageNumber('valid'),
      reason: 'INVALID_FIELD',
      message: 'Send rent …',
    });
    expect(trace).to.include({
      receipt: 'REFUSED',
      leftAt: 'valid',
      message: 'Send rent …',
      lastError: null,
    });
  });

  it('COV-2 COV-3 a completed row shows which push has replaced its bill since then', () => {
    expect(at('CURRENT').replacedByPushId).to.equal(null);
    expect(at('CURRENT', { billPushId: '9' }).replacedByPushId).to.equal('9');
    expect(at('CURRENT', { billPushId: null }).replacedByPushId).to.equal(null);
  });

  it('COV-3 BLK-4 only a failed or skipped row names a failed task', () => {
    const failed: Partial<Record<PlaceName, string>> = {
      STATION_FAILED: 'STATION',
      DIFF_FAILED: 'DIFF',
      ACCOUNT_FAILED: 'ACCOUNT',
      SKIPPED: 'ACCOUNT',
      SNAPSHOT_FAILED: 'SNAPSHOT',
    };
    for (const [place] of speakers)
      expect(failedTaskCodeOf({ ...ROW, place: Place[place] }), place).to.equal(failed[place] ?? null);
  });

  it('COV-3 a row whose task has not failed shows what was sent, and no error', () => {
    const station = { code: 'STATION', errorCode: null, errorMessage: null, errorValues: null };
    expect(at('STATION_PENDING', { station, rowId: 'r' })).to.include({
      partnerStationNo: 'S-1',
      rowId: 'r',
      rent: '100.00',
      lastError: null,
    });
  });
});

describe('a row that was not stored', () => {
  it('STA-11 says that a higher dataVersion is the reason, but not if a later push has the same', () => {
    const versions = { sentDataVersion: '9', billDataVersion: '10' };
    expect(at('STALE', versions).message).to.contain('a higher dataVersion (10) than this row (9)');
    expect(at('STALE', { ...versions, sentDataVersion: '10' }).message).to.equal(null);
    expect(at('CURRENT', versions).message).to.equal(null);
  });
});
