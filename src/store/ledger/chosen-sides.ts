/**
 * Stores the side that a verdict has chosen, and the paid bills whose verdict is asked again (VER-20, VER-21). Writers hold
 * the guards of the platform stations.
 */

import type { OurAmounts } from '../../domain/ledger/worth.ts';
import type { Db } from '../db.ts';
import { IncomeDifference } from '../entities/difference.ts';
import { AskedVerdict, PartnerBill, PlatformAccount, PlatformBill } from '../entities/income.ts';
import { EnteredPush } from '../entities/owed.ts';
import type { PartnerMonth } from '../payments/results/paid-amounts.ts';
import { AS, alias, type Columns, insertInto, is, pick, type Statement, sql } from '../statement.ts';
import { jsonOrNull } from '../text-in-sql.ts';
import { outstandingOf, type ValuedColumns } from './worth.ts';

const asked = alias(AskedVerdict);
const bill = alias(PartnerBill, 'b');
const difference = alias(IncomeDifference, 'd');
const entered = alias(EnteredPush);
const ourAccount = alias(PlatformAccount, 'our_account');
const ourBill = alias(PlatformBill, 'our_bill');

/** @returns a function that gives a month's bill of ours, also a deleted one */
export async function readOurBills(db: Db, months: readonly PartnerMonth[]) {
  const found = new Map<string, Awaited<ReturnType<typeof listOfPartner>>[number]>();
  const keyOf = (one: PartnerMonth) => `${one.partnerOrgId} ${one.platformStationId} ${one.billYearMonth}`;
  for (const [partnerOrgId, own] of Map.groupBy(months, (one) => one.partnerOrgId))
    for (const row of await listOfPartner(db, partnerOrgId, own))
      found.set(keyOf({ ...row, partnerOrgId }), row);
  return (month: PartnerMonth) => found.get(keyOf(month));
}

function listOfPartner(db: Db, partnerOrgId: string, months: readonly PartnerMonth[]) {
  return db.many(
    sql`SELECT ${ourAccount.smallStationId.as('platformStationId')}, ${pick(ourBill, 'billYearMonth', 'delFlag')},
               ${pick(ourBill, 'settlementAmount', 'rent')}, ${ourBill.deductionAmount.as('deduction')}, ${ourBill.freezeAmount.as('freeze')}
          FROM ${ourAccount.by('idx_platform_account')}
          STRAIGHT_JOIN ${ourBill.by('uk_platform_bill')} ON ${ourBill.customerAccountId} = ${ourAccount.id}
         WHERE ${ourAccount.partnerOrgId} = ${partnerOrgId} AND ${ourAccount.delFlag} = 0
           AND ${ourAccount.smallStationId} IN (${months.map((one) => one.platformStationId)})
           AND ${ourBill.billYearMonth} IN (${[...new Set(months.map((one) => one.billYearMonth))]})`,
  );
}

/** The caller refreshes the bills. Null amounts choose the partner's side. */
export async function writeOurAmounts(
  db: Db,
  bills: readonly { readonly partnerBillId: string; readonly ourAmounts: OurAmounts | null }[],
): Promise<void> {
  for (const [json, equal] of Map.groupBy(bills, ({ ourAmounts }) => jsonOrNull(ourAmounts)))
    await db.changeExactly(
      equal.length,
      'choosing the side of bills',
      sql`UPDATE ${bill.by('PRIMARY')} SET ${bill.ourAmounts} = ${json}, ${bill.updateTime} = NOW(3)
           WHERE ${bill.id} IN (${equal.map(({ partnerBillId }) => partnerBillId)})`,
    );
}

/** The amounts of both sides at the last comparison. The result may have further bills. */
export async function listComparedAmounts(
  db: Db,
  partnerOrgId: string,
  months: readonly Omit<PartnerMonth, 'partnerOrgId'>[],
) {
  if (months.length === 0) return [];
  return db.many(
    sql`SELECT ${pick(difference, 'partnerBillId', 'partnerRent', 'partnerDeduction', 'partnerFreeze')},
               ${pick(difference, 'platformRent', 'platformDeduction', 'platformFreeze')}
          FROM ${difference.by('uk_income_difference')}
         WHERE ${difference.partnerOrgId} = ${partnerOrgId} AND ${difference.stationId} IN (${months.map((one) => one.platformStationId)})
           AND ${difference.shareMonth} IN (${[...new Set(months.map((one) => one.billYearMonth))]})`,
  );
}

