/** English texts for tasks, pauses and the page of the engineer on call. */
import type * as zh from './texts-zh.ts';

export const tasks: typeof zh.tasks = {
  title: 'Tasks',
  about: 'The work of the system, newest first. Operators look after failed tasks.',
  empty: 'No task fits these filters.',
  task: 'Task',
  reason: 'Reason',
  push: 'Push',
  changed: 'Updated',
};

const duration = (seconds: number) =>
  seconds < 60
    ? `${seconds} s`
    : seconds < 7_200
      ? `${Math.floor(seconds / 60)} min`
      : `${Math.floor(seconds / 3_600)} h`;

export const operations: typeof zh.operations = {
  title: 'Operations',
  about: 'Tasks at work and tasks that wait. Updates every 5 seconds.',
  allWell: 'All is well: nothing is paused, and no task waits too long.',
  needsAttention: 'Needs attention',
  paused: (count) => (count === 1 ? '1 pause' : `${count} pauses`),
  waitsLong: (stage, time) => `A task has waited ${time} for “${stage}”`,
  failed: (count) => `${count} failed tasks will not be retried automatically`,
  outage: (count) => `${count} tasks wait for the database or another server`,
  findings: (count) => `${count} findings of the inspection`,
  stages: 'Stages',
  stage: 'Stage',
  state: 'State',
  works: 'Working',
  idle: 'Idle',
  isPaused: 'Paused',
  due: 'Waiting',
  longestWait: 'Longest wait',
  running: 'Running',
  slots: 'Slots',
  slotsUsed: (used, all) => `${used} of ${all}`,
  later: 'Retried later',
  failedTasks: 'Failed',
  partners: 'Work by partner',
  partner: 'Partner',
  noPartner: 'No partner',
  nothingWaits: 'No task is waiting.',
  board: 'Task board',
  audit: 'Audit',
  duration,
};

export const pauses: typeof zh.pauses = {
  pause: 'Pause',
  resume: 'Resume',
  pauseAPartner: 'Pause a partner',
  pausePartner: (partner) => `Pause ${partner}?`,
  pausePartnerAbout:
    'Its pushes are still accepted and stored, but not processed until you resume. The step that is running is finished first. The partner sees in its pushes that processing is paused.',
  resumePartner: (partner) => `Resume ${partner}?`,
  pauseStage: (stage) => `Pause the stage “${stage}”?`,
  pauseStageAbout:
    'The tasks of all partners stop before this stage until you resume. The step that is running is finished first.',
  resumeStage: (stage) => `Resume the stage “${stage}”?`,
  resumeAbout: 'Waiting tasks continue at once.',
  partnerPaused: (partner, since) => `${partner} is paused since ${since}`,
  stagePaused: (stage, since) => `The stage “${stage}” is paused since ${since}`,
  because: (reason, by) =>
    [reason, by === null ? null : `paused by ${by}`].filter((part) => part !== null).join(' – '),
  pushWaits: 'This push is accepted and stored. It continues by itself after the pause.',
};

export const taskActions: typeof zh.taskActions = {
  actions: 'Actions',
  retry: 'Retry',
  retryTitle: 'Run this task again?',
  retryAbout:
    'The task runs once more now, whatever its number of attempts. It fails again if the cause is still there.',
  retried: 'The task runs again. The list of tasks will show its result.',
  skipped: 'The task did not run: ',
  stop: 'Stop',
  stopTitle: 'Stop this task?',
  stopAbout: 'The task stops before its next step and keeps what is done, until you resume it.',
  resume: 'Resume',
  resumeTitle: 'Resume this task?',
  resumeAbout: 'The task continues where it stopped.',
  resumeCancelledAbout: 'The task begins anew. Then you can retry the bills that were skipped because of it.',
  cancel: 'Cancel task',
  cancelTitle: 'Cancel this task?',
  cancelAbout: 'The task never runs again, and its bills stay “cancelled”. You cannot undo this.',
  cancelSnapshotsAbout:
    'New bills of this station cannot be paid until you resume the task. Bills that are being processed stay “cancelled”.',
  stopped: 'Stopped',
  retriesAt: (time) => `Retried at ${time}`,
  attempts: (count, max) => `${count} of ${max} attempts`,
  oneTask: (code) => `Task ${code}`,
};
