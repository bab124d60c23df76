/** Shows which guard rows of stations another transaction has locked at this moment. */

import { sql } from '../../../src/store/statement.ts';
import type { Store } from '../../../src/store/store.ts';
import type { World } from '../worlds/stages.ts';
import { Guards } from './tables.ts';

/** Counts the locked guards of the world's stations. Only guard rows that were committed before can be seen. */
export async function countLockedGuards(store: Store, { partnerOrgId, stations }: World): Promise<number> {
  const platformStationIds = stations.map((station) => station.platformStationId!);
  const select = sql`SELECT ${Guards.fence} FROM ${Guards}
       WHERE ${Guards.partnerOrgId} = ${partnerOrgId} OR ${Guards.platformStationId} IN (${platformStationIds})`;
  const all = await store.many(select);
  const free = await store.many(sql`${select} FOR UPDATE SKIP LOCKED`);
  return all.length - free.length;
}
