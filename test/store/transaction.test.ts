/**
 * Transactions: savepoints (`nested`), deferred writes, work after the commit, and repetition after conflicts.
 *
 * The tasks "a" and "b" serve as counters. Their generation begins at 1, `increment` raises it, and
 * `committedGeneration` reads it through another connection. So 1 means that no change was committed.
 */
import { expect } from 'chai';
import { BusyError } from '../../src/errors/errors.ts';
import type { DeferredKind } from '../../src/store/db.ts';
import { AS, integers, sql, valueById } from '../../src/store/statement.ts';
import type { Store } from '../../src/store/store.ts';
import type { Transaction } from '../../src/store/transaction.ts';
import type { TestStore } from '../support/database/database.ts';
import { plain } from '../support/database/plain-sql.ts';
import { Tasks } from '../support/database/tables.ts';
import {
  holdRows,
  makeEngine,
  makeTask,
  openToyStore,
  readTask,
  signal,
  untilWaiting,
} from '../support/engine/engine.ts';
import { changeTasks, listTasks, lockStatement, removeTasks } from '../support/engine/tasks.ts';

const increment = (tx: Transaction, taskCode: string) =>
  changeTasks(tx, { taskCode }, { requestGeneration: sql`${Tasks.requestGeneration} + 1` });

