/** The inspection checks the consistency of the data. Here are its types (INV-1). */

import type { Text } from '../text.ts';

export interface RuleText {
  /** Must never change; at most 48 characters. */
  readonly code: string;
  readonly title: Text;
  readonly looksFor: Text;
  readonly why: Text;
  /** Instructions for an engineer. */
  readonly whatToDo: Text;
  /** How the console presents a finding to its users. */
  readonly inConsole: {
    readonly problem: Text;
    readonly advice: Text;
    /** If true, the console offers to refresh the partner's payable amounts. */
    readonly isCorrectedByRefresh?: boolean;
  };
}

/** BROKEN: the rule itself failed, so it is not known whether there are findings. */
export const RULE_OUTCOMES = ['OK', 'FINDINGS', 'BROKEN'] as const;
export type RuleOutcome = (typeof RULE_OUTCOMES)[number];

export interface Finding {
  /** The kind and the id of what breaks the rule. */
  readonly targetType: string;
  readonly targetId: string;
  readonly detail: Readonly<Record<string, unknown>>;
}

/** The members of a finding's `detail` that the station filter and the console's links read. */
export type FindingReference =
  | 'partnerOrgId'
  | 'partnerStationNo'
  | 'platformStationId'
  | 'billYearMonth'
  | 'pushId'
  | 'paymentOrderId'
  | 'taskCode';

export interface RuleResult {
  readonly code: string;
  readonly outcome: RuleOutcome;
  /** The full number; `findings` may contain fewer. */
  readonly findingCount: number;
  readonly findings: readonly Finding[];
  readonly tookMs: number;
  /** The error of a broken rule. */
  readonly error: string | null;
}

export interface Inspection {
  readonly runId: string;
  readonly results: readonly RuleResult[];
}

/** A run checks everything, or what may have changed since the run before and its share of the round. */
export const INSPECTION_SCOPES = ['EVERYTHING', 'CHANGES'] as const;
export type InspectionScope = (typeof INSPECTION_SCOPES)[number];

/** A run is started by the schedule or by a person (`HAND`). */
export type InspectionTrigger = 'SCHEDULE' | 'HAND';

/** Whether every rule could be checked and none has findings. */
export function isClean(results: readonly RuleResult[]): boolean {
  return results.every((result) => result.outcome === 'OK');
}
