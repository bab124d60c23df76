/** Says what the change of a station's plan means for its bills in payment orders (PLN-11). */
import { effectOnOrder, type OrderEffect } from '../../domain/rent-plans/ordered-month.ts';
import type { Db } from '../../store/db.ts';
import { isOrderBeforeHold } from '../../store/installation/payment-holds.ts';
import { listConcerns } from '../../store/payments/audit/concerns.ts';
import { listOrderedMonths } from '../../store/rent-plans/ordered-months.ts';
import type { PlanChange } from './change-plans.ts';

export interface EffectOnOrder
  extends Record<'paymentOrderId' | 'orderNo' | 'billYearMonth' | 'amount', string> {
  readonly effect: OrderEffect;
}

export async function listEffectsOnOrders(db: Db, change: PlanChange): Promise<EffectOnOrder[]> {
  const ordered = await listOrderedMonths(db, change.platformStationId);
  // The download of an order from before a restore may be lost.
  const mayBeSent = new Set<string>();
  for (const { step, paymentOrderVersionId: id } of ordered)
    if (step === 'LISTED' && (await isOrderBeforeHold(db, id))) mayBeSent.add(id);
  const stored = await listConcerns(
    db,
    ordered.map(({ orderBillId }) => orderBillId),
  );
  return ordered.flatMap((month) => {
    const concerns = stored.filter((one) => one.orderBillId === month.orderBillId && one.isLate === 0);
    const step = mayBeSent.has(month.paymentOrderVersionId) ? 'DOWNLOADED' : month.step;
    const effect = effectOnOrder(
      { ...month, step, concerns, isProposal: month.paymentBasis === 'PROPOSAL' },
      change,
    );
    const { paymentOrderId, orderNo, billYearMonth, amount } = month;
    return effect === null ? [] : { paymentOrderId, orderNo, billYearMonth, amount, effect };
  });
}