export async function askVerdictsAgain(db: Db, partnerBillIds: readonly string[]): Promise<void> {
  if (partnerBillIds.length === 0) return;
  const rows = partnerBillIds.map((partnerBillId) => ({ partnerBillId }));
  await db.change(
    sql`${insertInto(AskedVerdict, rows)} ON DUPLICATE KEY UPDATE ${asked.partnerBillId} = ${asked.partnerBillId}`,
  );
}

/** With a list of ids, MySQL would read the small table whole, and wait for the rows that others have locked. */
export async function stopAsking(db: Db, partnerBillIds: readonly string[]): Promise<void> {
  if (partnerBillIds.length === 0) return;
  await db.change(
    sql`DELETE ${asked} FROM JSON_TABLE(${JSON.stringify(partnerBillIds)}, '$[*]' COLUMNS (id BIGINT UNSIGNED PATH '$')) v
        STRAIGHT_JOIN ${asked.by('PRIMARY')} ON ${asked.partnerBillId} = v.id`,
  );
}

export function wasAsked(of: Columns<'id'>): Statement {
  return sql`((SELECT 1 FROM ${asked} LIMIT 1) IS NOT NULL
    AND (SELECT 1 FROM ${asked} WHERE ${asked.partnerBillId} = ${of.id}) IS NOT NULL)`;
}

/** A bill whose payment has come back waits for its verdict like any other. */
export function isAskedAgain(of: Columns<'id'> & JudgedColumns): Statement {
  return sql`(${isPaidWithoutVerdict(of)} AND ${wasAsked(of)})`;
}

type JudgedColumns = Columns<'paymentStatus' | 'partnerQueryStatus'> & ValuedColumns;

/** Once the partner pays by itself, a paid bill's status no longer says that it is paid (FLW-2). */
export const isPaidWithoutVerdict = (of: JudgedColumns) =>
  sql`${is(of.partnerQueryStatus, 'NOT_VERIFIED')} AND (${is(of.paymentStatus, 'PAID')}
    OR (${is(of.paymentStatus, 'NOT_APPLICABLE')} AND ${of.paidAmount} > 0 AND ${outstandingOf(of)} = 0))`;

/** Only the verdicts that a clerk can give, which are those of partners for which we pay. */
export async function countAskedVerdicts(db: Db): Promise<number> {
  const { bills } = await db.one(
    sql`SELECT COUNT(*) ${AS.text('bills')} FROM ${asked} STRAIGHT_JOIN ${bill.by('PRIMARY')} ON ${bill.id} = ${asked.partnerBillId}
         WHERE ${is(bill.paymentStatus, 'PAID')} AND ${is(bill.partnerQueryStatus, 'NOT_VERIFIED')}`,
  );
  return Number(bills);
}

/** Whether a decision has entered the bill, and the partner has not replaced it (OWE-15). */
export function isEnteredByUs(of: Columns<'pushId'>): Statement {
  return sql`((SELECT 1 FROM ${entered} LIMIT 1) IS NOT NULL
    AND (SELECT 1 FROM ${entered} WHERE ${entered.pushId} = ${of.pushId}) IS NOT NULL)`;
}

export async function insertEnteredPush(db: Db, pushId: string, decisionId: string): Promise<void> {
  await db.changeExactly(1, 'noting an entered push', insertInto(EnteredPush, { pushId, decisionId }));
}

export async function listEnteredPushes(db: Db, decisionId: string): Promise<string[]> {
  const rows = await db.many(
    sql`SELECT ${pick(entered, 'pushId')} FROM ${entered} WHERE ${entered.decisionId} = ${decisionId}`,
  );
  return rows.map(({ pushId }) => pushId);
}
