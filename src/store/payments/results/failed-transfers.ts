/** Lists the unpaid rent of failed transfers, with one row for each partner, station and owner (PYE-20). */
import { compareIds } from '../../../domain/ids.ts';
import type { Db } from '../../db.ts';
import { PartnerBill } from '../../entities/income.ts';
import { OrderBill } from '../../entities/payment.ts';
import { OrderBillNames } from '../../entities/payment-list.ts';
import { PaymentFailure } from '../../entities/payment-result.ts';
import { wanted } from '../../ledger/bill-page.ts';
import { hasFailedPayment, isInOrder } from '../../ledger/in-order-or-failed.ts';
import { outstandingOf } from '../../ledger/worth.ts';
import type { IdPageRequest } from '../../lists/id-page.ts';
import { namesToPayIn } from '../../lists/month-names.ts';
import { joinByPlatformStation } from '../../lists/names.ts';
import { stationsOfSelection } from '../../lists/of-stations.ts';
import { AS, alias, is, outerAlias, pick, type Statement, sql, where } from '../../statement.ts';
import { ownerIdOf } from '../../stations/periods.ts';

const bill = alias(PartnerBill, 'b');
const failure = alias(PaymentFailure, 'x');
const kept = outerAlias(OrderBillNames, 'kept');
const ordered = alias(OrderBill, 'o');
const last = alias(PaymentFailure, 'last_failure');

const BILLS_AT_ONCE = 2_000;

/**
 * The amount to show for a bill whose payment failed. Normally this is the amount that we may pay now
 * (`currentPayable`). If the partner has since begun to pay its households itself, the bill has the status
 * NOT_APPLICABLE and that amount is 0. The bill's amount due less its paid amount is then shown instead, so that the
 * failed transfer stays on the list (FLW-2).
 */
const UNPAID = sql`IF(${is(bill.paymentStatus, 'NOT_APPLICABLE')}, ${outstandingOf(bill)}, ${bill.currentPayable})`;

export interface FailedTransferFilter {
  readonly partnerOrgId: string | null;
  readonly stationSelection: string | null;
}

type OwnerSum = Awaited<ReturnType<typeof sumByOwner>>[number];

/**
 * Returns one page of the list, which has a row for each partner, station and owner with failed payments. The rows are
 * sorted by the highest id among their failed partner bills, descending, and that id is also the cursor. A row's own
 * `id` is different: it is the id of its newest failed order bill (a bill in one payment order), whose failure the row
 * shows.
 */
export async function listFailedTransfers(db: Db, filter: FailedTransferFilter, page: IdPageRequest) {
  const found = await findOwners(db, filter, page);
  const sums = found.slice(0, page.limit);
  const failures = await readLastFailures(
    db,
    sums.map(({ id }) => id),
  );
  return {
    items: sums.map(({ newestBillId: _, ...sum }) => ({ ...sum, ...failures.get(sum.id)! })),
    nextCursor: found.length > page.limit ? sums.at(-1)!.newestBillId : null,
  };
}

/**
 * Reads the failed bills, newest first, until it has found more owners than the page needs. Sums are calculated only
 * for the stations of the bills read.
 */
async function findOwners(db: Db, filter: FailedTransferFilter, page: IdPageRequest): Promise<OwnerSum[]> {
  const summed = new Set<string>();
  const sums: OwnerSum[] = [];
  const isBefore = (id: string | null, { newestBillId }: OwnerSum) =>
    id === null || compareIds(newestBillId, id) < 0;
  for (let beforeId = page.beforeId, limit = page.limit + 1; ; limit = Math.min(2 * limit, BILLS_AT_ONCE)) {
    const bills = await listFailedBills(db, filter, { beforeId, limit });
    const stationIds = [...new Set(bills.map((one) => one.platformStationId))].filter(
      (id) => !summed.has(id),
    );
    for (const id of stationIds) summed.add(id);
    if (stationIds.length > 0)
      sums.push(...(await sumByOwner(db, filter, stationIds)).filter((one) => isBefore(page.beforeId, one)));
    beforeId = bills.length < limit ? null : bills.at(-1)!.id;
    // A station's sums include all its owners. An owner whose newest failed bill has not been read yet is left out for
    // now, to keep the sort order.
    const reached = sums.filter((one) => beforeId === null || !isBefore(beforeId, one));
    if (beforeId === null || reached.length > page.limit)
      return reached.sort((one, other) => compareIds(other.newestBillId, one.newestBillId));
  }
}

