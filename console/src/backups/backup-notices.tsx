/** Tells admins on Today how old the latest backup is, and asks them to save the generated key (BAK-6, BAK-7). */
import { useQuery } from '@tanstack/react-query';
import { Alert, Flex } from 'antd';
import { BACKUP_AGE_MAX_HOURS } from '../../../src/domain/backups/backup-status.ts';
import { type BackupStatus, confirmKeySaved, showBackupStatusOptions } from '../api/client.ts';
import { useFormats } from '../formats.ts';
import { ActionButton } from '../parts/action-button.tsx';
import { useTexts } from '../texts/language.ts';
import { useHasRole } from '../use-has-role.ts';

const REFRESH_MS = 30_000;
const HOURS_SHOWN_MAX = 47;
/** A path has no spaces at which a narrow screen could break it. */
const STYLE = { overflowWrap: 'anywhere' } as const;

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
    <Alert
      type="warning"
      role="status"
      showIcon
      style={STYLE}
      title={
        <Flex gap={8} align="center" wrap>
          <div style={{ flex: '1 1 260px' }}>
            <strong>{words.saveKey}</strong>
            <div>{words.whyKey(file)}</div>
          </div>
          <ActionButton
            role="admin"
            label={words.keySaved}
            title={words.saveKey}
            about={words.confirmKey(name)}
            reason="none"
            run={() => confirmKeySaved({ body: { keyId: id } })}
          />
        </Flex>
      }
    />
  );
}

function LatestBackup({ folder, kept, latest, failure, isOnSameDisk }: NonNullable<BackupStatus['backups']>) {
  const { backups: words } = useTexts();
  const formats = useFormats();
  const hours = latest?.ageHours ?? 0;
  const age = hours > HOURS_SHOWN_MAX ? words.daysAgo(Math.floor(hours / 24)) : words.hoursAgo(hours);
  const heading = latest === null ? words.none : words.latest(formats.time(latest.time), age);
  if (kept === 0)
    return <span className="soft">{latest === null ? words.off : `${words.off} ${heading}`}</span>;
  const isFailing = failure !== null || hours >= BACKUP_AGE_MAX_HOURS;
  const unlessFailing = latest === null || isOnSameDisk ? 'warning' : 'success';
  return (
    <Alert
      type={isFailing ? 'error' : unlessFailing}
      role="status"
      showIcon
      style={STYLE}
      title={
        <>
          <strong>{heading}</strong> {words.plan(folder, kept)}
          {failure === null ? null : <div>{failure}</div>}
          {isOnSameDisk ? <div>{words.sameDisk}</div> : null}
        </>
      }
    />
  );
}
