/** Statements on the identities of the company login. */

import { sha256Hex } from '../../domain/sha256.ts';
import type { Identity, IdentityState } from '../../domain/users/company-login.ts';
import type { Db } from '../db.ts';
import { hitsUniqueKey } from '../duplicate-key.ts';
import { ConsoleUserTable, LoginIdentity } from '../entities/user.ts';
import { AS, alias, assign, insertInto, is, pick, type RowOf, sql } from '../statement.ts';
import type { UserRights } from './users.ts';

const i = alias(LoginIdentity, 'i');
const u = alias(ConsoleUserTable, 'u');

const COLUMNS = pick(i, 'id', 'issuer', 'subject', 'name', 'email', 'state', 'userId', 'createTime');
const SELECT = sql`SELECT ${COLUMNS}, ${u.name} ${AS.textOrNull('userName')}
  FROM ${i} LEFT JOIN ${u} ON ${u.id} = ${i.userId}`;

export type IdentityRow = RowOf<typeof COLUMNS> & { readonly userName: string | null };

/** A new identity waits. A known one gets the provider's present name and email address. */
export async function saveIdentity(db: Db, identity: Identity): Promise<IdentityRow> {
  const { issuer, subject, name, email } = identity;
  const subjectDigest = sha256Hex(subject);
  const isSame = sql`${i.issuer} = ${issuer} AND ${i.subjectDigest} = ${subjectDigest}`;
  const known = await db.maybeOne(sql`${SELECT} WHERE ${isSame}`);
  if (known !== null) {
    await db.change(sql`UPDATE ${i} SET ${assign(i, { name, email })} WHERE ${i.id} = ${known.id}`);
    return { ...known, name, email };
  }
  // Another browser may have added it in the meantime.
  await hitsUniqueKey(async () => {
    await db.insert(insertInto(LoginIdentity, { ...identity, subjectDigest, state: 'WAITING' }));
  });
  return db.one(sql`${SELECT} WHERE ${isSame}`);
}

/**
 * Null unless the identity is bound to an active user. One statement reads the binding and the sign-in number, so that
 * an unbinding at the same time also ends the new session.
 */
export function findUserOfIdentity(db: Db, id: string): Promise<UserRights | null> {
  return db.maybeOne(
    sql`SELECT ${pick(u, 'id', 'name', 'signInNumber', 'roles')} FROM ${i} JOIN ${u} ON ${u.id} = ${i.userId}
         WHERE ${i.id} = ${id} AND ${u.disabledTime} IS NULL`,
  );
}

export function findIdentity(db: Db, id: string): Promise<IdentityRow | null> {
  return db.maybeOne(sql`${SELECT} WHERE ${i.id} = ${id}`);
}

/** Newest first. */
export function listIdentities(
  db: Db,
  states: readonly IdentityState[],
  { beforeId, limit }: { readonly beforeId: string | null; readonly limit: number },
): Promise<IdentityRow[]> {
  return db.many(
    sql`${SELECT} WHERE ${is(i.state, states)} AND (${beforeId} IS NULL OR ${i.id} < ${beforeId})
        ORDER BY ${i.id} DESC LIMIT ${limit}`,
  );
}

/** Which of these users have a password, and which an identity of this issuer. */
export async function listCredentials(db: Db, userIds: readonly string[], issuer: string | null) {
  if (userIds.length === 0) return [];
  const rows = await db.many(
    sql`SELECT ${pick(u, 'id', 'name', 'passwordHash')}, ${i.id} ${AS.textOrNull('identityId')}
          FROM ${u} LEFT JOIN ${i} ON ${i.userId} = ${u.id} AND ${i.issuer} = ${issuer}
         WHERE ${u.id} IN (${userIds})`,
  );
  return rows.map(({ passwordHash, ...row }) => ({ ...row, hasPassword: passwordHash !== null }));
}

/** @throws the database's error if the user has another identity of this issuer */
export function setIdentityState(
  db: Db,
  id: string,
  state: IdentityState,
  userId: string | null,
): Promise<void> {
  return db.changeExactly(
    1,
    'changing an identity',
    sql`UPDATE ${i} SET ${assign(i, { state, userId })} WHERE ${i.id} = ${id}`,
  );
}
