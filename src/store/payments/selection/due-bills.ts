/** Adds up a partner's unpaid bills of all months, for the preview of "pay everything that is due" (PAY-22). */

import { FINAL_STATUSES } from '../../../domain/ledger/account-sums.ts';
import { PAYABLE_STATUSES, PAYMENT_STATUSES } from '../../../domain/ledger/payment-status.ts';
import type { Db } from '../../db.ts';
import { BankAccount } from '../../entities/bank-account.ts';
import { PartnerAccount, PartnerBill } from '../../entities/income.ts';
import { ProjectCompanyTable, StationMappingTable } from '../../entities/partner.ts';
import { PaymentOrderTable } from '../../entities/payment.ts';
import { SelectionSessionTable } from '../../entities/selection.ts';
import { payableValueOf } from '../../ledger/worth.ts';
import { obstaclesOfBill } from '../../obstacles/bill-obstacles.ts';
import { payeeIdOf, payingAccountIdOf } from '../../payees/in-force.ts';
import { AS, alias, is, outerAlias, pick, picked, type Statement, sql } from '../../statement.ts';
import { companyIdOf } from '../../stations/periods.ts';

const account = alias(PartnerAccount, 'a');
const bill = alias(PartnerBill, 'b');
const company = alias(ProjectCompanyTable, 'c');
const mapping = alias(StationMappingTable, 'm');
const order = alias(PaymentOrderTable, 'o');
const paying = outerAlias(BankAccount, 'paying');
const session = alias(SelectionSessionTable, 's');

const unpaidBill = picked(PartnerBill, 'numbered');

/** Each statement shows progress, and none is silent so long that it loses its connection. */
const BILLS_PER_STATEMENT = 5_000;

const UNPAID = PAYMENT_STATUSES.filter((status) => !FINAL_STATUSES.includes(status));

const ITS_MAPPING = sql`LEFT JOIN ${account.by('PRIMARY')} ON ${account.id} = ${bill.customerAccountId}
  LEFT JOIN ${mapping.by('uk_mapping_partner_station')}
    ON ${mapping.partnerOrgId} = ${account.partnerOrgId} AND ${mapping.partnerStationNo} = ${account.partnerStationNo}`;

const COMPANY_OF_BILL = companyIdOf(mapping, bill.billYearMonth);
const PAYEES = sql`CAST(JSON_ARRAYAGG(IF(${is(bill.paymentStatus, PAYABLE_STATUSES)},
  CONCAT(${payeeIdOf(mapping.platformStationId, bill.billYearMonth)}), NULL)) AS CHAR)`;

/**
 * By month, obstacles and company; a large month has several sums for each.
 * `checksum` can be added up too, and differs if other bills or amounts make up the same sum.
 * @param withPayees fills `payeeIds`, with one for each bill that has a payee
 */
export async function sumUnpaidBills(
  db: Db,
  partnerOrgId: string,
  report: (share: number) => void,
  withPayees: boolean,
  billsPerStatement = BILLS_PER_STATEMENT,
) {
  const unpaid = (joins: Statement = sql``) => sql`FROM ${bill.by('idx_partner_bill_status')} ${joins}
    WHERE ${is(bill.paymentStatus, UNPAID)} AND ${bill.partnerOrgId} = ${partnerOrgId}`;
  const firstBills = await db.many(
    sql`SELECT ${unpaidBill.billYearMonth.as('month')}, ${pick(unpaidBill, 'id')}
          FROM (SELECT ${pick(bill, 'billYearMonth', 'id')},
                       ROW_NUMBER() OVER (PARTITION BY ${bill.billYearMonth} ORDER BY ${bill.id}) place ${unpaid()}) numbered
         WHERE MOD(place - 1, ${billsPerStatement}) = 0 ORDER BY 1, 2`,
  );
  const groups = [];
  for (const [at, { month, id }] of firstBills.entries()) {
    report(at / firstBills.length);
    const next = firstBills[at + 1];
    const beforeNext = next?.month === month ? sql`${bill.id} < ${next.id}` : sql`TRUE`;
    const rows = await db.many(
      sql`SELECT ${obstaclesOfBill(bill, 'UP_TO_ORDER')} ${AS.text('obstacles')}, ${COMPANY_OF_BILL} ${AS.textOrNull('companyId')},
                 COUNT(*) ${AS.text('bills')}, SUM(${bill.currentPayable}) ${AS.text('amount')},
                 SUM(GREATEST(0, ${payableValueOf(bill)} - ${bill.paidAmount})) ${AS.text('outstanding')},
                 SUM(CRC32(SHA2(CONCAT(${bill.id}, ' ', ${bill.currentPayable}), 256))) ${AS.text('checksum')},
                 ${withPayees ? PAYEES : sql`'[]'`} ${AS.text('payees')}
          ${unpaid(ITS_MAPPING)} AND ${bill.billYearMonth} = ${month} AND ${bill.id} >= ${id} AND ${beforeNext} GROUP BY 1, 2`,
    );
    for (const { payees, ...row } of rows) {
      const payeeIds = (JSON.parse(payees) as (string | null)[]).filter((payeeId) => payeeId !== null);
      groups.push({ month, ...row, payeeIds });
    }
  }
  return groups;
}

export function listPayingCompanies(db: Db, ids: readonly string[]) {
  return db.many(
    sql`SELECT ${pick(company, 'id', 'name')}, ${paying.id.as('accountId')}, ${pick(paying, 'bankName', 'lastFour')}
          FROM ${company} LEFT JOIN ${paying} ON ${paying.id} = ${payingAccountIdOf(company.id)}
         WHERE ${company.id} IN (${ids})`,
  );
}

/** The orders whose submit is still taking its bills. */
export async function listOrdersBeingSubmitted(db: Db, partnerOrgId: string): Promise<string[]> {
  const rows = await db.many(
    sql`SELECT ${session.targetPaymentOrderId.as('id')} FROM ${session.by('idx_session_invalidated')}
         WHERE ${is(session.status, ['SUBMITTING', 'PUBLISHING'])} AND ${session.partnerOrgId} = ${partnerOrgId}`,
  );
  return rows.map(({ id }) => id!);
}

export async function findNewestOrderId(
  db: Db,
  partnerOrgId: string,
  exceptId = '0',
): Promise<string | null> {
  const newest = await db.maybeOne(
    sql`SELECT ${pick(order, 'id')} FROM ${order.by('idx_payment_order_partner')}
         WHERE ${order.partnerOrgId} = ${partnerOrgId} AND ${order.id} <> ${exceptId} ORDER BY ${order.id} DESC LIMIT 1`,
  );
  return newest?.id ?? null;
}
