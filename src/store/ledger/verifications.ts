/**
 * Statements for verifying a bill: they read it with its difference, and write the result to both (DEC-8).
 *
 * The result (the verdict) is VERIFIED or UNQUALIFIED. Its column is `partnerQueryStatus`.
 */

import type { Rejecter, Verdict } from '../../domain/ledger/verification.ts';
import { Place } from '../../domain/pushes/place.ts';
import type { Db } from '../db.ts';
import { IncomeDifference } from '../entities/difference.ts';
import { PartnerAccount, PartnerBill } from '../entities/income.ts';
import { PartnerTable, StationMappingTable } from '../entities/partner.ts';
import { BillLock } from '../entities/payment.ts';
import { Push, PushedRow, PushedRowPlace } from '../entities/push.ts';
import { isLive } from '../payments/locks/bill-locks.ts';
import { AS, alias, assign, outerAlias, pick, type RowOf, sql, valueById } from '../statement.ts';
import { acceptedAtVerdict } from './accepted-amounts.ts';
import { isEnteredByUs, wasAsked } from './chosen-sides.ts';
import { liftPreRentLimit } from './counted-pre-rent.ts';
import { DIFFERENCE_AMOUNTS } from './difference-of-bill.ts';
import { forgetStationTotals } from './partner-bills.ts';
import { isPlatformChangeDue } from './platform-changes.ts';
import { billedAmountOf } from './worth.ts';

const account = alias(PartnerAccount, 'a');
const bill = alias(PartnerBill, 'b');
const difference = outerAlias(IncomeDifference, 'd');
const lock = alias(BillLock, 'l');
const push = alias(Push, 'u');
const pushedRow = alias(PushedRow, 'r');
const rowPlace = alias(PushedRowPlace, 'w');
const mapping = outerAlias(StationMappingTable, 'm');
const partner = alias(PartnerTable, 'p');

/**
 * `platformStationId` is null if the partner's station is not mapped to a platform station. The values of the
 * difference are null if the bill was not compared yet.
 */
export type VerifiableBill = RowOf<typeof VERIFIABLE_BILLS>;

/** 1 if an unfinished comparison task names our own bill of this station and month. */
const PLATFORM_CHANGE_DUE = isPlatformChangeDue({
  partner: bill.partnerOrgId,
  station: mapping.platformStationId,
  month: bill.billYearMonth,
});

/**
 * A hash of the values that can change without a new push: the verification, our own bill, and the status of the
 * difference. It tells whether the user saw the current values.
 */
export const STATE_HASH = sql`SHA2(CONCAT_WS('/', COALESCE(${bill.partnerQueryStatus}, ''), ${difference.status},
                                   ${difference.platformSettlement},
    ${difference.platformRent}, ${difference.platformPreRent}, ${difference.platformFreeze},
    ${difference.platformDeduction}), 256)`;

const VERIFIABLE_BILLS = sql`SELECT ${bill.id.as('partnerBillId')}, ${pick(bill, 'partnerOrgId')},
    ${pick(account, 'partnerStationNo')},
    ${pick(mapping, 'platformStationId')}, ${pick(bill, 'billYearMonth', 'rent', 'acceptNo', 'dataVersion')},
    ${pick(bill, 'partnerQueryStatus', 'unqualifiedReason', 'rejectedBy', 'paymentBasis', 'comparesDeductions')},
    ${pick(partner, 'paymentFlow')}, ${pick(bill, 'ourAmounts', 'paidAmount')}, ${wasAsked(bill)} ${AS.numeric('wasAsked')},
    ${isEnteredByUs(bill)} ${AS.numeric('isEnteredByUs')}, ${pick(bill, 'pushId', 'ignoredMarks')},
    ${billedAmountOf(bill)} ${AS.text('billedAmount')}, ${difference.id.as('diffId')},
    ${difference.acceptNo.as('diffAcceptNo')}, ${difference.status.as('diffStatus')},
    ${pick(difference, 'bothSidesReady', ...DIFFERENCE_AMOUNTS)},
    ${STATE_HASH} ${AS.text('shown')},
    ${PLATFORM_CHANGE_DUE} ${AS.numeric('platformChangeDue')}`;

const JOIN_STATION = sql`STRAIGHT_JOIN ${account.by('PRIMARY')} ON ${account.id} = ${bill.customerAccountId}
  LEFT JOIN ${mapping.by('uk_mapping_partner_station')}
    ON ${mapping.partnerOrgId} = ${account.partnerOrgId} AND ${mapping.partnerStationNo} = ${account.partnerStationNo}`;

export async function listVerifiableBills(db: Db, ids: readonly string[]): Promise<VerifiableBill[]> {
  if (ids.length === 0) return [];
  return db.many(sql`${VERIFIABLE_BILLS}
      FROM ${bill.by('PRIMARY')} ${JOIN_STATION}
      STRAIGHT_JOIN ${partner.by('PRIMARY')} ON ${partner.partnerOrgId} = ${bill.partnerOrgId}
      LEFT JOIN ${difference.by('uk_income_difference')}
        ON ${difference.partnerOrgId} = ${bill.partnerOrgId} AND ${difference.stationId} = ${mapping.platformStationId}
       AND ${difference.shareMonth} = ${bill.billYearMonth} AND ${difference.partnerBillId} = ${bill.id}
      WHERE ${bill.id} IN (${ids}) AND ${bill.delFlag} = 0 ORDER BY ${bill.id}`);
}

