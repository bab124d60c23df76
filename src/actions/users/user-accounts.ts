/**
 * Creates and changes users, for the operators' API and the command line. Each change is recorded in the audit, but no
 * password is. There is always an active admin: the first user must be one, and the last one cannot be removed.
 */

import { PASSWORD_LENGTH_MAX, PASSWORD_LENGTH_MIN } from '../../domain/text-lengths.ts';
import { readUserName, userNameKey } from '../../domain/users/user-name.ts';
import { completeRoles, USER_ROLES, type UserRole } from '../../domain/users/user-role.ts';
import { RefusedError } from '../../errors/errors.ts';
import { recordOperation } from '../../store/audit/operation-audit.ts';
import type { Db } from '../../store/db.ts';
import { hitsUniqueKey } from '../../store/duplicate-key.ts';
import { ConsoleUser } from '../../store/entities/user.ts';
import { hasBusinessData } from '../../store/installation/business-data.ts';
import type { Store } from '../../store/store.ts';
import { lockConsoleSecret } from '../../store/users/console-secret.ts';
import {
  findUserByName,
  hasActiveAdmin,
  hasUsers,
  insertUser,
  lockUsers,
  type NewUser,
} from '../../store/users/users.ts';
import { hashPassword } from './password.ts';

/** Who makes a change and why, for the audit. */
export interface AuditInfo {
  readonly actor: string;
  readonly reason: string | null;
}

interface NewAccount {
  readonly name: string;
  /** Null: the user has only the company login. */
  readonly password: string | null;
  readonly roles: readonly UserRole[];
}

/**
 * @returns the user's id
 * @throws RefusedError if the name or the password is not allowed, or if the first user is not an admin
 */
export async function createUser(store: Store, account: NewAccount, audit: AuditInfo): Promise<string> {
  const user = await prepareUser(account);
  return store.transaction('create user', (tx) => addUser(tx, user, audit));
}

/**
 * Creates a user with all roles, unless there is a user or business data. The audit names the new user as the one who did it.
 * @returns the user's id; null if it is too late
 * @throws RefusedError if the name or the password is not allowed
 */
export async function createFirstUser(
  store: Store,
  { name, password }: Omit<NewAccount, 'roles'>,
): Promise<string | null> {
  const user = await prepareUser({ name, password, roles: USER_ROLES });
  return store.transaction('create first user', async (tx) => {
    await lockConsoleSecret(tx);
    return (await findFirstUserObstacle(tx)) === null
      ? addUser(tx, user, { actor: user.name, reason: null })
      : null;
  });
}

/** Why the first-account link no longer works. An old log may have the link, so it must not open data (USR-11). */
export async function findFirstUserObstacle(db: Db): Promise<'used' | 'hasData' | null> {
  if (await hasUsers(db)) return 'used';
  return (await hasBusinessData(db)) ? 'hasData' : null;
}

export async function prepareUser(account: NewAccount): Promise<NewUser> {
  const name = requireName(account.name);
  const passwordHash =
    account.password === null ? null : await hashPassword(requirePassword(account.password));
  // Adds the role `viewer`, which every user has.
  return { name, nameKey: userNameKey(name), passwordHash, roles: completeRoles(account.roles) };
}

export async function addUser(tx: Db, user: NewUser, audit: AuditInfo): Promise<string> {
  let id = '';
  const isTaken = await hitsUniqueKey(async () => {
    id = await insertUser(tx, user);
  });
  if (isTaken) throw nameTaken(user.name);
  await requireAdmin(tx, FIRST_IS_ADMIN);
  const states = { before: null, after: { roles: user.roles } };
  await recordOperation(tx, { ...audit, ...states, action: 'USER_CREATE', target: user.name });
  return id;
}

export interface UserChange {
  readonly roles?: readonly UserRole[] | undefined;
  /** A disabled user is signed out at once. */
  readonly disabled?: boolean | undefined;
}

/**
 * Fields that are left out keep their values.
 * @throws RefusedError `NO_ADMIN_LEFT`
 */
export function changeUser(store: Store, id: string, requested: UserChange, audit: AuditInfo): Promise<void> {
  return withLockedUser(store, id, async (tx, user) => {
    if (requested.roles !== undefined) await changeRoles(tx, user, completeRoles(requested.roles), audit);
    const isDisabled = user.disabledTime !== null;
    if (requested.disabled !== undefined && requested.disabled !== isDisabled)
      await setDisabled(tx, user, requested.disabled, audit);
    await requireAdmin(tx, NO_ADMIN_LEFT);
  });
}

async function changeRoles(tx: Db, user: ConsoleUser, roles: UserRole[], audit: AuditInfo): Promise<void> {
  const states = { before: { roles: user.roles }, after: { roles } };
  user.roles = roles;
  await recordOperation(tx, { ...audit, ...states, action: 'USER_ROLES', target: user.name });
}

