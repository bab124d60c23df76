/** Loads everything that a bulk approval of bank accounts must show, and sends the approval (PYE-7, PYE-11). */

import { inSteps } from '../../../src/domain/in-steps.ts';
import { APPROVED_TOGETHER_MAX, hasEntered } from '../../../src/domain/payees/bank-account.ts';
import {
  type AccountWarning,
  approveBankAccounts,
  type BankAccount,
  type ListBankAccountsData,
  type ListBankAccountsResponse,
  listBankAccounts,
  type OwnerPhone,
  revealAccountNumber,
  revealPayeePhones,
} from '../api/client.ts';
import { optionalReason } from '../api/optional-reason.ts';

type Filters = ListBankAccountsData['query'];

const LISTED_MAX = 5_000;

export interface ApprovalScope {
  readonly filters: Filters;
  readonly userName: string;
  /** Given if a whole import is approved. Every account with one of these warnings is listed, even beyond the limit. */
  readonly importWarnings: readonly AccountWarning[] | undefined;
}

export interface WaitingAccounts {
  /** Paying accounts come first, and then the accounts with warnings. */
  readonly accounts: BankAccount[];
  readonly hasMore: boolean;
  readonly numbers: ReadonlyMap<string, string>;
  readonly phones: OwnerPhone[];
}

export function mayApprove(account: BankAccount, userName: string): boolean {
  return !account.isOwnerUnclear && !hasEntered(account, userName);
}

export async function loadWaitingAccounts(
  { filters, userName, importWarnings }: ApprovalScope,
  onProgress: (loaded: number) => void,
): Promise<WaitingAccounts> {
  const byId = new Map<string, BankAccount>();
  /** @returns whether further accounts wait */
  async function load(narrowed: Filters, max: number): Promise<boolean> {
    let query: Filters = { ...narrowed, status: 'WAITING', limit: APPROVED_TOGETHER_MAX };
    while (byId.size < max) {
      const { items, nextCursor }: ListBankAccountsResponse = (
        await listBankAccounts({ query, throwOnError: true })
      ).data;
      for (const one of items) if (mayApprove(one, userName)) byId.set(one.id, one);
      onProgress(byId.size);
      if (nextCursor === null) return false;
      query = { ...query, cursor: nextCursor };
    }
    return true;
  }
  const hasMore = await load(filters, LISTED_MAX);
  if (hasMore) for (const warning of importWarnings ?? []) await load({ ...filters, warning }, Infinity);
  const rank = ({ kind, warnings }: BankAccount) => (kind === 'PAYING' ? 0 : warnings.length > 0 ? 1 : 2);
  const accounts = [...byId.values()].sort((one, other) => rank(one) - rank(other));
  return {
    accounts,
    hasMore,
    numbers: await revealNumbers(accounts),
    phones: await revealPhones(accounts, hasMore && importWarnings ? filters?.importId : undefined),
  };
}

/** @returns how many were approved */
export async function approveListed(
  accounts: readonly BankAccount[],
  reason: string,
  onProgress: (approved: number) => void,
): Promise<number> {
  let approved = 0;
  for (const some of inSteps(accounts, APPROVED_TOGETHER_MAX)) {
    const versions = some.map(({ id, warnings }) => ({ id, acceptedWarnings: warnings }));
    const body = { versions, ...optionalReason(reason) };
    approved += (await approveBankAccounts({ body, throwOnError: true })).data.approved;
    onProgress(approved);
  }
  return approved;
}

/** Only the payees of a file are approved without a look at each whole number (PYE-9). */
async function revealNumbers(accounts: readonly BankAccount[]): Promise<Map<string, string>> {
  const numbers = new Map<string, string>();
  for (const { id } of accounts.filter(({ kind, importId }) => kind === 'PAYING' || importId === null))
    numbers.set(
      id,
      (await revealAccountNumber({ path: { id }, body: {}, throwOnError: true })).data.accountNo,
    );
  return numbers;
}

/** @param importId adds the changed phone numbers of the import's accounts that are not listed */
async function revealPhones(
  accounts: readonly BankAccount[],
  importId: string | undefined,
): Promise<OwnerPhone[]> {
  const phones: OwnerPhone[] = [];
  for (const some of inSteps(accounts, APPROVED_TOGETHER_MAX)) {
    const body = { accountIds: some.map(({ id }) => id) };
    phones.push(...(await revealPayeePhones({ body, throwOnError: true })).data.phones);
  }
  if (importId === undefined) return phones;
  const listed = new Set(phones.map(({ accountId }) => accountId));
  const { data } = await revealPayeePhones({ body: { importId }, throwOnError: true });
  return [...phones, ...data.phones.filter(({ accountId }) => !listed.has(accountId))];
}
