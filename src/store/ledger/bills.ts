/**
 * The lists that have a row for each partner's station and month: differences, both sides' bills, snapshots and locks.
 *
 * Each list describes its table for `readBillPage`, which first finds the ids of a page and then loads their rows. The
 * parts of such a description are explained at the first one, `DIFFERENCES`. A filter that is null is not applied.
 *
 * In a difference, `stationId` is the platform station and `shareMonth` the bill month. In our own accounts and bills,
 * `smallStationId` is the platform station.
 */

import type { DifferenceStatus } from '../../domain/ledger/difference.ts';
import type { PaymentStatus } from '../../domain/ledger/payment-status.ts';
import { PAYABLE_STATUSES } from '../../domain/ledger/payment-status.ts';
import { BILL_DETAILS, type PreviousValues } from '../../domain/ledger/push-changes.ts';
import type { LostVerification, Verification } from '../../domain/ledger/verification.ts';
import { type ComparisonFilter, statusesOf } from '../../domain/ledger/verification.ts';
import { BILL_AMOUNTS } from '../../domain/money.ts';
import type { BillState } from '../../domain/obstacles/bill-state.ts';
import type { ObstacleCode } from '../../domain/obstacles/obstacles.ts';
import { type BillPart, billsOfPart } from '../../domain/overview/today.ts';
import type { LockStatus } from '../../domain/payments/locks/lock-status.ts';
import { readCurrentMonth } from '../clock.ts';
import type { Db } from '../db.ts';
import { BillSnapshot, IncomeDifference } from '../entities/difference.ts';
import { PartnerAccount, PartnerBill, PlatformAccount, PlatformBill } from '../entities/income.ts';
import { ProjectCompanyTable, StationMappingTable } from '../entities/partner.ts';
import { BillLock, PaymentOrderTable } from '../entities/payment.ts';
import { loadRows } from '../lists/load-rows.ts';
import { companyColumnsIn, namesInOrderOf, stationNamesIn } from '../lists/month-names.ts';
import {
  itsBasisChanges,
  joinByPlatformStation,
  joinByStationNo,
  mappedStationColumn,
  mappedStationId,
  notesOf,
} from '../lists/names.ts';
import { isInState, obstaclesOfBill } from '../obstacles/bill-obstacles.ts';
import { isBilledOrLate } from '../overview/late-bills.ts';
import {
  AS,
  alias,
  is,
  isNot,
  narrowed,
  outerAlias,
  pick,
  type RowOf,
  type Statement,
  sql,
  where,
} from '../statement.ts';
import { bookedCompanyIdOf } from '../stations/periods.ts';
import { type BillFilter, type BillPageRequest, readBillIds, readBillPage, wanted } from './bill-page.ts';
import { isAskedAgain, isEnteredByUs } from './chosen-sides.ts';
import { DIFFERENCE_AMOUNTS, hasComparison, joinBillOf } from './difference-of-bill.ts';
import { holderColumns, holderHas, joinHolder } from './holders.ts';
import { hasFailedPayment, isInOrder } from './in-order-or-failed.ts';
import { verdictMarkColumns } from './verdict-marks.ts';
import { STATE_HASH } from './verifications.ts';
import { lacksProposalColumn } from './worth.ts';

const PAYMENT = ['paymentStatus', 'paidAmount', 'currentPayable'] as const;
const TIMES = ['createTime', 'updateTime'] as const;

const difference = alias(IncomeDifference, 'd');
const sameDifference = alias(IncomeDifference, 'same_difference');
const company = outerAlias(ProjectCompanyTable, 'company');
const comparedBill = alias(PartnerBill, 'compared_bill');

/** The bill is read only if its deduction or frozen amount differs from ours (DIF-7). */
const COMPARES_DEDUCTIONS = sql`IF(${difference.diffDeduction} = 0 AND ${difference.diffFreeze} = 0, 1,
  NOT EXISTS (SELECT 1 FROM ${comparedBill} WHERE ${comparedBill.id} = ${difference.partnerBillId}
    AND ${is(comparedBill.paymentBasis, 'PROPOSAL')} AND ${comparedBill.comparesDeductions} = 0))`;

