/**
 * Records and reverses payments that were made before Rooftally (PAY-13). The same transaction requests the refresh of
 * months that have a difference. The other months are refreshed anyway when their first bill is compared.
 *
 * Protected by: the guards of the platform stations. A submit, a comparison and a change of the mapping hold them too,
 * so each of these either sees the payment or is seen by it.
 */

import {
  type EarlierPaymentVerdict,
  judgeEarlierPayment,
  type NewEarlierPayment,
  refuseIfLocked,
} from '../../../domain/payments/results/earlier-payment.ts';
import { assert, RefusedError } from '../../../errors/errors.ts';
import { recordOperation } from '../../../store/audit/operation-audit.ts';
import type { Db } from '../../../store/db.ts';
import { listDifferencesOfBills } from '../../../store/ledger/difference-of-bill.ts';
import { markDoubtful } from '../../../store/payments/orders/doubtful-bills.ts';
import {
  findEarlierPayment,
  insertEarlierPayments,
  listBillsOfMonths,
  listMonthStates,
  markReversed,
  type StoredEarlierPayment,
} from '../../../store/payments/results/earlier-payments.ts';
import type { PartnerMonth } from '../../../store/payments/results/paid-amounts.ts';
import { lockGuards, platformStationGuard } from '../../../store/tasks/guards.ts';
import type { Store, Transaction } from '../../../store/transaction.ts';
import { announceBills } from '../../events/announce.ts';
import { followPayments } from '../../ledger/move-to-companies.ts';
import { recheckStations } from '../../ledger/recheck-stations.ts';
import { refreshAccounts } from '../../ledger/refresh-accounts.ts';
import { reduceWriteOffs } from '../overpayments/reduce-write-offs.ts';

/** Decides what would become of each payment, without changing anything. */
export async function judgeEarlierPayments(
  db: Db,
  payments: readonly NewEarlierPayment[],
): Promise<EarlierPaymentVerdict[]> {
  const states = await listMonthStates(db, payments);
  return payments.map((payment, at) => judgeEarlierPayment(payment, states[at]!));
}

/**
 * @param payments at most one for each platform station and month
 * @returns a verdict for each payment, in the same order
 */
export async function recordEarlierPayments(
  tx: Transaction,
  payments: readonly NewEarlierPayment[],
  origin: { readonly importId: string; readonly actor: string },
): Promise<EarlierPaymentVerdict[]> {
  await lockStations(tx, payments);
  const verdicts = await judgeEarlierPayments(tx, payments);
  const accepted = payments.filter((_, at) => verdicts[at]!.outcome === 'CREATED');
  await insertEarlierPayments(tx, accepted, origin);
  await announceAndRefresh(tx, 'bills.paid', accepted);
  return verdicts;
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
    const payment = await getEarlierPayment(tx, id);
    await requireReversible(tx, payment);
    await markReversed(tx, id, command);
    await markDoubtful(tx, [payment]);
    await reduceWriteOffs(tx, [payment]);
    const { partnerOrgId, partnerStationNo, billYearMonth, amount } = payment;
    await recordOperation(tx, {
      ...command,
      action: 'EARLIER_PAYMENT_REVERSE',
      target: `${partnerOrgId}:${partnerStationNo}`,
      before: null,
      after: { earlierPaymentId: id, billYearMonth, amount },
    });
    await followPayments(tx, [payment]);
    await announceAndRefresh(tx, 'bills.reversed', [payment]);
    return getEarlierPayment(tx, id);
  });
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

function lockStations(tx: Transaction, months: readonly PartnerMonth[]): Promise<void> {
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
  for (const [partnerOrgId, ofPartner] of Map.groupBy(months, (month) => month.partnerOrgId)) {
    await announceBills(tx, partnerOrgId, type, await listBillsOfMonths(tx, ofPartner));
    const differences = await listDifferencesOfBills(tx, partnerOrgId, ofPartner);
    await refreshAccounts(tx, 'PAYMENT', partnerOrgId, differences);
  }
  await recheckStations(tx, months);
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
