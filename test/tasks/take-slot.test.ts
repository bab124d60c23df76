/**
 * Who can take a slot, and what happens when the number of slots changes (ENG-5). A held slot above the new number is
 * "retired": it is removed when its holder returns it.
 *
 * `slotOf()` is slot 1 of partner 7, and a lease lasts 30 seconds. `takeSlot` returns null, or the "right" (slot,
 * holder and fence) with the first claim. The default worker is worker-a. `holdSlot` locks the row of a slot as a
 * working holder does, and `endLease` lets a lease expire. `toy.script` runs inside the transaction of a task.
 */

import { expect } from 'chai';
import { TaskStatus } from '../../src/domain/tasks/task-status.ts';
import { releaseSlot } from '../../src/engine/release-slot.ts';
import { takeSlot } from '../../src/engine/take-slot.ts';
import { takeTurn } from '../../src/engine/take-turn.ts';
import { sql } from '../../src/store/statement.ts';
import type { Store } from '../../src/store/store.ts';
import { lockHeldSlot, setSlotCount } from '../../src/store/tasks/slots.ts';
import type { TestStore } from '../support/database/database.ts';
import { Slots } from '../support/database/tables.ts';
import {
  clearTasks,
  endLease,
  eventually,
  holdSlot,
  makeEngine,
  makeSlots,
  makeTask,
  openToyStore,
  PARTNER,
  readSlot,
  readTask,
  STAGE,
  signal,
  slotOf,
} from '../support/engine/engine.ts';

