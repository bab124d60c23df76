/** The bills of partners' stations, as the preview of a change of number shows them (NUM-2). */
import type { Db } from '../db.ts';
import { PartnerAccount, PartnerBill } from '../entities/income.ts';
import { isInOrder } from '../ledger/in-order-or-failed.ts';
import { AS, alias, pick, type RowOf, sql } from '../statement.ts';

const account = alias(PartnerAccount, 'a');
const bill = alias(PartnerBill, 'b');

const COLUMNS = sql`${pick(account, 'partnerStationNo')}, ${pick(bill, 'billYearMonth', 'paymentStatus')},
  ${isInOrder(bill.id)} ${AS.numeric('isInOrder')}`;
export type NumberedBill = RowOf<typeof COLUMNS>;

/** Oldest first. */
export async function listNumberedBills(
  db: Db,
  partnerOrgId: string,
  stationNos: readonly string[],
): Promise<NumberedBill[]> {
  if (stationNos.length === 0) return [];
  return db.many(
    sql`SELECT ${COLUMNS} FROM ${account.by('uk_partner_account')}
          STRAIGHT_JOIN ${bill.by('uk_partner_bill')} ON ${bill.customerAccountId} = ${account.id}
         WHERE ${account.partnerOrgId} = ${partnerOrgId} AND ${account.partnerStationNo} IN (${stationNos})
           AND ${bill.delFlag} = 0
         ORDER BY ${bill.billYearMonth}`,
  );
}
