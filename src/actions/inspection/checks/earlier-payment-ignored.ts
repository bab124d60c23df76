/** Inspection rule. It finds the two ways in which a month could be paid again despite its earlier payment (PAY-13). */

import { PartnerBill } from '../../../store/entities/income.ts';
import { StationMappingTable } from '../../../store/entities/partner.ts';
import { BillLock, OrderBill } from '../../../store/entities/payment.ts';
import { EarlierPayment } from '../../../store/entities/payment-result.ts';
import { findInRanges } from '../../../store/inspection/find-in-ranges.ts';
import { FINDINGS_LIMIT, type FoundRow, type Reader, TOTAL_COUNT } from '../../../store/inspection/found.ts';
import { inMonths, inRange, type KeyRange } from '../../../store/inspection/key-ranges.ts';
import { EARLIER_PAYMENTS_BY_STATION } from '../../../store/inspection/scan-keys.ts';
import { payableValueOf } from '../../../store/ledger/worth.ts';
import { isLive } from '../../../store/payments/locks/bill-locks.ts';
import { settledForMonth } from '../../../store/payments/results/paid-amounts.ts';
import { alias, pick, sql } from '../../../store/statement.ts';
import type { InvariantRule } from '../rule.ts';

const bill = alias(PartnerBill, 'b');
const earlier = alias(EarlierPayment, 'e');
const lock = alias(BillLock, 'l');
const mapping = alias(StationMappingTable, 'm');
const orderBill = alias(OrderBill, 'o');

const ADVICE = {
  en: 'If an order is named, remove the bill from it before it is paid. Otherwise reverse the earlier payment, and import it for the correct station.',
  zh: '如果列出了付款单，请在付款前从中移除该账单。否则请冲销该历史付款，再按正确的电站导入。',
};

export const earlierPaymentIgnored: InvariantRule = {
  code: 'EARLIER_PAYMENT_IGNORED',
  targetType: 'EARLIER_PAYMENT',
  shortName: { en: 'Earlier payments that do not count', zh: '历史付款未计入已付' },
  title: { en: 'An earlier payment counts as paid', zh: '历史付款计入已付' },
  looksFor: {
    en:
      'Earlier payments whose partner has no mapping of their station, or whose ' +
      'month is in a payment order for more than the outstanding amount',
    zh: '合作方与其电站之间没有站号对照的历史付款，或其账期被付款单以超过剩余应付的金额占用的历史付款',
  },
  why: { en: 'The month can be paid a second time', zh: '该账期可能被再次付款' },
  whatToDo: ADVICE,
  inConsole: {
    problem: {
      en: 'A month that was paid earlier can be paid again',
      zh: '已有历史付款的账期可能被再次付款',
    },
    advice: ADVICE,
  },
  find: (reader) => findInRanges(reader, EARLIER_PAYMENTS_BY_STATION, listIgnoredPayments),
};

/** A bill cannot change while it is locked (DEC-4), so its amount is the one that the order has seen. */
function listIgnoredPayments(reader: Reader, range: KeyRange): Promise<FoundRow[]> {
  const settled = settledForMonth({
    partner: earlier.partnerOrgId,
    station: earlier.platformStationId,
    month: earlier.billYearMonth,
  });
  return reader.many<FoundRow>(
    sql`SELECT ${earlier.id.as('targetId')}, ${TOTAL_COUNT}, ${earlier.platformStationId} scanKey,
            ${pick(earlier, 'partnerOrgId', 'platformStationId', 'billYearMonth', 'amount')},
            ${pick(lock, 'paymentOrderId')}, ${orderBill.amount.as('amountInOrder')}
       FROM ${earlier.by('uk_earlier_payment')}
       LEFT JOIN ${mapping}
         ON ${mapping.partnerOrgId} = ${earlier.partnerOrgId}
        AND ${mapping.platformStationId} = ${earlier.platformStationId}
       LEFT JOIN ${lock.by('idx_bill_lock_station')}
         ON ${lock.platformStationId} = ${earlier.platformStationId}
         AND ${lock.billYearMonth} = ${earlier.billYearMonth}
        AND ${isLive(lock)} AND ${lock.partnerOrgId} = ${earlier.partnerOrgId}
       LEFT JOIN ${orderBill} ON ${orderBill.id} = ${lock.orderBillId}
       LEFT JOIN ${bill} ON ${bill.id} = ${orderBill.partnerBillId}
      WHERE ${inRange([earlier.platformStationId], range)} AND ${inMonths(earlier.billYearMonth, range)} AND ${earlier.live} = 1
        AND (${mapping.id} IS NULL OR ${orderBill.amount} + ${earlier.amount} + ${settled} > ${payableValueOf(bill)})
      ORDER BY ${earlier.id} ${FINDINGS_LIMIT}`,
  );
}
