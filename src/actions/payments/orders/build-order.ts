/**
 * Build phase of a submit (PAY-3): reserves the selected bills and adds them to the order. It works in steps of whole
 * stations, each in its own transaction. Once all bills are reserved, or kept from the published version, the version
 * is BUILT.
 *
 * Reads: selected bills, partner bills, differences, payments, work that is not finished.
 * Writes: order bills with their names and accounts, bill locks, the reasons of bills that are left out, the session's figures.
 * Next: `publishOrder` in `publish-order.ts`.
 * Protected by: the version's row, then the guards of the platform stations.
 */

import { readObstacles } from '../../../domain/obstacles/obstacles.ts';
import {
  isTemporaryReason,
  judgeReservation,
  lockedBy,
  type Reservation,
} from '../../../domain/payments/selection/reservation.ts';
import type { ClaimedTask, TaskResult } from '../../../engine/stage-handler.ts';
import { BusyError, TaskFailure } from '../../../errors/errors.ts';
import { findPartnerTerms } from '../../../store/ledger/difference-inputs.ts';
import { findPartner } from '../../../store/partners/partners.ts';
import { keepOrderDifferences } from '../../../store/payments/differing-bills.ts';
import { markChangedInRevision } from '../../../store/payments/orders/kept-accounts.ts';
import { keepOrderApprovals } from '../../../store/payments/orders/order-approvals.ts';
import { keepNames } from '../../../store/payments/orders/order-bill-names.ts';
import {
  countVersionLocks,
  insertKeptBills,
  insertReservedBills,
  insertReservedLocks,
  listReservableBills,
  listStationsToReserve,
  type ReservableBill,
} from '../../../store/payments/orders/reservations.ts';
import { listPaidAmounts } from '../../../store/payments/results/paid-amounts.ts';
import { markApprovalsUsed } from '../../../store/payments/selection/double-payments.ts';
import { countSelection, dropBills } from '../../../store/payments/selection/session-bills.ts';
import { guardFromMonth, lockGuards } from '../../../store/tasks/guards.ts';
import { recordProgressIfRunning } from '../../../store/tasks/running-tasks.ts';
import type { Transaction } from '../../../store/transaction.ts';
import { afterPayment, beforeOrder } from '../../ledger/after-change.ts';
import { checkStations, type JudgedBill } from '../../ledger/check-stations.ts';
import { postponeWhileReleasing } from '../locks/unfinished-releases.ts';
import { addLiveLocks, changeChosenBills } from '../selection/session-figures.ts';
import type { Submit } from './submit-context.ts';
import { beginPhase } from './submit-context.ts';
import { createPhaseTask } from './submit-task.ts';

/** About how many bills one transaction reserves. The bills of a station stay together. */
const BILLS_PER_STEP = 1000;

/** Does one step. `progress.lastItemId` is the last platform station that is done. */
export async function buildOrder(tx: Transaction, task: ClaimedTask, submit: Submit): Promise<TaskResult> {
  const { session, progress } = submit;

  // 1. Take the next stations of the selection, and lock their guards.
  const billsMax = progress.batchSize ?? BILLS_PER_STEP;
  const next = await listStationsToReserve(tx, session.id, progress.lastItemId, billsMax);
  const stations = next.map((one) => one.platformStationId);
  await lockGuards(
    tx,
    next.map((one) => guardFromMonth(one.platformStationId, one.fromMonth)),
  );
  // Marks the phase as running. Throws if it has ended and must not run again.
  beginPhase(task, submit);

  // 2. In the last call, none is left: the version is BUILT, and the publish phase gets its task.
  if (stations.length === 0) return finishBuild(tx, task, submit);

  // 3. Otherwise give each payable bill an order bill with its amount, and a RESERVED bill lock.
  const reserved = await reserve(tx, submit, stations);

  // 4. Store the progress. The engine calls this function again, in a new transaction.
  progress.advance(task, stations.at(-1)!, reserved);
  await recordProgressIfRunning(tx, task, { phase: progress.batchPhase, processed: progress.processedCount });
  return { kind: 'continues' };
}

