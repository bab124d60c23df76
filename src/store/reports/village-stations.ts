/** Finds the stations of a village in the household register (RPT-8). */
import type { Db } from '../db.ts';
import { StationDetail } from '../entities/register.ts';
import { alias, pick, sql } from '../statement.ts';

const place = alias(StationDetail);

/** All stations whose village has this name, in any township and county, by ascending id. */
export function listStationsOfVillages(db: Db, village: string) {
  return db.many(
    sql`SELECT ${pick(place, 'platformStationId', 'county', 'township')} FROM ${place.by('idx_station_detail_village')}
         WHERE ${place.village} = ${village} ORDER BY ${place.platformStationId}`,
  );
}
