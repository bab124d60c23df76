/**
 * Finds the transfer that a row of a bank's result file is about, if the row lacks the payment reference that we gave
 * to the bank. The row is matched by account number, account holder and amount (TRF-8).
 */
import { plainDigits } from '../../masked.ts';
import { amount } from '../../money.ts';
import { dayOf } from '../../month.ts';
import { sha256Hex } from '../../sha256.ts';
import type { OpenTransfer } from '../lists/batch-rows.ts';
import { type BankResult, hasMovedOn, type PlacedBankResult } from './bank-result.ts';
import type { ResultRow } from './result-claim.ts';
import { findResultMeaning, isReturnWord } from './result-words.ts';
import { isSameName } from './row-doubts.ts';
import { isSameDay, isSameRow } from './same-movement.ts';
import type { AccountMatch } from './unmatched-result.ts';

/** An account number that a spreadsheet has rounded: it keeps 15 digits, and turns the others into zeros. */
const ROUNDED = /^\d{15}0+$/;
const MASKED = /^(\d*)(?:[*×•#]+|[xX]{2,}|\.{3,}|尾号)(\d*)$/;
const LONG_SERIAL_MIN = 8;

/** The digits that a cell shows. `start` and `end` may be empty; `whole` is null unless all digits are there. */
function readAccount(cell: string | null): { start: string; end: string; whole: string | null } {
  const text = plainDigits(cell ?? '').replace(/^['`]/, '');
  if (/^\d{5,}$/.test(text)) return { start: '', end: text, whole: text };
  const [, start = '', end = /^\d{4}$/.test(text) ? text : ''] = MASKED.exec(text) ?? [];
  return { start, end, whole: null };
}

export function lastFourIn(cell: string | null): string | null {
  return /\d{4}$/.exec(readAccount(cell).end)?.[0] ?? null;
}

export function showsOnlyThreeDigits(cell: string | null): boolean {
  return readAccount(cell).end.length === 3;
}

/** `UNKNOWN`: the cell shows too little to tell. */
export function compareAccount(
  cell: string | null,
  accountNo: string,
): 'SAME' | 'SAME_IN_PART' | 'OTHER' | 'UNKNOWN' {
  const { start, end, whole } = readAccount(cell);
  if (whole === null) {
    if (!accountNo.startsWith(start) || !accountNo.endsWith(end)) return 'OTHER';
    return end.length < 3 ? 'UNKNOWN' : 'SAME_IN_PART';
  }
  if (whole === accountNo || whole === accountNo.replace(/^0+/, '')) return 'SAME';
  const isRounded =
    whole.length === accountNo.length &&
    ROUNDED.test(whole) &&
    /^\d+$/.test(accountNo) &&
    amount(whole)
      .minus(accountNo)
      .abs()
      .lessThan(10 ** (whole.length - 15));
  return isRounded ? 'UNKNOWN' : 'OTHER';
}

export function holderIn({ cells }: ResultRow): string | null {
  return cells.holder ?? cells.householdName;
}

export function hasNoBillName({ cells }: ResultRow): boolean {
  const hasStationAndMonth =
    cells.billYearMonth !== null && (cells.partnerStationNo ?? cells.platformStationNo) !== null;
  return cells.orderBillId === null && !hasStationAndMonth;
}

/**
 * A hash that is equal for the same transaction in two files. It uses only the last four digits of the account, so it
 * reveals no account number.
 */
export function digestOfRow(row: ResultRow): string {
  const { payeeAccountNo, paymentResult, paidTime, serialNo } = row.cells;
  const identity = serialNo ?? [
    holderIn(row),
    paidTime && dayOf(paidTime),
    findResultMeaning(paymentResult ?? ''),
    isReturnWord(paymentResult),
  ];
  return sha256Hex(JSON.stringify([identity, lastFourIn(payeeAccountNo), amountIn(row)]));
}

/** Some banks write a return as a negative amount. */
export function amountIn({ cells }: ResultRow): string {
  return (cells.amount ?? cells.paidAmount ?? '').replace('-', '');
}

/**
 * Whether the row's serial number identifies the stored bank result, which must have the row's digest. A bank may reuse
 * a serial number on another day, so the days must agree. But a return carries the serial number of its payment,
 * whatever the day.
 */
export function hasSerialOf({ cells }: ResultRow, stored: BankResult): boolean {
  if (cells.serialNo === null) return false;
  if (stored.outcome === 'PAID' && isReturnWord(cells.paymentResult)) return true;
  return isSameDay(cells.paidTime, stored.time);
}

/**
 * A key of account digits and amount. A household's transfers of the same amount have the same key in every month, and
 * so do the file rows about them.
 */
export function paymentKeyOf(payment: { readonly lastFour: string; readonly amount: string }): string {
  return `${payment.lastFour} ${payment.amount}`;
}

/**
 * The file rows that may be about a transfer of an earlier batch, which had the same account and amount (IMP-51). The
 * key is the account and amount (`paymentKeyOf`). The value says whether only the failed and returned rows with that
 * key are suspect, or all of them.
 */
export type LateResults = ReadonlyMap<string, 'failures' | 'all'>;

export interface NamedBatch {
  readonly lateResults?: LateResults;
  /** When the batch's bank file was first downloaded; null if it has not been. */
  readonly downloadTime: string | null;
  /** All transfers of the batch by amount, including those that already have a result. */
  readonly transfers: ReadonlyMap<string, readonly OpenTransfer[]>;
}

interface TransferMatch {
  readonly match: AccountMatch;
  readonly reference?: string;
}

/**
 * A stored bank result with the same `rowDigest` as the row, and the payment reference of its transfer, if it has one.
 */
type EqualBankResult = PlacedBankResult & { readonly reference: string | undefined };

/**
 * Finds the transfer of a row. A file that covers several batches is uploaded once for each, so a row that was matched
 * in an earlier upload keeps that transfer.
 */
export function matchRow(
  row: ResultRow,
  origin: Pick<BankResult, 'fileDigest' | 'fileRow'>,
  batch: NamedBatch | null,
  equal: readonly EqualBankResult[],
): TransferMatch {
  const same = equal.filter((one) => hasSerialOf(row, one) || isSameRow(one, origin));
  if (same.some((one) => isAssigned(row, one))) return { match: 'NO_SUCH_TRANSFER' };
  const settled = soleTransferOf(same.filter((one) => one.status === 'BOOKED' || !one.isByAccount));
  if (settled !== undefined) return { match: 'FOUND', reference: settled };
  const found = matchTransfer(row, batch);
  const standing = (row.cells.serialNo === null ? equal : same).filter(({ status }) => status !== 'REPEAT');
  if (found.reference !== undefined) {
    // A row of an old file may come again with a new date, but with the same long serial number of the bank.
    const mayBeRedated = hasLongSerial(row);
    const isSeen = (mayBeRedated ? equal : standing).some(
      (one) =>
        one.status === 'BOOKED' && one.reference !== found.reference && one.fileDigest !== origin.fileDigest,
    );
    return isSeen ? { ...found, match: 'SEEN_ELSEWHERE' } : found;
  }
  const own = same.filter((one) => one.reference !== undefined && !hasMovedOn(one));
  const mayRepeat = found.match !== 'SEVERAL_TRANSFERS' && row.cells.paidTime !== null;
  const before = own.at(-1)?.reference ?? (mayRepeat ? soleTransferOf(standing) : undefined);
  // No transfer of the chosen batch was found. If an earlier upload matched this row, or an identical dated row, to a
  // transfer, that transfer is used. The row may still be an old result (`SEEN_ELSEWHERE`), because uploading it for
  // another batch proves nothing.
  return before === undefined ? found : { match: 'SEEN_ELSEWHERE', reference: before };
}

/**
 * Whether the serial number is long enough to be unique across days. Short numbers may be row counters that restart
 * each day.
 */
function hasLongSerial({ cells: { serialNo, payeeAccountNo } }: ResultRow): boolean {
  return serialNo !== payeeAccountNo && (serialNo ?? '').replace(/^0+/, '').length >= LONG_SERIAL_MIN;
}

function soleTransferOf(bankResults: readonly EqualBankResult[]): string | undefined {
  const [first, second] = new Set(bankResults.flatMap(({ reference }) => reference ?? []));
  return second === undefined ? first : undefined;
}

/**
 * Whether a clerk has already booked the row's transaction by hand, by naming the station and the months that it was
 * for. The stored bank result had matched none of our bills (RES-12).
 */
export function isAssigned({ cells }: ResultRow, { mismatch, namedAs, outcome }: PlacedBankResult): boolean {
  return (
    mismatch === 'ASSIGNED' &&
    namedAs !== null &&
    (outcome === 'RETURNED') === isReturnWord(cells.paymentResult)
  );
}

/**
 * Matches the row within the chosen batch. A household's rent is often the same each month, so only the batch and the
 * date distinguish this month's transfer from last month's.
 */
function matchTransfer(row: ResultRow, batch: NamedBatch | null): TransferMatch {
  if (batch === null) return { match: 'BATCH_NOT_NAMED' };
  const { paidTime } = row.cells;
  const [transfer, second] = findTransfers(row, batch.transfers);
  if (transfer === undefined) return { match: 'NO_SUCH_TRANSFER' };
  if (second !== undefined) return { match: 'SEVERAL_TRANSFERS' };
  if (batch.downloadTime === null || (paidTime !== null && dayOf(paidTime) < dayOf(batch.downloadTime)))
    return { match: 'BEFORE_DOWNLOAD' };
  const late = batch.lateResults?.get(
    paymentKeyOf({ lastFour: transfer.accountNo.slice(-4), amount: transfer.amount }),
  );
  const isLate =
    late === 'all' || (late === 'failures' && findResultMeaning(row.cells.paymentResult ?? '') === 'FAILED');
  if (isLate) return { match: 'MAY_BE_LATE', reference: transfer.reference };
  return { match: paidTime === null ? 'UNDATED' : 'FOUND', reference: transfer.reference };
}

/** The transfers with the row's account, holder and amount. */
export function findTransfers(row: ResultRow, transfers: NamedBatch['transfers']): OpenTransfer[] {
  const { payeeAccountNo } = row.cells;
  const holder = holderIn(row);
  const lastFour = lastFourIn(payeeAccountNo) ?? '';
  return (transfers.get(amountIn(row)) ?? []).filter(
    (one) =>
      one.accountNo.endsWith(lastFour) &&
      compareAccount(payeeAccountNo, one.accountNo).startsWith('SAME') &&
      holder !== null &&
      isSameName(holder, one.holder),
  );
}
