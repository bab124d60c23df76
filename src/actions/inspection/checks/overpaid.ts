/** Inspection rule. It compares the sum of a bill's payments with its rent minus deduction and frozen amount. */

import { PartnerAccount, PartnerBill } from '../../../store/entities/income.ts';
import { SettlementEntry } from '../../../store/entities/overpayment.ts';
import { StationMappingTable } from '../../../store/entities/partner.ts';
import { EarlierPayment, PaymentFact } from '../../../store/entities/payment-result.ts';
import { findInRanges } from '../../../store/inspection/find-in-ranges.ts';
import {
  bothFound,
  FINDINGS_LIMIT,
  type FoundRow,
  type Reader,
  TOTAL_COUNT,
} from '../../../store/inspection/found.ts';
import { inMonths, inRange, type KeyRange } from '../../../store/inspection/key-ranges.ts';
import {
  EARLIER_PAYMENTS_BY_STATION,
  PAID_BILLS,
  SETTLEMENT_ENTRIES_BY_STATION,
} from '../../../store/inspection/scan-keys.ts';
import { payableValueOf } from '../../../store/ledger/worth.ts';
import { coversRent, overpaidAmountOf } from '../../../store/payments/overpayments/overpaid-amount.ts';
import { isValidFor, paidForMonth } from '../../../store/payments/results/paid-amounts.ts';
import { alias, pick, picked, type Statement, sql } from '../../../store/statement.ts';
import type { InvariantRule } from '../rule.ts';

const account = alias(PartnerAccount, 'a');
const b = alias(PartnerBill, 'b');
const earlier = alias(EarlierPayment, 'e');
const entries = alias(SettlementEntry);
const mapping = alias(StationMappingTable, 'm');
const payments = alias(PaymentFact);
/** The columns of the subquery `f` below, which has the ids of bills with payments. */
const f = picked(PaymentFact, 'f');

export const overpaid: InvariantRule = {
  code: 'OVERPAID',
  targetType: 'PARTNER_BILL',
  shortName: { en: 'Overpaid bills', zh: '账单多付' },
  title: { en: 'No bill is paid more than its amount due', zh: '付款不超过账单的应付金额' },
  looksFor: {
    en:
      'Partner bills whose paid amount is higher than rent minus deduction and frozen ' +
      'amount, and whose excess is neither allocated to other rent nor settled',
    zh: '已付金额超过租金减抵扣和冻结金额、且多付部分既未抵其他租金也未处理的合作方账单',
  },
  why: {
    en: 'A paid month can still be corrected, so a correction can leave a household with more than it is owed',
    zh: '已付账期仍可更正，更正后农户可能多收',
  },
  whatToDo: {
    en: 'Have a clerk settle it in the console as refunded, offset or written off; nothing is recovered automatically',
    zh: '请财务人员在控制台按退回、抵减或核销处理；系统不会自动收回',
  },
  inConsole: {
    problem: { en: 'More was paid than the bill’s amount due', zh: '已付金额超过账单应付金额' },
    advice: {
      en: 'Settle the overpayment as refunded, offset or written off. Nothing is recovered automatically.',
      zh: '请按退回、抵减或核销处理。系统不会自动扣回。',
    },
  },
  // Each query runs once for each range, so that no statement takes long.
  find: async (reader) =>
    bothFound(
      bothFound(
        await findInRanges(reader, PAID_BILLS, listOverpaidByOrders),
        await findInRanges(reader, EARLIER_PAYMENTS_BY_STATION, listOverpaidEarlier),
      ),
      await findInRanges(reader, SETTLEMENT_ENTRIES_BY_STATION, listOverpaidByOffsets),
    ),
};

/** Searches the bills that orders have paid. They may have an earlier payment too. */
function listOverpaidByOrders(reader: Reader, range: KeyRange): Promise<FoundRow[]> {
  return listOverpaidBills(
    reader,
    b.id,
    sql`(SELECT DISTINCT ${pick(payments, 'partnerBillId')} FROM ${payments}
       WHERE ${inRange([payments.partnerBillId], range)}) f
       JOIN ${b} ON ${b.id} = ${f.partnerBillId}
       LEFT JOIN ${account} ON ${account.id} = ${b.customerAccountId}
       LEFT JOIN ${mapping} ON ${IS_MAPPING_OF_ACCOUNT}`,
  );
}

