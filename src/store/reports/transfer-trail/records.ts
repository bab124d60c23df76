/** Reads the records behind one transfer. Every statement is an index look-up (TRL-8), and times are ISO 8601. */
import type { OperationAction } from '../../../domain/audit/operation-words.ts';
import { addMonths } from '../../../domain/month.ts';
import type { LogEntry } from '../../../domain/reports/transfer-trail/audit-log.ts';
import type { Booking, TrailBankResult } from '../../../domain/reports/transfer-trail/result-facts.ts';
import type { Db } from '../../db.ts';
import { ApprovedOrderBill } from '../../entities/approved-order-bill.ts';
import { IncomeDifference } from '../../entities/difference.ts';
import { DifferingOrderBill } from '../../entities/differing-bill.ts';
import { OperationAudit } from '../../entities/engine.ts';
import { PartnerAccount, PartnerBill, PlatformAccount, PlatformBill } from '../../entities/income.ts';
import { OverpaymentSettlement } from '../../entities/overpayment.ts';
import { StationMappingTable } from '../../entities/partner.ts';
import { OrderBill, PaymentOrderTable, PaymentOrderVersionTable } from '../../entities/payment.ts';
import { PaymentTransfer } from '../../entities/payment-batch.ts';
import { PaymentListCompany, PaymentListLine } from '../../entities/payment-list.ts';
import { PaymentFact, PaymentFailure } from '../../entities/payment-result.ts';
import { SelectionSessionTable } from '../../entities/selection.ts';
import { UnmatchedResult } from '../../entities/unmatched-result.ts';
import { instantOrNull, isoInstant } from '../../instant.ts';
import { isEnteredByUs } from '../../ledger/chosen-sides.ts';
import { itsCompanyIn, itsHouseholdIn, joinByPlatformStation, partnerName } from '../../lists/names.ts';
import { referenceOf } from '../../payments/lists/payment-list-lines.ts';
import { joinKeptNames, keptNames } from '../../payments/orders/order-bill-names.ts';
import { AS, alias, is, outerAlias, pick, type RowOf, type Statement, sql } from '../../statement.ts';
import { memberText } from '../../text-in-sql.ts';

const account = alias(PartnerAccount, 'account');
const approved = outerAlias(ApprovedOrderBill, 'approved');
const audit = alias(OperationAudit, 'a');
const bill = alias(OrderBill, 'o');
const company = outerAlias(PaymentListCompany, 'c');
const difference = alias(IncomeDifference, 'd');
const differing = outerAlias(DifferingOrderBill, 'differing');
const failure = alias(PaymentFailure, 'x');
const line = alias(PaymentListLine, 'l');
const listed = outerAlias(PaymentListLine, 'listed');
const mapping = alias(StationMappingTable, 'm');
const order = alias(PaymentOrderTable, 'p');
const ourAccount = alias(PlatformAccount, 'our_account');
const ours = alias(PlatformBill, 'ours');
const payment = alias(PaymentFact, 'f');
const result = alias(UnmatchedResult, 'u');
const session = alias(SelectionSessionTable, 'ses');
const settlement = alias(OverpaymentSettlement, 's');
const theirs = alias(PartnerBill, 'theirs');
const transfer = outerAlias(PaymentTransfer, 't');
const version = alias(PaymentOrderVersionTable, 'v');

const AMOUNTS = ['billYearMonth', 'rent', 'preRent', 'deductionAmount', 'freezeAmount', 'delFlag'] as const;

