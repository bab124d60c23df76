/**
 * How a clerk selects bills for a payment order: candidates with reasons, sums, and one action for many bills.
 *
 * `makePayableRoofs` creates a partner with verified bills of which nothing is paid yet: by default two stations with one
 * bill each for January 2026. Each bill has 110.00 to pay (rent 120.00 - deduction 10.00). `roofs.bills` is ordered by
 * station and month. No worker runs by itself: `world.drain` runs all due work of submits, releases, accounts and
 * snapshots.
 */

import { expect } from 'chai';
import { sql } from '../../../src/store/statement.ts';
import { ADMIN_TOKEN } from '../../support/api/control-plane.ts';
import { addUser, signedInAs } from '../../support/api/users.ts';
import { Snapshots } from '../../support/database/tables.ts';
import { makePartner } from '../../support/rows/factory.ts';
import { makeBillWithLock, makeSubmit } from '../../support/rows/payment-factory.ts';
import {
  ask,
  FEBRUARY,
  JANUARY,
  makePayableRoofs,
  openPayments,
  openSession,
  type PayableRoofs,
  type Payments,
  submitAll,
  verify,
} from '../../support/worlds/payments.ts';

describe('payment: selecting bills', () => {
  let world: Payments;
  before(async () => {
    world = await openPayments();
  });
  after(() => world.close());

  const get = async (path: string) => {
    const { status, text, body } = await world.plane.ask('GET', path);
    expect(status, text).to.equal(200);
    return body;
  };
  /** Changes the selection. Without `change` the bills replace it, and without a filter all payable bills are meant. */
  const select = (sessionId: string, body: object) =>
    ask(world, `/payment-sessions/${sessionId}/bills`, body);
  /** Stores a list of the stations with these indexes, and returns its id for use as a filter. */
  const makeStationList = async (roofs: PayableRoofs, indexes: readonly number[]) =>
    (
      await ask(world, '/station-selections', {
        text: indexes.map((index) => roofs.mappings[index]!.partnerStationNo).join('\n'),
      })
    ).stationSelection;

  it('PAY-9 bills that have not reached their snapshot are counted, although they cannot be listed', async () => {
    const roofs = await makePayableRoofs(world, { stations: 4 });
    const { id } = await openSession(world, roofs);
    await world.store.change(
      sql`UPDATE ${Snapshots} SET ${Snapshots.partnerBillId} = NULL
           WHERE ${Snapshots.platformStationId} IN (${roofs.mappings.slice(0, 3).map((mapping) => mapping.platformStationId)})`,
    );
    const totals = `/payment-sessions/${id}/candidate-totals`;
    expect(await get(totals)).to.include({ unfinishedBills: 3 });
    const some = await makeStationList(roofs, [1, 2, 3]);
    expect(await get(`${totals}?stationSelection=${some}`)).to.include({ unfinishedBills: 2 });
  });

  it('PAY-9 CON-4 each bill of the months is listed with its payable amount, or with the reason and the order that holds it', async () => {
    // Another order holds bill 0, bills 1 and 2 can be paid, and bill 3 is not verified.
    const roofs = await makePayableRoofs(world, { stations: 4, verified: false });
    await verify(world, roofs.bills.slice(0, 3));
    const holder = await submitAll(world, roofs, {
      selection: { partnerBillIds: [roofs.bills[0]!.partnerBillId] },
    });
    await world.drain(roofs.partnerOrgId);
    const { id } = await openSession(world, roofs);
    const { items } = await get(`/payment-sessions/${id}/candidates`);
    const byBill = new Map(items.map((item: { partnerBillId: string }) => [item.partnerBillId, item]));
    const reasons = roofs.bills.map(
      (bill) => (byBill.get(bill.partnerBillId) as { obstacles: string[] }).obstacles[0] ?? null,
    );
    expect(reasons).to.deep.equal(['LOCKED_BY_ORDER', null, null, 'NOT_VERIFIED']);
    expect(byBill.get(roofs.bills[0]!.partnerBillId)).to.deep.include({ currentPayable: '110.00' });
    const { heldBy } = byBill.get(roofs.bills[0]!.partnerBillId) as { heldBy: { paymentOrderId: string } };
    expect(heldBy.paymentOrderId).to.equal(holder.orderId);
    expect(await get(`/payment-sessions/${id}/candidate-totals`)).to.deep.equal({
      selectable: { bills: 2, amount: '220.00' },
      notPayable: [
        { reason: 'LOCKED_BY_ORDER', bills: 1, amount: '110.00' },
        { reason: 'NOT_VERIFIED', bills: 1, amount: '110.00' },
      ],
      nothingDue: [],
      differingChosen: { bills: 0, amount: '0.00' },
      blockedChosen: 0,
      byObstacle: [
        { obstacle: 'LOCKED_BY_ORDER', bills: 1, amount: '110.00' },
        { obstacle: 'NOT_VERIFIED', bills: 1, amount: '110.00' },
      ],
      known: true,
      outdated: false,
      unfinishedBills: 0,
    });
    for (const [selectable, count] of [
      [true, 2],
      [false, 2],
    ])
      expect((await get(`/payment-sessions/${id}/candidates?selectable=${selectable}`)).items).to.have.length(
        count as number,
      );
  });

  it('PAY-9 the bills are listed in pages, newest month first, each bill once', async () => {
    const roofs = await makePayableRoofs(world, { stations: 3, months: [JANUARY, FEBRUARY] });
    const { id } = await openSession(world, roofs);
    const seen: string[] = [];
    const months: string[] = [];
    // The cursor is empty for the first page, and null after the last one.
    for (let cursor: string | null = ''; cursor !== null;) {
      const page = await get(
        `/payment-sessions/${id}/candidates?limit=2${cursor === '' ? '' : `&cursor=${cursor}`}`,
      );
      for (const item of page.items) {
        seen.push(item.partnerBillId);
        months.push(item.billYearMonth);
      }
      cursor = page.nextCursor;
    }
    expect([...seen].sort()).to.deep.equal(roofs.bills.map((bill) => bill.partnerBillId).sort());
    expect(months).to.deep.equal([FEBRUARY, FEBRUARY, FEBRUARY, JANUARY, JANUARY, JANUARY]);
  });

  it('PAY-9 bills can be added and removed by filter or one by one, and the selection shows its sum', async () => {
    const roofs = await makePayableRoofs(world, { stations: 3, months: [JANUARY, FEBRUARY] });
    const { id } = await openSession(world, roofs);
    const some = await makeStationList(roofs, [0, 1]);
    // Each step builds on the one before: the request, then the number and the sum of the selected bills.
    const steps: readonly [object, number, string][] = [
      [{ change: 'ADD', stationSelection: some, months: [JANUARY] }, 2, '220.00'],
      [{ change: 'ADD', stationSelection: some }, 4, '440.00'],
      [{ change: 'REMOVE', partnerBillIds: [roofs.bills[0]!.partnerBillId] }, 3, '330.00'],
      [{ change: 'ADD', partnerBillIds: [roofs.bills[0]!.partnerBillId] }, 4, '440.00'],
      [{ change: 'ADD' }, 6, '660.00'],
      [{ change: 'REMOVE', months: [FEBRUARY] }, 3, '330.00'],
      [{ months: [FEBRUARY] }, 3, '330.00'],
    ];
    for (const [body, chosen, amount] of steps)
      expect((await select(id, body)).selection, JSON.stringify(body)).to.deep.include({ chosen, amount });
    const { items } = await get(`/payment-sessions/${id}/bills`);
    expect(items.map((item: { billYearMonth: string }) => item.billYearMonth)).to.deep.equal([
      FEBRUARY,
      FEBRUARY,
      FEBRUARY,
    ]);
    const { items: candidates } = await get(`/payment-sessions/${id}/candidates?billYearMonth=${JANUARY}`);
    expect(candidates.map((item: { chosen: boolean }) => item.chosen)).to.deep.equal([false, false, false]);
  });

  it('PAY-9 PAY-1 DEC-11 totals, lists and removals concern only their own selection, partner, months and stations', async () => {
    const roofs = await makePayableRoofs(world, { months: [JANUARY, FEBRUARY] });
    // Neither another partner of the first station nor a second selection of the same four bills may interfere.
    const platformStationIds = [roofs.bills[0]!.platformStationId];
    await openSession(world, await makePayableRoofs(world, { platformStationIds }));
    const [own, other] = [await openSession(world, roofs), await openSession(world, roofs)];
    for (const { id } of [other, own]) await select(id, {});
    const path = `/payment-sessions/${own.id}`;
    expect(await get(`${path}/candidate-totals?billYearMonth=${JANUARY}`)).to.deep.equal({
      selectable: { bills: 2, amount: '220.00' },
      notPayable: [],
      nothingDue: [],
      differingChosen: { bills: 0, amount: '0.00' },
      blockedChosen: 0,
      byObstacle: [],
      known: true,
      outdated: false,
      unfinishedBills: 0,
    });
    // Remove the second station, then February of the first one.
    await select(own.id, { change: 'REMOVE', stationSelection: await makeStationList(roofs, [1]) });
    const { selection } = await select(own.id, {
      change: 'REMOVE',
      partnerBillIds: [roofs.bills[1]!.partnerBillId],
    });
    expect(selection).to.include({ chosen: 1, amount: '110.00' });
    for (const list of ['bills', 'candidates?chosen=true']) {
      const { items } = await get(`${path}/${list}`);
      expect(items, list).to.have.length(1);
      expect(items[0]).to.include({
        partnerBillId: roofs.bills[0]!.partnerBillId,
        rent: '120.00',
        currentPayable: '110.00',
      });
    }
    const { items } = await get(`${path}/candidates`);
    expect(items.map((item: { chosen: boolean }) => item.chosen)).to.have.members([
      true,
      false,
      false,
      false,
    ]);
    await verify(world, roofs.bills.slice(0, 1), 'UNQUALIFIED');
    expect((await select(own.id, { change: 'REMOVE', unpayable: true })).selection.chosen).to.equal(0);
    expect((await get(`/payment-sessions/${other.id}`)).selection.chosen).to.equal(4);
  });

  it('PAY-11 CON-4 an order and its selection count their held and released bills, and the order lists each lock', async () => {
    const submit = await makeSubmit(world.store, { order: { current_publish_version: '1' } });
    const statuses = ['RESERVED', 'ACTIVE', 'RELEASED'];
    for (const lock_status of statuses)
      await makeBillWithLock(world.store, submit, { lock: { lock_status } });
    // A second version with its own session and one RESERVED lock. It counts for the order, not for the first session.
    const later = await makeSubmit(world.store, {
      orderId: submit.orderId,
      version: { target_data_version: '2' },
    });
    await makeBillWithLock(world.store, later);
    await makePartner(world.store, { partner_org_id: submit.partnerOrgId });
    expect((await get(`/payment-sessions/${submit.sessionId}`)).locks).to.deep.equal({
      held: 2,
      released: 1,
    });
    expect((await get(`/payment-orders/${submit.orderId}`)).locks).to.deep.equal({ held: 3, released: 1 });
    const { items } = await get(`/payment-orders/${submit.orderId}/bills`);
    expect(items.map((item: { lockStatus: string }) => item.lockStatus)).to.deep.equal(statuses);
  });

  it('PAY-9 selected bills that cannot be paid any more are shown, and can be removed together', async () => {
    const roofs = await makePayableRoofs(world, { stations: 3 });
    const { id } = await openSession(world, roofs);
    await select(id, { change: 'ADD' });
    await verify(world, roofs.bills.slice(0, 1), 'UNQUALIFIED');
    const path = `/payment-sessions/${id}/candidates?chosen=true&selectable=false`;
    const { items } = await get(path);
    expect(items.map((item: { obstacles: string[] }) => item.obstacles[0])).to.deep.equal(['UNQUALIFIED']);
    const { selection } = await select(id, { change: 'REMOVE', unpayable: true });
    expect(selection).to.deep.include({ chosen: 2, amount: '220.00' });
    expect((await get(path)).items).to.deep.equal([]);
  });

  it('PAY-9 PAY-11 CON-4 a submit that left out bills lists them with the reason', async () => {
    const roofs = await makePayableRoofs(world, { stations: 2 });
    const submit = await submitAll(world, roofs);
    await verify(world, roofs.bills.slice(0, 1), 'UNQUALIFIED');
    await world.drain(roofs.partnerOrgId);
    const { items } = await get(`/payment-sessions/${submit.sessionId}/bills?dropped=true`);
    // The account refresh that follows the verification is not finished yet.
    expect(items.map((item: { reason: string }) => item.reason)).to.deep.equal(['WORK_UNDER_WAY']);
    const { locks } = await get(`/payment-sessions/${submit.sessionId}`);
    expect(locks).to.deep.equal({ held: 1, released: 0 });
  });

  it('PAY-1 PAY-9 PAY-11 a revision begins with the bills that its order holds', async () => {
    const roofs = await makePayableRoofs(world, { stations: 3 });
    const first = await submitAll(world, roofs, {
      selection: { partnerBillIds: roofs.bills.slice(0, 2).map((bill) => bill.partnerBillId) },
    });
    await world.drain(roofs.partnerOrgId);
    const order = await get(`/payment-orders/${first.orderId}`);
    expect(order).to.deep.include({
      months: [JANUARY],
      paidAmount: '0.00',
      locks: { held: 2, released: 0 },
      openSessionId: null,
    });
    const { id } = await openSession(world, roofs, { mode: 'REVISE', paymentOrderId: first.orderId });
    expect((await get(`/payment-orders/${first.orderId}`)).openSessionId).to.equal(id);
    expect((await select(id, { orderBills: true })).selection).to.deep.include({
      chosen: 2,
      amount: '220.00',
    });
    // Another clerk can neither open a revision in the creator's name, nor change or submit this one.
    const clerk = signedInAs(ADMIN_TOKEN, await addUser(world.store, '王会计', ['clerk']));
    const asAnother = await world.plane.ask(
      'POST',
      '/payment-sessions',
      {
        mode: 'REVISE',
        partnerOrgId: roofs.partnerOrgId,
        months: [JANUARY],
        paymentOrderId: first.orderId,
        creatorUserId: order.creatorUserId,
      },
      { headers: { ...clerk, 'content-type': 'application/json' } },
    );
    expect([asAnother.status, asAnother.body.code]).to.deep.equal([403, 'OTHER_CREATOR']);
    for (const [path, body] of [
      ['bills', { change: 'REMOVE' }],
      ['submit', {}],
    ] as const) {
      const answer = await world.plane.ask('POST', `/payment-sessions/${id}/${path}`, body, {
        headers: { ...clerk, 'content-type': 'application/json' },
      });
      expect([answer.status, answer.body.code], path).to.deep.equal([403, 'OTHER_CREATOR']);
    }
    expect((await get(`/payment-sessions/${id}`)).selection.chosen).to.equal(2);
    // A selection for a new order has no order bills to begin with.
    const fresh = await openSession(world, roofs);
    const { status, body } = await world.plane.ask('POST', `/payment-sessions/${fresh.id}/bills`, {
      orderBills: true,
    });
    expect([status, body.code]).to.deep.equal([422, 'NO_ORDER_BILLS']);
  });
});
