/** The bills of an order that a clerk has approved although they were held or not due. The auditor sees them (AMT-5). */
import type { Db } from '../../db.ts';
import { ApprovedOrderBill } from '../../entities/approved-order-bill.ts';
import { PartnerBill } from '../../entities/income.ts';
import { BillLock, OrderBill } from '../../entities/payment.ts';
import { withoutFigures } from '../../ledger/verdict-marks.ts';
import { AS, alias, columnNames, pick, sql, tableName } from '../../statement.ts';
import { memberText } from '../../text-in-sql.ts';
import { isLive } from '../locks/bill-locks.ts';

const approved = alias(ApprovedOrderBill, 'approved');
const bill = alias(PartnerBill, 'b');
const lock = alias(BillLock, 'l');
const orderBill = alias(OrderBill, 'o');

/**
 * Copies the approvals of these bills to the version that has locked them, and to its revision, if one is being built.
 * The caller holds the guards of their stations.
 */
export async function keepOrderApprovals(db: Db, partnerBillIds: readonly string[]): Promise<void> {
  if (partnerBillIds.length === 0) return;
  await db.change(
    sql`INSERT INTO ${tableName(ApprovedOrderBill)}
          (${columnNames(ApprovedOrderBill, 'paymentOrderVersionId', 'orderBillId', 'approval')})
        SELECT ${pick(orderBill, 'paymentOrderVersionId', 'id')}, ${bill.proposalApproval}
          FROM ${bill.by('PRIMARY')}
          STRAIGHT_JOIN ${lock.by('idx_bill_lock_bill')} ON ${lock.partnerBillId} = ${bill.id} AND ${isLive(lock)}
          STRAIGHT_JOIN ${orderBill.by('idx_order_bill_station')}
            ON ${orderBill.platformStationId} = ${lock.platformStationId}
           AND ${orderBill.billYearMonth} = ${lock.billYearMonth} AND ${orderBill.partnerOrgId} = ${bill.partnerOrgId}
           AND ${orderBill.paymentOrderId} = ${lock.paymentOrderId}
           AND ${orderBill.paymentOrderVersionId} >= ${lock.paymentOrderVersionId}
         WHERE ${bill.id} IN (${partnerBillIds}) AND ${bill.proposalApproval} IS NOT NULL
           AND ${memberText(bill.proposalApproval, 'isEnded')} IS NULL
        ON DUPLICATE KEY UPDATE ${columnNames(ApprovedOrderBill, 'approval')} = ${bill.proposalApproval}`,
  );
}

/**
 * @param orderBillIds ascending
 * @returns by the id of the order's bill
 */
export async function readOrderApprovals(db: Db, versionId: string, orderBillIds: readonly string[]) {
  const [first, last] = [orderBillIds[0], orderBillIds.at(-1)];
  // Few bills are approved, so a range costs less than a look-up for each bill.
  const rows =
    first === undefined || last === undefined
      ? []
      : await db.many(
          sql`SELECT ${pick(approved, 'orderBillId', 'approval')} FROM ${approved}
               WHERE ${approved.paymentOrderVersionId} = ${versionId}
                 AND ${approved.orderBillId} BETWEEN ${first} AND ${last}`,
        );
  return new Map(rows.map(({ orderBillId, approval }) => [orderBillId, withoutFigures(approval)]));
}

/** Not stored with the version's figures, because a bill can be approved while it is in the order. */
export async function sumOrderApprovals(db: Db, versionId: string | null) {
  if (versionId === null) return { bills: 0, amount: '0.00' };
  const { bills, amount } = await db.one(
    sql`SELECT COUNT(*) ${AS.text('bills')}, COALESCE(SUM(${orderBill.amount}), 0.00) ${AS.text('amount')}
          FROM ${approved} STRAIGHT_JOIN ${orderBill} ON ${orderBill.id} = ${approved.orderBillId}
         WHERE ${approved.paymentOrderVersionId} = ${versionId}`,
  );
  return { bills: Number(bills), amount };
}
