/** Finds the bills whose rent belongs to another owner than the order pays. */
import { OrderBillNames } from '../../entities/payment-list.ts';
import { OwnerChange } from '../../entities/station-history.ts';
import { alias, sql } from '../../statement.ts';
import { ownerIdOf } from '../../stations/periods.ts';
import { auditedBill, type Finder } from './finder.ts';

const names = alias(OrderBillNames, 'ordered_names');
const sale = alias(OwnerChange, 'sale');

const OWNER_OF_MONTH = ownerIdOf(auditedBill.platformStationId, auditedBill.billYearMonth);

/** The order keeps its recipient (HIS-3), although a sale has given the month to another owner since the submit (AUD-9). */
export const SOLD_SINCE_SUBMIT: Finder = {
  reason: 'OWNER_IN_DOUBT',
  cause: 'SOLD_SINCE_SUBMIT',
  fact: OWNER_OF_MONTH,
  was: names.householdName,
  joins: sql`STRAIGHT_JOIN ${names.by('PRIMARY')} ON ${names.orderBillId} = ${auditedBill.id}
    AND ${names.ownerId} <> ${OWNER_OF_MONTH}`,
  rare: { key: 'platformStationId', column: sale.platformStationId, from: () => sql`${sale}` },
};
