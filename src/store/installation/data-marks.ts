/**
 * Notices lost data that the database itself does not show, as after a return to a former primary (HLD-9).
 *
 * Every download and every data gap writes a mark. After the commit, the mark also goes to the process's memory and to
 * Redis. A database that lacks such a mark has lost data.
 */
import { randomBytes } from 'node:crypto';
import type { Db } from '../db.ts';
import { DataMark } from '../entities/installation.ts';
import { isoInstant } from '../instant.ts';
import type { KnownMarks, Mark } from '../known-marks.ts';
import { alias, insertInto, pick, type Statement, sql } from '../statement.ts';
import { toDatetime } from '../text-in-sql.ts';
import type { Transaction } from '../transaction.ts';
import { SERVER_ID } from './installations.ts';

const mark = alias(DataMark);

/** The transaction returns only after the mark is shared, so no file leaves before its mark. */
export async function writeMark(tx: Transaction, kind: Mark['kind']): Promise<void> {
  const code = randomBytes(16).toString('hex');
  await tx.change(insertInto(DataMark, { code, kind, serverId: SERVER_ID, createTime: sql`NOW(3)` }));
  await shareAfterCommit(tx, sql`WHERE ${mark.code} = ${code}`);
}

/** The process that wrote the mark may have ended, and Redis may have been down or emptied. */
export function shareNewestMark(tx: Transaction): Promise<void> {
  return shareAfterCommit(tx, sql`ORDER BY ${mark.createTime} DESC LIMIT 1`);
}

async function shareAfterCommit(tx: Transaction, which: Statement): Promise<void> {
  const rows = await tx.many(
    sql`SELECT ${pick(mark, 'code', 'kind', 'serverId', 'createTime')} FROM ${mark} ${which}`,
  );
  const marks = rows.map(({ code, kind, serverId, createTime }) => ({
    code,
    kind,
    server: serverId,
    time: isoInstant(createTime),
  }));
  tx.afterCommit(() => tx.failover.marks.exchange(marks));
}

/** @returns the known marks that this database lacks, oldest first */
export async function listLostMarks(db: Db, { all: known }: KnownMarks): Promise<Mark[]> {
  if (known.length === 0) return [];
  const codes = known.map(({ code }) => code);
  const stored = await db.many(
    sql`SELECT ${pick(mark, 'code')} FROM ${mark} WHERE ${mark.code} IN (${codes})`,
  );
  return known.filter(({ code }) => !stored.some((row) => row.code === code));
}

/** Each loss is noticed once, because the database then has the marks. The caller has locked the row of the hold. */
export async function storeLostMarks(db: Db, lost: readonly Mark[]): Promise<void> {
  if (lost.length === 0) return;
  const rows = lost.map(({ code, kind, server, time }) => ({
    code,
    kind,
    serverId: server,
    createTime: toDatetime(time),
  }));
  await db.change(insertInto(DataMark, rows));
}