interface CheckedBill {
  /** A clerk has approved it although it was held or not due (AMT-5). */
  readonly isApproved: boolean;
  readonly bill: ReservableBill;
  readonly decision: Reservation;
}

/** Reserves the bills of these stations, as they are now under the guards. @returns how many were reserved or kept */
async function reserve(tx: Transaction, submit: Submit, stations: readonly string[]): Promise<number> {
  const { order, session, version, partnerOrgId } = submit;
  const isRevision = order.currentPublishVersion !== null;
  // Throws BusyError while another version of the order has an unfinished release. The task then runs again later.
  if (isRevision) await postponeWhileReleasing(tx, version);
  const needsAccounts = (await findPartner(tx, partnerOrgId))?.paysToPayees === true;
  const shared = await beforeOrder(
    tx,
    partnerOrgId,
    stations.map((platformStationId) => ({ platformStationId })),
  );
  const bills = await listReservableBills(tx, session.id, stations);
  // `judgeReservation` works out each amount again from the bill itself, because its snapshot may be out of date.
  const checked = await checkBills(tx, submit, bills);
  failIfBillSelectedByIdIsRefused(checked);

  // Normally each bill is reserved. A bill is kept if the order's published version has locked it already. A bill that a
  // filter has selected, and that cannot be paid now, is dropped from the selection.
  const reserved = checked.flatMap(({ bill, decision }) =>
    decision.kind === 'reserve' ? [{ ...bill, amount: decision.amount }] : [],
  );
  const kept = checked.flatMap(({ bill, decision }) => (decision.kind === 'keep' ? [bill.lockId!] : []));
  const drops = checked.flatMap(({ bill, decision }) =>
    decision.kind === 'refuse' ? [{ ...bill, reason: decision.reason }] : [],
  );
  await insertReservedBills(tx, partnerOrgId, version, reserved);
  await insertKeptBills(tx, version, kept);
  await keepOrderDifferences(tx, version.id, stations);
  await keepNames(tx, version.id, stations, reserved.length + kept.length, needsAccounts);
  await markChangedInRevision(tx, version.id, kept);
  await insertReservedLocks(tx, version, reserved);
  await keepOrderApprovals(
    tx,
    checked.flatMap(({ bill, decision, isApproved }) =>
      isApproved && decision.kind !== 'refuse' ? [bill.partnerBillId] : [],
    ),
  );
  const droppedIds = drops.map((bill) => bill.partnerBillId);
  if (drops.length > 0)
    await changeChosenBills(tx, session, droppedIds, () => dropBills(tx, session.id, drops));
  await addLiveLocks(tx, session.id, reserved.length);

  // Rare: a bill was reserved with the approval of a second payment, which this order now uses.
  await markApprovalsUsed(
    tx,
    order.id,
    reserved.map((bill) => bill.partnerBillId),
  );

  // The proposals of other partners must now reckon with this order.
  await afterPayment(tx, { pending: shared, checkedPartner: partnerOrgId });

  return reserved.length + kept.length;
}

/**
 * Decides for each bill whether it can be reserved, and with which amount.
 * @throws BusyError, which postpones the task
 */
async function checkBills(
  tx: Transaction,
  submit: Submit,
  bills: readonly ReservableBill[],
): Promise<CheckedBill[]> {
  const paid = await listPaidAmounts(
    tx,
    bills.map((bill) => ({ ...bill, partnerOrgId: submit.partnerOrgId })),
  );
  // With proposals or a cycle, the whole station is judged as it is now (AMT-6).
  const terms = await findPartnerTerms(tx, submit.partnerOrgId);
  const judged = await checkStations(
    tx,
    terms,
    bills.map((bill) => bill.platformStationId),
    'open months',
  );
  const { id: paymentOrderId, currentPublishVersion: publishedVersion } = submit.order;
  return bills.map((bill, at) => {
    const obstacles = readObstacles(bill.obstacles);
    const decision = judgeReservation(
      {
        basis: basisOf(bill, paid[at]!, judged.get(bill.partnerBillId)),
        paymentEnabled: terms?.paymentFlow === 'ENABLED',
        obstacles,
        underWay: obstacles.includes('WORK_UNDER_WAY') || awaitsRefresh(judged.get(bill.partnerBillId)),
        lock: lockOf(bill),
      },
      { paymentOrderId, publishedVersion },
    );
    if (decision.kind === 'wait')
      throw new BusyError(`an earlier attempt of order ${paymentOrderId} still holds some of its bills`);
    return { bill, decision, isApproved: judged.get(bill.partnerBillId)?.judgement?.result === 'APPROVED' };
  });
}

