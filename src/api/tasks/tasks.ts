/** Tasks: their list and details, a manual run (ENG-4), and the control of a single task (ENG-14). */

import { z } from 'zod';
import { route as stageDefinitions } from '../../../queues/route.ts';
import { parentTraceOf } from '../../domain/parent-trace.ts';
import { errorTextIn } from '../../domain/tasks/task-error.ts';
import { TaskStatus } from '../../domain/tasks/task-status.ts';
import { TASK_STATUS_WORDS } from '../../domain/tasks/task-words.ts';
import type { Engine } from '../../engine/engine.ts';
import { cancelTask, resumeTask, stopTask } from '../../engine/steer-task.ts';
import { RefusedError } from '../../errors/errors.ts';
import type { Db } from '../../store/db.ts';
import { isoInstant } from '../../store/instant.ts';
import { isStopRequested, listAccountOutcomes, listTasks } from '../../store/tasks/task-lists.ts';
import { findTaskByCode } from '../../store/tasks/tasks.ts';
import { count, id, instant, namedSchema, partnerName, text } from '../fields.ts';
import { filter } from '../filters.ts';
import { column } from '../headings.ts';
import { readIdCursor } from '../list-parameters.ts';
import { reasonForAudit } from '../reason-body.ts';
import { noSuchTask, ROUTED_STAGES } from '../refusals.ts';
import { type Answer, type Call, command, list, show } from '../route.ts';
import { STAGE_COLUMN, TASK_STATUSES, taskFields, taskView } from './task-view.ts';

/** The limit for outcomes. A task refreshes at most 25 accounts (ACC-1), possibly in several attempts. */
const OUTCOMES_MAX = 500;

export const listAllTasks = list('GET /tasks', {
  id: 'listTasks',
  summary: 'List tasks, newest first',
  publicIn: 'control-plane',
  filters: {
    type: filter.text('Only tasks of this type.'),
    status: filter.oneOf(TASK_STATUSES as [(typeof TASK_STATUSES)[number]], 'Only tasks in this status.'),
    stopped: filter.flag('True: only tasks that are stopped, and wait until a person resumes them.'),
    partnerOrgId: filter.partnerOrgId,
    code: filter.text('The task with this code.'),
    businessKey: filter.text('Only tasks with this business key.'),
    stage: filter.stage,
    pushId: filter.id('Only tasks of this push.'),
    stationSelection: filter.id(
      'Only tasks that worked on pushed bills or snapshots of the stations of this selection; see POST /station-selections.',
    ),
  },
  pageName: 'Tasks',
  item: namedSchema('ListedTask', z.strictObject({ ...taskFields, pushNo: id, partnerName })),
  file: {
    name: { en: 'tasks', zh: '任务' },
    columns: [
      column('taskCode', 'Task', '任务编码'),
      STAGE_COLUMN,
      'partnerName',
      'status',
      column('errorCode', 'Error code', '错误代码'),
      column('errorMessage', 'Error text', '错误信息'),
      'createTime',
      'updateTime',
    ],
    words: { status: TASK_STATUS_WORDS },
  },
  async read({ store }, { type, stage, code, status, ...given }, { cursor, limit }, { language }) {
    const wanted = {
      ...given,
      taskCode: code,
      taskType: type,
      stages: stage === null ? stagesOfType(type) : [stage],
      status: status === null ? null : TaskStatus[status],
    };
    const page = { beforeId: readIdCursor(cursor), limit };
    // The list of all stages is no filter. It lets the query use indexes that begin with the stage.
    const { items, nextCursor } = await listTasks(store, wanted, page, ROUTED_STAGES);
    return {
      items: items.map((task) => ({
        ...taskView(task, language),
        partnerName: task.partnerName,
        pushNo: task.pushNo,
      })),
      nextCursor,
    };
  },
});

/** The one or two stages whose tasks have the type. Null means all. */
function stagesOfType(type: string | null) {
  const stages = stageDefinitions.filter((one) => one.taskType === type).map((one) => one.stage);
  return stages.length === 0 ? null : stages;
}

