/**
 * A task's code is its unique name: a fixed prefix for the type of task, and the ids of its subject. So a task can be
 * found without knowing its id. Each format is defined only here, also for SQL (`store/text-in-sql.ts`).
 */

/** The task that stores the bills of one station of a push. */
export function stationTaskCode(pushId: string, partnerStationNo: string): string {
  return `PSB:${pushId}:${partnerStationNo}`;
}

/** The task that updates the snapshots for payment selection. A partner's station has only one. */
export function snapshotTaskCode(partnerOrgId: string, platformStationId: string): string {
  return `BDS:${partnerOrgId}:${platformStationId}`;
}

/** The business key of the tasks that create a month's missing snapshots. */
export function snapshotCreationKey(partnerOrgId: string, month: string): string {
  return `SNAPSHOT_CREATION:${partnerOrgId}:${month}`;
}

const SNAPSHOT_CREATION = 'BDSC:';

/** Each request has such a task of its own. */
export function snapshotCreationCode(partnerOrgId: string, month: string, requestId: string): string {
  return `${SNAPSHOT_CREATION}${partnerOrgId}:${month}:${requestId}`;
}

export function isSnapshotCreationCode(taskCode: string): boolean {
  return taskCode.startsWith(SNAPSHOT_CREATION);
}

/** The task that cancels the session of an invalid revision, once it has no locks and no open work (SES-1). */
export function sessionCleanupCode(sessionId: string): string {
  return `RIPSC:${sessionId}`;
}

/** The business key of that task. */
export function sessionCleanupKey(sessionId: string): string {
  return `SESSION_CLEANUP:${sessionId}`;
}
