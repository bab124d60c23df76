/**
 * Creates and changes our stations for the API, with their mappings, all or none (STN-1, STN-9). One station and some
 * hundred take the same steps and the same number of statements. A station that is sent as it is stored is not locked, so
 * a platform can send all its stations every day.
 *
 * Protected by: the guards of the changing stations and of their mappings, and the unique keys of number and id.
 */

import type { RowOutcome } from '../../domain/imports/import.ts';
import { stationNotUnique } from '../../domain/stations/naming-faults.ts';
import { isOtherOwner, otherCompany, otherOwner } from '../../domain/stations/other-owner.ts';
import {
  isCreatedBy,
  type StationChange,
  type StationJudgement,
  type StationRequest,
} from '../../domain/stations/station.ts';
import { BusyError, RefusedError } from '../../errors/errors.ts';
import { hitsUniqueKey } from '../../store/duplicate-key.ts';
import { defaultCompanyOf, listStationsNamed, type StoredStation } from '../../store/stations/named.ts';
import { listMappingRows } from '../../store/stations/station-mapping-changes.ts';
import type { Store } from '../../store/store.ts';
import { lockGuards, partnerStationGuard, platformStationGuard } from '../../store/tasks/guards.ts';
import type { Transaction } from '../../store/transaction.ts';
import { type Author, getOrCreateCompanies } from './change-companies.ts';
import { changeStations, judgeAgainst } from './change-stations.ts';
import { type OwnedStation, readOwned } from './read-owned.ts';
import { type Entry, refuseEntries, refuseRepeated } from './refuse-entries.ts';
import {
  changesMapping,
  type FoundMapping,
  findSentMappings,
  mappingKey,
  type SentMapping,
  writeMappings,
} from './save-mapping.ts';

const ATTEMPTS_MAX = 3;

export interface SentStation extends Entry {
  /** The operations that the request allows. A repeated `CREATE` finds its station, and changes nothing. */
  readonly may: 'CREATE' | 'CHANGE' | 'CREATE_OR_CHANGE';
  /** Null: the number names the station. */
  readonly id: string | null;
  /** They have the number, unless the request may only change. */
  readonly fields: StationChange;
  /** An alternative to the company's id. A new name creates a company. */
  readonly companyName: string | undefined;
  /** They are written in this order. Each gets the station, and the company of `fields` unless it names its own. */
  readonly mappings: readonly SentMapping[];
}

export interface SavedStation {
  readonly id: string;
  /** `CHANGED` also if only a mapping was created or changed. */
  readonly outcome: Exclude<RowOutcome, 'REFUSED'>;
}

interface FoundStation extends Entry {
  readonly request: StationRequest;
  readonly judged: Exclude<StationJudgement, { readonly outcome: 'REFUSED' }>;
  readonly mappings: readonly FoundMapping[];
}

/**
 * @returns in the order of the request
 * @throws RefusedError; then nothing was changed
 */
export async function saveStations(
  store: Store,
  sent: readonly SentStation[],
  author: Author,
): Promise<SavedStation[]> {
  for (let attempt = 1; attempt <= ATTEMPTS_MAX; attempt++) {
    let saved: SavedStation[] = [];
    const save = async () => {
      saved = await store.transaction('save stations', (tx) => saveAll(tx, sent, author));
    };
    // If another request has just taken a number or an id, the next attempt finds its station.
    try {
      if (!(await hitsUniqueKey(save))) return saved;
    } catch (error) {
      if (!(error instanceof TakenMeanwhile)) throw error;
    }
  }
  throw new BusyError('the stations are being created by other requests');
}

class TakenMeanwhile extends Error {}

async function saveAll(tx: Transaction, sent: readonly SentStation[], author: Author) {
  const found = await findSentStations(tx, sent, author);
  const changing = found.filter(
    ({ judged, mappings }) => judged.outcome !== 'UNCHANGED' || mappings.some(changesMapping),
  );
  const owned = await lockStations(tx, changing);
  refuseEntries(changing, ({ request }) => refusalOfOwner(request, owned.get(request.id)));
  const outcomes = await changeStations(
    tx,
    changing.map(({ request }) => request),
    author,
  );
  const saved = new Map<FoundStation, SavedStation>();
  const mappings = changing.map((one, at) => {
    const written = outcomes[at]!;
    if (written.outcome === 'REFUSED') throw new TakenMeanwhile();
    const { id: platformStationId, outcome } = written;
    saved.set(one, { id: platformStationId, outcome: outcome === 'CREATED' ? outcome : 'CHANGED' });
    const station = { platformStationId, platformStationNo: one.judged.after.stationNo };
    const all = [...followersOf(one, owned.get(platformStationId), author), ...one.mappings];
    return all.map((mapping) => ({ ...mapping, ...station }));
  });
  await writeMappings(tx, mappings, author.actor);
  return found.map((one): SavedStation => saved.get(one) ?? { id: one.request.id!, outcome: 'UNCHANGED' });
}

