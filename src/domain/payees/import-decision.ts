/** The task that approves or rejects the waiting payees of a whole import (PYE-7). */
import type { AccountWarning } from './bank-account.ts';

export const IMPORT_DECISIONS = ['APPROVE', 'REJECT'] as const;
export type ImportDecision = (typeof IMPORT_DECISIONS)[number];

export interface DecisionTask {
  readonly importId: string;
  readonly decision: ImportDecision;
  readonly actor: string;
  readonly reason: string | null;
  readonly acceptedWarnings: readonly AccountWarning[];
  /** The newest version that the person has seen. A resumed import may add later ones. */
  readonly lastId: string;
  /** How many were waiting at the start. */
  readonly versions: number;
}

export interface DecisionProgress {
  readonly afterId: string;
  readonly decided: number;
  readonly leftOut: number;
}

/** @param result the progress that the task has stored; null before its first step */
export function progressOfDecision(result: unknown): DecisionProgress {
  return (result as DecisionProgress | null) ?? { afterId: '0', decided: 0, leftOut: 0 };
}

/** The code of a decision's task is this, and then the id of the import's previous such task, or 0. */
export function decisionTaskPrefix(importId: string): string {
  return `IMPORT-PAYEES:${importId}:`;
}

export function isDecisionTask(taskData: unknown): taskData is DecisionTask {
  return 'decision' in (taskData as object);
}
