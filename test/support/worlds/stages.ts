/**
 * Runs the stages of the chain one by one, without HTTP and BullMQ: with pushes as acceptance leaves them, turns of the
 * real engine, and direct calls of a stage's work. A test can see the statements of such a call and act between them.
 */

import { createHash, randomBytes } from 'node:crypto';
import { Redis } from 'ioredis';
import { accountActor, fullRefreshActor } from '../../../actors/account-shard.ts';
import { diffActor } from '../../../actors/diff.ts';
import { snapshotActor } from '../../../actors/snapshot.ts';
import { stationActor } from '../../../actors/station.ts';
import { routeOf } from '../../../queues/route.ts';
import { Place, placeName } from '../../../src/domain/pushes/place.ts';
import type { StageName } from '../../../src/domain/tasks/stage.ts';
import { stationTaskCode } from '../../../src/domain/tasks/task-codes.ts';
import { TaskStatus } from '../../../src/domain/tasks/task-status.ts';
import { acceptTasks } from '../../../src/engine/accept-tasks.ts';
import type { Engine } from '../../../src/engine/engine.ts';
import { ensureSlots } from '../../../src/engine/ensure-slots.ts';
import type { LeaseOptions } from '../../../src/engine/leases/lease.ts';
import type { ClaimedTask, StageHandler, TaskResults } from '../../../src/engine/stage-handler.ts';
import { takeSlot } from '../../../src/engine/take-slot.ts';
import type { TurnOutcome } from '../../../src/engine/take-turn.ts';
import type { Db } from '../../../src/store/db.ts';
import { Push, PushedRowPlace } from '../../../src/store/entities/push.ts';
import { openPushes } from '../../../src/store/pushes/open-pushes.ts';
import { takeAcceptNo } from '../../../src/store/pushes/pushes.ts';
import type { Statement } from '../../../src/store/statement.ts';
import { AS, alias, pick, sql } from '../../../src/store/statement.ts';
import type { Store } from '../../../src/store/store.ts';
import type { SlotRight } from '../../../src/store/tasks/slots.ts';
import { Transaction } from '../../../src/store/transaction.ts';
import { openTestStore, type TestStore, type TestStoreOptions } from '../database/database.ts';
import {
  type Mappings,
  type Partners,
  Places,
  PushedRows,
  Pushes,
  Slots,
  Tasks,
} from '../database/tables.ts';
import { turnOf } from '../engine/drain.ts';
import { RecordingObserver, RecordingWake } from '../engine/engine.ts';
import { ManualGate, requireManualMode } from '../engine/manual-mode.ts';
import { changeTasks } from '../engine/tasks.ts';
import {
  type Columns,
  insertNumberedRow,
  insertRows,
  type MadeMapping,
  type MadePartner,
  makeMapping,
  makePartner,
  makePlatformAccount,
  makePlatformBill,
} from '../rows/factory.ts';
import { getStack } from '../run/servers.ts';

const p = alias(Push, 'p');
const w = alias(PushedRowPlace, 'w');

const LEASE_MS = 20_000;
/** Long enough that no time limit is reached in a test. */
const LIMITS = { slotLeaseMs: 30_000, sliceMs: 60_000, sliceContendedMs: 60_000, combineStages: false };

export interface Stages {
  readonly store: Store;
  readonly testStore: TestStore;
  readonly leases: LeaseOptions;
  readonly wake: RecordingWake;
  readonly observed: RecordingObserver;
  readonly engine: Engine;
  handlerOf(stage: StageName): StageHandler;
  /** Takes a turn with the partner's slot at this stage, until nothing is due. */
  turn(stage: StageName, partnerOrgId: string, slotNo?: number): Promise<TurnOutcome>;
  /** Takes turns at the stages of the chain in their order, up to and including this one. */
  turnsUpTo(stage: StageName, partnerOrgId: string): Promise<void>;
  close(): Promise<void>;
}

/** The stages that a pushed bill passes, in their order. */
export const CHAIN: readonly StageName[] = ['bill-station', 'income-diff', 'account-shard', 'bill-snapshot'];

export interface StagesOptions extends TestStoreOptions {
  /** Whether a transaction continues with the tasks that it has created (ENG-20), and refreshes at once (ACC-17). */
  readonly combineStages?: boolean;
  /** For data that is too large for the usual turn. */
  readonly sliceMs?: number;
}

