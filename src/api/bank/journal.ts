/** The payment journal: its lines, its sums, and its comparison with the monthly statements (JRN). */

import { z } from 'zod';
import { readTaxListPage } from '../../actions/bank/read-tax-list.ts';
import { openStatementMonth } from '../../actions/statements/read-statements.ts';
import { JOURNAL_KIND_WORDS } from '../../domain/bank/bank-words.ts';
import { maskedAccount } from '../../domain/masked.ts';
import { moneyText, sumOf } from '../../domain/money.ts';
import { addFigures, minus, plus, ZERO } from '../../domain/statements/figures.ts';
import type { Text } from '../../domain/text.ts';
import { malformed } from '../../http/query.ts';
import { listJournal, sumJournal, sumJournalDays, sumJournalHolders } from '../../store/bank/journal.ts';
import { isJournalComplete } from '../../store/bank/journal-sources.ts';
import { readToday } from '../../store/clock.ts';
import { hasAccountRefunds } from '../../store/owed/decisions.ts';
import { sumEntries } from '../../store/statements/statement-lists.ts';
import { EXPORT_FILTERS, sendAuditedTable } from '../audited-export.ts';
import { readCell } from '../cells.ts';
import { count, id, money, month, namedSchema, text } from '../fields.ts';
import { filter } from '../filters.ts';
import { column, columnOf } from '../headings.ts';
import { pageOf, readIdCursor } from '../list-parameters.ts';
import { download, list, show } from '../route.ts';
import { ACCOUNT_AND_MONTH, BANK_COLUMNS, codesOf, day, dayCursor, dayPage } from './fields.ts';

const isComplete = z.boolean().meta({ description: 'False while the journal lacks the newest bookings.' });
/** A file travels without its page, and must not look whole while it is not. */
const COMPLETE_COLUMN = column('isComplete', 'Journal is up to date', '日记账已更新');
const COUNT_COLUMN = column('lineCount', 'Lines', '笔数');
const SCOPE = {
  ...ACCOUNT_AND_MONTH,
  projectCompanyId: filter.projectCompanyId,
  stationSelection: filter.stationSelection,
};
const holderFilter = filter.text('Only the account holder with exactly this name.');
const company = { projectCompanyId: id, projectCompanyName: text.nullable() };
const payee = { holder: text, platformStationId: id, platformStationNo: text.nullable() };
const sums = { lineCount: count, amount: money, isComplete };

const listLines = list('GET /payment-journal', {
  id: 'listJournal',
  summary: 'List payments, returns and refunds by the bank’s date',
  filters: {
    ...SCOPE,
    holder: holderFilter,
    kind: filter.oneOf(codesOf(JOURNAL_KIND_WORDS), 'Only lines of this kind.'),
    bookedMonth: filter.month('Only lines that were booked in this month.'),
    acrossMonths: filter.flag('Whether the line’s booking month differs from the month of the bank’s date.'),
    isOpen: filter.flag('Whether the journal line is not matched with a bank statement line yet.'),
    matchId: filter.id('Only the lines of this match.'),
  },
  item: namedSchema(
    'JournalLine',
    z.strictObject({
      id,
      day,
      bookedMonth: month,
      kind: z.enum(codesOf(JOURNAL_KIND_WORDS)),
      amount: money.meta({ description: 'Money that came back is negative.' }),
      ...company,
      accountId: id.nullable(),
      accountNo: text.nullable(),
      ...payee,
      months: z.array(month),
      paymentOrderId: id.nullable(),
      orderNo: text.nullable(),
      batchNo: count.nullable(),
      sumKey: text.nullable().meta({
        description:
          'A grouping key, shared by the payments of one batch, or of one project company within an order.',
      }),
      reference: text.nullable(),
      serialNo: text.nullable(),
      recordedBy: text.nullable(),
      matchId: id.nullable(),
      isOpen: z.boolean(),
      isProven: z.boolean(),
      isComplete,
    }),
  ),
  pageName: 'JournalLines',
  file: {
    name: { en: 'payment-journal', zh: '付款日记账' },
    columns: [
      BANK_COLUMNS.day,
      'kind',
      'projectCompanyName',
      BANK_COLUMNS.accountNo,
      BANK_COLUMNS.holder,
      'platformStationNo',
      column('months', 'Months', '账期'),
      'amount',
      'orderNo',
      column('batchNo', 'Batch', '批次'),
      BANK_COLUMNS.reference,
      BANK_COLUMNS.serialNo,
      column('bookedMonth', 'Booked in', '记账月份'),
      column('isProven', 'Found in a statement', '已见银行流水'),
      COMPLETE_COLUMN,
    ],
    words: { kind: JOURNAL_KIND_WORDS },
  },
  async read({ store }, given, page) {
    const state = { isComplete: await isJournalComplete(store) };
    return pageOf(
      await listJournal(store, given, dayPage(page)),
      page.limit,
      dayCursor,
      ({ resultDay: _resultDay, bankLineId: _bankLineId, lastFour, lineSerialNo, ...line }) => ({
        ...line,
        ...state,
        accountId: lastFour && line.accountId,
        accountNo: lastFour && maskedAccount(lastFour),
        months: line.months.split(' '),
        serialNo: line.serialNo ?? lineSerialNo,
        matchId: line.matchId === '0' ? null : line.matchId,
        isOpen: line.matchId === null,
        isProven: (line.matchId ?? '0') !== '0',
      }),
    );
  },
});

