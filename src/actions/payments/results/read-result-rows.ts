/**
 * Finds the bill of each row in a file of payment results, and converts the row into a bank result if it reports
 * something that must be stored (PAY-14 to PAY-16).
 */

import type { RowRefusal } from '../../../domain/imports/import.ts';
import { maskedAccount, maskLongNumbers } from '../../../domain/masked.ts';
import { amount } from '../../../domain/money.ts';
import { NO_RESULT_YET } from '../../../domain/payments/hold/payment-hold.ts';
import { findReferences } from '../../../domain/payments/lists/payment-reference.ts';
import { findPurposeMonths } from '../../../domain/payments/lists/transfer.ts';
import { type BankResult, newBankResult } from '../../../domain/payments/results/bank-result.ts';
import { findEarlyDate } from '../../../domain/payments/results/early-date.ts';
import { amountIn, holderIn, lastFourIn } from '../../../domain/payments/results/match-transfer.ts';
import { type NamedBill, namesOrder, unknownNameOf } from '../../../domain/payments/results/name-bill.ts';
import { cutBankReason } from '../../../domain/payments/results/payment-result.ts';
import {
  type ResultClaim,
  type ResultColumn,
  type ResultFile,
  type ResultRow,
  readClaim,
  reportedResultOfRow,
} from '../../../domain/payments/results/result-claim.ts';
import * as why from '../../../domain/payments/results/result-refusals.ts';
import { findResultMeaning, isReturnWord } from '../../../domain/payments/results/result-words.ts';
import {
  type EarlierResult,
  findFutureTime,
  findMissingAmount,
  findOtherAmount,
  findWrongAmount,
  isSameName,
  mayBeOld,
  withPaidPart,
} from '../../../domain/payments/results/row-doubts.ts';
import { isSameDay } from '../../../domain/payments/results/same-movement.ts';
import type { Mismatch } from '../../../domain/payments/results/unmatched-result.ts';
import type { TableRow } from '../../../files/table.ts';
import type { Db } from '../../../store/db.ts';
import { instantOrNull } from '../../../store/instant.ts';
import { compareWithStored } from '../../../store/payees/account-numbers.ts';
import type { FoundOrderBill } from '../../../store/payments/results/named-order-bills.ts';
import { listResultsOfBills } from '../../../store/payments/results/result-files.ts';
import type { SecretKey } from '../../../store/secret-box.ts';
import { findBillsOfRows } from './find-named-bills.ts';
import type { PublishedOrder } from './published-order.ts';
import { unknownReference } from './resolve-references.ts';
import { type RowSource, resolveRows } from './resolve-rows.ts';
import { findFittingStations } from './unknown-payments.ts';

/** The data that the checks of all rows share. */
export interface Check extends RowSource {
  /** Null if the file was uploaded without an order. Only rows with a payment reference can then find their bills. */
  readonly order: PublishedOrder | null;
  readonly keys: readonly SecretKey[];
  /**
   * Whether any row has a known payment reference. If so, this bank repeats our references, and a row without one may
   * be unrelated to rent.
   */
  readonly hasReferences: boolean;
  readonly file: ResultFile;
  /** The number of another order for which this file was already recorded, if there is one. */
  readonly claimedBy: string | null;
  /** False if no row names a bill of the payment order. Such a file was most likely uploaded by mistake. */
  readonly namesAnyBill: boolean;
  readonly isConfirmed: boolean;
  /**
   * Some rows may have a household name that differs from ours for the station. True if a person has answered that
   * these rows belong to their stations all the same (IMP-10).
   */
  readonly takesOtherHouseholds: boolean;
  /** If set, rows that are dated before their order stay open for a clerk (RES-14). */
  readonly doubtsEarlyDates?: boolean;
  readonly now: string;
  /**
   * All payments are on hold, as after a restore. Rows about unknown payments are then kept even if they are pending or
   * match no payee (HLD-4).
   */
  readonly arePaymentsOnHold?: boolean;
}

