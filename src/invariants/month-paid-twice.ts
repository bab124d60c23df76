import { DoublePaymentApproval, OrderBill, PaymentFact } from '../store/entities/payment.ts';
import { FINDINGS_LIMIT, type FoundRow, type Reader, TOTAL_COUNT } from '../store/invariants/found.ts';
import { inRange, type KeyRange } from '../store/invariants/key-ranges.ts';
import { ORDER_BILLS_BY_STATION } from '../store/invariants/scan-keys.ts';
import { walk } from '../store/invariants/walk.ts';
import { alias, pick, picked } from '../store/statement.ts';
import type { InvariantRule } from './rule.ts';

const a = alias(DoublePaymentApproval, 'a');
const b = alias(OrderBill, 'b');
const f = alias(PaymentFact, 'f');
const orderBills = alias(OrderBill);
const paid = picked(OrderBill, 'paid');
const shared = picked(OrderBill, 'shared');

export const monthPaidTwice: InvariantRule = {
  code: 'MONTH_PAID_TWICE',
  targetType: 'PLATFORM_STATION',
  shortName: { en: 'Months paid to two partners', zh: '同一账期向两个合作方付款' },
  title: { en: 'A roof’s month is paid to one partner', zh: '一个屋顶的一个账期只付给一个合作方' },
  looksFor: {
    en: 'Months of a platform station for which two partners were paid; `approved` shows whether this was approved',
    zh: '同一平台电站同一账期付给了两个合作方；`approved` 表示是否经过批准',
  },
  why: { en: 'The household’s income of one month is paid twice', zh: '同一账期的收益被支付两次' },
  whatToDo: {
    en: 'If it was not approved: find out which partner the roof belonged to, have the other payment reversed, and end the mapping of that partner',
    zh: '如未经批准：查明屋顶属于哪个合作方，撤销另一笔付款，并结束那个合作方的映射',
  },
  find: (reader) => walk(reader, ORDER_BILLS_BY_STATION, listMonthsPaidTwice),
};

/**
 * Months of a platform station for which more than one partner was paid (PAY-8). Reversed payments do not count. The
 * index of the order bills shows which months are possible, and only their payments are read. One of the partners needs
 * no approval, all others do.
 */
async function listMonthsPaidTwice(reader: Reader, range: KeyRange): Promise<FoundRow[]> {
  const where = inRange([orderBills.platformStationId], range);
  const rows = await reader.many<FoundRow>(
    `SELECT ${paid.platformStationId} targetId, ${TOTAL_COUNT}, ${paid.platformStationId},
            ${paid.billYearMonth}, SUM(paid.approved) >= COUNT(*) - 1 approved,
            JSON_ARRAYAGG(JSON_OBJECT('partnerOrgId', CAST(${paid.partnerOrgId} AS CHAR), 'partnerBillId',
              CAST(${paid.partnerBillId} AS CHAR), 'amount', CAST(paid.amount AS CHAR), 'approvalId',
              CAST(paid.approval_id AS CHAR))) payments
       FROM (SELECT ${pick(b, 'platformStationId', 'billYearMonth', 'partnerOrgId', 'partnerBillId')},
                    SUM(${f.amount}) amount, MAX(${a.id}) approval_id, MAX(${a.id}) IS NOT NULL approved
               FROM (SELECT ${pick(orderBills, 'platformStationId', 'billYearMonth')}
                       FROM ${orderBills} FORCE INDEX (idx_order_bill_station)
                      WHERE ${where.sql} GROUP BY ${orderBills.platformStationId}, ${orderBills.billYearMonth}
                     HAVING MIN(${orderBills.partnerOrgId}) <> MAX(${orderBills.partnerOrgId})) shared
               STRAIGHT_JOIN ${b} FORCE INDEX (idx_order_bill_station)
                 ON ${b.platformStationId} = ${shared.platformStationId}
                AND ${b.billYearMonth} = ${shared.billYearMonth}
               STRAIGHT_JOIN ${f} FORCE INDEX (idx_payment_partner_bill)
                 ON ${f.partnerBillId} = ${b.partnerBillId} AND ${f.orderBillId} = ${b.id}
               LEFT JOIN ${a} ON ${a.liveBillId} = ${b.partnerBillId} AND ${a.status} = 'USED'
              GROUP BY ${b.platformStationId}, ${b.billYearMonth}, ${b.partnerOrgId}, ${b.partnerBillId}
             HAVING SUM(${f.amount}) > 0) paid
      GROUP BY ${paid.platformStationId}, ${paid.billYearMonth}
     HAVING COUNT(DISTINCT ${paid.partnerOrgId}) > 1
      ORDER BY ${paid.platformStationId}, ${paid.billYearMonth} ${FINDINGS_LIMIT}`,
    where.values,
  );
  return rows.map((row) => ({ ...row, approved: Number(row.approved) === 1 }));
}
