/** Writes and reads the names that the bills of an order keep (LST-7). */

import type { Db } from '../../db.ts';
import { PartnerBill } from '../../entities/income.ts';
import { OrderBill } from '../../entities/payment.ts';
import { OrderBillNames } from '../../entities/payment-list.ts';
import {
  itsCompanyIn,
  itsHouseholdIn,
  itsPartnerHousehold,
  joinByPlatformStation,
} from '../../lists/names.ts';
import { payeeIdOf, payingAccountIdOf } from '../../payees/in-force.ts';
import { AS, alias, columnNames, outerAlias, type Statement, sql, tableName } from '../../statement.ts';
import { ownerIdOf } from '../../stations/periods.ts';

const bill = alias(OrderBill, 'o');
const partnerBill = alias(PartnerBill, 'partner_bill');
export const keptNames = outerAlias(OrderBillNames, 'kept_names');

/**
 * Copies the owner, the company and the rent of each bill's month, for the version's bills on these stations.
 * @param withAccounts also the versions of their bank accounts that are in force (PYT-3)
 */
export async function keepNames(
  db: Db,
  versionId: string,
  stationIds: readonly string[],
  billCount: number,
  withAccounts = false,
): Promise<void> {
  if (billCount === 0) return;
  const company = itsCompanyIn(bill.billYearMonth);
  const accounts = withAccounts
    ? sql`${payeeIdOf(bill.platformStationId, bill.billYearMonth)}, ${payingAccountIdOf(company.id)}`
    : sql`NULL, NULL`;
  await db.changeExactly(
    billCount,
    'keeping the names of order bills',
    sql`INSERT INTO ${tableName(OrderBillNames)}
          (${columnNames(OrderBillNames, 'orderBillId', 'paymentOrderVersionId', 'householdName')},
           ${columnNames(OrderBillNames, 'partnerHouseholdName', 'projectCompanyId', 'projectCompanyName', 'ownerId')},
           ${columnNames(OrderBillNames, 'payeeId', 'payingAccountId', 'rent')})
        SELECT ${bill.id}, ${bill.paymentOrderVersionId}, ${itsHouseholdIn(bill.billYearMonth)}, ${itsPartnerHousehold},
               ${company.id}, ${company.name}, ${ownerIdOf(bill.platformStationId, bill.billYearMonth)}, ${accounts},
               (SELECT ${partnerBill.rent} FROM ${partnerBill} WHERE ${partnerBill.id} = ${bill.partnerBillId})
          FROM ${bill.by('uk_order_bill')} ${joinByPlatformStation(bill.partnerOrgId, bill.platformStationId)}
         WHERE ${bill.paymentOrderVersionId} = ${versionId} AND ${bill.platformStationId} IN (${stationIds})`,
  );
}

export function joinKeptNames(orderBillId: Statement): Statement {
  return sql`LEFT JOIN ${keptNames} ON ${keptNames.orderBillId} = ${orderBillId}`;
}

/** A bill that an earlier release has built may have no kept names. */
export function keptOr(kept: Statement, current: Statement): Statement {
  return sql`IF(${keptNames.orderBillId} IS NULL, ${current}, ${kept})`;
}

/** The number of the version's bills for which the partner had pushed another name. */
export async function countOtherNames(db: Db, versionId: string): Promise<number> {
  const { bills } = await db.one(
    sql`SELECT COUNT(*) ${AS.text('bills')} FROM ${keptNames.by('idx_order_bill_names_partner')}
         WHERE ${keptNames.paymentOrderVersionId} = ${versionId} AND ${keptNames.partnerHouseholdName} IS NOT NULL`,
  );
  return Number(bills);
}
