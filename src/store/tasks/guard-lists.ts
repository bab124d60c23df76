/**
 * Lists guard rows for operators. A station gets its guard row when it is first locked for a write (ENG-16, ENG-18).
 */

import type { Db } from '../db.ts';
import { StationGuard } from '../entities/engine.ts';
import { guardsOfStations } from '../lists/of-stations.ts';
import { alias, is, joined, pick, sql, where } from '../statement.ts';
import type { GuardKey } from './guards.ts';

const g = alias(StationGuard);

export interface GuardView extends GuardKey {
  /** The fence of the last lease that was used for a write; '0' if there was none. */
  readonly fence: string;
}

/** A field that is null does not restrict the list. */
export interface GuardFilter {
  /** A partner's station or a platform station; see `kindOf` in guards.ts. */
  readonly kind: number | null;
  readonly partnerOrgId: string | null;
  readonly platformStationId: string | null;
  /** The id of a stored list of stations that a user has chosen. */
  readonly stationSelection: string | null;
}

/** One page, in the order in which guards are locked (ENG-17). `page.after` is null for the first page. */
export async function listGuardsAfter(
  db: Db,
  filter: GuardFilter,
  page: { after: GuardKey | null; limit: number },
): Promise<GuardView[]> {
  const { kind, partnerOrgId, platformStationId, stationSelection } = filter;
  const { after } = page;
  const key = joined([g.kind, g.partnerOrgId, g.platformStationId, g.partnerStationNo], ', ');
  const from =
    stationSelection === null
      ? g
      : sql`(${guardsOfStations(stationSelection)}) of_stations STRAIGHT_JOIN ${g.by('PRIMARY')}
          ON (${key}) = (its_kind, its_partner, its_station, its_number)`;
  return db.many(
    sql`SELECT ${pick(g, 'kind', 'partnerOrgId', 'platformStationId', 'partnerStationNo', 'fence')}
            FROM ${from} ${where([
              kind === null ? null : is(g.kind, kind),
              partnerOrgId === null ? null : sql`${g.partnerOrgId} = ${partnerOrgId}`,
              platformStationId === null ? null : sql`${g.platformStationId} = ${platformStationId}`,
              after === null
                ? null
                : sql`(${key}) > (${after.kind}, ${after.partnerOrgId}, ${after.platformStationId},
                  ${after.partnerStationNo})`,
            ])}
           ORDER BY ${key} LIMIT ${page.limit}`,
  );
}
