/**
 * Inspection rule. A snapshot copies the figures of a difference, including its `financialVersion`, a counter of its
 * changes. Three kinds of work can still update a snapshot: the bill's push, the station's snapshot task, and a refresh
 * of the account.
 */
import { snapshotTaskCode } from '../../../domain/tasks/task-codes.ts';
import { BillSnapshot, IncomeDifference } from '../../../store/entities/difference.ts';
import { Task } from '../../../store/entities/engine.ts';
import { PartnerBill } from '../../../store/entities/income.ts';
import { PushedRowPlace } from '../../../store/entities/push.ts';
import { findInRanges } from '../../../store/inspection/find-in-ranges.ts';
import { FINDINGS_LIMIT, type FoundRow, type Reader, TOTAL_COUNT } from '../../../store/inspection/found.ts';
import { inRange, type KeyRange } from '../../../store/inspection/key-ranges.ts';
import { SNAPSHOTS } from '../../../store/inspection/scan-keys.ts';
import { isRefreshDue, NOT_IN_SNAPSHOT, placeOfBill } from '../../../store/inspection/work-under-way.ts';
import { alias, isNot, pick, sql } from '../../../store/statement.ts';
import { isUnfinished } from '../../../store/tasks/task-conditions.ts';
import { textInSql } from '../../../store/text-in-sql.ts';
import { ADVICE_TO_REFRESH, type InvariantRule } from '../rule.ts';

const b = alias(PartnerBill, 'b');
const d = alias(IncomeDifference, 'd');
const s = alias(BillSnapshot, 's');
const t = alias(Task, 't');
const w = alias(PushedRowPlace, 'w');

export const snapshotBehind: InvariantRule = {
  code: 'SNAPSHOT_BEHIND',
  targetType: 'SNAPSHOT',
  shortName: { en: 'Outdated bill snapshots', zh: '账单快照过期' },
  title: { en: 'A bill snapshot has the same version as its difference', zh: '账单快照与差异同步' },
  looksFor: {
    en: 'Snapshots with an older financial version or other payment values than their difference, although no refresh is open',
    zh: '财务版本较旧或付款信息与差异不同、且没有正在处理的刷新的快照',
  },
  why: { en: 'Bills are selected for payment from the snapshots', zh: '付款选单依据快照' },
  whatToDo: {
    en: 'Request the snapshots of the partner and month again (POST /admin/api/v1/snapshots)',
    zh: '重新请求该合作方该账期的快照（POST /admin/api/v1/snapshots）',
  },
  inConsole: {
    problem: { en: 'A bill snapshot for payment selection is outdated', zh: '付款选单使用的账单快照已过期' },
    advice: ADVICE_TO_REFRESH,
    isCorrectedByRefresh: true,
  },
  find: (reader) => findInRanges(reader, SNAPSHOTS, listSnapshotsBehind),
};

/**
 * Snapshots that are older than their difference, or have another payment status or other amounts, although no task is
 * left that would update them.
 */
function listSnapshotsBehind(reader: Reader, range: KeyRange): Promise<FoundRow[]> {
  // The last two lines of the WHERE exclude the three kinds of work. `w` is the place of the pushed row that wrote the
  // bill, and `NOT_IN_SNAPSHOT` lists the places before the snapshot is updated. `t` is the station's snapshot task,
  // found by its code, which `textInSql` builds in SQL.
  return reader.many<FoundRow>(
    sql`SELECT ${s.id.as('targetId')}, ${TOTAL_COUNT},
            ${pick(s, 'partnerOrgId', 'platformStationId', 'billYearMonth')},
            ${s.financialVersion} snapshotVersion, ${d.financialVersion} differenceVersion,
            ${s.paymentStatus} snapshotStatus, ${d.paymentStatus} differenceStatus,
            ${s.currentPayable} snapshotPayable,
            ${d.currentPayable} differencePayable, ${s.snapshotTime} snapshotTime, ${t.taskCode} taskCode
       FROM ${s}
       JOIN ${d} ON ${d.partnerOrgId} = ${s.partnerOrgId}
        AND ${d.stationId} = ${s.platformStationId} AND ${d.shareMonth} = ${s.billYearMonth}
       LEFT JOIN ${b} ON ${b.id} = ${d.partnerBillId}
       LEFT JOIN ${placeOfBill(b, w)}
       LEFT JOIN ${t}
         ON ${t.taskCode} = ${textInSql(snapshotTaskCode, s.partnerOrgId, s.platformStationId)} COLLATE utf8mb4_bin
      WHERE ${inRange([s.id], range)}
        AND (${s.financialVersion} < ${d.financialVersion} OR ${isNot(s.paymentStatus, d.paymentStatus)}
             OR ${s.paidAmount} <> ${d.paidAmount} OR ${s.currentPayable} <> ${d.currentPayable})
        AND (${w.place} IS NULL OR ${w.place} NOT IN (${NOT_IN_SNAPSHOT}))
        AND (${t.id} IS NULL OR NOT ${isUnfinished(t)}) AND NOT ${isRefreshDue(d)}
      ORDER BY ${s.id} ${FINDINGS_LIMIT}`,
  );
}
