/**
 * Changes our own bills in one transaction, under the guards of their stations. The transaction writes accounts and
 * bills, resets verifications that no longer hold, and creates the tasks that compare the bills again (DIF-4). The
 * stage `income-diff` runs these tasks in its own transactions. Until then the old difference stays, but no
 * verification or payment may rely on it (DEC-24).
 */

import {
  type DifferenceMessage,
  newTaskMainId,
  type PlatformEntry,
  type PlatformMessageStation,
} from '../domain/difference-message.ts';
import { shanghaiMonth } from '../domain/month.ts';
import { effectOf, type PlatformBillEffect } from '../domain/platform-bill.ts';
import { listPlatformAccounts } from '../store/bills/difference-inputs.ts';
import { resetVerification } from '../store/bills/partner-bills.ts';
import {
  insertPlatformAccounts,
  type JudgedBill,
  listJudgedBills,
  listStoredPlatformBills,
  markPlatformBillsDeleted,
  upsertPlatformBills,
} from '../store/bills/platform-bills.ts';
import { recalculateAccounts } from '../store/bills/projections.ts';
import { readMonthTimeMs } from '../store/clock.ts';
import { findPartner } from '../store/partners/partners.ts';
import { recordOperations } from '../store/people/operation-audit.ts';
import { lockGuards, platformStationGuard } from '../store/tasks/guards.ts';
import type { Store, Transaction } from '../store/transaction.ts';
import { acceptMessage } from './accept-message.ts';
import {
  amountsOf,
  keyOf,
  type NamedRequest,
  type PlatformBillOrder,
  type PlatformBillState,
  readPlatformBillState,
  refuseFaults,
} from './platform-bill-state.ts';
import { noSuchPartner } from './refusals.ts';

export interface PlatformBillsWritten {
  readonly created: number;
  readonly changed: number;
  readonly deleted: number;
  /** Bills that already had the requested values. Nothing was written for them (DEC-15). */
  readonly unchanged: number;
  readonly verdictsReset: number;
  /** The codes of the tasks that compare the changed bills with those of the partner. */
  readonly taskCodes: readonly string[];
  readonly bills: readonly {
    readonly pointer: string;
    readonly outcome: PlatformBillEffect['outcome'];
    readonly billId: string | null;
  }[];
}

/**
 * @throws RefusedError if there is no such partner, or with a fault for each bill that cannot be changed. Then
 * nothing was written.
 */
export async function writePlatformBills(
  store: Store,
  order: PlatformBillOrder,
): Promise<PlatformBillsWritten> {
  return store.transaction('write platform bills', async (tx) => {
    if ((await findPartner(tx, order.partnerOrgId)) === null) throw noSuchPartner(order.partnerOrgId);
    // The guards are locked before anything is read on which the changes are based (ENG-16).
    await lockGuards(
      tx,
      order.requests.map((requested) => ({ key: platformStationGuard(requested.platformStationId) })),
    );
    const nowMs = await readMonthTimeMs(tx);
    const world = await readPlatformBillState(tx, order, shanghaiMonth(nowMs));
    refuseFaults(order.requests, world);
    const planned = order.requests.map((requested) => ({
      requested,
      ...effectOf(requested, world.seen(requested)),
    }));
    const effective = planned.filter(({ outcome }) => outcome !== 'UNCHANGED');
    const accounts = await requireAccounts(tx, order, world, effective);
    const ids = await writeBills(tx, order, world, accounts, effective);
    const judged = await resetVerdicts(tx, order, effective);
    const written = effective.map((plan) => ({ ...plan, billId: ids.get(keyOf(plan.requested))! }));
    const taskCodes = await submitMessages(tx, order, written, nowMs);
    await audit(tx, order, world, judged, written);
    return answerOf(planned, world, ids, judged, taskCodes);
  });
}

type Planned = PlatformBillEffect & { readonly requested: NamedRequest };
type Written = Planned & { readonly billId: string };

/** Creates the accounts of stations that get their first bill (DEC-15). */
async function requireAccounts(
  tx: Transaction,
  { partnerOrgId }: PlatformBillOrder,
  world: PlatformBillState,
  planned: readonly Planned[],
): Promise<ReadonlyMap<string, string>> {
  const stationIds = [...new Set(planned.map(({ requested }) => requested.platformStationId))];
  const missing = stationIds.filter((id) => !world.accounts.has(id));
  if (missing.length === 0) return world.accounts;
  await insertPlatformAccounts(
    tx,
    partnerOrgId,
    missing.map((id) => world.stations.get(id)!),
  );
  const accounts = await listPlatformAccounts(tx, partnerOrgId, stationIds);
  return new Map(accounts.map((account) => [account.platformStationId, account.accountId]));
}

/**
 * Writes the bills, and then the totals of their accounts, so that both always match (DEC-5).
 * @returns the bills' ids by station and month
 */
