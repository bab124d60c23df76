/** The kinds of unfinished work, and their sums for a stage (MON-11). */
import type { StageName } from './stage.ts';

/**
 * - `waiting`: tasks that a worker takes when they are due.
 * - `retrying`: the waiting tasks whose last attempt has failed. All other kinds exclude each other.
 * - `handover`: stations that wait for the comparison, and are in no task yet (STA-17).
 * - `failed`: tasks without an automatic attempt left.
 * - `stopped`: tasks that wait until a person resumes them, whether or not they have failed.
 */
export const WORK_KINDS = ['waiting', 'retrying', 'handover', 'running', 'failed', 'stopped'] as const;
export type WorkKind = (typeof WORK_KINDS)[number];

/** A stop that is older than this gets a line in the inbox. The alert `RooftallyTasksStopped` has the same limit. */
export const LASTING_STOP_S = 3_600;

/** The work of one kind that one partner has at one stage. */
export interface CountedWork {
  readonly kind: WorkKind;
  readonly stage: StageName;
  readonly partnerOrgId: string;
  readonly count: number;
  /** Of waiting tasks: those whose due time has come. */
  readonly due: number;
  /** When the oldest became due, failed or was stopped, and the seconds since then; 0 if none is due yet. */
  readonly since: string;
  readonly oldestS: number;
}

export interface StageWork {
  /** Tasks that could run now, and hand-overs. */
  readonly due: number;
  readonly later: number;
  readonly retrying: number;
  readonly running: number;
  readonly failed: number;
  readonly stopped: number;
  /** Seconds since the oldest stop; 0 without one. */
  readonly stoppedS: number;
}

export function sumOfStage(work: readonly CountedWork[], stage: StageName): StageWork {
  const ofKind = (kind: WorkKind) => work.filter((one) => one.stage === stage && one.kind === kind);
  const sum = (kind: WorkKind, figure: 'count' | 'due' = 'count') =>
    ofKind(kind).reduce((total, one) => total + one[figure], 0);
  return {
    due: sum('waiting', 'due') + sum('handover'),
    later: sum('waiting') - sum('waiting', 'due'),
    retrying: sum('retrying'),
    running: sum('running'),
    failed: sum('failed'),
    stopped: sum('stopped'),
    stoppedS: Math.max(0, ...ofKind('stopped').map(({ oldestS }) => oldestS)),
  };
}