const noteOfDifference = notesOf(difference.shareMonth);
export const DIFFERENCES = {
  month: difference.shareMonth,
  partnerOrgId: difference.partnerOrgId,
  id: difference.id,
  // The index in which the ids of a page are found.
  inListOrder: difference.by('idx_difference_list'),
  // If only some stations are shown, the ids come from `FROM (<these stations>) wanted`, followed by this join.
  joinToWanted: sql`STRAIGHT_JOIN ${difference.by('uk_income_difference')}
    ON ${difference.partnerOrgId} = ${wanted.partnerOrgId} AND ${difference.stationId} = ${wanted.platformStationId}`,
  ofCompany: {
    ofRow: difference.projectCompanyId,
    indexedTable: difference.by('idx_difference_project'),
  },
  // Loads the rows. `joinBy…` adds the station's mapping, through which names, notes and `mappedStation…` are found.
  // `joinHolder` adds the payment order that has locked the month, for `holderColumns`.
  rowsOf: (ids: readonly string[]) => sql`
    SELECT ${pick(difference, 'id', 'partnerOrgId', 'projectCompanyId', 'partnerBillId', 'platformBillId')},
           ${pick(difference, 'partnerAccountId', 'platformAccountId', 'status', 'bothSidesReady')},
           ${pick(difference, 'partnerSettlement', 'partnerRent', 'partnerPreRent')},
           ${pick(difference, 'partnerFreeze', 'partnerDeduction')},
           ${pick(difference, 'platformSettlement', 'platformRent', 'platformPreRent')},
           ${pick(difference, 'platformFreeze', 'platformDeduction')},
           ${pick(difference, 'diffSettlement', 'diffRent', 'diffPreRent', 'diffFreeze', 'diffDeduction')},
           ${pick(difference, 'partnerQueryStatus', 'preRentCheckResult', 'preRentCheckReason', ...PAYMENT)},
           ${pick(difference, 'acceptNo', 'dataVersion', 'financialVersion', ...TIMES)},
           ${difference.stationId.as('platformStationId')}, ${difference.shareMonth.as('billYearMonth')},
           ${stationNamesIn(difference.shareMonth)}, ${company.name.as('projectCompanyName')}, ${itsBasisChanges},
           ${noteOfDifference.columns}, ${lacksProposalColumn(difference.partnerBillId, difference.partnerPreRent)},
           ${COMPARES_DEDUCTIONS} ${AS.numeric('comparesDeductions')}, ${holderColumns},
           (SELECT ${obstaclesOfBill(comparedBill, 'ALL')} FROM ${comparedBill.by('PRIMARY')}
             WHERE ${comparedBill.id} = ${difference.partnerBillId}) ${AS.textOrNull('obstacles')}
      FROM ${difference} ${joinByPlatformStation(difference.partnerOrgId, difference.stationId)}
           ${joinHolder(difference.stationId, difference.shareMonth)} ${noteOfDifference.join}
           LEFT JOIN ${company} ON ${company.id} = ${difference.projectCompanyId}
     WHERE ${difference.id} IN (${ids})`,
};

export interface DifferenceFilter extends BillFilter {
  readonly status: DifferenceStatus | null;
  /** The smallest difference in rent to show, whichever side is higher. */
  readonly rentDifferenceMin: string | null;
  /** True: without the rows that lack a partner's bill which is not late yet (INB-5). */
  readonly hideNotDue?: boolean | null;
}

export async function listDifferences(db: Db, filter: DifferenceFilter, page: BillPageRequest) {
  const { status, rentDifferenceMin } = filter;
  const filters = [
    status === null ? null : is(difference.status, status),
    rentDifferenceMin === null ? null : sql`${difference.rentDifference} >= ${rentDifferenceMin}`,
    filter.hideNotDue ? isBilledOrLate(difference, await readCurrentMonth(db)) : null,
  ];
  return readBillPage(db, DIFFERENCES, filter, filters, page);
}

