/** Reads the bookings that the payment journal lacks, and writes its lines (JRN-1). */

import { readMark } from '../activity-marks.ts';
import type { Db } from '../db.ts';
import { BankLine, JournalLine } from '../entities/bank.ts';
import { BankAccount } from '../entities/bank-account.ts';
import { OperationAudit } from '../entities/engine.ts';
import { OverpaymentSettlement, SettlementEntry } from '../entities/overpayment.ts';
import { OwnerDecision } from '../entities/owed.ts';
import { OrderBill } from '../entities/payment.ts';
import { PaymentListLine } from '../entities/payment-list.ts';
import { EarlierPayment, PaymentFact, PaymentFailure } from '../entities/payment-result.ts';
import { UnmatchedResult } from '../entities/unmatched-result.ts';
import { itsCompanyIn, itsHouseholdIn, joinByPlatformStation } from '../lists/names.ts';
import { holderOfOwner, payeeIdOf } from '../payees/in-force.ts';
import { referenceOf } from '../payments/lists/payment-list-lines.ts';
import { joinKeptNames, keptNames } from '../payments/orders/order-bill-names.ts';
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
} from '../statement.ts';
import { bookedCompanyIdOf } from '../stations/periods.ts';
import { memberText } from '../text-in-sql.ts';
import { type Account, lockReconciliation, reopenMonths } from './accounts.ts';
import type { NewEntry } from './journal.ts';

const fact = alias(PaymentFact, 'f');
const earlier = alias(EarlierPayment, 'e');
const refund = alias(SettlementEntry, 's');
const settlement = alias(OverpaymentSettlement, 'request');
const decision = alias(OwnerDecision, 'decision');
const bill = alias(OrderBill, 'o');
const listed = outerAlias(PaymentListLine, 'listed');
const failure = outerAlias(PaymentFailure, 'x');
const payee = outerAlias(BankAccount, 'payee');
const bankResult = alias(UnmatchedResult, 'u');
const entry = alias(JournalLine, 'j');
const audit = alias(OperationAudit, 'a');
const bankLine = alias(BankLine, 'l');

const NEW_FACTS = fact.by('idx_payment_journaled');
const NEW_EARLIER = earlier.by('idx_earlier_payment_journaled');
const NEW_REFUNDS = refund.by('idx_settlement_entry_journaled');
const IS_NEW_EARLIER = sql`(${earlier.journaled} = 0 OR (${earlier.journaled} = 1 AND ${earlier.live} IS NULL))`;
const IS_NEW_REFUND = sql`${refund.journaled} = 0 AND ${is(refund.kind, 'REFUNDED')}`;
const NEW_DECISIONS = decision.by('idx_owner_decision_journaled');
const IS_NEW_DECISION = sql`${is(decision.kind, 'REFUNDED')} AND ${decision.journaled} = 0 AND ${is(decision.status, ['APPROVED', 'UNDONE'])}`;

const subjectOf = (
  of: Readonly<Record<'platformStationId' | 'billYearMonth', Statement>>,
  holder: Statement,
  companyId: Statement = sql`NULL`,
) => sql`
  ${of.platformStationId} ${AS.text('platformStationId')}, ${of.billYearMonth} ${AS.text('billYearMonth')},
  COALESCE(${holder}, ${itsHouseholdIn(of.billYearMonth)}, '') ${AS.text('holder')},
  COALESCE(${companyId}, ${itsCompanyIn(of.billYearMonth, bookedCompanyIdOf).id}, 0) ${AS.text('projectCompanyId')}`;

const holderOf = (of: Columns<'platformStationId' | 'billYearMonth'>) =>
  sql`(SELECT ${payee.holder} FROM ${payee} WHERE ${payee.id} = ${payeeIdOf(of.platformStationId, of.billYearMonth)})`;

const FACT = sql`${pick(fact, 'id', 'eventId', 'amount', 'paidTime', 'createTime', 'paymentOrderId', 'paymentOrderVersionId', 'orderBillId')},
  ${subjectOf(bill, sql`${payee.holder}, ${keptNames.householdName}`, sql`${listed.projectCompanyId}, ${keptNames.projectCompanyId}`)},
  ${referenceOf(listed)} ${AS.textOrNull('reference')}, ${pick(listed, 'batchNo')}, ${pick(keptNames, 'payingAccountId')}, ${pick(failure, 'returned')},
  ${memberText(fact.detail, 'actor')} ${AS.textOrNull('recordedBy')}`;
