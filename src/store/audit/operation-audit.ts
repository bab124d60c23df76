/** Records every change that a person requests: who, what, and the state before and after. */
import type { OperationAction } from '../../domain/audit/operation-words.ts';
import type { Db } from '../db.ts';
import { OperationAudit } from '../entities/engine.ts';
import { alias, insertInto, is, pick, sql } from '../statement.ts';
import { jsonOrNull } from '../text-in-sql.ts';

const a = alias(OperationAudit);

export const AUDIT_TARGET_LENGTH_MAX = 200;

export interface Operation {
  readonly actor: string;
  readonly action: OperationAction;
  /** The id or key of the changed thing. Its kind follows from the action. */
  readonly target: string;
  readonly before: object | null;
  readonly after: object | null;
  readonly reason: string | null;
}

export async function recordOperation(db: Db, operation: Operation): Promise<void> {
  await recordOperations(db, [operation]);
}

/**
 * Records operations in their order, in one statement. Single statements for several hundred operations would hold the
 * request's guards for seconds.
 */
export async function recordOperations(db: Db, operations: readonly Operation[]): Promise<void> {
  if (operations.length === 0) return;
  const rows = operations.map(({ actor, action, target, before, after, reason }) => ({
    actor,
    action,
    target,
    beforeState: jsonOrNull(before),
    afterState: jsonOrNull(after),
    reason,
  }));
  // `insert` checks the id counters even if the caller has no transaction, as at a sign-in (IDS-1).
  await db.insert(insertInto(OperationAudit, rows));
}

/** The newest entry with this action and target. Null if there is none; old entries are removed. */
export function findLastOperation(
  db: Db,
  { action, target }: Pick<Operation, 'action' | 'target'>,
): Promise<{ actor: string; reason: string | null; time: string } | null> {
  return db.maybeOne(
    sql`SELECT ${pick(a, 'actor', 'reason')}, ${a.createTime.as('time')} FROM ${a.by('idx_audit_target')}
      WHERE ${a.target} = ${target} AND ${a.action} = ${action} ORDER BY ${a.id} DESC LIMIT 1`,
  );
}

/**
 * Who created this user, set its password or bound an identity to it, in the days up to `until` (ISO 8601, UTC).
 * Oldest first.
 */
export function listAccountChanges(
  db: Db,
  userName: string,
  { until, days }: { readonly until: string; readonly days: number },
) {
  const end = sql`CAST(${until.replace('Z', '')} AS DATETIME(3))`;
  return db.many(
    sql`SELECT ${pick(a, 'id', 'actor', 'action')}, ${a.createTime.as('time')} FROM ${a.by('idx_audit_target')}
      WHERE ${a.target} = ${userName} AND ${is(a.action, ['USER_CREATE', 'USER_PASSWORD', 'USER_BIND'])}
        AND ${a.createTime} BETWEEN ${end} - INTERVAL ${days} DAY AND ${end} ORDER BY ${a.id}`,
  );
}

/** The targets of which this action has replaced an earlier state. */
export async function listChangedTargets(
  db: Db,
  actions: readonly OperationAction[],
  targets: readonly string[],
): Promise<Set<string>> {
  if (targets.length === 0) return new Set();
  const rows = await db.many(
    sql`SELECT DISTINCT ${pick(a, 'target')} FROM ${a.by('idx_audit_target')}
      WHERE ${a.target} IN (${targets}) AND ${a.action} IN (${actions}) AND ${a.beforeState} IS NOT NULL`,
  );
  return new Set(rows.map(({ target }) => target));
}
