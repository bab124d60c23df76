/**
 * Records and reverses payments that were made before Rooftally (PAY-13). If the partner's bill for the month has
 * already been compared with ours, the same transaction has its paid and payable amounts recalculated. For other
 * months, that happens anyway when their first bill is compared.
 *
 * Each transaction locks the guards of our stations, the rows that are locked so that one transaction at a time changes
 * a station. Submitting a payment order, comparing bills and changing a station mapping lock the same rows, so none of
 * these runs while a payment is being recorded.
 */

import { newBankResult, paidToOf } from '../../../domain/payments/results/bank-result.ts';
import {
  EARLIER_MISMATCHES,
  type EarlierPaymentVerdict,
  judgeEarlierPayment,
  type NewEarlierPayment,
  refuseIfLocked,
} from '../../../domain/payments/results/earlier-payment.ts';
import { cutBankReason } from '../../../domain/payments/results/payment-result.ts';
import { asKept } from '../../../domain/payments/results/result-refusals.ts';
import { isSameArrival, isSameMovement } from '../../../domain/payments/results/same-movement.ts';
import { assert, RefusedError } from '../../../errors/errors.ts';
import { recordOperations } from '../../../store/audit/operation-audit.ts';
import type { Db } from '../../../store/db.ts';
import { reduceWriteOffs } from '../../../store/payments/overpayments/reduce-write-offs.ts';
import {
  type BankResultSubject,
  insertBankResults,
  listEarlierBankResults,
  moveBankResult,
  type NewBankResult,
  type StoredBankResult,
} from '../../../store/payments/results/bank-results.ts';
import {
  findEarlierPayment,
  findValidEarlierPayment,
  insertEarlierPayments,
  listBillsOfMonths,
  listMonthStates,
  markReversed,
  type StoredEarlierPayment,
} from '../../../store/payments/results/earlier-payments.ts';
import type { PartnerMonth } from '../../../store/payments/results/paid-amounts.ts';
import type { Store } from '../../../store/store.ts';
import { lockGuards, platformStationGuard } from '../../../store/tasks/guards.ts';
import type { Transaction } from '../../../store/transaction.ts';
import { announceBills } from '../../events/announce.ts';
import type { RowEnd } from '../../imports/import-kind.ts';
import { afterPayment } from '../../ledger/after-change.ts';

/** Decides what would become of each payment, without changing anything. */
export async function judgeEarlierPayments(
  db: Db,
  payments: readonly NewEarlierPayment[],
): Promise<EarlierPaymentVerdict[]> {
  const states = await listMonthStates(db, payments);
  return payments.map((payment, at) => judgeEarlierPayment(payment, states[at]!));
}

/**
 * Records the payments that fit. Each is also stored as a booked bank result, and a payment that conflicts with the
 * books as an open one (RES-1).
 * @returns the outcome of each payment, in the same order
 */
export async function recordEarlierPayments(
  tx: Transaction,
  payments: readonly NewEarlierPayment[],
  origin: { readonly importId: string; readonly actor: string; readonly fileDigest?: string },
): Promise<RowEnd[]> {
  await lockStations(tx, payments);
  const verdicts = await judgeEarlierPayments(tx, payments);
  const storedOf = Map.groupBy(await listEarlierBankResults(tx, payments), monthKey);
  const fresh: NewBankResult[] = [];
  const ends: RowEnd[] = [];
  for (const [at, payment] of payments.entries()) {
    const verdict = verdicts[at]!;
    const mismatch =
      verdict.outcome === 'REFUSED' ? (EARLIER_MISMATCHES[verdict.refusal.code] ?? null) : null;
    const bankResult = {
      ...bankResultOfEarlier(payment, origin.fileDigest ?? null),
      importId: origin.importId,
    };
    const stored = storedOf.get(monthKey(payment)) ?? [];
    const same = stored.find(
      (one) =>
        one.partnerOrgId === payment.partnerOrgId &&
        (one.status === 'OPEN' ||
          (one.status === 'DISMISSED' && mismatch !== null && one.bookedEventId === null)) &&
        isSameMovement(one, bankResult),
    );
    const booked = { status: 'BOOKED', bookedEventId: earlierEventId(origin.importId) } as const;
    if (verdict.outcome === 'CREATED' && same !== undefined)
      await moveBankResult(tx, same, booked, { ...origin, reason: null });
    else if (verdict.outcome === 'CREATED') fresh.push({ ...bankResult, ...booked });
    else if (mismatch !== null && same === undefined) fresh.push({ ...bankResult, mismatch });
    else if (mismatch !== null && same !== undefined && !stored.some((one) => isSameArrival(one, bankResult)))
      fresh.push({ ...bankResult, status: 'REPEAT', repeatOfId: same.id });
    const isKept = verdict.outcome === 'REFUSED' && mismatch !== null && same?.status !== 'DISMISSED';
    ends.push(isKept ? { outcome: 'REFUSED', refusal: asKept(verdict.refusal), isKept } : verdict);
  }
  await insertBankResults(tx, fresh, origin.actor);
  const accepted = payments.filter((_, at) => verdicts[at]!.outcome === 'CREATED');
  await insertEarlierPayments(tx, accepted, origin);
  await announceAndRefresh(tx, 'bills.paid', accepted);
  await afterPayment(tx, { pending: payments.filter((_, at) => 'isKept' in ends[at]!) });
  return ends;
}

