/** The backups of `rooftally start` and the generated key, for the page "Today" (BAK-6, BAK-7). */
import { z } from 'zod';
import { confirmKeySaved, isKeySaved } from '../../actions/backups/confirm-key.ts';
import { findBackupOutcome } from '../../store/backups/outcome.ts';
import { count, instant, namedSchema, text } from '../fields.ts';
import { authorOf, reasonForAudit } from '../reason-body.ts';
import { type Call, type Context, command, show } from '../route.ts';

const backupStatus = namedSchema(
  'BackupStatus',
  z.strictObject({
    backups: z
      .strictObject({
        folder: text,
        kept: count.meta({ description: 'How many daily backups are kept. 0: none are made.' }),
        latest: z.strictObject({ name: text, time: instant, ageHours: count }).nullable(),
        failure: text.nullable().meta({ description: 'Why the last attempt has failed.' }),
        isOnSameDisk: z.boolean(),
      })
      .nullable()
      .meta({ description: 'Null unless the caller is an admin, and the process is `rooftally start`.' }),
    unsavedKey: z.strictObject({ name: text, id: text, file: text }).nullable().meta({
      description:
        'The generated encryption key. It is reported until an admin confirms that a copy is stored elsewhere.',
    }),
  }),
);

async function readStatus(
  { store, backups, findGeneratedKey }: Context,
  { operator, language }: Pick<Call, 'operator' | 'language'>,
) {
  if (!operator.roles.includes('admin')) return { backups: null, unsavedKey: null };
  const status = (await backups?.readStatus()) ?? null;
  const key = findGeneratedKey?.() ?? null;
  return {
    backups: status && {
      ...status,
      failure: (status.failure ?? (await findBackupOutcome(store))?.failure)?.[language] ?? null,
    },
    unsavedKey: key === null || (await isKeySaved(store, key)) ? null : key,
  };
}

const showStatus = show('GET /backup-status', {
  id: 'showBackupStatus',
  summary: 'Show the latest backup, and whether the generated key was saved',
  publicIn: 'control-plane',
  answer: backupStatus,
  read: readStatus,
});

const confirmKey = command('POST /backup-status/saved-key', {
  id: 'confirmKeySaved',
  summary: 'Confirm that the generated key has a copy on another machine',
  role: 'admin',
  body: z.strictObject({ keyId: z.string().max(100), reason: reasonForAudit.optional() }),
  answer: backupStatus,
  async run(context, { keyId, reason }, call) {
    await confirmKeySaved(context.store, context.findGeneratedKey?.() ?? null, keyId, authorOf(call, reason));
    return readStatus(context, call);
  },
});

export const BACKUP_ROUTES = [showStatus, confirmKey] as const;
