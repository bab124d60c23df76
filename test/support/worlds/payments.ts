/**
 * Payments in the test's own process, on the real database: pushes that have passed the whole chain, verified bills,
 * the operators' API over HTTP, and turns of the real engine at every stage.
 */

import { bulkActionActor } from '../../../actors/bulk-action.ts';
import { importActor } from '../../../actors/import.ts';
import { lockReleaseActor } from '../../../actors/lock-release.ts';
import { paymentSubmitActor } from '../../../actors/payment-submit.ts';
import { sessionCleanupActor } from '../../../actors/session-cleanup.ts';
import type { StageName } from '../../../src/domain/tasks/stage.ts';
import type { Engine } from '../../../src/engine/engine.ts';
import type { HandlerRegistry } from '../../../src/engine/stage-handler.ts';
import type { TurnOutcome } from '../../../src/engine/take-turn.ts';
import { PartnerAccount, PartnerBill } from '../../../src/store/entities/income.ts';
import { StationMappingTable } from '../../../src/store/entities/partner.ts';
import { PaymentOrderTable, PaymentOrderVersionTable } from '../../../src/store/entities/payment.ts';
import { SelectionSessionTable } from '../../../src/store/entities/selection.ts';
import { takeOrderNo } from '../../../src/store/installation/short-numbers.ts';
import { findOrder } from '../../../src/store/payments/orders/payment-orders.ts';
import { AS, alias, pick, sql } from '../../../src/store/statement.ts';
import type { Store } from '../../../src/store/store.ts';
import { memberText } from '../../../src/store/text-in-sql.ts';
import type { BodyOf } from '../api/answer-types.ts';
import { decideOrder } from '../api/approval.ts';
import { confirmingBills } from '../api/confirming.ts';
import type { Answer } from '../api/control-plane.ts';
import { type ControlPlane, startControlPlane } from '../api/control-plane.ts';
import {
  Batches,
  Locks,
  type Mappings,
  PartnerBills,
  type Partners,
  type PushedRows,
  Tasks,
} from '../database/tables.ts';
import { drain, turnOf } from '../engine/drain.ts';
import type { RecordingWake } from '../engine/engine.ts';
import { type HeldRows, holdRows } from '../engine/engine.ts';
import {
  type Columns,
  type MadeMapping,
  makeMapping,
  makeMappings,
  makePlatformAccount,
  makePlatformBill,
} from '../rows/factory.ts';
import { spreadIds } from '../rows/payment-factory.ts';
import {
  acceptPush,
  bill,
  CHAIN,
  makeStagedPartner,
  openStages,
  type Stages,
  type StagesOptions,
} from './stages.ts';

const a = alias(PartnerAccount, 'a');
const b = alias(PartnerBill, 'b');
const m = alias(StationMappingTable, 'm');
const o = alias(PaymentOrderTable, 'o');
const s = alias(SelectionSessionTable, 's');
const v = alias(PaymentOrderVersionTable, 'v');

export interface Payments {
  readonly store: Store;
  readonly stages: Stages;
  readonly engine: Engine;
  readonly wake: RecordingWake;
  /** The operators' API. */
  readonly plane: ControlPlane;
  turn(stage: StageName, partnerOrgId: string, slotNo?: number): Promise<TurnOutcome>;
  /** Does the work of one transaction, as the engine does, and then gives the slot back. */
  step(stage: StageName, partnerOrgId: string): Promise<TurnOutcome>;
  /** Runs the partner's due tasks: by default, those of payments and of the stages after them. */
  drain(partnerOrgId: string, stages?: readonly StageName[]): Promise<void>;
  close(): Promise<void>;
}

const AFTER_PAYMENT: readonly StageName[] = [
  'payment-submit',
  'lock-release',
  'session-cleanup',
  'account-shard',
  'bill-snapshot',
];

export async function openPayments(options: StagesOptions = {}): Promise<Payments> {
  const stages = await openStages(options);
  // The ids of related tables begin at different numbers, so that a test notices if the code confuses them.
  await spreadIds(stages.store);
  const handlers: HandlerRegistry = new Map(
    [
      ...[...CHAIN, 'account-full' as const].map((stage) => stages.handlerOf(stage)),
      paymentSubmitActor(),
      lockReleaseActor(),
      sessionCleanupActor(),
      importActor('import'),
      bulkActionActor({ handlers: () => handlers }),
    ].map((handler) => [handler.stage, handler]),
  );
  const engine: Engine = { ...stages.engine, handlers };
  // No worker runs here, so a manual run has nothing to wait for.
  const plane = await startControlPlane({ engine, runWaitMaxMs: 0 });
  return {
    store: stages.store,
    stages,
    engine,
    wake: stages.wake,
    plane,
    turn: turnOf(engine),
    // With a time slice of 0, the turn ends after its first transaction of work.
    step: turnOf({ ...engine, limits: { ...engine.limits, sliceMs: 0 } }),
    drain: (partnerOrgId, named = AFTER_PAYMENT) => drain(engine, { stages: named, partnerOrgId }),
    close: async () => {
      await plane.close();
      await stages.close();
    },
  };
}

