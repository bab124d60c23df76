/** Finds a push for the partner that requests it. A push of another partner is treated as unknown (ING-1). */

import { isPositiveId } from '../domain/ids.ts';
import { RefusedError } from '../errors/errors.ts';
import type { Db } from '../store/db.ts';
import { findPush, type PushRow } from '../store/pushes/pushes.ts';

/** @throws RefusedError 404 */
export async function getOwnPush(db: Db, partnerOrgId: string, pushId: string): Promise<PushRow> {
  const push = isPositiveId(pushId) ? await findPush(db, partnerOrgId, pushId) : null;
  if (push === null)
    throw new RefusedError('not-found', 'NO_SUCH_PUSH', {
      en: 'You have no push with this id. Check the id.',
      zh: '您没有该编号的报送，请检查编号。',
    });
  return push;
}
