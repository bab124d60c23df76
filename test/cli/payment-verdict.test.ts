/**
 * The demo compares the state after each payment scene with the expected one. In the scene "refused", it tries to
 * release the four locks of a published order. This must fail with RELEASE_NOT_IMPLIED, and leave them ACTIVE.
 */
import { expect } from 'chai';
import { EXPECTED_PAYMENT_SCENES, paymentFaults } from '../../examples/demo/payment-verdict.ts';

describe('checking the demo’s payment scenes', () => {
  it('there is no difference if every scene has the expected result', () => {
    expect(paymentFaults(EXPECTED_PAYMENT_SCENES)).to.deep.equal([]);
  });

  it('LCK-13 a published order whose locks were released is reported', () => {
    const refused = { code: null, locks: '4 RELEASED for BUILD_FAILED' };
    expect(paymentFaults({ ...EXPECTED_PAYMENT_SCENES, refused }).map(({ en }) => en)).to.deep.equal([
      'payment scenario "refused": code is null, must be RELEASE_NOT_IMPLIED',
      'payment scenario "refused": locks is 4 RELEASED for BUILD_FAILED, must be 4 ACTIVE',
    ]);
  });
});