/** Finds or creates the companies, and judges the stations without locking them. */
async function findSentStations(
  tx: Transaction,
  sent: readonly SentStation[],
  author: Author,
): Promise<FoundStation[]> {
  const named = await listStationsNamed(
    tx,
    sent.flatMap(({ fields }) => fields.stationNo ?? []),
    sent.flatMap(({ id }) => id ?? []),
  );
  const stored = identify(sent, named);
  const companyIds = await getOrCreateCompanies(
    tx,
    sent.map(({ fields: { projectCompanyId: id }, companyName: name }, at) =>
      id === null ? null : { id, name, current: defaultCompanyOf(stored[at]) },
    ),
    author,
  );
  refuseEntries(sent, (_one, at) => (companyIds[at] instanceof RefusedError ? companyIds[at] : null));
  const requests = sent.map((one, at) => {
    const projectCompanyId = (companyIds[at] as string | null) ?? one.fields.projectCompanyId;
    return requestOf({ ...one, fields: { ...one.fields, projectCompanyId } }, stored[at]!);
  });
  const judged = judgeAgainst(named, requests);
  refuseEntries(sent, (_one, at) => ('refusal' in judged[at]! ? judged[at].refusal : null));
  const mappings = await findSentMappings(
    tx,
    sent.flatMap((one, at) => one.mappings.map((mapping) => withStation(mapping, requests[at]!))),
    author,
  );
  return sent.map(({ pointer, mappings: { length } }, at) => ({
    pointer,
    request: requests[at]!,
    judged: judged[at] as FoundStation['judged'],
    mappings: mappings.splice(0, length),
  }));
}

/** @returns for each, the station with its id, or without an id the one with its number */
function identify(
  sent: readonly SentStation[],
  stations: readonly StoredStation[],
): (StoredStation | null)[] {
  const byId = Map.groupBy(stations, ({ id }) => id);
  const byNo = Map.groupBy(stations, ({ stationNo }) => stationNo);
  const namedBy = ({ id, fields }: SentStation) =>
    (id === null ? byNo.get(fields.stationNo!) : byId.get(id)) ?? [];
  refuseEntries(sent, (one) =>
    one.may === 'CREATE_OR_CHANGE' && namedBy(one).length > 1
      ? { kind: 'invalid', ...stationNotUnique(one.fields.stationNo!, namedBy(one)) }
      : null,
  );
  refuseRepeated(sent, (one) => {
    const [station] = namedBy(one);
    const id = station?.id ?? one.id;
    // Old stations may share a number, and keep it.
    const takesNo = one.fields.stationNo !== station?.stationNo;
    return [...(id === null ? [] : [id]), ...(takesNo ? [`number ${one.fields.stationNo}`] : [])];
  });
  return sent.map((one) => (namedBy(one).length === 1 ? namedBy(one)[0]! : null));
}

function requestOf({ may, id, fields }: SentStation, stored: StoredStation | null): StationRequest {
  if (may === 'CHANGE') return { isNew: false, id: id!, fields };
  if (stored === null || (may === 'CREATE' && !isCreatedBy(fields, stored)))
    return { isNew: true, id, fields: { ...fields, stationNo: fields.stationNo! } };
  // A number that only names the station must not undo a renumbering that commits meanwhile.
  return { isNew: false, id: stored.id, fields: id === null ? { ...fields, stationNo: undefined } : fields };
}

function withStation(mapping: SentMapping, { id, fields }: StationRequest): SentMapping {
  const namesCompany = (mapping.projectCompanyId ?? mapping.projectCompanyName) !== undefined;
  const company = namesCompany ? {} : { projectCompanyId: fields.projectCompanyId ?? undefined };
  return { ...mapping, ...company, platformStationId: id };
}

/** All guards at once, because their order holds across partners (ENG-17). @returns the stations that exist */
async function lockStations(tx: Transaction, stations: readonly FoundStation[]) {
  const ids = stations.flatMap(({ request }) => (request.isNew ? [] : request.id));
  const sent = stations.flatMap(({ mappings }) => mappings);
  const left = sent.flatMap(({ stored }) => stored?.platformStationId ?? []);
  await lockGuards(tx, [
    ...[...sent, ...(await listMappingRows(tx, ids))].map((one) => ({
      key: partnerStationGuard(one.partnerOrgId, one.partnerStationNo),
    })),
    ...[...ids, ...left].map((id) => ({ key: platformStationGuard(id) })),
  ]);
  return readOwned(tx, ids);
}

/** The owner and the company that a request replaces the station's with. A removed default company is no other one. */
function replacing({ fields }: StationRequest, station: OwnedStation) {
  return {
    name: fields.householdName === station.householdName ? undefined : fields.householdName,
    companyId:
      fields.projectCompanyId === station.projectCompanyId ? null : (fields.projectCompanyId ?? null),
  };
}

function refusalOfOwner(request: StationRequest, station: OwnedStation | undefined) {
  if (!station?.hasPast) return null;
  const { name, companyId } = replacing(request, station);
  if (name !== undefined && isOtherOwner(name, station, station.mappings)) return otherOwner(station);
  const present = station.mappings.at(-1)?.projectCompanyId ?? companyId;
  return companyId === null || companyId === present ? null : otherCompany(station);
}

/** Without bills, a station's mappings follow it to its new owner and company (STN-3). */
function followersOf(
  { pointer, request, mappings: sent }: FoundStation,
  station: OwnedStation | undefined,
  { reason }: Author,
): FoundMapping[] {
  if (station === undefined || station.hasPast) return [];
  const { name, companyId } = replacing(request, station);
  return station.mappings.flatMap((stored) => {
    const isSent = sent.some((one) => mappingKey(one) === mappingKey(stored));
    const change = {
      ...(name != null && stored.householdName !== null && { householdName: null }),
      ...(companyId !== null && !isSent && { projectCompanyId: companyId }),
    };
    const { partnerOrgId, partnerStationNo } = stored;
    const follower = { pointer, partnerOrgId, partnerStationNo, reason: reason ?? undefined, stored };
    return Object.keys(change).length === 0 ? [] : { ...follower, ...change };
  });
}
