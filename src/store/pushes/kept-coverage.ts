/** The coverage of a push, stored when the removal of its rows begins, and shown from then on (RET-1). */

import { Push } from '../entities/push.ts';
import { isoInstant } from '../instant.ts';
import type { Sql } from '../sql.ts';
import { alias, pick, typed } from '../statement.ts';
import type { Coverage } from './completions.ts';

const pushes = alias(Push);

export interface KeptCoverage extends Coverage {
  /** ISO 8601, UTC. */
  readonly asOf: string;
  readonly retiredAt: string;
}

/**
 * Null while the push still has its rows. Call this after reading rows, not before: the push is marked before its first
 * row is removed, so a reader that missed rows finds the mark.
 */
export async function findKeptCoverage(sql: Sql, pushId: string): Promise<KeptCoverage | null> {
  const row = await sql.maybeOne<{ kept: Omit<KeptCoverage, 'retiredAt'>; retiredAt: string }>(
    typed`SELECT ${pushes.keptCoverage.as('kept')}, ${pick(pushes, 'retiredAt')} FROM ${pushes}
      WHERE ${pushes.pushId} = ? AND ${pushes.retiredAt} IS NOT NULL`,
    [pushId],
  );
  return row === null ? null : { ...row.kept, retiredAt: isoInstant(row.retiredAt) };
}
