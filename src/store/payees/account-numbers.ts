/** Encrypts account numbers, and compares them without decrypting (SEC-1). */
import { createHmac, hkdfSync } from 'node:crypto';
import { lastFourOf } from '../../domain/masked.ts';
import { isSealedWith, openSecret, type SecretKey, sealSecret } from '../secret-box.ts';

/** A number is encrypted before its row exists, when its file is checked. So it is bound to its purpose only. */
export const NUMBER_CONTEXT = 'account number';
const KEY_BYTES = 32;

export interface SealedNumber {
  readonly sealedNumber: string;
  readonly fingerprint: string;
  readonly lastFour: string;
}

/** @param keys the first one encrypts */
export function sealNumber(keys: readonly [SecretKey, ...SecretKey[]], accountNo: string): SealedNumber {
  return {
    sealedNumber: sealSecret(keys, Buffer.from(accountNo), NUMBER_CONTEXT),
    fingerprint: fingerprintOf(keys[0], accountNo),
    lastFour: lastFourOf(accountNo),
  };
}

/** @throws Failure `SECRET_KEY_MISSING` */
export function openNumber(keys: readonly SecretKey[], sealedNumber: string): string {
  return openSecret(keys, sealedNumber, NUMBER_CONTEXT).toString();
}

/** @returns the number under the first key; null if it is under that key already @throws Failure `SECRET_KEY_MISSING` */
export function resealNumber(keys: readonly SecretKey[], sealedNumber: string): SealedNumber | null {
  const accountNo = openNumber(keys, sealedNumber);
  const key = keys[0]!;
  return isSealedWith(key, sealedNumber) ? null : sealNumber([key], accountNo);
}

const fingerprintKeys = new WeakMap<SecretKey['key'], Buffer>();

/**
 * Equal numbers have equal fingerprints under one key. Without the key, trying all card numbers finds nothing. While
 * one key replaces another, stored rows may have the fingerprint of either.
 */
export function fingerprintOf({ key }: SecretKey, accountNo: string): string {
  const ownKey =
    fingerprintKeys.get(key) ??
    Buffer.from(hkdfSync('sha256', key, '', 'fingerprint of an account number', KEY_BYTES));
  fingerprintKeys.set(key, ownKey);
  return createHmac('sha256', ownKey).update(accountNo).digest('hex');
}
