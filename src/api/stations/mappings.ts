/** A station mapping says which of our stations a partner's station is, and for which months (DEC-3). */

import { z } from 'zod';
import { saveMapping } from '../../actions/stations/save-mapping.ts';
import { PAYMENT_CYCLES } from '../../domain/ledger/payment-terms.ts';
import { PAYMENT_CYCLE_WORDS } from '../../domain/ledger/term-words.ts';
import { ABSENT_MONTHS_MAX } from '../../domain/stations/mapping-period.ts';
import {
  HOUSEHOLD_NAME_LENGTH_MAX,
  NAME_LENGTH_MAX,
  STATION_NO_LENGTH_MAX,
} from '../../domain/stations/station.ts';
import { sumWaitingBills } from '../../domain/stations/waiting-bills.ts';
import { isoInstant } from '../../store/instant.ts';
import { findStation } from '../../store/overview/station-months.ts';
import { listMappings } from '../../store/stations/mapping-lists.ts';
import { findPlatformStations } from '../../store/stations/platform-stations.ts';
import { listRowsWaitingForMapping } from '../../store/stations/waiting-bills.ts';
import * as fields from '../body-fields.ts';
import { confirms } from '../confirmations.ts';
import { billsAndAmount, id, instant, money, month, namedSchema, stationFields, text } from '../fields.ts';
import { filter } from '../filters.ts';
import { amountColumn, column } from '../headings.ts';
import { paymentCycle } from '../ledger/fields.ts';
import { readIdCursor } from '../list-parameters.ts';
import { noSuchStation } from '../overview/station-months.ts';
import { reasonForAudit } from '../reason-body.ts';
import { command, list, show } from '../route.ts';
import { message } from '../schema-texts.ts';
import { absentMonths, PROJECT_COMPANY_ID_COLUMN, plainId, shortText, withAbsentMonths } from './fields.ts';

const STATIONS_SHOWN_MAX = 20;

const mappingFields = {
  id: id.meta({ description: 'The `stationId` of other responses.' }),
  partnerOrgId: id,
  partnerStationNo: text,
  partnerStationId: text,
  /** Null: none of our stations is assigned yet, so the bills cannot be compared. */
  platformStationId: id.nullable(),
  projectCompanyId: id,
  projectCompanyName: text,
  activeFromMonth: month,
  /** Null: the mapping has no end. */
  activeToMonth: month.nullable(),
  absentMonths,
  householdName: text.nullable(),
  /** Why another partner may have the same platform station in the same months. Null: this is not allowed. */
  overlapReason: text.nullable(),
  paymentCycle: paymentCycle.nullable().meta({ description: 'Null: the partner’s payment cycle applies.' }),
  openingBalance: money.meta({
    description: 'Rent, less payments and deductions, that is not stored here. It may be negative.',
  }),
  updateTime: instant,
};

const listRoute = list('GET /station-mappings', {
  id: 'listStationMappings',
  summary: 'List station mappings',
  duties: ['platform'],
  filters: {
    partnerOrgId: filter.partnerOrgId,
    partnerStationNo: filter.text('Only this station of the partner.'),
    platformStationId: filter.id('Only mappings to this station of ours.'),
    incomplete: filter.flag('True: only mappings without a station of ours.'),
    stationSelection: filter.stationSelection,
  },
  item: namedSchema('StationMapping', z.strictObject({ ...stationFields, ...mappingFields })),
  pageName: 'StationMappings',
  file: {
    name: { en: 'station-mappings', zh: '站号对照' },
    columns: [
      'partnerName',
      'partnerStationNo',
      column('partnerStationId', 'Partner’s station id', '合作方电站编号'),
      'householdName',
      'platformStationNo',
      'platformStationName',
      'projectCompanyName',
      column('activeFromMonth', 'Active from', '生效月份'),
      column('activeToMonth', 'Active to', '失效月份'),
      PROJECT_COMPANY_ID_COLUMN,
      column('overlapReason', 'Reason for overlap', '重叠原因'),
      column('paymentCycle', 'Payment cycle', '付款周期'),
      amountColumn('openingBalance', 'Opening balance', '期初余额'),
    ],
    words: { paymentCycle: PAYMENT_CYCLE_WORDS },
  },
  async read({ store }, given, { cursor, limit }) {
    const { items, nextCursor } = await listMappings(store, given, { beforeId: readIdCursor(cursor), limit });
    return {
      items: items.map((row) => ({ ...withAbsentMonths(row), updateTime: isoInstant(row.updateTime) })),
      nextCursor,
    };
  },
});

