/** One bill of 110.00 that could be paid, with payee and paying account, and a way to give it each obstacle. */

import { addMonths } from '../../src/domain/month.ts';
import type { ObstacleCode } from '../../src/domain/obstacles/obstacles.ts';
import { RentPlanTable } from '../../src/store/entities/rent-plan.ts';
import { CompanyChange, OwnerChange } from '../../src/store/entities/station-history.ts';
import { insertInto, sql } from '../../src/store/statement.ts';
import { plantQuestion } from '../imports/planted-question.ts';
import type { Treasury } from '../payments/lists/transfers-set-up.ts';
import {
  Differences,
  EarlierPayments,
  Mappings,
  PartnerBills,
  ProjectCompanies,
  Snapshots,
  UnmatchedResults,
} from '../support/database/tables.ts';
import { insertRow } from '../support/rows/factory.ts';
import { givePayees, givePayingAccounts } from '../support/rows/payees.ts';
import { payEarlier } from '../support/worlds/earlier-payments.ts';
import { makePayableRoofs, type PayableRoofsOptions, submitAll, verify } from '../support/worlds/payments.ts';
import { acceptPush, bill as pushedBill } from '../support/worlds/stages.ts';

export type Scene = Awaited<ReturnType<typeof makeScene>>;

let lastNo = 9_000;

export async function makeScene(office: Treasury, month: string, options: PayableRoofsOptions = {}) {
  const { world } = office;
  const { store } = world;
  const roofs = await makePayableRoofs(world, {
    stations: 1,
    months: [month],
    partner: { pays_to_payees: 1 },
    ...options,
  });
  const { partnerOrgId } = roofs;
  const bill = roofs.bills[0]!;
  const station = bill.platformStationId;
  const companyId = String(++lastNo);
  await insertRow(store, ProjectCompanies, { id: companyId, name: `Company ${companyId}` });
  await store.change(
    sql`UPDATE ${Mappings} SET ${Mappings.projectCompanyId} = ${companyId} WHERE ${Mappings.partnerOrgId} = ${partnerOrgId}`,
  );
  const payee = (await givePayees(store, [station], { fromMonth: month }))[0]!;
  const paying = (await givePayingAccounts(store, [companyId]))[0]!;
  return { office, world, store, roofs, partnerOrgId, bill, station, month, companyId, payee, paying };
}

export interface Plant {
  /** The bill has the obstacle from its push on. */
  readonly pushed?: PayableRoofsOptions;
  readonly plant?: (scene: Scene) => Promise<unknown>;
  /** It can also arise while an order is built, audited or at the bank. */
  readonly arisesLater?: true;
}

/** The tests of `project` prove when a bill gets these statuses. */
export const stored = (status: string): Plant => ({
  async plant({ store, partnerOrgId }) {
    for (const table of [PartnerBills, Differences, Snapshots])
      await store.change(
        sql`UPDATE ${table} SET ${table.paymentStatus} = ${status}, ${table.currentPayable} = 0
             WHERE ${table.partnerOrgId} = ${partnerOrgId}`,
      );
  },
});

const later = (plant: (scene: Scene) => Promise<unknown>): Plant => ({ plant, arisesLater: true });
const hold = (account: 'payee' | 'paying') =>
  later((scene) => scene.office.post('Lin', `/bank-accounts/${scene[account].id}/hold`));
const addOtherPartner = ({ world, station, month }: Scene) =>
  makePayableRoofs(world, { platformStationIds: [station], months: [month] });

