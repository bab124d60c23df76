/** Applies the refunds and offsets of overpaid bills to their payments (OWE-1). */
import { amount, lesserOf, moneyText } from '../money.ts';
import { isSameMonth, type PartnerMonth, type RoofPayment } from './roof-books.ts';

export interface BillSettlement extends PartnerMonth {
  readonly id: string;
  readonly amount: string;
  /** The month against which the overpayment is offset. Null for a refund. */
  readonly offsetMonth: string | null;
  /** When the settlement was approved, in ISO 8601. */
  readonly time: string;
}

/**
 * Subtracts each refund or offset from the payments that its month had at the time, newest first. An offset also adds
 * the amount to the other month, as a payment to the same owner.
 * @param payments oldest first, with the time of their first booking
 */
export function applySettlements(
  payments: readonly (RoofPayment & { readonly bookedTime: string })[],
  settlements: readonly BillSettlement[],
): RoofPayment[] {
  const all = payments.map((one) => ({ ...one }));
  for (const { id, offsetMonth, time, ...settlement } of settlements) {
    const paid = all
      .filter((one) => one.state === 'PAID' && isSameMonth(one, settlement) && one.bookedTime <= time)
      .reverse();
    if (paid.length === 0) {
      const unknown = {
        ownerId: null,
        householdName: null,
        projectCompanyId: null,
        time: null,
        bookedTime: time,
      };
      paid.push({ ...settlement, ...unknown, id: `settled ${id}`, state: 'PAID', amount: '0.00' });
      all.push(paid[0]!);
    }
    let left = amount(settlement.amount);
    for (const one of paid) {
      const taken = one === paid.at(-1) ? left : lesserOf(left, amount(one.amount));
      if (!taken.greaterThan(0)) continue;
      one.amount = moneyText(amount(one.amount).minus(taken));
      left = left.minus(taken);
      if (offsetMonth !== null)
        all.push({
          ...one,
          id: `${one.id}/${id}`,
          month: offsetMonth,
          amount: moneyText(taken),
          bookedTime: time,
        });
    }
  }
  return all.map(({ bookedTime: _, ...payment }) => payment);
}

/** Whether `applySettlements` has moved this money from another month. */
export function isOffset({ id }: RoofPayment): boolean {
  return id.includes('/');
}
