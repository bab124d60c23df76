/** For pages that show something for each partner. */
import { type ListedPartner, listPartners } from '../api/client.ts';

export async function listAllPartners(cursor?: string): Promise<ListedPartner[]> {
  const { data } = await listPartners({ throwOnError: true, query: { limit: 200, cursor } });
  return [...data.items, ...(data.nextCursor === null ? [] : await listAllPartners(data.nextCursor))];
}
