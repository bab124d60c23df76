/**
 * Inspection rule. The locks of a published payment order are released when its bills are settled or leave the order. A
 * release with the reason of a failed submit has freed bills that are still being paid.
 */
import { LOCK_RELEASE_REASONS, stopsAtPublishBoundary } from '../../../domain/payments/locks/lock-release.ts';
import { BillLock, PaymentOrderVersionTable } from '../../../store/entities/payment.ts';
import { findInRanges } from '../../../store/inspection/find-in-ranges.ts';
import { FINDINGS_LIMIT, type FoundRow, type Reader, TOTAL_COUNT } from '../../../store/inspection/found.ts';
import { inRange, type KeyRange } from '../../../store/inspection/key-ranges.ts';
import { BILL_LOCKS } from '../../../store/inspection/scan-keys.ts';
import { alias, is, pick, sql } from '../../../store/statement.ts';
import type { InvariantRule } from '../rule.ts';

const l = alias(BillLock, 'l');

export const publishedLockReleased: InvariantRule = {
  code: 'PUBLISHED_LOCK_RELEASED',
  targetType: 'BILL_LOCK',
  shortName: { en: 'Released locks of published payments', zh: '已发布付款的占用锁被释放' },
  title: { en: 'A failed submission does not release published bills', zh: '失败的提交不会释放已发布的账单' },
  looksFor: {
    en: 'Locks of a published version that were released with the reason of a failed, cancelled or rejected submission',
    zh: '已发布版本的占用锁，以提交失败、撤销或被拒的原因释放',
  },
  why: {
    en: 'The published version is paying the bill, and another submission can select it again',
    zh: '该账单正由已发布版本付款，却可能被再次选中',
  },
  whatToDo: {
    en:
      'Hold back any later submission of this station and month, check ' +
      'whether it was paid twice, and report it as a software error',
    zh: '对该电站止付，检查是否重复付款，并作为程序错误上报',
  },
  inConsole: {
    problem: {
      en: 'A bill was removed from its payment order while it was still being paid',
      zh: '正在付款的账单被提前移出付款单',
    },
    advice: {
      en: 'Hold back other payments of this station and month, check for a double payment, and report a fault.',
      zh: '对该电站止付，检查是否重复付款，并报告系统故障。',
    },
  },
  find: (reader) => findInRanges(reader, BILL_LOCKS, listWronglyReleasedLocks),
};

const v = alias(PaymentOrderVersionTable, 'v');

/** Reasons that never release locks of a published version: a failed or cancelled submit, a rejected audit (LCK-13). */
const FORBIDDEN_REASONS = LOCK_RELEASE_REASONS.filter(
  (reason) => stopsAtPublishBoundary(reason) || reason === 'REVIEW_REJECTED',
);

/** A lock belongs to the version with the same order, version number (`dataVersion`), session and submit attempt. */
function listWronglyReleasedLocks(reader: Reader, range: KeyRange): Promise<FoundRow[]> {
  return reader.many<FoundRow>(
    sql`SELECT ${l.id.as('targetId')}, ${TOTAL_COUNT},
            ${pick(l, 'releaseReason', 'releaseTime', 'platformStationId')},
            ${pick(l, 'billYearMonth')},
            ${v.id} paymentOrderVersionId, ${pick(v, 'paymentOrderId', 'publishedTime')}
       FROM ${l.by('PRIMARY')}
       STRAIGHT_JOIN ${v.by('uk_order_version')} ON ${v.paymentOrderId} = ${l.paymentOrderId}
        AND ${v.targetDataVersion} = ${l.dataVersion} AND ${v.sessionId} = ${l.sessionId}
        AND ${v.submitAttempt} = ${l.submitAttempt}
      WHERE ${inRange([l.id], range)} AND ${is(l.lockStatus, 'RELEASED')} AND ${l.releaseReason} IN (${FORBIDDEN_REASONS})
        AND ${is(v.versionBuildStatus, 'PUBLISHED')}
      ORDER BY ${l.id} ${FINDINGS_LIMIT}`,
  );
}
