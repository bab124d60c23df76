/** A cashier starts no import, so the audit log records when a file begins and ceases to wait for a clerk (USR-21). */
import { recordOperation } from '../../store/audit/operation-audit.ts';
import type { StoredImport } from '../../store/imports/imports.ts';
import type { Transaction } from '../../store/transaction.ts';

export async function auditHandOver(
  tx: Transaction,
  action: 'IMPORT_HAND_OVER' | 'IMPORT_DECLINE',
  { id, kind, fileName }: StoredImport,
  actor: string,
): Promise<void> {
  const after = { importKind: kind, fileName };
  await recordOperation(tx, { actor, action, target: id, before: null, after, reason: null });
}
