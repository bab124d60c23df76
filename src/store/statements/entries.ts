/** Reads what a booking needs, writes its entries, and carries balances into the next month (STM-2, STM-5). */

import type { Entry } from '../../domain/statements/booking.ts';
import {
  BALANCES,
  FIGURES,
  type Figure,
  type Figures,
  figuresFrom,
  ZERO,
} from '../../domain/statements/figures.ts';
import type { Db } from '../db.ts';
import { IncomeDifference } from '../entities/difference.ts';
import { PartnerBill } from '../entities/income.ts';
import { StatementEntry } from '../entities/monthly-statement.ts';
import { SettlementEntry } from '../entities/overpayment.ts';
import { PaymentFact } from '../entities/payment-result.ts';
import { settledInAccount } from '../payments/overpayments/overpaid-amount.ts';
import { isTakenBack, paidEarlier, writtenOffForMonth } from '../payments/results/paid-amounts.ts';
import {
  AS,
  alias,
  type Columns,
  columnNames,
  insertInto,
  is,
  joined,
  pick,
  type Statement,
  sql,
  tableName,
  where,
} from '../statement.ts';

const bill = alias(PartnerBill, 'b');
const difference = alias(IncomeDifference, 'd');
const entry = alias(StatementEntry);
const payment = alias(PaymentFact, 'f');
const settled = alias(SettlementEntry, 's');

const MONTH = {
  partner: difference.partnerOrgId,
  station: difference.stationId,
  month: difference.shareMonth,
};

const sumOfPayments = (condition: Statement) => sql`COALESCE((SELECT SUM(${payment.amount})
  FROM ${payment.by('idx_payment_partner_bill')}
 WHERE ${payment.partnerBillId} = ${bill.id} AND ${condition}), 0.00)`;
const sumOfSettlements = (kind: 'REFUNDED' | 'OFFSET') => sql`COALESCE((SELECT SUM(${settled.paidChange})
  FROM ${settled.by('idx_settlement_entry_month')}
 WHERE ${settled.platformStationId} = ${MONTH.station} AND ${settled.billYearMonth} = ${MONTH.month}
   AND ${settled.partnerOrgId} = ${MONTH.partner} AND ${is(settled.kind, kind)}), 0.00)`;

const SELECT_FACTS = sql`SELECT ${difference.id.as('diffId')}, ${bill.id.as('partnerBillId')},
    ${pick(difference, 'partnerOrgId', 'projectCompanyId', 'paymentStatus')},
    ${pick(bill, 'paymentBasis', 'rent', 'preRent', 'deductionAmount', 'freezeAmount', 'partnerQueryStatus')},
    ${pick(bill, 'ourAmounts', 'raisedTo', 'cutTo')},
    ${sumOfPayments(sql`NOT ${isTakenBack(payment)}`)} ${AS.text('paid')},
    0 - ${sumOfPayments(isTakenBack(payment))} ${AS.text('returned')},
    ${paidEarlier(MONTH, '=')} + 0.00 ${AS.text('earlierPayments')},
    0 - ${sumOfSettlements('REFUNDED')} ${AS.text('refunded')}, ${sumOfSettlements('OFFSET')} ${AS.text('offsets')},
    ${writtenOffForMonth(MONTH)} ${AS.text('writtenOff')},
    ${settledInAccount(MONTH, ['REFUNDED'])} ${AS.text('refundedInAccount')},
    ${settledInAccount(MONTH, ['WRITTEN_OFF'])} ${AS.text('writtenOffInAccount')}
  FROM ${difference.by('PRIMARY')}
  STRAIGHT_JOIN ${bill.by('PRIMARY')} ON ${bill.id} = ${difference.partnerBillId}`;

/** Differences without a partner's bill are left out. */
export function listBillFacts(db: Db, diffIds: readonly string[]) {
  return db.many(sql`${SELECT_FACTS} WHERE ${difference.id} IN (${diffIds})`);
}

/** The key of an entry within its month, in the order of the primary key. */
export interface EntryKey {
  readonly partnerOrgId: string;
  readonly projectCompanyId: string;
  readonly diffId: string;
}

export type StoredEntry = Entry & EntryKey;

export function storedFigures(row: Readonly<Record<Figure, string | null>>): Figures {
  return figuresFrom((name) => row[name] ?? ZERO);
}

