/**
 * Stores the address of a callback together with its signing secret. Both are credentials, so they are encrypted
 * (EVT-7). Releases up to 0.7.0 stored plain JSON if they had no key.
 */
import { openSecret, type SecretKey, sealSecret } from '../../store/secret-box.ts';

export interface Target {
  readonly url: string;
  /** `whsec_` and the base64 of the key. */
  readonly secret: string;
}

export const contextOfTarget = (feedId: string) => `callback of feed ${feedId}`;

export function sealTarget(keys: readonly SecretKey[], feedId: string, target: Target): string {
  return sealSecret(keys, Buffer.from(JSON.stringify(target)), contextOfTarget(feedId));
}

/** @throws Failure `SECRET_KEY_MISSING` */
export function openTarget(keys: readonly SecretKey[], feedId: string, stored: string): Target {
  return JSON.parse(
    stored.startsWith('{') ? stored : openSecret(keys, stored, contextOfTarget(feedId)).toString(),
  );
}
