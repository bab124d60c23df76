/**
 * Finds the months of the unknown payments that wait after a restore, and books those that fit (HLD-5). Each bank
 * result is decided in a transaction of its own, as if a clerk had done it by hand.
 */

import {
  type LostPaymentPlan,
  mayBeSamePayment,
  planLostPayment,
} from '../../../domain/payments/hold/lost-payment.ts';
import { findReferences } from '../../../domain/payments/lists/payment-reference.ts';
import type { Text } from '../../../domain/text.ts';
import { RefusedError } from '../../../errors/errors.ts';
import type { Db } from '../../../store/db.ts';
import { findPaymentHold, type Hold } from '../../../store/installation/payment-holds.ts';
import { listPayableMonths } from '../../../store/payments/hold/recovery.ts';
import {
  listBankResultIdsOfStations,
  listHolds,
  listPayeesEndingIn,
} from '../../../store/payments/results/bank-result-holds.ts';
import {
  listBankResultsBy,
  listBankResultsNamedLike,
  listUnknownBankResults,
  type StoredBankResult,
} from '../../../store/payments/results/bank-results.ts';
import type { Store } from '../../../store/store.ts';
import { refuse } from '../refusals.ts';
import { assignBankResult } from '../results/assign-bank-result.ts';
import { type Decision, decideBankResults } from '../results/decide-bank-results.ts';

const BANK_RESULTS_PER_REQUEST = 100;

export const NOT_ON_HOLD = refuse('PAYMENTS_NOT_HELD', {
  en: 'Payments are not on hold.',
  zh: '当前未启用全部止付。',
});

export async function planBankResult(
  db: Db,
  hold: Hold | null,
  bankResult: StoredBankResult,
): Promise<LostPaymentPlan> {
  const named = await listBankResultsNamedLike(
    db,
    findReferences(bankResult.namedAs!)[0] ?? bankResult.namedAs!,
  );
  const suspected = (await listHolds(db, [bankResult.id])).map((one) => one.platformStationId);
  // The payee may have been lost too, and entered again since the bank result came.
  const payees = await listPayeesEndingIn(
    db,
    suspected.length === 0 ? [bankResult.accountLastFour ?? ''] : [],
  );
  const entered = payees.flatMap(({ holder, subjectId }) => (holder === bankResult.holder ? subjectId : []));
  const near = await listBankResultsBy(
    db,
    'id',
    await listBankResultIdsOfStations(db, [...suspected, ...entered]),
  );
  return planLostPayment({
    bankResult,
    others: [...named, ...near.filter((one) => mayBeSamePayment(one, bankResult))].filter(
      ({ id }) => id !== bankResult.id,
    ),
    months: await listPayableMonths(db, [...suspected, ...entered]),
    missingSince: hold?.missingSince ?? null,
  });
}

interface BookingRequest extends Pick<Decision, 'reason' | 'requester'> {
  readonly afterId: string;
  readonly takesOldest: boolean;
}

interface Step extends Record<'booked' | 'dismissed' | 'left', number> {
  readonly refused: { readonly id: string; readonly code: string; readonly message: Text }[];
  readonly nextCursor: string | null;
}

/** @throws RefusedError `PAYMENTS_NOT_HELD` */
export async function bookLostPayments(
  store: Store,
  { afterId, takesOldest, ...decision }: BookingRequest,
): Promise<Step> {
  const hold = await findPaymentHold(store);
  if (hold === null) throw NOT_ON_HOLD;
  const bankResults = await listUnknownBankResults(store, afterId, BANK_RESULTS_PER_REQUEST);
  const nextCursor = bankResults[BANK_RESULTS_PER_REQUEST - 1]?.id ?? null;
  const step: Step = { booked: 0, dismissed: 0, left: 0, refused: [], nextCursor };
  for (const bankResult of bankResults) {
    const { verdict, months } = await planBankResult(store, hold, bankResult);
    try {
      if (verdict === 'FITS' || (verdict === 'OLDEST_FITS' && takesOldest)) {
        await assignBankResult(store, bankResult.id, { ...months[0]!, ...decision, months, isExact: true });
        step.booked += 1;
      } else if (verdict === 'MOVED_NOTHING') {
        const undecided = await decideBankResults(store, {
          ...decision,
          ids: [bankResult.id],
          decision: 'DISMISS',
        });
        step.dismissed += 1 - undecided.length;
      }
    } catch (error) {
      if (!(error instanceof RefusedError)) throw error;
      step.refused.push({ id: bankResult.id, code: error.code, message: error.detail });
    }
  }
  // Another clerk may have decided some meanwhile.
  const now = await listBankResultsBy(
    store,
    'id',
    bankResults.map(({ id }) => id),
  );
  return { ...step, left: now.filter(({ status }) => status === 'OPEN').length };
}