/** A partner with bills that can be paid. Nothing is paid yet. */
export interface PayableRoofs {
  readonly partnerOrgId: string;
  readonly mappings: readonly MadeMapping[];
  readonly months: readonly string[];
  /** In the order of stations and months. */
  readonly bills: readonly PushedBill[];
}

export interface PushedBill {
  readonly partnerBillId: string;
  readonly partnerStationNo: string;
  readonly platformStationId: string;
  readonly billYearMonth: string;
  readonly acceptNo: string;
}

export interface PayableRoofsOptions {
  readonly stations?: number;
  /** For many stations, which are then made in bulk. */
  readonly withoutOurBills?: true;
  /** Roofs of another partner to which this partner's stations are also mapped. Default: new roofs. */
  readonly platformStationIds?: readonly string[];
  readonly months?: readonly string[];
  /** Columns of every bill. The default rent is 120.00, with a deduction of 10.00. */
  readonly bill?: Columns<typeof PushedRows>;
  readonly partner?: Columns<typeof Partners>;
  /** Default: true. All bills are then verified and refreshed, and PAYABLE with 110.00. */
  readonly verified?: boolean;
}

const AT_ONCE = 500;

export const JANUARY = '2026-01';
export const FEBRUARY = '2026-02';

/** Creates a partner whose bills have passed the whole chain. They get snapshots when a selection is opened. */
export async function makePayableRoofs(
  world: Payments,
  options: PayableRoofsOptions = {},
): Promise<PayableRoofs> {
  const { store, stages } = world;
  const months = options.months ?? [JANUARY];
  const { partnerOrgId } = await makeStagedPartner(store, options.partner);
  const mappings: MadeMapping[] = [];
  const shared = options.platformStationIds;
  while (options.withoutOurBills && mappings.length < options.stations!)
    mappings.push(
      ...(await makeMappings(store, partnerOrgId, Math.min(AT_ONCE, options.stations! - mappings.length))),
    );
  for (let index = mappings.length; index < (shared?.length ?? options.stations ?? 2); index++) {
    const roof =
      shared === undefined
        ? {}
        : ({ platform_station_id: shared[index]! } satisfies Columns<typeof Mappings>);
    const mapping = await makeMapping(store, partnerOrgId, roof);
    mappings.push(mapping);
    const where = { partnerOrgId, platformStationId: mapping.platformStationId! };
    const accountId = await makePlatformAccount(store, where);
    for (const month of months)
      await makePlatformBill(
        store,
        { ...where, accountId, month },
        { settlement_amount: '180.00', pre_rent: '100.00', deduction_amount: '10.00', ...options.bill },
      );
  }
  for (let at = 0; at === 0 || at < mappings.length; at += AT_ONCE)
    await acceptPush(
      store,
      partnerOrgId,
      mappings
        .slice(at, at + AT_ONCE)
        .map((mapping) => ({ mapping, bills: months.map((month) => bill(month, options.bill)) })),
    );
  await stages.turnsUpTo('bill-snapshot', partnerOrgId);
  const bills = await listPushedBills(store, partnerOrgId);
  if (options.verified !== false)
    for (let at = 0; at < bills.length; at += AT_ONCE)
      await verify(
        world,
        bills.slice(at, at + AT_ONCE),
        'VERIFIED',
        options.withoutOurBills ? 'as agreed' : null,
      );
  return { partnerOrgId, mappings, months, bills };
}

export async function listPushedBills(store: Store, partnerOrgId: string): Promise<PushedBill[]> {
  return store.many<PushedBill>(sql`SELECT ${b.id.as('partnerBillId')}, ${pick(a, 'partnerStationNo')},
             ${pick(m, 'platformStationId')},
             ${pick(b, 'billYearMonth', 'acceptNo')}
        FROM ${b}
        JOIN ${a} ON ${a.id} = ${b.customerAccountId}
        JOIN ${m} ON ${m.partnerOrgId} = ${a.partnerOrgId} AND ${m.partnerStationNo} = ${a.partnerStationNo}
       WHERE ${b.partnerOrgId} = ${partnerOrgId} ORDER BY ${m.platformStationId}, ${b.billYearMonth}`);
}

