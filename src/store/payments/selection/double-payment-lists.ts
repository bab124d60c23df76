/** Bills whose month was already paid to another partner. People decide whether these bills are paid, too (PAY-8). */

import { PAYABLE_STATUSES } from '../../../domain/ledger/payment-status.ts';
import type { Db } from '../../db.ts';
import { StationSelectionItem } from '../../entities/console.ts';
import { PartnerAccount, PartnerBill } from '../../entities/income.ts';
import { PartnerTable, PropStation, StationMappingTable } from '../../entities/partner.ts';
import { payableValueOf } from '../../ledger/worth.ts';
import { householdOf } from '../../lists/names.ts';
import { AS, alias, is, outerAlias, pick, picked, type RowOf, sql } from '../../statement.ts';
import { formerNameOf } from '../../stations/periods.ts';
import { paidToOthers } from '../results/paid-amounts.ts';
import { isPaidToOther } from './double-payments.ts';

const account = alias(PartnerAccount, 'a');
const bill = alias(PartnerBill, 'b');
const selectionItem = alias(StationSelectionItem);
const mapping = alias(StationMappingTable, 'm');
const mappings = alias(StationMappingTable);
const partner = alias(PartnerTable, 'p');
const platformStation = outerAlias(PropStation, 's');
const shared = picked(StationMappingTable, 'shared');

export interface BillPaidToAnother extends RowOf<typeof COLUMNS> {
  readonly platformStationId: string;
}

/** Tells the subqueries for other partners' payments which columns describe the bill. */
const BILL_COLUMNS = {
  partner: bill.partnerOrgId,
  station: mapping.platformStationId,
  month: bill.billYearMonth,
  bill: bill.id,
};

const COLUMNS = sql`${bill.id.as('partnerBillId')}, ${pick(bill, 'partnerOrgId')},
  ${pick(mapping, 'platformStationId')},
  ${pick(bill, 'billYearMonth')}, ${payableValueOf(bill)} ${AS.text('amount')},
  ${paidToOthers(BILL_COLUMNS)} ${AS.text('paidToOthers')},
  ${partner.name.as('partnerName')}, ${mapping.id.as('stationId')}, ${pick(mapping, 'partnerStationNo')},
  NULLIF(COALESCE(${formerNameOf(mapping.platformStationId, bill.billYearMonth)}, ${householdOf(mapping, account)}), '')
    ${AS.textOrNull('householdName')},
  ${platformStation.stationNo.as('platformStationNo')},
  ${platformStation.name.as('platformStationName')}`;

/**
 * Bills that could be paid if no other partner had been paid for their month, newest first. Only platform stations with
 * several mappings (`shared`) are searched. This is enough, because used mappings stay. A filter that is null
 * is not applied.
 */
export function listBillsPaidToAnother(
  db: Db,
  filter: { readonly partnerOrgId: string | null; readonly stationSelection: string | null },
  page: { readonly beforeId: string | null; readonly limit: number },
): Promise<BillPaidToAnother[]> {
  const { partnerOrgId, stationSelection } = filter;
  return db.many<BillPaidToAnother>(
    sql`WITH shared AS (
       SELECT ${pick(mappings, 'platformStationId')}
         FROM ${mappings.by('idx_mapping_platform')}
        WHERE ${mappings.platformStationId} IS NOT NULL GROUP BY ${mappings.platformStationId}
       HAVING COUNT(*) > 1)
     SELECT STRAIGHT_JOIN ${COLUMNS}
       FROM shared
       JOIN ${mapping.by('idx_mapping_platform')} ON ${mapping.platformStationId} = ${shared.platformStationId}
       JOIN ${partner} ON ${partner.partnerOrgId} = ${mapping.partnerOrgId}
       JOIN ${account} ON ${account.partnerOrgId} = ${mapping.partnerOrgId}
        AND ${account.partnerStationNo} = ${mapping.partnerStationNo}
       JOIN ${bill.by('uk_partner_bill')} ON ${bill.customerAccountId} = ${account.id}
       LEFT JOIN ${platformStation} ON ${platformStation.id} = ${mapping.platformStationId}
      WHERE ${bill.delFlag} = 0 AND ${is(bill.paymentStatus, PAYABLE_STATUSES)}
        AND ${bill.currentPayable} > 0
        AND (${partnerOrgId} IS NULL OR ${mapping.partnerOrgId} = ${partnerOrgId})
        AND (${stationSelection} IS NULL OR ${mapping.id} IN (SELECT ${selectionItem.stationMappingId}
        FROM ${selectionItem}
                WHERE ${selectionItem.selectionId} = ${stationSelection}))
        AND (${page.beforeId} IS NULL OR ${bill.id} < ${page.beforeId}) AND ${isPaidToOther(BILL_COLUMNS)}
      ORDER BY ${bill.id} DESC LIMIT ${page.limit}`,
  );
}