/** The platform stations whose guards protect these bills. */
export async function listStationsOfBills(db: Db, ids: readonly string[]) {
  if (ids.length === 0) return [];
  const rows = await db.many(sql`SELECT ${pick(mapping, 'platformStationId')}, ${pick(bill, 'billYearMonth')}
    FROM ${bill.by('PRIMARY')} ${JOIN_STATION} WHERE ${bill.id} IN (${ids})`);
  return rows.flatMap(({ platformStationId, billYearMonth }) =>
    platformStationId === null ? [] : { platformStationId, billYearMonth },
  );
}

/** Returns those of these bills of which a newer push was accepted, but is not written yet. */
export async function listBillsAwaitingPush(db: Db, bills: readonly VerifiableBill[]): Promise<string[]> {
  if (bills.length === 0) return [];
  const rows = bills.map((one) => [
    one.partnerBillId,
    one.partnerOrgId,
    one.partnerStationNo,
    one.billYearMonth,
  ]);
  const found = await db.many(sql`SELECT v.billId ${AS.text('partnerBillId')}
      FROM JSON_TABLE(${JSON.stringify(rows)}, '$[*]' COLUMNS (billId BIGINT UNSIGNED PATH '$[0]',
             partnerOrgId BIGINT UNSIGNED PATH '$[1]',
             stationNo VARCHAR(64) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin PATH '$[2]',
             month CHAR(7) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin PATH '$[3]')) v
      STRAIGHT_JOIN ${pushedRow.by('idx_pushed_row_station')}
         ON ${pushedRow.partnerStationNo} = v.stationNo AND ${pushedRow.billYearMonth} = v.month
      STRAIGHT_JOIN ${rowPlace.by('PRIMARY')}
         ON ${rowPlace.pushId} = ${pushedRow.pushId} AND ${rowPlace.rowNo} = ${pushedRow.rowNo}
      STRAIGHT_JOIN ${push.by('PRIMARY')} ON ${push.pushId} = ${pushedRow.pushId}
      WHERE ${rowPlace.place} = ${Place.STATION_PENDING} AND ${push.partnerOrgId} = v.partnerOrgId`);
  return found.map((row) => row.partnerBillId);
}

/** Returns those of these bills that a payment order holds. The caller holds the guards of their stations. */
export async function listBillsInOrders(db: Db, ids: readonly string[]): Promise<string[]> {
  if (ids.length === 0) return [];
  const rows = await db.many(sql`SELECT ${pick(lock, 'partnerBillId')} FROM ${lock.by('idx_bill_lock_bill')}
      WHERE ${lock.partnerBillId} IN (${ids}) AND ${isLive(lock)}`);
  return rows.flatMap((row) => row.partnerBillId ?? []);
}

export interface VerdictToWrite {
  readonly partnerBillId: string;
  readonly diffId: string;
  readonly partnerQueryStatus: Verdict;
  readonly reason: string | null;
  /** The reason of a rejection that the partner may read (EVT-9). */
  readonly partnerReason?: string | undefined;
  /** With a rejection: the deduction that our own bill states (OWE-16). */
  readonly ourDeduction?: string | null;
  /** The bill has this verdict already, and no new reason is given for the partner. */
  readonly isKnownToPartner?: boolean;
}

/**
 * Writes to the bill first, then to the difference (ENG-17), and increases its financial version. The caller holds the
 * guards of the platform stations.
 */
export async function writeVerdicts(
  db: Db,
  verdicts: readonly VerdictToWrite[],
  by: Rejecter,
): Promise<void> {
  await forgetStationTotals(db);
  for (const [verdict, equal] of Map.groupBy(verdicts, (one) => one.partnerQueryStatus)) {
    const rows = equal.map((one) => ({ ...one, id: one.partnerBillId }));
    const ourDeduction = valueById(bill.id, rows, (row) => row.ourDeduction ?? null);
    const reason = valueById(bill.id, rows, (row) => row.reason);
    const now = sql`NOW(3)`;
    const ofRejection =
      verdict === 'UNQUALIFIED'
        ? assign(bill, {
            unqualifiedFlag: 1,
            unqualifiedReason: reason,
            lastUnqualifiedTime: now,
            rejectedBy: by,
            rejectedTime: now,
            rejectedReason: reason,
          })
        : sql`${assign(bill, { unqualifiedFlag: 0, unqualifiedReason: null })}, ${liftPreRentLimit(bill)}`;
    await db.changeExactly(
      equal.length,
      'writing verdicts on bills',
      sql`UPDATE ${bill.by('PRIMARY')}
        SET ${bill.acceptedAmounts} = ${acceptedAtVerdict(bill, verdict, ourDeduction)},
            ${assign(bill, { partnerQueryStatus: verdict })}, ${ofRejection}, ${bill.verifiedByRule} = 0,
            ${bill.reverifyFlag} = 0, ${bill.lostVerification} = NULL, ${bill.updateTime} = NOW(3)
        WHERE ${bill.id} IN (${rows.map((row) => row.id)})`,
    );
    await db.changeExactly(
      equal.length,
      'writing verdicts on differences',
      sql`UPDATE ${difference.by('PRIMARY')}
        SET ${assign(difference, { partnerQueryStatus: verdict })},
            ${difference.financialVersion} = ${difference.financialVersion} + 1, ${difference.updateTime} = NOW(3)
        WHERE ${difference.id} IN (${equal.map((one) => one.diffId)})`,
    );
  }
}
