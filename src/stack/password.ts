// The passwords of the embedded MySQL and Redis. Each is kept in a file that only its owner can read.

import { randomBytes } from 'node:crypto';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';

/** Even a private server needs a password, because all users of the machine can connect to its loopback address. */
export function readOrMakePassword(file: string): string {
  if (!existsSync(file)) writeFileSync(file, randomBytes(18).toString('hex'), { mode: 0o600 });
  return readFileSync(file, 'utf8').trim();
}
