/** Reads from the audit log what a record was at an earlier time (TRL-3). All times are ISO 8601. */

export interface LogEntry<State> {
  readonly actor: string;
  readonly time: string;
  readonly reason: string | null;
  readonly before: State | null;
  readonly after: State | null;
}

export interface Moment {
  /** When the bill was put into the payment order. */
  readonly time: string;
  /** Whether retention has left all entries since then. It removes the oldest first. */
  readonly isLogComplete: boolean;
}

/**
 * @param entries of one record, oldest first
 * @returns null if the record did not exist; undefined if the log cannot tell
 */
export function stateAt<State>(
  entries: readonly LogEntry<State>[],
  moment: Moment,
): State | null | undefined {
  const last = entries.findLast(({ time }) => time <= moment.time);
  if (last !== undefined) return last.after;
  return moment.isLogComplete ? entries[0]?.before : undefined;
}