const LINE = sql`${pick(line, 'orderBillId', 'reference', 'batchNo', 'paymentOrderVersionId', 'projectCompanyId', 'householdName')},
  ${pick(line, 'partnerStationNo', 'platformStationNo', 'billYearMonth', 'amount')}, ${pick(transfer, 'purpose', 'lineNo')},
  ${pick(bill, 'paymentOrderId', 'dataVersion', 'partnerOrgId', 'partnerBillId', 'platformStationId', 'createTime')},
  ${pick(order, 'orderNo')}, ${pick(company, 'projectCompanyName')}, ${pick(keptNames, 'payeeId', 'payingAccountId', 'rent')},
  ${pick(approved, 'approval')}, ${pick(differing, 'verifiedBy', 'verifiedTime', 'reason')},
  IF(${is(differing.status, 'PARTNER_ONLY')}, NULL, ${differing.platformRent}) ${AS.textOrNull('ourRent')}, ${partnerName},
  ${itsHouseholdIn(bill.billYearMonth)} ${AS.textOrNull('householdToday')},
  ${itsCompanyIn(bill.billYearMonth).name} ${AS.textOrNull('companyToday')}`;
/** A line of a payment list, with the copies that its order has kept. */
export type TrailLine = RowOf<typeof LINE>;

/** The lines of a transfer by month, or the one line that has no transfer. */
export async function listTrailLines(db: Db, reference: string): Promise<TrailLine[]> {
  const listBy = (indexed: Statement, column: Statement) =>
    db.many(
      sql`SELECT ${LINE} FROM ${indexed} STRAIGHT_JOIN ${bill.by('PRIMARY')} ON ${bill.id} = ${line.orderBillId}
            STRAIGHT_JOIN ${order.by('PRIMARY')} ON ${order.id} = ${bill.paymentOrderId}
            LEFT JOIN ${transfer.by('uk_transfer_reference')} ON ${transfer.reference} = ${line.transferReference}
            LEFT JOIN ${company.by('PRIMARY')} ON ${company.paymentOrderVersionId} = ${line.paymentOrderVersionId}
             AND ${company.projectCompanyId} = ${line.projectCompanyId}
            LEFT JOIN ${approved.by('PRIMARY')} ON ${approved.paymentOrderVersionId} = ${line.paymentOrderVersionId}
             AND ${approved.orderBillId} = ${bill.id}
            LEFT JOIN ${differing.by('PRIMARY')} ON ${differing.paymentOrderVersionId} = ${line.paymentOrderVersionId}
             AND ${differing.orderBillId} = ${bill.id}
            ${joinKeptNames(bill.id)} ${joinByPlatformStation(bill.partnerOrgId, bill.platformStationId)}
           WHERE ${column} = ${reference} ORDER BY ${line.billYearMonth}`,
    );
  const joined = await listBy(line.by('idx_list_line_transfer'), line.transferReference);
  const rows = joined.length > 0 ? joined : await listBy(line.by('uk_list_line_reference'), line.reference);
  return rows.map((row) => ({
    ...row,
    createTime: isoInstant(row.createTime),
    verifiedTime: instantOrNull(row.verifiedTime),
  }));
}

type Station = Pick<TrailLine, 'partnerOrgId' | 'platformStationId'>;

/** Also the deleted ones. */
export async function listOurBills(db: Db, station: Station, months: readonly string[]) {
  const rows = await db.many(
    sql`SELECT ${pick(ours, ...AMOUNTS, 'createTime', 'updateTime')} FROM ${ourAccount.by('idx_platform_account')}
          STRAIGHT_JOIN ${ours.by('uk_platform_bill')} ON ${ours.customerAccountId} = ${ourAccount.id}
         WHERE ${ourAccount.partnerOrgId} = ${station.partnerOrgId} AND ${ourAccount.smallStationId} = ${station.platformStationId}
           AND ${ours.billYearMonth} IN (${months})`,
  );
  return rows.map((row) => ({
    ...row,
    createTime: isoInstant(row.createTime),
    changeTime: isoInstant(row.updateTime),
  }));
}

