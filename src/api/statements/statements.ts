/** The monthly statements: those of all partners or companies, one statement line by line, and its bills (STM). */
import { z } from 'zod';
import {
  openStatementMonth,
  parseBillCursor,
  readBillPage,
} from '../../actions/statements/read-statements.ts';
import { compareIds } from '../../domain/ids.ts';
import { addFigures, FIGURES, figuresFrom } from '../../domain/statements/figures.ts';
import { FIGURE_WORDS } from '../../domain/statements/statement-words.ts';
import { AS_RETURNED, malformed } from '../../http/query.ts';
import type { Db } from '../../store/db.ts';
import { listCompanyNames } from '../../store/statements/company-names.ts';
import { listPartnerNames, sumEntries } from '../../store/statements/statement-lists.ts';
import { id, money, month, namedSchema, stationFields, text } from '../fields.ts';
import { filter } from '../filters.ts';
import { amountColumn, column, STATION } from '../headings.ts';
import { readIdCursor } from '../list-parameters.ts';
import { list } from '../route.ts';

const SCOPE_FILTERS = {
  month: filter.month('The month of booking, in Asia/Shanghai. Default: the current month.'),
  partnerOrgId: filter.partnerOrgId,
  projectCompanyId: filter.id('Only for this project company.'),
};

const figureFields = figuresFrom((name) => money.meta({ description: `${FIGURE_WORDS[name].en}. CNY.` }));
const bookedMonth = month.meta({ description: 'The month of booking, in Asia/Shanghai.' });
const stateFields = {
  month: bookedMonth,
  isFinal: z.boolean().meta({ description: 'The month is over, and its figures never change.' }),
};
const monthFields = {
  ...stateFields,
  firstMonth: month.meta({ description: 'Months before this one have no monthly statement.' }),
};
const ownerFields = {
  partnerOrgId: id.nullable().meta({ description: 'Null: all partners.' }),
  partnerName: text.nullable(),
  projectCompanyId: id.nullable().meta({ description: 'Null: all project companies.' }),
  projectCompanyName: text.nullable(),
};

const MONTH_COLUMN = column('month', 'Statement month', '入账月份');
/** A file travels without its page, and must not look final while its month is open. */
const FINAL_COLUMN = column('isFinal', 'Month is closed', '已结账');
const FIGURE_COLUMNS = FIGURES.map((name) =>
  amountColumn(name, FIGURE_WORDS[name].en, FIGURE_WORDS[name].zh),
);

const listStatements = list('GET /statements', {
  id: 'listStatements',
  summary: 'List the monthly statements of one month, for each partner or each project company',
  publicIn: 'other',
  filters: {
    ...SCOPE_FILTERS,
    by: filter.oneOf(
      ['PARTNER', 'PROJECT_COMPANY'],
      'Whose monthly statements are listed. Default: PARTNER.',
    ),
  },
  item: namedSchema('MonthlyStatement', z.strictObject({ ...stateFields, ...ownerFields, ...figureFields })),
  pageName: 'MonthlyStatements',
  extra: monthFields,
  // Each page adds up the whole month.
  pageSizes: { usual: 200, max: 1_000 },
  file: {
    name: { en: 'statements', zh: '应付月报汇总' },
    columns: [MONTH_COLUMN, FINAL_COLUMN, 'partnerName', 'projectCompanyName', ...FIGURE_COLUMNS],
  },
  async read({ store }, { by, partnerOrgId, projectCompanyId, ...given }, { cursor, limit }) {
    const afterId = readIdCursor(cursor);
    const { month, isFinal, firstMonth, hasStatement } = await openStatementMonth(store, given.month);
    const sums = hasStatement ? await sumEntries(store, { month, partnerOrgId, projectCompanyId }) : [];
    const key = by === 'PROJECT_COMPANY' ? 'projectCompanyId' : 'partnerOrgId';
    const groups = [...Map.groupBy(sums, (sum) => sum[key])]
      .filter(([ownerId]) => afterId === null || compareIds(ownerId, afterId) > 0)
      .sort(([one], [other]) => compareIds(one, other));
    const statements = groups.slice(0, limit).map(([ownerId, parts]) => ({
      month,
      isFinal,
      partnerOrgId,
      projectCompanyId,
      [key]: ownerId,
      ...addFigures(parts.map(({ figures }) => figures)),
    }));
    const nextCursor = groups.length > limit ? groups[limit - 1]![0] : null;
    return { month, isFinal, firstMonth, items: await withNames(store, month, statements), nextCursor };
  },
});