const partnerBill = alias(PartnerBill, 'b');
const partnerAccount = alias(PartnerAccount, 'a');
const companyMapping = alias(StationMappingTable, 'company_mapping');
const companyAccount = alias(PartnerAccount, 'company_account');
const IS_MAPPED_ACCOUNT = sql`${companyAccount.partnerOrgId} = ${companyMapping.partnerOrgId}
  AND ${companyAccount.partnerStationNo} = ${companyMapping.partnerStationNo}`;
const COMPANY_OF_BILL = sql`(SELECT ${bookedCompanyIdOf(companyMapping, partnerBill.billYearMonth)}
  FROM ${companyAccount.by('PRIMARY')}
  STRAIGHT_JOIN ${companyMapping.by('uk_mapping_partner_station')} ON ${IS_MAPPED_ACCOUNT}
  WHERE ${companyAccount.id} = ${partnerBill.customerAccountId})`;
const noteOfPartnerBill = notesOf(partnerBill.billYearMonth);
export const COMPARED = [
  'status',
  ...DIFFERENCE_AMOUNTS,
  'partnerSettlement',
  'partnerPreRent',
  'partnerFreeze',
  'partnerDeduction',
  'platformSettlement',
  'platformPreRent',
  'platformFreeze',
  'platformDeduction',
] as const;

/** The columns of the difference count only if `comparedId` is set: the last push may not be compared yet (VER-2). */
const DETAILS = sql`${pick(partnerBill, ...BILL_DETAILS, 'paymentBasis', 'ourAmounts', 'raisedTo', 'cutTo', 'comparesDeductions')},
  ${partnerBill.proposalCheck.as('proposalResult')}, ${isAskedAgain(partnerBill)} ${AS.numeric('askedAgain')},
  ${isEnteredByUs(partnerBill)} ${AS.numeric('enteredByUs')},
  ${narrowed<{ previousValues: PreviousValues | null }>(pick(partnerBill, 'previousValues'))},
  ${difference.id} ${AS.textOrNull('comparedId')}, ${pick(difference, ...COMPARED)}, ${STATE_HASH} ${AS.text('shown')}`;
export type BillDetails = RowOf<typeof DETAILS>;

export const PARTNER_BILLS = {
  bill: partnerBill,
  month: partnerBill.billYearMonth,
  partnerOrgId: partnerBill.partnerOrgId,
  id: partnerBill.id,
  inListOrder: partnerBill.by('idx_partner_bill_list'),
  joinToWanted: sql`
    STRAIGHT_JOIN ${partnerAccount} ON ${partnerAccount.partnerOrgId} = ${wanted.partnerOrgId}
       AND ${partnerAccount.partnerStationNo} = ${wanted.partnerStationNo}
    STRAIGHT_JOIN ${partnerBill.by('uk_partner_bill')}
        ON ${partnerBill.customerAccountId} = ${partnerAccount.id}`,
  ofCompany: {
    ofRow: COMPANY_OF_BILL,
  },
  rowsOf: (ids: readonly string[]) => sql`
    SELECT ${pick(partnerBill, 'id', 'partnerOrgId', 'billYearMonth')},
           ${pick(partnerBill, ...BILL_AMOUNTS, ...PAYMENT, 'partnerQueryStatus')},
           ${pick(partnerBill, 'unqualifiedReason', 'lostVerification', 'pushId', 'acceptNo')},
           ${pick(partnerBill, 'dataVersion', 'lastPushTime', ...TIMES)}, ${verdictMarkColumns(partnerBill)},
           ${DETAILS}, ${companyColumnsIn(partnerBill.billYearMonth)},
           ${mappedStationColumn}, ${stationNamesIn(partnerBill.billYearMonth)}, ${noteOfPartnerBill.columns}, ${holderColumns},
           ${obstaclesOfBill(partnerBill, 'ALL', { inOrder: holderHas(partnerBill.id) })} ${AS.text('obstacles')},
           (${partnerBill.currentPayable} > 0 AND ${hasFailedPayment(partnerBill.id)}) ${AS.numeric('paymentFailed')}
      FROM ${partnerBill}
      STRAIGHT_JOIN ${partnerAccount.by('PRIMARY')} ON ${partnerAccount.id} = ${partnerBill.customerAccountId}
      ${joinByStationNo(partnerAccount.partnerOrgId, partnerAccount.partnerStationNo)}
        ${joinHolder(mappedStationId, partnerBill.billYearMonth)}
      LEFT JOIN ${difference.by('uk_income_difference')}
        ON ${difference.partnerOrgId} = ${partnerBill.partnerOrgId} AND ${difference.stationId} = ${mappedStationId}
       AND ${difference.shareMonth} = ${partnerBill.billYearMonth} AND ${difference.partnerBillId} = ${partnerBill.id}
       AND ${difference.acceptNo} = ${partnerBill.acceptNo}
      ${noteOfPartnerBill.join} WHERE ${partnerBill.id} IN (${ids})`,
};