describe('store: transactions', () => {
  let testStore: TestStore;
  let store: Store;
  let other: Store;
  let conflicts = 0;
  const afterCommitErrors: unknown[] = [];

  before(async () => {
    testStore = await openToyStore();
    store = await testStore.openAnother({
      onConflict: () => {
        conflicts += 1;
      },
      onAfterCommitError: (error) => afterCommitErrors.push(error),
    });
    other = await testStore.openAnother();
  });
  after(() => testStore.drop());
  beforeEach(async () => {
    conflicts = 0;
    afterCommitErrors.length = 0;
    await removeTasks(store);
    await makeTask(store, 'a');
    await makeTask(store, 'b');
  });

  const inTransaction = <T>(work: (tx: Transaction) => Promise<T>) => store.transaction('test', work);
  const committedGeneration = async (code: string) => (await readTask(other, code)).requestGeneration;

  it('ENG-10 IDS-1 a value for each row is found also for neighbouring ids above 2^53', async () => {
    // The database searches short and long lists in different ways.
    for (const length of [2, 3, 20]) {
      const rows = Array.from({ length }, (_, index) => ({
        id: String(2n ** 53n + BigInt(index)),
      })).reverse();
      for (const row of rows) {
        const { found } =
          await store.one(sql`SELECT ${valueById(Tasks.id, rows, ({ id }) => id)} ${AS.text('found')}
                FROM (SELECT ${integers([row.id])} ${Tasks.id}) large`);
        expect(found).to.equal(row.id);
      }
    }
  });

  describe('deferred writes', () => {
    let writes: number[];
    beforeEach(() => {
      writes = [];
    });
    /**
     * A deferred generation of task "a". Within `deferring`, it is written before the next statement on tasks, or else
     * at the end; otherwise at once. `writes` records each written value.
     */
    const GENERATIONS: DeferredKind<number> = {
      changes: [Tasks],
      async write(db, [requestGeneration]) {
        writes.push(requestGeneration!);
        await changeTasks(db, { taskCode: 'a' }, { requestGeneration: requestGeneration! });
      },
    };
    const defer = (tx: Transaction, value: number) =>
      tx.withDeferred(GENERATIONS, async (rows) => rows.set('a', value));
    const deferring = (work: (tx: Transaction) => Promise<unknown>) =>
      inTransaction((tx) => tx.deferringWrites(() => work(tx)));

    it('ENG-20 only the last state is written, and only if the transaction defers its writes', async () => {
      const twice = async (tx: Transaction) => {
        await defer(tx, 5);
        await tx.many(sql`SELECT 1`);
        await tx.nested((inner) => defer(inner, 6));
      };
      await deferring(twice);
      expect([writes, await committedGeneration('a')]).to.deep.equal([[6], 6]);
      await inTransaction(twice);
      expect(writes).to.deep.equal([6, 5, 6]);
    });

    it('ENG-20 a statement that needs a deferred row sees it', async () => {
      await deferring(async (tx) => {
        await defer(tx, 5);
        await increment(tx, 'a');
      });
      expect([writes, await committedGeneration('a')]).to.deep.equal([[5], 6]);
    });

    it('ENG-20 a deferred row is not lost if a savepoint writes it, replaces it and rolls back', async () => {
      await deferring(async (tx) => {
        await defer(tx, 5);
        const failing = tx.nested(async (inner) => {
          await increment(inner, 'a');
          await defer(inner, 9);
          throw new BusyError('something');
        });
        await failing.catch(() => {});
      });
      expect(await committedGeneration('a')).to.equal(5);
    });

    it('ENG-12 ENG-20 a deferred write that has failed in a savepoint is not sent again, so it waits for a lock only once', async () => {
      const busy = new BusyError('a row');
      const failing: DeferredKind<number> = {
        ...GENERATIONS,
        async write(_db, rows) {
          writes.push(...rows);
          throw busy;
        },
      };
      const thrown = await deferring(async (tx) => {
        await tx.withDeferred(failing, async (rows) => rows.set('a', 5));
        await tx.nested((inner) => increment(inner, 'a')).catch(() => {});
      }).catch((error) => error);
      expect([thrown, writes]).to.deep.equal([busy, [5]]);
    });

    it('ENG-20 work that fails leaves the deferred rows as they were', async () => {
      await deferring(async (tx) => {
        await defer(tx, 5);
        const failing = tx.withDeferred(GENERATIONS, async (rows) => {
          rows.clear();
          throw new BusyError('something');
        });
        await failing.catch(() => {});
      });
      expect(await committedGeneration('a')).to.equal(5);
    });
  });

  it('ENG-7 work after a commit runs after the outer commit, not after a savepoint', async () => {
    const seen: (readonly [string, number])[] = [];
    await inTransaction(async (tx) => {
      await tx.nested(async (inner) => {
        await increment(inner, 'a');
        inner.afterCommit(async () => {
          seen.push(['after', await committedGeneration('a')]);
        });
      });
      seen.push(['savepoint released', await committedGeneration('a')]);
    });
    expect(seen).to.deep.equal([
      ['savepoint released', 1],
      ['after', 2],
    ]);
  });

  it('ENG-7 work that was requested after a savepoint is dropped if the savepoint is rolled back; other work still runs', async () => {
    const done: string[] = [];
    await inTransaction(async (tx) => {
      tx.afterCommit(() => void done.push('outer'));
      await tx
        .nested(async (inner) => {
          await increment(inner, 'a');
          inner.afterCommit(() => void done.push('rolled back'));
          await inner.nested(async (innermost) => innermost.afterCommit(() => void done.push('inside it')));
          throw new Error('this savepoint fails');
        })
        .catch(() => undefined);
      await tx.nested(async (inner) => inner.afterCommit(() => void done.push('beside it')));
    });
    expect(done).to.deep.equal(['outer', 'beside it']);
    expect(await committedGeneration('a')).to.equal(1);
  });

  it('ENG-7 after a rollback no work for after the commit runs', async () => {
    const done: string[] = [];
    const failure = await inTransaction(async (tx) => {
      tx.afterCommit(() => void done.push('outer'));
      throw new Error('no');
    }).catch((error: Error) => error.message);
    expect(failure).to.equal('no');
    expect(done).to.deep.equal([]);
  });

  it('ENG-7 if work after the commit fails, the transaction does not fail, and the other work still runs', async () => {
    const done: string[] = [];
    const result = await inTransaction(async (tx) => {
      tx.afterCommit(() => {
        throw new Error('refused');
      });
      tx.afterCommit(async () => {
        throw new Error('refused later');
      });
      tx.afterCommit(() => void done.push('third'));
      return 'committed';
    });
    expect(result).to.equal('committed');
    expect(done).to.deep.equal(['third']);
    expect(afterCommitErrors.map((error) => (error as Error).message)).to.deep.equal([
      'refused',
      'refused later',
    ]);
  });

  it('PAY-1 an empty list in IN matches nothing, for reading and writing', async () => {
    const none: string[] = [];
    expect(await listTasks(store, { taskCode: none })).to.deep.equal([]);
    expect(await removeTasks(store, { taskCode: none })).to.equal(0);
  });

  it('ENG-13 after a deadlock the whole outer transaction is repeated immediately, and its later work runs once', async () => {
    // One side of the test awaits a signal's `given`, until the other side calls its `give`.
    const bothHoldOne = signal();
    const otherHoldsB = signal();
    const done: string[] = [];
    let runs = 0;
    const opponent = other.transaction('test', async (tx) => {
      await increment(tx, 'b');
      otherHoldsB.give();
      await bothHoldOne.given;
      // In a deadlock, MySQL rolls back the smaller transaction. These rows make this one the larger.
      for (const weight of [1, 2, 3]) await makeTask(tx, `weight-${weight}-${Math.random()}`);
      await increment(tx, 'a');
    });
    await otherHoldsB.given;
    await inTransaction(async (tx) => {
      runs += 1;
      tx.afterCommit(() => void done.push(`run ${runs}`));
      await tx.nested(async (inner) => {
        await increment(inner, 'a');
        if (runs === 1) {
          bothHoldOne.give();
          await untilWaiting(other);
        }
        await increment(inner, 'b');
      });
    });
    await opponent;
    expect(runs).to.equal(2);
    expect(conflicts).to.equal(1);
    expect(done).to.deep.equal(['run 2']);
    expect([await committedGeneration('a'), await committedGeneration('b')]).to.deep.equal([3, 3]);
  });

  it('ENG-13 after a lock timeout the transaction is repeated, and nothing of its first run is kept', async () => {
    // Another transaction locks "b", so the first run waits for it until MySQL's lock timeout.
    const held = await holdRows(other, lockStatement({ taskCode: 'b' }));
    let runs = 0;
    await inTransaction(async (tx) => {
      runs += 1;
      if (runs === 2) await held.release();
      await increment(tx, 'a');
      await increment(tx, 'b');
    });
    expect(runs).to.equal(2);
    expect(await committedGeneration('a')).to.equal(2);
  });

  it('ENG-13 conflicts are tried six times in total, and are then an ordinary failure', async () => {
    let runs = 0;
    const failure = await inTransaction(async (tx) => {
      runs += 1;
      await increment(tx, 'a');
      await tx.change(sql`SIGNAL SQLSTATE '40001' SET MYSQL_ERRNO = 1213, MESSAGE_TEXT = 'Deadlock found'`);
    }).catch((error: Error) => error.name);
    expect(failure).to.equal('DeadlockException');
    expect([runs, conflicts]).to.deep.equal([6, 5]);
    expect(await committedGeneration('a')).to.equal(1);
  });

  it('ENG-13 work that ignores a deadlock cannot continue outside its transaction', async () => {
    // Run 1 ignores a deadlock in a savepoint and continues, run 2 ignores one and returns, and run 3 wraps one in
    // another error. Each is repeated; only run 4 commits.
    let runs = 0;
    const completedRuns: number[] = [];
    await inTransaction(async (tx) => {
      runs += 1;
      await increment(tx, 'a');
      const deadlock = sql`SIGNAL SQLSTATE '40001' SET MYSQL_ERRNO = 1213, MESSAGE_TEXT = 'Deadlock found'`;
      if (runs === 1) await tx.nested((inner) => inner.change(deadlock)).catch(() => undefined);
      if (runs === 2) await tx.change(deadlock).catch(() => undefined);
      if (runs === 2) return;
      if (runs === 3)
        await tx.change(deadlock).catch((cause) => {
          throw new Error('told in other words', { cause });
        });
      await increment(tx, 'b');
      completedRuns.push(runs);
    });
    expect(completedRuns, 'no statement after a deadlock').to.deep.equal([4]);
    expect(runs).to.equal(4);
    expect([await committedGeneration('a'), await committedGeneration('b')]).to.deep.equal([2, 2]);
  });

  it('ENG-13 a transaction is not repeated after other errors', async () => {
    let runs = 0;
    await inTransaction(async () => {
      runs += 1;
      throw new BusyError('a guard');
    }).catch(() => undefined);
    expect(runs).to.equal(1);
  });

  it('if a session is lost during a transaction, the transaction is rolled back, and the pool still works', async () => {
    // Twice the size of the pool: if each round leaked a connection, none would be left.
    for (let round = 0; round < 24; round++) {
      const failure = await inTransaction(async (tx) => {
        await increment(tx, 'a');
        const { id } = await tx.one(sql`SELECT CONNECTION_ID() ${AS.text('id')}`);
        await other.change(plain(`KILL ${id}`));
        await increment(tx, 'b');
      }).then(
        () => 'committed',
        () => 'failed',
      );
      expect(failure).to.equal('failed');
    }
    const all = await Promise.all(
      Array.from({ length: 12 }, () => inTransaction((tx) => tx.one(sql`SELECT 1 ${AS.number('one')}`))),
    );
    expect(all).to.have.length(12);
    expect(await committedGeneration('a')).to.equal(1);
  });

  it('ENG-17 ENG-20 work for the end of a transaction runs last, unless its savepoint was rolled back', async () => {
    const steps: string[] = [];
    await store.transaction('test', async (tx) => {
      await tx.nested(async (inner) => inner.atEnd(async () => void steps.push('kept')));
      await tx
        .nested(async (inner) => {
          inner.atEnd(async () => void steps.push('dropped'));
          throw new Error('breaks');
        })
        .catch(() => steps.push('rolled back'));
    });
    expect(steps).to.deep.equal(['rolled back', 'kept']);
  });

  it('ENG-7 ENG-20 cancelling a wake keeps those of other stages and partners', async () => {
    const { wake } = makeEngine(store);
    await store.transaction('test', async (tx) => {
      tx.wake('income-diff', '7');
      tx.wake('income-diff', '8');
      tx.wake('bill-snapshot', '7');
      tx.forgetWake('income-diff', '7');
    });
    expect(wake.woken).to.deep.equal(['income-diff/8', 'bill-snapshot/7']);
  });
});