export function monthKey(month: Pick<BankResultSubject, 'platformStationId' | 'billYearMonth'>): string {
  return `${month.platformStationId}/${month.billYearMonth}`;
}

/**
 * A booked bank result stores the event id of its booking. A payment from before Rooftally has no event id, so this
 * substitute is stored.
 */
function earlierEventId(importId: string): string {
  return `earlier-${importId}`;
}

function bankResultOfEarlier(payment: NewEarlierPayment, fileDigest: string | null): NewBankResult {
  const {
    partnerOrgId,
    platformStationId,
    billYearMonth,
    amount,
    paidTime: time,
    remark,
    fileRow = null,
  } = payment;
  return {
    ...newBankResult({
      outcome: 'PAID',
      source: 'EARLIER',
      amount,
      time,
      bankReason: cutBankReason(remark),
      holder: payment.paidTo?.name ?? null,
      fileDigest,
      fileRow,
    }),
    ...{ partnerOrgId, platformStationId, billYearMonth, paymentOrderId: null, orderBillId: null },
    ...{ status: 'OPEN', mismatch: null, repeatOfId: null, bookedEventId: null },
  };
}

function monthOf({ partnerOrgId, platformStationId, billYearMonth }: StoredBankResult): PartnerMonth {
  return { partnerOrgId, platformStationId: platformStationId!, billYearMonth: billYearMonth! };
}

interface Command {
  readonly actor: string;
  readonly reason: string;
}

/**
 * Books an open bank result as a payment from before Rooftally, even if it exceeds the bill. The caller must have
 * locked the station against concurrent changes (`lockStations`).
 * @throws RefusedError
 */
export async function bookEarlierBankResult(
  tx: Transaction,
  bankResult: StoredBankResult,
  command: Command,
): Promise<void> {
  const month = monthOf(bankResult);
  const [state] = await listMonthStates(tx, [month]);
  const refusal = refuseIfLocked(month.billYearMonth, state!);
  if (refusal !== null) throw new RefusedError('conflict', 'MONTH_IN_PAYMENT', refusal.message);
  if ((await findValidEarlierPayment(tx, month)) !== null)
    throw new RefusedError('conflict', 'ALREADY_PAID', {
      en:
        'This month has an earlier payment. Reverse it, import one row ' +
        'with the total that was paid, and dismiss this result.',
      zh: '该账期已有历史付款。请先冲销，再导入一行已付总额，然后忽略该结果。',
    });
  const importId = bankResult.importId!;
  await moveBankResult(
    tx,
    bankResult,
    { status: 'BOOKED', bookedEventId: earlierEventId(importId) },
    command,
  );
  const payment = {
    ...month,
    amount: bankResult.amount!,
    paidTime: bankResult.time,
    remark: bankResult.bankReason,
    paidTo: paidToOf(bankResult),
  };
  await insertEarlierPayments(tx, [payment], { importId, actor: command.actor });
  await announceAndRefresh(tx, 'bills.paid', [month]);
}

/**
 * Reverses the payment from before Rooftally that was booked from this bank result, and dismisses the result. The
 * caller must have locked the station against concurrent changes (`lockStations`).
 * @throws RefusedError
 */
