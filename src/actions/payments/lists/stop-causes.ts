/** Finds why stations are stopped, so that a download is confirmed for these causes only (OBS-4). */

import { HOUSEHOLD_EVENT_WORDS } from '../../../domain/household-events/household-event.ts';
import { inSteps } from '../../../domain/in-steps.ts';
import { joinTexts, sameText, type Text } from '../../../domain/text.ts';
import type { Db } from '../../../store/db.ts';
import { listEventsOfStations } from '../../../store/household-events/household-events.ts';
import { listStopsOfStations } from '../../../store/payments/stops/payment-stops.ts';

const STATIONS_AT_ONCE = 1_000;

export interface StopCause {
  /** Differs for a new stop, and for a sale or death that is reported during a stop. */
  readonly key: string;
  readonly words: Text;
}

/** @returns by the station's id */
export async function readStopCauses(db: Db, stationIds: readonly string[]): Promise<Map<string, StopCause>> {
  const causes = new Map<string, StopCause>();
  for (const some of inSteps([...new Set(stationIds)], STATIONS_AT_ONCE)) {
    const waiting = await listEventsOfStations(db, some, ['WAITING']);
    const eventOf = new Map(waiting.map((one) => [one.platformStationId, one]));
    for (const { platformStationId, reason, createTime } of await listStopsOfStations(db, some)) {
      const event = eventOf.get(platformStationId);
      const reported = event === undefined ? [] : [HOUSEHOLD_EVENT_WORDS[event.happening.kind]];
      causes.set(platformStationId, {
        key: `${createTime}/${event?.id ?? ''}`,
        words: joinTexts([...reported, sameText(reason)]),
      });
    }
  }
  return causes;
}
