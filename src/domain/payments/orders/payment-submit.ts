/**
 * The states of a payment submit (sessions, versions, phases), and the identity of the task for each phase (DEC-10,
 * PAY-2).
 *
 * A clerk selects bills in a *session*, for a new payment order or to revise one. Submitting the session creates a
 * *version* of the order, in four *phases*. A *batch* is the row that shows the progress of one phase.
 */

export const SESSION_MODES = ['NEW', 'REVISE'] as const;
export type SessionMode = (typeof SESSION_MODES)[number];
/** A session in `SUBMIT_FAILED` can be submitted again. `PUBLISHED` and `CANCELLED` are final (DEC-10). */
export const SESSION_STATUSES = [
  'SELECTING',
  'SUBMITTING',
  'SUBMIT_FAILED',
  'PUBLISHING',
  /** The version is published, and its reserved bill locks are being activated. */
  'PUBLISHED_LOCK_SYNCING',
  'PUBLISHED',
  'CANCELLED',
] as const;
export type SessionStatus = (typeof SESSION_STATUSES)[number];
export const VERSION_STATUSES = ['BUILDING', 'BUILD_FAILED', 'BUILT', 'PUBLISHED', 'CANCELLED'] as const;
export type VersionStatus = (typeof VERSION_STATUSES)[number];

/** A version in these statuses is on its way to being published. */
export const UNPUBLISHED_STATUSES = ['BUILDING', 'BUILT'] as const;
export type UnpublishedStatus = (typeof UNPUBLISHED_STATUSES)[number];

/** A version in these statuses will never be published. */
export const GIVEN_UP_STATUSES = ['BUILD_FAILED', 'CANCELLED'] as const;
export type GivenUpStatus = (typeof GIVEN_UP_STATUSES)[number];

export const BATCH_STATUSES = ['INIT', 'RUNNING', 'FAILED', 'DONE', 'CANCELLED'] as const;
export type BatchStatus = (typeof BATCH_STATUSES)[number];

/** A failed batch has not ended, because its task can be retried. */
export const ENDED_BATCH_STATUSES = ['DONE', 'CANCELLED'] as const;

export const PHASES_AFTER_PUBLISH = ['LOCK_ACTIVATE', 'AUDIT_PLAN'] as const;

/** The phases in their order. Each one is a task of the stage `payment-submit`. */
export const SUBMIT_PHASES = ['BUILD', 'PUBLISH', ...PHASES_AFTER_PUBLISH] as const;
export type SubmitPhase = (typeof SUBMIT_PHASES)[number];
/** A submit has one batch for each of these phases. All are created together, with status INIT (LCK-12, PAY-2). */
export const BATCH_PHASES = [...SUBMIT_PHASES, 'LOCK_RELEASE'] as const;
export type BatchPhase = (typeof BATCH_PHASES)[number];

/** The data of a phase's task: the version, and which submit attempt of which session it belongs to. */
export interface SubmitTaskData {
  readonly phase: SubmitPhase;
  readonly paymentOrderVersionId: string;
  readonly sessionId: string;
  readonly submitAttempt: number;
  /** A random id of the submit. The task's attempt and token must equal those that are stored in the version. */
  readonly submitToken: string;
}

/** @returns null if the data does not contain a valid version and phase */
export function readSubmitData(data: unknown): SubmitTaskData | null {
  const task = data as SubmitTaskData | null;
  const hasVersionId = /^\d+$/.test(String(task?.paymentOrderVersionId));
  return task !== null && hasVersionId && SUBMIT_PHASES.includes(task.phase) ? task : null;
}

/** The business key of a phase's task. Its task code (below) differs only in the fixed prefix. */
export function submitTaskKey(paymentOrderVersionId: string, phase: string): string {
  return `PAYMENT_SUBMIT:${paymentOrderVersionId}:${phase}`;
}

