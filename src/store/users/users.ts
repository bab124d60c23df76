/** Statements on the users of the console. */

import type { Db } from '../db.ts';
import { ConsoleUserTable } from '../entities/user.ts';
import { alias, insertInto, type Picked, pick, type RowOf, sql } from '../statement.ts';

const u = alias(ConsoleUserTable, 'u');

/** A session is valid only while its cookie has the user's `signInNumber`. */
export type UserRights = RowOf<typeof RIGHTS>;

/** `nameKey` is the normalised name, which is unique: "Lin" and "LIN" have the same key. */
export type NewUser = Picked<typeof u, 'name' | 'nameKey' | 'passwordHash' | 'roles'>;

export type ListedUser = RowOf<typeof LISTED>;

const RIGHTS = pick(u, 'id', 'name', 'signInNumber', 'roles');

/** While there are no users, the admin token signs in to the console. */
export async function hasUsers(db: Db): Promise<boolean> {
  return (await db.maybeOne(sql`SELECT ${u.id} FROM ${u} LIMIT 1`)) !== null;
}

/** Null if the user does not exist or is disabled. */
export async function findActiveUser(db: Db, id: string): Promise<UserRights | null> {
  return db.maybeOne(sql`SELECT ${RIGHTS} FROM ${u} WHERE ${u.id} = ${id} AND ${u.disabledTime} IS NULL`);
}

/** Used for signing in. Includes disabled users. */
export async function findUserByName(
  db: Db,
  nameKey: string,
): Promise<(UserRights & { passwordHash: string | null; disabledTime: string | null }) | null> {
  return db.maybeOne(
    sql`SELECT ${RIGHTS}, ${pick(u, 'passwordHash', 'disabledTime')} FROM ${u}
         WHERE ${u.nameKey} = ${nameKey}`,
  );
}

/** Null if the user does not exist or is disabled. */
export async function findUserPassword(
  db: Db,
  id: string,
): Promise<{ readonly passwordHash: string | null; readonly signInNumber: number } | null> {
  return db.maybeOne(
    sql`SELECT ${pick(u, 'passwordHash', 'signInNumber')} FROM ${u}
         WHERE ${u.id} = ${id} AND ${u.disabledTime} IS NULL`,
  );
}

/** @throws the database's error if the name is taken */
export function insertUser(db: Db, user: NewUser): Promise<string> {
  return db.insert(
    insertInto(ConsoleUserTable, {
      name: user.name,
      nameKey: user.nameKey,
      passwordHash: user.passwordHash,
      roles: JSON.stringify(user.roles),
    }),
  );
}

export async function recordSignInTime(db: Db, id: string): Promise<void> {
  await db.changeExactly(
    1,
    'keeping the time of a sign-in',
    sql`UPDATE ${u} SET ${u.lastSignInTime} = NOW(3) WHERE ${u.id} = ${id}`,
  );
}

const LISTED = pick(u, 'id', 'name', 'disabledTime', 'lastSignInTime', 'createTime', 'roles');

/** Sorted by name. `afterKey` is the last `nameKey` of the previous page, or '' for the first page. */
export async function listUsers(
  db: Db,
  page: { readonly afterKey: string; readonly limit: number },
): Promise<(ListedUser & { readonly nameKey: string })[]> {
  return db.many(
    sql`SELECT ${LISTED}, ${pick(u, 'nameKey')} FROM ${u} WHERE ${u.nameKey} > ${page.afterKey}
         ORDER BY ${u.nameKey} LIMIT ${page.limit}`,
  );
}

export async function findUser(db: Db, id: string): Promise<ListedUser | null> {
  return db.maybeOne(sql`SELECT ${LISTED} FROM ${u} WHERE ${u.id} = ${id}`);
}

/**
 * Locks all users, so that two admins cannot disable each other at the same time. `tx.lock` is not enough for this:
 * it locks a single row, and the two admins change different rows.
 */
export async function lockUsers(tx: Db): Promise<void> {
  await tx.many(sql`SELECT ${u.id} FROM ${u} ORDER BY ${u.id} FOR UPDATE`);
}

/** Only an admin with a password counts, because the company login can fail or be turned off (SSO-6). */
export async function hasActiveAdmin(db: Db): Promise<boolean> {
  const found = await db.maybeOne(
    sql`SELECT ${u.id} FROM ${u} WHERE ${u.disabledTime} IS NULL AND JSON_CONTAINS(${u.roles}, '"admin"')
      AND ${u.passwordHash} IS NOT NULL LIMIT 1`,
  );
  return found !== null;
}
