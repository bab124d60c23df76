/**
 * Checks the password of a user. Repeated wrong passwords delay further attempts for this user name from this address,
 * in all processes. Other users, and the same user from another address, are not affected (USR-7). Names that do not
 * exist are counted too and take equally long, so that an attacker cannot find out which names exist.
 */
import { createHash } from 'node:crypto';
import { userNameKey } from '../../domain/users/user-name.ts';
import type { Store } from '../../store/store.ts';
import { beginAttempt, forgetAttempts } from '../../store/users/wrong-passwords.ts';
import { isPassword } from './password.ts';

/** Checking a password takes processor time. So each address has one check at a time, and this many may wait. */
const WAITING_MAX = 10;
const RETRY_AFTER_S = 2;

interface Attempt {
  readonly name: string;
  readonly password: string;
  /** Null: there is no such user, or the user is disabled or has no password that works. */
  readonly passwordHash: string | null;
}

/** `too many` means that the password was not checked. */
export type PasswordCheck =
  | { readonly kind: 'right' }
  | { readonly kind: 'wrong' }
  | { readonly kind: 'too many'; readonly retryAfterS: number };

export async function checkPassword(store: Store, address: string, attempt: Attempt): Promise<PasswordCheck> {
  const key = createHash('sha256')
    .update(`${userNameKey(attempt.name)}\n${address}`)
    .digest('hex');
  return runQueued(address, async () => {
    // The attempt counts as wrong until the password proves right. Null means that it need not wait.
    const retryAfterS = await beginAttempt(store, key);
    if (retryAfterS !== null) return { kind: 'too many', retryAfterS };
    if (!(await isPassword(attempt.password, attempt.passwordHash))) return { kind: 'wrong' };
    await forgetAttempts(store, key);
    return { kind: 'right' };
  });
}

/** `count` includes the check that is running. `last` settles when the newest check has ended. */
const queuesByAddress = new Map<string, { count: number; last: Promise<unknown> }>();

/** Runs `work` after the earlier checks of this address in this process, by chaining their promises. */
async function runQueued(address: string, work: () => Promise<PasswordCheck>): Promise<PasswordCheck> {
  const queue = queuesByAddress.get(address) ?? { count: 0, last: Promise.resolve() };
  if (queue.count > WAITING_MAX) return { kind: 'too many', retryAfterS: RETRY_AFTER_S };
  const check = queue.last.then(work);
  queue.count += 1;
  queue.last = check.catch(() => undefined);
  queuesByAddress.set(address, queue);
  try {
    return await check;
  } finally {
    queue.count -= 1;
    if (queue.count === 0) queuesByAddress.delete(address);
  }
}
