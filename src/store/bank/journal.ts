/** Reads the lines of the payment journal, and their sums (JRN-2). */

import type { Db } from '../db.ts';
import { BankLine, JournalLine } from '../entities/bank.ts';
import { BankAccount } from '../entities/bank-account.ts';
import { ProjectCompanyTable, PropStation } from '../entities/partner.ts';
import { PaymentOrderTable } from '../entities/payment.ts';
import { byPlatformStations } from '../lists/of-stations.ts';
import { AS, alias, is, isNot, pick, type RowOf, type Statement, sql, where } from '../statement.ts';
import { type DayPage, equalIfGiven, isAfter, isInMonth } from './lines.ts';

const entry = alias(JournalLine, 'j');
const company = alias(ProjectCompanyTable, 'c');
const station = alias(PropStation, 's');
const order = alias(PaymentOrderTable, 'po');
const account = alias(BankAccount, 'a');
const line = alias(BankLine, 'l');

const ENTRY = sql`${pick(entry, 'id', 'kind', 'amount', 'day', 'resultDay', 'bookedMonth', 'accountId', 'projectCompanyId', 'platformStationId', 'holder')},
  ${pick(entry, 'months', 'paymentOrderId', 'batchNo', 'sumKey', 'reference', 'serialNo', 'recordedBy', 'bankLineId', 'matchId')}`;
export type StoredEntry = RowOf<typeof ENTRY>;
export type NewEntry = Omit<StoredEntry, 'id'> & { readonly ownerDecisionId: string | null };

const INDEXES = {
  id: entry.by('PRIMARY'),
  reference: entry.by('idx_journal_reference'),
  bankLineId: entry.by('idx_journal_line'),
  platformStationId: entry.by('idx_journal_station'),
  holder: entry.by('idx_journal_holder'),
  matchId: entry.by('idx_journal_match'),
};

export async function listEntriesBy(
  db: Db,
  column: keyof typeof INDEXES,
  values: readonly string[],
  which: 'open' | 'all',
): Promise<StoredEntry[]> {
  if (values.length === 0) return [];
  return db.many(
    sql`SELECT ${ENTRY} FROM ${INDEXES[column]}
         ${where([sql`${entry[column]} IN (${values})`, which === 'open' ? sql`${entry.matchId} IS NULL` : null])} ORDER BY ${entry.id}`,
  );
}

export interface JournalFilter
  extends Partial<
    Record<
      'accountId' | 'projectCompanyId' | 'month' | 'bookedMonth' | 'holder' | 'matchId' | 'kind',
      string | null
    >
  > {
  readonly stationSelection?: string | null;
  readonly isOpen?: boolean | null;
  /** Booked in another month than that of the bank's day. */
  readonly acrossMonths?: boolean | null;
}

function conditionsOf(given: JournalFilter): (Statement | null)[] {
  return [
    ...(['accountId', 'projectCompanyId', 'bookedMonth', 'holder', 'matchId', 'kind'] as const).map((name) =>
      equalIfGiven(entry[name], given[name]),
    ),
    given.month ? isInMonth(entry.day, given.month) : null,
    given.isOpen == null ? null : sql`${entry.matchId} IS ${given.isOpen ? sql`NULL` : sql`NOT NULL`}`,
    equalIfGiven(sql`(LEFT(${entry.day}, 7) <> ${entry.bookedMonth})`, given.acrossMonths),
  ];
}

function tableFor({
  holder,
  matchId,
  accountId,
  isOpen,
  bookedMonth,
  stationSelection,
}: JournalFilter): Statement {
  if (stationSelection)
    return byPlatformStations(stationSelection, entry.by('idx_journal_station'), entry.platformStationId);
  const [, index] = (
    [
      [holder, entry.by('idx_journal_holder')],
      [matchId || (isOpen && accountId), entry.by('idx_journal_match')],
      [bookedMonth, entry.by('idx_journal_booked')],
      [accountId, entry.by('idx_journal_account')],
      [true, entry.by('idx_journal_day')],
    ] as const
  ).find(([isGiven]) => isGiven)!;
  return index;
}

const COMPANY_NAME = sql`(SELECT ${company.name} FROM ${company} WHERE ${company.id} = ${entry.projectCompanyId}) ${AS.textOrNull('projectCompanyName')}`;
const STATION_NO = sql`(SELECT ${station.stationNo} FROM ${station} WHERE ${station.id} = ${entry.platformStationId}) ${AS.textOrNull('platformStationNo')}`;
const SHOWN = sql`${ENTRY}, ${COMPANY_NAME}, ${STATION_NO},
  (SELECT ${order.orderNo} FROM ${order} WHERE ${order.id} = ${entry.paymentOrderId}) ${AS.textOrNull('orderNo')},
  (SELECT ${account.lastFour} FROM ${account} WHERE ${account.id} = ${entry.accountId}) ${AS.textOrNull('lastFour')},
  (SELECT ${line.serialNo} FROM ${line} WHERE ${line.id} = ${entry.matchId}) ${AS.textOrNull('lineSerialNo')}`;
