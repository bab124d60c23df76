/** Bills whose month was already paid to another partner. People decide whether these bills are paid, too (PAY-8). */
import { PAYABLE_STATUSES } from '../../domain/payment-status.ts';
import { payableValueOf } from '../bills/partner-bills.ts';
import { StationSelectionItem } from '../entities/console.ts';
import { PartnerAccount, PartnerBill } from '../entities/income.ts';
import { PartnerTable, PropStation, StationMappingTable } from '../entities/partner.ts';
import { isPaidToOther, paidToOthers } from '../payments/double-payments.ts';
import type { Sql } from '../sql.ts';
import { AS, alias, type Picked, pick, picked, typed } from '../statement.ts';
import type { StationNames } from './names.ts';

const a = alias(PartnerAccount, 'a');
const b = alias(PartnerBill, 'b');
const i = alias(StationSelectionItem);
const m = alias(StationMappingTable, 'm');
const mappings = alias(StationMappingTable);
const p = alias(PartnerTable, 'p');
const s = alias(PropStation, 's');
const shared = picked(StationMappingTable, 'shared');

export interface HeldBackBill extends StationNames, Picked<typeof b, 'partnerOrgId' | 'billYearMonth'> {
  readonly partnerBillId: string;
  readonly platformStationId: string;
  readonly amount: string;
  readonly paidToOthers: string;
}

/** Tells the subqueries for other partners' payments which columns describe the bill. */
const BILL_COLUMNS = {
  partner: b.partnerOrgId.text,
  station: m.platformStationId.text,
  month: b.billYearMonth.text,
  bill: b.id.text,
};

/**
 * Bills that could be paid if no other partner had been paid for their month, newest first. Only platform stations with
 * several mappings (`shared`) are searched. This is enough, because mappings are never deleted. A filter that is null
 * is not applied.
 */
export function listHeldBackBills(
  db: Sql,
  filter: { readonly partnerOrgId: string | null; readonly stationSelection: string | null },
  page: { readonly beforeId: string | null; readonly limit: number },
): Promise<HeldBackBill[]> {
  const { partnerOrgId, stationSelection } = filter;
  return db.many<HeldBackBill>(
    typed`WITH shared AS (
       SELECT ${pick(mappings, 'platformStationId')}
         FROM ${mappings} FORCE INDEX (idx_mapping_platform)
        WHERE ${mappings.platformStationId} IS NOT NULL GROUP BY ${mappings.platformStationId}
       HAVING COUNT(*) > 1)
     SELECT ${b.id.as('partnerBillId')}, ${pick(b, 'partnerOrgId')}, ${pick(m, 'platformStationId')},
            ${pick(b, 'billYearMonth')}, ${payableValueOf(b)} ${AS.text('amount')},
            ${paidToOthers(BILL_COLUMNS)} ${AS.text('paidToOthers')},
            ${p.name.as('partnerName')}, ${m.id.as('stationId')}, ${pick(m, 'partnerStationNo')},
            COALESCE(${m.householdName}, ${a.householdName}) ${AS.textOrNull('householdName')},
            ${s.stationNo.as('platformStationNo')},
            ${s.name.as('platformStationName')}
       FROM shared
       JOIN ${m} ON ${m.platformStationId} = ${shared.platformStationId}
       JOIN ${p} ON ${p.partnerOrgId} = ${m.partnerOrgId}
       JOIN ${a} ON ${a.partnerOrgId} = ${m.partnerOrgId} AND ${a.partnerStationNo} = ${m.partnerStationNo}
       JOIN ${b} ON ${b.customerAccountId} = ${a.id}
       LEFT JOIN ${s} ON ${s.id} = ${m.platformStationId}
      WHERE ${b.delFlag} = 0 AND ${b.paymentStatus} IN (?)
        AND ${b.currentPayable} > 0
        AND (? IS NULL OR ${m.partnerOrgId} = ?)
        AND (? IS NULL OR ${m.id} IN (SELECT ${i.stationMappingId} FROM ${i} WHERE ${i.selectionId} = ?))
        AND (? IS NULL OR ${b.id} < ?) AND ${isPaidToOther(BILL_COLUMNS)}
      ORDER BY ${b.id} DESC LIMIT ${page.limit}`,
    [
      PAYABLE_STATUSES,
      partnerOrgId,
      partnerOrgId,
      stationSelection,
      stationSelection,
      page.beforeId,
      page.beforeId,
    ],
  );
}
