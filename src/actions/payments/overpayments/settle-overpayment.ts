/**
 * A clerk asks to settle an overpayment, or to undo a settlement. Nothing counts until a second person has approved it
 * (OVP-2). The approval checks everything again, books the entries, and requests the refresh of their months.
 *
 * Protected by: the guard of the platform station. Pushes, submits and payment results hold it too.
 */

import { amount } from '../../../domain/money.ts';
import { calculateAccounts } from '../../../domain/owed/accounts.ts';
import { totalOf } from '../../../domain/owed/balances.ts';
import { isSameMonth } from '../../../domain/owed/roof-books.ts';
import type { Warning } from '../../../domain/owed/warning-words.ts';
import { listRecoveryWarnings } from '../../../domain/owed/warnings.ts';
import {
  entriesOf,
  type OffsetWarning,
  refuseSettlement,
  refuseUndoing,
  type SettlementKind,
  type SettlementStep,
  type SettlingBill,
  warningsOf,
} from '../../../domain/payments/overpayments/overpayment.ts';
import {
  OFFSET_WARNING_WORDS,
  SETTLEMENT_STATUS_WORDS,
} from '../../../domain/payments/overpayments/overpayment-words.ts';
import { assert, RefusedError, unconfirmed } from '../../../errors/errors.ts';
import { listAccessOf } from '../../../store/audit/account-access.ts';
import { recordOperation } from '../../../store/audit/operation-audit.ts';
import type { Db } from '../../../store/db.ts';
import { readRoofs } from '../../../store/owed/roofs.ts';
import { reduceWriteOffs } from '../../../store/payments/overpayments/reduce-write-offs.ts';
import {
  decideIfPending,
  findSettlement,
  insertEntries,
  insertSettlement,
  listPendingAtStation,
  markUndoneIfApproved,
  type NewSettlement,
  type StoredSettlement,
} from '../../../store/payments/overpayments/settlements.ts';
import { findBillOfMonth, findSettlingBill } from '../../../store/payments/overpayments/settling-bills.ts';
import type { Store } from '../../../store/store.ts';
import { lockGuards, platformStationGuard } from '../../../store/tasks/guards.ts';
import type { Transaction } from '../../../store/transaction.ts';
import { announceOffset, announceRefund } from '../../events/announce.ts';
import { afterPayment } from '../../ledger/after-change.ts';
import { requireSecondPerson } from '../../users/second-person.ts';
import type { Requester } from '../orders/second-person.ts';
import { refuse } from '../refusals.ts';

export interface SettlementRequest {
  readonly partnerBillId: string;
  readonly kind: SettlementKind;
  readonly amount: string;
  /** Given exactly for an offset. */
  readonly offsetMonth: string | null;
  readonly reason: string;
}

export interface Requested {
  /** False if the same request already waits for approval. */
  readonly isNew: boolean;
  readonly settlement: StoredSettlement;
}

/** @throws RefusedError `NO_SUCH_BILL`, and those of `refuseSettlement` */
export function requestSettlement(
  store: Store,
  request: SettlementRequest,
  actor: string,
): Promise<Requested> {
  return store.transaction('request settlement', async (tx) => {
    const bill = await findSettlingBill(tx, request.partnerBillId);
    if (bill === null) throw noSuchSettlingBill(request.partnerBillId);
    await lockStation(tx, bill);
    const { partnerOrgId, platformStationId, billYearMonth } = bill;
    const month = { partnerOrgId, platformStationId, billYearMonth };
    return saveRequest(tx, { ...request, ...month, undoesSettlementId: null, requestedBy: actor });
  });
}

/** @throws RefusedError `NO_SUCH_SETTLEMENT`, `SETTLEMENT_NOT_APPROVED`, `PAYMENT_LOCKED` */
export function requestUndoing(store: Store, id: string, reason: string, actor: string): Promise<Requested> {
  return store.transaction('request undoing of settlement', async (tx) => {
    const original = await lockSettlement(tx, id);
    if (original.status !== 'APPROVED' || original.undoesSettlementId !== null)
      throw refuse('SETTLEMENT_NOT_APPROVED', {
        en: 'Only an approved refund, offset or write-off can be undone, and only once.',
        zh: '只有已批准的退回、抵减或核销可以撤销，且只能撤销一次。',
      });
    const { partnerOrgId, platformStationId, partnerBillId, billYearMonth, kind, offsetMonth } = original;
    const same = {
      partnerOrgId,
      platformStationId,
      partnerBillId,
      billYearMonth,
      kind,
      amount: original.amount,
      offsetMonth,
    };
    return saveRequest(tx, { ...same, undoesSettlementId: id, reason, requestedBy: actor });
  });
}

type Terms = Omit<NewSettlement, 'warnings'>;
const SAME_REQUEST = ['partnerBillId', 'kind', 'amount', 'offsetMonth', 'undoesSettlementId'] as const;

