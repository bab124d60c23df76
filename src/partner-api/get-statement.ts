/** Shows the partner's own monthly statement, and its bills (STM-8). */
import type { Request } from 'express';
import { z } from 'zod';
import { openStatementMonth, parseBillCursor, readBillPage } from '../actions/statements/read-statements.ts';
import { isMonth, MONTH_PATTERN, monthRangeText } from '../domain/month.ts';
import { addFigures, FIGURES, figuresFrom } from '../domain/statements/figures.ts';
import { FIGURE_WORDS } from '../domain/statements/statement-words.ts';
import { RefusedError } from '../errors/errors.ts';
import { paging, query } from '../http/openapi-parts.ts';
import { AS_RETURNED, asOneOf, malformed, readLimit, readText } from '../http/query.ts';
import { sumEntries } from '../store/statements/statement-lists.ts';
import type { Store } from '../store/store.ts';
import { partnerOf } from './authenticate.ts';
import { show } from './route.ts';

const PAGE_SIZE = 100;
const PAGE_SIZE_MAX = 1_000;

const month = z.string().regex(MONTH_PATTERN);
const figureFields = figuresFrom((name) =>
  z
    .string()
    .regex(/^-?[0-9]+\.[0-9]{2}$/)
    .meta({ description: `${FIGURE_WORDS[name].en}. CNY; may be negative.` }),
);

export const statementSchema = z.strictObject({
  month,
  isFinal: z.boolean().meta({ description: 'The month is over, and its figures never change.' }),
  ...figureFields,
});

export const statementBillsSchema = z.strictObject({
  month,
  items: z.array(
    z.strictObject({ partnerStationNo: z.string().nullable(), billYearMonth: month, ...figureFields }),
  ),
  nextCursor: z.string().nullable(),
});

const STATEMENT_MONTH = query('month', 'The month of booking, YYYY-MM. Default: the current month.');
const STATEMENT_PROBLEMS = { 404: 'The month is before the first monthly statement, or in the future.' };

export const getStatement = show('GET /statement', {
  id: 'getStatement',
  tag: 'statements',
  summary: 'Show your monthly statement',
  query: [STATEMENT_MONTH],
  answer: { name: 'Statement', description: 'The figures of the month.', schema: statementSchema },
  problems: STATEMENT_PROBLEMS,
  async read(store, { request }) {
    const { isFinal, ...scope } = await readScope(store, request);
    const sums = await sumEntries(store, scope);
    return { month: scope.month, isFinal, ...addFigures(sums.map(({ figures }) => figures)) };
  },
});

export const listBillsOfStatement = show('GET /statement/bills', {
  id: 'listBillsOfStatement',
  tag: 'statements',
  summary: 'List the bills behind the figures of your monthly statement',
  query: [
    STATEMENT_MONTH,
    query('figure', 'Only bills for which this figure is not 0.', { type: 'string', enum: FIGURES }),
    ...paging(),
  ],
  answer: { name: 'StatementBills', description: 'A page of bills.', schema: statementBillsSchema },
  problems: STATEMENT_PROBLEMS,
  async read(store, { request }) {
    const askedFigure = readText(request, 'figure');
    const figure = FIGURES.find((name) => name === askedFigure) ?? null;
    if (askedFigure !== null && figure === null) throw malformed('figure', asOneOf(FIGURES));
    const cursor = readText(request, 'cursor');
    const after = cursor === null ? null : parseBillCursor(cursor);
    if (cursor !== null && after === null) throw malformed('cursor', AS_RETURNED);
    const limit = readLimit(request, PAGE_SIZE, PAGE_SIZE_MAX);
    const scope = await readScope(store, request);
    const page = await readBillPage(store, { ...scope, figure, stationSelection: null }, { after, limit });
    const items = page.items.map((bill) => ({
      partnerStationNo: bill.partnerStationNo,
      billYearMonth: bill.billYearMonth,
      ...figuresFrom((name) => bill[name]),
    }));
    return { month: scope.month, items, nextCursor: page.nextCursor };
  },
});

/** @throws RefusedError `NO_SUCH_STATEMENT` */
async function readScope(store: Store, request: Request) {
  const asked = readText(request, 'month');
  if (asked !== null && !isMonth(asked))
    throw malformed('month', { en: 'as a month such as 2026-05', zh: '月份，例如 2026-05' });
  const { month, isFinal, hasStatement, firstMonth, currentMonth } = await openStatementMonth(store, asked);
  const months = monthRangeText(firstMonth, currentMonth);
  if (!hasStatement)
    throw new RefusedError('not-found', 'NO_SUCH_STATEMENT', {
      en: `There is no statement for ${month}. There are statements for ${months.en}.`,
      zh: `${month} 没有应付月报。现有 ${months.zh} 的月报。`,
    });
  return { month, isFinal, partnerOrgId: partnerOf(request).partnerOrgId, projectCompanyId: null };
}
