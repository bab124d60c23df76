/**
 * A large import and a large verification, whose turns the test takes one by one. Each has 50 stations with 24 months, in
 * the order of the months. A partner's three slots of the import stage give three parts, of 408, 408 and 384 rows.
 */

import { expect } from 'chai';
import { renewByWorkers } from '../../src/actions/owed/accounts-by-workers.ts';
import { renewAllStale } from '../../src/actions/owed/jobs/renew-accounts.ts';
import { addMonths } from '../../src/domain/month.ts';
import type { Part } from '../../src/domain/tasks/parts.ts';
import { TaskStatus } from '../../src/domain/tasks/task-status.ts';
import { OrderPaidSum } from '../../src/store/entities/order-figures.ts';
import { PaymentOrder, PaymentOrderVersion } from '../../src/store/entities/payment.ts';
import { listStaleStations, requestWalks } from '../../src/store/owed/stale-stations.ts';
import { alias, sql } from '../../src/store/statement.ts';
import { countSlots } from '../../src/store/tasks/parts.ts';
import { BILLS, openOffice, STATIONS } from '../imports/office.ts';
import { decideOrder } from '../support/api/approval.ts';
import { importsOn } from '../support/api/imports.ts';
import { countRows } from '../support/checks/effects.ts';
import { PartnerBills, PlatformBills } from '../support/database/tables.ts';
import { changeTasks, getTask, listTasks, makeTasksDue } from '../support/engine/tasks.ts';
import { until } from '../support/system/rooftally.ts';
import { ask, makePayableRoofs, openPayments, type Payments, submitAll } from '../support/worlds/payments.ts';
import { claim, unclaim } from '../support/worlds/stages.ts';

const NUMBERS = Array.from({ length: 50 }, (_, at) => 101 + at);
const MONTHS = Array.from({ length: 24 }, (_, at) => addMonths('2024-01', at));
const { PENDING, SUCCESS, FAILED, CANCELLED } = TaskStatus;

