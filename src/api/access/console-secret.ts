/**
 * A random secret in MySQL, so that all processes share it and it outlasts a restart. The code in the first-account
 * link is derived from it, and so is the key of users' cookies if no admin token is configured.
 */

import { randomBytes, timingSafeEqual } from 'node:crypto';
import { sha256Hex } from '../../domain/sha256.ts';
import type { CompanyLogin } from '../../domain/users/company-login.ts';
import type { Db } from '../../store/db.ts';
import { readOrInsertConsoleSecret } from '../../store/users/console-secret.ts';
import { AdminToken, deriveKey } from './admin-token.ts';
import type { SessionKeys } from './session.ts';

const SECRET_BYTES = 32;

export class ConsoleSecret {
  readonly firstAccountCode: string;
  readonly userSessionKey: Buffer;

  constructor(secret: string) {
    this.firstAccountCode = deriveKey(secret, 'rooftally first account').toString('hex');
    this.userSessionKey = deriveKey(secret, 'rooftally session of a user');
  }

  /** Compares in constant time. */
  isFirstAccountCode(given: string): boolean {
    return timingSafeEqual(Buffer.from(sha256Hex(given)), Buffer.from(sha256Hex(this.firstAccountCode)));
  }
}

export async function loadConsoleSecret(db: Db): Promise<ConsoleSecret> {
  return new ConsoleSecret(await readOrInsertConsoleSecret(db, randomBytes(SECRET_BYTES).toString('hex')));
}

/**
 * The keys depend on the settings of the company login. So turning passwords off ends the sessions that began with a
 * password, and changing or removing the issuer ends those that began there (SSO-4).
 */
export function sessionKeysOf(
  adminToken: string | undefined,
  secret: ConsoleSecret | undefined,
  login?: CompanyLogin,
): SessionKeys {
  const keys = baseKeysOf(adminToken, secret);
  if (login === undefined) return keys;
  const derive = (purpose: string) => deriveKey(keys.userSessionKey, purpose);
  return {
    sessionKey: keys.sessionKey,
    userSessionKey:
      login.emergencyAdmin === null ? keys.userSessionKey : derive(`password of ${login.emergencyAdmin}`),
    company: {
      sessionKey: derive(`session from ${login.issuer}`),
      attemptKey: derive(`attempt at ${login.issuer}`),
    },
  };
}

/** The admin token comes first, so that changing it signs everybody out. */
function baseKeysOf(adminToken: string | undefined, secret: ConsoleSecret | undefined): SessionKeys {
  if (adminToken !== undefined) return new AdminToken(adminToken);
  if (secret === undefined) throw new Error('Broken assumption: there is no secret to sign cookies with');
  return { userSessionKey: secret.userSessionKey, sessionKey: null };
}
