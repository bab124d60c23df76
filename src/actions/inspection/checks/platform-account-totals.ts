/**
 * Inspection rule. Our own (platform) account of a station stores the totals of its bills. `smallStationId` is the id
 * of the platform station.
 */

import { NO_PUSH } from '../../../domain/ids.ts';
import { Task } from '../../../store/entities/engine.ts';
import { PlatformAccount, PlatformBill } from '../../../store/entities/income.ts';
import { findInRanges } from '../../../store/inspection/find-in-ranges.ts';
import type { FoundRow, Reader } from '../../../store/inspection/found.ts';
import type { KeyRange } from '../../../store/inspection/key-ranges.ts';
import { PLATFORM_ACCOUNTS } from '../../../store/inspection/scan-keys.ts';
import { alias, sql } from '../../../store/statement.ts';
import { isUnfinished } from '../../../store/tasks/task-conditions.ts';
import { ADVICE_TO_REFRESH, type InvariantRule } from '../rule.ts';
import { listWrongAccounts, sumsOf } from './account-totals.ts';

const accounts = alias(PlatformAccount, 'a');
const bills = alias(PlatformBill);
const t = alias(Task, 't');

export const platformAccountTotals: InvariantRule = {
  code: 'PLATFORM_ACCOUNT_TOTALS',
  targetType: 'PLATFORM_ACCOUNT',
  shortName: { en: 'Wrong totals of our own accounts', zh: '我方账户合计有误' },
  title: { en: 'An account of ours is the sum of its bills', zh: '我方账户等于其账单之和' },
  looksFor: {
    en: 'Our own accounts whose totals do not match their bills, although no refresh is open',
    zh: '合计与账单不符、且没有正在处理的刷新的我方账户',
  },
  why: { en: 'People and reports read the account, not its bills', zh: '人员和报表查看的是账户，而不是账单' },
  whatToDo: {
    en: 'Request a full refresh of the partner: it calculates the totals again',
    zh: '请求全量刷新该合作方，重新计算合计',
  },
  inConsole: {
    problem: {
      en: 'Totals of our own station account differ from its bills',
      zh: '我方电站账户的合计与账单不符',
    },
    advice: ADVICE_TO_REFRESH,
    isCorrectedByRefresh: true,
  },
  find: (reader) => findInRanges(reader, PLATFORM_ACCOUNTS, listWrongPlatformAccounts),
};

/** Our own accounts with wrong totals. After a change of our bills, the account refresh updates the totals. */
function listWrongPlatformAccounts(reader: Reader, range: KeyRange): Promise<FoundRow[]> {
  return listWrongAccounts(reader, range, {
    accounts,
    bills,
    billsByTouch: bills.by('idx_platform_bill_touched'),
    stationColumn: accounts.smallStationId.as('platformStationId'),
    sums: sumsOf(bills),
    // An unfinished refresh of the whole partner, or one whose data names this station.
    isRefreshPending: sql`EXISTS (SELECT 1 FROM ${t.by('idx_task_push')}
       WHERE ${t.pushId} = ${NO_PUSH} AND ${t.partnerOrgId} = ${accounts.partnerOrgId} AND ${isUnfinished(t)}
         AND (${t.stage} = 'account-full'
              OR (${t.stage} = 'account-shard'
                  AND JSON_CONTAINS(JSON_EXTRACT(${t.taskData}, '$.platformAccountScopes[*].platformStationId'),
                                    JSON_QUOTE(CAST(${accounts.smallStationId} AS CHAR))))))`,
  });
}
