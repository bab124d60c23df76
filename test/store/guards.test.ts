/**
 * Locking guards, the rows that make all writes about a station sequential. A guard's row is created when it is first
 * locked. A caller may give the fence of its lease: the row keeps the highest one, and a lower one is refused as busy.
 *
 * `store` and `other` act as two processes. `conflicts` counts their transactions that were repeated after a deadlock
 * or a lock timeout. `untilWaiting` fails unless a transaction comes to wait for a lock.
 */
import { expect } from 'chai';
import { BusyError } from '../../src/errors/errors.ts';
import { AS, pick, row, sql } from '../../src/store/statement.ts';
import type { Store } from '../../src/store/store.ts';
import {
  compareGuards,
  type GuardKey,
  type GuardWithFence,
  lockGuards,
  partnerStationGuard,
  platformStationGuard,
  readFences,
} from '../../src/store/tasks/guards.ts';
import type { Transaction } from '../../src/store/transaction.ts';
import type { TestStore } from '../support/database/database.ts';
import { Guards } from '../support/database/tables.ts';
import { openToyStore, signal, untilWaiting } from '../support/engine/engine.ts';

const withoutFences = (...keys: GuardKey[]): GuardWithFence[] => keys.map((key) => ({ key }));

describe('store: guards', () => {
  let testStore: TestStore;
  let store: Store;
  let other: Store;
  let conflicts = 0;

  before(async () => {
    const onConflict = () => {
      conflicts += 1;
    };
    testStore = await openToyStore();
    store = await testStore.openAnother({ onConflict });
    other = await testStore.openAnother({ onConflict });
  });
  after(() => testStore.drop());
  beforeEach(async () => {
    conflicts = 0;
    await store.change(sql`DELETE FROM ${Guards}`);
  });

  const whileLocked = (on: Store, guards: readonly GuardWithFence[], then: () => Promise<void>) =>
    on.transaction('test', async (tx) => {
      await lockGuards(tx, guards);
      await then();
    });
  const nothing = async () => {};

  it('ENG-17 guards are locked in the order of the database: partner stations first, numbers as numbers, text by its bytes', async () => {
    const keys = [
      platformStationGuard('9'),
      partnerStationGuard('10', 'A'),
      platformStationGuard('18446744073709551615'),
      partnerStationGuard('9', 'b'),
      partnerStationGuard('9', 'B'),
      partnerStationGuard('9', '台'),
      partnerStationGuard('9', '🌞'),
      partnerStationGuard('9', '\uff21'),
      platformStationGuard('10'),
    ];
    await whileLocked(store, withoutFences(...keys), nothing);
    const stored = await store.many<GuardKey>(
      sql`SELECT ${pick(Guards, 'kind', 'partnerOrgId', 'platformStationId', 'partnerStationNo')}
            FROM ${Guards} ORDER BY ${Guards.kind}, ${Guards.partnerOrgId}, ${Guards.platformStationId},
                 ${Guards.partnerStationNo}`,
    );
    expect([...keys].sort(compareGuards)).to.deep.equal(stored);
  });

  it('ENG-16 guards that the transaction already holds are not locked again, but a later fence is written', async () => {
    const [one, two] = ['1', '2'].map(platformStationGuard) as [GuardKey, GuardKey];
    const statementsToLock = (tx: Transaction, guards: readonly GuardWithFence[]) =>
      countStatements(tx, () => lockGuards(tx, guards));
    await store.transaction('test', async (tx) => {
      expect(await statementsToLock(tx, withoutFences(one))).to.equal(1);
      expect(await statementsToLock(tx, withoutFences(one))).to.equal(0);
      expect(await statementsToLock(tx, [{ key: one, fence: '7' }])).to.be.greaterThan(0);
      expect(await statementsToLock(tx, [{ key: one, fence: '7' }, { key: one }])).to.equal(0);
      await tx.nested((inner) => statementsToLock(inner, withoutFences(one, two)));
      expect(await statementsToLock(tx, withoutFences(one, two))).to.equal(0);
    });
    expect([...(await readFences(store, [one, two])).values()]).to.deep.equal(['7', '0']);
  });

  it('ENG-16 STA-4 a guard that was created after a savepoint is locked again after the savepoint was rolled back', async () => {
    const guard = platformStationGuard('1');
    const holds = signal();
    const mayGo = signal();
    const first = store.transaction('test', async (tx) => {
      const undone = tx.nested(async (inner) => {
        await lockGuards(inner, withoutFences(guard));
        throw new Error('undo');
      });
      await undone.catch(() => {});
      await lockGuards(tx, withoutFences(guard));
      holds.give();
      await mayGo.given;
    });
    await holds.given;
    const second = whileLocked(other, withoutFences(guard), nothing);
    await untilWaiting(store);
    mayGo.give();
    await Promise.all([first, second]);
  });

  it('ENG-17 two transactions that lock the same guards in opposite order wait for each other without a deadlock', async () => {
    const some = ['3', '1', '2'].map(platformStationGuard);
    const firstHolds = signal();
    const firstMayGo = signal();
    const first = whileLocked(store, withoutFences(...some), async () => {
      firstHolds.give();
      await firstMayGo.given;
    });
    await firstHolds.given;
    const second = whileLocked(other, withoutFences(...some.toReversed()), nothing);
    await untilWaiting(store);
    firstMayGo.give();
    await Promise.all([first, second]);
    expect(conflicts).to.equal(0);
  });

  it('ENG-17 sixteen transactions with overlapping guards cause no deadlock, whether the rows exist or not', async () => {
    const stations = Array.from({ length: 12 }, (_, index) => platformStationGuard(String(index + 1)));
    for (let round = 0; round < 5; round++) {
      await Promise.all(
        Array.from({ length: 16 }, (_, session) => {
          const mine = stations.toSorted(() => Math.random() - 0.5).slice(0, 6);
          return whileLocked(session % 2 === 0 ? store : other, withoutFences(...mine), nothing);
        }),
      );
    }
    expect(conflicts).to.equal(0);
  });

  it('ENG-16 a guard that is named twice in one call is locked once', async () => {
    const key = platformStationGuard('5');
    await whileLocked(
      store,
      [
        { key, fence: '3' },
        { key, fence: '3' },
      ],
      nothing,
    );
    expect(await readFences(store, [key])).to.deep.equal(new Map([['platform:5', '3']]));
  });

  it('ENG-16 STA-3 STA-4 each platform station, and each station number of each partner, has its own row', async () => {
    const keys = [
      partnerStationGuard('1', 'A'),
      partnerStationGuard('1', 'B'),
      partnerStationGuard('2', 'A'),
      platformStationGuard('1'),
      platformStationGuard('2'),
    ];
    await whileLocked(store, withoutFences(...keys), nothing);
    expect([...(await readFences(store, keys)).keys()]).to.have.members([
      'partner:1:A',
      'partner:1:B',
      'partner:2:A',
      'platform:1',
      'platform:2',
    ]);
  });

  it('ENG-16 ENG-17 while a transaction waits for an existing guard, it holds the lower ones and no higher one', async () => {
    const guards = withoutFences(...['3', '2', '1'].map(platformStationGuard), partnerStationGuard('9', 'A'));
    await whileLocked(store, guards, nothing);
    let waiting: Promise<void> | undefined;
    await whileLocked(store, withoutFences(platformStationGuard('2')), async () => {
      waiting = whileLocked(other, guards, nothing);
      await untilWaiting(store);
      const free = await store.many(
        sql`SELECT ${Guards.platformStationId.as('id')} FROM ${Guards} FOR UPDATE SKIP LOCKED`,
      );
      expect(free).to.deep.equal([{ id: '3' }]);
    });
    await waiting;
  });

  it('ENG-13 STA-3 ACC-4 if a guard is locked for too long, the result is "busy", and the transaction is not repeated', async () => {
    const key = platformStationGuard('6');
    const held = signal();
    const mayGo = signal();
    const holder = whileLocked(store, withoutFences(key), async () => {
      held.give();
      await mayGo.given;
    });
    await held.given;
    const startedMs = performance.now();
    const outcome = await whileLocked(other, withoutFences(key), nothing).catch((error: Error) => error);
    mayGo.give();
    await holder;
    expect(outcome).to.be.instanceOf(BusyError).with.property('message').that.includes('platform:6');
    // A lock wait ends after 2 s. With the usual five retries, the transaction would take at least 12 s.
    expect(performance.now() - startedMs, 'one lock wait, not six').to.be.below(8_000);
    expect(conflicts).to.equal(0);
  });

  it('ENG-18 STA-3 a guard keeps the highest fence; a lower one shows that a later lease exists', async () => {
    const key = partnerStationGuard('9', 'S1');
    await whileLocked(store, [{ key, fence: '7' }], nothing);
    await whileLocked(store, [{ key, fence: '7' }], nothing);
    const outcome = await whileLocked(store, [{ key, fence: '6' }], nothing).catch((error: Error) => error);
    expect(outcome).to.be.instanceOf(BusyError).with.property('message').that.includes('partner:9:S1');
    await whileLocked(store, withoutFences(key), nothing);
    expect(await readFences(store, [key])).to.deep.equal(new Map([['partner:9:S1', '7']]));
  });

  it('ENG-18 a lower fence is also noticed if the guard was last locked long ago', async () => {
    const key = partnerStationGuard('9', 'S1');
    await whileLocked(store, [{ key, fence: '7' }], nothing);
    await store.change(sql`UPDATE ${Guards} SET ${Guards.lastPeriod} = 1`);
    const outcome = await whileLocked(store, [{ key, fence: '6' }], nothing).catch((error: Error) => error);
    expect(outcome).to.be.instanceOf(BusyError);
  });

  it('ENG-18 if one call has two fences for a guard, the lower one is outdated, and the result is "busy"', async () => {
    const key = platformStationGuard('8');
    const outcome = await whileLocked(
      store,
      [
        { key, fence: '9' },
        { key, fence: '2' },
      ],
      nothing,
    ).then(
      () => 'locked',
      (error: Error) => error.name,
    );
    expect(outcome).to.equal('BusyError');
  });

  it('ENG-18 if a guard is named once with a fence and once without, the fence is written', async () => {
    const key = platformStationGuard('9');
    await whileLocked(store, [{ key, fence: '4' }, { key }], nothing);
    expect(await readFences(store, [key])).to.deep.equal(new Map([['platform:9', '4']]));
  });

  it('ENG-18 guards that were never used have no fence, which counts as 0', async () => {
    expect(await readFences(store, [platformStationGuard('404')])).to.deep.equal(new Map());
    expect(await readFences(store, [])).to.deep.equal(new Map());
  });

  it('ENG-17 ENG-16 if there are more guards than fit into one statement, all of them are locked', async () => {
    const many = Array.from({ length: 1_201 }, (_, index) => platformStationGuard(String(index + 1)));
    await whileLocked(store, withoutFences(...many), nothing);
    const row = await store.one(sql`SELECT COUNT(*) ${AS.text('guards')} FROM ${Guards}`);
    expect(Number(row.guards)).to.equal(1_201);
  });

  it('ENG-17 guards are locked in ascending order across statements', async () => {
    // A statement locks 500 guards, so the transaction waits for guard 600 in the second of three.
    const descending = withoutFences(
      ...Array.from({ length: 1_201 }, (_, index) => platformStationGuard(String(1_201 - index))),
    );
    await whileLocked(store, descending, nothing);
    let waiting: Promise<void> | undefined;
    let free: { id: string }[] = [];
    await whileLocked(store, withoutFences(platformStationGuard('600')), async () => {
      waiting = whileLocked(other, descending, nothing);
      await untilWaiting(store);
      free = await store.many(
        sql`SELECT ${Guards.platformStationId.as('id')} FROM ${Guards} FOR UPDATE SKIP LOCKED`,
      );
    });
    await waiting;
    const ids = free.map(({ id }) => Number(id));
    expect({ lowest: Math.min(...ids), count: ids.length }).to.deep.equal({
      lowest: 601,
      count: 1_201 - 600,
    });
  });
});

async function countStatements(tx: Transaction, work: () => Promise<void>): Promise<number> {
  const counted = async () => {
    const { Value } = await tx.one(row<{ Value: string }>(sql`SHOW SESSION STATUS LIKE 'Questions'`));
    return Number(Value);
  };
  const before = await counted();
  await work();
  // The second SHOW counts itself.
  return (await counted()) - before - 1;
}
