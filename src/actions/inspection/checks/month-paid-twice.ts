/** Inspection rule. Two partners can have bills for the same roof and month, but only one of them should be paid. */
import { SettlementEntry } from '../../../store/entities/overpayment.ts';
import { OrderBill } from '../../../store/entities/payment.ts';
import {
  DoublePaymentApproval,
  EarlierPayment,
  PaymentFact,
} from '../../../store/entities/payment-result.ts';
import { findInRanges } from '../../../store/inspection/find-in-ranges.ts';
import { FINDINGS_LIMIT, type FoundRow, type Reader, TOTAL_COUNT } from '../../../store/inspection/found.ts';
import { inMonths, inRange, type KeyRange } from '../../../store/inspection/key-ranges.ts';
import { ORDER_BILLS_BY_STATION } from '../../../store/inspection/scan-keys.ts';
import { isValidFor } from '../../../store/payments/results/paid-amounts.ts';
import { alias, type Columns, pick, picked, sql } from '../../../store/statement.ts';
import type { InvariantRule } from '../rule.ts';

const approval = alias(DoublePaymentApproval, 'a');
const sharedBill = alias(OrderBill, 'b');
const payment = alias(PaymentFact, 'f');
const earlier = alias(EarlierPayment, 'e');
const entry = alias(SettlementEntry, 'x');
const orderBills = alias(OrderBill, 'o');
// Typed names for the columns of the subqueries in `listMonthsPaidTwice`.
const paid = picked(OrderBill, 'paid');
const part = picked(OrderBill, 'part');
const shared = picked(OrderBill, 'shared');

export const monthPaidTwice: InvariantRule = {
  code: 'MONTH_PAID_TWICE',
  targetType: 'PLATFORM_STATION',
  shortName: { en: 'Months paid to two partners', zh: '同一账期向两个合作方付款' },
  title: { en: 'A roof’s month is paid to one partner', zh: '一个屋顶的一个账期只付给一个合作方' },
  looksFor: {
    en: 'Months of one of our stations for which two partners were paid without an approval',
    zh: '同一我方电站同一账期付给了两个合作方，且未经批准',
  },
  why: { en: 'The household’s income of one month is paid twice', zh: '同一账期的收益被支付两次' },
  whatToDo: {
    en: 'Find out which partner the roof belonged to, have the other payment reversed or settled, and end the mapping of that partner; or approve the second payment with a reason',
    zh: '查明屋顶属于哪个合作方，冲销或处理另一笔付款，并结束那个合作方的站号对照；或说明原因，批准再次付款',
  },
  inConsole: {
    problem: {
      en: 'Two partners were paid for the same station and month',
      zh: '同一电站同一账期向两个合作方付了款',
    },
    advice: {
      en: 'Find out whose station it was, reverse the other payment, and end that mapping. If both payments are right, approve the second one.',
      zh: '确认电站属于哪个合作方，追回另一笔付款，然后结束其站号对照。如两笔付款都应支付，请批准再次付款。',
    },
  },
  find: (reader) => findInRanges(reader, ORDER_BILLS_BY_STATION, listMonthsPaidTwice),
};

/**
 * Months of a platform station for which more than one partner was paid (PAY-8). From the inside out:
 *
 * 1. `shared`: the months whose order bills, earlier payment and offsets belong to several partners. A month has at most
 *    one earlier payment, and takes no offset after another partner's payment, so each such month has an order bill.
 * 2. `part`: the payments of these months, by orders or earlier, and their settlements. An earlier payment has no bill id.
 * 3. `paid`: their sum for each partner. A reversal is a negative payment, so the sum decides.
 * 4. The months with paid bills of several partners. A month is left out if all its bills but one have an approval.
 *
 * STRAIGHT_JOIN keeps this order, so that payments are read only for the few shared months. An approval names its bill
 * in `liveBillId`, unless it was withdrawn.
 */
