/**
 * The file of a payment list: its lines by project company, with subtotals and a total. It is written from stored
 * values only, so each download has the same bytes (LST-2). With its last columns filled in, it is a file of payment
 * results (LST-6).
 */
import type { ListToSend } from '../../../actions/payments/lists/download-payment-list.ts';
import { RESULT_COLUMNS } from '../../../actions/payments/results/result-columns.ts';
import { BEFORE_FIRST_ID } from '../../../domain/ids.ts';
import type { Text } from '../../../domain/text.ts';
import type { Db } from '../../../store/db.ts';
import {
  type ListLine,
  listLinesOfCompany,
  sumCompanies,
} from '../../../store/payments/lists/payment-list-lines.ts';
import { columnOf } from '../../headings.ts';
import type { TableToSend } from '../../serve-list.ts';

const PAGE_SIZE = 1_000;

const COLUMNS = [
  'reference',
  'projectCompanyName',
  'householdName',
  'partnerStationNo',
  'platformStationNo',
  'billYearMonth',
  'amount',
  'orderNo',
  'paymentResult',
  'paidTime',
  'failureReason',
] as const;

type Row = { readonly [Name in (typeof COLUMNS)[number]]?: string | null };

/** The reader of files knows these labels, and checks the sums when the list comes back (FIL-7). */
const subtotal = (bills: number): Text => ({ en: `Subtotal (${bills})`, zh: `小计（${bills} 笔）` });
const total = (bills: number): Text => ({ en: `Total (${bills})`, zh: `合计（${bills} 笔）` });

export function paymentListTable(
  db: Db,
  list: ListToSend,
  projectCompanyId: string | null,
): Omit<TableToSend<Row>, 'format'> {
  const { orderNo, versionNo, language } = list;
  const ending = `${orderNo}-v${versionNo}${projectCompanyId === null ? '' : `-${projectCompanyId}`}`;
  const pages = readPages(db, list);
  return {
    name: { en: `payment-list-${ending}`, zh: `付款清单-${ending}` },
    language,
    headings: COLUMNS.map(
      (name) => (name === 'projectCompanyName' ? columnOf(name) : RESULT_COLUMNS[name]).heading[language],
    ),
    hasAmounts: COLUMNS.map((name) => name === 'amount'),
    async read() {
      // The generator keeps the position, so the cursor only says whether more follows.
      const { value, done } = await pages.next();
      return { items: value, nextCursor: done ? null : 'more' };
    },
    cellsOf: (row) => COLUMNS.map((name) => row[name] ?? null),
  };
}

/** Yields lines and subtotals, and returns the total. */
async function* readPages(db: Db, list: ListToSend): AsyncGenerator<Row[], Row[]> {
  const { orderNo, versionId, language, companies } = list;
  for (const { projectCompanyId, projectCompanyName, billCount, amount } of companies) {
    let lines: ListLine[] = [];
    do {
      const page = { afterId: lines.at(-1)?.orderBillId ?? BEFORE_FIRST_ID, limit: PAGE_SIZE };
      lines = await listLinesOfCompany(db, { versionId, projectCompanyId }, page);
      yield lines.map((line) => ({ ...line, projectCompanyName, orderNo }));
    } while (lines.length === PAGE_SIZE);
    if (companies.length > 1)
      yield [{ reference: subtotal(billCount)[language], projectCompanyName, amount }];
  }
  const { billCount, amount } = sumCompanies(companies);
  return [{ reference: total(billCount)[language], amount }];
}