/** Verifies bills through the operators' API, and does all work that follows. */
export async function verify(
  world: Payments,
  bills: readonly PushedBill[],
  partnerQueryStatus = 'VERIFIED',
  reason = partnerQueryStatus === 'VERIFIED' ? null : 'not as agreed',
): Promise<void> {
  const verifications = bills.map(({ partnerBillId, acceptNo }) => ({
    partnerBillId,
    acceptNo,
    partnerQueryStatus,
    reason,
  }));
  const { status, text } = await confirmingBills({ verifications }, (sent) =>
    world.plane.ask('POST', '/verifications', sent),
  );
  if (status !== 200) throw new Error(`verification: ${status} ${text}`);
  const { partnerOrgId } = await world.store.one<{ partnerOrgId: string }>(
    sql`SELECT ${pick(PartnerBills, 'partnerOrgId')} FROM ${PartnerBills}
         WHERE ${PartnerBills.id} = ${bills[0]!.partnerBillId}`,
  );
  await world.drain(partnerOrgId);
}

/** Sends a POST request. It throws if the answer is not a success, so that a test stops where its preparation fails. */
export async function ask<Path extends string>(
  world: Payments,
  path: Path,
  body: object = {},
): Promise<BodyOf<'POST', Path>> {
  const answer: Answer = await world.plane.ask('POST', path, body);
  if (answer.status >= 300) throw new Error(`${path}: ${answer.status} ${answer.text}`);
  return answer.body;
}

export interface OpenSubmit {
  readonly sessionId: string;
  readonly orderId: string;
  readonly versionId: string;
}

/** Opens a session and creates the missing snapshots. */
export async function openSession(
  world: Payments,
  { partnerOrgId, months }: Pick<PayableRoofs, 'partnerOrgId' | 'months'>,
  body: object = {},
): Promise<BodyOf<'POST', '/payment-sessions'>> {
  const session = await ask(world, '/payment-sessions', { partnerOrgId, months, ...body });
  await world.turn('bill-snapshot', partnerOrgId);
  return session;
}

/** Submits a session with all bills that can be selected. Nothing is built yet. */
export async function submitAll(
  world: Payments,
  roofs: Pick<PayableRoofs, 'partnerOrgId' | 'months'>,
  options: { batchSize?: number; selection?: object; session?: object } = {},
): Promise<OpenSubmit> {
  const session = await openSession(world, roofs, options.session);
  await ask(world, `/payment-sessions/${session.id}/bills`, options.selection ?? {});
  const { batchSize } = options;
  const submitted = await ask(
    world,
    `/payment-sessions/${session.id}/submit`,
    batchSize === undefined ? {} : { batchSize },
  );
  return {
    sessionId: session.id,
    orderId: submitted.paymentOrderId,
    versionId: submitted.paymentOrderVersionId,
  };
}

/**
 * Selects, submits, publishes and pays all bills, each with this amount.
 * @returns the ids of the payment events, one for each bill
 */
export async function payAll(
  world: Payments,
  roofs: Pick<PayableRoofs, 'partnerOrgId' | 'months'>,
  amount = '110.00',
): Promise<{ readonly submit: OpenSubmit; readonly eventIds: readonly string[] }> {
  const submit = await submitAll(world, roofs);
  await world.drain(roofs.partnerOrgId);
  const eventIds = await payPublished(world, submit, amount);
  await world.drain(roofs.partnerOrgId);
  return { submit, eventIds };
}

/** Approves the order, if it still awaits its approval. */
export async function approvePublished(
  world: Payments,
  { orderId, versionId }: Omit<OpenSubmit, 'sessionId'>,
): Promise<void> {
  if ((await findOrder(world.store, orderId))?.auditStatus !== 'PENDING') return;
  const approval = { eventId: `approved-${versionId}`, paymentOrderVersionId: versionId, result: 'APPROVED' };
  await decideOrder(world, `/payment-orders/${orderId}`, approval);
}

/** A bank's file with a date before its order raises a question (RES-14), so a story with past dates needs an older order. */
export async function backdateOrder(store: Store, orderId: string, day = '2026-01-31'): Promise<void> {
  await store.change(sql`UPDATE ${o} SET ${o.createTime} = ${day} WHERE ${o.id} = ${orderId}`);
}

