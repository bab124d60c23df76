/**
 * Reads what became of a partner's bills, for the partner itself (EVT-9). These statements must select nothing of our
 * own bills, no note and no internal reason.
 */

import type { Verification } from '../../domain/ledger/verification.ts';
import { PARTNER_OBSTACLES, readObstacles, stateOf } from '../../domain/obstacles/obstacles.ts';
import type { Db } from '../db.ts';
import { RejectionReason, ReturnReason } from '../entities/event.ts';
import { PartnerAccount, PartnerBill } from '../entities/income.ts';
import { OverpaymentSettlement } from '../entities/overpayment.ts';
import { StationMappingTable } from '../entities/partner.ts';
import { EarlierPayment, PaymentFact, PaymentFailure } from '../entities/payment-result.ts';
import { UnmatchedResult } from '../entities/unmatched-result.ts';
import { instantOrNull, isoInstant } from '../instant.ts';
import { findIdPage, type IdPageRequest } from '../lists/id-page.ts';
import { loadRows } from '../lists/load-rows.ts';
import { obstaclesOfBill } from '../obstacles/bill-obstacles.ts';
import { isValidFor, paidForMonth } from '../payments/results/paid-amounts.ts';
import { AS, alias, is, outerAlias, pick, picked, type Statement, sql } from '../statement.ts';
import { presentNoOf } from '../stations/number-changes.ts';

const a = alias(PartnerAccount, 'a');
const b = alias(PartnerBill, 'b');
const m = outerAlias(StationMappingTable, 'm');
const earlier = outerAlias(EarlierPayment, 'ep');
const rejection = outerAlias(RejectionReason, 'rr');
const fact = alias(PaymentFact, 'pf');
const reversal = outerAlias(PaymentFact, 'rv');
const kept = outerAlias(UnmatchedResult, 'kept');
const offset = alias(OverpaymentSettlement, 'os');
const failure = alias(PaymentFailure, 'f');
const returnReason = outerAlias(ReturnReason, 'rt');
const returnedBill = picked(PaymentFailure, 'rb');

/** One of `billIds`, `partnerStationNo` and `month` must be given, because each has an index. */
export interface BillResultFilter {
  readonly partnerOrgId: string;
  readonly billIds: readonly string[] | null;
  readonly partnerStationNo: string | null;
  readonly month: string | null;
  readonly verdict: Verification | null;
  /** Only bills with a returned payment. It needs `month`. */
  readonly isReturned: boolean;
}

export async function listBillResults(db: Db, filter: BillResultFilter, page: IdPageRequest) {
  const { partnerOrgId, billIds, partnerStationNo, month, verdict } = filter;
  const ofStation = sql`${b.customerAccountId} = (SELECT ${a.id} FROM ${a.by('uk_partner_account')}
    WHERE ${a.partnerOrgId} = ${partnerOrgId} AND ${a.partnerStationNo} = ${presentNoOf(sql`${partnerOrgId}`, sql`${partnerStationNo}`)})`;
  const conditions = [
    sql`${b.partnerOrgId} = ${partnerOrgId} AND ${b.delFlag} = 0`,
    billIds === null ? null : sql`${b.id} IN (${billIds})`,
    partnerStationNo === null ? null : ofStation,
    month === null ? null : sql`${b.billYearMonth} = ${month}`,
    verdict === null ? null : hasVerdict(verdict),
  ];
  const { ids, nextCursor } = await findIdPage(db, { from: sourceOf(filter), id: b.id }, conditions, page);
  const bills = await loadRows(db, ids, billsOf(ids));
  const payments = Map.groupBy(await listStandingPayments(db, ids), (row) => row.partnerBillId);
  const returns = Map.groupBy(await listReturns(db, ids), (row) => row.partnerBillId);
  const items = bills.map((bill) => ({
    billId: bill.id,
    partnerStationNo: bill.partnerStationNo,
    billYearMonth: bill.billYearMonth,
    pushId: bill.pushId,
    rent: bill.rent,
    verdict: bill.partnerQueryStatus ?? ('NOT_VERIFIED' as const),
    rejection:
      bill.partnerQueryStatus === 'UNQUALIFIED'
        ? { time: instantOrNull(bill.lastUnqualifiedTime), reason: bill.partnerReason }
        : null,
    paidAmount: bill.paid,
    paidTime:
      latestOf(payments.get(bill.id)?.at(-1)?.paidTime, bill.offsetTime) ?? instantOrNull(bill.paidTime),
    returns: (returns.get(bill.id) ?? []).map(({ amount, failedTime, partnerReason }) => ({
      amount,
      time: isoInstant(failedTime),
      reason: partnerReason,
    })),
    state: stateOf(readObstacles(bill.obstacles)[0]),
    obstacles: PARTNER_OBSTACLES.filter((code) => readObstacles(bill.obstacles).includes(code)),
  }));
  return { items, nextCursor };
}

function latestOf(...times: readonly (string | null | undefined)[]): string | undefined {
  return times
    .flatMap((time) => instantOrNull(time ?? null) ?? [])
    .sort()
    .at(-1);
}

