/**
 * Inspection rule. A station is "busy" while other work holds it; `busySince` says since when a task has been put back
 * for this reason. The statement reads only open tasks, because the task table is large.
 */
import { StageSlot, Task } from '../../../store/entities/engine.ts';
import {
  FINDINGS_LIMIT,
  type FoundRow,
  foundOf,
  type Reader,
  TOTAL_COUNT,
} from '../../../store/inspection/found.ts';
import { alias, pick, picked, sql } from '../../../store/statement.ts';
import { isOpen } from '../../../store/tasks/task-conditions.ts';
import type { InvariantRule } from '../rule.ts';

const s = alias(StageSlot, 's');
const t = alias(Task, 't');
/** The columns of the subquery `u`, under the names that `pick` gives them there. */
const u = picked(Task, 'u');

export const taskStuck: InvariantRule = {
  code: 'TASK_STUCK',
  targetType: 'TASK',
  shortName: { en: 'Stuck tasks', zh: '任务卡住' },
  title: { en: 'A task that was started makes progress', zh: '已开始的任务都有进展' },
  looksFor: {
    en: 'Tasks that were started five times without an end or a recorded step, or that have waited five minutes for a lock',
    zh: '开始了五次却没有结束或记录步骤，或等待锁已达五分钟的任务',
  },
  why: {
    en: 'They use a slot of their partner again and again, and other work waits for them',
    zh: '它们反复占用合作方的槽位，其他处理也在等待',
  },
  whatToDo: {
    en: 'Read the error of the task. Stop the task if it does harm. Remove the cause and run it manually, or cancel it',
    zh: '查看任务的错误。如有危害请停止任务。排除原因后手动执行，或撤销任务',
  },
  inConsole: {
    problem: { en: 'A task runs again and again without progress', zh: '任务反复运行但没有进展' },
    advice: {
      en: 'Read why it fails, remove the cause, and retry. If it does harm, stop or cancel it first.',
      zh: '查看失败原因，排除后重试；如有影响，请先停止或撤销任务。',
    },
  },
  find: async (reader) => foundOf(await listStuckTasks(reader)),
};

/** A task that was claimed this often without progress is a finding (INV-1). */
const CLAIMS_WITHOUT_PROGRESS_MAX = 5;
/** A task may wait this long for a busy station (ENG-13). */
const BUSY_MINUTES_MAX = 5;

/**
 * Tasks that make no progress: they were claimed five times without ending or recording a step, or have been waiting
 * for a busy station for minutes. Waiting tasks are found in the index for claims, running tasks through their slots.
 */
function listStuckTasks(reader: Reader): Promise<FoundRow[]> {
  const columns = sql`${pick(t, 'id', 'taskCode', 'stage', 'partnerOrgId', 'status', 'claimsWithoutProgress')},
    ${pick(t, 'runningAttempt', 'retryCount', 'crashCount', 'busySince', 'errorCode', 'errorMessage')}`;
  const stuck = sql`(${t.claimsWithoutProgress} >= ${CLAIMS_WITHOUT_PROGRESS_MAX}
          OR ${t.busySince} < NOW(3) - INTERVAL ${BUSY_MINUTES_MAX} MINUTE)`;
  return reader.many<FoundRow>(
    sql`SELECT ${u.taskCode.as('targetId')}, ${TOTAL_COUNT},
            ${u.stage}, ${u.partnerOrgId}, ${u.status},
            ${u.claimsWithoutProgress}, ${u.runningAttempt}, ${u.retryCount},
            ${u.crashCount}, ${u.busySince}, ${u.errorCode}, ${u.errorMessage}
       FROM (SELECT ${columns} FROM ${t.by('idx_task_claim')} WHERE ${t.claimable} = 1 AND ${stuck}
             UNION
             SELECT ${columns} FROM ${s}
               JOIN JSON_TABLE(COALESCE(${s.taskIds}, '[]'), '$[*]' COLUMNS (id BIGINT UNSIGNED PATH '$')) held
               JOIN ${t} ON ${t.id} = held.id AND ${isOpen(t)}
              WHERE ${s.holder} IS NOT NULL AND ${stuck}) u
      ORDER BY ${u.id} ${FINDINGS_LIMIT}`,
  );
}
