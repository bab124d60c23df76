/**
 * Dashboard for the finance department and the person on call: received bills, their progress, and problems.
 *
 * Each query is a PromQL expression with its legend. Gauges that are read from the database describe the whole cluster,
 * and more than one process may report them. So they are combined with `max`, and counters with `sum`.
 */

import { rules } from '../../../src/actions/inspection/all.ts';
import { RECEIVED_PART_WORDS } from '../../../src/domain/ledger/bill-words.ts';
import { STAGE_WORDS } from '../../../src/domain/tasks/task-words.ts';
import type { Words } from '../../../src/domain/words.ts';
import type { PushResult } from '../../../src/telemetry/metrics/pushes.ts';
import { barsPanel, dashboard, linesPanel, numberPanel, YUAN } from './panels.ts';

const RECEIPT_WORDS: Words<'accepted' | 'refused'> = {
  accepted: { en: 'Accepted', zh: '已接收' },
  refused: { en: 'Refused', zh: '已拒绝' },
};

const PUSH_RESULT_WORDS: Words<PushResult> = {
  ACCEPTED: { en: 'All bills accepted', zh: '全部接收' },
  PARTIALLY_ACCEPTED: { en: 'Some bills refused', zh: '部分拒绝' },
  REJECTED: { en: 'All bills refused', zh: '全部拒绝' },
  SKIPPED: { en: 'No bills', zh: '无账单' },
  REPEATED: { en: 'Repeated', zh: '重复报送' },
  DRY_RUN: { en: 'Only checked', zh: '仅校验' },
  INVALID: { en: 'Push refused as a whole', zh: '整次报送被拒绝' },
  FAILED: { en: 'Failed', zh: '处理失败' },
};

const STUCK_WORDS: Words<'FAILED' | 'MISSING'> = {
  FAILED: { en: 'Refused or failed', zh: '被拒绝或失败' },
  MISSING: { en: 'Not sent yet', zh: '尚未报送' },
};

const RULE_WORDS: Words = Object.fromEntries(rules.map(({ code, shortName }) => [code, shortName]));

export const money = dashboard({
  uid: 'rooftally-money',
  title: 'Rooftally: Money · 资金',
  description:
    'Amounts of the month that is being processed, in yuan. The console has the exact figures. 当前处理月份的金额，准确数据以控制台为准。',
  from: 'now-24h',
  sections: [
    {
      title: 'Received · 已收到',
      panels: [
        numberPanel({
          title: 'Rent received for the month · 本月已收到租金',
          unit: YUAN,
          queries: [['sum(max by (month, part) (rooftally_month_received_rent_yuan))']],
        }),
        numberPanel({
          title: 'Bills received for the month · 本月已收到账单',
          queries: [['sum(max by (month, part) (rooftally_month_received_bills))']],
        }),
        numberPanel({
          title: 'Rent not sent yet · 尚未报送的租金',
          description:
            'Stations that have a mapping but no bill for the month. Estimated from their last rent. 按上次租金估算。',
          unit: YUAN,
          queries: [['max(rooftally_month_stuck_rent_yuan{reason="MISSING"})']],
        }),
        numberPanel({
          title: 'Rent refused or failed · 被拒绝或失败的租金',
          unit: YUAN,
          good: 'zero',
          queries: [['max(rooftally_month_stuck_rent_yuan{reason="FAILED"})']],
        }),
        linesPanel({
          title: 'Rent in pushes per hour · 每小时报送的租金',
          description: 'By receipt. A bill that is sent again is counted again. 重复报送会重复计入。',
          unit: YUAN,
          words: RECEIPT_WORDS,
          queries: [['sum by (receipt) (increase(rooftally_push_rent_yuan_total[1h]))', '{{receipt}}']],
        }),
        linesPanel({
          title: 'Pushes per hour, by result · 每小时报送次数（按结果）',
          words: PUSH_RESULT_WORDS,
          queries: [['sum by (result) (increase(rooftally_pushes_total[1h]))', '{{result}}']],
        }),
      ],
    },
    {
      title: 'Progress · 资金位置',
      panels: [
        linesPanel({
          title: 'Rent by processing step · 租金所处环节',
          unit: YUAN,
          stacked: true,
          words: RECEIVED_PART_WORDS,
          queries: [['max by (part) (rooftally_month_received_rent_yuan)', '{{part}}']],
        }),
        barsPanel({
          title: 'Bills by processing step · 账单所处环节',
          words: RECEIVED_PART_WORDS,
          queries: [['max by (part) (rooftally_month_received_bills)', '{{part}}']],
        }),
      ],
    },
    {
      title: 'Problems · 需要处理',
      panels: [
        linesPanel({
          title: 'Bills refused or failed, and bills not sent yet · 失败与未报送的账单',
          words: STUCK_WORDS,
          queries: [['max by (reason) (rooftally_month_stuck_bills)', '{{reason}}']],
        }),
        linesPanel({
          title: 'Findings of the inspection · 巡检发现的不一致',
          description: 'Inconsistent data, by rule. Should be 0. 正常应为 0。',
          words: RULE_WORDS,
          queries: [['max by (rule) (rooftally_inspection_findings)', '{{rule}}']],
        }),
        linesPanel({
          title: 'Permanently failed tasks · 最终失败的任务',
          description: 'Their bills are not processed further until a person acts. 需要人工处理后才会继续。',
          words: STAGE_WORDS,
          queries: [['max by (stage) (rooftally_tasks{status="FAILED"})', '{{stage}}']],
        }),
        linesPanel({
          title: 'Paused stages · 已暂停的阶段',
          description: 'Time since the pause began. 暂停时长。',
          alertAbove: 3_600,
          unit: 's',
          words: STAGE_WORDS,
          queries: [['max by (stage) (rooftally_stage_paused_seconds)', '{{stage}}']],
        }),
      ],
    },
  ],
});
