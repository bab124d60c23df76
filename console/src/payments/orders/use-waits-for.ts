/** Says who acts next on an order, as the signed-in user should read it (ORD-2). */
import type { NextErrand } from '../../../../src/domain/payments/orders/order-step.ts';
import { useTexts } from '../../texts/language.ts';
import { useMe } from '../../use-has-role.ts';

export function useWaitsFor(): (next: NextErrand) => string {
  const { errands } = useTexts();
  const me = useMe();
  return (next) => errands.waitsFor(next, me?.roles.includes('clerk') ? me.name : null);
}
