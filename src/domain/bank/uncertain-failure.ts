/**
 * Decides from the bank statements what became of a transfer whose failure may not be final (RES-16).
 *
 * | the statements show                                        | outcome   |
 * |------------------------------------------------------------|-----------|
 * | that its money came back                                   | failed    |
 * | no debit for it, until nine days after the failure         | failed    |
 * | its own debit, and no credit until nine days after that    | paid      |
 * | anything else                                              | undecided |
 */
import { addDays } from '../month.ts';
import type { LineIssue } from './bank-words.ts';
import { findUncoveredDay } from './coverage.ts';
import { DEBIT_DELAY_DAYS, mayBeBatchLine } from './match-lines.ts';
import {
  type AccountStatements,
  type DoubtfulDebit,
  type FailedTransfer,
  isProvenFailure,
} from './proven-failure.ts';

/** Money out is negative. */
export interface ShownLine
  extends Pick<DoubtfulDebit, 'day' | 'state' | 'subject' | 'counterparty' | 'lastFour' | 'remark'> {
  readonly cents: bigint;
  readonly issue: LineIssue | null;
  readonly decidedBy: string | null;
}

export interface Evidence extends AccountStatements {
  /** The lines that count for the transfer or its batch. */
  readonly lines: readonly ShownLine[];
  readonly debits: readonly DoubtfulDebit[];
  /** The account's credits that are not reconciled. */
  readonly openCredits: readonly ShownLine[];
}

export function findOutcome(
  transfer: Omit<FailedTransfer, 'isMatched' | 'isBatchDebited'>,
  evidence: Evidence,
): 'FAILED' | 'PAID' | null {
  const { lines, debits, openCredits, statements, days } = evidence;
  const isCoveredAfter = (firstDay: string) =>
    findUncoveredDay({ firstDay, lastDay: addDays(firstDay, DEBIT_DELAY_DAYS) }, statements, days) === null;
  // A batch's line proves only a failure that the bank has reported: by hand, two equal amounts could have been swapped.
  const matched = lines.filter(
    ({ decidedBy, subject }) =>
      decidedBy === null &&
      (subject === transfer.reference || (subject === transfer.sumKey && transfer.isReported)),
  );
  const isMatched = matched.length > 0 && lines.every(({ state }) => state === 'MATCHED');
  const cameBack = isMatched && matched.some(({ cents }) => cents >= transfer.cents);
  if (isProvenFailure({ ...transfer, isMatched, isBatchDebited: false }, evidence, debits))
    return cameBack || isCoveredAfter(transfer.failedDay) ? 'FAILED' : null;

  const [debit, other] = lines;
  if (other !== undefined || debit?.subject !== transfer.reference || debit.issue !== 'NOT_BOOKED')
    return null;
  const mayBeItsRefund = (credit: ShownLine) =>
    credit.day >= debit.day &&
    (credit.cents === transfer.cents || (credit.cents > transfer.cents && mayBeBatchLine(credit)));
  return isCoveredAfter(debit.day) && !openCredits.some(mayBeItsRefund) ? 'PAID' : null;
}