/** A file row's statement about one bill. A row about a transfer gives one reading for each of the transfer's bills. */
export interface Reading {
  /**
   * If the row's bill is unknown: the ids of our stations to which the payment may belong. They cannot be paid while
   * the row's bank result is open.
   */
  readonly holds?: readonly string[];
  readonly fileRow: string;
  readonly orderBillId: string | null;
  readonly bill: FoundOrderBill | null;
  readonly isPending: boolean;
  readonly hasOtherHousehold: boolean;
  readonly earlyDate: RowRefusal | null;
  /** Null if the row is not stored as a bank result. `refusal` then says why. */
  readonly bankResult: BankResult | null;
  /** Why the row gives no bank result, or why its bank result is in doubt. */
  readonly refusal: RowRefusal | null;
  /**
   * The row names only a station and month, so it is accepted only for the first order for which its file is recorded.
   */
  readonly needsOrder: boolean;
  /**
   * The row may be the result of an earlier payment of the same bill or amount. It is booked only if the uploader has
   * confirmed that it belongs to this order.
   */
  readonly needsConfirmation: boolean;
}

export async function readRows(
  db: Db,
  check: Check,
  group: readonly TableRow<ResultColumn>[],
): Promise<Reading[]> {
  const resolved = await resolveRows(db, check, group);
  const rows = resolved.map(({ row }) => row);
  const named = await findBillsOfRows(db, check.order, rows);
  // Read the bills' results in all orders, to see whether a row may be an old result (PAY-16). A row with an order bill
  // id needs no such check, because a bill gets a new id in each order. The exception is a return whose id was only
  // found through the payee's account.
  const withoutId = named.flatMap(({ bill }, at) =>
    rows[at]!.cells.orderBillId === null || isNamelessReturn(rows[at]!) ? (bill?.partnerBillId ?? []) : [],
  );
  const results = Map.groupBy(await listResultsOfBills(db, withoutId), (one) => one.partnerBillId);
  const unknown = rows.filter(
    (row, at) => named[at]!.bill === null && (row.unknownReference ?? row.byAccount) !== undefined,
  );
  const fitting = await findFittingStations(db, check.keys, unknown);
  return resolved.map(({ row, fileRow, rowDigest }, at) => {
    const { bill } = named[at]!;
    const all = results.get(bill?.partnerBillId ?? '') ?? [];
    const { own, others } = Object.groupBy(all, (one) =>
      one.orderBillId === bill?.orderBillId ? 'own' : 'others',
    );
    const reading = readRow(
      check,
      row,
      fileRow,
      named[at]!,
      own && !isNamelessReturn(row) ? null : (others?.at(-1) ?? null),
    );
    const holds = fitting.get(row);
    if (reading.bankResult === null || (holds ?? row.referredBillId) === undefined) return reading;
    const isByAccount = row.byAccount !== undefined;
    if (
      holds?.length === 0 &&
      isByAccount &&
      reading.bankResult.outcome === 'UNCLEAR' &&
      row.doubt === undefined
    )
      return { ...reading, bankResult: null };
    if (holds?.length === 0 && isOtherBusiness(check, row))
      return { ...reading, bankResult: null, refusal: why.OTHER_BUSINESS };
    return {
      ...reading,
      ...(holds && { holds }),
      bankResult: { ...reading.bankResult, rowDigest, isByAccount },
    };
  });
}

const isNamelessReturn = ({ byAccount, cells }: ResultRow) =>
  byAccount !== undefined && isReturnWord(cells.paymentResult);

/**
 * Whether a row that matches no payee is unrelated to rent. If it has the amount of one of the batch's transfers, it is
 * kept, because that transfer may have gone to another account.
 */
function isOtherBusiness({ order, hasReferences, batch, arePaymentsOnHold }: Check, row: ResultRow): boolean {
  // While payments are on hold after a restore, the row is kept, because its payee may have been lost too (HLD-4).
  if (row.byAccount === undefined || arePaymentsOnHold) return false;
  return order === null || (hasReferences && batch !== null && !batch.transfers.has(amountIn(row)));
}

