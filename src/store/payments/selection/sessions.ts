/**
 * Reads a selection session: a clerk's selection of bills for a payment order. To change a session, lock it:
 * `tx.lock(SelectionSession, id)`.
 */

import { reviseKey } from '../../../domain/payments/orders/payment-submit.ts';
import type { Db } from '../../db.ts';
import { type SelectionSession, SelectionSessionTable } from '../../entities/selection.ts';
import { alias, pick, sql } from '../../statement.ts';

/** A session as it was read, without a lock. */
export type SessionRow = Readonly<
  Pick<
    SelectionSession,
    | 'id'
    | 'partnerOrgId'
    | 'mode'
    | 'status'
    | 'targetPaymentOrderId'
    | 'creatorUserId'
    | 'months'
    | 'projectCompanyIds'
    | 'activeSubmitId'
    | 'invalidatedFlag'
    | 'invalidatedReason'
    | 'stateVersion'
  >
>;

const s = alias(SelectionSessionTable, 's');

export async function findSession(db: Db, id: string): Promise<SessionRow | null> {
  return db.maybeOne(
    sql`SELECT ${pick(s, 'id', 'partnerOrgId', 'mode', 'status', 'targetPaymentOrderId', 'creatorUserId', 'months')},
               ${pick(s, 'projectCompanyIds', 'activeSubmitId', 'invalidatedFlag', 'invalidatedReason', 'stateVersion')}
          FROM ${s} WHERE ${s.id} = ${id}`,
  );
}

/** The session that revises the order, from its opening until its locks are active. Null if there is none (PAY-1). */
export async function findOpenRevision(db: Db, orderId: string): Promise<string | null> {
  const found = await db.maybeOne(
    sql`SELECT ${pick(s, 'id')} FROM ${s} WHERE ${s.activeReviseKey} = ${reviseKey(orderId)}`,
  );
  return found?.id ?? null;
}
