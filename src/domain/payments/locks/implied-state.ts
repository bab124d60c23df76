/**
 * Each reason for a lock release implies a state: `ORDER_VOID`, for example, implies that the order is void. This file
 * checks that the payment order and its version really are in that state, so that a wrong reason cannot free bills that
 * are being paid. The code that requests a release must change the state first (LCK-3).
 */

import type { Text } from '../../text.ts';
import { INVALID_REVISE, isUnpublished } from '../orders/payment-submit.ts';
import { isInvalidRevise, type ReviseSession } from '../orders/revise.ts';
import type { LockReleaseReason } from './lock-release.ts';

export interface SubmittingSession extends ReviseSession {
  readonly status: string;
  /** The id of the order version that the session submits; null if there is none. */
  readonly activeSubmitId: string | null;
}

/** The order version whose locks are to be released, with its order and session. */
export interface ReleaseSubject {
  readonly versionId: string;
  readonly versionStatus: string;
  readonly failureCode: string | null;
  /** The number of this version within its order. */
  readonly targetDataVersion: string;
  /** The number of the order's published version; null if there is none. */
  readonly currentPublishVersion: string | null;
  /** How far the published version has come with activating its locks (PAY-5); null if no version is published. */
  readonly currentActivation: string | null;
  readonly orderStatus: string;
  readonly paymentOrderId: string;
  readonly orderCreateUserId: string;
  readonly session: SubmittingSession | null;
}

/**
 * @returns why the reason does not fit the state, or null if it fits. Reasons that come from payments and audits are
 * not checked here.
 */
export function faultOfState(reason: LockReleaseReason, subject: ReleaseSubject): Text | null {
  const { versionStatus } = subject;
  switch (reason) {
    case 'BUILD_FAILED':
    case 'REVISE_FAILED':
      return versionStatus === 'BUILD_FAILED' ? null : notBuildFailed(versionStatus);
    case 'INVALID_REVISE_SESSION':
      return faultOfInvalidRevise(subject);
    case 'SUBMIT_CANCEL':
      return versionStatus === 'CANCELLED' && subject.failureCode !== INVALID_REVISE
        ? null
        : {
            en: `the version was not cancelled by a user; its status is ${versionStatus}`,
            zh: `付款版本不是由人工撤销的，其状态为 ${versionStatus}`,
          };
    case 'ORDER_VOID':
      return subject.orderStatus === 'VOID'
        ? null
        : {
            en: `the order is not void; its status is ${subject.orderStatus}`,
            zh: `付款单未作废，其状态为 ${subject.orderStatus}`,
          };
    case 'REVISE_REMOVED':
    case 'RESUBMIT_REFRESH':
      return faultOfSuperseded(subject);
    case 'COMPENSATION_RELEASE':
      // A repair by an operator. It is allowed in every state, except while the version is still being submitted.
      return isUnpublished(versionStatus)
        ? {
            en: `the version is being submitted; its status is ${versionStatus}`,
            zh: `付款版本正在提交，其状态为 ${versionStatus}`,
          }
        : null;
    default:
      return null;
  }
}

function notBuildFailed(status: string): Text {
  return {
    en: `the status of the version is ${status}, not BUILD_FAILED`,
    zh: `付款版本的状态为 ${status}，不是 BUILD_FAILED`,
  };
}

/**
 * This reason implies that the submit failed because its session was no valid revision of the order.
 * A revision can only be invalid if another version was published before it (DEC-27). The failure must already be
 * stored in version and session, because closing the revision requires it, too (LCK-19).
 */
function faultOfInvalidRevise(subject: ReleaseSubject): Text | null {
  const { versionId, versionStatus, session } = subject;
  if (versionStatus !== 'BUILD_FAILED') return notBuildFailed(versionStatus);
  if (comparedWithPublished(subject) !== 'later')
    return { en: 'the order had no published version before', zh: '付款单此前没有已发布的版本' };
  if (session === null || session.status !== 'SUBMIT_FAILED' || session.activeSubmitId !== versionId)
    return { en: 'the session did not fail to submit this version', zh: '选单并非因提交此版本而失败' };
  if (!isInvalidRevise(subject))
    return { en: 'the session is a valid REVISE of its order', zh: '选单是对付款单的有效修改' };
  return null;
}

/**
 * These reasons imply that a later version has replaced this one.
 * Until the later version has activated its locks, the locks that it keeps still belong to this version and would be
 * released too.
 */
function faultOfSuperseded(subject: ReleaseSubject): Text | null {
  if (comparedWithPublished(subject) !== 'earlier')
    return { en: 'no later version of the order is published', zh: '付款单没有更新的已发布版本' };
  if (subject.currentActivation !== 'DONE')
    return { en: 'the locks of the later version are not active yet', zh: '较新版本的占用锁尚未生效' };
  return null;
}

/** Whether the version is earlier or later than the published one. @returns null if no version is published */
function comparedWithPublished({
  currentPublishVersion,
  targetDataVersion,
}: ReleaseSubject): 'earlier' | 'itself' | 'later' | null {
  if (currentPublishVersion === null) return null;
  const current = BigInt(currentPublishVersion);
  const own = BigInt(targetDataVersion);
  if (own === current) return 'itself';
  return own < current ? 'earlier' : 'later';
}
