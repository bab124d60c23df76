/**
 * Defines what counts as paid for a month of a station: the payments of orders, in which reversals are negative
 * (DEC-13), the earlier payment unless it was reversed (PAY-13), and approved refunds and offsets (OVP-4). All amounts
 * are CNY, and 0 if nothing was paid. A paid amount is negative if an overpayment was refunded or offset, and its
 * payment was then reversed.
 *
 * A payment of an order names its bill. An earlier payment may precede its bill, so it names the partner, the platform
 * station and the month instead.
 */

import { restEventId } from '../../../domain/payments/results/payment-result.ts';
import type { Db } from '../../db.ts';
import { SettlementEntry } from '../../entities/overpayment.ts';
import { CoveredMonth } from '../../entities/owed.ts';
import { OrderBill } from '../../entities/payment.ts';
import { EarlierPayment, PaymentFact } from '../../entities/payment-result.ts';
import { AS, alias, type Columns, type Statement, sql, verbatim } from '../../statement.ts';

/** These aliases must differ from those of the SQL statements in which this file's expressions are embedded. */
const covered = alias(CoveredMonth, 'covered_by_other');
const earlier = alias(EarlierPayment, 'paid_earlier');
const paidBill = alias(OrderBill, 'paid_bill');
const payment = alias(PaymentFact, 'payment');
const entry = alias(SettlementEntry, 'settled');

/** Columns of the surrounding statement: the ids of partner, platform station and bill, and the month. */
export interface BillColumns {
  readonly partner: Statement;
  readonly station: Statement;
  readonly month: Statement;
  readonly bill: Statement;
}

/** The condition that an earlier payment is the valid one of this platform station and month. It uses the unique key. */
export function isValidFor(
  row: Columns<'platformStationId' | 'billYearMonth' | 'live'>,
  { station, month }: Pick<BillColumns, 'station' | 'month'>,
): Statement {
  return sql`${row.platformStationId} = ${station} AND ${row.billYearMonth} = ${month} AND ${row.live} = 1`;
}

/**
 * The condition that a payment row is a reversal, or the remainder that is booked again after a partial return. The sum
 * of these rows is the amount taken back, as a negative number.
 */
export function isTakenBack(row: Columns<'amount' | 'eventId'>): Statement {
  return sql`(${row.amount} < 0 OR ${row.eventId} LIKE ${restEventId('%')})`;
}

/** The amount that this partner was paid for the month. The bill's id may be null. */
export function paidForMonth(columns: BillColumns): Statement {
  return sql`(COALESCE((SELECT SUM(${payment.amount}) FROM ${payment.by('idx_payment_partner_bill')}
                      WHERE ${payment.partnerBillId} = ${columns.bill}), 0)
           + ${paidEarlier(columns, '=')} + ${settledForMonth(columns)})`;
}

/**
 * The amount that was paid for this station and month through partners other than the given one (PAY-8). Payments of
 * orders are looked up by the station and month stored in the order's bills, so it does not matter if a partner's
 * station number is later mapped to another station.
 *
 * The amount also includes other partners' money that covers this month's rent through a bill of another month. For
 * example, if a September bill pays 300 yuan for July to September, 100 yuan count for July.
 */
export function paidToOthers(columns: Omit<BillColumns, 'bill'>): Statement {
  return sql`(COALESCE((SELECT SUM(${payment.amount})
     FROM ${paidBill.by('idx_order_bill_station')}
     STRAIGHT_JOIN ${payment.by('idx_payment_partner_bill')}
       ON ${payment.partnerBillId} = ${paidBill.partnerBillId} AND ${payment.orderBillId} = ${paidBill.id}
    WHERE ${paidBill.platformStationId} = ${columns.station} AND ${paidBill.billYearMonth} = ${columns.month}
      AND ${paidBill.partnerOrgId} <> ${columns.partner}), 0)
    + ${unlessEmpty(earlier, paidEarlier(columns, '<>'))} + ${unlessEmpty(entry, sumOfEntries('paidChange', columns, '<>'))}
    + ${unlessEmpty(covered, coveredByOthers(columns))})`;
}

function coveredByOthers({ partner, station, month }: Omit<BillColumns, 'bill'>): Statement {
  return sql`COALESCE((SELECT SUM(${covered.amount}) FROM ${covered.by('PRIMARY')}
     WHERE ${covered.platformStationId} = ${station} AND ${covered.billYearMonth} = ${month}
       AND ${covered.partnerOrgId} <> ${partner}), 0)`;
}

