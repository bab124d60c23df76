/** The database that the tests with rows that miss one condition share. */
import { makeSlots } from '../support/engine/engine.ts';
import { PAYMENT_PARTNER } from '../support/rows/payment-factory.ts';
import { openPayments, type Payments } from '../support/worlds/payments.ts';

export let world: Payments;

/** Adds the hooks that set the variables above. Call it in the file's outermost `describe`. */
export function setUpPayments(): void {
  before(async () => {
    world = await openPayments();
    await makeSlots(world.store, 1, PAYMENT_PARTNER, 'payment-submit');
  });
  after(() => world.close());
}
