/** Reads a payment list as payments: one for each payment reference, with all lines that have it (LST-13). */

import type { Db } from '../../db.ts';
import { PaymentTransfer } from '../../entities/payment-batch.ts';
import { PaymentListLine } from '../../entities/payment-list.ts';
import { AS, alias, outerAlias, pick, type RowOf, sql } from '../../statement.ts';
import { referenceOf } from './payment-list-lines.ts';

const line = alias(PaymentListLine, 'line');
const transfer = outerAlias(PaymentTransfer, 't');

/** A transfer has the reference of its first line. A line without a transfer is a payment by itself. */
const IS_FIRST_LINE = sql`${line.reference} = ${referenceOf(line)}`;

export interface ListCompanies {
  readonly versionId: string;
  readonly companyIds: readonly string[];
}

/** A payment's place in its list: that of its first line. */
export interface PaymentPlace {
  readonly projectCompanyId: string;
  readonly orderBillId: string;
}

const linesOf = ({ versionId, companyIds }: ListCompanies) =>
  sql`${line.paymentOrderVersionId} = ${versionId} AND ${line.projectCompanyId} IN (${companyIds})`;

/** Reads every line of these companies. */
export async function countPayments(db: Db, part: ListCompanies): Promise<number> {
  const { payments } = await db.one(
    sql`SELECT COUNT(*) ${AS.text('payments')} FROM ${line.by('idx_list_line_company')}
         WHERE ${linesOf(part)} AND ${IS_FIRST_LINE}`,
  );
  return Number(payments);
}

const PAYMENT_COLUMNS = sql`${pick(line, 'reference', 'projectCompanyId', 'orderBillId')}, ${pick(transfer, 'purpose')}`;
export type PaymentHead = RowOf<typeof PAYMENT_COLUMNS>;

/** In the order of the list's file. */
export function listPaymentsAfter(
  db: Db,
  part: ListCompanies,
  after: PaymentPlace,
  limit: number,
): Promise<PaymentHead[]> {
  return db.many(
    sql`SELECT ${PAYMENT_COLUMNS} FROM ${line.by('idx_list_line_company')}
          LEFT JOIN ${transfer.by('uk_transfer_reference')} ON ${transfer.reference} = ${line.transferReference}
         WHERE ${linesOf(part)} AND ${IS_FIRST_LINE}
           AND (${line.projectCompanyId} > ${after.projectCompanyId}
                OR (${line.projectCompanyId} = ${after.projectCompanyId} AND ${line.orderBillId} > ${after.orderBillId}))
         ORDER BY ${line.projectCompanyId}, ${line.orderBillId} LIMIT ${limit}`,
  );
}
