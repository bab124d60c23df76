/**
 * A release and another transaction run in a forced order: one is held at a row lock or a signal while the other
 * continues. The first transaction of a worker claims the task; each further one releases a group of locks.
 *
 * `makeSubmit` inserts an order of partner 7 with a session (SUBMIT_FAILED) and a version 1 (BUILD_FAILED). `makeLocks`
 * adds locks, RESERVED by default. `makeRelease` inserts a due release task with three attempts, without the checks of
 * a request, and `makeWorker(store).work()` runs the due releases. `batch` and `readBatch` mean the progress row of the
 * phase LOCK_RELEASE. Locks are released in groups of its `batch_size`, one transaction each; the task's `result` has
 * the number of groups (`batchCount`) and the last lock id (`cursor`).
 *
 * `other` is a second store on the same database. `holdRows` keeps the row locks of a statement until `release()`
 * commits it, and `untilWaiting` waits until transactions are blocked. `beforeBegin` runs before each transaction of a
 * `ScriptedStore`, with its number. A turn ends as IDLE (no work is left), NOT_TAKEN (it did not get the slot) or
 * FENCED (it has lost its slot or task).
 */

import { expect } from 'chai';
import { lockContext } from '../../../actors/lock-release/context.ts';
import { lockVersionAndOrder } from '../../../src/actions/payments/orders/lock-order.ts';
import { submitSession } from '../../../src/actions/payments/orders/start-submit.ts';
import { lockSubmit } from '../../../src/actions/payments/orders/submit-context.ts';
import { TaskStatus } from '../../../src/domain/tasks/task-status.ts';
import { RefusedError } from '../../../src/errors/errors.ts';
import { releaseRange } from '../../../src/store/payments/locks/lock-releases.ts';
import { findVersion } from '../../../src/store/payments/orders/payment-orders.ts';
import { AS, sql } from '../../../src/store/statement.ts';
import type { Store } from '../../../src/store/store.ts';
import type { Transaction } from '../../../src/store/transaction.ts';
import { openTestStore, type TestStore } from '../../support/database/database.ts';
import { FOR_SHARE } from '../../support/database/shared-lock.ts';
import { Batches, Locks, Orders, Sessions, Slots, Tasks, Versions } from '../../support/database/tables.ts';
import { WatchedStore } from '../../support/database/watched-store.ts';
import {
  endLease,
  eventually,
  holdRows,
  readSlot,
  readTask,
  signal,
  slotOf,
  statusOf,
  untilWaiting,
} from '../../support/engine/engine.ts';
import { changeTasks, countTasks, countUnlockedTasks, makeTasksDue } from '../../support/engine/tasks.ts';
import { ScriptedStore } from '../../support/faults/scripted-store.ts';
import {
  CREATOR,
  lockStatuses,
  type MadeSubmit,
  makeBillWithLock,
  makeLocks,
  makeSubmit,
  PAYMENT_PARTNER,
  publish,
  readBatch,
  versionStatus,
} from '../../support/rows/payment-factory.ts';
import {
  forgetTasks,
  makeRelease,
  makeReleaseSlots,
  makeWorker,
} from '../../support/worlds/release-world.ts';

/** Long enough to begin work within it on a machine that is busy; the test waits for it to run out. */
const SHORT_LEASE_MS = 2_000;