export interface PartnerBillFilter extends BillFilter {
  /** Stored in `partnerQueryStatus`. */
  readonly verification: Verification | null;
  readonly paymentStatus: PaymentStatus | null;
  /** Only unpaid bills that have lost their verification for this reason, and have had no new one since. */
  readonly lostVerification: LostVerification | null;
  /** Only the bills behind one figure of the page "Today", such as PAID or IN_PAYMENT. */
  readonly part: BillPart | null;
  readonly comparison?: ComparisonFilter | null;
  /** True: only bills that are not fully paid. */
  readonly unpaid?: boolean | null;
  /** True: only paid bills whose verdict is asked again (VER-21). */
  readonly askedAgain?: boolean | null;
  /** True: only payable bills that lack a bank account (PYT-2). */
  readonly state?: BillState | null;
  /** Only bills with this first obstacle. */
  readonly obstacle?: ObstacleCode | null;
  /** Of the payable bills, only these are tested. */
  readonly payableIds?: readonly string[] | null;
}

export async function listPartnerBills(db: Db, filter: PartnerBillFilter, page: BillPageRequest) {
  const { ids, next } = await listPartnerBillIds(db, filter, page);
  return { rows: await loadRows(db, ids, PARTNER_BILLS.rowsOf(ids)), next };
}

/**
 * The ids of the bills that `listPartnerBills` would return, in the same order. Only the index of differences has the
 * comparison, so a page with this filter is found there, and its cursor names a difference. Most bills match, however,
 * so any other filter finds matching bills sooner.
 */
export async function listPartnerBillIds(db: Db, filter: PartnerBillFilter, page: BillPageRequest) {
  const { comparison = null } = filter;
  // `readBillIds` applies the company itself.
  const own = { ...filter, projectCompanyId: null };
  const ofBill = partnerBillFilters({ ...own, comparison: null }).filter((one) => one !== null);
  if (comparison === null || (comparison === 'MATCHED' && ofBill.length > 0))
    return readBillIds(db, PARTNER_BILLS, filter, partnerBillFilters(own), page);
  // The subquery reads the difference again, so that the search passes over all others in the index alone.
  const isSame = sql`${sameDifference.id} = ${difference.id}`;
  const conditions = [
    sql`${difference.status} IN (${statusesOf(comparison)})`,
    sql`(SELECT COUNT(*) FROM ${sameDifference.by('PRIMARY')} ${joinBillOf(sameDifference)}
         ${where([isSame, ...ofBill])}) = 1`,
  ];
  const { ids, next } = await readBillIds(db, DIFFERENCES, filter, conditions, page);
  const found = await loadRows(
    db,
    ids,
    sql`SELECT ${pick(difference, 'id', 'partnerBillId')} FROM ${difference} WHERE ${difference.id} IN (${ids})`,
  );
  return { ids: found.flatMap(({ partnerBillId }) => partnerBillId ?? []), next };
}

