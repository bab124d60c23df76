/** The totals of a payment order. Reading them costs a few rows, however many bills the order has (ORD-1). */

import { SESSION_STATUSES } from '../../../domain/payments/orders/payment-submit.ts';
import type { Db } from '../../db.ts';
import { OrderPaidSum, OrderVersionFigures } from '../../entities/order-figures.ts';
import {
  BillLock,
  OrderBill,
  PaymentOrderTable,
  PaymentOrderVersionTable,
  SubmitBatchTable,
} from '../../entities/payment.ts';
import { PaymentFact } from '../../entities/payment-result.ts';
import { SelectionSessionTable } from '../../entities/selection.ts';
import {
  AS,
  alias,
  insertInto,
  is,
  outerAlias,
  pick,
  type RowOf,
  type Statement,
  sql,
} from '../../statement.ts';
import { sumOrderDifferences } from '../differing-bills.ts';
import { countOtherNames } from './order-bill-names.ts';
import { addUp, sumByCompany } from './order-companies.ts';

const batch = alias(SubmitBatchTable, 'batch');
const bill = alias(OrderBill, 'b');
const figures = alias(OrderVersionFigures, 'figures');
const lock = alias(BillLock, 'l');
const order = alias(PaymentOrderTable, 'o');
const paidSum = outerAlias(OrderPaidSum, 'paid_sum');
const paidSums = alias(OrderPaidSum);
const payment = alias(PaymentFact, 'f');
const session = alias(SelectionSessionTable, 's');
const version = alias(PaymentOrderVersionTable, 'v');

const FIGURES = pick(figures, 'months', 'lockCount', 'otherNameCount', 'differingCount', 'differingAmount');
type VersionFigures = RowOf<typeof FIGURES>;

/** The paid amount and the locks are those of all versions. The other figures are those of the published version. */
export async function readOrderFigures(db: Db, orderId: string) {
  const publishedId = await findPublishedId(db, orderId);
  const stored = publishedId === null ? null : await findStoredFigures(db, publishedId);
  const shown = stored ?? (await countBills(db, publishedId));
  return {
    months: shown.months,
    otherNameCount: shown.otherNameCount,
    differing: { bills: shown.differingCount, amount: shown.differingAmount },
    paidAmount: (await sumPayments(db, orderId)).amount,
    locks:
      stored === null
        ? await countLocks(db, orderId, sql`TRUE`)
        : await deriveLocks(db, orderId, publishedId!, stored.lockCount),
    openSessionId: await findOpenSession(db, orderId),
  };
}

/** The version is published, and has taken over the locks of its kept bills. The caller has locked the order. */
export async function storeVersionFigures(
  db: Db,
  orderId: string,
  paymentOrderVersionId: string,
): Promise<{ bills: number; amount: string }> {
  const { companies, months } = await sumByCompany(db, paymentOrderVersionId);
  const counts = await countBills(db, paymentOrderVersionId, months);
  const { held, released } = await countLocks(db, orderId, sql`${version.id} <= ${paymentOrderVersionId}`);
  const row = {
    ...counts,
    paymentOrderVersionId,
    months: JSON.stringify(months),
    companies: JSON.stringify(companies),
    lockCount: held + released,
  };
  await db.changeExactly(1, 'storing the figures of a version', insertInto(OrderVersionFigures, row));
  return addUp(companies);
}

/** Adds the new payments to the order's stored sum. The caller has locked the order, so none can get a lower id later. */
export async function advancePaidSum(db: Db, paymentOrderId: string): Promise<void> {
  const { amount, lastPaymentId } = await sumPayments(db, paymentOrderId);
  if (lastPaymentId === null) return;
  await db.change(
    sql`${insertInto(OrderPaidSum, { paymentOrderId, lastPaymentId, amount })}
        ON DUPLICATE KEY UPDATE ${paidSums.lastPaymentId} = ${lastPaymentId}, ${paidSums.amount} = ${amount}`,
  );
}

/** `lastPaymentId` is null if the stored sum has all payments. */
async function sumPayments(db: Db, orderId: string) {
  // One statement would compare with a column, and MySQL would then read the order's payments from the first.
  const stored = await db.maybeOne(
    sql`SELECT ${pick(paidSum, 'lastPaymentId', 'amount')} FROM ${paidSum} WHERE ${paidSum.paymentOrderId} = ${orderId}`,
  );
  return db.one(
    sql`SELECT COALESCE(SUM(${payment.amount}), 0.00) + CAST(${stored?.amount ?? '0'} AS DECIMAL(30, 2))
               ${AS.text('amount')}, MAX(${payment.id}) ${AS.textOrNull('lastPaymentId')}
          FROM ${payment.by('idx_payment_order')}
         WHERE ${payment.paymentOrderId} = ${orderId} AND ${payment.id} > ${stored?.lastPaymentId ?? '0'}`,
  );
}

