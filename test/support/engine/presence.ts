/** The connections and the named lock of a process, inside the test's own process. */
import { mikroOrmOptions } from '../../../config/mikro-orm.config.ts';
import type { Db } from '../../../src/store/db.ts';
import { keepConnections, Retirement } from '../../../src/store/kept-connections.ts';
import { closeStore, openStore } from '../../../src/store/open-store.ts';
import { AS, sql } from '../../../src/store/statement.ts';
import type { Store } from '../../../src/store/store.ts';
import { PresenceLock, type PresenceLockOptions } from '../../../src/store/tasks/presence-lock.ts';
import { eventually } from './engine.ts';

export async function openProcessPool(databaseUrl: string, poolMax = 6) {
  const retirement = new Retirement();
  const kept = { count: 2, onError: (error: unknown) => retirement.noteError(error) };
  const store = await openStore(mikroOrmOptions({ databaseUrl, poolMax, kept, entities: [] }));
  const connections = await keepConnections(store, retirement);
  const close = async () => {
    connections.stop();
    await closeStore(store);
  };
  return { store, connections, close };
}

export interface LivingProcess {
  readonly presence: PresenceLock;
  readonly store: Store;
  /** Resolves when the database has freed the lock. */
  die(): Promise<void>;
}

export async function startLiving(
  db: Db,
  databaseUrl: string,
  options?: PresenceLockOptions,
): Promise<LivingProcess> {
  const { store, connections, close } = await openProcessPool(databaseUrl);
  const presence = new PresenceLock(connections, options);
  const fault = await presence.start(store);
  if (fault !== null) throw fault;
  return {
    presence,
    store,
    die: async () => {
      await presence.stop();
      await close();
      await eventually('the lock is free', async () => (await sessionOfLock(db, presence.lockName)) === null);
    },
  };
}

/** @returns the id of the session that holds the lock */
export async function sessionOfLock(db: Db, lockName: string): Promise<number | null> {
  const { id } = await db.one(sql`SELECT IS_USED_LOCK(${lockName}) ${AS.numericOrNull('id')}`);
  return id === null ? null : Number(id);
}

/** Kills only the connection of the lock, and waits until its process has the lock again. */
export async function killLockConnection(db: Db, lockName: string): Promise<void> {
  const killed = await eventually('the lock is held', () => sessionOfLock(db, lockName));
  await db.change(sql`KILL ${killed}`);
  await eventually('the lock is held again', async () => {
    const session = await sessionOfLock(db, lockName);
    return session !== null && session !== killed;
  });
}
