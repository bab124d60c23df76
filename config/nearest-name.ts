/** Finds the known name that was probably meant by an unknown one. */
import leven from 'leven';

/** With more changes than this, the names are not similar. */
const CHANGES_MAX = 4;

/** @returns null if no known name is similar */
export function nearestName(given: string, known: readonly string[]): string | null {
  const candidates = known.map((name) => ({ name, changes: leven(given, name) }));
  const best = candidates.reduce((nearest, next) => (next.changes < nearest.changes ? next : nearest));
  return best.changes <= CHANGES_MAX ? best.name : null;
}