async function saveRequest(tx: Transaction, terms: Terms): Promise<Requested> {
  const pending = await listPendingAtStation(tx, terms.platformStationId);
  const same = pending.find((one) => SAME_REQUEST.every((name) => one[name] === terms[name]));
  const action = terms.undoesSettlementId === null ? 'OVERPAYMENT_SETTLE' : 'OVERPAYMENT_UNDO';
  if (same !== undefined) {
    const isRepeat = same.requestedBy === terms.requestedBy && same.reason === terms.reason;
    if (!isRepeat) await audit(tx, same.id, action, terms.requestedBy, terms.reason);
    return { isNew: false, settlement: same };
  }
  const { warnings } = await check(tx, terms, 'request');
  const id = await insertSettlement(tx, { ...terms, warnings });
  return { isNew: true, settlement: await audit(tx, id, action, terms.requestedBy, terms.reason) };
}

export interface Approval {
  readonly reason: string | null;
  /** The warnings that the approver has seen. */
  readonly acceptedWarnings: readonly OffsetWarning[];
}

/** @throws RefusedError `SECOND_PERSON_REQUIRED`, `SETTLEMENT_DECIDED`, `NEW_WARNINGS`, and those of a request */
export function approveSettlement(
  store: Store,
  id: string,
  { reason, acceptedWarnings }: Approval,
  approver: Requester,
): Promise<StoredSettlement> {
  return store.transaction('approve settlement', async (tx) => {
    const settlement = await lockSettlement(tx, id);
    requireSecondPerson('SETTLEMENT', [settlement.requestedBy], approver);
    if (settlement.status === 'APPROVED') return settlement;
    requirePending(settlement);
    const { overpaid, target, warnings } = await check(tx, settlement, 'approval');
    requireSeen(warnings, acceptedWarnings);

    const undoneId = settlement.undoesSettlementId;
    const decidedBy = approver.name;
    if ((await listAccessOf(tx, [settlement.requestedBy], decidedBy)).length > 0)
      warnings.push('APPROVER_ACCOUNT');
    await decideIfPending(tx, id, { status: 'APPROVED', decidedBy, decisionReason: reason, warnings });
    await insertEntries(tx, id, entriesOf({ ...settlement, isUndoing: undoneId !== null }, overpaid, target));
    if (undoneId !== null) await markUndoneIfApproved(tx, undoneId);
    if (undoneId !== null && target !== null) await reduceWriteOffs(tx, [target]);
    if (target !== null) await announceOffset(tx, target, undoneId !== null);
    if (settlement.kind === 'REFUNDED') await announceRefund(tx, overpaid, undoneId !== null);
    await afterPayment(tx, { booked: target === null ? [overpaid] : [overpaid, target] });
    return audit(tx, id, 'OVERPAYMENT_APPROVE', decidedBy, reason);
  });
}

/** The person who asked may reject the request too, to withdraw it. @throws RefusedError `SETTLEMENT_DECIDED` */
export function rejectSettlement(
  store: Store,
  id: string,
  reason: string,
  actor: string,
): Promise<StoredSettlement> {
  return store.transaction('reject settlement', async (tx) => {
    const settlement = await lockSettlement(tx, id);
    if (settlement.status === 'REJECTED') return settlement;
    requirePending(settlement);
    const { warnings } = settlement;
    await decideIfPending(tx, id, { status: 'REJECTED', decidedBy: actor, decisionReason: reason, warnings });
    return audit(tx, id, 'OVERPAYMENT_REJECT', actor, reason);
  });
}

interface Checked {
  readonly overpaid: SettlingBill;
  readonly target: SettlingBill | null;
  readonly warnings: OffsetWarning[];
}

/** The month of an offset is looked up in the overpaid bill's account, so it has the same station and partner. */
async function check(tx: Transaction, terms: Terms, step: SettlementStep): Promise<Checked> {
  const { partnerBillId, offsetMonth } = terms;
  const overpaid = await findSettlingBill(tx, partnerBillId);
  assert(overpaid !== null, `bill ${partnerBillId} is there, and bills are never deleted`);
  const target = offsetMonth === null ? null : await findBillOfMonth(tx, partnerBillId, offsetMonth);
  if (offsetMonth !== null && target === null)
    throw refuse('MONTH_NOT_PAYABLE', {
      en: `This partner has no bill for ${offsetMonth} of this station.`,
      zh: `该合作方在此电站没有 ${offsetMonth} 账期的账单。`,
    });
  const isUndoing = terms.undoesSettlementId !== null;
  const refusal = isUndoing
    ? refuseUndoing(terms.kind, target === null ? [overpaid] : [overpaid, target])
    : refuseSettlement(terms.amount, overpaid, target, step);
  if (refusal !== null) throw refuse(refusal.code, refusal.message);
  const warnings = isUndoing || target === null ? [] : warningsOf(overpaid, target);
  if (!isUndoing && target === null && (await leavesOwnerShort(tx, terms))) warnings.push('OWNER_SHORT');
  const recovers = !isUndoing && terms.kind !== 'WRITTEN_OFF';
  const ofAccount = recovers ? await readRecoveryWarnings(tx, terms) : [];
  for (const { code } of ofAccount) if (code === 'MAY_BE_CORRECTED_LATER') warnings.push(code);
  return { overpaid, target, warnings };
}

