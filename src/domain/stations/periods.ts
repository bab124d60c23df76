/** The periods of a station: its months between two changes of owner or of project company (HIS-1). */

/** The id of a station's owner until its first change of owner. */
export const FIRST_OWNER = '0';

export interface Change {
  /** The first month after the change. */
  readonly fromMonth: string;
}

/** @param changes of one station, oldest first */
export function ownerIdIn(changes: readonly (Change & { readonly id: string })[], month: string): string {
  return changes.findLast(({ fromMonth }) => fromMonth <= month)?.id ?? FIRST_OWNER;
}

/**
 * The change that has ended the period of this month, and so has its former value. Null in the last period.
 * @param changes of one station, oldest first
 */
export function changeAfter<One extends Change>(changes: readonly One[], month: string): One | null {
  return changes.find(({ fromMonth }) => fromMonth > month) ?? null;
}
