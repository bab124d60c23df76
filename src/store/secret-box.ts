/**
 * Encrypts secrets that the server must be able to read again: signing secrets, account numbers and uploaded files.
 *
 * Secrets are encrypted with AES-256-GCM and bound to the row that they belong to. Each one names the configured
 * key that encrypted it, so that several keys can be in use while one replaces another.
 */

import { createCipheriv, createDecipheriv, createHmac, type KeyObject, randomBytes } from 'node:crypto';
import type { Text } from '../domain/text.ts';
import { assert, Failure } from '../errors/errors.ts';

const ALGORITHM = 'aes-256-gcm';
const VERSION = 'v1';
const IV_BYTES = 12;
const TAG_BYTES = 16;
const KEY_FAILURE = 'SECRET_KEY_MISSING';
/** Replaces the key's name in a value whose key was given up (SEC-9). No key can have this name. */
export const GIVEN_UP = '!lost';

export interface SecretKey {
  readonly name: string;
  /** 32 bytes. */
  readonly key: KeyObject;
}

/** An encrypted value on which the key of this name can be tried. */
export interface KeySample {
  readonly name: string;
  readonly context: string;
  /** The result of `sealBytes`, in base64. */
  readonly sealed: string;
}

/** The key that encrypts. Only commands that write no secrets run without one (SEC-12). */
export function firstKeyOf([first]: readonly SecretKey[]): SecretKey {
  assert(first !== undefined, 'a process that writes secrets has a key');
  return first;
}

/**
 * @param keys the first one encrypts
 * @param context names the row that the secret belongs to; the secret can only be opened with the same context
 * @returns `v1:<key name>:<base64 of IV, ciphertext and authentication tag>`
 */
export function sealSecret(keys: readonly SecretKey[], secret: Uint8Array, context: string): string {
  const key = firstKeyOf(keys);
  return [VERSION, key.name, sealBytes(key, secret, context).toString('base64')].join(':');
}

/** @throws Failure `SECRET_KEY_MISSING`; see `openBytes` */
export function openSecret(keys: readonly SecretKey[], sealed: string, context: string): Buffer {
  const [version, name = '', text] = sealed.split(':');
  if (version !== VERSION || text === undefined) throw keyMissing(name);
  return openBytes(keys, name, Buffer.from(text, 'base64'), context);
}

/** Tells keys apart, and reveals nothing of them. */
export function checkOf({ name, key }: SecretKey): string {
  return createHmac('sha256', key).update(`check ${name}`).digest('hex');
}

export function isSealedWith({ name }: Pick<SecretKey, 'name'>, sealed: string): boolean {
  return sealed.startsWith(`${VERSION}:${name}:`);
}

export function isGivenUp(sealed: string): boolean {
  return isSealedWith({ name: GIVEN_UP }, sealed);
}

export function sampleOf(text: string, context: string): KeySample {
  const [, name = '', sealed = ''] = text.split(':');
  return { name, context, sealed };
}

export function opensSample(keys: readonly SecretKey[], { name, sealed, context }: KeySample): boolean {
  return tryKeys(keys, name, Buffer.from(sealed, 'base64'), context) !== null;
}

export type IsLost = (sample: KeySample) => boolean;

/** @returns the text with `GIVEN_UP` as its key if `isLost` says so, and otherwise unchanged */
export function markIfLost(isLost: IsLost, text: string, context: string): string {
  const sample = sampleOf(text, context);
  return text.startsWith(`${VERSION}:`) && isLost(sample)
    ? [VERSION, GIVEN_UP, sample.sealed].join(':')
    : text;
}

/** For large contents, whose row names the key. @returns IV, ciphertext and authentication tag */
export function sealBytes({ key }: SecretKey, secret: Uint8Array, context: string): Buffer {
  const iv = randomBytes(IV_BYTES);
  const cipher = createCipheriv(ALGORITHM, key, iv).setAAD(Buffer.from(context));
  return Buffer.concat([iv, cipher.update(secret), cipher.final(), cipher.getAuthTag()]);
}

/** @throws Failure `SECRET_KEY_MISSING` if the key is no longer configured, or if key, bytes or context were changed */
export function openBytes(
  keys: readonly SecretKey[],
  keyName: string,
  bytes: Buffer,
  context: string,
): Buffer {
  const opened = tryKeys(keys, keyName, bytes, context);
  if (opened !== null) return opened;
  if (keyName === GIVEN_UP) throw keyGivenUp();
  if (!keys.some(({ name }) => name === keyName)) throw keyMissing(keyName);
  throw keyFailure({
    en: `The key "${keyName}" in ROOFTALLY_SECRET_KEYS does not open this data: it is another key with the same name, or the data is damaged. Add the original key, and restart Rooftally.`,
    zh: `ROOFTALLY_SECRET_KEYS 中的密钥“${keyName}”无法解密此数据：它是同名的另一个密钥，或数据已损坏。请加入原密钥并重启 Rooftally。`,
  });
}

/** Several keys may have the name. A key that was given up may have been found again, so then all are tried. */
function tryKeys(keys: readonly SecretKey[], keyName: string, bytes: Buffer, context: string): Buffer | null {
  for (const { key } of keys.filter(({ name }) => name === keyName || keyName === GIVEN_UP))
    try {
      const decipher = createDecipheriv(ALGORITHM, key, bytes.subarray(0, IV_BYTES))
        .setAAD(Buffer.from(context))
        .setAuthTag(bytes.subarray(-TAG_BYTES));
      return Buffer.concat([decipher.update(bytes.subarray(IV_BYTES, -TAG_BYTES)), decipher.final()]);
    } catch {}
  return null;
}

/** @returns null if `work` meets a value whose key was given up */
export async function unlessGivenUp<T>(work: () => T | Promise<T>): Promise<T | null> {
  try {
    return await work();
  } catch (error) {
    if (isKeyFailure(error) && !error.retryable) return null;
    throw error;
  }
}

function keyGivenUp(): Failure {
  const text = {
    en: 'This data cannot be read, because its encryption key was lost and abandoned. Enter or upload it again.',
    zh: '此数据的密钥已丢失并已放弃，无法读取。请重新录入或上传。',
  };
  return new Failure(KEY_FAILURE, text, { retryable: false });
}

export function isKeyFailure(thrown: unknown): thrown is Failure {
  return thrown instanceof Failure && thrown.code === KEY_FAILURE;
}

function keyMissing(name: string): Failure {
  return keyFailure({
    en: `This data is encrypted with the key "${name}", which is missing in ROOFTALLY_SECRET_KEYS. Add the key again, and restart Rooftally.`,
    zh: `此数据使用密钥“${name}”加密，但 ROOFTALLY_SECRET_KEYS 中没有该密钥。请重新加入该密钥并重启 Rooftally。`,
  });
}

function keyFailure(text: Text): Failure {
  return new Failure(KEY_FAILURE, text, { affects: 'platform' });
}