export async function listPartnerBills(db: Db, station: Station, months: readonly string[]) {
  const rows = await db.many(
    sql`SELECT ${pick(theirs, ...AMOUNTS, 'acceptNo', 'verifiedByRule', 'raisedTo', 'cutTo', 'lastPushTime')}, ${pick(account, 'partnerStationNo')},
               ${isEnteredByUs(theirs)} ${AS.numeric('entered')}
          FROM ${difference.by('uk_income_difference')}
          STRAIGHT_JOIN ${theirs.by('PRIMARY')} ON ${theirs.id} = ${difference.partnerBillId}
          STRAIGHT_JOIN ${account.by('PRIMARY')} ON ${account.id} = ${theirs.customerAccountId}
         WHERE ${difference.partnerOrgId} = ${station.partnerOrgId} AND ${difference.stationId} = ${station.platformStationId}
           AND ${difference.shareMonth} IN (${months})`,
  );
  return rows.map((row) => ({
    ...row,
    changeTime: isoInstant(row.lastPushTime),
    isEntered: Number(row.entered) === 1,
  }));
}

/** Only the creator of a selection can submit it (PAY-1). */
export async function findSubmitter(db: Db, versionId: string): Promise<string | null> {
  const found = await db.maybeOne(
    sql`SELECT ${pick(session, 'creatorUserId')} FROM ${version.by('PRIMARY')}
          STRAIGHT_JOIN ${session.by('PRIMARY')} ON ${session.id} = ${version.sessionId} WHERE ${version.id} = ${versionId}`,
  );
  return found?.creatorUserId ?? null;
}

/** The approved offsets of overpayments, and their undoings. */
export function listOffsets(db: Db, station: Station) {
  return db.many(
    sql`SELECT ${pick(settlement, 'id', 'undoesSettlementId', 'billYearMonth', 'offsetMonth', 'amount', 'reason')},
               ${pick(settlement, 'requestedBy', 'createTime', 'decidedBy', 'decidedTime')} FROM ${settlement.by('idx_settlement_station')}
         WHERE ${settlement.platformStationId} = ${station.platformStationId} AND ${is(settlement.status, ['APPROVED', 'UNDONE'])}
           AND ${settlement.partnerOrgId} = ${station.partnerOrgId} AND ${is(settlement.kind, 'OFFSET')} ORDER BY ${settlement.id}`,
  );
}

/** An opening balance counts as rent of the month before its mapping (OWE-1). */
export async function findOpeningBalance(db: Db, station: Station) {
  const found = await db.maybeOne(
    sql`SELECT ${pick(mapping, 'activeFromMonth', 'openingBalance')} FROM ${mapping.by('uk_mapping_partner_platform')}
         WHERE ${mapping.partnerOrgId} = ${station.partnerOrgId} AND ${mapping.platformStationId} = ${station.platformStationId}
           AND ${mapping.openingBalance} > 0`,
  );
  return found && { month: addMonths(found.activeFromMonth, -1), amount: found.openingBalance };
}

/** Oldest first. The caller knows the states that its actions write. */
export async function listLog<State>(
  db: Db,
  actions: readonly OperationAction[],
  targets: readonly string[],
): Promise<LogEntry<State>[]> {
  const rows = await db.many(
    sql`SELECT ${pick(audit, 'actor', 'reason', 'beforeState', 'afterState', 'createTime')} FROM ${audit.by('idx_audit_target')}
         WHERE ${audit.target} IN (${targets}) AND ${audit.action} IN (${actions}) ORDER BY ${audit.id}`,
  );
  return rows.map(({ actor, reason, beforeState, afterState, createTime }) => ({
    ...{ actor, reason, time: isoInstant(createTime) },
    ...{ before: beforeState as State | null, after: afterState as State | null },
  }));
}

/** Whether the audit log begins before this time. */
export async function reachesLogBackTo(db: Db, time: string): Promise<boolean> {
  const oldest = await db.maybeOne(
    sql`SELECT ${pick(audit, 'createTime')} FROM ${audit.by('PRIMARY')} ORDER BY ${audit.id} LIMIT 1`,
  );
  return oldest !== null && isoInstant(oldest.createTime) <= time;
}

