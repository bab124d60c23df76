/**
 * Bill locks for the example, written as a payment submit would write them: under the platform station's guard (STA-9),
 * with the unique key that prevents a second live lock (DEC-12). The example itself runs no payment.
 *
 * All of it can be repeated: `ON DUPLICATE KEY UPDATE x = x` leaves an existing row as it is. The example submit is
 * always attempt 1 of version 1.
 */

import { routeOf } from '../../queues/route.ts';
import { NO_PUSH } from '../../src/domain/ids.ts';
import {
  liveLockKey,
  releasedLockKey,
  type SubmitTaskData,
  submitTaskCode,
  submitTaskKey,
} from '../../src/domain/payments/orders/payment-submit.ts';
import { Activation } from '../../src/domain/tasks/task-status.ts';
import type { Db } from '../../src/store/db.ts';
import { BillLock, PaymentOrderTable, PaymentOrderVersionTable } from '../../src/store/entities/payment.ts';
import { SelectionSessionTable } from '../../src/store/entities/selection.ts';
import { NEW_VERSION } from '../../src/store/payments/orders/payment-orders.ts';
import { insertSubmitBatches, listBatches } from '../../src/store/payments/orders/submit-batches.ts';
import { alias, assign, insertInto, is, pick, sql, tableName } from '../../src/store/statement.ts';
import { lockGuards, platformStationGuard } from '../../src/store/tasks/guards.ts';
import { findTaskByCode, insertTasksIfAbsent } from '../../src/store/tasks/tasks.ts';
import { stopIfWaiting } from '../../src/store/tasks/waiting-tasks.ts';
import { textInSql } from '../../src/store/text-in-sql.ts';
import type { Transaction } from '../../src/store/transaction.ts';

const l = alias(BillLock, 'l');
const locks = alias(BillLock);
const versions = alias(PaymentOrderVersionTable);
const orders = alias(PaymentOrderTable);
const sessions = alias(SelectionSessionTable);

const o = alias(PaymentOrderTable, 'o');
const s = alias(SelectionSessionTable, 's');
const v = alias(PaymentOrderVersionTable, 'v');

export interface BillLockSeed {
  readonly partnerOrgId: string;
  readonly platformStationId: string;
  readonly billYearMonth: string;
}

/** Each partner has one example submit. It is never built and only holds locks. */
const exampleName = (seed: BillLockSeed) => `EXAMPLE-${seed.partnerOrgId}`;
const RELEASE_REASON = 'COMPENSATION_RELEASE';

/** Does nothing if the lock already exists. */
export async function reserveExampleLock(tx: Transaction, seed: BillLockSeed): Promise<void> {
  await lockGuards(tx, [{ key: platformStationGuard(seed.platformStationId) }]);
  const submit = await ensureExampleSubmit(tx, seed);
  const insert = insertInto(BillLock, {
    lockKey: liveKey(seed),
    lockStatus: 'RESERVED',
    platformStationId: seed.platformStationId,
    billYearMonth: seed.billYearMonth,
    partnerOrgId: seed.partnerOrgId,
    paymentOrderId: submit.orderId,
    paymentOrderVersionId: submit.versionId,
    sessionId: submit.sessionId,
    submitAttempt: 1,
    dataVersion: '1',
  });
  await tx.change(sql`${insert} ON DUPLICATE KEY UPDATE ${locks.lockKey} = ${locks.lockKey}`);
}

export async function hasExampleSubmit(db: Db, seed: BillLockSeed): Promise<boolean> {
  const found = await db.maybeOne(
    sql`SELECT ${orders.id} FROM ${orders} WHERE ${orders.orderNo} = ${exampleName(seed)}`,
  );
  return found !== null;
}

interface ExampleSubmit {
  readonly orderId: string;
  readonly versionId: string;
  readonly sessionId: string;
}

