/**
 * The admin token is the configured secret that gives full access to the operators' API. The token itself is not kept
 * here. A separate key for each purpose is derived from it with HKDF.
 */
import { createHmac, hkdfSync, timingSafeEqual } from 'node:crypto';
import type { SessionKeys } from './session.ts';

const KEY_BYTES = 32;
const NO_SALT = '';

export class AdminToken implements SessionKeys {
  readonly #digestKey: Buffer;
  readonly #digest: Buffer;
  readonly sessionKey: Buffer;
  readonly userSessionKey: Buffer;

  constructor(token: string) {
    this.#digestKey = deriveKey(token, 'rooftally admin token comparison');
    this.#digest = this.#digestOf(token);
    this.sessionKey = deriveKey(token, 'rooftally console session');
    this.userSessionKey = deriveKey(token, 'rooftally session of a user');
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

export function deriveKey(secret: string | Buffer, purpose: string): Buffer {
  return Buffer.from(hkdfSync('sha256', secret, NO_SALT, purpose, KEY_BYTES));
}
