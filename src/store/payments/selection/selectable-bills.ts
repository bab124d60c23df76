/**
 * Defines which bills a clerk may select for payment, as SQL conditions on a bill's snapshot. Selecting, listing and
 * adding up use the same rule (DEC-11, PAY-8).
 */

import { PAYABLE_STATUSES } from '../../../domain/ledger/payment-status.ts';
import { StationSelectionItem } from '../../entities/console.ts';
import { BillSnapshot } from '../../entities/difference.ts';
import { StationMappingTable } from '../../entities/partner.ts';
import { wanted, wantedStations } from '../../ledger/bill-page.ts';
import { isMonthInOrder, type OwnLocks } from '../../ledger/in-order-or-failed.ts';
import { type Extent, obstaclesFrom } from '../../obstacles/bill-obstacles.ts';
import { columnsOf, LOCKS_CHECKED, lookUpObstacles } from '../../obstacles/look-ups.ts';
import { alias, is, isNot, type Statement, sql } from '../../statement.ts';
import { bookedCompanyIdOf } from '../../stations/periods.ts';

/** The session that selects bills. REVISE may also select what the order's published version holds (PAY-3). */
export interface SelectingSession {
  readonly sessionId: string;
  readonly partnerOrgId: string;
  /** Null for a NEW session, or if the order has no published version yet. */
  readonly ownLocks: OwnLocks | null;
  /** Only bills of these project companies can be selected. Default: of all. */
  readonly projectCompanyIds?: readonly string[] | null | undefined;
}

/** Bills given by month and station, not one by one. */
export interface BillsOfFilter {
  readonly months: readonly string[];
  /** Only stations from a list of numbers pasted by the user; null for all. */
  readonly stationSelection: string | null;
}

/** The snapshot to which the conditions refer. */
export const snapshot = alias(BillSnapshot, 's');
const item = alias(StationSelectionItem, 'item');
const chosenMapping = alias(StationMappingTable, 'chosen_mapping');
const companyMapping = alias(StationMappingTable, 'company_mapping');

/** A snapshot's verification and pre-rent check can be newer than its status, and then count instead. */
export const STATUS_OF_SNAPSHOT = sql`CASE
  WHEN ${is(snapshot.paymentStatus, ['PAID', 'NOT_APPLICABLE'])} THEN ${snapshot.paymentStatus}
  WHEN NOT (${snapshot.partnerQueryStatus} <=> 'VERIFIED') THEN COALESCE(${snapshot.partnerQueryStatus}, 'NOT_VERIFIED')
  WHEN ${isNot(snapshot.paymentStatus, PAYABLE_STATUSES)} THEN ${snapshot.paymentStatus}
  WHEN ${snapshot.deductionAmount} <= 0 OR ${is(snapshot.preRentCheckResult, ['PASS', 'APPROVED'])} THEN ${snapshot.paymentStatus}
  WHEN ${snapshot.preRentCheckResult} IS NULL THEN 'PRE_RENT_NOT_CHECKED' ELSE 'PRE_RENT_FAILED' END`;

export function obstaclesOfSnapshot(
  { partnerOrgId, ownLocks }: Pick<SelectingSession, 'partnerOrgId' | 'ownLocks'>,
  extent: Extent,
): Statement {
  const bill = columnsOf(sql`${partnerOrgId}`, snapshot);
  const inOrder = isMonthInOrder(bill, 'THIS', ownLocks);
  return obstaclesFrom(
    { status: STATUS_OF_SNAPSHOT, inOrder, lookUp: (known) => lookUpObstacles(bill, known) },
    extent,
  );
}

/** A bill is selectable if it has no obstacle. `IS TRUE` turns NULL into false. */
export function isSelectable({ partnerOrgId, ownLocks }: SelectingSession): Statement {
  const bill = columnsOf(sql`${partnerOrgId}`, snapshot);
  return sql`((${snapshot.partnerBillId} IS NOT NULL AND ${STATUS_OF_SNAPSHOT} IN (${PAYABLE_STATUSES})
    AND NOT ${isMonthInOrder(bill, 'ANY', ownLocks)} AND ${lookUpObstacles(bill, LOCKS_CHECKED)} = '') IS TRUE)`;
}

/** The condition that the snapshot's month belongs to one of the session's project companies (PAY-19). */
export function isOfCompanies({ projectCompanyIds }: Pick<SelectingSession, 'projectCompanyIds'>): Statement {
  if (!projectCompanyIds) return sql`TRUE`;
  return sql`(SELECT ${bookedCompanyIdOf(companyMapping, snapshot.billYearMonth)}
    FROM ${companyMapping.by('uk_mapping_partner_platform')}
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
      ? snapshot.by('idx_snapshot_list')
      : sql`(${wantedStations({ partnerOrgId, platformStationId: null, stationSelection })}) wanted
          STRAIGHT_JOIN ${snapshot.by('uk_bill_snapshot')}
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
