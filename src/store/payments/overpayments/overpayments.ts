/**
 * Lists the open overpayments of all months (OVP-1). An index has the bills whose stored paid amount exceeds their
 * worth. Their amounts are then worked out from the payments, so a settlement shows before its refresh has run.
 */

import type { Bills } from '../../../domain/overview/today.ts';
import type { Db } from '../../db.ts';
import { StationSelectionItem } from '../../entities/console.ts';
import { PartnerAccount, PartnerBill } from '../../entities/income.ts';
import { StoredOpenItem } from '../../entities/owed.ts';
import { StationMappingTable } from '../../entities/partner.ts';
import { payableValueOf } from '../../ledger/worth.ts';
import { stationNamesIn } from '../../lists/month-names.ts';
import { joinByPlatformStation } from '../../lists/names.ts';
import { AS, alias, is, pick, type Statement, sql, where } from '../../statement.ts';
import { paidForMonth, writtenOffForMonth } from '../results/paid-amounts.ts';
import { overpaidAmountOf } from './overpaid-amount.ts';
import { pendingSettlementsOf } from './settlements.ts';

const account = alias(PartnerAccount, 'a');
const bill = alias(PartnerBill, 'b');
const item = alias(StationSelectionItem, 'item');
const mapping = alias(StationMappingTable, 'm');
const openItem = alias(StoredOpenItem, 'part');

const MONTH = {
  partner: bill.partnerOrgId,
  station: mapping.platformStationId,
  month: bill.billYearMonth,
  bill: bill.id,
};
const OVERPAID = overpaidAmountOf(bill, MONTH);
const IS_OVERPAID = sql`(${bill.paidTooMuch} = 1 OR ${bill.ourAmounts} IS NOT NULL) AND ${OVERPAID} > 0`;
const IS_MAPPING_OF_ACCOUNT = sql`${mapping.partnerOrgId} = ${account.partnerOrgId}
  AND ${mapping.partnerStationNo} = ${account.partnerStationNo}`;
const IS_MAPPING_OF_ITEM = sql`${mapping.partnerOrgId} = ${openItem.partnerOrgId}
  AND ${mapping.platformStationId} = ${openItem.platformStationId}`;
const BILLS_OF_MAPPING = sql`STRAIGHT_JOIN ${account} ON ${IS_MAPPING_OF_ACCOUNT}
  STRAIGHT_JOIN ${bill.by('uk_partner_bill')} ON ${bill.customerAccountId} = ${account.id}`;
/** The index knows only the partner's amounts. A bill that is overpaid by ours is found through its owner's account. */
const FROM_BILLS = sql`(SELECT ${bill.id} billId FROM ${bill.by('idx_partner_bill_overpaid')} WHERE ${bill.paidTooMuch} = 1
   UNION SELECT ${bill.id} FROM ${openItem.by('idx_owed_part_sums')}
     STRAIGHT_JOIN ${mapping.by('uk_mapping_partner_platform')} ON ${IS_MAPPING_OF_ITEM} ${BILLS_OF_MAPPING}
    WHERE ${is(openItem.reason, 'BILL_OVERPAID')} AND ${bill.billYearMonth} = ${openItem.billYearMonth}) found
  STRAIGHT_JOIN ${bill.by('PRIMARY')} ON ${bill.id} = found.billId
  STRAIGHT_JOIN ${account} ON ${account.id} = ${bill.customerAccountId}
  STRAIGHT_JOIN ${mapping} ON ${IS_MAPPING_OF_ACCOUNT}`;
const FROM_MAPPINGS = sql`${mapping} ${BILLS_OF_MAPPING}`;

/** Null: any. */
export interface OverpaymentFilter {
  readonly partnerOrgId: string | null;
  /** The id of a station mapping. */
  readonly stationId: string | null;
  readonly stationSelection: string | null;
}

const sourceOf = ({ stationId }: OverpaymentFilter) => (stationId === null ? FROM_BILLS : FROM_MAPPINGS);

function conditionsOf({
  partnerOrgId,
  stationId,
  stationSelection,
}: OverpaymentFilter): (Statement | null)[] {
  return [
    partnerOrgId === null ? null : sql`${bill.partnerOrgId} = ${partnerOrgId}`,
    stationId === null ? null : sql`${mapping.id} = ${stationId}`,
    stationSelection === null
      ? null
      : sql`(SELECT COUNT(*) FROM ${item}
              WHERE ${item.selectionId} = ${stationSelection} AND ${item.stationMappingId} = ${mapping.id}) > 0`,
    IS_OVERPAID,
  ];
}

export interface OverpaymentCursor {
  readonly accountId: string;
  readonly partnerBillId: string;
}

/** A household's overpayments stand together. */
export function listOverpayments(
  db: Db,
  filter: OverpaymentFilter,
  { after, limit }: { readonly after: OverpaymentCursor | null; readonly limit: number },
) {
  const isAfter =
    after === null
      ? null
      : sql`(${bill.customerAccountId} > ${after.accountId}
          OR (${bill.customerAccountId} = ${after.accountId} AND ${bill.id} > ${after.partnerBillId}))`;
  return db.many(
    sql`SELECT ${bill.id.as('partnerBillId')}, ${bill.customerAccountId.as('accountId')}, ${stationNamesIn(bill.billYearMonth)},
               ${pick(bill, 'partnerOrgId', 'billYearMonth')}, ${pick(mapping, 'platformStationId')},
               ${paidForMonth(MONTH)} ${AS.text('paidAmount')}, ${payableValueOf(bill)} ${AS.text('billAmount')},
               ${writtenOffForMonth(MONTH)} ${AS.text('writtenOff')}, ${OVERPAID} ${AS.text('overpaid')},
               ${pendingSettlementsOf(MONTH, 'billYearMonth')} ${AS.text('pending')}
          FROM ${sourceOf(filter)} ${joinByPlatformStation(bill.partnerOrgId, mapping.platformStationId)}
        ${where([isAfter, ...conditionsOf(filter)])}
         ORDER BY ${bill.customerAccountId}, ${bill.id} LIMIT ${limit}`,
  );
}

export async function sumOverpayments(db: Db, filter: OverpaymentFilter): Promise<Bills> {
  const { bills, amount } = await db.one(
    sql`SELECT COUNT(*) ${AS.text('bills')}, COALESCE(SUM(${OVERPAID}), 0.00) ${AS.text('amount')}
          FROM ${sourceOf(filter)} ${where(conditionsOf(filter))}`,
  );
  return { bills: Number(bills), amount };
}

/** By station mapping: the money of overpaid bills that covers no rent. */
export async function sumOverpaymentsByStation(
  db: Db,
  rows: readonly { readonly stationId: string | null }[],
): Promise<Map<string | null, string>> {
  const stationIds = rows.flatMap(({ stationId }) => stationId ?? []);
  if (stationIds.length === 0) return new Map();
  const sums = await db.many(
    sql`SELECT ${pick(mapping, 'id')}, 0 - SUM(${openItem.amount}) ${AS.text('amount')}
          FROM ${mapping} STRAIGHT_JOIN ${openItem.by('PRIMARY')} ON ${IS_MAPPING_OF_ITEM}
         WHERE ${mapping.id} IN (${stationIds}) AND ${is(openItem.reason, 'BILL_OVERPAID')} GROUP BY ${mapping.id}`,
  );
  return new Map(sums.map(({ id, amount }) => [id, amount]));
}