/** The inspection would report a lock that has no submit (INV-1). */
async function ensureExampleSubmit(tx: Transaction, seed: BillLockSeed): Promise<ExampleSubmit> {
  // The name is the order's number, the session's unique key and the submit's token. So a repeated call finds its rows.
  const name = exampleName(seed);
  await tx.change(
    sql`${insertInto(PaymentOrderTable, { orderNo: name, partnerOrgId: seed.partnerOrgId, createUserId: 'example' })}
       ON DUPLICATE KEY UPDATE ${orders.orderNo} = ${orders.orderNo}`,
  );
  const insertSession = insertInto(SelectionSessionTable, {
    partnerOrgId: seed.partnerOrgId,
    mode: 'NEW',
    status: 'SUBMITTING',
    creatorUserId: 'example',
    months: '[]',
    activeScopeKey: name,
  });
  await tx.change(
    sql`${insertSession} ON DUPLICATE KEY UPDATE ${sessions.activeScopeKey} = ${sessions.activeScopeKey}`,
  );
  await tx.change(
    sql`INSERT INTO ${tableName(PaymentOrderVersionTable)} (${NEW_VERSION})
     SELECT ${o.id}, ${s.id}, 1, 1, ${name}, 'BUILDING' FROM ${o} JOIN ${s} ON ${s.activeScopeKey} = ${name}
      WHERE ${o.orderNo} = ${name}
     ON DUPLICATE KEY UPDATE ${versions.submitToken} = VALUES(${versions.submitToken})`,
  );
  const submit = await tx.one(
    sql`SELECT ${v.paymentOrderId.as('orderId')}, ${v.id.as('versionId')}, ${pick(v, 'sessionId')}
       FROM ${o} JOIN ${v} ON ${v.paymentOrderId} = ${o.id} AND ${v.targetDataVersion} = 1
      WHERE ${o.orderNo} = ${name}`,
  );
  await linkSessionToSubmit(tx, submit);
  await ensureStoppedBuild(tx, seed.partnerOrgId, submit, name);
  return submit;
}

/** Links the session to the submit, so that it can be cancelled like any other submit, which releases the month. */
async function linkSessionToSubmit(
  tx: Transaction,
  { orderId, versionId, sessionId }: ExampleSubmit,
): Promise<void> {
  await tx.change(
    sql`UPDATE ${s} SET ${s.targetPaymentOrderId} = ${orderId}, ${s.activeSubmitId} = ${versionId}
      WHERE ${s.id} = ${sessionId} AND ${is(s.status, 'SUBMITTING')} AND ${s.activeSubmitId} IS NULL`,
  );
  if ((await listBatches(tx, versionId)).length === 0)
    await insertSubmitBatches(tx, { versionId, sessionId, batchSize: null });
}

/** Every submit in progress must have a task. This one is stopped, as if by an operator, and never runs. */
async function ensureStoppedBuild(
  tx: Transaction,
  partnerOrgId: string,
  { versionId, sessionId }: ExampleSubmit,
  submitToken: string,
): Promise<void> {
  const phase = 'BUILD';
  const data: SubmitTaskData = {
    phase,
    paymentOrderVersionId: versionId,
    sessionId,
    submitAttempt: 1,
    submitToken,
  };
  const taskCode = submitTaskCode(versionId, phase);
  await insertTasksIfAbsent(tx, [
    {
      stage: 'payment-submit',
      taskType: routeOf('payment-submit').taskType,
      taskCode,
      businessKey: submitTaskKey(versionId, phase),
      data,
      partnerOrgId,
      pushId: NO_PUSH,
      maxRetryCount: 3,
    },
  ]);
  const task = await findTaskByCode(tx, taskCode);
  if (task?.activation === Activation.ACTIVE) await stopIfWaiting(tx, task.id);
}

/** The row stays with a changed key, so that the live key is free again (LCK-17). @returns whether a lock was live */
export async function releaseExampleLock(tx: Transaction, seed: BillLockSeed): Promise<boolean> {
  await lockGuards(tx, [{ key: platformStationGuard(seed.platformStationId) }]);
  // `textInSql` builds the key of `releasedLockKey` in SQL, from the columns of the row.
  const releasedCount = await tx.change(
    sql`UPDATE ${l}
       JOIN ${o} ON ${o.id} = ${l.paymentOrderId} AND ${o.orderNo} = ${exampleName(seed)}
        SET ${assign(l, { lockStatus: 'RELEASED' })},
            ${l.lockKey} = ${textInSql(releasedLockKey, l.platformStationId, l.billYearMonth, l.id)},
            ${l.releaseTime} = NOW(3), ${l.releaseReason} = ${RELEASE_REASON}
      WHERE ${l.lockKey} = ${liveKey(seed)}`,
  );
  return releasedCount === 1;
}

export async function isLocked(db: Db, seed: BillLockSeed): Promise<boolean> {
  const row = await db.maybeOne(
    sql`SELECT ${locks.id} FROM ${locks} WHERE ${locks.lockKey} = ${liveKey(seed)}`,
  );
  return row !== null;
}

function liveKey(seed: BillLockSeed): string {
  return liveLockKey(seed.platformStationId, seed.billYearMonth);
}