export function partnerBillFilters(filter: PartnerBillFilter) {
  const {
    verification,
    paymentStatus,
    lostVerification,
    part,
    comparison = null,
    projectCompanyId = null,
  } = filter;
  return [
    filter.payableIds
      ? sql`(${isNot(partnerBill.paymentStatus, PAYABLE_STATUSES)} OR ${partnerBill.id} IN (${filter.payableIds}))`
      : null,
    ...(part === null ? [] : filtersOfPart(part)),
    verification === null ? null : is(partnerBill.partnerQueryStatus, verification),
    paymentStatus === null ? null : is(partnerBill.paymentStatus, paymentStatus),
    filter.unpaid === true ? isNot(partnerBill.paymentStatus, 'PAID') : null,
    filter.askedAgain === true ? isAskedAgain(partnerBill) : null,
    lostVerification === null
      ? null
      : sql`${is(partnerBill.partnerQueryStatus, 'NOT_VERIFIED')}
        AND ${is(partnerBill.lostVerification, lostVerification)} AND ${isNot(partnerBill.paymentStatus, 'PAID')}`,
    // Last, because they read other tables.
    projectCompanyId === null ? null : sql`${COMPANY_OF_BILL} = ${projectCompanyId}`,
    comparison === null ? null : hasComparison(comparison),
    filter.state || filter.obstacle ? isInState(partnerBill, filter) : null,
  ];
}

/** `failed`: its last payment failed. Null means that it does not matter. */
function filtersOfPart(part: BillPart) {
  const { statuses, inOrder, failed } = billsOfPart(part);
  const mustBe = (isTrue: boolean, condition: Statement) => (isTrue ? condition : sql`NOT ${condition}`);
  return [
    is(partnerBill.paymentStatus, statuses),
    // Few payments fail, so this condition comes first.
    failed === null ? null : mustBe(failed, hasFailedPayment(partnerBill.id)),
    inOrder === null ? null : mustBe(inOrder, isInOrder(partnerBill.id)),
  ];
}

const ownBill = alias(PlatformBill, 'c');
const ownAccount = alias(PlatformAccount, 'ca');
const noteOfPlatformBill = notesOf(ownBill.billYearMonth);
const PLATFORM_BILLS = {
  month: ownBill.billYearMonth,
  partnerOrgId: ownBill.partnerOrgId,
  id: ownBill.id,
  inListOrder: ownBill.by('idx_platform_bill_list'),
  joinToWanted: sql`
    STRAIGHT_JOIN ${ownAccount} ON ${ownAccount.partnerOrgId} = ${wanted.partnerOrgId}
       AND ${ownAccount.smallStationId} = ${wanted.platformStationId}
    STRAIGHT_JOIN ${ownBill.by('uk_platform_bill')} ON ${ownBill.customerAccountId} = ${ownAccount.id}`,
  ofCompany: {
    ofRow: sql`(SELECT ${bookedCompanyIdOf(companyMapping, ownBill.billYearMonth)}
      FROM ${companyMapping.by('uk_mapping_partner_platform')}
      WHERE ${companyMapping.partnerOrgId} = ${ownBill.partnerOrgId}
        AND ${companyMapping.platformStationId} = ${ownBill.smallStationId})`,
  },
  rowsOf: (ids: readonly string[]) => sql`
    SELECT ${pick(ownBill, 'id', 'partnerOrgId', 'billYearMonth', 'fromPlan', ...BILL_AMOUNTS, ...PAYMENT, ...TIMES)},
           ${ownBill.customerAccountId.as('platformAccountId')}, ${ownBill.smallStationId.as('platformStationId')},
           ${companyColumnsIn(ownBill.billYearMonth)},
           ${ownBill.delFlag.as('deleted')}, ${stationNamesIn(ownBill.billYearMonth)}, ${noteOfPlatformBill.columns}, ${holderColumns}
      FROM ${ownBill} ${joinByPlatformStation(ownBill.partnerOrgId, ownBill.smallStationId)}
           ${joinHolder(ownBill.smallStationId, ownBill.billYearMonth)}
      ${noteOfPlatformBill.join} WHERE ${ownBill.id} IN (${ids})`,
};

export function listPlatformBills(
  db: Db,
  filter: BillFilter & { readonly deletedToo: boolean },
  page: BillPageRequest,
) {
  const filters = [filter.deletedToo ? null : sql`${ownBill.delFlag} = 0`];
  return readBillPage(db, PLATFORM_BILLS, filter, filters, page);
}

