/**
 * Undoes an import of earlier payments: reverses the payments that it recorded, and dismisses its open bank results
 * (UND-4).
 */

import type { KeptChange } from '../../../domain/imports/undo.ts';
import type { NewEarlierPayment } from '../../../domain/payments/results/earlier-payment.ts';
import { RefusedError } from '../../../errors/errors.ts';
import { keepChanges } from '../../../store/imports/import-changes.ts';
import { listMonthObstacles } from '../../../store/ledger/month-obstacles.ts';
import { listEarlierBankResults } from '../../../store/payments/results/bank-results.ts';
import { listPaymentsOfImport } from '../../../store/payments/results/earlier-payments.ts';
import type { PartnerMonth } from '../../../store/payments/results/paid-amounts.ts';
import type { Transaction } from '../../../store/transaction.ts';
import type { RowEnd, UndoContext, UndoEnd } from '../../imports/import-kind.ts';
import { decideStep } from './decide-bank-results.ts';
import { lockStations, monthKey, reverseEarlierPayments } from './earlier-payments.ts';

/**
 * Saves what the import has written, so that it can be undone.
 * @param ends the outcomes from `recordEarlierPayments`; they are returned unchanged
 */
export async function keepEarlierPayments(
  tx: Transaction,
  importId: string,
  payments: readonly NewEarlierPayment[],
  ends: RowEnd[],
): Promise<RowEnd[]> {
  const stored = payments.filter((_, at) => ends[at]!.outcome === 'CREATED' || 'isKept' in ends[at]!);
  await keepChanges(
    tx,
    importId,
    stored.map(({ partnerOrgId, partnerStationNo, platformStationId, billYearMonth, amount }) => ({
      subject: `${billYearMonth}/${platformStationId}`,
      cells: { partnerStationNo, platformStationId, billYearMonth, amount },
      former: null,
      written: { partnerOrgId, platformStationId, billYearMonth },
    })),
  );
  return ends;
}

export async function undoEarlierPayments(
  tx: Transaction,
  { undone, author, importer }: UndoContext,
  changes: readonly KeptChange<never, PartnerMonth>[],
): Promise<UndoEnd[]> {
  const months = changes.map(({ written }) => written);
  await lockStations(tx, months);
  const obstacles = await listMonthObstacles(tx, months, undone);
  const payments = Map.groupBy(await listPaymentsOfImport(tx, undone.id, months), monthKey);
  const waiting = Map.groupBy(
    (await listEarlierBankResults(tx, months)).filter(
      (one) => one.importId === undone.id && one.status === 'OPEN',
    ),
    monthKey,
  );
  const ends = months.map((month, at): UndoEnd => {
    const [payment] = payments.get(monthKey(month)) ?? [];
    if (payment !== undefined)
      return obstacles[at]!.toChange ?? { consequences: { PAYMENTS_REVERSED: payment.amount } };
    return waiting.has(monthKey(month)) ? {} : 'CHANGED_SINCE';
  });
  const keys = months.filter((_, at) => typeof ends[at] !== 'string').map(monthKey);
  await reverseEarlierPayments(
    tx,
    keys.flatMap((key) => payments.get(key) ?? []),
    author,
  );
  const bankResults = keys.flatMap((key) => waiting.get(key) ?? []);
  if (bankResults.length === 0) return ends;
  const [left] = await decideStep(tx, bankResults, {
    ids: [],
    decision: 'DISMISS',
    reason: author.reason,
    requester: importer,
  });
  if (left !== undefined) throw new RefusedError('conflict', left.code, left.message);
  return ends;
}
