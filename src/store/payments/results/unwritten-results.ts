/** Finds payments that a confirmed file of results reports, but that its import has not reached (TRF-6). */
import type { Db } from '../../db.ts';
import { FileImport, FileImportRow } from '../../entities/import.ts';
import { PaymentListLine } from '../../entities/payment-list.ts';
import { IS_PENDING } from '../../imports/import-rows.ts';
import { alias, is, sql, where } from '../../statement.ts';
import { memberText } from '../../text-in-sql.ts';

const file = alias(FileImport, 'i');
const line = alias(PaymentListLine, 'line');
const row = alias(FileImportRow);

/** Members of the row's `ResultRequest`. */
const REPORTED_BILL = memberText(row.requested, 'orderBillId');
const REPORTED_OUTCOME = memberText(memberText(row.requested, 'report'), 'outcome');

/** @param batchNo null for the whole list @returns the id of one such import */
export async function findUnwrittenPayments(
  db: Db,
  paymentOrderVersionId: string,
  batchNo: number | null,
): Promise<string | null> {
  const found = await db.maybeOne(
    sql`SELECT ${file.id.as('importId')} FROM ${file}
          STRAIGHT_JOIN ${row.by('PRIMARY')} ON ${row.importId} = ${file.id} AND ${IS_PENDING}
          STRAIGHT_JOIN ${line.by('PRIMARY')}
             ON ${line.orderBillId} = CAST(${REPORTED_BILL} AS UNSIGNED)
        ${where([
          sql`${is(file.kind, 'results')} AND ${file.startTime} IS NOT NULL AND ${file.endTime} IS NULL`,
          sql`${REPORTED_OUTCOME} = 'PAID'`,
          sql`${line.paymentOrderVersionId} = ${paymentOrderVersionId}`,
          batchNo === null ? null : sql`${line.batchNo} = ${batchNo}`,
        ])} LIMIT 1`,
  );
  return found?.importId ?? null;
}
