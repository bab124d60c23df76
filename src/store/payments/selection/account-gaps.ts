/** SQL for the term `paysToPayees`: which bank account a bill lacks to be paid (PYT-2). */

import { PAYABLE_STATUSES } from '../../../domain/ledger/payment-status.ts';
import type { MonthFigures } from '../../../domain/overview/month-counts.ts';
import type { AccountGap } from '../../../domain/payments/account-gaps.ts';
import type { Db } from '../../db.ts';
import { PartnerAccount, PartnerBill } from '../../entities/income.ts';
import { PartnerTable, StationMappingTable } from '../../entities/partner.ts';
import { isInOrder } from '../../ledger/in-order-or-failed.ts';
import { payeeStatusOf, payingStatusOf } from '../../payees/in-force.ts';
import { AS, alias, type Columns, narrowed, pick, type Statement, sql } from '../../statement.ts';
import { isActiveIn } from '../../stations/mapped-months.ts';
import { companyIdOf } from '../../stations/periods.ts';

const account = alias(PartnerAccount, 'gap_account');
const bill = alias(PartnerBill, 'b');
const mapping = alias(StationMappingTable, 'gap_mapping');
const billMapping = alias(StationMappingTable, 'gap_bill_mapping');
const partner = alias(PartnerTable, 'gap_partner');

export interface BillPlace {
  /** With an id instead of a column, MySQL reads the term once for the whole statement. */
  readonly partner: Statement | string;
  readonly station: Statement;
  readonly month: Statement;
}

export function paysToPayees(partnerOrgId: BillPlace['partner']): Statement {
  return sql`((SELECT ${partner.paysToPayees} FROM ${partner} WHERE ${partner.partnerOrgId} = ${partnerOrgId}) = 1)`;
}

export function companyIdAt(place: BillPlace): Statement {
  return ofMapping(place, companyIdOf(mapping, place.month));
}

function ofMapping(place: BillPlace, value: Statement): Statement {
  return sql`(SELECT ${value} FROM ${mapping} FORCE INDEX (uk_mapping_partner_platform)
    WHERE ${mapping.partnerOrgId} = ${place.partner} AND ${mapping.platformStationId} = ${place.station})`;
}

/** An `AccountGap`, or null if both accounts in force are approved. It does not ask for the partner's term. */
export function gapOfAccounts(place: BillPlace): Statement {
  const company = companyIdOf(mapping, place.month);
  // Both branches give the same status. The usual one has a plain column as its key, which is faster.
  const paying = sql`IF(${company} = ${mapping.projectCompanyId}, ${payingStatusOf(mapping.projectCompanyId)},
    ${payingStatusOf(company)})`;
  return sql`CASE COALESCE(${payeeStatusOf(place.station, place.month)}, 'NONE')
    WHEN 'NONE' THEN 'NO_PAYEE' WHEN 'WAITING' THEN 'PAYEE_WAITING'
    WHEN 'APPROVED' THEN CASE COALESCE(${ofMapping(place, paying)}, 'NONE')
      WHEN 'NONE' THEN 'NO_PAYING_ACCOUNT' WHEN 'WAITING' THEN 'PAYING_ACCOUNT_WAITING'
      WHEN 'APPROVED' THEN NULL ELSE 'PAYING_ACCOUNT_HELD' END
    ELSE 'PAYEE_HELD' END`;
}

/** An `AccountGap`, or null. For a partner without the term, no account is read. */
export function accountGapOf(place: BillPlace): Statement {
  return sql`IF(${paysToPayees(place.partner)}, ${gapOfAccounts(place)}, NULL)`;
}

export function asAccountGap(gap: Statement): Statement<{ accountGap: AccountGap | null }> {
  return narrowed<{ accountGap: AccountGap | null }>(sql`${gap} ${AS.textOrNull('accountGap')}`);
}

type BillColumns = Columns<'id' | 'partnerOrgId' | 'customerAccountId' | 'billYearMonth' | 'paymentStatus'>;

/** The gap of a partner's bill that could otherwise be selected: it is payable, mapped, and in no order. */
export function accountGapOfBill(of: BillColumns): Statement {
  const place = { partner: of.partnerOrgId, station: billMapping.platformStationId, month: of.billYearMonth };
  // This subquery runs once, and saves a look-up for each bill in a company that does not use the term.
  const isUsed = sql`(SELECT MAX(${partner.paysToPayees}) FROM ${partner}) = 1`;
  return sql`IF(${isUsed} AND ${of.paymentStatus} IN (${PAYABLE_STATUSES}) AND ${paysToPayees(of.partnerOrgId)}
      AND NOT ${isInOrder(of.id)},
    (SELECT ${gapOfAccounts(place)} FROM ${account} FORCE INDEX (PRIMARY)
       STRAIGHT_JOIN ${billMapping} FORCE INDEX (uk_mapping_partner_station)
          ON ${billMapping.partnerOrgId} = ${account.partnerOrgId}
         AND ${billMapping.partnerStationNo} = ${account.partnerStationNo}
      WHERE ${account.id} = ${of.customerAccountId} AND ${isActiveIn(billMapping, of.billYearMonth)}), NULL)`;
}

/** Names only columns of the lists' index, so that the rows of bills that are not payable stay unread. */
export function lacksAccount(of: Columns<'id' | 'paymentStatus'>): Statement {
  const row = alias(PartnerBill, 'gap_bill');
  return sql`(${of.paymentStatus} IN (${PAYABLE_STATUSES})
    AND (SELECT ${accountGapOfBill(row)} FROM ${row} FORCE INDEX (PRIMARY) WHERE ${row.id} = ${of.id}) IS NOT NULL)`;
}

/** With more, a page of their list fills soon. */
const NAMED_BILLS_MAX = 5_000;

/** The month's bills that have a gap, with their payable amount. Only partners with the term are read. */
export async function sumBillsLackingAccount(
  db: Db,
  month: string,
): Promise<Pick<MonthFigures, 'lackingAccount' | 'lackingAccountIds'>> {
  const payer = alias(PartnerTable, 'p');
  const rows = await db.many(
    sql`SELECT ${pick(bill, 'id')}, COUNT(*) OVER () ${AS.text('bills')}, SUM(${bill.currentPayable}) OVER () ${AS.text('amount')}
          FROM ${payer} STRAIGHT_JOIN ${bill} FORCE INDEX (idx_partner_bill_status)
            ON ${bill.paymentStatus} IN (${PAYABLE_STATUSES}) AND ${bill.partnerOrgId} = ${payer.partnerOrgId}
           AND ${bill.billYearMonth} = ${month}
         WHERE ${payer.paysToPayees} = 1 AND ${accountGapOfBill(bill)} IS NOT NULL LIMIT ${NAMED_BILLS_MAX}`,
  );
  const bills = Number(rows[0]?.bills ?? 0);
  return {
    lackingAccount: { bills, amount: rows[0]?.amount ?? '0.00' },
    lackingAccountIds: bills === rows.length ? rows.map(({ id }) => id) : null,
  };
}
