/**
 * Inspection rule. A version of a payment order that failed or was cancelled must have a task that releases its bill
 * locks. The status of that task does not matter here; `lock-without-submit.ts` finds the locks that remain.
 */
import { LOCK_RELEASE_REASONS, wholeReleaseKey } from '../../../domain/payments/locks/lock-release.ts';
import { GIVEN_UP_STATUSES } from '../../../domain/payments/orders/payment-submit.ts';
import { Task } from '../../../store/entities/engine.ts';
import { BillLock, PaymentOrderVersionTable } from '../../../store/entities/payment.ts';
import { findInRanges } from '../../../store/inspection/find-in-ranges.ts';
import { FINDINGS_LIMIT, type FoundRow, type Reader, TOTAL_COUNT } from '../../../store/inspection/found.ts';
import { inRange, type KeyRange } from '../../../store/inspection/key-ranges.ts';
import { ORDER_VERSIONS } from '../../../store/inspection/scan-keys.ts';
import { isLive } from '../../../store/payments/locks/bill-locks.ts';
import { alias, is, pick, sql } from '../../../store/statement.ts';
import { textInSql } from '../../../store/text-in-sql.ts';
import type { InvariantRule } from '../rule.ts';

const l = alias(BillLock, 'l');
const t = alias(Task, 't');

export const failedVersionWithoutRelease: InvariantRule = {
  code: 'FAILED_VERSION_WITHOUT_RELEASE',
  targetType: 'PAYMENT_ORDER_VERSION',
  shortName: { en: 'Failed payment versions that still hold bills', zh: '失败的付款版本未释放账单' },
  title: {
    en: 'A version that failed permanently has its lock release',
    zh: '最终失败的付款版本都有释放任务',
  },
  looksFor: {
    en: 'Versions that are BUILD_FAILED or CANCELLED and have no lock release',
    zh: '状态为 BUILD_FAILED 或 CANCELLED、但从未接受过释放的版本',
  },
  why: {
    en: 'Without the release, the bills of the submission stay locked forever',
    zh: '没有释放，该次提交的账单会一直被占用',
  },
  whatToDo: {
    en: 'Request the release with the matching reason: POST /admin/api/v1/lock-releases',
    zh: '按失败方式请求相应的释放：POST /admin/api/v1/lock-releases',
  },
  inConsole: {
    problem: {
      en: 'A payment submission failed, but its bills are still locked',
      zh: '付款提交已失败，但账单仍在付款单中',
    },
    advice: { en: 'Release the bill locks in the payment order.', zh: '请将账单移出付款单。' },
  },
  find: (reader) => findInRanges(reader, ORDER_VERSIONS, listFailedVersionsWithoutRelease),
};

const v = alias(PaymentOrderVersionTable, 'v');

/**
 * Versions that failed or were cancelled, but whose bill locks nobody has requested to release. The business key of a
 * release has the version and the reason (LCK-1), so it is searched with each possible reason.
 */
function listFailedVersionsWithoutRelease(reader: Reader, range: KeyRange): Promise<FoundRow[]> {
  // An SQL expression for `LOCK_RELEASE:<version id>:<reason>`. The JSON table `reasons` has one row for each reason.
  const releaseKey = textInSql(wholeReleaseKey, v.id, sql`reasons.reason`);
  return reader.many<FoundRow>(
    sql`SELECT ${v.id.as('targetId')}, ${TOTAL_COUNT},
            ${pick(v, 'paymentOrderId', 'sessionId')},
            ${v.versionBuildStatus} versionStatus, ${v.failureCode} failureCode,
            (SELECT COUNT(*) FROM ${l}
              WHERE ${l.paymentOrderId} = ${v.paymentOrderId} AND ${l.sessionId} = ${v.sessionId}
                AND ${l.submitAttempt} = ${v.submitAttempt} AND ${l.dataVersion} = ${v.targetDataVersion}
                AND ${isLive(l)}) liveLocks
       FROM ${v}
      WHERE ${inRange([v.id], range)} AND ${is(v.versionBuildStatus, GIVEN_UP_STATUSES)}
        AND NOT EXISTS (
              SELECT 1 FROM JSON_TABLE(${JSON.stringify(LOCK_RELEASE_REASONS)},
              '$[*]' COLUMNS (reason VARCHAR(40) CHARACTER SET utf8mb4 PATH '$')) reasons
                JOIN ${t} ON ${t.businessKey} = ${releaseKey} COLLATE utf8mb4_bin)
      ORDER BY ${v.id} ${FINDINGS_LIMIT}`,
  );
}