function listFailedBills(db: Db, filter: FailedTransferFilter, { beforeId, limit }: IdPageRequest) {
  return db.many(
    sql`SELECT ${pick(bill, 'id')}, ${pick(ordered, 'platformStationId')} FROM ${failure.by('idx_payment_failure_bill')}
          STRAIGHT_JOIN ${bill.by('PRIMARY')} ON ${bill.id} = ${failure.partnerBillId}
          STRAIGHT_JOIN ${ordered.by('PRIMARY')} ON ${ordered.id} = ${failure.orderBillId}
          ${where([beforeId === null ? null : sql`${failure.partnerBillId} < ${beforeId}`, ...conditionsOf(filter)])}
         ORDER BY ${failure.partnerBillId} DESC LIMIT ${limit}`,
  );
}

function sumByOwner(db: Db, filter: FailedTransferFilter, stationIds: readonly string[]) {
  return db.many(
    sql`SELECT ${pick(ordered, 'partnerOrgId', 'platformStationId')},
               CONCAT(${ownerIdOf(ordered.platformStationId, ordered.billYearMonth)}) ${AS.text('ownerId')},
               MAX(${ordered.id}) ${AS.text('id')}, MAX(${bill.id}) ${AS.text('newestBillId')}, COUNT(*) ${AS.numeric('billCount')},
               MIN(${ordered.billYearMonth}) ${AS.text('firstMonth')}, MAX(${ordered.billYearMonth}) ${AS.text('lastMonth')},
               SUM(${UNPAID}) ${AS.text('amount')}
          FROM ${ordered.by('idx_order_bill_station')}
          STRAIGHT_JOIN ${bill.by('PRIMARY')} ON ${bill.id} = ${ordered.partnerBillId}
          ${where([sql`${ordered.platformStationId} IN (${stationIds})`, ...conditionsOf(filter)])}
         GROUP BY 1, 2, 3`,
  );
}

/**
 * The conditions that a bill is listed (failed, unpaid and not in an order), and that the joined order bill is its
 * latest failed one.
 */
function conditionsOf({ partnerOrgId, stationSelection }: FailedTransferFilter): (Statement | null)[] {
  return [
    partnerOrgId === null ? null : sql`${bill.partnerOrgId} = ${partnerOrgId}`,
    sql`${UNPAID} > 0 AND ${hasFailedPayment(bill.id)} AND NOT ${isInOrder(bill.id)}`,
    // The comparison is inside the subquery. Outside, MySQL would use the subquery as an index key, and run it several
    // times.
    sql`(SELECT MAX(${last.orderBillId}) = ${ordered.id} FROM ${last.by('idx_payment_failure_bill')}
          WHERE ${last.partnerBillId} = ${bill.id})`,
    stationSelection === null
      ? null
      : sql`(${ordered.partnerOrgId}, ${ordered.platformStationId}) IN
            (SELECT ${wanted.partnerOrgId}, ${wanted.platformStationId} FROM ${stationsOfSelection(stationSelection)})`,
  ];
}

async function readLastFailures(db: Db, orderBillIds: readonly string[]) {
  const rows =
    orderBillIds.length === 0
      ? []
      : await db.many(
          sql`SELECT ${pick(ordered, 'id', 'paymentOrderId')}, ${pick(failure, 'reason', 'failedTime')},
                     ${kept.payeeId.as('failedPayeeId')}, ${namesToPayIn(ordered.billYearMonth)}
                FROM ${ordered.by('PRIMARY')}
                STRAIGHT_JOIN ${failure.by('idx_payment_failure_bill')}
                   ON ${failure.partnerBillId} = ${ordered.partnerBillId} AND ${failure.orderBillId} = ${ordered.id}
                LEFT JOIN ${kept} ON ${kept.orderBillId} = ${ordered.id}
                ${joinByPlatformStation(ordered.partnerOrgId, ordered.platformStationId)}
               WHERE ${ordered.id} IN (${orderBillIds}) ORDER BY ${failure.createTime}`,
        );
  return new Map(rows.map((row) => [row.id, row]));
}
