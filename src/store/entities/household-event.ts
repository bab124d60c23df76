/** A reported sale, death or closed card, and its decision. Written under the guard of its station (HAP-1). */
import type {
  Happening,
  HouseholdEventStatus,
  ShownCard,
} from '../../domain/household-events/household-event.ts';
import { createdAt, id, instant, json, text } from './columns.ts';
import { defineTable } from './define-table.ts';

export const HouseholdEvent = defineTable({
  name: 'HouseholdEvent',
  tableName: 'household_event',
  indexes: [
    { name: 'idx_household_event_station', properties: ['platformStationId'] },
    { name: 'idx_household_event_status', properties: ['status'] },
  ],
  properties: {
    id: id().primary(),
    platformStationId: id(),
    happening: json().$type<Happening>(),
    /** The seller, the owner who has died, or the owner of the closed card. */
    ownerId: id(),
    ownerName: text(64).nullable(),
    card: json().$type<ShownCard>().nullable(),
    /** The number of the new card, only while the request waits. */
    sealedNumber: text(255).nullable(),
    /** Identifies the payment stop that the approval lifts, by the time when it was placed. */
    stopTime: instant().nullable(),
    reason: text(500),
    status: text(12).$type<HouseholdEventStatus>(),
    requestedBy: text(80),
    createTime: createdAt(),
    decidedBy: text(80).nullable(),
    decidedTime: instant().nullable(),
    decisionReason: text(500).nullable(),
    /** Of the ledger, if the request comes from one. */
    uploadedBy: text(80).nullable(),
  },
});
