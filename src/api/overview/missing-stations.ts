/** The stations whose bill for a month is missing. If the bill was sent but refused, `refusedPush` says when and why. */

import { z } from 'zod';
import { basisOfMonth } from '../../domain/ledger/payment-terms.ts';
import { refusalForClerks } from '../../domain/pushes/pushed-field-words.ts';
import { isoInstant } from '../../store/instant.ts';
import { findDefaultMonth } from '../../store/ledger/default-month.ts';
import { withNotes } from '../../store/lists/names.ts';
import { listMissingStations } from '../../store/overview/missing-stations.ts';
import { id, instant, money, month, namedSchema, noteFields, stationFields, text } from '../fields.ts';
import { filter } from '../filters.ts';
import { amountColumn, column, LAST_NOTE, STATION } from '../headings.ts';
import { readIdCursor } from '../list-parameters.ts';
import { list } from '../route.ts';

export const monthOrLatest = filter.month(
  'The bill month. Default: the latest past month for which any partner has sent bills.',
);

const missingStation = namedSchema(
  'MissingStation',
  z.strictObject({
    ...stationFields,
    stationId: id,
    partnerStationNo: text,
    partnerStationId: text,
    projectCompanyName: text,
    lastMonth: month.nullable().meta({ description: 'The last month that was sent.' }),
    expectedAmount: money
      .nullable()
      .meta({ description: 'Our own bill’s rent of the month, else the last rent that was sent.' }),
    refusedPush: z
      .strictObject({
        pushId: id,
        acceptedAt: instant,
        reason: text.nullable(),
        message: text.nullable(),
      })
      .nullable()
      .meta({ description: 'The last push with a bill of the month that was refused.' }),
    ...noteFields,
  }),
);

export const listMissingStationsRoute = list('GET /missing-stations', {
  id: 'listMissingStations',
  summary: 'List stations whose bill for a month is missing',
  filters: {
    month: monthOrLatest,
    partnerOrgId: filter.partnerOrgId,
    stationSelection: filter.stationSelection,
    hideNotDue: filter.hideNotDue,
  },
  item: missingStation,
  pageName: 'MissingStations',
  extra: { month },
  file: {
    name: { en: 'missing-stations', zh: '缺报电站' },
    columns: [
      ...STATION,
      'projectCompanyName',
      column('lastMonth', 'Last month sent', '最近报送账期'),
      amountColumn('expectedAmount', 'Expected rent', '预计租金'),
      column('refusedPush.message', 'Why it was refused', '拒收原因'),
      ...LAST_NOTE,
    ],
  },
  async read({ store }, given, { cursor, limit }, { language }) {
    const month = given.month ?? (await findDefaultMonth(store));
    const page = { afterStationId: readIdCursor(cursor), limit };
    const { items, nextCursor } = await listMissingStations(store, { ...given, month }, page);
    return {
      month,
      items: items.map(({ refusedPush: refused, basisChanges, ...station }) => ({
        ...withNotes(station),
        refusedPush:
          refused === null
            ? null
            : {
                pushId: refused.pushId,
                acceptedAt: isoInstant(refused.acceptedAt),
                reason: refused.reason,
                message: refusalForClerks(language, refused, basisOfMonth(basisChanges, month)),
              },
      })),
      nextCursor,
    };
  },
});
