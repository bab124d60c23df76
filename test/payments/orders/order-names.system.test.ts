/** An order has the names and the bills that people saw: LST-7 to LST-9. */
import { expect } from 'chai';
import { OrderBillNames } from '../../../src/store/entities/payment-list.ts';
import { upsertPartnerAccounts } from '../../../src/store/ledger/partner-accounts.ts';
import { Migration20261227PaymentLists } from '../../../src/store/migrations/20261227-payment-lists.ts';
import { alias, pick, sql } from '../../../src/store/statement.ts';
import { Mappings, PartnerAccounts, PropStations } from '../../support/database/tables.ts';
import {
  ask,
  FEBRUARY,
  makePayableRoofs,
  openPayments,
  openSession,
  type PayableRoofs,
  type Payments,
  submitAll,
} from '../../support/worlds/payments.ts';
import { acceptPush, bill } from '../../support/worlds/stages.ts';

describe('payment: the names and bills that people saw', () => {
  let world: Payments;
  let roofs: PayableRoofs;

  before(async () => {
    world = await openPayments();
  });
  after(() => world.close());
  beforeEach(async () => {
    roofs = await makePayableRoofs(world, { stations: 2 });
    await world.store.change(sql`UPDATE ${Mappings} SET ${Mappings.householdName} = NULL`);
  });

  const get = async (path: string) => (await world.plane.ask('GET', path)).body;
  /** Accepts a push of the next month for the first station. */
  const accept = (name: string | null) =>
    acceptPush(world.store, roofs.partnerOrgId, [
      { mapping: roofs.mappings[0]!, bills: [bill(FEBRUARY, { household_name: name })] },
    ]);
  const pushName = async (name: string | null) => {
    await accept(name);
    await world.stages.turnsUpTo('bill-snapshot', roofs.partnerOrgId);
  };
  const pushedName = async () => {
    const account = await world.store.one(
      sql`SELECT ${pick(PartnerAccounts, 'householdName')} FROM ${PartnerAccounts}
           WHERE ${PartnerAccounts.partnerOrgId} = ${roofs.partnerOrgId}
             AND ${PartnerAccounts.partnerStationNo} = ${roofs.mappings[0]!.partnerStationNo}`,
    );
    return account.householdName;
  };
  const publish = async (options: Parameters<typeof submitAll>[2] = {}) => {
    const { orderId } = await submitAll(world, roofs, options);
    await world.drain(roofs.partnerOrgId);
    return orderId;
  };
  const firstBill = async (orderId: string) => (await get(`/payment-orders/${orderId}/bills`)).items[0];

  it('LST-7 a later push does not rename a household in an order; a revision takes the new name', async () => {
    await pushName('杨桂英');
    const paymentOrderId = await publish();
    await pushName('李四');
    expect(await firstBill(paymentOrderId)).to.include({
      householdName: '杨桂英',
      partnerHouseholdName: null,
    });
    await publish({ session: { mode: 'REVISE', paymentOrderId }, selection: { orderBills: true } });
    expect(await firstBill(paymentOrderId)).to.include({ householdName: '李四', kept: true });
  });

  it('LST-7 the migration gives existing orders the names that they show, and can be repeated', async () => {
    await pushName('杨桂英');
    const orderId = await publish();
    await world.store.change(sql`DELETE FROM ${alias(OrderBillNames)}`);
    const { em } = world.store.orm;
    for (let run = 0; run < 2; run++) await new Migration20261227PaymentLists(em.getDriver(), em.config).up();
    await pushName('李四');
    expect(await firstBill(orderId)).to.include({ householdName: '杨桂英' });
  });

  it('LST-8 a push without a name keeps the last one, in whatever order the pushes are written', async () => {
    await pushName('杨桂英');
    for (const name of [null, ' ']) await pushName(name);
    expect(await pushedName()).to.equal('杨桂英');
    const pushes = [await accept('王五'), await accept('李四'), await accept(null)];
    for (const { pushId } of pushes.toReversed())
      await upsertPartnerAccounts(world.store, [{ pushId, firstRowNo: 0, lastRowNo: 1 }]);
    expect(await pushedName()).to.equal('李四');
  });

  it('LST-8 our station’s name comes first, and the order shows the partner’s other name', async () => {
    await world.store.change(
      sql`UPDATE ${PropStations} SET ${PropStations.householdName} = '杨桂英'
           WHERE ${PropStations.id} = ${roofs.mappings[0]!.platformStationId}`,
    );
    await pushName('李四');
    const orderId = await publish();
    expect(await get(`/payment-orders/${orderId}`)).to.include({ otherNameCount: 1 });
    const { items } = await get(`/payment-orders/${orderId}/bills?otherName=true`);
    expect(items).to.have.length(1);
    expect(items[0]).to.include({ householdName: '杨桂英', partnerHouseholdName: '李四' });
  });

  it('LST-9 a submit that names another count or amount is refused, and makes no order', async () => {
    const path = `/payment-sessions/${(await openSession(world, roofs)).id}`;
    const seen = await ask(world, `${path}/bills`, { partnerBillIds: [roofs.bills[0]!.partnerBillId] });
    expect(seen.toSubmit).to.deep.equal({ billCount: 1, amount: '110.00' });
    await ask(world, `${path}/bills`, {});
    for (const expected of [
      seen.toSubmit,
      { billCount: 2, amount: '219.99' },
      { billCount: 1, amount: '220' },
    ]) {
      const { status, body } = await world.plane.ask('POST', `${path}/submit`, { expected });
      expect(status).to.equal(409);
      expect(body).to.include({ code: 'SELECTION_CHANGED', billCount: 2, amount: '220.00' });
    }
    expect(await get(path)).to.include({ status: 'SELECTING', paymentOrderId: null });
    await ask(world, `${path}/submit`, { expected: { billCount: 2, amount: '220' } });
  });
});
