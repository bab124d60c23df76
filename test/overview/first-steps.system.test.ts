/** The steps to the first signed month, as the API reports them. */
import { expect } from 'chai';
import { approveAccounts } from '../../src/actions/payees/decide-accounts.ts';
import { ACCOUNT_WARNINGS } from '../../src/domain/payees/bank-account.ts';
import { BANK_PRESETS } from '../../src/domain/payments/lists/bank-presets.ts';
import { saveSignOff } from '../../src/store/bank/accounts.ts';
import { sql } from '../../src/store/statement.ts';
import { type ControlPlane, startControlPlane } from '../support/api/control-plane.ts';
import { addUser } from '../support/api/users.ts';
import { openTestStore, type TestStore } from '../support/database/database.ts';
import { countRowsRead } from '../support/database/rows-read.ts';
import { Users } from '../support/database/tables.ts';
import { makeEngine } from '../support/engine/engine.ts';
import { makeMapping, makePartner, makePropStation } from '../support/rows/factory.ts';
import { givePayees, givePayingAccounts } from '../support/rows/payees.ts';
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

  it('CON-13 a step is done only when a payment can build on it, and without paying accounts the first payment ends the steps', async () => {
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

  it('CON-13 with payees, the steps include the accounts, and end with the first sign-off', async () => {
    const { store } = database;
    await makePartner(store, { pays_to_payees: 1 });
    const addCompany = async (projectCompanyName: string): Promise<string> =>
      (await plane.ask('POST', '/project-companies', { projectCompanyName })).body.projectCompanyId;
    const companies = [await addCompany('甲'), await addCompany('乙')] as const;
    await givePayees(store, [await makePropStation(store)]);
    const [first] = await givePayingAccounts(store, [companies[0]], { isWaiting: true });
    expect(await doneSteps()).to.deep.equal(['PARTNER', 'PAYEES']);

    await givePayingAccounts(store, [companies[1]]);
    expect((await read()).payingAccountId).to.equal(first!.id);
    await plane.ask('PUT', `/bank-accounts/${first!.id}/template`, { ...BANK_PRESETS.CCB, isOfBank: true });
    expect(await doneSteps()).to.deep.equal(['PARTNER', 'PAYEES', 'PAYING_ACCOUNTS', 'TEMPLATES']);
    await approveAccounts(store, [{ id: first!.id, acceptedWarnings: ACCOUNT_WARNINGS }], {
      actor: 'Zhou',
      reason: null,
    });
    expect(await doneSteps()).to.include('ACCOUNT_APPROVAL');

    const submit = await makeSubmit(store, { order: { current_publish_version: '1' } });
    const { orderBillId } = await makeBillWithLock(store, submit);
    await makeFact(store, orderBillId, await makeEvent(store, submit, 'PAYMENT_RESULT', {}), '100.00');
    expect((await read()).steps.filter(({ done }: { done: boolean }) => !done)).to.deep.equal([
      { code: 'SIGN_OFF', done: false },
    ]);
    await saveSignOff(store, {
      accountId: first!.id,
      month: '2026-10',
      upToDay: '2026-10-31',
      signerPart: null,
      signedBy: 'Lin',
      reason: null,
    });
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
