/**
 * Inspection rule. A running task stores the number and the fence of the slot in which it was claimed. The fence grows
 * when the slot changes hands, so another fence means that the task's worker has lost the slot.
 */

import { STAGES } from '../../../domain/tasks/stage.ts';
import { TaskStatus } from '../../../domain/tasks/task-status.ts';
import { StageSlot, Task } from '../../../store/entities/engine.ts';
import { findInRanges } from '../../../store/inspection/find-in-ranges.ts';
import { FINDINGS_LIMIT, type FoundRow, type Reader, TOTAL_COUNT } from '../../../store/inspection/found.ts';
import { inRange, type KeyRange } from '../../../store/inspection/key-ranges.ts';
import { TASKS_BY_PUSH } from '../../../store/inspection/scan-keys.ts';
import { alias, is, pick, sql } from '../../../store/statement.ts';
import type { InvariantRule } from '../rule.ts';

const s = alias(StageSlot, 's');
const t = alias(Task, 't');

export const runningWithoutSlot: InvariantRule = {
  code: 'RUNNING_WITHOUT_SLOT',
  targetType: 'TASK',
  shortName: { en: 'Running tasks without a slot', zh: '运行中的任务没有执行槽' },
  title: { en: 'A running task has a slot with a holder', zh: '运行中的任务都在被持有的槽位中' },
  looksFor: {
    en: 'Tasks that are RUNNING although no worker holds their slot and fencing token',
    zh: '状态为 RUNNING，但其槽位和栅栏编号无人持有的任务',
  },
  why: {
    en: 'Lost work is found by its slot; such a task is never found and never ends',
    zh: '中断的处理通过槽位找回；这样的任务不会被找到，也不会结束',
  },
  whatToDo: {
    en: 'Report it as a software error; until it is repaired, push the bills again so that a new task does the work',
    zh: '作为程序错误上报；修复前请重新报送相关账单，由新任务处理',
  },
  inConsole: {
    problem: {
      en: 'A task is shown as running, but nothing works on it',
      zh: '任务显示运行中，但没有进程在处理',
    },
    advice: {
      en: 'Report a system fault. Until it is repaired, the partner can push the bills again.',
      zh: '请报告系统故障。修复之前，可请合作方重新报送相关账单。',
    },
  },
  // Runs the statement for one range of push ids at a time. `TOTAL_COUNT` also counts the findings beyond the limit.
  find: (reader) => findInRanges(reader, TASKS_BY_PUSH, listTasksWithoutSlot),
};

const SLOT_IS_HELD = sql`EXISTS (SELECT 1 FROM ${s} WHERE ${s.stage} = ${t.stage}
                         AND ${s.partnerOrgId} = ${t.partnerOrgId}
  AND ${s.slotNo} = ${t.slotNo} AND ${s.fence} = ${t.slotFence} AND ${s.holder} IS NOT NULL)`;

/**
 * Running tasks whose slot is free or has another holder. Tasks of dead workers are found through their slot (ENG-11),
 * so these tasks would never run again.
 */
function listTasksWithoutSlot(reader: Reader, range: KeyRange): Promise<FoundRow[]> {
  return reader.many<FoundRow>(
    sql`SELECT ${t.taskCode.as('targetId')}, ${TOTAL_COUNT},
            ${pick(t, 'stage', 'partnerOrgId', 'slotNo', 'slotFence')},
            ${pick(t, 'worker', 'runningAttempt', 'startedTime')}, ${t.pushId} scanKey
       FROM ${t.by('idx_task_push')}
      WHERE ${inRange([t.pushId], range)} AND ${t.stage} IN (${STAGES})
        AND ${is(t.status, TaskStatus.RUNNING)} AND NOT ${SLOT_IS_HELD}
      ORDER BY ${t.id} ${FINDINGS_LIMIT}`,
  );
}