const listDays = list('GET /payment-journal/days', {
  id: 'listJournalDays',
  summary: 'Add up the journal by project company and day',
  filters: { ...SCOPE, month: filter.month('Without any filter: the current month.') },
  item: namedSchema('JournalDay', z.strictObject({ day, ...company, ...sums })),
  pageName: 'JournalDays',
  file: {
    name: { en: 'payments-by-day', zh: '付款按日汇总' },
    columns: [BANK_COLUMNS.day, 'projectCompanyName', COUNT_COLUMN, 'amount', COMPLETE_COLUMN],
  },
  async read({ store }, given, page) {
    const state = { isComplete: await isJournalComplete(store) };
    return pageOf(
      await sumJournalDays(
        store,
        Object.values(given).some((value) => value !== null)
          ? given
          : { month: (await readToday(store)).slice(0, 7) },
        dayPage(page),
      ),
      page.limit,
      (last) => dayCursor({ ...last, id: last.projectCompanyId }),
      (row) => ({ ...row, ...state, lineCount: Number(row.lineCount) }),
    );
  },
});

const YEAR_COLUMN = column('year', 'Year', '年度');
const YEAR_FILTERS = {
  month: filter.month('Any month of the year. Default: the current one.'),
  projectCompanyId: filter.projectCompanyId,
  stationSelection: filter.stationSelection,
  holder: holderFilter,
};

const listHolders = list('GET /payment-journal/holders', {
  id: 'listJournalHolders',
  summary: 'Add up a year of the payment journal by account holder and station',
  filters: YEAR_FILTERS,
  item: namedSchema('JournalHolder', z.strictObject({ id, year: text, ...payee, ...sums })),
  pageName: 'JournalHolders',
  file: {
    name: { en: 'payments-by-holder', zh: '付款按户年度汇总' },
    columns: [YEAR_COLUMN, BANK_COLUMNS.holder, 'platformStationNo', COUNT_COLUMN, 'amount', COMPLETE_COLUMN],
  },
  async read({ store }, { month: named, ...given }, { cursor, limit }) {
    const state = {
      year: (named ?? (await readToday(store))).slice(0, 4),
      isComplete: await isJournalComplete(store),
    };
    const rows = await sumJournalHolders(store, state.year, given, readIdCursor(cursor), limit + 1);
    return pageOf(
      rows,
      limit,
      (last) => last.id,
      (row) => ({ ...row, ...state, lineCount: Number(row.lineCount) }),
    );
  },
});

const WITHOUT_MONTH = {
  en: 'only without month, which asks for a whole year',
  zh: '单独使用，不能与表示全年的 month 同时指定',
};

/** The differences between the yearly and the monthly tax list. */
interface TaxListForm {
  readonly name: Text;
  readonly firstHeadings: Readonly<Record<string, Text>>;
  readonly action: 'TAX_LIST_EXPORT' | 'MONTH_TAX_LIST_EXPORT';
}

const taxListOfYear = (year: string): TaxListForm => ({
  name: { en: `tax-list-${year}`, zh: `年度报税清单-${year}` },
  firstHeadings: { period: YEAR_COLUMN.heading },
  action: 'TAX_LIST_EXPORT',
});

const taxListOfMonth = (paidMonth: string): TaxListForm => ({
  name: { en: `tax-list-${paidMonth}`, zh: `月度报税清单-${paidMonth}` },
  firstHeadings: {
    period: { en: 'Month of payment', zh: '付款月份' },
    projectCompanyName: columnOf('projectCompanyName').heading,
  },
  action: 'MONTH_TAX_LIST_EXPORT',
});