export const sentMapping = z.strictObject({
  partnerOrgId: plainId,
  partnerStationNo: shortText(STATION_NO_LENGTH_MAX),
  /** Null leaves the mapping incomplete: its platform station is not known yet. */
  platformStationId: plainId.nullable().optional(),
  platformStationNo: shortText(STATION_NO_LENGTH_MAX)
    .optional()
    .meta({ description: 'Our station number, as an alternative to the station’s id.' }),
  // An existing mapping keeps the fields that are left out.
  partnerStationId: shortText(STATION_NO_LENGTH_MAX).optional(),
  projectCompanyId: plainId.optional().meta({
    description:
      'Send the project company’s id or its name. If neither is sent, a new mapping gets the company of our station.',
  }),
  projectCompanyName: shortText(NAME_LENGTH_MAX).optional(),
  /** A new mapping needs it. */
  activeFromMonth: fields.billMonth.optional(),
  /** The last month of the mapping. Null means no end. */
  activeToMonth: fields.billMonth.nullable().optional(),
  returnFromMonth: fields.billMonth.optional().meta({
    description:
      'The station returns to this partner in this month. The ended mapping keeps its earlier months, and becomes open-ended again.',
  }),
  absentMonths: z.array(fields.billMonth).max(ABSENT_MONTHS_MAX).optional().meta({
    description: 'Corrects the months between the station’s move to another partner and its return.',
  }),
  /** Replaces the name that the partner pushes. Null shows the pushed name again. */
  householdName: shortText(HOUSEHOLD_NAME_LENGTH_MAX).nullable().optional(),
  allowOverlap: confirms(
    ['MAPPING_OVERLAP'],
    z.boolean().optional(),
    'True, with a reason: the months may overlap another partner’s mapping of the same station of ours.',
  ),
  paymentCycle: z
    .enum(PAYMENT_CYCLES)
    .nullable()
    .optional()
    .meta({ description: 'Null: the partner’s payment cycle applies. A change needs a reason.' }),
  openingBalance: fields.signedAmount
    .optional()
    .meta({ description: 'The opening balance may be negative. A change needs a reason.' }),
  seenOpeningBalance: confirms(
    ['OPENING_BALANCE_NOT_SEEN'],
    fields.signedAmount.optional(),
    'The opening balance that you last read; needed to change one that is not 0. The change is refused if the stored balance differs, for example after an approval raised it.',
  ),
  reason: reasonForAudit.optional(),
});

export const explainsOverlap = (body: Pick<z.output<typeof sentMapping>, 'allowOverlap' | 'reason'>) =>
  body.allowOverlap !== true || body.reason !== undefined;

export const OVERLAP_NEEDS_REASON = {
  path: ['reason'],
  message: message({ en: 'is required with allowOverlap', zh: '使用 allowOverlap 时必须填写' }),
};

const saveRoute = command('POST /station-mappings', {
  id: 'putStationMapping',
  summary: 'Create or change a station mapping',
  role: 'operator',
  duties: ['platform'],
  body: sentMapping.refine(explainsOverlap, OVERLAP_NEEDS_REASON),
  answer: namedSchema('WrittenStationMapping', z.strictObject(mappingFields)),
  async run({ store }, requested, { operator, response }) {
    const { isNew, mapping } = await saveMapping(store, requested, operator.name);
    if (isNew) response.status(201);
    return { ...withAbsentMonths(mapping), updateTime: isoInstant(mapping.updateTime) };
  },
});

const waitingBillsRoute = show('GET /station-mappings/{id}/waiting-bills', {
  id: 'showWaitingBills',
  summary: 'Show how many bills wait for a station mapping, and the tasks to retry',
  ids: { id: noSuchStation },
  answer: namedSchema(
    'WaitingBills',
    z.strictObject({
      toRetry: billsAndAmount.meta({
        description: 'Stored bills that could not be compared without a platform station.',
      }),
      toPushAgain: billsAndAmount.meta({
        description:
          'Bills that were refused because the station had no mapping. The partner must push them again.',
      }),
      taskCodes: z.array(text).meta({ description: 'The tasks to retry, of the stage income-diff.' }),
    }),
  ),
  async read({ store }, { path }) {
    if ((await findStation(store, path.id)) === null) throw noSuchStation(path.id);
    return sumWaitingBills(await listRowsWaitingForMapping(store, path.id));
  },
});

const platformStationsRoute = show('GET /platform-stations', {
  id: 'findPlatformStations',
  summary: 'Find our own stations by number',
  filters: { search: filter.text('The beginning of the station’s number, or its whole id.') },
  answer: namedSchema(
    'PlatformStations',
    z.strictObject({
      items: z.array(
        z.strictObject({
          id,
          stationNo: text,
          name: text,
          mappings: z
            .array(z.strictObject({ partnerOrgId: id, partnerName: text, partnerStationNo: text }))
            .meta({ description: 'The partners’ stations that are mapped to this station of ours.' }),
        }),
      ),
      more: z
        .boolean()
        .meta({ description: 'True: more stations match. Search with a longer part of the number.' }),
    }),
  ),
  async read({ store }, _call, { search }) {
    // An empty text matches all stations. One row more than is shown tells whether there are `more`.
    const found = await findPlatformStations(store, search?.trim() ?? '', STATIONS_SHOWN_MAX + 1);
    return { items: found.slice(0, STATIONS_SHOWN_MAX), more: found.length > STATIONS_SHOWN_MAX };
  },
});

export const MAPPING_ROUTES = [listRoute, saveRoute, waitingBillsRoute, platformStationsRoute] as const;
