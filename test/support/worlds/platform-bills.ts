/** Writes our own bills through the operators' API, and checks the difference ledger independently. */

import type { Db } from '../../../src/store/db.ts';
import { IncomeDifference } from '../../../src/store/entities/difference.ts';
import {
  PartnerAccount,
  PartnerBill,
  PlatformAccount,
  PlatformBill,
} from '../../../src/store/entities/income.ts';
import { PartnerTable, StationMappingTable } from '../../../src/store/entities/partner.ts';
import { alias, joined, sql } from '../../../src/store/statement.ts';
import type { Answer } from '../api/control-plane.ts';
import type { Mappings, Partners } from '../database/tables.ts';
import type { Columns } from '../rows/factory.ts';
import { type MadeMapping, makeMapping } from '../rows/factory.ts';
import type { Payments } from './payments.ts';
import { makeStagedPartner } from './stages.ts';

const a = alias(PartnerAccount, 'a');
const b = alias(PartnerBill, 'b');
const d = alias(IncomeDifference, 'd');
const m = alias(StationMappingTable, 'm');
const o = alias(PlatformBill, 'o');
const oa = alias(PlatformAccount, 'oa');
const p = alias(PartnerTable, 'p');

/** The same amounts as those of `bill()` in `stages.ts` on the partner's side. */
export const MATCHING_AMOUNTS = {
  settlementAmount: '180.00',
  rent: '120.00',
  preRent: '100.00',
  freezeAmount: '0.00',
  deductionAmount: '10.00',
};

export interface PlatformWorld {
  readonly partnerOrgId: string;
  readonly stations: readonly MadeMapping[];
  /** Returns a bill of this station for a request's body. */
  bill(index: number, billYearMonth: string, amounts?: object): object;
  deletion(index: number, billYearMonth: string): object;
  send(body: { bills?: readonly object[]; deletions?: readonly object[] }): Promise<Answer>;
  /** Does all due work at the stages after the station stage. */
  drain(): Promise<void>;
}

export async function makePlatformWorld(
  world: Payments,
  stationCount = 1,
  {
    partner = {},
    mapping = {},
  }: { partner?: Columns<typeof Partners>; mapping?: Columns<typeof Mappings> } = {},
): Promise<PlatformWorld> {
  const { partnerOrgId } = await makeStagedPartner(world.store, partner);
  const stations: MadeMapping[] = [];
  for (let index = 0; index < stationCount; index++)
    stations.push(await makeMapping(world.store, partnerOrgId, mapping));
  const billKeyOf = (index: number, billYearMonth: string) => ({
    platformStationId: stations[index]!.platformStationId!,
    billYearMonth,
  });
  return {
    partnerOrgId,
    stations,
    bill: (index, billYearMonth, amounts = MATCHING_AMOUNTS) => ({
      ...billKeyOf(index, billYearMonth),
      ...amounts,
    }),
    deletion: billKeyOf,
    send: (body) => world.plane.ask('POST', '/platform-bills', { partnerOrgId, ...body }),
    drain: () => world.drain(partnerOrgId, ['income-diff', 'account-shard', 'bill-snapshot']),
  };
}

/** The amounts of a bill, by the names that they have in a difference. */
const AMOUNTS = {
  Settlement: 'settlementAmount',
  Rent: 'rent',
  PreRent: 'preRent',
  Freeze: 'freezeAmount',
  Deduction: 'deductionAmount',
} as const;

/**
 * Returns the differences that do not match the bills of both sides. SQL calculates the right values independently of
 * the code that writes them: amounts, status by the partner's tolerance, readiness, ids, and the order number of the
 * partner's side.
 */
export async function listLedgerFaults(db: Db, partnerOrgId: string): Promise<object[]> {
  const amounts = (Object.keys(AMOUNTS) as (keyof typeof AMOUNTS)[]).map((name) => ({
    name,
    theirs: sql`COALESCE(${b[AMOUNTS[name]]}, 0)`,
    ours: sql`COALESCE(${o[AMOUNTS[name]]}, 0)`,
  }));
  const wrongAmounts = amounts.flatMap(({ name, theirs, ours }) => [
    sql`${d[`partner${name}`]} <> ${theirs}`,
    sql`${d[`platform${name}`]} <> ${ours}`,
    sql`${d[`diff${name}`]} <> ${theirs} - ${ours}`,
  ]);
  const exceedsTolerance = joined(
    amounts.map(({ theirs, ours }) => sql`ABS(${theirs} - ${ours}) > ${p.tolerance}`),
    ' OR ',
  );
  return db.many(
    sql`SELECT ${d.id}, ${d.stationId} station, ${d.shareMonth} month, ${d.status}
          FROM ${d}
          JOIN ${p} ON ${p.partnerOrgId} = ${d.partnerOrgId}
          JOIN ${m} ON ${m.partnerOrgId} = ${d.partnerOrgId} AND ${m.platformStationId} = ${d.stationId}
          LEFT JOIN ${a}
            ON ${a.partnerOrgId} = ${m.partnerOrgId} AND ${a.partnerStationNo} = ${m.partnerStationNo}
          LEFT JOIN ${b} ON ${b.customerAccountId} = ${a.id} AND ${b.billYearMonth} = ${d.shareMonth}
          LEFT JOIN ${oa}
            ON ${oa.partnerOrgId} = ${d.partnerOrgId} AND ${oa.smallStationId} = ${d.stationId}
           AND ${oa.delFlag} = 0
          LEFT JOIN ${o}
            ON ${o.customerAccountId} = ${oa.id} AND ${o.billYearMonth} = ${d.shareMonth} AND ${o.delFlag} = 0
         WHERE ${d.partnerOrgId} = ${partnerOrgId} AND (${joined(wrongAmounts, ' OR ')}
            OR NOT (${d.partnerBillId} <=> ${b.id}) OR NOT (${d.platformBillId} <=> ${o.id})
            OR ${d.bothSidesReady} <> (${b.id} IS NOT NULL AND ${o.id} IS NOT NULL)
            OR ${d.acceptNo} <> COALESCE(${b.acceptNo}, 0)
            OR ${d.status} <> CASE WHEN ${b.id} IS NOT NULL AND ${o.id} IS NULL THEN 'PARTNER_ONLY'
                                WHEN ${b.id} IS NULL AND ${o.id} IS NOT NULL THEN 'PLATFORM_ONLY'
                                WHEN ${exceedsTolerance} THEN 'MISMATCHED' ELSE 'MATCHED' END)`,
  );
}
