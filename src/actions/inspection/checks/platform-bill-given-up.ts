/**
 * Inspection rule. A change of one of our own (platform) bills creates a task that compares it; the texts call this
 * task a "request". The bill is "given up" if that task was cancelled and no other one is due.
 */
import { TaskStatus } from '../../../domain/tasks/task-status.ts';
import { IncomeDifference } from '../../../store/entities/difference.ts';
import { PlatformBill } from '../../../store/entities/income.ts';
import { findInRanges } from '../../../store/inspection/find-in-ranges.ts';
import {
  FINDINGS_LIMIT,
  type FoundRow,
  foundOf,
  type Reader,
  TOTAL_COUNT,
} from '../../../store/inspection/found.ts';
import { inRange, type KeyRange } from '../../../store/inspection/key-ranges.ts';
import { PLATFORM_BILLS } from '../../../store/inspection/scan-keys.ts';
import {
  hasCancelledPlatformChange,
  isPlatformChange,
  isPlatformChangeDue,
} from '../../../store/ledger/platform-changes.ts';
import { alias, pick, sql } from '../../../store/statement.ts';
import type { InvariantRule } from '../rule.ts';

const d = alias(IncomeDifference, 'd');
const ours = alias(PlatformBill, 'ours');

export const platformBillGivenUp: InvariantRule = {
  code: 'PLATFORM_BILL_GIVEN_UP',
  targetType: 'PLATFORM_BILL',
  shortName: { en: 'Our own bills missing in the difference ledger', zh: '我方账单未进入差异台账' },
  title: {
    en: 'Each of our own bills is in the difference ledger, or will be compared',
    zh: '每张我方账单都在差异台账中，或正在处理',
  },
  looksFor: {
    en: 'Our own bills that are missing in the difference ledger because their comparison request was cancelled',
    zh: '没有差异记录、且消息已被撤销的我方账单',
  },
  why: {
    en: 'Nobody can see that we have a bill for the month and the partner has sent none',
    zh: '无法看出我方有账单而合作方没有报送',
  },
  whatToDo: {
    en: 'Change the bill by POST /admin/api/v1/platform-bills, which sends a new request, or delete it',
    zh: '通过 POST /admin/api/v1/platform-bills 更改该账单（会发送新消息），或将其删除',
  },
  inConsole: {
    problem: {
      en: 'One of our own bills is missing in the difference ledger',
      zh: '我方账单没有进入差异台账',
    },
    advice: { en: 'Save our own bill again, or delete it.', zh: '重新保存这张我方账单，或将其删除。' },
  },
  find: async (reader) =>
    (await hasCancelledPlatformChange(reader))
      ? findInRanges(reader, PLATFORM_BILLS, listPlatformBillsGivenUp)
      : foundOf([]),
};

/**
 * Our own bills without a difference, because the task that should have compared them was cancelled. A bill that was
 * written to the database without such a task waits for the partner's bill, and is no finding.
 */
function listPlatformBillsGivenUp(reader: Reader, range: KeyRange): Promise<FoundRow[]> {
  // `isPlatformChange` is the SQL condition that a comparison task with one of the given statuses names this station
  // and month. `isPlatformChangeDue` is the same for unfinished tasks.
  const keys = {
    partner: ours.partnerOrgId,
    station: ours.smallStationId,
    month: ours.billYearMonth,
  };
  return reader.many<FoundRow>(
    sql`SELECT ${ours.id.as('targetId')}, ${TOTAL_COUNT}, ${ours.partnerOrgId} partnerOrgId,
            ${ours.smallStationId} platformStationId,
            ${pick(ours, 'billYearMonth', 'rent')}
       FROM ${ours}
       LEFT JOIN ${d.by('uk_income_difference')} ON ${d.partnerOrgId} = ${ours.partnerOrgId}
         AND ${d.stationId} = ${ours.smallStationId} AND ${d.shareMonth} = ${ours.billYearMonth}
      WHERE ${inRange([ours.id], range)} AND ${ours.delFlag} = 0 AND ${d.id} IS NULL
        AND ${isPlatformChange(keys, [TaskStatus.CANCELLED])} AND NOT ${isPlatformChangeDue(keys)}
      ORDER BY ${ours.id} ${FINDINGS_LIMIT}`,
  );
}