/** Lets the work see an order as approved, although it still awaits its approval afterwards. */
export async function asIfApproved<Result>(
  { store }: Payments,
  { orderId }: OpenSubmit,
  work: () => Promise<Result>,
): Promise<Result> {
  const setStatus = (status: string) =>
    store.change(sql`UPDATE ${o} SET ${o.auditStatus} = ${status} WHERE ${o.id} = ${orderId}`);
  await setStatus('APPROVED');
  return work().finally(() => setStatus('PENDING'));
}

/** Approves the order, and reports payments of all bills that it holds. The work that follows is still to be done. */
export async function payPublished(
  world: Payments,
  submit: OpenSubmit,
  amount = '110.00',
): Promise<string[]> {
  await approvePublished(world, submit);
  const locks = await locksOf(world.store, submit.orderId);
  const results = locks.map(({ orderBillId }) => ({
    eventId: `paid-${orderBillId}`,
    outcome: 'PAID',
    orderBillId,
    amount,
    paidTime: '2026-02-01T08:00:00.000Z',
  }));
  await ask(world, `/payment-orders/${submit.orderId}/payment-results`, {
    paymentOrderVersionId: submit.versionId,
    results,
  });
  return results.map(({ eventId }) => eventId);
}

export interface LockView {
  readonly id: string;
  readonly lockStatus: string;
  readonly lockKey: string;
  readonly versionId: string;
  readonly orderBillId: string;
  readonly dataVersion: string;
  readonly releaseReason: string | null;
}

export async function locksOf(store: Store, orderId: string): Promise<LockView[]> {
  return store.many<LockView>(sql`SELECT ${pick(Locks, 'id', 'lockStatus', 'lockKey')},
             ${Locks.paymentOrderVersionId.as('versionId')},
             ${pick(Locks, 'orderBillId')},
             ${pick(Locks, 'dataVersion', 'releaseReason')}
        FROM ${Locks} WHERE ${Locks.paymentOrderId} = ${orderId} ORDER BY ${Locks.id}`);
}

export interface SubmitState {
  readonly session: string;
  readonly version: string;
  readonly failureCode: string | null;
  /** The number of the order's published version; null if it has none. */
  readonly published: string | null;
  /** The status of each phase. */
  readonly phases: Readonly<Record<string, string>>;
  /** Number of locks of the order, by status. */
  readonly locks: Readonly<Record<string, number>>;
  /** Status of this version's release tasks, by reason. */
  readonly releases: Readonly<Record<string, number>>;
}

/** Returns the state of a submit and of everything that belongs to it. */
export async function stateOf(store: Store, submit: OpenSubmit): Promise<SubmitState> {
  const head = await store.one(
    sql`SELECT ${s.status.as('session')}, ${v.versionBuildStatus.as('version')}, ${pick(v, 'failureCode')},
               ${o.currentPublishVersion.as('published')}
          FROM ${v}
          JOIN ${o} ON ${o.id} = ${v.paymentOrderId}
          JOIN ${s} ON ${s.id} = ${v.sessionId} WHERE ${v.id} = ${submit.versionId}`,
  );
  const phases = await store.many(
    sql`SELECT ${Batches.batchPhase.as('phase')}, ${Batches.batchStatus.as('status')} FROM ${Batches}
         WHERE ${Batches.paymentOrderVersionId} = ${submit.versionId} ORDER BY ${Batches.id}`,
  );
  const locks = await store.many(
    sql`SELECT ${Locks.lockStatus.as('status')}, COUNT(*) ${AS.text('n')} FROM ${Locks}
         WHERE ${Locks.paymentOrderId} = ${submit.orderId} GROUP BY ${Locks.lockStatus}`,
  );
  const releases = await store.many(
    sql`SELECT ${memberText(Tasks.taskData, 'lockReleaseReason')} ${AS.text('reason')}, ${pick(Tasks, 'status')} FROM ${Tasks}
         WHERE ${Tasks.stage} = 'lock-release' AND ${memberText(Tasks.taskData, 'paymentOrderVersionId')} = ${submit.versionId}`,
  );
  return {
    ...head,
    phases: Object.fromEntries(phases.map((one) => [one.phase, one.status])),
    locks: Object.fromEntries(locks.map((one) => [one.status, Number(one.n)])),
    releases: Object.fromEntries(releases.map((one) => [one.reason, one.status])),
  };
}

/** No new order can begin until the result is released. */
export function holdOrderNumbers(store: Store): Promise<HeldRows> {
  return holdRows(store, takeOrderNo);
}
