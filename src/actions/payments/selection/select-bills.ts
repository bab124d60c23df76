/**
 * Selects bills for payment in a session (DEC-11): by a filter, by their ids, or because the revised order has them.
 *
 * A request replaces the selection, adds to it or removes from it. Selecting locks no bill; the submit does that
 * (`start-submit.ts`). In the names of the store's functions, *named* bills are given by id, and *own locked* bills are those
 * that the revised order has locked.
 */

import { readObstacles } from '../../../domain/obstacles/obstacles.ts';
import { takesSelection } from '../../../domain/payments/orders/payment-submit.ts';
import { SESSION_STATUS_WORDS } from '../../../domain/payments/payment-words.ts';
import { lockedBy } from '../../../domain/payments/selection/reservation.ts';
import { RefusedError } from '../../../errors/errors.ts';
import { recordOperation } from '../../../store/audit/operation-audit.ts';
import type { Db } from '../../../store/db.ts';
import { SelectionSession } from '../../../store/entities/selection.ts';
import { findOrder } from '../../../store/payments/orders/payment-orders.ts';
import type { SelectingSession } from '../../../store/payments/selection/selectable-bills.ts';
import type { ChosenGroup } from '../../../store/payments/selection/session-bill-lists.ts';
import {
  clearSelection,
  deselectFiltered,
  deselectNamed,
  deselectUnpayable,
  listNamedBills,
  type NamedBill,
  selectFiltered,
  selectNamed,
  selectOwnLockedBills,
} from '../../../store/payments/selection/session-bills.ts';
import { findSession, type SessionRow } from '../../../store/payments/selection/sessions.ts';
import { listCompaniesOfMonths } from '../../../store/stations/company-moves.ts';
import type { Store } from '../../../store/store.ts';
import type { Transaction } from '../../../store/transaction.ts';
import { noSuchSession, refuse } from '../refusals.ts';
import { changeChosenBills, forgetDifferingFigures, storeSelectionFigures } from './session-figures.ts';

export const SELECTION_CHANGES = ['REPLACE', 'ADD', 'REMOVE'] as const;

export interface SelectionRequest {
  readonly change: (typeof SELECTION_CHANGES)[number];
  readonly bills: RequestedBills;
}

export type RequestedBills =
  | {
      /** Null: all months of the session. */
      readonly months: readonly string[] | null;
      /** The id of a list of stations that the user has pasted; null for all stations. */
      readonly stationSelection: string | null;
    }
  | { readonly partnerBillIds: readonly string[] }
  /** Only to be added, in a revision: the bills that its order holds now. */
  | { readonly orderBills: true }
  /** Only to be removed: selected bills that cannot be paid any more. */
  | { readonly unpayable: true };

/**
 * @returns how many bills are selected now.
 * @throws RefusedError `SESSION_NOT_OPEN`, `BILLS_NOT_SELECTABLE`, `OTHER_MONTHS`, `OTHER_COMPANIES`, `NO_ORDER_BILLS`,
 * `ONLY_REMOVED`
 */
export async function selectBills(
  store: Store,
  sessionId: string,
  request: SelectionRequest,
  actor: string,
): Promise<number> {
  return store.transaction('select bills', async (tx) => {
    const session = await tx.lock(SelectionSession, sessionId);
    if (session === null) throw noSuchSession(sessionId);
    if (!takesSelection(session.status) || session.invalidatedFlag === 1)
      throw refuse('SESSION_NOT_OPEN', {
        en: `The selected bills can no longer be changed: the status is ${session.status}.`,
        zh: `当前状态为“${SESSION_STATUS_WORDS[session.status].zh}”，不能再更改所选账单。`,
      });
    const chosen = await changeSelection(tx, session, request);
    await forgetDifferingFigures(tx, sessionId);
    // Only records the time of the session's last activity (`heartbeatTime`).
    session.changeSelection();
    const selected = Number(chosen.find(({ reason }) => reason === null)?.bills ?? 0);
    await recordOperation(tx, {
      actor,
      action: 'PAYMENT_SESSION_SELECT',
      target: sessionId,
      before: null,
      after: { change: request.change, ...request.bills, bills: selected },
      reason: null,
    });
    return selected;
  });
}

/** @returns the sums of the selection afterwards */
async function changeSelection(
  tx: Transaction,
  session: SessionRow,
  { change, bills }: SelectionRequest,
): Promise<readonly ChosenGroup[]> {
  const selecting = await selectingSession(tx, session);
  const apply = () => (change === 'REMOVE' ? deselect : select)(tx, session, selecting, bills);
  if (change === 'REPLACE') await clearSelection(tx, session.id);
  else if ('partnerBillIds' in bills) return changeChosenBills(tx, session, bills.partnerBillIds, apply);
  await apply();
  return storeSelectionFigures(tx, session);
}

async function select(
  tx: Transaction,
  session: SessionRow,
  selecting: SelectingSession,
  bills: RequestedBills,
): Promise<void> {
  if ('partnerBillIds' in bills) await selectByIds(tx, session, selecting, bills.partnerBillIds);
  else if ('orderBills' in bills) {
    if (selecting.ownLocks === null) throw noOrderBills();
    await selectOwnLockedBills(tx, session.id, selecting.ownLocks);
  } else if ('unpayable' in bills) throw onlyRemoved();
  else await selectFiltered(tx, selecting, { ...bills, months: monthsOf(session, bills.months) });
}

