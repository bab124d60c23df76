/**
 * The admin token is the configured secret that gives full access to the operators' API. The token itself is not kept
 * here. A separate key for each purpose is derived from it with HKDF.
 */
import { createHmac, hkdfSync, timingSafeEqual } from 'node:crypto';

const KEY_BYTES = 32;
const NO_SALT = '';

export class AdminToken {
  readonly #digestKey: Buffer;
  readonly #digest: Buffer;
  /**
   * Signs the cookies of people who signed in with the admin token. A changed token gives another key, so it ends their
   * sessions.
   */
  readonly sessionKey: Buffer;
  /** Signs the cookies of users. Access also needs the session's row, which is found by the secret in the cookie. */
  readonly userSessionKey: Buffer;

  constructor(token: string) {
    this.#digestKey = derive(token, 'rooftally admin token comparison');
    this.#digest = this.#digestOf(token);
    this.sessionKey = derive(token, 'rooftally console session');
    this.userSessionKey = derive(token, 'rooftally session of a user');
  }

  /**
   * Compares in constant time, so that the duration reveals nothing about the token. Digests are compared instead of
   * the texts, because `timingSafeEqual` needs equal lengths.
   */
  matches(given: string): boolean {
    return timingSafeEqual(this.#digestOf(given), this.#digest);
  }

  #digestOf(text: string): Buffer {
    return createHmac('sha256', this.#digestKey).update(text).digest();
  }
}

function derive(token: string, purpose: string): Buffer {
  return Buffer.from(hkdfSync('sha256', token, NO_SALT, purpose, KEY_BYTES));
}
