/** Our own stations: number, household and default project company (STN-1). */
import { z } from 'zod';
import { type SentStation, saveStations } from '../../actions/stations/save-stations.ts';
import { maskedAccount } from '../../domain/masked.ts';
import { ACCOUNT_STATUS_WORDS } from '../../domain/payees/account-words.ts';
import { similarStationExists } from '../../domain/stations/similar-names.ts';
import {
  HOUSEHOLD_CASES,
  HOUSEHOLD_NAME_LENGTH_MAX,
  NAME_LENGTH_MAX,
  noSuchStation,
  STATION_NO_LENGTH_MAX,
} from '../../domain/stations/station.ts';
import type { Language } from '../../domain/text.ts';
import { RefusedError } from '../../errors/errors.ts';
import type { Db } from '../../store/db.ts';
import { findSimilarNumbers } from '../../store/stations/similar-numbers.ts';
import { listPlaceNames, listStations, loadHouseholds } from '../../store/stations/station-lists.ts';
import { id, listOf, month, namedSchema, text } from '../fields.ts';
import { filter } from '../filters.ts';
import { column } from '../headings.ts';
import { readIdCursor } from '../list-parameters.ts';
import { bankAccount } from '../payees/account-view.ts';
import { authorOf, reasonForAudit } from '../reason-body.ts';
import { type Answer, command, list, show } from '../route.ts';
import { IS_BLANK } from '../schema-texts.ts';
import { absentMonths, givenId, plainId, shortText, withAbsentMonths } from './fields.ts';

const FOUND_AT_ONCE = 50;

const station = namedSchema(
  'OwnStation',
  z.strictObject({
    platformStationId: id,
    platformStationNo: text,
    platformStationName: text.meta({ description: 'Empty if the station has none.' }),
    householdName: text.nullable(),
    projectCompanyId: id.nullable().meta({ description: 'The default for new mappings.' }),
    projectCompanyName: text.nullable(),
    township: text.nullable(),
    village: text.nullable(),
    mappings: z.array(
      z.strictObject({
        stationId: id.meta({ description: 'The id of the mapping, for /stations/{stationId}/months.' }),
        partnerOrgId: id,
        partnerName: text,
        partnerStationNo: text,
        activeFromMonth: month,
        activeToMonth: month.nullable(),
        absentMonths,
        householdName: text.nullable(),
        projectCompanyName: text,
      }),
    ),
    payee: bankAccount
      .pick({ holder: true, accountNo: true, status: true })
      .nullable()
      .meta({ description: 'The newest payee version of the station’s latest owner that was not rejected.' }),
    stop: z.strictObject({ reason: text, stoppedBy: text }).nullable(),
    waitsForUpload: z
      .boolean()
      .meta({ description: 'It is not paid, because its row in an uploaded ledger waits.' }),
  }),
);

const changeBody = z.strictObject({
  /** Full-width characters are made plain, as in files. */
  platformStationNo: z
    .string()
    .normalize('NFKC')
    .trim()
    .min(1, IS_BLANK)
    .max(STATION_NO_LENGTH_MAX)
    .optional(),
  platformStationName: z.string().trim().max(NAME_LENGTH_MAX).optional(),
  householdName: shortText(HOUSEHOLD_NAME_LENGTH_MAX).nullable().optional(),
  projectCompanyId: plainId.nullable().optional().meta({ description: 'Null removes the default company.' }),
  projectCompanyName: shortText(NAME_LENGTH_MAX)
    .optional()
    .meta({ description: 'An alternative to the project company’s id. A new name creates a company.' }),
  reason: reasonForAudit.optional(),
});

export const newStationBody = changeBody
  .required({ platformStationNo: true })
  .extend({ platformStationId: givenId });

const only = filter.oneOf(
  HOUSEHOLD_CASES,
  'Only stations that have no mapping, whose `payee` is in the given state, or that are stopped (`stop`, `waitsForUpload`).',
);

