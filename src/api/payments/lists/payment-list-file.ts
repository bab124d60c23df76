/**
 * The file of a payment list: its lines by project company, with subtotals and a total. It is written from stored
 * values only, so each download has the same bytes (LST-2). With its last columns filled in, it is a file of payment
 * results (LST-6).
 */
import type { ListToSend } from '../../../actions/payments/lists/download-payment-list.ts';
import { readLineAccounts } from '../../../actions/payments/lists/line-accounts.ts';
import { RESULT_COLUMNS } from '../../../actions/payments/results/result-columns.ts';
import { BEFORE_FIRST_ID } from '../../../domain/ids.ts';
import type { Text } from '../../../domain/text.ts';
import { safeName } from '../../../files/write/names.ts';
import {
  type ListLine,
  listLinesOfCompany,
  sumCompanies,
} from '../../../store/payments/lists/payment-list-lines.ts';
import type { Store } from '../../../store/store.ts';
import { columnOf } from '../../headings.ts';
import type { TableToSend } from '../../serve-list.ts';

const PAGE_SIZE = 1_000;

const BILL_COLUMNS = [
  'reference',
  'projectCompanyName',
  'householdName',
  'partnerStationNo',
  'platformStationNo',
  'billYearMonth',
  'amount',
] as const;
/** Only the list of an order that has kept accounts has these (PYT-6). */
const ACCOUNT_COLUMNS = [
  'holder',
  'payeeAccountNo',
  'bankName',
  'bankCode',
  'payingHolder',
  'payingAccountNo',
  'payingBankName',
] as const;
const LAST_COLUMNS = ['orderNo', 'paymentResult', 'paidTime', 'failureReason'] as const;

type Name = (typeof BILL_COLUMNS | typeof ACCOUNT_COLUMNS | typeof LAST_COLUMNS)[number];
type Row = { readonly [Column in Name]?: string | null | undefined };

const COLUMNS: Readonly<Record<Name, { readonly heading: Text }>> = {
  ...RESULT_COLUMNS,
  projectCompanyName: columnOf('projectCompanyName'),
  // A list must have the same bytes at every download, so this heading does not follow that of the import.
  platformStationNo: { heading: { en: 'Our station number', zh: '平台站号' } },
  holder: { heading: { en: 'Payee', zh: '收款户名' } },
  bankName: { heading: { en: 'Payee’s bank', zh: '收款开户行' } },
  bankCode: { heading: { en: 'Bank code', zh: '联行号' } },
  payingHolder: { heading: { en: 'Payer', zh: '付款户名' } },
  payingBankName: { heading: { en: 'Payer’s bank', zh: '付款开户行' } },
};

/** The reader of files knows these labels, and checks the sums when the list comes back (FIL-7). */
const subtotal = (bills: number): Text => ({ en: `Subtotal (${bills})`, zh: `小计（${bills} 笔）` });
const total = (bills: number): Text => ({ en: `Total (${bills})`, zh: `合计（${bills} 笔）` });

export function paymentListTable(
  store: Store,
  list: ListToSend,
  projectCompanyId: string | null,
): Omit<TableToSend<Row>, 'format'> {
  const { orderNo, versionNo, language } = list;
  const company = projectCompanyId === null ? '' : `-${companyInName(list.companies[0]!)}`;
  const ending = `${orderNo}-v${versionNo}${company}`;
  const pages = readPages(store, list);
  const names = [...BILL_COLUMNS, ...(list.numbers === null ? [] : ACCOUNT_COLUMNS), ...LAST_COLUMNS];
  return {
    name: { en: `payment-list-${ending}`, zh: `付款清单-${ending}` },
    sheetName: list.fileVersion === 1 ? undefined : ending,
    language,
    headings: names.map((name) => COLUMNS[name].heading[language]),
    hasAmounts: names.map((name) => name === 'amount'),
    hasEqualWidths: true,
    async read() {
      // The generator keeps the position, so the cursor only says whether more follows.
      const { value, done } = await pages.next();
      return { items: value, nextCursor: done ? null : 'more' };
    },
    cellsOf: (row) => names.map((name) => row[name] ?? null),
  };
}

/** A file's name may have 255 bytes, and a Chinese character has three. */
export function companyInName({ projectCompanyName }: { readonly projectCompanyName: string }): string {
  return safeName(projectCompanyName, 50);
}

/** Yields lines and subtotals, and returns the total. */
async function* readPages(store: Store, list: ListToSend): AsyncGenerator<Row[], Row[]> {
  const { orderNo, versionId, language, companies } = list;
  for (const { projectCompanyId, projectCompanyName, billCount, amount } of companies) {
    let lines: ListLine[] = [];
    do {
      const page = { afterId: lines.at(-1)?.orderBillId ?? BEFORE_FIRST_ID, limit: PAGE_SIZE };
      lines = await listLinesOfCompany(store, { versionId, projectCompanyId }, page);
      const accounts = await readAccountCells(store, list, lines);
      yield lines.map((line, at) => ({ ...line, ...accounts[at], projectCompanyName, orderNo }));
    } while (lines.length === PAGE_SIZE);
    if (companies.length > 1)
      yield [{ reference: subtotal(billCount)[language], projectCompanyName, amount }];
  }
  const { billCount, amount } = sumCompanies(companies);
  return [{ reference: total(billCount)[language], amount }];
}

async function readAccountCells(store: Store, list: ListToSend, lines: readonly ListLine[]): Promise<Row[]> {
  return (await readLineAccounts(store, list, lines)).map(({ payee, payingAccount: paying }) => ({
    holder: payee?.holder,
    payeeAccountNo: payee?.accountNo,
    bankName: payee?.bankName,
    bankCode: payee?.bankCode,
    payingHolder: paying?.holder,
    payingAccountNo: paying?.accountNo,
    payingBankName: paying?.bankName,
  }));
}
