/** The field and export columns of decisions and settlements that keep an undo from looking like another decision (OWE-19). */
import { type Decided, isUndo, signedAmountOf, undoOf } from '../../domain/owed/decision-amounts.ts';
import type { Language } from '../../domain/text.ts';
import type { Words } from '../../domain/words.ts';
import { money } from '../fields.ts';
import { amountColumn } from '../headings.ts';

export const amountInForce = money.meta({
  description:
    'The figure to add up: `amount` while the row is approved. It is 0 for an undo, an undone row and a postponement.',
});

export const AMOUNT_IN_FORCE = amountColumn('amountInForce', 'Amount in force', '生效金额');

/** In a file, an undo says so in its kind, and has a negative amount. */
export function markingUndos(kinds: Words) {
  return (item: object, language: Language): object => {
    const one = item as Decided;
    if (!isUndo(one)) return one;
    return { ...one, kind: undoOf(kinds[one.kind]![language])[language], amount: signedAmountOf(one) };
  };
}
