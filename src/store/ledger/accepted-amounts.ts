/**
 * The SQL values of a bill's `acceptedAmounts` (OWE-16). A verified proposal counts with its own amounts, so they are
 * copied only when it loses its verification. Assign these values first, because they read the bill's old values.
 */
import type { Verdict } from '../../domain/ledger/verification.ts';
import type { Db } from '../db.ts';
import { findOlderReleaseRefusal } from '../installation/releases.ts';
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

export interface AcceptedAmountsSql {
  readonly ofNewBill: Statement;
  /** Before a push, or a change of our own bill, ends the verdict. */
  beforeChange(bill: Bill): Statement;
  atVerdict(bill: Bill, verdict: Verdict): Statement;
}

const NONE = sql`JSON_OBJECT()`;
const unchanged = (bill: Bill): Statement => bill.acceptedAmounts;

/** A process of release 0.5.0 would not keep the amounts up to date, so none are stored while one may run (RUN-56). */
export async function readAcceptedAmountsSql(db: Db): Promise<AcceptedAmountsSql> {
  return (await findOlderReleaseRefusal(db, '0.6.0')) === null
    ? { ofNewBill: NONE, beforeChange, atVerdict }
    : { ofNewBill: sql`NULL`, beforeChange: unchanged, atVerdict: unchanged };
}

function beforeChange(bill: Bill): Statement {
  const asText = (column: Statement) => sql`CAST(COALESCE(${column}, 0.00) AS CHAR)`;
  // `reverifyFlag` is set if an earlier push of this transaction has replaced the verified amounts already.
  return sql`IF(${is(bill.paymentBasis, 'PROPOSAL')} AND ${is(bill.partnerQueryStatus, 'VERIFIED')} AND ${bill.reverifyFlag} = 0,
    JSON_OBJECT('deduction', ${asText(bill.deductionAmount)}, 'freeze', ${asText(bill.freezeAmount)}),
    COALESCE(${bill.acceptedAmounts}, ${NONE}))`;
}

/**
 * Rejected amounts stop counting, even if an earlier version had them too. The exception is a paid month that was sent
 * again: its rejection refuses only the new version, whose fault may be in another field.
 */
function atVerdict(bill: Bill, verdict: Verdict): Statement {
  const kept = sql`COALESCE(${bill.acceptedAmounts}, ${NONE})`;
  if (verdict === 'VERIFIED') return kept;
  const equals = (member: string, column: Statement) =>
    sql`CAST(${memberText(bill.acceptedAmounts, member)} AS DECIMAL(18, 2)) = COALESCE(${column}, 0)`;
  return sql`IF(${equals('deduction', bill.deductionAmount)} AND ${equals('freeze', bill.freezeAmount)}
    AND (${is(bill.partnerQueryStatus, 'VERIFIED')} OR ${bill.paidAmount} <= 0), ${NONE}, ${kept})`;
}
