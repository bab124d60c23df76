/**
 * Changes our own bills in one transaction, under the guards of their stations. The transaction writes accounts and
 * bills, resets verifications that no longer hold, and creates the tasks that compare the bills again (DIF-4). The
 * stage `income-diff` runs these tasks in its own transactions. Until then the old difference stays, but no
 * verification or payment may rely on it (DEC-24).
 *
 * "Platform" means our own side. A *verdict* is the result of a clerk's verification, and a *judged* bill is a
 * partner's bill that has one. Next: `#workRequest` in `actors/diff.ts`.
 */

import {
  type DifferenceRequest,
  newTaskMainId,
  PLATFORM_ENTRIES,
  type PlatformEntry,
  type PlatformRequestedStation,
} from '../../domain/ledger/difference-request.ts';
import {
  effectOf,
  type PlatformBillAmounts,
  type PlatformBillEffect,
} from '../../domain/ledger/platform-bill.ts';
import { amount, moneyText, sumOf } from '../../domain/money.ts';
import { shanghaiMonth } from '../../domain/month.ts';
import { recordOperations } from '../../store/audit/operation-audit.ts';
import { readMonthTimeMs } from '../../store/clock.ts';
import { listPlatformAccounts } from '../../store/ledger/difference-inputs.ts';
import { resetVerification } from '../../store/ledger/partner-bills.ts';
import {
  insertPlatformAccounts,
  type JudgedBill,
  listJudgedBills,
  listStoredPlatformBills,
  markPlatformBillsDeleted,
  upsertPlatformBills,
} from '../../store/ledger/platform-bills.ts';
import { KEEP_CURRENT_MONTH, recalculateAccounts } from '../../store/ledger/projections.ts';
import { findPartner } from '../../store/partners/partners.ts';
import { type NewEntry, saveEntries } from '../../store/payments/audit/standings.ts';
import type { Store } from '../../store/store.ts';
import { guardFromMonth, lockGuards } from '../../store/tasks/guards.ts';
import type { Transaction } from '../../store/transaction.ts';
import { acceptDifferenceRequest } from './accept-difference-request.ts';
import {
  amountsOf,
  keyOf,
  type PlatformBillCommand,
  type PlatformBillState,
  type RequestWithPointer,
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
  /** How many of the partner's bills must be verified again. */
  readonly verdictsReset: number;
  /** The codes of the tasks that compare the changed bills with those of the partner. */
  readonly taskCodes: readonly string[];
  readonly bills: readonly {
    /** The JSON pointer of the bill in the request. */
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
  command: PlatformBillCommand,
): Promise<PlatformBillsWritten> {
  return store.transaction('write platform bills', async (tx) => {
    if ((await findPartner(tx, command.partnerOrgId)) === null) throw noSuchPartner(command.partnerOrgId);

    // Lock the guards, before anything is read on which the changes are based (ENG-16).
    await lockGuards(
      tx,
      command.requests.map((requested) =>
        guardFromMonth(requested.platformStationId, requested.billYearMonth),
      ),
    );

    // One fault refuses all changes.
    const nowMs = await readMonthTimeMs(tx);
    const state = await readPlatformBillState(tx, command, shanghaiMonth(nowMs));
    refuseFaults(command.requests, state);
    return applyPlatformBills(tx, command, state, nowMs);
  });
}

/**
 * Makes changes that have no faults.
 * @param state was read in this transaction, after the guards of the stations were locked
 */
export async function applyPlatformBills(
  tx: Transaction,
  command: PlatformBillCommand,
  state: PlatformBillState,
  nowMs: number,
): Promise<PlatformBillsWritten> {
  const planned = command.requests.map((requested) => ({
    requested,
    ...effectOf(requested, state.factsOf(requested)),
  }));
  const effective = planned.filter(({ outcome }) => outcome !== 'UNCHANGED');

  // Write the accounts and bills, and reset the verifications of the partner's bills.
  const accounts = await ensureAccounts(tx, command, state, effective);
  const ids = await writeBills(tx, command, state, accounts, effective);
  const resetBills = await resetVerdicts(tx, command, effective);

  // Create the comparison tasks, and record who has changed what.
  const written = effective.map((plan) => ({ ...plan, billId: ids.get(keyOf(plan.requested))! }));
  const taskCodes = await requestComparisons(tx, command, written, nowMs);
  await audit(tx, command, state, resetBills, written);
  await saveEntries(tx, entriesOf(command, state, effective));
  return answerOf(planned, state, ids, resetBills, taskCodes);
}

type Planned = PlatformBillEffect & { readonly requested: RequestWithPointer };
type Written = Planned & { readonly billId: string };
type ToCompare = Pick<Written, 'outcome' | 'billId'> & {
  readonly requested: Record<'platformStationId' | 'billYearMonth', string>;
};

/** Creates the accounts of stations that get their first bill (DEC-15). @returns account ids by station */
async function ensureAccounts(
  tx: Transaction,
  { partnerOrgId }: PlatformBillCommand,
  state: PlatformBillState,
  planned: readonly Planned[],
): Promise<ReadonlyMap<string, string>> {
  const stationIds = [...new Set(planned.map(({ requested }) => requested.platformStationId))];
  const missing = stationIds.filter((id) => !state.accounts.has(id));
  if (missing.length === 0) return state.accounts;
  await insertPlatformAccounts(
    tx,
    partnerOrgId,
    missing.map((id) => state.stations.get(id)!),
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
  { partnerOrgId }: PlatformBillCommand,
  state: PlatformBillState,
  accounts: ReadonlyMap<string, string>,
  planned: readonly Planned[],
): Promise<Map<string, string>> {
  const writes = planned.flatMap(({ requested }) => {
    const { amounts, platformStationId, billYearMonth: month, fromPlan } = requested;
    const customerAccountId = accounts.get(platformStationId)!;
    // A request without amounts deletes the bill.
    return amounts === null ? [] : [{ customerAccountId, platformStationId, month, amounts, fromPlan }];
  });
  await upsertPlatformBills(tx, partnerOrgId, writes);
  const deletions = planned.filter(({ outcome }) => outcome === 'DELETED');
  for (const [fromPlan, some] of Map.groupBy(deletions, ({ requested }) => requested.fromPlan))
    await markPlatformBillsDeleted(
      tx,
      some.map(({ requested }) => state.billOf(requested)!.billId),
      fromPlan,
    );
  const accountIds = [...new Set(planned.map(({ requested }) => accounts.get(requested.platformStationId)!))];
  await recalculateAccounts(tx, 'platform', accountIds.sort(), KEEP_CURRENT_MONTH);
  // New bills have got their ids only now, so the bills are read back.
  const stationOf = new Map([...accounts].map(([station, account]) => [account, station]));
  const stored = await listStoredPlatformBills(
    tx,
    accountIds,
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
  { partnerOrgId }: PlatformBillCommand,
  planned: readonly Planned[],
): Promise<readonly JudgedBill[]> {
  const where = planned
    .filter((plan) => plan.resetsVerdict || plan.outcome === 'CHANGED')
    .map(({ requested }) => ({
      platformStationId: requested.platformStationId,
      month: requested.billYearMonth,
    }));
  const resetting = new Set(planned.flatMap((plan) => (plan.resetsVerdict ? keyOf(plan.requested) : [])));
  // For our amount, it matters whether a deduction is left out or 0.00 (VER-20).
  const resetBills = (await listJudgedBills(tx, partnerOrgId, where)).filter(
    (bill) => resetting.has(keyOf(bill)) || bill.ourAmounts !== null,
  );
  await resetVerification(
    tx,
    resetBills.map((bill) => bill.partnerBillId),
    'PLATFORM_BILL_CHANGED',
  );
  return resetBills;
}

/** Creates a task of the stage `income-diff` for written bills, and another one for deleted bills (DIF-4). */
export async function requestComparisons(
  tx: Transaction,
  command: Pick<PlatformBillCommand, 'partnerOrgId' | 'traceId'>,
  written: readonly ToCompare[],
  nowMs: number,
): Promise<string[]> {
  const codes: string[] = [];
  const byEntry = Map.groupBy(written, ({ outcome }) =>
    outcome === 'DELETED' ? 'PLATFORM_DELETED' : 'PLATFORM_CHANGED',
  );
  for (const entry of PLATFORM_ENTRIES) {
    const group = byEntry.get(entry);
    if (group === undefined) continue;
    const differenceRequest: DifferenceRequest<PlatformEntry> = {
      // The difference request's own id, not the id of its task's row.
      taskMainId: newTaskMainId(nowMs),
      parentTraceId: command.traceId,
      // The format has two times. The second is only a fallback for an invalid `startTime` (DIF-3).
      startTime: String(nowMs),
      recordTimestamp: String(nowMs),
      requestparams: { entry, stations: stationsOf(group) },
    };
    codes.push((await acceptDifferenceRequest(tx, command.partnerOrgId, differenceRequest)).taskCode);
  }
  return codes;
}

function stationsOf(written: readonly ToCompare[]): PlatformRequestedStation[] {
  return [...Map.groupBy(written, ({ requested }) => requested.platformStationId)].map(
    ([platformStationId, group]) => ({
      platformStationId,
      bills: group.map(({ requested, billId }) => ({ billId, billYearMonth: requested.billYearMonth })),
    }),
  );
}

export function auditTargetOf(
  bill: Record<'partnerOrgId' | 'platformStationId' | 'billYearMonth', string>,
): string {
  return `${bill.partnerOrgId}:${bill.platformStationId}:${bill.billYearMonth}`;
}

async function audit(
  tx: Transaction,
  { partnerOrgId, actor, reason = null }: PlatformBillCommand,
  state: PlatformBillState,
  resetBills: readonly JudgedBill[],
  written: readonly Written[],
): Promise<void> {
  const verdicts = new Map(
    resetBills.map((bill) => [
      keyOf(bill),
      { partnerBillId: bill.partnerBillId, was: bill.partnerQueryStatus },
    ]),
  );
  const operations = written.map(({ requested, outcome }) => {
    const before = state.billOf(requested);
    return {
      actor,
      action: `PLATFORM_BILL_${outcome}` as const,
      target: auditTargetOf({ ...requested, partnerOrgId }),
      before: before === null || before.deleted === 1 ? null : amountsOf(before),
      after: { ...requested.amounts, verdictReset: verdicts.get(keyOf(requested)) ?? null },
      reason,
    };
  });
  await recordOperations(tx, operations);
}

/** The bills that are new or pay more. The audit of an order asks whether the partner's had come before (AUD-6). */
function entriesOf(
  { partnerOrgId, actor, reason: note = null }: PlatformBillCommand,
  state: PlatformBillState,
  planned: readonly Planned[],
): NewEntry[] {
  const withheldOf = (bill: PlatformBillAmounts) => sumOf([bill.deductionAmount, bill.freezeAmount]);
  return planned.flatMap(({ requested, outcome }) => {
    const { platformStationId, billYearMonth, amounts, enteredBy = { actor, note } } = requested;
    const former = state.billOf(requested);
    if (amounts === null) return [];
    const isRaised =
      former &&
      (amount(amounts.rent).greaterThan(former.rent) || withheldOf(amounts).lessThan(withheldOf(former)));
    if (outcome !== 'CREATED' && !isRaised) return [];
    const [formerRent, formerWithheld] = [former?.rent ?? null, former && moneyText(withheldOf(former))];
    return { platformStationId, partnerOrgId, billYearMonth, formerRent, formerWithheld, ...enteredBy };
  });
}

function answerOf(
  planned: readonly Planned[],
  state: PlatformBillState,
  ids: ReadonlyMap<string, string>,
  resetBills: readonly JudgedBill[],
  taskCodes: readonly string[],
): PlatformBillsWritten {
  const count = (outcome: PlatformBillEffect['outcome']) =>
    planned.filter((plan) => plan.outcome === outcome).length;
  return {
    created: count('CREATED'),
    changed: count('CHANGED'),
    deleted: count('DELETED'),
    unchanged: count('UNCHANGED'),
    verdictsReset: resetBills.length,
    taskCodes,
    bills: planned.map(({ requested, outcome }) => ({
      pointer: requested.pointer,
      outcome,
      billId: ids.get(keyOf(requested)) ?? state.billOf(requested)?.billId ?? null,
    })),
  };
}
