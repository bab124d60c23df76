/**
 * A release changes only locks, in a database with real bills, payments and snapshots (LCK-21).
 *
 * Each order has two bills of 110.00. No worker runs by itself, so a test can read the whole database just before and
 * after `world.turn` runs the release.
 */
import { isDeepStrictEqual } from 'node:util';
import { expect } from 'chai';
import { TaskStatus } from '../../../src/domain/tasks/task-status.ts';
import { AS, sql } from '../../../src/store/statement.ts';
import { plain } from '../../support/database/plain-sql.ts';
import { Tasks } from '../../support/database/tables.ts';
import { readTask } from '../../support/engine/engine.ts';
import { getTask, listTasks } from '../../support/engine/tasks.ts';
import { lockStatuses } from '../../support/rows/payment-factory.ts';
import { type Household, makeHousehold, monthOf } from '../../support/worlds/household.ts';
import {
  approvePublished,
  ask,
  locksOf,
  makePayableRoofs,
  type OpenSubmit,
  openPayments,
  type PayableRoofs,
  type Payments,
  submitAll,
} from '../../support/worlds/payments.ts';

/** The tables that a release may change: its locks, its phase and its slot. Tasks are compared without its own row. */
const CHANGEABLE_TABLES = ['fi_resident_income_payment_bill_lock', 'selection_submit_batch', 'stage_slot'];

/** These tables must have rows, or comparing them before and after would prove nothing. */
const FILLED = [
  'fi_customer_account',
  'fi_customer_account_partner',
  'fi_customer_bill',
  'fi_customer_bill_partner',
  'fi_monthly_income_difference',
  'fi_project_income_difference',
  'fi_resident_income_payment_bill_dimension_snapshot',
  'fi_resident_income_payment_fact',
  'fi_resident_income_payment_event',
  'fi_resident_income_payment_audit_plan',
  'fi_resident_income_payment_order',
  'fi_resident_income_payment_order_bill',
  'fi_resident_income_payment_order_version',
  'fi_resident_income_payment_async_operation_log',
  'selection_session',
  Tasks.text,
];

