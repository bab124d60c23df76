import { expect } from 'chai';
import { bulkActionTaskCode, ItemState, itemStateName } from '../../src/domain/bulk/bulk-action.ts';
import { mappingImportTaskCode } from '../../src/domain/imports/import-state.ts';
import { submitTaskCode } from '../../src/domain/payments/orders/payment-submit.ts';
import { FUNNEL_STAGES, funnelStageNumber, Place, placeName } from '../../src/domain/pushes/place.ts';
import { sessionCleanupCode, snapshotTaskCode, stationTaskCode } from '../../src/domain/tasks/task-codes.ts';
import { Activation, TaskStatus, taskStatusName } from '../../src/domain/tasks/task-status.ts';
import { kindOf } from '../../src/store/tasks/guards.ts';

/** Other tests use the names. They would not notice that a name got another number, but the stored rows would. */
describe('domain: the numbers in the database', () => {
  it('ENG-1 the numbers for the status and activation of a task never change', () => {
    expect(TaskStatus).to.deep.equal({ PENDING: 0, RUNNING: 1, SUCCESS: 2, FAILED: 3, CANCELLED: 4 });
    expect(Activation).to.deep.equal({ STOPPED: 0, ACTIVE: 1 });
  });

  it('COV-1 COV-2 the numbers for the places of bills, and for the steps where bills are lost, never change', () => {
    expect(Place).to.deep.equal({
      INVALID: 1,
      LOCKED: 2,
      STATION_PENDING: 3,
      STATION_FAILED: 4,
      STALE: 5,
      SUPERSEDED: 6,
      DIFF_PENDING: 7,
      DIFF_FAILED: 8,
      PAYMENT_DISABLED: 9,
      ACCOUNT_PENDING: 10,
      ACCOUNT_FAILED: 11,
      SKIPPED: 12,
      SNAPSHOT_PENDING: 13,
      SNAPSHOT_FAILED: 14,
      NO_SNAPSHOT: 15,
      CURRENT: 16,
      CANCELLED: 17,
    });
    expect(Object.fromEntries(FUNNEL_STAGES.map((stage) => [stage, funnelStageNumber(stage)]))).to.deep.equal(
      {
        requested: 0,
        valid: 1,
        unlocked: 2,
        committed: 3,
        inDifference: 4,
        paymentEnabled: 5,
        refreshed: 6,
        snapshotCurrent: 7,
      },
    );
  });

  it('BLK-2 the numbers for the states of a bulk action’s items never change', () => {
    expect(ItemState).to.deep.equal({ PENDING: 0, DONE: 1, LEFT_OUT: 2 });
  });

  it('ENG-16 the numbers for the types of guards never change', () => {
    expect([kindOf('PARTNER_STATION'), kindOf('PLATFORM_STATION')]).to.deep.equal([1, 2]);
  });

  it('a stored number without a meaning is an error', () => {
    for (const nameOf of [itemStateName, placeName, taskStatusName]) expect(() => nameOf(99)).to.throw('99');
  });

  it('the codes by which the tasks of bulk actions and imports are found never change', () => {
    expect([bulkActionTaskCode('7'), mappingImportTaskCode('7')]).to.deep.equal(['BULK:7', 'MAPPINGS:7']);
  });

  it('the codes by which the tasks of stations, snapshots, submits and clean-ups are found never change', () => {
    expect(submitTaskCode('7', 'BUILD')).to.equal('RIPPS:7:BUILD');
    expect(snapshotTaskCode('7', '8')).to.equal('BDS:7:8');
    expect(stationTaskCode('7', 'S8')).to.equal('PSB:7:S8');
    expect(sessionCleanupCode('7')).to.equal('RIPSC:7');
  });
});
