/** The payment scenes' requests to the operators' API, and a function that waits for a state with a deadline. */
import { setTimeout as pause } from 'node:timers/promises';
import type { ApiClient } from '../../src/cli/client/api-client.ts';
import { Failure } from '../../src/errors/errors.ts';

export const ADMIN_API = '/admin/api/v1';
/** The two clerks of the payment scenes. Their names identify the demo's sessions and orders. */
export const LIN = 'lin';
export const WANG = 'wang';
export const CLERKS: readonly string[] = [LIN, WANG];
/** This stage is paused while a revision waits for a bill whose figures are being refreshed. */
export const STAGE_PAUSED_FOR_REVISION = 'account-shard';
const PAGE_SIZE_MAX = 200;
const DEADLINE_MS = 60_000;
const POLL_MS = 150;

export interface SessionView {
  readonly id: string;
  readonly status: string;
  readonly creatorUserId: string;
  readonly paymentOrderVersionId: string | null;
  readonly invalidatedFlag: boolean;
  readonly failureReason: string | null;
  readonly phases: readonly { readonly batchPhase: string; readonly batchStatus: string }[];
}

export interface OrderView {
  readonly id: string;
  readonly orderNo: string;
  readonly creatorUserId: string;
  readonly currentPublishVersion: string | null;
  readonly auditStatus: string | null;
  readonly versions: readonly {
    readonly paymentOrderVersionId: string;
    readonly targetDataVersion: string;
    readonly versionBuildStatus: string;
    readonly failureCode: string | null;
    readonly failureMessage: string | null;
  }[];
}

export interface OrderBill {
  readonly orderBillId: string;
  readonly partnerBillId: string;
  readonly platformStationId: string;
  readonly billYearMonth: string;
  readonly amount: string;
  readonly lockStatus: string | null;
  readonly releaseReason: string | null;
}

/** The ids of a submit that was started: its session, its order and version, and its first task. */
export interface Submitted {
  readonly sessionId: string;
  readonly orderId: string;
  readonly versionId: string;
  readonly taskCode: string;
}

export interface SubmitRequest {
  readonly partnerOrgId: string;
  readonly months: readonly string[];
  readonly creatorUserId: string;
  readonly partnerBillIds: readonly string[];
  /** Only for sessions of mode REVISE. */
  readonly paymentOrderId?: string;
}

/**
 * Opens a session and selects its bills.
 * @returns the session's id
 */
export async function openSession(admin: ApiClient, requested: SubmitRequest): Promise<string> {
  const { partnerBillIds, ...opening } = requested;
  const mode = requested.paymentOrderId === undefined ? 'NEW' : 'REVISE';
  const { id } = await admin.post<SessionView>(`${ADMIN_API}/payment-sessions`, { mode, ...opening });
  await admin.post(`${ADMIN_API}/payment-sessions/${id}/bills`, { partnerBillIds });
  return id;
}

/** Submits in batches of one roof, so that a submit that fails has already reserved something. */
export async function submit(admin: ApiClient, sessionId: string): Promise<Submitted> {
  const path = `${ADMIN_API}/payment-sessions/${sessionId}/submit`;
  const started = await admin.post<{
    paymentOrderId: string;
    paymentOrderVersionId: string;
    taskCode: string;
  }>(path, { batchSize: 1 });
  const { paymentOrderId: orderId, paymentOrderVersionId: versionId, taskCode } = started;
  return { sessionId, orderId, versionId, taskCode };
}

export function showSession(admin: ApiClient, id: string): Promise<SessionView> {
  return admin.get<SessionView>(`${ADMIN_API}/payment-sessions/${id}`);
}

export function showOrder(admin: ApiClient, id: string): Promise<OrderView> {
  return admin.get<OrderView>(`${ADMIN_API}/payment-orders/${id}`);
}

/** Lists the bills of one submit, each with the lock that the submit holds or held on it. */
export async function listBills(
  admin: ApiClient,
  { orderId, versionId }: Pick<Submitted, 'orderId' | 'versionId'>,
): Promise<readonly OrderBill[]> {
  const path = `${ADMIN_API}/payment-orders/${orderId}/bills?paymentOrderVersionId=${versionId}`;
  return (await admin.get<{ items: readonly OrderBill[] }>(path)).items;
}

/** Reads all pages of a list. `path` must already contain a query. */
export async function listAll<Row>(admin: ApiClient, path: string): Promise<readonly Row[]> {
  const rows: Row[] = [];
  let cursor: string | null = null;
  do {
    const cursorParameter: string = cursor === null ? '' : `&cursor=${encodeURIComponent(cursor)}`;
    const page: { items: readonly Row[]; nextCursor: string | null } = await admin.get(
      `${ADMIN_API}/${path}&limit=${PAGE_SIZE_MAX}${cursorParameter}`,
    );
    rows.push(...page.items);
    cursor = page.nextCursor;
  } while (cursor !== null);
  return rows;
}

/** Describes the locks of a submit, for example "4 ACTIVE, 1 RELEASED for BUILD_FAILED". The parts are sorted. */
export function locksText(bills: readonly OrderBill[]): string {
  const words = bills.map(({ lockStatus, releaseReason }) =>
    lockStatus === 'RELEASED' ? `RELEASED for ${releaseReason}` : (lockStatus ?? 'without a lock'),
  );
  const counted = [...Map.groupBy(words, (word) => word)].sort(([left], [right]) => (left < right ? -1 : 1));
  return counted.map(([word, all]) => `${all.length} ${word}`).join(', ');
}

/** @throws Failure `TIMEOUT`, with the state that was seen last */
export async function waitFor<Seen>(
  what: string,
  read: () => Promise<Seen>,
  isReached: (seen: Seen) => boolean,
): Promise<Seen> {
  const deadline = Date.now() + DEADLINE_MS;
  for (;;) {
    const seen = await read();
    if (isReached(seen)) return seen;
    if (Date.now() > deadline)
      throw new Failure('TIMEOUT', `Waited in vain for ${what}; last seen: ${JSON.stringify(seen)}`);
    await pause(POLL_MS);
  }
}
