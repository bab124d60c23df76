/** The free space for the embedded database, for the warning on the console's start page (RUN-51). */
import { z } from 'zod';
import { count, namedSchema } from '../fields.ts';
import { show } from '../route.ts';

const disk = namedSchema(
  'Disk',
  z.strictObject({
    freeBytes: count
      .nullable()
      .meta({ description: 'Null unless the database is the embedded one of `rooftally start`.' }),
    isLow: z.boolean().meta({ description: 'Whether space should be freed soon.' }),
  }),
);

export const showDisk = show('GET /disk', {
  id: 'showDisk',
  summary: 'Show the free disk space',
  publicIn: 'control-plane',
  answer: disk,
  read: async ({ readDisk }) => {
    const space = readDisk?.() ?? null;
    return { freeBytes: space?.freeBytes ?? null, isLow: space !== null && space.state !== 'OK' };
  },
});
