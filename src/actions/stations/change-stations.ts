/** Creates and changes our own stations, up to some hundred in one transaction (STN-1, STN-2). */

import type { RowOutcome } from '../../domain/imports/import.ts';
import {
  judgeStation,
  type Station,
  type StationJudgement,
  type StationRefusal,
  type StationRequest,
} from '../../domain/stations/station.ts';
import { recordOperations } from '../../store/audit/operation-audit.ts';
import type { Db } from '../../store/db.ts';
import { keepNamesOfEarlierPayments } from '../../store/stations/kept-months.ts';
import { listStationsNamed } from '../../store/stations/named.ts';
import {
  generateStationIds,
  insertStations,
  renumberStations,
  updateStations,
} from '../../store/stations/stations.ts';
import { lockGuards, platformStationGuard } from '../../store/tasks/guards.ts';
import type { Transaction } from '../../store/transaction.ts';
import type { Author } from './change-companies.ts';

export type StationOutcome =
  | { readonly outcome: Exclude<RowOutcome, 'REFUSED'>; readonly id: string }
  | { readonly outcome: 'REFUSED'; readonly refusal: StationRefusal };

/**
 * @param requests at most one for each station and for each number; their companies must exist
 * @returns an outcome for each request, in the same order
 * @throws the database's error for a duplicate key, if another transaction has just taken a number or an id
 */
export async function changeStations(
  tx: Transaction,
  requests: readonly StationRequest[],
  author: Author,
): Promise<StationOutcome[]> {
  await lockStations(tx, requests);
  const judged = await judgeStations(tx, requests);
  const given = requests.flatMap(({ id }) => id ?? []);
  const withoutId = judged.filter(({ outcome }, at) => outcome === 'CREATED' && requests[at]!.id === null);
  const generated = await generateStationIds(tx, withoutId.length, given);
  const planned = judged.map((one, at) =>
    one.outcome === 'REFUSED' ? one : { ...one, id: requests[at]!.id ?? generated.shift()! },
  );

  const written = planned.flatMap((one) =>
    one.outcome === 'CREATED' || one.outcome === 'CHANGED' ? one : [],
  );
  const stationsOf = (some: typeof written): Station[] => some.map(({ id, after }) => ({ id, ...after }));
  const changed = written.filter(({ before }) => before !== null);
  await keepNamesOfEarlierPayments(
    tx,
    changed.filter(({ before, after }) => before!.householdName !== after.householdName).map(({ id }) => id),
  );
  await updateStations(tx, stationsOf(changed));
  await renumberStations(
    tx,
    stationsOf(changed.filter(({ before, after }) => before!.stationNo !== after.stationNo)),
  );
  await insertStations(tx, stationsOf(written.filter(({ before }) => before === null)));
  await audit(tx, written, author);
  return planned;
}

/** Waits until no other work is writing about the stations (ENG-16). */
function lockStations(tx: Transaction, requests: readonly StationRequest[]): Promise<void> {
  return lockGuards(
    tx,
    requests.flatMap((requested) => (requested.isNew ? [] : { key: platformStationGuard(requested.id) })),
  );
}

async function judgeStations(db: Db, requests: readonly StationRequest[]): Promise<StationJudgement[]> {
  const stations = await listStationsNamed(
    db,
    requests.flatMap(({ fields }) => fields.stationNo ?? []),
    requests.flatMap(({ id }) => id ?? []),
  );
  return judgeAgainst(stations, requests);
}

/** @param stations all that have a number or an id of the requests */
export function judgeAgainst(
  stations: readonly Station[],
  requests: readonly StationRequest[],
): StationJudgement[] {
  const byId = new Map<string | null, Station>(stations.map((station) => [station.id, station]));
  const taken = new Set<string | undefined>(stations.map((station) => station.stationNo));
  return requests.map((requested) =>
    judgeStation(requested, byId.get(requested.id) ?? null, taken.has(requested.fields.stationNo)),
  );
}

async function audit(
  tx: Transaction,
  written: readonly { id: string; before: Station | null }[],
  author: Author,
): Promise<void> {
  // Read again for the names of the companies.
  const stored = await listStationsNamed(
    tx,
    [],
    written.map(({ id }) => id),
  );
  const byId = new Map(stored.map((station) => [station.id, station]));
  await recordOperations(
    tx,
    written.map(({ id, before }) => ({
      ...author,
      action: before === null ? 'PLATFORM_STATION_CREATE' : 'PLATFORM_STATION_CHANGE',
      target: id,
      before,
      after: byId.get(id)!,
    })),
  );
}
