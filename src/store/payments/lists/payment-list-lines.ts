/** Finds the bills for a payment list, and writes and reads its lines and their sums (LST-1, LST-2). */

import { moneyText, sumOf } from '../../../domain/money.ts';
import type { Db } from '../../db.ts';
import { IncomeDifference } from '../../entities/difference.ts';
import { PartnerBill } from '../../entities/income.ts';
import { BillLock, OrderBill } from '../../entities/payment.ts';
import { PaymentListCompany, PaymentListLine } from '../../entities/payment-list.ts';
import { PaymentFact, PaymentFailure } from '../../entities/payment-result.ts';
import {
  ITS_COMPANY,
  isOutsideItsMapping,
  itsHousehold,
  itsStationNumbersIn,
  joinByPlatformStation,
} from '../../lists/names.ts';
import { columnsOf, LOCKS_CHECKED, lookUpObstacles, WITHOUT_WORK } from '../../obstacles/look-ups.ts';
import {
  AS,
  alias,
  type Columns,
  insertInto,
  is,
  outerAlias,
  pick,
  type RowOf,
  type Statement,
  sql,
} from '../../statement.ts';
import { joinKeptNames, keptNames, keptOr } from '../orders/order-bill-names.ts';
import { LIVE_LOCK_KEY } from '../orders/reservations.ts';
import { STATUS_OF_SNAPSHOT, snapshot } from '../selection/selectable-bills.ts';
import type { ListCursor } from './sent-orders.ts';

const bill = alias(OrderBill, 'o');
const company = alias(PaymentListCompany);
const difference = alias(IncomeDifference, 'd');
const failure = alias(PaymentFailure, 'failure');
const line = alias(PaymentListLine, 'line');
const lock = outerAlias(BillLock, 'l');
const partnerBill = alias(PartnerBill, 'b');
const payment = alias(PaymentFact, 'f');
const sameMonth = alias(OrderBill, 'same_month');

/**
 * The bill's amount was fixed when it was locked. A payment for its station and month that was booked later, in any
 * order, is not deducted from that amount.
 */
const WAS_PAID_SINCE_LOCK = sql`(SELECT COUNT(*) > 0 FROM ${sameMonth.by('idx_order_bill_station')}
  STRAIGHT_JOIN ${payment.by('idx_payment_partner_bill')}
     ON ${payment.partnerBillId} = ${sameMonth.partnerBillId} AND ${payment.orderBillId} = ${sameMonth.id}
  WHERE ${sameMonth.platformStationId} = ${bill.platformStationId} AND ${sameMonth.billYearMonth} = ${bill.billYearMonth}
    AND ${payment.amount} > 0 AND ${payment.createTime} >= ${lock.createTime})`;

const HAS_FAILED = sql`(SELECT COUNT(*) > 0 FROM ${failure.by('idx_payment_failure_bill')}
  WHERE ${failure.partnerBillId} = ${bill.partnerBillId} AND ${failure.orderBillId} = ${bill.id})`;

/** A push of another month may have changed the station's totals since the bill was locked (VER-15). */
const FAILS_PRE_RENT_CHECK = sql`(SELECT COUNT(*) > 0 FROM ${difference.by('uk_income_difference')}
  STRAIGHT_JOIN ${partnerBill.by('PRIMARY')} ON ${partnerBill.id} = ${difference.partnerBillId}
  WHERE ${difference.partnerOrgId} = ${bill.partnerOrgId} AND ${difference.stationId} = ${bill.platformStationId}
    AND ${difference.shareMonth} = ${bill.billYearMonth}
    AND ${is(difference.preRentCheckResult, 'FAIL')} AND ${partnerBill.deductionAmount} > 0
    AND ${is(partnerBill.paymentBasis, 'RENT')})`;

const BILL_COLUMNS = sql`${bill.id.as('orderBillId')}, ${pick(bill, 'platformStationId', 'billYearMonth', 'amount')},
  ${itsStationNumbersIn(bill.billYearMonth)}, ${keptOr(keptNames.householdName, itsHousehold)} ${AS.textOrNull('householdName')},
  COALESCE(${keptNames.projectCompanyId}, ${ITS_COMPANY.id}, 0) ${AS.text('projectCompanyId')},
  COALESCE(${keptNames.projectCompanyName}, ${ITS_COMPANY.name}, '') ${AS.text('projectCompanyName')},
  ${pick(bill, 'partnerOrgId', 'partnerBillId')}, ${pick(keptNames, 'payeeId', 'payingAccountId')}, (${lock.id} IS NOT NULL) ${AS.numeric('isLocked')},
  (${lock.id} IS NOT NULL AND NOT ${WAS_PAID_SINCE_LOCK} AND NOT ${HAS_FAILED} AND NOT ${FAILS_PRE_RENT_CHECK})
  ${AS.numeric('isAsOrdered')}, ${lookUpObstacles(columnsOf(bill.partnerOrgId, bill), { ...LOCKS_CHECKED, ...WITHOUT_WORK, outsideMapping: isOutsideItsMapping(bill.billYearMonth) })} ${AS.text('obstacles')},
  (SELECT ${STATUS_OF_SNAPSHOT} FROM ${snapshot.by('uk_bill_snapshot')}
    WHERE ${snapshot.partnerOrgId} = ${bill.partnerOrgId} AND ${snapshot.platformStationId} = ${bill.platformStationId}
      AND ${snapshot.billYearMonth} = ${bill.billYearMonth} AND ${snapshot.partnerBillId} = ${bill.partnerBillId})
  ${AS.textOrNull('paymentStatus')}`;

