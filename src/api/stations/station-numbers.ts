/** The numbers that a partner's station has had, and their changes (NUM-1, NUM-2). */
import { z } from 'zod';
import { changeNumber, previewNumber } from '../../actions/stations/change-numbers.ts';
import { STATION_NO_LENGTH_MAX } from '../../domain/stations/station.ts';
import { findStation } from '../../store/overview/station-months.ts';
import { listNumberChanges } from '../../store/stations/number-changes.ts';
import * as fields from '../body-fields.ts';
import { id, month, namedSchema, text } from '../fields.ts';
import { noSuchStation } from '../overview/station-months.ts';
import { authorOf, reasonForAudit } from '../reason-body.ts';
import { command, show } from '../route.ts';
import { shortText } from './fields.ts';

const numberFields = {
  partnerOrgId: fields.id,
  partnerStationNo: shortText(STATION_NO_LENGTH_MAX).meta({ description: 'The present number.' }),
  newStationNo: shortText(STATION_NO_LENGTH_MAX),
  fromMonth: fields.billMonth.nullable().meta({
    description:
      'The first month of the new number. Null corrects a mistake; a correction to the previous number undoes the last change.',
  }),
};

const numberChange = namedSchema(
  'StationNumberChange',
  z.strictObject({
    stationId: id,
    isTakenBack: z
      .boolean()
      .meta({ description: 'The request undoes the last renumbering that applied from a given month.' }),
    unpaidMonths: z.array(month).meta({ description: 'Unpaid months that get the new number.' }),
    keptMonths: z.array(month).meta({
      description:
        'Months of the new number that are paid or in an order. Their amounts and existing lists stay.',
    }),
  }),
);

const previewRoute = command('POST /station-numbers/preview', {
  id: 'previewStationNumber',
  summary: 'Show which months a change of a partner’s station number concerns',
  role: 'operator',
  duties: ['platform'],
  body: z.strictObject(numberFields),
  answer: numberChange,
  run: ({ store }, { partnerOrgId, ...request }) => previewNumber(store, partnerOrgId, request),
});

const changeRoute = command('POST /station-numbers', {
  id: 'changeStationNumber',
  summary: 'Correct a partner’s station number, or change it from a month',
  role: 'operator',
  duties: ['platform'],
  body: z.strictObject({ ...numberFields, reason: reasonForAudit }),
  answer: numberChange,
  run: ({ store }, { partnerOrgId, reason, ...request }, call) =>
    changeNumber(store, partnerOrgId, request, authorOf(call, reason)),
});

const showRoute = show('GET /station-mappings/{id}/numbers', {
  id: 'showStationNumbers',
  summary: 'Show the present and the former numbers of a partner’s station',
  ids: { id: noSuchStation },
  answer: namedSchema(
    'StationNumbers',
    z.strictObject({
      partnerStationNo: text,
      changes: z
        .array(
          z.strictObject({
            id,
            formerNo: text,
            fromMonth: month.nullable().meta({
              description: 'The first month of the next number. Null: the former number was a mistake.',
            }),
          }),
        )
        .meta({ description: 'Oldest first.' }),
    }),
  ),
  async read({ store }, { path }) {
    const station = await findStation(store, path.id);
    if (station === null) throw noSuchStation(path.id);
    const changes = (await listNumberChanges(store, [station.stationId])).get(station.stationId) ?? [];
    return {
      partnerStationNo: station.partnerStationNo,
      changes: changes.map(({ id, formerNo, fromMonth }) => ({ id, formerNo, fromMonth })),
    };
  },
});

export const STATION_NUMBER_ROUTES = [previewRoute, changeRoute, showRoute] as const;
