/** In `tryLead(store, 'scan', 'a', …)`, process "a" asks for the role "scan". The result says whether it leads now. */
import { expect } from 'chai';
import { pick, sql } from '../../src/store/statement.ts';
import type { Store } from '../../src/store/store.ts';
import { findLeader, renewLeadership, stepDown, tryLead } from '../../src/store/tasks/leaders.ts';
import type { TestStore } from '../support/database/database.ts';
import { Leaders } from '../support/database/tables.ts';
import { openToyStore } from '../support/engine/engine.ts';

const LEASE_MS = 30_000;

describe('store: electing the scheduler', () => {
  let testStore: TestStore;
  let store: Store;
  let other: Store;

  before(async () => {
    testStore = await openToyStore();
    store = testStore.store;
    other = await testStore.openAnother();
  });
  after(() => testStore.drop());
  beforeEach(() => store.change(sql`DELETE FROM ${Leaders}`));

  const leader = () => store.one(sql`SELECT ${pick(Leaders, 'holder', 'fence')} FROM ${Leaders}`);
  const endTerm = () => store.change(sql`UPDATE ${Leaders} SET ${Leaders.leaseEnd} = SYSDATE(3)`);

  it('ENG-7 the first process that asks is elected and stays elected, and no other is', async () => {
    expect(await tryLead(store, 'scan', 'a', LEASE_MS)).to.equal(true);
    expect(await tryLead(other, 'scan', 'b', LEASE_MS)).to.equal(false);
    expect(await tryLead(store, 'scan', 'a', LEASE_MS)).to.equal(true);
    expect(await leader()).to.deep.equal({ holder: 'a', fence: '1' });
  });

  it('ENG-7 if many ask at the same time, exactly one is elected, without a row and after an expired lease', async () => {
    // The first election finds an empty table. Before the second, the winner's lease is ended.
    for (const result of [async () => {}, endTerm]) {
      await result();
      const answers = await Promise.all(
        Array.from({ length: 12 }, (_, asker) =>
          tryLead(asker % 2 === 0 ? store : other, 'scan', `asker-${asker}`, LEASE_MS),
        ),
      );
      expect(answers.filter((leads) => leads)).to.have.length(1);
    }
  });

  it('ENG-7 after a lease has expired, another process is elected with a higher fence, and the former one is not any more', async () => {
    await tryLead(store, 'scan', 'a', LEASE_MS);
    await endTerm();
    expect(await tryLead(other, 'scan', 'b', LEASE_MS)).to.equal(true);
    expect(await tryLead(store, 'scan', 'a', LEASE_MS)).to.equal(false);
    expect(await leader()).to.deep.equal({ holder: 'b', fence: '2' });
  });

  it('ENG-7 an elected process can give up its role at once, and others cannot give it up', async () => {
    await tryLead(store, 'scan', 'a', LEASE_MS);
    await stepDown(other, 'scan', 'b');
    expect(await tryLead(other, 'scan', 'b', LEASE_MS)).to.equal(false);
    await stepDown(store, 'scan', 'a');
    expect(await tryLead(other, 'scan', 'b', LEASE_MS)).to.equal(true);
  });

  it('ENG-7 roles with different names are independent', async () => {
    expect(await tryLead(store, 'scan', 'a', LEASE_MS)).to.equal(true);
    expect(await tryLead(other, 'retention', 'b', LEASE_MS)).to.equal(true);
  });

  it('ENG-7 only the leader extends its lease, and an expired lease is not renewed', async () => {
    const leaseEnd = () => store.one(sql`SELECT ${Leaders.leaseEnd} FROM ${Leaders}`);
    await tryLead(store, 'scan', 'a', LEASE_MS);
    const first = await leaseEnd();
    await tryLead(store, 'scan', 'b', 40_000);
    await stepDown(store, 'retention', 'a');
    expect(await renewLeadership(store, 'scan', 'b', 40_000)).to.equal(false);
    expect(await renewLeadership(store, 'retention', 'a', 40_000)).to.equal(false);
    expect(await leaseEnd()).to.deep.equal(first);
    for (const [extend, leaseMs] of [
      [tryLead, 40_000],
      [renewLeadership, 50_000],
    ] as const) {
      const before = await leaseEnd();
      expect(await extend(store, 'scan', 'a', leaseMs)).to.equal(true);
      expect(await leaseEnd()).to.not.deep.equal(before);
    }
    await endTerm();
    expect(await renewLeadership(store, 'scan', 'a', LEASE_MS)).to.equal(false);
  });

  it('ENG-7 ENG-19 a process leads only in its own role, and only while its lease is neither over nor too long', async () => {
    await tryLead(store, 'scan', 'a', LEASE_MS);
    await tryLead(store, 'retention', 'b', LEASE_MS);
    expect(await tryLead(store, 'scan', 'b', LEASE_MS)).to.equal(false);
    // No real lease is longer than a minute. A lease of an hour suggests a wrong clock, and counts as expired.
    await renewLeadership(store, 'retention', 'b', 3_600_000);
    expect([await findLeader(store, 'scan'), await findLeader(store, 'retention')]).to.deep.equal([
      'a',
      null,
    ]);
    await endTerm();
    expect(await findLeader(store, 'scan')).to.equal(null);
  });
});
