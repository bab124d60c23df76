/** Lists the months of project companies: both sides' rent, their difference, and what is payable and paid (CON-15). */
import { z } from 'zod';
import { withPayments } from '../../actions/overview/read-months.ts';
import { isId } from '../../domain/ids.ts';
import { isMonth } from '../../domain/month.ts';
import { AS_RETURNED, malformed } from '../../http/query.ts';
import { type CompanyMonthPage, listSummaries } from '../../store/overview/company-months.ts';
import { count, id, instant, money, month, namedSchema, text } from '../fields.ts';
import { filter } from '../filters.ts';
import { amountColumn, column } from '../headings.ts';
import { commonMonths } from '../ledger/bill-filter.ts';
import { PARTNER_RENT_COLUMN, PLATFORM_RENT_COLUMN } from '../ledger/fields.ts';
import { list } from '../route.ts';

export const listCompanyMonths = list('GET /project-company-months', {
  id: 'listCompanyMonths',
  summary: 'List the months of project companies, newest first',
  publicIn: 'other',
  filters: {
    projectCompanyId: filter.projectCompanyId,
    billYearMonth: filter.billYearMonth,
    monthFrom: filter.monthFrom,
    monthTo: filter.monthTo,
  },
  item: namedSchema(
    'CompanyMonth',
    z.strictObject({
      projectCompanyId: id,
      projectCompanyName: text.nullable(),
      billYearMonth: month,
      differenceCount: count.meta({
        description: 'Stations with a bill on either side. This is the sum of the next four counts.',
      }),
      matchedCount: count,
      mismatchedCount: count,
      partnerOnlyCount: count,
      platformOnlyCount: count,
      partnerRent: money,
      platformRent: money,
      diffRent: money.meta({ description: 'The partners’ rent minus ours.' }),
      currentPayable: money,
      paidAmount: money,
      asOf: instant.nullable().meta({
        description:
          'When `currentPayable` and `paidAmount` were added up, if there are many stations. Null: in this request.',
      }),
    }),
  ),
  pageName: 'CompanyMonths',
  file: {
    name: { en: 'project-company-months', zh: '项目公司月度汇总' },
    columns: [
      'billYearMonth',
      'projectCompanyName',
      column('differenceCount', 'Stations', '电站数'),
      PARTNER_RENT_COLUMN,
      PLATFORM_RENT_COLUMN,
      amountColumn('diffRent', 'Difference of rent', '租金差异'),
      'currentPayable',
      'paidAmount',
      column('matchedCount', 'Equal', '一致'),
      column('mismatchedCount', 'Different', '不一致'),
      column('partnerOnlyCount', 'Partner’s bill only', '仅合作方有'),
      column('platformOnlyCount', 'Our bill only', '仅我方有'),
      column('asOf', 'Payable and paid as of', '应付和已付截至'),
    ],
  },
  async read({ store }, given, { cursor, limit }) {
    const wanted = { projectCompanyId: given.projectCompanyId, ...commonMonths(given) };
    const rows = await listSummaries(store, wanted, { after: readCursor(cursor), limit: limit + 1 });
    const last = rows.length > limit ? rows[limit - 1] : undefined;
    return {
      items: await withPayments(store, rows.slice(0, limit)),
      nextCursor: last === undefined ? null : `${last.billYearMonth}.${last.projectCompanyId}`,
    };
  },
});

function readCursor(cursor: string | null): CompanyMonthPage['after'] {
  if (cursor === null) return null;
  const [month = '', projectCompanyId = '', ...rest] = cursor.split('.');
  if (!isMonth(month) || !isId(projectCompanyId) || rest.length > 0) throw malformed('cursor', AS_RETURNED);
  return { month, projectCompanyId };
}