function hasVerdict(verdict: Verification): Statement {
  const isSame = is(b.partnerQueryStatus, verdict);
  return verdict === 'NOT_VERIFIED' ? sql`(${isSame} OR ${b.partnerQueryStatus} IS NULL)` : isSame;
}

function sourceOf({ billIds, partnerStationNo, month, isReturned }: BillResultFilter): Statement {
  if (isReturned)
    return sql`(SELECT DISTINCT ${pick(failure, 'partnerBillId')} FROM ${failure.by('idx_payment_failure_month')}
                 WHERE ${failure.billYearMonth} = ${month} AND ${failure.returned} = 1) rb
      STRAIGHT_JOIN ${b.by('PRIMARY')} ON ${b.id} = ${returnedBill.partnerBillId}`;
  if (billIds !== null) return b.by('PRIMARY');
  if (partnerStationNo !== null) return b.by('uk_partner_bill');
  return b.by('idx_partner_bill_list');
}

const BILL = { partner: b.partnerOrgId, station: m.platformStationId, month: b.billYearMonth, bill: b.id };

const LAST_OFFSET_TIME = sql`(SELECT MAX(${offset.decidedTime}) FROM ${offset.by('idx_settlement_station')}
  WHERE ${offset.platformStationId} = ${BILL.station} AND ${is(offset.status, 'APPROVED')}
    AND ${offset.partnerOrgId} = ${BILL.partner} AND ${offset.offsetMonth} = ${BILL.month}
    AND ${offset.undoesSettlementId} IS NULL)`;

/** The paid amount is added up from the payments, so it is right as soon as their event can be read. */
function billsOf(ids: readonly string[]) {
  return sql`SELECT ${pick(b, 'id', 'billYearMonth', 'pushId', 'rent', 'partnerQueryStatus', 'lastUnqualifiedTime')},
      ${pick(a, 'partnerStationNo')}, ${pick(rejection, 'partnerReason')}, ${pick(earlier, 'paidTime')},
      ${paidForMonth(BILL)} ${AS.text('paid')}, ${LAST_OFFSET_TIME} ${AS.textOrNull('offsetTime')},
      ${obstaclesOfBill(b, 'UP_TO_ORDER')} ${AS.text('obstacles')}
    FROM ${b.by('PRIMARY')} STRAIGHT_JOIN ${a.by('PRIMARY')} ON ${a.id} = ${b.customerAccountId}
    LEFT JOIN ${m.by('uk_mapping_partner_station')}
      ON ${m.partnerOrgId} = ${a.partnerOrgId} AND ${m.partnerStationNo} = ${a.partnerStationNo}
    LEFT JOIN ${earlier.by('uk_earlier_payment')}
      ON ${isValidFor(earlier, BILL)} AND ${earlier.partnerOrgId} = ${b.partnerOrgId}
    LEFT JOIN ${rejection.by('PRIMARY')} ON ${rejection.partnerBillId} = ${b.id}
    WHERE ${b.id} IN (${ids})`;
}

/** The payments that were not taken back, earliest first. */
function listStandingPayments(db: Db, billIds: readonly string[]) {
  return db.many(
    sql`SELECT ${pick(fact, 'partnerBillId', 'paidTime')} FROM ${fact.by('idx_payment_partner_bill')}
          LEFT JOIN ${reversal.by('idx_payment_partner_bill')}
            ON ${reversal.partnerBillId} = ${fact.partnerBillId} AND ${reversal.reversedEventId} = ${fact.eventId}
         WHERE ${fact.partnerBillId} IN (${billIds}) AND ${fact.reversedEventId} IS NULL AND ${reversal.id} IS NULL
         ORDER BY ${fact.paidTime}`,
  );
}

/** Earliest first. A return has no amount if its payment was never reported. */
function listReturns(db: Db, billIds: readonly string[]) {
  return db.many(
    sql`SELECT ${pick(failure, 'partnerBillId', 'failedTime')},
               COALESCE(${returnReason.partnerReason}, ${kept.partnerReason}) ${AS.textOrNull('partnerReason')},
               IF(${reversal.id} IS NULL, NULL, COALESCE(${kept.amount}, ABS(${reversal.amount}))) ${AS.textOrNull('amount')}
          FROM ${failure.by('idx_payment_failure_bill')}
          LEFT JOIN ${reversal.by('uk_payment_event')} ON ${reversal.eventId} = ${failure.eventId}
          LEFT JOIN ${returnReason.by('PRIMARY')} ON ${returnReason.eventId} = ${failure.eventId}
          LEFT JOIN ${kept.by('idx_unmatched_order_bill')}
            ON ${kept.orderBillId} = ${failure.orderBillId} AND ${kept.bookedEventId} = ${failure.eventId}
         WHERE ${failure.partnerBillId} IN (${billIds}) AND ${failure.returned} = 1 ORDER BY ${failure.failedTime}`,
  );
}
