/** Reads the periods of stations for the check of proposals, and whom their orders pay (AMT-10). */
import type { StationHistory } from '../../domain/ledger/earned-sums.ts';
import { amount } from '../../domain/money.ts';
import { addMonths } from '../../domain/month.ts';
import { changeAfter, ownerIdIn } from '../../domain/stations/periods.ts';
import type { Db } from '../db.ts';
import { BillLock, OrderBill } from '../entities/payment.ts';
import { PaymentFact } from '../entities/payment-result.ts';
import { isLive } from '../payments/locks/bill-locks.ts';
import { joinKeptNames, keptNames } from '../payments/orders/order-bill-names.ts';
import { AS, alias, pick, sql } from '../statement.ts';
import { listCompanyChanges, listOwnerChanges } from '../stations/periods.ts';

const bill = alias(OrderBill, 'o');
const lock = alias(BillLock, 'l');
const payment = alias(PaymentFact, 'f');

interface Mapping {
  readonly stationId: string;
  readonly projectCompanyId: string;
  readonly activeFromMonth: string;
}

/** @returns by platform station; a station that never changed has no entry, and none of its orders is read */
export async function readStationHistories(
  db: Pick<Db, 'many'>,
  partnerOrgId: string,
  mappings: readonly Mapping[],
): Promise<Map<string, StationHistory>> {
  const idsOf = (some: readonly Mapping[]) => some.map(({ stationId }) => stationId);
  const owners = await listOwnerChanges(db, idsOf(mappings));
  const companies = await listCompanyChanges(db, partnerOrgId, idsOf(mappings));
  const changed = mappings.filter(({ stationId }) => owners.has(stationId) || companies.has(stationId));
  const orders = Map.groupBy(
    await listOrderedBills(db, partnerOrgId, idsOf(changed)),
    (one) => one.stationId,
  );
  return new Map(
    changed.map(({ stationId, projectCompanyId, activeFromMonth }) => {
      const [sales, moves] = [owners.get(stationId) ?? [], companies.get(stationId) ?? []];
      const starts = [...new Set([...sales, ...moves].map(({ fromMonth }) => fromMonth))].sort();
      const periods = [null, ...starts].map((fromMonth) => ({
        fromMonth,
        ownerId: ownerIdIn(sales, fromMonth ?? ''),
        projectCompanyId: changeAfter(moves, fromMonth ?? '')?.formerCompanyId ?? projectCompanyId,
      }));
      const openingMonth = addMonths(activeFromMonth, -1);
      return [stationId, { periods, openingMonth, orders: orders.get(stationId) ?? [] }];
    }),
  );
}

/** The bills that their orders have paid or still hold. */
async function listOrderedBills(db: Pick<Db, 'many'>, partnerOrgId: string, stationIds: readonly string[]) {
  if (stationIds.length === 0) return [];
  const rows = await db.many(
    sql`SELECT ${bill.platformStationId.as('stationId')}, ${bill.billYearMonth.as('month')}, ${pick(bill, 'amount')},
               CAST(COALESCE(${keptNames.ownerId}, 0) AS CHAR) ${AS.text('ownerId')}, ${pick(keptNames, 'projectCompanyId')},
               (SELECT COALESCE(SUM(${payment.amount}), 0.00) FROM ${payment} FORCE INDEX (idx_payment_partner_bill)
                 WHERE ${payment.partnerBillId} = ${bill.partnerBillId} AND ${payment.orderBillId} = ${bill.id}) ${AS.text('paid')},
               (SELECT COUNT(*) FROM ${lock} FORCE INDEX (idx_bill_lock_station)
                 WHERE ${lock.platformStationId} = ${bill.platformStationId} AND ${lock.billYearMonth} = ${bill.billYearMonth}
                   AND ${lock.orderBillId} = ${bill.id} AND ${isLive(lock)}) ${AS.numeric('locks')}
          FROM ${bill} FORCE INDEX (idx_order_bill_station) ${joinKeptNames(bill.id)}
         WHERE ${bill.platformStationId} IN (${stationIds}) AND ${bill.partnerOrgId} = ${partnerOrgId}
         ORDER BY ${bill.id}`,
  );
  return rows
    .map(({ locks, ...row }) => ({ ...row, isLocked: Number(locks) > 0 }))
    .filter(({ paid, isLocked }) => isLocked || !amount(paid).isZero());
}
