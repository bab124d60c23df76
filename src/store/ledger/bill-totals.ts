/** Adds up bills as their list and Today show them (CON-9). */
import type { Db } from '../db.ts';
import { PartnerBill } from '../entities/income.ts';
import { AS, alias, is, sql } from '../statement.ts';
import { outstandingOf } from './worth.ts';

const bill = alias(PartnerBill, 'b');

export async function sumBills(db: Db, ids: readonly string[]) {
  if (ids.length === 0) return { rent: '0.00', unpaid: '0.00', paid: '0.00' };
  return db.one(
    sql`SELECT SUM(${bill.rent}) ${AS.text('rent')}, SUM(${bill.paidAmount}) ${AS.text('paid')},
               SUM(IF(${is(bill.paymentStatus, 'NOT_APPLICABLE')}, 0.00, ${outstandingOf(bill)})) ${AS.text('unpaid')}
          FROM ${bill.by('PRIMARY')} WHERE ${bill.id} IN (${ids})`,
  );
}
