/** Statements on rent plans, and on the marks by which the job finds those that it must check (PLN-3). */
import { FIRST_BILL_MONTH } from '../../domain/month.ts';
import type { RentPlan } from '../../domain/rent-plans/rent-plan.ts';
import type { Db } from '../db.ts';
import { IncomeDifference } from '../entities/difference.ts';
import { PlatformAccount, PlatformBill } from '../entities/income.ts';
import { PartnerTable, StationMappingTable } from '../entities/partner.ts';
import { RentPlanTable } from '../entities/rent-plan.ts';
import type { PartnerMonth } from '../payments/results/paid-amounts.ts';
import {
  AS,
  alias,
  type Columns,
  insertInto,
  joined,
  type Picked,
  pick,
  type RowOf,
  type Statement,
  sql,
} from '../statement.ts';

const difference = alias(IncomeDifference, 'd');
const mapping = alias(StationMappingTable, 'm');
const ourAccount = alias(PlatformAccount, 'our_account');
const ourBill = alias(PlatformBill, 'our_bill');
const partner = alias(PartnerTable, 'p');
const plan = alias(RentPlanTable, 'rent_plan');

const PLAN = sql`${pick(plan, 'platformStationId', 'billFromMonth', 'dueMonth', 'waitingMonths')},
  ${pick(plan, 'planRows', 'lacksPartner', 'changedBy', 'reason', 'changeTime')}`;
export type StoredPlan = Omit<RowOf<typeof PLAN>, 'planRows'> & RentPlan;

/** By station. A plan that was removed has no rows. */
export async function listPlans(db: Db, stationIds: readonly string[], locking = sql``) {
  const rows =
    stationIds.length === 0 || !(await hasPlans(db))
      ? []
      : await db.many(sql`SELECT ${PLAN} FROM ${plan.by('PRIMARY')}
          WHERE ${plan.platformStationId} IN (${stationIds}) ${locking}`);
  return new Map<string, StoredPlan>(
    rows.map(({ planRows, ...row }) => [row.platformStationId, { ...row, rows: planRows }]),
  );
}

/** A partner's terms mark plans without their guards. The lock makes such a mark wait, so that it is not overwritten. */
export const lockPlans = (db: Db, stationIds: readonly string[]) =>
  listPlans(db, stationIds, sql`FOR UPDATE`);

/** Spares a company without plans the look-up for each station. */
async function hasPlans(db: Db): Promise<boolean> {
  return (await db.maybeOne(sql`SELECT ${pick(plan, 'platformStationId')} FROM ${plan} LIMIT 1`)) !== null;
}

/** Null without a plan. Like `hasPlans`, it first asks whether the company has any. */
export function lastDayOfPlan(of: Columns<'platformStationId'>): Statement {
  return sql`IF((SELECT 1 FROM ${plan} LIMIT 1) IS NULL, NULL,
    (SELECT ${plan.lastDay} FROM ${plan.by('PRIMARY')} WHERE ${plan.platformStationId} = ${of.platformStationId}))`;
}

/** The first month to bill that most plans have: where the company's books begin. */
export async function findUsualFirstMonth(db: Db): Promise<string | null> {
  const found =
    await db.maybeOne(sql`SELECT ${pick(plan, 'billFromMonth')} FROM ${plan} WHERE ${plan.lastDay} IS NOT NULL
    GROUP BY ${plan.billFromMonth} ORDER BY COUNT(*) DESC, ${plan.billFromMonth} DESC LIMIT 1`);
  return found?.billFromMonth ?? null;
}

export type PlanMarks = Picked<typeof plan, 'dueMonth' | 'waitingMonths' | 'lacksPartner'>;
type NewPlan = RentPlan & Picked<typeof plan, 'platformStationId' | 'changedBy' | 'reason'>;

export async function savePlans(db: Db, plans: readonly (NewPlan & PlanMarks)[]): Promise<void> {
  if (plans.length === 0) return;
  const values = plans.map(({ rows, ...others }) => ({
    ...others,
    planRows: JSON.stringify(rows),
    lastDay: rows.at(-1)?.lastDay ?? null,
    changeTime: sql`NOW(3)`,
  }));
  const names = Object.keys(values[0]!) as (keyof (typeof values)[number])[];
  await db.change(
    sql`${insertInto(RentPlanTable, values)} ON DUPLICATE KEY UPDATE ${joined(
      names.map((name) => sql`${plan[name]} = VALUES(${plan[name]})`),
      ', ',
    )}`,
  );
}

/** Most plans get the same marks, so this takes few statements. */
export async function saveMarks(db: Db, marks: ReadonlyMap<string, PlanMarks>): Promise<void> {
  for (const same of Map.groupBy(marks, ([, one]) => JSON.stringify(one)).values()) {
    const { dueMonth, waitingMonths, lacksPartner } = same[0]![1];
    await db.change(sql`UPDATE ${plan.by('PRIMARY')}
        SET ${plan.dueMonth} = ${dueMonth}, ${plan.waitingMonths} = ${waitingMonths}, ${plan.lacksPartner} = ${lacksPartner}
      WHERE ${plan.platformStationId} IN (${same.map(([stationId]) => stationId)})`);
  }
}

