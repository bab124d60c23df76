/** Inspection rule. Each pair of live locks (RESERVED or ACTIVE) is reported once, for the lock with the higher id. */
import { BillLock } from '../../../store/entities/payment.ts';
import { findInRanges } from '../../../store/inspection/find-in-ranges.ts';
import { FINDINGS_LIMIT, type FoundRow, type Reader, TOTAL_COUNT } from '../../../store/inspection/found.ts';
import { inRange, type KeyRange } from '../../../store/inspection/key-ranges.ts';
import { BILL_LOCKS } from '../../../store/inspection/scan-keys.ts';
import { isLive } from '../../../store/payments/locks/bill-locks.ts';
import { alias, pick, sql } from '../../../store/statement.ts';
import type { InvariantRule } from '../rule.ts';

const l = alias(BillLock, 'l');
const other = alias(BillLock, 'other');

export const twoLocksForOneMonth: InvariantRule = {
  code: 'TWO_LOCKS_FOR_ONE_MONTH',
  targetType: 'BILL_LOCK',
  shortName: { en: 'Months locked by two payments', zh: '同一账期被两笔付款占用' },
  title: { en: 'A month of a station is locked only once', zh: '一个电站的一个账期只能被占用一次' },
  looksFor: {
    en: 'Two active locks for the same station and month',
    zh: '同一我方电站同一账期有两个有效的占用锁',
  },
  why: { en: 'Two submissions may pay the same bill', zh: '两次提交可能支付同一账单' },
  whatToDo: {
    en:
      'Hold back both payments. Find out which submission is the right one, ' +
      'and release the lock of the other (COMPENSATION_RELEASE)',
    zh: '止付这两笔付款。查明哪次提交是正确的，并释放另一个占用锁（COMPENSATION_RELEASE）',
  },
  inConsole: {
    problem: { en: 'The same month of a station is in two payment orders', zh: '同一账期同时在两张付款单中' },
    advice: {
      en: 'Hold back both payments, find out which is right, and release the bill lock of the other.',
      zh: '止付这两笔付款，确认哪一笔正确，将另一笔的账单移出付款单。',
    },
  },
  find: (reader) => findInRanges(reader, BILL_LOCKS, listDoubleLocks),
};

/** Bill locks on a month of a platform station that already has another lock. Released locks do not count. */
function listDoubleLocks(reader: Reader, range: KeyRange): Promise<FoundRow[]> {
  return reader.many<FoundRow>(
    sql`SELECT ${l.id.as('targetId')}, ${TOTAL_COUNT},
            ${pick(l, 'platformStationId', 'billYearMonth', 'paymentOrderId')},
            ${pick(l, 'sessionId', 'lockKey')},
            ${other.id} otherLockId, ${other.paymentOrderId} otherPaymentOrderId,
            ${other.sessionId} otherSessionId,
            ${other.lockKey} otherLockKey
       FROM ${l}
       JOIN ${other}
         ON ${other.platformStationId} = ${l.platformStationId}
        AND ${other.billYearMonth} = ${l.billYearMonth}
        AND ${isLive(other)} AND ${other.id} < ${l.id}
      WHERE ${inRange([l.id], range)} AND ${isLive(l)}
      ORDER BY ${l.id}, ${other.id} ${FINDINGS_LIMIT}`,
  );
}
