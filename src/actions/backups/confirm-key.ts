/** An admin confirms that the generated key has a copy elsewhere. The entry in the audit is the only record (BAK-7). */
import type { GeneratedKey } from '../../domain/backups/backup-status.ts';
import { RefusedError } from '../../errors/errors.ts';
import { findLastOperation, type Operation, recordOperation } from '../../store/audit/operation-audit.ts';
import type { Db } from '../../store/db.ts';

export async function isKeySaved(db: Db, key: GeneratedKey): Promise<boolean> {
  return (await findLastOperation(db, { action: 'SECRET_KEY_SAVED', target: key.id })) !== null;
}

/** @throws RefusedError `OTHER_KEY` if the admin has seen another key than the present one */
export async function confirmKeySaved(
  db: Db,
  key: GeneratedKey | null,
  seenId: string,
  author: Pick<Operation, 'actor' | 'reason'>,
): Promise<void> {
  if (key?.id !== seenId)
    throw new RefusedError('conflict', 'OTHER_KEY', {
      en: 'This is not the newest key of the key file. Reload the page, and save the key file again.',
      zh: '这不是密钥文件中最新的密钥。请刷新页面，并重新保存密钥文件。',
    });
  if (await isKeySaved(db, key)) return;
  await recordOperation(db, {
    ...author,
    action: 'SECRET_KEY_SAVED',
    target: key.id,
    before: null,
    after: { keyName: key.name },
  });
}