const listLines = list('GET /statement-lines', {
  id: 'listStatementLines',
  summary: 'Show one monthly statement line by line: of a partner, of a project company, or of all',
  filters: SCOPE_FILTERS,
  item: namedSchema(
    'StatementLine',
    z.strictObject({ ...stateFields, ...ownerFields, figure: z.enum(FIGURES), amount: money }),
  ),
  pageName: 'StatementLines',
  extra: monthFields,
  file: {
    name: { en: 'statement', zh: '应付月报' },
    columns: [
      MONTH_COLUMN,
      FINAL_COLUMN,
      'partnerName',
      'projectCompanyName',
      column('figure', 'Line', '项目'),
      'amount',
    ],
    words: { figure: FIGURE_WORDS },
  },
  async read({ store }, { partnerOrgId, projectCompanyId, ...given }, { cursor, limit }) {
    const start = Number(readIdCursor(cursor) ?? 0);
    const { month, isFinal, firstMonth, hasStatement } = await openStatementMonth(store, given.month);
    const scope = { month, partnerOrgId, projectCompanyId };
    const owner = (await withNames(store, month, [scope]))[0]!;
    const sums = hasStatement ? await sumEntries(store, scope) : [];
    const isUnknown =
      (partnerOrgId !== null && owner.partnerName === null) ||
      (projectCompanyId !== null && owner.projectCompanyName === null);
    if (!hasStatement || (isUnknown && sums.length === 0))
      return { month, isFinal, firstMonth, items: [], nextCursor: null };
    const figures = addFigures(sums.map((sum) => sum.figures));
    const end = start + limit;
    const items = FIGURES.slice(start, end).map((figure) => ({
      ...owner,
      isFinal,
      figure,
      amount: figures[figure],
    }));
    return { month, isFinal, firstMonth, items, nextCursor: end < FIGURES.length ? String(end) : null };
  },
});

const listBills = list('GET /statement-bills', {
  id: 'listStatementBills',
  summary: 'List the bills behind the figures of a monthly statement',
  filters: {
    ...SCOPE_FILTERS,
    figure: filter.oneOf(FIGURES, 'Only bills for which this figure is not 0.'),
    stationSelection: filter.stationSelection,
  },
  item: namedSchema(
    'StatementBill',
    z.strictObject({
      month: bookedMonth,
      ...stationFields,
      projectCompanyId: id,
      projectCompanyName: text.nullable(),
      partnerBillId: id.nullable(),
      billYearMonth: month,
      ...figureFields,
    }),
  ),
  pageName: 'StatementBills',
  file: {
    name: { en: 'statement-bills', zh: '应付月报明细' },
    columns: [MONTH_COLUMN, ...STATION, 'projectCompanyName', 'billYearMonth', ...FIGURE_COLUMNS],
  },
  async read({ store }, given, { cursor, limit }) {
    const after = cursor === null ? null : parseBillCursor(cursor);
    if (cursor !== null && after === null) throw malformed('cursor', AS_RETURNED);
    const { month, hasStatement } = await openStatementMonth(store, given.month);
    if (!hasStatement) return { items: [], nextCursor: null };
    const { items, nextCursor } = await readBillPage(store, { ...given, month }, { after, limit });
    return { items: (await withNames(store, month, items)).map((bill) => ({ month, ...bill })), nextCursor };
  },
});

export const STATEMENT_ROUTES = [listStatements, listLines, listBills] as const;

async function withNames<Row extends Readonly<Record<'partnerOrgId' | 'projectCompanyId', string | null>>>(
  db: Db,
  month: string,
  rows: readonly Row[],
) {
  const partners = await listPartnerNames(
    db,
    rows.flatMap((row) => row.partnerOrgId ?? []),
  );
  const companies = await listCompanyNames(
    db,
    month,
    rows.flatMap((row) => row.projectCompanyId ?? []),
  );
  return rows.map((row) => ({
    ...row,
    partnerName: partners.get(row.partnerOrgId ?? '') ?? null,
    projectCompanyName: companies.get(row.projectCompanyId ?? '') ?? null,
  }));
}
