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

/** Converts a typed name to the form that is stored and shown. @returns null if the name is not allowed */
export function readUserName(typed: string): string | null {
  const name = typed.normalize('NFKC').trim().replaceAll(/ +/g, ' ');
  if (name.length > USER_NAME_LENGTH_MAX || !USER_NAME.test(name)) return null;
  return RESERVED.has(userNameKey(name)) ? null : name;
}

/** The recorded name of a program token, such as `li/billing`. User names contain no slash. */
export function actorOfToken(token: { readonly createdBy: string; readonly name: string }): string {
  return `${token.createdBy}/${token.name}`;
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