/** Oldest first. A return after a booked payment has a reversal and a failure with the same event (RES-6). */
export async function listBookings(db: Db, lines: readonly TrailLine[]): Promise<Booking[]> {
  const isOwn = (of: typeof payment | typeof failure) =>
    sql`${of.partnerBillId} IN (${lines.map((one) => one.partnerBillId)}) AND ${of.orderBillId} IN (${lines.map((one) => one.orderBillId)})`;
  const payments = await db.many(
    sql`SELECT ${pick(payment, 'eventId', 'orderBillId', 'amount', 'reversedEventId', 'createTime')}, ${payment.paidTime.as('resultTime')},
               ${memberText(payment.detail, 'actor')} ${AS.textOrNull('actor')}
          FROM ${payment.by('idx_payment_partner_bill')} WHERE ${isOwn(payment)} ORDER BY ${payment.id}`,
  );
  const failures = await db.many(
    sql`SELECT ${pick(failure, 'eventId', 'orderBillId', 'reason', 'returned', 'createTime')}, ${failure.failedTime.as('resultTime')}
          FROM ${failure.by('idx_payment_failure_bill')} WHERE ${isOwn(failure)}`,
  );
  const moved = payments.map((one) => {
    const returned = failures.find(({ eventId }) => eventId === one.eventId);
    const outcome =
      one.reversedEventId === null ? 'PAID' : returned?.returned === 1 ? 'RETURNED' : 'REVERSED';
    return { ...one, outcome, reason: returned?.reason ?? null } as const;
  });
  const unpaid = failures
    .filter((one) => !payments.some(({ eventId }) => eventId === one.eventId))
    .map(
      (one) =>
        ({ ...one, outcome: one.returned === 1 ? 'RETURNED' : 'FAILED', amount: null, actor: null }) as const,
    );
  return [...moved, ...unpaid].map(withIsoTimes).sort((one, other) => one.time.localeCompare(other.time));
}

/** The failures of other transfers for the same bills, oldest first. A return of a booked payment is none. */
export async function listOtherFailures(db: Db, lines: readonly TrailLine[]) {
  const rows = await db.many(
    sql`SELECT ${pick(failure, 'billYearMonth', 'failedTime')}, ${referenceOf(listed)} ${AS.textOrNull('reference')}
          FROM ${failure.by('idx_payment_failure_bill')}
          LEFT JOIN ${listed.by('PRIMARY')} ON ${listed.orderBillId} = ${failure.orderBillId}
         WHERE ${failure.partnerBillId} IN (${lines.map((one) => one.partnerBillId)})
           AND ${failure.orderBillId} NOT IN (${lines.map((one) => one.orderBillId)})
           AND NOT EXISTS (SELECT 1 FROM ${payment.by('uk_payment_event')} WHERE ${payment.eventId} = ${failure.eventId})
         ORDER BY ${failure.failedTime}`,
  );
  return rows.map(({ failedTime, ...one }) => ({ ...one, time: isoInstant(failedTime) }));
}

export async function listTrailBankResults(db: Db, lines: readonly TrailLine[]): Promise<TrailBankResult[]> {
  const rows = await db.many(
    sql`SELECT ${pick(result, 'outcome', 'amount', 'resultTime', 'status', 'source', 'serialNo', 'bookedEventId', 'createTime')},
               ${result.orderBillId} ${AS.text('orderBillId')}, ${result.bankReason.as('reason')},
               COALESCE(${result.decidedBy}, ${result.receivedFrom}) ${AS.text('actor')}
          FROM ${result.by('idx_unmatched_order_bill')}
         WHERE ${result.orderBillId} IN (${lines.map((one) => one.orderBillId)}) ORDER BY ${result.id}`,
  );
  return rows.map(withIsoTimes);
}

function withIsoTimes<Row extends { readonly createTime: string; readonly resultTime: string | null }>(
  row: Row,
) {
  return { ...row, time: isoInstant(row.createTime), resultTime: instantOrNull(row.resultTime) };
}
