/** Decides whose approval an order still needs (AUD-4). */
import { isSamePerson } from '../../users/user-name.ts';

export const APPROVERS_MAX = 2;

export interface Approval {
  readonly actor: string;
  /** The version's number of concerns at that moment. */
  readonly factCount: number;
}

/** An approval lapses if a concern arises before the last one is given: its approver has not seen that concern. */
export function awaitedApprovers(
  approvers: readonly string[],
  approvals: readonly Approval[],
  factCount: number,
): string[] {
  return approvers.filter(
    (name) => !approvals.some((one) => one.factCount === factCount && isSamePerson(one.actor, name)),
  );
}

export function isAmong(names: readonly string[], person: string): boolean {
  return names.some((name) => isSamePerson(name, person));
}
