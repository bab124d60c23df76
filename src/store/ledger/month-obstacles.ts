/** Finds the orders and payments that keep a month from being taken back (UND-2, UND-5). */

import type { UndoObstacle } from '../../domain/imports/undo.ts';
import type { Db } from '../db.ts';
import { OverpaymentSettlement, SettlementEntry } from '../entities/overpayment.ts';
import { OrderBill } from '../entities/payment.ts';
import { PaymentListLine } from '../entities/payment-list.ts';
import { EarlierPayment, PaymentFact } from '../entities/payment-result.ts';
import { UnmatchedResult } from '../entities/unmatched-result.ts';
import { lockingOrderNo } from '../payments/locks/bill-locks.ts';
import { ASKED, askedMonths, type PartnerMonth } from '../payments/results/paid-amounts.ts';
import { AS, alias, type Columns, is, joined, type Statement, sql } from '../statement.ts';

const earlier = alias(EarlierPayment, 'e');
const line = alias(PaymentListLine, 'line');
const orderBill = alias(OrderBill, 'o');
const payment = alias(PaymentFact, 'f');
const bankResult = alias(UnmatchedResult, 'u');
const settled = alias(SettlementEntry, 's');
const settlement = alias(OverpaymentSettlement, 'request');

const isOfMonth = (row: Columns<'platformStationId' | 'billYearMonth' | 'partnerOrgId'>): Statement =>
  sql`${row.platformStationId} = ${ASKED.station} AND ${row.billYearMonth} = ${ASKED.month} AND ${row.partnerOrgId} = ${ASKED.partner}`;

/** Scalar subqueries are looked up for each month. With EXISTS, the database might read whole tables instead. */
export function hasAnyRow(...sources: readonly Statement[]): Statement {
  return sql`(${joined(
    sources.map((source) => sql`(SELECT 1 FROM ${source} LIMIT 1) IS NOT NULL`),
    ' OR ',
  )})`;
}

const ORDERED = orderBill.by('idx_order_bill_station');
const PAYMENTS = sql`${ORDERED} STRAIGHT_JOIN ${payment.by('idx_payment_partner_bill')}
  ON ${payment.partnerBillId} = ${orderBill.partnerBillId} WHERE ${isOfMonth(orderBill)}`;
const SETTLED = sql`${settled.by('idx_settlement_entry_month')} WHERE ${isOfMonth(settled)}`;
const EARLIER = sql`${earlier.by('uk_earlier_payment')} WHERE ${isOfMonth(earlier)} AND ${earlier.live} = 1`;

/** These name the partner's bill, or may do so later. */
const NEEDS_BILL = hasAnyRow(
  PAYMENTS,
  SETTLED,
  sql`${ORDERED} STRAIGHT_JOIN ${line.by('PRIMARY')} ON ${line.orderBillId} = ${orderBill.id} WHERE ${isOfMonth(orderBill)}`,
  sql`${bankResult.by('idx_unmatched_month')} WHERE ${isOfMonth(bankResult)} AND ${bankResult.orderBillId} IS NOT NULL`,
  sql`${settlement.by('idx_settlement_station')} WHERE ${settlement.platformStationId} = ${ASKED.station}
    AND ${is(settlement.status, 'PENDING')} AND ${ASKED.month} IN (${settlement.billYearMonth}, ${settlement.offsetMonth})`,
);

export interface MonthObstacles {
  readonly toChange: UndoObstacle | null;
  readonly toWithdraw: UndoObstacle | null;
}

/**
 * @param undone the import that is being undone; without it, an earlier payment of any time counts
 * @returns in the same order
 */
export async function listMonthObstacles(
  db: Db,
  months: readonly PartnerMonth[],
  undone: { readonly id: string; readonly startTime: string | null } | null,
): Promise<MonthObstacles[]> {
  if (months.length === 0) return [];
  const isPaid =
    undone === null
      ? hasAnyRow(EARLIER)
      : hasAnyRow(
          sql`${PAYMENTS} AND ${payment.createTime} > ${undone.startTime}`,
          sql`${SETTLED} AND ${settled.createTime} > ${undone.startTime}`,
          sql`${EARLIER} AND ${earlier.createTime} > ${undone.startTime} AND ${earlier.importId} <> ${undone.id}`,
        );
  const rows = await db.many(
    sql`SELECT ${lockingOrderNo(ASKED)} ${AS.textOrNull('orderNo')}, ${isPaid} ${AS.numeric('isPaid')}, ${NEEDS_BILL} ${AS.numeric('needsBill')}
          FROM ${askedMonths(months)} ORDER BY asked.position`,
  );
  return rows.map(({ orderNo, isPaid, needsBill }) => {
    const paid = undone === null ? 'PAID' : 'PAID_SINCE';
    const toChange = Number(isPaid) === 1 ? paid : orderNo === null ? null : 'IN_ORDER';
    return { toChange, toWithdraw: toChange ?? (Number(needsBill) === 1 ? 'PAID' : null) };
  });
}
