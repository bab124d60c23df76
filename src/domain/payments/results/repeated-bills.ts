/** Decides what counts if a file of payment results has several rows for one bill (PAY-15). */
import type { RowRefusal } from '../../imports/import.ts';
import { amount } from '../../money.ts';
import type { ResultClaim } from './result-claim.ts';
import { isSameTime, type ReportedResult } from './result-history.ts';
import * as why from './result-refusals.ts';

/** A row's outcome as a bit, so that one number describes all rows of a bill. */
const PAID_IN_FULL = 1;
const FAILED = 2;
const NO_ANSWER = 4;
/** Also a payment in part: a second row may be the rest of the bill, which would otherwise become payable again. */
const OTHER = 8;
/** Further bits: the bill has several rows; one of them was taken. */
const REPEATED = 16;
const TAKEN = 32;

/** A row without an answer may be a second attempt. So it contradicts a failure, but not a payment in full. */
const CONSISTENT: ReadonlySet<number> = new Set([PAID_IN_FULL, PAID_IN_FULL | NO_ANSWER, FAILED, NO_ANSWER]);

interface Bill {
  readonly orderBillId: string;
  readonly amount: string;
}

/** Call `add` for all rows of the file, and then `judge` for each, in the order of the file. */
export class RepeatedBills {
  readonly #bits = new Map<string, number>();
  /** Of the row that was taken, for bills with several rows. */
  readonly #times = new Map<string, string | null>();

  add(claim: ResultClaim, bill: Bill): void {
    const before = this.#bits.get(bill.orderBillId);
    this.#bits.set(bill.orderBillId, bitOf(claim, bill) | (before === undefined ? 0 : before | REPEATED));
  }

  /** Whether no row has named a bill. */
  get isEmpty(): boolean {
    return this.#bits.size === 0;
  }

  judge(claim: ResultClaim, { orderBillId }: Bill): RowRefusal[] {
    const bits = this.#bits.get(orderBillId) ?? 0;
    if ((bits & REPEATED) === 0) return [];
    if (!CONSISTENT.has(bits & ~(REPEATED | TAKEN))) return [why.ROWS_CONTRADICT];
    if (claim.outcome === 'NONE') return [];
    this.#bits.set(orderBillId, bits | TAKEN);
    if ((bits & TAKEN) !== 0) return [why.ROW_REPEATED];
    this.#times.set(orderBillId, claim.time);
    return [];
  }

  /** For a row that was judged `ROW_REPEATED`. With another time, it may be a second payment, or a return. */
  isCopy({ outcome, time }: ReportedResult, { orderBillId }: Bill): boolean {
    return outcome === 'FAILED' || isSameTime(time, this.#times.get(orderBillId) ?? null);
  }
}

function bitOf(claim: ResultClaim, bill: Bill): number {
  if (claim.outcome === 'NONE') return NO_ANSWER;
  if (claim.outcome === 'FAILED') return FAILED;
  const isWhole =
    claim.amount !== null && claim.otherAmount === null && amount(claim.amount).equals(bill.amount);
  return claim.outcome === 'PAID' && isWhole ? PAID_IN_FULL : OTHER;
}
