/** Shows one of our bills beside its station's rent plan (PLN-2, PLN-6). */
import { z } from 'zod';
import { amount, moneyText } from '../../domain/money.ts';
import { calculationOf, expectedRentOfBill, type RentPlan } from '../../domain/rent-plans/rent-plan.ts';
import type { Language } from '../../domain/text.ts';
import { money, namedSchema, text } from '../fields.ts';

export const billPlan = namedSchema(
  'BillPlan',
  z.strictObject({
    fromPlan: z.boolean().meta({
      description: 'False: the bill was sent or imported, and takes precedence over the rent plan.',
    }),
    rent: money.meta({
      description: 'The rent according to the current plan; 0.00 in a gap of the plan and after its end.',
    }),
    calculation: text.nullable().meta({ examples: ['62 块 × 35 元 ÷ 12 = 180.83'] }),
    difference: money.meta({ description: 'The bill’s rent minus the plan’s.' }),
  }),
).nullable();

/** Null if the station has no plan, or the month lies before it. */
export function planOfBill(
  plan: RentPlan | undefined,
  bill: { readonly billYearMonth: string; readonly rent: string; readonly fromPlan: number },
  language: Language,
) {
  const rent = expectedRentOfBill(plan, bill.billYearMonth, bill.fromPlan === 1);
  const isTakenBack = bill.fromPlan === 1 && bill.billYearMonth < (plan?.billFromMonth ?? '');
  const rows = isTakenBack ? [] : (plan?.rows ?? []);
  const calculation = calculationOf(rows, bill.billYearMonth, { namesPeriod: true })?.[language] ?? null;
  if (rent === null) return null;
  return {
    fromPlan: bill.fromPlan === 1,
    rent,
    calculation,
    difference: moneyText(amount(bill.rent).minus(rent)),
  };
}
