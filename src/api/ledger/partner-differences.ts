/** The short list of differences that a clerk sends to a partner. It has no notes or other internal data (VER-30). */
import { z } from 'zod';
import { DIFFERING_STATUSES } from '../../domain/ledger/difference.ts';
import { causeOfDifference, SPLIT_NOTE, totalOfMonths } from '../../domain/ledger/difference-cause.ts';
import { calculationOf, rentOfMonth } from '../../domain/rent-plans/rent-plan.ts';
import { listPartnerBills } from '../../store/ledger/bills.ts';
import { listDifferingMonths } from '../../store/ledger/differing-months.ts';
import { listPlans } from '../../store/rent-plans/rent-plans.ts';
import { id, money, month, namedSchema, stationFields, text } from '../fields.ts';
import { filter } from '../filters.ts';
import { amountColumn, column } from '../headings.ts';
import { list } from '../route.ts';
import { billCursor, billFilter, billFilters, billPage } from './bill-filter.ts';
import { PARTNER_RENT_COLUMN, PLATFORM_RENT_COLUMN } from './fields.ts';

const DIFFERING = {
  comparison: 'DIFFERING',
  verification: null,
  paymentStatus: null,
  lostVerification: null,
  part: null,
} as const;

export const listPartnerDifferencesRoute = list('GET /partner-differences', {
  id: 'listPartnerDifferences',
  summary: 'List the partners’ bills that differ from ours, with our calculation, to send to a partner',
  filters: { ...billFilters, unpaid: filter.flag('True: only bills that are not fully paid.') },
  item: namedSchema(
    'PartnerDifference',
    z.strictObject({
      partnerBillId: id,
      partnerOrgId: id,
      partnerName: stationFields.partnerName,
      partnerStationNo: stationFields.partnerStationNo,
      platformStationId: stationFields.platformStationId,
      householdName: stationFields.householdName,
      billYearMonth: month,
      partnerRent: money,
      platformRent: money.nullable().meta({ description: 'Null: we have no bill.' }),
      diffRent: money.meta({ description: 'The partner’s rent minus ours.' }),
      calculation: text.nullable().meta({
        description: 'Null unless the station’s rent plan gives the rent of our bill.',
        examples: ['62 块 × 35 元 ÷ 12 = 180.83'],
      }),
      cause: text.meta({ description: 'A sentence about each amount that differs.' }),
      stationTotal: text.nullable().meta({
        description:
          'A sentence with both sides’ total rent, if the filtered list has several months of the station.',
      }),
      splitNote: text
        .nullable()
        .meta({ description: 'With `stationTotal`: how an amount for several months is split.' }),
    }),
  ),
  pageName: 'PartnerDifferences',
  file: {
    name: { en: 'partner-differences', zh: '差异清单' },
    namesPartner: true,
    columns: [
      'partnerName',
      'partnerStationNo',
      'householdName',
      'billYearMonth',
      PARTNER_RENT_COLUMN,
      PLATFORM_RENT_COLUMN,
      amountColumn('diffRent', 'Partner’s rent minus ours', '租金差异'),
      column('calculation', 'Our calculation', '我方计算方式'),
      column('cause', 'Explanation', '差异说明'),
      column('stationTotal', 'Station total', '电站合计'),
      column('splitNote', 'Bills for several months', '合并账单说明'),
    ],
  },
  async read({ store }, given, page, { language }) {
    const { rows, next } = await listPartnerBills(
      store,
      { ...billFilter(given), ...DIFFERING },
      billPage(page),
    );
    // A bill may have been sent again since its id was found.
    const bills = rows.filter(({ status }) => DIFFERING_STATUSES.includes(status));
    const plans = await listPlans(
      store,
      bills.flatMap((bill) => bill.platformStationId ?? []),
    );
    const months = Map.groupBy(
      await listDifferingMonths(store, bills, billFilter(given)),
      (one) => `${one.partnerOrgId} ${one.stationId}`,
    );
    const items = bills.map((bill) => {
      const { partnerOrgId, partnerName, partnerStationNo, platformStationId, householdName } = bill;
      const { billYearMonth, partnerRent, diffRent } = bill;
      const plan = plans.get(platformStationId ?? '')?.rows ?? [];
      const platformRent = bill.status === 'PARTNER_ONLY' ? null : bill.platformRent;
      const calculation =
        rentOfMonth(plan, billYearMonth) === platformRent ? calculationOf(plan, billYearMonth) : null;
      const total = totalOfMonths(months.get(`${partnerOrgId} ${platformStationId}`) ?? []);
      return {
        ...{ partnerOrgId, partnerName, partnerStationNo, platformStationId, householdName },
        ...{ partnerBillId: bill.id, billYearMonth, partnerRent, platformRent, diffRent },
        calculation: calculation?.[language] ?? null,
        cause: causeOfDifference(bill, plan)[language],
        stationTotal: total?.[language] ?? null,
        splitNote: total === null ? null : SPLIT_NOTE[language],
      };
    });
    return { items, nextCursor: billCursor(next) };
  },
});
