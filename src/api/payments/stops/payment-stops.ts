/** Payment stops of stations (AUD-5). */

import { z } from 'zod';
import { changePaymentStop } from '../../../actions/payments/stops/stop-payments.ts';
import { isoInstant } from '../../../store/instant.ts';
import { listPaymentStops } from '../../../store/payments/stops/payment-stops.ts';
import { listPlatformStationIds } from '../../../store/stations/station-mapping-changes.ts';
import { id, instant, namedSchema, text } from '../../fields.ts';
import { filter } from '../../filters.ts';
import { column } from '../../headings.ts';
import { billFilters } from '../../ledger/bill-filter.ts';
import { pageOf, readIdCursor } from '../../list-parameters.ts';
import { reasonForAudit } from '../../reason-body.ts';
import { command, list } from '../../route.ts';
import { notFound as noSuchStation } from '../../stations/stations.ts';

const listRoute = list('GET /payment-stops', {
  id: 'listPaymentStops',
  summary: 'List the stations whose payments are stopped',
  duties: ['approval'],
  filters: { platformStationId: billFilters.platformStationId, stationSelection: filter.stationSelection },
  item: namedSchema(
    'PaymentStop',
    z.strictObject({
      platformStationId: id,
      platformStationNo: text.nullable(),
      householdName: text.nullable(),
      reason: text,
      stoppedBy: text,
      createTime: instant,
    }),
  ),
  pageName: 'PaymentStops',
  file: {
    name: { en: 'payment-stops', zh: '止付的电站' },
    columns: [
      column('platformStationNo', 'Our station number', '我方站号'),
      'householdName',
      'reason',
      column('stoppedBy', 'Stopped by', '止付人'),
      'createTime',
    ],
  },
  async read({ store }, given, { cursor, limit }) {
    const stops = await listPaymentStops(store, given, { beforeId: readIdCursor(cursor), limit: limit + 1 });
    return pageOf(
      stops,
      limit,
      (last) => last.platformStationId,
      (one) => ({ ...one, createTime: isoInstant(one.createTime) }),
    );
  },
});

const changeRoute = command('PUT /own-stations/{id}/payment-stop', {
  id: 'changePaymentStop',
  summary: 'Stop the payments of a station, or lift the stop',
  role: 'clerk',
  ids: { id: noSuchStation },
  body: z.strictObject({ stopped: z.boolean(), reason: reasonForAudit }),
  answer: namedSchema('PaymentStopState', z.strictObject({ stopped: z.boolean() })),
  async run({ store }, body, { path, operator }) {
    if ((await listPlatformStationIds(store, [path.id])).length === 0) throw noSuchStation(path.id);
    await changePaymentStop(store, path.id, { ...body, actor: operator.name });
    return { stopped: body.stopped };
  },
});

export const PAYMENT_STOP_ROUTES = [listRoute, changeRoute] as const;
