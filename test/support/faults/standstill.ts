/**
 * Stops the work on one partner's tasks: each transaction that would end such a task waits until the test lets it
 * continue. So a test can check what others do in the meantime, without depending on time.
 *
 * The test holds a named MySQL lock (`GET_LOCK`), and a trigger makes each such transaction wait for this lock.
 */
import type { StageName } from '../../../src/domain/tasks/stage.ts';
import { TaskStatus } from '../../../src/domain/tasks/task-status.ts';
import { AS, type Statement, sql } from '../../../src/store/statement.ts';
import type { TestStore } from '../database/database.ts';
import { Tasks } from '../database/tables.ts';
import { eventually, signal } from '../engine/engine.ts';

const WAIT_MAX_S = 3_600;

export interface Standstill {
  /** Waits until this number of transactions have stopped. */
  untilStopped(transactions: number): Promise<void>;
  /** Lets all transactions continue. */
  end(): Promise<void>;
}

export function stopWorkOf(
  database: TestStore,
  { stage, partnerOrgId }: { readonly stage: StageName; readonly partnerOrgId: string },
): Promise<Standstill> {
  const isOfPartner = sql`OLD.${Tasks.stage} = ${stage} AND OLD.${Tasks.partnerOrgId} = ${Number(partnerOrgId)}`;
  return stopWrites(
    database,
    sql`UPDATE ON ${Tasks}`,
    sql`OLD.${Tasks.status} = ${TaskStatus.RUNNING} AND ${isOfPartner}`,
  );
}

/** Stops the writes that meet a trigger's condition. The database user needs the right to create triggers. */
export async function stopWrites(
  database: TestStore,
  event: Statement,
  condition: Statement,
): Promise<Standstill> {
  const { store } = database;
  const { name } = await store.one(sql`SELECT CONCAT(DATABASE(), '-standstill') ${AS.text('name')}`);
  await store.change(
    sql`CREATE TRIGGER test_standstill BEFORE ${event} FOR EACH ROW
     IF ${condition} THEN
       IF GET_LOCK(${name}, ${WAIT_MAX_S}) THEN DO RELEASE_LOCK(${name}); END IF;
     END IF`,
  );
  const held = signal();
  const endRequested = signal();
  const holder = await database.openAnother();
  const holding = holder.transaction('test', async (tx) => {
    await tx.change(sql`SET SESSION wait_timeout = ${WAIT_MAX_S}`);
    await tx.one(sql`SELECT GET_LOCK(${name}, 0) got`);
    held.give();
    await endRequested.given;
    await tx.one(sql`SELECT RELEASE_LOCK(${name}) released`);
  });
  await Promise.race([held.given, holding]);
  return {
    untilStopped: async (transactions) => {
      await eventually(`${transactions} transactions stand still`, async () => {
        const { stopped } = await store.one(
          sql`SELECT COUNT(*) ${AS.text('stopped')} FROM information_schema.processlist
               WHERE db = DATABASE() AND state = 'User lock'`,
        );
        return Number(stopped) >= transactions;
      });
    },
    end: async () => {
      endRequested.give();
      await holding;
      await store.change(sql`DROP TRIGGER test_standstill`);
    },
  };
}
