/**
 * Reads what a row in a file of payment results claims, before it is compared with its bill (PAY-14). Nothing counts as
 * paid unless the row or a person says so.
 */

import type { RowRefusal } from '../../imports/import.ts';
import { maskBankText } from '../../masked.ts';
import { amount, moneyText } from '../../money.ts';
import type { Text } from '../../text.ts';
import { contradictsPayment } from './final-reasons.ts';
import { cutBankReason } from './payment-result.ts';
import type { ReportedResult } from './result-history.ts';
import * as why from './result-refusals.ts';
import { deniesPayment, findResultMeaning, isFailureReason, isReturnWord } from './result-words.ts';
import type { AccountMatch } from './unmatched-result.ts';

export type ResultColumn =
  | 'reference'
  | 'orderBillId'
  | 'orderNo'
  | 'partnerStationNo'
  | 'platformStationNo'
  | 'householdName'
  | 'billYearMonth'
  | 'amount'
  | 'paidAmount'
  | 'paymentResult'
  | 'paidTime'
  | 'failureReason'
  | 'serialNo'
  | 'holder'
  | 'payeeAccountNo'
  | 'payingAccountNo';

export interface ResultRow {
  /** Null if the cell is empty or wrong. */
  readonly cells: Readonly<Record<ResultColumn, string | null>>;
  /** The cells of the columns that were not read. */
  readonly unread: readonly string[];
  readonly voucherNo?: string | null;
  /** Set if the import has a question about the row that nobody has answered (IMP-7). */
  readonly doubt?: RowRefusal;
  /**
   * The import asked whether the row was really paid, and a person said yes. A word such as "returned" in a column that
   * was not read is then ignored.
   */
  readonly isPaidStated?: boolean;
  /** The row has no reason besides its result word, which a person has explained (IMP-15). */
  readonly isReasonAnswered?: boolean;
  /**
   * The id of the order bill (a bill in a payment order) that was found through the row's payment reference, or through
   * the transfer that matches the row's account.
   */
  readonly referredBillId?: string;
  /**
   * A payment reference in the row that no payment list has. If it is in the reference column, `faults` reports it too.
   */
  readonly unknownReference?: string;
  /**
   * The month of a row with an unknown reference. It is kept here because it may be removed from `cells`, so that the
   * row cannot match another bill by station and month.
   */
  readonly monthOfUnknown?: string | null;
  /**
   * Present if the row is about a transfer with several bills: the reported and the ordered total. `cells` then has one
   * bill's share (TRF-7).
   */
  readonly whole?: { readonly reported: string | null; readonly ordered: string };
  /**
   * Present if the row identifies its payment only by the payee: the outcome of the search for its transfer (TRF-8).
   */
  readonly byAccount?: AccountMatch;
  /**
   * Set if the same transaction was reported before without a known bill, and a clerk then booked it by hand to months
   * of a station: the id of that bank result. The row must not book the money again (RES-12).
   */
  readonly assignedAs?: string;
  /** A fault without a column concerns the whole row. */
  readonly faults: readonly { readonly column: ResultColumn | null; readonly message: Text }[];
}

/** Facts that hold for all rows of a file. */
export interface ResultFile {
  readonly hasResultColumn: boolean;
  readonly hasAmountColumn: boolean;
  /**
   * Whether the file is our own export of an order's bills, filled in. Its column "Paid" then shows what was booked
   * before.
   */
  readonly isOwnDownload: boolean;
  /** Whether the rows come from more than one sheet. */
  readonly hasSeveralSheets: boolean;
  /** The heading of a column that was not read, but may contain payment results. */
  readonly unreadResultHeading: string | null;
  readonly isAllPaidStated: boolean;
}

export interface ResultClaim {
  /** `NONE`: the bank has not answered yet. `UNCLEAR`: the row may mean anything. */
  readonly outcome: 'PAID' | 'FAILED' | 'NONE' | 'UNCLEAR';
  readonly amount: string | null;
  /** A second amount, if the row has two that differ. It is the one in the column "Paid". */
  readonly otherAmount: string | null;
  readonly time: string | null;
  readonly refusals: readonly RowRefusal[];
}

