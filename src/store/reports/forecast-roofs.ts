/** Reads the stations for the cash forecast, a range of ids at a time, so that memory does not grow with the company. */
import {
  type ForecastRoof,
  type OrderedAmount,
  RECOVERED_REASONS,
} from '../../domain/reports/cash-forecast.ts';
import type { Db } from '../db.ts';
import { PlatformAccount, PlatformBill } from '../entities/income.ts';
import { StoredOpenItem } from '../entities/owed.ts';
import { PartnerTable, PropStation, StationMappingTable } from '../entities/partner.ts';
import { BillLock, OrderBill } from '../entities/payment.ts';
import { PaymentBatch } from '../entities/payment-batch.ts';
import { PaymentListCompany, PaymentListLine, PaymentListWithdrawal } from '../entities/payment-list.ts';
import { RentPlanTable } from '../entities/rent-plan.ts';
import { byStation } from '../owed/roof-money.ts';
import { isLive } from '../payments/locks/bill-locks.ts';
import { joinKeptNames, keptNames } from '../payments/orders/order-bill-names.ts';
import { AS, alias, isNot, outerAlias, pick, type RowOf, type Statement, sql } from '../statement.ts';
import { bookedCompanyIdOf, listCompanyChanges, listOwnerChanges } from '../stations/periods.ts';

const batch = outerAlias(PaymentBatch, 'batch');
const line = outerAlias(PaymentListLine, 'line');
const listed = outerAlias(PaymentListCompany, 'listed');
const lock = alias(BillLock, 'l');
const mapping = alias(StationMappingTable, 'm');
const orderBill = alias(OrderBill, 'o');
const ourAccount = alias(PlatformAccount, 'our_account');
const ourBill = alias(PlatformBill, 'our_bill');
const openItem = alias(StoredOpenItem, 'part');
const partner = alias(PartnerTable, 'p');
const plan = alias(RentPlanTable, 'rent_plan');
const station = alias(PropStation, 's');
const withdrawal = alias(PaymentListWithdrawal, 'withdrawal');

const STATIONS_AT_ONCE = 1_000;

/** A condition on the id of one of our stations. */
export type StationRange = (stationId: Statement) => Statement;

/** The ranges cover all ids, also those of stations that are added meanwhile. */
export async function listStationRanges(db: Db): Promise<StationRange[]> {
  const ranges: StationRange[] = [];
  for (let next: string | undefined = '0'; next !== undefined;) {
    const from: string = next;
    const to: { id: string } | null = await db.maybeOne(
      sql`SELECT ${pick(station, 'id')} FROM ${station.by('PRIMARY')} WHERE ${station.id} >= ${from}
           ORDER BY ${station.id} LIMIT 1 OFFSET ${STATIONS_AT_ONCE}`,
    );
    ranges.push((id) => (to === null ? sql`${id} >= ${from}` : sql`${id} >= ${from} AND ${id} < ${to.id}`));
    next = to?.id;
  }
  return ranges;
}

const TERMS = pick(partner, 'partnerOrgId', 'paymentFlow', 'paymentCycle', 'basisChanges');
export type TermsByPartner = ReadonlyMap<string, RowOf<typeof TERMS>>;

export async function readTermsOfPartners(db: Db): Promise<TermsByPartner> {
  return new Map((await db.many(sql`SELECT ${TERMS} FROM ${partner}`)).map((one) => [one.partnerOrgId, one]));
}

/** @returns by station */
export async function readForecastRoofs(
  db: Db,
  inRange: StationRange,
  terms: TermsByPartner,
  currentMonth: string,
): Promise<Map<string, ForecastRoof>> {
  const mappings = byStation(await listMappings(db, inRange, terms, currentMonth));
  const plans = byStation(
    await db.many(
      sql`SELECT ${plan.platformStationId.as('stationId')}, ${pick(plan, 'planRows', 'billFromMonth')}
            FROM ${plan.by('PRIMARY')} WHERE ${inRange(plan.platformStationId)} AND ${plan.lastDay} IS NOT NULL`,
    ),
  );
  const items = await db.many(
    sql`SELECT ${openItem.platformStationId.as('stationId')},
               ${pick(openItem, 'ownerId', 'partnerOrgId', 'reason', 'dueMonth', 'amount')},
               ${openItem.projectCompanyId.as('payingCompanyId')}
          FROM ${openItem.by('PRIMARY')} WHERE ${inRange(openItem.platformStationId)} ORDER BY ${openItem.platformStationId}, ${openItem.partNo}`,
  );
  const stationsWith = (isMeant: (item: (typeof items)[number]) => boolean) => [
    ...new Set(items.filter(isMeant).map(({ stationId }) => stationId)),
  ];
  const orders = await listOrderedAmounts(
    db,
    stationsWith(({ reason }) => reason === 'IN_ORDER'),
  );
  const sales = await listOwnerChanges(
    db,
    stationsWith(({ reason }) => RECOVERED_REASONS.includes(reason)),
  );
  const openItems = byStation(items);
  const stationIds = new Set([...mappings.keys(), ...plans.keys(), ...openItems.keys()]);
  return new Map(
    [...stationIds].map((id): [string, ForecastRoof] => {
      const [stored] = plans.get(id) ?? [];
      const own = mappings.get(id) ?? [];
      return [
        id,
        {
          mappings: own,
          plan: stored === undefined ? null : { rows: stored.planRows, billFromMonth: stored.billFromMonth },
          billedMonths: own.flatMap(({ billedMonths }) => billedMonths?.split(',') ?? []),
          openItems: openItems.get(id) ?? [],
          orders: orders.get(id) ?? [],
          ownerChanges: sales.get(id) ?? [],
        },
      ];
    }),
  );
}