export type NewFact = RowOf<typeof FACT>;

export function listNewFacts(db: Db, limit: number): Promise<NewFact[]> {
  return db.many(
    sql`SELECT ${FACT} FROM ${NEW_FACTS} STRAIGHT_JOIN ${bill.by('PRIMARY')} ON ${bill.id} = ${fact.orderBillId}
          LEFT JOIN ${listed.by('PRIMARY')} ON ${listed.orderBillId} = ${bill.id} ${joinKeptNames(bill.id)}
          LEFT JOIN ${payee.by('PRIMARY')} ON ${payee.id} = ${keptNames.payeeId}
          LEFT JOIN ${failure.by('PRIMARY')} ON ${failure.eventId} = ${fact.eventId}
          ${joinByPlatformStation(bill.partnerOrgId, bill.platformStationId)}
         WHERE ${fact.journaled} = 0 ORDER BY ${fact.id} LIMIT ${limit}`,
  );
}

const ORIGIN = sql`${pick(bankResult, 'bookedEventId', 'serialNo', 'fileRow')}, COALESCE(${bankResult.decidedBy}, ${bankResult.receivedFrom}) ${AS.text('recordedBy')}`;

export function listOriginsOfFacts(db: Db, facts: readonly NewFact[]): Promise<RowOf<typeof ORIGIN>[]> {
  return db.many(
    sql`SELECT ${ORIGIN} FROM ${bankResult.by('idx_unmatched_order_bill')}
         WHERE ${bankResult.orderBillId} IN (${facts.map((one) => one.orderBillId)}) AND ${bankResult.bookedEventId} IS NOT NULL`,
  );
}

const EARLIER = sql`${pick(earlier, 'id', 'amount', 'paidTime', 'createTime', 'recordedBy', 'reversedBy', 'reversedTime', 'journaled', 'importId')},
  ${subjectOf(earlier, sql`IF(${earlier.importId} = 0, ${holderOf(earlier)}, NULL), ${earlier.householdName}`)},
  (SELECT MAX(${bankResult.fileRow}) FROM ${bankResult.by('idx_unmatched_month')}
    WHERE ${bankResult.platformStationId} = ${earlier.platformStationId} AND ${bankResult.billYearMonth} = ${earlier.billYearMonth}
      AND ${is(bankResult.status, 'BOOKED')} AND ${is(bankResult.source, 'EARLIER')}) ${AS.textOrNull('fileRow')}`;

export function listNewEarlierPayments(db: Db, limit: number): Promise<RowOf<typeof EARLIER>[]> {
  return db.many(
    sql`SELECT ${EARLIER} FROM ${NEW_EARLIER} ${joinByPlatformStation(earlier.partnerOrgId, earlier.platformStationId)}
         WHERE ${IS_NEW_EARLIER} LIMIT ${limit}`,
  );
}

const REFUND = sql`${pick(refund, 'id', 'createTime')}, ${refund.paidChange.as('amount')}, ${subjectOf(refund, holderOf(refund))},
  (SELECT ${settlement.requestedBy} FROM ${settlement} WHERE ${settlement.id} = ${refund.settlementId}) ${AS.textOrNull('recordedBy')}`;

export function listNewRefunds(db: Db, limit: number): Promise<RowOf<typeof REFUND>[]> {
  return db.many(
    sql`SELECT ${REFUND} FROM ${NEW_REFUNDS} ${joinByPlatformStation(refund.partnerOrgId, refund.platformStationId)}
         WHERE ${IS_NEW_REFUND} LIMIT ${limit}`,
  );
}

const ofFirstPart = (member: string) =>
  sql`JSON_UNQUOTE(JSON_EXTRACT(${decision.parts}, ${`$[0].${member}`}))`;
const DECIDED = sql`${pick(decision, 'id')}, ${decision.decidedTime} ${AS.text('createTime')}, ${decision.requestedBy.as('recordedBy')},
  IF(${decision.undoesDecisionId} IS NULL, -${decision.amount}, ${decision.amount}) ${AS.text('amount')},
  ${subjectOf(
    { platformStationId: decision.platformStationId, billYearMonth: ofFirstPart('month') },
    sql`${holderOfOwner(decision.platformStationId, decision.ownerId)}, ${decision.householdName}`,
  )}`;

