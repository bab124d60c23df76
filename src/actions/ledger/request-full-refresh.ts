/**
 * Requests a full refresh: what is payable is worked out again for all accounts of a partner, for example after its
 * terms have changed (ACC-14, DIF-6, DIF-14). It is one task, which finds the accounts by itself. It replaces older
 * full refreshes of the partner that still wait. A running one is not cancelled; the new task refreshes all accounts
 * again anyway.
 */

import { randomUUID } from 'node:crypto';
import { routeOf } from '../../../queues/route.ts';
import { NO_PUSH } from '../../domain/ids.ts';
import { refreshTaskCode } from '../../domain/ledger/account-refresh.ts';
import {
  buildFullRefresh,
  type FullRefresh,
  fullRefreshBusinessKey,
  furthestCutOff,
} from '../../domain/ledger/full-refresh.ts';
import { MONTHS_AHEAD_MAX } from '../../domain/ledger/payment-terms.ts';
import { addMonths, shanghaiMonth } from '../../domain/month.ts';
import { taskError } from '../../domain/tasks/task-error.ts';
import { acceptTasks } from '../../engine/accept-tasks.ts';
import { RefusedError } from '../../errors/errors.ts';
import { recordOperation } from '../../store/audit/operation-audit.ts';
import { readMonthTimeMs } from '../../store/clock.ts';
import { Partner } from '../../store/entities/partner.ts';
import { findPartnerTerms } from '../../store/ledger/difference-inputs.ts';
import { requestWalks } from '../../store/owed/stale-stations.ts';
import type { Store } from '../../store/store.ts';
import { removeStopRequests } from '../../store/tasks/stage-control.ts';
import { cancelIfWaiting, lockWaitingTasks } from '../../store/tasks/waiting-tasks.ts';
import type { Transaction } from '../../store/transaction.ts';
import { noSuchPartner } from './refusals.ts';

export interface FullRefreshRequest {
  readonly partnerOrgId: string;
  /** The last month to refresh. Null means all months (DEC-2). */
  readonly cutOffMonth: string | null;
  readonly movesCutOffsOnly?: true;
  readonly actor: string;
  /** The reason that is written to the audit. */
  readonly reason: string | null;
}

export interface RequestedFullRefresh {
  readonly taskCode: string;
  /** The last month that the task refreshes. It is not earlier than that of any task that it replaces. */
  readonly cutOffMonth: string;
  /** The codes of the tasks that were cancelled because this one replaces them. */
  readonly replaced: readonly string[];
}

/**
 * An operator's request. A refresh needs the partner's `paymentFlow`, which says whether we pay its bills at all.
 * @throws RefusedError `NO_SUCH_PARTNER`, `PAYMENT_FLOW_UNRESOLVED`
 */
export function startFullRefresh(store: Store, requested: FullRefreshRequest): Promise<RequestedFullRefresh> {
  return store.transaction('request full refresh', async (tx) => {
    const partner = await tx.lock(Partner, requested.partnerOrgId);
    if (partner === null) throw noSuchPartner(requested.partnerOrgId);
    if (partner.paymentFlow === null)
      throw new RefusedError('conflict', 'PAYMENT_FLOW_UNRESOLVED', {
        en: 'Set the paymentFlow of this partner first. The accounts are then refreshed automatically.',
        zh: '请先设置该合作方的 paymentFlow，设置后账户会自动刷新。',
      });
    return requestFullRefresh(tx, requested);
  });
}

/** The caller has locked the partner's row, so that two requests cannot run at the same time. */
export async function requestFullRefresh(
  tx: Transaction,
  requested: FullRefreshRequest,
): Promise<RequestedFullRefresh> {
  const { partnerOrgId } = requested;
  const { stage, taskType, attemptsMax } = routeOf('account-full');
  const month = shanghaiMonth(await readMonthTimeMs(tx));
  if (!requested.movesCutOffsOnly) await requestWalks(tx, 'TERMS', [partnerOrgId]);
  const older = await lockWaitingTasks(tx, { stage, partnerOrgId });
  const cutOffMonth = furthestCutOff(
    requested.cutOffMonth ?? (await readLastBillMonth(tx, partnerOrgId, month)),
    older.map((task) => task.taskData as FullRefresh),
  );
  const source = { partnerOrgId, requestId: `FULL_REFRESH-${randomUUID()}`, eventMonth: month, cutOffMonth };
  const covered = [requested, ...older.map((task) => task.taskData as FullRefresh)];
  const data: FullRefresh = {
    ...buildFullRefresh(source),
    ...(covered.every((one) => one.movesCutOffsOnly) ? { movesCutOffsOnly: true } : {}),
  };
  const businessKey = fullRefreshBusinessKey(partnerOrgId, data);
  const taskCode = refreshTaskCode(businessKey);
  for (const task of older) await cancelIfWaiting(tx, task.id, taskError('CANCELLED.replaced', { taskCode }));
  await removeStopRequests(
    tx,
    older.map((task) => task.id),
  );
  const common = { stage, taskType, partnerOrgId, pushId: NO_PUSH, maxRetryCount: attemptsMax };
  await acceptTasks(tx, [{ ...common, taskCode, businessKey, data }]);
  const created = { taskCode, cutOffMonth, replaced: older.map((task) => task.taskCode) };
  await recordOperation(tx, {
    actor: requested.actor,
    action: 'FULL_REFRESH',
    target: partnerOrgId,
    before: null,
    after: created,
    reason: requested.reason,
  });
  return created;
}

/** Bills can be for later months if the partner or a mapping has, or once had, a cycle that pays in advance (AMT-3). */
async function readLastBillMonth(tx: Transaction, partnerOrgId: string, month: string): Promise<string> {
  const terms = await findPartnerTerms(tx, partnerOrgId);
  return terms?.cycleMonth == null ? month : addMonths(month, MONTHS_AHEAD_MAX);
}
