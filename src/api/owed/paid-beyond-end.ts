/** The rent that was paid beyond the end of a lease or mapping, as long as it waits for a clerk (HAP-11). */
import { z } from 'zod';
import { listUndecidedAfterEnd, sumUpPaid } from '../../domain/owed/paid-beyond-end.ts';
import { readRoofs } from '../../store/owed/roofs.ts';
import { listPlans } from '../../store/rent-plans/rent-plans.ts';
import { loadStations } from '../../store/stations/station-lists.ts';
import { id, money, month, namedSchema } from '../fields.ts';
import { show } from '../route.ts';
import { notFound } from '../stations/stations.ts';

export const paidBeyondEnd = namedSchema(
  'PaidBeyondEnd',
  z.strictObject({
    amount: money.meta({ description: 'The rent that is already paid for the time after the end.' }),
    months: z.array(month).meta({ description: 'Oldest first.' }),
  }),
);

export const showPaidBeyondEnd = show('GET /own-stations/{id}/paid-beyond-end', {
  id: 'showPaidBeyondEnd',
  summary:
    'Show the undecided rent that was paid for months after the end of a station’s rent plan or mapping',
  ids: { id: notFound },
  answer: namedSchema(
    'UndecidedBeyondEnd',
    z.strictObject({
      amount: money,
      items: z.array(
        z.strictObject({
          partnerOrgId: id,
          billYearMonth: month,
          amount: money,
          isWhole: z.boolean().meta({ description: 'False if the lease ends within this month.' }),
          hasOurBill: z.boolean().meta({
            description:
              'Our bill still has rent for this whole month. Otherwise the partner’s bill needs a verdict.',
          }),
        }),
      ),
    }),
  ),
  async read({ store }, { path }) {
    const books = (await readRoofs(store, [path.id])).get(path.id);
    if (books === undefined && (await loadStations(store, [path.id])).length === 0) throw notFound(path.id);
    const rows = (await listPlans(store, [path.id])).get(path.id)?.rows ?? [];
    const undecided = books === undefined ? [] : listUndecidedAfterEnd(books, rows);
    return {
      amount: sumUpPaid(undecided).amount,
      items: undecided.map(({ month: billYearMonth, ...rest }) => ({ ...rest, billYearMonth })),
    };
  },
});
