/**
 * The SQL values of a bill's `acceptedAmounts` (OWE-16). A verified proposal counts with its own amounts, so they are
 * copied only when it loses its verification. Assign these values first, because they read the bill's old values.
 */
import type { Verdict } from '../../domain/ledger/verification.ts';
import { type Columns, is, type Statement, sql } from '../statement.ts';
import { memberText } from '../text-in-sql.ts';

type Bill = Columns<
  | 'acceptedAmounts'
  | 'deductionAmount'
  | 'freezeAmount'
  | 'paidAmount'
  | 'partnerQueryStatus'
  | 'paymentBasis'
  | 'reverifyFlag'
>;

export const NOTHING_ACCEPTED = sql`JSON_OBJECT()`;

/** Before a push, or a change of our own bill, ends the verdict. */
export function acceptedBeforeChange(bill: Bill): Statement {
  const asText = (column: Statement) => sql`CAST(COALESCE(${column}, 0.00) AS CHAR)`;
  // `reverifyFlag` is set if an earlier push of this transaction has replaced the verified amounts already.
  return sql`IF(${is(bill.paymentBasis, 'PROPOSAL')} AND ${is(bill.partnerQueryStatus, 'VERIFIED')} AND ${bill.reverifyFlag} = 0,
    JSON_OBJECT('deduction', ${asText(bill.deductionAmount)}, 'freeze', ${asText(bill.freezeAmount)}),
    COALESCE(${bill.acceptedAmounts}, ${NOTHING_ACCEPTED}))`;
}

/**
 * The rule OWE-16 has these cases as a table.
 * @param ourDeduction NULL if our own bill states none
 */
export function acceptedAtVerdict(bill: Bill, verdict: Verdict, ourDeduction: Statement): Statement {
  const kept = sql`COALESCE(${bill.acceptedAmounts}, ${NOTHING_ACCEPTED})`;
  if (verdict === 'VERIFIED') return kept;
  const decimal = (value: Statement) => sql`CAST(${value} AS DECIMAL(18, 2))`;
  const member = (name: string) => decimal(memberText(bill.acceptedAmounts, name));
  const accepted = sql`(${member('deduction')}, ${member('freeze')})`;
  const rejected = sql`(COALESCE(${bill.deductionAmount}, 0), COALESCE(${bill.freezeAmount}, 0))`;
  // A paid month that was sent again may be rejected for another field, so it keeps a deduction that we do not dispute.
  const isDisputed = sql`(${bill.paidAmount} <= 0 OR ${decimal(ourDeduction)} < ${bill.deductionAmount})`;
  // Withdrawing a verification never brings back a higher deduction that it has replaced.
  const isWithdrawn = sql`IF(${is(bill.partnerQueryStatus, 'VERIFIED')}, ${accepted} >= ${rejected},
    ${accepted} = ${rejected} AND ${isDisputed})`;
  return sql`IF(${isWithdrawn}, ${NOTHING_ACCEPTED}, ${kept})`;
}
