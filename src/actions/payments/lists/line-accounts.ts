/** The bank accounts of a payment list's lines. They are the versions that the order has kept, which never change (PYT-6). */
import { maskedAccount } from '../../../domain/masked.ts';
import { openNumberToPay } from '../../../store/payees/account-numbers.ts';
import {
  type KeptAccount,
  readKeptAccountIds,
  readKeptAccounts,
} from '../../../store/payments/orders/kept-accounts.ts';
import type { Store } from '../../../store/store.ts';
import type { ListToSend } from './download-payment-list.ts';

type LineAccount = Pick<KeptAccount, 'holder' | 'bankName' | 'bankCode'> & { readonly accountNo: string };
type LineAccounts = Readonly<Record<'payee' | 'payingAccount', LineAccount | null>>;

const NO_ACCOUNTS: LineAccounts = { payee: null, payingAccount: null };

/** @returns in the order of the lines */
export async function readLineAccounts(
  store: Store,
  { numbers }: ListToSend,
  lines: readonly { readonly orderBillId: string }[],
): Promise<LineAccounts[]> {
  if (numbers === null) return lines.map(() => NO_ACCOUNTS);
  const ids = await readKeptAccountIds(
    store,
    lines.map((line) => line.orderBillId),
  );
  const accounts = await readKeptAccounts(store, [...ids.values()]);
  const show = (kept: KeptAccount): LineAccount => ({
    holder: kept.holder,
    accountNo: numbers === 'WHOLE' ? openNumberToPay(store.secretKeys, kept) : maskedAccount(kept.lastFour),
    bankName: kept.bankName,
    bankCode: kept.bankCode,
  });
  return lines.map(({ orderBillId }) => {
    const payee = accounts.get(ids.get(orderBillId)?.payeeId ?? null);
    const paying = accounts.get(ids.get(orderBillId)?.payingAccountId ?? null);
    // The partner may have lost the term while the version was being built.
    if (payee === undefined || paying === undefined) return NO_ACCOUNTS;
    return { payee: show(payee), payingAccount: show(paying) };
  });
}
