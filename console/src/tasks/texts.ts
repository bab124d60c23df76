/** Texts for tasks, pauses and the page of the engineer on call. */
import { counted } from '../texts/counted.ts';
import type { Say } from '../texts/say.ts';

export const tasks = (t: Say) => ({
  title: t('Tasks', '任务'),
  about: t(
    'The system’s background tasks, newest first. Operators handle failed tasks.',
    '系统的处理工作，最新的在前。失败的任务由运维处理。',
  ),
  empty: t('No task matches these filters.', '没有符合条件的任务。'),
  task: t('Task', '任务'),
  reason: t('Reason', '原因'),
  push: t('Push', '报送'),
  changed: t('Updated', '更新时间'),
});

export const operations = (t: Say) => ({
  title: t('Operations', '运行状况'),
  about: t('Running and waiting tasks. Updates every 5 seconds.', '正在处理和等待处理的任务。每 5 秒更新。'),
  allWell: t(
    'All is well: nothing is paused, stopped or failing, and no task waits too long.',
    '运行正常：没有暂停、停止或失败的处理，没有任务等待过久。',
  ),
  needsAttention: t('Needs attention', '需要处理'),
  paused: (count: number) => t(count === 1 ? '1 pause' : `${count} pauses`, `${count} 处已暂停`),
  waitsLong: (stage: string, time: string) =>
    t(`A task has waited ${time} for “${stage}”`, `“${stage}”有任务已等待 ${time}`),
  failed: (count: string) =>
    t(`${count} failed tasks will not be retried automatically`, `${count} 个任务失败，不会自动重试`),
  retrying: (count: string) =>
    t(`${counted(count, 'task')} failed and will be retried`, `${count} 个任务失败，等待自动重试`),
  stopped: (count: string) =>
    t(
      `${counted(count, 'stopped task')} will not run until resumed`,
      `${count} 个任务已停止，恢复后才会继续`,
    ),
  onHold: t('All payments are on hold', '已全部止付'),
  outage: (count: string) =>
    t(
      `${counted(count, 'task')} waiting for the database, another server or a worker’s disk to recover`,
      `${count} 个任务在等待数据库、其他服务或工作进程的磁盘恢复`,
    ),
  findings: (count: string) => t(`${count} consistency check findings`, `巡检有 ${count} 项发现`),
  stages: t('Stages', '处理阶段'),
  stage: t('Stage', '处理阶段'),
  state: t('State', '状态'),
  works: t('Working', '运行中'),
  idle: t('Idle', '空闲'),
  isPaused: t('Paused', '已暂停'),
  due: t('Waiting', '等待处理'),
  longestWait: t('Longest wait', '最长等待'),
  running: t('Running', '正在处理'),
  slots: t('Slots', '并发'),
  slotsUsed: (used: string, all: string) => t(`${used} of ${all}`, `${used} / ${all}`),
  later: t('Retry scheduled', '稍后重试'),
  failedTasks: t('Failed', '失败'),
  stoppedTasks: t('Stopped', '已停止'),
  hasStoppedTasks: t('Has stopped tasks', '有已停止的任务'),
  partners: t('Work by partner', '各合作方的任务'),
  partner: t('Partner', '合作方'),
  noPartner: t('No partner', '不属于合作方'),
  nothingWaits: t('No task is due or running.', '没有到期或正在运行的任务。'),
  board: t('Task board', '任务看板'),
  audit: t('Audit log', '操作记录'),
  duration: (seconds: number) =>
    seconds < 60
      ? `${seconds} ${t('s', '秒')}`
      : seconds < 7_200
        ? `${Math.floor(seconds / 60)} ${t('min', '分钟')}`
        : `${Math.floor(seconds / 3_600)} ${t('h', '小时')}`,
});

