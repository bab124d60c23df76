/** Lists the decisions that are possible for an account now, and describes their effects (OWE-6). */
import { amount, moneyText, sumOf } from '../money.ts';
import type { Language } from '../text.ts';
import type { OwnerAccount } from './accounts.ts';
import { totalOf } from './balances.ts';
import { DECISION_KINDS, type DecisionKind, OWED_REASON_WORDS, type OwedReason } from './owed-words.ts';
import {
  type BillChange,
  DECIDED_REASONS,
  excessAfter,
  hasRejectedRent,
  listCuttable,
  type Plan,
  planDecision,
} from './plan-decision.ts';
import { isByRent, type RoofBooks } from './roof-books.ts';

export interface DecisionOption extends Plan {
  readonly kind: DecisionKind;
  readonly partReason: OwedReason | null;
  readonly month: string | null;
}

/**
 * Returns one option for each possible pair of decision kind and reason, and options for each bill that can be adjusted
 * downward or split. An option's amount is the highest amount that is suggested for it.
 */
export function listOptions(books: RoofBooks, account: OwnerAccount, currentMonth: string): DecisionOption[] {
  const { ownerId, openItems } = account;
  const candidates = DECISION_KINDS.flatMap((kind): Omit<DecisionOption, keyof Plan>[] =>
    kind === 'CUT' || kind === 'DIVIDE'
      ? listCuttable(books, { kind, ownerId }, currentMonth).map(({ bill }) => ({
          kind,
          partReason: null,
          month: bill.month,
        }))
      : DECIDED_REASONS[kind]
          .filter((reason) => openItems.some((item) => item.reason === reason))
          .map((partReason) => ({ kind, partReason, month: null })),
  );
  return candidates.flatMap((one) => {
    const planFor = (sum: string | null) =>
      planDecision(books, { ...one, ownerId, amount: sum, untilMonth: null }, currentMonth);
    let plan = planFor(null);
    // No supplementary payment is offered for the rent of a rejected bill. The clerk can verify that bill at our amount
    // instead.
    if (one.kind === 'PAY' && !('code' in plan) && plan.parts.some((item) => hasRejectedRent(books, item))) {
      const others = plan.parts.filter((item) => !hasRejectedRent(books, item));
      if (others.length === 0) return [];
      plan = planFor(totalOf(others));
    }
    // A supplementary payment (PAY) adds unpaid rent to an existing bill. A bill that then asks for more than the owner
    // is owed in total is blocked, so offer only the amount that stays within that total. If 300 yuan of rent are
    // unpaid and the owner owes us 100, offer 200. With 300, the clerk would next be offered to lower the blocked bill,
    // and after that the same supplementary payment again.
    if (one.kind === 'PAY' && !('code' in plan)) {
      const passing = plan.bills.reduce(
        (left, raise) => left.minus(excessAfter(books, raise, currentMonth)),
        amount(plan.amount),
      );
      if (!passing.greaterThan(0)) return [];
      if (passing.lessThan(plan.amount)) plan = planFor(moneyText(passing));
    }
    return 'code' in plan ? [] : { ...one, ...plan };
  });
}

/**
 * A missing rent-based bill is entered whole (OWE-15). So such an option allows only the rent of its oldest month, of
 * its two oldest months, and so on.
 * @returns null if any amount up to the option's is allowed
 */
export function listAllowedAmounts(
  books: RoofBooks,
  { kind, partReason, parts }: DecisionOption,
): string[] | null {
  if (kind !== 'PAY' || partReason !== 'NO_BILL' || !parts.some((item) => isByRent(books, item))) return null;
  return parts.flatMap(({ month }, at) =>
    parts[at + 1]?.month === month ? [] : totalOf(parts.slice(0, at + 1)),
  );
}

/**
 * The bill's amount due before and after a decision. `to` is null if undoing a decision removes the last adjustment, so
 * that the partner's figures apply again.
 */
export function worthsOf({ partnerBillId, partnerOrgId, month, raisedTo, cutTo, before }: BillChange) {
  const to = cutTo === before.cutTo ? (raisedTo ?? cutTo) : (cutTo ?? raisedTo);
  return { partnerBillId, partnerOrgId, billYearMonth: month, from: before.worth, to };
}

/** Describes a decision: one short text for the open items of each reason, and then one for each adjusted bill. */
export function describeEffects(
  { parts: openItems, bills }: Omit<Plan, 'amount'>,
  language: Language,
): string[] {
  return [
    ...[...Map.groupBy(openItems, ({ reason }) => reason)].map(([reason, same]) => {
      const months = [...new Set([same[0]!.month, same.at(-1)!.month])].join(' – ');
      return `${months} ${OWED_REASON_WORDS[reason][language]} ${moneyText(sumOf(same.map((item) => item.amount)))}`;
    }),
    ...bills.map(worthsOf).map(({ billYearMonth, from, to }) => {
      const en = `Bill of ${billYearMonth}: ${from} → ${to ?? 'the partner’s amount'}`;
      return { en, zh: `${billYearMonth} 账单：${from} → ${to ?? '合作方的金额'}` }[language];
    }),
  ];
}
