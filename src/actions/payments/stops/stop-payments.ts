import { recordOperation } from '../../../store/audit/operation-audit.ts';
import { insertBookChanges } from '../../../store/payments/audit/changed-amounts.ts';
import { deleteStop, insertStopIfNone } from '../../../store/payments/stops/payment-stops.ts';
import type { Store } from '../../../store/store.ts';
import { lockGuards, platformStationGuard } from '../../../store/tasks/guards.ts';
import type { Transaction } from '../../../store/transaction.ts';

interface StopChange {
  readonly stopped: boolean;
  readonly actor: string;
  readonly reason: string;
}

/** Repeating a request changes nothing. */
export function changePaymentStop(
  store: Store,
  platformStationId: string,
  change: StopChange,
): Promise<void> {
  return store.transaction('change payment stop', async (tx) => {
    await lockGuards(tx, [{ key: platformStationGuard(platformStationId) }]);
    await setPaymentStop(tx, platformStationId, change);
  });
}

/** The caller holds the station's guard. @returns false if nothing has changed */
export async function setPaymentStop(
  tx: Transaction,
  platformStationId: string,
  { stopped, actor, reason }: StopChange,
): Promise<boolean> {
  const isChanged = stopped
    ? await insertStopIfNone(tx, { platformStationId, reason, stoppedBy: actor })
    : await deleteStop(tx, platformStationId);
  const action = stopped ? 'PLATFORM_STATION_STOP' : 'PLATFORM_STATION_RESUME';
  if (isChanged)
    await recordOperation(tx, {
      actor,
      action,
      target: platformStationId,
      before: null,
      after: null,
      reason,
    });
  const lifting = { platformStationId, partnerOrgId: '0', billYearMonth: null, was: null, now: null };
  if (isChanged && !stopped)
    await insertBookChanges(tx, [{ ...lifting, cause: 'STOP_LIFTED', actor, note: reason }]);
  return isChanged;
}
