/** The demo's files, for the console's start page (DEM-2). */
import { z } from 'zod';
import { namedSchema, text } from '../fields.ts';
import { show } from '../route.ts';

const files = z.array(z.strictObject({ name: text, text }));

export const showDemo = show('GET /demo', {
  id: 'showDemo',
  summary: 'Show the files that the demo offers in place of partners and a bank',
  answer: namedSchema(
    'Demo',
    z.strictObject({
      isDemo: z.boolean(),
      offers: z
        .strictObject({ bills: files, bank: files })
        .nullable()
        .meta({ description: 'Null outside the demo, and for callers without the role `clerk`.' }),
    }),
  ),
  // The bank's files have whole account numbers.
  read: async ({ store, readDemoOffers }, { operator }) => ({
    isDemo: Boolean(readDemoOffers),
    offers: readDemoOffers && operator.roles.includes('clerk') ? await readDemoOffers(store) : null,
  }),
});