/** The job checks all months of these stations again. The caller holds their guards. */
export async function recheckPlans(db: Db, named: readonly { readonly platformStationId: string | null }[]) {
  const stationIds = named.flatMap((one) => one.platformStationId ?? []);
  if (stationIds.length === 0 || !(await hasPlans(db))) return;
  await db.change(sql`UPDATE ${plan.by('PRIMARY')} SET ${plan.dueMonth} = ${FIRST_BILL_MONTH}
    WHERE ${plan.platformStationId} IN (${stationIds}) AND ${plan.lastDay} IS NOT NULL`);
}

/** For a partner that now pays ahead: the job checks its stations from this month on. */
export async function recheckPlansOfPartner(db: Db, partnerOrgId: string, month: string): Promise<void> {
  if (!(await hasPlans(db))) return;
  await db.change(sql`UPDATE ${mapping.by('uk_mapping_partner_platform')}
    STRAIGHT_JOIN ${plan.by('PRIMARY')} ON ${plan.platformStationId} = ${mapping.platformStationId}
      SET ${plan.dueMonth} = ${month} WHERE ${mapping.partnerOrgId} = ${partnerOrgId} AND ${plan.dueMonth} > ${month}`);
}

export function listDuePlans(db: Db, month: string, except: readonly string[], limit: number) {
  return db.many(
    sql`SELECT ${pick(plan, 'platformStationId')}, ${plan.dueMonth} ${AS.text('fromMonth')} FROM ${plan.by('idx_rent_plan_due')}
         WHERE ${plan.dueMonth} <= ${month} AND ${plan.platformStationId} NOT IN (${['0', ...except]}) LIMIT ${limit}`,
  );
}

export function listWaitingPlans(db: Db) {
  return db.many(
    sql`SELECT ${pick(plan, 'platformStationId')}, ${plan.waitingMonths} ${AS.text('months')}
          FROM ${plan.by('idx_rent_plan_waiting')} WHERE ${plan.waitingMonths} IS NOT NULL`,
  );
}

/** The mappings of these stations, each with the payment cycle that applies to it. */
export function listBilledMappings(db: Db, stationIds: readonly string[]) {
  return db.many(
    sql`SELECT ${mapping.platformStationId} ${AS.text('platformStationId')},
               ${pick(mapping, 'partnerOrgId', 'activeFromMonth', 'activeToMonth', 'absentMonths', 'paymentCycle')},
               ${partner.paymentCycle.as('partnerCycle')}
          FROM ${mapping.by('idx_mapping_platform')}
          STRAIGHT_JOIN ${partner} ON ${partner.partnerOrgId} = ${mapping.partnerOrgId}
         WHERE ${mapping.platformStationId} IN (${stationIds})`,
  );
}

/** Our bills of these stations for the months after this one. */
export function listBillsAhead(db: Db, stationIds: readonly string[], month: string) {
  return db.many(
    sql`SELECT ${mapping.platformStationId} ${AS.text('platformStationId')}, ${pick(mapping, 'partnerOrgId')},
               ${pick(ourBill, 'billYearMonth', 'paidAmount')}
          FROM ${mapping.by('idx_mapping_platform')}
          STRAIGHT_JOIN ${ourAccount.by('idx_platform_account')} ON ${ourAccount.partnerOrgId} = ${mapping.partnerOrgId}
           AND ${ourAccount.smallStationId} = ${mapping.platformStationId} AND ${ourAccount.delFlag} = 0
          STRAIGHT_JOIN ${ourBill.by('uk_platform_bill')} ON ${ourBill.customerAccountId} = ${ourAccount.id}
           AND ${ourBill.billYearMonth} > ${month} AND ${ourBill.delFlag} = 0
         WHERE ${mapping.platformStationId} IN (${stationIds})`,
  );
}

export function listPaidMonths(
  db: Db,
  { partnerOrgId, requests }: { partnerOrgId: string; requests: readonly PartnerMonth[] },
) {
  return db.many(
    sql`SELECT ${difference.stationId.as('platformStationId')}, ${difference.shareMonth.as('billYearMonth')}
          FROM ${difference.by('uk_income_difference')} WHERE ${difference.partnerOrgId} = ${partnerOrgId}
           AND ${difference.stationId} IN (${[...new Set(requests.map((one) => one.platformStationId))]}) AND ${difference.paidAmount} > 0
           AND ${difference.shareMonth} IN (${[...new Set(requests.map((one) => one.billYearMonth))]})`,
  );
}

const TODAY = sql`DATE(NOW() + INTERVAL 8 HOUR)`;
const PLANS_WITH = {
  ENDING: sql`${plan.by('idx_rent_plan_end')}
    WHERE ${plan.lastDay} BETWEEN CONCAT(${TODAY}) AND CONCAT(${TODAY} + INTERVAL 3 MONTH)`,
  NO_PARTNER: sql`${plan.by('idx_rent_plan_partner')} WHERE ${plan.lacksPartner} = 1`,
};
export type PlanNotice = keyof typeof PLANS_WITH;

export const stationsWith = (notice: PlanNotice) =>
  sql`SELECT ${plan.platformStationId} FROM ${PLANS_WITH[notice]}`;

export async function countPlans(db: Db, notice: PlanNotice): Promise<number> {
  return Number((await db.one(sql`SELECT COUNT(*) ${AS.text('count')} FROM ${PLANS_WITH[notice]}`)).count);
}
