/**
 * Everything that the console shows about some months of one station: bills, difference, payments, pushes, notes.
 *
 * The partner's bills and pushes are found by its station number; our own bills, differences and locks by the platform
 * station. In our own accounts and bills, `smallStationId` is the platform station. In a difference, `stationId` is the
 * platform station and `shareMonth` the bill month.
 */

import { BILL_AMOUNTS } from '../../domain/money.ts';
import { monthSpellings } from '../../domain/month.ts';
import { readObstacles } from '../../domain/obstacles/obstacles.ts';
import type { Db } from '../db.ts';
import { StationNote } from '../entities/console.ts';
import { IncomeDifference } from '../entities/difference.ts';
import { OperationAudit } from '../entities/engine.ts';
import { PartnerAccount, PartnerBill, PlatformAccount, PlatformBill } from '../entities/income.ts';
import { PartnerTable, StationMappingTable } from '../entities/partner.ts';
import { BillLock, PaymentOrderTable } from '../entities/payment.ts';
import { PaymentFact, PaymentFailure } from '../entities/payment-result.ts';
import { Push, PushedRow, PushedRowPlace } from '../entities/push.ts';
import { pushNoOf } from '../installation/short-numbers.ts';
import { readUndecidedOfBills } from '../ledger/undecided-differences.ts';
import { itsShownHouseholdIn } from '../lists/month-names.ts';
import {
  itsBasisChanges,
  itsPartnerHousehold,
  joinByPlatformStation,
  joinByStationNo,
  stationNames,
} from '../lists/names.ts';
import { obstaclesOfBill } from '../obstacles/bill-obstacles.ts';
import { isLive } from '../payments/locks/bill-locks.ts';
import { joinKeptNames, keptNames } from '../payments/orders/order-bill-names.ts';
import { listEarlierPaymentsOfStation } from '../payments/results/earlier-payments.ts';
import { ASKED, askedMonths } from '../payments/results/paid-amounts.ts';
import { listOpenResultsOfStation } from '../payments/results/unmatched-result-lists.ts';
import { isRowStopped } from '../pushes/push-stops.ts';
import { AS, alias, is, outerAlias, pick, sql } from '../statement.ts';
import { listNumberChanges, presentNoOf } from '../stations/number-changes.ts';
import { memberText } from '../text-in-sql.ts';
import { listRefundsAndOffsets } from './transfers.ts';

/** If there are more pushes, only the newest are shown. */
const PUSHES_MAX = 500;

const mapping = alias(StationMappingTable, 'm');
const partner = alias(PartnerTable, 'p');
const partnerAccount = alias(PartnerAccount, 'a');
const partnerBill = alias(PartnerBill, 'b');
const ownAccount = alias(PlatformAccount, 'ca');
const ownBill = alias(PlatformBill, 'c');
const difference = alias(IncomeDifference, 'd');
const lock = alias(BillLock, 'l');
const order = outerAlias(PaymentOrderTable, 'o');
const payment = alias(PaymentFact, 'f');
const failure = alias(PaymentFailure, 'x');
const pushedRow = alias(PushedRow, 'r');
const rowPlace = alias(PushedRowPlace, 'w');
const push = alias(Push, 'push');
const note = alias(StationNote, 'n');

const audit = alias(OperationAudit, 'verdict_audit');

export type ShownStation = NonNullable<Awaited<ReturnType<typeof findStation>>>;

/** @param stationId the id of the station mapping */
export async function findStation(db: Db, stationId: string) {
  return db.maybeOne(
    sql`SELECT ${pick(
      mapping,
      'partnerOrgId',
      'partnerStationId',
      'platformStationId',
      'projectCompanyId',
      'projectCompanyName',
      'activeFromMonth',
      'activeToMonth',
      'absentMonths',
      'paymentCycle',
    )}, ${partner.paymentCycle.as('partnerCycle')}, ${itsBasisChanges},
        ${stationNames}, ${mapping.partnerStationNo.as('partnerStationNo')}, ${partner.paused.as('partnerPaused')},
        ${mapping.id.as('stationId')}, ${partner.name.as('partnerName')},
        ${itsPartnerHousehold} ${AS.textOrNull('partnerHouseholdName')}
      FROM ${mapping}
      JOIN ${partner}
        ON ${partner.partnerOrgId} = ${mapping.partnerOrgId}
           ${joinByStationNo(mapping.partnerOrgId, mapping.partnerStationNo)}
     WHERE ${mapping.id} = ${stationId}`,
  );
}

