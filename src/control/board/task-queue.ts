/**
 * An adapter that lets Bull Board, a third-party page for queues, show one stage. Its jobs are the tasks in MySQL;
 * BullMQ's own jobs are only wake-up signals. Retry and promote (run early) use the same functions as the operators'
 * API, with the same audit.
 */
import { BaseAdapter } from '@bull-board/api/dist/queueAdapters/base.js';
import type { JobCounts, JobStatus, QueueJob, Status } from '@bull-board/api/typings/app';
import { runTasksAs } from '../../actions/tasks/run-tasks.ts';
import { ID_PATTERN } from '../../domain/ids.ts';
import type { StageName } from '../../domain/tasks/stage.ts';
import { STAGE_WORDS } from '../../domain/tasks/task-words.ts';
import { sumOfStage, type WorkKind } from '../../domain/tasks/unfinished-work.ts';
import type { Engine } from '../../engine/engine.ts';
import { listStageStates } from '../../store/tasks/pauses.ts';
import {
  listOpenHandovers,
  listSucceeded,
  listTaskIdsInState,
  listTasksInState,
  type TaskState,
} from '../../store/tasks/task-states.ts';
import { countUnfinishedWork, HANDOVER_STAGE } from '../../store/tasks/unfinished-work.ts';
import { currentBoardUser } from './board-user.ts';
import { handoverToJob, toJob } from './task-job.ts';

/** The state of the tasks on each tab, in the order of the tabs. */
const STATE_OF_TAB = {
  active: 'running',
  waiting: 'due',
  delayed: 'later',
  failed: 'failed',
  completed: 'succeeded',
  paused: 'stopped',
} as const satisfies Partial<Record<JobStatus, TaskState>>;
type TabStatus = keyof typeof STATE_OF_TAB;
const TAB_STATUSES = Object.keys(STATE_OF_TAB) as TabStatus[];

/** The reason in the audit when Bull Board runs tasks again, because it does not ask for one. */
const AUDIT_REASON = 'Bull Board';
/** The most tasks that "Retry all" retries at once. */
const RUN_MAX = 200;
/** A retry does not wait for its result, because the board shows it when it refreshes. */
const RESULT_WAIT_MS = 0;
/**
 * The most tasks on a page, for each status. A request may ask for any number, and all tasks at once would fill the
 * memory.
 */
const PAGE_MAX = 200;
const doNothing = async () => {};

export class TaskQueue extends BaseAdapter {
  readonly #engine: Engine;
  readonly #stage: StageName;

  constructor(engine: Engine, stage: StageName, options: { readonly readOnly: boolean }) {
    // Bull Board takes every adapter of the type 'bullmq' for its own, and looks for flows of jobs in Redis.
    super('bull', {
      readOnlyMode: options.readOnly,
      allowRetries: true,
      allowCompletedRetries: false,
      externalJobUrl: ({ data }) => ({
        displayText: 'Rooftally',
        // A hand-over has no task yet.
        href: data.taskCode
          ? `/console/tasks?code=${encodeURIComponent(data.taskCode)}`
          : '/console/operations',
      }),
    });
    this.#engine = engine;
    this.#stage = stage;
  }

  getName(): string {
    return this.#stage;
  }

