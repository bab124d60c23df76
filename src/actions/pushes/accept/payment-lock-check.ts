/**
 * Checks whether a payment has locked the bill of a station and month (ING-4). If the check fails, takes too long or
 * gives no answer for a month, the lock is `UNKNOWN`: the rows that depend on it are refused, and the others are not.
 */
import type { LockAnswer } from '../../../domain/pushes/judge-row.ts';
import { isDatabaseUnavailable } from '../../../store/database-unavailable.ts';
import type { Db } from '../../../store/db.ts';
import {
  listLocksOf,
  type StationMonth,
  type StationMonthLock,
} from '../../../store/payments/locks/bill-locks.ts';

const ANSWER_TIMEOUT_MS = 5_000;

/** Answers for each station and month that it is asked about. A missing answer counts as `UNKNOWN`. */
export type PaymentLockCheck = (asked: readonly StationMonth[]) => Promise<readonly StationMonthLock[]>;

export function databaseLockCheck(db: Db): PaymentLockCheck {
  return (asked) => listLocksOf(db, asked);
}

/** Reports a failed check to `onWarning`. Otherwise it could go unnoticed, because the push is still answered. */
export function withErrorReporting(
  check: PaymentLockCheck,
  onWarning: (where: string, error: unknown) => void = () => {},
): PaymentLockCheck {
  return async (asked) => {
    try {
      return await check(asked);
    } catch (error) {
      onWarning('payment lock check', error);
      throw error;
    }
  };
}

export class LockAnswers {
  readonly #answers = new Map<string, LockAnswer>();

  set(where: StationMonth, answer: LockAnswer): void {
    this.#answers.set(keyOf(where), answer);
  }

  get(where: StationMonth): LockAnswer {
    return this.#answers.get(keyOf(where)) ?? 'UNKNOWN';
  }
}

function keyOf(where: StationMonth): string {
  return `${where.platformStationId}:${where.month}`;
}

/**
 * @param asked at most about a thousand entries
 * @throws the database's error if the database cannot be reached: no push can be accepted then, and the answer is 503
 */
export async function askForLocks(
  check: PaymentLockCheck,
  asked: readonly StationMonth[],
): Promise<LockAnswers> {
  const answers = new LockAnswers();
  if (asked.length === 0) return answers;
  for (const answer of await askWithTimeout(check, asked))
    answers.set(answer, answer.locked ? 'LOCKED' : 'FREE');
  return answers;
}

/** @returns no answers if the check fails or takes too long */
async function askWithTimeout(
  check: PaymentLockCheck,
  asked: readonly StationMonth[],
): Promise<readonly StationMonthLock[]> {
  const timeout = Promise.withResolvers<readonly StationMonthLock[]>();
  const timer = setTimeout(() => timeout.resolve([]), ANSWER_TIMEOUT_MS);
  try {
    return await Promise.race([check(asked), timeout.promise]);
  } catch (error) {
    if (isDatabaseUnavailable(error)) throw error;
    return [];
  } finally {
    clearTimeout(timer);
  }
}
