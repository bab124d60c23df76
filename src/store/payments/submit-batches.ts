/** Reads and creates rows of `selection_submit_batch`: the progress of each phase of a submit (PAY-2, LCK-28). */
import { BATCH_PHASES, type BatchPhase } from '../../domain/payment-submit.ts';
import { SubmitBatch, SubmitBatchTable } from '../entities/payment.ts';
import type { Sql } from '../sql.ts';
import { alias, columnNames, pick, sql, tableName } from '../statement.ts';
import type { Transaction } from '../transaction.ts';

const b = alias(SubmitBatchTable, 'b');
const NEW_BATCH = columnNames(
  SubmitBatchTable,
  'paymentOrderVersionId',
  'sessionId',
  'batchPhase',
  'batchSize',
);

/** Creates the rows of all phases with the status INIT (PAY-2). */
export async function insertSubmitBatches(
  sql: Sql,
  submit: { versionId: string; sessionId: string; batchSize: number | null },
): Promise<void> {
  await sql.change(
    `INSERT INTO ${tableName(SubmitBatchTable)} (${NEW_BATCH})
     VALUES ${BATCH_PHASES.map(() => '(?, ?, ?, ?)').join(', ')}`,
    BATCH_PHASES.flatMap((phase) => [submit.versionId, submit.sessionId, phase, submit.batchSize]),
  );
}

/** The phase's first batch by number (LCK-12). */
export async function lockBatch(
  tx: Transaction,
  paymentOrderVersionId: string,
  batchPhase: BatchPhase,
): Promise<SubmitBatch | null> {
  return tx.lock(SubmitBatch, { paymentOrderVersionId, batchPhase }, 'batchNo');
}

export async function listBatches(db: Sql, versionId: string) {
  return db.many(
    sql`SELECT ${pick(b, 'id', 'batchPhase', 'batchStatus', 'batchSize', 'lastItemId', 'processedCount')},
               ${pick(b, 'lastErrorCode', 'lastErrorMessage')}
          FROM ${b} WHERE ${b.paymentOrderVersionId} = ${versionId} ORDER BY ${b.id}`,
  );
}

/** Cancels the unfinished phases of a submit that was given up, except the release of its locks (PAY-7, LCK-19). */
export async function cancelOpenPhases(db: Sql, versionId: string): Promise<void> {
  await db.change(
    `UPDATE ${b}
        SET ${b.batchStatus} = 'CANCELLED', ${b.stateVersion} = ${b.stateVersion} + 1,
            ${b.updateTime} = NOW(3)
      WHERE ${b.paymentOrderVersionId} = ? AND ${b.batchPhase} <> 'LOCK_RELEASE'
        AND ${b.batchStatus} NOT IN ('DONE', 'CANCELLED')`,
    [versionId],
  );
}