export async function readStationMonths(db: Db, station: ShownStation, months: readonly string[]) {
  const { partnerOrgId, partnerStationNo, platformStationId } = station;
  const partnerBills = await db.many(
    sql`SELECT ${pick(partnerBill, 'id', 'billYearMonth', ...BILL_AMOUNTS, 'pushId')},
               ${pick(partnerBill, 'pushRowNo', 'acceptNo', 'partnerQueryStatus', 'paymentBasis', 'proposalCheck')},
               ${pick(partnerBill, 'unqualifiedReason', 'paymentStatus', 'paidAmount', 'currentPayable')},
               ${pick(partnerBill, 'proposalApproval', 'ourAmounts', 'raisedTo', 'cutTo', 'reason')}, ${obstaclesOfBill(partnerBill, 'ALL')} ${AS.text('obstacles')}
          FROM ${partnerAccount} JOIN ${partnerBill} ON ${partnerBill.customerAccountId} = ${partnerAccount.id}
         WHERE ${partnerAccount.partnerOrgId} = ${partnerOrgId}
           AND ${partnerAccount.partnerStationNo} = ${partnerStationNo}
           AND ${partnerBill.billYearMonth} IN (${months})`,
  );
  const ours =
    platformStationId === null
      ? EMPTY_SIDE
      : await readOurSide(db, { partnerOrgId, platformStationId }, months);
  const billIds = partnerBills.map((bill) => bill.id);
  return {
    partnerBills,
    ...ours,
    reasonsForOurAmount: await readReasonsForOurAmount(
      db,
      partnerBills.flatMap(({ id, ourAmounts }) => (ourAmounts ? id : [])),
    ),
    undecided: await readUndecidedOfBills(db, billIds),
    payments: await listPayments(db, billIds),
    failedPayments: await listFailedPayments(db, billIds),
    pushes: await listPushesOf(db, station, months),
    notes: await db.many(
      sql`SELECT ${pick(note, 'id', 'billYearMonth', 'noteText', 'author', 'createTime')} FROM ${note}
           WHERE ${note.stationMappingId} = ${station.stationId} AND ${note.billYearMonth} IN (${months})
           ORDER BY ${note.id} DESC`,
    ),
    lastMonth: await findLastMonth(db, station),
  };
}

/** By bill: the reason of the last verdict that has chosen our amount. Only the audit has it. */
async function readReasonsForOurAmount(
  db: Db,
  billIds: readonly string[],
): Promise<Map<string, string | null>> {
  if (billIds.length === 0) return new Map();
  const rows = await db.many(
    sql`SELECT ${pick(audit, 'target', 'reason')} FROM ${audit.by('idx_audit_target')}
         WHERE ${audit.target} IN (${billIds}) AND ${is(audit.action, 'BILL_VERIFICATION')}
           AND ${memberText(audit.afterState, 'chosenSide')} = 'PLATFORM' ORDER BY ${audit.id}`,
  );
  return new Map(rows.map(({ target, reason }) => [target, reason]));
}

export async function readObstaclesOfBills(db: Db, partnerBillIds: readonly string[]) {
  const rows =
    partnerBillIds.length === 0
      ? []
      : await db.many(
          sql`SELECT ${pick(partnerBill, 'id')}, ${obstaclesOfBill(partnerBill, 'ALL')} ${AS.text('obstacles')}
                FROM ${partnerBill.by('PRIMARY')} WHERE ${partnerBill.id} IN (${partnerBillIds})`,
        );
  return new Map(rows.map(({ id, obstacles }) => [id, readObstacles(obstacles)]));
}

