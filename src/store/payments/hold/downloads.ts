/** Reads which downloads of payment lists and bank files the database knows (HLD-10). */

import {
  type LastDownload,
  RECENT_DOWNLOAD_DAYS,
  type ReceivedFile,
} from '../../../domain/payments/hold/data-gap.ts';
import type { Db } from '../../db.ts';
import { OperationAudit } from '../../entities/engine.ts';
import { PaymentOrderTable, PaymentOrderVersionTable } from '../../entities/payment.ts';
import { PaymentListCompany } from '../../entities/payment-list.ts';
import type { StoredGap } from '../../installation/data-gaps.ts';
import { isoInstant } from '../../instant.ts';
import { alias, is, pick, type Statement, sql } from '../../statement.ts';
import { memberText, toDatetime } from '../../text-in-sql.ts';
import type { Batch } from '../lists/batches.ts';

const audit = alias(OperationAudit, 'a');
const company = alias(PaymentListCompany, 'c');
const entry = alias(OperationAudit, 'entry');
const order = alias(PaymentOrderTable, 'o');
const version = alias(PaymentOrderVersionTable, 'v');

interface DownloadEntry {
  readonly id: string;
  readonly orderNo: string;
  readonly actor: string;
  readonly createTime: string;
  readonly afterState: {
    amount: string;
    batchNo?: number;
    paymentOrderVersionId?: string;
    projectCompanyName?: string | null;
  };
}

const DOWNLOADS = ['PAYMENT_LIST_DOWNLOAD', 'PAYMENT_BATCH_DOWNLOAD'] as const;

/** A list with masked numbers cannot be paid, so its entry is no download (PYT-6). */
function isNotMasked({ afterState }: typeof audit): Statement {
  return sql`NOT (${memberText(afterState, 'hasWholeNumbers')} <=> 'false')`;
}

function lastIdOf(action: (typeof DOWNLOADS)[number] | 'DATA_GAP_ANSWER' | 'PAYMENTS_HOLD'): Statement {
  return sql`COALESCE((SELECT ${entry.id} FROM ${entry.by('idx_audit_action')}
    WHERE ${is(entry.action, action)} AND ${isNotMasked(entry)} ORDER BY ${entry.action} DESC, ${entry.id} DESC LIMIT 1), 0)`;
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

export function findLastListDownload(
  db: Db,
  paymentOrderId: string,
): Promise<{ actor: string; time: string } | null> {
  return db.maybeOne(
    sql`SELECT ${pick(audit, 'actor')}, ${audit.createTime.as('time')} FROM ${audit.by('idx_audit_target')}
         WHERE ${audit.target} = ${paymentOrderId} AND ${is(audit.action, 'PAYMENT_LIST_DOWNLOAD')} AND ${isNotMasked(audit)}
         ORDER BY ${audit.id} DESC LIMIT 1`,
  );
}

export interface FileDownload {
  readonly downloadedBy: string;
  readonly downloadTime: string;
}

/** Of all versions of the order, newest first. */
export function listDownloadsOfLists(db: Db, paymentOrderId: string) {
  return db.many<Pick<DownloadEntry, 'actor' | 'createTime' | 'afterState'>>(
    sql`SELECT ${pick(audit, 'actor', 'createTime', 'afterState')} FROM ${audit.by('idx_audit_target')}
         WHERE ${audit.target} = ${paymentOrderId} AND ${is(audit.action, 'PAYMENT_LIST_DOWNLOAD')} AND ${isNotMasked(audit)}
         ORDER BY ${audit.id} DESC`,
  );
}

/** @returns by batch number, the last download of a payment list that has the batch's payments */
export async function findListDownloadsOfBatches(
  db: Db,
  paymentOrderId: string,
  batches: readonly Pick<Batch, 'batchNo' | 'paymentOrderVersionId' | 'projectCompanyName'>[],
): Promise<Map<number, FileDownload>> {
  const entries = await listDownloadsOfLists(db, paymentOrderId);
  const found = new Map<number, FileDownload>();
  for (const { batchNo, paymentOrderVersionId, projectCompanyName: name } of batches) {
    const last = entries.find(
      ({ afterState: list }) =>
        list.paymentOrderVersionId === paymentOrderVersionId && (list.projectCompanyName ?? name) === name,
    );
    if (last !== undefined) found.set(batchNo, { downloadedBy: last.actor, downloadTime: last.createTime });
  }
  return found;
}

/** Whether anybody but this client has downloaded a list or bank file in the time before the gap. */
export async function hasOtherDownloader(
  db: Db,
  client: string,
  { missingSince }: StoredGap,
): Promise<boolean> {
  const found = await db.maybeOne(
    sql`SELECT ${pick(audit, 'id')} FROM ${audit.by('idx_audit_action')}
         WHERE ${is(audit.action, DOWNLOADS)} AND ${audit.actor} <> ${client} AND ${isNotMasked(audit)}
           AND ${audit.createTime} > CAST(${toDatetime(missingSince)} AS DATETIME(3)) - INTERVAL ${RECENT_DOWNLOAD_DAYS} DAY LIMIT 1`,
  );
  return found !== null;
}

/**
 * Whether this client's download of the file was recorded before the gap. Any other download may be of a file that has
 * the same number, but was made again after the loss.
 */
export async function isDownloadKnown(
  db: Db,
  file: ReceivedFile,
  client: string,
  gap: StoredGap,
): Promise<boolean> {
  if ('batchNo' in file) {
    const own = await listOwnDownloads(db, file.paymentOrderId, client, gap);
    return own.some(({ batchNo }) => batchNo === file.batchNo);
  }
  const all = await db.many(
    sql`SELECT ${pick(version, 'paymentOrderId')}, ${pick(company, 'projectCompanyId', 'projectCompanyName', 'awaitsDownload')}
          FROM ${company} JOIN ${version} ON ${version.id} = ${company.paymentOrderVersionId}
         WHERE ${company.paymentOrderVersionId} = ${file.paymentOrderVersionId}`,
  );
  const named = all.filter(({ projectCompanyId: id }) => (file.projectCompanyId ?? id) === id);
  if (named.length === 0) return false;
  const own = (await listOwnDownloads(db, named[0]!.paymentOrderId, client, gap)).filter(
    ({ paymentOrderVersionId }) => paymentOrderVersionId === file.paymentOrderVersionId,
  );
  return named.every(
    ({ projectCompanyName: name, awaitsDownload }) =>
      awaitsDownload === 0 && own.some(({ projectCompanyName }) => (projectCompanyName ?? name) === name),
  );
}

/** Nothing is downloaded while a gap is open. An answer or a hold closes it, and later downloads are left out. */
async function listOwnDownloads(
  db: Db,
  orderId: string,
  client: string,
  { isOpen }: StoredGap,
): Promise<DownloadEntry['afterState'][]> {
  const isBeforeGap = isOpen
    ? sql`TRUE`
    : sql`${audit.id} < GREATEST(${lastIdOf('DATA_GAP_ANSWER')}, ${lastIdOf('PAYMENTS_HOLD')})`;
  const rows = await db.many<Pick<DownloadEntry, 'afterState'>>(
    sql`SELECT ${pick(audit, 'afterState')} FROM ${audit.by('idx_audit_target')}
         WHERE ${audit.target} = ${orderId} AND ${is(audit.action, DOWNLOADS)} AND ${audit.actor} = ${client} AND ${isBeforeGap}`,
  );
  return rows.map(({ afterState }) => afterState);
}
