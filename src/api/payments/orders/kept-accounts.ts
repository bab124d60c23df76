/** The bank accounts that the bills of an order have kept, as pages and exports show them (PYT-3). */
import { z } from 'zod';
import { ACCOUNT_STATUSES } from '../../../domain/payees/bank-account.ts';
import { ACCOUNT_NOTICES } from '../../../domain/payments/account-gaps.ts';
import { isLiveLockStatus } from '../../../domain/payments/locks/lock-status.ts';
import type { Db } from '../../../store/db.ts';
import { findPartner } from '../../../store/partners/partners.ts';
import { findAccountChanges, readKeptAccounts } from '../../../store/payments/orders/kept-accounts.ts';
import type { ListedOrderBill } from '../../../store/payments/orders/order-bill-lists.ts';
import { id, namedSchema, text } from '../../fields.ts';
import { column } from '../../headings.ts';
import type { Answer } from '../../route.ts';

const keptAccount = namedSchema(
  'KeptAccount',
  z.strictObject({
    id,
    holder: text,
    bankName: text,
    lastFour: text,
    status: z.enum(ACCOUNT_STATUSES).meta({ description: 'The present status of this version.' }),
  }),
);

export const accountNotice = namedSchema('AccountNotice', z.enum(ACCOUNT_NOTICES));

export const keptAccountFields = {
  payee: keptAccount
    .nullable()
    .meta({ description: 'Null: the partner did not have the term `paysToPayees`.' }),
  payingAccount: keptAccount.nullable(),
  accountNotice: accountNotice.nullable().meta({
    description:
      'Why the accounts of a locked bill may not be used, or why the bill was left off the payment list. CHANGED_IN_REVISION does not stop the payment.',
  }),
};

export const KEPT_ACCOUNT_COLUMNS = [
  column('payee.holder', 'Payee', '收款户名'),
  column('payee.bankName', 'Payee’s bank', '收款开户行'),
  column('payee.lastFour', 'Payee’s account ends with', '收款账号后四位'),
  column('payingAccount.holder', 'Payer', '付款户名'),
  column('payingAccount.bankName', 'Payer’s bank', '付款开户行'),
  column('payingAccount.lastFour', 'Paying account ends with', '付款账号后四位'),
  column('accountNotice', 'About the accounts', '账户提示'),
];

export type KeptAccountFields = Answer<z.ZodObject<typeof keptAccountFields>>;

/** Locked bills are compared with the accounts in force, so that a clerk sees a change before making the list. */
export async function readKeptAccountFields(
  db: Db,
  partnerOrgId: string,
  bills: readonly ListedOrderBill[],
): Promise<(bill: ListedOrderBill) => KeptAccountFields> {
  const accounts = await readKeptAccounts(db, bills);
  const hasTerm = (await findPartner(db, partnerOrgId))?.paysToPayees === true;
  const compared = bills.filter(
    (bill) =>
      isLiveLockStatus(bill.lockStatus) && (bill.payeeId !== null || (hasTerm && bill.reference === null)),
  );
  const changes = await findAccountChanges(
    db,
    compared.map((bill) => bill.orderBillId),
  );
  const shown = (accountId: string | null) => {
    const account = accounts.get(accountId);
    if (account === undefined) return null;
    const { id, holder, bankName, lastFour, status } = account;
    return { id, holder, bankName, lastFour, status };
  };
  return (bill) => ({
    payee: shown(bill.payeeId),
    payingAccount: shown(bill.payingAccountId),
    accountNotice: changes.get(bill.orderBillId) ?? bill.accountNotice,
  });
}
