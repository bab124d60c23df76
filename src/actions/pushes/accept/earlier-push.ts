/**
 * Handles a request whose identity (partner and idempotency key) was used before. The same content gets the first
 * answer again; other content is refused with 422 (ING-2).
 */
import { shownIdentity } from '../../../domain/pushes/request-identity.ts';
import { BusyError, RefusedError } from '../../../errors/errors.ts';
import type { Db } from '../../../store/db.ts';
import { lockIdentity, type PushIdentityRow } from '../../../store/pushes/push-identities.ts';
import { findPush, type PushRow } from '../../../store/pushes/pushes.ts';

const RUNNING_RETRY_AFTER_S = 2;

export interface RequestedIdentity {
  readonly partnerOrgId: string;
  readonly orgCode: string;
  readonly key: string;
  /** Whether the request has the content of the push with this digest. */
  hasContent(contentDigest: string): Promise<boolean>;
}

/**
 * @returns the push whose answer is given again; null if this identity is new or has expired
 * @throws RefusedError 409 while the identity is being accepted, 422 if it was used for other content
 */
export async function findEarlierPush(db: Db, requested: RequestedIdentity): Promise<PushRow | null> {
  const identity = await refuseWhileRunning(requested, () =>
    lockIdentity(db, requested.partnerOrgId, requested.key),
  );
  if (identity === null || identity.expired) return null;
  return earlierPush(db, requested, identity);
}

/** @throws RefusedError 422 if the identity was used for other content */
export async function earlierPush(
  db: Db,
  requested: RequestedIdentity,
  identity: PushIdentityRow,
): Promise<PushRow> {
  if (!(await requested.hasContent(identity.contentDigest))) {
    throw new RefusedError(
      'invalid',
      'IDENTITY_REUSED',
      {
        en: `The idempotency key of ${shownIdentity(requested.orgCode, requested.key)} was already used for different content. Send new content with a new key.`,
        zh: `${shownIdentity(requested.orgCode, requested.key)} 的幂等键已用于其他内容。发送新内容时请使用新的幂等键。`,
      },
      { identity: shownIdentity(requested.orgCode, requested.key), pushId: identity.pushId },
    );
  }
  const push = await findPush(db, requested.partnerOrgId, identity.pushId);
  if (push === null) throw new Error(`Broken assumption: identity without push ${identity.pushId}`);
  return push;
}

/**
 * The identity's row is locked while another request with the same identity is being accepted.
 * @throws RefusedError 409 with Retry-After if `work` finds it locked
 */
export async function refuseWhileRunning<T>(
  requested: RequestedIdentity,
  work: () => Promise<T>,
): Promise<T> {
  try {
    return await work();
  } catch (error) {
    if (!(error instanceof BusyError)) throw error;
    throw new RefusedError(
      'conflict',
      'IDENTITY_RUNNING',
      {
        en: `The push ${shownIdentity(requested.orgCode, requested.key)} is still being accepted. Send the same request again to get its answer.`,
        zh: `报送 ${shownIdentity(requested.orgCode, requested.key)} 正在接收中。请稍后重新发送同一请求以获取结果。`,
      },
      {},
      { headers: { 'Retry-After': String(RUNNING_RETRY_AFTER_S) }, cause: error },
    );
  }
}