const snapshot = alias(BillSnapshot, 's');
/** How a page of snapshots is found. Lists with different columns share it. */
export const SNAPSHOT_KEYS = {
  month: snapshot.billYearMonth,
  partnerOrgId: snapshot.partnerOrgId,
  id: snapshot.id,
  inListOrder: snapshot.by('idx_snapshot_list'),
  joinToWanted: sql`STRAIGHT_JOIN ${snapshot.by('uk_bill_snapshot')}
    ON ${snapshot.partnerOrgId} = ${wanted.partnerOrgId}
   AND ${snapshot.platformStationId} = ${wanted.platformStationId}`,
};
const SNAPSHOTS = {
  ...SNAPSHOT_KEYS,
  rowsOf: (ids: readonly string[]) => sql`
    SELECT ${pick(snapshot, 'id', 'partnerOrgId', 'platformStationId')},
           ${pick(snapshot, 'billYearMonth', 'partnerBillId', 'platformBillId')},
           ${pick(snapshot, 'diffId', 'canonicalAccountId', 'partnerRent')},
           ${pick(snapshot, 'platformRent', 'deductionAmount', 'freezeAmount')},
           ${pick(snapshot, ...PAYMENT, 'partnerQueryStatus', 'preRentCheckResult', 'acceptNo', 'dataVersion')},
           ${pick(snapshot, 'financialVersion', 'taskId', 'requestGeneration', 'snapshotTime', ...TIMES)},
           ${stationNamesIn(snapshot.billYearMonth)},
           ${holderColumns}
      FROM ${snapshot} ${joinByPlatformStation(snapshot.partnerOrgId, snapshot.platformStationId)}
           ${joinHolder(snapshot.platformStationId, snapshot.billYearMonth)}
     WHERE ${snapshot.id} IN (${ids})`,
};

export function listSnapshots(
  db: Db,
  filter: BillFilter & { readonly paymentStatus: PaymentStatus | null },
  page: BillPageRequest,
) {
  const { paymentStatus } = filter;
  const filters = [paymentStatus === null ? null : is(snapshot.paymentStatus, paymentStatus)];
  return readBillPage(db, SNAPSHOTS, filter, filters, page);
}

const lock = alias(BillLock, 'l');
const order = outerAlias(PaymentOrderTable, 'o');
const LOCKS = {
  month: lock.billYearMonth,
  partnerOrgId: lock.partnerOrgId,
  id: lock.id,
  inListOrder: lock.by('idx_bill_lock_list'),
  joinToWanted: sql`STRAIGHT_JOIN ${lock.by('idx_bill_lock_station')}
    ON ${lock.platformStationId} = ${wanted.platformStationId} AND ${lock.partnerOrgId} = ${wanted.partnerOrgId}`,
  // With a filter by one platform station, the locks are found directly in this index, without `wanted`.
  ofPlatformStation: { indexedTable: lock.by('idx_bill_lock_station'), column: lock.platformStationId },
  rowsOf: (ids: readonly string[]) => sql`
    SELECT ${pick(lock, 'id', 'lockKey', 'lockStatus', 'platformStationId', 'billYearMonth', 'partnerOrgId')},
           ${pick(lock, 'paymentOrderId', 'sessionId', 'submitAttempt', 'dataVersion', 'releaseTime')},
           ${pick(lock, 'releaseReason', 'createTime')}, ${pick(order, 'orderNo')},
           ${order.createUserId.as('orderCreatorUserId')},
           ${namesInOrderOf(lock.orderBillId, lock.billYearMonth)}
      FROM ${lock} ${joinByPlatformStation(lock.partnerOrgId, lock.platformStationId)}
      LEFT JOIN ${order} ON ${order.id} = ${lock.paymentOrderId} WHERE ${lock.id} IN (${ids})`,
};

export function listBillLocks(
  db: Db,
  filter: BillFilter & { readonly lockStatus: LockStatus | null },
  page: BillPageRequest,
) {
  const { lockStatus } = filter;
  const filters = [lockStatus === null ? null : is(lock.lockStatus, lockStatus)];
  return readBillPage(db, LOCKS, filter, filters, page);
}
