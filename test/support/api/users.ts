/** Creates users of the console, and requests of browsers in which they are signed in. */

import { hashPassword } from '../../../src/actions/users/password.ts';
import { createProgramToken } from '../../../src/actions/users/program-tokens.ts';
import { AdminToken } from '../../../src/api/access/admin-token.ts';
import { COOKIE_NAME, SESSION_MS } from '../../../src/api/access/session.ts';
import { sealUserSession } from '../../../src/api/access/signed-in.ts';
import { userNameKey } from '../../../src/domain/users/user-name.ts';
import type { UserRole } from '../../../src/domain/users/user-role.ts';
import { completeRoles } from '../../../src/domain/users/user-role.ts';
import type { Db } from '../../../src/store/db.ts';
import type { Store } from '../../../src/store/store.ts';
import { insertSession } from '../../../src/store/users/console-sessions.ts';
import { insertUser } from '../../../src/store/users/users.ts';

export const PASSWORD = 'seven green roofs';
/** A stored hash names its cost. That of production would make each sign-in of a test take up to half a second. */
const PASSWORD_HASH = await hashPassword(PASSWORD, { logN: 4, r: 8, p: 1 });

/** Creates a user with `PASSWORD`, and the session that `signedInAs` uses. @returns the user's id */
export async function addUser(db: Db, name: string, roles: readonly UserRole[]): Promise<string> {
  const userId = await insertUser(db, {
    name,
    nameKey: userNameKey(name),
    passwordHash: PASSWORD_HASH,
    roles: completeRoles(roles),
  });
  await insertSession(db, { secret: secretOf(userId), userId, lastsMs: SESSION_MS });
  return userId;
}

/** The secret in the cookie of a user from `addUser`. */
const secretOf = (userId: string) => `secret-of-user-${userId}`;

/**
 * Returns the headers of a request from one of our own pages, in a browser in which the user has just signed in.
 * @param signInNumber must equal the user's number, which grows when the password is changed or the user is disabled
 */
export function signedInAs(adminToken: string, userId: string, signInNumber = 1): Record<string, string> {
  const session = sealUserSession(new AdminToken(adminToken), { secret: secretOf(userId), signInNumber });
  return { cookie: `${COOKIE_NAME}=${session}`, 'sec-fetch-site': 'same-origin' };
}

/** The request options of an API client with a token of this admin. Unlike the admin token, it may give access. */
export async function asClientOf(store: Store, userId: string): Promise<RequestInit> {
  const wanted = { name: 'accounts', roles: ['admin'], userId } as const;
  const { token } = await createProgramToken(store, wanted, { actor: 'test', reason: null });
  return { headers: { authorization: `Bearer ${token}`, 'content-type': 'application/json' } };
}

/** Sends the form behind a first-account link, as a browser does. A success is a redirect that sets the cookie. */
export function sendFirstAccountForm(
  link: string,
  fields: { readonly name: string; readonly password: string; readonly passwordAgain?: string },
  headers: Readonly<Record<string, string>> = {},
): Promise<Response> {
  const { origin, pathname, searchParams } = new URL(link);
  const code = searchParams.get('code') ?? '';
  const body = new URLSearchParams({ code, passwordAgain: fields.password, ...fields });
  return fetch(origin + pathname, {
    method: 'POST',
    redirect: 'manual',
    headers: { origin, ...headers },
    body,
  });
}