function listMonthsPaidTwice(reader: Reader, range: KeyRange): Promise<FoundRow[]> {
  return reader.many(
    sql`WITH shared AS (
       SELECT ${pick(orderBills, 'platformStationId', 'billYearMonth')}
         FROM ${orderBills.by('idx_order_bill_station')}
         LEFT JOIN ${earlier.by('uk_earlier_payment')} ON ${isValidFor(earlier, monthOf(orderBills))}
         LEFT JOIN ${entry.by('idx_settlement_entry_month')}
           ON ${entry.platformStationId} = ${orderBills.platformStationId}
          AND ${entry.billYearMonth} = ${orderBills.billYearMonth}
        WHERE ${inRange([orderBills.platformStationId], range)} AND ${inMonths(orderBills.billYearMonth, range)} GROUP BY ${orderBills.platformStationId},
          ${orderBills.billYearMonth}
       HAVING MIN(${orderBills.partnerOrgId}) <> MAX(${orderBills.partnerOrgId})
           OR MIN(${orderBills.partnerOrgId}) <> MAX(${earlier.partnerOrgId})
           OR MAX(${entry.partnerOrgId} <> ${orderBills.partnerOrgId}) = 1)
     SELECT ${paid.platformStationId.as('targetId')}, ${TOTAL_COUNT}, ${paid.platformStationId},
            ${paid.billYearMonth},
            JSON_ARRAYAGG(JSON_OBJECT('partnerOrgId', CAST(${paid.partnerOrgId} AS CHAR), 'partnerBillId',
              CAST(${paid.partnerBillId} AS CHAR), 'amount', CAST(paid.amount AS CHAR), 'approvalId',
              CAST(paid.approvalId AS CHAR))) payments
       FROM (SELECT ${part.platformStationId}, ${part.billYearMonth}, ${part.partnerOrgId},
                    MAX(${part.partnerBillId}) partnerBillId, SUM(${part.amount}) amount,
                    MAX(${approval.id}) approvalId, MAX(${approval.id}) IS NOT NULL approved
               FROM (SELECT ${pick(sharedBill, 'platformStationId', 'billYearMonth', 'partnerOrgId', 'partnerBillId')},
                            ${pick(payment, 'amount')}
                       FROM shared
                       STRAIGHT_JOIN ${sharedBill.by('idx_order_bill_station')}
                         ON ${sharedBill.platformStationId} = ${shared.platformStationId}
                        AND ${sharedBill.billYearMonth} = ${shared.billYearMonth}
                       STRAIGHT_JOIN ${payment.by('idx_payment_partner_bill')}
                         ON ${payment.partnerBillId} = ${sharedBill.partnerBillId}
                        AND ${payment.orderBillId} = ${sharedBill.id}
                      UNION ALL
                     SELECT ${earlier.platformStationId}, ${earlier.billYearMonth}, ${earlier.partnerOrgId}, NULL,
                            ${earlier.amount}
                       FROM shared
                       STRAIGHT_JOIN ${earlier.by('uk_earlier_payment')}
                         ON ${isValidFor(earlier, monthOf(shared))}
                      UNION ALL
                     SELECT ${pick(entry, 'platformStationId', 'billYearMonth', 'partnerOrgId', 'partnerBillId')},
                            ${entry.paidChange} - ${entry.writtenOffChange}
                       FROM shared
                       STRAIGHT_JOIN ${entry.by('idx_settlement_entry_month')}
                         ON ${entry.platformStationId} = ${shared.platformStationId}
                        AND ${entry.billYearMonth} = ${shared.billYearMonth}) part
               LEFT JOIN ${approval} ON ${approval.liveBillId} = ${part.partnerBillId}
              GROUP BY ${part.platformStationId}, ${part.billYearMonth}, ${part.partnerOrgId}
             HAVING SUM(${part.amount}) > 0) paid
      GROUP BY ${paid.platformStationId}, ${paid.billYearMonth}
     HAVING COUNT(DISTINCT ${paid.partnerOrgId}) > 1 AND SUM(paid.approved) < COUNT(*) - 1
      ORDER BY ${paid.platformStationId}, ${paid.billYearMonth} ${FINDINGS_LIMIT}`,
  );
}

function monthOf(row: Columns<'platformStationId' | 'billYearMonth'>) {
  return { station: row.platformStationId, month: row.billYearMonth };
}