/** Searches the bills that have only an earlier payment (PAY-13). */
function listOverpaidEarlier(reader: Reader, range: KeyRange): Promise<FoundRow[]> {
  return listOverpaidBills(
    reader,
    mapping.platformStationId,
    sql`${earlier.by('uk_earlier_payment')}
       STRAIGHT_JOIN ${mapping}
         ON ${mapping.partnerOrgId} = ${earlier.partnerOrgId}
        AND ${mapping.platformStationId} = ${earlier.platformStationId}
       STRAIGHT_JOIN ${account} ON ${IS_MAPPING_OF_ACCOUNT}
       STRAIGHT_JOIN ${b}
         ON ${b.customerAccountId} = ${account.id} AND ${b.billYearMonth} = ${earlier.billYearMonth}
      WHERE ${inRange([earlier.platformStationId], range)} AND ${inMonths(earlier.billYearMonth, range)} AND ${earlier.live} = 1
        AND NOT EXISTS (SELECT 1 FROM ${payments} WHERE ${payments.partnerBillId} = ${b.id})`,
  );
}

/** Searches the bills that only offsets have paid (OVP-4). */
function listOverpaidByOffsets(reader: Reader, range: KeyRange): Promise<FoundRow[]> {
  return listOverpaidBills(
    reader,
    mapping.platformStationId,
    sql`(SELECT DISTINCT ${pick(entries, 'partnerBillId')} FROM ${entries}
       WHERE ${inRange([entries.platformStationId], range)} AND ${inMonths(entries.billYearMonth, range)}) f
       STRAIGHT_JOIN ${b} ON ${b.id} = ${f.partnerBillId}
       STRAIGHT_JOIN ${account} ON ${account.id} = ${b.customerAccountId}
       STRAIGHT_JOIN ${mapping} ON ${IS_MAPPING_OF_ACCOUNT}
      WHERE NOT EXISTS (SELECT 1 FROM ${payments} WHERE ${payments.partnerBillId} = ${b.id})
        AND NOT EXISTS (SELECT 1 FROM ${earlier}
                         WHERE ${isValidFor(earlier, MONTH)} AND ${earlier.partnerOrgId} = ${b.partnerOrgId})`,
  );
}

const IS_MAPPING_OF_ACCOUNT = sql`${mapping.partnerOrgId} = ${account.partnerOrgId}
  AND ${mapping.partnerStationNo} = ${account.partnerStationNo}`;
const MONTH = {
  partner: b.partnerOrgId,
  station: mapping.platformStationId,
  month: b.billYearMonth,
  bill: b.id,
};
const PAID = paidForMonth(MONTH);
const OVERPAID = overpaidAmountOf(b, MONTH);

/**
 * Bills for which more was paid than they are worth now (DEC-4), unless the excess is written off or covers other rent.
 * @param source the text after FROM, which gives the bills `b` with their `mapping`
 */
function listOverpaidBills(reader: Reader, scanKey: Statement, source: Statement): Promise<FoundRow[]> {
  const worth = payableValueOf(b);
  return reader.many<FoundRow>(
    sql`SELECT ${b.id.as('targetId')}, ${TOTAL_COUNT},
            ${pick(b, 'partnerOrgId', 'customerAccountId', 'billYearMonth')},
            ${pick(b, 'pushId')}, ${scanKey} scanKey, ${PAID} paid, ${worth} payableInAll,
            IF(${OVERPAID} > 0 AND NOT ${coversRent(b, MONTH)}, ${OVERPAID}, 0) overpaid
       FROM ${source}
     HAVING overpaid > 0
      ORDER BY ${b.id} ${FINDINGS_LIMIT}`,
  );
}
