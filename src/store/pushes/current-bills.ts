/** Reads the partner's bills that a new push would replace (STA-10). */
import { BILL_CONTENT } from '../../domain/ledger/verification.ts';
import type { Db } from '../db.ts';
import { PartnerAccount, PartnerBill } from '../entities/income.ts';
import { hasBillsOfMonths } from '../ledger/billed-months.ts';
import { alias, type Picked, pick, sql } from '../statement.ts';

const account = alias(PartnerAccount, 'a');
const bill = alias(PartnerBill, 'b');

export type CurrentBill = Picked<typeof account, 'partnerStationNo'> &
  Picked<
    typeof bill,
    | 'id'
    | 'billYearMonth'
    | 'dataVersion'
    | 'partnerQueryStatus'
    | 'paymentStatus'
    | 'ourAmounts'
    | 'raisedTo'
    | 'cutTo'
    | (typeof BILL_CONTENT)[number]
  >;

/** The bills of these stations in any of these months. Pass at most a few hundred stations at a time. */
export async function listCurrentBills(
  db: Db,
  partnerOrgId: string,
  stationNos: readonly string[],
  months: readonly string[],
): Promise<CurrentBill[]> {
  if (stationNos.length === 0 || !(await hasBillsOfMonths(db, partnerOrgId, months))) return [];
  return db.many(
    sql`SELECT ${pick(account, 'partnerStationNo')}, ${pick(bill, 'id', 'billYearMonth', 'dataVersion', 'partnerQueryStatus')},
               ${pick(bill, ...BILL_CONTENT, 'paymentStatus', 'ourAmounts', 'raisedTo', 'cutTo')}
          FROM ${account.by('uk_partner_account')}
          STRAIGHT_JOIN ${bill.by('uk_partner_bill')} ON ${bill.customerAccountId} = ${account.id}
         WHERE ${account.partnerOrgId} = ${partnerOrgId} AND ${account.partnerStationNo} IN (${stationNos})
           AND ${bill.billYearMonth} IN (${months}) AND ${bill.delFlag} = 0`,
  );
}
