/** How a decision about an account, or a settlement of an overpayment, counts in a list and its totals (OWE-19). */
import { amount, moneyText } from '../money.ts';
import type { SettlementStatus } from '../payments/overpayments/overpayment.ts';
import type { Text } from '../text.ts';

/** The amount is positive, also that of an undo. */
export type Decided = {
  readonly kind: string;
  readonly amount: string;
  readonly status: SettlementStatus;
} & ({ readonly undoesDecisionId: string | null } | { readonly undoesSettlementId: string | null });

export function isUndo(one: Decided): boolean {
  return ('undoesDecisionId' in one ? one.undoesDecisionId : one.undoesSettlementId) !== null;
}

export function signedAmountOf(one: Decided): string {
  return isUndo(one) ? moneyText(amount(one.amount).negated()) : one.amount;
}

/** An approved undo has made its decision `UNDONE`, so neither of the two counts. A postponement changes no amount. */
export function amountInForceOf(one: Decided): string {
  return one.status === 'APPROVED' && !isUndo(one) && one.kind !== 'WAIT' ? one.amount : '0.00';
}

export const undoOf = (kind: string): Text => ({ en: `Undo: ${kind}`, zh: `撤销：${kind}` });
