/** Recognises that `SELECT … FOR UPDATE NOWAIT` has failed because another transaction has locked the row. */

/** MySQL reports 3572, MariaDB a lock wait timeout (1205). */
const NOWAIT_ERRNOS: ReadonlySet<number> = new Set([3572, 1205]);

export function isLockedElsewhere(error: unknown): boolean {
  return error instanceof Error && 'errno' in error && NOWAIT_ERRNOS.has(Number(error.errno));
}
