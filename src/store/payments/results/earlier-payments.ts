/** SQL statements for payments that were made before Rooftally (PAY-13). `paid-amounts.ts` makes them count as paid. */

import type {
  EarlierPaymentStatus,
  MonthState,
  NewEarlierPayment,
} from '../../../domain/payments/results/earlier-payment.ts';
import type { Db } from '../../db.ts';
import { IncomeDifference } from '../../entities/difference.ts';
import { PartnerBill } from '../../entities/income.ts';
import { StationMappingTable } from '../../entities/partner.ts';
import { EarlierPayment } from '../../entities/payment-result.ts';
import { instantOrNull, isoInstant } from '../../instant.ts';
import { wanted } from '../../ledger/bill-page.ts';
import { payableValueOf } from '../../ledger/worth.ts';
import { findIdPage, type IdPageRequest } from '../../lists/id-page.ts';
import { itsHouseholdIn, joinByPlatformStation, stationNamesWith } from '../../lists/names.ts';
import { stationsOfSelection } from '../../lists/of-stations.ts';
import { AS, alias, insertInto, outerAlias, pick, type Statement, sql } from '../../statement.ts';
import { jsonOrNull } from '../../text-in-sql.ts';
import { lockingOrderNo } from '../locks/bill-locks.ts';
import {
  ASKED,
  askedMonths,
  isValidFor,
  type PartnerMonth,
  paidForMonth,
  paidToOthers,
} from './paid-amounts.ts';

const bill = alias(PartnerBill, 'b');
const difference = alias(IncomeDifference, 'd');
const earlier = alias(EarlierPayment, 'e');
const mapping = outerAlias(StationMappingTable, 'm');

const IS_ASKED_DIFFERENCE = sql`${difference.partnerOrgId} = ${ASKED.partner}
  AND ${difference.stationId} = ${ASKED.station} AND ${difference.shareMonth} = ${ASKED.month}`;

/**
 * Reads each month's paid amounts, bill amount and locking payment order, in the order of `months`. The values stay
 * true only while the caller has locked the stations' guards, the rows that are locked so that one transaction at a
 * time changes a station.
 */
export async function listMonthStates(db: Db, months: readonly PartnerMonth[]): Promise<MonthState[]> {
  if (months.length === 0) return [];
  const { partner, station, month } = ASKED;
  const rows = await db.many(
    sql`SELECT ${pick(mapping, 'partnerStationNo')},
               (SELECT ${earlier.amount} FROM ${earlier.by('uk_earlier_payment')}
                 WHERE ${isValidFor(earlier, ASKED)} AND ${earlier.partnerOrgId} = ${partner})
                 ${AS.textOrNull('earlierAmount')},
               (SELECT COUNT(*) FROM ${earlier.by('uk_earlier_payment')}
                 WHERE ${earlier.platformStationId} = ${station} AND ${earlier.billYearMonth} = ${month}
                   AND ${earlier.live} IS NULL AND ${earlier.partnerOrgId} = ${partner}) ${AS.text('reversals')},
               ${paidForMonth({ ...ASKED, bill: bill.id })} ${AS.text('paid')},
               ${paidToOthers(ASKED)} ${AS.text('paidToOthers')},
               ${payableValueOf(bill)} ${AS.textOrNull('billAmount')},
               ${lockingOrderNo(ASKED)} ${AS.textOrNull('lockedBy')}
          FROM ${askedMonths(months)}
          LEFT JOIN ${mapping.by('uk_mapping_partner_platform')}
            ON ${mapping.partnerOrgId} = ${partner} AND ${mapping.platformStationId} = ${station}
          LEFT JOIN ${difference.by('uk_income_difference')} ON ${IS_ASKED_DIFFERENCE}
          LEFT JOIN ${bill.by('PRIMARY')} ON ${bill.id} = ${difference.partnerBillId}
         ORDER BY asked.position`,
  );
  return rows.map(({ reversals, ...state }) => ({ ...state, hasReversal: Number(reversals) > 0 }));
}

/** The partners' bills of these months. Months without one are left out. */
export function listBillsOfMonths(db: Db, months: readonly PartnerMonth[]) {
  return db.many(
    sql`SELECT ${bill.id.as('partnerBillId')} FROM ${askedMonths(months)}
          STRAIGHT_JOIN ${difference.by('uk_income_difference')} ON ${IS_ASKED_DIFFERENCE}
          STRAIGHT_JOIN ${bill.by('PRIMARY')} ON ${bill.id} = ${difference.partnerBillId}
         ORDER BY asked.position`,
  );
}

/**
 * The caller must have locked the stations' guards, the rows that are locked so that one transaction at a time changes
 * a station.
 */
export async function insertEarlierPayments(
  db: Db,
  payments: readonly Omit<NewEarlierPayment, 'partnerStationNo'>[],
  { importId, actor }: { readonly importId: string; readonly actor: string },
): Promise<void> {
  if (payments.length === 0) return;
  const rows = payments.map(
    ({ partnerOrgId, platformStationId, billYearMonth, amount, paidTime, remark, paidTo }) => ({
      partnerOrgId,
      platformStationId,
      billYearMonth,
      amount,
      paidTime: paidTime?.replace('T', ' ').replace('Z', '') ?? null,
      remark,
      paidTo: jsonOrNull(paidTo ?? null),
      live: 1,
      importId,
      recordedBy: actor,
    }),
  );
  await db.changeExactly(rows.length, 'writing earlier payments', insertInto(EarlierPayment, rows));
}

/**
 * The caller must have locked the station's guard, the row that is locked so that one transaction at a time changes a
 * station.
 */
