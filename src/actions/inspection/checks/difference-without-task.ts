/**
 * Inspection rule. When a bill is compared, its place gets the id of the `account-shard` task that will compute the
 * payable amount. That task lists the bill's difference in `differenceFactIds`.
 */
import { Place, WAITING_FOR_ACCOUNT } from '../../../domain/pushes/place.ts';
import { IncomeDifference } from '../../../store/entities/difference.ts';
import { Task } from '../../../store/entities/engine.ts';
import { PartnerBill } from '../../../store/entities/income.ts';
import { PartnerTable } from '../../../store/entities/partner.ts';
import { PushedRowPlace } from '../../../store/entities/push.ts';
import { findInRanges } from '../../../store/inspection/find-in-ranges.ts';
import { FINDINGS_LIMIT, type FoundRow, type Reader, TOTAL_COUNT } from '../../../store/inspection/found.ts';
import { inRange, type KeyRange } from '../../../store/inspection/key-ranges.ts';
import { DIFFERENCES } from '../../../store/inspection/scan-keys.ts';
import { isRefreshDue, NOT_COMPARED, placeOfBill } from '../../../store/inspection/work-under-way.ts';
import { placesNamed } from '../../../store/pushes/place-lists.ts';
import { alias, is, pick, sql } from '../../../store/statement.ts';
import { ADVICE_TO_REFRESH, type InvariantRule } from '../rule.ts';

const b = alias(PartnerBill, 'b');
const d = alias(IncomeDifference, 'd');
const p = alias(PartnerTable, 'p');
const t = alias(Task, 't');
const w = alias(PushedRowPlace, 'w');

export const differenceWithoutTask: InvariantRule = {
  code: 'DIFFERENCE_WITHOUT_TASK',
  targetType: 'DIFFERENCE',
  shortName: { en: 'Differences without an account refresh', zh: '差异缺少账户刷新任务' },
  title: {
    en: 'A difference of a partner that we pay for has its account refresh',
    zh: '由我方付款的合作方，其差异都有账户刷新任务',
  },
  looksFor: {
    en: 'Differences of partners whose bills we pay that are not included in any account refresh task',
    zh: '没有任何账户任务包含的差异',
  },
  why: {
    en: 'Only this task calculates the payable amount; without it the difference is never updated',
    zh: '应付金额只由该任务计算；没有任务，差异会停留在最初状态',
  },
  whatToDo: {
    en: 'Request a full refresh of the partner (POST /admin/api/v1/full-refreshes), and report it as a software error',
    zh: '请求全量刷新该合作方（POST /admin/api/v1/full-refreshes），并作为程序错误上报',
  },
  inConsole: {
    problem: {
      en: 'No task will update the payable amount of a compared bill',
      zh: '差异没有对应的应付更新',
    },
    advice: ADVICE_TO_REFRESH,
    isCorrectedByRefresh: true,
  },
  find: (reader) => findInRanges(reader, DIFFERENCES, listDifferencesWithoutTask),
};

const WAITS_FOR_ACCOUNT = sql`${w.place} IN (${placesNamed(WAITING_FOR_ACCOUNT)})`;
/** Old tasks are removed after they have ended (RET-1), so only a bill that waits for its task must have one. */
const TASK_IS_GONE = sql`(${WAITS_FOR_ACCOUNT} AND (${t.id} IS NULL
  OR NOT JSON_CONTAINS(${t.taskData}, JSON_QUOTE(CAST(${d.id} AS CHAR)), '$.differenceFactIds')))`;

/** Differences for which no account refresh was requested, although the partner's payment flow is enabled. */
function listDifferencesWithoutTask(reader: Reader, range: KeyRange): Promise<FoundRow[]> {
  // `w` is the place of the pushed row that wrote the bill. `isRefreshDue` leaves out differences that a task without a
  // push will refresh anyway, for example a full refresh.
  return reader.many<FoundRow>(
    sql`SELECT ${d.id.as('targetId')}, ${TOTAL_COUNT},
            ${d.partnerOrgId} partnerOrgId, ${d.stationId} platformStationId,
            ${d.shareMonth} billYearMonth, ${d.partnerBillId} partnerBillId, ${b.pushId} pushId,
            ${b.pushRowNo} rowNo, ${pick(w, 'place', 'accountTaskId')}, ${t.taskCode} taskCode
       FROM ${d}
       JOIN ${p} ON ${p.partnerOrgId} = ${d.partnerOrgId} AND ${is(p.paymentFlow, 'ENABLED')}
       JOIN ${b} ON ${b.id} = ${d.partnerBillId}
       JOIN ${placeOfBill(b, w)}
       LEFT JOIN ${t} ON ${t.id} = ${w.accountTaskId} AND ${t.stage} = 'account-shard'
      WHERE ${inRange([d.id], range)} AND ${w.place} NOT IN (${NOT_COMPARED}, ${Place.PAYMENT_DISABLED})
        AND (${w.accountTaskId} IS NULL OR ${TASK_IS_GONE}) AND NOT ${isRefreshDue(d)}
      ORDER BY ${d.id} ${FINDINGS_LIMIT}`,
  );
}
