/** Finds payments in a confirmed result file that its import has not written yet (TRF-6). */
import type { Db } from '../../db.ts';
import { FileImport, FileImportRow } from '../../entities/import.ts';
import { PaymentListLine } from '../../entities/payment-list.ts';
import { IS_PENDING } from '../../imports/import-rows.ts';
import { alias, is, sql, where } from '../../statement.ts';
import { memberText } from '../../text-in-sql.ts';

const file = alias(FileImport, 'i');
const line = alias(PaymentListLine, 'line');
const row = alias(FileImportRow);

/** Fields of the `ResultRequest` that the import row stores as JSON. */
const REPORTED_BILL = memberText(row.requested, 'orderBillId');
const REPORTED_OUTCOME = memberText(memberText(row.requested, 'report'), 'outcome');

/**
 * Looks for an unfinished import that still has to write a payment of this version's payment list.
 * @param batchNo null for the whole list
 * @returns the id of one such import, or null
 */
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
