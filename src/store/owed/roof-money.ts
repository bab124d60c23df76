/** Reads the money of stations, with the owner and the company that each order has kept (OWE-1). */

import { amount, moneyText, sumOf } from '../../domain/money.ts';
import type { PaymentEvidence } from '../../domain/owed/recipient.ts';
import type { RoofPayment } from '../../domain/owed/roof-books.ts';
import type { BillSettlement } from '../../domain/owed/settled-payments.ts';
import type { Db } from '../db.ts';
import { OverpaymentSettlement, SettlementEntry } from '../entities/overpayment.ts';
import { BillLock, OrderBill } from '../entities/payment.ts';
import { EarlierPayment, PaymentFact } from '../entities/payment-result.ts';
import { UnmatchedResult } from '../entities/unmatched-result.ts';
import { instantOrNull, isoInstant } from '../instant.ts';
import type { MonthsToRead } from '../ledger/carried-books.ts';
import { isLive } from '../payments/locks/bill-locks.ts';
import { joinKeptNames, keptNames } from '../payments/orders/order-bill-names.ts';
import { AS, alias, type Columns, is, isNot, outerAlias, pick, type Statement, sql } from '../statement.ts';

const bill = alias(OrderBill, 'o');
const earlier = alias(EarlierPayment, 'e');
const entry = alias(SettlementEntry, 'w');
const lock = alias(BillLock, 'l');
const payment = outerAlias(PaymentFact, 'f');
const settlement = alias(OverpaymentSettlement, 's');
const unmatched = alias(UnmatchedResult, 'u');

type Located = Columns<'platformStationId' | 'partnerOrgId' | 'billYearMonth'>;
type AtStation<Row> = Row & { readonly stationId: string };
type BookedPayment = AtStation<RoofPayment & PaymentEvidence & { readonly bookedTime: string }>;

const placeOf = (row: Located) =>
  sql`${row.platformStationId} ${AS.text('stationId')}, ${row.partnerOrgId} ${AS.text('partnerOrgId')},
    ${row.billYearMonth} ${AS.text('month')}`;

const NO_PAYEE = { ownerId: null, householdName: null, projectCompanyId: null };

export type RoofMoney = ReturnType<Awaited<ReturnType<typeof readRoofMoney>>>;
type IsRead = (row: Located) => Statement;

/** @returns a function that gives one station's live locks, payments (oldest first), write-offs and settlements */
export async function readRoofMoney(db: Pick<Db, 'many'>, toRead: MonthsToRead) {
  const isRead: IsRead = (row) => toRead(row.platformStationId, row.billYearMonth);
  const liveLocks = await db.many(
    sql`SELECT ${placeOf(lock)}, ${pick(lock, 'orderBillId')} FROM ${lock.by('idx_bill_lock_station')}
         WHERE ${isRead(lock)} AND ${isLive(lock)}`,
  );
  const booked = [
    ...(await listMoneyOfOrders(db, isRead, new Set(liveLocks.map(({ orderBillId }) => orderBillId)))),
    ...(await listMoneyOutsideOrders(db, isRead)),
  ].sort((one, other) => one.bookedTime.localeCompare(other.bookedTime) || one.id.localeCompare(other.id));
  const entries = await db.many(
    sql`SELECT ${placeOf(entry)}, ${entry.writtenOffChange.as('writtenOff')}
          FROM ${entry.by('idx_settlement_entry_month')} WHERE ${isRead(entry)}`,
  );
  const [locks, payments, writeOffs] = [byStation(liveLocks), byStation(booked), byStation(entries)];
  const settlements = byStation(await listSettlements(db, [...writeOffs.keys()]));
  return (stationId: string) => ({
    locks: locks.get(stationId) ?? [],
    payments: payments.get(stationId) ?? [],
    writeOffs: writeOffs.get(stationId) ?? [],
    settlements: settlements.get(stationId) ?? [],
  });
}

export function byStation<Row>(rows: readonly AtStation<Row>[]): Map<string, AtStation<Row>[]> {
  return Map.groupBy(rows, (row) => row.stationId);
}

