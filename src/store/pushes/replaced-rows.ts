/** Says in SQL whether a pushed row that was refused or has failed still matters, or a stored bill has replaced it (INB-10). */
import { Place, placesOf } from '../../domain/pushes/place.ts';
import { PartnerAccount, PartnerBill } from '../entities/income.ts';
import { PartnerTable } from '../entities/partner.ts';
import { Push, PushedRow, PushedRowPlace } from '../entities/push.ts';
import { alias, sql } from '../statement.ts';
import { presentNoOf } from '../stations/number-changes.ts';
import { isLaterInSql, versionOfRow } from './station-units.ts';

/** A statement that uses the parts below must name its tables with these aliases. */
export const push = alias(Push, 'push');
export const pushedRow = alias(PushedRow, 'sent');
export const rowPlace = alias(PushedRowPlace, 'its_place');
const account = alias(PartnerAccount, 'account');
const bill = alias(PartnerBill, 'bill');
const partner = alias(PartnerTable, 'row_partner');

export const EXCEPTIONS = placesOf('exception').map((place) => Place[place]);
const REFUSED = [Place.INVALID, Place.LOCKED];

export const JOIN_BILL_OF_ROW = sql`LEFT JOIN ${partner} ON ${partner.partnerOrgId} = ${push.partnerOrgId}
  LEFT JOIN ${account.by('uk_partner_account')} ON ${account.partnerOrgId} = ${push.partnerOrgId}
   AND ${account.partnerStationNo} = ${presentNoOf(push.partnerOrgId, pushedRow.partnerStationNo)}
  LEFT JOIN ${bill.by('uk_partner_bill')}
    ON ${bill.customerAccountId} = ${account.id} AND ${bill.billYearMonth} = ${pushedRow.billYearMonth}`;

/** A refused row may lack its version. Then only the order of the pushes decides. */
const dataVersion = sql`IF(${pushedRow.dataVersion} IS NULL, ${bill.dataVersion}, ${versionOfRow(pushedRow, partner)})`;

/** The stored bill is from a later push, or this row was refused and another row of its push wrote the bill. */
export const IS_REPLACED = sql`COALESCE(${isLaterInSql(bill, { dataVersion, acceptNo: push.acceptNo })}
  OR (${bill.acceptNo} = ${push.acceptNo} AND ${rowPlace.place} IN (${REFUSED})), FALSE)`;

const EXCEPTIONS_OF_PUSH = sql`${rowPlace.pushId} = ${push.pushId} AND ${rowPlace.place} IN (${EXCEPTIONS})`;

/** The push has rows that were refused or have failed, and all of them are replaced. */
export const ARE_EXCEPTIONS_REPLACED = sql`(NOT EXISTS (SELECT 1 FROM ${rowPlace.by('PRIMARY')}
    STRAIGHT_JOIN ${pushedRow.by('PRIMARY')} ON ${pushedRow.pushId} = ${rowPlace.pushId} AND ${pushedRow.rowNo} = ${rowPlace.rowNo}
    ${JOIN_BILL_OF_ROW} WHERE ${EXCEPTIONS_OF_PUSH} AND NOT ${IS_REPLACED})
  AND EXISTS (SELECT 1 FROM ${rowPlace.by('PRIMARY')} WHERE ${EXCEPTIONS_OF_PUSH}))`;
