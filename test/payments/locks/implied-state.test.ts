/**
 * Each reason for releasing bill locks requires a certain state of the payment order and its version. `faultOfState`
 * returns null if the state fits the reason.
 */
import { expect } from 'chai';
import { faultOfState, type ReleaseSubject } from '../../../src/domain/payments/locks/implied-state.ts';
import { VERSION_STATUSES } from '../../../src/domain/payments/orders/payment-submit.ts';

describe('domain: conditions for the reason of a release', () => {
  /**
   * A failed version with the first number, in an open order whose published version has the second number. It is an
   * invalid revision, because Lin opened the session for Wang's order.
   */
  const subject = (targetDataVersion: string, currentPublishVersion: string): ReleaseSubject => ({
    versionId: '1',
    versionStatus: 'BUILD_FAILED',
    failureCode: null,
    targetDataVersion,
    currentPublishVersion,
    // The published version has finished activating its locks.
    currentActivation: 'DONE',
    orderStatus: 'OPEN',
    paymentOrderId: '1',
    orderCreateUserId: 'wang',
    session: {
      mode: 'REVISE',
      targetPaymentOrderId: '1',
      creatorUserId: 'lin',
      status: 'SUBMIT_FAILED',
      activeSubmitId: '1',
    },
  });

  for (const [versionStatus, refused] of [
    ['BUILDING', true],
    ['BUILT', true],
    ['BUILD_FAILED', false],
  ] as const)
    it(`DEC-27 LCK-3 a compensation for a version that is ${versionStatus} is ${refused ? 'refused' : 'accepted'}`, () => {
      const fault = faultOfState('COMPENSATION_RELEASE', { ...subject('2', '1'), versionStatus });
      expect(fault !== null).to.equal(refused);
    });

  // REVISE_REMOVED and RESUBMIT_REFRESH fit only if a later version is published (`overtaken`). INVALID_REVISE_SESSION
  // fits only if the published version is an earlier one.
  for (const [own, current, overtaken] of [
    ['1', '2', true],
    ['9', '10', true],
    ['10', '9', false],
    ['10', '10', false],
    ['99', '100', true],
  ] as const)
    it(`LCK-3 LCK-27 version ${own} and the published version ${current} are compared as numbers, not as text`, () => {
      const isFault = (reason: Parameters<typeof faultOfState>[0]) =>
        faultOfState(reason, subject(own, current)) !== null;
      expect([isFault('REVISE_REMOVED'), isFault('RESUBMIT_REFRESH')]).to.deep.equal([
        !overtaken,
        !overtaken,
      ]);
      expect(isFault('INVALID_REVISE_SESSION')).to.equal(overtaken || own === current);
    });

  it('LCK-3 LCK-27 DEC-27 each reason fits only its own statuses of the version', () => {
    for (const [reason, statuses] of [
      ['BUILD_FAILED', ['BUILD_FAILED']],
      ['REVISE_FAILED', ['BUILD_FAILED']],
      ['INVALID_REVISE_SESSION', ['BUILD_FAILED']],
      ['SUBMIT_CANCEL', ['CANCELLED']],
      ['COMPENSATION_RELEASE', ['BUILD_FAILED', 'PUBLISHED', 'CANCELLED']],
      // These two fit no status here: the order is not void, and no later version is published.
      ['ORDER_VOID', []],
      ['REVISE_REMOVED', []],
    ] as const) {
      const fitting = VERSION_STATUSES.filter(
        (versionStatus) => faultOfState(reason, { ...subject('2', '1'), versionStatus }) === null,
      );
      expect(fitting, reason).to.deep.equal(statuses);
    }
  });
});
