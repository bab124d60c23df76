/**
 * An admin decides about an identity of the company login: admits it as a new user, binds it to an existing user,
 * rejects it, or unbinds it (SSO-3). The audit has each decision; orders read it for the rule about a second person.
 */

import {
  type CompanyLogin,
  type IdentityState,
  labelOfIdentity,
  mayUsePassword,
  SIGN_IN_METHODS,
  type SignInMethod,
} from '../../domain/users/company-login.ts';
import { userNameKey } from '../../domain/users/user-name.ts';
import type { UserRole } from '../../domain/users/user-role.ts';
import { IDENTITY_STATE_WORDS } from '../../domain/users/user-words.ts';
import { RefusedError } from '../../errors/errors.ts';
import { recordOperation } from '../../store/audit/operation-audit.ts';
import type { Db } from '../../store/db.ts';
import { hitsUniqueKey } from '../../store/duplicate-key.ts';
import { ConsoleUser } from '../../store/entities/user.ts';
import type { Store } from '../../store/store.ts';
import type { Transaction } from '../../store/transaction.ts';
import {
  findIdentity,
  type IdentityRow,
  listCredentials,
  setIdentityState,
} from '../../store/users/identities.ts';
import { findUser, findUserByName, lockUsers } from '../../store/users/users.ts';
import { type AuditInfo, addUser, noSuchUser, prepareUser } from './user-accounts.ts';

const UNBOUND: readonly IdentityState[] = ['WAITING', 'REJECTED'];

/** The new user has no password. A name that is taken is refused: it never leads to the existing user. */
export async function admitIdentity(
  store: Store,
  id: string,
  account: { readonly name: string; readonly roles: readonly UserRole[] },
  audit: AuditInfo,
): Promise<IdentityRow> {
  const user = await prepareUser({ ...account, password: null });
  return changeIdentity(store, id, UNBOUND, async (tx, identity) =>
    bind(tx, identity, await addUser(tx, user, audit), audit),
  );
}

export function bindIdentity(
  store: Store,
  id: string,
  userId: string,
  audit: AuditInfo,
): Promise<IdentityRow> {
  return changeIdentity(store, id, UNBOUND, (tx, identity) => bind(tx, identity, userId, audit));
}

export function rejectIdentity(store: Store, id: string, audit: AuditInfo): Promise<IdentityRow> {
  return changeIdentity(store, id, ['WAITING'], async (tx, identity) => {
    await setIdentityState(tx, id, 'REJECTED', null);
    const states = { before: null, after: auditedFields(identity) };
    await recordOperation(tx, { ...audit, ...states, action: 'IDENTITY_REJECT', target: id });
  });
}

/** Signs the user out everywhere. The identity waits again. */
export function unbindIdentity(store: Store, id: string, audit: AuditInfo): Promise<IdentityRow> {
  return changeIdentity(store, id, ['BOUND'], async (tx, identity) => {
    const user = (await tx.lock(ConsoleUser, identity.userId!))!;
    user.signInNumber += 1;
    await setIdentityState(tx, id, 'WAITING', null);
    const states = { before: auditedFields(identity), after: null };
    await recordOperation(tx, { ...audit, ...states, action: 'USER_UNBIND', target: user.name });
  });
}

/** The methods that work with these settings, by the user's id. */
export async function listSignInMethods(
  db: Db,
  login: CompanyLogin | undefined,
  userIds: readonly string[],
): Promise<Map<string, SignInMethod[]>> {
  const users = await listCredentials(db, userIds, login?.issuer ?? null);
  return new Map(
    users.map(({ id, name, hasPassword, identityId }) => {
      const works = {
        PASSWORD: hasPassword && mayUsePassword(login, name),
        COMPANY_LOGIN: identityId !== null,
      };
      return [id, SIGN_IN_METHODS.filter((method) => works[method])];
    }),
  );
}

/** Whether this user is an active admin with a password. */
export async function canBeEmergencyAdmin(db: Db, name: string): Promise<boolean> {
  const user = await findUserByName(db, userNameKey(name));
  return user?.disabledTime === null && user.passwordHash !== null && user.roles.includes('admin');
}

function changeIdentity(
  store: Store,
  id: string,
  allowedStates: readonly IdentityState[],
  work: (tx: Transaction, identity: IdentityRow) => Promise<void>,
): Promise<IdentityRow> {
  return store.transaction('change identity', async (tx) => {
    // Decisions about identities wait for each other, and for changes of users.
    await lockUsers(tx);
    const identity = await findIdentity(tx, id);
    if (identity === null) throw noSuchIdentity(id);
    if (!allowedStates.includes(identity.state)) throw wrongState(identity);
    await work(tx, identity);
    return (await findIdentity(tx, id))!;
  });
}

async function bind(tx: Db, identity: IdentityRow, userId: string, audit: AuditInfo): Promise<void> {
  const user = await findUser(tx, userId);
  if (user === null) throw noSuchUser(userId);
  if (await hitsUniqueKey(() => setIdentityState(tx, identity.id, 'BOUND', userId)))
    throw alreadyBound(user.name);
  const states = { before: null, after: auditedFields(identity) };
  await recordOperation(tx, { ...audit, ...states, action: 'USER_BIND', target: user.name });
}

function auditedFields(identity: IdentityRow) {
  return { name: labelOfIdentity(identity), issuer: identity.issuer, subject: identity.subject };
}

export function noSuchIdentity(id: string): RefusedError {
  const detail = {
    en: `There is no identity ${id.slice(0, 40)}.`,
    zh: `企业账号 ${id.slice(0, 40)} 不存在。`,
  };
  return new RefusedError('not-found', 'NO_SUCH_IDENTITY', detail);
}

function wrongState({ id, state }: IdentityRow): RefusedError {
  const { en, zh } = IDENTITY_STATE_WORDS[state];
  return new RefusedError('conflict', 'WRONG_IDENTITY_STATE', {
    en: `This is not possible, because the identity ${id} has the state "${en}".`,
    zh: `企业账号 ${id} 的状态为“${zh}”，不能执行此操作。`,
  });
}

function alreadyBound(name: string): RefusedError {
  return new RefusedError('conflict', 'USER_ALREADY_BOUND', {
    en: `The user ${name} is linked to another identity. Unlink that identity first.`,
    zh: `用户 ${name} 已绑定其他企业账号，请先解除绑定。`,
  });
}
