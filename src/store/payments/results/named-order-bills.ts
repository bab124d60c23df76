/**
 * Finds the order bills that a file of payment results names: by id, by the partner's station number or by ours. Each
 * bill is returned with its paid amount, its station numbers and its household's name.
 */

import type { Db } from '../../db.ts';
import { BankAccount } from '../../entities/bank-account.ts';
import { PartnerAccount } from '../../entities/income.ts';
import { NumberChangeTable } from '../../entities/number-change.ts';
import { PropStation, StationMappingTable } from '../../entities/partner.ts';
import { OrderBill, PaymentOrderTable } from '../../entities/payment.ts';
import { PaymentListLine } from '../../entities/payment-list.ts';
import { householdOf } from '../../lists/names.ts';
import { AS, alias, outerAlias, pick, type RowOf, type Statement, sql } from '../../statement.ts';
import { presentNoOf } from '../../stations/number-changes.ts';
import { joinKeptNames, keptNames, keptOr } from '../orders/order-bill-names.ts';
import { paidFor } from './payment-facts.ts';

const account = outerAlias(PartnerAccount, 'a');
const given = alias(NumberChangeTable, 'given');
const line = outerAlias(PaymentListLine, 'line');
const mapping = outerAlias(StationMappingTable, 'm');
const order = alias(PaymentOrderTable, 'its_order');
const payee = outerAlias(BankAccount, 'payee');
const station = outerAlias(PropStation, 's');
const namedStation = alias(PropStation, 'named');

/** `holder` and `sealedNumber` come from the payee's account that was saved with the order. */
export type FoundOrderBill = RowOf<typeof COLUMNS>;

const orderBill = alias(OrderBill, 'o');

const ITS_ORDER = sql`LEFT JOIN ${order} ON ${order.id} = ${orderBill.paymentOrderId}`;

const COLUMNS = sql`${orderBill.id.as('orderBillId')}, ${pick(orderBill, 'billYearMonth', 'partnerBillId', 'amount')},
  ${pick(orderBill, 'paymentOrderId', 'paymentOrderVersionId')}, ${pick(order, 'orderNo')},
  ${order.createTime.as('orderTime')}, ${pick(payee, 'holder', 'sealedNumber', 'lastFour')},
  ${paidFor(orderBill)} ${AS.text('paid')}, ${pick(mapping, 'partnerStationNo')}, ${station.stationNo.as('platformStationNo')},
  ${keptOr(keptNames.householdName, householdOf(mapping, account, station.householdName))}
  ${AS.textOrNull('householdName')}`;
const JOINS = sql`${joinKeptNames(orderBill.id)} LEFT JOIN ${account}
    ON ${account.partnerOrgId} = ${mapping.partnerOrgId} AND ${account.partnerStationNo} = ${mapping.partnerStationNo}
  LEFT JOIN ${station} ON ${station.id} = ${orderBill.platformStationId}
  LEFT JOIN ${payee} ON ${payee.id} = ${keptNames.payeeId} ${ITS_ORDER}`;

const ITS_MAPPING = sql`LEFT JOIN ${mapping} ON ${mapping.partnerOrgId} = ${orderBill.partnerOrgId}
    AND ${mapping.platformStationId} = ${orderBill.platformStationId}`;

export function listOrderBillsById(
  db: Db,
  versionId: string,
  ids: readonly string[],
): Promise<FoundOrderBill[]> {
  return read(
    db,
    sql`${orderBill.by('PRIMARY')} ${ITS_MAPPING}`,
    sql`${orderBill.paymentOrderVersionId} = ${versionId} AND ${orderBill.id} IN (${ids})`,
  );
}

export function listOrderBillsByStation(
  db: Db,
  version: { readonly id: string; readonly partnerOrgId: string },
  partnerStationNos: readonly string[],
): Promise<FoundOrderBill[]> {
  return read(
    db,
    sql`${mapping.by('uk_mapping_partner_station')} STRAIGHT_JOIN ${orderBill.by('uk_order_bill')}
          ON ${orderBill.paymentOrderVersionId} = ${version.id}
         AND ${orderBill.platformStationId} = ${mapping.platformStationId}`,
    sql`${mapping.partnerOrgId} = ${version.partnerOrgId} AND ${mapping.partnerStationNo} IN (${partnerStationNos})`,
  );
}