describe('lock release: two transactions at the same time', () => {
  let testStore: TestStore;
  let other: Store;
  before(async () => {
    testStore = await openTestStore({}, { lockWaitTimeoutS: 20 });
    other = await testStore.openAnother();
    await makeReleaseSlots(testStore.store);
  });
  after(() => testStore.drop());
  beforeEach(() => forgetTasks(testStore.store));

  /** Expects that the locks are kept if the version is published, and released if not. @returns whether it is */
  async function expectConsistent(submit: MadeSubmit, ids: readonly string[]) {
    const { store } = testStore;
    const published = (await versionStatus(store, submit.versionId)) === 'PUBLISHED';
    expect(new Set(await lockStatuses(store, ids))).to.deep.equal(
      new Set([published ? 'RESERVED' : 'RELEASED']),
    );
    return published;
  }

  describe('publishing and releasing', () => {
    it('LCK-16 ENG-17 if publishing locks the version first, the release waits, finds the published version and releases nothing', async () => {
      const { store } = testStore;
      const submit = await makeSubmit(store, { version: { version_build_status: 'BUILT' } });
      const ids = await makeLocks(store, submit, 3);
      const code = await makeRelease(store, submit, 'SUBMIT_CANCEL');
      const mayCommit = signal();
      const locked = signal();
      const publishing = other.transaction('test', async (tx) => {
        await publish(tx, submit);
        locked.give();
        await mayCommit.given;
      });
      await locked.given;
      const turn = makeWorker(store).work();
      await untilWaiting(store);
      mayCommit.give();
      await Promise.all([publishing, turn]);
      expect(await expectConsistent(submit, ids)).to.equal(true);
      expect(await statusOf(store, code)).to.equal('CANCELLED');
    });

    it('LCK-16 if publishing is rolled back, the release continues', async () => {
      const { store } = testStore;
      const submit = await makeSubmit(store, { version: { version_build_status: 'BUILT' } });
      const ids = await makeLocks(store, submit, 3);
      await makeRelease(store, submit, 'SUBMIT_CANCEL');
      const mayFail = signal();
      const locked = signal();
      const publishing = other.transaction('test', async (tx) => {
        await publish(tx, submit);
        locked.give();
        await mayFail.given;
        throw new Error('rolled back');
      });
      await locked.given;
      const turn = makeWorker(store).work();
      await untilWaiting(store);
      mayFail.give();
      await Promise.allSettled([publishing, turn]);
      expect(await expectConsistent(submit, ids)).to.equal(false);
    });

    it('LCK-16 ENG-17 if the release locks the version first, publishing waits and then counts the remaining locks', async () => {
      const { store } = testStore;
      const submit = await makeSubmit(store, { version: { version_build_status: 'BUILT' } });
      const ids = await makeLocks(store, submit, 3);
      await makeRelease(store, submit, 'SUBMIT_CANCEL');
      // Another transaction locks the last row, so the release waits in its UPDATE while it has locked the version.
      const held = await holdRows(
        await testStore.openAnother(),
        sql`SELECT ${Locks.id} FROM ${Locks} WHERE ${Locks.id} = ${ids[2]!} FOR UPDATE`,
      );
      const turn = makeWorker(store).work();
      await untilWaiting(store);
      const publishing = other.transaction('test', async (tx) => {
        await tx.one(
          sql`SELECT ${Versions.id} FROM ${Versions} WHERE ${Versions.id} = ${submit.versionId} FOR UPDATE`,
        );
        const { live } = await tx.one(
          sql`SELECT COUNT(*) ${AS.text('live')} FROM ${Locks}
               WHERE ${Locks.id} IN (${ids}) AND ${Locks.lockStatus} = 'RESERVED'`,
        );
        return Number(live) === ids.length ? publish(tx, submit) : false;
      });
      await untilWaiting(store, 2);
      await held.release();
      const [, published] = await Promise.all([turn, publishing]);
      expect(published).to.equal(false);
      expect(await expectConsistent(submit, ids)).to.equal(false);
    });

    // Two parts of a release, by title. Each must lock the row of the version without the help of the other.
    const holders: Record<string, (tx: Transaction, submit: MadeSubmit) => Promise<unknown>> = {
      'LCK-16 the release holds the version row from before it looks at anything': (tx, submit) =>
        lockContext(tx, {
          paymentOrderVersionId: submit.versionId,
          lockReleaseReason: 'SUBMIT_CANCEL',
          orderBillIds: null,
        }),
      'LCK-13 the UPDATE by itself holds the version that it has looked at': async (tx, submit) => {
        const version = (await findVersion(tx, submit.versionId))!;
        const scope = { version, statuses: ['RESERVED'] as const, orderBillIds: null };
        const range = { after: '0', upTo: '999999999' };
        const release = { reason: 'SUBMIT_CANCEL', onlyIfUnpublished: true } as const;
        expect(await releaseRange(tx, scope, range, release)).to.equal(1);
      },
    };
    for (const [title, hold] of Object.entries(holders))
      it(`${title}: publishing waits for its commit`, async () => {
        const { store } = testStore;
        const submit = await makeSubmit(store, { version: { version_build_status: 'BUILT' } });
        await makeLocks(store, submit, 1);
        const mayCommit = signal();
        const locked = signal();
        const releasing = store.transaction('test', async (tx) => {
          await hold(tx, submit);
          locked.give();
          await mayCommit.given;
        });
        await Promise.race([locked.given, releasing]);
        const publishing = other.transaction('test', (tx) => publish(tx, submit));
        await untilWaiting(store);
        expect(await versionStatus(store, submit.versionId)).to.equal('BUILT');
        mayCommit.give();
        await Promise.all([releasing, publishing]);
        expect(await versionStatus(store, submit.versionId)).to.equal('PUBLISHED');
      });
  });

  describe('a lock that changes after it was read', () => {
    for (const [what, change] of [
      [
        'is released by another',
        sql`${Locks.lockStatus} = 'RELEASED', ${Locks.releaseReason} = 'SUBMIT_CANCEL'`,
      ],
      ['becomes ACTIVE', sql`${Locks.lockStatus} = 'ACTIVE'`],
      ['becomes another session’s', sql`${Locks.sessionId} = 900002`],
    ] as const)
      it(`LCK-16 LCK-17 a lock that ${what} is not changed and not counted`, async () => {
        const { store } = testStore;
        const submit = await makeSubmit(store);
        const ids = await makeLocks(store, submit, 3);
        const code = await makeRelease(store, submit, 'BUILD_FAILED');
        // The release still reads the old state. Its UPDATE waits for this change, and checks the row again.
        const changing = await holdRows(
          other,
          sql`UPDATE ${Locks} SET ${change} WHERE ${Locks.id} = ${ids[1]!}`,
        );
        const turn = makeWorker(store).work();
        await untilWaiting(store);
        const selectLock = (id: string) => sql`SELECT * FROM ${Locks} WHERE ${Locks.id} = ${id}`;
        await changing.release();
        const changed = await other.one(selectLock(ids[1]!));
        await turn;
        expect(await store.one(selectLock(ids[1]!))).to.deep.equal(changed);
        expect(await lockStatuses(store, [ids[0]!, ids[2]!])).to.deep.equal(['RELEASED', 'RELEASED']);
        expect((await readTask(store, code)).result).to.deep.include({ releasedCount: 2, batchCount: 1 });
        expect((await readBatch(store, submit.versionId)).processedCount).to.equal(2);
      });
  });

  describe('two workers with the same task', () => {
    it('LCK-8, LCK-10 ENG-9 a worker that lost its slot between two groups writes nothing; there is one release with one summary', async () => {
      const { store } = testStore;
      const submit = await makeSubmit(store, { batch: { batch_size: 1 } });
      const ids = await makeLocks(store, submit, 3);
      const code = await makeRelease(store, submit, 'BUILD_FAILED');
      // The first worker pauses before its second group, and has lost its slot when it continues.
      const stalledStore = await testStore.openAnother();
      const paused = signal();
      const mayContinue = signal();
      const stalled = makeWorker(stalledStore, { worker: 'stalled' });
      const transaction = stalledStore.transaction.bind(stalledStore);
      let begun = 0;
      stalledStore.transaction = async (options, work) => {
        begun += 1;
        if (begun === 3) {
          paused.give();
          await mayContinue.given;
        }
        return transaction(options, work);
      };
      const stalledTurn = stalled.work();
      await paused.given;
      expect(await lockStatuses(store, ids)).to.deep.equal(['RELEASED', 'RESERVED', 'RESERVED']);
      await endLease(store, slotOf(1, PAYMENT_PARTNER, 'lock-release'));
      await makeWorker(store, { worker: 'successor' }).work();
      const done = await readTask(store, code);
      expect(done).to.deep.include({
        status: TaskStatus.SUCCESS,
        worker: 'successor',
        runningAttempt: 2,
        // The takeover counted a crash, but the successor's progress has reset the count.
        crashCount: 0,
        retryCount: 0,
      });
      mayContinue.give();
      expect(await stalledTurn).to.equal('FENCED');
      expect(await readTask(store, code)).to.deep.equal(done);
      expect(done.result).to.deep.include({ releasedCount: 3, batchCount: 3 });
      expect(await readBatch(store, submit.versionId)).to.deep.include({ status: 'DONE', processedCount: 3 });
    });

    for (const [what, change] of [
      ['under another attempt', { runningAttempt: sql`${Tasks.runningAttempt} + 1` }],
      ['ended', { status: TaskStatus.SUCCESS }],
      ['with another worker', { worker: 'successor' }],
      ['in another slot', { slotNo: sql`${Tasks.slotNo} + 1` }],
      ['under a later holder of the slot', { slotFence: sql`${Tasks.slotFence} + 1` }],
    ] as const)
      it(`LCK-10 if a task is ${what} between two groups, the first worker writes nothing, although it holds the slot`, async () => {
        const { store } = testStore;
        const submit = await makeSubmit(store, { batch: { batch_size: 1 } });
        const ids = await makeLocks(store, submit, 2);
        const code = await makeRelease(store, submit, 'BUILD_FAILED');
        const scripted = new ScriptedStore((await testStore.openAnother()).orm);
        const worker = makeWorker(scripted);
        scripted.beforeBegin = async (transaction) => {
          if (transaction === 3) await changeTasks(store, { taskCode: code }, change);
        };
        expect(await worker.work()).to.equal('FENCED');
        expect(worker.observed.of('fenced')).to.deep.equal([['lock-release']]);
        expect(await lockStatuses(store, ids)).to.deep.equal(['RELEASED', 'RESERVED']);
        expect(await readBatch(store, submit.versionId)).to.deep.include({
          status: 'RUNNING',
          processedCount: 1,
        });
        expect(await readTask(store, code)).to.deep.include({ retryCount: 0, errorCode: null });
      });

    it('LCK-10 LCK-22 if another worker has taken over the task, the failure of the first one is not recorded', async () => {
      const { store } = testStore;
      const submit = await makeSubmit(store, { batch: { batch_size: 1 } });
      await makeLocks(store, submit, 2);
      const code = await makeRelease(store, submit, 'BUILD_FAILED');
      const scripted = new ScriptedStore((await testStore.openAnother()).orm);
      const worker = makeWorker(scripted);
      scripted.beforeBegin = async (transaction) => {
        // Transaction 3, the second group, fails. Transaction 4 would record this failure.
        if (transaction === 3)
          await store.change(sql`DELETE FROM ${Sessions} WHERE ${Sessions.id} = ${submit.sessionId}`);
        if (transaction === 4)
          await changeTasks(store, { taskCode: code }, { slotFence: sql`${Tasks.slotFence} + 1` });
      };
      expect(await worker.work()).to.equal('FENCED');
      expect(await readTask(store, code)).to.deep.include({
        status: TaskStatus.RUNNING,
        retryCount: 0,
        errorCode: null,
      });
      expect(await readBatch(store, submit.versionId)).to.deep.include({
        status: 'RUNNING',
        lastErrorCode: null,
      });
    });

    it('LCK-8 ENG-9 a worker whose lease expires during its transaction can finish it; another worker does the rest, with one summary', async () => {
      const { store } = testStore;
      const slot = slotOf(1, PAYMENT_PARTNER, 'lock-release');
      const submit = await makeSubmit(store, { batch: { batch_size: 1 } });
      const ids = await makeLocks(store, submit, 2);
      const code = await makeRelease(store, submit, 'BUILD_FAILED');
      const slowStore = new ScriptedStore((await testStore.openAnother()).orm);
      const slow = makeWorker(slowStore, { worker: 'slow', limits: { slotLeaseMs: SHORT_LEASE_MS } });
      const paused = signal();
      const mayContinue = signal();
      slowStore.beforeBegin = async (transaction) => {
        // Transaction 3 would release the second group.
        if (transaction !== 3) return;
        paused.give();
        await mayContinue.given;
      };
      // Block the slow worker inside its first group until its lease has expired.
      const held = await holdRows(
        other,
        sql`SELECT ${Locks.id} FROM ${Locks} WHERE ${Locks.id} = ${ids[0]!} FOR UPDATE`,
      );
      const slowTurn = slow.work();
      await untilWaiting(store);
      await eventually(
        'its lease has run out',
        async () => ((await readSlot(store, slot))?.leaseMs ?? 1) < 0,
      );
      const successor = makeWorker(await testStore.openAnother(), { worker: 'successor' });
      // The open transaction still locks the row of the slot.
      expect(await successor.work()).to.equal('NOT_TAKEN');
      expect(await readTask(store, code)).to.deep.include({
        status: TaskStatus.RUNNING,
        worker: 'slow',
        runningAttempt: 1,
      });

      await held.release();
      await paused.given;
      expect(await lockStatuses(store, ids), 'its batch is committed').to.deep.equal([
        'RELEASED',
        'RESERVED',
      ]);
      await endLease(store, slot);
      expect(await successor.work()).to.equal('IDLE');
      const done = await readTask(store, code);
      expect(done).to.deep.include({
        status: TaskStatus.SUCCESS,
        worker: 'successor',
        runningAttempt: 2,
        retryCount: 0,
      });
      mayContinue.give();
      expect(await slowTurn).to.equal('FENCED');
      expect(await readTask(store, code)).to.deep.equal(done);
      // A task that has succeeded keeps its summary in `errorMessage`.
      expect(done.errorMessage).to.contain('2 locks released in 2 batches');
      expect(await readBatch(store, submit.versionId)).to.deep.include({ status: 'DONE', processedCount: 2 });
    });

    /** Begins the release of a paid bill, which waits for its bill lock until `finish` is called. */
    async function beginHeldRelease() {
      const { store } = testStore;
      const submit = await makeSubmit(store);
      const request = async () => {
        const { orderBillId, lockId } = await makeBillWithLock(store, submit, {
          lock: { lock_status: 'ACTIVE' },
        });
        return { lockId, code: await makeRelease(store, submit, 'PAYMENT_SUCCESS', {}, [orderBillId]) };
      };
      const first = await request();
      const held = await holdRows(
        other,
        sql`SELECT 1 FROM ${Locks} WHERE ${Locks.id} = ${first.lockId} FOR UPDATE`,
      );
      const turn = makeWorker(store).work(1);
      await untilWaiting(store);
      return { submit, first, request, finish: () => held.release().then(() => turn) };
    }

    it('LCK-16 ENG-17 releases of paid bills lock their phase last, so one does not wait for another', async () => {
      const { store } = testStore;
      const { submit, first, request, finish } = await beginHeldRelease();
      const second = await request();
      await makeWorker(other, { worker: 'worker-b' }).work(2);
      expect(await statusOf(store, second.code)).to.equal('SUCCESS');
      await finish();
      expect(await lockStatuses(store, [first.lockId, second.lockId])).to.deep.equal([
        'RELEASED',
        'RELEASED',
      ]);
      expect(await readBatch(store, submit.versionId)).to.deep.include({ status: 'DONE', processedCount: 2 });
    });

    it('LCK-16 if another task has taken the phase meanwhile, a release is rolled back and waits', async () => {
      const { store } = testStore;
      const { submit, first, finish } = await beginHeldRelease();
      const running = { status: TaskStatus.RUNNING, running_attempt: 4 };
      const { id } = await readTask(store, await makeRelease(store, submit, 'COMPENSATION_RELEASE', running));
      await store.change(
        sql`UPDATE ${Batches} SET ${Batches.batchStatus} = 'RUNNING', ${Batches.ownerTaskId} = ${id}, ${Batches.ownerAttempt} = 4
             WHERE ${Batches.paymentOrderVersionId} = ${submit.versionId} AND ${Batches.batchPhase} = 'LOCK_RELEASE'`,
      );
      await finish();
      expect(await lockStatuses(store, [first.lockId])).to.deep.equal(['ACTIVE']);
      expect(await readTask(store, first.code)).to.deep.include({
        status: TaskStatus.PENDING,
        retryCount: 0,
      });
    });

    it('ENG-6 two slots can process two releases of the same version, and each lock is released once', async () => {
      const { store } = testStore;
      const submit = await makeSubmit(store, { batch: { batch_size: 1 } });
      const reserved = await makeLocks(store, submit, 4);
      const active = await makeLocks(store, submit, 2, { lock_status: 'ACTIVE' });
      const codes = [
        await makeRelease(store, submit, 'BUILD_FAILED'),
        await makeRelease(store, submit, 'COMPENSATION_RELEASE'),
      ];
      await Promise.all([makeWorker(store).work(1), makeWorker(other, { worker: 'worker-b' }).work(2)]);
      // The task that had to wait continues.
      await makeTasksDue(store, { status: TaskStatus.PENDING });
      await makeWorker(store).work(1);
      const results = [];
      for (const code of codes) {
        expect(await statusOf(store, code)).to.equal('SUCCESS');
        results.push((await readTask(store, code)).result as { releasedCount: number });
      }
      expect(results[0]!.releasedCount + results[1]!.releasedCount).to.equal(6);
      expect(new Set(await lockStatuses(store, [...reserved, ...active]))).to.deep.equal(
        new Set(['RELEASED']),
      );
      expect((await readBatch(store, submit.versionId)).processedCount).to.equal(6);
    });
  });

  it('ENG-17 LCK-16 PAY-3 releases, submits and results lock version, order, session and phase in this order', async () => {
    const { store } = testStore;
    const submit = await makeSubmit(store);
    const { versionId: paymentOrderVersionId } = submit;
    const task = {
      ...(await readTask(store, await makeRelease(store, submit, 'BUILD_FAILED'))),
      taskData: { paymentOrderVersionId, phase: 'BUILD' },
    };
    const watched = new WatchedStore(store.orm);
    const locked: string[] = [];
    watched.before = (statement) => {
      locked.push(...(/FROM `?(\w+).*FOR UPDATE/i.exec(statement)?.slice(1) ?? []));
    };
    /** Checks the tables that were read with FOR UPDATE since the last check. */
    const expectLocked = (...tables: readonly { text: string }[]) =>
      expect(locked.splice(0)).to.deep.equal(tables.map(({ text }) => text));

    await watched.transaction('test', (tx) =>
      lockContext(tx, { paymentOrderVersionId, lockReleaseReason: 'BUILD_FAILED', orderBillIds: null }),
    );
    expectLocked(Versions, Orders);
    await watched.transaction('test', (tx) => lockSubmit(tx, task));
    expectLocked(Versions, Orders, Sessions, Batches);
    await watched.transaction('test', (tx) => lockVersionAndOrder(tx, submit.orderId, paymentOrderVersionId));
    expectLocked(Versions, Orders);
    // The selection is empty, so the submit is refused after it has taken its locks.
    expect(await submitSession(watched, submit.sessionId, CREATOR).catch((error) => error)).to.be.instanceOf(
      RefusedError,
    );
    expectLocked(Orders, Sessions);
  });

  it('LCK-10 slot and task are locked while a group of locks is released', async () => {
    const { store } = testStore;
    const submit = await makeSubmit(store);
    const ids = await makeLocks(store, submit, 1);
    await makeRelease(store, submit, 'BUILD_FAILED');
    const held = await holdRows(other, sql`SELECT 1 FROM ${Locks} WHERE ${Locks.id} = ${ids[0]!} FOR UPDATE`);
    const turn = makeWorker(store).work();
    try {
      await untilWaiting(store);
      // A row that exists, but that SKIP LOCKED leaves out, is locked.
      const heldSlots = sql`SELECT * FROM ${Slots} WHERE ${Slots.holder} IS NOT NULL`;
      expect(await store.many(heldSlots)).to.have.length(1);
      expect(await store.many(sql`${heldSlots} ${FOR_SHARE} SKIP LOCKED`)).to.have.length(0);
      expect([await countTasks(store), await countUnlockedTasks(store)]).to.deep.equal([1, 0]);
    } finally {
      await held.release();
      await turn;
    }
  });
});
