/** The decisions of two clerks that had changed the amount of an order's bill when the order was submitted (TRL-9). */
import type { Text } from '../../text.ts';
import { type Fact, fact, freeText } from './facts.ts';

/** An approved decision about an owner's account, or an approved offset. Times are ISO 8601. */
export interface TrailDecision {
  readonly id: string;
  readonly undoesId: string | null;
  readonly kind: readonly Text[];
  /** The months of the bills that it has changed or entered. */
  readonly months: readonly string[];
  readonly amount: string;
  readonly reason: string;
  readonly requestedBy: string;
  readonly requestTime: string;
  readonly decidedBy: string | null;
  readonly decidedTime: string;
}

/** @param decisions with their undoings; ids are unique among them */
export function decisionFacts(
  decisions: readonly TrailDecision[],
  billMonths: readonly string[],
  submitTime: string,
): Fact[] {
  const before = decisions.filter(({ decidedTime }) => decidedTime <= submitTime);
  return before
    .filter(({ id, undoesId }) => undoesId === null && !before.some((other) => other.undoesId === id))
    .flatMap((one) => {
      const month = one.months.find((changed) => billMonths.includes(changed));
      if (month === undefined) return [];
      const request = { month, amount: one.amount, actor: one.requestedBy, time: one.requestTime };
      return [
        fact('DECISION', 'THEN', [...one.kind, freeText(one.reason)], request),
        fact('DECISION_APPROVAL', 'THEN', [], { month, actor: one.decidedBy, time: one.decidedTime }),
      ];
    });
}
