/**
 * Reads all money that was paid or ordered for some stations, in all months and through all partners (AMT-4).
 * `paid-amounts.ts` calculates the same paid amounts for single months; this file reads each table once for a whole
 * station.
 */
import type { MonthPayments } from '../../../domain/ledger/counted-as-paid.ts';
import { moneyText, sumOf } from '../../../domain/money.ts';
import type { Db } from '../../db.ts';
import { SettlementEntry } from '../../entities/overpayment.ts';
import { BillLock, OrderBill } from '../../entities/payment.ts';
import { EarlierPayment, PaymentFact } from '../../entities/payment-result.ts';
import { UnmatchedResult } from '../../entities/unmatched-result.ts';
import type { MonthsToRead } from '../../ledger/carried-books.ts';
import { AS, alias, type Columns, is, joined, outerAlias, type Statement, sql } from '../../statement.ts';
import { isLive } from '../locks/bill-locks.ts';

const earlier = alias(EarlierPayment, 'e');
const lock = alias(BillLock, 'l');
const lockedBill = outerAlias(OrderBill, 'o');
const orderBill = alias(OrderBill, 'o');
const payment = alias(PaymentFact, 'f');
const settled = alias(SettlementEntry, 's');
const unmatched = alias(UnmatchedResult, 'u');

export interface Movement {
  readonly stationId: string;
  readonly month: string;
  readonly partnerOrgId: string;
  readonly kind: 'paidByOrder' | 'paid' | 'writtenOff' | 'unmatched' | 'ordered';
  readonly amount: string | null;
}

/** @param ofOrders if given, the payments of orders are read only for these months */
export function listStationMovements(
  db: Pick<Db, 'many'>,
  stationIds: readonly string[],
  ofOrders?: MonthsToRead,
): Promise<Movement[]> {
  const select = (
    kind: Movement['kind'],
    amount: Statement,
    of: Columns<'platformStationId' | 'billYearMonth' | 'partnerOrgId'>,
    from: Statement,
    condition: Statement = sql`TRUE`,
  ) => sql`SELECT ${of.platformStationId} ${AS.text('stationId')}, ${of.billYearMonth} ${AS.text('month')},
      ${of.partnerOrgId} ${AS.text('partnerOrgId')}, ${kind} ${AS.text('kind')}, ${amount} ${AS.textOrNull('amount')}
    FROM ${from} WHERE ${of.platformStationId} IN (${stationIds}) AND ${condition}`;
  const settlements = settled.by('idx_settlement_entry_month');
  const parts = [
    select(
      'paidByOrder',
      payment.amount,
      orderBill,
      sql`${orderBill.by('idx_order_bill_station')} STRAIGHT_JOIN ${payment.by('idx_payment_partner_bill')}
        ON ${payment.partnerBillId} = ${orderBill.partnerBillId} AND ${payment.orderBillId} = ${orderBill.id}`,
      ofOrders?.(orderBill.platformStationId, orderBill.billYearMonth),
    ),
    select('paid', earlier.amount, earlier, earlier.by('uk_earlier_payment'), sql`${earlier.live} = 1`),
    select('paid', settled.paidChange, settled, settlements),
    select('writtenOff', settled.writtenOffChange, settled, settlements),
    select(
      'unmatched',
      unmatched.amount,
      unmatched,
      unmatched.by('idx_unmatched_month'),
      sql`${is(unmatched.status, 'OPEN')} AND ${is(unmatched.outcome, 'PAID')}`,
    ),
    select(
      'ordered',
      lockedBill.amount,
      lock,
      sql`${lock.by('idx_bill_lock_station')} LEFT JOIN ${lockedBill} ON ${lockedBill.id} = ${lock.orderBillId}`,
      isLive(lock),
    ),
  ];
  const [first, ...others] = parts;
  return db.many<Movement>(sql`${first!} UNION ALL ${joined(others, ' UNION ALL ')}`);
}

/** Adds up the movements of one partner, station and month. */
export function sumMovements(
  movements: readonly Movement[],
): MonthPayments & { readonly isInOrder: boolean } {
  const sum = (...kinds: Movement['kind'][]) =>
    moneyText(sumOf(movements.filter(({ kind }) => kinds.includes(kind)).map(({ amount }) => amount)));
  return {
    paid: sum('paidByOrder', 'paid'),
    writtenOff: sum('writtenOff'),
    unmatched: sum('unmatched'),
    isInOrder: movements.some(({ kind }) => kind === 'ordered'),
  };
}