export function readRow(
  check: Check,
  row: ResultRow,
  fileRow: string,
  { bill, refusals: naming }: NamedBill<FoundOrderBill>,
  earlier: EarlierResult | null,
): Reading {
  const { order, file } = check;
  const { cells, byAccount = 'FOUND' } = row;
  const written = readClaim(row, file);
  const claim = bill === null ? written : withPaidPart(written, bill);
  const needsOrder = cells.orderBillId === null && bill !== null && !namesOrder(row, order!);
  const isOfVersion = order !== null && bill?.paymentOrderVersionId === order.versionId;
  const future = findFutureTime(claim, check.now);
  const faults = [
    ...(byAccount === 'FOUND' || row.referredBillId !== undefined
      ? explainNaming(row, naming)
      : [why.ACCOUNT_MISMATCHES[byAccount]]),
    ...claim.refusals,
    ...future,
    ...(bill === null ? [] : findWrongAmount(claim, bill.amount)),
    ...findMissingAmount(row, claim, file),
  ];
  // An amount above the bill is listed only if the row has other faults. Otherwise the row becomes an open bank result,
  // which reports the amount itself.
  if (
    faults.length > 0 &&
    bill !== null &&
    claim.outcome === 'PAID' &&
    amount(claim.amount).greaterThan(bill.amount)
  )
    faults.push(why.amountNotPayable('MORE_THAN_THE_BILL', claim.amount!, bill.amount));
  const barriers = [
    ...(isOfVersion && order.auditRefusal !== null ? [order.auditRefusal] : []),
    ...(needsOrder && check.claimedBy !== null ? [why.fileOfOtherOrder(check.claimedBy)] : []),
  ];
  const isOld = isOfVersion && claim.outcome !== 'NONE' && mayBeOld(row, earlier, order);
  const doubts = bill === null ? [] : findDoubts(check, row, written, bill, isOld ? earlier : null);
  // After a return, the bill is paid again with a new order, and the bank's file for that order may still list the old
  // return. So a return without a payment reference stays open if it is undated, or dated on the day of the bill's
  // result in the earlier order. The uploader's confirmation that the file's results are new does not change this.
  if (isNamelessReturn(row) && earlier !== null && isSameDay(claim.time, earlier.time))
    doubts.push(['MAY_BE_OLD', why.returnMayBeOld(earlier.orderNo)]);
  // The check for a date before the order is skipped if the row may be an earlier order's result, because that has its
  // own question.
  const isDateOpen = bill !== null && claim.outcome !== 'NONE' && !isOld && byAccount === 'FOUND';
  const earlyDate = isDateOpen ? findEarlyDate(claim.time, instantOrNull(bill.orderTime)) : null;
  if (earlyDate !== null && check.doubtsEarlyDates) doubts.push(['BEFORE_ORDER', earlyDate]);
  const refusals = [...faults, ...barriers, ...doubts.map(([, refusal]) => refusal)];
  const reading = {
    fileRow,
    orderBillId: bill?.orderBillId ?? row.referredBillId ?? null,
    bill,
    isPending: claim.outcome === 'NONE',
    hasOtherHousehold: bill !== null && findOtherNames(row, bill).household !== null,
    earlyDate,
    refusal: refusals.length === 0 ? null : why.joinRefusals(refusals),
    needsOrder,
    needsConfirmation: isOld || (bill !== null && byAccount !== 'FOUND'),
  };

  const origin = {
    source: 'FILE',
    fileDigest: check.fileDigest,
    fileRow,
    ...namesOf(row),
    wholeAmount: row.whole?.reported?.replace('-', '') ?? null,
    ...(row.isReasonAnswered && { isReasonAnswered: row.isReasonAnswered }),
  } as const;
  const [namedAs] =
    check.arePaymentsOnHold && bill === null ? findReferences(row.unknownReference ?? '') : [];
  const isUnanswered = reading.isPending || faults.includes(why.ALL_PAID_NOT_STATED);
  // A pending row with an unknown reference is stored while payments are on hold. Its payment list may have been lost
  // in a restore, so nothing else blocks its months, and the bank may still pay it.
  if (isUnanswered && namedAs !== undefined) {
    const pending = {
      outcome: 'UNCLEAR',
      bankReason: NO_RESULT_YET,
      namedAs,
      doubt: 'UNKNOWN_BILL',
    } as const;
    // Keep the code ALL_PAID_NOT_STATED, because only then does the console ask whether all rows were paid.
    const refusal = reading.isPending ? reading.refusal : why.ALL_PAID_NOT_STATED;
    return { ...reading, refusal, bankResult: newBankResult({ ...pending, ...origin }) };
  }
  if (isUnanswered || barriers.length > 0) return { ...reading, bankResult: null };
  const clear = reportedResultOfRow(row, claim);
  if (faults.length === 0)
    return { ...reading, bankResult: newBankResult({ ...clear!, ...origin, doubt: doubts[0]?.[0] ?? null }) };
  if (bill !== null && faults.length === future.length)
    return {
      ...reading,
      bankResult: newBankResult({ ...clear!, ...origin, doubt: doubts[0]?.[0] ?? 'IN_FUTURE' }),
    };
  const unreadable = { outcome: 'UNCLEAR', bankReason: cutBankReason(cells.paymentResult) } as const;
  const contradictsItself =
    claim.outcome === 'UNCLEAR' && findResultMeaning(cells.paymentResult ?? '') === 'PAID';
  if (row.referredBillId !== undefined || (bill !== null && (row.doubt !== undefined || contradictsItself)))
    return { ...reading, bankResult: newBankResult({ ...unreadable, ...origin, doubt: 'UNREADABLE' }) };
  const unknown = bill === null ? readUnknown(check, row, claim, naming) : null;
  const isLost = namedAs !== undefined && unknown !== null && unknown.outcome !== 'UNCLEAR';
  const refusal = isLost ? { ...reading.refusal!, message: why.LOST_LIST } : reading.refusal;
  return {
    ...reading,
    refusal,
    bankResult: unknown && newBankResult({ ...unknown, ...origin, doubt: 'UNKNOWN_BILL' }),
  };
}

