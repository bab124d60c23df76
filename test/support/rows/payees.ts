/** Gives stations approved payees and project companies paying accounts, through the product's own actions. */
import { createSecretKey } from 'node:crypto';
import { approveVersions, lockVersions } from '../../../src/actions/payees/decide-accounts.ts';
import { enterAccounts } from '../../../src/actions/payees/enter-accounts.ts';
import { FIRST_BILL_MONTH } from '../../../src/domain/month.ts';
import {
  ACCOUNT_WARNINGS,
  type AccountDetails,
  type AccountKind,
} from '../../../src/domain/payees/bank-account.ts';
import type { SecretKey } from '../../../src/store/secret-box.ts';
import type { Store } from '../../../src/store/store.ts';
import { cardNo } from './card-no.ts';

const KEY = Buffer.alloc(32, 'key of the tests');
/** The keys of the tests' stores and systems, unless a test gives them others. */
export const TEST_KEYS: readonly [SecretKey] = [{ name: 'test', key: createSecretKey(KEY) }];
/** The same key, as the value of `ROOFTALLY_SECRET_KEYS`. */
export const TEST_KEYS_SETTING = `test:${KEY.toString('base64')}`;

export interface GivenAccount extends AccountDetails {
  /** The id of the version. */
  readonly id: string;
  readonly subjectId: string;
}

interface Choices extends Partial<AccountDetails> {
  /** Names the owner. Default: the first month, and so the first owner. */
  readonly fromMonth?: string;
  /** The versions are entered, but not approved. */
  readonly isWaiting?: true;
}

export { cardNo };

let lastSerial = 500_000_000;

/** Each station gets a new number, unless `choices` has one. */
export function givePayees(
  store: Store,
  platformStationIds: readonly string[],
  choices: Choices = {},
): Promise<GivenAccount[]> {
  return give(store, 'PAYEE', platformStationIds, {
    holder: '杨桂英',
    fromMonth: FIRST_BILL_MONTH,
    ...choices,
  });
}

export function givePayingAccounts(
  store: Store,
  projectCompanyIds: readonly string[],
  choices: Omit<Choices, 'fromMonth'> = {},
): Promise<GivenAccount[]> {
  return give(store, 'PAYING', [...new Set(projectCompanyIds)], { holder: '晴耕项目公司', ...choices });
}

async function give(
  store: Store,
  kind: AccountKind,
  subjectIds: readonly string[],
  { isWaiting, ...choices }: Choices & { readonly holder: string },
): Promise<GivenAccount[]> {
  const entries = subjectIds.map((subjectId) => ({
    subjectId,
    accountNo: cardNo(++lastSerial),
    bankName: '中国邮政储蓄银行',
    bankCode: null,
    fromMonth: null,
    ...choices,
  }));
  return store.transaction('give bank accounts', async (tx) => {
    const ends = await enterAccounts(tx, kind, entries, { actor: '录入员', reason: null });
    const ids = ends.map((end) => {
      if (end.outcome === 'REFUSED') throw new Error(end.refusal.message.en);
      return end.id;
    });
    const approval = { actor: '复核员', reason: null, acceptedWarnings: ACCOUNT_WARNINGS };
    if (!isWaiting) await approveVersions(tx, await lockVersions(tx, ids), approval);
    return entries.map((entry, at) => ({ ...entry, id: ids[at]! }));
  });
}
