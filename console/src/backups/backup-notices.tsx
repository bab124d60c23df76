/** Tells admins on Today how old the latest backup is, and asks them to save the generated key (BAK-6, BAK-7). */
import { useQuery } from '@tanstack/react-query';
import { BACKUP_AGE_MAX_HOURS } from '../../../src/domain/backups/backup-status.ts';
import { type BackupStatus, confirmKeySaved, showBackupStatusOptions } from '../api/client.ts';
import { useFormats } from '../formats.ts';
import { ActionButton } from '../parts/action-button.tsx';
import { ClosableNotice } from '../parts/closable-notice.tsx';
import { nowInShanghai } from '../shanghai-time.ts';
import { useTexts } from '../texts/language.ts';
import { useHasRole } from '../use-has-role.ts';

const REFRESH_MS = 30_000;
const HOURS_SHOWN_MAX = 47;

export function BackupNotices() {
  const { data } = useQuery({
    ...showBackupStatusOptions(),
    enabled: useHasRole('admin'),
    refetchInterval: REFRESH_MS,
  });
  return (
    <>
      {data?.unsavedKey ? <UnsavedKey {...data.unsavedKey} /> : null}
      {data?.backups ? <LatestBackup {...data.backups} /> : null}
    </>
  );
}

function UnsavedKey({ name, id, file }: NonNullable<BackupStatus['unsavedKey']>) {
  const { backups: words } = useTexts();
  return (
    <ClosableNotice name="key" cause={id} type="warning" title={words.saveKey}>
      <p>{words.whyKey(file)}</p>
      <ActionButton
        role="admin"
        label={words.keySaved}
        title={words.saveKey}
        about={words.confirmKey(name)}
        reason="none"
        run={() => confirmKeySaved({ body: { keyId: id } })}
      />
    </ClosableNotice>
  );
}

function LatestBackup({ folder, kept, latest, failure, isOnSameDisk }: NonNullable<BackupStatus['backups']>) {
  const { backups: words } = useTexts();
  const formats = useFormats();
  const hours = latest?.ageHours ?? 0;
  const age = hours > HOURS_SHOWN_MAX ? words.daysAgo(Math.floor(hours / 24)) : words.hoursAgo(hours);
  const heading = latest === null ? words.none : words.latest(formats.time(latest.time), age);
  if (kept === 0)
    return (
      <details className="soft">
        <summary>{latest === null ? words.off : `${words.off} ${heading}`}</summary>
        ROOFTALLY_BACKUPS_KEPT=0
      </details>
    );
  const isFailing = failure !== null || hours >= BACKUP_AGE_MAX_HOURS;
  const unlessFailing = latest === null || isOnSameDisk ? 'warning' : 'success';
  // While backups fail, the notice comes back each day.
  const cause = [
    folder,
    isOnSameDisk,
    latest === null,
    failure,
    isFailing && nowInShanghai().format('YYYY-MM-DD'),
  ];
  return (
    <ClosableNotice
      name="backups"
      cause={cause.join()}
      type={isFailing ? 'error' : unlessFailing}
      title={[heading, failure === null ? isOnSameDisk && words.onSameDisk : words.failed]
        .filter(Boolean)
        .join(' · ')}
    >
      <div>{words.plan(folder, kept)}</div>
      {failure === null ? null : <div>{failure}</div>}
      {isOnSameDisk ? <div>{words.sameDisk}</div> : null}
    </ClosableNotice>
  );
}
