/**
 * An engine for tests, on the real database, with a toy stage whose effects are rows. An effect's key is unique, so
 * work that is done twice causes an error. To force an order between two sessions, a test uses two stores, lets one of
 * them hold a row (`holdRows`), and waits until the other waits for it (`untilWaiting`).
 */
import { randomBytes } from 'node:crypto';
import type { StageName } from '../../../src/domain/tasks/stage.ts';
import { TaskStatus } from '../../../src/domain/tasks/task-status.ts';
import type { Engine, EngineLimits } from '../../../src/engine/engine.ts';
import type { Wake } from '../../../src/engine/wake.ts';
import type { Db } from '../../../src/store/db.ts';
import { AS, joined, pick, type Statement, sql } from '../../../src/store/statement.ts';
import type { Store } from '../../../src/store/store.ts';
import type { Presence } from '../../../src/store/tasks/presence.ts';
import type { SlotKey } from '../../../src/store/tasks/slots.ts';
import type { TaskSeed } from '../../../src/store/tasks/tasks.ts';
import type { Transaction } from '../../../src/store/transaction.ts';
import { type Observer, silentObserver } from '../../../src/telemetry/metrics/observer.ts';
import { openTestStore, type TestStore, type TestStoreOptions } from '../database/database.ts';
import { plain } from '../database/plain-sql.ts';
import { Slots, Tasks } from '../database/tables.ts';
import type { AnyColumns, Columns } from '../rows/factory.ts';
import { ManualGate } from './manual-mode.ts';
import { getTask, type StoredTask } from './tasks.ts';
import { makeToyTables, ToyHandler } from './toy-handler.ts';

/** The toy stage (`toy-handler.ts`) runs under this name, so it claims up to 50 tasks at a time. */
export const STAGE: StageName = 'bill-station';
export const PARTNER = '7';

/** Long enough that no time limit is reached in a test. Tests about time set their own limits. */
const LIMITS: EngineLimits = {
  slotLeaseMs: 30_000,
  sliceMs: 20_000,
  sliceContendedMs: 20_000,
  combineStages: false,
};

export function slotOf(slotNo = 1, partnerOrgId = PARTNER, stage: StageName = STAGE): SlotKey {
  return { stage, partnerOrgId, slotNo };
}

/** Records what would be woken, and wakes nothing. */
export class RecordingWake implements Wake {
  readonly woken: string[] = [];
  readonly slots: string[] = [];
  readonly atFence: string[] = [];

  wakeStage(stage: StageName, partnerOrgId: string): void {
    this.woken.push(`${stage}/${partnerOrgId}`);
  }

  async wakeSlot(slot: SlotKey): Promise<void> {
    this.slots.push(slotText(slot));
  }

  async wakeSlotAtFence(slot: SlotKey, fence: string): Promise<void> {
    this.atFence.push(`${slotText(slot)}@${fence}`);
  }

  async listRunning() {
    return [];
  }
}

export function slotText(slot: SlotKey): string {
  return `${slot.stage}/${slot.partnerOrgId}/${slot.slotNo}`;
}

/** Records the engine's events as `[name, …arguments]`. */
export class RecordingObserver {
  readonly events: (readonly [keyof Observer, ...unknown[]])[] = [];
  readonly observer: Observer = Object.fromEntries(
    (Object.keys(silentObserver) as (keyof Observer)[]).map((what) => [
      what,
      (...args: unknown[]) => this.events.push([what, ...args]),
    ]),
  ) as unknown as Observer;

  of(what: keyof Observer): unknown[][] {
    return this.events.filter(([name]) => name === what).map(([, ...args]) => args);
  }
}

export interface TestEngine {
  readonly engine: Engine;
  readonly toy: ToyHandler;
  readonly wake: RecordingWake;
  readonly observed: RecordingObserver;
  readonly stopping: AbortController;
}

export interface EngineParts {
  readonly worker?: string;
  readonly limits?: Partial<EngineLimits>;
  readonly stage?: StageName;
  readonly wake?: Wake;
  readonly presence?: Presence;
}

/** Creates an engine with its own name, handler and stop signal, as a separate process would have. */
export function makeEngine(store: Store, parts: EngineParts = {}): TestEngine {
  const toy = new ToyHandler(parts.stage ?? STAGE);
  const wake = new RecordingWake();
  const observed = new RecordingObserver();
  const stopping = new AbortController();
  store.waker = parts.wake ?? wake;
  const engine: Engine = {
    store,
    wake: parts.wake ?? wake,
    handlers: new Map([[toy.stage, toy]]),
    observer: observed.observer,
    limits: { ...LIMITS, ...parts.limits },
    worker: parts.worker ?? 'worker-a',
    presence: parts.presence ?? null,
    turns: new ManualGate(store),
    stopping: stopping.signal,
  };
  return { engine, toy, wake, observed, stopping };
}

/** Opens the database of a test file, with the toy's tables. */
export async function openToyStore(options: TestStoreOptions = {}): Promise<TestStore> {
  const testStore = await openTestStore({}, options);
  await makeToyTables(testStore.store);
  return testStore;
}

