/** Finds the transfer of a row that has no reference, by its account, holder and amount (TRF-8). */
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

/** A spreadsheet keeps 15 digits, and may round the last of them. */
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

/** Equal for the same movement in two files. It has only the last digits of the account, so it is no secret. */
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

/** A bank may use a serial number again on another day. But a return has that of its payment, on any day. */
export function hasSerialOf({ cells }: ResultRow, stored: BankResult): boolean {
  if (cells.serialNo === null) return false;
  if (stored.outcome === 'PAID' && isReturnWord(cells.paymentResult)) return true;
  return isSameDay(cells.paidTime, stored.time);
}

/** Equal for a household's transfers of the same amount in all months, and for the rows about them. */
export function paymentKeyOf(payment: { readonly lastFour: string; readonly amount: string }): string {
  return `${payment.lastFour} ${payment.amount}`;
}

/** By `paymentKeyOf`: which of the file's rows about a transfer may concern an earlier batch (IMP-51). */
export type LateResults = ReadonlyMap<string, 'failures' | 'all'>;

export interface NamedBatch {
  readonly lateResults?: LateResults;
  /** Of the first download; null before it. */
  readonly downloadTime: string | null;
  /** Answered or not, by their amounts. */
  readonly transfers: ReadonlyMap<string, readonly OpenTransfer[]>;
}

interface TransferMatch {
  readonly match: AccountMatch;
  readonly reference?: string;
}

/** A stored report with the row's digest, and its transfer if it has one. */
type EqualBankResult = PlacedBankResult & { readonly reference: string | undefined };

/** A file with several batches is uploaded once for each. So a row that has found its transfer before keeps it. */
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
    // Only a review has `lateResults`, and may keep more rows back than a release did (IMP-28).
    const mayBeRedated = batch?.lateResults !== undefined && hasLongSerial(row);
    const isSeen = (mayBeRedated ? equal : standing).some(
      (one) =>
        one.status === 'BOOKED' && one.reference !== found.reference && one.fileDigest !== origin.fileDigest,
    );
    return isSeen ? { ...found, match: 'SEEN_ELSEWHERE' } : found;
  }
  const own = same.filter((one) => one.reference !== undefined && !hasMovedOn(one));
  const mayRepeat = found.match !== 'SEVERAL_TRANSFERS' && row.cells.paidTime !== null;
  const before = own.at(-1)?.reference ?? (mayRepeat ? soleTransferOf(standing) : undefined);
  // Coming again with another batch does not remove a row's doubt.
  return before === undefined ? found : { match: 'SEEN_ELSEWHERE', reference: before };
}

/** A bank may count its rows anew each day, but does not give so long a number to the same payee and amount again. */
function hasLongSerial({ cells: { serialNo, payeeAccountNo } }: ResultRow): boolean {
  return serialNo !== payeeAccountNo && (serialNo ?? '').replace(/^0+/, '').length >= LONG_SERIAL_MIN;
}

function soleTransferOf(bankResults: readonly EqualBankResult[]): string | undefined {
  const [first, second] = new Set(bankResults.flatMap(({ reference }) => reference ?? []));
  return second === undefined ? first : undefined;
}

/** Whether a person has booked the row's movement to months (RES-12). */
export function isAssigned({ cells }: ResultRow, { mismatch, namedAs, outcome }: PlacedBankResult): boolean {
  return (
    mismatch === 'ASSIGNED' &&
    namedAs !== null &&
    (outcome === 'RETURNED') === isReturnWord(cells.paymentResult)
  );
}

/** Rents are often equal each month. So only the batch and the day tell this month's transfer from the last one's. */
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
