/** The worth of a partner's bill, as SQL expressions. `src/domain/ledger/worth.ts` has the same rule (AMT-1). */
import { type Columns, type Statement, sql } from '../statement.ts';

type ValuedColumns = Columns<
  'paymentBasis' | 'rent' | 'preRent' | 'deductionAmount' | 'freezeAmount' | 'paidAmount'
>;

/** CNY, before any payment. */
export function payableValueOf(bill: ValuedColumns): Statement {
  return sql`GREATEST(0, ${billedAmountOf(bill)}
    - IF(${bill.paymentBasis} = 'RENT', COALESCE(${bill.deductionAmount}, 0) + COALESCE(${bill.freezeAmount}, 0), 0))`;
}

/** The amount with which a bill counts as rent on Today and in statements: its rent, or its proposal. */
export function billedAmountOf(bill: ValuedColumns): Statement {
  return sql`IF(${bill.paymentBasis} = 'RENT', ${bill.rent}, COALESCE(${bill.preRent}, GREATEST(0, ${bill.paidAmount})))`;
}
