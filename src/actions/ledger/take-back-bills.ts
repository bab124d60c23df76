import { refusalOfObstacle } from '../../domain/imports/undo.ts';
import type { Side } from '../../domain/ledger/difference.ts';
import { BILL_CONTENT } from '../../domain/ledger/verification.ts';
import { BILL_AMOUNTS } from '../../domain/money.ts';
import { shanghaiMonth } from '../../domain/month.ts';
import { Place } from '../../domain/pushes/place.ts';
import { PLACES_THAT_MAY_GO_ON } from '../../domain/retention/retention.ts';
import { BusyError, RefusedError } from '../../errors/errors.ts';
import { type Operation, recordOperations } from '../../store/audit/operation-audit.ts';
import { readMonthTimeMs } from '../../store/clock.ts';
import { insertEvent } from '../../store/events/events.ts';
import type { StoredImport } from '../../store/imports/imports.ts';
import { forgetCarriedSums } from '../../store/ledger/carried-sums.ts';
import { listDifferencesOfBills } from '../../store/ledger/difference-of-bill.ts';
import {
  type AccountMonth,
  deletePartnerBills,
  listBillsOfStationMonths,
  listStandingBills,
  type PushedValues,
  restorePushedValues,
  type StandingBill,
} from '../../store/ledger/former-bills.ts';
import { restoreVerdicts } from '../../store/ledger/former-verdicts.ts';
import { listMonthObstacles, type MonthObstacles } from '../../store/ledger/month-obstacles.ts';
import { forgetStationTotals, resetVerification } from '../../store/ledger/partner-bills.ts';
import { recalculatePushedAccounts } from '../../store/ledger/projections.ts';
import type { PartnerMonth } from '../../store/payments/results/paid-amounts.ts';
import { readMonthsInProgress } from '../../store/pushes/work-under-way.ts';
import type { Store } from '../../store/store.ts';
import {
  holdsGuards,
  lockGuards,
  partnerStationGuard,
  platformStationGuard,
} from '../../store/tasks/guards.ts';
import type { Transaction } from '../../store/transaction.ts';
import { newTraceId } from '../../telemetry/tracing/trace-id.ts';
import { bookWithdrawalsAtEnd } from '../statements/book-bills.ts';
import { afterBillChange } from './after-change.ts';
import { comparePeriodsAgain } from './compare-periods-again.ts';
import { readPlatformBillState, refuseFaults } from './platform-bill-state.ts';
import { applyPlatformBills, requestComparisons } from './write-platform-bills.ts';

export interface TakenBack {
  readonly bill: StandingBill;
  /** Null: the bill is withdrawn. */
  readonly former: PushedValues | null;
}

type Author = Pick<Operation, 'actor' | 'reason'>;

/** A bill may have no platform station (DEC-3). */
const isMapped = (bill: StandingBill): bill is StandingBill & PartnerMonth => bill.platformStationId !== null;

/** @returns the bills that exist, with what keeps each from being taken back */
export async function lockStandingBills(
  tx: Transaction,
  partnerOrgId: string,
  months: readonly AccountMonth[],
  undone: StoredImport | null,
): Promise<(StandingBill & MonthObstacles)[]> {
  const guardsOf = (bills: readonly StandingBill[]) => [
    ...bills.map((bill) => ({ key: partnerStationGuard(partnerOrgId, bill.partnerStationNo) })),
    ...bills.filter(isMapped).map((bill) => ({ key: platformStationGuard(bill.platformStationId) })),
  ];
  await lockGuards(tx, guardsOf(await listStandingBills(tx, months)));
  const bills = await listStandingBills(tx, months);
  if (!holdsGuards(tx, guardsOf(bills))) throw new BusyError('the mapping of a bill');
  const inProgress = await readMonthsUnderWay(
    tx,
    partnerOrgId,
    bills.map((bill) => bill.partnerStationNo),
  );
  const obstacles = await listMonthObstacles(tx, bills.filter(isMapped), undone);
  return bills.map((bill) => {
    const { toChange, toWithdraw } = (isMapped(bill) && obstacles.shift()) || {};
    const underWay = inProgress.get(bill.partnerStationNo)?.includes(bill.billYearMonth) ? 'UNDER_WAY' : null;
    const decided = (bill.raisedTo ?? bill.cutTo) === null ? null : 'RAISED_OR_CUT';
    return { ...bill, toChange: toChange ?? underWay, toWithdraw: toWithdraw ?? decided ?? underWay };
  });
}

/** By station number: the months of pushes that may still change their bills. */
export function readMonthsUnderWay(tx: Transaction, partnerOrgId: string, stationNos: readonly string[]) {
  const places = PLACES_THAT_MAY_GO_ON.map((name) => Place[name]);
  return readMonthsInProgress(tx, partnerOrgId, stationNos, places);
}

