/** Decides which days the bank statements must cover after data was lost, and which of them they prove (HLD-7). */
import { type BankStatement, type DaySum, findUncoveredDay, type Period } from '../../bank/coverage.ts';
import { DEBIT_DELAY_DAYS } from '../../bank/match-lines.ts';
import { addDays, dayOf } from '../../month.ts';

/** A file can have been downloaded until the hold began, and the bank may debit it days later. */
export function lastDayToProve(heldTime: string): string {
  return addDays(dayOf(heldTime), DEBIT_DELAY_DAYS);
}

export interface UploadedStatement extends BankStatement {
  readonly uploadDay: string;
}

/**
 * A statement does not prove a day that had not ended when it was uploaded. The opening balance of the next statement
 * does, so it is enough to follow the balances up to one statement that was uploaded late enough.
 *
 * @param statements oldest first
 * @returns the first day of the period that is not proved, or null if there is none
 */
export function findUnprovedDay(
  period: Period,
  statements: readonly UploadedStatement[],
  days: readonly DaySum[],
): string | null {
  const dayAfter = ({ lastDay, uploadDay }: UploadedStatement) =>
    lastDay < uploadDay ? addDays(lastDay, 1) : uploadDay;
  const final = statements.find((one) => dayAfter(one) > period.lastDay);
  const lastDay = final !== undefined && final.firstDay > period.lastDay ? final.firstDay : period.lastDay;
  const uncovered = findUncoveredDay({ ...period, lastDay }, statements, days);
  if (final !== undefined)
    return uncovered !== null && uncovered > period.lastDay ? period.lastDay : uncovered;
  const unfinished = [period.firstDay, ...statements.map(dayAfter)].sort().at(-1)!;
  return uncovered !== null && uncovered < unfinished ? uncovered : unfinished;
}
