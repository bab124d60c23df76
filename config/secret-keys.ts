/** Reads the keys for encryption: each is `name:base64` of 32 bytes. Two keys may have one name (SEC-8). */
import { createSecretKey } from 'node:crypto';
import { z } from 'zod';
import { readKeyLines } from './key-sources.ts';

const KEY = /^[a-z0-9-]{1,16}:[A-Za-z0-9+/]{43}=$/;
/** The text is secret, so the message does not repeat it. */
const KEY_FORM = 'must look like 2026a:<base64 of 32 bytes>';

/** Keys with commas between them. */
export function secretKeyList() {
  return z
    .string()
    .transform((text) => text.split(',').map((part) => part.trim()))
    .refine((keys) => keys.every((key) => KEY.test(key)), `${KEY_FORM}, several with commas`);
}

/** The name of a file with one key on each line. */
export function secretKeyLines() {
  return z.string().transform((file, context): string[] => {
    const refuse = (why: string) => {
      context.addIssue({ code: 'custom', message: `the file ${file} ${why}` });
      return z.NEVER;
    };
    try {
      const keys = readKeyLines(file);
      return keys.every((key) => KEY.test(key))
        ? keys
        : refuse(`has a line that is no key; a key ${KEY_FORM}`);
    } catch (error) {
      return refuse(`cannot be read (${(error as NodeJS.ErrnoException).code})`);
    }
  });
}

interface KeySettings {
  readonly ROOFTALLY_SECRET_KEYS?: readonly string[] | undefined;
  readonly ROOFTALLY_SECRET_KEYS_FILE?: readonly string[] | undefined;
}

/** The keys of the variable come first, so a new key replaces a file's key without a change of the file. */
export function keyTextsOf(env: KeySettings): string[] {
  return [...new Set([...(env.ROOFTALLY_SECRET_KEYS ?? []), ...(env.ROOFTALLY_SECRET_KEYS_FILE ?? [])])];
}

/** The first key encrypts, and all can decrypt. */
export function secretKeysOf(env: KeySettings) {
  return keyTextsOf(env).map((text) => {
    const [name, secret] = text.split(':') as [string, string];
    return { name, key: createSecretKey(Buffer.from(secret, 'base64')) };
  });
}
