/** The totals of the list of partners' bills (CON-9). */
import { z } from 'zod';
import { findCountedBlockedIds } from '../../actions/overview/read-months.ts';
import { sumBills } from '../../store/ledger/bill-totals.ts';
import { listPartnerBillIds } from '../../store/ledger/bills.ts';
import { count, money, namedSchema } from '../fields.ts';
import { requireStationList } from '../refusals.ts';
import { show } from '../route.ts';
import { billFilter, partnerBillFilters } from './bill-filter.ts';

/** More would make the page wait. */
const SUMMED_BILLS_MAX = 2_000;

export const billTotalsRoute = show('GET /partner-bill-totals', {
  id: 'showPartnerBillTotals',
  summary: `Add up the bills that GET /partner-bills lists with wait=false; at most the first ${SUMMED_BILLS_MAX}`,
  filters: partnerBillFilters,
  answer: namedSchema(
    'PartnerBillTotals',
    z.strictObject({
      bills: count,
      isComplete: z.boolean().meta({ description: 'False: the list has more bills than were added up.' }),
      rent: money.meta({ description: 'The rent as the partner billed it.' }),
      unpaid: money.meta({ description: 'The outstanding amount of the bills, whatever their state.' }),
      paid: money,
    }),
  ),
  async read({ store }, _call, given) {
    if (given.stationSelection !== null) await requireStationList(store, given.stationSelection);
    const payableIds = await findCountedBlockedIds(store, given.billYearMonth, given);
    const page = { after: null, limit: SUMMED_BILLS_MAX };
    const { ids, next } = await listPartnerBillIds(store, { ...billFilter(given), payableIds }, page);
    return { bills: ids.length, isComplete: next === null, ...(await sumBills(store, ids)) };
  },
});
