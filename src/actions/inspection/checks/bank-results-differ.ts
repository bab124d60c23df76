/** Inspection rule. Each bank result has one of four statuses, and the booked ones add up to the books (RES-1). */
import { OrderBill } from '../../../store/entities/payment.ts';
import { EarlierPayment, PaymentFact } from '../../../store/entities/payment-result.ts';
import { UnmatchedResult } from '../../../store/entities/unmatched-result.ts';
import { findInRanges } from '../../../store/inspection/find-in-ranges.ts';
import { FINDINGS_LIMIT, type FoundRow, type Reader, TOTAL_COUNT } from '../../../store/inspection/found.ts';
import { inRange, type KeyRange } from '../../../store/inspection/key-ranges.ts';
import { UNMATCHED_RESULTS } from '../../../store/inspection/scan-keys.ts';
import { isValidFor } from '../../../store/payments/results/paid-amounts.ts';
import { paidFor } from '../../../store/payments/results/payment-facts.ts';
import { alias, is, outerAlias, pick, sql } from '../../../store/statement.ts';
import type { InvariantRule } from '../rule.ts';

export const bankResultsDiffer: InvariantRule = {
  code: 'REPORTS_DIFFER',
  targetType: 'UNMATCHED_RESULT',
  shortName: { en: 'Bank results that disagree with the books', zh: '银行结果与账面不符' },
  title: {
    en: 'Each bank result is booked, is a duplicate, awaits a decision, or was dismissed with a reason',
    zh: '每条银行结果要么已入账，要么与另一条重复，要么待处理，要么已说明原因后忽略',
  },
  looksFor: {
    en: 'Bank results in none of these states, and bills whose booked bank results do not add up to their payments',
    zh: '不属于上述任何一种的结果，以及已入账结果的合计与付款记录不符的账单',
  },
  why: {
    en: 'The books do not say what the bank has reported, so a month may be paid twice or not at all',
    zh: '账面与银行的结果不一致，该账期可能重复付款或漏付',
  },
  whatToDo: {
    en:
      'Hold back payments of this station and month, compare them with ' +
      'the bank statement, and report it as a software error',
    zh: '对该电站止付，查看银行流水，并作为程序错误上报',
  },
  inConsole: {
    problem: { en: 'The bank results do not agree with the books', zh: '银行结果与账面不符' },
    advice: {
      en: 'Hold back payments of this station and month, check the bank statement, and report a fault.',
      zh: '对该电站止付，查看银行流水，并报告系统故障。',
    },
  },
  find: (reader) => findInRanges(reader, UNMATCHED_RESULTS, listDifferingBankResults),
};

const bill = outerAlias(OrderBill, 'b');
const booking = outerAlias(PaymentFact, 'booking');
const earlier = alias(EarlierPayment, 'e');
const other = alias(UnmatchedResult, 'other');
const bankResult = alias(UnmatchedResult, 'u');

/** A failure, and a return before its payment, have no booking with an amount. */
const BOOKED_SUM = sql`(SELECT COALESCE(SUM(IF(${is(other.outcome, 'PAID')}, ${other.amount}, -COALESCE(${other.amount}, -${booking.amount}))
         * (${booking.id} IS NOT NULL)), 0)
    FROM ${other.by('idx_unmatched_order_bill')} LEFT JOIN ${booking} ON ${booking.eventId} = ${other.bookedEventId}
   WHERE ${other.orderBillId} = ${bankResult.orderBillId} AND ${is(other.status, 'BOOKED')})`;

const EARLIER_AMOUNT = sql`(SELECT ${earlier.amount} FROM ${earlier.by('uk_earlier_payment')}
   WHERE ${isValidFor(earlier, { station: bankResult.platformStationId, month: bankResult.billYearMonth })})`;

/** A bill that has only results of an earlier release lacks bank results, so it is not added up. */
function listDifferingBankResults(reader: Reader, range: KeyRange): Promise<FoundRow[]> {
  return reader.many<FoundRow>(
    sql`SELECT ${bankResult.id.as('targetId')}, ${TOTAL_COUNT}, ${pick(bankResult, 'status', 'outcome', 'amount')},
               ${pick(bankResult, 'partnerOrgId', 'platformStationId', 'billYearMonth', 'paymentOrderId')}
          FROM ${bankResult.by('PRIMARY')} LEFT JOIN ${bill} ON ${bill.id} = ${bankResult.orderBillId}
         WHERE ${inRange([bankResult.id], range)} AND (CASE ${bankResult.status}
               WHEN 'OPEN' THEN ${bankResult.mismatch} IS NULL
               WHEN 'BOOKED' THEN ${bankResult.source} <=> 'EARLIER' AND NOT (${EARLIER_AMOUNT} <=> ${bankResult.amount})
               WHEN 'REPEAT' THEN (SELECT COUNT(*) FROM ${other} WHERE ${other.id} = ${bankResult.repeatOfId}) = 0
               WHEN 'DISMISSED' THEN ${bankResult.decisionReason} IS NULL
               ELSE TRUE END
            OR ${bankResult.source} IS NOT NULL AND ${bill.id} IS NOT NULL AND ${BOOKED_SUM} <> ${paidFor(bill)})
         ORDER BY ${bankResult.id} ${FINDINGS_LIMIT}`,
  );
}
