/** Rolls a transaction or savepoint back on purpose. */

/** The work throws it. */
export class Rollback extends Error {}

/** For the `catch` of that transaction. */
export function ignoreRollback(error: unknown): void {
  if (!(error instanceof Rollback)) throw error;
}
