/** Finds out whether a submitter could have signed in as the auditor (USR-15). */

import { isAmong } from '../../../domain/payments/audit/approvers.ts';
import type { ConcernSum } from '../../../domain/payments/audit/concern.ts';
import { isSamePerson, personOf } from '../../../domain/users/user-name.ts';
import { listAccountChanges } from '../../../store/audit/operation-audit.ts';
import { readClock } from '../../../store/clock.ts';
import type { Db } from '../../../store/db.ts';
import { isoInstant } from '../../../store/instant.ts';
import { listSubmitters } from '../../../store/payments/orders/payment-orders.ts';

export const ACCOUNT_CHANGE_DAYS = 30;

/** The changes that give access to a user, by their actions in the audit log. */
export const ACCOUNT_CHANGES = {
  USER_CREATE: 'CREATED',
  USER_PASSWORD: 'PASSWORD_RESET',
  USER_BIND: 'BOUND',
} as const;
type AccountAction = keyof typeof ACCOUNT_CHANGES;

export interface AccountChange {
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
          (await listChangesBySubmitters(db, submitters, actor, time, known)).length > 0,
      );
    }
    if (known.get(id)) found.push({ change: ACCOUNT_CHANGES[action as AccountAction], actor, time });
  }
  return found;
}

/** The concern of this person as auditor now, if there is one. It is about the whole order. */
export async function listAuditorConcerns(
  db: Db,
  order: { readonly id: string; readonly bills: number; readonly amount: string },
  auditor: string,
): Promise<ConcernSum[]> {
  const now = isoInstant((await readClock(db)).now);
  const changes = await listChangesBySubmitters(db, await listSubmitters(db, order.id), auditor, now);
  return changes.length === 0
    ? []
    : [{ reason: 'AUDITOR_ACCOUNT', bills: order.bills, amount: order.amount }];
}