/** By their first month. A plan writes its own removed bill again, but no withdrawn one (PLN-3). */
async function listMappings(db: Db, inRange: StationRange, terms: TermsByPartner, currentMonth: string) {
  const rows = await db.many(
    sql`SELECT ${mapping.platformStationId} ${AS.text('stationId')}, ${pick(mapping, 'partnerOrgId', 'projectCompanyId', 'paymentCycle')},
               ${pick(mapping, 'activeFromMonth', 'activeToMonth', 'absentMonths')},
               (SELECT GROUP_CONCAT(${ourBill.billYearMonth}) FROM ${ourAccount.by('idx_platform_account')}
                  STRAIGHT_JOIN ${ourBill.by('uk_platform_bill')} ON ${ourBill.customerAccountId} = ${ourAccount.id}
                 WHERE ${ourAccount.partnerOrgId} = ${mapping.partnerOrgId} AND ${ourAccount.smallStationId} = ${mapping.platformStationId}
                   AND ${ourAccount.delFlag} = 0 AND ${ourBill.billYearMonth} >= ${currentMonth}
                   AND (${ourBill.delFlag} = 0 OR ${ourBill.fromPlan} = 0)) ${AS.textOrNull('billedMonths')}
          FROM ${mapping.by('idx_mapping_platform')} WHERE ${inRange(mapping.platformStationId)}`,
  );
  const mappings = [];
  for (const [partnerOrgId, own] of Map.groupBy(rows, (row) => row.partnerOrgId)) {
    const { paymentFlow, paymentCycle = null, basisChanges = null } = terms.get(partnerOrgId) ?? {};
    const moves = await listCompanyChanges(
      db,
      partnerOrgId,
      own.map(({ stationId }) => stationId),
    );
    for (const row of own)
      mappings.push({
        ...row,
        cycle: row.paymentCycle ?? paymentCycle,
        basisChanges,
        paysItself: paymentFlow === 'DISABLED',
        companyChanges: moves.get(row.stationId) ?? [],
      });
  }
  return mappings.sort((one, other) => one.activeFromMonth.localeCompare(other.activeFromMonth));
}

/** A bill has been sent once its batch was downloaded; without batches, its company's payment list (LST-11). A withdrawal ends that. */
const IS_SENT = sql`(IF(${line.batchNo} IS NULL, ${listed.awaitsDownload} <=> 0, ${batch.downloadTime} IS NOT NULL AND ${batch.withdrawnBy} IS NULL)
  AND NOT EXISTS (SELECT 1 FROM ${withdrawal} WHERE ${withdrawal.paymentOrderVersionId} = ${line.paymentOrderVersionId}))`;

async function listOrderedAmounts(
  db: Db,
  stationIds: readonly string[],
): Promise<Map<string, OrderedAmount[]>> {
  if (stationIds.length === 0) return new Map();
  const rows = await db.many(
    sql`SELECT ${lock.platformStationId.as('stationId')}, ${pick(orderBill, 'amount')}, ${pick(batch, 'payingAccountId')},
               COALESCE(${line.projectCompanyId}, ${keptNames.projectCompanyId}, ${bookedCompanyIdOf(mapping, lock.billYearMonth)})
                 ${AS.text('projectCompanyId')},
               ${IS_SENT} ${AS.numeric('sent')}
          FROM ${lock.by('idx_bill_lock_station')}
          STRAIGHT_JOIN ${orderBill.by('PRIMARY')} ON ${orderBill.id} = ${lock.orderBillId}
          STRAIGHT_JOIN ${mapping.by('uk_mapping_partner_platform')}
             ON ${mapping.partnerOrgId} = ${lock.partnerOrgId} AND ${mapping.platformStationId} = ${lock.platformStationId}
          ${joinKeptNames(orderBill.id)}
          LEFT JOIN ${line.by('PRIMARY')} ON ${line.orderBillId} = ${orderBill.id}
          LEFT JOIN ${batch.by('PRIMARY')} ON ${batch.paymentOrderId} = ${orderBill.paymentOrderId} AND ${batch.batchNo} = ${line.batchNo}
          LEFT JOIN ${listed.by('PRIMARY')}
            ON ${listed.paymentOrderVersionId} = ${line.paymentOrderVersionId} AND ${listed.projectCompanyId} = ${line.projectCompanyId}
         WHERE ${lock.platformStationId} IN (${stationIds}) AND ${isLive(lock)}`,
  );
  return byStation(rows.map(({ sent, ...row }) => ({ ...row, isSent: Number(sent) === 1 })));
}

/** The running mappings that name none of our stations, and so have no plan. */
export function listMappingsWithoutStation(db: Db, currentMonth: string) {
  return db.many(
    sql`SELECT ${pick(mapping, 'partnerStationNo')} FROM ${mapping.by('idx_mapping_platform')}
          STRAIGHT_JOIN ${partner} ON ${partner.partnerOrgId} = ${mapping.partnerOrgId}
         WHERE ${mapping.platformStationId} IS NULL AND COALESCE(${mapping.activeToMonth}, ${currentMonth}) >= ${currentMonth}
           AND COALESCE(${isNot(partner.paymentFlow, 'DISABLED')}, TRUE)`,
  );
}
