/** Makes encryption keys, and keeps them in a file with one key on each line. */
import { randomBytes } from 'node:crypto';
import { renameSync, writeFileSync } from 'node:fs';

const SECRET_KEY_BYTES = 32;

/** Its name is its own, so it cannot be mistaken for a lost key, or for one in an older backup (SEC-8). */
export function newKey(prefix: 'folder' | 'key'): string {
  return `${prefix}-${randomBytes(4).toString('hex')}:${randomBytes(SECRET_KEY_BYTES).toString('base64')}`;
}

/** A crash must not leave half a file, because the data is lost with its key. */
export function writeKeyFile(file: string, keys: readonly string[]): void {
  writeFileSync(`${file}.new`, `${keys.join('\n')}\n`, { mode: 0o600, flush: true });
  renameSync(`${file}.new`, file);
}
