/** Reads the bank accounts that the bills of an order have kept, and compares them with those in force (PYT-3 to PYT-5). */
import type { AccountChange, AccountNotice } from '../../../domain/payments/account-gaps.ts';
import type { Db } from '../../db.ts';
import { BankAccount } from '../../entities/bank-account.ts';
import { BillLock, OrderBill } from '../../entities/payment.ts';
import { OrderBillNames } from '../../entities/payment-list.ts';
import { payeeIdOf, payingAccountIdOf } from '../../payees/in-force.ts';
import { AS, alias, assign, pick, type RowOf, sql } from '../../statement.ts';
import { ownerIdOf } from '../../stations/periods.ts';
import { companyIdAt, gapOfAccounts, paysToPayees } from '../selection/account-gaps.ts';
import { joinKeptNames, keptNames } from './order-bill-names.ts';

const account = alias(BankAccount, 'account');
const bill = alias(OrderBill, 'o');
const formerNames = alias(OrderBillNames, 'former_names');
const lock = alias(BillLock, 'l');
const names = alias(OrderBillNames, 'names');

const PLACE = { partner: bill.partnerOrgId, station: bill.platformStationId, month: bill.billYearMonth };

/** Kept accounts bind even if the partner has lost the term since. Otherwise an admin alone could get past a hold. */
const CHANGE = sql`CASE
  WHEN ${keptNames.payeeId} IS NULL THEN IF(${paysToPayees(bill.partnerOrgId)}, 'ACCOUNTS_NOT_KEPT', NULL)
  WHEN ${keptNames.ownerId} <> ${ownerIdOf(PLACE.station, PLACE.month)} THEN 'OWNER_CHANGED'
  WHEN NOT (${keptNames.projectCompanyId} <=> ${companyIdAt(PLACE)}) THEN 'COMPANY_CHANGED'
  ELSE COALESCE(${gapOfAccounts(PLACE)}, CASE
    WHEN NOT (${keptNames.payeeId} <=> ${payeeIdOf(PLACE.station, PLACE.month)}) THEN 'PAYEE_REPLACED'
    WHEN NOT (${keptNames.payingAccountId} <=> ${payingAccountIdOf(keptNames.projectCompanyId)})
      THEN 'PAYING_ACCOUNT_REPLACED' END) END`;

/** @returns by order bill; a bill whose accounts may be used has no entry */
export async function findAccountChanges(
  db: Db,
  orderBillIds: readonly string[],
): Promise<Map<string, AccountChange>> {
  if (orderBillIds.length === 0) return new Map();
  const rows = await db.many<{ id: string; accountChange: AccountChange | null }>(
    sql`SELECT ${pick(bill, 'id')}, ${CHANGE} ${AS.textOrNull('accountChange')}
          FROM ${bill.by('PRIMARY')} ${joinKeptNames(bill.id)} WHERE ${bill.id} IN (${orderBillIds})`,
  );
  return new Map(rows.flatMap(({ id, accountChange }) => (accountChange ? [[id, accountChange]] : [])));
}

/** Stores why bills were left off the payment list. The accounts in force may change again later. */
export async function storeAccountChanges(
  db: Db,
  bills: readonly { readonly orderBillId: string; readonly change: AccountChange | null }[],
): Promise<void> {
  for (const [change, same] of Map.groupBy(bills, (one) => one.change))
    if (change !== null)
      // Not counted: a bill that an earlier release has built may have no row.
      await db.change(
        sql`UPDATE ${names} SET ${assign(names, { accountNotice: change })}
             WHERE ${names.orderBillId} IN (${same.map((one) => one.orderBillId)})`,
      );
}

/**
 * Marks the bills that a revision has taken over with other accounts, or without any.
 * @param lockIds the locks that the published version still holds for them
 */
export async function markChangedInRevision(
  db: Db,
  versionId: string,
  lockIds: readonly string[],
): Promise<void> {
  if (lockIds.length === 0) return;
  await db.change(
    sql`UPDATE ${lock.by('PRIMARY')}
          STRAIGHT_JOIN ${formerNames.by('PRIMARY')} ON ${formerNames.orderBillId} = ${lock.orderBillId}
           AND ${formerNames.payeeId} IS NOT NULL
          STRAIGHT_JOIN ${bill.by('uk_order_bill')} ON ${bill.paymentOrderVersionId} = ${versionId}
           AND ${bill.platformStationId} = ${lock.platformStationId} AND ${bill.billYearMonth} = ${lock.billYearMonth}
          STRAIGHT_JOIN ${names.by('PRIMARY')} ON ${names.orderBillId} = ${bill.id}
           SET ${assign(names, { accountNotice: 'CHANGED_IN_REVISION' })}
         WHERE ${lock.id} IN (${lockIds})
           AND NOT (${names.payeeId} <=> ${formerNames.payeeId}
                    AND ${names.payingAccountId} <=> ${formerNames.payingAccountId})`,
  );
}

/** The stored notices of a version. Only the index entries of bills with a notice are read. */
export async function countAccountNotices(db: Db, versionId: string | null) {
  if (versionId === null) return [];
  const rows = await db.many<{ accountNotice: AccountNotice; bills: string }>(
    sql`SELECT ${pick(names, 'accountNotice')}, COUNT(*) ${AS.text('bills')}
          FROM ${names.by('idx_order_bill_names_notice')}
         WHERE ${names.paymentOrderVersionId} = ${versionId} AND ${names.accountNotice} IS NOT NULL
         GROUP BY ${names.accountNotice} ORDER BY ${names.accountNotice}`,
  );
  return rows.map(({ accountNotice, bills }) => ({ accountNotice, bills: Number(bills) }));
}

const ACCOUNT_COLUMNS = pick(
  account,
  'id',
  'holder',
  'bankName',
  'bankCode',
  'lastFour',
  'sealedNumber',
  'fingerprint',
  'status',
);
export type KeptAccount = RowOf<typeof ACCOUNT_COLUMNS>;

export interface KeptAccountIds {
  readonly payeeId: string | null;
  readonly payingAccountId: string | null;
}

/** @returns the versions that these bills have kept, by their ids */
export async function readKeptAccounts(
  db: Db,
  bills: readonly KeptAccountIds[],
): Promise<Map<string | null, KeptAccount>> {
  const ids = new Set(bills.flatMap((one) => [one.payeeId ?? [], one.payingAccountId ?? []].flat()));
  if (ids.size === 0) return new Map();
  const rows = await db.many(
    sql`SELECT ${ACCOUNT_COLUMNS} FROM ${account} WHERE ${account.id} IN (${[...ids]})`,
  );
  return new Map(rows.map((row) => [row.id, row]));
}

/** @returns by order bill; a bill that has kept no accounts has no entry */
export async function readKeptAccountIds(
  db: Db,
  orderBillIds: readonly string[],
): Promise<Map<string, KeptAccountIds>> {
  if (orderBillIds.length === 0) return new Map();
  const rows = await db.many(
    sql`SELECT ${pick(names, 'orderBillId', 'payeeId', 'payingAccountId')} FROM ${names}
         WHERE ${names.orderBillId} IN (${orderBillIds}) AND ${names.payeeId} IS NOT NULL`,
  );
  return new Map(rows.map((row) => [row.orderBillId, row]));
}
