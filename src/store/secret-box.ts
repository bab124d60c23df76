/**
 * Encrypts secrets that the server must be able to read again: signing secrets, account numbers and uploaded files.
 *
 * Secrets are encrypted with AES-256-GCM and bound to the row that they belong to. Each one names the configured
 * key that encrypted it, so that several keys can be in use while one replaces another.
 */

import { createCipheriv, createDecipheriv, type KeyObject, randomBytes } from 'node:crypto';
import type { Text } from '../domain/text.ts';
import { Failure } from '../errors/errors.ts';

const ALGORITHM = 'aes-256-gcm';
const VERSION = 'v1';
const IV_BYTES = 12;
const TAG_BYTES = 16;
const KEY_FAILURE = 'SECRET_KEY_MISSING';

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

/**
 * @param keys the first one encrypts
 * @param context names the row that the secret belongs to; the secret can only be opened with the same context
 * @returns `v1:<key name>:<base64 of IV, ciphertext and authentication tag>`
 */
export function sealSecret(
  keys: readonly [SecretKey, ...SecretKey[]],
  secret: Uint8Array,
  context: string,
): string {
  return [VERSION, keys[0].name, sealBytes(keys[0], secret, context).toString('base64')].join(':');
}

/** @throws Failure `SECRET_KEY_MISSING`; see `openBytes` */
export function openSecret(keys: readonly SecretKey[], sealed: string, context: string): Buffer {
  const [version, name = '', text] = sealed.split(':');
  if (version !== VERSION || text === undefined) throw keyMissing(name);
  return openBytes(keys, name, Buffer.from(text, 'base64'), context);
}

export function isSealedWith({ name }: SecretKey, sealed: string): boolean {
  return sealed.startsWith(`${VERSION}:${name}:`);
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
  const found = keys.find((key) => key.name === keyName);
  if (found === undefined) throw keyMissing(keyName);
  try {
    const decipher = createDecipheriv(ALGORITHM, found.key, bytes.subarray(0, IV_BYTES))
      .setAAD(Buffer.from(context))
      .setAuthTag(bytes.subarray(-TAG_BYTES));
    return Buffer.concat([decipher.update(bytes.subarray(IV_BYTES, -TAG_BYTES)), decipher.final()]);
  } catch {
    throw keyFailure({
      en: `The key "${keyName}" in ROOFTALLY_SECRET_KEYS does not open this data: it is another key with the same name, or the data is damaged. Restore the original key, and restart Rooftally.`,
      zh: `ROOFTALLY_SECRET_KEYS 中的密钥“${keyName}”无法解密此数据：它是同名的另一个密钥，或数据已损坏。请恢复原密钥并重启 Rooftally。`,
    });
  }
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