/**
 * Removes all slots, tasks and effects of the toy, and all rows of the other given tables. Call it before each test.
 */
export async function clearTasks(store: Store, ...others: readonly string[]): Promise<void> {
  for (const table of [Slots, Tasks, sql`toy_effect`, ...others.map(plain)])
    await store.change(sql`DELETE FROM ${table}`);
}

/** Creates the input for `acceptTasks`, for a task of the toy. */
export function seedOf(taskCode: string, parts: Partial<TaskSeed> = {}): TaskSeed {
  return {
    stage: STAGE,
    taskType: 'TOY',
    taskCode,
    businessKey: `key of ${taskCode}`,
    data: {},
    partnerOrgId: PARTNER,
    pushId: '0',
    maxRetryCount: 8,
    ...parts,
  };
}

/** `due_in_s` is not a column: it sets the due time, in seconds from now. */
export type TaskColumns = Columns<typeof Tasks> & { readonly due_in_s?: number };

/**
 * Creates a task in any state. It became due a minute ago, unless `due_in_s` or `next_execute_time` is given.
 * @returns its id
 */
export async function makeTask(db: Db, taskCode: string, columns: TaskColumns = {}): Promise<string> {
  const [id] = await insertTasks(db, [{ task_code: taskCode, due_in_s: -60, ...columns }]);
  return id!;
}

/**
 * Creates many tasks that are due in the given order.
 * @returns their ids
 */
export async function makeTasks(
  db: Db,
  codes: readonly string[],
  columns: TaskColumns = {},
): Promise<string[]> {
  return insertTasks(
    db,
    codes.map((code, index) => ({ task_code: code, due_in_s: -3_600 + index, ...columns })),
  );
}

async function insertTasks(db: Db, tasks: readonly TaskColumns[]): Promise<string[]> {
  const rows = tasks.map(({ due_in_s, ...columns }) => ({
    task_type: 'TOY',
    business_key: `key of ${columns.task_code}`,
    task_data: '{}',
    max_retry_count: 8,
    stage: STAGE,
    partner_org_id: PARTNER,
    ...columns,
    next_execute_time: columns.next_execute_time ?? null,
    due_in_s: due_in_s ?? 0,
  }));
  const names = Object.keys(rows[0] ?? {}).filter(
    (name) => ![Tasks.nextExecuteTime.text, 'due_in_s'].includes(name),
  );
  const tuples = rows.map((row) => {
    const values = names.map((name) => (row as AnyColumns)[name]!);
    return sql`(${joined(values, ', ')}, COALESCE(${row.next_execute_time}, NOW(3) + INTERVAL ${row.due_in_s} SECOND))`;
  });
  await db.change(
    sql`INSERT INTO ${Tasks} (${plain(names.join(', '))}, ${Tasks.nextExecuteTime}) VALUES ${joined(tuples, ', ')}`,
  );
  const codes = rows.map((row) => String(row.task_code));
  const made = await db.many(
    sql`SELECT ${pick(Tasks, 'id')}, ${Tasks.taskCode.as('code')} FROM ${Tasks} WHERE ${Tasks.taskCode} IN (${codes})`,
  );
  const idOf = new Map(made.map((row) => [row.code, row.id]));
  return codes.map((code) => idOf.get(code)!);
}

/** @throws Error if there is no such task */
export function readTask(db: Db, taskCode: string): Promise<StoredTask> {
  return getTask(db, { taskCode });
}

export async function statusOf(db: Db, taskCode: string): Promise<keyof typeof TaskStatus> {
  const { status } = await readTask(db, taskCode);
  return Object.entries(TaskStatus).find(([, value]) => value === status)![0] as keyof typeof TaskStatus;
}

/** Returns the time in ms from the last write of the task's row until it is due, whenever this is called. */
export async function dueInMs(db: Db, taskCode: string): Promise<number> {
  const row = await db.one(
    sql`SELECT TIMESTAMPDIFF(MICROSECOND, ${Tasks.updateTime}, ${Tasks.nextExecuteTime}) ${AS.text('us')} FROM ${Tasks}
         WHERE ${Tasks.taskCode} = ${taskCode}`,
  );
  return Number(row.us) / 1000;
}

export interface SlotRow {
  readonly holder: string | null;
  readonly fence: string;
  readonly taskIds: readonly string[] | null;
  readonly retired: number;
  /** Milliseconds until the lease ends; null if nobody holds the slot. */
  readonly leaseMs: number | null;
}

export async function readSlot(db: Db, slot: SlotKey): Promise<SlotRow | null> {
  const row = await db.maybeOne<
    Omit<SlotRow, 'leaseMs'> & { leaseUs: string | null }
  >(sql`SELECT ${pick(Slots, 'holder', 'fence', 'taskIds', 'retired')},
             TIMESTAMPDIFF(MICROSECOND, SYSDATE(3), ${Slots.leaseEnd}) ${AS.textOrNull('leaseUs')}
        FROM ${Slots} WHERE ${Slots.stage} = ${slot.stage} AND ${Slots.partnerOrgId} = ${slot.partnerOrgId}
         AND ${Slots.slotNo} = ${slot.slotNo}`);
  if (row === null) return null;
  const { leaseUs, ...rest } = row;
  return { ...rest, leaseMs: leaseUs === null ? null : Number(leaseUs) / 1000 };
}