const awaitsRefresh = (bill: JudgedBill | undefined) =>
  bill !== undefined && (bill.hasOldBasis || bill.hasOldRaise);

/** The values from which the payable amount follows. Null if the bill or its difference no longer exists. */
function basisOf(bill: ReservableBill, paid: string, judged: JudgedBill | undefined) {
  const { diffId, rent, paymentBasis } = bill;
  if (diffId === null || rent === null || paymentBasis === null) return null;
  return { ...bill, rent, paymentBasis, paid, proposalCheck: judged?.judgement?.result ?? null };
}

/**
 * The live lock on the bill's station and month, if there is one. Its `dataVersion` is the number (1, 2, …) of the
 * order's version that holds it. It has nothing to do with the `dataVersion` of a pushed bill.
 */
function lockOf({ lockId, lockOrderId, lockDataVersion }: ReservableBill) {
  if (lockId === null || lockOrderId === null || lockDataVersion === null) return null;
  return { lockId, paymentOrderId: lockOrderId, dataVersion: lockDataVersion };
}

/**
 * If a bill was selected by its id and cannot be reserved, the build fails. If a filter has selected it, the bill is
 * left out with its reason (DEC-11).
 */
function failIfBillSelectedByIdIsRefused(checked: readonly CheckedBill[]): void {
  for (const { bill, decision } of checked) {
    const isSelectedById = bill.named !== 0;
    if (!isSelectedById || decision.kind !== 'refuse') continue;
    const conflict = bill.lockOrderId !== null && decision.reason === lockedBy(bill.lockOrderId);
    const { partnerBillId, platformStationId, billYearMonth } = bill;
    throw new TaskFailure(
      conflict ? 'BILL_LOCK_CONFLICT' : 'NAMED_BILL_NOT_PAYABLE',
      { partnerBillId, platformStationId, billYearMonth, reason: decision.reason },
      { retryable: isTemporaryReason(decision.reason) },
    );
  }
}

async function finishBuild(tx: Transaction, task: ClaimedTask, submit: Submit): Promise<TaskResult> {
  const { version, order, session, progress } = submit;
  const { selected } = await countSelection(tx, session.id);
  if (selected === 0) throw new TaskFailure('NOTHING_TO_PAY', {}, { retryable: false });
  await requireAllBillsLocked(tx, submit, selected);
  version.move('BUILDING', 'BUILT');
  session.move(version, 'SUBMITTING', 'PUBLISHING');
  progress.finish(task);
  await createPhaseTask(tx, 'PUBLISH', submit);
  return {
    kind: 'succeeded',
    finalResult: 'FULL_SUCCESS',
    result: { paymentOrderId: order.id, bills: selected },
  };
}

/**
 * Each bill must be either reserved or kept (PAY-3, PAY-4).
 * @param expected how many bills the version must have; null for any number above 0
 * @returns the number of bills
 * @throws Failure `RESERVED_LOCK_INCOMPLETE`, which ends the submit at once
 */
export async function requireAllBillsLocked(
  tx: Transaction,
  submit: Submit,
  expected: number | null = null,
): Promise<number> {
  const { bills, reserved, kept } = await countVersionLocks(
    tx,
    submit.version,
    submit.order.currentPublishVersion,
  );
  if (bills > 0 && reserved + kept === bills && (expected === null || expected === bills)) return bills;
  throw new TaskFailure(
    'RESERVED_LOCK_INCOMPLETE',
    { expected: expected ?? bills, bills, reserved, kept },
    { retryable: false },
  );
}
