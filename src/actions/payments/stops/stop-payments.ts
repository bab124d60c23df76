import { ANOTHER_EVENT_WAITS } from '../../../domain/household-events/waiting-event.ts';
import { recordOperation } from '../../../store/audit/operation-audit.ts';
import { listEventsOfStations } from '../../../store/household-events/household-events.ts';
import { insertBookChanges } from '../../../store/payments/audit/changed-amounts.ts';
import { deleteStop, insertStopIfNone } from '../../../store/payments/stops/payment-stops.ts';
import type { Store } from '../../../store/store.ts';
import { lockGuards, platformStationGuard } from '../../../store/tasks/guards.ts';
import type { Transaction } from '../../../store/transaction.ts';
import { refuse } from '../refusals.ts';

interface StopChange {
  readonly stopped: boolean;
  readonly actor: string;
  readonly reason: string;
}

const EVENT_WAITS = refuse(ANOTHER_EVENT_WAITS.code, {
  en: 'A change of this station’s owner is awaiting approval, so the former owner could be paid. Have it approved or rejected on the household’s page first.',
  zh: '该电站有户主变动待批准，此时解除止付可能付给原户主。请先在农户页面批准或驳回该变动。',
});

/** Repeating a request changes nothing. @throws RefusedError */
export function changePaymentStop(
  store: Store,
  platformStationId: string,
  change: StopChange,
): Promise<void> {
  return store.transaction('change payment stop', async (tx) => {
    await lockGuards(tx, [{ key: platformStationGuard(platformStationId) }]);
    // The stop is all that keeps an approved order from paying the seller or the dead owner (HAP-2).
    const waiting = change.stopped ? [] : await listEventsOfStations(tx, [platformStationId], ['WAITING']);
    if (waiting.some(({ happening }) => happening.kind !== 'CARD_CLOSED')) throw EVENT_WAITS;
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
