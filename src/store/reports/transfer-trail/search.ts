/** Finds the transfers that a payment reference or a bank's serial number names (TRL-1, TRL-2). */
import { SUM_KEY } from '../../../domain/bank/candidate.ts';
import type { TrailSearch } from '../../../domain/reports/transfer-trail/search.ts';
import type { Db } from '../../db.ts';
import { BankLine, JournalLine } from '../../entities/bank.ts';
import { OrderBill, PaymentOrderVersionTable } from '../../entities/payment.ts';
import { PaymentTransfer } from '../../entities/payment-batch.ts';
import { PaymentListLine } from '../../entities/payment-list.ts';
import { PaymentFailure } from '../../entities/payment-result.ts';
import { UnmatchedResult } from '../../entities/unmatched-result.ts';
import { referenceOf } from '../../payments/lists/payment-list-lines.ts';
import { AS, alias, outerAlias, pick, type RowOf, sql } from '../../statement.ts';

const bankLine = alias(BankLine, 'b');
const bill = alias(OrderBill, 'o');
const failure = alias(PaymentFailure, 'x');
const entry = alias(JournalLine, 'j');
const line = alias(PaymentListLine, 'l');
const result = alias(UnmatchedResult, 'u');
const transfer = outerAlias(PaymentTransfer, 't');
const version = alias(PaymentOrderVersionTable, 'v');

/** The columns in which a bank's number may stand, each with its indexes. */
const BANK_NUMBERS = [
  {
    name: 'serialNo',
    results: result.by('idx_unmatched_serial'),
    lines: bankLine.by('idx_bank_line_serial'),
  },
  {
    name: 'voucherNo',
    results: result.by('idx_unmatched_voucher'),
    lines: bankLine.by('idx_bank_line_voucher'),
  },
] as const;

/** Some banks write the same serial number, such as 0, on many statement lines. */
const STATEMENT_LINES_MAX = 50;

const MATCH = sql`${pick(line, 'reference', 'householdName', 'platformStationNo')}, ${pick(transfer, 'purpose')},
  COALESCE(${transfer.amount}, ${line.amount}) ${AS.text('amount')},
  EXISTS (SELECT 1 FROM ${bill.by('PRIMARY')} STRAIGHT_JOIN ${failure.by('idx_payment_failure_bill')}
    ON ${failure.partnerBillId} = ${bill.partnerBillId} AND ${failure.orderBillId} = ${bill.id}
    WHERE ${bill.id} = ${line.orderBillId}) ${AS.numeric('failed')}`;
type Match = Omit<RowOf<typeof MATCH>, 'failed'> & { readonly hasFailed: boolean };

/** A line of a payment list without a transfer counts as a transfer. `hasMore`: not all transfers that fit are listed. */
export async function listMatchingTransfers(
  db: Db,
  { references, serialNos }: TrailSearch,
  limit: number,
): Promise<{ matches: Match[]; hasMore: boolean }> {
  const named = await db.many(
    sql`SELECT ${referenceOf(line)} ${AS.text('reference')} FROM ${line.by('uk_list_line_reference')}
         WHERE ${line.reference} IN (${references})`,
  );
  const byNumber = [];
  if (named.length === 0)
    for (const column of BANK_NUMBERS)
      byNumber.push(await findByBankNumber(db, column, serialNos, limit + 1));
  const found = [...named, ...byNumber.flatMap((one) => one.found)];
  const isCut = byNumber.some((one) => one.isCut);
  const distinct = [...new Set(found.flatMap(({ reference }) => reference ?? []))];
  const rows = await db.many(
    sql`SELECT ${MATCH} FROM ${line.by('uk_list_line_reference')}
          LEFT JOIN ${transfer.by('uk_transfer_reference')} ON ${transfer.reference} = ${line.reference}
         WHERE ${line.reference} IN (${distinct.slice(0, limit)}) ORDER BY ${line.orderBillId}`,
  );
  const matches = rows.map(({ failed, ...row }) => ({ ...row, hasFailed: Number(failed) === 1 }));
  return { matches, hasMore: isCut || distinct.length > limit };
}

type Found = { readonly reference: string | null };

async function findByBankNumber(
  db: Db,
  { name, results, lines }: (typeof BANK_NUMBERS)[number],
  serialNos: readonly string[],
  limit: number,
): Promise<{ found: Found[]; isCut: boolean }> {
  const found: Found[] = await db.many(
    sql`SELECT DISTINCT ${referenceOf(line)} ${AS.text('reference')} FROM ${results}
          STRAIGHT_JOIN ${line.by('PRIMARY')} ON ${line.orderBillId} = ${result.orderBillId}
         WHERE ${result[name]} IN (${serialNos}) LIMIT ${limit}`,
  );
  const bankLines = await db.many(
    sql`SELECT ${pick(bankLine, 'subject', 'matchId', 'decidedBy')} FROM ${lines}
         WHERE ${bankLine[name]} IN (${serialNos}) LIMIT ${STATEMENT_LINES_MAX + 1}`,
  );
  for (const { subject, matchId, decidedBy } of bankLines) {
    // A clerk's match overrules the subject that the matching has assumed.
    if (matchId !== null && (decidedBy !== null || subject === null))
      found.push(...(await listOfMatch(db, matchId, limit)));
    else if (SUM_KEY.test(subject ?? '')) found.push(...(await listOfSum(db, subject!, limit)));
    else found.push({ reference: subject });
  }
  return { found, isCut: bankLines.length > STATEMENT_LINES_MAX };
}

function listOfMatch(db: Db, matchId: string, limit: number): Promise<Found[]> {
  return db.many(
    sql`SELECT DISTINCT ${pick(entry, 'reference')} FROM ${entry.by('idx_journal_match')}
         WHERE ${entry.matchId} = ${matchId} LIMIT ${limit}`,
  );
}

/** The transfers of a batch, or a company's lines in a list without payees. */
function listOfSum(db: Db, sumKey: string, limit: number): Promise<Found[]> {
  const [versionId, companyId, batchNo] = sumKey.split('-') as [string, string, string];
  if (batchNo === '0')
    return db.many(
      sql`SELECT ${pick(line, 'reference')} FROM ${line.by('idx_list_line_company')}
           WHERE ${line.paymentOrderVersionId} = ${versionId} AND ${line.projectCompanyId} = ${companyId} LIMIT ${limit}`,
    );
  return db.many(
    sql`SELECT ${pick(transfer, 'reference')} FROM ${version.by('PRIMARY')} STRAIGHT_JOIN ${transfer.by('PRIMARY')}
            ON ${transfer.paymentOrderId} = ${version.paymentOrderId} AND ${transfer.batchNo} = ${Number(batchNo)}
         WHERE ${version.id} = ${versionId} LIMIT ${limit}`,
  );
}