/** A later bill may have recovered the overpayment already (OWE-18). */
export async function readRecoveryWarnings(
  db: Db,
  {
    platformStationId,
    partnerOrgId,
    billYearMonth,
  }: Pick<Terms, 'platformStationId' | 'partnerOrgId' | 'billYearMonth'>,
): Promise<Warning[]> {
  const roof = (await readRoofs(db, [platformStationId])).get(platformStationId);
  return roof === undefined ? [] : listRecoveryWarnings(roof, { partnerOrgId, month: billYearMonth });
}

/** An offset only moves the money within the account. */
async function leavesOwnerShort(tx: Transaction, terms: Terms): Promise<boolean> {
  const { platformStationId, partnerOrgId, billYearMonth: month } = terms;
  const roof = (await readRoofs(tx, [platformStationId])).get(platformStationId);
  const openItems =
    roof === undefined ? [] : calculateAccounts(roof).accounts.flatMap((one) => one.openItems);
  const owedBack = openItems.filter(
    (one) => one.reason === 'BILL_OVERPAID' && isSameMonth(one, { partnerOrgId, month }),
  );
  // The same money may have come back under another month already.
  const short = openItems.filter(
    ({ reason, ownerId }) =>
      terms.kind === 'REFUNDED' && reason === 'NOT_PROPOSED' && ownerId === owedBack[0]?.ownerId,
  );
  return short.length > 0 || amount(terms.amount).plus(totalOf(owedBack)).greaterThan(0);
}

function requirePending({ status }: StoredSettlement): void {
  if (status === 'PENDING') return;
  const { en, zh } = SETTLEMENT_STATUS_WORDS[status];
  throw refuse('SETTLEMENT_DECIDED', {
    en: `This settlement is already ${en.toLowerCase()}.`,
    zh: `此项处理${zh}，不能再操作。`,
  });
}

function requireSeen(warnings: readonly OffsetWarning[], seen: readonly OffsetWarning[]): void {
  const words = warnings.filter((one) => !seen.includes(one)).map((one) => OFFSET_WARNING_WORDS[one]);
  if (words.length === 0) return;
  const detail = {
    en: `The settlement has warnings that you have not accepted. ${words.map(({ en }) => en).join('. ')}.`,
    zh: `此项处理有您尚未确认的提醒。${words.map(({ zh }) => zh).join('。')}。`,
  };
  throw unconfirmed('NEW_WARNINGS', detail, { acceptedWarnings: warnings }, { warnings });
}

async function audit(
  tx: Transaction,
  id: string,
  action: 'OVERPAYMENT_SETTLE' | 'OVERPAYMENT_UNDO' | 'OVERPAYMENT_APPROVE' | 'OVERPAYMENT_REJECT',
  actor: string,
  reason: string | null,
): Promise<StoredSettlement> {
  const settlement = await getSettlement(tx, id);
  const {
    partnerBillId: target,
    kind: settledAs,
    amount,
    offsetMonth,
    warnings: offsetWarnings,
  } = settlement;
  const undoing = settlement.undoesSettlementId === null ? {} : { undoing: true };
  const after = { settlementId: id, settledAs, amount, offsetMonth, offsetWarnings, ...undoing };
  await recordOperation(tx, { actor, action, target, before: null, after, reason });
  return settlement;
}

async function lockSettlement(tx: Transaction, id: string): Promise<StoredSettlement> {
  await lockStation(tx, await getSettlement(tx, id));
  return getSettlement(tx, id);
}

function lockStation(tx: Transaction, of: { readonly platformStationId: string }): Promise<void> {
  return lockGuards(tx, [{ key: platformStationGuard(of.platformStationId) }]);
}

async function getSettlement(tx: Transaction, id: string): Promise<StoredSettlement> {
  const settlement = await findSettlement(tx, id);
  if (settlement === null) throw noSuchSettlement(id);
  return settlement;
}

export function noSuchSettlement(id: string): RefusedError {
  return new RefusedError('not-found', 'NO_SUCH_SETTLEMENT', {
    en: `There is no settlement ${id.slice(0, 40)}.`,
    zh: `多付处理 ${id.slice(0, 40)} 不存在。`,
  });
}

export function noSuchSettlingBill(id: string): RefusedError {
  return new RefusedError('not-found', 'NO_SUCH_BILL', {
    en: `There is no partner bill ${id.slice(0, 40)} at one of our stations.`,
    zh: `我方电站下没有合作方账单 ${id.slice(0, 40)}。`,
  });
}
