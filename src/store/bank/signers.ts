/** Who has downloaded files for the bank, and whether such a person may sign off (REC-12). */
import type { Db } from '../db.ts';
import { RequiredRule } from '../entities/bank.ts';
import { OperationAudit } from '../entities/engine.ts';
import { AS, alias, insertInto, is, pick, sql } from '../statement.ts';
import { memberText } from '../text-in-sql.ts';

const audit = alias(OperationAudit, 'a');
const rule = alias(RequiredRule);

/** `batchNo` is null for the payment list. */
export async function listDownloads(db: Db, orderIds: readonly string[]) {
  if (orderIds.length === 0) return [];
  return db.many(
    sql`SELECT DISTINCT ${pick(audit, 'actor', 'target')}, ${memberText(audit.afterState, 'batchNo')} ${AS.textOrNull('batchNo')}
          FROM ${audit.by('idx_audit_target')}
         WHERE ${audit.target} IN (${orderIds}) AND ${is(audit.action, ['PAYMENT_BATCH_DOWNLOAD', 'PAYMENT_LIST_DOWNLOAD'])}`,
  );
}

export async function needsOtherSigner(db: Db): Promise<boolean> {
  return (await db.maybeOne(sql`SELECT 1 FROM ${rule} WHERE ${is(rule.name, 'SIGN_OFF')}`)) !== null;
}

export async function saveNeedsOtherSigner(db: Db, isNeeded: boolean): Promise<void> {
  await db.change(sql`DELETE FROM ${rule} WHERE ${is(rule.name, 'SIGN_OFF')}`);
  if (isNeeded) await db.change(insertInto(RequiredRule, { name: 'SIGN_OFF' }));
}
