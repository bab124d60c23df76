/**
 * Finds out who is signed in at the console: a user or, as long as there are no users, a person who knows the admin
 * token. A user's session is a row in MySQL, found by the secret in the cookie. It is read for each request, together
 * with the user's name and roles. So signing out and every change of the user take effect at once, in every process.
 *
 * A user's cookie also contains the user's `signInNumber`. A new password, unbinding or disabling raises this number,
 * which ends all earlier sessions.
 */
import { randomBytes } from 'node:crypto';
import type { Request } from 'express';
import type { Duty } from '../../domain/users/duty.ts';
import { TOKEN_NAME_PREFIX } from '../../domain/users/user-name.ts';
import { USER_ROLES, type UserRole } from '../../domain/users/user-role.ts';
import type { Db } from '../../store/db.ts';
import { endSession, findSessionUser, insertSession } from '../../store/users/console-sessions.ts';
import { hasUsers, type UserRights } from '../../store/users/users.ts';
import type { AdminToken } from './admin-token.ts';
import { readSessionCookie, SESSION_MS, type SessionKeys, sealSession, sessionCookie } from './session.ts';

const SECRET_BYTES = 32;

/** The sender of a request, with any roles; not only a user with the role `operator`. */
export interface Operator {
  /** The name that the audit records. */
  readonly name: string;
  readonly roles: readonly UserRole[];
  /** For a program token, its creator. Null for the admin token, and for a token that belongs to no person. */
  readonly userId: string | null;
  /** True only for a program that sends the admin token. */
  readonly isAdminToken: boolean;
  /** True for a program that sends a token with a name (USR-19). */
  readonly isProgramToken?: true;
  /** Only a limited token has a duty. It has no roles, so every check that ignores duties refuses it (USR-24). */
  readonly duty?: Duty;
}

export async function findSignedIn(db: Db, keys: SessionKeys, request: Request): Promise<Operator | null> {
  const session = readSession(keys, request);
  if (session === null) return null;
  if (session.kind === 'token') return (await hasUsers(db)) ? null : tokenOperator(session.name);
  const user = await findSessionUser(db, session.secret);
  if (user === null || user.signInNumber !== session.signInNumber) return null;
  return { name: user.name, roles: user.roles, userId: user.id, isAdminToken: false };
}

/**
 * Whether the browser has a signed cookie that has not expired. This is enough for pages without data. The API also
 * checks the session in the database.
 */
export function hasSession(keys: SessionKeys, request: Request): boolean {
  return readSession(keys, request) !== null;
}

/** @param typed the name that was typed beside the admin token; may be empty */
export function tokenOperator(typed: string): Operator {
  return {
    name: typed === '' ? 'console' : `${TOKEN_NAME_PREFIX}${typed}`,
    roles: USER_ROLES,
    userId: null,
    isAdminToken: false,
  };
}

export function sealTokenSession(token: AdminToken, typedName: string): string {
  return sealSession(token.sessionKey, typedName, Date.now() + SESSION_MS);
}

/** @returns the content of the cookie */
export async function beginUserSession(
  db: Db,
  keys: SessionKeys,
  { id, signInNumber }: Pick<UserRights, 'id' | 'signInNumber'>,
): Promise<string> {
  const secret = randomBytes(SECRET_BYTES).toString('base64url');
  await insertSession(db, { secret, userId: id, lastsMs: SESSION_MS });
  return sealUserSession(keys, { secret, signInNumber });
}

/**
 * Signs the cookie, so that invented cookies are refused without asking MySQL. The signature alone gives no access: the
 * session's row must exist too.
 */
export function sealUserSession(
  keys: SessionKeys,
  { secret, signInNumber }: { readonly secret: string; readonly signInNumber: number },
): string {
  return sealSession(keys.userSessionKey, `${secret}/${signInNumber}`, Date.now() + SESSION_MS);
}

/**
 * Ends a user's session in the database, so that copies of the cookie are useless too. A session of the admin token has
 * no row. It ends when it expires, or when the first user is created.
 */
export async function endSignIn(db: Db, keys: SessionKeys, request: Request): Promise<void> {
  const session = readSession(keys, request);
  if (session?.kind === 'user') await endSession(db, session.secret);
}

type Session =
  | { readonly kind: 'token'; readonly name: string }
  | { readonly kind: 'user'; readonly secret: string; readonly signInNumber: number };

/** The kinds of cookies are signed with different keys, so the key that fits tells the kind. */
function readSession(keys: SessionKeys, request: Request): Session | null {
  const sealed = sessionCookie(request);
  if (sealed === null) return null;
  const userCookie =
    readSessionCookie(keys.userSessionKey, sealed, Date.now()) ??
    (keys.company === undefined ? null : readSessionCookie(keys.company.sessionKey, sealed, Date.now()));
  if (userCookie !== null) {
    const [secret, signInNumber] = userCookie.payload.split('/');
    return { kind: 'user', secret: secret!, signInNumber: Number(signInNumber) };
  }
  if (keys.sessionKey === null) return null;
  const tokenCookie = readSessionCookie(keys.sessionKey, sealed, Date.now());
  return tokenCookie === null ? null : { kind: 'token', name: tokenCookie.payload };
}
