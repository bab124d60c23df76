/**
 * Missing snapshots are created when a session is opened or an operator requests them, never by a refresh (PAY-1,
 * SNP-3).
 *
 * Each test has a new partner with three stations and one verified bill each. The bills were refreshed, but have no
 * snapshots. Each bill has 110.00 to pay (rent 120.00 - deduction 10.00). `world.turn` runs the due work of a stage.
 * Each station has one snapshot task, `BDS:<partner id>:<platform station id>`, which every refresh renews. A month's
 * missing snapshots are created by a task of their own.
 */

import { expect } from 'chai';
import {
  planSnapshotRequests,
  submitSnapshotRequests,
} from '../../../src/actions/ledger/request-snapshots.ts';
import { Place } from '../../../src/domain/pushes/place.ts';
import { snapshotTaskCode } from '../../../src/domain/tasks/task-codes.ts';
import { BillSnapshot } from '../../../src/store/entities/difference.ts';
import { Push, PushedRowPlace } from '../../../src/store/entities/push.ts';
import { alias, pick, sql } from '../../../src/store/statement.ts';
import { Differences, Snapshots } from '../../support/database/tables.ts';
import { getTask, listTasks } from '../../support/engine/tasks.ts';
import { insertRows } from '../../support/rows/factory.ts';
import {
  ask,
  JANUARY,
  makePayableRoofs,
  openPayments,
  type PayableRoofs,
  type Payments,
} from '../../support/worlds/payments.ts';
import { makeStagedPartner } from '../../support/worlds/stages.ts';

const push = alias(Push, 'p');
const snapshot = alias(BillSnapshot, 's');
const rowPlace = alias(PushedRowPlace, 'w');