/** Oldest first. */
export async function listEntriesOfBills(db: Db, diffIds: readonly string[]): Promise<StoredEntry[]> {
  const rows = await db.many(
    sql`SELECT ${pick(entry, 'bookedMonth', 'partnerOrgId', 'projectCompanyId', 'diffId', 'wasCounted', ...FIGURES)}
          FROM ${entry.by('idx_statement_entry_bill')} WHERE ${entry.diffId} IN (${diffIds})
         ORDER BY ${entry.diffId}, ${entry.bookedMonth}`,
  );
  return rows.map((row) => {
    const { bookedMonth, partnerOrgId, projectCompanyId, diffId, wasCounted } = row;
    return { bookedMonth, partnerOrgId, projectCompanyId, diffId, wasCounted, figures: storedFigures(row) };
  });
}

/** The caller holds the guards of the bills' stations, and the period. */
export async function saveEntries(db: Db, entries: readonly StoredEntry[]): Promise<void> {
  if (entries.length === 0) return;
  // Reading the values is a large part of the cost, and the bills of a push have only one figure.
  const used = FIGURES.filter((name) => entries.some(({ figures }) => figures[name] !== ZERO));
  const rows = entries.map(({ figures, ...key }) => ({
    ...key,
    ...(Object.fromEntries(
      used.map((name) => [name, figures[name] === ZERO ? null : figures[name]]),
    ) as object),
  }));
  const replaced = FIGURES.map((name) =>
    used.includes(name) ? sql`${entry[name]} = VALUES(${entry[name]})` : sql`${entry[name]} = NULL`,
  );
  await db.change(sql`${insertInto(StatementEntry, rows)} ON DUPLICATE KEY UPDATE ${joined(replaced, ', ')},
    ${entry.wasCounted} = VALUES(${entry.wasCounted})`);
}

/** Each column is compared by itself, because MySQL uses no index for `(a, b) > (1, 2)`. */
export function isAfterKey(row: Columns<keyof EntryKey>, key: EntryKey): Statement {
  return sql`(${row.partnerOrgId} > ${key.partnerOrgId}
    OR (${row.partnerOrgId} = ${key.partnerOrgId} AND ${row.projectCompanyId} > ${key.projectCompanyId})
    OR (${row.partnerOrgId} = ${key.partnerOrgId} AND ${row.projectCompanyId} = ${key.projectCompanyId}
        AND ${row.diffId} > ${key.diffId}))`;
}

export function hasBalance(row: Columns<(typeof BALANCES)[number]>): Statement {
  const columns = BALANCES.map((name) => row[name]);
  return sql`COALESCE(${joined(columns, ', ')}) IS NOT NULL`;
}

const KEY = joined([entry.partnerOrgId, entry.projectCompanyId, entry.diffId], ', ');
const BALANCE_COLUMNS = joined(
  BALANCES.map((name) => entry[name]),
  ', ',
);

/**
 * Gives the balances of the next `limit` entries of a closed month to the month `to`. An entry that exists there already
 * has got them from its booking, and stays.
 * @returns the last key, or null if no entries follow
 */
export async function carryBalances(
  db: Db,
  { from, to }: Readonly<Record<'from' | 'to', string>>,
  { after, limit }: { readonly after: EntryKey | null; readonly limit: number },
): Promise<EntryKey | null> {
  const remaining = sql`FROM ${entry.by('PRIMARY')}
    ${where([sql`${entry.bookedMonth} = ${from}`, after && isAfterKey(entry, after)])} ORDER BY ${KEY}`;
  await db.change(
    sql`INSERT IGNORE INTO ${tableName(StatementEntry)}
          (${columnNames(StatementEntry, 'bookedMonth', 'partnerOrgId', 'projectCompanyId', 'diffId', 'opening', ...BALANCES)})
        SELECT ${to}, ${KEY}, ${entry.closing}, ${BALANCE_COLUMNS}
          FROM (SELECT ${KEY}, ${BALANCE_COLUMNS} ${remaining} LIMIT ${limit}) step WHERE ${hasBalance(entry)}`,
  );
  return db.maybeOne(
    sql`SELECT ${pick(entry, 'partnerOrgId', 'projectCompanyId', 'diffId')} ${remaining} LIMIT 1 OFFSET ${limit - 1}`,
  );
}