export async function takeBackEarlierBankResult(
  tx: Transaction,
  bankResult: StoredBankResult,
  command: Command,
): Promise<void> {
  const payment = await findValidEarlierPayment(tx, monthOf(bankResult));
  if (payment === null) await moveBankResult(tx, bankResult, { status: 'DISMISSED' }, command);
  else await reverse(tx, payment, command);
}

/** @throws RefusedError `NO_SUCH_EARLIER_PAYMENT`, `ALREADY_REVERSED`, `PAYMENT_LOCKED` */
export function reverseEarlierPayment(
  store: Store,
  id: string,
  command: { readonly actor: string; readonly reason: string },
): Promise<StoredEarlierPayment> {
  return store.transaction('reverse earlier payment', async (tx) => {
    const beforeLock = await findEarlierPayment(tx, id);
    if (beforeLock === null) throw noSuchEarlierPayment(id);
    await lockStations(tx, [beforeLock]);
    await reverse(tx, await getEarlierPayment(tx, id), command);
    return getEarlierPayment(tx, id);
  });
}

async function reverse(tx: Transaction, payment: StoredEarlierPayment, command: Command): Promise<void> {
  await requireReversible(tx, payment);
  await reverseEarlierPayments(tx, [payment], command);
}

/**
 * Reverses payments from before Rooftally, and dismisses their bank results. The caller must have locked the stations
 * against concurrent changes (`lockStations`), and checked that none of the months is in a payment order.
 */
export async function reverseEarlierPayments(
  tx: Transaction,
  payments: readonly StoredEarlierPayment[],
  { actor, reason }: Command,
): Promise<void> {
  if (payments.length === 0) return;
  for (const { id } of payments) await markReversed(tx, id, { actor, reason });
  const months = new Set(payments.map(monthKey));
  for (const bankResult of await listEarlierBankResults(tx, payments))
    if (bankResult.status === 'BOOKED' && months.has(monthKey(bankResult)))
      await moveBankResult(tx, bankResult, { status: 'DISMISSED' }, { actor, reason });
  await reduceWriteOffs(tx, payments);
  await recordOperations(
    tx,
    payments.map(({ id, partnerOrgId, partnerStationNo, billYearMonth, amount }) => ({
      actor,
      reason,
      action: 'EARLIER_PAYMENT_REVERSE',
      target: `${partnerOrgId}:${partnerStationNo}`,
      before: null,
      after: { earlierPaymentId: id, billYearMonth, amount },
    })),
  );
  await announceAndRefresh(tx, 'bills.reversed', payments);
}

async function requireReversible(tx: Transaction, payment: StoredEarlierPayment): Promise<void> {
  if (payment.status === 'REVERSED')
    throw new RefusedError('conflict', 'ALREADY_REVERSED', {
      en: `Earlier payment ${payment.id} was already reversed by ${payment.reversedBy}.`,
      zh: `历史付款 ${payment.id} 已由 ${payment.reversedBy} 冲销。`,
    });
  const [state] = await listMonthStates(tx, [payment]);
  const refusal = refuseIfLocked(payment.billYearMonth, state!);
  if (refusal !== null) throw new RefusedError('conflict', refusal.code, refusal.message);
}

export function lockStations(tx: Transaction, months: readonly PartnerMonth[]): Promise<void> {
  return lockGuards(
    tx,
    months.map(({ platformStationId }) => ({ key: platformStationGuard(platformStationId) })),
  );
}

async function announceAndRefresh(
  tx: Transaction,
  type: 'bills.paid' | 'bills.reversed',
  months: readonly PartnerMonth[],
): Promise<void> {
  for (const [partnerOrgId, ofPartner] of Map.groupBy(months, (month) => month.partnerOrgId))
    await announceBills(tx, partnerOrgId, type, await listBillsOfMonths(tx, ofPartner));
  await afterPayment(tx, { booked: months });
}

async function getEarlierPayment(tx: Transaction, id: string): Promise<StoredEarlierPayment> {
  const payment = await findEarlierPayment(tx, id);
  assert(payment !== null, `earlier payment ${id} is there, and earlier payments are never deleted`);
  return payment;
}

export function noSuchEarlierPayment(id: string): RefusedError {
  return new RefusedError('not-found', 'NO_SUCH_EARLIER_PAYMENT', {
    en: `There is no earlier payment ${id.slice(0, 40)}.`,
    zh: `历史付款 ${id.slice(0, 40)} 不存在。`,
  });
}
