/** Finds the few bills of a verification that can have a warning, so that only their accounts are read (OWE-18). */
import { ItemState } from '../../domain/bulk/bulk-action.ts';
import { inSteps } from '../../domain/in-steps.ts';
import type { Db } from '../db.ts';
import { BulkActionItem } from '../entities/bulk.ts';
import { DifferingVerification } from '../entities/differing-bill.ts';
import { PartnerBill } from '../entities/income.ts';
import { wasAsked } from '../ledger/chosen-sides.ts';
import { AS, alias, is, type Picked, pick, sql } from '../statement.ts';

const bill = alias(PartnerBill, 'b');
const despite = alias(DifferingVerification, 'v');
const item = alias(BulkActionItem, 'i');

const ACCOUNTS_AT_ONCE = 2_000;
const CANDIDATE = pick(bill, 'id', 'customerAccountId', 'billYearMonth', 'paymentBasis');

interface Candidate
  extends Picked<typeof bill, 'id' | 'customerAccountId' | 'billYearMonth' | 'paymentBasis'> {
  /** 1 if the bill can have a warning whatever its later months are. */
  readonly isDoubtful: number | string | null;
}

export async function listDoubtfulBills(db: Db, actionId: string): Promise<string[]> {
  const candidates = await db.many(
    sql`SELECT ${CANDIDATE},
               IF(${is(bill.paymentBasis, 'RENT')}, ${is(item.differenceStatus, 'MISMATCHED')}, ${wasAsked(bill)}) ${AS.numericOrNull('isDoubtful')}
          FROM ${item.by('PRIMARY')} STRAIGHT_JOIN ${bill.by('PRIMARY')} ON ${bill.id} = ${item.partnerBillId}
         WHERE ${item.actionId} = ${actionId} AND ${is(item.state, ItemState.PENDING)} ORDER BY ${item.itemNo}`,
  );
  return keepDoubtful(db, candidates);
}

/** @param billIds bills that do not differ from ours by their amounts; any bill that does can have a warning */
export async function listDoubtfulAmong(db: Db, billIds: readonly string[]): Promise<string[]> {
  if (billIds.length === 0) return [];
  const candidates = await db.many(
    sql`SELECT ${CANDIDATE}, IF(${is(bill.paymentBasis, 'RENT')}, 0, ${wasAsked(bill)}) ${AS.numericOrNull('isDoubtful')}
          FROM ${bill.by('PRIMARY')} WHERE ${bill.id} IN (${billIds})`,
  );
  return keepDoubtful(db, candidates);
}

/**
 * A `RENT` bill is also doubtful if a later month was verified despite a difference. That is asked with a constant
 * month, because a subquery for each bill would read all months of its account.
 */
async function keepDoubtful(db: Db, candidates: readonly Candidate[]): Promise<string[]> {
  const doubtful = new Set(candidates.filter(({ isDoubtful }) => Number(isDoubtful) === 1));
  const others = candidates.filter((one) => one.paymentBasis === 'RENT' && !doubtful.has(one));
  for (const [month, ofMonth] of Map.groupBy(others, (one) => one.billYearMonth))
    for (const some of inSteps(ofMonth, ACCOUNTS_AT_ONCE)) {
      const rows = await db.many(
        sql`SELECT DISTINCT ${pick(bill, 'customerAccountId')} FROM ${bill.by('uk_partner_bill')}
              STRAIGHT_JOIN ${despite} ON ${despite.partnerBillId} = ${bill.id}
             WHERE ${bill.customerAccountId} IN (${some.map((one) => one.customerAccountId)}) AND ${bill.billYearMonth} > ${month}`,
      );
      const accountIds = new Set(rows.map((row) => row.customerAccountId));
      for (const one of some) if (accountIds.has(one.customerAccountId)) doubtful.add(one);
    }
  return candidates.filter((one) => doubtful.has(one)).map(({ id }) => id);
}