/**
 * If a row has an unknown payment reference in its remark, the refusal says so, instead of asking the uploader to name
 * a bill.
 */
function explainNaming(
  { unknownReference: reference, cells }: ResultRow,
  naming: readonly RowRefusal[],
): readonly RowRefusal[] {
  if (reference === undefined || cells.reference !== null) return naming;
  return naming.map((one) =>
    one === why.BILL_NOT_NAMED || one === why.NO_SUCH_BILL
      ? { ...one, message: unknownReference(reference) }
      : one,
  );
}

function namesOf(
  row: ResultRow,
): Partial<Pick<BankResult, 'serialNo' | 'voucherNo' | 'holder' | 'accountLastFour'>> {
  const { cells, faults } = row;
  // If the row's cells have shifted, an account number may be in any column, so none of these values is stored (SEC-2).
  if (faults.some(({ column }) => column === null)) return {};
  const holder = holderIn(row);
  const isAccount = /^\d{12,}$/.test(cells.serialNo ?? '') && cells.serialNo === cells.payeeAccountNo;
  return {
    accountLastFour: lastFourIn(cells.payeeAccountNo),
    serialNo: isAccount ? null : (cells.serialNo?.slice(-64).toWellFormed() ?? null),
    voucherNo: row.voucherNo ?? null,
    holder: holder && maskLongNumbers(holder).slice(0, 120).toWellFormed(),
  };
}

/**
 * Returns the names in the row that differ from ours. If the bill has no payee account, the bank's account holder is
 * compared with the household's name.
 */
function findOtherNames({ cells }: ResultRow, bill: FoundOrderBill) {
  const ours = [bill.holder, bill.householdName].filter((name) => name !== null);
  const unlessAmong = (name: string | null, names: readonly string[]) =>
    name === null || names.length === 0 || names.some((one) => isSameName(name, one)) ? null : name;
  const holder = unlessAmong(cells.holder, ours.slice(0, 1));
  const household = unlessAmong(cells.householdName, ours);
  return bill.holder === null ? { holder: null, household: holder ?? household } : { holder, household };
}