type OurSide = Awaited<ReturnType<typeof readOurSide>>;
const EMPTY_SIDE: OurSide = {
  platformBills: [],
  differences: [],
  locks: [],
  earlierPayments: [],
  openResults: [],
  settlements: [],
  households: [],
};

/** Reads what is stored under the platform station: our own bills, differences, live bill locks, earlier payments. */
async function readOurSide(
  db: Db,
  where: { readonly partnerOrgId: string; readonly platformStationId: string },
  months: readonly string[],
) {
  const { partnerOrgId, platformStationId } = where;
  const platformBills = await db.many(
    sql`SELECT ${pick(ownBill, 'id', 'billYearMonth', 'fromPlan', ...BILL_AMOUNTS)}
          FROM ${ownAccount}
          STRAIGHT_JOIN ${ownBill.by('uk_platform_bill')} ON ${ownBill.customerAccountId} = ${ownAccount.id}
         WHERE ${ownAccount.partnerOrgId} = ${partnerOrgId} AND ${ownAccount.smallStationId} = ${platformStationId}
           AND ${ownAccount.delFlag} = 0
           AND ${ownBill.billYearMonth} IN (${months}) AND ${ownBill.delFlag} = 0`,
  );
  const differences = await db.many(
    sql`SELECT ${pick(difference, 'id', 'status', 'diffRent', 'preRentCheckResult', 'preRentCheckReason')},
               ${difference.shareMonth.as('billYearMonth')}
          FROM ${difference}
         WHERE ${difference.partnerOrgId} = ${partnerOrgId} AND ${difference.stationId} = ${platformStationId}
           AND ${difference.shareMonth} IN (${months})`,
  );
  // Locks of all partners count, because a month of a platform station can be in one payment only (DEC-12).
  const locks = await db.many(
    sql`SELECT ${pick(lock, 'billYearMonth', 'lockStatus', 'paymentOrderId', 'orderBillId')},
               ${pick(lock, 'sessionId', 'createTime')},
               ${pick(order, 'orderNo')}, ${order.createUserId.as('orderCreatorUserId')}
          FROM ${lock} LEFT JOIN ${order} ON ${order.id} = ${lock.paymentOrderId}
         WHERE ${lock.platformStationId} = ${platformStationId} AND ${lock.billYearMonth} IN (${months})
           AND ${isLive(lock)}`,
  );
  const earlierPayments = await listEarlierPaymentsOfStation(db, where, months);
  const openResults = await listOpenResultsOfStation(db, platformStationId, months);
  const settlements = (await listRefundsAndOffsets(db, [platformStationId]))
    .filter((one) => one.partnerOrgId === partnerOrgId)
    .map(({ platformStationId: _station, ...settlement }) => settlement);
  const households = await db.many(
    sql`SELECT ${ASKED.month} ${AS.text('billYearMonth')},
               ${itsShownHouseholdIn(ASKED.month)} ${AS.textOrNull('householdName')}
          FROM ${askedMonths(months.map((billYearMonth) => ({ ...where, billYearMonth })))}
          ${joinByPlatformStation(ASKED.partner, ASKED.station)}`,
  );
  return { platformBills, differences, locks, earlierPayments, openResults, settlements, households };
}

async function listPayments(db: Db, partnerBillIds: readonly string[]) {
  if (partnerBillIds.length === 0) return [];
  return db.many(
    sql`SELECT ${pick(payment, 'partnerBillId', 'eventId', 'amount', 'paidTime', 'paymentOrderId')},
               ${pick(payment, 'paymentOrderVersionId', 'orderBillId', 'reversedEventId')}, ${pick(order, 'orderNo')},
               ${pick(keptNames, 'payeeId')}
          FROM ${payment} LEFT JOIN ${order} ON ${order.id} = ${payment.paymentOrderId} ${joinKeptNames(payment.orderBillId)}
         WHERE ${payment.partnerBillId} IN (${partnerBillIds}) ORDER BY ${payment.paidTime} DESC, ${payment.id} DESC`,
  );
}