/** Skips `sum` if the table is empty. That test runs only once, and saves a look-up for each bill. */
function unlessEmpty(table: Statement, sum: Statement): Statement {
  return sql`IF((SELECT 1 FROM ${table} LIMIT 1) IS NULL, 0, ${sum})`;
}

/** The amount by which refunds and offsets have changed the paid amount of this partner's month. */
export function settledForMonth(columns: Omit<BillColumns, 'bill'>): Statement {
  return sumOfEntries('paidChange', columns, '=');
}

/** The amount of the month's overpayment that was written off, so that the household may keep it. */
export function writtenOffForMonth(columns: Omit<BillColumns, 'bill'>): Statement {
  return sumOfEntries('writtenOffChange', columns, '=');
}

function sumOfEntries(
  change: 'paidChange' | 'writtenOffChange',
  columns: Omit<BillColumns, 'bill'>,
  partnerComparison: '=' | '<>',
): Statement {
  return sql`COALESCE((SELECT SUM(${entry[change]}) FROM ${entry.by('idx_settlement_entry_month')}
     WHERE ${entry.platformStationId} = ${columns.station} AND ${entry.billYearMonth} = ${columns.month}
       AND ${entry.partnerOrgId} ${verbatim(partnerComparison)} ${columns.partner}), 0.00)`;
}

export function paidEarlier(columns: Omit<BillColumns, 'bill'>, partnerComparison: '=' | '<>'): Statement {
  return sql`COALESCE((SELECT ${earlier.amount} FROM ${earlier.by('uk_earlier_payment')}
     WHERE ${isValidFor(earlier, columns)}
       AND ${earlier.partnerOrgId} ${verbatim(partnerComparison)} ${columns.partner}), 0)`;
}

/**
 * Identifies one month of one of our stations with one partner. `partnerBillId` is that partner's bill for the month,
 * if there is one.
 */
export interface PartnerMonth {
  readonly partnerOrgId: string;
  readonly platformStationId: string;
  readonly billYearMonth: string;
  readonly partnerBillId?: string | null;
}

export function monthOfDifference(difference: {
  readonly partnerOrgId: string;
  readonly stationId: string;
  readonly shareMonth: string;
  readonly partnerBillId: string | null;
}): PartnerMonth {
  const { partnerOrgId, stationId, shareMonth, partnerBillId } = difference;
  return { partnerOrgId, platformStationId: stationId, billYearMonth: shareMonth, partnerBillId };
}

/**
 * The columns of the SQL table `asked`, which `askedMonths` builds from a list of months. A further column,
 * `asked.position`, numbers the list's entries from 1.
 */
export const ASKED: BillColumns = {
  partner: sql`asked.partnerOrgId`,
  station: sql`asked.platformStationId`,
  month: sql`asked.billYearMonth`,
  bill: sql`asked.partnerBillId`,
};

/** The months as a table `asked`. They are sent as JSON. */
export function askedMonths(months: readonly PartnerMonth[]): Statement {
  const rows = months.map((one) => [
    one.partnerOrgId,
    one.platformStationId,
    one.billYearMonth,
    one.partnerBillId ?? null,
  ]);
  return sql`JSON_TABLE(${JSON.stringify(rows)}, '$[*]' COLUMNS (position FOR ORDINALITY,
    partnerOrgId BIGINT UNSIGNED PATH '$[0]', platformStationId BIGINT UNSIGNED PATH '$[1]',
    billYearMonth CHAR(7) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin PATH '$[2]',
    partnerBillId BIGINT UNSIGNED PATH '$[3]')) asked`;
}

const PAID_FOR_ASKED = paidForMonth(ASKED);

/**
 * The paid amount of each month, in the same order. This runs whenever a partner sends bills, so it uses a single SQL
 * statement.
 */
export async function listPaidAmounts(db: Db, months: readonly PartnerMonth[]): Promise<string[]> {
  if (months.length === 0) return [];
  const rows = await db.many(
    sql`SELECT asked.position ${AS.numeric('position')}, ${PAID_FOR_ASKED} ${AS.text('paid')}
          FROM ${askedMonths(months)} HAVING paid <> 0`,
  );
  const amounts = months.map(() => '0.00');
  for (const { position, paid } of rows) amounts[Number(position) - 1] = paid;
  return amounts;
}
