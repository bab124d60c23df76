/** Adds up waiting tasks for monitoring: by stage and by partner. Paused work is counted separately. */

import { NO_PARTNER } from '../ids.ts';
import { STAGES, type StageName } from './stage.ts';
import type { CountedWork } from './unfinished-work.ts';

/** The waiting tasks of one partner at one stage. */
export interface WaitingWork {
  readonly stage: StageName;
  readonly partnerOrgId: string;
  readonly tasks: number;
  /** For how many seconds the oldest task has been due; 0 if none is due. */
  readonly oldestS: number;
}

export interface DueWork extends WaitingWork {
  /** The waiting tasks whose due time has come. */
  readonly dueTasks: number;
}

/** The work that waits for workers. A partner's hand-overs are one due task, because one turn takes them all. */
export function waitingWorkOf(work: readonly CountedWork[]): DueWork[] {
  return work
    .filter(({ kind }) => kind === 'waiting' || kind === 'handover')
    .map(({ kind, stage, partnerOrgId, count, due, oldestS }) => ({
      stage,
      partnerOrgId,
      tasks: count,
      dueTasks: kind === 'handover' ? 1 : due,
      oldestS,
    }));
}

/** The slots of one partner at one stage. */
export interface LaneSlots {
  readonly stage: StageName;
  readonly partnerOrgId: string;
  /** Slots with running tasks. */
  readonly busy: number;
  readonly free: number;
}

export interface Pauses {
  readonly stages: ReadonlySet<StageName>;
  readonly partners: ReadonlySet<string>;
}

export interface StageBacklog {
  readonly stage: StageName;
  readonly tasks: number;
  /** The longest wait among tasks that are not paused, in seconds. */
  readonly oldestS: number;
  /** The longest wait among tasks whose partner is paused, in seconds. */
  readonly pausedOldestS: number;
}

/**
 * Returns all stages, including those without work. For a paused stage, `oldestS` is 0, because its tasks wait for a
 * person and not for workers.
 */
export function backlogByStage(work: readonly WaitingWork[], pauses: Pauses): StageBacklog[] {
  return STAGES.map((stage) => {
    const ofStage = work.filter((one) => one.stage === stage);
    const isPaused = ({ partnerOrgId }: WaitingWork) => pauses.partners.has(partnerOrgId);
    return {
      stage,
      tasks: ofStage.reduce((sum, one) => sum + one.tasks, 0),
      oldestS: pauses.stages.has(stage) ? 0 : oldestOf(ofStage.filter((one) => !isPaused(one))),
      pausedOldestS: oldestOf(ofStage.filter(isPaused)),
    };
  });
}

/**
 * How many slots of a stage workers could use now: the busy ones, and one free slot for each batch of due tasks. So a
 * backlog counts only up to its partner's slots (MON-9).
 */
export function countSlotsWithWork(
  { stage, claimSizeMax }: { readonly stage: StageName; readonly claimSizeMax: number },
  work: readonly DueWork[],
  lanes: readonly LaneSlots[],
  pauses: Pauses,
): number {
  if (pauses.stages.has(stage)) return 0;
  const dueTasks = new Map<string, number>();
  for (const one of work.filter((one) => one.stage === stage))
    dueTasks.set(one.partnerOrgId, (dueTasks.get(one.partnerOrgId) ?? 0) + one.dueTasks);
  const batchesOf = (partnerOrgId: string) => Math.ceil((dueTasks.get(partnerOrgId) ?? 0) / claimSizeMax);
  return lanes
    .filter((lane) => lane.stage === stage && !pauses.partners.has(lane.partnerOrgId))
    .reduce((sum, { partnerOrgId, busy, free }) => sum + busy + Math.min(free, batchesOf(partnerOrgId)), 0);
}

export interface PartnerBacklog {
  readonly partnerOrgId: string;
  readonly tasks: number;
}

/**
 * The partners with the most waiting tasks, largest first. Partner 0 stands for tasks without a partner and is left
 * out.
 */
export function largestBacklogs(work: readonly WaitingWork[], limit: number): PartnerBacklog[] {
  const tasks = new Map<string, number>();
  for (const one of work) tasks.set(one.partnerOrgId, (tasks.get(one.partnerOrgId) ?? 0) + one.tasks);
  return [...tasks]
    .map(([partnerOrgId, count]) => ({ partnerOrgId, tasks: count }))
    .filter((one) => one.partnerOrgId !== NO_PARTNER && one.tasks > 0)
    .toSorted((a, b) => b.tasks - a.tasks || a.partnerOrgId.localeCompare(b.partnerOrgId))
    .slice(0, limit);
}

function oldestOf(work: readonly WaitingWork[]): number {
  return work.reduce((oldest, one) => Math.max(oldest, one.oldestS), 0);
}
