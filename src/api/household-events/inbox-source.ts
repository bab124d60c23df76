/** Each waiting sale, death or change of card is a line of the inbox, and leads to its household (HAP-1). */
import { HOUSEHOLD_EVENT_WORDS } from '../../domain/household-events/household-event.ts';
import type { Db } from '../../store/db.ts';
import { listWaitingEvents } from '../../store/household-events/household-events.ts';
import { isoInstant } from '../../store/instant.ts';

export const HOUSEHOLD_EVENTS_WAITING = {
  code: 'HOUSEHOLD_EVENT_WAITING',
  actor: 'CLERK' as const,
  words: () => ({ en: 'Household event to approve', zh: '农户变动待批准' }),
  read: async ({ store }: { readonly store: Db }) =>
    (await listWaitingEvents(store)).map(({ platformStationId, happening, ownerName, ...event }) => {
      const { en, zh } = HOUSEHOLD_EVENT_WORDS[happening.kind];
      const owner = ownerName === null ? '' : `${ownerName} · `;
      return {
        count: 1,
        subject: { en: owner + en, zh: owner + zh },
        since: isoInstant(event.createTime),
        except: [...new Set([event.requestedBy, event.uploadedBy ?? event.requestedBy])],
        to: `/own-stations/${platformStationId}`,
      };
    }),
};