export function readClaim(row: ResultRow, file: ResultFile): ResultClaim {
  const [outcome, refusal] = withDoubt(readOutcome(row, file), row);
  const faults = row.faults.map(({ message }) => ({ code: 'INVALID_ROW', message }));
  return {
    outcome,
    ...readAmounts(row, file),
    time: row.cells.paidTime,
    refusals: refusal === undefined ? faults : [...faults, refusal],
  };
}

/** Converts the row into a payment, failure or return. Null if its outcome or amount is not clear. */
export function reportedResultOfRow({ cells }: ResultRow, claim: ResultClaim): ReportedResult | null {
  const bankResult = { time: claim.time, bankReason: null, reversedEventId: null };
  if (claim.outcome === 'PAID') {
    const isClear = claim.otherAmount === null && amount(claim.amount).greaterThan(0);
    return isClear ? { ...bankResult, outcome: 'PAID', amount: claim.amount } : null;
  }
  if (claim.outcome !== 'FAILED') return null;
  const bankReason = cutBankReason(cells.failureReason);
  if (!isReturnWord(cells.paymentResult))
    return { ...bankResult, outcome: 'FAILED', amount: null, bankReason };
  // Some banks write a return as a negative amount, or as 0.
  const returned = amount(claim.otherAmount ?? claim.amount).abs();
  return {
    ...bankResult,
    outcome: 'RETURNED',
    amount: returned.isZero() ? null : moneyText(returned),
    bankReason,
  };
}

/** Whether one of these columns, or the whole row, has a fault. An empty cell then needs no second error message. */
export function isWrong({ faults }: ResultRow, ...columns: readonly ResultColumn[]): boolean {
  return faults.some(({ column }) => column === null || columns.includes(column));
}

type Outcome = readonly [ResultClaim['outcome'], RowRefusal?];

/**
 * A row with an unanswered question gets the outcome UNCLEAR. As a payment, it could be mistaken for the duplicate of a
 * booked payment, and nobody would look at it.
 */
function withDoubt(read: Outcome, { doubt }: ResultRow): Outcome {
  return doubt !== undefined && read[1] === undefined ? ['UNCLEAR', doubt] : read;
}

function readOutcome(row: ResultRow, file: ResultFile): Outcome {
  const { paymentResult: word, failureReason } = row.cells;
  if (isWrong(row, 'paymentResult')) return ['UNCLEAR'];
  if (word === null) {
    if (isFailureReason(failureReason)) return ['UNCLEAR', why.REASON_WITHOUT_RESULT];
    return file.hasResultColumn ? ['NONE', why.NO_RESULT] : outcomeWithoutColumn(file);
  }
  const meaning = findResultMeaning(word);
  if (meaning === null) return ['UNCLEAR', why.resultUnknown(maskBankText(word))];
  if (meaning === 'PENDING') return ['NONE', why.resultPending(word)];
  if (meaning === 'FAILED') return ['FAILED'];
  // If the bank paid and then took the money back, it often says so only in another column, such as a remark.
  const denial = row.isPaidStated || row.doubt !== undefined ? undefined : row.unread.find(deniesPayment);
  const failure = contradictsPayment(failureReason) ? failureReason : denial;
  return failure === undefined ? ['PAID'] : ['UNCLEAR', why.paidButFailed(failure)];
}

function outcomeWithoutColumn(file: ResultFile): Outcome {
  if (file.unreadResultHeading !== null) return ['UNCLEAR', why.resultNotRead(file.unreadResultHeading)];
  if (file.hasSeveralSheets) return ['UNCLEAR', why.SHEETS_WITHOUT_RESULT];
  // Even if nobody has stated that all rows were paid, the row is checked as a payment, so that all its faults are
  // reported at once.
  return file.isAllPaidStated ? ['PAID'] : ['PAID', why.ALL_PAID_NOT_STATED];
}

function readAmounts({ cells }: ResultRow, file: ResultFile): Pick<ResultClaim, 'amount' | 'otherAmount'> {
  const isPrefilled = file.isOwnDownload && cells.paidAmount !== null && amount(cells.paidAmount).isZero();
  const paidAmount = isPrefilled ? null : cells.paidAmount;
  if (cells.amount === null || paidAmount === null || amount(cells.amount).equals(paidAmount))
    return { amount: cells.amount ?? paidAmount, otherAmount: null };
  return { amount: cells.amount, otherAmount: paidAmount };
}