export async function openStages(options: StagesOptions = {}): Promise<Stages> {
  const testStore = await openTestStore({}, options);
  const { store } = testStore;
  const redis = new Redis(getStack().redisUrl);
  const leases = { redis, prefix: `{test-${randomBytes(6).toString('hex')}}`, leaseMs: LEASE_MS };
  const wake = new RecordingWake();
  store.waker = wake;
  const observed = new RecordingObserver();
  store.combining = options.combineStages === true ? observed.observer : null;
  const handlers = new Map<StageName, StageHandler>(
    [
      stationActor({ store, leases }),
      diffActor({ store }),
      accountActor({}),
      fullRefreshActor({}),
      snapshotActor(store),
    ].map((handler) => [handler.stage, handler]),
  );
  const engine: Engine = {
    store,
    wake,
    handlers,
    observer: observed.observer,
    limits: {
      ...LIMITS,
      sliceMs: options.sliceMs ?? LIMITS.sliceMs,
      combineStages: options.combineStages === true,
    },
    worker: 'worker-a',
    presence: null,
    turns: new ManualGate(store),
    stopping: new AbortController().signal,
  };
  const turn = turnOf(engine);
  return {
    store,
    testStore,
    leases,
    wake,
    observed,
    engine,
    handlerOf: (stage) => handlers.get(stage)!,
    turn,
    turnsUpTo: async (last, partnerOrgId) => {
      for (const stage of CHAIN.slice(0, CHAIN.indexOf(last) + 1)) await turn(stage, partnerOrgId);
    },
    close: async () => {
      redis.disconnect();
      await testStore.drop();
    },
  };
}

/** Creates a partner with slots at every stage. */
export async function makeStagedPartner(
  store: Store,
  columns: Columns<typeof Partners> = {},
): Promise<MadePartner> {
  const partner = await makePartner(store, columns);
  await store.transaction('test', (tx) => ensureSlots(tx, partner.partnerOrgId, {}));
  return partner;
}

/** A partner with its stations, in the order of their platform stations. */
export interface World {
  readonly partnerOrgId: string;
  readonly stations: readonly MadeMapping[];
}

export interface WorldParts {
  /** The number of stations; default 1. */
  readonly stations?: number;
  readonly partner?: Columns<typeof Partners>;
  /** Columns of each station's mapping. */
  readonly mapping?: Columns<typeof Mappings>;
  /** The months for which we have a bill of our own. Without it, the stations have no account of ours. */
  readonly ourMonths?: readonly string[];
  /** The number of stations for which we have bills; default all. */
  readonly ourStations?: number;
}

export async function makeWorld(store: Store, parts: WorldParts = {}): Promise<World> {
  const { stations: count = 1, ourMonths = [], ourStations = ourMonths.length > 0 ? count : 0 } = parts;
  const { partnerOrgId } = await makeStagedPartner(store, parts.partner);
  const stations: MadeMapping[] = [];
  while (stations.length < count) stations.push(await makeMapping(store, partnerOrgId, parts.mapping));
  for (const { platformStationId } of stations.slice(0, ourStations)) {
    const where = { partnerOrgId, platformStationId: platformStationId! };
    const accountId = await makePlatformAccount(store, where);
    for (const month of ourMonths) await makePlatformBill(store, { ...where, accountId, month });
  }
  return { partnerOrgId, stations };
}

/** Accepts a push with these bills of each station. */
export function pushBills(
  store: Store,
  { partnerOrgId, stations }: World,
  bills: readonly Columns<typeof PushedRows>[],
  header: Columns<typeof PushedRows> = {},
): Promise<AcceptedPush> {
  return acceptPush(
    store,
    partnerOrgId,
    stations.map((mapping) => ({ mapping, header, bills })),
  );
}

/** A station of a push. Its bills are columns of `pushed_row`; a test only gives those that matter to it. */
export interface AcceptedStation {
  readonly mapping: MadeMapping;
  /** Columns of all its rows, such as `household_name`. */
  readonly header?: Columns<typeof PushedRows>;
  readonly bills: readonly Columns<typeof PushedRows>[];
}

export interface AcceptedPush {
  readonly pushId: string;
  readonly acceptNo: string;
  readonly traceId: string;
  /** The tasks of its stations, in the order of the stations. */
  readonly taskIds: readonly string[];
  readonly taskCodes: readonly string[];
}