export const STATION_FILTERS = {
  projectCompanyId: filter.id('Only stations with this default company.'),
  stationSelection: filter.stationSelection,
  partnerOrgId: filter.partnerOrgId,
  only,
  rentPlan: filter.oneOf(
    ['ENDING', 'NO_PARTNER'],
    'Only stations whose rent plan ends within three months, or has months without a partner.',
  ),
  township: filter.text('Only stations in exactly this township.'),
  village: filter.text('Only stations in exactly this village.'),
};

const listOwnStations = list('GET /own-stations', {
  id: 'listOwnStations',
  summary: 'List our stations',
  duties: ['platform'],
  filters: {
    search: filter.text('Only stations with this text in their number, or with this id.'),
    ...STATION_FILTERS,
  },
  item: station,
  pageName: 'OwnStations',
  file: {
    name: { en: 'our-stations', zh: '我方电站' },
    columns: [
      'platformStationNo',
      'householdName',
      'projectCompanyName',
      'platformStationName',
      'platformStationId',
      // An import of stations must not know these headings, so that a corrected download changes nothing else.
      column('mappings.-1.partnerName', 'Last partner', '最近的合作方'),
      column('mappings.-1.partnerStationNo', 'Last partner’s number', '最近的合作方站号'),
      column('payee.accountNo', 'Payee’s last digits', '收款账户尾号'),
      column('payee.status', 'Payee’s state', '收款账户状态'),
      column('stop.reason', 'Reason for the stop', '止付原因'),
    ],
    words: { 'payee.status': ACCOUNT_STATUS_WORDS },
  },
  read: async ({ store }, given, { cursor, limit }) => {
    const { items, nextCursor } = await listStations(
      store,
      { ...given, inNames: false },
      { beforeId: readIdCursor(cursor), limit },
    );
    return { items: items.map(stationView), nextCursor };
  },
});

/** The text is in the body, because a household's name must not appear in a URL. */
const searchOwnStations = command('POST /own-station-searches', {
  id: 'searchOwnStations',
  summary:
    'Search our stations by number, household, cardholder, name, id, or a whole phone, ID or card number',
  role: 'viewer',
  body: z.strictObject({
    text: shortText(NAME_LENGTH_MAX),
    projectCompanyId: plainId.optional(),
    partnerOrgId: plainId.optional(),
    stationSelection: plainId.optional(),
    only: only.optional(),
    township: shortText(NAME_LENGTH_MAX).optional(),
    village: shortText(NAME_LENGTH_MAX).optional(),
    cursor: plainId.optional().meta({ description: 'The `nextCursor` of the page before.' }),
  }),
  answer: listOf('FoundOwnStations', station),
  run: async ({ store }, { text: search, cursor = null, ...chosen }) => {
    const { projectCompanyId = null, partnerOrgId = null, stationSelection = null, only = null } = chosen;
    const given = {
      ...chosen,
      search,
      inNames: true,
      projectCompanyId,
      partnerOrgId,
      stationSelection,
      only,
    };
    const { items, nextCursor } = await listStations(store, given, {
      beforeId: cursor,
      limit: FOUND_AT_ONCE,
    });
    return { items: items.map(stationView), nextCursor };
  },
});

const showPlaces = show('GET /household-places', {
  id: 'showHouseholdPlaces',
  summary: 'Show the townships and villages of our stations',
  filters: { township: filter.text('Only the villages of this township.') },
  answer: namedSchema(
    'HouseholdPlaces',
    z.strictObject({ townships: z.array(text), villages: z.array(text) }),
  ),
  read: async ({ store }, _call, { township }) => ({
    townships: await listPlaceNames(store, 'township', null),
    villages: await listPlaceNames(store, 'village', township),
  }),
});

const warnings = z
  .array(text)
  .meta({ description: 'Names each station whose number differs only in leading zeros, case or width.' });

async function findWarnings(db: Db, stationNo: string, language: Language): Promise<string[]> {
  const similar = [...(await findSimilarNumbers(db, null, [stationNo]))].filter((one) => one !== stationNo);
  return similar.map((one) => similarStationExists(one)[language]);
}

