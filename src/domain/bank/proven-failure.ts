/** Decides whether the bank statements prove that the household did not get the money of a failed transfer (AUD-7). */
import { addDays } from '../month.ts';
import type { LineState } from './bank-words.ts';
import { type BankStatement, type DaySum, findUncoveredDay, type Period } from './coverage.ts';
import { DEBIT_DELAY_DAYS, mayBeBatchLine } from './match-lines.ts';

/** A transfer that has failed or was returned. Its amounts are positive. */
export interface FailedTransfer {
  readonly accountId: string;
  readonly reference: string;
  readonly sumKey: string;
  readonly holder: string;
  readonly lastFour: string;
  readonly cents: bigint;
  readonly batchCents: bigint;
  /** The day on which its payment list was created. No file can have been downloaded earlier. */
  readonly sentDay: string;
  readonly failedDay: string;
  /** The bank itself has reported a failure. It was not entered by hand, and is no return. */
  readonly isReported: boolean;
  /** Its credit, or the debit of its batch without it, was matched automatically. */
  readonly isMatched: boolean;
  /** Its batch has successful transfers, and the statements show all of them. */
  readonly isBatchDebited: boolean;
}

/** A debit of any paying account. */
export interface DoubtfulDebit {
  readonly accountId: string;
  readonly day: string;
  /** Positive. */
  readonly cents: bigint;
  readonly state: LineState;
  readonly subject: string | null;
  readonly reference: string | null;
  readonly counterparty: string | null;
  readonly lastFour: string | null;
  readonly remark: string | null;
}

export interface AccountStatements {
  /** Oldest first. */
  readonly statements: readonly BankStatement[];
  readonly days: readonly DaySum[];
}

export function isProvenFailure(
  transfer: FailedTransfer,
  { statements, days }: AccountStatements,
  debits: readonly DoubtfulDebit[],
): boolean {
  if (statements.length === 0 || !(transfer.isMatched || transfer.isReported)) return false;
  return (
    findUncoveredDay(periodToCover(transfer, statements), statements, days) === null &&
    !debits.some((debit) => debit.day >= transfer.sentDay && couldBe(debit, transfer))
  );
}

/** It reaches the newest statement, because a gap could hide a later payment by hand. */
function periodToCover(transfer: FailedTransfer, statements: readonly BankStatement[]): Period {
  const { sentDay, failedDay, isMatched, isBatchDebited } = transfer;
  const lastDay = lastDayOf(statements);
  if (isMatched) return { firstDay: latestOf(sentDay, statements[0]!.firstDay), lastDay };
  // Unless the other transfers show that the bank has executed the batch, a debit may still follow the result.
  const dueDay = addDays(latestOf(sentDay, failedDay), isBatchDebited ? 0 : DEBIT_DELAY_DAYS);
  return { firstDay: sentDay, lastDay: latestOf(dueDay, lastDay) };
}

/** A payment by hand after this day cannot be seen. */
export function lastDayOf(statements: readonly BankStatement[]): string {
  return latestOf(...statements.map((one) => one.lastDay));
}

const latestOf = (...days: string[]): string => days.sort().at(-1)!;

function couldBe(debit: DoubtfulDebit, transfer: FailedTransfer): boolean {
  const keys: readonly (string | null)[] = [transfer.reference, transfer.sumKey];
  const { state, subject, reference, cents } = debit;
  if (keys.includes(subject) || keys.includes(reference)) return state !== 'MATCHED' || !transfer.isMatched;
  const isOfOtherPayment = subject !== null && (state === 'MATCHED' || subject === reference);
  if (isOfOtherPayment) return false;
  const namesHolder = debit.counterparty === transfer.holder || debit.remark?.includes(transfer.holder);
  if (namesHolder || debit.lastFour === transfer.lastFour) return true;
  if (debit.accountId !== transfer.accountId) return false;
  if (cents === transfer.cents) return true;
  const mayIncludeIt = state === 'OPEN' && cents > transfer.cents && mayBeBatchLine(debit);
  return mayIncludeIt || (!transfer.isMatched && cents === transfer.batchCents);
}
