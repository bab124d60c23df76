/**
 * Defines which bills a clerk may select for payment, as SQL conditions on a bill's snapshot. Selecting, listing and
 * adding up use the same rule (DEC-11, PAY-8).
 */

import { PAYABLE_STATUSES } from '../../../domain/ledger/payment-status.ts';
import { StationSelectionItem } from '../../entities/console.ts';
import { BillSnapshot } from '../../entities/difference.ts';
import { StationMappingTable } from '../../entities/partner.ts';
import { BillLock } from '../../entities/payment.ts';
import { wanted, wantedStations } from '../../ledger/bill-page.ts';
import { alias, type Statement, sql } from '../../statement.ts';
import { isOutsideMapping } from '../../stations/mapped-months.ts';
import { bookedCompanyIdOf } from '../../stations/periods.ts';
import { isLive } from '../locks/bill-locks.ts';
import { hasOpenResult } from '../results/open-results.ts';
import { accountGapOf } from './account-gaps.ts';
import { isPaidToOther } from './double-payments.ts';
import { hasPaymentStop } from './payment-stops.ts';

/** The session that selects bills. REVISE may also select what the order's published version holds (PAY-3). */
export interface SelectingSession {
  readonly sessionId: string;
  readonly partnerOrgId: string;
  /** Null for a NEW session, or if the order has no published version yet. */
  readonly ownLocks: OwnLocks | null;
  /** Only bills of these project companies can be selected. Default: of all. */
  readonly projectCompanyIds?: readonly string[] | null | undefined;
}

/** The order that is revised, and the number of its published version. Its locks do not prevent a selection. */
export interface OwnLocks {
  readonly paymentOrderId: string;
  readonly dataVersion: string;
}

/** Bills given by month and station, not one by one. */
export interface BillsOfFilter {
  readonly months: readonly string[];
  /** Only stations from a list of numbers pasted by the user; null for all. */
  readonly stationSelection: string | null;
}

/** The snapshot to which the conditions refer. */
export const snapshot = alias(BillSnapshot, 's');
const liveLock = alias(BillLock, 'live_lock');
const item = alias(StationSelectionItem, 'item');
const chosenMapping = alias(StationMappingTable, 'chosen_mapping');
const companyMapping = alias(StationMappingTable, 'company_mapping');

/** Whether another partner was paid for this station and month, and no approval allows a second payment. */
export const paidToOther = isPaidToOther({
  partner: snapshot.partnerOrgId,
  station: snapshot.platformStationId,
  month: snapshot.billYearMonth,
  bill: snapshot.partnerBillId,
});

/** Whether a payment result for this station and month waits for a person. */
export const openResult = hasOpenResult({
  station: snapshot.platformStationId,
  month: snapshot.billYearMonth,
});

/** Whether the partner's mapping lacks this month. */
export const outsideMapping = isOutsideMapping(
  snapshot.partnerOrgId,
  snapshot.platformStationId,
  snapshot.billYearMonth,
);

export const paymentStopped = hasPaymentStop(snapshot.platformStationId);

/** The bank account that the bill lacks, or null (PYT-2). */
export function accountGap(partnerOrgId: string): Statement {
  return accountGapOf({
    partner: partnerOrgId,
    station: snapshot.platformStationId,
    month: snapshot.billYearMonth,
  });
}

/** Whether another order has a live lock on this month of the station, for any partner (DEC-12). */
export function isInAnotherOrder(own: OwnLocks | null): Statement {
  const notOwn =
    own === null
      ? sql``
      : sql`AND NOT (${liveLock.paymentOrderId} = ${own.paymentOrderId}
                     AND ${liveLock.dataVersion} = ${own.dataVersion})`;
  return sql`(SELECT COUNT(*) > 0 FROM ${liveLock} FORCE INDEX (idx_bill_lock_station)
    WHERE ${liveLock.platformStationId} = ${snapshot.platformStationId}
      AND ${liveLock.billYearMonth} = ${snapshot.billYearMonth}
      AND ${isLive(liveLock)} ${notOwn})`;
}

/**
 * A bill is selectable if it is payable and verified, has passed the pre-rent check or has no deduction that needs one,
 * is in its mapping's months, is not locked by another order, has no open result, was not paid to another partner,
 * lacks no account, and has no payment stop.
 * `IS TRUE` turns NULL into false.
 * `reasonAgainst` is the same rule for a single bill.
 */
export function isSelectable({ partnerOrgId, ownLocks: own }: SelectingSession): Statement {
  return sql`((${snapshot.paymentStatus} IN (${PAYABLE_STATUSES}) AND ${snapshot.partnerQueryStatus} = 'VERIFIED'
    AND (${snapshot.preRentCheckResult} IN ('PASS', 'APPROVED') OR ${snapshot.deductionAmount} <= 0)
    AND ${openResult} = 0 AND ${outsideMapping} = 0 AND ${paymentStopped} = 0
    AND ${snapshot.partnerBillId} IS NOT NULL AND ${isInAnotherOrder(own)} = 0 AND NOT (${paidToOther})
    AND ${accountGap(partnerOrgId)} IS NULL) IS TRUE)`;
}

/** The condition that the snapshot's month belongs to one of the session's project companies (PAY-19). */
export function isOfCompanies({ projectCompanyIds }: Pick<SelectingSession, 'projectCompanyIds'>): Statement {
  if (!projectCompanyIds) return sql`TRUE`;
  return sql`(SELECT ${bookedCompanyIdOf(companyMapping, snapshot.billYearMonth)}
    FROM ${companyMapping} FORCE INDEX (uk_mapping_partner_platform)
    WHERE ${companyMapping.partnerOrgId} = ${snapshot.partnerOrgId}
      AND ${companyMapping.platformStationId} = ${snapshot.platformStationId}) IN (${projectCompanyIds})`;
}

/** `FROM … WHERE …` for the snapshots of the session's bills that match the filter. No other month is read. */
export function candidatesOf(
  session: SelectingSession,
  { months, stationSelection }: BillsOfFilter,
): Statement {
  const { partnerOrgId } = session;
  const from =
    stationSelection === null
      ? sql`${snapshot} FORCE INDEX (idx_snapshot_list)`
      : sql`(${wantedStations({ partnerOrgId, platformStationId: null, stationSelection })}) wanted
          STRAIGHT_JOIN ${snapshot} FORCE INDEX (uk_bill_snapshot)
             ON ${snapshot.platformStationId} = ${wanted.platformStationId}`;
  return sql`FROM ${from} WHERE ${snapshot.partnerOrgId} = ${partnerOrgId} AND ${snapshot.billYearMonth} IN (${months})
    AND ${snapshot.partnerBillId} IS NOT NULL AND ${isOfCompanies(session)}`;
}

/** The condition that a platform station is in the list of numbers that the user pasted; null without a list. */
export function isInSelection(
  platformStationId: Statement,
  partnerOrgId: string,
  stationSelection: string | null,
): Statement | null {
  if (stationSelection === null) return null;
  return sql`${platformStationId} IN (
    SELECT ${chosenMapping.platformStationId} FROM ${item}
      JOIN ${chosenMapping} ON ${chosenMapping.id} = ${item.stationMappingId}
     WHERE ${item.selectionId} = ${stationSelection} AND ${chosenMapping.partnerOrgId} = ${partnerOrgId})`;
}
