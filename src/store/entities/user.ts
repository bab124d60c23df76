/**
 * People who sign in to the console.
 *
 * A definition named `…Table` has a class for rows that are loaded with `Transaction.lock`. Its `lockedTime` is no
 * column: it is the database's time at that lock, and serves as "now".
 */

import { p } from '@mikro-orm/core';
import type { IdentityState } from '../../domain/users/company-login.ts';
import type { Duty } from '../../domain/users/duty.ts';
import type { UserRole } from '../../domain/users/user-role.ts';
import { counter, createdAt, digest, id, instant, stateVersion, text } from './columns.ts';
import { defineTable } from './define-table.ts';

/** Users are disabled, but never deleted, because the audit names them. */
export const ConsoleUserTable = defineTable({
  name: 'ConsoleUser',
  tableName: 'console_user',
  uniques: [{ name: 'uk_console_user_name', properties: ['nameKey'] }],
  properties: {
    id: id().primary(),
    name: text(40),
    /** The normalised name: "Lin", "LIN" and the full-width "Ｌｉｎ" have the same key. */
    nameKey: text(160),
    /** Null: the user was admitted through the company login. */
    passwordHash: text(200).strictNullable(),
    roles: p.json<readonly UserRole[]>(),
    /** The session cookie has a copy of this number. Raising it signs the user out in all browsers. */
    signInNumber: p.integer().default(1),
    disabledTime: instant().strictNullable(),
    lastSignInTime: instant().strictNullable(),
    createTime: createdAt(),
    updateTime: createdAt(),
    stateVersion: stateVersion(),
  },
});

export class ConsoleUser extends ConsoleUserTable.class {
  declare lockedTime: Date;

  /** Ends the user's sign-ins everywhere. */
  changePassword(passwordHash: string): void {
    this.passwordHash = passwordHash;
    this.signInNumber += 1;
  }

  /** A disabled user is signed out at once. */
  setDisabled(disabled: boolean): void {
    this.disabledTime = disabled ? this.lockedTime : null;
    this.signInNumber += 1;
  }
}
ConsoleUserTable.setClass(ConsoleUser);

/** A person at the company's provider, who has used the company login. */
export const LoginIdentity = defineTable({
  name: 'LoginIdentity',
  tableName: 'login_identity',
  uniques: [
    { name: 'uk_login_identity_subject', properties: ['issuer', 'subjectDigest'] },
    { name: 'uk_login_identity_user', properties: ['userId', 'issuer'] },
  ],
  properties: {
    id: id().primary(),
    /** Compared instead of the subject, because MySQL ignores spaces at the end of a text. */
    subjectDigest: digest(),
    issuer: text(255),
    subject: text(255),
    name: text(255).strictNullable(),
    email: text(255).strictNullable(),
    state: text(16).$type<IdentityState>(),
    /** Set exactly in the state `BOUND`. */
    userId: id().strictNullable(),
    createTime: createdAt(),
  },
});

/** One sign-in of a user, in one browser. */
export const ConsoleSession = defineTable({
  name: 'ConsoleSession',
  tableName: 'console_session',
  indexes: [{ name: 'idx_console_session_user', properties: ['userId'] }],
  properties: {
    /** The digest of the secret in the cookie. */
    sessionDigest: digest().primary(),
    userId: id(),
    expiresTime: instant(),
    createTime: createdAt(),
  },
});

/** A token for a program. It is revoked, but never deleted, because the audit names it. */
export const ProgramToken = defineTable({
  name: 'ProgramToken',
  tableName: 'program_token',
  uniques: [{ name: 'uk_program_token_digest', properties: ['tokenDigest'] }],
  properties: {
    id: id().primary(),
    name: text(20),
    tokenDigest: digest(),
    roles: p.json<readonly UserRole[]>(),
    /** Null: the token is not limited. A limited token has no roles. */
    duty: text(16).$type<Duty>().strictNullable(),
    /** The user who made the token. Null: it was made with `rooftally tokens`, and belongs to no person. */
    userId: id().strictNullable(),
    revokedTime: instant().strictNullable(),
    createTime: createdAt(),
  },
});

/** One row, with the id 1. The first-account link and a key for cookies are derived from its secret. */
export const ConsoleSecretRow = defineTable({
  name: 'ConsoleSecretRow',
  tableName: 'console_secret',
  properties: {
    id: p.tinyint().unsigned().primary().autoincrement(false),
    secret: text(64),
    createTime: createdAt(),
  },
});

/** Counts the wrong passwords for each user name and IP address. */
export const WrongPassword = defineTable({
  name: 'WrongPassword',
  tableName: 'wrong_password',
  indexes: [{ name: 'idx_wrong_password_time', properties: ['updateTime'] }],
  properties: {
    /** A digest of user name and IP address. */
    attemptKey: digest().primary(),
    wrongCount: counter(),
    /** Before this time no password is checked. */
    nextTime: createdAt(),
    updateTime: createdAt(),
  },
});