async function findPublishedId(db: Db, orderId: string): Promise<string | null> {
  const found = await db.maybeOne(
    sql`SELECT ${pick(version, 'id')} FROM ${order} STRAIGHT_JOIN ${version}
            ON ${version.paymentOrderId} = ${order.id} AND ${version.targetDataVersion} = ${order.currentPublishVersion}
         WHERE ${order.id} = ${orderId}`,
  );
  return found?.id ?? null;
}

function findStoredFigures(db: Db, versionId: string): Promise<VersionFigures | null> {
  return db.maybeOne(
    sql`SELECT ${FIGURES} FROM ${figures} WHERE ${figures.paymentOrderVersionId} = ${versionId}`,
  );
}

async function countBills(
  db: Db,
  versionId: string | null,
  months?: string[],
): Promise<Omit<VersionFigures, 'lockCount'>> {
  if (versionId === null)
    return { months: [], otherNameCount: 0, differingCount: 0, differingAmount: '0.00' };
  const differing = await sumOrderDifferences(db, versionId);
  return {
    months: months ?? (await listMonths(db, versionId)),
    otherNameCount: await countOtherNames(db, versionId),
    differingCount: differing.bills,
    differingAmount: differing.amount,
  };
}

async function listMonths(db: Db, versionId: string): Promise<string[]> {
  const rows = await db.many(
    sql`SELECT DISTINCT ${pick(bill, 'billYearMonth')} FROM ${bill.by('uk_order_bill')}
         WHERE ${bill.paymentOrderVersionId} = ${versionId} ORDER BY ${bill.billYearMonth}`,
  );
  return rows.map((row) => row.billYearMonth);
}

async function countLocks(db: Db, orderId: string, ofVersions: Statement) {
  const { locks, released } = await db.one(
    sql`SELECT COUNT(*) ${AS.text('locks')}, COALESCE(SUM(${is(lock.lockStatus, 'RELEASED')}), 0) ${AS.text('released')}
          FROM ${version.by('uk_order_version')}
          STRAIGHT_JOIN ${lock.by('idx_bill_lock_version')} ON ${lock.paymentOrderVersionId} = ${version.id}
         WHERE ${version.paymentOrderId} = ${orderId} AND ${lock.paymentOrderId} = ${orderId} AND ${ofVersions}`,
  );
  return { held: Number(locks) - Number(released), released: Number(released) };
}

/** Each release adds its locks to the version's phase `LOCK_RELEASE` (LCK-28). Later versions are not published. */
async function deriveLocks(db: Db, orderId: string, publishedId: string, lockCount: number) {
  const { released } = await db.one(
    sql`SELECT COALESCE(SUM(${batch.processedCount}), 0) ${AS.text('released')}
          FROM ${version.by('uk_order_version')}
          STRAIGHT_JOIN ${batch.by('uk_submit_batch')}
             ON ${batch.paymentOrderVersionId} = ${version.id} AND ${is(batch.batchPhase, 'LOCK_RELEASE')}
         WHERE ${version.paymentOrderId} = ${orderId} AND ${version.id} <= ${publishedId}`,
  );
  const later = await countLocks(db, orderId, sql`${version.id} > ${publishedId}`);
  return { held: lockCount - Number(released) + later.held, released: Number(released) + later.released };
}

const OPEN_STATUSES = SESSION_STATUSES.filter((one) => one !== 'PUBLISHED' && one !== 'CANCELLED');

/** The session that revises or submits the order now. */
async function findOpenSession(db: Db, orderId: string): Promise<string | null> {
  const { id } = await db.one(
    sql`SELECT MAX(${session.id}) ${AS.textOrNull('id')} FROM ${order}
          STRAIGHT_JOIN ${session.by('idx_session_invalidated')} ON ${session.partnerOrgId} = ${order.partnerOrgId}
         WHERE ${order.id} = ${orderId} AND ${session.targetPaymentOrderId} = ${orderId}
           AND ${is(session.status, OPEN_STATUSES)} AND ${session.invalidatedFlag} = 0`,
  );
  return id;
}
