/** Lists the unpaid rent of failed transfers, with one row for each partner, station and owner (PYE-20). */
import type { Db } from '../../db.ts';
import { PartnerBill } from '../../entities/income.ts';
import { OrderBill } from '../../entities/payment.ts';
import { OrderBillNames } from '../../entities/payment-list.ts';
import { PaymentFailure } from '../../entities/payment-result.ts';
import { wanted } from '../../ledger/bill-page.ts';
import { hasFailedPayment, isInOrder } from '../../ledger/in-order-or-failed.ts';
import type { IdPageRequest } from '../../lists/id-page.ts';
import { namesToPayIn } from '../../lists/month-names.ts';
import { joinByPlatformStation } from '../../lists/names.ts';
import { stationsOfSelection } from '../../lists/of-stations.ts';
import { AS, alias, outerAlias, pick, picked, sql, where } from '../../statement.ts';
import { ownerIdOf } from '../../stations/periods.ts';

const bill = alias(PartnerBill, 'b');
const failure = alias(PaymentFailure, 'x');
const kept = outerAlias(OrderBillNames, 'kept');
const ordered = alias(OrderBill, 'o');
const last = picked(OrderBill, 'last_failed');

export interface FailedTransferFilter {
  readonly partnerOrgId: string | null;
  readonly stationSelection: string | null;
}

/** Newest first. A row's id is that of its newest failed order bill, whose failure the row shows. */
export async function listFailedTransfers(db: Db, filter: FailedTransferFilter, page: IdPageRequest) {
  const isOnPage = page.beforeId === null ? sql`TRUE` : sql`MAX(${ordered.id}) < ${page.beforeId}`;
  const found = await db.many(
    sql`${sumsByOwner(filter)} HAVING ${isOnPage} ORDER BY MAX(${ordered.id}) DESC LIMIT ${page.limit + 1}`,
  );
  const sums = found.slice(0, page.limit);
  const failures = await readLastFailures(
    db,
    sums.map(({ id }) => id),
  );
  return {
    items: sums.map((sum) => ({ ...sum, ...failures.get(sum.id)! })),
    nextCursor: found.length > page.limit ? sums.at(-1)!.id : null,
  };
}

function sumsByOwner({ partnerOrgId, stationSelection }: FailedTransferFilter) {
  const conditions = where([
    sql`${bill.currentPayable} > 0 AND ${hasFailedPayment(bill.id)} AND NOT ${isInOrder(bill.id)}`,
    partnerOrgId === null ? null : sql`${bill.partnerOrgId} = ${partnerOrgId}`,
    stationSelection === null
      ? null
      : sql`(${ordered.partnerOrgId}, ${ordered.platformStationId}) IN
            (SELECT ${wanted.partnerOrgId}, ${wanted.platformStationId} FROM ${stationsOfSelection(stationSelection)})`,
  ]);
  return sql`SELECT ${pick(ordered, 'partnerOrgId', 'platformStationId')},
               CONCAT(${ownerIdOf(ordered.platformStationId, ordered.billYearMonth)}) ${AS.text('ownerId')},
               MAX(${ordered.id}) ${AS.text('id')}, COUNT(*) ${AS.numeric('billCount')},
               MIN(${ordered.billYearMonth}) ${AS.text('firstMonth')}, MAX(${ordered.billYearMonth}) ${AS.text('lastMonth')},
               SUM(${bill.currentPayable}) ${AS.text('amount')}
          FROM (SELECT ${pick(failure, 'partnerBillId')}, MAX(${failure.orderBillId}) ${AS.text('id')}
                  FROM ${failure} GROUP BY ${failure.partnerBillId}) last_failed
          STRAIGHT_JOIN ${bill.by('PRIMARY')} ON ${bill.id} = ${last.partnerBillId}
          STRAIGHT_JOIN ${ordered.by('PRIMARY')} ON ${ordered.id} = ${last.id}
          ${conditions}
         GROUP BY 1, 2, 3`;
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