export const pauses = (t: Say) => ({
  pause: t('Pause', '暂停'),
  resume: t('Resume', '恢复'),
  pauseAPartner: t('Pause a partner', '暂停合作方'),
  pausePartner: (partner: string) => t(`Pause ${partner}?`, `暂停处理${partner}？`),
  pausePartnerAbout: t(
    'The partner’s pushes are still accepted and stored, but not processed until you resume. The step that is running is finished first. The partner sees in the status of its pushes that processing is paused.',
    '报送仍会接收并保存，但不再处理，直到恢复。正在进行的一步会先完成。合作方查询报送时会看到处理已暂停。',
  ),
  resumePartner: (partner: string) => t(`Resume ${partner}?`, `恢复处理${partner}？`),
  pauseStage: (stage: string) => t(`Pause the stage “${stage}”?`, `暂停处理阶段“${stage}”？`),
  pauseStageAbout: t(
    'The tasks of all partners stop before this stage until you resume. The step that is running is finished first.',
    '所有合作方的任务都停在这个阶段之前，直到恢复。正在进行的一步会先完成。',
  ),
  resumeStage: (stage: string) => t(`Resume the stage “${stage}”?`, `恢复处理阶段“${stage}”？`),
  resumeAbout: t('Waiting tasks continue at once.', '等待的任务会立即继续。'),
  partnerPaused: (partner: string, since: string) =>
    t(`${partner} has been paused since ${since}`, `${partner}自${since}起暂停处理`),
  stagePaused: (stage: string, since: string) =>
    t(`The stage “${stage}” has been paused since ${since}`, `处理阶段“${stage}”自${since}起暂停`),
  because: (reason: string | null, by: string | null) =>
    t(
      [reason, by === null ? null : `paused by ${by}`].filter((part) => part !== null).join(' – '),
      [reason === null ? null : `原因：${reason}`, by === null ? null : `操作人：${by}`]
        .filter((part) => part !== null)
        .join('；'),
    ),
  pushWaits: t(
    'This push is accepted and stored. Processing continues automatically after the pause.',
    '这次报送已接收并保存，恢复后会自动继续处理。',
  ),
});

export const taskActions = (t: Say) => ({
  actions: t('Actions', '操作'),
  retry: t('Retry', '重试'),
  retryTitle: t('Run this task again?', '重新运行这个任务？'),
  retryAbout: t(
    'The task runs once more now, even if it has reached its retry limit. It fails again if the cause is still there.',
    '任务会立即再运行一次，不受重试次数限制。如果原因没有消除，它会再次失败。',
  ),
  retried: t(
    'The task has been restarted. The list of tasks will show its result.',
    '任务已重新开始。结果稍后显示在任务列表中。',
  ),
  skipped: t('The task did not run: ', '任务没有运行：'),
  needless: t('The task was cancelled instead: ', '任务未重试，已撤销：'),
  stop: t('Stop', '停止'),
  stopTitle: t('Stop this task?', '停止这个任务？'),
  stopAbout: t(
    'The task stops before its next step, until you resume it. Completed work is kept.',
    '任务会停在下一步之前，保留已完成的部分，直到恢复。',
  ),
  resume: t('Resume', '恢复'),
  resumeTitle: t('Resume this task?', '恢复这个任务？'),
  resumeAbout: t('The task continues where it stopped.', '任务会从停下的地方继续。'),
  resumeCancelledAbout: t(
    'The task restarts from the beginning. You can then retry the bills that were skipped while it was cancelled.',
    '任务会重新开始。之后可以重试当时被跳过的账单。',
  ),
  cancel: t('Cancel task', '撤销任务'),
  cancelTitle: t('Cancel this task?', '撤销这个任务？'),
  cancelAbout: t(
    'The task never runs again, and its bills stay “cancelled”. You cannot undo this.',
    '任务永远不会再运行，相关账单会停在“已撤销”。此操作不可逆。',
  ),
  cancelSnapshotsAbout: t(
    'New bills of this station cannot be paid until you resume the task. Bills that are being processed stay “cancelled”.',
    '该电站的新账单将不能付款，直到您恢复这个任务。正在处理的账单会停在“已撤销”。',
  ),
  stopped: t('Stopped', '已停止'),
  retriesAt: (time: string) => t(`Next retry at ${time}`, `${time}自动重试`),
  attempts: (count: number, max: number) =>
    t(`${count} of ${max} attempts`, `已尝试 ${count} 次，最多 ${max} 次`),
  oneTask: (code: string) => t(`Task ${code}`, `任务 ${code}`),
});
