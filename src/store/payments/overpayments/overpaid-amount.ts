/** Says by how much a bill is overpaid, as an SQL expression (OVP-1). */

import type { SettlementKind } from '../../../domain/payments/overpayments/overpayment.ts';
import { SETTLEMENT_KINDS } from '../../../domain/payments/overpayments/settlement-kinds.ts';
import { OwedStation, OwnerDecision, StoredOpenItem } from '../../entities/owed.ts';
import { askedAmountOf } from '../../ledger/worth.ts';
import { alias, type Columns, is, type Statement, sql } from '../../statement.ts';
import { type BillColumns, paidForMonth, writtenOffForMonth } from '../results/paid-amounts.ts';

const decision = alias(OwnerDecision, 'settling_decision');
const calculated = alias(OwedStation, 'calculated');
const openItem = alias(StoredOpenItem, 'overpaid_part');

type Bill = Parameters<typeof askedAmountOf>[0] & Columns<'raisedTo'>;

/** A cut makes no bill overpaid: the owner's account shows money beyond it. Not above 0 if the bill is not overpaid. */
export function overpaidAmountOf(bill: Bill, month: BillColumns): Statement {
  return sql`(${paidForMonth(month)} - GREATEST(${askedAmountOf(bill)}, COALESCE(${bill.raisedTo}, 0))
    - ${writtenOffForMonth(month)} - ${settledInAccount(month)})`;
}

/** The money of this month that decisions about an owner's account have taken back, set off or written off (OWE-6). */
export function settledInAccount(
  { partner, station, month }: Omit<BillColumns, 'bill'>,
  kinds: readonly SettlementKind[] = SETTLEMENT_KINDS,
): Statement {
  return sql`IF((SELECT 1 FROM ${decision} LIMIT 1) IS NULL, 0.00, COALESCE((SELECT SUM(decided.yuan) FROM ${decision.by('idx_owner_decision_station')},
      JSON_TABLE(${decision.parts}, '$[*]' COLUMNS (yuan DECIMAL(18, 2) PATH '$.amount', partnerId BIGINT UNSIGNED PATH '$.partnerOrgId',
        billMonth CHAR(7) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin PATH '$.month', paymentId VARCHAR(200) PATH '$.paymentId')) decided
     WHERE ${decision.platformStationId} = ${station} AND ${is(decision.status, 'APPROVED')} AND ${is(decision.kind, kinds)}
       AND ${decision.undoesDecisionId} IS NULL AND decided.partnerId = ${partner} AND decided.billMonth = ${month}
       AND (decided.paymentId LIKE 'order%' OR decided.paymentId LIKE 'earlier%')), 0.00))`;
}

/**
 * Whether the owner's account has found rent for all the money of this bill, so that nothing of it is owed back (OVP-1).
 * The money of a RENT bill covers other rent only after a decision.
 */
export function coversRent(
  bill: Columns<'paymentBasis'>,
  { partner, station, month }: Omit<BillColumns, 'bill'>,
): Statement {
  const isDecided = sql`EXISTS (SELECT 1 FROM ${decision.by('idx_owner_decision_station')} WHERE ${decision.platformStationId} = ${station})`;
  return sql`((${is(bill.paymentBasis, 'PROPOSAL')} OR ${isDecided})
    AND EXISTS (SELECT 1 FROM ${calculated} WHERE ${calculated.platformStationId} = ${station})
    AND NOT EXISTS (SELECT 1 FROM ${openItem.by('PRIMARY')} WHERE ${openItem.platformStationId} = ${station}
      AND ${openItem.partnerOrgId} = ${partner} AND ${openItem.billYearMonth} = ${month} AND ${is(openItem.reason, 'BILL_OVERPAID')}))`;
}