describe('large work in parts', function () {
  this.timeout(300_000);
  let world: Payments;
  before(async () => {
    world = await openPayments();
  });
  after(() => world.close());

  const partsOf = (whole: string) =>
    listTasks<Part>(world.store, { businessKey: whole, taskCode: sql`<> ${whole}` });
  const statusesOf = async (whole: string) => (await partsOf(whole)).map(({ status }) => status);

  /** Returns when the import is divided. */
  async function startImport() {
    const office = await openOffice(world);
    const { partnerOrgId, imports } = office;
    await office.run('stations', STATIONS, ...NUMBERS.map((no) => `W#${no},户主${no},#公司,#${no},2024-01`));
    const rows = MONTHS.flatMap((month) => NUMBERS.map((no) => `#${no},${month},100`));
    const { id } = await office.check('own-bills', BILLS, ...rows);
    const started = await world.plane.ask('POST', `/imports/${id}/start`, {});
    await world.turn('import', '0');
    return {
      ...office,
      id,
      whole: `IMPORT:${id}`,
      show: () => imports.show(id),
      finish: () => imports.drain(started),
      countBills: () =>
        countRows(
          world.store,
          sql`${PlatformBills} WHERE ${PlatformBills.partnerOrgId} = ${partnerOrgId} AND ${PlatformBills.delFlag} = 0`,
        ),
    };
  }

  it('ENG-23 IMP-4 parts run in the slots of their partner and add to the progress; only the import’s own task ends it', async () => {
    const { whole, partnerOrgId, show, countBills } = await startImport();
    expect((await partsOf(whole)).map((one) => [one.partnerOrgId, one.taskData.rowNos.length])).to.deep.equal(
      [408, 408, 384].map((rows) => [partnerOrgId, rows]),
    );
    await world.step('import', partnerOrgId);
    expect(await show()).to.deep.include({ state: 'RUNNING', pendingRows: 792 });
    await makeTasksDue(world.store, { taskCode: whole });
    await world.turn('import', '0');
    expect(await countBills()).to.equal(408);
    for (const _ of [1, 2]) await world.step('import', partnerOrgId);
    expect(await show()).to.deep.include({ state: 'RUNNING', pendingRows: 0 });
    await world.turn('import', '0');
    expect([(await show()).state, await countBills()]).to.deep.equal(['DONE', 1_200]);
  });

  it('ENG-5 an operator chooses how many files are checked at once', async () => {
    const { check } = await openOffice(world);
    const countAfterUpload = async (sharedSlots: object) => {
      world.store.sharedSlots = sharedSlots;
      await check('own-bills', BILLS, '#1,2024-01,100');
      return countSlots(world.store, { stage: 'import', partnerOrgId: '0' });
    };
    expect([await countAfterUpload({ import: 8 }), await countAfterUpload({})]).to.deep.equal([8, 3]);
  });

  it('ENG-23 ENG-14 UND-6 a stop waits for the part that runs, and no part writes after it; the undo takes back what was written', async () => {
    const { id, whole, partnerOrgId, show, countBills, undo } = await startImport();
    await world.step('import', partnerOrgId);
    const cancel = await world.plane.ask('POST', `/tasks/${whole}/cancel`, { reason: 'Wrong file' });
    expect(cancel.status).to.equal(409);
    const running = await claim(world.stages, 'import', partnerOrgId);
    await ask(world, `/imports/${id}/stop`, {});
    await world.turn('import', '0');
    expect((await show()).state).to.equal('RUNNING');
    await unclaim(world.store, running);
    for (const lane of [partnerOrgId, partnerOrgId, '0']) await world.step('import', lane);
    expect([(await show()).state, await countBills()]).to.deep.equal(['STOPPED', 408]);
    await undo({ id });
    expect([(await show()).state, await countBills()]).to.deep.equal(['DONE', 0]);
  });

  it('ENG-23 ENG-14 an import that was stopped divides its rest anew', async () => {
    const { id, whole, partnerOrgId, finish, countBills } = await startImport();
    await ask(world, `/imports/${id}/stop`, {});
    for (const lane of ['0', partnerOrgId, partnerOrgId, partnerOrgId]) await world.step('import', lane);
    expect(await countBills()).to.equal(0);
    await ask(world, `/imports/${id}/resume`, {});
    expect([(await finish()).state, await countBills()]).to.deep.equal(['DONE', 1_200]);
    expect(await statusesOf(whole)).to.deep.equal(Array(6).fill(SUCCESS));
  });

  it('ENG-23 the import itself writes the rows of a part that has failed, and of a partner that is paused', async () => {
    const { whole, partnerOrgId, finish, countBills } = await startImport();
    await world.step('import', partnerOrgId);
    await changeTasks(world.store, { id: (await partsOf(whole))[1]!.id }, { status: FAILED, retryCount: 8 });
    await ask(world, `/partners/${partnerOrgId}/pause`, { reason: 'Audit' });
    await makeTasksDue(world.store, { taskCode: whole });
    expect([(await finish()).state, await countBills()]).to.deep.equal(['DONE', 1_200]);
    expect(await statusesOf(whole)).to.deep.equal([SUCCESS, CANCELLED, CANCELLED]);
  });

  it('ENG-23 an earlier release finds no import in a part, and parts wait while a worker has the import’s own task', async () => {
    const { whole, partnerOrgId, finish, countBills } = await startImport();
    expect((await partsOf(whole))[0]!.taskData).to.have.all.keys('whole', 'rowNos');
    await makeTasksDue(world.store, { taskCode: whole });
    const running = await claim(world.stages, 'import', '0');
    await world.step('import', partnerOrgId);
    expect([await countBills(), await statusesOf(whole)]).to.deep.equal([0, [PENDING, PENDING, PENDING]]);
    await unclaim(world.store, running);
    await makeTasksDue(world.store, { businessKey: whole });
    expect([(await finish()).state, await countBills()]).to.deep.equal(['DONE', 1_200]);
  });

  it('ENG-23 ORD-1 a paid bill is released while parts share its order, and the last release adds up their payments', async () => {
    const { store } = world;
    const roofs = await makePayableRoofs(world, { stations: 2, months: MONTHS.slice(0, 1) });
    const { orderId, versionId: paymentOrderVersionId } = await submitAll(world, roofs);
    await world.drain(roofs.partnerOrgId);
    const path = `/payment-orders/${orderId}`;
    await decideOrder(world, path, {
      paymentOrderVersionId,
      eventId: 'audit',
      result: 'APPROVED',
    });
    const paidSum = alias(OrderPaidSum);
    const ofOrder = sql`${paidSum} WHERE ${paidSum.paymentOrderId} = ${orderId}`;
    for (const bill of (await world.plane.ask('GET', `${path}/bills`)).body.items) {
      const file = `合作方站号,账期,金额,付款结果\n${bill.partnerStationNo},${bill.billYearMonth},${bill.amount},成功`;
      await importsOn(world.plane, world.engine).run(`kind=results&order=${orderId}`, file);
    }
    // A part would have left the sum as it was.
    await store.change(sql`DELETE FROM ${ofOrder}`);
    const show = async () => [
      (await world.plane.ask('GET', path)).body.locks,
      await countRows(store, ofOrder),
    ];
    await store.transaction('test', async (tx) => {
      await tx.share(PaymentOrderVersion, paymentOrderVersionId);
      await tx.share(PaymentOrder, orderId);
      await world.step('lock-release', roofs.partnerOrgId);
    });
    expect(await show()).to.deep.equal([{ held: 1, released: 1 }, 0]);
    await world.step('lock-release', roofs.partnerOrgId);
    expect(await show()).to.deep.equal([{ held: 0, released: 2 }, 1]);
  });

  /** Returns when the scheduler has made its task */
  async function requestAccounts() {
    const { run, partnerOrgId } = await openOffice(world);
    await renewAllStale(world.store);
    const numbers = Array.from({ length: 1_200 }, (_, at) => 1_001 + at);
    await run('stations', STATIONS, ...numbers.map((no) => `W#${no},户主${no},#公司,#${no},2024-01`));
    await run('own-bills', BILLS, ...numbers.map((no) => `#${no},2024-01,100`));
    const stopping = new AbortController();
    const ended = renewByWorkers(world.store, stopping.signal);
    const [task] = await until('the task', 60_000, async () => {
      const found = await listTasks(world.store, { taskCode: sql`LIKE 'ACCOUNTS:%'`, status: PENDING });
      return found.length > 0 ? found : null;
    });
    const sumOwed = async () =>
      (await world.plane.ask('GET', `/owner-balance-sums?partnerOrgId=${partnerOrgId}`)).body;
    return { whole: task!.taskCode, partnerOrgId, stopping, ended, sumOwed };
  }
  const countMarked = async () => (await listStaleStations(world.store, 2_000)).length;

  it('OWE-8 ENG-23 workers calculate the accounts of many stations, in the slots of their partner, as the scheduler would', async () => {
    const { whole, partnerOrgId, ended, sumOwed } = await requestAccounts();
    await world.turn('bulk-action', '0');
    await world.step('bulk-action', partnerOrgId);
    expect(await countMarked()).to.equal(900);
    while ((await world.turn('bulk-action', partnerOrgId)) === 'MORE');
    await world.turn('bulk-action', '0');
    await ended;
    expect([await countMarked(), await statusesOf(whole)]).to.deep.equal([0, Array(4).fill(SUCCESS)]);
    expect((await getTask(world.store, { taskCode: whole })).taskData).to.deep.equal({ accountsOf: [] });
    const byWorkers = await sumOwed();
    expect(JSON.stringify(byWorkers)).to.include('"120000.00"');
    await requestWalks(world.store, 'TERMS', [partnerOrgId]);
    await renewAllStale(world.store);
    expect(await sumOwed()).to.deep.equal(byWorkers);
  });

  it('OWE-8 a task that the scheduler no longer waits for is cancelled, and its stations stay marked', async () => {
    const { whole, stopping, ended } = await requestAccounts();
    stopping.abort();
    await ended;
    expect([(await getTask(world.store, { taskCode: whole })).status, await countMarked()]).to.deep.equal([
      CANCELLED,
      1_200,
    ]);
  });

  it('ENG-23 BLK-2 BLK-5 a part of a verification leaves out only the bill that fails, and adds to the sums', async () => {
    const { store } = world;
    const { partnerOrgId, bills } = await makePayableRoofs(world, {
      verified: false,
      stations: 50,
      months: MONTHS,
    });
    const { id } = await ask(world, '/bulk-verifications', { partnerOrgId });
    await ask(world, `/bulk-verifications/${id}/start`, { reason: 'The list of two years' });
    const show = async () => (await world.plane.ask('GET', `/bulk-actions/${id}`)).body;
    await world.turn('bulk-action', '0');
    await world.step('bulk-action', partnerOrgId);
    expect(await show()).to.deep.include({ state: 'RUNNING', done: { items: 312, amount: '37440.00' } });
    const isFailing = sql`NEW.${PartnerBills.id} = ${bills.at(-1)!.partnerBillId}`;
    await store.change(sql`CREATE TRIGGER refuse_bill BEFORE UPDATE ON ${PartnerBills} FOR EACH ROW
      IF ${isFailing} THEN SIGNAL SQLSTATE '22000'; END IF`);
    try {
      while ((await world.turn('bulk-action', partnerOrgId)) === 'MORE');
    } finally {
      await store.change(sql`DROP TRIGGER refuse_bill`);
    }
    await world.turn('bulk-action', '0');
    const { state, done, leftOut } = await show();
    expect([state, done.items, leftOut.items]).to.deep.equal(['DONE', 1_199, 1]);
    expect(await statusesOf(`BULK:${id}`)).to.deep.equal(Array(4).fill(SUCCESS));
  });
});
