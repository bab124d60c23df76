/** Reads which downloads of payment lists and bank files the database knows (HLD-10). */

import type { LastDownload, ReceivedFile } from '../../../domain/payments/hold/data-gap.ts';
import type { Db } from '../../db.ts';
import { OperationAudit } from '../../entities/engine.ts';
import { PaymentOrderTable } from '../../entities/payment.ts';
import { PaymentBatch } from '../../entities/payment-batch.ts';
import { PaymentListCompany } from '../../entities/payment-list.ts';
import { isoInstant } from '../../instant.ts';
import { alias, is, pick, type Statement, sql } from '../../statement.ts';

const audit = alias(OperationAudit, 'a');
const batch = alias(PaymentBatch, 'b');
const company = alias(PaymentListCompany, 'c');
const entry = alias(OperationAudit, 'entry');
const order = alias(PaymentOrderTable, 'o');

interface DownloadEntry {
  readonly id: string;
  readonly orderNo: string;
  readonly actor: string;
  readonly createTime: string;
  readonly afterState: { amount: string; batchNo?: number; paymentOrderVersionId?: string };
}

function lastIdOf(action: 'PAYMENT_LIST_DOWNLOAD' | 'PAYMENT_BATCH_DOWNLOAD'): Statement {
  return sql`COALESCE((SELECT MAX(${entry.id}) FROM ${entry.by('idx_audit_action')} WHERE ${is(entry.action, action)}), 0)`;
}

export async function findLastDownload(db: Db): Promise<LastDownload | null> {
  const row = await db.maybeOne<DownloadEntry>(
    sql`SELECT ${pick(order, 'id', 'orderNo')}, ${pick(audit, 'actor', 'createTime', 'afterState')}
          FROM ${audit} STRAIGHT_JOIN ${order} ON ${order.id} = CAST(${audit.target} AS UNSIGNED)
         WHERE ${audit.id} = GREATEST(${lastIdOf('PAYMENT_LIST_DOWNLOAD')}, ${lastIdOf('PAYMENT_BATCH_DOWNLOAD')})`,
  );
  if (row === null) return null;
  const { amount, batchNo = null, paymentOrderVersionId = null } = row.afterState;
  return {
    kind: batchNo === null ? 'PAYMENT_LIST' : 'BANK_FILE',
    paymentOrderId: row.id,
    orderNo: row.orderNo,
    paymentOrderVersionId: batchNo === null ? paymentOrderVersionId : null,
    batchNo,
    amount,
    downloadedBy: row.actor,
    time: isoInstant(row.createTime),
  };
}

/** False if the list is missing, and also if only the record of its download is. */
export async function isDownloadKnown(db: Db, file: ReceivedFile): Promise<boolean> {
  if ('batchNo' in file) {
    const found = await db.maybeOne(
      sql`SELECT ${pick(batch, 'downloads')} FROM ${batch}
           WHERE ${batch.paymentOrderId} = ${file.paymentOrderId} AND ${batch.batchNo} = ${file.batchNo}`,
    );
    return found !== null && found.downloads > 0;
  }
  const all = await db.many(
    sql`SELECT ${pick(company, 'projectCompanyId', 'awaitsDownload')} FROM ${company}
         WHERE ${company.paymentOrderVersionId} = ${file.paymentOrderVersionId}`,
  );
  const named = all.filter(({ projectCompanyId: id }) => (file.projectCompanyId ?? id) === id);
  return named.length > 0 && named.every(({ awaitsDownload }) => awaitsDownload === 0);
}
