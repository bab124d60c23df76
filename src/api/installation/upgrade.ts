/** Tells an operator when an upgrade has ended: the older release is shut out, and the accounts are recalculated (RUN-58). */
import { z } from 'zod';
import { isConversionPending } from '../../store/installation/conversions.ts';
import { readReleasesAtWork } from '../../store/installation/releases.ts';
import { readAccountsState } from '../../store/owed/stale-stations.ts';
import { instant, namedSchema, text } from '../fields.ts';
import { show } from '../route.ts';

export const upgrade = namedSchema(
  'Upgrade',
  z.strictObject({
    state: z.enum(['OLDER_RELEASE_RUNS', 'WAITING', 'RECALCULATING', 'DONE']).meta({
      description:
        'OLDER_RELEASE_RUNS: a process of an older release was seen in the last 30 seconds. WAITING: none was, but that release is not shut out yet. RECALCULATING: stored data waits for its conversion, or some owners’ accounts wait for their calculation, as they also do for a short time after ordinary work. DONE: none waits.',
    }),
    release: text.meta({ description: 'The newest release that has worked on the database.' }),
    olderReleases: z
      .array(z.strictObject({ release: text, lastSeenAt: instant, isRunning: z.boolean() }))
      .meta({ description: 'The older releases that may still work.' }),
    waitsUntil: instant.nullable().meta({
      description: 'With WAITING: when the older releases are shut out, unless one of them starts again.',
    }),
  }),
);

export const showUpgrade = show('GET /upgrade', {
  id: 'showUpgrade',
  summary: 'Show whether an older release still works, and whether the owners’ accounts are recalculated',
  publicIn: 'control-plane',
  answer: upgrade,
  async read({ store }): Promise<z.infer<typeof upgrade>> {
    const { newest, older, shutOutAt } = await readReleasesAtWork(store);
    const known = { release: newest, olderReleases: older, waitsUntil: null };
    if (older.some(({ isRunning }) => isRunning)) return { state: 'OLDER_RELEASE_RUNS', ...known };
    if (older.length > 0) return { state: 'WAITING', ...known, waitsUntil: shutOutAt };
    // Shutting a release out and converting data both request a recalculation. So the accounts must be read last.
    const isBehind = (await isConversionPending(store)) || (await readAccountsState(store)).isBehind;
    return { state: isBehind ? 'RECALCULATING' : 'DONE', ...known };
  },
});