/**
 * A bill as acceptance stores it. Most amounts are not 0, so that two values are not equal only because both are empty.
 */
export function bill(
  billYearMonth: string,
  columns: Columns<typeof PushedRows> = {},
): Columns<typeof PushedRows> {
  return {
    bill_year_month: billYearMonth,
    settlement_amount: '180.00',
    rent: '120.00',
    pre_rent: '100.00',
    freeze_amount: '0.00',
    deduction_amount: '10.00',
    ...columns,
  };
}

/**
 * Stores a push as acceptance does (ING-6), in one transaction: the open push, its rows at STATION_PENDING, a task for
 * each station, and an accept number.
 */
export async function acceptPush(
  store: Store,
  partnerOrgId: string,
  stations: readonly AcceptedStation[],
): Promise<AcceptedPush> {
  const traceId = randomBytes(16).toString('hex');
  return store.transaction('test', async (tx) => {
    const rowCount = stations.reduce((sum, station) => sum + station.bills.length, 0);
    const pushId = await insertNumberedRow(tx, Pushes, {
      partner_org_id: partnerOrgId,
      idempotency_key: traceId,
      trace_id: traceId,
      code: 'ACCEPTED',
      station_count: stations.length,
      requested_count: rowCount,
      accepted_count: rowCount,
      expires_at: '2099-01-01',
    });
    await openPushes(tx, [pushId]);
    const ranges = await insertAcceptedRows(tx, pushId, stations);
    const route = routeOf('bill-station');
    const tasks = await acceptTasks(
      tx,
      ranges.map((range) => {
        const code = stationTaskCode(pushId, range.partnerStationNo);
        const { stage, taskType } = route;
        return {
          stage,
          taskType,
          taskCode: code,
          businessKey: code,
          data: { pushId, ...range },
          partnerOrgId,
          pushId,
          maxRetryCount: route.attemptsMax,
        };
      }),
    );
    await takeAcceptNo(tx, partnerOrgId, pushId);
    const { acceptNo, amount } = await tx.one<{
      acceptNo: string;
      amount: string;
    }>(sql`SELECT ${pick(p, 'acceptNo')}, SUM(${w.rent}) ${AS.text('amount')} FROM ${p}
          JOIN ${w} ON ${w.pushId} = ${p.pushId}
         WHERE ${p.pushId} = ${pushId} GROUP BY ${p.acceptNo}`);
    await tx.change(
      sql`UPDATE ${Pushes} SET ${Pushes.requestedAmount} = ${amount}, ${Pushes.acceptedAmount} = ${amount}
           WHERE ${Pushes.pushId} = ${pushId}`,
    );
    const taskIds = tasks.map((task) => task.id);
    const taskCodes = tasks.map((task) => task.taskCode);
    return { pushId, acceptNo, traceId, taskIds, taskCodes };
  });
}

/** `row_no` and `receipt_index` follow the given order, unless a bill contains them. */
async function insertAcceptedRows(db: Db, pushId: string, stations: readonly AcceptedStation[]) {
  const rows: Columns<typeof PushedRows>[] = [];
  const ranges = stations.map(({ mapping, header, bills }) => {
    const firstRowNo = rows.length + 1;
    for (const columns of bills) {
      const content = {
        partner_station_no: mapping.partnerStationNo,
        partner_station_id: mapping.partnerStationId,
        ...header,
        ...columns,
      } satisfies Columns<typeof PushedRows>;
      const hash = createHash('sha256').update(JSON.stringify(content)).digest('hex');
      rows.push({
        push_id: pushId,
        row_no: rows.length + 1,
        receipt_index: rows.length,
        accepted: 1,
        content_hash: hash,
        ...content,
      });
    }
    return { partnerStationNo: mapping.partnerStationNo, firstRowNo, lastRowNo: rows.length };
  });
  await insertRows(db, PushedRows, rows);
  await insertRows(
    db,
    Places,
    rows.map((row) => ({
      push_id: pushId,
      row_no: row.row_no!,
      rent: row.rent!,
      place: Place.STATION_PENDING,
    })),
  );
  return ranges;
}

/** A transaction whose statements a test can see, and between which it can act. */
export class WatchedTransaction extends Transaction {
  readonly statements: string[] = [];
  /** Runs before each statement. If it throws, the statement fails with this error. */
  before: (statement: string) => void | Promise<void> = () => {};

