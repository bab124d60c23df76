/** Reads the months of a station that are in a payment order, and how far each has come (PLN-11). */
import type { OrderedMonth } from '../../domain/rent-plans/ordered-month.ts';
import type { Db } from '../db.ts';
import { IncomeDifference } from '../entities/difference.ts';
import { PartnerBill } from '../entities/income.ts';
import { BillLock, OrderBill, PaymentOrderTable } from '../entities/payment.ts';
import { PaymentBatch } from '../entities/payment-batch.ts';
import { PaymentListCompany, PaymentListLine } from '../entities/payment-list.ts';
import { isLive } from '../payments/locks/bill-locks.ts';
import { AS, alias, is, narrowed, outerAlias, pick, sql } from '../statement.ts';

const batch = outerAlias(PaymentBatch, 'payment_batch');
const bill = alias(OrderBill, 'o');
const books = outerAlias(IncomeDifference, 'd');
const line = outerAlias(PaymentListLine, 'line');
const listed = outerAlias(PaymentListCompany, 'listed');
const lock = alias(BillLock, 'l');
const order = alias(PaymentOrderTable, 'its_order');
const partnerBill = alias(PartnerBill, 'b');

const STEP = narrowed<Pick<OrderedMonth, 'step'>>(sql`CASE
  WHEN ${line.orderBillId} IS NULL THEN IF(${is(order.auditStatus, 'APPROVED')}, 'APPROVED', 'AWAITS_APPROVAL')
  WHEN ${batch.downloads} > 0 OR NOT (${listed.awaitsDownload} <=> 1) THEN 'DOWNLOADED'
  ELSE 'LISTED' END ${AS.unknown('step')}`);

/** Oldest first. */
export function listOrderedMonths(db: Db, platformStationId: string) {
  return db.many(
    sql`SELECT ${bill.id.as('orderBillId')}, ${pick(bill, 'paymentOrderId', 'paymentOrderVersionId', 'partnerOrgId', 'billYearMonth', 'amount')},
               ${pick(order, 'orderNo')}, ${pick(partnerBill, 'paymentBasis')}, ${books.platformRent.as('ourRent')}, ${STEP}
          FROM ${lock.by('idx_bill_lock_station')}
          STRAIGHT_JOIN ${bill.by('PRIMARY')} ON ${bill.id} = ${lock.orderBillId}
          STRAIGHT_JOIN ${order.by('PRIMARY')} ON ${order.id} = ${bill.paymentOrderId}
          STRAIGHT_JOIN ${partnerBill.by('PRIMARY')} ON ${partnerBill.id} = ${bill.partnerBillId}
          LEFT JOIN ${books.by('uk_income_difference')} ON ${books.partnerOrgId} = ${bill.partnerOrgId}
           AND ${books.stationId} = ${bill.platformStationId} AND ${books.shareMonth} = ${bill.billYearMonth}
          LEFT JOIN ${line.by('PRIMARY')} ON ${line.orderBillId} = ${bill.id}
          LEFT JOIN ${listed.by('PRIMARY')} ON ${listed.paymentOrderVersionId} = ${line.paymentOrderVersionId}
           AND ${listed.projectCompanyId} = ${line.projectCompanyId}
          LEFT JOIN ${batch.by('PRIMARY')} ON ${batch.paymentOrderId} = ${bill.paymentOrderId} AND ${batch.batchNo} = ${line.batchNo}
         WHERE ${lock.platformStationId} = ${platformStationId} AND ${isLive(lock)}
         ORDER BY ${bill.billYearMonth}, ${bill.id}`,
  );
}
