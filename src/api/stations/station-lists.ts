/** Saves a pasted list of station numbers as a filter. Lists take its id as the parameter `stationSelection`. */
import { z } from 'zod';
import { saveStationList } from '../../actions/stations/save-station-list.ts';
import { splitNumbers } from '../../domain/overview/search-terms.ts';
import type { Db } from '../../store/db.ts';
import { isoInstant } from '../../store/instant.ts';
import { findStationList } from '../../store/stations/station-selections.ts';
import { count, id, instant, namedSchema, text } from '../fields.ts';
import { noSuchStationList } from '../refusals.ts';
import { type Answer, command, show } from '../route.ts';
import { IS_BLANK } from '../schema-texts.ts';

const TEXT_LENGTH_MAX = 200_000;

const stationList = namedSchema(
  'StationSelection',
  z.strictObject({
    stationSelection: id.meta({ description: 'Lists take it as the query parameter `stationSelection`.' }),
    numbers: count.meta({ description: 'How many different numbers were given.' }),
    stations: count.meta({
      description: 'Number of stations found. A number can belong to stations of several partners.',
    }),
    unknown: z.array(text).meta({ description: 'Numbers for which no station was found.' }),
    createTime: instant,
  }),
);

export const stationListBody = z.strictObject({
  text: z
    .string()
    .max(TEXT_LENGTH_MAX)
    .refine((text) => text.trim() !== '', IS_BLANK)
    .meta({
      description:
        'Station numbers, the partner’s or ours, separated by line breaks, spaces, tabs, commas or semicolons.',
      examples: ['QG371425-0001\nPS3715220002'],
    }),
});

const saveRoute = command('POST /station-selections', {
  id: 'createStationSelection',
  summary: 'Save a list of station numbers as a filter',
  role: 'viewer',
  publicIn: 'other',
  status: 201,
  body: stationListBody,
  answer: stationList,
  run: async ({ store }, { text }, { operator }) =>
    getStationList(store, await saveStationList(store, splitNumbers(text), operator.name)),
});

const showRoute = show('GET /station-selections/{id}', {
  id: 'showStationSelection',
  summary: 'Show a saved station filter and its unknown numbers',
  ids: { id: noSuchStationList },
  answer: stationList,
  read: ({ store }, { path }) => getStationList(store, path.id),
});

export const STATION_LIST_ROUTES = [saveRoute, showRoute] as const;

async function getStationList(db: Db, id: string): Promise<Answer<typeof stationList>> {
  const saved = await findStationList(db, id);
  if (saved === null) throw noSuchStationList(id);
  return {
    stationSelection: id,
    numbers: saved.numberCount,
    stations: Number(saved.stations),
    unknown: saved.unknownNumbers,
    createTime: isoInstant(saved.createTime),
  };
}
