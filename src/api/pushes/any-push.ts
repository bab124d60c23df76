/** Finds the push that a route's path names. */
import { RefusedError } from '../../errors/errors.ts';
import type { Db } from '../../store/db.ts';
import { findPushOwner } from '../../store/pushes/push-lists.ts';
import { findPush } from '../../store/pushes/pushes.ts';

/** Finds a push of any partner. `owner` is this partner. */
export async function getAnyPush(db: Db, pushId: string) {
  const owner = await findPushOwner(db, pushId);
  const push = owner === null ? null : await findPush(db, owner.partnerOrgId, pushId);
  if (owner === null || push === null) throw noSuchPush(pushId);
  return { push, owner };
}

export function noSuchPush(pushId: string): RefusedError {
  return new RefusedError('not-found', 'NO_SUCH_PUSH', {
    en: `There is no push ${pushId.slice(0, 40)}.`,
    zh: `报送 ${pushId.slice(0, 40)} 不存在。`,
  });
}
