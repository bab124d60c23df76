/** Reads what people must look at after a restore: months that look payable, unanswered orders, and who has access (HLD-3). */

import type { PayableMonth } from '../../../domain/payments/hold/lost-payment.ts';
import type { Db } from '../../db.ts';
import { BankAccount } from '../../entities/bank-account.ts';
import { IncomeDifference } from '../../entities/difference.ts';
import { Callback } from '../../entities/event.ts';
import { FileImport } from '../../entities/import.ts';
import { PartnerBill } from '../../entities/income.ts';
import { PaymentHold } from '../../entities/installation.ts';
import { PartnerCredentialTable, PartnerTable, StationMappingTable } from '../../entities/partner.ts';
import { BillLock, PaymentOrderTable } from '../../entities/payment.ts';
import { PaymentListLine } from '../../entities/payment-list.ts';
import { ConsoleUserTable, LoginIdentity, ProgramToken } from '../../entities/user.ts';
import { payableValueOf } from '../../ledger/worth.ts';
import { readPaidMonths } from '../../owed/paid-months.ts';
import { payeeIdOf } from '../../payees/in-force.ts';
import { AS, alias, is, pick, type RowOf, type Statement, sql } from '../../statement.ts';
import { isLive } from '../locks/bill-locks.ts';
import { paidForMonth } from '../results/paid-amounts.ts';

const bill = alias(PartnerBill, 'b');
const callback = alias(Callback, 'callback');
const credential = alias(PartnerCredentialTable, 'c');
const difference = alias(IncomeDifference, 'd');
const fileImport = alias(FileImport, 'i');
const hold = alias(PaymentHold, 'h');
const identity = alias(LoginIdentity, 'login');
const line = alias(PaymentListLine, 'line');
const lock = alias(BillLock, 'l');
const mapping = alias(StationMappingTable, 'm');
const order = alias(PaymentOrderTable, 'o');
const partner = alias(PartnerTable, 'p');
const payee = alias(BankAccount, 'payee');
const token = alias(ProgramToken, 't');
const user = alias(ConsoleUserTable, 'u');

/** The order bill that holds a month, or null. */
function lockedOrderBillId(station: Statement | string, month: Statement | string): Statement {
  return sql`(SELECT MAX(${lock.orderBillId}) FROM ${lock.by('idx_bill_lock_station')}
    WHERE ${lock.platformStationId} = ${station} AND ${lock.billYearMonth} = ${month} AND ${isLive(lock)})`;
}

export async function findLockedOrderBillId(
  db: Db,
  stationId: string,
  month: string,
): Promise<string | null> {
  return (await db.one(sql`SELECT ${lockedOrderBillId(stationId, month)} ${AS.textOrNull('id')}`)).id;
}

/** Of all partners, oldest first. Amounts come from the payments, because a bill's own figures follow later. */
export async function listPayableMonths(db: Db, stationIds: readonly string[]): Promise<PayableMonth[]> {
  if (stationIds.length === 0) return [];
  const { partnerOrgId, stationId: station, shareMonth: month } = difference;
  const lockedId = lockedOrderBillId(station, month);
  const rows = await db.many(
    sql`SELECT ${pick(difference, 'partnerOrgId')}, ${station.as('platformStationId')}, ${month.as('billYearMonth')},
          ${payableValueOf(bill)} - ${paidForMonth({ partner: partnerOrgId, station, month, bill: bill.id })} ${AS.text('amount')},
          (SELECT ${payee.lastFour} FROM ${payee} WHERE ${payee.id} = ${payeeIdOf(station, month)}) ${AS.textOrNull('lastFour')},
          (SELECT ${line.orderBillId} FROM ${line} WHERE ${line.orderBillId} = ${lockedId}) ${AS.textOrNull('listedId')}
        FROM ${mapping.by('idx_mapping_platform')}
        STRAIGHT_JOIN ${difference.by('uk_income_difference')}
          ON ${partnerOrgId} = ${mapping.partnerOrgId} AND ${station} = ${mapping.platformStationId}
        STRAIGHT_JOIN ${bill.by('PRIMARY')} ON ${bill.id} = ${difference.partnerBillId}
        WHERE ${mapping.platformStationId} IN (${stationIds}) AND ${is(bill.paymentStatus, ['PAYABLE', 'PARTIALLY_PAID'])}
        HAVING amount > 0 ORDER BY ${month}`,
  );
  const paid = await readPaidMonths(db, rows, ({ kind }) =>
    ['NOT_ORDERED', 'RAISE', 'ORDERED', 'REPORTED'].includes(kind),
  );
  return [...paid].map(([{ listedId, ...row }, paidMonths]) => ({
    ...row,
    isOnList: listedId !== null,
    paidMonths,
  }));
}

const UNANSWERED = sql`${pick(order, 'id', 'orderNo')}, ${partner.name.as('partnerName')}`;

/** The orders that still hold bills. */
export function listUnansweredOrders(db: Db): Promise<RowOf<typeof UNANSWERED>[]> {
  return db.many(
    sql`SELECT ${UNANSWERED} FROM ${order} JOIN ${partner} ON ${partner.partnerOrgId} = ${order.partnerOrgId}
         WHERE (SELECT 1 FROM ${lock.by('idx_bill_lock_submit')}
                 WHERE ${lock.paymentOrderId} = ${order.id} AND ${isLive(lock)} LIMIT 1) ORDER BY ${order.id}`,
  );
}

const IS_OF_BANK = sql`${fileImport.kind} IN ('results', 'bank-lines')`;

/** Since the beginning of the last hold. */
export async function countBankImports(db: Db): Promise<number> {
  const { files } = await db.one(
    sql`SELECT COUNT(*) ${AS.numeric('files')} FROM ${fileImport} JOIN ${hold} ON ${fileImport.startTime} >= ${hold.heldTime}
         WHERE ${IS_OF_BANK}`,
  );
  return Number(files);
}

export async function hasRunningBankImport(db: Db): Promise<boolean> {
  const found = await db.maybeOne(
    sql`SELECT ${pick(fileImport, 'id')} FROM ${fileImport} WHERE ${IS_OF_BANK}
           AND ${fileImport.startTime} IS NOT NULL AND ${fileImport.endTime} IS NULL LIMIT 1`,
  );
  return found !== null;
}

/** The names of all that is neither disabled nor revoked. A user stands with the identity of the company login. */
export async function listAccess(
  db: Db,
): Promise<Record<'users' | 'tokens' | 'keys' | 'callbacks', string[]>> {
  const names = async (name: Statement, from: Statement): Promise<string[]> =>
    (await db.many(sql`SELECT ${name} ${AS.text('name')} FROM ${from} ORDER BY 1`)).map((row) => row.name);
  return {
    users: await names(
      sql`CONCAT_WS(' / ', ${user.name}, COALESCE(${identity.email}, ${identity.subject}))`,
      sql`${user} LEFT JOIN ${identity} ON ${identity.userId} = ${user.id} WHERE ${user.disabledTime} IS NULL`,
    ),
    tokens: await names(token.name, sql`${token} WHERE ${token.revokedTime} IS NULL`),
    keys: await names(
      sql`CONCAT(${partner.name}, ' #', ${credential.id}, ' ', ${credential.label})`,
      sql`${credential} JOIN ${partner} ON ${partner.partnerOrgId} = ${credential.partnerOrgId} WHERE ${credential.revokedAt} IS NULL`,
    ),
    callbacks: await names(callback.origin, sql`${callback}`),
  };
}
