/** A payee in the row of a file: its columns, its check, and how it is written. Two kinds of import share this (PYE-4). */

import type { RowRefusal, ShownChanges } from '../../domain/imports/import.ts';
import { maskedAccount } from '../../domain/masked.ts';
import {
  DIGITS_LOST,
  faultsOfDetails,
  looksRounded,
  readDetails,
} from '../../domain/payees/account-checks.ts';
import type { AccountDetails, AccountKind } from '../../domain/payees/bank-account.ts';
import { fault } from '../../domain/stations/naming-faults.ts';
import type { WrittenCard } from '../../domain/stations/roof.ts';
import type { TableColumns, TableRow } from '../../files/table.ts';
import { findImport } from '../../store/imports/imports.ts';
import { fingerprintOf, openNumber, sealNumber } from '../../store/payees/account-numbers.ts';
import type { StoredVersion } from '../../store/payees/versions.ts';
import { firstKeyOf } from '../../store/secret-box.ts';
import type { Store } from '../../store/store.ts';
import type { Transaction } from '../../store/transaction.ts';
import type { ImportContext, RowEnd } from '../imports/import-kind.ts';
import { enterAccounts, type Judged } from './enter-accounts.ts';

/** The headings are those of the exported list. None of them means anything else in a file of stations. */
export const PAYEE_COLUMNS = {
  holder: {
    kind: 'text',
    heading: { en: 'Holder', zh: '收款户名' },
    otherHeadings: [
      '收款人',
      '收款人姓名',
      '收款方户名',
      '开户名',
      '账户名',
      '持卡人',
      'Account holder',
      'Payee',
    ],
  },
  accountNo: {
    kind: 'code',
    heading: { en: 'Account number', zh: '收款账号' },
    otherHeadings: ['银行账号', '银行卡号', '收款卡号', '收款方账号', 'Card number'],
    isSecret: true,
  },
  bankName: {
    kind: 'text',
    heading: { en: 'Bank', zh: '开户行' },
    otherHeadings: ['开户银行', '收款银行', '开户行名称', '银行名称', 'Bank name'],
  },
  bankCode: {
    kind: 'code',
    heading: { en: 'Bank code', zh: '联行号' },
    otherHeadings: ['联行行号', '开户行行号', '大额行号'],
  },
  province: { kind: 'text', heading: { en: 'Bank’s province', zh: '开户省份' }, otherHeadings: ['开户省'] },
  city: { kind: 'text', heading: { en: 'Bank’s city', zh: '开户城市' }, otherHeadings: ['开户市'] },
  payeeFromMonth: { kind: 'month', heading: { en: 'Payee from', zh: '收款起始账期' } },
} as const satisfies TableColumns;

export const PAYEE_HINTS = {
  holder: { en: 'Exactly as the bank writes it.', zh: '须与银行登记的户名完全一致。' },
  accountNo: {
    en: 'Format the column as text before you fill it: Excel keeps only 15 digits of a number. Another person must approve the accounts.',
    zh: '请先将该列设为文本格式再填写：Excel 的数字只保留 15 位。导入后须由另一人批准。',
  },
  bankCode: { en: 'Optional: the 12 digits of the branch.', zh: '可不填。开户支行的 12 位联行号。' },
  payeeFromMonth: {
    en:
      'The account belongs to the owner of this month. The month is required if the ' +
      'station has changed hands; otherwise the default is the current month.',
    zh: '账户属于该账期的户主。电站过户过则必填；否则留空即为本月。',
  },
} as const;

export interface RowPayee extends AccountDetails {
  readonly fromMonth: string | null;
  /** Only in a row that was exported from the list of failed transfers (PYE-22). */
  readonly failureKey?: string;
}

/** A checked payee. It is stored with the row, so the number is encrypted (SEC-1). */
export type PayeeRequest = Omit<RowPayee, 'accountNo'> & { readonly sealedNumber: string };

