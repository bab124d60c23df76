/**
 * Statements on `selection_submit_batch`. Despite its name, such a batch is the row with the status and progress of one
 * phase of a payment submit, such as BUILD or PUBLISH (PAY-2, LCK-28).
 */
import {
  BATCH_PHASES,
  type BatchPhase,
  ENDED_BATCH_STATUSES,
} from '../../../domain/payments/orders/payment-submit.ts';
import type { Db } from '../../db.ts';
import { SubmitBatch, SubmitBatchTable } from '../../entities/payment.ts';
import { alias, assign, insertInto, is, isNot, pick, sql } from '../../statement.ts';
import type { Transaction } from '../../transaction.ts';

const b = alias(SubmitBatchTable, 'b');

/**
 * Creates the rows of all phases with the status INIT (PAY-2). `batchSize` is the number of bills or locks for one
 * transaction; with null, each phase uses its default.
 */
export async function insertSubmitBatches(
  db: Db,
  submit: { versionId: string; sessionId: string; batchSize: number | null },
): Promise<void> {
  await db.change(
    insertInto(
      SubmitBatchTable,
      BATCH_PHASES.map((phase) => ({
        paymentOrderVersionId: submit.versionId,
        sessionId: submit.sessionId,
        batchPhase: phase,
        batchSize: submit.batchSize,
      })),
    ),
  );
}

/** A phase normally has one row. If there are several, the one with the lowest `batchNo` counts (LCK-12). */
export async function lockBatch(
  tx: Transaction,
  paymentOrderVersionId: string,
  batchPhase: BatchPhase,
): Promise<SubmitBatch | null> {
  return tx.lock(SubmitBatch, { paymentOrderVersionId, batchPhase }, 'batchNo');
}

/** The same row, without a lock. */
export function findBatch(db: Db, versionId: string, batchPhase: BatchPhase) {
  return db.maybeOne(
    sql`SELECT ${pick(b, 'batchStatus', 'batchSize', 'ownerTaskId', 'ownerAttempt')} FROM ${b}
         WHERE ${b.paymentOrderVersionId} = ${versionId} AND ${is(b.batchPhase, batchPhase)} ORDER BY ${b.batchNo} LIMIT 1`,
  );
}
export type SeenBatch = NonNullable<Awaited<ReturnType<typeof findBatch>>>;

export async function listBatches(db: Db, versionId: string) {
  return db.many(
    sql`SELECT ${pick(b, 'id', 'batchPhase', 'batchStatus', 'batchSize', 'lastItemId', 'processedCount')},
               ${pick(b, 'lastErrorCode', 'lastErrorMessage')}
          FROM ${b} WHERE ${b.paymentOrderVersionId} = ${versionId} ORDER BY ${b.id}`,
  );
}

/** Cancels the unfinished phases of a submit that was given up, except the release of its locks (PAY-7, LCK-19). */
export async function cancelOpenPhases(db: Db, versionId: string): Promise<void> {
  await db.change(
    sql`UPDATE ${b}
        SET ${assign(b, { batchStatus: 'CANCELLED' })}, ${b.stateVersion} = ${b.stateVersion} + 1,
            ${b.updateTime} = NOW(3)
      WHERE ${b.paymentOrderVersionId} = ${versionId} AND ${isNot(b.batchPhase, 'LOCK_RELEASE')}
        AND ${isNot(b.batchStatus, ENDED_BATCH_STATUSES)}`,
  );
}
