/**
 * The unit of work: loaded rows are locked and current, and no change is lost, unnoticed or written in the wrong
 * order.
 *
 * Payment orders serve as the example. A new one has the creator `CREATOR`, no audit status, and `stateVersion` 0,
 * which each written change raises. `read` uses another connection, so it sees only what is committed.
 */
import { expect } from 'chai';
import { PaymentOrder } from '../../src/store/entities/payment.ts';
import { SelectionSession } from '../../src/store/entities/selection.ts';
import { lockOrder } from '../../src/store/payments/orders/payment-orders.ts';
import { AS, pick, sql } from '../../src/store/statement.ts';
import type { Store } from '../../src/store/store.ts';
import type { Transaction } from '../../src/store/transaction.ts';
import { openTestStore, type TestStore } from '../support/database/database.ts';
import { Orders, Sessions } from '../support/database/tables.ts';
import { signal, untilWaiting } from '../support/engine/engine.ts';
import { CREATOR, makeOrder } from '../support/rows/payment-factory.ts';

describe('store: unit of work', () => {
  let testStore: TestStore;
  let store: Store;
  let other: Store;
  before(async () => {
    testStore = await openTestStore();
    store = testStore.store;
    other = await testStore.openAnother();
  });
  after(() => testStore.drop());

  const inTransaction = <T>(work: (tx: Transaction) => Promise<T>) => store.transaction('test', work);
  const read = (id: string) =>
    other.one(
      sql`SELECT ${Orders.createUserId.as('creator')}, ${Orders.auditStatus.as('audit')},
                 ${pick(Orders, 'stateVersion')}
            FROM ${Orders} WHERE ${Orders.id} = ${id}`,
    );

  it('ENG-10 changes of a locked row are written before the commit and counted', async () => {
    const id = await makeOrder(store);
    await inTransaction(async (tx) => {
      const order = (await lockOrder(tx, id))!;
      order.createUserId = 'another';
    });
    expect(await read(id)).to.deep.equal({ creator: 'another', audit: null, stateVersion: 1 });
    const dates = await store.one(
      sql`SELECT ABS(TIMESTAMPDIFF(SECOND, ${Orders.updateTime}, NOW(3))) < 60 ${AS.number('now')} FROM ${Orders}
           WHERE ${Orders.id} = ${id}`,
    );
    expect(Number(dates.now)).to.equal(1);
  });

  it('ENG-10 nothing is written if the transaction fails', async () => {
    const id = await makeOrder(store);
    await inTransaction(async (tx) => {
      const order = (await lockOrder(tx, id))!;
      order.createUserId = 'another';
      throw new Error('no');
    }).catch(() => undefined);
    expect(await read(id)).to.deep.equal({ creator: CREATOR, audit: null, stateVersion: 0 });
  });

  it('ENG-10 a statement sees earlier changes of entities, and a lock reads earlier changes of statements', async () => {
    const id = await makeOrder(store, { audit_status: 'PENDING' });
    await inTransaction(async (tx) => {
      const order = (await lockOrder(tx, id))!;
      order.createUserId = 'another';
      const hit = await tx.change(
        sql`UPDATE ${Orders} SET ${Orders.auditStatus} = NULL
             WHERE ${Orders.createUserId} = 'another' AND ${Orders.id} = ${id}`,
      );
      expect(hit).to.equal(1);
      expect((await lockOrder(tx, id))!.auditStatus).to.equal(null);
      expect(order.auditStatus).to.equal(null);
    });
  });

  it('ENG-16 a second transaction waits for the row and then reads its current values', async () => {
    const id = await makeOrder(store, { audit_status: 'PENDING' });
    const isLocked = signal();
    const mayEnd = signal();
    const first = inTransaction(async (tx) => {
      const order = (await lockOrder(tx, id))!;
      order.auditStatus = null;
      isLocked.give();
      await mayEnd.given;
    });
    await isLocked.given;
    const second = other.transaction('test', async (tx) => (await lockOrder(tx, id))!.auditStatus);
    await untilWaiting(store);
    mayEnd.give();
    await first;
    expect(await second).to.equal(null);
  });

  it('ENG-10 a change of a row that was not locked is refused', async () => {
    const id = await makeOrder(store);
    const refusal = await inTransaction(async (tx) => {
      const order = (await tx.em.findOne(PaymentOrder, { id }))!;
      order.createUserId = 'another';
    }).catch((error: Error) => error.message);
    expect(refusal).to.equal('Broken assumption: a PaymentOrder was changed without being locked');
    expect((await read(id)).creator).to.equal(CREATOR);
  });

  it('ENG-10 if an UPDATE does not find the row as it was read, the transaction fails', async () => {
    const id = await makeOrder(store);
    const failure = await inTransaction(async (tx) => {
      const order = (await lockOrder(tx, id))!;
      order.createUserId = 'another';
      // This statement bypasses `tx`, which would write the change of the entity first.
      await tx.em.execute(
        `UPDATE ${Orders.text} SET ${Orders.stateVersion.text} = 5 WHERE ${Orders.id.text} = ?`,
        [id],
      );
    }).catch((error: Error) => error);
    expect(failure).to.be.instanceOf(Error).with.property('name', 'RowCountError');
    expect((await read(id)).creator).to.equal(CREATOR);
  });

  it('ENG-13 after a deadlock in an entity’s UPDATE or lock, the transaction is repeated', async () => {
    const [a, b] = [await makeOrder(store), await makeOrder(store)];
    const bothHoldOne = signal();
    const otherHoldsB = signal();
    let runs = 0;
    const opponent = other.transaction('test', async (tx) => {
      await lockOrder(tx, b);
      otherHoldsB.give();
      await bothHoldOne.given;
      // In a deadlock, MySQL rolls back the smaller transaction. These rows make this one the larger.
      for (let weight = 0; weight < 3; weight++) await makeOrder(tx);
      (await lockOrder(tx, a))!.auditStatus = 'PENDING';
    });
    await otherHoldsB.given;
    await inTransaction(async (tx) => {
      runs += 1;
      (await lockOrder(tx, a))!.createUserId = `run ${runs}`;
      await tx.writeChanges();
      if (runs === 1) {
        bothHoldOne.give();
        await untilWaiting(other);
      }
      // Even if the work catches the error, the transaction writes nothing more.
      const second = await lockOrder(tx, b).catch(() => null);
      if (second !== null) second.createUserId = `run ${runs}`;
    });
    await opponent;
    expect(runs).to.equal(2);
    expect(await read(a)).to.deep.include({ creator: 'run 2', audit: 'PENDING' });
    expect((await read(b)).creator).to.equal('run 2');
  });

  it('IDS-1 a new row has its id and the defaults of the database, and is locked', async () => {
    const session = {
      partnerOrgId: '7',
      mode: 'NEW',
      status: 'SELECTING',
      creatorUserId: CREATOR,
      months: ['2026-05', '2026-06'],
    } as const;
    const made = await inTransaction(async (tx) => {
      const one = await tx.add(SelectionSession, session);
      one.changeSelection();
      return one;
    });
    expect(made).to.deep.include({ ...session, stateVersion: 1, activeSubmitId: null, invalidatedFlag: 0 });
    expect(made.createTime).to.be.instanceOf(Date);
    const { months } = await other.one<{ months: string[] }>(
      sql`SELECT ${pick(Sessions, 'months')} FROM ${Sessions} WHERE ${Sessions.id} = ${made.id}`,
    );
    expect(months).to.deep.equal(session.months);
  });

  it('ENG-10 if a savepoint is rolled back, the changes that were made after it are dropped', async () => {
    const [a, b] = [await makeOrder(store), await makeOrder(store)];
    await inTransaction(async (tx) => {
      (await lockOrder(tx, a))!.createUserId = 'kept';
      await tx
        .nested(async (inner) => {
          (await lockOrder(inner, b))!.createUserId = 'rolled back';
          await inner.writeChanges();
          throw new Error('this savepoint fails');
        })
        .catch(() => undefined);
      await tx.nested(async (inner) => {
        (await lockOrder(inner, b))!.auditStatus = 'PENDING';
      });
    });
    expect((await read(a)).creator).to.equal('kept');
    expect(await read(b)).to.deep.equal({ creator: CREATOR, audit: 'PENDING', stateVersion: 1 });
  });

  it('ENG-10 if a row was locked before a savepoint and changed after it, the change is refused after the savepoint was rolled back', async () => {
    const id = await makeOrder(store);
    const refusal = await inTransaction(async (tx) => {
      const order = (await lockOrder(tx, id))!;
      await tx
        .nested(async () => {
          order.createUserId = 'rolled back';
          throw new Error('this savepoint fails');
        })
        .catch((error: Error) => expect(error.message).to.contain('locked outside of it'));
      // Rolls back. A failed assertion above would give another message.
      throw new Error('seen');
    }).catch((error: Error) => error.message);
    expect(refusal).to.equal('seen');
    expect((await read(id)).creator).to.equal(CREATOR);
  });
});
