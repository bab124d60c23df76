/** Makes encryption keys, and keeps them in a file with one key on each line. */

import { randomBytes } from 'node:crypto';
import { existsSync, renameSync, writeFileSync } from 'node:fs';
import { givenKeySources, readKeyLines } from '../../config/key-sources.ts';
import type { GeneratedKey } from '../domain/backups/backup-status.ts';
import { sha256Hex } from '../domain/sha256.ts';

const SECRET_KEY_BYTES = 32;

/** Its name is its own, so it cannot be mistaken for a lost key, or for one in an older backup (SEC-8). */
export function newKey(prefix: 'folder' | 'key'): string {
  return `${prefix}-${randomBytes(4).toString('hex')}:${randomBytes(SECRET_KEY_BYTES).toString('base64')}`;
}

/** The key on the first line, without its secret. */
export function findNewestKey(file: string): GeneratedKey | null {
  const [key] = existsSync(file) ? readKeyLines(file) : [];
  if (key === undefined) return null;
  const name = key.split(':')[0]!;
  return { name, id: `${name}/${sha256Hex(key).slice(0, 8)}`, file };
}

/** The key of `ROOFTALLY_SECRET_KEYS_FILE`, unless the variable has one that encrypts in its place. */
export function findKeyOfGivenFile(): GeneratedKey | null {
  const { hasVariable, file } = givenKeySources();
  return hasVariable || file === undefined ? null : findNewestKey(file);
}

/** A crash must not leave half a file, because the data is lost with its key. */
export function writeKeyFile(file: string, keys: readonly string[]): void {
  writeFileSync(`${file}.new`, `${keys.join('\n')}\n`, { mode: 0o600, flush: true });
  renameSync(`${file}.new`, file);
}