const exportTaxList = download('GET /payment-journal/tax-list', {
  id: 'exportTaxList',
  summary:
    'Export a year or a month of the journal by holder, with the owners’ ID numbers; the export is recorded in the audit log',
  role: 'clerk',
  filters: {
    ...YEAR_FILTERS,
    paidMonth: filter.month(
      'In place of `month`: only this month, by the bank’s date, with a column for the project company.',
    ),
    ...EXPORT_FILTERS,
  },
  async send({ store }, call, { month: named, paidMonth, ...given }) {
    if (named !== null && paidMonth !== null) throw malformed('paidMonth', WITHOUT_MONTH);
    const year = (paidMonth ?? named ?? (await readToday(store))).slice(0, 4);
    const period = paidMonth ?? year;
    const { name, firstHeadings, action } =
      paidMonth === null ? taxListOfYear(year) : taxListOfMonth(paidMonth);
    const state = { isComplete: await isJournalComplete(store) };
    const { projectCompanyId, stationSelection } = given;
    await sendAuditedTable(store, call, given, {
      name,
      headings: {
        ...firstHeadings,
        holder: BANK_COLUMNS.holder.heading,
        platformStationNo: columnOf('platformStationNo').heading,
        ownerName: { en: 'Owner', zh: '户主姓名' },
        idNumber: { en: 'Owner’s ID number', zh: '户主身份证号' },
        lineCount: COUNT_COLUMN.heading,
        amount: columnOf('amount').heading,
        isComplete: COMPLETE_COLUMN.heading,
      },
      amounts: ['amount'],
      identifiers: ['platformStationNo', 'idNumber'],
      audit: { action, target: period, after: { projectCompanyId, stationSelection } },
      async read(cursor, language) {
        const { items, nextCursor } = await readTaxListPage(
          store,
          year,
          { ...given, month: paidMonth },
          cursor,
        );
        const shared = { period, isComplete: readCell(state, 'isComplete', language) };
        return { items: items.map((row) => ({ ...row, ...shared })), nextCursor };
      },
    });
  },
});

const showTotals = show('GET /payment-journal/totals', {
  id: 'showJournalTotals',
  summary: 'Compare a month of the journal with the monthly statements',
  takesLong: true,
  filters: { month: filter.month('Default: the current month.'), projectCompanyId: filter.projectCompanyId },
  answer: namedSchema(
    'JournalTotals',
    z.strictObject({
      month,
      byBankDay: money,
      bookedElsewhere: money.meta({
        description: 'The part of this month’s journal total that was booked in another month.',
      }),
      ofOtherMonths: money.meta({
        description: 'The amount that was booked in this month, but whose bank date is in another month.',
      }),
      accountRefunds: money.meta({
        description: 'Refunds of this month that changed only an owner’s account.',
      }),
      inStatements: money.nullable().meta({
        description:
          'The total in the monthly statements: payments and earlier payments, less returns and refunds.',
      }),
      difference: money.nullable(),
      isComplete,
    }),
  ),
  async read({ store }, _call, { month: asked, projectCompanyId }) {
    const { month: own, hasStatement } = await openStatementMonth(store, asked);
    const state = { month: own, isComplete: await isJournalComplete(store) };
    const [byDay, booked, entries] = await Promise.all([
      sumJournal(store, { month: own, projectCompanyId }),
      sumJournal(store, { bookedMonth: own, projectCompanyId }),
      sumEntries(store, { month: own, partnerOrgId: null, projectCompanyId }),
    ]);
    const sum = (rows: typeof booked) => moneyText(sumOf(rows.map((one) => one.amount)));
    const { paid, earlierPayments, returned, refunded } = addFigures(entries.map(({ figures }) => figures));
    const inStatements = hasStatement ? minus(plus(paid, earlierPayments), plus(returned, refunded)) : null;
    // The statement has the accounts' refunds of payments, also those of earlier months after an upgrade (STM-9).
    const refunds = sum(booked.filter(({ kind }) => kind === 'REFUNDED'));
    const accountRefunds = (await hasAccountRefunds(store)) ? minus(minus(ZERO, refunds), refunded) : ZERO;
    return {
      ...state,
      accountRefunds,
      byBankDay: sum(byDay),
      bookedElsewhere: sum(byDay.filter(({ bookedMonth }) => bookedMonth !== own)),
      ofOtherMonths: sum(booked.filter((one) => !one.day.startsWith(own))),
      inStatements,
      difference: inStatements && minus(plus(sum(booked), accountRefunds), inStatements),
    };
  },
});

export const JOURNAL_ROUTES = [listLines, listDays, listHolders, exportTaxList, showTotals] as const;