/** Creates the free slots 1…count of a partner. */
export async function makeSlots(
  db: Db,
  count = 4,
  partnerOrgId = PARTNER,
  stage: StageName = STAGE,
): Promise<void> {
  for (let slotNo = 1; slotNo <= count; slotNo++)
    await db.change(
      sql`INSERT INTO ${Slots} (${Slots.stage}, ${Slots.partnerOrgId}, ${Slots.slotNo})
          VALUES (${stage}, ${partnerOrgId}, ${slotNo})`,
    );
}

/** Ends the lease of a slot, as if its holder had died. With `now`, the lease ends at this very moment. */
export async function endLease(db: Db, slot: SlotKey, when: 'now' | 'past' = 'past'): Promise<void> {
  await db.changeExactly(
    1,
    'ending a lease',
    sql`UPDATE ${Slots} SET ${Slots.leaseEnd} = SYSDATE(3) - INTERVAL ${when === 'now' ? 0 : 1} SECOND
         WHERE ${Slots.stage} = ${slot.stage} AND ${Slots.partnerOrgId} = ${slot.partnerOrgId}
           AND ${Slots.slotNo} = ${slot.slotNo}`,
  );
}

export interface HeldRows {
  release(): Promise<void>;
}

/**
 * Runs a locking statement in a transaction of this store, and keeps the transaction open until `release` is called.
 */
export async function holdRows(
  store: Store,
  lock: Statement | ((tx: Transaction) => Promise<unknown>),
): Promise<HeldRows> {
  const held = signal();
  const releaseRequested = signal();
  const done = store.transaction('test', async (tx) => {
    await (typeof lock === 'function' ? lock(tx) : tx.many(lock));
    held.give();
    await releaseRequested.given;
  });
  await Promise.race([held.given, done]);
  return {
    release: async () => {
      releaseRequested.give();
      await done;
    },
  };
}

/** Locks the row of a slot, as its holder does in a transaction. */
export function holdSlot(store: Store, slot: SlotKey): Promise<HeldRows> {
  return holdRows(
    store,
    sql`SELECT ${Slots.slotNo} FROM ${Slots}
         WHERE ${Slots.stage} = ${slot.stage} AND ${Slots.partnerOrgId} = ${slot.partnerOrgId}
           AND ${Slots.slotNo} = ${slot.slotNo} FOR UPDATE`,
  );
}

/** InnoDB only updates its list of transactions if nobody has read it for 100 ms. */
const LOCK_WAIT_POLL_MS = 110;

/**
 * Waits until this number of sessions of this database wait for a locked row. It pauses before the first query:
 * otherwise the server could answer with an old list, which still contains the waits of the previous test.
 */
export async function untilWaiting(db: Db, sessions = 1): Promise<void> {
  await new Promise((resolve) => setTimeout(resolve, LOCK_WAIT_POLL_MS));
  const areEnoughWaiting = async () => {
    const row = await db.one(
      sql`SELECT COUNT(*) ${AS.number('waiting')} FROM information_schema.innodb_trx t
            JOIN information_schema.processlist p ON p.id = t.trx_mysql_thread_id
           WHERE t.trx_state = 'LOCK WAIT' AND p.db = DATABASE()`,
    );
    return Number(row.waiting) >= sessions;
  };
  await eventually(`${sessions} sessions wait for a lock`, areEnoughWaiting, {
    everyMs: LOCK_WAIT_POLL_MS,
  });
}

/** An event that happens once: one side calls `give()`, and the other side awaits `given`. */
export interface Signal<T = void> {
  readonly given: Promise<T>;
  give(value: T): void;
}

export function signal<T = void>(): Signal<T> {
  const { promise, resolve } = Promise.withResolvers<T>();
  return { given: promise, give: resolve };
}

const DEADLINE_MS = 30_000;
const POLL_MS = 10;

/**
 * Waits for a state, not for a time.
 * @throws Error that names the state if it is not reached in time
 */
export async function eventually<T>(
  what: string,
  condition: () => Promise<T | false | null | undefined> | T | false | null | undefined,
  { deadlineMs = DEADLINE_MS, everyMs = POLL_MS } = {},
): Promise<T> {
  const endMs = performance.now() + deadlineMs;
  for (;;) {
    const found = await condition();
    if (found) return found;
    if (performance.now() >= endMs) throw new Error(`Not within ${deadlineMs} ms: ${what}`);
    await new Promise((resolve) => setTimeout(resolve, everyMs));
  }
}

export function randomName(prefix: string): string {
  return `${prefix}-${randomBytes(5).toString('hex')}`;
}
