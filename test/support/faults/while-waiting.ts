/** Lets a test act while a turn has claimed its task and waits for the guard of a platform station. */

import { mock } from 'node:test';
import { type Db, SqlRunner } from '../../../src/store/db.ts';
import { AS, type Statement, sql } from '../../../src/store/statement.ts';
import { lockGuards, platformStationGuard } from '../../../src/store/tasks/guards.ts';
import type { Transaction } from '../../../src/store/transaction.ts';
import { Guards } from '../database/tables.ts';
import { signal, untilWaiting } from '../engine/engine.ts';
import type { Stages } from '../worlds/stages.ts';

/** `act` runs in the transaction that holds the guard. The turn continues after its commit. */
export async function whileTurnWaits(
  stages: Stages,
  platformStationId: string,
  turn: () => Promise<unknown>,
  act: (tx: Transaction) => Promise<unknown>,
): Promise<void> {
  const other = await stages.testStore.openAnother();
  const running = signal<Promise<unknown>>();
  await other.transaction('test', async (tx) => {
    await lockGuards(tx, [{ key: platformStationGuard(platformStationId) }]);
    running.give(withGuardsTakenLate(turn));
    await untilWaiting(stages.store);
    await act(tx);
  });
  // The signal was given the turn's promise, so this waits until the turn has ended.
  await running.given;
}

/**
 * A batch passes over guards that are held when it looks (ENG-18). During `work`, this look sees no lock, as if each
 * guard was taken just afterwards. So the batch waits for the guard.
 */
export async function withGuardsTakenLate<T>(work: () => Promise<T>): Promise<T> {
  const { many } = SqlRunner.prototype;
  const replaced = mock.method(SqlRunner.prototype, 'many', function (this: Db, statement: Statement) {
    const isLook = statement.text.includes(`FROM ${Guards.text} `);
    return many.call(
      this,
      isLook ? { ...statement, text: statement.text.replace('FOR UPDATE NOWAIT', '') } : statement,
    );
  });
  return work().finally(() => replaced.mock.restore());
}

/** Ends the session of the one transaction that waits, so that its work fails once. */
export async function killWaiting(db: Db): Promise<void> {
  const { id } = await db.one(
    sql`SELECT t.trx_mysql_thread_id ${AS.text('id')} FROM information_schema.innodb_trx t
          JOIN information_schema.processlist p ON p.id = t.trx_mysql_thread_id
         WHERE t.trx_state = 'LOCK WAIT' AND p.db = DATABASE()`,
  );
  await db.change(sql`KILL ${Number(id)}`);
}
