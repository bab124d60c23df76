/**
 * The columns of tasks, the settings of database sessions, and the behaviour of the driver that the engine relies on.
 */
import { expect } from 'chai';
import {
  type DatabaseOptions,
  mikroOrmOptions,
  SERVER_SILENCE_TIMEOUT_MS,
} from '../../config/mikro-orm.config.ts';
import { Activation, TaskStatus } from '../../src/domain/tasks/task-status.ts';
import { closeStore, openStore } from '../../src/store/open-store.ts';
import { AS, row, sql } from '../../src/store/statement.ts';
import type { Store } from '../../src/store/store.ts';
import type { TestStore } from '../support/database/database.ts';
import { Tasks } from '../support/database/tables.ts';
import {
  eventually,
  makeTask,
  openToyStore,
  PARTNER,
  readSlot,
  readTask,
  slotOf,
} from '../support/engine/engine.ts';

describe('store: properties of the database that the engine needs', () => {
  let testStore: TestStore;
  let store: Store;

  before(async () => {
    testStore = await openToyStore();
    store = testStore.store;
  });
  after(() => testStore.drop());

  it('ENG-12 ENG-13 waiting for a locked table is as short as for a row, also in a migration', async () => {
    const { databaseUrl } = testStore;
    const waitOf = async (options: Partial<DatabaseOptions>) => {
      const opened = await openStore(mikroOrmOptions({ databaseUrl, poolMax: 1, ...options }));
      try {
        const { seconds } = await opened.one(sql`SELECT @@session.lock_wait_timeout ${AS.text('seconds')}`);
        return Number(seconds);
      } finally {
        await closeStore(opened);
      }
    };
    // The timeout is 2 s with a limit on the server's response time, and also without one, as in a migration.
    expect(await waitOf({ silenceMaxMs: SERVER_SILENCE_TIMEOUT_MS })).to.equal(2);
    expect(await waitOf({})).to.equal(2);
  });

  it('ENG-1 a task has columns for everything that is needed to find and control it', async () => {
    const rows = await store.many(
      sql`SELECT COLUMN_NAME ${AS.text('name')}, IS_NULLABLE ${AS.text('nullable')}, COLUMN_TYPE ${AS.text('type')}
            FROM information_schema.columns
           WHERE TABLE_SCHEMA = DATABASE() AND TABLE_NAME = 'fi_async_task'`,
    );
    const columns = new Map(rows.map((row) => [row.name, row]));
    expect([...columns.keys()]).to.include.members([
      'task_type',
      'task_code',
      'business_key',
      'task_data',
      'status',
      'final_result',
      'activation',
      'retry_count',
      'max_retry_count',
      'next_execute_time',
      'running_attempt',
      'request_generation',
      'crash_count',
      'stage',
      'partner_org_id',
      'push_id',
      'slot_no',
      'slot_fence',
      'worker',
      'manually_due',
      'busy_since',
      'error_message',
      'result',
    ]);
    expect(columns.get('error_message')?.type).to.equal('varchar(1000)');
    expect(columns.get('next_execute_time')?.nullable, 'a due time is never null (ENG-8)').to.equal('NO');
  });

  it('ENG-1 the code of a task is unique', async () => {
    await makeTask(store, 'unique-1');
    const refusal = await makeTask(store, 'unique-1').catch((error: Error) => error.message);
    expect(refusal).to.match(/Duplicate entry/);
  });

  it('ENG-1 a new task is PENDING, active, and belongs to no partner and no push', async () => {
    await store.change(
      sql`INSERT INTO fi_async_task (task_type, task_code, business_key, task_data, max_retry_count, stage,
                 next_execute_time)
       VALUES ('TOY', 'default-1', 'k', '{}', 3, 'bill-station', NOW(3))`,
    );
    const row = await store.one(sql`SELECT * FROM fi_async_task WHERE task_code = ${'default-1'}`);
    expect(row).to.include({
      status: TaskStatus.PENDING,
      activation: Activation.ACTIVE,
      retry_count: 0,
      running_attempt: 0,
      request_generation: 1,
      crash_count: 0,
      partner_org_id: '0',
      push_id: '0',
      claimable: 1,
    });
  });

  /** The generated column `claimable` is 1 or null. A task has eight attempts. */
  const CLAIMABLE: [string, Record<string, number>, number | null][] = [
    ['a pending task', { status: TaskStatus.PENDING }, 1],
    ['a failed task with attempts left', { status: TaskStatus.FAILED, retry_count: 7 }, 1],
    ['a failed task without attempts', { status: TaskStatus.FAILED, retry_count: 8 }, null],
    [
      'a failed task without attempts, that a person wants to run',
      { status: TaskStatus.FAILED, retry_count: 8, manually_due: 1 },
      1,
    ],
    ['a running task', { status: TaskStatus.RUNNING }, null],
    ['a running task that a person wanted to run', { status: TaskStatus.RUNNING, manually_due: 1 }, null],
    ['a task that succeeded', { status: TaskStatus.SUCCESS }, null],
    ['a cancelled task', { status: TaskStatus.CANCELLED, manually_due: 1 }, null],
    ['a stopped task', { status: TaskStatus.PENDING, activation: Activation.STOPPED }, null],
    [
      'a stopped task that a person wants to run',
      { status: TaskStatus.PENDING, activation: Activation.STOPPED, manually_due: 1 },
      null,
    ],
    ['a deleted task', { status: TaskStatus.PENDING, del_flag: 1 }, null],
  ];
  for (const [what, columns, claimable] of CLAIMABLE) {
    it(`ENG-8 ${what} can ${claimable === 1 ? '' : 'not '}be claimed`, async () => {
      const code = `claimable ${what}`;
      await makeTask(store, code, columns);
      expect((await readTask(store, code)).claimable).to.equal(claimable);
    });
  }

  it('ENG-8 claiming tasks only reads their index', async () => {
    const keys = await store.many(
      row<{ Column_name: string }>(sql`SHOW INDEX FROM fi_async_task WHERE Key_name = 'idx_task_claim'`),
    );
    expect(keys.map((key) => key.Column_name)).to.deep.equal([
      'claimable',
      'stage',
      'partner_org_id',
      'next_execute_time',
      'retry_count',
      'id',
    ]);
  });

  it('ENG-10 an UPDATE without a change still counts the row that it matched (FOUND_ROWS)', async () => {
    await makeTask(store, 'found-rows');
    const setSame = (code: string) =>
      sql`UPDATE ${Tasks} SET ${Tasks.status} = ${TaskStatus.PENDING} WHERE ${Tasks.taskCode} = ${code}`;
    expect(await store.change(setSame('found-rows'))).to.equal(1);
    expect(await store.change(setSame('no such code'))).to.equal(0);
  });

  it('ENG-12 every session has short timeouts for idle transactions and row locks, READ COMMITTED, and UTC', async () => {
    const settings = await store.many(
      row<{ Variable_name: string; Value: string }>(
        sql`SHOW SESSION VARIABLES WHERE Variable_name IN
         ('transaction_isolation', 'tx_isolation', 'wait_timeout', 'innodb_lock_wait_timeout')`,
      ),
    );
    const values = settings.map(
      (setting) => `${setting.Variable_name.replace(/^(tx|transaction)_/, '')} ${setting.Value}`,
    );
    expect([...new Set(values)].sort()).to.deep.equal([
      'innodb_lock_wait_timeout 2',
      'isolation READ-COMMITTED',
      'wait_timeout 25',
    ]);
    const clock = await store.one(
      sql`SELECT TIMESTAMPDIFF(SECOND, UTC_TIMESTAMP(), NOW()) ${AS.text('apartS')}`,
    );
    expect(Number(clock.apartS)).to.equal(0);
  });

  it('ENG-12 we close an idle connection before the server does', async () => {
    const pool = (store.orm.config.get('pool') as { idleTimeoutMillis: number }).idleTimeoutMillis;
    // The session's `wait_timeout`.
    expect(pool).to.be.below(25_000);
  });

  it('ENG-12 idle connections are closed properly, so that the server does not count them as aborted', async () => {
    const aborted = async () =>
      Number((await store.one(row<{ Value: string }>(sql`SHOW GLOBAL STATUS LIKE 'Aborted_clients'`))).Value);
    const idle = await testStore.openAnother();
    const { id } = await idle.one(sql`SELECT CONNECTION_ID() ${AS.text('id')}`);
    const before = await aborted();
    // The pool closes a connection after 15 idle seconds.
    await eventually('the idle connection to be closed', async () => {
      const sessions = sql`SELECT id FROM information_schema.processlist WHERE id = ${id}`;
      return (await store.many(sessions)).length === 0;
    });
    expect(await aborted()).to.equal(before);
  });

  it('ids and fences are strings, small numbers are numbers, and JSON is read as it was written', async () => {
    const huge = '18446744073709551615';
    await store.change(
      sql`INSERT INTO stage_slot (stage, partner_org_id, slot_no, fence, task_ids)
          VALUES (${'bill-station'}, ${PARTNER}, 9, ${huge}, ${JSON.stringify(['1', huge])})`,
    );
    const slot = await readSlot(store, slotOf(9));
    expect(slot).to.deep.include({ fence: huge, taskIds: ['1', huge], retired: 0, holder: null });
    const id = await makeTask(store, 'types', { result: JSON.stringify({ text: 'it\'s "?" \\ 台区 🌞' }) });
    const task = await readTask(store, 'types');
    expect(task.id).to.equal(id).and.be.a('string');
    expect(task.runningAttempt).to.equal(0);
    expect(task.result).to.deep.equal({ text: 'it\'s "?" \\ 台区 🌞' });
  });
});