  protected override async run(statement: Statement, answer: 'all' | 'run'): Promise<unknown> {
    // Tests recognise a statement by its text, which must not depend on its layout or its index hints.
    const text = statement.text
      .replace(/\s+/g, ' ')
      .replace(/ FORCE INDEX \([^)]*\)/g, '')
      .trim();
    await this.before(text);
    this.statements.push(text);
    return super.run(statement, answer);
  }
}

/** A slot that the test holds (`right` has its holder and fence), and the tasks that were claimed with it. */
export interface Claimed {
  readonly right: SlotRight;
  readonly tasks: readonly ClaimedTask[];
}

/** Takes the partner's slot and claims the due tasks, as the engine does. No work is done. */
export async function claim(
  stages: Stages,
  stage: StageName,
  partnerOrgId: string,
  slotNo = 1,
): Promise<Claimed> {
  requireManualMode(stages.store);
  const taken = await takeSlot(stages.engine, { stage, partnerOrgId, slotNo });
  if (taken === null) throw new Error(`slot ${slotNo} at ${stage} is taken`);
  return { right: taken.right, tasks: taken.claim.tasks };
}

/** Returns the tasks and frees the slot, as if nothing had been claimed. */
export async function unclaim(store: Store, { right, tasks }: Claimed): Promise<void> {
  if (tasks.length > 0)
    await changeTasks(
      store,
      { status: TaskStatus.RUNNING, id: tasks.map((task) => task.id) },
      { status: TaskStatus.PENDING },
    );
  await store.change(
    sql`UPDATE ${Slots} SET ${Slots.holder} = NULL, ${Slots.leaseEnd} = NULL, ${Slots.taskIds} = NULL
         WHERE ${Slots.stage} = ${right.stage} AND ${Slots.partnerOrgId} = ${right.partnerOrgId}
           AND ${Slots.slotNo} = ${right.slotNo}`,
  );
}

/** Marks tasks as successful whose work was done directly, as the engine would, and frees the slot. */
export async function endClaimed(store: Store, claimed: Claimed): Promise<void> {
  await store.changeExactly(
    claimed.tasks.length,
    'ending tasks',
    sql`UPDATE ${Tasks} SET ${Tasks.status} = ${TaskStatus.SUCCESS}, ${Tasks.finalResult} = 'FULL_SUCCESS'
         WHERE ${Tasks.status} = ${TaskStatus.RUNNING} AND ${Tasks.id} IN (${claimed.tasks.map((task) => task.id)})`,
  );
  await unclaim(store, claimed);
}

export interface DirectWork {
  readonly results: TaskResults;
  readonly statements: readonly string[];
}

export interface WorkOptions {
  readonly before?: (statement: string, tx: WatchedTransaction) => void | Promise<void>;
  /** Runs after the work and before the commit. */
  readonly beforeCommit?: (tx: WatchedTransaction) => Promise<void>;
}

/**
 * Does only the work of a stage, in a separate transaction, without checking the lease or writing the tasks' results.
 */
export function workDirectly(
  store: Store,
  handler: StageHandler,
  { right, tasks }: Claimed,
  options: WorkOptions = {},
): Promise<DirectWork> {
  return store.transaction('test', async (outer) => {
    // `tx` sends its statements within `outer`. Its after-commit callbacks are collected here and passed on to `outer`.
    const callbacks: Parameters<Transaction['afterCommit']>[0][] = [];
    const tx = new WatchedTransaction(outer.em, callbacks);
    if (options.before !== undefined) tx.before = (statement) => options.before?.(statement, tx);
    const results = await handler.work(tx, tasks, right);
    await options.beforeCommit?.(tx);
    await tx.finish();
    for (const callback of callbacks) outer.afterCommit(callback);
    return { results, statements: tx.statements };
  });
}

/** Returns the names of the places of a push's rows, in the order of the rows. */
export async function placesByRow(db: Db, pushId: string): Promise<string[]> {
  const rows = await db.many(
    sql`SELECT ${pick(Places, 'place')} FROM ${Places} WHERE ${Places.pushId} = ${pushId} ORDER BY ${Places.rowNo}`,
  );
  return rows.map((row) => placeName(row.place));
}

/** The page of `listTracedRows` that has all rows of a small push. */
export const ALL_ROWS = {
  places: null,
  reason: null,
  reached: null,
  stationSelection: null,
  afterRowNo: 0,
  limit: 100,
};
