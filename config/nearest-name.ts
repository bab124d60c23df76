/** Finds the known name that was probably meant by an unknown one. */

/** With more changes than this, the names are not similar. */
const CHANGES_MAX = 4;

/** @returns null if no known name is similar */
export function nearestName(given: string, known: readonly string[]): string | null {
  const candidates = known.map((name) => ({ name, changes: countChanges(given, name) }));
  const best = candidates.reduce((nearest, next) => (next.changes < nearest.changes ? next : nearest));
  return best.changes <= CHANGES_MAX ? best.name : null;
}

/**
 * Counts the letters to insert, remove or replace (Levenshtein distance). It fills a table in which each cell is the
 * distance between the first `row` letters of `from` and the first `column` letters of `to`.
 */
function countChanges(from: string, to: string): number {
  let previousRow = Array.from({ length: to.length + 1 }, (_, column) => column);
  for (let row = 1; row <= from.length; row++) {
    const currentRow = [row];
    for (let column = 1; column <= to.length; column++) {
      const replaced = previousRow[column - 1]! + (from[row - 1] === to[column - 1] ? 0 : 1);
      const removed = previousRow[column]! + 1;
      const inserted = currentRow[column - 1]! + 1;
      currentRow.push(Math.min(replaced, removed, inserted));
    }
    previousRow = currentRow;
  }
  return previousRow.at(-1)!;
}
