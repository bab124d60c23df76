import { changesBack, type KeptChange } from '../../../domain/imports/undo.ts';
import type { PlatformBillAmounts } from '../../../domain/ledger/platform-bill.ts';
import { BILL_AMOUNTS } from '../../../domain/money.ts';
import { shanghaiMonth } from '../../../domain/month.ts';
import { readMonthTimeMs } from '../../../store/clock.ts';
import { keepChanges } from '../../../store/imports/import-changes.ts';
import { listBillsOfStationMonths } from '../../../store/ledger/former-bills.ts';
import { keepVerdicts } from '../../../store/ledger/former-verdicts.ts';
import { listMonthObstacles } from '../../../store/ledger/month-obstacles.ts';
import type { PartnerMonth } from '../../../store/payments/results/paid-amounts.ts';
import { recheckPlans } from '../../../store/rent-plans/rent-plans.ts';
import type { Transaction } from '../../../store/transaction.ts';
import { newTraceId } from '../../../telemetry/tracing/trace-id.ts';
import type { UndoContext, UndoEnd } from '../../imports/import-kind.ts';
import {
  keyOf,
  type PlatformBillState,
  readPlatformBillState,
  refuseFaults,
} from '../../ledger/platform-bill-state.ts';
import { giveBackVerdicts } from '../../ledger/take-back-bills.ts';
import { applyPlatformBills } from '../../ledger/write-platform-bills.ts';
import { lockStations } from '../change-history.ts';

type Written = PartnerMonth & {
  readonly amounts: PlatformBillAmounts;
  /** The month had no bill, or one of the rent plan. Undoing gives it back to the plan (PLN-3). */
  readonly fromPlan?: boolean;
};
type Change = KeptChange<PlatformBillAmounts, Written>;

/** Call it under the guards, before one partner's bills are written. */
export async function keepOwnBills(
  tx: Transaction,
  importId: string,
  { stations, billOf }: PlatformBillState,
  bills: readonly (Written & { readonly seen: PlatformBillAmounts | null })[],
): Promise<void> {
  if (bills.length === 0) return;
  const changes = bills.map(({ seen, ...written }): Change => {
    const {
      partnerOrgId,
      platformStationId,
      billYearMonth,
      amounts: { rent },
    } = written;
    return {
      subject: `${billYearMonth}/${partnerOrgId}/${platformStationId}`,
      cells: {
        partnerStationNo: stations.get(platformStationId)!.partnerStationNo,
        platformStationId,
        billYearMonth,
        rent,
      },
      former: seen,
      written: { ...written, fromPlan: billOf(written)?.fromPlan !== 0 },
    };
  });
  await keepChanges(tx, importId, changes);
  const theirs = await listBillsOfStationMonths(tx, bills[0]!.partnerOrgId, bills);
  await keepVerdicts(
    tx,
    importId,
    theirs.map((bill) => bill.partnerBillId),
  );
}

export async function undoOwnBills(
  tx: Transaction,
  { undone, author }: UndoContext,
  changes: readonly Change[],
): Promise<UndoEnd[]> {
  await lockStations(
    tx,
    changes.map(({ written }) => written),
  );
  const nowMs = await readMonthTimeMs(tx);
  const ends = new Map<Change, UndoEnd>();
  for (const [partnerOrgId, own] of Map.groupBy(changes, ({ written }) => written.partnerOrgId)) {
    const months = own.map(({ written }) => written);
    const state = await readPlatformBillState(tx, { partnerOrgId, requests: months }, shanghaiMonth(nowMs));
    for (const [at, { toChange }] of (await listMonthObstacles(tx, months, undone)).entries()) {
      const stored = state.billOf(months[at]!);
      const isSame =
        stored?.deleted === 0 && BILL_AMOUNTS.every((name) => stored[name] === months[at]!.amounts[name]);
      const obstacle = isSame ? toChange : 'CHANGED_SINCE';
      if (obstacle !== null) ends.set(own[at]!, obstacle);
    }
    const allowed = own.filter((change) => !ends.has(change));
    if (allowed.length === 0) continue;
    const requests = allowed.map(({ written, former }) => ({
      ...written,
      amounts: former,
      pointer: written.billYearMonth,
    }));
    refuseFaults(requests, state);
    const readTheirs = async () =>
      new Map(
        (await listBillsOfStationMonths(tx, partnerOrgId, requests)).map((bill) => [
          `${bill.platformStationId}/${bill.billYearMonth}`,
          bill,
        ]),
      );
    const before = await readTheirs();
    await applyPlatformBills(tx, { ...author, partnerOrgId, requests, traceId: newTraceId() }, state, nowMs);
    await recheckPlans(tx, requests);
    await giveBackVerdicts(tx, [...before.values()]);
    const after = await readTheirs();
    for (const change of allowed) {
      const { written, former } = change;
      const [was, now] = [before.get(keyOf(written)), after.get(keyOf(written))];
      ends.set(change, {
        changes: {
          ...(former && changesBack(BILL_AMOUNTS, written.amounts, former)),
          ...changesBack(['partnerQueryStatus'], was ?? {}, now ?? {}),
        },
        consequences: (was?.paidAmount ?? '0.00') === '0.00' ? {} : { PAID_BILLS_CHANGE: null },
      });
    }
  }
  return changes.map((change) => ends.get(change)!);
}