async function setDisabled(tx: Db, user: ConsoleUser, disabled: boolean, audit: AuditInfo): Promise<void> {
  user.setDisabled(disabled);
  const states = { before: { disabled: !disabled }, after: { disabled } };
  const action = disabled ? 'USER_DISABLE' : 'USER_ENABLE';
  await recordOperation(tx, { ...audit, ...states, action, target: user.name });
}

/**
 * Signs the user out everywhere: a session is valid only with the user's current sign-in number, which this raises.
 * @param seenNumber the user's sign-in number when the old password was checked; null if no password was checked
 * @returns the new sign-in number
 * @throws RefusedError `USER_CHANGED` if the user has another sign-in number by now. Without this check, somebody who knows
 * a stolen password could replace the new one that an admin has just set.
 */
export async function changePassword(
  store: Store,
  id: string,
  password: string,
  audit: AuditInfo,
  seenNumber: number | null = null,
): Promise<number> {
  const passwordHash = await hashPassword(requirePassword(password));
  return withLockedUser(store, id, async (tx, user) => {
    if (seenNumber !== null && user.signInNumber !== seenNumber) throw userChanged(user.name);
    user.changePassword(passwordHash);
    await recordOperation(tx, {
      ...audit,
      action: 'USER_PASSWORD',
      target: user.name,
      before: null,
      after: null,
    });
    return user.signInNumber;
  });
}

/**
 * Finds a user by name, for the command line.
 * @throws RefusedError `NO_SUCH_USER`
 */
export async function getUserId(db: Db, name: string): Promise<string> {
  const user = await findUserByName(db, userNameKey(name));
  if (user === null) throw noSuchUser(name);
  return user.id;
}

/**
 * `work` changes the entity in memory. The transaction writes these changes before the next statement on its table, so
 * that `requireAdmin` sees them, and at the latest before it commits.
 */
function withLockedUser<Result>(
  store: Store,
  id: string,
  work: (tx: Db, user: ConsoleUser) => Promise<Result>,
): Promise<Result> {
  return store.transaction('change user', async (tx) => {
    // Locks all users, so that two admins cannot remove each other at the same time.
    await lockUsers(tx);
    const user = await tx.lock(ConsoleUser, id);
    if (user === null) throw noSuchUser(id);
    return work(tx, user);
  });
}

const FIRST_IS_ADMIN = {
  en: 'There is no admin yet. Create a user with a password and the role "admin" first.',
  zh: '目前还没有管理员。请先创建一个有密码且具有“管理员”角色的用户。',
};
const NO_ADMIN_LEFT = {
  en: 'This is the last admin with a password. Give another user a password and the role "admin" first.',
  zh: '这是最后一个有密码的管理员。请先为其他有密码的用户授予“管理员”角色。',
};

/** Called after a change. If no active admin exists then, the error rolls the change back. */
async function requireAdmin(tx: Db, detail: typeof NO_ADMIN_LEFT): Promise<void> {
  if (!(await hasActiveAdmin(tx))) throw new RefusedError('conflict', 'NO_ADMIN_LEFT', detail);
}

function requireName(typed: string): string {
  const name = readUserName(typed);
  if (name !== null) return name;
  const detail = {
    en: 'A user name has 1 to 40 letters, digits, spaces, or . _ @ -, and is none of the names that the system uses.',
    zh: '用户名为 1 至 40 个字母、汉字、数字、空格或 . _ @ -，且不能是系统保留的名称。',
  };
  throw new RefusedError('conflict', 'BAD_USER_NAME', detail);
}

function requirePassword(password: string): string {
  if (password.length >= PASSWORD_LENGTH_MIN && password.length <= PASSWORD_LENGTH_MAX) return password;
  const detail = {
    en: `A password has ${PASSWORD_LENGTH_MIN} to ${PASSWORD_LENGTH_MAX} characters.`,
    zh: `密码为 ${PASSWORD_LENGTH_MIN} 至 ${PASSWORD_LENGTH_MAX} 个字符。`,
  };
  throw new RefusedError('conflict', 'BAD_PASSWORD', detail);
}

function nameTaken(name: string): RefusedError {
  const detail = { en: `There is already a user ${name}.`, zh: `用户 ${name} 已存在。` };
  return new RefusedError('conflict', 'USER_EXISTS', detail);
}

function userChanged(name: string): RefusedError {
  const detail = {
    en: `The user ${name} was changed in the meantime. Sign in again, then change the password.`,
    zh: `用户 ${name} 刚刚已被更改。请重新登录后再修改密码。`,
  };
  return new RefusedError('conflict', 'USER_CHANGED', detail);
}

export function noSuchUser(user: string): RefusedError {
  const detail = { en: `There is no user ${user.slice(0, 40)}.`, zh: `用户 ${user.slice(0, 40)} 不存在。` };
  return new RefusedError('conflict', 'NO_SUCH_USER', detail);
}
