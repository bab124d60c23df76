/** Relates the versions of payees to the versions of phone numbers (REG-8). */
import type { Db } from '../db.ts';
import { BankAccount } from '../entities/bank-account.ts';
import { PrivateDetail } from '../entities/register.ts';
import { AS, alias, is, isNot, pick, sql } from '../statement.ts';

const waiting = alias(BankAccount, 'waiting');
const approved = alias(BankAccount, 'approved');
const phone = alias(PrivateDetail, 'phone');

const FROM_APPROVED = sql`FROM ${approved.by('idx_bank_account_subject')}
  WHERE ${is(approved.kind, 'PAYEE')} AND ${isNot(approved.status, ['WAITING', 'REJECTED'])}`;

/** When a card was last approved for each owner of these stations. */
export function listLastApprovals(db: Db, stationIds: readonly string[]) {
  return db.many(
    sql`SELECT ${pick(approved, 'subjectId', 'ownerId')}, MAX(${approved.decidedTime}) ${AS.textOrNull('time')}
        ${FROM_APPROVED} AND ${approved.subjectId} IN (${stationIds}) GROUP BY ${approved.subjectId}, ${approved.ownerId}`,
  );
}

/** The waiting payees of an import, without those whose owner has no phone number, or a first number and a first card. */
export async function listCardsWithPhoneHistory(db: Db, importId: string): Promise<string[]> {
  const rows = await db.many(
    sql`SELECT ${pick(waiting, 'id')} FROM ${waiting.by('idx_bank_account_import')}
         WHERE ${waiting.importId} = ${importId} AND ${is(waiting.status, 'WAITING')}
           AND (SELECT COUNT(*) FROM ${phone.by('idx_private_detail_station')}
                 WHERE ${phone.platformStationId} = ${waiting.subjectId} AND ${is(phone.field, 'phone')})
             > (SELECT IF(COUNT(*) = 0, 1, 0) ${FROM_APPROVED} AND ${approved.subjectId} = ${waiting.subjectId})`,
  );
  return rows.map(({ id }) => id);
}
