/** The steps to the first payment, as the API reports them. */
import { expect } from 'chai';
import { sql } from '../../src/store/statement.ts';
import { type ControlPlane, startControlPlane } from '../support/api/control-plane.ts';
import { addUser } from '../support/api/users.ts';
import { openTestStore, type TestStore } from '../support/database/database.ts';
import { countRowsRead } from '../support/database/rows-read.ts';
import { Users } from '../support/database/tables.ts';
import { makeEngine } from '../support/engine/engine.ts';
import { makeMapping, makePartner } from '../support/rows/factory.ts';
import {
  makeBillWithLock,
  makeEvent,
  makeFact,
  makeOrder,
  makeSubmit,
} from '../support/rows/payment-factory.ts';
import { makeRoofs } from '../support/rows/roofs.ts';

describe('overview: the first steps', () => {
  let database: TestStore;
  let plane: ControlPlane;

  beforeEach(async () => {
    database = await openTestStore({}, { isNew: true });
    plane = await startControlPlane({ engine: makeEngine(database.store).engine });
  });
  afterEach(async () => {
    await plane.close();
    await database.drop();
  });

  const read = async () => (await plane.ask('GET', '/first-steps')).body;
  const doneSteps = async (): Promise<string[]> =>
    (await read()).steps.flatMap(({ code, done }: { code: string; done: boolean }) => (done ? [code] : []));

  it('CON-13 a step is done only when a payment can build on it, and the first payment ends the steps', async () => {
    const { store } = database;
    await addUser(store, 'Lin', ['admin', 'clerk']);
    await addUser(store, 'Zhou', ['operator']);
    const left = await addUser(store, 'Wu', ['clerk']);
    await store.change(sql`UPDATE ${Users} SET ${Users.disabledTime} = NOW(3) WHERE ${Users.id} = ${left}`);
    const unpaid = await makePartner(store, { payment_flow: null });
    await makeMapping(store, unpaid.partnerOrgId, { platform_station_id: null });
    await makeOrder(store, { order_status: 'VOID', current_publish_version: '1', audit_status: 'APPROVED' });
    expect(await doneSteps()).to.deep.equal([]);
    expect(await read()).to.include({ partnerOrgId: unpaid.partnerOrgId, paymentOrderId: null });

    await addUser(store, 'Chen', ['clerk']);
    const { partner } = await makeRoofs(store, { stations: 1, months: ['2026-10'] });
    const submit = await makeSubmit(store, { order: { current_publish_version: '1' } });
    expect(await doneSteps()).to.deep.equal(['SECOND_CLERK', 'PARTNER', 'STATIONS', 'OWN_BILLS', 'ORDER']);
    expect(await read()).to.include({ partnerOrgId: partner.partnerOrgId, paymentOrderId: submit.orderId });

    const { orderBillId } = await makeBillWithLock(store, submit);
    await makeFact(store, orderBillId, await makeEvent(store, submit, 'PAYMENT_RESULT', {}), '100.00');
    expect((await read()).steps).to.deep.equal([]);
  });

  it('CON-13 the answer reads a few rows, however many stations and bills there are', async () => {
    const { store } = database;
    await makeRoofs(store, { stations: 2_000, months: ['2026-10'], snapshots: false });
    await read();
    const before = await countRowsRead(store);
    expect(await doneSteps()).to.include.members(['STATIONS', 'OWN_BILLS']);
    // Reading the counters also counts some hundred rows.
    expect((await countRowsRead(store)) - before).to.be.below(1_500);
  });
});