export type ShownEntry = RowOf<typeof SHOWN>;

export function listJournal(db: Db, given: JournalFilter, page: DayPage): Promise<ShownEntry[]> {
  return db.many(
    sql`SELECT ${SHOWN} FROM ${tableFor(given)} ${where([...conditionsOf(given), isAfter(entry, page)])}
         ORDER BY ${entry.day}, ${entry.id} LIMIT ${page.limit}`,
  );
}

const SUMS = sql`COUNT(*) ${AS.text('lineCount')}, COALESCE(SUM(${entry.amount}), 0.00) ${AS.text('amount')}`;
const PARTS = sql`${SUMS}, ${pick(entry, 'kind', 'day', 'bookedMonth', 'recordedBy', 'paymentOrderId', 'batchNo')}, (${entry.matchId} IS NULL) ${AS.numeric('isOpen')}`;

export function sumJournal(db: Db, given: JournalFilter): Promise<RowOf<typeof PARTS>[]> {
  return db.many(
    sql`SELECT ${PARTS} FROM ${tableFor(given)} ${where(conditionsOf(given))}
         GROUP BY ${entry.kind}, ${entry.day}, ${entry.bookedMonth}, ${entry.recordedBy}, ${entry.paymentOrderId}, ${entry.batchNo}, (${entry.matchId} IS NULL)`,
  );
}

const OF_DAY = sql`${pick(entry, 'day', 'projectCompanyId')}, ${COMPANY_NAME}, ${SUMS}`;

export function sumJournalDays(db: Db, given: JournalFilter, page: DayPage): Promise<RowOf<typeof OF_DAY>[]> {
  return db.many(
    sql`SELECT ${OF_DAY} FROM ${tableFor(given)} ${where([...conditionsOf(given), isAfter({ day: entry.day, id: entry.projectCompanyId }, page)])}
         GROUP BY ${entry.day}, ${entry.projectCompanyId} ORDER BY ${entry.day}, ${entry.projectCompanyId} LIMIT ${page.limit}`,
  );
}

const isInYear = (year: string) => sql`${entry.day} BETWEEN ${`${year}-01-01`} AND ${`${year}-12-31`}`;

const OF_HOLDER = sql`MIN(${entry.id}) ${AS.text('id')}, ${pick(entry, 'holder', 'platformStationId')}, ${STATION_NO}, ${SUMS}`;

/** Many people have the same name, so each station has its own row. @param afterId a line of the last row before */
export async function sumJournalHolders(
  db: Db,
  year: string,
  given: JournalFilter,
  afterId: string | null,
  limit: number,
): Promise<RowOf<typeof OF_HOLDER>[]> {
  const [last] = await listEntriesBy(db, 'id', afterId === null ? [] : [afterId], 'all');
  const isLater =
    last &&
    sql`(${entry.holder} > ${last.holder} OR (${entry.holder} = ${last.holder} AND ${entry.platformStationId} > ${last.platformStationId}))`;
  return db.many(
    sql`SELECT ${OF_HOLDER} FROM ${given.stationSelection ? tableFor(given) : entry.by('idx_journal_holder')}
         ${where([isInYear(year), ...conditionsOf(given), isLater ?? null])}
         GROUP BY ${entry.holder}, ${entry.platformStationId} ORDER BY ${entry.holder}, ${entry.platformStationId} LIMIT ${limit}`,
  );
}

export function listLinesOfYear(db: Db, year: string, given: JournalFilter, stationIds: readonly string[]) {
  return db.many(
    sql`SELECT ${pick(entry, 'platformStationId', 'projectCompanyId', 'holder', 'months', 'day', 'amount')}, ${COMPANY_NAME}
          FROM ${entry.by('idx_journal_station')}
         ${where([sql`${entry.platformStationId} IN (${stationIds})`, isInYear(year), ...conditionsOf(given)])} ORDER BY ${entry.id}`,
  );
}

export function listCardholders(db: Db, stationIds: readonly string[]) {
  return db.many(
    sql`SELECT ${pick(account, 'subjectId', 'ownerId')}, ${account.holder.as('ownerName')} FROM ${account.by('idx_bank_account_subject')}
         WHERE ${is(account.kind, 'PAYEE')} AND ${account.subjectId} IN (${stationIds}) AND ${isNot(account.status, ['REJECTED', 'WAITING'])}`,
  );
}

/** By account. */
export async function findLastJournalDays(
  db: Db,
  accountIds: readonly string[],
): Promise<Map<string, string | null>> {
  const rows = await db.many(
    sql`SELECT ${pick(account, 'id')}, (SELECT ${entry.day} FROM ${entry.by('idx_journal_account')}
               WHERE ${entry.accountId} = ${account.id} ORDER BY ${entry.accountId} DESC, ${entry.day} DESC LIMIT 1) ${AS.textOrNull('day')}
          FROM ${account} WHERE ${account.id} IN (${accountIds})`,
  );
  return new Map(rows.map(({ id, day }) => [id, day]));
}
