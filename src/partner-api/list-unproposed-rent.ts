/** Lists the partner's stations with due rent that none of its bills asks for (BAL-6). */
import { z } from 'zod';
import { unproposedStation } from '../domain/owed/unproposed-rent.ts';
import { paging } from '../http/openapi-parts.ts';
import { readLimit, readText } from '../http/query.ts';
import { readCurrentMonth } from '../store/clock.ts';
import { readAccountsState } from '../store/owed/stale-stations.ts';
import { listUnproposedRent } from '../store/owed/unproposed-rent.ts';
import { cursor } from './reply-schemas.ts';
import { show } from './route.ts';

const PAGE_SIZE = 100;
const PAGE_SIZE_MAX = 500;

export const unproposedRentSchema = z.strictObject({
  isComplete: z
    .boolean()
    .meta({ description: 'False for a while after Rooftally was upgraded: stations may be missing.' }),
  items: z.array(unproposedStation),
  nextCursor: cursor,
});

export const listOwnUnproposedRent = show('GET /unproposed-rent', {
  id: 'listUnproposedRent',
  tag: 'statements',
  summary: 'List your stations with due rent that none of your bills asks for',
  query: paging(),
  answer: {
    name: 'UnproposedRent',
    description: 'A page of stations, by number.',
    schema: unproposedRentSchema,
  },
  async read(store, { partner, request }) {
    const page = {
      afterNo: readText(request, 'cursor'),
      limit: readLimit(request, PAGE_SIZE, PAGE_SIZE_MAX),
    };
    const { isFilling } = await readAccountsState(store);
    const stations = await listUnproposedRent(
      store,
      partner.partnerOrgId,
      await readCurrentMonth(store),
      page,
    );
    return { isComplete: !isFilling, ...stations };
  },
});
