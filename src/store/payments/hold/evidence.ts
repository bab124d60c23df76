/** Reads what the bank has debited while data was lost, and stores the days that it has yet to prove (HLD-7). */

import { dayOf, startOfDay } from '../../../domain/month.ts';
import type { Db } from '../../db.ts';
import { BankLine, UnprovedPeriod } from '../../entities/bank.ts';
import { BankAccount } from '../../entities/bank-account.ts';
import { FileImport } from '../../entities/import.ts';
import { PartnerTable, StationMappingTable } from '../../entities/partner.ts';
import { isoInstant } from '../../instant.ts';
import { AS, alias, insertInto, is, isNot, pick, sql } from '../../statement.ts';
import { toDatetime } from '../../text-in-sql.ts';

const line = alias(BankLine, 'l');
const mapping = alias(StationMappingTable, 'm');
const partner = alias(PartnerTable, 'p');
const period = alias(UnprovedPeriod);
const successor = alias(BankAccount, 'successor');
const upload = alias(FileImport, 'i');
const version = alias(BankAccount, 'v');

export type Unproved = Readonly<Record<'missingSince' | 'lastDay' | 'acceptedLineId', string>>;

export async function findUnprovedPeriod(db: Db): Promise<Unproved | null> {
  const row = await db.maybeOne(
    sql`SELECT ${pick(period, 'missingSince', 'lastDay', 'acceptedLineId')} FROM ${period}`,
  );
  return row && { ...row, missingSince: isoInstant(row.missingSince) };
}

/** The day of each upload after this time, by its id. */
export async function listUploadDaysSince(
  db: Db,
  ids: readonly string[],
  time: string,
): Promise<Map<string, string>> {
  const rows = await db.many(
    sql`SELECT ${pick(upload, 'id', 'createTime')} FROM ${upload} WHERE ${upload.id} IN (${['0', ...ids]}) AND ${upload.createTime} > ${toDatetime(time)}`,
  );
  return new Map(rows.map(({ id, createTime }) => [id, dayOf(isoInstant(createTime))]));
}

/** The caller holds the lock of the reconciliation. */
export async function saveUnprovedPeriod(db: Db, values: Unproved | null): Promise<void> {
  await db.change(sql`DELETE FROM ${period}`);
  if (values === null) return;
  await db.change(
    insertInto(UnprovedPeriod, { id: 1, ...values, missingSince: toDatetime(values.missingSince) }),
  );
}

/** The approved versions of paying accounts that were not replaced before this day. */
export async function listPayingIdsSince(db: Db, day: string): Promise<string[]> {
  const rows = await db.many(
    sql`SELECT ${pick(version, 'id')} FROM ${version.by('idx_bank_account_subject')}
         WHERE ${is(version.kind, 'PAYING')} AND ${isNot(version.status, ['WAITING', 'REJECTED'])} AND NOT EXISTS (
           SELECT 1 FROM ${successor} WHERE ${is(successor.kind, 'PAYING')} AND ${successor.subjectId} = ${version.subjectId}
              AND ${successor.id} > ${version.id} AND ${isNot(successor.status, 'REJECTED')}
              AND ${successor.decidedTime} < ${toDatetime(startOfDay(day))})`,
  );
  return rows.map(({ id }) => id);
}

/** Whether Rooftally pays stations of a project company that has none of these accounts, so that no statement shows them. */
export async function hasCompanyWithoutAccount(db: Db, payingIds: readonly string[]): Promise<boolean> {
  const found = await db.maybeOne(
    sql`SELECT ${pick(mapping, 'projectCompanyId')} FROM ${partner}
          STRAIGHT_JOIN ${mapping} ON ${mapping.partnerOrgId} = ${partner.partnerOrgId}
         WHERE ${is(partner.paymentFlow, 'ENABLED')} AND ${mapping.projectCompanyId} NOT IN (
           SELECT ${version.subjectId} FROM ${version} WHERE ${version.id} IN (${['0', ...payingIds]})) LIMIT 1`,
  );
  return found !== null;
}

export function sumOpenDebits(
  db: Db,
  accountId: string,
  { missingSince, lastDay, acceptedLineId }: Unproved,
) {
  return db.one(
    sql`SELECT COUNT(*) ${AS.numeric('debits')}, COALESCE(-SUM(${line.amount}), 0) ${AS.text('amount')},
               MIN(${line.day}) ${AS.textOrNull('day')}, COALESCE(MAX(${line.id}), 0) ${AS.text('lastId')}
          FROM ${line.by('idx_bank_line_state')}
         WHERE ${line.accountId} = ${accountId} AND ${is(line.state, 'OPEN')} AND ${line.day} BETWEEN ${dayOf(missingSince)} AND ${lastDay}
           AND ${line.amount} < 0 AND ${line.id} > ${acceptedLineId}`,
  );
}