describe('payment: missing snapshots', () => {
  let world: Payments;
  let roofs: PayableRoofs;
  before(async () => {
    world = await openPayments();
  });
  after(() => world.close());
  beforeEach(async () => {
    roofs = await makePayableRoofs(world, { stations: 3 });
  });

  /** Returns the partner's snapshots, each with the mode of the task that wrote it. */
  const snapshots = async () => {
    const rows = await world.store.many<{
      status: string;
      payable: string;
      billId: string;
      taskId: string;
    }>(sql`SELECT ${snapshot.paymentStatus.as('status')}, ${snapshot.currentPayable.as('payable')},
               ${snapshot.partnerBillId.as('billId')}, ${snapshot.taskId.as('taskId')}
          FROM ${snapshot}
         WHERE ${snapshot.partnerOrgId} = ${roofs.partnerOrgId} ORDER BY ${snapshot.platformStationId}`);
    const tasks = await listTasks<{ mode: string }>(world.store, { id: rows.map(({ taskId }) => taskId) });
    return rows.map(({ taskId, ...row }) => ({
      ...row,
      mode: tasks.find(({ id }) => id === taskId)?.taskData.mode ?? null,
    }));
  };

  /** Requests the creation in the first station's own task, as earlier releases did. */
  const requestForStation = (months: readonly string[]) =>
    world.store.transaction('prepare data', async (tx) => {
      const { platformStationId } = roofs.bills[0]!;
      const request = {
        partnerOrgId: roofs.partnerOrgId,
        platformStationId,
        months,
        source: 'TEST',
        mode: 'CREATE' as const,
      };
      await submitSnapshotRequests(tx, await planSnapshotRequests(tx, [request]));
    });

  it('SNP-3 a refresh creates no snapshots', async () => {
    expect(await snapshots()).to.deep.equal([]);
  });

  it('PAY-1 SNP-3 opening a selection creates the snapshots of its months', async () => {
    const session = await ask(world, '/payment-sessions', {
      partnerOrgId: roofs.partnerOrgId,
      months: [JANUARY],
    });
    // `snapshotStations` counts the stations for which snapshots were requested.
    expect([session.missingSnapshots, session.snapshotStations]).to.deep.equal([3, 3]);
    await world.turn('bill-snapshot', roofs.partnerOrgId);
    expect(await snapshots()).to.deep.equal(
      roofs.bills.map(({ partnerBillId }) => ({
        status: 'PAYABLE',
        payable: '110.00',
        billId: partnerBillId,
        mode: 'CREATE_MONTH',
      })),
    );
    const { body } = await world.plane.ask('GET', `/payment-sessions/${session.id}`);
    expect(body.missingSnapshots).to.equal(0);
  });

  it('SNP-3 an operator can request missing snapshots; existing ones are not requested again', async () => {
    const body = { partnerOrgId: roofs.partnerOrgId, months: [JANUARY], mode: 'CREATE' };
    expect((await ask(world, '/snapshots', body)).stations).to.equal(3);
    await world.turn('bill-snapshot', roofs.partnerOrgId);
    expect(await snapshots()).to.have.length(3);
    expect((await ask(world, '/snapshots', body)).stations).to.equal(0);
  });

  it('PAY-1 SNP-1 a station with a cancelled snapshot task does not affect other stations of its partner', async () => {
    const { partnerOrgId, bills } = roofs;
    await requestForStation([JANUARY]);
    const code = snapshotTaskCode(partnerOrgId, bills[0]!.platformStationId);
    await ask(world, `/tasks/${code}/cancel`, { reason: 'never again' });
    const session = await ask(world, '/payment-sessions', { partnerOrgId, months: [JANUARY] });
    expect([session.missingSnapshots, session.snapshotStations]).to.deep.equal([2, 2]);
    await world.turn('bill-snapshot', partnerOrgId);
    expect((await snapshots()).map(({ billId }) => billId)).to.deep.equal(
      bills.slice(1).map(({ partnerBillId }) => partnerBillId),
    );
  });

  it('SNP-3 each month has one task, and the selection shows how many snapshots are left after each step', async () => {
    const { partnerOrgId } = await makeStagedPartner(world.store);
    const months = Array.from({ length: 12 }, (_, at) => `2025-${String(at + 1).padStart(2, '0')}`);
    // 100 stations × 12 months are more than the 1,000 of a step, so each month gets 84 in the first.
    const stations = Array.from({ length: 100 }, (_, at) => `${partnerOrgId}${100_000 + at}`);
    const rows = stations.flatMap((station_id) =>
      months.map((share_month) => ({
        partner_org_id: partnerOrgId,
        station_id,
        share_month,
        project_company_id: '1',
        status: 'PARTNER_ONLY',
      })),
    );
    await insertRows(world.store, Differences, rows);
    const session = await ask(world, '/payment-sessions', { partnerOrgId, months });
    expect([session.missingSnapshots, session.snapshotStations]).to.deep.equal([1200, 100]);
    expect(await listTasks(world.store, { partnerOrgId, stage: 'bill-snapshot' })).to.have.length(12);
    const left = async () =>
      (await world.plane.ask('GET', `/payment-sessions/${session.id}`)).body.missingSnapshots;
    await world.step('bill-snapshot', partnerOrgId);
    expect(await left()).to.equal(12 * 16);
    await world.turn('bill-snapshot', partnerOrgId);
    expect(await left()).to.equal(0);
    expect((await ask(world, '/snapshots', { partnerOrgId, months, mode: 'CREATE' })).stations).to.equal(0);
  });

  it('SNP-1 SNP-3 a station’s own task that was asked to create snapshots runs in one batch with that of its month', async () => {
    await requestForStation([JANUARY]);
    const { taskData } = await getTask<{ mode: string; createMonths: string[] }>(world.store, {
      taskCode: snapshotTaskCode(roofs.partnerOrgId, roofs.bills[0]!.platformStationId),
    });
    expect([taskData.mode, taskData.createMonths]).to.deep.equal(['CREATE', [JANUARY]]);
    await ask(world, '/snapshots', { partnerOrgId: roofs.partnerOrgId, months: [JANUARY], mode: 'CREATE' });
    await world.step('bill-snapshot', roofs.partnerOrgId);
    expect((await snapshots()).map(({ mode, payable }) => [mode, payable])).to.deep.equal([
      ['CREATE', '110.00'],
      ['CREATE_MONTH', '110.00'],
      ['CREATE_MONTH', '110.00'],
    ]);
  });

  it('SNP-3 after a task has created snapshots, it refreshes them', async () => {
    await requestForStation([JANUARY]);
    await world.turn('bill-snapshot', roofs.partnerOrgId);
    // If the task were still in the mode CREATE, the refresh after the verdict would bring a snapshot back.
    await world.store.change(
      sql`DELETE FROM ${Snapshots} WHERE ${Snapshots.partnerOrgId} = ${roofs.partnerOrgId}`,
    );
    const { partnerBillId, acceptNo } = roofs.bills[0]!;
    await ask(world, '/verifications', {
      partnerBillId,
      acceptNo,
      partnerQueryStatus: 'UNQUALIFIED',
      reason: 'wrong roof',
    });
    await world.drain(roofs.partnerOrgId);
    expect(await snapshots()).to.deep.equal([]);
  });

  it('DEC-21 a row without a snapshot stays at NO_SNAPSHOT if a snapshot is created later', async () => {
    const places = () =>
      world.store.many(
        sql`SELECT ${pick(rowPlace, 'place')} FROM ${rowPlace} JOIN ${push} ON ${push.pushId} = ${rowPlace.pushId}
             WHERE ${push.partnerOrgId} = ${roofs.partnerOrgId} ORDER BY ${rowPlace.rowNo}`,
      );
    const stays = Array(3).fill({ place: Place.NO_SNAPSHOT });
    expect(await places()).to.deep.equal(stays);
    await ask(world, '/snapshots', { partnerOrgId: roofs.partnerOrgId, months: [JANUARY], mode: 'CREATE' });
    await world.turn('bill-snapshot', roofs.partnerOrgId);
    expect(await places()).to.deep.equal(stays);
  });

  it('SNP-3 an unknown partner, or another mode, is refused', async () => {
    const asked = (body: object) => world.plane.ask('POST', '/snapshots', body);
    expect((await asked({ partnerOrgId: '999999', months: [JANUARY], mode: 'CREATE' })).status).to.equal(404);
    expect((await asked({ partnerOrgId: '1', months: [JANUARY], mode: 'REFRESH' })).status).to.equal(400);
  });
});