/** `isAsOrdered` is 1 if the version still locks the bill, it has no result, and its amount can still be right. */
export type BillToList = RowOf<typeof BILL_COLUMNS>;

/** The next bills of the version, by station and month. A station with a payee is never cut, so they may exceed the limit. */
export async function listBillsToList(
  db: Db,
  versionId: string,
  { lastStationId, lastYearMonth }: ListCursor,
  limit: number,
): Promise<BillToList[]> {
  const isLaterMonth = (stationId: string, month: string) =>
    sql`${bill.platformStationId} = ${stationId} AND ${bill.billYearMonth} > ${month}`;
  const isAfter = sql`${bill.platformStationId} > ${lastStationId} OR (${isLaterMonth(lastStationId, lastYearMonth)})`;
  const bills = await listBillsWhere(db, versionId, isAfter, sql`LIMIT ${limit}`);
  const last = bills[limit - 1];
  if (last?.payeeId == null) return bills;
  return [
    ...bills,
    ...(await listBillsWhere(db, versionId, isLaterMonth(last.platformStationId, last.billYearMonth))),
  ];
}

const billsIn = (indexedTable: Statement) => sql`${indexedTable}
  LEFT JOIN ${lock.by('uk_bill_lock_key')}
    ON ${lock.lockKey} = ${LIVE_LOCK_KEY} AND ${lock.orderBillId} = ${bill.id} AND ${is(lock.lockStatus, 'ACTIVE')}
  ${joinKeptNames(bill.id)} ${joinByPlatformStation(bill.partnerOrgId, bill.platformStationId)}`;

function listBillsWhere(
  db: Db,
  versionId: string,
  condition: Statement,
  limit: Statement = sql``,
): Promise<BillToList[]> {
  return db.many(
    sql`SELECT ${BILL_COLUMNS} FROM ${billsIn(bill.by('uk_order_bill'))}
         WHERE ${bill.paymentOrderVersionId} = ${versionId} AND (${condition})
         ORDER BY ${bill.platformStationId}, ${bill.billYearMonth} ${limit}`,
  );
}

/** @param orderBillIds at least one */
export function loadBillsToList(db: Db, orderBillIds: readonly string[]): Promise<BillToList[]> {
  return db.many(
    sql`SELECT ${BILL_COLUMNS} FROM ${billsIn(bill.by('PRIMARY'))} WHERE ${bill.id} IN (${orderBillIds})`,
  );
}

export type NewLine = BillToList & {
  readonly reference: string;
  readonly transferReference?: string;
  readonly batchNo?: number;
};

/** Also adds the lines to the sums of their project companies. */
export async function insertLines(
  db: Db,
  paymentOrderVersionId: string,
  lines: readonly NewLine[],
): Promise<void> {
  if (lines.length === 0) return;
  const rows = lines.map((one) => ({
    orderBillId: one.orderBillId,
    reference: one.reference,
    transferReference: one.transferReference ?? null,
    batchNo: one.batchNo ?? null,
    paymentOrderVersionId,
    projectCompanyId: one.projectCompanyId,
    householdName: one.householdName,
    partnerStationNo: one.partnerStationNo,
    platformStationNo: one.platformStationNo,
    billYearMonth: one.billYearMonth,
    amount: one.amount,
  }));
  await db.changeExactly(rows.length, 'writing lines of a payment list', insertInto(PaymentListLine, rows));
  const sums = [...Map.groupBy(lines, (one) => one.projectCompanyId)].map(([projectCompanyId, own]) => ({
    paymentOrderVersionId,
    projectCompanyId,
    projectCompanyName: own[0]!.projectCompanyName,
    billCount: own.length,
    awaitsDownload: 1,
    amount: moneyText(sumOf(own.map((one) => one.amount))),
  }));
  await db.change(
    sql`${insertInto(PaymentListCompany, sums)} ON DUPLICATE KEY UPDATE
          ${company.billCount} = ${company.billCount} + VALUES(${company.billCount}),
          ${company.amount} = ${company.amount} + VALUES(${company.amount})`,
  );
}

