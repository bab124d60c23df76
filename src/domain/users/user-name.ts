/** Checks and compares the names of users. */

export const USER_NAME_LENGTH_MAX = 40;

/** The recorded name of a program that sends the admin token. */
export const ADMIN_TOKEN_NAME = 'admin-token';

const USER_NAME = /^[\p{L}\p{N}][\p{L}\p{N} ._@-]*$/u;
/** The audit uses these names for requests with the admin token and for the system's own work. */
const RESERVED = new Set([ADMIN_TOKEN_NAME, 'command-line', 'console', 'scheduler', 'system', 'rooftally']);

/**
 * A person who signs in with the shared admin token types any name, which is recorded as `console:<name>`. It cannot be
 * mistaken for a user, because user names contain no colon.
 */
export const TOKEN_NAME_PREFIX = 'console:';

/** Begins the recorded name of a token from `rooftally tokens`, which belongs to no person (USR-22). */
const PERSONLESS_PREFIX = 'token:';

/** Converts a typed name to the form that is stored and shown. @returns null if the name is not allowed */
export function readUserName(typed: string): string | null {
  const name = typed.normalize('NFKC').trim().replaceAll(/ +/g, ' ');
  if (name.length > USER_NAME_LENGTH_MAX || !USER_NAME.test(name)) return null;
  return RESERVED.has(userNameKey(name)) ? null : name;
}

/** The recorded name of a program token, such as `li/billing` or `token:billing`. User names contain no slash. */
export function actorOfToken(token: { readonly createdBy: string | null; readonly name: string }): string {
  return token.createdBy === null ? PERSONLESS_PREFIX + token.name : `${token.createdBy}/${token.name}`;
}

export function namesPersonlessToken(name: string): boolean {
  return name.startsWith(PERSONLESS_PREFIX);
}

/** Also true for a person who has signed in with the admin token. */
export function namesAdminToken(name: string): boolean {
  return name === ADMIN_TOKEN_NAME || name === 'console' || name.startsWith(TOKEN_NAME_PREFIX);
}

/** True for a user and for a user's token. False for the admin token, because its holder can type any name. */
export function namesUser(name: string): boolean {
  return !namesAdminToken(name) && readUserName(personOf(name)) !== null;
}

/** The user for whom the approvals under this recorded name count; null if the name identifies no person. */
export function userOf(name: string): string | null {
  return namesUser(name) ? personOf(name) : null;
}

/**
 * The person behind a recorded name. A program token counts as its creator (USR-20). A person may also have signed in
 * with the admin token before there were users.
 */
export function personOf(name: string): string {
  return name.replace(TOKEN_NAME_PREFIX, '').split('/')[0]!;
}

/** Every rule about a second person compares names with this. */
export function isSamePerson(one: string, other: string): boolean {
  return userNameKey(personOf(one)) === userNameKey(personOf(other));
}

/** The same key for names that people cannot tell apart, such as "Li Wei" and "li wei". */
export function userNameKey(typed: string): string {
  return typed.normalize('NFKC').trim().replaceAll(/ +/g, ' ').toLowerCase();
}
