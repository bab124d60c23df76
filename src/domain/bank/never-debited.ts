/** Decides whether the bank statements prove that a failed transfer was never debited (AUD-7). */
import { addDays } from '../month.ts';
import type { LineState } from './bank-words.ts';
import { type BankStatement, type DaySum, findUncoveredDay } from './coverage.ts';
import { DEBIT_DELAY_DAYS, mayBeBatchLine } from './match-lines.ts';

/** A transfer that the bank has reported as failed. Its amounts are positive. */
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
  /** Its batch has successful transfers, and the statements show all of them. */
  readonly isBatchDebited: boolean;
}

/** A debit of any paying account, other than one that was matched with another payment automatically. */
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
  readonly statements: readonly BankStatement[];
  readonly days: readonly DaySum[];
}

export function wasNeverDebited(
  transfer: FailedTransfer,
  { statements, days }: AccountStatements,
  debits: readonly DoubtfulDebit[],
): boolean {
  const { sentDay, failedDay, isBatchDebited } = transfer;
  // Unless the other transfers show that the bank has executed the batch, a debit may still follow the result.
  const dueDay = addDays(latestOf(sentDay, failedDay), isBatchDebited ? 0 : DEBIT_DELAY_DAYS);
  const lastDay = latestOf(dueDay, ...statements.map((one) => one.lastDay));
  return (
    findUncoveredDay({ firstDay: sentDay, lastDay }, statements, days) === null &&
    !debits.some((debit) => debit.day >= sentDay && couldBe(debit, transfer))
  );
}

const latestOf = (...days: string[]): string => days.sort().at(-1)!;

function couldBe(debit: DoubtfulDebit, transfer: FailedTransfer): boolean {
  const keys: readonly (string | null)[] = [transfer.reference, transfer.sumKey];
  if (keys.includes(debit.subject) || keys.includes(debit.reference)) return true;
  if (debit.counterparty === transfer.holder || debit.lastFour === transfer.lastFour) return true;
  const isOfOtherTransfer = debit.reference !== null && debit.subject === debit.reference;
  if (debit.accountId !== transfer.accountId || debit.cents < transfer.cents) return false;
  if (debit.cents === transfer.cents) return !isOfOtherTransfer;
  return (
    debit.cents === transfer.batchCents ||
    (debit.state === 'OPEN' && !isOfOtherTransfer && mayBeBatchLine(debit))
  );
}