const checkOwnStationNumber = command('POST /own-station-checks', {
  id: 'checkOwnStationNumber',
  summary: 'Check whether a new station number resembles an existing one; nothing is changed',
  role: 'operator',
  body: changeBody.pick({ platformStationNo: true }).required(),
  answer: namedSchema('OwnStationCheck', z.strictObject({ warnings })),
  run: async ({ store }, { platformStationNo }, { language }) => ({
    warnings: await findWarnings(store, platformStationNo, language),
  }),
});

const createOwnStation = command('POST /own-stations', {
  id: 'createOwnStation',
  summary: 'Create one of our stations; the same request again gets 200',
  role: 'operator',
  duties: ['platform'],
  status: 201,
  body: newStationBody,
  answer: namedSchema('CreatedOwnStation', station.extend({ warnings: warnings.optional() })),
  run: async ({ store }, body, call) => {
    const found = await findWarnings(store, body.platformStationNo, call.language);
    const sent = sentStationOf('CREATE', body.platformStationId ?? null, body);
    const [saved] = await saveStations(store, [sent], authorOf(call, body.reason));
    if (saved!.outcome !== 'CREATED') call.response.status(200);
    const created = await getStation(store, saved!.id);
    return found.length === 0 ? created : { ...created, warnings: found };
  },
});

const showOwnStation = show('GET /own-stations/{id}', {
  id: 'showOwnStation',
  summary: 'Show one of our stations',
  duties: ['platform', 'approval'],
  ids: { id: notFound },
  answer: station,
  read: ({ store }, { path }) => getStation(store, path.id),
});

const changeOwnStation = command('PUT /own-stations/{id}', {
  id: 'changeOwnStation',
  summary: 'Change one of our stations; fields that are left out keep their values',
  role: 'operator',
  duties: ['platform'],
  ids: { id: notFound },
  body: changeBody,
  answer: station,
  run: async ({ store }, body, call) => {
    await saveStations(store, [sentStationOf('CHANGE', call.path.id, body)], authorOf(call, body.reason));
    return getStation(store, call.path.id);
  },
});

export const OWN_STATION_ROUTES = [
  listOwnStations,
  checkOwnStationNumber,
  createOwnStation,
  searchOwnStations,
  showPlaces,
  showOwnStation,
  changeOwnStation,
] as const;

export function sentStationOf(
  may: SentStation['may'],
  id: string | null,
  body: z.output<typeof changeBody>,
): SentStation {
  const { platformStationNo: stationNo, platformStationName: name, householdName, projectCompanyId } = body;
  const fields = { stationNo, name, householdName, projectCompanyId };
  return { pointer: '', may, id, fields, companyName: body.projectCompanyName, mappings: [] };
}

async function getStation(db: Db, stationId: string): Promise<Answer<typeof station>> {
  const [found] = await loadHouseholds(db, [String(BigInt(stationId))]);
  if (found === undefined) throw notFound(stationId);
  return stationView(found);
}

export function notFound(stationId: string): RefusedError {
  const { kind, code, message } = noSuchStation(stationId);
  return new RefusedError(kind, code, message);
}

function stationView(stored: Awaited<ReturnType<typeof loadHouseholds>>[number]): Answer<typeof station> {
  const { id, stationNo, name, mappings, holder, lastFour, status, reason, stoppedBy, ...fields } = stored;
  return {
    platformStationId: id,
    platformStationNo: stationNo,
    platformStationName: name,
    ...fields,
    mappings: mappings.map((one) => {
      const { stationId, partnerOrgId, partnerName, partnerStationNo, householdName, projectCompanyName } =
        one;
      const { activeFromMonth, activeToMonth, absentMonths } = one;
      const names = { partnerName, partnerStationNo, householdName, projectCompanyName };
      return withAbsentMonths({
        stationId,
        partnerOrgId,
        ...names,
        activeFromMonth,
        activeToMonth,
        absentMonths,
      });
    }),
    payee: status === null ? null : { holder: holder!, accountNo: maskedAccount(lastFour!), status },
    stop: reason === null ? null : { reason, stoppedBy: stoppedBy! },
    waitsForUpload: Number(fields.waitsForUpload) === 1,
  };
}