describe('lock release: no other effects', () => {
  let world: Payments;
  before(async () => {
    world = await openPayments({ combineStages: true });
    // A paid bill and a published order that no release below is about.
    const others = await publish();
    await payFirstBill(others);
    await world.drain(others.roofs.partnerOrgId);
  });
  after(() => world.close());

  interface Published {
    readonly roofs: PayableRoofs;
    readonly submit: OpenSubmit;
  }

  async function publish(): Promise<Published> {
    const roofs = await makePayableRoofs(world);
    const submit = await submitAll(world, roofs);
    await world.drain(roofs.partnerOrgId);
    return { roofs, submit };
  }

  /** Records a payment, and does all the work that follows except the release. */
  async function payFirstBill({ roofs, submit }: Published): Promise<void> {
    await approvePublished(world, submit);
    const [lock] = await locksOf(world.store, submit.orderId);
    await ask(world, `/payment-orders/${submit.orderId}/payment-results`, {
      paymentOrderVersionId: submit.versionId,
      results: [
        {
          eventId: `paid-${submit.orderId}`,
          outcome: 'PAID',
          orderBillId: lock!.orderBillId,
          amount: '110.00',
          paidTime: '2026-02-01T08:00:00Z',
        },
      ],
    });
    for (const stage of ['account-shard', 'bill-snapshot'] as const)
      await world.turn(stage, roofs.partnerOrgId);
  }

  /** For each reason, a function that creates an order with a waiting release of this reason. */
  const releases: Record<string, () => Promise<Published>> = {
    PAYMENT_SUCCESS: async () => {
      const made = await publish();
      await payFirstBill(made);
      return made;
    },
    ORDER_VOID: async () => {
      const made = await publish();
      await ask(world, `/payment-orders/${made.submit.orderId}/void`, { reason: 'wrong account' });
      return made;
    },
    SUBMIT_CANCEL: async () => {
      const roofs = await makePayableRoofs(world);
      const submit = await submitAll(world, roofs);
      // The first step of the submit reserves the bills.
      await world.step('payment-submit', roofs.partnerOrgId);
      await ask(world, `/payment-sessions/${submit.sessionId}/cancel`);
      return { roofs, submit };
    },
  };

  for (const [reason, arrange] of Object.entries(releases))
    it(`LCK-21 ${reason} changes no bill, difference, amount, payment, audit, account or snapshot, and requests no such change`, async () => {
      const { roofs, submit } = await arrange();
      const { store } = world;
      const key = `LOCK\\_RELEASE:${submit.versionId}:${reason}%`;
      const { taskCode: code } = await getTask(store, { businessKey: sql`LIKE ${key}` });
      const held = (await locksOf(store, submit.orderId)).map((lock) => lock.id);
      const before = await everythingBut(code);
      for (const table of FILLED) expect(before[table], table).to.not.deep.equal([]);

      await world.turn('lock-release', roofs.partnerOrgId);
      const { status, result } = await readTask(store, code);
      const released = (await lockStatuses(store, held)).filter((one) => one === 'RELEASED').length;
      expect([status, (result as { releasedCount: number }).releasedCount]).to.deep.equal([
        TaskStatus.SUCCESS,
        released,
      ]);
      expect(released).to.be.greaterThan(0);
      expect(await everythingBut(code)).to.deep.equal(before);
    });

  describe('at a station whose bills a release frees', () => {
    /** Voids the order. The release succeeds while the account stage stands, and leaves it the rest. */
    async function release(home: Household, { orderId }: OpenSubmit): Promise<void> {
      const { store } = world;
      await ask(world, `/payment-orders/${orderId}/void`, { reason: 'wrong account' });
      const before = await everythingBut('');
      await world.turn('lock-release', home.partnerOrgId);
      const after = await everythingBut('');
      const changed = Object.keys(after).filter((table) => !isDeepStrictEqual(after[table], before[table]));
      expect(changed.filter((table) => ![Tasks.text, 'station_guard'].includes(table))).to.deep.equal([]);
      const locks = (await locksOf(store, orderId)).map((lock) => lock.id);
      expect((await lockStatuses(store, locks)).filter((one) => one !== 'RELEASED')).to.deep.equal([]);
      const { partnerOrgId } = home;
      expect(
        await listTasks(store, { partnerOrgId, stage: 'account-shard', status: TaskStatus.PENDING }),
      ).to.have.length(1);
      const refusal = await submitAll(world, { partnerOrgId, months: [monthOf(8)] }).catch(String);
      expect(refusal, 'selected before the refresh').to.contain('NOTHING_CHOSEN');
      const { items } = (await world.plane.ask('GET', `/partner-bills?partnerOrgId=${partnerOrgId}`)).body;
      const august = items.find(({ billYearMonth }) => billYearMonth === monthOf(8));
      expect(august!.obstacles).to.deep.equal(['WORK_UNDER_WAY']);
      await home.drain();
    }

    it('LCK-21 with proposals, the account stage checks them again', async () => {
      const home = await makeHousehold(world, { paymentBasis: 'PROPOSAL' });
      await home.setOurRents({ 7: 100, 8: 100 });
      await home.push({ 8: [100, 200] });
      await home.judge([8]);
      const order = await home.order(8);
      await home.push({ 7: [100, 100] });
      await home.judge([7]);
      expect(await home.states()).to.deep.equal(['PRE_RENT_FAILED', 200]);
      await release(home, order);
      expect(await home.states()).to.deep.equal([100, 'PRE_RENT_FAILED']);
    });

    it('LCK-21 HIS-4 after a change of company, the account stage moves the month', async () => {
      const home = await makeHousehold(world, {});
      await home.receive({ 7: [100, null], 8: [100, null] });
      const order = await home.order(8);
      const { projectCompanyId } = await ask(world, '/project-companies', { projectCompanyName: '新公司' });
      const change = {
        subject: 'COMPANY',
        action: 'NEW',
        fromMonth: monthOf(7),
        projectCompanyId,
        reason: 'Contract',
      };
      await ask(world, `/own-stations/${home.mapping.platformStationId}/history`, change);
      await home.drain();
      const countMoved = async () =>
        (await world.plane.ask('GET', `/differences?projectCompanyId=${projectCompanyId}`)).body.items.length;
      expect(await countMoved()).to.equal(1);
      await release(home, order);
      expect(await countMoved()).to.equal(2);
    });
  });

  /** Reads all rows, except this task and the tables that a release may change. */
  async function everythingBut(taskCode: string): Promise<Record<string, unknown[]>> {
    const tables = await world.store.many(
      sql`SELECT table_name ${AS.text('name')} FROM information_schema.tables
           WHERE table_schema = DATABASE() AND table_type = 'BASE TABLE' ORDER BY table_name`,
    );
    const rows: Record<string, unknown[]> = {};
    for (const { name } of tables) {
      if (CHANGEABLE_TABLES.includes(name)) continue;
      const own = name === Tasks.text ? sql`WHERE ${Tasks.taskCode} <> ${taskCode}` : sql``;
      const found = await world.store.many(sql`SELECT * FROM ${plain(name)} ${own}`);
      rows[name] = found.toSorted((one, other) => (JSON.stringify(one) < JSON.stringify(other) ? -1 : 1));
    }
    return rows;
  }
});
