/** Finds the few bills of a verification that can have a warning, so that only their accounts are read (OWE-18). */
import { ItemState } from '../../domain/bulk/bulk-action.ts';
import type { Db } from '../db.ts';
import { BulkActionItem } from '../entities/bulk.ts';
import { DifferingVerification } from '../entities/differing-bill.ts';
import { PartnerBill } from '../entities/income.ts';
import { wasAsked } from '../ledger/chosen-sides.ts';
import { alias, is, pick, sql } from '../statement.ts';

const bill = alias(PartnerBill, 'b');
const despite = alias(DifferingVerification, 'v');
const item = alias(BulkActionItem, 'i');
const later = alias(PartnerBill, 'later');

const HAS_LATER_DIFFERENCE = sql`(SELECT 1 FROM ${later.by('uk_partner_bill')}
  STRAIGHT_JOIN ${despite} ON ${despite.partnerBillId} = ${later.id}
  WHERE ${later.customerAccountId} = ${bill.customerAccountId} AND ${later.billYearMonth} > ${bill.billYearMonth} LIMIT 1) IS NOT NULL`;

export async function listDoubtfulBills(db: Db, actionId: string): Promise<string[]> {
  const rows = await db.many(
    sql`SELECT ${pick(bill, 'id')} FROM ${item.by('PRIMARY')}
        STRAIGHT_JOIN ${bill.by('PRIMARY')} ON ${bill.id} = ${item.partnerBillId}
         WHERE ${item.actionId} = ${actionId} AND ${is(item.state, ItemState.PENDING)}
           AND IF(${is(bill.paymentBasis, 'RENT')}, ${is(item.differenceStatus, 'MISMATCHED')} OR ${HAS_LATER_DIFFERENCE}, ${wasAsked(bill)})
         ORDER BY ${item.itemNo}`,
  );
  return rows.map(({ id }) => id);
}

/** @param billIds bills that do not differ from ours by their amounts; any bill that does can have a warning */
export async function listDoubtfulAmong(db: Db, billIds: readonly string[]): Promise<string[]> {
  if (billIds.length === 0) return [];
  const rows = await db.many(
    sql`SELECT ${pick(bill, 'id')} FROM ${bill.by('PRIMARY')}
         WHERE ${bill.id} IN (${billIds}) AND IF(${is(bill.paymentBasis, 'RENT')}, ${HAS_LATER_DIFFERENCE}, ${wasAsked(bill)})`,
  );
  return rows.map(({ id }) => id);
}
