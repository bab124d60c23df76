/** The job that keeps the stored parts up to date. Months are those of 2025. */

import { expect } from 'chai';
import { accountsNotBooks } from '../../src/actions/inspection/checks/accounts-not-books.ts';
import { renewAllStale } from '../../src/actions/owed/jobs/renew-accounts.ts';
import { StationGuard } from '../../src/store/entities/engine.ts';
import { OwedStation, OwedWalk, StoredOpenItem } from '../../src/store/entities/owed.ts';
import { readAccountsState } from '../../src/store/owed/stale-stations.ts';
import { deleteAccounts } from '../../src/store/owed/stored-accounts.ts';
import { alias, insertInto, pick, sql } from '../../src/store/statement.ts';
import type { Store } from '../../src/store/store.ts';
import { lockGuards, platformStationGuard } from '../../src/store/tasks/guards.ts';
import { confirmingWarnings } from '../support/api/confirming.ts';
import { readSurpluses } from '../support/api/overpaid.ts';
import { monthOf } from '../support/worlds/household.ts';
import { type Home, type Office, openOffice, proposing } from './decisions-set-up.ts';

const [guard, item, station] = [alias(StationGuard), alias(StoredOpenItem), alias(OwedStation)];

describe('the stored accounts', () => {
  let office: Office;
  let store: Store;
  let home: Home;
  before(async () => {
    office = await openOffice();
    store = office.world.store;
  });
  after(() => office.world.close());
  beforeEach(async () => {
    home = await office.addHome();
    await home.receive(proposing(0, 0, 300));
  });
  afterEach(() => office.inspect());

  async function stored(): Promise<string[]> {
    const rows = await store.many(
      sql`SELECT ${pick(item, 'billYearMonth', 'reason', 'amount')} FROM ${item}
           WHERE ${item.platformStationId} = ${home.platformStationId} ORDER BY ${item.partNo}`,
    );
    return rows.map((row) => `${Number(row.billYearMonth.slice(5))} ${row.reason} ${Number(row.amount)}`);
  }
  const renewed = () => renewAllStale(store).then(stored);
  const quarter = (reason: string) => [7, 8, 9].map((month) => `${month} ${reason} 100`);
  const carriedMonth = async () =>
    (
      await store.one(
        sql`SELECT ${pick(station, 'carried')} FROM ${station} WHERE ${station.platformStationId} = ${home.platformStationId}`,
      )
    ).carried?.toMonth;

  it('OWE-8 the open items follow a stop, an order and its failure', async () => {
    expect(await readAccountsState(store)).to.deep.equal({ isFilling: false, isBehind: true });
    expect(await renewed()).to.deep.equal(quarter('TO_PAY'));
    expect(await readAccountsState(store)).to.include({ isBehind: false });
    const order = await home.order(9);
    expect(await renewed()).to.deep.equal(quarter('IN_ORDER'));
    await home.report(order, { outcome: 'FAILED' });
    expect(await renewed()).to.deep.equal(quarter('TO_PAY'));
    await office.world.plane.ask('PUT', `/own-stations/${home.platformStationId}/payment-stop`, {
      stopped: true,
      reason: 'Dispute',
    });
    expect(await renewed()).to.deep.equal(quarter('BLOCKED'));
  });

  it('OWE-8 a station whose guard is locked is calculated by a later run', async () => {
    await renewed();
    await home.setOurRents({ 10: 100 });
    await store.transaction('hold a guard', async (tx) => {
      await lockGuards(tx, [{ key: platformStationGuard(home.platformStationId) }]);
      expect(await renewed()).to.deep.equal(quarter('TO_PAY'));
    });
    expect(await renewed()).to.deep.equal([...quarter('TO_PAY'), '10 NO_BILL 100']);
  });

  it('OWE-9 a correction of a carried month is found', async () => {
    await home.pay();
    expect([await renewed(), await carriedMonth()]).to.deep.equal([[], monthOf(9)]);
    await home.setOurRents({ 10: 100 });
    expect(await renewed()).to.deep.equal(['10 NO_BILL 100']);
    await home.setOurRents({ 7: 130 });
    expect(await renewed()).to.deep.equal(['9 NOT_PROPOSED 30', '10 NO_BILL 100']);
  });

  it('OWE-9 an offset out of an even month still counts for its later month', async () => {
    await home.pay();
    await home.receive({ 9: [70, 270], 10: [100, 100] });
    const offset = {
      partnerBillId: (await home.bill(9)).id,
      kind: 'OFFSET',
      amount: '30.00',
      offsetMonth: monthOf(10),
    };
    const { body } = await office.post('Lin', '/overpayment-settlements', offset);
    await confirmingWarnings({}, (sent) =>
      office.post('Wang', `/overpayment-settlements/${body.id}/approve`, sent),
    );
    await home.setOurRents({ 11: 100 });
    expect(await renewed()).to.deep.equal(['10 BLOCKED 70', '11 NO_BILL 100']);
  });

  it('OWE-6 OVP-1 money that was refunded to the account is no overpayment of its bill as well', async () => {
    await home.pay();
    await home.sell(8);
    await home.decide('REFUNDED');
    await home.receive({ 9: [100, 100] });
    expect(await readSurpluses(office.world.store, [(await home.bill(9)).id])).to.be.empty;
    const again = { partnerBillId: (await home.bill(9)).id, kind: 'REFUNDED', amount: '200.00' };
    expect((await office.post('Lin', '/overpayment-settlements', again)).body).to.include({
      code: 'EXCEEDS_OVERPAYMENT',
    });
  });

  it('OWE-10 after an upgrade, decisions wait until the accounts are filled from the owners that orders have kept', async () => {
    await home.pay();
    await home.sell(8);
    const before = await home.states();
    await deleteAccounts(store, [home.platformStationId]);
    await store.change(insertInto(OwedWalk, { cause: 'UPGRADE', subjectId: home.partnerOrgId }));
    expect(await readAccountsState(store)).to.include({ isFilling: true });
    const request = { kind: 'SETTLED', accounts: [await home.accountOf(1)] };
    expect((await office.post('Lin', '/owner-decisions', request)).body).to.include({
      code: 'ACCOUNTS_FILLING',
    });
    expect(await renewed()).to.deep.equal([
      '9 GOT_FOR_OTHER_OWNER -200',
      '8 PAID_TO_OTHER_OWNER 100',
      '9 PAID_TO_OTHER_OWNER 100',
    ]);
    expect(await readAccountsState(store)).to.include({ isFilling: false });
    expect(await home.states()).to.deep.equal(before);
  });

  it('OWE-10 OWE-11 a change that sets no mark is a finding, until a walk has reached it', async () => {
    await renewed();
    await home.setOurRents({ 10: 100 });
    await store.change(
      sql`UPDATE ${guard} SET ${guard.owedFromMonth} = NULL
           WHERE ${guard.platformStationId} = ${home.platformStationId}`,
    );
    expect(await renewed()).to.deep.equal(quarter('TO_PAY'));
    const { rows } = await accountsNotBooks.find(store);
    expect(rows).to.have.length(1);
    expect(rows[0]).to.include({ platformStationId: home.platformStationId });
    await store.change(insertInto(OwedWalk, { cause: 'TERMS', subjectId: home.partnerOrgId }));
    expect(await renewed()).to.deep.equal([...quarter('TO_PAY'), '10 NO_BILL 100']);
  });
});
