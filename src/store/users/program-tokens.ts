/** Statements on the tokens for programs. */

import type { UserRole } from '../../domain/users/user-role.ts';
import type { Db } from '../db.ts';
import { ConsoleUserTable, ProgramToken } from '../entities/user.ts';
import { alias, insertInto, type Picked, pick, type RowOf, sql } from '../statement.ts';

const t = alias(ProgramToken, 't');
const u = alias(ConsoleUserTable, 'u');

const COLUMNS = sql`${pick(t, 'id', 'name', 'roles', 'duty', 'userId', 'revokedTime', 'createTime')},
  ${u.name.as('createdBy')}, ${u.roles.as('creatorRoles')}, ${u.disabledTime.as('creatorDisabledTime')}`;
const WITH_CREATOR = sql`${t} LEFT JOIN ${u} ON ${u.id} = ${t.userId}`;

export interface ProgramTokenRow extends Omit<RowOf<typeof COLUMNS>, 'createdBy' | 'creatorRoles'> {
  readonly createdBy: string | null;
  readonly creatorRoles: readonly UserRole[] | null;
}

export function insertProgramToken(
  db: Db,
  token: Picked<typeof t, 'name' | 'tokenDigest' | 'roles' | 'duty' | 'userId'>,
): Promise<string> {
  return db.insert(insertInto(ProgramToken, { ...token, roles: JSON.stringify(token.roles) }));
}

export function findProgramToken(db: Db, id: string): Promise<ProgramTokenRow | null> {
  return db.maybeOne(sql`SELECT ${COLUMNS} FROM ${WITH_CREATOR} WHERE ${t.id} = ${id}`);
}

export function findProgramTokenByDigest(db: Db, digest: string): Promise<ProgramTokenRow | null> {
  return db.maybeOne(sql`SELECT ${COLUMNS} FROM ${WITH_CREATOR} WHERE ${t.tokenDigest} = ${digest}`);
}

/** Newest first. */
export function listProgramTokens(
  db: Db,
  { beforeId, limit }: { readonly beforeId: string | null; readonly limit: number },
): Promise<ProgramTokenRow[]> {
  const onPage = beforeId === null ? sql`TRUE` : sql`${t.id} < ${beforeId}`;
  return db.many(
    sql`SELECT ${COLUMNS} FROM ${WITH_CREATOR} WHERE ${onPage} ORDER BY ${t.id} DESC LIMIT ${limit}`,
  );
}

/** @returns false if the token was revoked already */
export async function revokeIfLive(db: Db, id: string): Promise<boolean> {
  const changed = await db.change(
    sql`UPDATE ${t} SET ${t.revokedTime} = NOW(3) WHERE ${t.id} = ${id} AND ${t.revokedTime} IS NULL`,
  );
  return changed === 1;
}
