/** Inspection rule. An open result holds its month, and a booked one has its payment or failure (RES-3, RES-4). */
import { BillLock } from '../../../store/entities/payment.ts';
import { PaymentFact, PaymentFailure } from '../../../store/entities/payment-result.ts';
import { UnmatchedResult } from '../../../store/entities/unmatched-result.ts';
import { findInRanges } from '../../../store/inspection/find-in-ranges.ts';
import { FINDINGS_LIMIT, type FoundRow, type Reader, TOTAL_COUNT } from '../../../store/inspection/found.ts';
import { inRange, type KeyRange } from '../../../store/inspection/key-ranges.ts';
import { UNMATCHED_RESULTS } from '../../../store/inspection/scan-keys.ts';
import { alias, isNot, pick, sql } from '../../../store/statement.ts';
import type { InvariantRule } from '../rule.ts';

export const unmatchedResultIgnored: InvariantRule = {
  code: 'UNMATCHED_RESULT_IGNORED',
  targetType: 'UNMATCHED_RESULT',
  shortName: { en: 'Unmatched bank results without effect', zh: '不符的银行结果未生效' },
  title: {
    en: 'An unmatched bank result blocks payment of its month until it is booked or dismissed',
    zh: '不符的银行结果入账或忽略之前，该账期暂不能付',
  },
  looksFor: {
    en: 'Open results whose month a payment order has locked later, and booked results without a payment or failure',
    zh: '结果待处理期间其账期被付款单占用，或结果已入账却没有对应的付款或失败记录',
  },
  why: {
    en: 'Money that the bank has moved is missing from the books, and the month can be paid again',
    zh: '银行已处理的款项未记入账面，该账期可能再次付款',
  },
  whatToDo: {
    en:
      'Hold back payments of this station and month, compare them with ' +
      'the bank statement, and report it as a software error',
    zh: '对该电站止付，查看银行流水，并作为程序错误上报',
  },
  inConsole: {
    problem: { en: 'A bank result has had no effect on the books', zh: '银行结果未生效' },
    advice: {
      en: 'Hold back payments of this station and month, check the bank statement, and report a fault.',
      zh: '对该电站止付，查看银行流水，并报告系统故障。',
    },
  },
  find: (reader) => findInRanges(reader, UNMATCHED_RESULTS, listIgnoredResults),
};

const failure = alias(PaymentFailure, 'x');
const lock = alias(BillLock, 'l');
const payment = alias(PaymentFact, 'f');
const result = alias(UnmatchedResult, 'u');

/** A reversal may have learned its month only after the lock was made, so it is left out. */
function listIgnoredResults(reader: Reader, range: KeyRange): Promise<FoundRow[]> {
  return reader.many<FoundRow>(
    sql`SELECT ${result.id.as('targetId')}, ${TOTAL_COUNT}, ${pick(result, 'status', 'outcome', 'amount')},
               ${pick(result, 'partnerOrgId', 'platformStationId', 'billYearMonth', 'paymentOrderId')}
          FROM ${result.by('PRIMARY')}
         WHERE ${inRange([result.id], range)} AND CASE ${result.status}
               WHEN 'OPEN' THEN ${isNot(result.outcome, 'REVERSED')} AND (
                 SELECT COUNT(*) FROM ${lock.by('idx_bill_lock_station')}
                  WHERE ${lock.platformStationId} = ${result.platformStationId}
                    AND ${lock.billYearMonth} = ${result.billYearMonth} AND ${lock.createTime} > COALESCE(${result.decidedTime}, ${result.createTime})) > 0
               WHEN 'BOOKED' THEN ${result.paymentOrderId} IS NOT NULL AND (SELECT COUNT(*) FROM ${payment} WHERE ${payment.eventId} = ${result.bookedEventId})
                 + (SELECT COUNT(*) FROM ${failure} WHERE ${failure.eventId} = ${result.bookedEventId}) = 0 END
         ORDER BY ${result.id} ${FINDINGS_LIMIT}`,
  );
}