/** @param all from `lockStandingBills` in this transaction, without obstacles */
export async function takeBackBills(
  tx: Transaction,
  partnerOrgId: string,
  all: readonly TakenBack[],
  author: Author,
): Promise<void> {
  if (all.length === 0) return;
  const bills = all.map(({ bill }) => bill);
  const restored = all.flatMap(({ bill, former }) =>
    former === null
      ? []
      : {
          id: bill.partnerBillId,
          former,
          isSame: !former.ignoredMarks && BILL_CONTENT.every((name) => bill.pushed[name] === former[name]),
        },
  );
  await restorePushedValues(tx, restored);
  await resetVerification(
    tx,
    restored.map(({ id }) => id),
    'PUSHED_AGAIN',
  );
  await withdraw(
    tx,
    partnerOrgId,
    all.flatMap(({ bill, former }) => (former === null ? bill : [])),
  );
  await giveBackVerdicts(tx, bills);
  await recalculatePushedAccounts(
    tx,
    bills.map((bill) => bill.customerAccountId),
  );
  await requestComparisons(
    tx,
    { partnerOrgId, traceId: newTraceId() },
    bills
      .filter(isMapped)
      .map((bill) => ({ outcome: 'CHANGED', billId: bill.partnerBillId, requested: bill })),
    await readMonthTimeMs(tx),
  );
  const shown = (values: PushedValues) =>
    Object.fromEntries(BILL_AMOUNTS.map((name) => [name, values[name]]));
  await recordOperations(
    tx,
    all.map(({ bill: { partnerStationNo, billYearMonth, pushed }, former }) => ({
      ...author,
      action: former === null ? 'PARTNER_BILL_WITHDRAW' : 'PARTNER_BILL_RESTORE',
      target: `${partnerOrgId}:${partnerStationNo}`,
      before: shown(pushed),
      after: { billYearMonth, ...(former && shown(former)) },
    })),
  );
}

/** Values and verdicts count in the stations' totals, by which their other bills are checked (VER-15, VER-19). */
export async function giveBackVerdicts(tx: Transaction, bills: readonly StandingBill[]): Promise<void> {
  await restoreVerdicts(
    tx,
    bills.map((bill) => bill.partnerBillId),
  );
  await forgetStationTotals(tx);
  await afterBillChange(tx, { origin: 'PRE_RENT', totals: bills.filter(isMapped) });
}

async function withdraw(
  tx: Transaction,
  partnerOrgId: string,
  bills: readonly StandingBill[],
): Promise<void> {
  if (bills.length === 0) return;
  const diffIds = (await listDifferencesOfBills(tx, partnerOrgId, bills.filter(isMapped))).map(
    ({ diffId }) => diffId,
  );
  await bookWithdrawalsAtEnd(tx, diffIds);
  const billIds = bills.map((bill) => bill.partnerBillId);
  await deletePartnerBills(tx, billIds, diffIds);
  await comparePeriodsAgain(
    tx,
    bills.filter(isMapped).map((bill) => bill.platformStationId),
  );
  await forgetCarriedSums(
    tx,
    'partner',
    bills.map((bill) => bill.customerAccountId),
  );
  const months = bills.map(({ partnerStationNo, billYearMonth }) => ({ partnerStationNo, billYearMonth }));
  await insertEvent(tx, partnerOrgId, {
    type: 'bills.withdrawn',
    data: { bills: bills.length, billIds, months },
  });
}

const NO_BILL = {
  en: 'There is no such bill. It may have been withdrawn already.',
  zh: '该账单不存在，可能已被撤销。',
};

/** Withdraws one unpaid bill of either side. @throws RefusedError */
export function withdrawBill(store: Store, side: Side, month: PartnerMonth, author: Author): Promise<void> {
  const { partnerOrgId, platformStationId } = month;
  const refuse = ({ toWithdraw: code }: MonthObstacles) => {
    if (code !== null) throw new RefusedError('conflict', `BILL_${code}`, refusalOfObstacle(code).message);
  };
  return store.transaction('withdraw bill', async (tx) => {
    if (side === 'PARTNER') {
      const [bill] = await lockStandingBills(
        tx,
        partnerOrgId,
        await listBillsOfStationMonths(tx, partnerOrgId, [month]),
        null,
      );
      if (bill === undefined) throw new RefusedError('not-found', 'NO_SUCH_BILL', NO_BILL);
      refuse(bill);
      return takeBackBills(tx, partnerOrgId, [{ bill, former: null }], author);
    }
    await lockGuards(tx, [{ key: platformStationGuard(platformStationId) }]);
    const nowMs = await readMonthTimeMs(tx);
    const command = {
      ...author,
      partnerOrgId,
      requests: [{ ...month, amounts: null, pointer: '' }],
      traceId: newTraceId(),
    };
    const state = await readPlatformBillState(tx, command, shanghaiMonth(nowMs));
    if (state.billOf(month)?.deleted !== 0) throw new RefusedError('not-found', 'NO_SUCH_BILL', NO_BILL);
    refuse((await listMonthObstacles(tx, [month], null))[0]!);
    refuseFaults(command.requests, state);
    await applyPlatformBills(tx, command, state, nowMs);
  });
}
