/** Finds the bills whose rent belongs to another owner than the order pays. */
import { HouseholdEvent } from '../../entities/household-event.ts';
import { OrderBillNames } from '../../entities/payment-list.ts';
import { OwnerChange } from '../../entities/station-history.ts';
import { itsHouseholdIn, joinByPlatformStation } from '../../lists/names.ts';
import { alias, is, sql } from '../../statement.ts';
import { ownerIdOf } from '../../stations/periods.ts';
import { memberText } from '../../text-in-sql.ts';
import { auditedBill, type Finder } from './finder.ts';

const event = alias(HouseholdEvent, 'death');
const names = alias(OrderBillNames, 'ordered_names');
const sale = alias(OwnerChange, 'sale');

const OWNER_OF_MONTH = ownerIdOf(auditedBill.platformStationId, auditedBill.billYearMonth);

/** The order keeps its recipient (HIS-3), although the month has passed to another owner since the submit (AUD-9). */
export const BUYER_CHANGED_SINCE_SUBMIT: Finder = {
  reason: 'OWNER_IN_DOUBT',
  cause: 'SOLD_SINCE_SUBMIT',
  fact: OWNER_OF_MONTH,
  was: names.householdName,
  joins: sql`STRAIGHT_JOIN ${names.by('PRIMARY')} ON ${names.orderBillId} = ${auditedBill.id}
    AND ${names.ownerId} <> ${OWNER_OF_MONTH}`,
};

/** A first owner loses a month only by a stored sale. A buyer also loses it if the sale is cancelled, which leaves no row. */
export const SOLD_SINCE_SUBMIT: Finder = {
  ...BUYER_CHANGED_SINCE_SUBMIT,
  rare: { key: 'platformStationId', column: sale.platformStationId, from: () => sql`${sale}` },
};

const IS_DEATH_SINCE_SUBMIT = sql`${event.platformStationId} = ${auditedBill.platformStationId}
  AND ${event.ownerId} = ${names.ownerId} AND ${is(event.status, 'DONE')} AND ${event.decidedTime} >= ${auditedBill.createTime}
  AND ${memberText(event.happening, 'kind')} = 'DIED'`;

/** An heir keeps the deceased owner's id (HAP-6), so only the event tells an heir from a corrected spelling. */
export const INHERITED_SINCE_SUBMIT: Finder = {
  reason: 'OWNER_IN_DOUBT',
  cause: 'SOLD_SINCE_SUBMIT',
  fact: sql`CONCAT('death ', ${event.id})`,
  was: names.householdName,
  joins: sql`STRAIGHT_JOIN ${names.by('PRIMARY')} ON ${names.orderBillId} = ${auditedBill.id}
    STRAIGHT_JOIN ${event.by('idx_household_event_station')} ON ${IS_DEATH_SINCE_SUBMIT}`,
  rare: { key: 'platformStationId', column: event.platformStationId, from: () => sql`${event}` },
};

const NAME_OF_MONTH = itsHouseholdIn(auditedBill.billYearMonth);

/** The same owner has another name, without a death. It also finds corrected spellings, which the caller leaves out. */
export const RENAMED_SINCE_SUBMIT: Finder = {
  reason: 'OWNER_IN_DOUBT',
  cause: 'SOLD_SINCE_SUBMIT',
  fact: sql`CONCAT('name ', LEFT(SHA2(${NAME_OF_MONTH}, 256), 16))`,
  was: names.householdName,
  now: NAME_OF_MONTH,
  joins: sql`${joinByPlatformStation(auditedBill.partnerOrgId, auditedBill.platformStationId)}
    STRAIGHT_JOIN ${names.by('PRIMARY')} ON ${names.orderBillId} = ${auditedBill.id}
     AND ${names.householdName} <> ${NAME_OF_MONTH} AND ${names.ownerId} = ${OWNER_OF_MONTH}
     AND (SELECT 1 FROM ${event.by('idx_household_event_station')} WHERE ${IS_DEATH_SINCE_SUBMIT} LIMIT 1) IS NULL`,
};