async function deselect(
  tx: Transaction,
  session: SessionRow,
  selecting: SelectingSession,
  bills: RequestedBills,
): Promise<void> {
  if ('partnerBillIds' in bills) await deselectNamed(tx, session.id, bills.partnerBillIds);
  else if ('orderBills' in bills) throw noOrderBills();
  else if ('unpayable' in bills) await deselectUnpayable(tx, selecting);
  else await deselectFiltered(tx, selecting, { ...bills, months: monthsOf(session, bills.months) });
}

function noOrderBills(): RefusedError {
  return new RefusedError('invalid', 'NO_ORDER_BILLS', {
    en: 'orderBills can only be added, in a session that revises a published order. This selection was opened for a new order, or you want to remove bills.',
    zh: 'orderBills 只能用于添加，且选单须用于修改已发布的付款单。这次选单不符合该条件。',
  });
}

function onlyRemoved(): RefusedError {
  return new RefusedError('invalid', 'ONLY_REMOVED', {
    en: 'Bills that cannot be paid can only be removed. Use unpayable with change REMOVE.',
    zh: '不能付款的账单只能移除。unpayable 请与 change REMOVE 一起使用。',
  });
}

/** Reads what is needed to list the bills that the session can select. @throws RefusedError */
export async function getSelectingSession(
  db: Db,
  sessionId: string,
): Promise<SelectingSession & { readonly months: readonly string[] }> {
  const session = await findSession(db, sessionId);
  if (session === null) throw noSuchSession(sessionId);
  return { ...(await selectingSession(db, session)), months: session.months };
}

/** `ownLocks` names the published version of the session's order. Its bills are locked, but may still be selected. */
async function selectingSession(db: Db, session: SessionRow): Promise<SelectingSession> {
  const { id: sessionId, partnerOrgId, projectCompanyIds, targetPaymentOrderId } = session;
  const order = targetPaymentOrderId === null ? null : await findOrder(db, targetPaymentOrderId);
  // The number (1, 2, …) of the order's version, not the `dataVersion` of a pushed bill.
  const dataVersion = order?.currentPublishVersion ?? null;
  const ownLocks = order === null || dataVersion === null ? null : { paymentOrderId: order.id, dataVersion };
  return { sessionId, partnerOrgId, projectCompanyIds, ownLocks };
}

function monthsOf(session: SessionRow, requested: readonly string[] | null): readonly string[] {
  for (const month of requested ?? []) requireSessionMonth(session, month);
  return requested ?? session.months;
}

function requireSessionMonth(session: SessionRow, month: string): void {
  if (session.months.includes(month)) return;
  throw new RefusedError('invalid', 'OTHER_MONTHS', {
    en: `The session does not include ${month}. Its months are ${session.months.join(', ')}.`,
    zh: `选单不包含账期 ${month}。可选账期：${session.months.join('、')}。`,
  });
}

async function requireSessionCompanies(
  db: Db,
  { partnerOrgId, projectCompanyIds }: SessionRow,
  bills: readonly NamedBill[],
): Promise<void> {
  if (!projectCompanyIds || bills.length === 0) return;
  const months = await listCompaniesOfMonths(
    db,
    bills.map((bill) => ({ ...bill, partnerOrgId })),
  );
  const stationNo = months.find(
    (month) => !projectCompanyIds.includes(month.projectCompanyId),
  )?.partnerStationNo;
  if (stationNo === undefined) return;
  throw new RefusedError('invalid', 'OTHER_COMPANIES', {
    en: `Nothing was selected: station ${stationNo} belongs to a project company that the session does not include.`,
    zh: `未选择任何账单：电站 ${stationNo} 所属的项目公司不在本次选单的范围内。`,
  });
}

async function selectByIds(
  tx: Transaction,
  session: SessionRow,
  selecting: SelectingSession,
  ids: readonly string[],
): Promise<void> {
  // `BigInt` removes leading zeros, so that the ids equal those from the database.
  const distinct = [...new Set(ids.map((id) => String(BigInt(id))))];
  const found = new Map(
    (await listNamedBills(tx, selecting, distinct)).map((bill) => [bill.partnerBillId, bill]),
  );
  for (const bill of found.values()) requireSessionMonth(session, bill.billYearMonth);
  await requireSessionCompanies(tx, session, [...found.values()]);
  const faults = distinct.flatMap((partnerBillId) => {
    const bill = found.get(partnerBillId);
    const reason = bill === undefined ? 'NO_SNAPSHOT' : readObstacles(bill.obstacles)[0];
    if (reason === undefined) return [];
    // As at the submit, a lock through any partner names its order.
    const isLocked = reason === 'LOCKED_BY_ORDER' || reason === 'MONTH_IN_OTHER_ORDER';
    return { partnerBillId, reason: isLocked ? lockedBy(bill!.lockOrderId) : reason };
  });
  if (faults.length > 0) {
    const detail = {
      en: `Nothing was selected: ${faults.length} of ${distinct.length} bills cannot be selected for payment.`,
      zh: `未选择任何账单：${distinct.length} 笔中有 ${faults.length} 笔不能付款。`,
    };
    throw new RefusedError('invalid', 'BILLS_NOT_SELECTABLE', detail, { faults });
  }
  await selectNamed(tx, selecting.sessionId, [...found.values()]);
}
