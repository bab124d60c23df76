/** Inspection rule. It compares the sum of a bill's payments with its rent minus deduction and frozen amount. */
import { payableValueOf } from '../store/bills/partner-bills.ts';
import { PartnerBill } from '../store/entities/income.ts';
import { PaymentFact } from '../store/entities/payment.ts';
import { findInRanges } from '../store/invariants/find-in-ranges.ts';
import { FINDINGS_LIMIT, type FoundRow, type Reader, TOTAL_COUNT } from '../store/invariants/found.ts';
import { inRange, type KeyRange } from '../store/invariants/key-ranges.ts';
import { PAID_BILLS } from '../store/invariants/scan-keys.ts';
import { alias, pick, picked, typed } from '../store/statement.ts';
import type { InvariantRule } from './rule.ts';

const b = alias(PartnerBill, 'b');
const payments = alias(PaymentFact);
/** The columns of the subquery `f` below, which has the sum of each bill's payments. */
const f = picked(PaymentFact, 'f');

export const overpaid: InvariantRule = {
  code: 'OVERPAID',
  targetType: 'PARTNER_BILL',
  shortName: { en: 'Overpaid bills', zh: '账单多付' },
  title: { en: 'No bill is paid more than it is worth', zh: '付款不超过账单的应付金额' },
  looksFor: {
    en: 'Partner bills whose paid amount is higher than rent minus deduction and frozen amount',
    zh: '已付金额超过租金减抵扣和冻结金额的合作方账单',
  },
  why: {
    en: 'A paid month can still be corrected, so a correction can leave a household with more than it is owed',
    zh: '已付账期仍可更正，更正后农户可能多收',
  },
  whatToDo: {
    en: 'Agree with the partner on a recovery, or reverse the payment; nothing is recovered automatically',
    zh: '与合作方商定追回，或撤销付款；系统不会自动收回',
  },
  inConsole: {
    problem: { en: 'More was paid than the bill is worth', zh: '已付金额超过账单应付金额' },
    advice: {
      en: 'Agree with the partner on a recovery, or reverse the payment. Nothing is taken back automatically.',
      zh: '与合作方商定追回，或撤销付款。系统不会自动扣回。',
    },
  },
  // The query runs once for each range of bill ids, so that no statement takes long.
  find: (reader) => findInRanges(reader, PAID_BILLS, listOverpaidBills),
};

/** Bills for which more was paid than they are worth now (DEC-4). Only bills with payments are read. */
function listOverpaidBills(reader: Reader, range: KeyRange): Promise<FoundRow[]> {
  const where = inRange([payments.partnerBillId], range);
  const worth = payableValueOf(b);
  return reader.many<FoundRow>(
    typed`SELECT ${b.id.as('targetId')}, ${TOTAL_COUNT},
            ${pick(b, 'partnerOrgId', 'customerAccountId', 'billYearMonth')},
            ${pick(b, 'pushId')}, f.paid, ${worth} payableInAll, f.paid - ${worth} overpaid
       FROM (SELECT ${pick(payments, 'partnerBillId')}, SUM(${payments.amount}) paid FROM ${payments}
              WHERE ${where.sql} GROUP BY ${payments.partnerBillId}) f
       JOIN ${b} ON ${b.id} = ${f.partnerBillId}
      WHERE f.paid > ${worth}
      ORDER BY ${b.id} ${FINDINGS_LIMIT}`,
    where.values,
  );
}