export const PLANTS: Readonly<Record<ObstacleCode, Plant>> = {
  PAID: { plant: ({ world, partnerOrgId, bill }) => payEarlier(world, partnerOrgId, [bill], '110.00') },
  LOCKED_BY_ORDER: {
    async plant({ world, roofs }) {
      await submitAll(world, roofs);
      await world.drain(roofs.partnerOrgId);
    },
  },
  SETTLED: { pushed: { bill: { freeze_amount: '110.00' } } },
  NOT_APPLICABLE: stored('NOT_APPLICABLE'),
  NOT_VERIFIED: { pushed: { verified: false } },
  UNQUALIFIED: { plant: ({ world, bill }) => verify(world, [bill], 'UNQUALIFIED') },
  NO_PROPOSAL: stored('NO_PROPOSAL'),
  PRE_RENT_NOT_CHECKED: stored('PRE_RENT_NOT_CHECKED'),
  PRE_RENT_FAILED: { pushed: { bill: { pre_rent: '5.00' } } },
  NOT_DUE: stored('NOT_DUE'),
  MONTH_IN_OTHER_ORDER: {
    async plant(scene) {
      const other = await addOtherPartner(scene);
      await submitAll(scene.world, other);
      await scene.world.drain(other.partnerOrgId);
    },
  },
  PAYMENT_STOPPED: later(({ world, station }) =>
    world.plane.ask('PUT', `/own-stations/${station}/payment-stop`, { stopped: true, reason: 'Dispute' }),
  ),
  OPEN_QUESTION: later(({ store, station }) => plantQuestion(store, station, 'OTHER_OWNER')),
  LEASE_ENDED: later(({ store, station, month }) =>
    store.change(
      insertInto(RentPlanTable, {
        ...{
          platformStationId: station,
          planRows: '[]',
          billFromMonth: month,
          lacksPartner: 0,
          changedBy: 'Lin',
        },
        ...{ lastDay: `${addMonths(month, -1)}-28`, waitingMonths: month },
      }),
    ),
  ),
  MONTH_NOT_MAPPED: later(({ store, partnerOrgId, month }) =>
    store.change(
      sql`UPDATE ${Mappings} SET ${Mappings.absentMonths} = ${month} WHERE ${Mappings.partnerOrgId} = ${partnerOrgId}`,
    ),
  ),
  UNMATCHED_RESULT: later(({ store, partnerOrgId, station, month }) =>
    insertRow(store, UnmatchedResults, {
      partner_org_id: partnerOrgId,
      platform_station_id: station,
      bill_year_month: month,
      payment_order_id: 1,
      outcome: 'FAILED',
      mismatch: 'BILL_NOT_HELD',
      received_from: 'the bank',
      status: 'OPEN',
    }),
  ),
  MONTH_PAID_TO_OTHER_PARTNER: later(({ store, station, month }) =>
    insertRow(store, EarlierPayments, {
      partner_org_id: ++lastNo,
      platform_station_id: station,
      bill_year_month: month,
      amount: '2.00',
      live: 1,
      import_id: 1,
      recorded_by: 'Lin',
    }),
  ),
  // The roof was sold, and the buyer has given no account yet.
  NO_PAYEE: later(({ store, station, month }) =>
    store.change(
      insertInto(OwnerChange, { platformStationId: station, fromMonth: month, formerName: 'Seller' }),
    ),
  ),
  PAYEE_WAITING: later(({ store, station, month }) =>
    givePayees(store, [station], { fromMonth: month, isWaiting: true }),
  ),
  PAYEE_HELD: hold('payee'),
  // The month has belonged to another company.
  NO_PAYING_ACCOUNT: later(({ store, partnerOrgId, station, month }) =>
    store.change(
      insertInto(CompanyChange, {
        platformStationId: station,
        partnerOrgId,
        fromMonth: addMonths(month, 1),
        formerCompanyId: String(++lastNo),
      }),
    ),
  ),
  PAYING_ACCOUNT_WAITING: later(({ store, companyId }) =>
    givePayingAccounts(store, [companyId], { isWaiting: true }),
  ),
  PAYING_ACCOUNT_HELD: hold('paying'),
  // The partner has pushed the bill again, and no worker has taken the push yet.
  WORK_UNDER_WAY: {
    plant: ({ store, partnerOrgId, roofs, month }) =>
      acceptPush(store, partnerOrgId, [{ mapping: roofs.mappings[0]!, bills: [pushedBill(month)] }]),
  },
};
