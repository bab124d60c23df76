/** Turns a duplicate unique key into a result, for callers that expect it. */

/** MySQL's error for a duplicate unique key. The transaction can continue after it. */
const DUPLICATE_ERRNO = 1062;

/** Runs a write. @returns true if it failed because a unique key is taken, false if it succeeded */
export async function hitsUniqueKey(run: () => Promise<unknown>): Promise<boolean> {
  try {
    await run();
    return false;
  } catch (error) {
    if (error instanceof Error && 'errno' in error && error.errno === DUPLICATE_ERRNO) return true;
    throw error;
  }
}