/** @param locked the ids of the order bills that have a live lock */
async function listMoneyOfOrders(
  db: Pick<Db, 'many'>,
  isRead: IsRead,
  locked: ReadonlySet<unknown>,
): Promise<BookedPayment[]> {
  const rows = await db.many(
    sql`SELECT ${placeOf(bill)}, ${pick(bill, 'id')}, ${bill.amount.as('ordered')},
               ${pick(payment, 'amount', 'paidTime', 'createTime', 'paidTo')},
               ${pick(keptNames, 'ownerId', 'householdName', 'projectCompanyId', 'payeeId')}
          FROM ${bill.by('idx_order_bill_station')} ${joinKeptNames(bill.id)}
          LEFT JOIN ${payment.by('idx_payment_partner_bill')}
            ON ${payment.partnerBillId} = ${bill.partnerBillId} AND ${payment.orderBillId} = ${bill.id}
         WHERE ${isRead(bill)}`,
  );
  // The payments of one bill may have gone to several people.
  const groups = Map.groupBy(rows, ({ id, paidTo }) => [id, paidTo?.name, paidTo?.lastFour].join());
  return [...groups.values()].flatMap((entries): BookedPayment[] => {
    const { id, ordered, paidTime: _, createTime: __, ...first } = entries[0]!;
    const sent = entries.filter((one) => amount(one.amount).greaterThan(0));
    const earliest = (name: 'paidTime' | 'createTime') => sent.map((one) => isoInstant(one[name]!)).sort()[0];
    const own = {
      ...first,
      id: `order ${id}`,
      time: earliest('paidTime') ?? null,
      bookedTime: earliest('createTime') ?? '',
    };
    // Once an order's bill has a payment, its lock is only waiting for its release.
    if (sent.length > 0)
      return [{ ...own, state: 'PAID', amount: moneyText(sumOf(entries.map((one) => one.amount))) }];
    return locked.has(id) ? [{ ...own, state: 'ORDERED', amount: ordered }] : [];
  });
}

/** Earlier payments, and bank results of payments that wait for a person. */
async function listMoneyOutsideOrders(db: Pick<Db, 'many'>, isRead: IsRead): Promise<BookedPayment[]> {
  const earlierPayments = await db.many(
    sql`SELECT ${placeOf(earlier)}, ${pick(earlier, 'id', 'amount', 'paidTime', 'createTime', 'householdName', 'assumedOwners', 'paidTo')}
          FROM ${earlier.by('uk_earlier_payment')} WHERE ${isRead(earlier)} AND ${earlier.live} = 1`,
  );
  const bankResults = await db.many(
    sql`SELECT ${placeOf(unmatched)}, ${pick(unmatched, 'id', 'amount')} FROM ${unmatched.by('idx_unmatched_month')}
         WHERE ${isRead(unmatched)} AND ${is(unmatched.status, 'OPEN')} AND ${is(unmatched.outcome, 'PAID')}`,
  );
  return [
    ...earlierPayments.map(({ id, paidTime, createTime, ...one }): BookedPayment => {
      const times = { time: instantOrNull(paidTime), bookedTime: isoInstant(createTime) };
      return { ...NO_PAYEE, ...one, ...times, id: `earlier ${id}`, state: 'PAID' };
    }),
    ...bankResults.map(({ id, ...one }): BookedPayment => {
      const money = { state: 'REPORTED', amount: one.amount ?? '0.00', time: null, bookedTime: '' } as const;
      return { ...NO_PAYEE, ...one, ...money, id: `report ${id}` };
    }),
  ];
}

/** The refunds and offsets that count, oldest first. */
async function listSettlements(
  db: Pick<Db, 'many'>,
  stationIds: readonly string[],
): Promise<AtStation<BillSettlement>[]> {
  if (stationIds.length === 0) return [];
  const rows = await db.many(
    sql`SELECT ${placeOf(settlement)}, ${pick(settlement, 'id', 'amount', 'offsetMonth', 'decidedTime')}
          FROM ${settlement.by('idx_settlement_station')}
         WHERE ${settlement.platformStationId} IN (${stationIds}) AND ${is(settlement.status, 'APPROVED')}
           AND ${settlement.undoesSettlementId} IS NULL AND ${isNot(settlement.kind, 'WRITTEN_OFF')}
         ORDER BY ${settlement.decidedTime}, ${settlement.id}`,
  );
  return rows.map(({ decidedTime, ...one }) => ({ ...one, time: isoInstant(decidedTime!) }));
}