async function writeBills(
  tx: Transaction,
  { partnerOrgId }: PlatformBillOrder,
  world: PlatformBillState,
  accounts: ReadonlyMap<string, string>,
  planned: readonly Planned[],
): Promise<Map<string, string>> {
  const writes = planned.flatMap(({ requested }) => {
    const { amounts, platformStationId, billYearMonth } = requested;
    const customerAccountId = accounts.get(platformStationId)!;
    return amounts === null ? [] : [{ customerAccountId, platformStationId, month: billYearMonth, amounts }];
  });
  await upsertPlatformBills(tx, partnerOrgId, writes);
  const deletions = planned.filter(({ outcome }) => outcome === 'DELETED');
  await markPlatformBillsDeleted(
    tx,
    deletions.map(({ requested }) => world.billOf(requested)!.billId),
  );
  const touched = [...new Set(planned.map(({ requested }) => accounts.get(requested.platformStationId)!))];
  await recalculateAccounts(tx, 'platform', touched.sort(), null);
  const stationOf = new Map([...accounts].map(([station, account]) => [account, station]));
  const stored = await listStoredPlatformBills(
    tx,
    touched,
    planned.map(({ requested }) => requested.billYearMonth),
  );
  return new Map(
    stored.map((bill) => [`${stationOf.get(bill.customerAccountId)}/${bill.billYearMonth}`, bill.billId]),
  );
}

/**
 * Resets the verifications of bills that were compared with the old version of our bill. This cannot wait for the
 * stage: nothing may be paid because of an outdated verification (DEC-8, DEC-25).
 */
async function resetVerdicts(
  tx: Transaction,
  { partnerOrgId }: PlatformBillOrder,
  planned: readonly Planned[],
): Promise<readonly JudgedBill[]> {
  const where = planned
    .filter((plan) => plan.resetsVerdict)
    .map(({ requested }) => ({
      platformStationId: requested.platformStationId,
      month: requested.billYearMonth,
    }));
  const judged = await listJudgedBills(tx, partnerOrgId, where);
  await resetVerification(
    tx,
    judged.map((bill) => bill.partnerBillId),
    'PLATFORM_BILL_CHANGED',
  );
  return judged;
}

/** Creates a task of the stage `income-diff` for written bills, and another one for deleted bills (DIF-4). */
async function submitMessages(
  tx: Transaction,
  order: PlatformBillOrder,
  written: readonly Written[],
  nowMs: number,
): Promise<string[]> {
  const codes: string[] = [];
  for (const entry of ['PLATFORM_CHANGED', 'PLATFORM_DELETED'] as const) {
    const own = written.filter(({ outcome }) => (outcome === 'DELETED') === (entry === 'PLATFORM_DELETED'));
    if (own.length === 0) continue;
    const message: DifferenceMessage<PlatformEntry> = {
      taskMainId: newTaskMainId(nowMs),
      parentTraceId: order.traceId,
      startTime: String(nowMs),
      recordTimestamp: String(nowMs),
      requestparams: { entry, stations: stationsOf(own) },
    };
    codes.push((await acceptMessage(tx, order.partnerOrgId, message)).taskCode);
  }
  return codes;
}

function stationsOf(written: readonly Written[]): PlatformMessageStation[] {
  return [...Map.groupBy(written, ({ requested }) => requested.platformStationId)].map(
    ([platformStationId, own]) => ({
      platformStationId,
      bills: own.map(({ requested, billId }) => ({ billId, billYearMonth: requested.billYearMonth })),
    }),
  );
}

async function audit(
  tx: Transaction,
  { partnerOrgId, actor }: PlatformBillOrder,
  world: PlatformBillState,
  judged: readonly JudgedBill[],
  written: readonly Written[],
): Promise<void> {
  const verdicts = new Map(
    judged.map((bill) => [keyOf(bill), { partnerBillId: bill.partnerBillId, was: bill.partnerQueryStatus }]),
  );
  const operations = written.map(({ requested, outcome }) => {
    const before = world.billOf(requested);
    return {
      actor,
      action: `PLATFORM_BILL_${outcome}` as const,
      target: `${partnerOrgId}:${requested.platformStationId}:${requested.billYearMonth}`,
      before: before === null || before.deleted === 1 ? null : amountsOf(before),
      after: { ...requested.amounts, verdictReset: verdicts.get(keyOf(requested)) ?? null },
      reason: null,
    };
  });
  await recordOperations(tx, operations);
}

function answerOf(
  planned: readonly Planned[],
  world: PlatformBillState,
  ids: ReadonlyMap<string, string>,
  judged: readonly JudgedBill[],
  taskCodes: readonly string[],
): PlatformBillsWritten {
  const count = (outcome: PlatformBillEffect['outcome']) =>
    planned.filter((plan) => plan.outcome === outcome).length;
  return {
    created: count('CREATED'),
    changed: count('CHANGED'),
    deleted: count('DELETED'),
    unchanged: count('UNCHANGED'),
    verdictsReset: judged.length,
    taskCodes,
    bills: planned.map(({ requested, outcome }) => ({
      pointer: requested.pointer,
      outcome,
      billId: ids.get(keyOf(requested)) ?? world.billOf(requested)?.billId ?? null,
    })),
  };
}
