/** Statements on the payment list that marks an order as sent to the bank, and on its withdrawal (LST-3, LST-4). */

import { BEFORE_FIRST_ID } from '../../../domain/ids.ts';
import { LIST_FILE_VERSION } from '../../../domain/payments/lists/transfer.ts';
import type { Language } from '../../../domain/text.ts';
import type { Db } from '../../db.ts';
import { PaymentOrderVersionTable } from '../../entities/payment.ts';
import { PaymentList, PaymentListWithdrawal } from '../../entities/payment-list.ts';
import {
  alias,
  assign,
  insertInto,
  type Picked,
  pick,
  type RowOf,
  type Statement,
  sql,
} from '../../statement.ts';
import type { OrderRow } from '../orders/payment-orders.ts';

const list = alias(PaymentList, 'list');
const version = alias(PaymentOrderVersionTable, 'v');
const withdrawal = alias(PaymentListWithdrawal, 'w');

const LIST_COLUMNS = pick(
  list,
  'paymentOrderVersionId',
  'language',
  'lastStationId',
  'lastYearMonth',
  'hasAccounts',
  'fileVersion',
  'madeBy',
  'createTime',
  'finishTime',
);

export type ListCursor = Picked<typeof list, 'lastStationId' | 'lastYearMonth'>;
export const LIST_START: ListCursor = { lastStationId: BEFORE_FIRST_ID, lastYearMonth: '' };
export type Withdrawal = Picked<typeof withdrawal, 'statedBy' | 'reason' | 'createTime'>;
export type PaymentListRow = RowOf<typeof LIST_COLUMNS> & { readonly withdrawals: readonly Withdrawal[] };

/** The list of the order's published version. A list of an earlier version was withdrawn before the revision. */
export async function findPaymentList(
  db: Db,
  order: Pick<OrderRow, 'id' | 'currentPublishVersion'>,
): Promise<PaymentListRow | null> {
  const published = sql`(SELECT ${version.id} FROM ${version}
    WHERE ${version.paymentOrderId} = ${order.id} AND ${version.targetDataVersion} = ${order.currentPublishVersion})`;
  return findPaymentListOfVersion(db, published);
}

export async function findPaymentListOfVersion(
  db: Db,
  versionId: string | Statement,
): Promise<PaymentListRow | null> {
  const found = await db.maybeOne(
    sql`SELECT ${LIST_COLUMNS} FROM ${list} WHERE ${list.paymentOrderVersionId} = ${versionId}`,
  );
  if (found === null) return null;
  const withdrawals = await db.many(
    sql`SELECT ${pick(withdrawal, 'statedBy', 'reason', 'createTime')} FROM ${withdrawal}
         WHERE ${withdrawal.paymentOrderVersionId} = ${found.paymentOrderVersionId} ORDER BY ${withdrawal.createTime}`,
  );
  return { ...found, withdrawals };
}

export async function hasPaymentList(db: Db, versionIds: readonly string[]): Promise<boolean> {
  if (versionIds.length === 0) return false;
  const found = await db.maybeOne(
    sql`SELECT ${pick(list, 'paymentOrderVersionId')} FROM ${list}
         WHERE ${list.paymentOrderVersionId} IN (${versionIds}) LIMIT 1`,
  );
  return found !== null;
}

export async function insertPaymentList(
  db: Db,
  row: ListCursor & {
    readonly paymentOrderVersionId: string;
    readonly paymentOrderId: string;
    readonly language: Language;
    readonly madeBy: string;
  },
): Promise<void> {
  await db.changeExactly(
    1,
    'beginning a payment list',
    insertInto(PaymentList, { ...row, fileVersion: LIST_FILE_VERSION }),
  );
}

export async function markHasAccounts(db: Db, versionId: string): Promise<void> {
  await db.changeExactly(
    1,
    'adding accounts to a payment list',
    sql`UPDATE ${list} SET ${list.hasAccounts} = 1 WHERE ${list.paymentOrderVersionId} = ${versionId}`,
  );
}

export async function advanceIfUnfinished(
  db: Db,
  versionId: string,
  { lastStationId, lastYearMonth }: ListCursor,
  isFinished: boolean,
): Promise<void> {
  await db.changeExactly(
    1,
    'advancing a payment list',
    sql`UPDATE ${list} SET ${assign(list, { lastStationId, lastYearMonth, finishTime: isFinished ? sql`NOW(3)` : null })}
         WHERE ${list.paymentOrderVersionId} = ${versionId} AND ${list.finishTime} IS NULL`,
  );
}

export async function insertWithdrawal(
  db: Db,
  paymentOrderVersionId: string,
  { statedBy, reason }: Omit<Withdrawal, 'createTime'>,
): Promise<void> {
  await db.changeExactly(
    1,
    'withdrawing a payment list',
    insertInto(PaymentListWithdrawal, { paymentOrderVersionId, statedBy, reason }),
  );
}
