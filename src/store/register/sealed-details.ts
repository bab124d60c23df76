/**
 * Encrypts private details like account numbers (REG-5). The name of the field is encrypted with the value, so that
 * neither the value nor its fingerprint can pass for that of another field, or of an account.
 */
import { isOwnerField, type PrivateField } from '../../domain/register/fields.ts';
import { fingerprintOf, openNumber, sealNumber } from '../payees/account-numbers.ts';
import { firstKeyOf, isSealedWith, type SecretKey } from '../secret-box.ts';

export interface SealedDetail {
  readonly sealedValue: string | null;
  /** Only for a phone or ID number. */
  readonly fingerprint: string | null;
}

export function sealDetail(
  keys: readonly SecretKey[],
  field: PrivateField,
  value: string | null,
): SealedDetail {
  if (value === null) return { sealedValue: null, fingerprint: null };
  const { sealedNumber, fingerprint } = sealNumber(keys, `${field}:${value}`);
  return { sealedValue: sealedNumber, fingerprint: isOwnerField(field) ? fingerprint : null };
}

/** Releases up to 0.7.0 stored an address or note in the clear if they had no key. */
function open(keys: readonly SecretKey[], sealed: string): [PrivateField, string] {
  const [field, ...value] = (/^(address|note):/.test(sealed) ? sealed : openNumber(keys, sealed)).split(':');
  return [field as PrivateField, value.join(':')];
}

/** @throws Failure `SECRET_KEY_MISSING` */
export function openDetail(keys: readonly SecretKey[], sealed: string): string {
  return open(keys, sealed)[1];
}

/** @returns the value under the first key; null if nothing changes @throws Failure `SECRET_KEY_MISSING` */
export function resealDetail(keys: readonly SecretKey[], sealed: string): SealedDetail | null {
  const opened = open(keys, sealed);
  return isSealedWith(firstKeyOf(keys), sealed) ? null : sealDetail(keys, ...opened);
}

/** While one key replaces another, a row may have the fingerprint of either. */
export function fingerprintsOf(keys: readonly SecretKey[], field: PrivateField, value: string): string[] {
  return keys.map((key) => fingerprintOf(key, `${field}:${value}`));
}