/**
 * The version's bills whose stations formerly had one of these numbers (NUM-4). `isListed` is 1 if the payment list
 * shows the former number, and `isInUse` is 1 if a station has that number now.
 */
export async function listBillsOfFormerNumbers(
  db: Db,
  version: { readonly id: string; readonly partnerOrgId: string },
  stationNos: readonly string[],
) {
  if (stationNos.length === 0) return [];
  return db.many(
    sql`SELECT ${pick(given, 'formerNo')}, ${pick(mapping, 'partnerStationNo')}, ${pick(orderBill, 'billYearMonth')},
               ${orderBill.id.as('orderBillId')},
               (${line.partnerStationNo} <=> ${given.formerNo}) ${AS.numeric('isListed')},
               (${presentNoOf(mapping.partnerOrgId, given.formerNo)} = ${given.formerNo}) ${AS.numeric('isInUse')}
          FROM ${given.by('idx_number_change_no')}
          STRAIGHT_JOIN ${mapping.by('PRIMARY')} ON ${mapping.id} = ${given.stationMappingId}
          STRAIGHT_JOIN ${orderBill.by('uk_order_bill')} ON ${orderBill.paymentOrderVersionId} = ${version.id}
           AND ${orderBill.platformStationId} = ${mapping.platformStationId}
          LEFT JOIN ${line.by('PRIMARY')} ON ${line.orderBillId} = ${orderBill.id}
         WHERE ${given.formerNo} IN (${stationNos}) AND ${mapping.partnerOrgId} = ${version.partnerOrgId}`,
  );
}

export function listOrderBillsByOurStation(
  db: Db,
  versionId: string,
  platformStationNos: readonly string[],
): Promise<FoundOrderBill[]> {
  return read(
    db,
    sql`${namedStation.by('uk_station_no')} STRAIGHT_JOIN ${orderBill.by('uk_order_bill')}
          ON ${orderBill.paymentOrderVersionId} = ${versionId} AND ${orderBill.platformStationId} = ${namedStation.id}
        ${ITS_MAPPING}`,
    sql`${namedStation.stationNo} IN (${platformStationNos})`,
  );
}

const WITH_ORDER = sql`${orderBill.id.as('orderBillId')}, ${pick(order, 'orderNo')},
  ${pick(orderBill, 'paymentOrderId', 'paymentOrderVersionId', 'partnerOrgId', 'partnerBillId')},
  ${pick(orderBill, 'platformStationId', 'billYearMonth', 'amount')}`;
export type BillWithOrder = RowOf<typeof WITH_ORDER>;

/** The order bills with these ids, each with its payment order. They may belong to different orders. */
export async function listOrdersOfBills(db: Db, ids: readonly string[]): Promise<BillWithOrder[]> {
  if (ids.length === 0) return [];
  return db.many(
    sql`SELECT ${WITH_ORDER} FROM ${orderBill.by('PRIMARY')} ${ITS_ORDER} WHERE ${orderBill.id} IN (${ids})`,
  );
}

/** The order bills of these months of a partner's station that have been on a payment list, oldest first. */
export function listListedBills(
  db: Db,
  { partnerOrgId, platformStationId }: Record<'partnerOrgId' | 'platformStationId', string>,
  months: readonly string[],
): Promise<BillWithOrder[]> {
  return db.many(
    sql`SELECT ${WITH_ORDER} FROM ${orderBill.by('idx_order_bill_station')}
          STRAIGHT_JOIN ${line.by('PRIMARY')} ON ${line.orderBillId} = ${orderBill.id} ${ITS_ORDER}
         WHERE ${orderBill.platformStationId} = ${platformStationId} AND ${orderBill.billYearMonth} IN (${months})
           AND ${orderBill.partnerOrgId} = ${partnerOrgId} ORDER BY ${orderBill.id}`,
  );
}

/** @param from must join `orderBill` and its `mapping` */
function read(db: Db, from: Statement, condition: Statement): Promise<FoundOrderBill[]> {
  return db.many(sql`SELECT ${COLUMNS} FROM ${from} ${JOINS} WHERE ${condition} ORDER BY ${orderBill.id}`);
}
