/** Reads what decides whether stations may get another owner or project company without their history (STN-8). */
import type { Db } from '../../store/db.ts';
import { listStationsNamed, type StoredStation } from '../../store/stations/named.ts';
import { listMappingRows, type MappingRow } from '../../store/stations/station-mapping-changes.ts';
import { listStationsWithPast } from '../../store/stations/stations.ts';

export interface OwnedStation extends StoredStation {
  /** Oldest first. */
  readonly mappings: readonly MappingRow[];
  /** It has bills, a payee, or a recorded sale or move. */
  readonly hasPast: boolean;
}

/** The caller holds the stations' guards. @returns by id; an unknown id has no entry */
export async function readOwned(db: Db, ids: readonly string[]): Promise<Map<string | null, OwnedStation>> {
  const stations = await listStationsNamed(db, [], ids);
  const mappings = Map.groupBy(await listMappingRows(db, ids), (one) => one.platformStationId);
  const withPast = new Set(await listStationsWithPast(db, ids));
  return new Map(
    stations.map((one) => [
      one.id,
      { ...one, mappings: mappings.get(one.id) ?? [], hasPast: withPast.has(one.id) },
    ]),
  );
}