/** The refunds that change only an owner's account, and their undoings. The refunded month may be another owner's. */
export function listNewAccountRefunds(db: Db, limit: number): Promise<RowOf<typeof DECIDED>[]> {
  const partnerOrgId = sql`CAST(${ofFirstPart('partnerOrgId')} AS UNSIGNED)`;
  return db.many(
    sql`SELECT ${DECIDED} FROM ${NEW_DECISIONS} ${joinByPlatformStation(partnerOrgId, decision.platformStationId)}
         WHERE ${IS_NEW_DECISION} ORDER BY ${decision.id} LIMIT ${limit}`,
  );
}

export async function markJournaled(
  db: Db,
  source: 'fact' | 'earlier' | 'refund' | 'decision',
  rows: readonly { readonly id: string }[],
): Promise<void> {
  if (rows.length === 0) return;
  const table = { fact, earlier, refund, decision }[source];
  await db.changeExactly(
    rows.length,
    'marking bookings as journaled',
    sql`UPDATE ${table.by('PRIMARY')} SET ${table.journaled} = ${table.journaled} + 1 WHERE ${table.id} IN (${rows.map(({ id }) => id)})`,
  );
}

export async function isJournalComplete(db: Db): Promise<boolean> {
  const { isBehind } = await db.one(
    sql`SELECT (EXISTS (SELECT 1 FROM ${NEW_FACTS} WHERE ${fact.journaled} = 0) OR EXISTS (SELECT 1 FROM ${NEW_EARLIER} WHERE ${IS_NEW_EARLIER})
            OR EXISTS (SELECT 1 FROM ${NEW_REFUNDS} WHERE ${IS_NEW_REFUND})
            OR EXISTS (SELECT 1 FROM ${NEW_DECISIONS} WHERE ${IS_NEW_DECISION})) ${AS.numeric('isBehind')}`,
  );
  return Number(isBehind) === 0;
}

/** Changes whenever an open line may have to be judged again. Decisions, withdrawals and new payees are all audited. */
export function readChangeMark(db: Db): Promise<string> {
  const lastIds = [audit, bankResult, entry, bankLine].map((one) => sql`(SELECT MAX(${one.id}) FROM ${one})`);
  return readMark(db, lastIds);
}

export async function insertJournalLines(db: Db, lines: readonly NewEntry[]): Promise<void> {
  if (lines.length === 0) return;
  await db.changeExactly(lines.length, 'writing the journal', insertInto(JournalLine, lines));
  await reopenMonths(db, lines, 'BOOKED');
}

/** Those of the companies that have lines from the time when they had no account. */
export async function listCompaniesToAdopt(db: Db, companyIds: readonly string[]): Promise<string[]> {
  const rows = await db.many(
    sql`SELECT DISTINCT ${pick(entry, 'projectCompanyId')} FROM ${entry.by('idx_journal_company')}
         WHERE ${entry.projectCompanyId} IN (${companyIds}) AND ${entry.accountId} = 0`,
  );
  return rows.map(({ projectCompanyId }) => projectCompanyId);
}

/** Gives the account some lines from the time when their company had none. @returns whether more may be left */
export async function adoptJournalLines(
  db: Db,
  { id: accountId, presentCompanyIds }: Account,
  limit: number,
): Promise<boolean> {
  const found = await db.many(
    sql`SELECT ${pick(entry, 'id', 'day')} FROM ${entry.by('idx_journal_company')}
         WHERE ${entry.projectCompanyId} IN (${presentCompanyIds}) AND ${entry.accountId} = 0 LIMIT ${limit}`,
  );
  if (found.length === 0) return false;
  await lockReconciliation(db);
  await db.change(
    sql`UPDATE ${entry.by('PRIMARY')} SET ${entry.accountId} = ${accountId} WHERE ${entry.id} IN (${found.map(({ id }) => id)}) AND ${entry.accountId} = 0`,
  );
  await reopenMonths(
    db,
    found.map(({ day }) => ({ accountId, day })),
    'BOOKED',
  );
  return true;
}