function findDoubts(
  { order, isConfirmed, takesOtherHouseholds, keys, file }: Check,
  row: ResultRow,
  claim: ResultClaim,
  bill: FoundOrderBill,
  earlier: EarlierResult | null,
): (readonly [Mismatch, RowRefusal])[] {
  const { cells, referredBillId, assignedAs, byAccount = 'FOUND' } = row;
  const doubts: (readonly [Mismatch, RowRefusal])[] = [];
  const { holder, household } = findOtherNames(row, bill);
  const other = holder ?? (takesOtherHouseholds ? null : household);
  if (other !== null)
    doubts.push([
      'OTHER_PERSON',
      why.otherPerson(maskLongNumbers(other), (bill.holder ?? bill.householdName)!),
    ]);
  if (bill.sealedNumber) {
    const kept = { sealedNumber: bill.sealedNumber, lastFour: bill.lastFour! };
    if (cells.payeeAccountNo && compareWithStored(keys, cells.payeeAccountNo, kept) === 'OTHER')
      doubts.push(['OTHER_PERSON', why.otherAccount(maskedAccount(kept.lastFour))]);
    // Our own export of the order repeats a partial payment that was booked before. That amount is not a mismatch.
    const isBookedPart = file.isOwnDownload && withPaidPart(claim, bill) !== claim;
    for (const refusal of isBookedPart ? [] : findOtherAmount(row, claim, bill.amount))
      doubts.push(['OTHER_AMOUNT', refusal]);
  }
  if (assignedAs !== undefined) doubts.push(['ASSIGNED', why.bookedToMonths(assignedAs)]);
  if (order === null) return doubts;
  if (byAccount !== 'FOUND' && !isConfirmed) doubts.push(['MAY_BE_OLD', why.ACCOUNT_MISMATCHES[byAccount]]);
  // A mistyped order bill id may belong to any order, so such a row is in doubt. A payment reference is trusted,
  // because a mistyped one matches nothing.
  if (bill.paymentOrderId !== order.paymentOrderId && referredBillId === undefined)
    doubts.push(['OTHER_ORDER', why.otherOrder(bill.orderNo, order.orderNo)]);
  if (earlier !== null && !isConfirmed)
    doubts.push(['MAY_BE_OLD', why.resultMayBeOld(earlier.orderNo, order.publishedTime)]);
  return doubts;
}

/**
 * Decides whether a row without a bill is kept as an unknown payment (RES-8). It is kept if it has a payment reference
 * in our format, if it names a payee, or if it is a clear payment in a file that names other bills of this order.
 */
function readUnknown(
  check: Check,
  row: ResultRow,
  claim: ResultClaim,
  naming: readonly RowRefusal[],
): (Pick<BankResult, 'outcome' | 'namedAs'> & Partial<BankResult>) | null {
  const { doubt, ...undoubted } = row;
  if (doubt !== undefined) {
    const paid = { ...undoubted, isPaidStated: true };
    const read = readUnknown(check, paid, readClaim(paid, check.file), naming);
    return read && { outcome: 'UNCLEAR', namedAs: read.namedAs };
  }
  const isSound =
    findFutureTime(claim, check.now).length + findMissingAmount(row, claim, check.file).length === 0;
  if (row.byAccount !== undefined) {
    const { accountLastFour, holder } = namesOf(row);
    const read = isSound && claim.refusals.length === 0 ? reportedResultOfRow(row, claim) : null;
    const namedAs = `${holder ?? ''} ${maskedAccount(accountLastFour ?? '')}`.trim();
    return { ...(read ?? { outcome: 'UNCLEAR' as const }), namedAs };
  }
  const namedAs = isSound ? unknownNameOf(row, claim, naming) : null;
  const clear = namedAs === null ? null : reportedResultOfRow(row, claim);
  const [reference] = findReferences(row.unknownReference ?? '');
  if (reference !== undefined && clear?.outcome === 'PAID')
    return {
      ...clear,
      namedAs,
      bankReason: findPurposeMonths(reference, [...row.unread, row.cells.failureReason]),
    };
  if (reference !== undefined)
    return { ...(clear ?? { outcome: 'UNCLEAR' as const }), namedAs: namedAs ?? reference };
  return check.namesAnyBill && clear?.outcome === 'PAID' ? { ...clear, namedAs } : null;
}
