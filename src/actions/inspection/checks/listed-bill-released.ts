/** Inspection rule. A bill on a payment list stays locked until it has a result or its list or batch is withdrawn (LST-3). */
import { PAYMENT_REASONS } from '../../../domain/payments/results/payment-result.ts';
import { BillLock } from '../../../store/entities/payment.ts';
import { PaymentBatch } from '../../../store/entities/payment-batch.ts';
import { PaymentListLine, PaymentListWithdrawal } from '../../../store/entities/payment-list.ts';
import { findInRanges } from '../../../store/inspection/find-in-ranges.ts';
import { FINDINGS_LIMIT, type FoundRow, type Reader, TOTAL_COUNT } from '../../../store/inspection/found.ts';
import { inRange, type KeyRange } from '../../../store/inspection/key-ranges.ts';
import { BILL_LOCKS } from '../../../store/inspection/scan-keys.ts';
import { referenceOf } from '../../../store/payments/lists/payment-list-lines.ts';
import { AS, alias, is, pick, sql } from '../../../store/statement.ts';
import type { InvariantRule } from '../rule.ts';

export const listedBillReleased: InvariantRule = {
  code: 'LISTED_BILL_RELEASED',
  targetType: 'BILL_LOCK',
  shortName: { en: 'Released bills of payment lists', zh: '付款清单中的账单被释放' },
  title: {
    en: 'A bill at the bank stays locked until it has a result',
    zh: '已送银行的账单在收到结果前保持占用',
  },
  looksFor: {
    en: 'Bills on a payment list that were released without a payment result, although the list was not withdrawn',
    zh: '付款清单未撤销，其中的账单却在没有付款结果的情况下被释放',
  },
  why: {
    en: 'The bank may pay the bill, and another order can pay it again',
    zh: '银行可能支付该账单，而其他付款单可以再次支付',
  },
  whatToDo: {
    en: 'Hold back other payments of this station and month, ask the bank about the reference, and report it as a software error',
    zh: '对该电站止付，凭参考号向银行查询，并作为程序错误上报',
  },
  inConsole: {
    problem: {
      en: 'A bill that was sent to the bank was removed from its payment order without a payment result',
      zh: '已送银行的账单还没有结果就被移出付款单',
    },
    advice: {
      en: 'Hold back other payments of this station and month, ask the bank whether it has paid, and report a fault.',
      zh: '对该电站止付，向银行查询是否已付款，并报告系统故障。',
    },
  },
  find: (reader) => findInRanges(reader, BILL_LOCKS, listReleasedWithoutResult),
};

const batch = alias(PaymentBatch, 'batch');
const lock = alias(BillLock, 'l');
const line = alias(PaymentListLine, 'line');
const withdrawal = alias(PaymentListWithdrawal, 'w');

function listReleasedWithoutResult(reader: Reader, range: KeyRange): Promise<FoundRow[]> {
  return reader.many<FoundRow>(
    sql`SELECT ${lock.id.as('targetId')}, ${TOTAL_COUNT}, ${referenceOf(line)} ${AS.text('reference')}, ${pick(line, 'amount')},
               ${pick(lock, 'releaseReason', 'platformStationId', 'billYearMonth', 'paymentOrderId')}
          FROM ${lock} STRAIGHT_JOIN ${line} ON ${line.orderBillId} = ${lock.orderBillId}
         WHERE ${inRange([lock.id], range)} AND ${is(lock.lockStatus, 'RELEASED')}
           AND ${lock.releaseReason} NOT IN (${PAYMENT_REASONS})
           AND NOT EXISTS (SELECT 1 FROM ${withdrawal}
                            WHERE ${withdrawal.paymentOrderVersionId} = ${line.paymentOrderVersionId})
           AND (SELECT ${batch.withdrawnBy} FROM ${batch}
                 WHERE ${batch.paymentOrderId} = ${lock.paymentOrderId} AND ${batch.batchNo} = ${line.batchNo}) IS NULL
         ORDER BY ${lock.id} ${FINDINGS_LIMIT}`,
  );
}