export async function markReversed(
  db: Db,
  id: string,
  { actor, reason }: { readonly actor: string; readonly reason: string },
): Promise<void> {
  await db.changeExactly(
    1,
    'reversing an earlier payment',
    sql`UPDATE ${earlier}
      SET ${earlier.live} = NULL, ${earlier.reversedBy} = ${actor}, ${earlier.reversedTime} = NOW(3),
          ${earlier.reversalReason} = ${reason}
    WHERE ${earlier.id} = ${id} AND ${earlier.live} = 1`,
  );
}

export type StoredEarlierPayment = Awaited<ReturnType<typeof listWhere>>[number];

const NAME = sql`COALESCE(${earlier.householdName}, ${itsHouseholdIn(earlier.billYearMonth)})`;

/** Newest first. */
async function listWhere(db: Db, condition: Statement) {
  const rows = await db.many(
    sql`SELECT ${pick(earlier, 'id', 'partnerOrgId', 'platformStationId', 'billYearMonth', 'amount', 'paidTime')},
               ${pick(earlier, 'remark', 'live', 'importId', 'recordedBy', 'createTime')},
               ${pick(earlier, 'reversedBy', 'reversedTime', 'reversalReason')}, ${stationNamesWith(NAME)}
          FROM ${earlier} ${joinByPlatformStation(earlier.partnerOrgId, earlier.platformStationId)}
         WHERE ${condition} ORDER BY ${earlier.id} DESC`,
  );
  return rows.map(({ live, ...row }) => ({
    ...row,
    status: (live === null ? 'REVERSED' : 'VALID') as EarlierPaymentStatus,
    paidTime: instantOrNull(row.paidTime),
    createTime: isoInstant(row.createTime),
    reversedTime: instantOrNull(row.reversedTime),
  }));
}

export async function findEarlierPayment(db: Db, id: string): Promise<StoredEarlierPayment | null> {
  return (await listWhere(db, sql`${earlier.id} = ${id}`))[0] ?? null;
}

/** The station's earlier payment for this month that is not reversed, whichever partner it belongs to. */
export async function findValidEarlierPayment(
  db: Db,
  month: PartnerMonth,
): Promise<StoredEarlierPayment | null> {
  const condition = isValidFor(earlier, {
    station: sql`${month.platformStationId}`,
    month: sql`${month.billYearMonth}`,
  });
  return (await listWhere(db, condition))[0] ?? null;
}

/** Includes reversed payments. */
export function listEarlierPaymentsOfStation(
  db: Db,
  { partnerOrgId, platformStationId }: Pick<PartnerMonth, 'partnerOrgId' | 'platformStationId'>,
  months: readonly string[],
): Promise<StoredEarlierPayment[]> {
  return listWhere(
    db,
    sql`${earlier.platformStationId} = ${platformStationId} AND ${earlier.billYearMonth} IN (${months})
        AND ${earlier.partnerOrgId} = ${partnerOrgId}`,
  );
}

/** The months for which the partner has a valid earlier payment at these platform stations, ascending. */
export async function listMonthsPaidEarlier(
  db: Db,
  partnerOrgId: string,
  platformStationIds: readonly string[],
): Promise<Pick<PartnerMonth, 'platformStationId' | 'billYearMonth'>[]> {
  if (platformStationIds.length === 0) return [];
  return db.many(
    sql`SELECT ${pick(earlier, 'platformStationId', 'billYearMonth')} FROM ${earlier.by('uk_earlier_payment')}
         WHERE ${earlier.platformStationId} IN (${platformStationIds}) AND ${earlier.live} = 1
           AND ${earlier.partnerOrgId} = ${partnerOrgId}
         ORDER BY ${earlier.platformStationId}, ${earlier.billYearMonth}`,
  );
}

/** A field that is null does not filter. */
export interface EarlierPaymentFilter {
  readonly partnerOrgId: string | null;
  readonly billYearMonth: string | null;
  readonly status: EarlierPaymentStatus | null;
  /** The id of a list of stations that the user has pasted. */
  readonly stationSelection: string | null;
}

export async function listEarlierPayments(db: Db, filter: EarlierPaymentFilter, page: IdPageRequest) {
  const { partnerOrgId, billYearMonth, status, stationSelection } = filter;
  const from =
    stationSelection === null
      ? earlier.by('idx_earlier_payment_list')
      : sql`${stationsOfSelection(stationSelection)}
            STRAIGHT_JOIN ${earlier.by('uk_earlier_payment')}
               ON ${earlier.platformStationId} = ${wanted.platformStationId}
              AND ${earlier.partnerOrgId} = ${wanted.partnerOrgId}`;
  const filters = [
    partnerOrgId === null ? null : sql`${earlier.partnerOrgId} = ${partnerOrgId}`,
    billYearMonth === null ? null : sql`${earlier.billYearMonth} = ${billYearMonth}`,
    status === null ? null : sql`${earlier.live} <=> ${status === 'VALID' ? 1 : null}`,
  ];
  const { ids, nextCursor } = await findIdPage(db, { from, id: earlier.id }, filters, page);
  return { items: ids.length === 0 ? [] : await listWhere(db, sql`${earlier.id} IN (${ids})`), nextCursor };
}

/**
 * The payments of this import that are not reversed. Every station is combined with every month, so payments of other
 * pairs may be included.
 */
export function listPaymentsOfImport(
  db: Db,
  importId: string,
  months: readonly PartnerMonth[],
): Promise<StoredEarlierPayment[]> {
  const distinct = (name: 'platformStationId' | 'billYearMonth') => [
    ...new Set(months.map((one) => one[name])),
  ];
  return listWhere(
    db,
    sql`${earlier.platformStationId} IN (${distinct('platformStationId')}) AND ${earlier.billYearMonth} IN (${distinct('billYearMonth')})
    AND ${earlier.live} = 1 AND ${earlier.importId} = ${importId}`,
  );
}
