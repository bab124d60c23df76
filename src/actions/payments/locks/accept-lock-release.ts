/**
 * Creates the task that releases bill locks, in the transaction of the change that requires this (LCK-1, LCK-2, LCK-4).
 * The request is written to the audit, and workers are woken after the commit.
 *
 * The identity of a release is the payment order's version, the reason, and perhaps a list of bills. The same identity
 * always gives the same task. Each reason implies a state of the version, its order and its session (together, the
 * subject): ORDER_VOID, for example, needs a voided order. The caller must have written this state before (LCK-3).
 *
 * Next: `workStep` in `actors/lock-release.ts`.
 */
import { randomUUID } from 'node:crypto';
import { routeOf } from '../../../../queues/route.ts';
import { NO_PUSH } from '../../../domain/ids.ts';
import { faultOfState, type ReleaseSubject } from '../../../domain/payments/locks/implied-state.ts';
import {
  judgeIdentity,
  type LockReleaseIdentity,
  type LockReleaseSelection,
  lockReleaseCode,
  lockReleaseData,
  lockReleaseKey,
  ORDER_BILL_IDS_MAX,
} from '../../../domain/payments/locks/lock-release.ts';
import { sha256Hex } from '../../../domain/sha256.ts';
import type { Text } from '../../../domain/text.ts';
import { acceptTasks } from '../../../engine/accept-tasks.ts';
import { type Failure, TaskFailure } from '../../../errors/errors.ts';
import {
  countOrderBills,
  findReleaseSubject,
  type ReleaseSubjectRow,
  recordAcceptance,
} from '../../../store/payments/locks/lock-release-requests.ts';
import { listTaskIdentities, type TaskIdentity, type TaskSeed } from '../../../store/tasks/tasks.ts';
import type { Transaction } from '../../../store/transaction.ts';

export interface LockReleaseRequest {
  readonly paymentOrderVersionId: string;
  readonly lockReleaseReason: string;
  /** Which bills to release. Without it, the whole submit is released, if the reason allows this (LCK-4). */
  readonly selection?: LockReleaseSelection | undefined;
  /** Why the locks are released. Required for COMPENSATION_RELEASE. */
  readonly note?: string | undefined;
  /** Who requests the release: an operator, or the code of a task. */
  readonly actor: string;
  /**
   * The event that requires the release. The same event is audited once. Without an id, each call counts as a new
   * event.
   */
  readonly eventId?: string;
}

export interface AcceptedLockRelease {
  readonly taskId: string;
  readonly taskCode: string;
  readonly businessKey: string;
  readonly partnerOrgId: string;
  /** The task existed already and was not changed. */
  readonly reused: boolean;
}

/** The failure codes for an identity that is not possible, and for a state that does not fit the reason. */
export const BAD_RELEASE_IDENTITY = 'BAD_RELEASE_IDENTITY';
export const RELEASE_NOT_IMPLIED = 'RELEASE_NOT_IMPLIED';

/** @throws Failure `BAD_RELEASE_IDENTITY`, `RELEASE_NOT_IMPLIED`; neither may be retried */
export async function acceptLockRelease(
  tx: Transaction,
  request: LockReleaseRequest,
): Promise<AcceptedLockRelease> {
  const judged = judgeIdentity({ ...request, selection: request.selection ?? null });
  if ('fault' in judged) throw badIdentity(judged.fault);
  const { identity } = judged;
  const subject = await requireSubject(tx, identity);
  const seed = seedOf(identity, subject.partnerOrgId);
  const reused = (await listTaskIdentities(tx, [seed.taskCode])).length > 0;
  // A repeated request is not checked again, because the state may have changed since the first one.
  if (!reused) requireImpliedState(identity, subject);
  const [task] = await acceptTasks(tx, [seed]);
  await recordAcceptance(tx, auditOf(request, identity, task!, reused));
  const { taskCode, businessKey } = seed;
  return { taskId: task!.id, taskCode, businessKey, partnerOrgId: subject.partnerOrgId, reused };
}

