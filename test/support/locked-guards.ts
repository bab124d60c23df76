/** Shows which guard rows of stations another transaction has locked at this moment. */
import type { Store } from '../../src/store/transaction.ts';
import type { World } from './stages.ts';
import { Guards } from './tables.ts';

/** Counts the locked guards of the world's stations. Only guard rows that were committed before can be seen. */
export async function countLockedGuards(store: Store, { partnerOrgId, stations }: World): Promise<number> {
  const select = `SELECT ${Guards.fence} FROM ${Guards} WHERE ${Guards.partnerOrgId} = ? OR ${Guards.platformStationId} IN (?)`;
  const values = [partnerOrgId, stations.map((station) => station.platformStationId!)];
  const all = await store.many(select, values);
  const free = await store.many(`${select} FOR UPDATE SKIP LOCKED`, values);
  return all.length - free.length;
}