const taskDetail = namedSchema(
  'TaskDetail',
  z.strictObject({
    ...taskFields,
    /** The trace id of the request that caused the task. */
    parentTraceId: text.nullable(),
    taskData: z.unknown(),
    result: z.unknown(),
    stopRequested: z.boolean(),
    /** Only for tasks that refresh accounts: the result for each station. */
    accountOutcomes: z
      .array(
        z.strictObject({
          platformStationId: id,
          runningAttempt: count,
          outcome: text,
          /** How many differences of the station were to be refreshed. */
          scopeCount: count,
          errorCode: text.nullable(),
          errorMessage: text.nullable(),
          createTime: instant,
        }),
      )
      .optional(),
  }),
);

const showTask = show('GET /tasks/{code}', {
  id: 'showTask',
  summary: 'Show a task with data, result and history',
  publicIn: 'control-plane',
  answer: taskDetail,
  async read({ store }, { path, language }) {
    const task = await getTask(store, path.code);
    const accountOutcomes = (await listAccountOutcomes(store, task.id, OUTCOMES_MAX)).map(
      ({ errorValues, ...row }) => ({
        ...row,
        errorMessage: errorTextIn(language, row.errorMessage, errorValues),
        createTime: isoInstant(row.createTime),
      }),
    );
    return {
      ...taskView(task, language),
      parentTraceId: parentTraceOf(task.taskData),
      taskData: task.taskData,
      result: task.result,
      stopRequested: await isStopRequested(store, task.id),
      ...(accountOutcomes.length === 0 ? {} : { accountOutcomes }),
    };
  },
});

/** The answer to stop, resume and cancel. `STOP_REQUESTED`: the task is running, and stops at its next step. */
const steeredTask = namedSchema(
  'SteeredTask',
  z.strictObject({
    outcome: z.enum(['STOPPED', 'RESUMED', 'CANCELLED', 'STOP_REQUESTED']),
    task: namedSchema('Task', z.strictObject(taskFields)),
  }),
);

const stop = command('POST /tasks/{code}/stop', {
  id: 'stopTask',
  summary: 'Stop a task; a running task stops at its next step',
  role: 'operator',
  publicIn: 'control-plane',
  answer: steeredTask,
  run: (engine, _body, call) => steer(engine, call, 'STOPPED', stopTask),
});

const resume = command('POST /tasks/{code}/resume', {
  id: 'resumeTask',
  summary: 'Resume a stopped task',
  role: 'operator',
  publicIn: 'control-plane',
  answer: steeredTask,
  run: (engine, _body, call) => steer(engine, call, 'RESUMED', resumeTask),
});

const cancel = command('POST /tasks/{code}/cancel', {
  id: 'cancelTask',
  summary: 'Cancel a task permanently; it must not be running',
  role: 'operator',
  publicIn: 'control-plane',
  needsReason: true,
  body: z.strictObject({ reason: reasonForAudit }),
  answer: steeredTask,
  run: (engine, { reason }, call) =>
    steer(engine, call, 'CANCELLED', (_engine, named) => cancelTask(engine, { ...named, reason })),
});

export const TASK_ROUTES = [listAllTasks, showTask, stop, resume, cancel] as const;

/** Answers 202 if a worker is running the task. The task then stops at its next step. */
async function steer(
  engine: Engine,
  { path, operator, language, response }: Call<'/tasks/{code}'>,
  outcomeIfDone: 'STOPPED' | 'RESUMED' | 'CANCELLED',
  change: typeof stopTask,
): Promise<Answer<typeof steeredTask>> {
  const outcome = await change(engine, { taskCode: path.code, actor: operator.name });
  if (outcome.kind === 'not-found') throw noSuchTask(path.code);
  if (outcome.kind === 'refused') throw new RefusedError('conflict', 'TASK_STATE', outcome.reason);
  const task = taskView(await getTask(engine.store, path.code), language);
  if (outcome.kind !== 'requested') return { outcome: outcomeIfDone, task };
  response.status(202);
  return { outcome: 'STOP_REQUESTED', task };
}

async function getTask(db: Db, taskCode: string) {
  const task = await findTaskByCode(db, taskCode);
  if (task === null) throw noSuchTask(taskCode);
  return task;
}