/** For any number of bills. One task takes only a limited number. */
export async function acceptReleaseOfBills(
  tx: Transaction,
  request: Omit<LockReleaseRequest, 'selection'>,
  bills: readonly { readonly orderBillId: string }[],
): Promise<void> {
  for (const ids = bills.map((bill) => bill.orderBillId); ids.length > 0;)
    await acceptLockRelease(tx, {
      ...request,
      selection: { orderBillIds: ids.splice(0, ORDER_BILL_IDS_MAX) },
    });
}

async function requireSubject(tx: Transaction, identity: LockReleaseIdentity): Promise<ReleaseSubjectRow> {
  const { paymentOrderVersionId, orderBillIds } = identity;
  const subject = await findReleaseSubject(tx, paymentOrderVersionId);
  if (subject === null)
    throw badIdentity({
      en: `there is no payment order version ${paymentOrderVersionId}`,
      zh: `付款版本 ${paymentOrderVersionId} 不存在`,
    });
  if (orderBillIds !== null) {
    const inVersion = await countOrderBills(tx, paymentOrderVersionId, orderBillIds);
    if (inVersion < orderBillIds.length)
      throw badIdentity({
        en: `${orderBillIds.length - inVersion} of the order bills do not belong to version ${paymentOrderVersionId}`,
        zh: `有 ${orderBillIds.length - inVersion} 个付款单明细不属于付款版本 ${paymentOrderVersionId}`,
      });
  }
  return subject;
}

function requireImpliedState(identity: LockReleaseIdentity, row: ReleaseSubjectRow): void {
  const fault = faultOfState(identity.lockReleaseReason, subjectOf(row));
  if (fault === null) return;
  throw new TaskFailure(
    RELEASE_NOT_IMPLIED,
    { code: identity.lockReleaseReason, fault },
    { retryable: false },
  );
}

function subjectOf(row: ReleaseSubjectRow): ReleaseSubject {
  const { sessionMode: mode, sessionCreatorUserId: creatorUserId, sessionStatus: status } = row;
  const session =
    mode === null || creatorUserId === null || status === null
      ? null
      : {
          mode,
          creatorUserId,
          targetPaymentOrderId: row.sessionTargetOrderId,
          status,
          activeSubmitId: row.sessionSubmitId,
        };
  return { ...row, session };
}

function badIdentity(fault: Text): Failure {
  return new TaskFailure(BAD_RELEASE_IDENTITY, { fault }, { retryable: false });
}

function seedOf(identity: LockReleaseIdentity, partnerOrgId: string): TaskSeed {
  const { stage, taskType, attemptsMax } = routeOf('lock-release');
  const businessKey = lockReleaseKey(identity);
  return {
    stage,
    taskType,
    taskCode: lockReleaseCode(businessKey),
    businessKey,
    data: lockReleaseData(identity),
    partnerOrgId,
    pushId: NO_PUSH,
    maxRetryCount: attemptsMax,
  };
}

function auditOf(
  request: LockReleaseRequest,
  identity: LockReleaseIdentity,
  task: TaskIdentity,
  reused: boolean,
) {
  const { lockReleaseReason, orderBillIds, paymentOrderVersionId } = identity;
  return {
    eventId: eventIdOf(task.taskCode, request.eventId ?? randomUUID()),
    paymentOrderVersionId,
    detail: {
      taskId: task.id,
      taskCode: task.taskCode,
      businessKey: task.businessKey,
      lockReleaseReason,
      selection: orderBillIds === null ? 'WHOLE_SUBMISSION' : { orderBillCount: orderBillIds.length },
      actor: request.actor,
      note: request.note ?? null,
      reused,
    },
  };
}

const EVENT_LENGTH_MAX = 100;

/** One event may request releases of several versions, for several reasons. Each of them is audited once. */
function eventIdOf(taskCode: string, event: string): string {
  const short = event.length <= EVENT_LENGTH_MAX ? event : sha256Hex(event);
  return `LRA:${taskCode}:${short}`;
}
