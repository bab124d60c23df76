/** Bills that were verified despite a difference, in a selection (VER-3) and in a payment order (VER-4). */

import { DIFFERING_STATUSES } from '../../domain/ledger/difference.ts';
import type { Db } from '../db.ts';
import { IncomeDifference } from '../entities/difference.ts';
import { DifferingOrderBill, DifferingVerification } from '../entities/differing-bill.ts';
import { OrderBill } from '../entities/payment.ts';
import { SelectionSessionBill } from '../entities/selection.ts';
import { DIFFERENCE_AMOUNTS } from '../ledger/difference-of-bill.ts';
import { VERIFIER, type VerifiedDespite, verifiedDespiteById } from '../ledger/differing-verifications.ts';
import { AS, alias, columnNames, is, outerAlias, pick, sql, tableName } from '../statement.ts';
import { snapshot } from './selection/selectable-bills.ts';

const difference = alias(IncomeDifference, 'its_difference');
const kept = alias(DifferingOrderBill, 'differing');
const orderBill = alias(OrderBill, 'o');
const chosen = outerAlias(SelectionSessionBill, 'c');
const verification = outerAlias(DifferingVerification, 'v');

/** The condition that the bill of a snapshot is verified despite a difference. */
export const isDifferingCandidate = sql`(${is(snapshot.partnerQueryStatus, 'VERIFIED')}
  AND (SELECT ${difference.status} FROM ${difference} WHERE ${difference.id} = ${snapshot.diffId})
      IN (${DIFFERING_STATUSES})) IS TRUE`;

/** The selected bills of a session that are verified despite a difference, with their payable amount. */
export async function sumDifferingChosen(
  db: Db,
  session: { readonly sessionId: string; readonly partnerOrgId: string; readonly months: readonly string[] },
) {
  // The index has the status, so matching bills are not read.
  const { bills, amount } = await db.one(
    sql`SELECT COUNT(*) ${AS.text('bills')}, COALESCE(SUM(${snapshot.currentPayable}), 0.00) ${AS.text('amount')}
          FROM ${difference.by('idx_difference_list')}
          STRAIGHT_JOIN ${chosen.by('PRIMARY')} ON ${chosen.sessionId} = ${session.sessionId}
           AND ${chosen.platformStationId} = ${difference.stationId}
           AND ${chosen.billYearMonth} = ${difference.shareMonth}
          STRAIGHT_JOIN ${snapshot.by('uk_bill_snapshot')}
            ON ${snapshot.partnerOrgId} = ${difference.partnerOrgId}
           AND ${snapshot.platformStationId} = ${difference.stationId}
           AND ${snapshot.billYearMonth} = ${difference.shareMonth}
         WHERE ${difference.shareMonth} IN (${session.months}) AND ${difference.partnerOrgId} = ${session.partnerOrgId}
           AND ${is(difference.status, DIFFERING_STATUSES)} AND ${is(snapshot.partnerQueryStatus, 'VERIFIED')}`,
  );
  return { bills: Number(bills), amount };
}

/** Keeps the differences of a version's bills at these stations. The caller holds the stations' guards. */
export async function keepOrderDifferences(
  db: Db,
  versionId: string,
  stationIds: readonly string[],
): Promise<void> {
  await db.change(
    sql`INSERT INTO ${tableName(DifferingOrderBill)}
          (${columnNames(DifferingOrderBill, 'paymentOrderVersionId', 'orderBillId', 'status')},
           ${columnNames(DifferingOrderBill, ...DIFFERENCE_AMOUNTS, ...VERIFIER)})
        SELECT ${pick(orderBill, 'paymentOrderVersionId', 'id')}, ${pick(difference, 'status', ...DIFFERENCE_AMOUNTS)},
               ${pick(verification, ...VERIFIER)}
          FROM ${orderBill.by('uk_order_bill')}
          STRAIGHT_JOIN ${difference.by('uk_income_difference')}
            ON ${difference.partnerOrgId} = ${orderBill.partnerOrgId}
           AND ${difference.stationId} = ${orderBill.platformStationId}
           AND ${difference.shareMonth} = ${orderBill.billYearMonth}
          LEFT JOIN ${verification} ON ${verification.partnerBillId} = ${orderBill.partnerBillId}
         WHERE ${orderBill.paymentOrderVersionId} = ${versionId} AND ${orderBill.platformStationId} IN (${stationIds})
           AND ${is(difference.status, DIFFERING_STATUSES)}`,
  );
}

/** @returns by the id of the order's bill */
export async function readOrderDifferences(
  db: Db,
  versionId: string,
  orderBillIds: readonly string[],
): Promise<Map<string, VerifiedDespite>> {
  if (orderBillIds.length === 0) return new Map();
  return verifiedDespiteById(
    await db.many(
      sql`SELECT ${kept.orderBillId.as('id')}, ${pick(kept, 'status', ...DIFFERENCE_AMOUNTS, ...VERIFIER)} FROM ${kept}
           WHERE ${kept.paymentOrderVersionId} = ${versionId} AND ${kept.orderBillId} IN (${orderBillIds})`,
    ),
  );
}

export async function sumOrderDifferences(db: Db, versionId: string) {
  const { bills, amount } = await db.one(
    sql`SELECT COUNT(*) ${AS.text('bills')}, COALESCE(SUM(${orderBill.amount}), 0.00) ${AS.text('amount')}
          FROM ${kept} STRAIGHT_JOIN ${orderBill} ON ${orderBill.id} = ${kept.orderBillId}
         WHERE ${kept.paymentOrderVersionId} = ${versionId}`,
  );
  return { bills: Number(bills), amount };
}
