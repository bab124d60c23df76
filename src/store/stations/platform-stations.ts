/** Search for platform stations, used to choose the one that belongs to a partner's station. */

import { isId } from '../../domain/ids.ts';
import type { Db } from '../db.ts';
import { PartnerTable, PropStation, StationMappingTable } from '../entities/partner.ts';
import { alias, pick, type Statement, sql } from '../statement.ts';
import { beginningWith } from '../text-in-sql.ts';

const s = alias(PropStation, 's');
const m = alias(StationMappingTable, 'm');
const p = alias(PartnerTable, 'p');

/**
 * The station with `search` as its id comes first, then those whose number begins with it, sorted by number. Each comes
 * with the partners' stations that are already mapped to it.
 */
export async function findPlatformStations(db: Db, search: string, limit: number) {
  const byNumber = await readStations(db, sql`${s.stationNo} LIKE ${beginningWith(search)}`, limit);
  const byId = isId(search) ? await readStations(db, sql`${s.id} = ${search}`, 1) : [];
  const found = [...byId, ...byNumber.filter((station) => station.id !== byId[0]?.id)].slice(0, limit);
  const ids = found.map((station) => station.id);
  const mappings =
    ids.length === 0
      ? []
      : await db.many(
          sql`SELECT ${pick(m, 'platformStationId', 'partnerOrgId', 'partnerStationNo')},
                     ${p.name.as('partnerName')}
                FROM ${m.by('idx_mapping_platform')} STRAIGHT_JOIN ${p} ON ${p.partnerOrgId} = ${m.partnerOrgId}
               WHERE ${m.platformStationId} IN (${ids}) ORDER BY ${m.id}`,
        );
  return found.map((station) => ({
    ...station,
    mappings: mappings
      .filter((mapping) => mapping.platformStationId === station.id)
      .map(({ platformStationId: _same, ...mapping }) => mapping),
  }));
}

function readStations(db: Db, condition: Statement, limit: number) {
  return db.many(
    sql`SELECT ${pick(s, 'id', 'stationNo', 'name')} FROM ${s} WHERE ${condition}
         ORDER BY ${s.stationNo}, ${s.id} LIMIT ${limit}`,
  );
}