describe('tasks: taking a slot', () => {
  let testStore: TestStore;
  let store: Store;
  let other: Store;

  before(async () => {
    testStore = await openToyStore();
    store = testStore.store;
    other = await testStore.openAnother();
  });
  after(() => testStore.drop());
  beforeEach(async () => {
    await clearTasks(store);
    await makeSlots(store, 1);
  });

  const setNumberOfSlots = (cap: number) =>
    other.transaction('test', (tx) => setSlotCount(tx, STAGE, PARTNER, cap));

  it('ENG-5 taking a free slot writes holder, higher fence, lease by the database’s clock, and the claimed batch', async () => {
    const { engine } = makeEngine(store);
    const id = await makeTask(store, 'a');
    const before = await readSlot(store, slotOf());
    const taken = await takeSlot(engine, slotOf());
    expect(taken?.right).to.include({ holder: 'worker-a' });
    expect(BigInt(taken!.right.fence) > BigInt(before!.fence)).to.equal(true);
    const slot = await readSlot(store, slotOf());
    expect(slot).to.deep.include({ holder: 'worker-a', fence: taken!.right.fence, taskIds: [id] });
    expect(slot!.leaseMs).to.be.within(20_000, 30_000);
  });

  it('ENG-5 a held slot cannot be taken, not even by the same process', async () => {
    const { engine, observed } = makeEngine(store);
    await takeSlot(engine, slotOf());
    expect(await takeSlot(makeEngine(other, { worker: 'worker-b' }).engine, slotOf())).to.equal(null);
    expect(await takeSlot(engine, slotOf())).to.equal(null);
    // The engine reports each failed attempt to take a slot as `claimLost`. This one has had one such attempt.
    expect(observed.of('claimLost')).to.deep.equal([[STAGE]]);
  });

  it('ENG-5 ENG-9 while a holder has locked the slot row, it keeps the slot, even if its lease expires', async () => {
    const first = makeEngine(store, { limits: { slotLeaseMs: 1_500 } });
    const second = makeEngine(other, { worker: 'worker-b' });
    const atWork = signal();
    const mayEnd = signal();
    await makeTask(store, 'long');
    first.toy.script('long', async () => {
      atWork.give();
      await mayEnd.given;
    });
    const turn = takeTurn(first.engine, first.toy, slotOf(), { contended: false });
    await atWork.given;
    await eventually('the lease is over', async () => ((await readSlot(store, slotOf()))?.leaseMs ?? 1) <= 0);
    // The locked row must be skipped. Waiting for it would time out, because the holder commits only afterwards.
    expect(await takeSlot(second.engine, slotOf())).to.equal(null);
    mayEnd.give();
    expect(await turn).to.equal('IDLE');
    expect(await readTask(store, 'long')).to.include({
      status: TaskStatus.SUCCESS,
      crashCount: 0,
      worker: 'worker-a',
    });
  });

  it('ENG-5 an expired slot is skipped while its row is locked, and taken when it is free', async () => {
    const { engine } = makeEngine(store);
    const lost = await takeSlot(engine, slotOf());
    await endLease(store, slotOf());
    const second = makeEngine(other, { worker: 'worker-b' }).engine;
    const held = await holdSlot(store, slotOf());
    expect(await takeSlot(second, slotOf())).to.equal(null);
    await held.release();
    const taken = await takeSlot(second, slotOf());
    expect(BigInt(taken!.right.fence)).to.equal(BigInt(lost!.right.fence) + 1n);
    expect(await readSlot(store, slotOf())).to.deep.include({ holder: 'worker-b', taskIds: [] });
  });

  it('ENG-5 a lease that ends at this moment counts as expired', async () => {
    await takeSlot(makeEngine(store).engine, slotOf());
    await endLease(store, slotOf(), 'now');
    expect(await takeSlot(makeEngine(other, { worker: 'worker-b' }).engine, slotOf())).to.not.equal(null);
  });

  it('ENG-5 if twenty workers take a slot at the same time, exactly one gets it', async () => {
    const engines = Array.from(
      { length: 20 },
      (_, index) => makeEngine(index % 2 === 0 ? store : other, { worker: `worker-${index}` }).engine,
    );
    const taken = (await Promise.all(engines.map((engine) => takeSlot(engine, slotOf())))).filter(
      (slot) => slot !== null,
    );
    expect(taken).to.have.length(1);
    expect((await readSlot(store, slotOf()))?.holder).to.equal(taken[0]!.right.holder);
  });

  it('ENG-5 a slot that does not exist cannot be taken', async () => {
    expect(await takeSlot(makeEngine(store).engine, slotOf(99))).to.equal(null);
  });

  it('ENG-5 if the number of slots is lowered, a held slot is retired; its holder continues and removes it at the end', async () => {
    await setNumberOfSlots(2);
    const { engine, toy } = makeEngine(store);
    const atWork = signal();
    const mayEnd = signal();
    await makeTask(store, 'a');
    toy.script('a', async () => {
      atWork.give();
      await mayEnd.given;
    });
    const turn = takeTurn(engine, toy, slotOf(2), { contended: false });
    await atWork.given;
    const lowered = setNumberOfSlots(1);
    mayEnd.give();
    await lowered;
    expect(await turn).to.be.oneOf(['IDLE', 'MORE']);
    expect((await readTask(store, 'a')).status).to.equal(TaskStatus.SUCCESS);
    await eventually('the slot is gone', async () => (await readSlot(store, slotOf(2))) === null);
  });

  it('ENG-5 if the number is lowered, free slots are removed immediately; if it is raised, they are created again', async () => {
    await setNumberOfSlots(3);
    await setNumberOfSlots(1);
    expect(await readSlot(store, slotOf(2))).to.equal(null);
    await setNumberOfSlots(2);
    expect((await readSlot(store, slotOf(2)))?.retired).to.equal(0);
    expect(await readSlot(store, slotOf(3))).to.equal(null);
  });

  it('ENG-5 a lower number changes no slot of another partner or stage', async () => {
    await makeSlots(store, 2, '8');
    await makeSlots(store, 2, PARTNER, 'income-diff');
    await setNumberOfSlots(2);
    await setNumberOfSlots(1);
    for (const slot of [slotOf(1), slotOf(2, '8'), slotOf(2, PARTNER, 'income-diff')])
      expect(await readSlot(store, slot)).to.include({ retired: 0 });
  });

  it('ENG-5 a retired slot is removed when its holder returns it', async () => {
    await setNumberOfSlots(2);
    const { engine } = makeEngine(store);
    const taken = await takeSlot(engine, slotOf(2));
    await setNumberOfSlots(1);
    await releaseSlot(engine, taken!.right);
    expect(await readSlot(store, slotOf(2))).to.equal(null);
  });

  it('ENG-19 a lease of 60 seconds is valid, and a clearly longer one counts as over', async () => {
    const { engine } = makeEngine(store, { limits: { slotLeaseMs: 60_000 } });
    await takeSlot(engine, slotOf());
    expect(await takeSlot(engine, slotOf())).to.equal(null);
    // No lease is this long, unless the clock of the database was set back.
    await store.change(sql`UPDATE ${Slots} SET ${Slots.leaseEnd} = SYSDATE(3) + INTERVAL 75 SECOND`);
    expect(await takeSlot(engine, slotOf())).to.not.equal(null);
  });

  it('ENG-5 if the holder of a retired slot crashed, the next worker recovers its tasks, removes the slot and holds nothing', async () => {
    await setNumberOfSlots(2);
    await makeTask(store, 'a');
    const lost = await takeSlot(makeEngine(store).engine, slotOf(2));
    expect(lost?.claim.tasks).to.have.length(1);
    await setNumberOfSlots(1);
    expect((await readSlot(store, slotOf(2)))?.retired).to.equal(1);
    await endLease(store, slotOf(2));
    expect(await takeSlot(makeEngine(other, { worker: 'worker-b' }).engine, slotOf(2))).to.equal(null);
    expect(await readSlot(store, slotOf(2))).to.equal(null);
    expect(await readTask(store, 'a')).to.include({ status: TaskStatus.PENDING, crashCount: 1 });
  });

  it('ENG-5 if the number is raised again before the slot was removed, slot and holder are kept', async () => {
    await setNumberOfSlots(2);
    const taken = await takeSlot(makeEngine(store).engine, slotOf(2));
    await setNumberOfSlots(1);
    await setNumberOfSlots(2);
    expect(await readSlot(store, slotOf(2))).to.include({
      retired: 0,
      holder: 'worker-a',
      fence: taken!.right.fence,
    });
  });

  it('ENG-9 the fence also grows if a slot was removed and created again, so an old holder is never accepted', async () => {
    await setNumberOfSlots(2);
    const old = (await takeSlot(makeEngine(store).engine, slotOf(2)))!.right;
    await setNumberOfSlots(1);
    await endLease(store, slotOf(2));
    // This removes the retired slot.
    await takeSlot(makeEngine(other, { worker: 'worker-b' }).engine, slotOf(2));
    await setNumberOfSlots(2);
    const anew = (await takeSlot(makeEngine(store).engine, slotOf(2)))!.right;
    expect(anew.holder).to.equal(old.holder);
    expect(BigInt(anew.fence) > BigInt(old.fence)).to.equal(true);
    const fits = await store.transaction('test', async (tx) => (await lockHeldSlot(tx, old)) !== null);
    expect(fits).to.equal(false);
  });

  it('ENG-5 creating existing slots does not wait for a holder at work', async () => {
    // The test fails with a timeout if a call waits for the locked row.
    const held = await holdSlot(store, slotOf());
    await setNumberOfSlots(1);
    await setNumberOfSlots(4);
    await held.release();
  });
});
