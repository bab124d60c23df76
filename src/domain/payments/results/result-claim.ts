/**
 * Reads what a row in a file of payment results claims, before it is compared with its bill (PAY-14). Nothing counts as
 * paid unless the row or a person says so.
 */
import type { RowRefusal } from '../../imports/import.ts';
import { maskBankText } from '../../masked.ts';
import { amount, moneyText } from '../../money.ts';
import type { Text } from '../../text.ts';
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
  /** The row's unanswered question (IMP-7). */
  readonly doubt?: RowRefusal;
  /** A person has answered that the row was paid, whatever its further columns say. */
  readonly isPaidStated?: boolean;
  /** The order bill of the row's reference. */
  readonly referredBillId?: string;
  /** A reference that no payment list has. If it stands in its own column, it is also one of the faults. */
  readonly unknownReference?: string;
  /** The month beside an unknown reference. `cells` may have lost it, so that the row names no other bill. */
  readonly monthOfUnknown?: string | null;
  /** Present if the row is about several bills of a transfer. `cells` then has the share of one (TRF-7). */
  readonly whole?: { readonly reported: string | null; readonly ordered: string };
  /** Present if the row names only a payee: whether that has found its transfer (TRF-8). */
  readonly byAccount?: AccountMatch;
  /** The report under which a person has booked this movement to months, before its reference was known (RES-12). */
  readonly assignedAs?: string;
  /** A fault without a column concerns the whole row. */
  readonly faults: readonly { readonly column: ResultColumn | null; readonly message: Text }[];
}

/** Facts that hold for all rows of a file. */
export interface ResultFile {
  readonly hasResultColumn: boolean;
  readonly hasAmountColumn: boolean;
  /** Whether it is an order's downloaded list. Its column "Paid" shows what was recorded before. */
  readonly isOwnDownload: boolean;
  /** Whether the rows come from more than one sheet. */
  readonly hasSeveralSheets: boolean;
  /** The heading of a column that was not read, but may have results. */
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

/** The row as a result, or null if it has no clear one. */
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

/** Whether a cell is null because it is wrong. Then its fault is named already. */
export function isWrong({ faults }: ResultRow, ...columns: readonly ResultColumn[]): boolean {
  return faults.some(({ column }) => column === null || columns.includes(column));
}

type Outcome = readonly [ResultClaim['outcome'], RowRefusal?];

/** A doubtful payment must not vanish as the repeat of one that is booked, so it claims no outcome. */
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
  // A payment that the bank has made and then taken back often shows this in a further column.
  const denial = row.isPaidStated || row.doubt !== undefined ? undefined : row.unread.find(deniesPayment);
  const failure = isFailureReason(failureReason) ? failureReason : denial;
  return failure === undefined ? ['PAID'] : ['UNCLEAR', why.paidButFailed(failure)];
}

function outcomeWithoutColumn(file: ResultFile): Outcome {
  if (file.unreadResultHeading !== null) return ['UNCLEAR', why.resultNotRead(file.unreadResultHeading)];
  if (file.hasSeveralSheets) return ['UNCLEAR', why.SHEETS_WITHOUT_RESULT];
  // The row is checked as a payment either way, so that all its faults are named at once.
  return file.isAllPaidStated ? ['PAID'] : ['PAID', why.ALL_PAID_NOT_STATED];
}

function readAmounts({ cells }: ResultRow, file: ResultFile): Pick<ResultClaim, 'amount' | 'otherAmount'> {
  const isPrefilled = file.isOwnDownload && cells.paidAmount !== null && amount(cells.paidAmount).isZero();
  const paidAmount = isPrefilled ? null : cells.paidAmount;
  if (cells.amount === null || paidAmount === null || amount(cells.amount).equals(paidAmount))
    return { amount: cells.amount ?? paidAmount, otherAmount: null };
  return { amount: cells.amount, otherAmount: paidAmount };
}
