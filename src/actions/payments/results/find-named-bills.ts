/** Finds the order bills that some rows of a file of payment results name (PAY-15). */

import { type NamedBill, nameBill, orderBillIdOf } from '../../../domain/payments/results/name-bill.ts';
import type { ResultRow } from '../../../domain/payments/results/result-claim.ts';
import type { Db } from '../../../store/db.ts';
import { listBillsOfOrder } from '../../../store/payments/orders/order-bills.ts';
import {
  type FoundOrderBill,
  listBillsOfFormerNumbers,
  listOrderBillsById,
  listOrderBillsByOurStation,
  listOrderBillsByStation,
  listOrdersOfBills,
} from '../../../store/payments/results/named-order-bills.ts';
import type { PublishedOrder } from './published-order.ts';

/** The order bill's id decides, else the partner's station number, else ours. The other cells must agree. */
export async function findNamedBills(
  db: Db,
  order: PublishedOrder,
  writtenRows: readonly ResultRow[],
): Promise<NamedBill<FoundOrderBill>[]> {
  const rows = await withPresentNumbers(db, order, writtenRows);
  const { versionId, partnerOrgId } = order;
  const ids = rows.flatMap((row) => orderBillIdOf(row) ?? []);
  const withoutId = rows.map(({ cells }) => cells).filter((cells) => cells.orderBillId === null);
  const theirNos = withoutId.flatMap((cells) => cells.partnerStationNo ?? []);
  const ourNos = withoutId.flatMap((cells) =>
    cells.partnerStationNo === null ? (cells.platformStationNo ?? []) : [],
  );

  const byId = Map.groupBy(
    ids.length === 0 ? [] : await listOrderBillsById(db, versionId, ids),
    (bill) => bill.orderBillId,
  );
  const byTheirNo = Map.groupBy(
    theirNos.length === 0 ? [] : await listOrderBillsByStation(db, { id: versionId, partnerOrgId }, theirNos),
    (bill) => `${bill.partnerStationNo}/${bill.billYearMonth}`,
  );
  const byOurNo = Map.groupBy(
    ourNos.length === 0 ? [] : await listOrderBillsByOurStation(db, versionId, ourNos),
    (bill) => `${bill.platformStationNo}/${bill.billYearMonth}`,
  );
  const foreignIds = ids.filter((id) => !byId.has(id));
  const owners = Map.groupBy(
    foreignIds.length === 0 ? [] : await listOrdersOfBills(db, foreignIds),
    (owner) => owner.orderBillId,
  );

  return rows.map((row) => {
    const { orderBillId, partnerStationNo, platformStationNo, billYearMonth } = row.cells;
    const id = orderBillIdOf(row) ?? '';
    const ofStation =
      partnerStationNo === null
        ? byOurNo.get(`${platformStationNo}/${billYearMonth}`)
        : byTheirNo.get(`${partnerStationNo}/${billYearMonth}`);
    return nameBill(row, order, (orderBillId === null ? ofStation : byId.get(id)) ?? [], owners.get(id)?.[0]);
  });
}

/**
 * The bank repeats the number of the payment list, which may have changed since (NUM-4). If another station has that
 * number now, the list decides.
 */
async function withPresentNumbers(
  db: Db,
  { versionId, partnerOrgId }: PublishedOrder,
  rows: readonly ResultRow[],
): Promise<ResultRow[]> {
  const stationNos = rows.flatMap(({ cells }) => cells.partnerStationNo ?? []);
  const bills = await listBillsOfFormerNumbers(db, { id: versionId, partnerOrgId }, stationNos);
  const byFormerNo = Map.groupBy(bills, (bill): string | null => bill.formerNo);
  return rows.map((row) => {
    const id = orderBillIdOf(row);
    const fitting = (byFormerNo.get(row.cells.partnerStationNo) ?? []).filter((bill) =>
      id === null ? bill.billYearMonth === row.cells.billYearMonth : bill.orderBillId === id,
    );
    const bill =
      fitting.find(({ isListed }) => Number(isListed) === 1) ??
      fitting.find(({ isInUse }) => Number(isInUse) === 0);
    return bill === undefined
      ? row
      : { ...row, cells: { ...row.cells, partnerStationNo: bill.partnerStationNo } };
  });
}

/** Finds the same bills as `findNamedBills` for rows with an order bill's id, but reads one row for each, without names. */
export async function findBillsById(db: Db, order: PublishedOrder, rows: readonly ResultRow[]) {
  const bills = await listBillsOfOrder(
    db,
    order.paymentOrderId,
    rows.flatMap((row) => orderBillIdOf(row) ?? []),
  );
  const byId = Map.groupBy(
    bills
      .filter((bill) => bill.paymentOrderVersionId === order.versionId)
      .map((bill) => ({ ...bill, partnerStationNo: null, platformStationNo: null })),
    (bill): string | null => bill.orderBillId,
  );
  return rows.map((row) => nameBill(row, order, byId.get(orderBillIdOf(row)) ?? [], undefined));
}

/** The bank may have paid an earlier version of the order. @returns the bills of such rows, by row */
export async function findBillsOfEarlierVersions(
  db: Db,
  order: PublishedOrder,
  rows: readonly ResultRow[],
): Promise<Map<ResultRow, FoundOrderBill>> {
  const found = new Map<ResultRow, FoundOrderBill>();
  for (const versionId of order.earlierVersionIds) {
    const left = rows.filter((row) => !found.has(row));
    for (const [at, { bill, refusals }] of (
      await findNamedBills(db, { ...order, versionId }, left)
    ).entries())
      if (bill !== null && refusals.length === 0) found.set(left[at]!, bill);
  }
  return found;
}
