/**
 * Defines how much of a bill's pre-rent counts against its station's deductions (VER-19). A correction can lower this
 * amount, but only its verification raises it. Until then, the amount that counted before the correction is kept among
 * the bill's previous values, as `countedPreRent`.
 */
import type { Db } from '../db.ts';
import { PartnerBill } from '../entities/income.ts';
import { alias, type Columns, is, pick, type Statement, sql } from '../statement.ts';

const judged = alias(PartnerBill, 'b');

type BillColumns = Columns<
  'preRent' | 'deductionAmount' | 'previousValues' | 'partnerQueryStatus' | 'rejectedBy' | 'lostVerification'
>;

const PATH = sql`'$.countedPreRent'`;

/** CNY. A rejected bill still covers its own deduction, so that the rejection holds no other month for it. */
export function countedPreRentOf(bill: BillColumns): Statement {
  const pushed = sql`COALESCE(${bill.preRent}, 0)`;
  // Also true after a push, or a change of our own bill, has ended the rejection.
  const wasLastRejected = sql`${bill.rejectedBy} IS NOT NULL AND ${bill.lostVerification} IS NULL
    AND NOT ${bill.partnerQueryStatus} <=> 'VERIFIED'`;
  return sql`LEAST(${pushed},
    COALESCE(CAST(JSON_UNQUOTE(JSON_EXTRACT(${bill.previousValues}, ${PATH})) AS DECIMAL(18, 2)), ${pushed}),
    IF(${wasLastRejected}, COALESCE(${bill.deductionAmount}, 0), ${pushed}))`;
}

/** The previous values for a push that overwrites `bill`, with the limit if the push has more pre-rent than counts. */
export function withPreRentLimit(
  previous: Statement,
  bill: BillColumns,
  pushedPreRent: Statement,
): Statement {
  const counted = countedPreRentOf(bill);
  return sql`IF(${pushedPreRent} > ${counted}, JSON_SET(${previous}, ${PATH}, CAST(${counted} AS CHAR)), ${previous})`;
}

/** The assignment with which a verification lets the whole pre-rent count. */
export function liftPreRentLimit(bill: Columns<'previousValues'>): Statement {
  return sql`${bill.previousValues} = JSON_REMOVE(${bill.previousValues}, ${PATH})`;
}

/** Those of the bills whose counted pre-rent this verdict may change. Call it before the verdict is written. */
export async function listBillsChangedByVerdict(
  db: Db,
  partnerBillIds: readonly string[],
  verdict: string,
): Promise<string[]> {
  const limit =
    verdict === 'VERIFIED' ? countedPreRentOf(judged) : sql`COALESCE(${judged.deductionAmount}, 0)`;
  const rows = await db.many(sql`SELECT ${pick(judged, 'id')} FROM ${judged.by('PRIMARY')}
    WHERE ${judged.id} IN (${partnerBillIds}) AND ${is(judged.paymentBasis, 'RENT')} AND ${judged.preRent} > ${limit}`);
  return rows.map(({ id }) => id);
}