const COMPANY_COLUMNS = pick(company, 'projectCompanyId', 'projectCompanyName', 'billCount', 'amount');
export type ListCompany = RowOf<typeof COMPANY_COLUMNS>;

export function listCompaniesOfList(db: Db, versionId: string): Promise<ListCompany[]> {
  return db.many(
    sql`SELECT ${COMPANY_COLUMNS} FROM ${company}
         WHERE ${company.paymentOrderVersionId} = ${versionId} ORDER BY ${company.projectCompanyId}`,
  );
}

/** The ids of the project companies whose part of the list was downloaded. */
export async function listDownloadedCompanies(db: Db, versionId: string): Promise<string[]> {
  const rows = await db.many(
    sql`SELECT ${pick(company, 'projectCompanyId')} FROM ${company}
         WHERE ${company.paymentOrderVersionId} = ${versionId} AND NOT (${company.awaitsDownload} <=> 1)`,
  );
  return rows.map(({ projectCompanyId }) => projectCompanyId);
}

export async function markDownloaded(
  db: Db,
  versionId: string,
  companyIds: readonly string[],
): Promise<void> {
  await db.changeExactly(
    companyIds.length,
    'marking a payment list as downloaded',
    sql`UPDATE ${company} SET ${company.awaitsDownload} = 0 WHERE ${company.paymentOrderVersionId} = ${versionId}
           AND ${company.projectCompanyId} IN (${companyIds})`,
  );
}

export function sumCompanies(companies: readonly ListCompany[]): { billCount: number; amount: string } {
  return {
    billCount: companies.reduce((sum, one) => sum + one.billCount, 0),
    amount: moneyText(sumOf(companies.map((one) => one.amount))),
  };
}

/** The reference under which the bank knows a line. */
export function referenceOf(of: Columns<'reference' | 'transferReference'>): Statement {
  return sql`COALESCE(${of.transferReference}, ${of.reference})`;
}

/** The references under which these bills went to the bank. */
export async function readListReferences(db: Db, orderBillIds: readonly string[]): Promise<string[]> {
  const lines = await db.many(
    sql`SELECT ${referenceOf(line)} ${AS.text('reference')} FROM ${line.by('PRIMARY')} WHERE ${line.orderBillId} IN (${orderBillIds})`,
  );
  return [...new Set(lines.map(({ reference }) => reference))];
}

const LINE_COLUMNS = sql`${referenceOf(line)} ${AS.text('reference')}, ${pick(line, 'orderBillId', 'householdName', 'partnerStationNo')},
  ${pick(line, 'platformStationNo', 'billYearMonth', 'amount', 'batchNo')}`;
export type ListLine = RowOf<typeof LINE_COLUMNS>;

export function listLinesOfCompany(
  db: Db,
  { versionId, projectCompanyId }: { readonly versionId: string; readonly projectCompanyId: string },
  page: { readonly afterId: string; readonly limit: number },
): Promise<ListLine[]> {
  return db.many(
    sql`SELECT ${LINE_COLUMNS} FROM ${line.by('idx_list_line_company')}
         WHERE ${line.paymentOrderVersionId} = ${versionId} AND ${line.projectCompanyId} = ${projectCompanyId}
           AND ${line.orderBillId} > ${page.afterId}
         ORDER BY ${line.orderBillId} LIMIT ${page.limit}`,
  );
}

/** Searches all lists, also withdrawn ones and those of other orders. @returns the lines of each reference, by month */
export async function listLinesByReference(
  db: Db,
  references: readonly string[],
): Promise<Map<string, ListLine[]>> {
  if (references.length === 0) return new Map();
  const lines = await db.many(
    sql`SELECT ${LINE_COLUMNS} FROM ${line.by('uk_list_line_reference')}
         WHERE ${line.reference} IN (${references})`,
  );
  const { single = [], joined = [] } = Object.groupBy(lines, ({ batchNo }) =>
    batchNo === null ? 'single' : 'joined',
  );
  const ofTransfers =
    joined.length === 0
      ? []
      : await db.many(
          sql`SELECT ${LINE_COLUMNS} FROM ${line.by('idx_list_line_transfer')}
         WHERE ${line.transferReference} IN (${joined.map((one) => one.reference)}) ORDER BY ${line.billYearMonth}`,
        );
  return Map.groupBy([...single, ...ofTransfers], (one) => one.reference);
}

/** By order bill. A bill that is in no transfer has no entry. */
export async function readTransferReferences(
  db: Db,
  orderBillIds: readonly string[],
): Promise<Map<string | null, string>> {
  if (orderBillIds.length === 0) return new Map();
  const lines = await db.many(
    sql`SELECT ${pick(line, 'orderBillId', 'transferReference')} FROM ${line.by('PRIMARY')}
         WHERE ${line.orderBillId} IN (${orderBillIds}) AND ${line.transferReference} IS NOT NULL`,
  );
  return new Map(lines.map((one) => [one.orderBillId, one.transferReference!]));
}
