/** Encrypts account numbers, and compares them without decrypting (SEC-1). */
import { createHmac, createSecretKey, hkdfSync, type KeyObject } from 'node:crypto';
import { lastFourOf, maskedAccount } from '../../domain/masked.ts';
import { compareAccount, lastFourIn } from '../../domain/payments/results/match-transfer.ts';
import { Failure } from '../../errors/errors.ts';
import {
  firstKeyOf,
  isGivenUp,
  isSealedWith,
  openSecret,
  type SecretKey,
  sealSecret,
} from '../secret-box.ts';

/** A number is encrypted before its row exists, when its file is checked. So it is bound to its purpose only. */
export const NUMBER_CONTEXT = 'account number';
const KEY_BYTES = 32;

export interface SealedNumber {
  readonly sealedNumber: string;
  readonly fingerprint: string;
  readonly lastFour: string;
}

/** @param keys the first one encrypts */
export function sealNumber(keys: readonly SecretKey[], accountNo: string): SealedNumber {
  return {
    sealedNumber: sealSecret(keys, Buffer.from(accountNo), NUMBER_CONTEXT),
    fingerprint: fingerprintOf(firstKeyOf(keys), accountNo),
    lastFour: lastFourOf(accountNo),
  };
}

/** @throws Failure `SECRET_KEY_MISSING` */
export function openNumber(keys: readonly SecretKey[], sealedNumber: string): string {
  return openSecret(keys, sealedNumber, NUMBER_CONTEXT).toString();
}

/**
 * For a file that the bank pays from. Encryption alone would not show a number that was copied from another row (SEC-11).
 * @throws Failure `SECRET_KEY_MISSING`, `ACCOUNT_NUMBER_ALTERED`
 */
export function openNumberToPay(keys: readonly SecretKey[], stored: SealedNumber): string {
  const accountNo = openNumber(keys, stored.sealedNumber);
  const isOwn = keys.some((key) => fingerprintOf(key, accountNo) === stored.fingerprint);
  if (isOwn && lastFourOf(accountNo) === stored.lastFour) return accountNo;
  const shown = maskedAccount(stored.lastFour);
  const text = {
    en: `The stored number of the account ${shown} is not the one that was approved: it was changed in the database. Tell an admin, and pay nothing to or from this account.`,
    zh: `账户 ${shown} 保存的账号与批准时的不一致，已在数据库中被改动。请告知管理员，并暂勿使用该账户收付款。`,
  };
  throw new Failure('ACCOUNT_NUMBER_ALTERED', text, { retryable: false });
}

/** Compares a cell of a bank's file with a stored number, or with its last four digits if its key was given up. */
export function compareWithStored(
  keys: readonly SecretKey[],
  cell: string | null,
  { sealedNumber, lastFour }: Omit<SealedNumber, 'fingerprint'>,
): ReturnType<typeof compareAccount> {
  if (!isGivenUp(sealedNumber)) return compareAccount(cell, openNumber(keys, sealedNumber));
  const end = lastFourIn(cell);
  if (end === null) return 'UNKNOWN';
  return end === lastFour ? 'SAME_IN_PART' : 'OTHER';
}

/** @returns the number under the first key; null if it is under that key already @throws Failure `SECRET_KEY_MISSING` */
export function resealNumber(keys: readonly SecretKey[], sealedNumber: string): SealedNumber | null {
  const accountNo = openNumber(keys, sealedNumber);
  const key = firstKeyOf(keys);
  return isSealedWith(key, sealedNumber) ? null : sealNumber([key], accountNo);
}

const fingerprintKeys = new WeakMap<KeyObject, KeyObject>();

/**
 * Equal numbers have equal fingerprints under one key. Without the key, trying all card numbers finds nothing. While
 * one key replaces another, stored rows may have the fingerprint of either.
 */
export function fingerprintOf({ key }: SecretKey, accountNo: string): string {
  const ownKey =
    fingerprintKeys.get(key) ??
    createSecretKey(Buffer.from(hkdfSync('sha256', key, '', 'fingerprint of an account number', KEY_BYTES)));
  fingerprintKeys.set(key, ownKey);
  return createHmac('sha256', ownKey).update(accountNo).digest('hex');
}

/** The number's fingerprint under each older key, with that under the first. */
export function renewalsOf([first, ...older]: readonly SecretKey[], accountNo: string): [string, string][] {
  return older.map((key) => [fingerprintOf(key, accountNo), fingerprintOf(first!, accountNo)]);
}