/** Newest first. `isLast`: the bill was not paid since then. */
async function listFailedPayments(db: Db, partnerBillIds: readonly string[]) {
  if (partnerBillIds.length === 0) return [];
  return db.many(
    sql`SELECT ${pick(failure, 'partnerBillId', 'eventId', 'orderBillId', 'reason', 'failedTime', 'paymentOrderId')},
                 ${pick(order, 'orderNo')}, ${pick(failure, 'returned')},
                 NOT EXISTS (SELECT 1 FROM ${payment}
                              WHERE ${payment.partnerBillId} = ${failure.partnerBillId} AND ${payment.amount} > 0
                                AND ${payment.createTime} > ${failure.createTime}) ${AS.number('isLast')}
            FROM ${failure} LEFT JOIN ${order} ON ${order.id} = ${failure.paymentOrderId}
           WHERE ${failure.partnerBillId} IN (${partnerBillIds})
           ORDER BY ${failure.createTime} DESC, ${failure.eventId}`,
  );
}

/**
 * The newest push comes first, and within a push the accepted row. A refused row keeps its month as it was sent, so
 * spellings such as `2026/10` are searched too, and returned as `2026-10`.
 */
async function listPushesOf(db: Db, station: ShownStation, months: readonly string[]) {
  const monthBySpelling = new Map(
    months.flatMap((month) => monthSpellings(month).map((written) => [written, month])),
  );
  const changes = (await listNumberChanges(db, [station.stationId])).get(station.stationId) ?? [];
  const { partnerOrgId, partnerStationNo } = station;
  // Another station may have taken a mistaken number since.
  const isOwn =
    changes.length === 0
      ? sql`TRUE`
      : sql`${presentNoOf(push.partnerOrgId, pushedRow.partnerStationNo)} = ${partnerStationNo}`;
  const rows = await db.many(
    sql`SELECT ${pick(pushedRow, 'pushId', 'rowNo', 'accepted', 'pointer', 'message', 'messageZh', 'billYearMonth')},
               ${pick(rowPlace, 'rent', 'place', 'reason')}, ${pick(push, 'acceptedAt')},
               ${pushNoOf(push.pushId)} ${AS.text('pushNo')}
          FROM ${pushedRow.by('idx_pushed_row_station')}
          STRAIGHT_JOIN ${push.by('PRIMARY')} ON ${push.pushId} = ${pushedRow.pushId}
          STRAIGHT_JOIN ${rowPlace.by('PRIMARY')}
            ON ${rowPlace.pushId} = ${pushedRow.pushId} AND ${rowPlace.rowNo} = ${pushedRow.rowNo}
         WHERE ${pushedRow.partnerStationNo} IN (${[partnerStationNo, ...changes.map(({ formerNo }) => formerNo)]})
           AND ${pushedRow.billYearMonth} IN (${[...monthBySpelling.keys()]})
           AND ${push.partnerOrgId} = ${partnerOrgId} AND ${isOwn}
         ORDER BY ${push.acceptNo} DESC, ${pushedRow.accepted} DESC, ${pushedRow.rowNo} LIMIT ${PUSHES_MAX}`,
  );
  return Array.fromAsync(rows, async (one) => ({
    ...one,
    billYearMonth: monthBySpelling.get(one.billYearMonth ?? '') ?? null,
    isStopped: await isRowStopped(db, one),
  }));
}

async function findLastMonth(db: Db, station: ShownStation): Promise<string | null> {
  const { month } = await db.one(
    sql`SELECT MAX(${partnerBill.billYearMonth}) ${AS.textOrNull('month')} FROM ${partnerAccount}
          JOIN ${partnerBill} ON ${partnerBill.customerAccountId} = ${partnerAccount.id}
           WHERE ${partnerAccount.partnerOrgId} = ${station.partnerOrgId}
             AND ${partnerAccount.partnerStationNo} = ${station.partnerStationNo}`,
  );
  return month;
}
