/**
 * Adds to the rows of a list which payment order holds the month of the platform station now (DEC-12).
 *
 * An order holds a month while it has a bill lock on it that is not released. A list selects `holderColumns`, adds
 * `joinHolder` to its FROM clause, and passes each row to `withHolder`.
 */

import type { Db } from '../db.ts';
import { StationMappingTable } from '../entities/partner.ts';
import { BillLock, PaymentOrderTable } from '../entities/payment.ts';
import { isoInstant } from '../instant.ts';
import { isLive } from '../payments/locks/bill-locks.ts';
import { alias, outerAlias, pick, type Statement, sql } from '../statement.ts';
import { ASKED_TEXT, askedTexts } from '../text-in-sql.ts';

const lock = outerAlias(BillLock, 'holding_lock');
const order = outerAlias(PaymentOrderTable, 'holding_order');
const m = alias(StationMappingTable, 'm');

interface HolderColumns {
  readonly holderId: string | null;
  readonly holderNo: string | null;
  readonly holderUserId: string | null;
  readonly lockedSince: string | null;
}

export interface Holder {
  readonly paymentOrderId: string;
  readonly orderNo: string | null;
  /** Who is responsible for the order. */
  readonly creatorUserId: string | null;
  readonly since: string;
}

export const holderColumns: Statement<HolderColumns> = sql`
  ${lock.paymentOrderId.as('holderId')}, ${order.orderNo.as('holderNo')}, ${order.createUserId.as('holderUserId')},
  ${lock.createTime.as('lockedSince')}`;

/** Until its release, a lock has the unique key `station:month`. So the join finds at most one. */
export function joinHolder(platformStationId: Statement, month: Statement): Statement {
  return sql`
    LEFT JOIN ${lock} ON ${lock.lockKey} = CONCAT(${platformStationId}, ':', ${month})
     AND ${isLive(lock)}
    LEFT JOIN ${order} ON ${order.id} = ${lock.paymentOrderId}`;
}

/** Whether the joined order has the month with this bill, and not with that of another partner. */
export const holderHas = (billId: Statement): Statement => sql`(${lock.partnerBillId} <=> ${billId})`;

/** Replaces `holderColumns` with `heldBy`, which is null if no order holds the month. */
export function withHolder<Row extends HolderColumns>({
  holderId,
  holderNo,
  holderUserId,
  lockedSince,
  ...rest
}: Row): Omit<Row, keyof HolderColumns> & { readonly heldBy: Holder | null } {
  const heldBy =
    holderId === null
      ? null
      : {
          paymentOrderId: holderId,
          orderNo: holderNo,
          creatorUserId: holderUserId,
          since: isoInstant(lockedSince!),
        };
  return { ...rest, heldBy };
}

/** The orders that hold months of these stations. The keys are `station number/month`. */
export async function listHoldersOfStations(
  db: Db,
  partnerOrgId: string,
  partnerStationNos: readonly string[],
): Promise<ReadonlyMap<string, Holder>> {
  if (partnerStationNos.length === 0) return new Map();
  const rows = await db.many(
    sql`SELECT ${pick(m, 'partnerStationNo')}, ${lock.billYearMonth.as('month')}, ${holderColumns}
          FROM ${askedTexts(partnerStationNos)}
          STRAIGHT_JOIN ${m.by('uk_mapping_partner_station')}
            ON ${m.partnerOrgId} = ${partnerOrgId} AND ${m.partnerStationNo} = ${ASKED_TEXT}
          STRAIGHT_JOIN ${lock.by('idx_bill_lock_station')}
            ON ${lock.platformStationId} = ${m.platformStationId} AND ${isLive(lock)}
          LEFT JOIN ${order} ON ${order.id} = ${lock.paymentOrderId}`,
  );
  return new Map(rows.map((one) => [`${one.partnerStationNo}/${one.month}`, withHolder(one).heldBy!]));
}