export function submitTaskCode(paymentOrderVersionId: string, phase: string): string {
  return `RIPPS:${paymentOrderVersionId}:${phase}`;
}

/** The unique key of a lock that is not released. A station can have only one such lock for a month (LCK-17, PAY-3). */
export function liveLockKey(platformStationId: string, billYearMonth: string): string {
  return `${platformStationId}:${billYearMonth}`;
}

/** The key of a released lock. It frees the key above for the next lock. */
export function releasedLockKey(platformStationId: string, billYearMonth: string, lockId: string): string {
  return `${liveLockKey(platformStationId, billYearMonth)}:RELEASED:${lockId}`;
}

/** The unique key of an open revision: an order can have only one (PAY-1). */
export function reviseKey(paymentOrderId: string): string {
  return `REVISE:${paymentOrderId}`;
}

/** How the audit of a published version can end. */
export const AUDIT_DECISIONS = ['APPROVED', 'REJECTED'] as const;
export type AuditDecision = (typeof AUDIT_DECISIONS)[number];

export type AuditStatus = 'PENDING' | AuditDecision;

/** The status that is stored with an order. */
export const ORDER_STATUSES = ['OPEN', 'VOID'] as const;
export type OrderStatus = (typeof ORDER_STATUSES)[number];

/** The state of an order for people. An order that was never published locks no bills and pays nothing. */
export const ORDER_STATES = ['OPEN', 'SUBMITTING', 'SUBMIT_FAILED', 'SUBMIT_CANCELLED', 'VOID'] as const;
export type OrderState = (typeof ORDER_STATES)[number];

/** @param last the status of the newest version; null if there is no version */
export function orderStateOf(order: {
  readonly orderStatus: string;
  readonly isPublished: boolean;
  readonly last: VersionStatus | null;
}): OrderState {
  if (order.orderStatus === 'VOID') return 'VOID';
  if (order.isPublished || order.last === null) return 'OPEN';
  if (order.last === 'BUILD_FAILED') return 'SUBMIT_FAILED';
  return order.last === 'CANCELLED' ? 'SUBMIT_CANCELLED' : 'SUBMITTING';
}

/** Whether the selected bills can still be changed and submitted. */
export function takesSelection(status: SessionStatus): boolean {
  return status === 'SELECTING' || status === 'SUBMIT_FAILED';
}

/** From the start of a submit until it has failed, was cancelled, or has active locks. */
export function isSubmitRunning(status: SessionStatus): boolean {
  return status === 'SUBMITTING' || status === 'PUBLISHING' || status === 'PUBLISHED_LOCK_SYNCING';
}

/** Whether the submit can still be cancelled, because it is not published (PAY-7). */
export function isUnpublished(status: string): status is UnpublishedStatus {
  return UNPUBLISHED_STATUSES.some((unpublished) => unpublished === status);
}

/** Whether the order names this version as its published one. Both columns hold version numbers (1, 2, …), not ids. */
export function isCurrentVersion(
  order: { readonly currentPublishVersion: string | null },
  version: { readonly targetDataVersion: string },
): boolean {
  return order.currentPublishVersion === version.targetDataVersion;
}

/** The code that the version and the session of an invalid revision store. */
export const INVALID_REVISE = 'INVALID_REVISE_SESSION';

/**
 * A revision is invalid if it does not belong to its order and the order's creator (`revise.ts`). After its locks were
 * released, its session is "closed out": it has these values until the stage `session-cleanup` cancels it (SES-1).
 */
export const CLOSED_OUT = {
  mode: 'REVISE',
  status: 'SUBMIT_FAILED',
  invalidatedFlag: 1,
  invalidatedReason: INVALID_REVISE,
  activeSubmitId: null,
} as const;

export function isClosedOut(session: { readonly [Name in keyof typeof CLOSED_OUT]: unknown }): boolean {
  return Object.entries(CLOSED_OUT).every(
    ([name, value]) => session[name as keyof typeof CLOSED_OUT] === value,
  );
}