/** @returns the payee is null if the row has no account number, or one of its cells is wrong */
export function readPayee({ cells, faults }: Pick<TableRow<string>, 'cells' | 'faults'>): {
  readonly payee: RowPayee | null;
  /** Beyond those that the row has already. */
  readonly faults: readonly RowRefusal[];
} {
  const { accountNo = null, bankCode = null, payeeFromMonth: fromMonth = null } = cells;
  const [holder, bankName] = [cells.holder ?? '', cells.bankName ?? ''];
  if (accountNo === null || faults.some(({ column }) => column !== null && column in PAYEE_COLUMNS))
    return { payee: null, faults: [] };
  const details = readDetails({ ...cells, holder, accountNo, bankName, bankCode });
  const found = [...(looksRounded(details.accountNo) ? [DIGITS_LOST] : []), ...faultsOfDetails(details)];
  const key = cells.failureKey == null ? {} : { failureKey: cells.failureKey };
  return { payee: found.length === 0 ? { ...details, fromMonth, ...key } : null, faults: found };
}

export const payeeOf = ({ fingerprints: _, isHolderAssumed: _assumed, ...payee }: WrittenCard): RowPayee =>
  payee;

export function requestOfPayee(store: Store, { accountNo, ...payee }: RowPayee): PayeeRequest {
  return { ...payee, sealedNumber: sealNumber(store.secretKeys, accountNo).sealedNumber };
}

/** The number is shown also if its last digits stay the same, because the others may differ. */
export function changesOfPayee(payee: RowPayee, before: StoredVersion | undefined): ShownChanges {
  const texts = (['holder', 'bankName', 'bankCode', 'province', 'city', 'customerNo'] as const).map(
    (name) => [name, [before?.[name] ?? null, payee[name] ?? null]] as const,
  );
  return {
    ...Object.fromEntries(texts.filter(([, [old, given]]) => old !== given)),
    accountNo: [before === undefined ? null : maskedAccount(before.lastFour), maskedAccount(payee.accountNo)],
  };
}

/** Finds rows that give one owner different accounts. The later row would silently replace the earlier one. */
export class PayeesInFile {
  readonly #store: Store;
  readonly #first = new Map<string, { readonly rowNo: number; readonly mark: string }>();

  constructor(store: Store) {
    this.#store = store;
  }

  /** @param owner names a station and one of its owners */
  claim(rowNo: number, owner: string, payee: RowPayee): 'FIRST' | 'SAME' | RowRefusal {
    const { holder, accountNo, bankName, bankCode, province, city, customerNo } = payee;
    const all = JSON.stringify([holder, accountNo, bankName, bankCode, province, city, customerNo]);
    const mark = fingerprintOf(firstKeyOf(this.#store.secretKeys), all);
    const first = this.#first.get(owner);
    if (first === undefined) this.#first.set(owner, { rowNo, mark });
    if (first === undefined) return 'FIRST';
    if (first.mark === mark) return 'SAME';
    return fault(
      'REPEATED_IN_FILE',
      `Row ${first.rowNo} has another account for the same owner or company. Keep only one of them.`,
      `第 ${first.rowNo} 行为同一户主或项目公司填写了不同的账户。请只保留一个。`,
    );
  }
}

export function ownerIdOf(judged: Exclude<Judged, { readonly outcome: 'REFUSED' }>): string {
  return judged.outcome === 'UNCHANGED' ? judged.inForce.ownerId : judged.ownerId;
}

/** The uploader and the starter of the import both count as having entered the payees (PYE-5). */
export async function writePayees(
  tx: Transaction,
  { importId, importer, reason }: ImportContext,
  requests: readonly (PayeeRequest & { readonly subjectId: string })[],
  kind: AccountKind = 'PAYEE',
): Promise<RowEnd[]> {
  if (requests.length === 0) return [];
  const entries = requests.map(({ sealedNumber, ...request }) => ({
    ...request,
    accountNo: openNumber(tx.secretKeys, sealedNumber),
  }));
  const file = { importId, uploadedBy: (await findImport(tx, importId))!.createdBy };
  const ends = await enterAccounts(tx, kind, entries, { actor: importer.name, reason, file });
  return ends.map((end) => (end.outcome === 'REFUSED' ? end : { outcome: end.outcome }));
}