  /** The console's words. They are no display name, because Bull Board's menu and search always use `getName`. */
  override getDescription(): string {
    return STAGE_WORDS[this.#stage][currentBoardUser().language];
  }

  /** `latest` is Bull Board's tab for all states together. */
  getStatuses(): Status[] {
    return ['latest', ...TAB_STATUSES];
  }

  getJobStatuses(): JobStatus[] {
    return TAB_STATUSES;
  }

  async getJobCounts(): Promise<JobCounts> {
    const counts = await this.#count(['waiting', 'handover', 'running', 'failed', 'stopped']);
    // This is not the total: only the latest successes of recently active partners are listed, at most 100.
    const succeeded = (await listSucceeded(this.#engine.store, this.#stage)).length;
    const all = { ...counts, succeeded };
    return Object.fromEntries(TAB_STATUSES.map((status) => [status, all[STATE_OF_TAB[status]]])) as JobCounts;
  }

  /** Returns the tasks from position `start` to `end`, both included, of each requested status. */
  async getJobs(statuses: JobStatus[], start = 0, end = 9): Promise<QueueJob[]> {
    const { store } = this.#engine;
    const page = { skip: start, limit: Math.min(end - start + 1, PAGE_MAX) };
    const ids: string[] = [];
    for (const status of TAB_STATUSES.filter((tab) => statuses.includes(tab)))
      ids.push(...(await listTaskIdsInState(store, this.#stage, STATE_OF_TAB[status], page)));
    const jobs = await this.#load([...new Set(ids)]);
    return statuses.includes('waiting') ? [...jobs, ...(await this.#loadHandovers(page))] : jobs;
  }

  /** Hand-overs follow the due tasks in their tab. */
  async #loadHandovers({ skip, limit }: { skip: number; limit: number }): Promise<QueueJob[]> {
    if (this.#stage !== HANDOVER_STAGE) return [];
    const { due } = await this.#count(['waiting']);
    const page = { skip: Math.max(0, skip - due), limit: Math.min(limit, skip + limit - due) };
    return page.limit > 0 ? (await listOpenHandovers(this.#engine.store, page)).map(handoverToJob) : [];
  }

  async #count(kinds: readonly WorkKind[]) {
    const scope = { stages: [this.#stage], kinds, isLimited: true };
    return sumOfStage(await countUnfinishedWork(this.#engine.store, scope), this.#stage);
  }

  async getJob(id: string): Promise<QueueJob | null> {
    return ID_PATTERN.test(id) ? ((await this.#load([id]))[0] ?? null) : null;
  }

  async isPaused(): Promise<boolean> {
    const states = await listStageStates(this.#engine.store);
    return states.some(({ stage, pause }) => stage === this.#stage && pause !== null);
  }

  async #load(ids: readonly string[]): Promise<QueueJob[]> {
    const tasks = await listTasksInState(this.#engine.store, ids);
    return tasks
      .filter(({ stage }) => stage === this.#stage)
      .map((task) => toJob(task, (taskCode) => this.#runNow(taskCode)));
  }

  /**
   * Retries the newest failed tasks, as many as one manual run may have (ENG-4). `skipped` counts all failed tasks
   * that were not retried, also those above this limit.
   */
  async retryFailed(): Promise<{ readonly retried: number; readonly skipped: number }> {
    const { store } = this.#engine;
    const { failed } = await this.#count(['failed']);
    const ids = await listTaskIdsInState(store, this.#stage, 'failed', { skip: 0, limit: RUN_MAX });
    const taskCodes = (await listTasksInState(store, ids)).map((task) => task.taskCode);
    if (taskCodes.length === 0) return { retried: 0, skipped: 0 };
    const run = { stage: this.#stage, taskCodes, businessKeys: null, maxTaskCount: RUN_MAX };
    const who = { actor: currentBoardUser().operator, reason: AUDIT_REASON };
    const { selected, skipped } = await runTasksAs(this.#engine, run, who, RESULT_WAIT_MS);
    const retried = selected - skipped;
    return { retried, skipped: Math.max(0, failed - retried) };
  }

  /** @throws if the task cannot run; Bull Board shows the message */
  async #runNow(taskCode: string): Promise<void> {
    const run = { stage: this.#stage, taskCodes: [taskCode], businessKeys: null };
    const { items } = await runTasksAs(
      this.#engine,
      run,
      { actor: currentBoardUser().operator, reason: AUDIT_REASON },
      RESULT_WAIT_MS,
    );
    const refused = items.find(({ outcome }) => outcome === 'SKIPPED');
    if (refused !== undefined) throw new Error(refused.reason ?? 'The task cannot be run now');
  }

  // Bull Board needs these members, but tasks have no such data.
  getJobLogs = async () => [];
  getMetrics = async () => ({ meta: { count: 0, prevTS: 0, prevCount: 0 }, data: [], count: 0 });
  getRedisInfo = async () => null;
  getJobSchedulers = async () => [];
  getJobSchedulersCount = async () => 0;
  getGlobalConcurrency = async () => null;

  // The router refuses all requests that would call these.
  pause = doNothing;
  resume = doNothing;
  clean = doNothing;
  empty = doNothing;
  obliterate = doNothing;
  promoteAll = doNothing;
  setGlobalConcurrency = doNothing;
  removeJobScheduler = async () => false;
  createJobScheduler = async (): Promise<never> => {
    throw new Error('Broken assumption: the board schedules no tasks');
  };
  updateJobScheduler = async () => 'not-found' as const;
  runJobSchedulerNow = async () => 'not-found' as const;
  addJob = async (): Promise<QueueJob> => {
    throw new Error('Broken assumption: the board adds no tasks');
  };
}
