/** Finds out whether the person who asks could have signed in as the one who audits or approves (USR-15). */

import { isAmong } from '../../domain/payments/audit/approvers.ts';
import { isSamePerson, namesAdminToken, personOf } from '../../domain/users/user-name.ts';
import { readClock } from '../clock.ts';
import type { Db } from '../db.ts';
import { isoInstant } from '../instant.ts';
import { listAccountChanges } from './operation-audit.ts';

export const ACCOUNT_CHANGE_DAYS = 30;

/** The changes that give access to a user, by their actions in the audit log. */
export const ACCOUNT_CHANGES = {
  USER_CREATE: 'CREATED',
  USER_PASSWORD: 'PASSWORD_RESET',
  USER_BIND: 'BOUND',
} as const;
type AccountAction = keyof typeof ACCOUNT_CHANGES;

export interface AccountChange {
  /** The entry of the audit log. */
  readonly id: string;
  readonly change: (typeof ACCOUNT_CHANGES)[AccountAction];
  readonly actor: string;
  readonly time: string;
}

/**
 * The changes of the user's password or identity by a submitter, or by a user whose own access came from one, and so on.
 * @param until ISO 8601
 * @param known the answers so far, by entry of the audit log, so that each entry is followed once
 */
export async function listChangesBySubmitters(
  db: Db,
  submitters: readonly string[],
  user: string,
  until: string,
  known = new Map<string, boolean>(),
): Promise<AccountChange[]> {
  const found: AccountChange[] = [];
  for (const entry of await listAccountChanges(db, personOf(user), { until, days: ACCOUNT_CHANGE_DAYS })) {
    const { id, actor, action } = entry;
    const time = isoInstant(entry.time);
    if (isSamePerson(actor, user)) continue;
    if (!known.has(id)) {
      known.set(id, false);
      known.set(
        id,
        isAmong(submitters, actor) ||
          (namesAdminToken(actor) && submitters.some(namesAdminToken)) ||
          (await listChangesBySubmitters(db, submitters, actor, time, known)).length > 0,
      );
    }
    if (known.get(id)) found.push({ id, change: ACCOUNT_CHANGES[action as AccountAction], actor, time });
  }
  return found;
}

/** The changes that count for a decision of this moment. */
export async function listAccessOf(
  db: Db,
  askers: readonly string[],
  user: string,
): Promise<AccountChange[]> {
  return listChangesBySubmitters(db, askers, user, isoInstant((await readClock(db)).now));
}
