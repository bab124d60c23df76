/** Checks the months of differences before their account is refreshed. */
import { isMonth } from '../../src/domain/month.ts';
import { Failure } from '../../src/errors.ts';
import type { ScopeFact } from '../../src/store/bills/account-scopes.ts';

/**
 * The month is that of the difference itself, never that of the event or the clock (ACC-6).
 * @throws Failure `BAD_SHARE_MONTH` if a difference has no valid month
 */
export function checkMonths(facts: readonly ScopeFact[]): void {
  const bad = facts.find((fact) => !isMonth(fact.shareMonth));
  if (bad === undefined) return;
  throw new Failure('BAD_SHARE_MONTH', `Difference ${bad.diffId} has the month ${bad.shareMonth}`);
}
