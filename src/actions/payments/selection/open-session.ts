/**
 * Opens a selection session for one partner (PAY-1). With mode REVISE, it changes an existing order: only the order's
 * creator can do this, and only in one session at a time.
 */

import { reviseKey, type SessionMode } from '../../../domain/payments/orders/payment-submit.ts';
import { RefusedError } from '../../../errors/errors.ts';
import { recordOperation } from '../../../store/audit/operation-audit.ts';
import { hitsUniqueKey } from '../../../store/duplicate-key.ts';
import { SelectionSession } from '../../../store/entities/selection.ts';
import { readOrderNo } from '../../../store/installation/short-numbers.ts';
import { findPartner } from '../../../store/partners/partners.ts';
import { lockOrder } from '../../../store/payments/orders/payment-orders.ts';
import type { Store } from '../../../store/store.ts';
import type { Transaction } from '../../../store/transaction.ts';
import { createSnapshots } from '../../ledger/create-snapshots.ts';
import { noSuchPartner } from '../../ledger/refusals.ts';
import { requireNotAtBank } from '../lists/sent-to-bank.ts';
import { noSuchOrder, refuse, requireOpenOrder } from '../refusals.ts';

export interface OpenSession {
  readonly mode: SessionMode;
  readonly partnerOrgId: string;
  readonly months: readonly string[];
  /** Only bills of these project companies can be selected. Default: of all. */
  readonly projectCompanyIds?: readonly string[] | undefined;
  readonly creatorUserId: string;
  /** The order to change; null for mode NEW. */
  readonly paymentOrderId: string | null;
}

export interface OpenedSession {
  readonly sessionId: string;
  /** For how many stations missing snapshots were requested. */
  readonly snapshotStations: number;
}

/**
 * @throws RefusedError `REVISE_LIVE`, `ORDER_NOT_PUBLISHED`, `NOT_THE_CREATOR`, `SENT_TO_BANK`,
 * `REVISE_NAMES_COMPANIES`
 */
export async function openSession(
  store: Store,
  requested: OpenSession,
  actor: string,
): Promise<OpenedSession> {
  const { partnerOrgId, months } = requested;
  if (requested.mode === 'REVISE' && requested.projectCompanyIds !== undefined) throw unexpectedCompanies();
  // The snapshots are requested first. If this fails, no session is left that would keep the order from being revised.
  const snapshotStations = await createSnapshots(store, { partnerOrgId, months, source: 'PAYMENT_SESSION' });
  const sessionId = await store.transaction('open session', async (tx) => {
    const id = await insertSession(tx, requested, actor);
    await recordOperation(tx, {
      actor,
      action: 'PAYMENT_SESSION_OPEN',
      target: id,
      before: null,
      after: requested,
      reason: null,
    });
    return id;
  });
  return { sessionId, snapshotStations };
}

function unexpectedCompanies(): RefusedError {
  return new RefusedError('invalid', 'REVISE_NAMES_COMPANIES', {
    en: 'A revision shows all bills of its order, and cannot be limited to project companies. Leave projectCompanyIds out.',
    zh: '修改付款单时会显示其全部账单，不能限定项目公司。请不要填写 projectCompanyIds。',
  });
}

async function insertSession(tx: Transaction, requested: OpenSession, actor: string): Promise<string> {
  const { mode, partnerOrgId, months, projectCompanyIds = null, creatorUserId, paymentOrderId } = requested;
  if ((await findPartner(tx, partnerOrgId)) === null) throw noSuchPartner(partnerOrgId);
  if (mode === 'REVISE') await requireRevisable(tx, requested, actor);
  else if (paymentOrderId !== null) throw unexpectedOrder(await readOrderNo(tx, paymentOrderId));
  // Both columns are unique, and are cleared when the session ends. So the insert of a second revision fails.
  const activeReviseKey = mode === 'REVISE' ? reviseKey(paymentOrderId!) : null;
  const activeScopeKey = activeReviseKey === null ? null : `${partnerOrgId}:${activeReviseKey}`;
  const keys = { activeReviseKey, activeScopeKey };
  const session = {
    partnerOrgId,
    mode,
    months,
    projectCompanyIds,
    creatorUserId,
    targetPaymentOrderId: paymentOrderId,
  };
  let id = '';
  const isAlreadyBeingRevised = await hitsUniqueKey(async () => {
    ({ id } = await tx.add(SelectionSession, { ...session, ...keys, status: 'SELECTING' }));
  });
  if (!isAlreadyBeingRevised) return id;
  const orderNo = await readOrderNo(tx, paymentOrderId!);
  throw refuse('REVISE_LIVE', {
    en: `Payment order ${orderNo} is already being revised in another session.`,
    zh: `付款单 ${orderNo} 已在修改中。`,
  });
}

function unexpectedOrder(orderNo: string): RefusedError {
  const detail = {
    en: `A session with mode NEW creates a new order. To change order ${orderNo}, use mode REVISE.`,
    zh: `模式 NEW 会新建付款单。如需修改付款单 ${orderNo}，请使用模式 REVISE。`,
  };
  return new RefusedError('invalid', 'NEW_NAMES_AN_ORDER', detail);
}

async function requireRevisable(tx: Transaction, requested: OpenSession, actor: string): Promise<void> {
  const { paymentOrderId, partnerOrgId, creatorUserId } = requested;
  if (paymentOrderId === null)
    throw new RefusedError('invalid', 'NO_ORDER_NAMED', {
      en: 'Mode REVISE requires the paymentOrderId of the order to change.',
      zh: '模式 REVISE 必须提供要修改的 paymentOrderId。',
    });
  const order = await lockOrder(tx, paymentOrderId);
  if (order === null || order.partnerOrgId !== partnerOrgId) throw noSuchOrder(paymentOrderId);
  requireOpenOrder(order);
  if (order.currentPublishVersion === null)
    throw refuse('ORDER_NOT_PUBLISHED', {
      en: `Payment order ${order.orderNo} has no published version to revise.`,
      zh: `付款单 ${order.orderNo} 没有已发布的版本可修改。`,
    });
  if (order.createUserId !== creatorUserId)
    throw refuse('NOT_THE_CREATOR', {
      en: `Only ${order.createUserId}, who created payment order ${order.orderNo}, can revise it.`,
      zh: `付款单 ${order.orderNo} 只能由创建人 ${order.createUserId} 修改。`,
    });
  await requireNotAtBank(tx, order, actor);
}
