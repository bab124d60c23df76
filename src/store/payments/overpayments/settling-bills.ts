/** Reads bills with everything that decides about a settlement. This stays true while their station's guard is locked. */

import { RESULTS_NEEDING_APPROVAL } from '../../../domain/ledger/proposal-check.ts';
import { readObstacles } from '../../../domain/obstacles/obstacles.ts';
import type { SettlingBill } from '../../../domain/payments/overpayments/overpayment.ts';
import type { Db } from '../../db.ts';
import { PartnerAccount, PartnerBill } from '../../entities/income.ts';
import { StationMappingTable } from '../../entities/partner.ts';
import { OrderBillNames } from '../../entities/payment-list.ts';
import { PaymentFact } from '../../entities/payment-result.ts';
import { PushedRow } from '../../entities/push.ts';
import { payableValueOf } from '../../ledger/worth.ts';
import { householdOf } from '../../lists/names.ts';
import { lookUpObstacles } from '../../obstacles/look-ups.ts';
import { AS, alias, is, outerAlias, pick, type Statement, sql } from '../../statement.ts';
import { formerNameOf, ownerIdOf } from '../../stations/periods.ts';
import { lockingOrderNo } from '../locks/bill-locks.ts';
import { paidForMonth, writtenOffForMonth } from '../results/paid-amounts.ts';
import { settledInAccount } from './overpaid-amount.ts';
import { pendingSettlementsOf } from './settlements.ts';

const account = alias(PartnerAccount, 'a');
const bill = alias(PartnerBill, 'b');
const given = alias(PartnerBill, 'given');
const mapping = alias(StationMappingTable, 'm');
const names = alias(OrderBillNames, 'n');
const payment = alias(PaymentFact, 'f');
const pushedRow = outerAlias(PushedRow, 'r');

const MONTH = {
  partner: bill.partnerOrgId,
  station: mapping.platformStationId,
  month: bill.billYearMonth,
  bill: bill.id,
};

/** A column of the names that the order has kept which has paid the bill last. */
const lastPaid = (column: Statement) => sql`(SELECT ${column} FROM ${payment.by('idx_payment_partner_bill')}
  STRAIGHT_JOIN ${names} ON ${names.orderBillId} = ${payment.orderBillId}
  WHERE ${payment.partnerBillId} = ${bill.id} AND ${payment.amount} > 0 ORDER BY ${payment.id} DESC LIMIT 1)`;

const OWNER = ownerIdOf(MONTH.station, MONTH.month);
const HOUSEHOLD = sql`COALESCE(${formerNameOf(MONTH.station, MONTH.month)}, ${householdOf(mapping, account)})`;

/** Null also if the bill's station has no platform station. Such a bill was never paid. */
export async function findSettlingBill(db: Db, partnerBillId: string): Promise<SettlingBill | null> {
  return (await listWhere(db, sql`${bill.id} = ${partnerBillId}`))[0] ?? null;
}

/** The bill of the same partner and station for another month. */
export async function findBillOfMonth(
  db: Db,
  partnerBillId: string,
  month: string,
): Promise<SettlingBill | null> {
  const condition = sql`${isOfSameAccount(partnerBillId)} AND ${bill.billYearMonth} = ${month}`;
  return (await listWhere(db, condition))[0] ?? null;
}

/** The bills of the same partner and station that have a payable, held or not due amount, oldest first. */
export function listPayableBillsBeside(db: Db, partnerBillId: string): Promise<SettlingBill[]> {
  return listWhere(
    db,
    sql`${isOfSameAccount(partnerBillId)} AND (${bill.currentPayable} > 0 OR ${is(bill.proposalCheck, RESULTS_NEEDING_APPROVAL)})`,
  );
}

export async function listSettlingBills(db: Db, partnerBillIds: readonly string[]): Promise<SettlingBill[]> {
  return partnerBillIds.length === 0 ? [] : listWhere(db, sql`${bill.id} IN (${partnerBillIds})`);
}

function isOfSameAccount(partnerBillId: string): Statement {
  return sql`${bill.customerAccountId} =
    (SELECT ${given.customerAccountId} FROM ${given} WHERE ${given.id} = ${partnerBillId})`;
}

async function listWhere(db: Db, condition: Statement): Promise<SettlingBill[]> {
  const rows = await db.many(
    sql`SELECT ${bill.id.as('partnerBillId')}, ${mapping.platformStationId} ${AS.text('platformStationId')},
               ${pick(bill, 'partnerOrgId', 'billYearMonth', 'paymentStatus', 'partnerQueryStatus', 'proposalCheck')},
               ${payableValueOf(bill)} ${AS.text('worth')}, ${bill.deductionAmount.as('deduction')},
               ${paidForMonth(MONTH)} ${AS.text('paid')}, ${writtenOffForMonth(MONTH)} ${AS.text('writtenOff')},
               ${settledInAccount(MONTH)} ${AS.text('settledInAccount')},
               ${pendingSettlementsOf(MONTH, 'billYearMonth')} ${AS.text('pending')},
               ${pendingSettlementsOf(MONTH, 'offsetMonth')} ${AS.text('pendingOffsets')},
               ${pushedRow.householdName.as('pushedName')}, ${HOUSEHOLD} ${AS.textOrNull('householdName')},
               ${lastPaid(names.householdName)} ${AS.textOrNull('paidName')},
               CAST(${OWNER} AS CHAR) ${AS.text('ownerId')},
               CAST(COALESCE(${lastPaid(names.ownerId)}, ${OWNER}) AS CHAR) ${AS.text('paidOwnerId')},
               ${lookUpObstacles(MONTH)} ${AS.text('obstacles')},
               ${lockingOrderNo(MONTH)} ${AS.textOrNull('lockedBy')}
          FROM ${bill}
          STRAIGHT_JOIN ${account} ON ${account.id} = ${bill.customerAccountId}
          STRAIGHT_JOIN ${mapping} ON ${mapping.partnerOrgId} = ${account.partnerOrgId}
           AND ${mapping.partnerStationNo} = ${account.partnerStationNo}
          LEFT JOIN ${pushedRow} ON ${pushedRow.pushId} = ${bill.pushId} AND ${pushedRow.rowNo} = ${bill.pushRowNo}
         WHERE ${condition} AND ${mapping.platformStationId} IS NOT NULL ORDER BY ${bill.billYearMonth}`,
  );
  return rows.map(({ paidName, householdName, ...row }) => ({
    ...row,
    wasPaidUnderOtherName: paidName !== null && paidName !== householdName,
    obstacles: readObstacles(row.obstacles),
  }));
}
