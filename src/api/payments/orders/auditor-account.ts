/** Shows if the submitter of an order could have signed in as its auditor. It blocks nothing (USR-15). */
import { z } from 'zod';
import { isSamePerson, personOf } from '../../../domain/users/user-name.ts';
import { listAccountChanges } from '../../../store/audit/operation-audit.ts';
import type { Db } from '../../../store/db.ts';
import { isoInstant } from '../../../store/instant.ts';
import { instant, text } from '../../fields.ts';

const DAYS = 30;

export const auditorAccountChanges = z
  .array(z.strictObject({ change: z.enum(['CREATED', 'PASSWORD_RESET']), actor: text, time: instant }))
  .meta({
    description: `A submitter created the auditor’s user, or reset its password, in the ${DAYS} days before the audit.`,
  });

export async function showAuditorAccountChanges(
  db: Db,
  submitters: readonly string[],
  audited: { readonly actor: string; readonly time: string } | null,
): Promise<z.output<typeof auditorAccountChanges>> {
  if (audited === null) return [];
  const changes = await listAccountChanges(db, personOf(audited.actor), { until: audited.time, days: DAYS });
  return changes
    .filter(({ actor }) => submitters.some((name) => isSamePerson(name, actor)))
    .map(({ action, actor, time }) => ({
      change: action === 'USER_CREATE' ? 'CREATED' : 'PASSWORD_RESET',
      actor,
      time: isoInstant(time),
    }));
}
